//! Draws the screen: the list of chats, the open one, a line to write in, and the keys that work now.

mod attachments;
mod chats;
mod footer;
mod message;
mod pages;
mod panel;
mod row;
mod text;
mod theme;
mod timeline;

use posthouse_client::Conversation;
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::view::Chat;
use posthouse_spec::Millis;
use ratatui::layout::{Position, Rect, Size};
use ratatui::style::{Color, Modifier, Style};
use unicode_width::UnicodeWidthStr as _;

use self::message::Context;
use self::row::{Row, columns};
pub(crate) use self::theme::Theme;
use self::theme::fit;
use self::timeline::Timeline;
use super::canvas::{Canvas, Placed};
use super::chats::{self as list, EntryKey};
use super::editor::{self, Editor};
use super::messages::Load;
use super::pictures::FileId;
use super::state::{Mode, Open, OpenChat, Page, State, WIDE};
use super::tasks::Purpose;
use crate::output::style::moment;
use crate::output::text::call;

/// Maximum share of the screen that the input takes, and that a picture takes: one row in this many.
const SHARE: u16 = 3;
/// Largest size of a picture, cells.
const MAX_PICTURE: Size = Size::new(48, 14);
/// Fewest columns with which the members stand beside a group.
const WITH_MEMBERS: u16 = 130;
/// Width of the members, columns.
const MEMBERS: u16 = 22;
/// Neither colours nor the time change the number of rows.
const PLAIN: Theme = Theme { has_colours: false, is_unicode: true };

/// Parts of the screen.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Areas {
    list: Rect,
    title: Rect,
    pub(crate) messages: Rect,
    panel: Rect,
    input: Rect,
    members: Rect,
    footer: Rect,
}

/// What stands at a place of the screen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Hit {
    /// An entry of the list.
    Entry(EntryKey),
    Message(u64),
}

/// Returns the parts of the screen.
pub(crate) fn areas(state: &State) -> Areas {
    let (across, down) = state.size;
    let footer = columns(footer::rows(state, PLAIN).len()).min(down.div_ceil(2));
    let body = down - footer;
    let is_page = matches!(state.mode, Mode::Page { .. });
    let is_choosing = match state.mode {
        Mode::Choose { .. } => true,
        Mode::Ask(_) | Mode::Search(_) => false,
        _ => matches!(state.open, Open::Nothing),
    };
    let list = match (across >= WIDE, is_choosing) {
        // A page takes the whole width.
        _ if is_page => 0,
        (true, _) => (across / 10 * 3).min(34),
        (false, true) => across,
        (false, false) => 0,
    };
    let left = if across >= WIDE && list > 0 { list + 2 } else { list };
    let members = if across >= WITH_MEMBERS && !is_page && state.is_group() { MEMBERS } else { 0 };
    let width = across - left - if members > 0 { members + 3 } else { 0 };
    let input_rows = input(state)
        .map_or(0, |(_, editor)| editor::rows(editor.text(), usize::from(width.saturating_sub(2))).len());
    let title = body.min(1);
    let input = columns(input_rows).min((body / SHARE).max(1)).min(body - title);
    let panel = columns(panel::rows(state, PLAIN, width.into()).len()).min(body - title - input);
    let messages = body - title - input - panel;
    Areas {
        list: Rect::new(0, 0, list, body),
        title: Rect::new(left, 0, width, title),
        messages: Rect::new(left, title, width, messages),
        panel: Rect::new(left, title + messages, width, panel),
        input: Rect::new(left, title + messages + panel, width, input),
        members: Rect::new(across - members, 0, members, body),
        footer: Rect::new(0, body, across, footer),
    }
}

/// Returns the number of columns of the input.
pub(crate) fn input_width(state: &State) -> usize {
    usize::from(areas(state).input.width.saturating_sub(2)).max(1)
}

/// Draws the screen.
pub(crate) fn draw(state: &State, theme: Theme, now: Millis) -> Canvas {
    let (areas, mut canvas) = (areas(state), Canvas::new(state.size));
    if areas.list.width > 0 {
        chats::draw(state, theme, now, areas.list, &mut canvas);
    }
    if areas.title.width > 0 {
        draw_main(state, theme, now, areas, &mut canvas);
    }
    if let Some(chat) = state.chat().filter(|_| areas.members.width > 0) {
        draw_border(areas.members.x - 2, areas.members.height, theme, &mut canvas);
        row::draw(
            &pages::member_column(&chat.group, theme, MEMBERS, areas.members.height),
            areas.members,
            &mut canvas,
        );
    }
    row::draw(&footer::rows(state, theme), areas.footer, &mut canvas);
    if !theme.is_unicode {
        to_ascii(&mut canvas);
    }
    canvas
}

fn draw_main(state: &State, theme: Theme, now: Millis, areas: Areas, canvas: &mut Canvas) {
    if areas.title.x > 0 {
        draw_border(areas.title.x - 2, areas.list.height, theme, canvas);
    }
    row::draw(&[title(state, theme, now, areas.title.width)], areas.title, canvas);
    let rows = main_rows(state, theme, now, areas.messages);
    row::draw(&rows, areas.messages, canvas);
    place_pictures(state, &rows, areas.messages, canvas);
    // Where the panel does not fit, its end has the answers.
    let panel = panel::rows(state, theme, areas.panel.width.into());
    row::draw(&panel[panel.len().saturating_sub(areas.panel.height.into())..], areas.panel, canvas);
    if let Some((prompt, editor)) = input(state).filter(|_| !areas.input.is_empty()) {
        draw_input(state, prompt, editor, theme, areas.input, canvas);
    }
}

fn draw_border(x: u16, height: u16, theme: Theme, canvas: &mut Canvas) {
    row::draw(&vec![Row::new("│", theme.dim()); height.into()], Rect::new(x, 0, 1, height), canvas);
}

/// Returns the rows in the area of the messages.
fn main_rows(state: &State, theme: Theme, now: Millis, area: Rect) -> Vec<Row> {
    let (width, height) = (usize::from(area.width), usize::from(area.height));
    match (&state.mode, &state.open) {
        (Mode::Page { page, top }, _) => {
            pages::page(page, state, theme, width).into_iter().skip(*top).collect()
        }
        (Mode::Search(search), _) if search.found.is_some() => {
            pages::found(state, search, theme, now, width, height)
        }
        (_, Open::Request(request, question)) => pages::request(request, question, theme, width),
        (_, Open::Nothing) => pages::welcome(width),
        (_, Open::Chat(chat)) => {
            let pending = state.sending.iter().filter(|sending| sending.with == chat.with);
            let pending: Vec<&str> = pending.map(|sending| sending.text.as_str()).collect();
            let mut rows = timeline(state, theme, now, area)
                .map(|timeline| timeline.window(&pending))
                .unwrap_or_default();
            let suggestions = panel::suggestions(state, theme, height);
            rows.truncate(height - suggestions.len());
            rows.extend(suggestions);
            rows
        }
    }
}

fn timeline(state: &State, theme: Theme, now: Millis, area: Rect) -> Option<Timeline<'_>> {
    let room = Size::new(MAX_PICTURE.width, (state.size.1 / SHARE).min(MAX_PICTURE.height));
    let picture = (state.pictures.are_shown && room.height > 1).then_some(room);
    let own = state.identity.as_ref().map(|who| who.account);
    let chat = state.chat()?;
    let running = state.calls.calls.iter().find(|it| it.chat == chat.with);
    let call = running.map(|it| (it.id, call::is_calling(it)));
    let context = Context { theme, now, own, width: area.width.into(), picture, call };
    Some(Timeline { messages: &chat.messages, context, height: area.height.into() })
}

/// Puts the visible rows of each loaded picture on the canvas.
fn place_pictures(state: &State, rows: &[Row], area: Rect, canvas: &mut Canvas) {
    for (row, y) in rows.iter().zip(area.top()..area.bottom()) {
        for slice in row.slices.iter().filter(|slice| slice.column + slice.size.width <= area.width) {
            let Some(picture) = state.pictures.find(slice.file) else { continue };
            match canvas.pictures.iter_mut().find(|placed| std::sync::Arc::ptr_eq(&placed.picture, picture)) {
                Some(placed) => placed.rows.end = slice.row + 1,
                None => {
                    let (rows, at) = (slice.row..slice.row + 1, Position::new(area.x + slice.column, y));
                    canvas.pictures.push(Placed { picture: picture.clone(), size: slice.size, rows, at });
                }
            }
        }
    }
}

fn draw_input(state: &State, prompt: &str, editor: &Editor, theme: Theme, area: Rect, canvas: &mut Canvas) {
    let width = usize::from(area.width.saturating_sub(2)).max(1);
    let (row, column) = editor.place(width);
    let first = (row + 1).saturating_sub(usize::from(area.height));
    let ranges =
        editor::rows(editor.text(), width).into_iter().enumerate().skip(first).take(area.height.into());
    let mut rows: Vec<Row> = ranges
        .map(|(index, range)| {
            let prompt =
                Row::new(format!("{} ", if index == 0 { prompt } else { " " }), theme.colour(Color::Cyan));
            prompt.and(editor.text()[range].trim_end_matches('\n').replace('\t', " "), Style::new())
        })
        .collect();
    let is_writing = matches!(state.mode, Mode::Write);
    if let Some(why) = state.listed().and_then(list::hindrance).filter(|_| is_writing && editor.is_empty()) {
        rows = vec![Row::new(format!("{prompt} {why}"), theme.dim())];
    }
    row::draw(&rows, area, canvas);
    if !matches!(state.mode, Mode::Choose { .. } | Mode::Ask(_)) {
        canvas.cursor = Some(Position::new(area.x + columns(column + 2), area.y + columns(row - first)));
    }
}

/// Returns the text that keys edit, with its prompt.
fn input(state: &State) -> Option<(&'static str, &Editor)> {
    match (&state.mode, &state.open) {
        (Mode::Search(search), _) => Some(("?", &search.words)),
        (Mode::React { reaction, .. }, _) => Some(("+", reaction)),
        (Mode::Attach(line), _) => Some(("@", line)),
        (Mode::Page { .. }, _) => None,
        (_, Open::Chat(chat)) => Some((">", &chat.input)),
        _ => None,
    }
}

fn title(state: &State, theme: Theme, now: Millis, width: u16) -> Row {
    let Some(chat) = state.listed().filter(|_| !matches!(state.mode, Mode::Page { page: Page::Help, .. }))
    else {
        return Row::default();
    };
    let is_thread = state.chat().is_some_and(|open| open.messages.thread.is_some());
    let name =
        if is_thread { format!("Thread in {}", list::title(chat)) } else { list::title(chat).to_owned() };
    let about = about(chat, now);
    let name = fit(&name, width.saturating_sub(columns(about.width() + 2)).max(width / 2));
    let gap = usize::from(width).saturating_sub(name.width() + about.width()).max(1);
    let style = if chat.applicants > 0 { theme.colour(Color::Yellow) } else { theme.dim() };
    Row::new(name, Style::new().add_modifier(Modifier::BOLD))
        .and(" ".repeat(gap), Style::new())
        .and(about, style)
}

fn about(chat: &Chat, now: Millis) -> String {
    if let Some(trouble) = list::trouble(chat) {
        return trouble;
    }
    match (&chat.with, chat.last_seen) {
        _ if chat.is_self => "only your devices".to_owned(),
        _ if chat.applicants > 0 => format!("{} waiting to join: F3", chat.applicants),
        _ if chat.awaits_acceptance => "has not accepted yet".to_owned(),
        (Conversation::Room(_), _) if chat.members == 1 => "only you".to_owned(),
        (Conversation::Room(_), _) => format!("{} people: F3", chat.members),
        (Conversation::With(_), Some(at)) => format!("last seen {}", moment(at, now)),
        (Conversation::With(alias), None) if list::title(chat) != alias.to_string() => alias.to_string(),
        _ => String::new(),
    }
}

/// Returns the open chat as it is laid out now.
fn plain_timeline(state: &State) -> Option<Timeline<'_>> {
    timeline(state, PLAIN, Millis(0), areas(state).messages)
}

/// Scrolls the messages by rows. Returns what has to be loaded for more.
pub(crate) fn scroll(state: &mut State, by: isize) -> Option<Load> {
    let anchor = plain_timeline(state)?.scrolled(by);
    state.chat_mut()?.messages.anchor = anchor;
    let timeline = plain_timeline(state)?;
    if by > 0 {
        (anchor.is_none() && timeline.messages.has_later).then_some(Load::Later)
    } else {
        (timeline.messages.has_earlier && timeline.is_near_top()).then_some(Load::Earlier)
    }
}

/// Brings the screen in order after a change: scrolls to a new selection, and loads the pictures that have come into view.
pub(crate) fn settle(state: &mut State) {
    let is_new = state.chat_mut().is_some_and(|chat| std::mem::take(&mut chat.messages.is_selection_new));
    // A menu or a question takes rows from the messages.
    if is_new || matches!(state.mode, Mode::Act | Mode::Ask(_)) {
        show_selection(state);
    }
    let has_previews = |chat: &OpenChat| {
        chat.messages.list.iter().flat_map(|message| &message.files).any(|file| file.preview)
    };
    if !state.pictures.are_shown || !state.chat().is_some_and(has_previews) {
        return;
    }
    let rows = plain_timeline(state).map(|timeline| timeline.window(&[])).unwrap_or_default();
    let mut shown: Vec<FileId> = rows.iter().flat_map(|row| &row.slices).map(|slice| slice.file).collect();
    shown.sort_unstable();
    shown.dedup();
    for file in state.pictures.want(&shown) {
        let read =
            MessageCommand::ReadFile { message: file.message, file: file.file, offset: 0, preview: true };
        state.run(Purpose::Preview(file), Request::Message(read));
    }
}

/// Returns the number of rows of a page that fit nowhere on the screen.
pub(crate) fn page_rows_below(state: &State) -> usize {
    let Mode::Page { page, .. } = &state.mode else { return 0 };
    let area = areas(state).messages;
    pages::page(page, state, PLAIN, area.width.into()).len().saturating_sub(area.height.into())
}

/// Scrolls so that the selected message is shown.
pub(crate) fn show_selection(state: &mut State) {
    let anchor = plain_timeline(state).and_then(|timeline| timeline.around_selection());
    if let Some(chat) = state.chat_mut() {
        chat.messages.anchor = anchor;
    }
}

/// Returns what stands at a place of the screen.
pub(crate) fn hit(state: &State, column: u16, row: u16) -> Option<Hit> {
    let (areas, place) = (areas(state), Position::new(column, row));
    if areas.list.contains(place) {
        return chats::entry_at(state, areas.list, row).map(Hit::Entry);
    }
    let rows = areas.messages.contains(place).then(|| main_rows(state, PLAIN, Millis(0), areas.messages))?;
    rows.get(usize::from(row - areas.messages.y))?.message.map(Hit::Message)
}

/// Replaces what a terminal without Unicode cannot show.
fn to_ascii(canvas: &mut Canvas) {
    for cell in &mut canvas.buffer.content {
        if !cell.symbol().is_ascii() {
            let symbol = match cell.symbol() {
                "│" | "▌" | "▎" | "┆" => "|",
                "━" | "▒" | "▁" | "▂" | "▃" | "▄" | "▅" | "▆" | "▇" | "█" => "#",
                "↓" => "v",
                "─" | "—" => "-",
                "…" => ".",
                "✓" => "+",
                "·" | "•" | "★" => "*",
                _ => "?",
            };
            cell.set_symbol(symbol);
        }
    }
}
