//! Repeats the user's changes of roles, bans and rules that the founder of a successor did not know.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{AccountId, Epoch, RoomId};

use super::client_tx::ClientTx;
use super::owners;
use super::succession_rules::{self, GroupState};
use crate::error::{ClientError, VaultError};
use crate::model::right::Right;
use crate::model::room_change::ChangeState;
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, contexts, members, roster_checks, successors};

/// Returns the roles, rules and members of a group, also those who are awaited.
pub(super) async fn group_state(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
) -> Result<Option<GroupState>, ClientError> {
    let members =
        members::select(tx.vault.db()?, &room.room, room.is_current().then_some(&room.chat)).await?;
    let members = members.into_iter().map(|member| member.row.account).collect();
    Ok(contexts::newest(tx.vault.db()?, &room.room).await?.map(|context| GroupState { context, members }))
}

/// Returns the last epoch of a room that this device has in common with its relay.
pub(super) async fn known_epoch(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Epoch, ClientError> {
    Ok(roster_checks::find_suspect(tx.vault.db()?, &room.room)
        .await?
        .map_or(room.epoch, |suspect| suspect.kept.unwrap_or(Epoch(0))))
}

/// Checks whether this device has never been in a room, and knows it only from a backup or another device. That may be long outdated.
pub(super) async fn is_new_device(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    let devices = members::devices_since(tx.vault.db()?, &room.room, room.epoch).await?;
    Ok(room.state == RoomState::Broken && !devices.contains(&tx.owner.device.device_id()))
}

/// Checks whether an account has founded a room. The first leaf is the founder's.
pub(super) fn is_founder(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
) -> Result<bool, ClientError> {
    Ok(tx.vault.room(&room.room)?.0.members().first().is_some_and(|first| first.member.account == *account))
}

/// Returns the founder's statement of how much of the previous room a successor contains.
pub(super) async fn basis(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Unread, ClientError> {
    let db = tx.vault.db()?;
    let Some(succession) = successors::find(db, &room.room).await? else { return Ok(Unread::default()) };
    // Members who have the same lost commits share more with this device than the relay does.
    let commits = match roster_checks::find_suspect(db, &succession.previous).await? {
        Some(_) => List::new(roster_checks::commits(db, &succession.previous).await?).ok(),
        None => None,
    };
    Ok(Unread { based_on: succession.based_on, commits, ..Unread::default() })
}

/// Returns the first epoch of a room whose commit `current` lacks: that at which the room was continued, or 0 if the room has lost.
pub(super) async fn missed_since(
    db: &mut SqliteConnection,
    room: &RoomId,
    current: &RoomId,
) -> Result<Option<Epoch>, VaultError> {
    let winners = [vec![*current], successors::ancestors(db, current).await?].concat();
    Ok(winners
        .windows(2)
        .find(|step| step[1] == *room)
        .map_or(Some(Epoch(0)), |step| successors::founder_epoch(&step[0])))
}

/// Returns `from` and its ancestors, oldest first, each with the first epoch whose commit `to` lacks.
pub(super) async fn missed_epochs(
    db: &mut SqliteConnection,
    from: &RoomRow,
    to: &RoomRow,
) -> Result<Vec<(RoomId, Epoch)>, VaultError> {
    let mut missed = Vec::new();
    for room in successors::ancestors(db, &from.room).await?.into_iter().rev().chain([from.room]) {
        missed.extend(missed_since(db, &room, &to.room).await?.map(|since| (room, since)));
    }
    Ok(missed)
}

/// Returns the context of a room in an epoch, or else the oldest one that this device has.
pub(super) async fn base(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<Option<RoomContext>, VaultError> {
    let Some(context) = contexts::nearest(db, room, epoch).await? else { return Ok(None) };
    owners::as_decided(db, room, context).await.map(Some)
}

/// Repeats the user's changes of former rooms, each from an epoch on, if they are still in force in the room `from`.
pub(super) async fn repeat(
    tx: &mut ClientTx<'_>,
    rooms: &[(RoomId, Epoch)],
    from: &RoomRow,
    to: &RoomRow,
) -> Result<(), ClientError> {
    let (Some(before), Some(now)) =
        (group_state(tx, from).await?, contexts::newest(tx.vault.db()?, &to.room).await?)
    else {
        return Ok(());
    };
    let mut bases = Vec::new();
    for (room, since) in rooms {
        bases.extend(base(tx.vault.db()?, room, *since).await?);
        for row in changes::done_since(tx.vault.db()?, room, *since).await? {
            match succession_rules::repetition(&row.change, row.account.as_ref(), &bases, &before, &now) {
                Some(change) => changes::repeat(tx.vault.db()?, row.id, &change, &to.room).await?,
                None => changes::remove(tx.vault.db()?, row.id).await?,
            }
            tx.work = true;
        }
    }
    Ok(())
}

/// Finishes the open repetitions that another device's commit has just made. They would otherwise undo a later change.
pub(super) async fn settle(tx: &mut ClientTx<'_>, room: &RoomRow, set: &[Right]) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    for row in changes::open_repetitions(db, &room.room).await? {
        if Right::of(&row.change, row.account).iter().all(|right| set.contains(right)) {
            changes::set_state(db, row.id, ChangeState::Done, None).await?;
            changes::set_epoch(db, row.id, Epoch(room.epoch.0.saturating_sub(1))).await?;
        }
    }
    Ok(())
}
