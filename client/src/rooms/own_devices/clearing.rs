//! Clears a conversation that another device of the account has cleared.
//!
//! The record `cleared/CONVERSATION` may arrive before or after the messages that it covers. So it is applied when it
//! arrives, and to each message that arrives later.

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::account::records;
use crate::vault::account::records::Record;
use crate::vault::messages::clearing::Cleared;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::{clearing, imported};

/// Beginning of the names of the records.
pub(crate) const PREFIX: &str = "cleared/";
/// All local numbers.
pub(crate) const EVERYTHING: (u64, u64) = (0, i64::MAX.unsigned_abs());

/// Returns the name of the record of a conversation.
pub(crate) fn record(within: &ConversationId) -> String {
    format!("{PREFIX}{within}")
}

/// Reads the value of a record.
pub(crate) fn read(record: &Record) -> Option<Cleared> {
    serde_json::from_str(record.value.as_deref()?).ok()
}

/// Applies a record to a range of local numbers. Returns whether it has deleted a message.
pub(crate) fn follow(
    tx: &mut ClientTx<'_>,
    record: &Record,
    locals: (u64, u64),
) -> Result<bool, ClientError> {
    let conversation = record.name.strip_prefix(PREFIX).and_then(|id| hex::decode(id).ok());
    let (Some(conversation), Some(cleared)) = (conversation, read(record)) else { return Ok(false) };
    // Imports that arrive later compare themselves with the record.
    if locals == EVERYTHING {
        tx.files |= imported::clear(tx.vault.db()?, &conversation, cleared.at)? > 0;
    }
    let at_here = tx.local_time(cleared.at);
    let any = clearing::follow(tx.vault.db()?, &conversation, &cleared, at_here, locals)?;
    // The task that deletes expired messages also deletes the files that no message has any more.
    tx.timers |= any;
    Ok(any)
}

/// Deletes a new message that another device has cleared already. Returns `false` if it did.
pub(crate) fn catch_up(
    tx: &mut ClientTx<'_>,
    within: &ConversationId,
    local: u64,
) -> Result<bool, ClientError> {
    if tx.owner.account.now().devices().len() < 2 {
        return Ok(true);
    }
    let Some(record) = records::find(tx.vault.db()?, &record(within))? else { return Ok(true) };
    Ok(!follow(tx, &record, (local, local))?)
}

/// Deletes cleared messages from a part of the history that another device has transferred. That device may not have
/// heard of the clearing yet.
pub(crate) fn catch_up_between(tx: &mut ClientTx<'_>, above: u64, below: u64) -> Result<(), ClientError> {
    for record in records::beginning_with(tx.vault.db()?, PREFIX)? {
        follow(tx, &record, (above, below.saturating_sub(1)))?;
    }
    Ok(())
}
