//! Table of the time for which conversations are kept, and the deletion of older messages.
//!
//! Messages that wait to be sent are never deleted. The age of a message counts from the later of
//! the times at which it was sent and received, so that a sender's wrong clock deletes nothing.

use std::fmt;

use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Milliseconds in a day.
const DAY: u64 = 24 * 60 * 60 * 1000;
/// Number of messages that one transaction deletes.
pub(crate) const BATCH: u32 = 256;

/// Identifies a conversation: by the account in direct rooms, by the room otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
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
pub(crate) async fn of(db: &mut SqliteConnection, kept: &ConversationId) -> Result<Option<u64>, VaultError> {
    sql::query("SELECT days FROM retention WHERE conversation = ?")
        .bind(kept.id())
        .fetch_optional(db)
        .await?
        .map(|row| number(&row, "days"))
        .transpose()
}

/// Sets the number of days for which a conversation is kept.
pub(crate) async fn set(
    db: &mut SqliteConnection,
    kept: &ConversationId,
    days: Option<u64>,
) -> Result<(), VaultError> {
    match days {
        Some(days) => {
            sql::query(
                "INSERT INTO retention (conversation, days) VALUES (?, ?)
                 ON CONFLICT (conversation) DO UPDATE SET days = excluded.days",
            )
            .bind(kept.id())
            .bind(int(days))
            .execute(db)
            .await?;
        }
        None => {
            sql::query("DELETE FROM retention WHERE conversation = ?").bind(kept.id()).execute(db).await?;
        }
    }
    Ok(())
}

/// Deletes a batch of messages that are too old, and returns their number.
pub(crate) async fn delete_batch(db: &mut SqliteConnection, now: Millis) -> Result<u64, VaultError> {
    let rules = sql::query("SELECT conversation, days FROM retention").fetch_all(&mut *db).await?;
    let mut deleted = 0;
    for rule in &rules {
        let cut = now.0.saturating_sub(number(rule, "days")?.saturating_mul(DAY));
        let room = u64::from(BATCH).saturating_sub(deleted);
        let done = sql::query(
            "DELETE FROM messages WHERE local IN (
                 SELECT local FROM messages
                 WHERE ((peer = ?1 AND sent < ?2) OR (room = ?1 AND peer IS NULL AND sent < ?2)
                     OR (peer IS NULL AND sent < ?2 AND to_alias = (SELECT alias FROM contacts WHERE account = ?1)))
                     AND (coalesce(received, 0) < ?2 OR details -> 'origin' IS NOT NULL)
                     AND local NOT IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)
                 LIMIT +?3)",
        )
        .bind(rule.try_get::<&[u8], _>("conversation")?)
        .bind(int(cut))
        .bind(int(room))
        .execute(&mut *db)
        .await?;
        deleted += done.rows_affected();
        if deleted >= u64::from(BATCH) {
            break;
        }
    }
    Ok(deleted)
}
