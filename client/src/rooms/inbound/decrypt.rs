//! Processes the items of a joined room: decrypts messages, and processes deferred items when their
//! epoch is reached.

use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::DecryptedMessage;
use posthouse_crypto::sha256;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::MessageDelivery;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, BodyHash};

use super::content;
use crate::error::ClientError;
use crate::model::message::MessageState;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::rooms::commits::{decisions, hub_evidence};
use crate::rooms::members::welcome;
use crate::rooms::repair::desync;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{deferred, message, order, unattributed, undecrypted};
use crate::vault::people::requests;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{member_since, room};

/// Number of deferred items that are read at a time.
const DRAIN_PAGE: u32 = 64;

/// Processes one item of a room.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    item: &Delivery,
) -> Result<ItemOutcome, ClientError> {
    match item {
        Delivery::Message(message) => decrypt(tx, room, message),
        // A commit after this device's removal may have waited together with it, and the room's keys are gone by now.
        Delivery::Decided(_) if room.state == RoomState::Removed => Ok(ItemOutcome::Done),
        Delivery::Decided(delivery) => decisions::take(tx, room, delivery),
        Delivery::EpochEnd(end) => decisions::epoch_end(tx, room, end),
        Delivery::Contradiction(told) => hub_evidence::take(tx, room, told),
        Delivery::Welcome(_)
        | Delivery::Notice(_)
        | Delivery::Account(_)
        | Delivery::Card(_)
        | Delivery::Restored(_) => Ok(ItemOutcome::Done),
    }
}

/// Processes the deferred items of a room, and repeats this as long as they lead to a later epoch.
pub(crate) fn drain(tx: &mut ClientTx<'_>, room: &mut RoomRow) -> Result<(), ClientError> {
    loop {
        let (epoch, mut after) = (room.epoch, 0);
        loop {
            let page = deferred::next(tx.vault.db()?, &room.room, after, DRAIN_PAGE)?;
            let Some(last) = page.last() else { break };
            after = last.id;
            for held in &page {
                if take(tx, room, &held.item)? == ItemOutcome::Done {
                    deferred::remove(tx.vault.db()?, held.id)?;
                }
                if let Delivery::Welcome(invitation) = &held.item
                    && !room.is_in_use()
                {
                    welcome::take(tx, invitation)?;
                    // The remaining items belong to the new membership.
                    if requests::by_room(tx.vault.db()?, &room.room)?.is_some() {
                        return Ok(());
                    }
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
pub(crate) fn is_cut_off(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    let (mut after, mut ahead) = (0, false);
    loop {
        let page = deferred::next(tx.vault.db()?, &room.room, after, DRAIN_PAGE)?;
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
pub(crate) fn drain_with(tx: &mut ClientTx<'_>, peer: &AccountId) -> Result<(), ClientError> {
    for mut room in room::with_peer(tx.vault.db()?, peer)? {
        drain_or_rejoin(tx, &mut room)?;
    }
    Ok(())
}

/// Processes the deferred items of a room. If its MLS state fails, the room is rejoined, because each further attempt would fail too.
pub(crate) fn drain_or_rejoin(tx: &mut ClientTx<'_>, room: &mut RoomRow) -> Result<(), ClientError> {
    match drain(tx, room) {
        Err(ClientError::Room { doing, why }) => {
            desync::mark_desynced(tx, room, &format!("could not {doing}: {why}"))
        }
        drained => drained,
    }
}

fn decrypt(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: &MessageDelivery,
) -> Result<ItemOutcome, ClientError> {
    // A removed member still gets the messages of earlier epochs, until those have ended and the keys are deleted.
    if room.state == RoomState::Left
        || room.state == RoomState::Removed
            && (message.epoch > room.epoch || tx.vault.room(&room.room).is_err())
    {
        return Ok(ItemOutcome::Done);
    }
    if message.epoch > room.epoch {
        // The decision that leads to this epoch is sent before the message, unless it is lost.
        tx.work = true;
        return Ok(ItemOutcome::Later);
    }
    if waits_for_other_room(tx, room)? {
        return Ok(ItemOutcome::Later);
    }
    if let Some(opened) = tx.vault.opened_ahead(message) {
        content::take(tx, room, unattributed(room, message, opened))?;
        return Ok(ItemOutcome::Done);
    }
    let opened = match tx.vault.room(&room.room) {
        Ok((state, keys)) => {
            state.open_from(keys, &message.origin, &message.body).map_err(|error| match error {
                RoomError::WrongEpoch { .. } => format!("{error}; the secrets of that epoch are deleted"),
                error => error.to_string(),
            })
        }
        Err(error) => Err(error.to_string()),
    };
    if let Err(why) = &opened
        && tx.vault.room(&room.room).is_err()
    {
        desync::mark_desynced(tx, room, why)?;
    }
    match opened {
        Ok(opened) => content::take(tx, room, unattributed(room, message, opened))?,
        Err(why) => store_undecrypted(tx, room, message, &why)?,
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
fn waits_for_other_room(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    match &room.peer {
        Some(peer) => Ok(requests::is_joining(tx.vault.db()?, peer)?),
        None => Ok(false),
    }
}

fn store_undecrypted(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &MessageDelivery,
    why: &str,
) -> Result<(), ClientError> {
    let hash = sha256(&message.body);
    // A ciphertext that arrives twice cannot be decrypted again, because its key was deleted after
    // use. Nothing is lost. What a former room loses is requested by its count, and so is what
    // was meant for this account from before its admission.
    if !room.is_current()
        || room.is_group()
            && message.epoch < room.first_epoch
            && message.received <= member_since::last(tx.vault.db()?, room)?
        || message::was_opened(tx.vault.db()?, &hash)?
        || unattributed::has(tx.vault.db()?, &hash)?
    {
        return Ok(());
    }
    let reason = format!("a message from {} could not be decrypted: {why}", message.origin);
    let Some(local) = put_line(tx, room, message, &reason, Some(hash))? else { return Ok(()) };
    let body = BodyHash::new(hash);
    undecrypted::put(tx.vault.db()?, local, &room.room, &body, message.epoch)?;
    // Its sender will be asked to send it again.
    tx.work = true;
    Ok(())
}

/// Stores a placeholder for a message that cannot be shown, and returns its local id.
pub(crate) fn put_line(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &MessageDelivery,
    reason: &str,
    body_hash: Option<[u8; 32]>,
) -> Result<Option<u64>, ClientError> {
    let line = Incoming {
        room: &room.chat,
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
    let now = tx.now;
    let local = message::insert_incoming(tx.vault.db()?, &line, now)?;
    if let Some(local) = local {
        let live = tx.is_live();
        order::put_undated(tx.vault.db()?, local, live, message.received)?;
    }
    match local {
        // The device room is hidden from the user.
        Some(local) if room.kind == RoomKind::Own => message::conceal(tx.vault.db()?, local)?,
        Some(local) => tx.emit_message(local)?,
        None => {}
    }
    Ok(local)
}
