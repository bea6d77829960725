//! Draws the messages of a chat, as rows that know their message.

use posthouse_client::{Direction, Moment, legible};
use posthouse_service::view::{MessageContent, MessageView, Progress};
use posthouse_spec::{Alias, Millis};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr as _;

use super::theme::{Theme, fit};
use crate::chat::editor;
use crate::chat::state::{OpenChat, Search, Sending};
use crate::output::style::{clean, day, moment};
use crate::output::text::files::attachment;
use crate::output::text::message::{one_line, with_votes};
use crate::output::text::presence::tally;

/// Time after which a message of the same person gets a new heading, milliseconds.
const PAUSE: u64 = 5 * 60 * 1000;
/// Longest text that is shown whole, characters.
pub(super) const MAX_SHOWN: usize = 3000;
/// Number of characters that are shown of a longer one.
const BEGINNING: usize = 1000;
/// Colours of people.
const COLOURS: [Color; 5] = [Color::Green, Color::Magenta, Color::Blue, Color::Yellow, Color::Red];

/// A row of the screen.
#[derive(Debug)]
pub(crate) struct Row {
    pub(crate) line: Line<'static>,
    /// The message to which it belongs.
    pub(crate) message: Option<u64>,
}

/// What the rows depend on, besides the messages.
#[derive(Debug, Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) theme: Theme,
    pub(super) now: Millis,
    /// The alias of this account.
    pub(super) own: Option<&'a Alias>,
    /// Texts that are not in the vault yet.
    pub(super) sending: &'a [Sending],
    pub(super) width: usize,
}

/// Returns the rows of all loaded messages.
pub(super) fn rows(chat: &OpenChat, context: Context<'_>) -> Vec<Row> {
    let Context { theme, now, width, .. } = context;
    let mut rows = Vec::new();
    let mut before: Option<&MessageView> = None;
    for message in &chat.messages.list {
        let is_new_day =
            before.is_none_or(|before| Moment::here(before.time).date() != Moment::here(message.time).date());
        let mut lines = Vec::new();
        if is_new_day {
            lines.push(Line::default());
            lines.push(centred(&day(message.time, now), theme, width));
        }
        if chat.messages.first_unread == Some(message.local) {
            lines.push(centred("— new —", theme, width));
        }
        let is_selected = chat.messages.selected == Some(message.local);
        if message.content == MessageContent::Event {
            let text = format!("· {}", clean(message.text.as_deref().unwrap_or_default()));
            push_text(&mut lines, &text, theme.dim(), is_selected, width);
        } else {
            let goes_on = !is_new_day
                && before.is_some_and(|before| {
                    before.kind == message.kind
                        && before.account == message.account
                        && before.direction == message.direction
                        && message.time.0.saturating_sub(before.time.0) < PAUSE
                });
            if !goes_on {
                lines.push(heading(message, theme));
            }
            let is_whole = chat.messages.expanded.contains(&message.local);
            push_message(&mut lines, message, context, is_selected, is_whole);
        }
        before = Some(message);
        rows.extend(lines.into_iter().map(|line| Row { line, message: Some(message.local) }));
    }
    for text in
        context.sending.iter().filter(|sending| sending.with == chat.with).map(|sending| &sending.text)
    {
        let mut lines = Vec::new();
        push_text(&mut lines, text, theme.dim(), false, width);
        rows.extend(lines.into_iter().map(|line| Row { line, message: None }));
    }
    rows
}

fn centred(text: &str, theme: Theme, width: usize) -> Line<'static> {
    let gap = width.saturating_sub(text.width()) / 2;
    Line::styled(format!("{}{text}", " ".repeat(gap)), theme.dim())
}

/// Returns the author and the time.
fn heading(message: &MessageView, theme: Theme) -> Line<'static> {
    let time = Moment::here(message.time).time();
    let bold = |style: Style| style.add_modifier(Modifier::BOLD);
    if message.direction == Direction::Out {
        return Line::from(vec![
            Span::styled("  you ", bold(theme.colour(Color::Cyan))),
            Span::styled(time, theme.dim()),
        ]);
    }
    let colour = message.account.as_ref().map_or(0, |account| usize::from(account.as_bytes()[0]));
    let style = bold(theme.colour(COLOURS[colour % COLOURS.len()]));
    let (name, address) = match message.shown_sender() {
        Some(shown) => (shown.name, shown.address.map(|address| format!("{address} ")).unwrap_or_default()),
        None => ("somebody".to_owned(), String::new()),
    };
    Line::from(vec![
        Span::styled(format!("  {name} "), style),
        Span::styled(format!("{address}{time}"), theme.dim()),
    ])
}

fn push_message(
    lines: &mut Vec<Line<'static>>,
    message: &MessageView,
    context: Context<'_>,
    is_selected: bool,
    is_whole: bool,
) {
    let Context { theme, width, own, .. } = context;
    if let Some(quote) = &message.answers {
        let quoted = quote.message.as_ref().map(|quoted| {
            let is_own = quoted.sender.is_some() && quoted.sender.as_ref() == own;
            let who = quoted.sender.as_ref().filter(|_| !is_own).map(ToString::to_string);
            let who = who.unwrap_or_else(|| "you".to_owned());
            format!("{who}: {}", clean(quoted.text.as_deref().unwrap_or("(deleted)")))
        });
        let text = format!("│ {}", quoted.unwrap_or_else(|| "a message that is not here".to_owned()));
        let text = fit(&text, u16::try_from(width.saturating_sub(2)).unwrap_or(u16::MAX));
        lines.push(row(&text, theme.dim(), is_selected));
    }
    let (text, style) = match message.content {
        MessageContent::Deleted => ("(deleted)", theme.dim()),
        MessageContent::Undecryptable => ("(cannot be opened here)", theme.colour(Color::Yellow)),
        MessageContent::Unsupported => ("(this version cannot show it)", theme.dim()),
        _ => (message.text.as_deref().unwrap_or_default(), Style::new()),
    };
    let shown = |text: &str| legible(text).replace('\t', "    ").trim_end().to_owned();
    // Only what is shown is looked at: a message may have 48 KiB.
    let cut = text.char_indices().nth(MAX_SHOWN).and_then(|_| text.char_indices().nth(BEGINNING));
    match cut {
        Some((end, _)) if !is_whole => {
            push_text(lines, &shown(&text[..end]), style, is_selected, width);
            let rest = text.len().saturating_sub(end).div_ceil(1024);
            lines.push(row(&format!("… {rest} KiB more: Up, Enter, o"), theme.dim(), is_selected));
        }
        Some(_) => push_text(lines, &shown(text), style, is_selected, width),
        None if message.content == MessageContent::Files => {}
        None => {
            let text = message.poll.as_ref().map_or_else(|| shown(text), |poll| shown(&with_votes(poll)));
            push_text(lines, &text, style, is_selected, width);
        }
    }
    for file in &message.files {
        push_text(lines, &attachment(file), theme.colour(Color::Cyan), is_selected, width);
    }
    let notes = notes(message);
    if !notes.is_empty() {
        let is_failed = message.progress == Some(Progress::Failed);
        let style = if is_failed { theme.colour(Color::Red) } else { theme.dim() };
        let notes = notes.join("  ");
        // Behind the text where there is room, so that a short message takes one row.
        match lines.last_mut().filter(|last| last.width() + 2 + notes.width() <= width) {
            Some(last) => last.push_span(Span::styled(format!("  {notes}"), style)),
            None => push_text(lines, &notes, style, is_selected, width),
        }
    }
    let reactions = reactions(message);
    if !reactions.is_empty() {
        push_text(lines, &reactions, Style::new(), is_selected, width);
    }
}

fn push_text(lines: &mut Vec<Line<'static>>, text: &str, style: Style, is_selected: bool, width: usize) {
    for range in editor::rows(text, width.saturating_sub(2)) {
        lines.push(row(text[range].trim_end(), style, is_selected));
    }
}

fn row(text: &str, style: Style, is_selected: bool) -> Line<'static> {
    let bar = if is_selected { "▌ " } else { "  " };
    Line::from(vec![Span::raw(bar), Span::styled(text.to_owned(), style)])
}

fn notes(message: &MessageView) -> Vec<String> {
    let told = [
        (message.mentioned, "mentions you"),
        (message.forwarded, "forwarded"),
        (message.edited.is_some(), "edited"),
        (message.pinned, "pinned"),
        (message.starred, "★"),
        (message.timer.is_some() || message.expires.is_some(), "disappears"),
        (message.imported, "imported"),
    ];
    let mut notes: Vec<String> =
        told.into_iter().filter(|(is, _)| *is).map(|(_, note)| note.to_owned()).collect();
    let reason = message.reason.as_deref().map(|reason| format!(": {}", clean(reason))).unwrap_or_default();
    match message.progress {
        Some(Progress::Failed) => notes.push(format!("not sent{reason}")),
        Some(Progress::Waiting) => notes.push(format!("waits{reason}")),
        Some(_) => notes.extend(message.receipts.as_ref().map(tally)),
        None => {}
    }
    notes
}

/// Returns the reactions, each with the number of people if there are several.
fn reactions(message: &MessageView) -> String {
    let shown = message.reaction_groups.iter().map(|group| match group.people.len() {
        1 => clean(&group.reaction),
        count => format!("{} {count}", clean(&group.reaction)),
    });
    shown.collect::<Vec<_>>().join("  ")
}

/// Returns the rows of found messages, the newest first. The selected one is shown.
pub(super) fn found(
    search: &Search,
    theme: Theme,
    now: Millis,
    width: usize,
    height: usize,
) -> Vec<Line<'static>> {
    let found = search.found.as_deref().unwrap_or_default();
    if found.is_empty() {
        return vec![Line::default(), Line::styled("  Nothing found", theme.dim())];
    }
    let shown = height.div_ceil(2).max(1);
    let first = (search.selected + 1).saturating_sub(shown);
    let mut lines = Vec::new();
    for (index, message) in found.iter().enumerate().skip(first).take(shown) {
        let is_selected = index == search.selected;
        let who = match message.direction {
            Direction::Out => "you".to_owned(),
            Direction::In => message.sender.as_ref().map(ToString::to_string).unwrap_or_default(),
        };
        let room = message.room_name.as_deref().map(clean).filter(|name| !name.is_empty());
        let place = room.or_else(|| message.peer.as_ref().map(ToString::to_string)).unwrap_or_default();
        let fit = |text: &str| fit(text, u16::try_from(width.saturating_sub(2)).unwrap_or(u16::MAX));
        let head = format!("{}  {place}  {who}", moment(message.time, now));
        lines.push(row(&fit(&head), theme.dim(), is_selected));
        lines.push(row(&fit(&one_line(message)), Style::new(), is_selected));
    }
    lines
}
