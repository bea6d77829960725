//! Processes the items of a joined room: decrypts messages, and processes deferred items when their
//! epoch is reached.

use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::DecryptedMessage;
use posthouse_crypto::sha256;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::MessageDelivery;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, BodyHash};

use super::inbound_tx::{InboundTx, ItemOutcome};
use super::{content, decisions, desync, hub_evidence};
use crate::error::ClientError;
use crate::model::message::MessageState;
use crate::model::room_summary::RoomState;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{deferred, message, order, unattributed, undecrypted};
use crate::vault::people::requests;
use crate::vault::rooms::room;
use crate::vault::rooms::room::RoomRow;

/// Number of deferred items that are read at a time.
const DRAIN_PAGE: u32 = 64;

/// Processes one item of a room.
pub(crate) async fn take(
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    item: &Delivery,
) -> Result<ItemOutcome, ClientError> {
    match item {
        Delivery::Message(message) => decrypt(inbound, room, message).await,
        Delivery::Decided(delivery) => decisions::take(inbound, room, delivery).await,
        Delivery::EpochEnd(end) => decisions::epoch_end(inbound, room, end).await,
        Delivery::Contradiction(told) => hub_evidence::take(inbound, room, told).await,
        Delivery::Welcome(_) | Delivery::Notice(_) | Delivery::Account(_) | Delivery::Card(_) => {
            Ok(ItemOutcome::Done)
        }
    }
}

/// Processes the deferred items of a room, and repeats this as long as they lead to a later epoch.
pub(crate) async fn drain(inbound: &mut InboundTx<'_>, room: &mut RoomRow) -> Result<(), ClientError> {
    loop {
        let (epoch, mut after) = (room.epoch, 0);
        loop {
            let page = deferred::next(inbound.tx.db()?, &room.room, after, DRAIN_PAGE).await?;
            let Some(last) = page.last() else { break };
            after = last.id;
            for held in &page {
                if take(inbound, room, &held.item).await? == ItemOutcome::Done {
                    deferred::remove(inbound.tx.db()?, held.id).await?;
                }
            }
        }
        if room.epoch == epoch {
            return Ok(());
        }
    }
}

/// Checks whether items of later epochs are deferred, but not the decision that ends the current
/// epoch.
pub(crate) async fn is_cut_off(inbound: &mut InboundTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    let (mut after, mut ahead) = (0, false);
    loop {
        let page = deferred::next(inbound.tx.db()?, &room.room, after, DRAIN_PAGE).await?;
        let Some(last) = page.last() else { return Ok(ahead) };
        after = last.id;
        for held in &page {
            let epoch = match &held.item {
                Delivery::Message(message) => message.epoch,
                Delivery::Decided(delivery) => match delivery.decided.decision.peek() {
                    Ok(decision) if decision.epoch == room.epoch => return Ok(false),
                    Ok(decision) => decision.epoch,
                    Err(_) => continue,
                },
                _ => continue,
            };
            ahead |= epoch > room.epoch;
        }
    }
}

/// Processes the deferred items of all rooms with an account. A room that fails does not block the
/// others.
pub(crate) async fn drain_with(inbound: &mut InboundTx<'_>, peer: &AccountId) -> Result<(), ClientError> {
    for mut room in room::with_peer(inbound.tx.db()?, peer).await? {
        match drain(inbound, &mut room).await {
            Err(ClientError::Room { doing, why }) => {
                desync::mark_desynced(inbound, &mut room, &format!("could not {doing}: {why}")).await?;
            }
            drained => drained?,
        }
    }
    Ok(())
}

async fn decrypt(
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    message: &MessageDelivery,
) -> Result<ItemOutcome, ClientError> {
    // A removed member still gets the messages of earlier epochs.
    if room.state == RoomState::Left || (room.state == RoomState::Removed && message.epoch > room.epoch) {
        return Ok(ItemOutcome::Done);
    }
    if message.epoch > room.epoch {
        // The decision that leads to this epoch is sent before the message, unless it is lost.
        inbound.work = true;
        return Ok(ItemOutcome::Later);
    }
    if waits_for_other_room(inbound, room).await? {
        return Ok(ItemOutcome::Later);
    }
    let opened = match inbound.tx.room(&room.room) {
        Ok((state, keys)) => {
            state.open_from(keys, &message.origin, &message.body).map_err(|error| match error {
                RoomError::WrongEpoch { .. } => format!("{error}; the secrets of that epoch are deleted"),
                error => error.to_string(),
            })
        }
        Err(error) => Err(error.to_string()),
    };
    if let Err(why) = &opened
        && inbound.tx.room(&room.room).is_err()
    {
        desync::mark_desynced(inbound, room, why).await?;
    }
    match opened {
        Ok(opened) => content::take(inbound, room, unattributed(room, message, opened)).await?,
        Err(why) => store_undecrypted(inbound, room, message, &why).await?,
    }
    Ok(ItemOutcome::Done)
}

/// Returns the decrypted message with its claimed sender, who is not verified yet.
fn unattributed(room: &RoomRow, message: &MessageDelivery, opened: DecryptedMessage) -> Unattributed {
    Unattributed {
        room: room.room,
        account: opened.sender.account,
        device: opened.sender.device,
        home: opened.sender.home,
        epoch: opened.epoch,
        received: message.received,
        content: opened.content,
        body_hash: sha256(&message.body),
    }
}

/// Checks whether another room with the same peer is about to be joined. Their messages there are
/// older: if both sides create a room at the same time, both continue in the one with the lower id.
async fn waits_for_other_room(inbound: &mut InboundTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    match &room.peer {
        Some(peer) => Ok(requests::is_joining(inbound.tx.db()?, peer).await?),
        None => Ok(false),
    }
}

async fn store_undecrypted(
    inbound: &mut InboundTx<'_>,
    room: &RoomRow,
    message: &MessageDelivery,
    why: &str,
) -> Result<(), ClientError> {
    let hash = sha256(&message.body);
    // A ciphertext that arrives twice cannot be decrypted again, because its key was deleted after
    // use. Nothing is lost.
    if message::was_opened(inbound.tx.db()?, &hash).await?
        || unattributed::has(inbound.tx.db()?, &hash).await?
    {
        return Ok(());
    }
    let reason = format!("a message from {} could not be opened: {why}", message.origin);
    let Some(local) = put_line(inbound, room, message, &reason, Some(hash)).await? else { return Ok(()) };
    let body = BodyHash::new(hash);
    undecrypted::put(inbound.tx.db()?, local, &room.room, &body, message.epoch).await?;
    // Its sender will be asked to send it again.
    inbound.work = true;
    Ok(())
}

/// Stores a placeholder for a message that cannot be shown, and returns its local id.
pub(crate) async fn put_line(
    inbound: &mut InboundTx<'_>,
    room: &RoomRow,
    message: &MessageDelivery,
    reason: &str,
    body_hash: Option<[u8; 32]>,
) -> Result<Option<u64>, ClientError> {
    let line = Incoming {
        room: &room.room,
        peer: room.peer.as_ref(),
        account: None,
        id: None,
        own: false,
        sent: message.received,
        written: None,
        content: None,
        body: None,
        mentioned: false,
        state: MessageState::Undecryptable,
        reason: Some(reason),
        body_hash,
    };
    let now = inbound.now;
    let local = message::insert_incoming(inbound.tx.db()?, &line, now).await?;
    if let Some(local) = local {
        let live = inbound.is_live();
        order::put_undated(inbound.tx.db()?, local, live, message.received).await?;
    }
    match local {
        // The device room is hidden from the user.
        Some(local) if room.kind == RoomKind::Own => message::conceal(inbound.tx.db()?, local).await?,
        Some(local) => inbound.emit_message(local).await?,
        None => {}
    }
    Ok(local)
}
