//! Effects of a merged commit: the stored member list, system messages in the history, and the
//! state of the changes that this account wanted.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::cbor::List;
use posthouse_spec::limits::LARGE_ROOM_LEAVES;
use posthouse_spec::policy::Member;
use posthouse_spec::policy::{Change, Committer};
use posthouse_spec::room::{MembershipState, Role, RoomKind};
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{AccountId, ChainSeq, DeviceId, Domain, RoomId};

use super::snapshot::{RoomSnapshot, room_news};
use super::{growth, leaf_renewal};
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::{facts, slots};
use crate::rooms::members::devices::Urgency;
use crate::rooms::members::{bans, device_checks, devices, held_links, leaving, owners, roles};
use crate::rooms::moving::membership::commits::Commit;
use crate::rooms::moving::membership::old_news::OldNews;
use crate::rooms::moving::{leavers, membership, moved_members, rights};
use crate::rooms::newcomer_history;
use crate::rooms::profiles::{introduction, profile};
use crate::rooms::repair::lost_messages;
use crate::rooms::teams::{group_mentions, team_offers, team_rule};
use crate::rooms::{closed, room_events};
use crate::vault::account::records;
use crate::vault::delivery::{sent_counts, slot_state};
use crate::vault::messages::order::EventTime;
use crate::vault::people::{contacts, requests, wanted_chains};
use crate::vault::rooms::members::MemberRow;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{
    awaited_members, changes, contexts, decided_rights, foreign_devices, invite_links, key_package_claims,
    members, memberships, movers, room,
};

/// First delay after a commit that lost to another one, milliseconds. It doubles with each loss.
const FIRST_RETRY_MS: u64 = 200;
/// Maximum number of doublings.
const MAX_DOUBLINGS: u64 = 5;
/// Number of consecutive losses after which the hub gives this device the next turn, so that it
/// must not wait.
const LOSSES_BEFORE_PRIORITY: u64 = 3;

/// Stores the members and the context of a room, and requests unknown or outdated account chains.
pub(crate) fn record(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    record_after(tx, room, None)
}

/// Does the same as [`record`]. After a commit in a large room, only the accounts that it has changed are compared.
fn record_after(tx: &mut ClientTx<'_>, room: &RoomId, change: Option<&Change>) -> Result<(), ClientError> {
    // New roles can concern any member, and rooms that an early version has joined have no devices stored.
    let is_stored = members::has_devices(tx.vault.db()?, room)?;
    let change = change.filter(|change| is_stored && change.context.is_none());
    // The commit by which this device rejoins says nothing about the epochs that it has skipped.
    let change = change.filter(|change| matches!(change.committer, Committer::Member(_)));
    let (state, _) = tx.vault.room(room)?;
    let (epoch, context, leaves) = (state.epoch(), state.context().clone(), state.leaves());
    let change = change.filter(|_| leaves.len() > LARGE_ROOM_LEAVES);
    let changed: Option<BTreeSet<AccountId>> = change.map(|change| {
        let leaves = change.adds.iter().chain(&change.removes).chain(&change.updated);
        leaves.map(|leaf| leaf.account).chain([committer(change)]).collect()
    });
    let devices: Vec<DeviceId> = leaves.iter().map(|leaf| leaf.member.device).collect();
    let mut rows: BTreeMap<AccountId, MemberRow> = BTreeMap::new();
    let mut newest: BTreeMap<AccountId, (ChainSeq, Domain)> = BTreeMap::new();
    for leaf in leaves {
        let account = leaf.member.account;
        if changed.as_ref().is_some_and(|changed| !changed.contains(&account)) {
            continue;
        }
        let home = leaf.member.home.clone();
        let row = rows.entry(account).or_insert_with(|| MemberRow {
            account,
            role: context.role(&account),
            home: home.clone(),
            devices: 0,
        });
        row.devices += 1;
        let seq = newest.entry(account).or_insert((leaf.claim.seq, home));
        seq.0 = seq.0.max(leaf.claim.seq);
    }
    let db = tx.vault.db()?;
    if let (Some(change), Some(changed)) = (change, &changed) {
        for account in changed {
            match rows.get(account) {
                Some(row) => members::put(db, room, row)?,
                None => members::remove(db, room, account)?,
            }
        }
        let gone = change.removes.iter().map(|gone| gone.device).filter(|gone| !devices.contains(gone));
        members::change_devices(db, room, epoch, change.adds.iter().map(|added| added.device), gone)?;
    } else {
        members::replace(db, room, &rows.into_values().collect::<Vec<_>>())?;
        members::set_devices(db, room, epoch, &devices)?;
    }
    contexts::put(db, room, epoch, &context)?;
    if change.is_none_or(|change| !change.adds.is_empty()) && room::current_id(db, room)? == *room {
        sent_counts::add_audience(tx.vault.db()?, room)?;
    }
    foreign_devices::retain_present(tx.vault.db()?, room, &devices)?;
    slots::keep_key(tx, room)?;
    slot_state::want(tx.vault.db()?, room, SlotKind::LastSeen)?;
    let own = tx.owner.account.now();
    for (account, (seq, home)) in newest {
        let known =
            if account == own.id() { Some(own.seq()) } else { contacts::seq(tx.vault.db()?, &account)? };
        if known.is_none_or(|known| known < seq) {
            wanted_chains::want(tx.vault.db()?, &account, &home)?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Handles the effects of a merged commit.
pub(crate) fn handle(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    before: RoomSnapshot,
    change: &Change,
    is_own: bool,
    time: EventTime,
) -> Result<(), ClientError> {
    let by = committer(change);
    let (state, _) = tx.vault.room(&room.room)?;
    if state.own_leaf().is_none() {
        return close_removed(tx, room, by, change, time);
    }
    let after = RoomSnapshot::of(state, false);
    // Those who arrive in a successor are no news.
    let mut known = before.clone();
    let awaited = awaited_members::all(tx.vault.db()?, &room.chat)?;
    known.accounts.extend(awaited.into_iter().filter(|account| after.accounts.contains(account)));
    if before.context.role(&by) > after.context.role(&by) {
        // Nor is an acting owner who steps down.
        known.context = owners::as_decided(tx.vault.db()?, &room.room, known.context)?;
    }
    let old_news = OldNews::of(tx, room, (&known.accounts, &after.accounts), time)?;
    let is_forged = is_by_foreign_device(tx, &room.room, change)?;
    follow_members(tx, room, &before, &after, change, time)?;
    if !room.is_current() {
        return Ok(());
    }
    for member in &change.adds {
        device_checks::check_entered(tx, &room.room, member)?;
        if !is_own && !before.accounts.contains(&member.account) {
            device_checks::refresh_newcomer(tx, member)?;
        }
    }
    let is_back = matches!(change.committer, Committer::External(_));
    if is_back && room.kind != RoomKind::Own {
        let told = RoomEvent::Returned { account: by, here: is_own };
        room_events::put(tx, &room.room, Some(by), &told, time)?;
    }
    if matches!(room.kind, RoomKind::Group | RoomKind::Announcement) {
        // Changes that this device missed, that a foreign device made, or that are only repeated are not the committer's.
        let is_repeated = known.accounts == after.accounts
            && rights::commits::is_for_others(tx, room, &by, (&before.context, &after.context))?;
        let by = (!is_back && !is_forged && !is_repeated).then_some(by);
        let mut shown = RoomSnapshot { accounts: old_news.show(tx, room, &known.accounts)?, ..known.clone() };
        // The role of a member can change before they arrive.
        let (mut now, awaited) = (after.clone(), awaited_members::all(tx.vault.db()?, &room.chat)?);
        for account in awaited.into_iter().filter(|account| !known.accounts.contains(account)) {
            shown.accounts.insert(account);
            now.accounts.insert(account);
        }
        for told in room_news(by, &shown, &now, &left(change)) {
            let by = match &told {
                // A member leaves by their own action. The committer only carries it out.
                RoomEvent::Left { accounts } => accounts.first().copied(),
                _ => by,
            };
            room_events::put(tx, &room.room, by, &told, time)?;
        }
    }
    membership::newcomers::note(tx, room, &after.accounts - &known.accounts)?;
    if !change.adds.is_empty() {
        introduction::after_addition(tx, room)?;
    }
    for gone in before.accounts.difference(&after.accounts) {
        members::remove_leaving(tx.vault.db()?, &room.room, gone)?;
    }
    let brings_member = change.adds.iter().any(|added| {
        known.accounts.contains(&added.account) && (!change.removes.is_empty() || added.account != by)
    });
    if brings_member
        && room.chat != room.room
        && after.context.role(&tx.owner.account.id()) > after.context.role(&by).min(Role::Admin)
        && by != tx.owner.account.id()
    {
        // The member may not have followed yet, and may know too little to trust the committer, even one who is an owner by now.
        leaf_renewal::schedule(tx, &room.room, after.context.admins.len())?;
        tx.work = true;
    }
    if is_own {
        leaf_renewal::after_own_commit(tx, &room.room)?;
        finish_own_changes(tx, room, &before, &after, change)?;
        newcomer_history::pack::after_adding(tx, room, &(&after.accounts - &known.accounts))?;
    } else if before.had_own {
        retry_own_changes(tx, &room.room)?;
    }
    leaf_renewal::after_commit(tx, &room.room, change)?;
    growth::after_commit(tx, &room.room, change)?;
    let may_add = |account: &AccountId| after.context.role(account) >= after.context.policy.add;
    if !may_add(&by)
        && may_add(&tx.owner.account.id())
        && change.adds.iter().any(|added| may_add(&added.account))
    {
        // The new device of an admin does not take the rule from the member who has added it.
        team_offers::offer_to(tx, room, &change.adds)?;
    }
    if after.context.role(&by) < after.context.policy.write.min(after.context.policy.add)
        && after.context.role(&tx.owner.account.id())
            >= after.context.policy.write.max(after.context.policy.add)
        && !after.accounts.is_subset(&before.accounts)
    {
        // Relays pass on only short messages of the reader who has added a newcomer.
        profile::offer(tx, &room.chat)?;
        team_offers::offer_to(tx, room, &change.adds)?;
    }
    if room.state == RoomState::Left {
        return leaving::renew_leave_claim(tx, room);
    }
    roles::end_absent(tx, &room.room)
}

/// Stores the new members, and what follows for those who come back or go.
fn follow_members(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    before: &RoomSnapshot,
    after: &RoomSnapshot,
    change: &Change,
    time: EventTime,
) -> Result<(), ClientError> {
    membership::commits::admit_earlier_members(tx, room, &change.adds)?;
    let audience =
        if change.adds.is_empty() { Vec::new() } else { sent_counts::audience(tx.vault.db()?, &room.room)? };
    let awaited = awaited_members::all(tx.vault.db()?, &room.chat)?;
    let is_back = |added: &Member| {
        audience.contains(&added.device)
            || room.peer == Some(added.account) && !before.accounts.contains(&added.account)
            || awaited.contains(&added.account)
            || change.removes.iter().any(|gone| gone.account == added.account && gone.home != added.home)
    };
    if room.is_current() && change.adds.iter().any(is_back) {
        // The member has moved, or comes from another room of the conversation, possibly with a new device.
        lost_messages::compare(tx, &room.room)?;
    }
    // A device that rejoins may have missed any number of commits.
    let is_rejoin =
        matches!(&change.committer, Committer::External(by) if by.device == tx.owner.device.device_id());
    record_after(tx, &room.room, (!is_rejoin).then_some(change))?;
    for added in &change.adds {
        movers::remove(tx.vault.db()?, &room.room, &added.account)?;
    }
    if !room.is_group() {
        return Ok(());
    }
    leavers::after_commit(tx, room, change, &before.context)?;
    // Invitations to successors are judged by the roles and rules.
    tx.work |= before.context != after.context && !requests::to_successors(tx.vault.db()?)?.is_empty();
    if invite_links::has_any(tx.vault.db()?)? {
        held_links::after_commit(tx, room, &after.context)?;
        // An admin or one of their devices may have come or gone.
        tx.work = true;
    }
    let member = match &change.committer {
        // Nobody removes revoked or foreign devices from a former room.
        Committer::Member(by) if room.is_current() || devices::is_active(tx, &by.account, &by.device)? => {
            Some(by)
        }
        _ => None,
    };
    let came: Vec<AccountId> = after.accounts.difference(&before.accounts).copied().collect();
    let gone: Vec<AccountId> = before.accounts.difference(&after.accounts).copied().collect();
    let time = match time {
        EventTime::At { time, .. } | EventTime::Decided(Some(time)) => {
            time.min(tx.time().after(memberships::MAX_HUB_AHEAD_MS))
        }
        EventTime::Decided(None) => tx.time(),
    };
    if let Some(by) = member {
        rights::commits::take(tx, room, (by, time), (&before.context, &after.context), &change.rights)?;
    }
    owners::after_commit(tx, room, &after.context)?;
    match &change.committer {
        Committer::Member(by) if member.is_some() => {
            let commit = Commit { by: by.account, change, time };
            membership::commits::take(tx, room, &commit, &came, &gone)?;
            rights::repeat::enforce(tx, room)?;
            membership::statements::recall(tx, room, &by.account)
        }
        Committer::External(by) if room.is_current() && by.device == tx.owner.device.device_id() => {
            let gone: Vec<_> = gone.iter().map(|account| (*account, before.context.role(account))).collect();
            let new = membership::commits::conclude(tx, room, &came, &gone)?;
            team_rule::came(tx, room, &new)?;
            membership::apply::entered(tx, &room.chat, time)?;
            membership::apply::enforce(tx, room)
        }
        _ => Ok(()),
    }
}

/// Shows how the members, roles and rules of a successor differ from those of the room that it replaces, in which some members were
/// still `awaited`.
pub(crate) fn report_differences(
    tx: &mut ClientTx<'_>,
    from: &RoomRow,
    to: &RoomRow,
    (founder, author): (AccountId, Option<AccountId>),
    awaited: &[AccountId],
) -> Result<(), ClientError> {
    let mut snapshots = Vec::new();
    for room in [from, to] {
        let Some(context) = contexts::newest(tx.vault.db()?, &room.room)? else { return Ok(()) };
        let members = members::select(tx.vault.db()?, &room.room, Some(&to.chat))?;
        snapshots.push(RoomSnapshot {
            context,
            accounts: members
                .iter()
                .map(|member| member.row.account)
                .chain(awaited.iter().copied())
                .collect(),
            had_own: false,
        });
    }
    for known in memberships::all(tx.vault.db()?, &to.chat)? {
        // The removal has a line of its own, because somebody other than the founder may have made it.
        let account = &known.membership.account;
        if known.is_back && !snapshots[1].accounts.contains(account) {
            snapshots[0].accounts.remove(account);
            if known.lacks_line {
                memberships::set_lacks_line(tx.vault.db()?, &to.chat, account, false)?;
                membership::apply::show(tx, to, &known.membership, None)?;
            }
        } else if known.is_out()
            && snapshots[1].accounts.contains(account)
            && snapshots[0].accounts.insert(*account)
        {
            // The founder may only have missed the removal.
            room_events::put_notice(tx, &to.room, ChatNotice::Arrived { account: *account, others: 0 })?;
        }
    }
    // A founder who is an owner only until the owners have arrived is no news.
    let is_acting =
        snapshots[1].context.owners.len() > 1 && snapshots[1].context.role(&founder) == Role::Owner;
    let decided = owners::as_decided(tx.vault.db()?, &from.room, snapshots[0].context.clone())?;
    let is_news = |told: &RoomEvent| match told {
        // Nor is it news that the previous founder no longer acts as an owner.
        RoomEvent::Role { account, role, .. }
            if decided.role(account) == *role && snapshots[0].accounts.contains(account) =>
        {
            false
        }
        RoomEvent::Role { account, .. } => !is_acting || *account != founder,
        // The founder has missed the ban, and its author repeats it.
        RoomEvent::Unbanned { .. } => false,
        _ => true,
    };
    let known = memberships::all(tx.vault.db()?, &to.chat)?.into_iter().map(|row| row.membership);
    let left =
        known.filter(|known| known.state == MembershipState::Left).map(|known| known.account).collect();
    // What the founder has missed differs too, although nobody has undone it.
    let missed = decided_rights::missed(tx.vault.db()?, &to.chat)?;
    // A plain member only carries over what others have decided.
    let may_decide = !is_acting || decided.role(&founder) > Role::Member;
    let author =
        author.filter(|author| may_decide && missed.is_empty() && snapshots[0].accounts.contains(author));
    for told in room_news(author, &snapshots[0], &snapshots[1], &left).into_iter().filter(is_news) {
        room_events::put(tx, &to.room, author, &told, EventTime::Decided(None))?;
    }
    Ok(())
}

/// Returns the accounts whose leaves a commit removes by their own claims.
fn left(change: &Change) -> BTreeSet<AccountId> {
    change.removes.iter().filter(|gone| change.left.contains(&gone.leaf)).map(|gone| gone.account).collect()
}

/// Checks whether a commit is by a device that does not belong to the account that it names.
fn is_by_foreign_device(tx: &mut ClientTx<'_>, room: &RoomId, change: &Change) -> Result<bool, ClientError> {
    let (Committer::Member(by) | Committer::External(by)) = &change.committer;
    Ok(foreign_devices::of_account(tx.vault.db()?, room, &by.account)?.contains(&by.device))
}

/// Closes the room after this device was removed from it.
fn close_removed(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    by: AccountId,
    change: &Change,
    time: EventTime,
) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    let is_replaced =
        |added: &&Member| added.home != tx.owner.alias.domain || added.device == tx.owner.device.device_id();
    if let Some(added) = change.adds.iter().filter(|added| added.account == own).find(is_replaced) {
        // This device has asked for a new leaf, or another one has moved the account. Then this one is added when it has followed.
        wanted_chains::want(tx.vault.db()?, &own, &added.home)?;
        room.state = RoomState::Broken;
        tx.work = true;
        return Ok(room::set_awaited(tx.vault.db()?, &room.room, tx.now)?);
    }
    let went = change.removes.iter().find(|gone| gone.account == own);
    let left = room.state == RoomState::Left || went.is_some_and(|gone| change.left.contains(&gone.leaf));
    if left {
        return closed::close(tx, room, RoomState::Left, leaving::LEFT);
    }
    membership::left_behind::take_own_removal(tx, room, by, time)
}

/// Marks the changes of a decided own commit as done.
fn finish_own_changes(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    before: &RoomSnapshot,
    after: &RoomSnapshot,
    change: &Change,
) -> Result<(), ClientError> {
    let mut reconciled = Vec::new();
    let mut has_carried = false;
    for mut row in changes::in_state(tx.vault.db()?, &room.room, ChangeState::Deciding)? {
        let left_out = match (&row.change, &row.account) {
            (RoomChange::Add { .. }, Some(account)) => devices::describe_missing(tx, room, account)?,
            _ => None,
        };
        changes::set_state(tx.vault.db()?, row.id, ChangeState::Done, left_out.as_deref())?;
        has_carried |= row.carried;
        team_rule::after_own_change(tx, &row)?;
        team_offers::after_own_change(tx, &row)?;
        reconciled.extend(row.account.filter(|_| matches!(row.change, RoomChange::Devices { .. })));
        (row.state, row.reason) = (ChangeState::Done, left_out);
        if room.kind != RoomKind::Own {
            tx.emit(Event::Change(row.shown()));
        }
    }
    changes::prune(tx.vault.db()?, &room.room, tx.now)?;
    for account in after.accounts.difference(&before.accounts).chain(&reconciled) {
        key_package_claims::remove(tx.vault.db()?, Some(&room.room), account)?;
    }
    for account in &reconciled {
        // If the account's new device does not remove a revoked one, an admin does.
        devices::reconcile(tx, &room.room, account, Urgency::Later)?;
    }
    let awaits = !change.adds.is_empty() && !membership::statements::absent(tx.vault.db()?, room)?.is_empty();
    if awaits || has_carried && room.chat != room.room {
        membership::statements::announce(tx, room)?;
    }
    let mut banned = after.context.banned.clone().map_or_else(Vec::new, List::into_vec);
    banned.retain(|account| {
        !change.adds.is_empty() || !before.context.is_banned(account) && !before.accounts.contains(account)
    });
    bans::tell_homes(tx, room, banned)?;
    if !change.adds.is_empty() {
        profile::offer(tx, &room.chat)?;
        moved_members::offer_rule(tx, room)?;
        newcomer_history::rule::offer(tx, room)?;
        group_mentions::offer_rule(tx, room)?;
        team_offers::offer_to(tx, room, &change.adds)?;
        facts::offer(tx, room)?;
        if room.kind == RoomKind::Own {
            records::mark_all_unsynced(tx.vault.db()?)?;
        }
    }
    tx.work = true;
    Ok(())
}

/// Requeues the changes of an own commit after the hub decided another one.
fn retry_own_changes(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let deciding = changes::in_state(tx.vault.db()?, room, ChangeState::Deciding)?;
    let losses = deciding.iter().map(|change| change.attempts).max().unwrap_or(0);
    let due = tx.now.after(retry_delay(losses, rand::random()));
    changes::requeue(tx.vault.db()?, room, due, false)?;
    members::delay_leaving(tx.vault.db()?, room, due)?;
    leaf_renewal::after_loss(tx, room)?;
    tx.work = true;
    Ok(())
}

/// Returns a random delay, so that clients that lost together do not collide again. `losses`
/// excludes the current loss.
fn retry_delay(losses: u64, chance: u16) -> u64 {
    if (losses + 1).is_multiple_of(LOSSES_BEFORE_PRIORITY) {
        return 1;
    }
    let most = FIRST_RETRY_MS << losses.min(MAX_DOUBLINGS);
    1 + most * u64::from(chance) / u64::from(u16::MAX)
}

fn committer(change: &Change) -> AccountId {
    match &change.committer {
        Committer::Member(member) | Committer::External(member) => member.account,
    }
}
