//! Sends and receives the signals of calls.

use posthouse_crypto::{open, seal_to};
use posthouse_spec::call::{CallAction, CallSignal, LinkSignal, SealedLinkSignal};
use posthouse_spec::cbor::{Cbor as _, Octets};
use posthouse_spec::content::Unread;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, CallId, DeviceId};

use super::{access, lines};
use crate::calls::Input;
use crate::context::calls::Received;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::people::contacts;
use crate::vault::people::contacts::Relationship;
use crate::vault::rooms::contexts;
use crate::vault::rooms::room::RoomRow;

/// Processes a signal of another device. Whether that device may still take part is checked again before a link is made.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    signal: &CallSignal,
) -> Result<(), ClientError> {
    let (db, chat, account) = (tx.vault.db()?, room.conversation(), message.account);
    let may_write = match room.kind {
        RoomKind::Own => false,
        RoomKind::Direct => true,
        _ => contexts::at(db, &room.room, message.epoch)?
            .is_none_or(|agreed| agreed.role(&account) >= agreed.policy.write),
    };
    if !may_write || contacts::alias_and_standing(db, &account)?.1 == Relationship::Blocked {
        return Ok(());
    }
    lines::note(tx, &chat, account, signal)?;
    let input = match &signal.action {
        CallAction::Join(join) => Input::Join(signal.call, join.clone()),
        CallAction::Leave(leave) => Input::Leave(signal.call, leave.clone()),
        CallAction::Decline(_) => Input::Decline(signal.call),
        CallAction::Link(link) if link.device != tx.owner.device.device_id() => return Ok(()),
        CallAction::Link(link) => {
            let opened =
                open(&tx.owner.seal, &SealedLinkSignal::bound(&message.room, &message.device), &link.sealed);
            let Some(signal) = opened.ok().and_then(|opened| LinkSignal::from_cbor(&opened).ok()) else {
                tracing::info!(room = %room.room, %account, "ignored a malformed signal of a call");
                return Ok(());
            };
            Input::Link(signal)
        }
    };
    tx.call_inputs.push(Received { chat, account, device: message.device, input });
    Ok(())
}

/// Queues a signal for all devices in a conversation.
pub(crate) fn send(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    signal: CallSignal,
) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    lines::note(tx, chat, own, &signal)?;
    let Some(room) = access::room_of(tx.vault.db()?, chat)? else {
        let has_left = matches!(signal.action, CallAction::Leave(_));
        return if has_left { lines::withdraw(tx, chat, &signal.call) } else { Ok(()) };
    };
    tx.tell(&room.room, &Unread { call: Some(signal), ..Unread::default() })
}

/// Queues a signal that only one device can read.
pub(crate) fn send_to_device(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    call: CallId,
    (account, device): (AccountId, DeviceId),
    signal: &LinkSignal,
) -> Result<(), ClientError> {
    let (Some(room), Some(chain)) = (access::room_of(tx.vault.db()?, chat)?, tx.account_of(&account)?) else {
        return Ok(());
    };
    let bound = SealedLinkSignal::bound(&room.room, &tx.owner.device.device_id());
    let keys = chain.devices().iter().find(|keys| keys.device == device);
    let sealed = keys.and_then(|keys| seal_to(&keys.seal, &bound, &signal.to_cbor()).ok());
    match sealed.and_then(|sealed| Octets::new(sealed).ok()) {
        Some(sealed) => {
            send(tx, chat, CallSignal { call, action: CallAction::Link(SealedLinkSignal { device, sealed }) })
        }
        None => Ok(()),
    }
}
