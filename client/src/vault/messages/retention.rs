//! Table of the time for which conversations are kept, and the deletion of older messages.
//!
//! Messages that wait to be sent are never deleted. The age of a message counts from the later of
//! the times at which it was sent and received, so that a sender's wrong clock deletes nothing.

use std::fmt;

use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{int, number};
use crate::vault::db::sql::Sql as _;

/// Milliseconds in a day.
const DAY: u64 = 24 * 60 * 60 * 1000;
/// Number of messages that one transaction deletes.
pub(crate) const BATCH: u32 = 256;

/// Identifies a conversation: by the account in direct rooms, by the room otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ConversationId {
    /// All direct rooms with an account.
    Peer(AccountId),
    /// Any other room.
    Room(RoomId),
}

impl ConversationId {
    /// Returns the id that the tables use.
    pub(crate) fn id(&self) -> &[u8] {
        match self {
            Self::Peer(peer) => peer.as_bytes().as_slice(),
            Self::Room(room) => room.as_bytes().as_slice(),
        }
    }
}

impl fmt::Display for ConversationId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Peer(peer) => peer.fmt(f),
            Self::Room(room) => room.fmt(f),
        }
    }
}

/// Returns the number of days for which a conversation is kept, or `None` for no limit.
pub(crate) fn of(db: &Connection, kept: &ConversationId) -> Result<Option<u64>, VaultError> {
    db.optional("SELECT days FROM retention WHERE conversation = ?", params![kept.id()], |row| {
        number(row, "days")
    })
}

/// Sets the number of days for which a conversation is kept.
pub(crate) fn set(db: &Connection, kept: &ConversationId, days: Option<u64>) -> Result<(), VaultError> {
    match days {
        Some(days) => {
            db.run(
                "INSERT INTO retention (conversation, days) VALUES (?, ?)
                 ON CONFLICT (conversation) DO UPDATE SET days = excluded.days",
                params![kept.id(), int(days)],
            )?;
        }
        None => {
            db.run("DELETE FROM retention WHERE conversation = ?", params![kept.id()])?;
        }
    }
    Ok(())
}

/// Deletes a batch of messages that are too old, and returns their number.
pub(crate) fn delete_batch(db: &Connection, now: Millis) -> Result<u64, VaultError> {
    let rules = db.all("SELECT conversation, days FROM retention", &[], |row| {
        Ok((row.get::<_, Vec<u8>>("conversation")?, number(row, "days")?))
    })?;
    let mut deleted = 0;
    for (conversation, days) in rules {
        let cut = now.0.saturating_sub(days.saturating_mul(DAY));
        let room = u64::from(BATCH).saturating_sub(deleted);
        let done = db.run(
            "DELETE FROM messages WHERE local IN (
             SELECT local FROM messages
             WHERE ((peer = ?1 AND sent < ?2) OR (room = ?1 AND peer IS NULL AND sent < ?2)
                 OR (peer IS NULL AND sent < ?2 AND to_alias = (SELECT alias FROM contacts WHERE account = ?1)))
                 AND (coalesce(received, 0) < ?2 OR details -> 'origin' IS NOT NULL)
                 AND local NOT IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)
             LIMIT +?3)",
            params![conversation, int(cut), int(room)],
        )?;
        deleted += done;
        if deleted >= u64::from(BATCH) {
            break;
        }
    }
    Ok(deleted)
}
