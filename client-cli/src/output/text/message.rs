//! Messages, with what people think of them.

use std::fmt::Write as _;

use posthouse_client::{
    Direction, Message, MessageKind, MessageState, MessageUpdate, MessageUpdateKind, Moment, Quote, RoomEvent,
};
use posthouse_service::view::Poll;
use posthouse_spec::{AccountId, Alias};

use super::names::{SOMEBODY, address_or_name};
use super::{call, files, moving, presence};
use crate::output::style::{Style, clean, day, hanging, indented, now, time};

/// Indentation of a line that belongs to the one above it.
pub(crate) const BELOW: usize = 4;
/// Prefix of each line of a quoted text.
const QUOTED: &str = "\n    > ";
/// Column in which the text of a message begins on a terminal, after the time and the number.
pub(crate) const TEXT_COLUMN: usize = 12;

/// A message and everything that is known of it.
pub(super) fn whole(message: &Message, style: Style) -> String {
    let mut line = head(message, style);
    if message.kind == MessageKind::Room {
        let news = format!("  * {}", clean(message.text.as_deref().unwrap_or_default()));
        line.push_str(&style.dim(&news));
        line.push_str(&moving::answer(message));
        return line;
    }
    // Writing to a string cannot fail.
    let who = match message.direction {
        Direction::Out if style.is_on_screen() => style.cyan("you"),
        _ => style.bold(&who(message)),
    };
    let _ = write!(line, "  {who}: {}", said(message, style));
    let mut files = message.files.iter().map(files::attachment);
    if message.text.as_deref() == Some("")
        && let Some(first) = files.next()
    {
        line.push_str(&first);
    }
    for file in files {
        let _ = write!(line, "\n    {file}");
    }
    for note in notes(message, style) {
        let _ = write!(line, "  {note}");
    }
    if let Some(quote) = &message.answers {
        let _ = write!(line, "\n    {}", style.dim(&format!("> {}", quoted(quote, message))));
    }
    let reactions = reactions(message);
    if !reactions.is_empty() {
        let _ = write!(line, "\n    {reactions}");
    }
    line
}

/// Formats a reaction, edit or deletion.
pub(super) fn marked(marked: &MessageUpdate, style: Style) -> String {
    let by = name(&marked.message, marked.alias.as_ref(), Some(&marked.account));
    let with = marked.reaction.as_deref().map(clean).unwrap_or_default();
    let deed = match marked.deed {
        MessageUpdateKind::Reacted => format!("{by} reacted {with}"),
        MessageUpdateKind::TookBack => format!("{by} removed the reaction {with}"),
        MessageUpdateKind::Edited => format!("{by} edited"),
        MessageUpdateKind::Deleted => format!("{by} deleted"),
    };
    format!("{}\n    {}", style.dim(&format!("* {deed}:")), whole(&marked.message, style))
}

/// Returns the heading of a message on a terminal: its conversation, where several are shown, and its day.
pub(crate) fn heading(message: &Message, style: Style) -> String {
    let room = message.room_name.as_deref().map(clean).filter(|name| !name.is_empty());
    let day = style.dim(&day(message.time(), now()));
    match room.or_else(|| message.peer.as_ref().map(ToString::to_string)) {
        Some(place) => format!("{}  {day}", style.bold(&place)),
        None => day,
    }
}

/// When, which and where. Commands take the number as it is shown.
fn head(message: &Message, style: Style) -> String {
    if style.is_on_screen() {
        return style.dim(&format!("{}  {:>3}", Moment::here(message.time()).time(), message.local));
    }
    let mut head = format!("{}  {}", time(message.time()), message.local);
    // A line about a new name has that name already.
    let is_naming = matches!(message.news, Some(RoomEvent::Named { .. }));
    if let Some(room) = message.room_name.as_ref().filter(|name| !name.is_empty() && !is_naming) {
        let _ = write!(head, "  {}", clean(room));
    }
    style.dim(&head)
}

fn who(message: &Message) -> String {
    match (message.direction, &message.peer) {
        (Direction::Out, Some(peer)) => format!("you to {peer}"),
        (Direction::Out, None) => "you".to_owned(),
        (Direction::In, _) => {
            match (message.shown_sender(), &message.sender) {
                (Some(shown), _) if message.origin.is_some() => shown.name,
                // Commands take the address, so it also appears beside a name that the user gave.
                (Some(shown), Some(alias)) if !shown.colleague && shown.name != alias.to_string() => {
                    format!("{} ({alias})", shown.name)
                }
                (Some(shown), _) => shown.to_string(),
                (None, _) => SOMEBODY.to_owned(),
            }
        }
    }
}

/// Returns the address of somebody whom a message names, or else their display name.
fn name(message: &Message, alias: Option<&Alias>, account: Option<&AccountId>) -> String {
    address_or_name(alias, account.and_then(|account| message.names.get(account)))
}

/// Returns the text of a poll with the voters after each answer.
fn with_votes(poll: &Poll, message: &Message) -> String {
    let mut text = poll.question.clone();
    for answer in &poll.answers {
        // Writing to a string cannot fail.
        let _ = write!(text, "\n{}. {}", answer.number, answer.text);
        let voters: Vec<String> =
            answer.voters.iter().map(|by| name(message, by.alias.as_ref(), Some(&by.account))).collect();
        if !voters.is_empty() {
            let _ = write!(text, "   {}: {}", voters.len(), voters.join(", "));
        }
    }
    text
}

fn said(message: &Message, style: Style) -> String {
    match (&message.text, message.state) {
        (Some(text), _) => {
            let poll = || Poll::of(message).map(|poll| with_votes(&poll, message));
            indented(&call::outcome(message).or_else(poll).unwrap_or_else(|| text.clone()))
        }
        (None, _) if message.opened => style.dim("(view once: already opened)"),
        (None, _) if message.moderated => style.dim("(deleted by an admin)"),
        (None, _) if message.deleted.is_some() => style.dim("(deleted)"),
        (None, MessageState::Undecryptable) => style.yellow("(could not be decrypted)"),
        (None, _) => style.dim("(not supported by this version)"),
    }
}

fn notes(message: &Message, style: Style) -> Vec<String> {
    let mut notes = Vec::new();
    if message.mentioned {
        notes.push(style.yellow("[mentions you]"));
    }
    let told = [
        (message.forwarded, "[forwarded]"),
        (message.edited.is_some(), "[edited]"),
        (message.pinned, "[pinned]"),
        (message.starred, "[starred]"),
        (message.timer.is_some() || message.expires.is_some(), "[disappears]"),
        (message.imported, "[imported]"),
    ];
    notes.extend(told.into_iter().filter(|(is, _)| *is).map(|(_, note)| style.dim(note)));
    notes.extend(message.passed_on_note().map(|note| style.dim(&format!("[{}]", clean(&note)))));
    let waits = match message.state {
        MessageState::Queued | MessageState::Sealed => Some("queued"),
        MessageState::Failed => Some("failed"),
        MessageState::Accepted if message.reason.is_some() => Some("incomplete"),
        _ => None,
    };
    if let Some(tally) = &message.receipts {
        notes.push(style.dim(&presence::tally(tally)));
    }
    if let Some(state) = waits {
        let why = message.reason.as_ref().map(|reason| format!(": {}", clean(reason))).unwrap_or_default();
        notes.push(style.yellow(&format!("[{state}{why}]")));
    }
    notes
}

/// Returns whom a message from another program answers.
pub(crate) fn imported_quote_author(answer: &Message) -> Option<String> {
    Some(answer.origin.as_ref()?.quoted_author.clone().unwrap_or_else(|| "you".to_owned()))
}

fn quoted(quote: &Quote, answer: &Message) -> String {
    match &quote.message {
        Some(message) => {
            let text =
                if message.deleted { "(deleted)" } else { message.text.as_deref().unwrap_or_default() };
            let who = imported_quote_author(answer)
                .unwrap_or_else(|| name(answer, message.sender.as_ref(), message.account.as_ref()));
            format!("{who}: {}", hanging(text, QUOTED))
        }
        None => "a message that is not on this device".to_owned(),
    }
}

/// Reactions in their order, each with those who reacted so.
fn reactions(message: &Message) -> String {
    let mut kinds: Vec<(&str, Vec<String>)> = Vec::new();
    let is_poll = Poll::of(message).is_some();
    for reaction in message.reactions.iter().filter(|reaction| !is_poll || !Poll::is_vote(&reaction.reaction))
    {
        let by = name(message, reaction.alias.as_ref(), Some(&reaction.account));
        match kinds.last_mut().filter(|(kind, _)| *kind == reaction.reaction) {
            Some((_, people)) => people.push(by),
            None => kinds.push((&reaction.reaction, vec![by])),
        }
    }
    let shown: Vec<String> =
        kinds.iter().map(|(kind, people)| format!("{} {}", clean(kind), people.join(", "))).collect();
    shown.join("   ")
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn told(fields: Value) -> String {
        let mut message = json!({
            "local": 7, "id": null, "room": null, "room_name": "Orchard", "peer": null, "sender": "ann@a.example", "account": null,
            "direction": "in", "sent": 0, "received": null, "text": null, "state": "received", "reason": null, "unread": false
        });
        message.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        whole(&serde_json::from_value(message).unwrap(), Style::new(false))
    }

    #[test]
    fn votes_stand_behind_their_answers() {
        let votes = json!([
            { "reaction": "2", "alias": "ben@b.example", "account": "11".repeat(32) },
            { "reaction": "👍", "alias": "eva@b.example", "account": "22".repeat(32) },
        ]);
        let line =
            told(json!({ "text": "When?\n1. Monday\n2. Tuesday", "is_poll": true, "reactions": votes }));
        assert!(
            line.ends_with("When?\n    1. Monday\n    2. Tuesday   1: ben@b.example\n    👍 eva@b.example"),
            "{line}"
        );
        assert!(
            told(json!({ "text": "Steps\n1. one\n2. two", "reactions": votes })).contains("2 ben@b.example")
        );
    }

    #[test]
    fn a_new_name_stands_once_in_its_line() {
        let named = serde_json::to_value(RoomEvent::Named { by: None, name: "Orchard".to_owned() }).unwrap();
        let line = told(json!({ "kind": "room", "news": named, "text": "ann named the group “Orchard”" }));
        assert_eq!(line.matches("Orchard").count(), 1, "{line}");
        assert!(told(json!({ "text": "yes" })).contains("7  Orchard  ann@a.example: yes"));
    }
}
