//! Brings the rest of a group into its successor: the members who have not arrived, and the changes that the founder did not know.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Epoch, RoomId};

use super::client_tx::ClientTx;
use super::succession_rules::GroupState;
use super::{devices, room_events, succession_rules};
use crate::error::ClientError;
use crate::model::room::RoomEvent;
use crate::model::room_summary::RoomState;
use crate::vault::delivery::sent_counts;
use crate::vault::messages::order::EventTime;
use crate::vault::rooms::absent_members::AwaitedMember;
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
    tx.tell(&room.current, &Unread { awaited, based_on: Some(based_on), ..Unread::default() }).await
}

/// Compares another member's list with the own one. Somebody whom that member knew and has left out was removed; somebody who
/// joined later comes along.
pub(super) async fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: AccountId,
    listed: &[AccountId],
    based_on: Option<Epoch>,
) -> Result<(), ClientError> {
    let (Some(succession), Some(context)) = (
        successors::find(tx.vault.db()?, &room.room).await?,
        contexts::newest(tx.vault.db()?, &room.room).await?,
    ) else {
        return Ok(());
    };
    let Some(previous) =
        room::by_id(tx.vault.db()?, &succession.previous).await?.filter(|_| room.is_current())
    else {
        return Ok(());
    };
    let is_founder =
        tx.vault.room(&room.room)?.0.members().first().is_some_and(|first| first.member.account == by);
    // A founder is an owner for a while, which gives no right.
    let is_acting = by == succession.founder && context.owners.len() > 1;
    let role = if is_acting { succession.role.min(context.role(&by)) } else { context.role(&by) };
    let based_on = based_on.filter(|_| succession.skipped.is_empty());
    if let Some(epoch) = based_on.filter(|_| is_founder) {
        repeat_changes(tx, &previous.room, room, epoch).await?;
    }
    let common = known_epoch(tx, &previous).await?;
    let known =
        members::devices_since(tx.vault.db()?, &previous.room, based_on.unwrap_or(common).min(common))
            .await?;
    let mut left_out = Vec::new();
    for AwaitedMember { account, home, .. } in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
        let Some(chain) = devices::account_of(tx, &account).await?.filter(|_| !listed.contains(&account))
        else {
            continue;
        };
        let was_known = known.iter().any(|device| chain.had(device)) || based_on.is_none() && is_founder;
        if home.is_none() && is_founder {
            absent_members::stop_awaiting(tx.vault.db()?, &room.chat, &account).await?;
        } else if home.is_some() && was_known && role >= Role::Admin && role > context.role(&account) {
            absent_members::put_removal(tx.vault.db()?, &room.chat, &account, &by).await?;
            absent_members::stop_awaiting(tx.vault.db()?, &room.chat, &account).await?;
            changes::remove_carried(tx.vault.db()?, &room.room, &account).await?;
            sent_counts::remove_audience(tx.vault.db()?, Some(&room.room), &chain).await?;
            left_out.push(account);
        }
    }
    object(tx, room, listed).await?;
    if left_out.is_empty() {
        return Ok(());
    }
    let left_out = RoomEvent::Removed { by: Some(by), accounts: left_out };
    room_events::put(tx, &room.room, Some(by), &left_out, EventTime::Decided(None)).await
}

/// Answers a list with the removals that its sender has missed. If the sender adds such a person all the same, that is no new decision.
async fn object(tx: &mut ClientTx<'_>, room: &RoomRow, listed: &[AccountId]) -> Result<(), ClientError> {
    let Some(context) = contexts::newest(tx.vault.db()?, &room.room).await? else { return Ok(()) };
    let role = context.role(&tx.owner.account.id());
    for removal in absent_members::removals(tx.vault.db()?, &room.chat).await? {
        if listed.contains(&removal.account) {
            absent_members::expect_back(tx.vault.db()?, &room.chat, &removal.account, &room.room).await?;
            if role >= Role::Admin && role > context.role(&removal.account) {
                tx.tell(&room.room, &Unread { removed: Some(removal.account), ..Unread::default() }).await?;
            }
        }
    }
    Ok(())
}

/// Repeats the user's changes of a former room, from an epoch on.
pub(super) async fn repeat_changes(
    tx: &mut ClientTx<'_>,
    from: &RoomId,
    to: &RoomRow,
    since: Epoch,
) -> Result<(), ClientError> {
    let done = changes::take_done(tx.vault.db()?, from, since).await?;
    let Some(from) = room::by_id(tx.vault.db()?, from).await?.filter(|_| !done.is_empty()) else {
        return Ok(());
    };
    let Some(before) = group_state(tx, &from).await? else { return Ok(()) };
    for row in
        done.iter().filter(|row| succession_rules::is_in_force(&row.change, row.account.as_ref(), &before))
    {
        let now = tx.now;
        changes::insert(tx.vault.db()?, &to.room, &row.change, row.account.as_ref(), now).await?;
        tx.work = true;
    }
    Ok(())
}
