//! Draws the list of chats.

use posthouse_client::{CallOutcome, ChatNotice, Moment};
use posthouse_service::view::{Chat, MessageView};
use posthouse_spec::Millis;
use posthouse_spec::room::RoomKind;
use ratatui::layout::{Position, Rect};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr as _;

use super::row::columns;
use super::theme::{Theme, fit};
use crate::chat::canvas::Canvas;
use crate::chat::chats::{Entry, EntryKey, new_address, title};
use crate::chat::state::{Connection, Mode, Open, State};
use crate::output::style::short_day;

/// Rows above the entries: the account or the filter, and the state of the connection.
const HEAD: u16 = 2;

/// Returns the filter, and the number of the entry that Enter opens.
fn choice(state: &State) -> (&str, Option<usize>) {
    let Mode::Choose { filter, selected, .. } = &state.mode else { return ("", None) };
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

pub(super) fn draw(state: &State, theme: Theme, now: Millis, area: Rect, canvas: &mut Canvas) {
    let (filter, selected) = choice(state);
    let mut lines = vec![head(state, filter, selected.is_some(), area.width)];
    let note = connection(state).map(|text| fit(&text, area.width));
    lines.push(Line::styled(note.unwrap_or_default(), theme.colour(Color::Yellow)));
    let first = first(state, area);
    let rows = usize::from(area.height.saturating_sub(HEAD));
    for (index, entry) in state.list.entries(filter).enumerate().skip(first).take(rows) {
        let is_open = match (&state.open, entry) {
            (Open::Chat(open), Entry::Chat(chat)) => chat.with == open.with,
            (Open::Request(open, _), Entry::Request(request)) => request.room == open.room,
            _ => false,
        };
        let is_marked = selected.map_or(is_open, |selected| selected == index);
        let has_call =
            matches!(entry, Entry::Chat(chat) if state.calls.calls.iter().any(|call| call.chat == chat.with));
        lines.push(line(entry, is_marked, has_call, theme, now, area.width));
    }
    if opens_new(state, filter) {
        lines.push(Line::styled(
            fit(&format!("▌ Message {}", filter.trim()), area.width),
            theme.colour(Color::Cyan),
        ));
    } else if state.is_listed && lines.len() == usize::from(HEAD) {
        let text = match filter.chars().next() {
            None => "  No chats yet",
            Some('/') => "  Enter to run it",
            Some(_) => "  No such chat",
        };
        lines.push(Line::styled(text, theme.dim()));
    }
    canvas.lines(area, lines);
    if selected.is_some() {
        let column = u16::try_from(filter.width() + 2).unwrap_or_default().min(area.width.saturating_sub(1));
        canvas.cursor = Some(Position::new(area.x + column, area.y));
    }
}

fn head(state: &State, filter: &str, is_choosing: bool, width: u16) -> Line<'static> {
    let who = state.identity.as_ref().map(|who| who.alias.to_string()).unwrap_or_default();
    let text = if is_choosing && !filter.is_empty() { format!("> {filter}") } else { format!("  {who}") };
    Line::styled(fit(&text, width), Style::new().add_modifier(Modifier::BOLD))
}

fn line(
    entry: Entry<'_>,
    is_marked: bool,
    has_call: bool,
    theme: Theme,
    now: Millis,
    width: u16,
) -> Line<'static> {
    let (name, right, style) = match entry {
        Entry::Request(request) => {
            let wish = if request.kind == RoomKind::Direct { "asks" } else { "invites" };
            let style = theme.colour(Color::Yellow);
            (request.alias.to_string(), vec![Span::styled(format!(" {wish}"), style)], style)
        }
        Entry::Colleague(alias, person) => {
            // The name at a partner has an address, which takes its place as in the title of a chat.
            let listed = person.name.as_ref().filter(|shown| shown.colleague);
            let name =
                listed.map_or_else(|| alias.to_string(), |shown| format!("{}, {}", shown.name, alias.name));
            (name, Vec::new(), theme.colour(Color::Cyan))
        }
        Entry::Chat(chat) => {
            let is_muted = chat.muted_until.is_some_and(|until| until > now);
            let is_loud = chat.addresses_me() || chat.marked_unread || (chat.unread > 0 && !is_muted);
            let style = match (is_loud, chat.archived || is_muted) {
                (true, _) => Style::new().add_modifier(Modifier::BOLD),
                (false, true) => theme.dim(),
                (false, false) => Style::new(),
            };
            (title(chat).to_owned(), marks(chat, has_call, style, theme, now), style)
        }
    };
    let taken: usize = right.iter().map(Span::width).sum();
    let name = fit(&name, width.saturating_sub(2 + columns(taken)));
    let gap = usize::from(width).saturating_sub(2 + name.width() + taken);
    let bar = if is_marked { Span::styled("▌", theme.colour(Color::Cyan)) } else { Span::raw(" ") };
    let pin = if matches!(entry, Entry::Chat(chat) if chat.pinned) { "•" } else { " " };
    let left = [bar, Span::styled(pin, theme.dim()), Span::styled(name, style), Span::raw(" ".repeat(gap))];
    left.into_iter().chain(right).collect()
}

/// Returns what stands behind the name of a chat. What needs the user takes the place of the time.
fn marks(chat: &Chat, has_call: bool, style: Style, theme: Theme, now: Millis) -> Vec<Span<'static>> {
    let needs_user = chat.failed > 0 || chat.applicants > 0 || chat.move_offered;
    let time = chat.last.as_ref().filter(|_| !needs_user).map(|last| short_time(last.time, now));
    let count = match (chat.unread, chat.marked_unread) {
        (0, true) => Some(("unread".to_owned(), style)),
        (0, false) => (!chat.draft.is_empty()).then(|| ("draft".to_owned(), theme.dim())),
        (unread, _) => Some((unread.to_string(), style)),
    };
    let is_missed = |last: &MessageView| {
        last.unread && matches!(last.notice, Some(ChatNotice::Call { outcome: CallOutcome::Missed, .. }))
    };
    let call = if has_call {
        Some(("call".to_owned(), theme.colour(Color::Green)))
    } else {
        chat.last.as_ref().is_some_and(is_missed).then(|| ("missed".to_owned(), theme.colour(Color::Red)))
    };
    let marks = [
        call,
        (chat.failed > 0).then(|| ("failed".to_owned(), theme.colour(Color::Red))),
        (chat.applicants > 0).then(|| (format!("+{}?", chat.applicants), theme.colour(Color::Yellow))),
        chat.move_offered.then(|| ("moved?".to_owned(), theme.colour(Color::Yellow))),
        chat.addresses_me()
            .then(|| ("@".to_owned(), theme.colour(Color::Yellow).add_modifier(Modifier::BOLD))),
        count,
        time.map(|time| (time, theme.dim())),
    ];
    marks.into_iter().flatten().map(|(text, style)| Span::styled(format!(" {text}"), style)).collect()
}

/// Returns the time of today, or the day.
fn short_time(at: Millis, now: Millis) -> String {
    let (time, today) = (Moment::here(at), Moment::here(now));
    if time.date() == today.date() {
        return time.time();
    }
    short_day(at, now)
}

/// Returns the state of the connection, if something is to be said of it.
fn connection(state: &State) -> Option<String> {
    match state.connection {
        Connection::Connected => None,
        Connection::Connecting if state.backlog > 0 => Some(format!("  {} to fetch", state.backlog)),
        Connection::Connecting => Some("  connecting…".to_owned()),
        Connection::Disconnected => Some("  offline".to_owned()),
    }
}

/// Returns whether the typed text opens a new chat.
fn opens_new(state: &State, filter: &str) -> bool {
    new_address(filter).is_some() && state.list.entries(filter).next().is_none()
}
