//! Disappearing messages. Their timer starts when they are read; for the author, when the relay has
//! accepted them.

use posthouse_spec::{MessageId, Millis, Number};
use rusqlite::{Connection, Row, params};

use super::actions;
use crate::error::VaultError;
use crate::vault::db::columns::{int, number, optional_id, optional_number};
use crate::vault::db::sql::Sql as _;

/// Number of messages that one transaction deletes.
pub(crate) const BATCH: u32 = 256;

/// A timer that has started.
pub(crate) struct Started {
    /// Id of its message.
    pub(crate) id: Option<MessageId>,
    pub(crate) expires: Millis,
}

/// Starts the timer of a message at a time. Returns `None` if it has none, or if it is running
/// already.
pub(crate) fn start(db: &Connection, local: u64, at: Millis) -> Result<Option<Started>, VaultError> {
    let read = |row: &Row<'_>| {
        let (id, expires) = (optional_id(row, "id", MessageId::from_slice)?, Millis(number(row, "expires")?));
        Ok(Started { id, expires })
    };
    db.optional(
        "UPDATE messages SET expires = ?1 + timer * 1000 WHERE local = ?2 AND timer IS NOT NULL AND expires IS NULL
         RETURNING id, expires",
        params![int(at.0), int(local)],
        read,
    )
}

/// Lets a message with a timer expire at a time, unless it does so earlier. It stays no longer than
/// if it were read now. Returns `false` if there is no such message.
pub(crate) fn bring_forward(
    db: &Connection,
    id: &MessageId,
    expires: Millis,
    now: Millis,
) -> Result<bool, VaultError> {
    let done = db.run(
        "UPDATE messages SET expires = min(coalesce(expires, ?1), ?1, ?2 + timer * 1000)
         WHERE id = ?3 AND kind = 'text' AND timer IS NOT NULL",
        params![int(expires.0), int(now.0), id.as_bytes()],
    )?;
    Ok(done > 0)
}

/// Returns the time at which a message expires, if that is known.
pub(crate) fn of(db: &Connection, local: u64) -> Result<Option<Millis>, VaultError> {
    db.one("SELECT expires FROM messages WHERE local = ?", params![int(local)], |row| {
        Ok(optional_number(row, "expires")?.map(Millis))
    })
}

/// Returns the number of messages that are going to disappear.
pub(crate) fn count(db: &Connection) -> Result<u64, VaultError> {
    db.one(
        "SELECT count(*) AS messages FROM messages
         WHERE kind = 'text' AND deleted IS NULL AND coalesce(timer, expires) IS NOT NULL",
        &[],
        |row| number(row, "messages"),
    )
}

/// Starts the timers of the messages in the outbox up to a number, because the relay has accepted
/// them. Must be called before they are removed from the outbox.
pub(crate) fn start_sent(db: &Connection, through: Number, now: Millis) -> Result<bool, VaultError> {
    let done = db.run(
        "UPDATE messages SET expires = ?1 + timer * 1000
         WHERE timer IS NOT NULL AND expires IS NULL AND local IN (SELECT local FROM outbox WHERE number <= ?2)",
        params![int(now.0), int(through.0)],
    )?;
    Ok(done > 0)
}

/// Returns the time at which the next message expires.
pub(crate) fn next(db: &Connection) -> Result<Option<Millis>, VaultError> {
    db.optional(
        "SELECT expires FROM messages WHERE expires IS NOT NULL AND kind <> 'control' ORDER BY expires LIMIT 1",
        &[],
        |row| Ok(Millis(number(row, "expires")?)),
    )
}

/// Deletes a batch of expired messages, and returns their local ids.
pub(crate) fn delete_batch(db: &Connection, now: Millis) -> Result<Vec<u64>, VaultError> {
    let gone: Vec<u64> = db.all(
        "SELECT local FROM messages WHERE expires <= ? AND kind <> 'control' ORDER BY expires LIMIT +?",
        params![int(now.0), BATCH],
        |row| number(row, "local"),
    )?;
    for local in &gone {
        actions::hide(db, *local)?;
    }
    Ok(gone)
}
