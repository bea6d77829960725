//! Judges invitations to the successor of a known group (spec/moving.md).

use std::collections::{BTreeMap, BTreeSet};

use posthouse_crypto::room::{Observer, Outline};
use posthouse_spec::account::{Continues, KeyClaim};
use posthouse_spec::cbor::List;
use posthouse_spec::client::delivery::{Delivery, WelcomeDelivery};
use posthouse_spec::content::Unread;
use posthouse_spec::policy::{Committer, Member};
use posthouse_spec::room::{Decided, Role, RoomContext, Suite};
use posthouse_spec::{AccountId, Domain, RoomId};
use rusqlite::Connection;

use super::membership::recovered;
use super::succession_rules::GroupState;
use super::{leavers, lineage, returns, succession_rules};
use crate::error::{ClientError, VaultError};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{devices, owners, welcome};
use crate::rooms::teams::team_rule;
use crate::vault::account::own_move;
use crate::vault::messages::{deferred, order};
use crate::vault::people::requests;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{memberships, room, roster_checks, successors};

/// Maximum number of a successor's waiting items that are searched for commits.
const MAX_ITEMS: u32 = 1_000;

/// What to do with an invitation that claims to continue a group.
pub(crate) enum Verdict {
    /// Join it as a successor.
    Follow(Succession),
    /// Ask the user. It would be followed if these members turn out to be absent.
    Ask(Succession, BTreeMap<AccountId, Domain>),
    /// It is to a group that the account is, or may be, out of. The user is asked as for any other, and it continues the same chat.
    Return(Succession),
    /// It would not be followed without a question, and has lost against the current room.
    Lost,
    /// Only these accounts have entered its room, and none of them as a member of the group. It is kept, because this device may yet learn
    /// that they were added again.
    Outsiders(BTreeSet<AccountId>),
    /// The inviter has moved while this relay had suspended them. The user is asked only if that relay does not answer.
    ByLeaver(Succession, Domain),
    /// It cannot be judged yet, and the user is not asked.
    Later,
    /// It is an invitation like any other.
    Unrelated,
}

/// Judges a verified invitation by this device's newest state of the group. `absent` are members whom nobody can invite.
pub(crate) fn judge(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    absent: &BTreeSet<AccountId>,
) -> Result<Verdict, ClientError> {
    let Some(welcome) = requests::welcome(tx.vault.db()?, &request.room)? else {
        return Ok(Verdict::Unrelated);
    };
    let (Ok(room), Ok(KeyClaim { device, suite, continues: Some(continues), .. })) =
        (Observer::from_group_info(&welcome.group_info), welcome.claim.peek())
    else {
        return Ok(Verdict::Unrelated);
    };
    let Some(welcome::Previous { room: previous, is_vouched }) =
        welcome::previous_room(tx.vault.db()?, &continues)?
    else {
        return later_if_invited(tx, &continues.previous);
    };
    let Some(mut current) = room::current(tx.vault.db()?, &previous)? else {
        return later_if_invited(tx, &previous);
    };
    let founder = request.account;
    // A relay could put a member's claim and leaf into a room of its own.
    let inviter =
        room.signer(&welcome.group_info).filter(|by| by.account == founder && by.device == device).cloned();
    // The user is told the suite that the claim names.
    let is_as_claimed = room.context().kind == current.kind && u64::from(suite) == room.suite().code();
    let Some(inviter) = inviter.filter(|_| current.is_group() && is_as_claimed) else {
        return Ok(Verdict::Unrelated);
    };
    let mut succession = claimed_succession(room.context(), continues, previous, founder);
    if welcome::has_entered(&room, &tx.owner.account.now()) {
        recall_members(tx, &mut current)?;
    }
    if current.is_over() {
        return judge_as_former_member(tx, request, &current, succession);
    }
    let is_own = founder == tx.owner.account.id();
    if !is_own
        && memberships::is_out(tx.vault.db()?, &current.chat, &founder)?
        && let Some(entered) = only_outsiders(tx, &current, &welcome)?
    {
        return Ok(Verdict::Outsiders(entered.into_iter().chain([founder]).collect()));
    }
    if roster_checks::find_suspect(tx.vault.db()?, &current.room)?
        .is_some_and(|suspect| suspect.kept.is_none())
    {
        return Ok(Verdict::Later);
    }
    // A device that was revoked since may have been a thief's.
    let is_active = devices::is_active(tx, &founder, &device)?;
    if let Some(known) =
        successors::find(tx.vault.db()?, &request.room)?.filter(|known| known.hub == succession.hub)
    {
        let is_member = is_own
            || known.founder == founder
            || current.state == RoomState::Broken
            || memberships::belongs(tx.vault.db()?, &current, &founder)?;
        // The record names no suite, and the hub could have given the room's id to a weaker one.
        let has_backed_suite = is_own || !succession_rules::weakens(current.suite, room.suite()) || {
            let role = role_of(tx, &current, &previous, &inviter)?.filter(|_| is_vouched);
            doubts(tx, &current, &previous, (room, role), absent)?.is_none()
        };
        let is_trusted = is_active && is_member && has_backed_suite
            || requests::is_consented(tx.vault.db()?, &request.room)?;
        return Ok(if is_trusted {
            Verdict::Follow(known)
        } else if successors::would_lose(tx.vault.db()?, &current.room, request.room, &known)? {
            Verdict::Lost
        } else {
            Verdict::Ask(known, BTreeMap::new())
        });
    }
    let role = role_of(tx, &current, &previous, &inviter)?;
    succession.role = role.unwrap_or(Role::Member);
    if succession.role < Role::Owner
        && let Some((founder, role)) = acting_owner(tx, &previous, &room)?
    {
        succession = Succession { founder, role, is_acting: true, ..succession };
    }
    if is_own && is_active && is_vouched {
        return Ok(Verdict::Follow(succession));
    }
    let suspended_at = leavers::suspension_of(tx, &current, &previous, &inviter)?;
    Ok(match doubts(tx, &current, &previous, (room, role.filter(|_| is_vouched)), absent)? {
        None => Verdict::Follow(succession),
        Some(_) if successors::would_lose(tx.vault.db()?, &current.room, request.room, &succession)? => {
            returns::unconfirmed(tx, &current)?.map_or(Verdict::Lost, |_| Verdict::Return(succession))
        }
        Some(members) => match suspended_at {
            Some(relay) => Verdict::ByLeaver(succession, relay),
            None => Verdict::Ask(succession, members),
        },
    })
}

/// Returns where an invitation places its room in the group. The inviter counts as the founder, and as a plain member.
pub(crate) fn claimed_succession(
    context: &RoomContext,
    continues: Continues,
    previous: RoomId,
    inviter: AccountId,
) -> Succession {
    let mut skipped = continues.ancestors.map_or_else(Vec::new, List::into_vec);
    let is_rival = (!skipped.is_empty() || continues.hearsay.is_some()) && !skipped.contains(&previous);
    skipped.truncate(skipped.iter().position(|room| *room == previous).unwrap_or(0));
    Succession {
        previous,
        hub: context.ordering.leader.domain.clone(),
        founder: inviter,
        role: Role::Member,
        abandoned: false,
        suspended_at: None,
        is_settled: false,
        is_set_aside: false,
        skipped,
        based_on: None,
        is_acting: false,
        keeps_chat: false,
        is_rival,
    }
}

fn judge_as_former_member(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    current: &RoomRow,
    succession: Succession,
) -> Result<Verdict, ClientError> {
    if precedes_removal(tx, request, current)? {
        return Ok(Verdict::Lost);
    }
    let was_member = team_rule::homes(tx.vault.db()?, current)?.contains_key(&request.account);
    Ok(if was_member { Verdict::Return(succession) } else { Verdict::Unrelated })
}

/// Checks whether an invitation is to an earlier room of a group that the account is out of since. A device that has missed two moves may
/// enter the second successor first, and find its removal there.
pub(crate) fn precedes_removal(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    current: &RoomRow,
) -> Result<bool, ClientError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    if !current.is_over() || !successors::ancestors(db, &current.room)?.contains(&request.room) {
        return Ok(false);
    }
    // The earlier time counts: the invitation may have been delayed on its way to this account's relay, or the hub's clock may be fast.
    let decision =
        requests::welcome(db, &request.room)?.and_then(|welcome| welcome.decided.decision.peek().ok());
    let invited = order::believed(decision.and_then(|decision| decision.time), request.received);
    Ok(invited.min(request.received) < memberships::of(db, &current.chat, &own)?.membership.time)
}

/// Lets a recovered device judge by the members in its backup. That is safe only if the account has entered the successor before, because
/// the inviter may have been removed since the backup.
fn recall_members(tx: &mut ClientTx<'_>, current: &mut RoomRow) -> Result<(), ClientError> {
    recovered::reopen(tx, current)?;
    if current.state == RoomState::Broken {
        own_move::restore_rosters(tx.vault.db()?, Some(&current.room))?;
    }
    Ok(())
}

/// Takes the requests for successors again that came while the account was out of a group, if a member would follow them without a
/// question. The user has agreed to be in the group by now, and would hear nothing in the room that it has left.
pub(crate) fn reconsider(tx: &mut ClientTx<'_>, joined: &RoomRow) -> Result<(), ClientError> {
    if !joined.is_group() || !joined.is_current() {
        return Ok(());
    }
    for request in requests::open(tx.vault.db()?)? {
        let db = tx.vault.db()?;
        if request.answer == Answer::Asking
            && request.kind == joined.kind
            && let Some(welcome) = requests::welcome(db, &request.room)?
            && let Ok(KeyClaim { continues: Some(continues), .. }) = welcome.claim.peek()
            && continues.room == request.room
            && room::by_id(db, &request.room)?.is_none()
            && welcome::previous_room(db, &continues)?
                .is_some_and(|previous| previous.is_vouched && previous.room == joined.room)
            && let Ok(next) = Observer::from_group_info(&welcome.group_info)
            && let Some(inviter) = next.signer(&welcome.group_info).cloned()
            && let role = role_of(tx, joined, &joined.room, &inviter)?
            && doubts(tx, joined, &joined.room, (next, role), &BTreeSet::new())?.is_none()
        {
            requests::set_continues(tx.vault.db()?, &request.room, Some(&joined.room), Answer::Accepted)?;
        }
    }
    Ok(())
}

/// Returns who has entered the room of an invitation, before it or since, unless one of them was there as a member of the group.
fn only_outsiders(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    welcome: &WelcomeDelivery,
) -> Result<Option<Vec<AccountId>>, ClientError> {
    let Ok(mut room) = Observer::from_group_info(&welcome.group_info) else { return Ok(Some(Vec::new())) };
    let time_of = |decided: &Decided| decided.decision.peek().ok().and_then(|decision| decision.time);
    let leaves = room.members().into_iter().map(|leaf| leaf.member);
    let mut last_seen: BTreeMap<_, _> =
        leaves.map(|leaf| (leaf.account, time_of(&welcome.decided))).collect();
    for held in deferred::next(tx.vault.db()?, &welcome.room, 0, MAX_ITEMS)? {
        if let Delivery::Decided(delivery) = held.item
            && let Ok(commit) = room.judge(&delivery.decided.commit)
        {
            if let Committer::Member(by) = &commit.change.committer {
                last_seen.insert(by.account, time_of(&delivery.decided));
            }
            if room.apply(commit).is_err() {
                break;
            }
        }
    }
    let leaves = room.members().into_iter().map(|leaf| leaf.member);
    let entered: Vec<_> = leaves.filter(|leaf| room.has_acted(leaf.leaf)).map(|leaf| leaf.account).collect();
    for account in &entered {
        let added = memberships::of(tx.vault.db()?, &current.chat, account)?.membership.time;
        if memberships::belongs(tx.vault.db()?, current, account)?
            && last_seen.get(account).copied().flatten().is_none_or(|seen| added <= seen)
        {
            return Ok(None);
        }
    }
    Ok(Some(entered))
}

/// Checks whether commits that followed an invitation are lost, for example because they have expired. They may have shown that the
/// members have entered its room.
pub(crate) fn lacks_commits(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<bool, ClientError> {
    let Some(mut reached) = invited_room(tx, request)?.map(|room| room.epoch) else {
        return Ok(false);
    };
    for held in deferred::next(tx.vault.db()?, &request.room, 0, MAX_ITEMS)? {
        if let Delivery::Decided(delivery) = held.item
            && let Ok(decision) = delivery.decided.decision.peek()
        {
            if decision.epoch > reached {
                return Ok(true);
            }
            reached = reached.max(decision.epoch.next());
        }
    }
    Ok(false)
}

/// Returns the founder of a successor and their former role, if they are an owner only because a room needs one.
fn acting_owner(
    tx: &mut ClientTx<'_>,
    previous: &RoomId,
    room: &Observer,
) -> Result<Option<(AccountId, Role)>, ClientError> {
    let (Some(founder), Some(before)) = (
        room.leaves().first().map(|leaf| leaf.member.account),
        owners::decided_context(tx.vault.db()?, previous)?,
    ) else {
        return Ok(None);
    };
    let is_acting = room.context().role(&founder) == Role::Owner
        && room.context().owners.len() > 1
        && before.role(&founder) < Role::Owner;
    Ok(is_acting.then(|| (founder, before.role(&founder))))
}

/// Goes through the commits of a successor that have arrived. Returns `None` if it is followed at one of them, and otherwise the members
/// whose absence would change that.
fn doubts(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    (mut room, mut backer): (Observer, Option<Role>),
    absent: &BTreeSet<AccountId>,
) -> Result<Option<BTreeMap<AccountId, Domain>>, ClientError> {
    let (Some(ours), Some(context)) =
        (lineage::group_state(tx, current)?, owners::decided_context(tx.vault.db()?, &current.room)?)
    else {
        return Ok(Some(BTreeMap::new()));
    };
    let ours = GroupState { context, ..ours };
    let (mut absent, mut homes) = (absent.clone(), team_rule::homes(tx.vault.db()?, current)?);
    for member in &ours.members {
        if owners::is_gone(tx.vault.db()?, current, member)? {
            absent.insert(*member);
        }
    }
    let waiting = deferred::next(tx.vault.db()?, &room.room(), 0, MAX_ITEMS)?;
    let mut commits = waiting.into_iter().filter_map(|held| match held.item {
        Delivery::Decided(delivery) => Some(delivery.decided.commit),
        _ => None,
    });
    let is_new_device = lineage::is_new_device(tx, current)?;
    let rooms = [vec![current.room], lineage::left_rooms(tx.vault.db()?, current)?].concat();
    let mut could_follow = false;
    loop {
        let theirs = GroupState {
            suite: room.suite(),
            context: room.context().clone(),
            members: room.leaves().iter().map(|leaf| leaf.member.account).collect(),
        };
        if let Some(backer) = backer
            && (backer > Role::Member
                || !leavers::are_among(
                    tx,
                    current,
                    room.members().into_iter().map(|leaf| leaf.member).collect(),
                )?)
        {
            // A device from a backup has no state by which to judge. It has asked the members for this successor.
            if is_new_device
                && ours.suite == theirs.suite
                && theirs.context.role(&tx.owner.account.id()) == Role::Owner
                || succession_rules::is_followed(&ours, &theirs, backer, &absent)
            {
                return Ok(None);
            }
            could_follow |= succession_rules::is_followed(&ours, &theirs, backer, &ours.members);
        }
        // Commits from before the invitation may wait too, if it replaces one that was lost.
        let next = commits.find_map(|commit| room.judge(&commit).ok());
        let change = next.as_ref().map(|commit| commit.change.clone());
        let Some(change) = change.filter(|_| next.is_some_and(|commit| room.apply(commit).is_ok())) else {
            homes.retain(|account, _| could_follow && !theirs.members.contains(account));
            return Ok(Some(homes));
        };
        // The committer may have been invited to this room as to a new group.
        if let Committer::Member(by) = &change.committer
            && change.former.iter().any(|former| rooms.contains(former))
        {
            backer = backer.max(role_of(tx, current, previous, by)?);
        }
    }
}

/// Returns the role with which a leaf backs a successor, or `None` if its word does not count.
fn role_of(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    leaf: &Member,
) -> Result<Option<Role>, ClientError> {
    if !devices::is_active(tx, &leaf.account, &leaf.device)?
        || !memberships::belongs(tx.vault.db()?, current, &leaf.account)?
        || leavers::has_left(tx, current, previous, leaf)?
    {
        return Ok(None);
    }
    let mut role = Role::Owner;
    for room in [&current.room, previous] {
        role = role.min(
            owners::decided_context(tx.vault.db()?, room)?
                .map_or(Role::Member, |context| context.role(&leaf.account)),
        );
    }
    Ok(Some(role))
}

/// Lets an invitation wait while that to the previous room is open, or may be in the mailbox.
fn later_if_invited(tx: &mut ClientTx<'_>, previous: &RoomId) -> Result<Verdict, ClientError> {
    let waits = !tx.is_live()
        || requests::by_room(tx.vault.db()?, previous)?.is_some_and(|open| open.answer != Answer::Blocked);
    Ok(if waits { Verdict::Later } else { Verdict::Unrelated })
}

/// Stores that the account follows the successor of an invitation. If the inviter has not founded it, the record is only a guess: it must
/// not replace the record of another device of this account that knows the founder.
pub(crate) fn follow(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    succession: &Succession,
) -> Result<(), ClientError> {
    if successors::find(tx.vault.db()?, &request.room)?.as_ref() == Some(succession) {
        return Ok(());
    }
    let first = invited_room(tx, request)?.and_then(|room| room.accounts().next());
    let is_founder = first == Some(request.account) && request.account != tx.owner.account.id();
    Ok(successors::put(tx.vault.db()?, &request.room, succession, is_founder.then_some(tx.now))?)
}

/// Checks whether the room of an invitation has another owner than the inviter, who may then step down.
pub(crate) fn has_other_owner(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<bool, ClientError> {
    let Some(room) = invited_room(tx, request)? else {
        return Ok(false);
    };
    Ok(room
        .accounts()
        .any(|account| account != request.account && room.context.role(&account) == Role::Owner))
}

/// Checks whether this account is an owner in the room of an invitation.
pub(crate) fn is_owner_in(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    Ok(invited_room(tx, request)?.is_some_and(|room| room.context.role(&own) == Role::Owner))
}

/// Checks whether a group would lose its post-quantum encryption by an offer.
pub(crate) fn ends_post_quantum(
    db: &Connection,
    request: &RequestRow,
    group: &RoomId,
) -> Result<bool, VaultError> {
    let claimed = requests::welcome(db, &request.room)?.and_then(|welcome| welcome.claim.peek().ok());
    let offered = claimed.and_then(|claim| Suite::from_code(claim.suite.into()));
    Ok(room::current(db, group)?
        .zip(offered)
        .is_some_and(|(ours, theirs)| succession_rules::weakens(ours.suite, theirs)))
}

/// Returns the inviter and the other accounts in the room of an invitation.
pub(crate) fn invited(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
) -> Result<BTreeSet<AccountId>, ClientError> {
    let room = invited_room(tx, request)?;
    Ok(room.iter().flat_map(Outline::accounts).chain([request.account]).collect())
}

/// Tells the members who have followed a successor that this account has not. They still read the former room.
pub(crate) fn tell_unfollowed(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    successor: RoomId,
) -> Result<(), ClientError> {
    if roster_checks::is_intact(tx.vault.db()?, current)? {
        tx.tell_of_members(&current.room, &Unread { unfollowed: Some(successor), ..Unread::default() })?;
    }
    Ok(())
}

/// Returns what an invitation says about its room. [`judge`] verifies that.
fn invited_room(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<Option<Outline>, ClientError> {
    let welcome = requests::welcome(tx.vault.db()?, &request.room)?;
    Ok(welcome.and_then(|welcome| Outline::read(&welcome.group_info).ok()))
}
