//! One message, as rows.

use posthouse_client::{ChatNotice, Direction, Moment, legible_line};
use posthouse_service::view::{MessageContent, MessageView, Poll, Progress};
use posthouse_spec::{AccountId, CallId, Millis};
use ratatui::layout::Size;
use ratatui::style::{Color, Modifier, Style};
use unicode_width::UnicodeWidthStr as _;

use super::row::{Piece, Row, columns, paragraph, wrapped};
use super::theme::{Theme, fit};
use super::{attachments, text};
use crate::chat::content::name;
use crate::chat::messages::Messages;
use crate::output::style::{clean, day};
use crate::output::text::call;
use crate::output::text::message::imported_quote_author;
use crate::output::text::presence::tally;

/// Time after which a message of the same person gets a new heading, milliseconds.
const PAUSE: u64 = 5 * 60 * 1000;
/// Width of the bar of an answer in a poll, columns.
const POLL_BAR: usize = 10;

/// What the rows depend on, besides the messages.
#[derive(Debug, Clone, Copy)]
pub(super) struct Context {
    pub(super) theme: Theme,
    pub(super) now: Millis,
    pub(super) own: Option<AccountId>,
    pub(super) width: usize,
    /// Largest size of a picture, if the terminal shows any.
    pub(super) picture: Option<Size>,
    /// The chat's running call, and whether it waits for the user's answer.
    pub(super) call: Option<(CallId, bool)>,
}

/// Returns the rows of the message at this position, with the headings above it.
pub(super) fn rows(messages: &Messages, index: usize, context: Context) -> Vec<Row> {
    let Some(message) = messages.list.get(index) else { return Vec::new() };
    let Context { theme, now, width, .. } = context;
    let before = index.checked_sub(1).map(|before| &messages.list[before]);
    let is_new_day =
        before.is_none_or(|before| Moment::here(before.time).date() != Moment::here(message.time).date());
    let is_first_unread = messages.first_unread == Some(message.local);
    let mut rows = Vec::new();
    if is_new_day {
        rows.extend([Row::default(), centred(&day(message.time, now), theme.dim(), width)]);
    }
    if is_first_unread {
        rows.push(centred("— new —", theme.colour(Color::Yellow), width));
    }
    let inner = Context { width: width.saturating_sub(2), ..context };
    let body = if message.content == MessageContent::Event {
        paragraph(&format!("· {}", event(message, context.own)), theme.dim(), inner.width)
    } else {
        if is_new_day || is_first_unread || !before.is_some_and(|before| goes_on(before, message)) {
            rows.push(heading(message, theme));
        }
        body(message, messages.expanded.contains(&message.local), inner)
    };
    let bar = bar(messages.selected == Some(message.local), theme);
    rows.extend(body.into_iter().map(|row| row.behind(bar.clone())));
    rows.iter_mut().for_each(|row| row.message = Some(message.local));
    rows
}

/// Returns what stands in front of an entry of a list.
pub(super) fn bar(is_selected: bool, theme: Theme) -> Piece {
    if is_selected { Piece::new("▌ ", theme.colour(Color::Cyan)) } else { Piece::new("  ", Style::new()) }
}

/// Returns an event in words, with the names that people have everywhere else.
fn event(message: &MessageView, own: Option<AccountId>) -> String {
    let name = |account: &AccountId| {
        if Some(*account) == own { "you".to_owned() } else { name(message, Some(account), None) }
    };
    let words = message.news.as_ref().map(|news| news.line(&name));
    let answer = match &message.notice {
        Some(ChatNotice::MoveOffered { account, .. } | ChatNotice::ClassicOffered { account, .. }) => {
            format!(": /follow --by {:.16} or /follow --decline", account.to_string())
        }
        Some(ChatNotice::RemovedIsBack { .. }) => ": /follow --agree".to_owned(),
        Some(ChatNotice::NeedsAdmin { .. }) => ": /invite ADDRESS".to_owned(),
        _ => String::new(),
    };
    clean(words.as_deref().or(message.text.as_deref()).unwrap_or_default()) + &answer
}

/// Returns the state of a message's call, or its outcome once it has ended.
fn call_line(message: &MessageView, context: Context) -> String {
    match (&message.notice, context.call) {
        (Some(ChatNotice::Call { id, .. }), Some((running, is_calling))) if *id == running => {
            let title = clean(message.text.as_deref().unwrap_or_default());
            format!("{title}, {}", if is_calling { "ringing" } else { "in progress" })
        }
        _ => call::outcome(message).unwrap_or_default(),
    }
}

fn goes_on(before: &MessageView, message: &MessageView) -> bool {
    (before.kind, before.account, before.direction) == (message.kind, message.account, message.direction)
        && before.sender_shown == message.sender_shown
        && message.time.0.saturating_sub(before.time.0) < PAUSE
}

fn centred(text: &str, style: Style, width: usize) -> Row {
    Row::new(" ".repeat(width.saturating_sub(text.width()) / 2), Style::new()).and(text, style)
}

/// Returns the author and the time.
fn heading(message: &MessageView, theme: Theme) -> Row {
    let time = Moment::here(message.time).time();
    let is_own = message.direction == Direction::Out;
    let (name, address) = match message.shown_sender() {
        _ if is_own => ("you".to_owned(), String::new()),
        Some(shown) => {
            let (name, beside) = shown.parts();
            (name.to_owned(), beside.map(|beside| format!("{beside} ")).unwrap_or_default())
        }
        None => ("somebody".to_owned(), String::new()),
    };
    let style = theme.person(message.account.as_ref(), is_own).add_modifier(Modifier::BOLD);
    Row::new(format!("  {name} "), style).and(format!("{address}{time}"), theme.dim())
}

fn body(message: &MessageView, is_whole: bool, context: Context) -> Vec<Row> {
    let Context { theme, width, .. } = context;
    let mut rows: Vec<Row> = quote(message, context).into_iter().collect();
    rows.extend(match (message.content, &message.poll) {
        (MessageContent::Deleted, _) if message.moderated => {
            paragraph("(deleted by an admin)", theme.dim(), width)
        }
        (MessageContent::Deleted, _) => paragraph("(deleted)", theme.dim(), width),
        (MessageContent::Undecryptable, _) => {
            paragraph("(could not be decrypted)", theme.colour(Color::Yellow), width)
        }
        (MessageContent::Unsupported, _) => paragraph("(not supported by this version)", theme.dim(), width),
        (MessageContent::Files, _) if message.opened => {
            paragraph("(view once: already opened)", theme.dim(), width)
        }
        (MessageContent::Files, _) => Vec::new(),
        (MessageContent::Call, _) => paragraph(&call_line(message, context), Style::new(), width),
        (_, Some(poll)) => poll_rows(message, poll, context),
        (_, None) => text::rows(message, is_whole, theme, width),
    });
    rows.extend(attachments::rows(message, context.picture, theme, width));
    if let Some(preview) = &message.preview {
        let line = format!("▎{} · {}", legible_line(&preview.title), preview.host().unwrap_or_default());
        rows.extend(paragraph(&line, theme.dim(), width));
    }
    let notes = notes(message).join("  ");
    if !notes.is_empty() {
        let style =
            if message.progress == Some(Progress::Failed) { theme.colour(Color::Red) } else { theme.dim() };
        // Behind the text where there is room, so that a short message takes one row.
        match rows.last_mut().filter(|last| last.width() + 2 + notes.width() <= width) {
            Some(last) => last.pieces.push(Piece::new(format!("  {notes}"), style)),
            None => rows.extend(paragraph(&notes, style, width)),
        }
    }
    if !message.reaction_groups.is_empty() {
        rows.extend(paragraph(&reactions(message), Style::new(), width));
    }
    rows
}

fn quote(message: &MessageView, context: Context) -> Option<Row> {
    let quoted = message.answers.as_ref()?.message.as_ref().map(|quoted| {
        let is_own = quoted.account.is_some() && quoted.account == context.own;
        let who = if is_own {
            "you".to_owned()
        } else {
            imported_quote_author(message)
                .unwrap_or_else(|| name(message, quoted.account.as_ref(), quoted.sender.as_ref()))
        };
        format!(
            "{who}: {}",
            clean(message.quote_plain.as_deref().or(quoted.text.as_deref()).unwrap_or("(deleted)"))
        )
    });
    let text = format!("│ {}", quoted.as_deref().unwrap_or("a message that is not on this device"));
    Some(Row::new(fit(&text, columns(context.width)), context.theme.dim()))
}

fn poll_rows(message: &MessageView, poll: &Poll, context: Context) -> Vec<Row> {
    let Context { theme, width, own, .. } = context;
    let mut rows = paragraph(&text::shown(&poll.question), Style::new().add_modifier(Modifier::BOLD), width);
    let votes: usize = poll.answers.iter().map(|answer| answer.voters.len()).sum();
    for answer in &poll.answers {
        let full = (answer.voters.len() * POLL_BAR).div_ceil(votes.max(1));
        let voters = answer.voters.iter().map(|by| {
            if Some(by.account) == own {
                "you".to_owned()
            } else {
                name(message, Some(&by.account), by.alias.as_ref())
            }
        });
        let voters = voters.collect::<Vec<_>>().join(", ");
        let count = if voters.is_empty() { voters } else { format!("  {}: {voters}", answer.voters.len()) };
        let pieces = [
            Piece::new("━".repeat(full), theme.colour(Color::Cyan)),
            Piece::new("─".repeat(POLL_BAR - full), theme.dim()),
            Piece::new(format!(" {}. {}", answer.number, clean(&answer.text)), Style::new()),
            Piece::new(count, theme.dim()),
        ];
        rows.extend(wrapped(&pieces, width));
    }
    rows
}

fn notes(message: &MessageView) -> Vec<String> {
    let replies =
        if message.replies == 1 { "1 reply".to_owned() } else { format!("{} replies", message.replies) };
    let told = [
        (message.mentioned, "mentions you"),
        (message.forwarded, "forwarded"),
        (message.edited.is_some(), "edited"),
        (message.pinned, "pinned"),
        (message.starred, "★"),
        (message.timer.is_some() || message.expires.is_some(), "disappears"),
        (message.imported, "imported"),
        (message.replies > 0, &replies),
    ];
    let mut notes: Vec<String> =
        told.into_iter().filter(|(is, _)| *is).map(|(_, note)| note.to_owned()).collect();
    notes.extend(message.passed_on_note().map(|note| clean(&note)));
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
