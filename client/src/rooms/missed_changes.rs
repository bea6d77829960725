//! Repeats the changes of roles, bans and rules that the founder of a successor did not know.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::{Role, RoomContext};
use posthouse_spec::{AccountId, Epoch, RoomId};

use super::client_tx::ClientTx;
use super::succession_rules::{self, GroupState};
use crate::error::ClientError;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::rooms::changes::Automatic;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{changes, contexts, members, memberships, room, roster_checks, successors};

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

/// Processes such a statement: repeats the changes after the last commit that this device shares with the founder.
pub(super) async fn take_basis(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    said: &Unread,
) -> Result<(), ClientError> {
    if let Some(based_on) = said.based_on.filter(|_| room.is_current())
        && is_founder(tx, room, by)?
        && let Some(previous) = successors::ancestors(tx.vault.db()?, &room.room).await?.first()
        && let Some(previous) = room::by_id(tx.vault.db()?, previous).await?
    {
        let commits = said.commits.as_deref().unwrap_or_default();
        let merged = roster_checks::last_shared_epoch(tx.vault.db()?, &previous.room, commits).await?;
        let shared = based_on.min(known_epoch(tx, &previous).await?).max(merged.unwrap_or(Epoch(0)));
        repeat_changes(tx, &[(previous.room, shared)], &previous, room).await?;
    }
    Ok(())
}

/// Repeats the user's changes that the new current room lacks: those in rooms that have lost, and those after the epoch at which a
/// room was continued.
pub(super) async fn repeat(tx: &mut ClientTx<'_>, from: &RoomRow, to: &RoomRow) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    let winners = [vec![to.room], successors::ancestors(db, &to.room).await?].concat();
    let mut missed = Vec::new();
    for room in successors::ancestors(db, &from.room).await?.into_iter().rev().chain([from.room]) {
        let since = match winners.windows(2).find(|step| step[1] == room) {
            Some(step) => successors::founder_epoch(&step[0]),
            None => Some(Epoch(0)),
        };
        missed.extend(since.map(|since| (room, since)));
    }
    repeat_changes(tx, &missed, from, to).await
}

/// Repeats the user's changes of former rooms, each from an epoch on, if they are still in force in the room `from`.
async fn repeat_changes(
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
    for (room, since) in rooms {
        for row in changes::done_since(tx.vault.db()?, room, *since).await? {
            match succession_rules::repetition(&row.change, row.account.as_ref(), &before, &now) {
                Some(change) => changes::repeat(tx.vault.db()?, row.id, &change, &to.room).await?,
                None => changes::remove(tx.vault.db()?, row.id).await?,
            }
            tx.work = true;
        }
    }
    Ok(())
}

/// Repeats a commit of the previous room in this device's successor, while nobody else is invited to it. A user can move a group
/// before the device has read its mailbox, and the author of the commit may never be back to repeat it.
///
/// Returns `false` if the commit is left to its author.
pub(super) async fn catch_up(
    tx: &mut ClientTx<'_>,
    previous: &RoomRow,
    by: &AccountId,
    (old, new): (&RoomContext, &RoomContext),
) -> Result<bool, ClientError> {
    let (db, current, own) = (tx.vault.db()?, &previous.current, tx.owner.account.id());
    if previous.is_current() {
        return Ok(false);
    }
    // Who takes a group over does not want the former owners back.
    let continues = |next: &Succession| {
        (next.previous, next.founder) == (previous.room, own) && (next.is_acting || next.role == Role::Owner)
    };
    let Some(succession) = successors::find(db, current).await?.filter(continues) else { return Ok(false) };
    let queued = changes::of_room(db, current).await?;
    // The author may lose their rights by a change that the user has asked for.
    let is_author_affected =
        queued.iter().any(|row| row.account == Some(*by) && !row.carried && !row.automatic);
    if is_author_affected
        || members::list(db, current).await?.len() > 1
        || queued.iter().any(|row| row.carried && row.state != ChangeState::Waiting)
        || !memberships::belongs(db, previous, by).await?
    {
        return Ok(false);
    }
    if old == new {
        return Ok(true);
    }
    for (change, account) in succession_rules::changes_between(old, new) {
        let mut is_overruled = account == Some(own);
        for row in &queued {
            if row.account == account && succession_rules::compete(&row.change, &change) {
                is_overruled |= !row.automatic && row.state != ChangeState::Refused;
                if row.automatic && row.state == ChangeState::Waiting {
                    changes::remove(db, row.id).await?;
                }
            }
        }
        if !is_overruled {
            changes::insert_automatic(db, current, &change, account.as_ref(), tx.now).await?;
        }
    }
    let role = new.role(&own);
    if role != old.role(&own) {
        successors::put(
            db,
            current,
            &Succession { role, is_acting: role < Role::Owner, ..succession },
            Some(tx.now),
        )
        .await?;
    }
    // The invitations go last, so that nobody sees the outdated roles.
    for account in queued.iter().filter(|row| row.carried).filter_map(|row| row.account).collect::<Vec<_>>() {
        changes::withdraw(db, current, &account, Automatic::Invitation).await?;
        changes::insert_carried(db, current, &account, tx.now).await?;
    }
    tx.work = true;
    Ok(true)
}

/// Checks whether the user has asked for a change of a successor that may forbid the addition of an account.
pub(super) async fn may_overrule(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<bool, ClientError> {
    Ok(changes::of_room(db, room).await?.iter().any(|row| match row.change {
        _ if row.automatic || row.state == ChangeState::Refused => false,
        RoomChange::Policy { add, .. } => add.is_some(),
        RoomChange::Ban { .. } | RoomChange::Remove { .. } => row.account == Some(*account),
        _ => false,
    }))
}
