//! Disappearing messages. Their timer starts when they are read; for the author, when the relay has
//! accepted them.

use posthouse_spec::{MessageId, Millis, Number};

use super::actions;
use crate::error::VaultError;
use crate::vault::db::columns::{int, number, optional_id, optional_number};
use crate::vault::db::sql::{self, SqliteConnection};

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
pub(crate) async fn start(
    db: &mut SqliteConnection,
    local: u64,
    at: Millis,
) -> Result<Option<Started>, VaultError> {
    let row = sql::query(
        "UPDATE messages SET expires = ?1 + timer * 1000 WHERE local = ?2 AND timer IS NOT NULL AND expires IS NULL
         RETURNING id, expires",
    )
    .bind(int(at.0))
    .bind(int(local))
    .fetch_optional(db)
    .await?;
    let Some(row) = row else { return Ok(None) };
    let (id, expires) = (optional_id(&row, "id", MessageId::from_slice)?, Millis(number(&row, "expires")?));
    Ok(Some(Started { id, expires }))
}

/// Lets a message with a timer expire at a time, unless it does so earlier. It stays no longer than
/// if it were read now. Returns `false` if there is no such message.
pub(crate) async fn bring_forward(
    db: &mut SqliteConnection,
    id: &MessageId,
    expires: Millis,
    now: Millis,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "UPDATE messages SET expires = min(coalesce(expires, ?1), ?1, ?2 + timer * 1000)
         WHERE id = ?3 AND kind = 'text' AND timer IS NOT NULL",
    )
    .bind(int(expires.0))
    .bind(int(now.0))
    .bind(id.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Returns the time at which a message expires, if that is known.
pub(crate) async fn of(db: &mut SqliteConnection, local: u64) -> Result<Option<Millis>, VaultError> {
    let row =
        sql::query("SELECT expires FROM messages WHERE local = ?").bind(int(local)).fetch_one(db).await?;
    Ok(optional_number(&row, "expires")?.map(Millis))
}

/// Returns the number of messages that are going to disappear.
pub(crate) async fn count(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let row = sql::query(
        "SELECT count(*) AS messages FROM messages
         WHERE kind = 'text' AND deleted IS NULL AND coalesce(timer, expires) IS NOT NULL",
    )
    .fetch_one(db)
    .await?;
    number(&row, "messages")
}

/// Starts the timers of the messages in the outbox up to a number, because the relay has accepted
/// them. Must be called before they are removed from the outbox.
pub(crate) async fn start_sent(
    db: &mut SqliteConnection,
    through: Number,
    now: Millis,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "UPDATE messages SET expires = ?1 + timer * 1000
         WHERE timer IS NOT NULL AND expires IS NULL AND local IN (SELECT local FROM outbox WHERE number <= ?2)",
    )
    .bind(int(now.0))
    .bind(int(through.0))
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Returns the time at which the next message expires.
pub(crate) async fn next(db: &mut SqliteConnection) -> Result<Option<Millis>, VaultError> {
    let row = sql::query(
        "SELECT expires FROM messages WHERE expires IS NOT NULL AND kind <> 'control' ORDER BY expires LIMIT 1",
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| Ok(Millis(number(&row, "expires")?))).transpose()
}

/// Deletes a batch of expired messages, and returns their local ids.
pub(crate) async fn delete_batch(db: &mut SqliteConnection, now: Millis) -> Result<Vec<u64>, VaultError> {
    let rows = sql::query(
        "SELECT local FROM messages WHERE expires <= ? AND kind <> 'control' ORDER BY expires LIMIT +?",
    )
    .bind(int(now.0))
    .bind(BATCH)
    .fetch_all(&mut *db)
    .await?;
    let gone: Vec<u64> = rows.iter().map(|row| number(row, "local")).collect::<Result<_, _>>()?;
    for local in &gone {
        actions::hide(&mut *db, *local).await?;
    }
    Ok(gone)
}
