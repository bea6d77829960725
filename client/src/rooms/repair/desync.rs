//! Rooms whose epochs this device can no longer follow. Outgoing messages wait until the device has
//! rejoined the room ([`rejoin`](crate::rooms::repair::lost_state)).

use posthouse_spec::client::Delivery;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{Millis, RoomId};

use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::closed;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, lost_states, own_commits, room};

/// Marks the stored state of a room as unusable. An active room will be rejoined.
pub(crate) fn mark_desynced(tx: &mut ClientTx<'_>, room: &mut RoomRow, why: &str) -> Result<(), ClientError> {
    match room.state {
        RoomState::Active => {}
        // Nobody else is in a room that is being created, so there is nothing to rejoin.
        RoomState::Founding => return mark_broken(tx, room, why),
        // This device can no longer sign a leave claim.
        RoomState::Left => {
            let reason = room.reason.clone().unwrap_or_else(|| why.to_owned());
            return closed::close(tx, room, RoomState::Left, &reason);
        }
        RoomState::Waiting | RoomState::Broken | RoomState::Removed => return Ok(()),
    }
    let id = room.room;
    let now = tx.now;
    changes::requeue(tx.vault.db()?, &id, now, false)?;
    own_commits::remove(tx.vault.db()?, &id)?;
    lost_states::begin(tx.vault.db()?, &id, true, Millis::default())?;
    let reason = format!("{why}. This device will rejoin the chat automatically");
    room::set_state(tx.vault.db()?, &id, RoomState::Broken, Some(&reason))?;
    room.state = RoomState::Broken;
    tx.work = true;
    if room.kind != RoomKind::Own && room.is_current() {
        tx.notice("room-lost", reason, Some(id));
    }
    Ok(())
}

/// Does the same as [`mark_desynced`] in a transaction of its own, and returns the events to report.
pub(crate) async fn report_desynced(
    context: &Context,
    id: &RoomId,
    why: &str,
) -> Result<Vec<Event>, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    if let Some(mut room) = room::by_id(tx.vault.db()?, id)? {
        mark_desynced(&mut tx, &mut room, why)?;
    }
    let (events, _) = tx.commit().await?;
    context.signals.want_work();
    context.signals.connection.notify_one();
    Ok(events)
}

/// Checks whether the stored MLS state of a room can be read.
pub(crate) async fn check_readable(
    context: &Context,
    id: &RoomId,
) -> Result<Result<(), String>, ClientError> {
    let mut tx = context.vault.begin().await?;
    let read = tx.room(id).map(drop).map_err(|error| error.to_string());
    // Nothing was changed. But a transaction that is dropped forces the next one to reload the MLS
    // state.
    tx.commit().await?;
    Ok(read)
}

/// Checks whether the stored MLS state of a room can be read. If not, an active room will be
/// rejoined.
pub(crate) fn check(tx: &mut ClientTx<'_>, id: &RoomId) -> Result<bool, ClientError> {
    let why = match tx.vault.room(id) {
        Ok(_) => return Ok(true),
        Err(error) => error.to_string(),
    };
    if let Some(mut room) = room::by_id(tx.vault.db()?, id)? {
        mark_desynced(tx, &mut room, &why)?;
    }
    Ok(false)
}

/// Marks a room as permanently unusable on this device.
pub(crate) fn mark_broken(tx: &mut ClientTx<'_>, room: &mut RoomRow, why: &str) -> Result<(), ClientError> {
    lost_states::remove(tx.vault.db()?, &room.room)?;
    own_commits::remove(tx.vault.db()?, &room.room)?;
    if room.peer.is_some() {
        // Waiting messages go to the next direct room with this peer.
        room::set_state(tx.vault.db()?, &room.room, RoomState::Broken, Some(why))?;
        room.state = RoomState::Broken;
        tx.work = true;
    } else {
        closed::close(tx, room, RoomState::Broken, why)?;
    }
    if room.kind != RoomKind::Own && room.is_current() {
        tx.notice("room-broken", why.to_owned(), Some(room.room));
    }
    Ok(())
}

/// Checks whether a desynchronised or closed room ignores an item. A desynchronised room still
/// needs the decision for the commit by which this device rejoins.
pub(crate) fn ignores(tx: &mut ClientTx<'_>, room: &RoomRow, item: &Delivery) -> Result<bool, ClientError> {
    let Delivery::Decided(delivery) = item else { return Ok(false) };
    match room.state {
        RoomState::Removed => Ok(true),
        RoomState::Broken => {
            let own = own_commits::of_room(tx.vault.db()?, &room.room)?;
            let decided = delivery.decided.decision.peek().ok();
            Ok(own.zip(decided).is_none_or(|(own, decided)| own.hash != decided.commit))
        }
        RoomState::Founding | RoomState::Active | RoomState::Waiting | RoomState::Left => Ok(false),
    }
}

/// Result of one pass over a room.
#[derive(Default)]
pub(crate) struct Progress {
    /// Events to report.
    pub(crate) events: Vec<Event>,
    /// Whether something is unreachable, so that a retry may help.
    pub(crate) again: bool,
}
