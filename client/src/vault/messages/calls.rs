//! The lines of calls in the table of messages, and the signals that wait for their line.

use posthouse_spec::{AccountId, CallId, Millis};
use rusqlite::{Connection, Row, params};

use super::retention::ConversationId;
use crate::error::VaultError;
use crate::model::call_record::{CallRecord, CallSummary};
use crate::vault::db::columns::{id, int, json, json_column, number, optional_number};
use crate::vault::db::sql::Sql as _;

/// Maximum number of calls in one conversation whose signals wait for the start.
const MAX_EARLY: u32 = 64;
/// Time for which they wait, milliseconds: a day.
const EARLY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The message that has started a call.
pub(crate) struct CallLine {
    pub(crate) local: u64,
    pub(crate) caller: AccountId,
    /// When this device has stored it, unless it has written it.
    pub(crate) received: Option<Millis>,
    pub(crate) record: CallRecord,
}

/// Returns the line of a call. If several messages claim its id, the first one counts.
pub(crate) fn line(
    db: &Connection,
    within: &ConversationId,
    call: &CallId,
) -> Result<Option<CallLine>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(CallLine {
            local: number(row, "local")?,
            caller: id(row, "account", AccountId::from_slice)?,
            received: optional_number(row, "received")?.map(Millis),
            record: json(row, "call")?
                .ok_or_else(|| VaultError::Content("the record of a call".to_owned()))?,
        })
    };
    // An outgoing message to a person has no room until it is encrypted.
    db.optional(
        "SELECT local, account, received, details -> '$.call' AS call FROM messages INDEXED BY messages_calls
         WHERE details ->> '$.call.id' = ? AND kind = 'text' AND account IS NOT NULL AND (room IS NULL OR coalesce(peer, room) = ?)
         ORDER BY local LIMIT 1",
        params![call.to_string(), within.id()],
        read,
    )
}

pub(crate) fn set_summary(db: &Connection, local: u64, summary: &CallSummary) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET details = json_set(details, '$.call.summary', json(coalesce(?, '{}'))) WHERE local = ?",
        params![json_column(summary)?, int(local)],
    )?;
    Ok(())
}

/// Removes and returns what has waited for the line of a call.
pub(crate) fn take_early(
    db: &Connection,
    within: &ConversationId,
    call: &CallId,
) -> Result<CallSummary, VaultError> {
    let early = db.optional(
        "DELETE FROM early_call_signals WHERE conversation = ? AND call = ? RETURNING summary",
        params![within.id(), call.as_bytes()],
        |row| json(row, "summary"),
    )?;
    Ok(early.flatten().unwrap_or_default())
}

/// Keeps a summary until the line of its call arrives. The oldest ones of the conversation make way for it.
pub(crate) fn put_early(
    db: &Connection,
    within: &ConversationId,
    call: &CallId,
    summary: &CallSummary,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO early_call_signals VALUES (?, ?, coalesce(?, '{}'), ?)",
        params![within.id(), call.as_bytes(), json_column(summary)?, int(now.0)],
    )?;
    db.run(
        "DELETE FROM early_call_signals WHERE conversation = ?1 AND call NOT IN
             (SELECT call FROM early_call_signals WHERE conversation = ?1 ORDER BY received DESC LIMIT +?2)",
        params![within.id(), MAX_EARLY],
    )?;
    Ok(())
}

/// Deletes the summaries that have waited in vain. Most belong to a line that was deleted, and should not outlast it by much.
pub(crate) fn forget_early(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM early_call_signals WHERE received < ?",
        params![int(now.0.saturating_sub(EARLY_MS))],
    )?;
    Ok(())
}
