//! Entries of the list of chats, and the results of commands on them, as text.

use posthouse_client::RoomState;
use posthouse_service::view::{Chat, Progress};
use posthouse_spec::Alias;
use posthouse_spec::room::RoomKind;
use unicode_width::UnicodeWidthStr as _;

use super::call;
use super::room::NAME_WIDTH;
use crate::output::style::{Style, clean, indented, moment, now};

/// Formats a chat for a list, on one line.
pub(super) fn entry(chat: &Chat, style: Style) -> String {
    let title = match &chat.name {
        _ if chat.is_self => "Note to self (me)".to_owned(),
        Some(name) => clean(&name.to_string()),
        None => "Unnamed group".to_owned(),
    };
    let gap = " ".repeat(NAME_WIDTH.saturating_sub(title.width()).max(2));
    let last = chat.last.as_ref().map(|last| moment(last.time, now())).unwrap_or_default();
    format!("{}{gap}{last:>12}  {}", style.bold(&title), remarks(chat, style).join(", "))
        .trim_end()
        .to_owned()
}

/// Returns what needs the user, and then the settings.
fn remarks(chat: &Chat, style: Style) -> Vec<String> {
    let counted = |number: u64, one: &str, more: &str| match number {
        0 => None,
        1 => Some(format!("1 {one}")),
        _ => Some(format!("{number} {more}")),
    };
    let failed = counted(chat.failed, "message failed", "messages failed").map(|text| style.red(&text));
    let urgent = [
        counted(chat.unread, "unread", "unread"),
        counted(chat.mentions, "mentions you", "mention you"),
        counted(chat.replies, "replies to you", "reply to you"),
        counted(chat.applicants, "wants to join", "want to join"),
        chat.move_offered.then(|| "asks you to accept a move".to_owned()),
    ];
    let waits = chat.last.as_ref().is_some_and(|last| last.progress == Some(Progress::Waiting));
    let is_in_use = matches!(chat.state, RoomState::Active | RoomState::Founding);
    let marks = [
        (waits, "not sent yet"),
        (chat.awaits_acceptance && !waits, "not accepted yet"),
        (chat.marked_unread, "marked as unread"),
        (chat.pinned, "pinned"),
        (chat.muted_until.is_some(), "muted"),
        (chat.archived, "archived"),
        (!chat.draft.is_empty(), "with a draft"),
        (!chat.may_write && is_in_use && chat.kind != RoomKind::Direct, "read-only"),
        (chat.state == RoomState::Waiting, "this device has not joined yet"),
        (chat.state == RoomState::Left, if chat.imported { "imported" } else { "you left" }),
        (chat.state == RoomState::Removed, "you are no longer a member"),
    ];
    let urgent = urgent.into_iter().flatten().map(|text| style.yellow(&text));
    let marks = marks.into_iter().filter(|(is, _)| *is).map(|(_, mark)| mark.to_owned());
    let call = chat.last.as_ref().and_then(|last| call::outcome(last)).map(|outcome| outcome.to_lowercase());
    failed.into_iter().chain(urgent).chain(call).chain(marks).collect()
}

pub(super) fn draft(text: Option<&str>, reply_to: Option<u64>, style: Style) -> String {
    let answers = reply_to.map(|local| style.dim(&format!("replies to message {local}")));
    let lines: Vec<String> = answers.into_iter().chain(text.map(indented)).collect();
    if lines.is_empty() { style.dim("no draft") } else { lines.join("\n") }
}

pub(super) fn cleared(messages: u64, removed: bool) -> String {
    let deleted =
        if messages == 1 { "1 message deleted".to_owned() } else { format!("{messages} messages deleted") };
    if removed { format!("{deleted}; the chat will reappear with its next message") } else { deleted }
}

pub(super) fn lookup(alias: &Alias, exists: bool, style: Style) -> String {
    if exists { format!("{alias} exists") } else { style.yellow(&format!("no one has the address {alias}")) }
}
