//! Stores decisions about members, and brings the group's rooms in line with them.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::{Membership, MembershipState, Role};
use posthouse_spec::{AccountId, Domain, Millis, RoomId};

use super::{left_behind, rules};
use crate::error::{ClientError, VaultError};
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::room_change::{ChangeState, RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::devices::Urgency;
use crate::rooms::members::{devices, owners, shared_links};
use crate::rooms::moving::{moved_members, rights};
use crate::rooms::repair::desync;
use crate::rooms::room_events;
use crate::rooms::teams::team_rule;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::messages::order::EventTime;
use crate::vault::messages::system_messages;
use crate::vault::people::requests;
use crate::vault::rooms::awaited_members::AwaitedMember;
use crate::vault::rooms::changes::{Automatic, ChangeRow};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::teams::{self, Tie};
use crate::vault::rooms::{awaited_members, changes, contexts, members, memberships, movers, room};

/// Time before a removal is repeated, milliseconds. Meanwhile others can tell of a later addition.
const REMOVE_AFTER_MS: u64 = 5_000;
/// Time before an awaited member is invited, milliseconds. Meanwhile the founder can do it, or tell of a later removal.
const INVITE_AFTER_MS: std::ops::Range<u64> = 20_000..40_000;

/// Stores a decision of which this device learns in `room`, unless it knows a later one. Returns whether it did.
pub(crate) fn learn(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    membership: &Membership,
    source: Option<&AccountId>,
) -> Result<bool, ClientError> {
    let (db, account) = (tx.vault.db()?, &membership.account);
    let known = memberships::of(db, &room.chat, account)?;
    if *account == tx.owner.account.id() || !rules::replaces(membership, &known.membership) {
        return Ok(false);
    }
    memberships::put(db, &room.chat, membership, source)?;
    // Invitations to successors are judged by who is in the group.
    tx.work |= !requests::to_successors(db)?.is_empty();
    if membership.state != MembershipState::Added {
        // The removal of somebody whom this device has never known must not keep a team from adding them.
        if awaited_members::find(db, &room.chat, account)?.is_some()
            || members::find(db, &room.current, account)?.is_some()
        {
            end_rights(tx, room, membership)?;
        }
        if membership.state == MembershipState::Removed {
            shared_links::note_removal(tx, &room.chat, account)?;
        }
        left_behind::tell_former_rooms(tx, room, membership, source)?;
    } else if known.is_out() {
        changes::withdraw(db, &room.current, account, Automatic::Removal)?;
        sent_counts::add_audience(db, &room.current)?;
    }
    Ok(true)
}

/// Ends what this device does for a member who is out.
pub(super) fn end_rights(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    membership: &Membership,
) -> Result<(), ClientError> {
    let account = &membership.account;
    rights::repeat::end_role(tx, &room.chat, membership)?;
    team_rule::went(tx, room, account, membership.state)?;
    if let Some(chain) = tx.account_of(account)? {
        sent_counts::remove_audience(tx.vault.db()?, Some(&room.room), &chain)?;
    } else if let Some(awaited) = awaited_members::find(tx.vault.db()?, &room.chat, account)? {
        // A former room may have no MLS state here, as after a move from a backup. That must not stop the removal.
        let leaves = tx.vault.room(&awaited.room).map(|(state, _)| state.members()).unwrap_or_default();
        for leaf in leaves.iter().filter(|leaf| leaf.member.account == *account) {
            sent_counts::remove_device(tx.vault.db()?, Some(&room.room), &leaf.member.device)?;
        }
    }
    let db = tx.vault.db()?;
    movers::remove(db, &room.current, account)?;
    if awaited_members::remove(db, &room.chat, account)? {
        memberships::set_may_return(db, &room.chat, Some(account), true)?;
    }
    if changes::withdraw(db, &room.current, account, Automatic::Invitation)? {
        // The others still await them.
        sent_counts::want_marker(db, &room.current, Marker::IfCounted)?;
        tx.work = true;
    }
    Ok(())
}

/// Returns the decision that a change of this device carries out, if it adds or removes an account.
pub(crate) fn of_change(tx: &mut ClientTx<'_>, change: &ChangeRow) -> Result<Option<Membership>, VaultError> {
    let (db, Some(account)) = (tx.vault.db()?, change.account) else { return Ok(None) };
    let known = memberships::of(db, &change.chat, &account)?;
    let (state, is_repeated) = match change.change {
        RoomChange::Add { .. } => (MembershipState::Added, false),
        RoomChange::Devices { .. } if change.carried => {
            let is_for_team = teams::member(db, &change.chat, &account, Tie::Wanted)?.is_some();
            (MembershipState::Added, !is_for_team)
        }
        RoomChange::Remove { .. } | RoomChange::Ban { .. } => {
            (MembershipState::Removed, change.automatic && known.is_out())
        }
        _ => return Ok(None),
    };
    // A ban holds against all later additions, and a removal against those of a team.
    let holds = matches!(change.change, RoomChange::Ban { .. })
        || state == MembershipState::Removed
            && known.membership.time >= tx.relay_time(change.created)
            && team_rule::is_tied(tx.vault.db()?, &change.chat, &account)?;
    Ok(Some(match change.not_before {
        _ if is_repeated => Membership {
            state: if change.carried { state } else { known.membership.state },
            ..known.membership
        },
        Some(least) if !holds => {
            Membership { account, state, time: least.max(tx.relay_time(change.created)) }
        }
        _ => rules::after(&concluded(tx, &change.chat, &account, state)?, state, tx.time()),
    }))
}

/// Returns the earliest decision that can have ended a membership which this device has seen.
pub(super) fn concluded(
    tx: &mut ClientTx<'_>,
    chat: &RoomId,
    account: &AccountId,
    state: MembershipState,
) -> Result<Membership, VaultError> {
    let entered = memberships::of(tx.vault.db()?, chat, &tx.owner.account.id())?.membership.time;
    let known = memberships::of(tx.vault.db()?, chat, account)?.membership.time;
    Ok(Membership { account: *account, state, time: known.max(entered) })
}

/// Records the hub's time at which this device has entered a room of a group.
pub(crate) fn entered(tx: &mut ClientTx<'_>, chat: &RoomId, time: Millis) -> Result<(), VaultError> {
    let own = Membership { account: tx.owner.account.id(), state: MembershipState::Added, time };
    memberships::put(tx.vault.db()?, chat, &own, None)
}

/// Checks whether the user has left the group of `room`.
pub(crate) fn is_left(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<bool, VaultError> {
    Ok(room::current(tx.vault.db()?, room)?.is_some_and(|current| current.state == RoomState::Left))
}

/// Records an entry by invitation, unless a later time is known. A device that has missed two moves may join the second successor first,
/// and a removal between the two invitations must not outweigh the later one. An entry that ends a leave replaces the leave's time, which
/// comes from the device's own clock.
pub(crate) fn joined(
    tx: &mut ClientTx<'_>,
    chat: &RoomId,
    time: Millis,
    was_left: bool,
) -> Result<(), VaultError> {
    let ends_leave = was_left && !is_left(tx, chat)?;
    let known = memberships::of(tx.vault.db()?, chat, &tx.owner.account.id())?.membership.time;
    entered(tx, chat, if ends_leave { time } else { time.max(known) })
}

/// Records that a member has left, although no commit of the current room shows it.
pub(crate) fn left(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    time: Millis,
) -> Result<(), ClientError> {
    let membership = Membership { account: *account, state: MembershipState::Left, time };
    // For somebody who is in the current room, the commit that removes them there has the line.
    let was_awaited = awaited_members::find(tx.vault.db()?, &room.chat, account)?.is_some();
    if learn(tx, room, &membership, Some(account))? && was_awaited {
        show(tx, room, &membership, None)?;
    }
    Ok(())
}

/// Carries out a change of this device that no commit can show: the removal of an awaited member, or the addition of a removed person
/// who is back or whose removal is disputed. Returns `false` if this account lacks the right.
pub(crate) fn decide_without_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    change: u64,
) -> Result<bool, ClientError> {
    let Some(change) = changes::by_id(tx.vault.db()?, change)?.filter(|change| !change.carried) else {
        return Ok(true);
    };
    let Some(mut membership) = of_change(tx, &change)? else { return Ok(true) };
    let is_done = change.state == ChangeState::Done;
    if let Some(least) = change.not_before.filter(|_| !is_done && !tx.is_live()) {
        // Only a connection shows whether the clock is right. The decision is stated again when the change is done.
        membership.time = least;
    }
    let (db, own, Membership { account, state, .. }) =
        (tx.vault.db()?, tx.owner.account.id(), membership.clone());
    let applies = if state == MembershipState::Added {
        let known = memberships::of(db, &room.chat, &account)?;
        (known.is_out() || system_messages::has_dispute(db, &room.chat, &known.membership)?)
            && members::find(db, &room.current, &account)?.is_some()
    } else {
        awaited_members::find(db, &room.chat, &account)?.is_some()
    };
    let context = contexts::newest(db, &room.current)?;
    let has_right = context.is_some_and(|context| rules::may_remove(&context, &own, &account));
    if applies && state != MembershipState::Added && !has_right {
        return Ok(false);
    }
    let is_restated = is_done && state != MembershipState::Added && room.chat != room.current;
    if !(applies || is_restated && has_right) || !learn(tx, room, &membership, Some(&own))? {
        return Ok(true);
    }
    if applies {
        show(tx, room, &membership, Some(own))?;
    }
    if state == MembershipState::Added && has_right && desync::check(tx, &room.current)? {
        moved_members::note_added_again(tx, &room.current, &account)?;
        devices::reconcile(tx, &room.current, &account, Urgency::Now)?;
    }
    // In a room that is still being founded, the statement waits. A client of 0.3.0 that is added again meanwhile would act on it.
    let removed = (state == MembershipState::Removed && room.state != RoomState::Founding).then_some(account);
    let memberships = List::new(vec![membership]).ok();
    tx.tell_of_members(&room.current, &Unread { memberships, removed, ..Unread::default() })?;
    enforce(tx, room).map(|()| true)
}

/// Adds the line for a decision that no commit has shown.
pub(crate) fn show(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    membership: &Membership,
    by: Option<AccountId>,
) -> Result<(), ClientError> {
    let accounts = vec![membership.account];
    let event = match membership.state {
        MembershipState::Added => RoomEvent::Added { by, accounts },
        MembershipState::Removed => RoomEvent::Removed { by, accounts },
        MembershipState::Left => RoomEvent::Left { accounts },
    };
    room_events::put(tx, &room.current, by, &event, EventTime::Decided(None))
}

/// Stops sending while removed people are in the current room, and removes them again if this account may.
pub(crate) fn enforce(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let (db, current, now) = (tx.vault.db()?, &room.current, tx.now);
    let violated = memberships::violated(db, &room.chat, current)?;
    tx.work |= memberships::update_back(db, room)?;
    if !violated.is_empty() && owners::is_orphaned(tx.vault.db()?, room)? {
        moved_members::plan_move(tx, current)?;
    }
    for row in violated {
        let (db, account) = (tx.vault.db()?, row.membership.account);
        let Some(context) = contexts::newest(db, current)? else { break };
        let is_news = !row.is_back && row.membership.state == MembershipState::Removed;
        if is_news {
            sent_counts::want_marker(db, current, Marker::IfCounted)?;
        }
        if rules::may_remove(&context, &tx.owner.account.id(), &account) {
            if !changes::is_open(db, current, &RoomChange::Remove { member: Who::Account(account) })? {
                let change = changes::insert_automatic_removal(db, current, &account, now)?;
                changes::delay(
                    db,
                    change,
                    now.after(REMOVE_AFTER_MS),
                    "somebody may have added them on purpose",
                )?;
                tx.work = true;
            }
        } else if is_news && room.is_current() && unjudged_successors(tx, current)?.is_empty() {
            room_events::put_notice(tx, current, ChatNotice::RemovedIsBack { account })?;
        }
    }
    Ok(())
}

/// Returns the successors of a room whose invitations wait to be judged, unless the user is being asked about one.
pub(super) fn unjudged_successors(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    if !requests::offers(tx.vault.db()?, room)?.is_empty() {
        return Ok(Vec::new());
    }
    let invitations = requests::to_successors(tx.vault.db()?)?.into_iter();
    Ok(invitations.filter(|request| request.continues == Some(*room)).map(|request| request.room).collect())
}

/// Awaits a member of `room`, unless they are in the current room or awaited already.
pub(super) fn expect(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    home: &Domain,
) -> Result<(), ClientError> {
    if memberships::belongs(tx.vault.db()?, room, account)? {
        return Ok(());
    }
    let member = AwaitedMember { account: *account, home: home.clone(), room: room.room };
    awaited_members::put(tx.vault.db()?, &room.chat, &member)?;
    invite_later(tx, room, account)
}

/// Invites an awaited member after a while, if this account is an admin or has added them. The founder may not know them, or may never
/// be back.
pub(crate) fn invite_later(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
) -> Result<(), ClientError> {
    let (db, own, now) = (tx.vault.db()?, tx.owner.account.id(), tx.now);
    let Some(context) = contexts::newest(db, &room.current)? else { return Ok(()) };
    let role = context.role(&own);
    // Only an owner can add somebody who has a role.
    let may_add = role == Role::Owner || role >= context.policy.add && context.role(account) == Role::Member;
    if may_add && (role >= Role::Admin || memberships::of(db, &room.chat, account)?.source == Some(own)) {
        let change = changes::insert_carried(db, &room.current, account, now)?;
        let due = now.after(rand::random_range(INVITE_AFTER_MS));
        changes::delay(db, change, due, "the member who has moved the group goes first")?;
        tx.work = true;
    }
    Ok(())
}
