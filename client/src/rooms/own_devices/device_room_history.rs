//! Requests the message history from another device, after this device was recovered with the 24
//! words. The two agree on the transfer in the device room. The rest is the same as after linking a
//! device.

use posthouse_spec::cbor::Octets;
use posthouse_spec::content::{HistoryOffer, MimiContent, OwnHistory};
use posthouse_spec::{DeviceId, RoomId};
use zeroize::Zeroizing;

use super::device_room;
use crate::backup::history_chunk;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::account::history_transfers;
use crate::vault::account::history_transfers::IncomingHistory;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::rooms::{members, room};

/// Asks another device for its history. Returns `false` if the device room does not exist yet.
pub(crate) fn ask(tx: &mut ClientTx<'_>, device: DeviceId) -> Result<bool, ClientError> {
    let Some(room) = room::device_room(tx.vault.db()?)? else { return Ok(false) };
    let there = members::find(tx.vault.db()?, &room, &tx.owner.account.id())?;
    if there.is_none_or(|there| there.devices < 2) {
        return Ok(false);
    }
    send(tx, &room, OwnHistory { device, offer: None })?;
    history_transfers::note_asked(tx.vault.db()?, &device, tx.now)?;
    Ok(true)
}

/// Processes a request or an offer of another device.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    message: &Unattributed,
    said: OwnHistory,
) -> Result<(), ClientError> {
    if tx.note_control(message)?.is_none() || said.device != tx.owner.device.device_id() {
        return Ok(());
    }
    match said.offer {
        None => offer(tx, message),
        Some(offer) => accept(tx, message.device, &offer),
    }
}

fn offer(tx: &mut ClientTx<'_>, message: &Unattributed) -> Result<(), ClientError> {
    let last = history_transfers::last_local_id(tx.vault.db()?)?;
    // A device that is still receiving its own history does not answer. The other device asks again
    // later.
    let whole = history_transfers::taken(tx.vault.db()?)?.is_none()
        && history_transfers::pending_request(tx.vault.db()?)?.is_none();
    if !whole {
        return Ok(());
    }
    let before = history_transfers::given(tx.vault.db()?, tx.now)?;
    let before = before.into_iter().find(|given| given.device == message.device);
    let secret = before.map_or_else(|| Zeroizing::new(rand::random()), |given| given.secret);
    history_transfers::give(tx.vault.db()?, &message.device, &secret, tx.now)?;
    let offer = HistoryOffer {
        secret: Octets::new(secret.to_vec()).map_err(|fault| device_room::too_large(&fault))?,
        last,
    };
    send(tx, &message.room, OwnHistory { device: message.device, offer: Some(offer) })?;
    tx.guests = true;
    Ok(())
}

fn accept(tx: &mut ClientTx<'_>, giver: DeviceId, offer: &HistoryOffer) -> Result<(), ClientError> {
    let Ok(secret) = <[u8; 32]>::try_from(offer.secret.as_ref()) else { return Ok(()) };
    let Some(sought) = history_transfers::pending_request(tx.vault.db()?)? else {
        // Several devices were asked, and another one answered first.
        return Ok(());
    };
    if offer.last < sought.first && tx.owner.account.now().is_active(&giver) {
        let wanted = history_chunk::everything(offer.last, sought.first);
        history_transfers::find(
            tx.vault.db()?,
            &IncomingHistory { giver, secret: Zeroizing::new(secret), wanted },
        )?;
        tx.offers = true;
    }
    Ok(())
}

fn send(tx: &mut ClientTx<'_>, room: &RoomId, said: OwnHistory) -> Result<(), ClientError> {
    device_room::send(tx, room, &MimiContent::own_history(rand::random(), &said))
}
