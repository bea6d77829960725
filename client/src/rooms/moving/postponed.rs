//! Decides which messages wait until this device has judged the invitations to a group's successors that came before them. A device that
//! was offline reads the former room first, although the successor may already have removed or demoted the author.

use std::collections::BTreeSet;

use posthouse_spec::content::MimiContent;
use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::Connection;

use crate::error::VaultError;
use crate::vault::messages::early_read_marks::ReadMark;
use crate::vault::messages::{early_read_marks, unattributed};
use crate::vault::people::requests;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::rooms::{memberships, room};

/// Total time of the attempts to judge an invitation after which messages stop waiting for it, seconds. A short sync can end before an
/// attempt fails, and the next one starts it again.
pub(crate) const MAX_SECONDS_TRIED: u64 = 30;

/// Checks whether a message is a text, an edit, a reaction or a deletion.
pub(crate) fn has_count(content: &MimiContent) -> bool {
    content.extras().is_ok_and(|extras| extras.count.is_some())
}

pub(crate) fn is_setting(content: &MimiContent) -> bool {
    content.as_fact().is_some() || content.as_room_info().is_some()
}

pub(crate) fn is_removal_of(content: &MimiContent, account: &AccountId) -> bool {
    matches!(content.as_unread(), Some(Ok(said)) if said.removed.as_ref() == Some(account))
}

/// Checks whether messages wait for an invitation. A question to the user or a failed attempt ends the wait, because either can last
/// for days.
fn is_awaited(db: &Connection, request: &RequestRow, chat: &RoomId) -> Result<bool, VaultError> {
    Ok(request.answer == Answer::Accepted
        && request.reason.is_none()
        && requests::seconds_tried(db, &request.room)? < MAX_SECONDS_TRIED
        && requests::offers(db, chat)?.iter().all(|(offer, _)| offer.room != request.room))
}

/// Returns the time of arrival from which a room's messages wait: that of the first invitation of a member that is not judged yet. So a
/// member who keeps sending invitations cannot hold back earlier messages.
pub(crate) fn since(db: &Connection, id: &RoomId) -> Result<Option<Millis>, VaultError> {
    for request in requests::to_successors(db)? {
        if let Some(previous) = request.continues
            && let Some(room) = room::by_id(db, id)?
            && room::chat_id(db, &previous)? == room.chat
            && memberships::belongs(db, &room, &request.account)?
            && is_awaited(db, &request, id)?
        {
            return Ok(Some(request.received));
        }
    }
    Ok(None)
}

/// Returns the rooms with postponed messages that can be processed, each with the time from which messages still wait.
pub(crate) fn due(db: &Connection) -> Result<Vec<(RoomId, Option<Millis>)>, VaultError> {
    let mut due = Vec::new();
    for (room, oldest) in unattributed::oldest_postponed(db)? {
        let waiting = since(db, &room)?;
        if waiting.is_none_or(|waiting| oldest < waiting) {
            due.push((room, waiting));
        }
    }
    Ok(due)
}

/// Returns the read marks that have overtaken messages which no longer wait.
pub(crate) fn due_marks(db: &Connection) -> Result<Vec<ReadMark>, VaultError> {
    let mut due = Vec::new();
    for mark in early_read_marks::all(db)? {
        if since(db, &mark.chat)?.is_none() {
            due.push(mark);
        }
    }
    Ok(due)
}

pub(crate) fn has_due(db: &Connection) -> Result<bool, VaultError> {
    Ok(!due(db)?.is_empty() || !due_marks(db)?.is_empty())
}

/// Returns the groups that have postponed messages.
pub(crate) fn chats(db: &Connection) -> Result<BTreeSet<RoomId>, VaultError> {
    let mut chats = BTreeSet::new();
    for (room, _) in unattributed::oldest_postponed(db)? {
        chats.insert(room::chat_id(db, &room)?);
    }
    Ok(chats)
}
