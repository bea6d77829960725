//! Draws the screen: the list of chats, the open one, a line to write in, and the keys that work now.

mod chats;
mod messages;
mod theme;

use posthouse_client::Conversation;
use posthouse_service::view::{Chat, MessageAction};
use posthouse_spec::Millis;
use posthouse_spec::room::RoomKind;
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span};
use ratatui::widgets::{Clear, Paragraph};
use unicode_width::UnicodeWidthStr as _;

use self::messages::{Context, Row};

pub(crate) use self::theme::Theme;
use self::theme::fit;
use super::chats::{self as list, EntryKey};
use super::editor::{self, Editor};
use super::files::names;
use super::messages::{Anchor, Load};
use super::passphrase::Passphrase;
use super::state::{About, Mode, Open, OpenChat, State, WIDE};
use crate::output::style::moment;
use crate::output::text::message::one_line;

/// Maximum share of the screen that the input takes: one row in this many.
const INPUT_SHARE: u16 = 3;
/// Fewest columns with which all keys for writing are named.
const ALL_KEYS: u16 = 85;

/// Parts of the screen.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Areas {
    pub(crate) list: Rect,
    title: Rect,
    pub(crate) messages: Rect,
    /// What the text is about, or who is typing.
    info: Rect,
    input: Rect,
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
    let (columns, rows) = state.size;
    let body = rows.saturating_sub(1);
    let footer = Rect::new(0, body, columns, rows.min(1));
    let is_choosing = matches!(state.mode, Mode::Choose { .. }) || matches!(state.open, Open::Nothing);
    let list = match (columns >= WIDE, is_choosing) {
        // A page takes the whole width.
        _ if matches!(state.mode, Mode::Page { .. }) => 0,
        (true, _) => (columns * 3 / 10).min(34),
        (false, true) => columns,
        (false, false) => 0,
    };
    let left = if columns >= WIDE && list > 0 { list + 2 } else { list };
    let width = columns.saturating_sub(left);
    let input_rows = match input(state) {
        Some((_, editor)) => editor::rows(editor.text(), usize::from(width.saturating_sub(2))).len(),
        None => 0,
    };
    let input = u16::try_from(input_rows).unwrap_or(u16::MAX).min((body / INPUT_SHARE).max(1));
    let info = u16::from(info(state).is_some()).min(body.saturating_sub(input + 1));
    let title = body.min(1);
    let messages = body.saturating_sub(title + info + input);
    Areas {
        list: Rect::new(0, 0, list, body),
        title: Rect::new(left, 0, width, title),
        messages: Rect::new(left, title, width, messages),
        info: Rect::new(left, title + messages, width, info),
        input: Rect::new(left, title + messages + info, width, input.min(body.saturating_sub(title))),
        footer,
    }
}

/// Returns the number of columns of the input.
pub(crate) fn input_width(state: &State) -> usize {
    usize::from(areas(state).input.width.saturating_sub(2)).max(1)
}

/// Draws the screen.
pub(crate) fn draw(state: &State, theme: Theme, now: Millis, frame: &mut Frame<'_>) {
    let areas = areas(state);
    frame.render_widget(Clear, frame.area());
    if areas.list.width > 0 {
        chats::draw(state, theme, now, areas.list, frame);
    }
    if areas.title.width > 0 {
        draw_main(state, theme, now, areas, frame);
    }
    frame.render_widget(footer(state, theme), areas.footer);
    if !theme.is_unicode {
        to_ascii(frame);
    }
}

fn draw_main(state: &State, theme: Theme, now: Millis, areas: Areas, frame: &mut Frame<'_>) {
    if areas.title.x > 0 {
        let line: Vec<Line<'_>> = (0..areas.list.height).map(|_| Line::styled("│", theme.dim())).collect();
        frame.render_widget(Paragraph::new(line), Rect { x: areas.title.x - 2, width: 1, ..areas.list });
    }
    frame.render_widget(title(state, theme, now, areas.title.width), areas.title);
    let height = usize::from(areas.messages.height);
    let rows: Vec<Line<'_>> = match (&state.mode, &state.open) {
        (Mode::Page { title, text, top }, _) => {
            page(title, text, areas.messages.width).into_iter().skip(*top).collect()
        }
        (Mode::Search(search), _) if search.found.is_some() => {
            messages::found(search, theme, now, usize::from(areas.messages.width), height)
        }
        (_, Open::Chat(chat)) => {
            let rows = messages::rows(chat, context(state, theme, now, areas));
            let end = end_of(&rows, chat.messages.anchor);
            let start = end.saturating_sub(height);
            let gap = height.saturating_sub(end - start);
            let blank = std::iter::repeat_with(Line::default).take(gap);
            blank.chain(rows.into_iter().take(end).skip(start).map(|row| row.line)).collect()
        }
        (_, Open::Request(request)) => {
            let invites = if request.kind == RoomKind::Direct {
                "wants to talk to you"
            } else {
                "invites you to a group"
            };
            let text = format!(
                "{} {invites}.\nWhat they wrote is shown after you accept.\n\na  accept\nr  reject; they are not told, and may ask again\n\
                 b  block",
                request.alias
            );
            page("Somebody new", &text, areas.messages.width)
        }
        (_, Open::Nothing) => page("", WELCOME, areas.messages.width),
    };
    frame.render_widget(Paragraph::new(rows), areas.messages);
    if let Some(info) = info(state) {
        frame.render_widget(Line::styled(fit(&info, areas.info.width), theme.dim()), areas.info);
    }
    if let Some((prompt, editor)) = input(state) {
        draw_input(prompt, editor, theme, areas.input, frame);
    }
}

/// Text of the first screen.
const WELCOME: &str =
    "Choose a chat on the left, or type the address of somebody to write to, such as bob@b.example.";

fn draw_input(prompt: &str, editor: &Editor, theme: Theme, area: Rect, frame: &mut Frame<'_>) {
    if area.is_empty() {
        return;
    }
    let width = usize::from(area.width.saturating_sub(2)).max(1);
    let (row, column) = editor.place(width);
    let first = (row + 1).saturating_sub(usize::from(area.height));
    let rows = editor::rows(editor.text(), width);
    let lines: Vec<Line<'_>> = rows
        .into_iter()
        .enumerate()
        .skip(first)
        .take(usize::from(area.height))
        .map(|(index, row)| {
            let prompt = if index == 0 { prompt } else { " " };
            let text = editor.text()[row].trim_end_matches('\n').replace('\t', " ");
            Line::from(vec![Span::styled(format!("{prompt} "), theme.colour(Color::Cyan)), Span::raw(text)])
        })
        .collect();
    frame.render_widget(Paragraph::new(lines), area);
    let at = |start: u16, offset: usize| start + u16::try_from(offset).unwrap_or_default();
    frame.set_cursor_position((at(area.x, column + 2), at(area.y, row - first)));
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

/// Returns the line above the input.
fn info(state: &State) -> Option<String> {
    match &state.mode {
        Mode::Search(search) => {
            let place = if search.everywhere { "all chats" } else { "this chat" };
            return Some(format!("Search in {place}. Ctrl+F changes that."));
        }
        Mode::React { .. } => return Some("An emoji or its name; nothing removes yours".to_owned()),
        Mode::Attach(_) => return Some("Type the paths of files, or drop them here".to_owned()),
        _ => {}
    }
    let Open::Chat(chat) = &state.open else { return None };
    let text_of = |message: u64| {
        let message = chat.messages.index(message).map(|index| &chat.messages.list[index]);
        message.map(|view| one_line(view)).unwrap_or_default()
    };
    match &chat.about {
        Some(About::Reply(message)) => return Some(format!("Reply to: {}", text_of(*message))),
        Some(About::Edit { message, .. }) => return Some(format!("Change: {}", text_of(*message))),
        None => {}
    }
    if !state.attached().is_empty() {
        return Some(format!("Files: {}", names(state.attached())));
    }
    let who: Vec<&str> = chat.typing.iter().map(|(who, _)| who.as_str()).collect();
    match who.len() {
        0 => None,
        1 => Some(format!("{} is typing…", who[0])),
        _ => Some(format!("{} are typing…", who.join(", "))),
    }
}

fn title(state: &State, theme: Theme, now: Millis, width: u16) -> Line<'static> {
    let Open::Chat(open) = &state.open else { return Line::default() };
    let Some(chat) = state.list.find(&open.with) else { return Line::default() };
    let about = about(chat, now);
    let room = usize::from(width).saturating_sub(about.width() + 2);
    let name = fit(list::title(chat), u16::try_from(room).unwrap_or_default());
    let gap = usize::from(width).saturating_sub(name.width() + about.width());
    Line::from(vec![
        Span::styled(name, Style::new().add_modifier(Modifier::BOLD)),
        Span::raw(" ".repeat(gap)),
        Span::styled(about, theme.dim()),
    ])
}

fn about(chat: &Chat, now: Millis) -> String {
    if let Some(trouble) = list::trouble(chat) {
        return trouble;
    }
    match (&chat.with, chat.last_seen) {
        (Conversation::Room(_), _) if chat.members == 1 => "only you".to_owned(),
        (Conversation::Room(_), _) => format!("{} people", chat.members),
        (Conversation::With(_), Some(at)) => format!("last seen {}", moment(at, now)),
        (Conversation::With(alias), None) if list::title(chat) != alias.to_string() => alias.to_string(),
        _ => String::new(),
    }
}

fn footer(state: &State, theme: Theme) -> Line<'static> {
    let urgent = |text: &str| Line::styled(format!(" {text}"), theme.colour(Color::Yellow));
    match state.passphrase.as_ref().map(Passphrase::letters) {
        Some(Some(letters)) => return urgent(&format!("Passphrase: {}  Esc back", "*".repeat(letters))),
        Some(None) => {
            return urgent("The running `listen` has ended. F2: open the vault with its passphrase");
        }
        None => {}
    }
    if let Mode::Confirm { question, .. } = &state.mode {
        return urgent(&format!("{question} [y/N]"));
    }
    if matches!(state.mode, Mode::Unchanged) {
        return urgent("Send it unchanged, with the place where it was made? [y/N]");
    }
    if let Some((note, _)) = &state.note {
        return urgent(note);
    }
    // Where letters act, or an answer is typed, the keys matter more.
    if let (Mode::Write | Mode::Select | Mode::Choose { .. }, Some(status)) =
        (&state.mode, state.files.status())
    {
        return Line::styled(format!(" {status}"), theme.colour(Color::Cyan));
    }
    let is_about = state.chat().is_some_and(|chat| chat.about.is_some());
    let keys = match &state.mode {
        Mode::Write if matches!(state.open, Open::Request(_)) => "a accept  r reject  b block  Tab chats",
        Mode::Write if is_about => "Enter send  Esc cancel",
        Mode::Write if !state.attached().is_empty() => {
            "Enter send  type a caption  Ctrl+O more files  Esc remove the last"
        }
        Mode::Write if state.size.0 < WIDE => "Tab chats  F1 keys  Ctrl+Q leave",
        Mode::Write if state.size.0 < ALL_KEYS => {
            "Enter send  Up message  Tab chats  Ctrl+O file  F1 keys  Ctrl+Q leave"
        }
        Mode::Write => "Enter send  Up message  Tab chats  Ctrl+O file  Ctrl+F search  F1 keys  Ctrl+Q leave",
        Mode::Select => "Enter: reply, react, edit and more  Up, Down: another message  Esc back",
        Mode::Act => &action_keys(state),
        Mode::Attach(_) => "Enter attach  Tab complete  Esc back",
        Mode::Choose { .. } => "Enter open  type a name, or a new address  F1 keys  Ctrl+Q leave",
        Mode::Search(_) => "Enter search or open  Up, Down choose  Esc back",
        Mode::React { .. } => "Enter react  Esc back",
        Mode::Page { .. } => "Up, Down scroll  any other key: back",
        Mode::Confirm { .. } | Mode::Unchanged => "",
    };
    Line::styled(format!(" {keys}"), theme.dim())
}

/// Returns whether only the beginning of a message's text is shown at first.
pub(super) fn is_cut(message: &posthouse_client::Message) -> bool {
    message.text.as_ref().is_some_and(|text| text.chars().nth(messages::MAX_SHOWN).is_some())
}

/// Returns the keys that act on the selected message.
fn action_keys(state: &State) -> String {
    let Some(message) = state.chat().and_then(|chat| chat.messages.selection()) else { return String::new() };
    let allows = |action| state.allows(action, message);
    let keys = [
        (allows(MessageAction::Retry), "t try again"),
        (allows(MessageAction::Save) || is_cut(message), "o open"),
        (allows(MessageAction::Save), "w save"),
        (allows(MessageAction::Reply), "r reply"),
        (allows(MessageAction::React), "+ react"),
        (allows(MessageAction::Edit), "e edit"),
        (true, "d delete"),
        (allows(MessageAction::Star), "s star"),
        (allows(MessageAction::Pin), "p pin"),
        (true, "i info"),
        // With the keys for files, the row would be too long.
        (message.files.is_empty(), "Esc back"),
    ];
    keys.iter().filter(|(works, _)| *works).map(|(_, key)| *key).collect::<Vec<_>>().join("  ")
}

fn page(title: &str, text: &str, width: u16) -> Vec<Line<'static>> {
    let mut lines = vec![Line::default()];
    if !title.is_empty() {
        lines.push(Line::styled(title.to_owned(), Style::new().add_modifier(Modifier::BOLD)));
        lines.push(Line::default());
    }
    let rows = editor::rows(text, usize::from(width));
    lines.extend(rows.into_iter().map(|row| Line::raw(text[row].trim_end().to_owned())));
    lines
}

/// Returns the row after the last one that is shown.
fn end_of(rows: &[Row], anchor: Option<Anchor>) -> usize {
    let last = anchor.and_then(|anchor| {
        let last = rows.iter().rposition(|row| row.message == Some(anchor.message))?;
        Some((last + 1).saturating_sub(anchor.hidden))
    });
    last.unwrap_or(rows.len())
}

/// Returns the anchor that shows the rows before `end`.
fn anchor_at(rows: &[Row], end: usize) -> Option<Anchor> {
    if end >= rows.len() {
        return None;
    }
    let message = rows.get(end.checked_sub(1)?)?.message?;
    let hidden = rows[end..].iter().filter(|row| row.message == Some(message)).count();
    Some(Anchor { message, hidden })
}

/// Neither the theme nor the time changes the number of rows.
const PLAIN: Theme = Theme { has_colours: false, is_unicode: true };

fn open_rows(state: &State) -> Option<(&OpenChat, Vec<Row>, usize)> {
    let Open::Chat(chat) = &state.open else { return None };
    let areas = areas(state);
    let rows = messages::rows(chat, context(state, PLAIN, Millis(0), areas));
    Some((chat, rows, usize::from(areas.messages.height)))
}

fn context(state: &State, theme: Theme, now: Millis, areas: Areas) -> Context<'_> {
    let own = state.identity.as_ref().map(|who| &who.alias);
    Context { theme, now, own, sending: &state.sending, width: usize::from(areas.messages.width) }
}

/// Scrolls the messages by rows. Returns what has to be loaded for more.
pub(crate) fn scroll(state: &mut State, by: isize) -> Option<Load> {
    let (chat, rows, height) = open_rows(state)?;
    let end = end_of(&rows, chat.messages.anchor)
        .saturating_add_signed(by)
        .clamp(height.min(rows.len()), rows.len());
    let anchor = anchor_at(&rows, end);
    let load = match (anchor.is_none(), end <= height * 2) {
        (true, _) if by > 0 && chat.messages.has_later => Some(Load::Later),
        (_, true) if by < 0 && chat.messages.has_earlier => Some(Load::Earlier),
        _ => None,
    };
    state.chat_mut()?.messages.anchor = anchor;
    load
}

/// Brings the screen in order after a change: a message that was selected by a search is scrolled into view.
pub(crate) fn settle(state: &mut State) {
    let is_new = state.chat_mut().is_some_and(|chat| std::mem::take(&mut chat.messages.is_selection_new));
    if is_new {
        show_selection(state);
    }
}

/// Returns the number of rows of a page that fit nowhere on the screen.
pub(crate) fn page_rows_below(state: &State) -> usize {
    let Mode::Page { title, text, .. } = &state.mode else { return 0 };
    let area = areas(state).messages;
    page(title, text, area.width).len().saturating_sub(usize::from(area.height))
}

/// Scrolls so that the selected message is shown.
pub(crate) fn show_selection(state: &mut State) {
    let Some((chat, rows, height)) = open_rows(state) else { return };
    let end = end_of(&rows, chat.messages.anchor);
    let is_selected = |row: &Row| row.message.is_some() && row.message == chat.messages.selected;
    let (Some(first), Some(last)) = (rows.iter().position(is_selected), rows.iter().rposition(is_selected))
    else {
        return;
    };
    let end = if first + height < end { first + height } else { end.max(last + 1) };
    let anchor = anchor_at(&rows, end);
    if let Some(chat) = state.chat_mut() {
        chat.messages.anchor = anchor;
    }
}

/// Returns what stands at a place of the screen.
pub(crate) fn hit(state: &State, column: u16, row: u16) -> Option<Hit> {
    let areas = areas(state);
    let place = ratatui::layout::Position::new(column, row);
    if areas.list.contains(place) {
        return chats::entry_at(state, areas.list, row).map(Hit::Entry);
    }
    if !areas.messages.contains(place) {
        return None;
    }
    let (chat, rows, height) = open_rows(state)?;
    let end = end_of(&rows, chat.messages.anchor);
    let gap = height.saturating_sub(end);
    let index = (end.saturating_sub(height) + usize::from(row - areas.messages.y)).checked_sub(gap)?;
    rows.get(index).and_then(|row| row.message).map(Hit::Message)
}

/// Replaces what a terminal without Unicode cannot show.
fn to_ascii(frame: &mut Frame<'_>) {
    for cell in &mut frame.buffer_mut().content {
        if !cell.symbol().is_ascii() {
            let symbol = match cell.symbol() {
                "│" | "▌" => "|",
                "─" => "-",
                "…" => ".",
                "✓" => "+",
                "·" => "*",
                _ => "?",
            };
            cell.set_symbol(symbol);
        }
    }
}
