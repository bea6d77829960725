//! The decisions in commits. A commit that adds or removes an account names the decision that it carries out, which may be an old one.

use std::collections::BTreeSet;

use posthouse_crypto::room::commit_data;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::policy::{Change, Member};
use posthouse_spec::room::{Decision, Membership, MembershipState, Role};
use posthouse_spec::{AccountId, Millis};

use super::{apply, arrivals, lapsed, newcomers, rules};
use crate::error::ClientError;
use crate::model::room_change::{RoomChange, Who};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::crowd;
use crate::rooms::members::owners;
use crate::rooms::moving::{lineage, rights};
use crate::rooms::teams::{team_arrivals, team_commits};
use crate::vault::delivery::{receipts, sent_counts};
use crate::vault::rooms::changes::Automatic;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{
    awaited_members, changes, claimed_ancestors, members, memberships, room, successors,
};

/// A commit that follows its decision later than this may only repeat somebody else's decision. Milliseconds.
const PROMPT_MS: u64 = 5_000;

/// A member's commit in a room of a group.
pub(crate) struct Commit<'a> {
    pub(crate) by: AccountId,
    pub(crate) change: &'a Change,
    /// The hub's time.
    pub(crate) time: Millis,
}

/// Learns the decisions of a commit, by which the accounts `came` have entered a room and those in `gone` have lost their last leaf.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    commit: &Commit<'_>,
    came: &[AccountId],
    gone: &[AccountId],
) -> Result<(), ClientError> {
    let (mut new, mut newly_awaited) = (Vec::new(), BTreeSet::new());
    for leaf in came.iter().filter_map(|account| leaf_of(&commit.change.adds, account)).collect::<Vec<_>>() {
        let was_out = memberships::is_out(tx.vault.db()?, &room.chat, &leaf.account)?;
        let is_news = learn(tx, room, commit, &leaf.account, MembershipState::Added)?;
        if room.is_current() {
            new.extend((!arrive(tx, room, &leaf.account)?).then_some(leaf.account));
        } else if is_news {
            if !memberships::belongs(tx.vault.db()?, room, &leaf.account)? {
                newly_awaited.insert(leaf.account);
                show(tx, room, commit, &leaf.account)?;
                // The user may have written to a former member before learning of the removal, and must see that loss.
                if !was_out {
                    receipts::set_joined(tx.vault.db()?, &room.chat, &leaf.account)?;
                }
            }
            apply::expect(tx, room, &leaf.account, &leaf.home)?;
            sent_counts::add_device(tx.vault.db()?, &room.room, &leaf.device)?;
            if lineage::founding(tx, room)?.is_some_and(|next| next.previous == room.room) {
                // They are invited with the others, while this account still acts as an owner.
                changes::hasten_carried(tx.vault.db()?, &leaf.account)?;
            }
        } else if !was_out {
            let stated =
                commit.change.memberships.iter().flatten().find(|stated| stated.account == leaf.account);
            let time = stated.map_or(commit.time, |stated| stated.time.min(commit.time));
            lapsed::remove_newcomer(tx, room, &commit.by, (leaf.account, time))?;
        }
    }
    newcomers::note_left_out(tx, room, newly_awaited)?;
    for leaf in gone.iter().filter_map(|account| leaf_of(&commit.change.removes, account)).collect::<Vec<_>>()
    {
        let has_left = commit.change.left.contains(&leaf.leaf);
        let state = if has_left { MembershipState::Left } else { MembershipState::Removed };
        let was_out = memberships::is_out(tx.vault.db()?, &room.chat, &leaf.account)?;
        let was_awaited = awaited_members::find(tx.vault.db()?, &room.chat, &leaf.account)?.is_some();
        if learn(tx, room, commit, &leaf.account, state)? && !was_out {
            let ended = commit.time.min(tx.time());
            memberships::set_ended(tx.vault.db()?, &room.chat, &leaf.account, ended)?;
            memberships::set_lacks_line(tx.vault.db()?, &room.chat, &leaf.account, !was_awaited)?;
            if was_awaited {
                show(tx, room, commit, &leaf.account)?;
            }
        }
        let known = memberships::of(tx.vault.db()?, &room.chat, &leaf.account)?;
        // The account's chain, which names all its devices, may not have been fetched yet.
        for removed in
            commit.change.removes.iter().filter(|other| known.is_out() && other.account == leaf.account)
        {
            sent_counts::remove_device(tx.vault.db()?, Some(&room.room), &removed.device)?;
        }
        if room.is_current() && known.is_out() {
            memberships::set_lacks_line(tx.vault.db()?, &room.chat, &leaf.account, false)?;
            apply::end_rights(tx, room, &known.membership)?;
        } else if room.is_current() {
            // The committer has missed a later addition.
            apply::expect(tx, room, &leaf.account, &leaf.home)?;
        }
    }
    if let Some(context) = commit.change.context.as_ref().filter(|_| room.is_current()) {
        let completed = rights::repeat::completed(tx, room, context.clone())?;
        for account in awaited_members::all(tx.vault.db()?, &room.chat)? {
            let unban = RoomChange::Unban { member: Who::Account(account) };
            if context.is_banned(&account)
                && completed.is_banned(&account)
                && !changes::is_open(tx.vault.db()?, &room.room, &unban)?
            {
                let known = memberships::of(tx.vault.db()?, &room.chat, &account)?.membership;
                let removal = rules::after(&known, MembershipState::Removed, commit.time);
                apply::learn(tx, room, &removal, Some(&commit.by))?;
            }
        }
    }
    team_commits::take(tx, room, commit.change, gone)?;
    if room.is_current() {
        crowd::after_addition(
            tx,
            (&room.chat, &room.room),
            (came.len(), came.len() - new.len()),
            commit.time,
        )?;
    }
    team_arrivals::came(tx, room, &commit.by, &new)?;
    apply::enforce(tx, room)
}

/// Lets members who arrive late in a successor ask for the messages of a newcomer, who knows them only from a statement. Returns them.
pub(crate) fn admit_earlier_members(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    arriving: &[Member],
) -> Result<BTreeSet<AccountId>, ClientError> {
    let (db, mut earlier) = (tx.vault.db()?, BTreeSet::new());
    if arriving.is_empty() || !room.is_current() || claimed_ancestors::of(db, &room.chat)?.is_empty() {
        return Ok(earlier);
    }
    let joined = room::created(db, &room.chat)?;
    let joined = tx.relay_time(joined);
    for leaf in arriving {
        let known = memberships::of(tx.vault.db()?, &room.chat, &leaf.account)?;
        // The date in the commit is no evidence, because a first addition may have waited for a relay.
        if known.source.is_some()
            && !known.is_out()
            && known.membership.time < joined
            && !memberships::belongs(tx.vault.db()?, room, &leaf.account)?
        {
            sent_counts::add_from_start(tx.vault.db()?, &room.room, &leaf.device)?;
            earlier.insert(leaf.account);
        }
    }
    Ok(earlier)
}

/// Adds the line for a decision in a former room about somebody who is not in the current one.
fn show(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    commit: &Commit<'_>,
    account: &AccountId,
) -> Result<(), ClientError> {
    let decided = memberships::of(tx.vault.db()?, &room.chat, account)?.membership;
    apply::show(tx, room, &decided, (commit.time < decided.time.after(PROMPT_MS)).then_some(commit.by))
}

/// Checks whether an invitation to a successor may only carry out somebody else's decision to add an account.
pub(crate) fn may_repeat_addition(
    welcome: &WelcomeDelivery,
    decision: &Decision,
    account: &AccountId,
) -> bool {
    let stated = commit_data(&welcome.decided.commit).and_then(|data| data.memberships).unwrap_or_default();
    welcome.claim.peek().is_ok_and(|claim| claim.continues.is_some())
        && stated
            .iter()
            .any(|added| added.account == *account && decision.time >= Some(added.time.after(PROMPT_MS)))
}

fn leaf_of<'a>(leaves: &'a [Member], account: &AccountId) -> Option<&'a Member> {
    leaves.iter().find(|leaf| leaf.account == *account)
}

/// Learns the decision behind what a commit does to an account, if it counts. Returns whether it is news.
fn learn(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    commit: &Commit<'_>,
    account: &AccountId,
    effect: MembershipState,
) -> Result<bool, ClientError> {
    let is_founder = room.chat != room.room && lineage::is_founder(tx, room, &commit.by)?;
    let (db, by, adds) = (tx.vault.db()?, &commit.by, effect == MembershipState::Added);
    let known = memberships::of(db, &room.chat, account)?;
    let Some(context) = owners::decided_context(db, &room.current)? else { return Ok(false) };
    let new = |state| rules::after(&known.membership, state, commit.time);
    if effect == MembershipState::Left {
        let mut stated = commit.change.memberships.iter().flatten();
        if let Some(stated) = stated.find(|stated| stated.account == *account && stated.state == effect) {
            let left = rules::believed(stated, &known.membership, commit.time);
            return Ok(room.is_current() && apply::learn(tx, room, &left, Some(account))?);
        }
        // In a former room, the leave claim has said so already.
        let claimed =
            members::leaving(db, &room.room)?.into_iter().find(|leaving| leaving.account == *account);
        let left = rules::after(
            &known.membership,
            effect,
            claimed.map_or(commit.time, |leaving| leaving.time.min(commit.time)),
        );
        return Ok(room.is_current() && apply::learn(tx, room, &left, Some(account))?);
    }
    let committer = memberships::of(db, &room.chat, by)?;
    if committer.is_back && !committer.has_ended_after(commit.time) {
        // A removed person decides nothing, and a stranger whom they bring along goes with them.
        let is_stranger =
            adds && room.is_current() && awaited_members::find(db, &room.chat, account)?.is_none();
        let removal = new(MembershipState::Removed);
        return Ok(is_stranger && apply::learn(tx, room, &removal, None)?);
    }
    let fits =
        |stated: &&Membership| stated.account == *account && (stated.state == MembershipState::Added) == adds;
    let membership = match commit.change.memberships.iter().flatten().find(fits) {
        // An acting owner could otherwise leave a removal behind in a successor that seems complete.
        _ if adds
            && known.is_out()
            && known.source == Some(*by)
            && owners::is_acting_member(db, &room.room, by)? =>
        {
            new(effect)
        }
        Some(stated) => rules::believed(stated, &known.membership, commit.time),
        // A founder of version 0.3.0 may only be bringing them into its successor.
        None if adds
            && is_founder
            && (known.may_return
                || awaited_members::find(db, &room.chat, account)?.is_some()
                || !room.is_current()) =>
        {
            return Ok(false);
        }
        None if room.chat == room.current => new(effect),
        None => Membership { account: *account, state: effect, time: commit.time },
    };
    // In the current room, its policy has checked the right.
    let counts = room.is_current()
        || memberships::belongs(db, room, by)?
            && (rules::may_decide(&context, by, &membership)
                || rules::may_decide(&rights::repeat::completed(tx, room, context)?, by, &membership));
    Ok(counts && apply::learn(tx, room, &membership, Some(by))?)
}

/// Handles an account that has entered the current room. Returns whether it was in the group before.
fn arrive(tx: &mut ClientTx<'_>, room: &RoomRow, account: &AccountId) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    changes::withdraw(db, &room.room, account, Automatic::Invitation)?;
    let is_out = memberships::is_out(db, &room.chat, account)?;
    if is_out {
        memberships::set_may_return(db, &room.chat, Some(account), false)?;
    }
    let was_awaited = awaited_members::remove(db, &room.chat, account)?;
    if was_awaited && successors::has_moved(db, &room.room)? {
        arrivals::expect(tx, &room.room, &[*account])?;
    }
    Ok(was_awaited || is_out)
}

/// Concludes what commits of the current room have decided that this device has missed. The conclusions have no later time than
/// what the device knew, so the real decisions replace them. Returns those of `came` who are new to the group.
pub(crate) fn conclude(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    came: &[AccountId],
    gone: &[(AccountId, Role)],
) -> Result<Vec<AccountId>, ClientError> {
    for (account, role) in gone {
        // Nobody can remove an owner. For all others, a removal is the safe assumption.
        let state = if *role == Role::Owner { MembershipState::Left } else { MembershipState::Removed };
        let membership = apply::concluded(tx, &room.chat, account, state)?;
        apply::learn(tx, room, &membership, None)?;
        apply::end_rights(tx, room, &membership)?;
    }
    let mut new = Vec::new();
    for account in came {
        let known = memberships::of(tx.vault.db()?, &room.chat, account)?;
        if known.is_out() && !known.may_return {
            memberships::forget(tx.vault.db()?, &room.chat, Some(account))?;
        }
        new.extend((!arrive(tx, room, account)?).then_some(*account));
    }
    Ok(new)
}
