//! Carries [notes to self](crate::vault::messages::notes) between the devices of an account.
//!
//! A note travels through the device room. An account with one device has nobody to tell, so its notes are complete as
//! soon as they are stored. A device that is linked later gets them with the history.

use posthouse_crypto::message_id;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::{Fact, MimiContent};
use posthouse_spec::room::RoomKind;
use posthouse_spec::{Epoch, ManifestSeq, RoomId};

use crate::error::{ClientError, VaultError};
use crate::model::body::MessageBody;
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::key_packages::DEFAULT_SUITE;
use crate::vault::account::owner::Owner;
use crate::vault::delivery::outbox;
use crate::vault::messages::{expiry, notes, order};
use crate::vault::rooms::room;
use crate::vault::rooms::room::RoomRow;

/// Returns the notes as a direct room with the own account. No such row is stored.
pub(crate) fn room_of(owner: &Owner) -> RoomRow {
    let own = owner.account.id();
    RoomRow {
        room: notes::room_id(&own),
        chat: notes::room_id(&own),
        current: notes::room_id(&own),
        kind: RoomKind::Direct,
        suite: DEFAULT_SUITE,
        state: RoomState::Active,
        peer: Some(own),
        hub: owner.alias.domain.clone(),
        epoch: Epoch(0),
        first_epoch: Epoch(0),
        manifest: ManifestSeq(0),
        reason: None,
    }
}

/// Returns the room of a stored message, which may be that of the notes.
pub(crate) fn or_room(tx: &mut ClientTx<'_>, id: &RoomId) -> Result<Option<RoomRow>, VaultError> {
    let notes = room_of(tx.owner);
    if notes.room == *id { Ok(Some(notes)) } else { room::by_id(tx.vault.db()?, id) }
}

/// Checks whether content in the device room belongs to the notes. A later version may send other content there, which
/// must not be shown as a note.
pub(crate) fn is_note(content: &MimiContent) -> bool {
    content.mark().is_some()
        || matches!(content.as_fact(), Some(Ok(Fact::Pin(_) | Fact::Timer(_))))
        || matches!(MessageBody::from_content(content), Ok(Some(_)))
}

/// Completes the notes that wait, if there is no other device. A note with files waits until the relay has them, from
/// where a later device reads them.
pub(crate) fn keep_if_alone(tx: &mut ClientTx<'_>) -> Result<(), ClientError> {
    if tx.owner.account.now().devices().len() > 1 {
        return Ok(());
    }
    let (own, now) = (tx.owner.account.id(), tx.now);
    for note in outbox::waiting_notes(tx.vault.db()?, &own)? {
        let (content, written) = match note.content {
            Some(content) => (content, None),
            None => {
                let written = order::written(tx.vault.db()?, note.local, note.sent)?;
                let content = note.body.to_content(written);
                let content = content.map_err(|fault| VaultError::Content(format!("a note: {fault}")))?;
                (content.to_cbor(), Some(written))
            }
        };
        let id = message_id(&own, &note.room, &content);
        if let Some(written) = written {
            order::put(tx.vault.db()?, note.local, written, Some(&id))?;
        }
        outbox::keep_here(tx.vault.db()?, note.local, &id)?;
        tx.timers |= expiry::start(tx.vault.db()?, note.local, now)?.is_some();
        if note.shown {
            tx.emit(Event::Accepted { local: note.local, room: note.room });
        }
    }
    Ok(())
}
