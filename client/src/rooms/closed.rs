//! Closes a room on this device. Everything that waits for the room fails, with the reason.

use posthouse_spec::RoomId;
use posthouse_spec::room::RoomKind;

use super::inbound_tx::InboundTx;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::message::MessageState;
use crate::model::room_change::ChangeState;
use crate::model::room_summary::RoomState;
use crate::vault::delivery::outbox;
use crate::vault::files::large_pictures::{self, PictureOwner};
use crate::vault::files::uploads;
use crate::vault::messages::message;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, members, own_commits, own_key_packages, room};

/// Closes a room. Its history is kept.
pub(crate) async fn close(
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    state: RoomState,
    reason: &str,
) -> Result<(), ClientError> {
    let id = room.room;
    room::set_state(inbound.tx.db()?, &id, state, Some(reason)).await?;
    room.state = state;
    own_commits::remove(inbound.tx.db()?, &id).await?;
    members::clear_leaving(inbound.tx.db()?, &id).await?;
    room::remove_unpublished(inbound.tx.db()?, &id).await?;
    if state == RoomState::Left {
        // The leave claim names this device's leaf key. A last-resort key package would bring the
        // same key back into the room.
        own_key_packages::forget_last_resorts(inbound.tx.db()?).await?;
    }
    if room.is_over() {
        let own = inbound.owner.account.id();
        members::remove(inbound.tx.db()?, &id, &own).await?;
        // This device would not learn that the picture was replaced.
        large_pictures::stop_keeping(inbound.tx.db()?, PictureOwner::Room(id)).await?;
    }
    for wanted in [ChangeState::Waiting, ChangeState::Deciding] {
        for mut change in changes::in_state(inbound.tx.db()?, &id, wanted).await? {
            changes::set_state(inbound.tx.db()?, change.id, ChangeState::Refused, Some(reason)).await?;
            (change.state, change.reason) = (ChangeState::Refused, Some(reason.to_owned()));
            if room.kind != RoomKind::Own {
                inbound.emit(Event::Change(change.shown()));
            }
        }
    }
    fail_waiting(inbound, &id, "room-over", reason).await
}

/// Fails the messages that wait for a room.
pub(crate) async fn fail_waiting(
    inbound: &mut InboundTx<'_>,
    room: &RoomId,
    code: &str,
    reason: &str,
) -> Result<(), ClientError> {
    for local in outbox::intents_of_room(inbound.tx.db()?, room).await? {
        outbox::forget_intent(inbound.tx.db()?, local).await?;
        uploads::stop(inbound.tx.db()?, local).await?;
        message::set_state(inbound.tx.db()?, local, MessageState::Failed, Some(reason)).await?;
        if outbox::is_shown(inbound.tx.db()?, local).await? {
            inbound.emit(Event::Failed { local, code: code.to_owned(), reason: reason.to_owned() });
        }
    }
    Ok(())
}
