//! Lets a disappearing message go at the same time on all devices of the account.
//!
//! The device on which it is read tells the others when it expires, in the record `expiry/MESSAGE`.
//! The record may arrive before or after the message, and the earliest time counts.

use posthouse_spec::{MessageId, Millis};

use super::inbound_tx::InboundTx;
use crate::error::ClientError;
use crate::vault::account::records;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::{actions, expiry};

/// Applies the time at which a message expires on another device, by the relay's clock.
pub(super) async fn follow(
    inbound: &mut InboundTx<'_>,
    id: &MessageId,
    expires: Millis,
) -> Result<(), ClientError> {
    let (expires, now) = (inbound.local_time(expires), inbound.now);
    inbound.timers |= expiry::bring_forward(inbound.tx.db()?, id, expires, now).await?;
    Ok(())
}

/// Starts the timer of a new message that another own device has written or read. Deletes the
/// message and returns `false` if its time is over.
pub(super) async fn catch_up(
    inbound: &mut InboundTx<'_>,
    message: &Incoming<'_>,
    local: u64,
) -> Result<bool, ClientError> {
    if message.own {
        let sent = inbound.local_time(message.sent).min(inbound.now);
        expiry::start(inbound.tx.db()?, local, sent).await?;
    } else if let Some(id) = message.id
        && let Some(record) = records::find(inbound.tx.db()?, &records::expiry(id)).await?
        && let Some(expires) = record.value.and_then(|value| value.parse().ok())
    {
        follow(inbound, id, Millis(expires)).await?;
    }
    let Some(expires) = expiry::of(inbound.tx.db()?, local).await? else { return Ok(true) };
    inbound.timers = true;
    if expires <= inbound.now {
        actions::hide(inbound.tx.db()?, local).await?;
    }
    Ok(expires > inbound.now)
}
