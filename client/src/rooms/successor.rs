//! Continues a group in a new room at another hub (spec/moving.md).

use posthouse_crypto::room::Observer;
use posthouse_spec::account::KeyClaim;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::content::{Extras, MimiContent};
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::{RelayRef, Role, RoomContext};
use posthouse_spec::{AccountId, DeviceId, RoomId};

use super::client_tx::ClientTx;
use super::devices::Urgency;
use super::own_commit::failed;
use super::{
    after_commit, create, decisions, devices, lost_messages, moved_accounts, ownerless, removals,
    room_events, welcome,
};
use crate::error::ClientError;
use crate::model::moving::ChatNotice;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::model::room_summary::RoomState;
use crate::vault::delivery::sent_counts;
use crate::vault::messages::system_messages;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, deleted_accounts, requests, wanted_chains};
use crate::vault::rooms::absent_members::AwaitedMember;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{
    absent_members, changes, contexts, foreign_devices, invite_links, members, reentries, room, successors,
};

/// Time for which a hub must have been silent before an admin's successor is followed without a question, milliseconds.
pub(crate) const HUB_SILENCE_MS: u64 = 72 * 60 * 60 * 1_000;

/// Time in which a second heir's successor competes with the first, milliseconds. Later it would be a takeover.
const RIVAL_HEIR_MS: u64 = 72 * 60 * 60 * 1_000;

/// Founds a successor of a group's current room at the own relay, and queues the invitations.
pub(crate) async fn found(tx: &mut ClientTx<'_>, previous: &RoomRow) -> Result<(), ClientError> {
    let (own, hub) = (tx.owner.account.id(), tx.owner.alias.domain.clone());
    let doing = "move the group";
    let context = contexts::newest(tx.vault.db()?, &previous.room).await?;
    let context = context.ok_or_else(|| {
        failed(doing, &"this device does not know its members: ask another member to move it")
    })?;
    let role = context.role(&own);
    let gone = gone_owners(tx, previous).await?;
    let others = |accounts: &[AccountId]| {
        accounts
            .iter()
            .copied()
            .filter(|account| *account != own && !gone.contains(account))
            .collect::<Vec<_>>()
    };
    let owners =
        List::new([others(&context.owners), vec![own]].concat()).map_err(|fault| failed(doing, &fault))?;
    let admins = List::new(others(&context.admins)).map_err(|fault| failed(doing, &fault))?;
    let context = RoomContext { owners, admins, ..context };
    let at_hub =
        move |hub: RelayRef| RoomContext { ordering: RoomContext::direct(hub).ordering, ..context.clone() };
    let id = successors::new_id(role);
    create::create_local(tx, id, previous.kind, previous.suite, at_hub).await?;
    if previous.state == RoomState::Active {
        let text = format!(
            "This group continues in a new group of the same name, at {hub}. Update Posthouse to see both as one."
        );
        let text = MimiContent::text(rand::random(), &text).map_err(|fault| failed(doing, &fault))?;
        let text = text.with_extras(&Extras { fallback: Some(true), ..Extras::default() });
        tx.queue_control(&previous.room, &text.to_cbor()).await?;
    }
    let succession = Succession {
        previous: previous.room,
        hub,
        founder: own,
        role,
        abandoned: false,
        skipped: Vec::new(),
    };
    successors::put(tx.vault.db()?, &id, &succession, Some(tx.now)).await?;
    relink(tx, &previous.room).await?;
    for AwaitedMember { account, home, .. } in absent_members::awaited(tx.vault.db()?, &previous.chat).await?
    {
        if home.is_some() && deleted_accounts::find(tx.vault.db()?, &account).await?.is_none() {
            changes::insert_carried(tx.vault.db()?, &id, &account, tx.now).await?;
        } else {
            absent_members::stop_awaiting(tx.vault.db()?, &previous.chat, &account).await?;
        }
    }
    devices::reconcile(tx, &id, &own, Urgency::Now).await
}

/// Returns the other owners of a room who are gone. No successor takes them along.
async fn gone_owners(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Vec<AccountId>, ClientError> {
    let mut gone = Vec::new();
    for owner in contexts::newest(tx.vault.db()?, &room.room)
        .await?
        .map_or_else(Vec::new, |context| context.owners.into_vec())
    {
        if owner != tx.owner.account.id()
            && ownerless::gone_since(tx.vault.db()?, room, &owner).await?.is_some()
        {
            gone.push(owner);
        }
    }
    Ok(gone)
}

/// Determines the current room of a group again, after a successor was joined or its record has changed.
pub(crate) async fn relink(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let before = room::current(tx.vault.db()?, room).await?;
    successors::link(tx.vault.db()?).await?;
    tx.work = true;
    match (before, room::current(tx.vault.db()?, room).await?) {
        (Some(before), Some(now)) if before.room != now.room => switch(tx, &before, &now).await,
        _ => Ok(()),
    }
}

/// Takes along what waits in the room that was current, and shows what differs in the new one.
async fn switch(tx: &mut ClientTx<'_>, from: &RoomRow, to: &RoomRow) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    let succession = successors::find(tx.vault.db()?, &to.room).await?;
    let left = successors::find(tx.vault.db()?, &from.room).await?;
    let is_withdrawn = left.as_ref().is_some_and(|left| left.abandoned);
    let has_lost = succession.as_ref().is_none_or(|succession| succession.previous != from.room);
    for leaving in members::leaving(tx.vault.db()?, &from.room).await? {
        removals::note(tx, to, &leaving.account, &leaving.account).await?;
    }
    changes::move_to(tx.vault.db()?, &from.room, &to.room, has_lost && !is_withdrawn).await?;
    let context = contexts::newest(tx.vault.db()?, &to.room).await?;
    let is_inherited =
        !has_lost && ownerless::find(tx.vault.db()?, from, &from.room, tx.now).await?.is_some();
    for owner in gone_owners(tx, from).await? {
        if context.as_ref().is_some_and(|context| context.role(&owner) < Role::Owner)
            && members::find(tx.vault.db()?, &to.room, &owner).await?.is_none()
        {
            removals::note(tx, to, &owner, &owner).await?;
        }
    }
    // Founding a room that loses gives no right to remove anybody.
    if let (Some(left), Some(context)) = (left.filter(|left| has_lost && left.role < Role::Owner), &context) {
        for removal in absent_members::removals(tx.vault.db()?, &to.chat).await? {
            if removal.by == left.founder
                && removal.by != removal.account
                && context.role(&removal.account) >= left.role
            {
                absent_members::lift_removal(tx.vault.db()?, &to.chat, &removal.account).await?;
            }
        }
    }
    for change in changes::in_state(tx.vault.db()?, &to.room, ChangeState::Waiting).await? {
        if let RoomChange::Remove { member } | RoomChange::Ban { member } = &change.change
            && let Some(account) = contacts::account_of(tx.vault.db()?, member).await?
            && context.as_ref().is_some_and(|context| removals::may_remove(context, &own, &account))
        {
            removals::note(tx, to, &account, &own).await?;
        }
    }
    if !is_withdrawn {
        absent_members::inherit(tx.vault.db()?, &to.chat, &from.room, &to.room).await?;
    } else if to.state == RoomState::Active {
        // Nobody has kept the devices of a former room up to date.
        foreign_devices::check_later(tx.vault.db()?, &to.room).await?;
        for member in members::list(tx.vault.db()?, &to.room).await? {
            devices::reconcile(tx, &to.room, &member.row.account, Urgency::Soon).await?;
        }
    }
    sent_counts::add_audience(tx.vault.db()?, &to.room).await?;
    invite_links::revoke_all(tx.vault.db()?, &from.room).await?;
    reentries::remove(tx.vault.db()?, &to.room).await?;
    let by = succession.filter(|_| !is_withdrawn).map_or(own, |succession| succession.founder);
    if is_inherited {
        room_events::put_notice(tx, &to.room, ChatNotice::Inherited { account: by }).await?;
    }
    if !is_inherited || from.hub != to.hub {
        room_events::put_notice(tx, &to.room, ChatNotice::GroupMoved { account: by, hub: to.hub.clone() })
            .await?;
    }
    after_commit::report_differences(tx, from, to, by).await?;
    removals::enforce(tx, to).await?;
    for awaited in absent_members::awaited(tx.vault.db()?, &to.chat).await? {
        moved_accounts::tell_founder(tx, &to.room, &awaited.account).await?;
    }
    lost_messages::compare(tx, &to.room).await?;
    decisions::emit_room_changed(tx, to).await
}

/// What to do with an invitation that claims to continue a group.
pub(crate) enum Verdict {
    /// Join it as a successor.
    Follow(Succession),
    /// Follow if the hub of the previous room has long been silent. Otherwise ask.
    IfSilent(Succession),
    /// Ask the user.
    Ask(Succession),
    /// The invitation to an earlier room is still open, or may be in the mailbox.
    Later,
    /// It is an invitation like any other.
    Unrelated,
}

/// Judges a verified invitation to a successor, by this device's newest state of the group.
pub(crate) async fn judge(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<Verdict, ClientError> {
    let Some(welcome) = requests::welcome(tx.vault.db()?, &request.room).await? else {
        return Ok(Verdict::Unrelated);
    };
    let (Ok(room), Ok(KeyClaim { device, continues: Some(continues), .. })) =
        (Observer::from_group_info(&welcome.group_info), welcome.claim.peek())
    else {
        return Ok(Verdict::Unrelated);
    };
    let previous = welcome::previous_room(tx.vault.db()?, &continues).await?.unwrap_or(continues.previous);
    let Some(current) = room::current(tx.vault.db()?, &previous).await? else {
        return later_if_invited(tx, &[previous]).await;
    };
    let (hub, founder) = (room.context().ordering.leader.domain.clone(), request.account);
    // A relay could put a member's claim and leaf into a room of its own.
    let is_signed =
        room.signer(&welcome.group_info).is_some_and(|by| by.account == founder && by.device == device);
    if !is_signed || current.is_over() || !current.is_group() || room.context().kind != current.kind {
        return Ok(Verdict::Unrelated);
    }
    let mut skipped = continues.ancestors.map_or_else(Vec::new, List::into_vec);
    skipped.truncate(skipped.iter().position(|room| *room == previous).unwrap_or(0));
    let known = successors::find(tx.vault.db()?, &request.room).await?.filter(|known| known.hub == hub);
    let (is_own, context) =
        (founder == tx.owner.account.id(), contexts::newest(tx.vault.db()?, &current.room).await?);
    let is_vouched = is_own
        || known.as_ref().is_some_and(|known| known.founder == founder)
            && !absent_members::is_removed(tx.vault.db()?, &current.chat, &founder).await?;
    if !is_vouched && context.is_some() && !removals::belongs(tx.vault.db()?, &current, &founder).await? {
        // They may have joined in a room that this device has not reached.
        return later_if_invited(tx, &skipped).await;
    }

    // A device that was revoked since may have been a thief's.
    let is_active = devices::is_active(tx, &founder, &device).await?;
    if let Some(known) = known {
        let is_trusted = is_active || requests::is_consented(tx.vault.db()?, &request.room).await?;
        return Ok(if is_trusted { Verdict::Follow(known) } else { Verdict::Ask(known) });
    }
    let role_in = |context: Option<RoomContext>| {
        context.filter(|_| is_active).map_or(Role::Member, |context| context.role(&founder))
    };
    let (former, role) = (role_in(contexts::newest(tx.vault.db()?, &previous).await?), role_in(context));
    let succession = Succession { previous, hub, founder, role: former.min(role), abandoned: false, skipped };
    if is_own && is_active {
        return Ok(Verdict::Follow(succession));
    }
    if ownerless::has_left_team(tx.vault.db()?, &current, &founder, &request.alias.domain).await? {
        return Ok(Verdict::Ask(succession));
    }
    if is_active && is_heir(tx, request, &current, &succession).await? {
        return Ok(Verdict::Follow(succession));
    }
    if role < Role::Owner
        && (!tx.is_live() || wanted_chains::has_owner_of(tx.vault.db()?, &current.room).await?)
        && *room.context().owners == [founder]
    {
        // The news that the owner is gone may be next.
        return Ok(Verdict::Later);
    }
    judge_by_role(tx, request, &current, (role, &device), succession).await
}

/// Checks whether the inviter may continue a group because it has no owner left.
async fn is_heir(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    current: &RoomRow,
    succession: &Succession,
) -> Result<bool, ClientError> {
    let now = tx.now;
    let Some(group) = ownerless::find(tx.vault.db()?, current, &succession.previous, now).await? else {
        return Ok(false);
    };
    Ok(group.open_to(succession.role) <= now
        && succession.skipped.is_empty()
        && successors::rank(&request.room) <= succession.role
        && ownerless::gone_since(tx.vault.db()?, current, &succession.founder).await?.is_none()
        && (current.room == succession.previous
            || tx.now < room::created(tx.vault.db()?, &current.room).await?.after(RIVAL_HEIR_MS)))
}

async fn later_if_invited(tx: &mut ClientTx<'_>, rooms: &[RoomId]) -> Result<Verdict, ClientError> {
    let mut waits = !tx.is_live();
    for room in rooms {
        waits |=
            requests::by_room(tx.vault.db()?, room).await?.is_some_and(|open| open.answer != Answer::Blocked);
    }
    Ok(if waits { Verdict::Later } else { Verdict::Unrelated })
}

/// Judges by the inviter's role in the current room.
async fn judge_by_role(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    current: &RoomRow,
    (role, device): (Role, &DeviceId),
    succession: Succession,
) -> Result<Verdict, ClientError> {
    let (founder, is_rival) = (request.account, current.room != succession.previous);
    // A rival of the current room comes from a partition. Long after that, a dead hub is no reason any more.
    let is_timely =
        !is_rival || tx.now < room::created(tx.vault.db()?, &current.room).await?.after(RETENTION_MS);
    // The hub of a skipped room may be alive, and a false rank would beat the answer of an owner.
    let is_modest = succession.skipped.is_empty() && successors::rank(&request.room) < Role::Owner;
    Ok(match role {
        // An offer that nobody has answered does not come into force with a later promotion.
        Role::Owner
            if system_messages::was_made_owner(tx.vault.db()?, &current.chat, &founder, request.received)
                .await? =>
        {
            Verdict::Ask(succession)
        }
        Role::Owner if is_rival && is_locked_out(tx, current, &founder, device).await? => {
            Verdict::Follow(Succession {
                previous: current.room,
                role: Role::Owner,
                skipped: Vec::new(),
                ..succession
            })
        }
        Role::Owner => Verdict::Follow(succession),
        Role::Admin if is_timely && is_modest => Verdict::IfSilent(succession),
        Role::Admin | Role::Member => Verdict::Ask(succession),
    })
}

/// Stores that the account follows the successor of an invitation. If the inviter has not founded it, the record is only a guess: it must
/// not replace that of an own device which knows the founder.
pub(crate) async fn follow(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    succession: &Succession,
) -> Result<(), ClientError> {
    if successors::find(tx.vault.db()?, &request.room).await?.as_ref() == Some(succession) {
        return Ok(());
    }
    let welcome = requests::welcome(tx.vault.db()?, &request.room).await?;
    let room = welcome.and_then(|welcome| Observer::from_group_info(&welcome.group_info).ok());
    let first = room.and_then(|room| Some(room.members().first()?.member.account));
    let is_founder = first == Some(request.account) && request.account != tx.owner.account.id();
    Ok(successors::put(tx.vault.db()?, &request.room, succession, is_founder.then_some(tx.now)).await?)
}

/// Checks whether a member has a new device, and no usable leaf. After a move from a backup that is older than the room, an owner has
/// no way into it. So their successor of an earlier room counts as one of this room.
async fn is_locked_out(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    device: &DeviceId,
) -> Result<bool, ClientError> {
    Ok(room.state == RoomState::Active
        && !sent_counts::audience(tx.vault.db()?, &room.room).await?.contains(device)
        && members::find(tx.vault.db()?, &room.room, account).await?.is_some()
        && devices::compare(tx, &room.room, account).await?.is_some_and(|found| !found.is_represented))
}
