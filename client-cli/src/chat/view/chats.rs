//! Draws the list of chats.

use posthouse_client::Moment;
use posthouse_spec::Millis;
use posthouse_spec::room::RoomKind;
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span};
use ratatui::widgets::Paragraph;
use unicode_width::UnicodeWidthStr as _;

use super::theme::{Theme, fit};
use crate::chat::chats::{Entry, EntryKey, new_address, title};
use crate::chat::state::{Connection, Mode, Open, State};
use crate::output::style::short_day;

/// Rows above the entries: the account or the filter, and the state of the connection.
const HEAD: u16 = 2;

/// Returns the filter, and the number of the entry that Enter opens.
fn choice(state: &State) -> (&str, Option<usize>) {
    let Mode::Choose { filter, selected } = &state.mode else { return ("", None) };
    let place = state.list.entries(filter.text()).position(|entry| Some(entry.key()) == *selected);
    (filter.text(), Some(place.unwrap_or_default()))
}

/// Returns the number of the first shown entry.
fn first(state: &State, area: Rect) -> usize {
    let rows = usize::from(area.height.saturating_sub(HEAD)).max(1);
    choice(state).1.map_or(0, |selected| (selected + 1).saturating_sub(rows))
}

/// Returns the entry in a row of the screen.
pub(super) fn entry_at(state: &State, area: Rect, row: u16) -> Option<EntryKey> {
    let offset = (row - area.y).checked_sub(HEAD)?;
    let place = first(state, area) + usize::from(offset);
    state.list.entries(choice(state).0).nth(place).map(|entry| entry.key())
}

pub(super) fn draw(state: &State, theme: Theme, now: Millis, area: Rect, frame: &mut Frame<'_>) {
    let (filter, selected) = choice(state);
    let mut lines = vec![head(state, filter, selected.is_some(), area.width)];
    let note = connection(state).map(|text| fit(&text, area.width));
    lines.push(Line::styled(note.unwrap_or_default(), theme.colour(Color::Yellow)));
    let first = first(state, area);
    let rows = usize::from(area.height.saturating_sub(HEAD));
    for (index, entry) in state.list.entries(filter).enumerate().skip(first).take(rows) {
        let is_open = match (&state.open, entry) {
            (Open::Chat(open), Entry::Chat(chat)) => chat.with == open.with,
            (Open::Request(open), Entry::Request(request)) => request.room == open.room,
            _ => false,
        };
        let is_marked = selected.map_or(is_open, |selected| selected == index);
        lines.push(line(entry, is_marked, theme, now, area.width));
    }
    if opens_new(state, filter) {
        lines.push(Line::styled(
            fit(&format!("▌ Write to {}", filter.trim()), area.width),
            theme.colour(Color::Cyan),
        ));
    } else if state.is_listed && lines.len() == usize::from(HEAD) {
        let text = if filter.is_empty() { "  No chats yet" } else { "  No such chat" };
        lines.push(Line::styled(text, theme.dim()));
    }
    frame.render_widget(Paragraph::new(lines), area);
    if selected.is_some() {
        let column = u16::try_from(filter.width() + 2).unwrap_or_default().min(area.width.saturating_sub(1));
        frame.set_cursor_position((area.x + column, area.y));
    }
}

fn head(state: &State, filter: &str, is_choosing: bool, width: u16) -> Line<'static> {
    let who = state.identity.as_ref().map(|who| who.alias.to_string()).unwrap_or_default();
    let text = if is_choosing && !filter.is_empty() { format!("/ {filter}") } else { format!("  {who}") };
    Line::styled(fit(&text, width), Style::new().add_modifier(Modifier::BOLD))
}

fn line(entry: Entry<'_>, is_marked: bool, theme: Theme, now: Millis, width: u16) -> Line<'static> {
    let (name, right, style) = match entry {
        Entry::Request(request) => {
            let wish = if request.kind == RoomKind::Direct { "asks" } else { "invites" };
            (request.alias.to_string(), wish.to_owned(), theme.colour(Color::Yellow))
        }
        Entry::Chat(chat) => {
            let time = chat.last.as_ref().map(|last| short_time(last.time, now)).unwrap_or_default();
            let right = match (chat.unread, chat.marked_unread, chat.draft.is_empty()) {
                (0, true, _) => format!("unread {time}"),
                (0, false, false) => format!("draft {time}"),
                (0, false, true) => time,
                (unread, ..) => format!("{unread} {time}"),
            };
            let style = match (chat.unread > 0 || chat.marked_unread, chat.archived) {
                (true, _) => Style::new().add_modifier(Modifier::BOLD),
                (false, true) => theme.dim(),
                (false, false) => Style::new(),
            };
            (title(chat).to_owned(), right, style)
        }
    };
    let room = width.saturating_sub(2 + u16::try_from(right.width()).unwrap_or_default() + 1);
    let name = fit(&name, room);
    let gap = usize::from(width).saturating_sub(2 + name.width() + right.width());
    let bar = if is_marked { "▌ " } else { "  " };
    Line::from(vec![
        Span::styled(bar, theme.colour(Color::Cyan)),
        Span::styled(name, style),
        Span::raw(" ".repeat(gap)),
        Span::styled(
            right,
            if matches!(entry, Entry::Chat(chat) if chat.unread == 0) { theme.dim() } else { style },
        ),
    ])
}

/// Returns the time of today, or the day.
fn short_time(at: Millis, now: Millis) -> String {
    let (time, today) = (Moment::here(at), Moment::here(now));
    if time.date() == today.date() {
        return time.time();
    }
    short_day(at)
}

/// Returns the state of the connection, if something is to be said of it.
fn connection(state: &State) -> Option<String> {
    match state.connection {
        Connection::Connected => None,
        Connection::Connecting => Some("  connecting…".to_owned()),
        Connection::Disconnected => Some("  offline".to_owned()),
    }
}

/// Returns whether the typed text opens a new chat.
fn opens_new(state: &State, filter: &str) -> bool {
    new_address(filter).is_some() && state.list.entries(filter).next().is_none()
}
