//! Lets a disappearing message go at the same time on all devices of the account.
//!
//! The device on which it is read tells the others when it expires, in the record `expiry/MESSAGE`.
//! The record may arrive before or after the message, and the earliest time counts.

use posthouse_spec::{MessageId, Millis};

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::account::records;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::{actions, expiry};

/// Applies the time at which a message expires on another device, by the relay's clock.
pub(crate) fn follow(tx: &mut ClientTx<'_>, id: &MessageId, expires: Millis) -> Result<(), ClientError> {
    let (expires, now) = (tx.local_time(expires), tx.now);
    tx.timers |= expiry::bring_forward(tx.vault.db()?, id, expires, now)?;
    Ok(())
}

/// Starts the timer of a new message that another own device has written or read. Deletes the
/// message and returns `false` if its time is over.
pub(crate) fn catch_up(
    tx: &mut ClientTx<'_>,
    message: &Incoming<'_>,
    local: u64,
) -> Result<bool, ClientError> {
    if message.own {
        let sent = tx.local_time(message.sent).min(tx.now);
        expiry::start(tx.vault.db()?, local, sent)?;
    } else if let Some(id) = message.id
        && let Some(record) = records::find(tx.vault.db()?, &records::expiry(id))?
        && let Some(expires) = record.value.and_then(|value| value.parse().ok())
    {
        follow(tx, id, Millis(expires))?;
    }
    let Some(expires) = expiry::of(tx.vault.db()?, local)? else { return Ok(true) };
    tx.timers = true;
    if expires <= tx.now {
        actions::hide(tx.vault.db()?, local)?;
    }
    Ok(expires > tx.now)
}
