//! Brings the rest of a group into its successor: the members who have not arrived, and the changes that the founder did not know.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Epoch, Millis, RoomId};

use super::added_again;
use super::client_tx::ClientTx;
use super::succession_rules::GroupState;
use super::{room_events, succession_rules};
use crate::error::ClientError;
use crate::model::room::RoomEvent;

use crate::model::room_summary::RoomState;
use crate::vault::delivery::sent_counts;
use crate::vault::messages::order::EventTime;

use crate::vault::rooms::absent_members::AwaitedMember;
use crate::vault::rooms::changes::{Automatic, ChangeRow};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{absent_members, changes, contexts, members, room, roster_checks, successors};

/// Time that an admin leaves to the founder before inviting a member, milliseconds. Meanwhile others can tell of a removal.
const FOUNDER_FIRST_MS: std::ops::Range<u64> = 20_000..40_000;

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

/// Checks whether this device can still send in a room.
pub(super) async fn can_tell(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    Ok(room.state == RoomState::Active
        && roster_checks::find_suspect(tx.vault.db()?, &room.room).await?.is_none())
}

/// Lets an admin who has followed invite the members who are still awaited. The founder may not know them, or may never be back.
pub(super) async fn invite(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let Some(context) = contexts::newest(tx.vault.db()?, &room.room).await? else { return Ok(()) };
    let role = context.role(&tx.owner.account.id());
    if role < Role::Admin.max(context.policy.add) {
        return Ok(());
    }
    for AwaitedMember { account, home, .. } in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
        // Only an owner can add somebody who has a role.
        if home.is_some() && (role == Role::Owner || context.role(&account) == Role::Member) {
            let now = tx.now;
            let change = changes::insert_carried(tx.vault.db()?, &room.room, &account, now).await?;
            let due = now.after(rand::random_range(FOUNDER_FIRST_MS));
            changes::delay(tx.vault.db()?, change, due, "the member who has moved the group goes first")
                .await?;
        }
    }
    announce(tx, room).await
}

/// Tells the members of a successor whom this device still awaits.
pub(super) async fn announce(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let Some(succession) = successors::find(tx.vault.db()?, &room.current).await? else { return Ok(()) };
    let based_on = match room::by_id(tx.vault.db()?, &succession.previous).await? {
        // A device from a backup awaits nobody, and its list would say that everybody was removed.
        Some(previous) if succession.based_on.is_none() && is_new_device(tx, &previous).await? => {
            return Ok(());
        }
        Some(previous) if succession.based_on.is_none() && succession.skipped.is_empty() => {
            known_epoch(tx, &previous).await?
        }
        _ => succession.based_on.unwrap_or(Epoch(0)),
    };
    let awaited = absent_members::awaited(tx.vault.db()?, &room.chat).await?;
    let awaited = List::new(
        awaited.iter().filter(|awaited| awaited.home.is_some()).map(|awaited| awaited.account).collect(),
    )
    .ok();
    let added_again = added_again::to_pass_on(tx, room).await?;
    // Members who have the same lost commits share more with this device than the relay does.
    let commits = match roster_checks::find_suspect(tx.vault.db()?, &succession.previous).await? {
        Some(_) => List::new(roster_checks::commits(tx.vault.db()?, &succession.previous).await?).ok(),
        None => None,
    };
    tx.tell(
        &room.current,
        &Unread { awaited, based_on: Some(based_on), added_again, commits, ..Unread::default() },
    )
    .await
}

/// Compares another member's list with this device's. Somebody whom that member knew and has left out was removed; somebody who
/// joined later comes along. Returns the user's changes that are repeated, because the founder did not know them.
pub(super) async fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    (by, time): (AccountId, Millis),
    listed: &[AccountId],
    said: &Unread,
) -> Result<Vec<ChangeRow>, ClientError> {
    let (Some(succession), Some(context)) = (
        successors::find(tx.vault.db()?, &room.room).await?,
        contexts::newest(tx.vault.db()?, &room.room).await?,
    ) else {
        return Ok(Vec::new());
    };
    let Some((previous, next)) = last_known(tx, &room.room).await?.filter(|_| room.is_current()) else {
        return Ok(Vec::new());
    };
    let is_founder =
        tx.vault.room(&room.room)?.0.members().first().is_some_and(|first| first.member.account == by);
    // A founder is an owner for a while, which gives no right.
    let is_acting = by == succession.founder && context.owners.len() > 1;
    let role = if is_acting { succession.role.min(context.role(&by)) } else { context.role(&by) };
    let based_on =
        if next == room.room { said.based_on } else { said.based_on.and(successors::founder_epoch(&next)) };
    let kept = known_epoch(tx, &previous).await?;
    let merged = roster_checks::last_shared_epoch(
        tx.vault.db()?,
        &previous.room,
        said.commits.as_deref().unwrap_or_default(),
    )
    .await?;
    let shared = based_on.unwrap_or(kept).min(kept).max(merged.unwrap_or(Epoch(0)));
    let repeated = if is_founder && based_on.is_some() && next == room.room {
        repeat_changes(tx, &[(previous.room, shared)], &previous, room).await?
    } else {
        Vec::new()
    };
    let known = members::devices_since(tx.vault.db()?, &previous.room, shared).await?;
    let mut left_out = Vec::new();
    for AwaitedMember { account, home, .. } in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
        let Some(chain) = tx.account_of(&account).await?.filter(|_| !listed.contains(&account)) else {
            continue;
        };
        let was_known = known.iter().any(|device| chain.had(device)) || based_on.is_none() && is_founder;
        if home.is_none() && is_founder {
            absent_members::stop_awaiting(tx.vault.db()?, &room.chat, &account).await?;
        } else if home.is_some()
            && was_known
            && role >= Role::Admin
            && role > context.role(&account)
            && !added_again::is_later(tx, room, &account, time).await?
        {
            absent_members::put_removal(tx.vault.db()?, &room.chat, &account, &by, time).await?;
            absent_members::stop_awaiting(tx.vault.db()?, &room.chat, &account).await?;
            changes::withdraw(tx.vault.db()?, &room.room, &account, Automatic::Invitation).await?;
            sent_counts::remove_audience(tx.vault.db()?, Some(&room.room), &chain).await?;
            left_out.push(account);
        }
    }

    object(tx, room, listed).await?;
    if !left_out.is_empty() {
        let left_out = RoomEvent::Removed { by: Some(by), accounts: left_out };
        room_events::put(tx, &room.room, Some(by), &left_out, EventTime::Decided(None)).await?;
    }
    Ok(repeated)
}

/// Returns the newest room before a successor that this device has been in, and the room that has continued it.
async fn last_known(
    tx: &mut ClientTx<'_>,
    successor: &RoomId,
) -> Result<Option<(RoomRow, RoomId)>, ClientError> {
    let mut next = *successor;
    for ancestor in successors::ancestors(tx.vault.db()?, successor).await? {
        if let Some(known) = room::by_id(tx.vault.db()?, &ancestor).await? {
            return Ok(Some((known, next)));
        }
        next = ancestor;
    }
    Ok(None)
}

/// Answers a list with the removals that its sender has missed. If the sender adds such a person all the same, that is no new decision.
async fn object(tx: &mut ClientTx<'_>, room: &RoomRow, listed: &[AccountId]) -> Result<(), ClientError> {
    let Some(context) = contexts::newest(tx.vault.db()?, &room.room).await? else { return Ok(()) };
    let role = context.role(&tx.owner.account.id());
    for removal in absent_members::removals(tx.vault.db()?, &room.chat).await? {
        if listed.contains(&removal.account) {
            absent_members::expect_back(tx.vault.db()?, &room.chat, &removal.account, &room.room).await?;
            if role >= Role::Admin && role > context.role(&removal.account) {
                tx.tell_as_of(
                    &room.room,
                    &Unread { removed: Some(removal.account), ..Unread::default() },
                    removal.time,
                )
                .await?;
            }
        }
    }
    Ok(())
}

/// Repeats the user's changes that the new current room lacks: those in rooms that have lost, and those after the epoch at which a
/// room was continued.
pub(super) async fn repeat_missed_changes(
    tx: &mut ClientTx<'_>,
    from: &RoomRow,
    to: &RoomRow,
) -> Result<(), ClientError> {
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
    repeat_changes(tx, &missed, from, to).await.map(drop)
}

/// Repeats the user's changes of former rooms, each from an epoch on, if they are still in force in the room `from`. Returns them.
async fn repeat_changes(
    tx: &mut ClientTx<'_>,
    rooms: &[(RoomId, Epoch)],
    from: &RoomRow,
    to: &RoomRow,
) -> Result<Vec<ChangeRow>, ClientError> {
    let Some(before) = group_state(tx, from).await? else { return Ok(Vec::new()) };
    let mut repeated = Vec::new();
    for (room, since) in rooms {
        for row in changes::done_since(tx.vault.db()?, room, *since).await? {
            if succession_rules::is_in_force(&row.change, row.account.as_ref(), &before) {
                changes::repeat(tx.vault.db()?, row.id, &to.room).await?;
                repeated.push(row);
                tx.work = true;
            } else {
                changes::remove(tx.vault.db()?, row.id).await?;
            }
        }
    }
    Ok(repeated)
}
