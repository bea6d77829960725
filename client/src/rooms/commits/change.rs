//! Changes a room: from a change that the user wants to a commit that the hub has decided.
//!
//! A change stays in the vault until it is done or refused. Each pass prepares the waiting changes,
//! makes one commit of all that fit together, stores it, and sends it until the hub answers. If the
//! hub decides another commit for the epoch, merging that one drops this one. The next pass then
//! makes a new commit from the changes that are still needed.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::Room;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::{MAX_DEPARTURES, MAX_LISTED};
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::{LeaveClaim, Membership, MembershipState, RoomKind};
use posthouse_spec::{AccountId, DeviceId, Domain, RoomId, Signed};

use super::key_packages::CheckedKeyPackage;
use super::own_commit::{CommitOutcome, lacks_ticket};
use super::plan::{Plan, RoomView};
use super::prepare_change::PreparedChanges;
use super::space::OldRelays;
use super::{create, growth, leaf_renewal, own_commit, plan, prepare_change};
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::devices;
use crate::rooms::members::devices::Urgency;
use crate::rooms::moving::moved_members::Replacement;
use crate::rooms::moving::{lineage, membership, rights};
use crate::rooms::repair::desync::Progress;
use crate::rooms::repair::{desync, lost_hub};
use crate::rooms::teams::{team_commits, team_grant, team_rule};
use crate::vault::people::contacts;
use crate::vault::rooms::changes::ChangeRow;
use crate::vault::rooms::members::Leaving;
use crate::vault::rooms::own_commits::OwnCommit;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{
    awaited_members, changes, key_package_claims, leaf_renewals, members, memberships, own_commits, room,
    roster_checks,
};

/// Maximum number of commits for one room in one pass, so that other rooms get their turn.
const MAX_COMMITS: usize = 8;
/// Maximum number of attempts for a change whose commits are refused for another reason than the
/// change itself.
const MAX_ATTEMPTS: u64 = 3;
/// The reason of a change that keeps its place in the order.
const BEHIND: &str = "waiting for an earlier change that affects the same person";

/// Carries out the wanted changes of a room, as far as this is possible now.
///
/// # Errors
/// The vault fails. All other errors are stored as the reason of the affected changes.
pub(crate) async fn advance(context: &Context, id: &RoomId) -> Result<Progress, ClientError> {
    let mut progress = Progress::default();
    let Some(turn) = context.changing.enter(*id) else { return Ok(progress) };
    let Some(room) = room::by_id(context.vault.read().await?.db()?, id)? else { return Ok(progress) };
    match run_pass(context, &room, &mut progress).await {
        Err(error) if error.is_temporary() => {
            let why = waiting_for(&error, context, &room.hub);
            set_waiting_reason(context, id, &why, &mut progress).await?;
            progress.again = true;
        }
        Err(error @ ClientError::Vault(_)) => return Err(error),
        Err(error) => {
            tracing::warn!(room = %id, %error, "cannot change a room");
            set_waiting_reason(context, id, &error.to_string(), &mut progress).await?;
        }
        Ok(()) => {}
    }
    if room.kind == RoomKind::Own {
        // The device room is hidden from the user.
        progress.events.clear();
    }
    if turn.was_contended() {
        drop(turn);
        context.signals.want_work();
    }
    Ok(progress)
}

async fn run_pass(context: &Context, room: &RoomRow, progress: &mut Progress) -> Result<(), ClientError> {
    let id = &room.room;
    if let Err(why) = desync::check_readable(context, id).await? {
        progress.events.extend(desync::report_desynced(context, id, &why).await?);
        return Ok(());
    }
    let unpublished = room::unpublished_group_info(context.vault.read().await?.db()?, id)?;
    if let Some(group_info) = unpublished {
        create::publish(context, id, group_info).await?;
        let mut tx = context.vault.begin().await?;
        room::remove_unpublished(tx.db()?, id)?;
        tx.commit().await?;
    }
    let prepared = prepare_change::resolve(context, room, progress).await?;
    let mut old_relays = OldRelays::default();
    for _ in 0..MAX_COMMITS {
        let waiting = own_commits::of_room(context.vault.read().await?.db()?, id)?;
        let commit = match waiting {
            Some(commit) if commit.again > clock::now() => break,
            Some(commit) => commit,
            None => match propose(context, id, &prepared, &old_relays, progress).await? {
                Some(commit) => commit,
                None => break,
            },
        };
        match own_commit::submit(context, &commit).await? {
            CommitOutcome::Decided(events) => {
                progress.events.extend(events);
                if needs_spent_packages(context, id, &prepared).await? {
                    context.signals.want_work();
                    break;
                }
            }
            CommitOutcome::Superseded(_) => break,
            CommitOutcome::Refused(error) => {
                if waits_for_relay(context, room, &error, &mut old_relays, progress).await? {
                    context.signals.want_work();
                    continue;
                }
                let is_postponed = handle_refusal(context, id, &error, progress).await?;
                if lacks_ticket(&error) || is_postponed {
                    // The next pass claims other key packages.
                    context.signals.want_work();
                    break;
                }
            }
        }
    }
    activate_if_ready(context, id).await
}

/// Drops a commit whose additions the hub has refused because of an older relay. Returns `false` for any other refusal.
async fn waits_for_relay(
    context: &Context,
    room: &RoomRow,
    error: &ClientError,
    old_relays: &mut OldRelays,
    progress: &mut Progress,
) -> Result<bool, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let waits = growth::take_refusal(&mut tx, room, error, old_relays)?;
    if waits {
        own_commit::drop_own(&mut tx.vault, &room.room)?;
    }
    progress.events.extend(tx.commit().await?.0);
    Ok(waits)
}

/// Checks whether a waiting addition would get key packages that a commit has used already. The person's relay would refuse that
/// invitation, so the next pass has to claim others.
async fn needs_spent_packages(
    context: &Context,
    id: &RoomId,
    prepared: &PreparedChanges,
) -> Result<bool, ClientError> {
    let mut reader = context.vault.read().await?;
    for change in changes::in_state(reader.db()?, id, ChangeState::Waiting)? {
        if let (RoomChange::Add { .. }, Some(account)) = (&change.change, &change.account)
            && prepared.packages.contains_key(account)
            && key_package_claims::find(reader.db()?, Some(id), account)?.is_none()
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Names the relay that the room waits for: its hub, or the own relay on the way there.
fn waiting_for(error: &ClientError, context: &Context, hub: &Domain) -> String {
    match error {
        ClientError::Refused { reason: Refusal::RelayUnreachable | Refusal::Busy, .. } => {
            format!("waiting for {hub}")
        }
        ClientError::Unreachable { .. } => format!("waiting for {}", context.owner.alias.domain),
        error => format!("waiting for {hub}: {error}"),
    }
}

/// Stores and reports the reason for which all changes of a room wait.
async fn set_waiting_reason(
    context: &Context,
    id: &RoomId,
    why: &str,
    progress: &mut Progress,
) -> Result<(), ClientError> {
    let mut tx = context.vault.begin().await?;
    for state in [ChangeState::Waiting, ChangeState::Deciding] {
        for mut change in changes::in_state(tx.db()?, id, state)? {
            // A change that waits for another account's relay keeps that reason.
            let said = state == ChangeState::Waiting && change.reason.is_some();
            if !said && change.reason.as_deref() != Some(why) {
                change.reason = Some(why.to_owned());
                progress.events.push(Event::Change(change.shown()));
                changes::set_state(tx.db()?, change.id, state, Some(why))?;
            }
        }
    }
    Ok(tx.commit().await?)
}

/// Makes the next commit, and finishes the changes that need none. Returns `None` if there is
/// nothing to commit.
async fn propose(
    context: &Context,
    id: &RoomId,
    prepared: &PreparedChanges,
    old_relays: &OldRelays,
    progress: &mut Progress,
) -> Result<Option<OwnCommit>, ClientError> {
    let mut may_grant = true;
    loop {
        let mut tx = ClientTx::begin(context).await?;
        let Some(room) = room::by_id(tx.vault.db()?, id)? else { return Ok(None) };
        let granted = if may_grant { team_grant::updated(&mut tx, &room)? } else { None };
        let (wanted, mut decisions) = wanted_changes(&mut tx, &room)?;
        let leaving_members = members::leaving(tx.vault.db()?, id)?;
        let now = tx.now;
        let (revoked, replaced) = outdated_leaves(&mut tx, id, &wanted)?;
        let renewal = leaf_renewals::is_due(tx.vault.db()?, id, now)?;
        let awaited = awaited_members::all(tx.vault.db()?, &room.chat)?.into_iter().collect();
        let is_held = growth::is_held(&mut tx, id)?;
        let awaits_older = growth::continues_small_room(&mut tx, &room)?;
        let (state, _) = tx.vault.room(id)?;
        let renewed =
            state.has_renewed() && state.supports_large_groups() || state.context().kind == RoomKind::Own;
        let leaves = leaves_by_account(state);
        let (own, suite) = (context.owner.account.id(), state.suite());
        let there: BTreeSet<DeviceId> = state
            .leaves()
            .iter()
            .filter(|leaf| {
                replaced
                    .get(&leaf.member.account)
                    .is_none_or(|replaced| !replaced.leaves.contains(&leaf.member.leaf))
            })
            .map(|leaf| leaf.member.device)
            .collect();
        let packages = packages_to_add(&prepared.packages, &there);
        let view = RoomView {
            own,
            suite,
            context: state.context(),
            leaves,
            awaited,
            awaits_older,
            revoked,
            replaced,
            now,
            ready: &prepared.ready,
            is_held,
            old_relays,
            has_path: !renewed || renewal || !leaving_members.is_empty(),
        };
        let mut plan = plan::plan(&view, &wanted, &packages);
        let mut decisions: Vec<_> = plan.taken.iter().filter_map(|change| decisions.remove(change)).collect();
        let due = leaving_members.iter().any(|leaving| leaving.due <= now);
        if plan.contents.leaves.is_empty() && (due || !plan.is_empty()) {
            plan.contents.leaves = leave_claims(state, &view, &plan, &leaving_members);
            decisions.extend(earlier_leaves(&leaving_members, &plan.contents.leaves));
            decisions.truncate(MAX_LISTED);
        }
        plan.contents.memberships = (!decisions.is_empty()).then_some(decisions);
        // Every commit of this device also renews its leaf, if it has not done so.
        plan.contents.renew = !renewed || renewal;
        if plan.is_empty() && plan.contents.leaves.is_empty() {
            // If the commit cannot be made, the next round does not try it again.
            may_grant = false;
            plan.contents.context = granted;
        }
        if plan.is_empty() && plan.contents.leaves.is_empty() && plan.contents.context.is_none() && !renewal {
            record_results(&mut tx, id, &plan)?;
            progress.events.extend(tx.commit().await?.0);
            if plan.refused.is_empty() {
                return Ok(None);
            }
            // The changes that were planned with a refused one may be possible without it.
            continue;
        }
        if let Some(new) = &plan.contents.context {
            let is_repetition = wanted.iter().any(rights::repeat::is_repetition);
            plan.contents.rights = rights::commits::date(&mut tx, &room, new, is_repetition)?;
        }
        if room.is_group() && room.is_current() {
            plan.contents.former = lineage::left_rooms(tx.vault.db()?, &room)?;
            let taken = wanted.iter().filter(|change| plan.taken.contains(&change.id));
            team_commits::describe(&mut tx, &room, taken, &mut plan.contents)?;
        }
        let (state, keys) = tx.vault.room(id)?;
        match state.propose_upload(keys, &plan.contents) {
            Ok(proposed) => {
                record_results(&mut tx, id, &plan)?;
                if renewal {
                    leaf_renewal::postpone(&mut tx, id)?;
                }
                for change in &plan.taken {
                    changes::set_state(tx.vault.db()?, *change, ChangeState::Deciding, None)?;
                }
                let commit = own_commit::store(&mut tx.vault, &context.owner, id, proposed, &plan.fit)?;
                progress.events.extend(tx.commit().await?.0);
                return Ok(Some(commit));
            }
            Err(error) => {
                reject_or_split(&mut tx, id, &plan, &error)?;
                progress.events.extend(tx.commit().await?.0);
            }
        }
    }
}

fn leaves_by_account(state: &Room) -> BTreeMap<AccountId, Vec<u32>> {
    let mut leaves: BTreeMap<AccountId, Vec<u32>> = BTreeMap::new();
    for leaf in state.leaves() {
        leaves.entry(leaf.member.account).or_default().push(leaf.member.leaf);
    }
    leaves
}

/// Returns the waiting changes of a room, and the decisions about members that they carry out. Refuses those that a later decision has
/// overtaken while they waited.
fn wanted_changes(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
) -> Result<(Vec<ChangeRow>, BTreeMap<u64, Membership>), ClientError> {
    let (mut wanted, mut decisions) = (Vec::new(), BTreeMap::new());
    if !tx.is_live()
        && !awaited_members::all(tx.vault.db()?, &room.chat)?.is_empty()
        && members::list(tx.vault.db()?, &room.room)?.len() == 1
    {
        // The founder's mailbox may have commits of the previous room, which the successor must repeat first.
        return Ok((wanted, decisions));
    }
    // An addition has no account until the person's relay answers, so the plan cannot keep later changes about them behind it.
    let mut unresolved = BTreeSet::new();
    for change in rights::repeat::plannable(tx, room)? {
        if let (RoomChange::Add { alias }, None) = (&change.change, change.account) {
            unresolved.extend(contacts::by_alias(tx.vault.db()?, alias)?.map(|known| known.account.id()));
        } else if change.not_before.is_some()
            && change.account.is_some_and(|account| unresolved.contains(&account))
        {
            changes::set_state(tx.vault.db()?, change.id, ChangeState::Waiting, Some(BEHIND))?;
            continue;
        }
        if let Some(decision) = membership::apply::of_change(tx, &change)? {
            let known = memberships::of(tx.vault.db()?, &change.chat, &decision.account)?;
            if membership::rules::contradicts(&known.membership, &decision) {
                let what =
                    if known.is_out() { "has been removed or has left" } else { "has been added again" };
                let why =
                    format!("this person {what} since you asked; repeat the change if you still want it");
                finish_change(tx, change.id, ChangeState::Refused, Some(&why))?;
                continue;
            }
            decisions.insert(change.id, decision);
        }
        wanted.push(change);
    }
    Ok((wanted, decisions))
}

/// Returns the valid claims of the members who are leaving. Those whom a plan removes anyway need none.
fn leave_claims(
    state: &Room,
    view: &RoomView<'_>,
    plan: &Plan,
    leaving: &[Leaving],
) -> Vec<Signed<LeaveClaim>> {
    let is_gone = |account: &AccountId| {
        view.leaves.get(account).is_none_or(|own| own.iter().any(|leaf| plan.contents.removes.contains(leaf)))
    };
    let holds = |leaving: &&Leaving| {
        !is_gone(&leaving.account) && state.check_leave(&leaving.claim).is_ok_and(|goes| !goes.is_empty())
    };
    leaving.iter().filter(holds).take(MAX_DEPARTURES).map(|leaving| leaving.claim.clone()).collect()
}

/// Returns the decisions behind the claims that answer an invitation. Their time lets a member who knows a later addition repeat it.
fn earlier_leaves(leaving: &[Leaving], claims: &[Signed<LeaveClaim>]) -> Vec<Membership> {
    let is_earlier = |leaving: &&Leaving| {
        claims.contains(&leaving.claim) && leaving.claim.peek().is_ok_and(|claim| claim.left.is_some())
    };
    let decision = |leaving: &Leaving| Membership {
        account: leaving.account,
        state: MembershipState::Left,
        time: leaving.time,
    };
    leaving.iter().filter(is_earlier).map(decision).collect()
}

/// Returns the key packages of devices that are not in the room yet.
fn packages_to_add(
    packages: &BTreeMap<AccountId, Vec<CheckedKeyPackage>>,
    there: &BTreeSet<DeviceId>,
) -> BTreeMap<AccountId, Vec<CheckedKeyPackage>> {
    let missing = |fit: &Vec<CheckedKeyPackage>| -> Vec<CheckedKeyPackage> {
        fit.iter().filter(|fit| !there.contains(&fit.invited.device)).cloned().collect()
    };
    packages.iter().map(|(account, fit)| (*account, missing(fit))).collect()
}

/// The leaves of revoked devices, and those that a move replaces.
type OutdatedLeaves = (BTreeMap<AccountId, Vec<u32>>, BTreeMap<AccountId, Replacement>);

/// Returns the leaves of revoked devices and of members who have moved, for the accounts whose devices are to be updated.
fn outdated_leaves(
    tx: &mut ClientTx<'_>,
    id: &RoomId,
    wanted: &[ChangeRow],
) -> Result<OutdatedLeaves, ClientError> {
    let (mut revoked, mut replaced) = (BTreeMap::new(), BTreeMap::new());
    let about = wanted.iter().filter(|row| matches!(row.change, RoomChange::Devices { .. }) && !row.carried);
    for account in about.filter_map(|row| row.account).collect::<BTreeSet<_>>() {
        revoked.insert(account, devices::revoked_leaves(tx, id, &account)?);
        replaced.extend(
            devices::compare(tx, id, &account)?.and_then(|found| Some((account, found.replacement?))),
        );
    }
    Ok((revoked, replaced))
}

/// Stores the results of the changes that need no commit.
fn record_results(tx: &mut ClientTx<'_>, id: &RoomId, plan: &Plan) -> Result<(), ClientError> {
    for change in &plan.done {
        finish_change(tx, *change, ChangeState::Done, None)?;
    }
    for (change, why) in &plan.refused {
        finish_change(tx, *change, ChangeState::Refused, Some(why))?;
    }
    growth::hold(tx, id, &plan.held)?;
    for change in &plan.behind {
        changes::set_state(tx.vault.db()?, *change, ChangeState::Waiting, Some(BEHIND))?;
    }
    Ok(changes::prune(tx.vault.db()?, id, tx.now)?)
}

fn finish_change(
    tx: &mut ClientTx<'_>,
    change: u64,
    state: ChangeState,
    why: Option<&str>,
) -> Result<(), ClientError> {
    changes::set_state(tx.vault.db()?, change, state, why)?;
    let Some(row) = changes::by_id(tx.vault.db()?, change)? else { return Ok(()) };
    if let (RoomChange::Add { .. } | RoomChange::Devices { .. }, Some(account)) = (&row.change, &row.account)
    {
        key_package_claims::remove(tx.vault.db()?, Some(&row.room), account)?;
    }
    rights::commits::finish_without(tx, &row)?;
    if state == ChangeState::Done {
        if !row.automatic
            && let Some(room) = room::by_id(tx.vault.db()?, &row.room)?
        {
            membership::apply::decide_without_commit(tx, &room, row.id)?;
        }
        team_rule::after_own_change(tx, &row)?;
    }
    tx.emit(Event::Change(row.shown()));
    Ok(())
}

/// Handles a commit that MLS or the room policy rejects. Several changes are split into a commit
/// each; a single change is refused.
fn reject_or_split(
    tx: &mut ClientTx<'_>,
    id: &RoomId,
    plan: &Plan,
    error: &RoomError,
) -> Result<(), ClientError> {
    record_results(tx, id, plan)?;
    // A claim that is not from a leaving member belongs to a change.
    let nobody_leaves = plan.contents.leaves.is_empty() || members::leaving(tx.vault.db()?, id)?.is_empty();
    match (&plan.taken[..], nobody_leaves) {
        (_, false) => {
            // Invalid leave claims must not block other changes. A member who still wants to leave
            // sends a new one.
            tracing::info!(room = %id, %error, "cannot commit a leave claim");
            Ok(members::clear_leaving(tx.vault.db()?, id)?)
        }
        ([], true) => {
            tracing::info!(room = %id, %error, "cannot renew the own leaf");
            Ok(leaf_renewals::remove(tx.vault.db()?, id)?)
        }
        ([one], true) => {
            let why = match error {
                RoomError::Policy(rule) => plan::in_words(*rule),
                error => error.to_string(),
            };
            finish_change(tx, *one, ChangeState::Refused, Some(&why))
        }
        (several, true) => Ok(changes::set_alone(tx.vault.db()?, several)?),
    }
}

/// Drops a commit that the hub refused, and requeues or refuses its changes.
/// Returns whether a change was postponed.
async fn handle_refusal(
    context: &Context,
    id: &RoomId,
    error: &ClientError,
    progress: &mut Progress,
) -> Result<bool, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    own_commit::drop_own(&mut tx.vault, id)?;
    let deciding = changes::in_state(tx.vault.db()?, id, ChangeState::Deciding)?;
    if team_commits::take_refusal(&mut tx, &deciding, error)? {
        progress.events.extend(tx.commit().await?.0);
        return Ok(true);
    }
    let no_ticket = lacks_ticket(error);
    // A restore has lost the room. The changes wait for its successor, or until this account's relay knows it again.
    let is_lost = matches!(error, ClientError::Refused { reason: Refusal::UnknownRoom, .. })
        && room::by_id(tx.vault.db()?, id)?.is_some_and(|room| room.is_group());
    if is_lost && room::by_id(tx.vault.db()?, id)?.is_some_and(|room| room.state == RoomState::Founding) {
        // Only active rooms were compared after the restore.
        room::set_state(tx.vault.db()?, id, RoomState::Active, None)?;
        roster_checks::suspect(tx.vault.db()?, Some(id), tx.now)?;
    }
    if is_lost && let Some(room) = room::by_id(tx.vault.db()?, id)? {
        lost_hub::plan_successor(&mut tx, &room)?;
    }
    // `attempts` also counts commits that lost to others, so it limits only this kind of refusal.
    let is_final = !no_ticket || deciding.iter().any(|change| change.attempts + 1 >= MAX_ATTEMPTS);
    let mut postponed = Vec::new();
    for change in &deciding {
        let adds = matches!(change.change, RoomChange::Add { .. } | RoomChange::Devices { .. });
        if let (true, true, Some(account)) = (no_ticket, adds, &change.account) {
            // The commit may succeed with other key packages.
            key_package_claims::remove(tx.vault.db()?, Some(id), account)?;
        }
        if is_lost {
            postponed.push(change);
            continue;
        }
        // Of several changes, only one may be the cause. Each gets a commit of its own.
        if is_final && deciding.len() == 1 {
            if let Some(account) = change.account.filter(|_| change.carried || no_ticket && adds) {
                // The member may have moved since the claim, or the hub cannot reach their relay. Nobody else would invite them.
                // Other key packages do not help somebody who may not add, and many members would use them all up.
                if !error.to_string().contains(PolicyRule::MayNotAdd.name()) {
                    key_package_claims::remove(tx.vault.db()?, Some(id), &account)?;
                }
                postponed.push(change);
                continue;
            }
            finish_change(&mut tx, change.id, ChangeState::Refused, Some(&error.to_string()))?;
        }
    }
    let now = tx.now;
    changes::requeue(tx.vault.db()?, id, now, is_final)?;
    for change in &postponed {
        let due = now.after(prepare_change::delay_of(change, now));
        changes::delay(tx.vault.db()?, change.id, due, &error.to_string())?;
    }
    if deciding.is_empty() {
        members::clear_leaving(tx.vault.db()?, id)?;
    }
    progress.events.extend(tx.commit().await?.0);
    Ok(!postponed.is_empty())
}

/// Activates a room that was created here, once its first members have joined or if there are none.
async fn activate_if_ready(context: &Context, id: &RoomId) -> Result<(), ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let founding = room::by_id(tx.vault.db()?, id)?.is_some_and(|room| room.state == RoomState::Founding);
    let mut expected = false;
    for state in [ChangeState::Waiting, ChangeState::Deciding] {
        let wanted = changes::in_state(tx.vault.db()?, id, state)?;
        expected |= wanted.iter().any(|change| matches!(change.change, RoomChange::Add { .. }));
    }
    if founding && !expected {
        room::set_state(tx.vault.db()?, id, RoomState::Active, None)?;
        devices::reconcile(&mut tx, id, &context.owner.account.id(), Urgency::Now)?;
    }
    if tx.commit().await?.1 {
        context.signals.want_work();
    }
    context.signals.connection.notify_one();
    Ok(())
}
