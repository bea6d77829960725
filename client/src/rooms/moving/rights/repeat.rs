//! Repeats the decisions that the current room of a group lacks. Their author may never be back to do it.

use posthouse_spec::room::{Membership, MembershipState, Role, RoomContext};
use posthouse_spec::{Epoch, Millis, RoomId};

use super::rules;
use crate::error::ClientError;
use crate::model::right::Right;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{devices, owners};
use crate::rooms::moving::lineage;
use crate::vault::rooms::changes::ChangeRow;
use crate::vault::rooms::decided_rights::{DecidedRight, SeenCommit};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{changes, contexts, decided_rights, memberships, room, successors};

/// Time before a decision is repeated, milliseconds. Meanwhile others can tell of a later one.
const REPEAT_AFTER_MS: u64 = 5_000;
/// Age up to which another device's commit is repeated, milliseconds: 30 days. After that, a later commit may have expired unread.
const MAX_AGE_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

pub(super) fn last_commit(room: &RoomRow, time: Millis) -> SeenCommit {
    SeenCommit { room: room.room, epoch: Epoch(room.epoch.0.saturating_sub(1)), time }
}

pub(crate) fn is_repetition(change: &ChangeRow) -> bool {
    change.automatic && !Right::of(&change.change, change.account).is_empty()
}

/// Notes that `to` lacks the commits of some rooms, each from an epoch on, and repeats their decisions that are in force in `from`.
pub(crate) fn set_missed(
    tx: &mut ClientTx<'_>,
    rooms: &[(RoomId, Epoch)],
    from: &RoomRow,
    to: &RoomRow,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    let before = owners::decided_context(db, &from.room)?;
    let is_missed =
        |commit: SeenCommit| rooms.iter().any(|(room, since)| *room == commit.room && *since <= commit.epoch);
    for decided in decided_rights::all(db, &to.chat)? {
        if decided.commit.is_some_and(is_missed)
            && before.as_ref().is_some_and(|before| decided.right.holds_in(before))
        {
            decided_rights::put(db, &to.chat, &DecidedRight { is_missed: true, ..decided })?;
        }
    }
    enforce(tx, to).map(drop)
}

/// Returns the context of a group's current room as it would be with the decisions that it lacks.
pub(crate) fn completed(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    context: RoomContext,
) -> Result<RoomContext, ClientError> {
    Ok(pending(tx, room)?.iter().fold(context, |context, decided| decided.right.set_in(context)))
}

/// Queues the repetitions that this account may make. Returns all of them, also those that were queued before.
pub(crate) fn enforce(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Vec<RoomChange>, ClientError> {
    let (own, now, mut wanted) = (tx.owner.account.id(), tx.now, Vec::new());
    let mut pending = pending(tx, room)?;
    if pending.is_empty() {
        return Ok(wanted);
    }
    let founding = lineage::founding(tx, room)?;
    let (db, current, is_alone) = (tx.vault.db()?, &room.current, founding.is_some());
    let acting = successors::find(db, current)?.filter(|next| next.is_acting);
    let founding = founding.or(acting.clone().filter(|next| next.founder == own));
    let Some(actual) = contexts::newest(db, current)? else { return Ok(wanted) };
    let context = owners::as_decided(db, current, actual.clone())?;
    // This account needs its role for the other changes.
    pending.sort_by_key(|decided| decided.right.account() == Some(own));
    for DecidedRight { right, commit, .. } in pending {
        // An acting owner catches up with the previous room, so that the members find what they know, and the right owner takes over.
        let founding =
            founding.as_ref().filter(|next| commit.is_some_and(|commit| commit.room == next.previous));
        let is_wanted = match (founding, right) {
            (Some(succession), Right::Role(account, role)) if account == own => {
                if role != succession.role {
                    let succession = Succession { role, is_acting: role < Role::Owner, ..succession.clone() };
                    successors::put(db, current, &succession, Some(now))?;
                }
                false
            }
            (_, Right::Role(account, Role::Owner))
                if account != own && actual.role(&account) == Role::Owner =>
            {
                // No commit can show that the acting owner has become a real one.
                if let Some(acting) = acting.clone().filter(|next| next.founder == account) {
                    successors::put(db, current, &Succession { is_acting: false, ..acting }, Some(now))?;
                }
                false
            }
            (_, Right::Banned(account, _)) if account == own => false,
            (_, Right::Role(account, _)) if !memberships::belongs(db, room, &account)? => false,
            _ => !right.holds_in(&actual) && (founding.is_some() || right.may_be_set(&context, &own)),
        };
        if is_wanted && !changes::is_open(db, current, &right.into())? {
            let id = changes::insert_automatic(db, current, &right.into(), right.account().as_ref(), now)?;
            if !is_alone {
                changes::set_due(db, id, now.after(REPEAT_AFTER_MS))?;
            }
            tx.work = true;
        }
        wanted.extend(is_wanted.then(|| right.into()));
    }
    Ok(wanted)
}

/// Returns the waiting changes that may be planned now. Repetitions go first, because they were decided before the other changes,
/// which may depend on them. They wait until the mailbox is read, and are withdrawn if it has a later decision.
pub(crate) fn plannable(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Vec<ChangeRow>, ClientError> {
    let wanted = enforce(tx, room)?;
    let (mut repetitions, mut others) = (Vec::new(), Vec::new());
    for row in changes::in_state(tx.vault.db()?, &room.room, ChangeState::Waiting)? {
        if !is_repetition(&row) {
            others.push(row);
        } else if !wanted.contains(&row.change) {
            changes::remove(tx.vault.db()?, row.id)?;
        } else if row.due <= tx.now.after(REPEAT_AFTER_MS) {
            repetitions.push(row);
        }
    }
    // They are made together, because one may end the role of another one's author.
    let are_due = tx.is_live() && repetitions.iter().all(|row| row.due <= tx.now);
    Ok(match (repetitions.is_empty(), are_due) {
        (true, _) => others,
        (false, true) => repetitions,
        (false, false) => Vec::new(),
    })
}

/// Notes that an account's role has ended with its membership. That also outweighs an earlier promotion which this device has not seen.
pub(crate) fn end_role(tx: &mut ClientTx<'_>, chat: &RoomId, ended: &Membership) -> Result<(), ClientError> {
    let (db, right, time) = (tx.vault.db()?, Right::Role(ended.account, Role::Member), ended.time);
    let decided = match decided_rights::find(db, chat, right)? {
        Some(known) if known.right == right => DecidedRight { time: time.max(known.time), ..known },
        _ => DecidedRight { right, time, commit: None, author: None, is_missed: false },
    };
    Ok(decided_rights::put(db, chat, &decided)?)
}

/// Returns the decisions that the current room still lacks, in their order. Those that no longer count are forgotten.
fn pending(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Vec<DecidedRight>, ClientError> {
    let db = tx.vault.db()?;
    let missed = decided_rights::missed(db, &room.chat)?;
    if missed.is_empty() {
        return Ok(missed);
    }
    let (Some(current), Some(actual)) =
        (room::by_id(db, &room.current)?.filter(RoomRow::is_in_use), contexts::newest(db, &room.current)?)
    else {
        return Ok(Vec::new());
    };
    let context = owners::as_decided(db, &current.room, actual.clone())?;
    let (mut lacking, mut valid) = (Vec::new(), Vec::new());
    for decided in missed {
        if decided.right.holds_in(&actual) && decided.right.holds_in(&context) {
            let commit = decided.commit.map(|commit| last_commit(&current, commit.time));
            let settled = DecidedRight { commit, is_missed: false, ..decided };
            decided_rights::put(tx.vault.db()?, &room.chat, &settled)?;
        } else {
            lacking.push(decided);
            valid.extend(is_valid(tx, room, &decided)?.then_some(decided));
        }
    }
    let mut pending = rules::authorised(&context, tx.owner.account.id(), valid);
    for void in lacking.iter().filter(|decided| !pending.contains(decided)) {
        decided_rights::forget(tx.vault.db()?, &room.chat, Some(void.right))?;
    }
    let asked = changes::of_room(tx.vault.db()?, &current.room)?;
    pending.retain(|decided| !asked.iter().any(|row| overrules(row, decided, &context)));
    Ok(pending)
}

fn is_valid(tx: &mut ClientTx<'_>, room: &RoomRow, decided: &DecidedRight) -> Result<bool, ClientError> {
    if let Right::Role(account, Role::Admin | Role::Owner) = decided.right
        && !memberships::belongs(tx.vault.db()?, room, &account)?
    {
        return Ok(false);
    }
    let Some((author, device)) = decided.author else { return Ok(true) };
    let membership = memberships::of(tx.vault.db()?, &room.chat, &author)?.membership;
    let has_left_since = membership.state == MembershipState::Left && membership.time >= decided.time;
    // The successor would contain a commit from before the move if its founder had read the mailbox first.
    let moved = room::created(tx.vault.db()?, &room.current)?;
    let is_catching_up = lineage::founding(tx, room)?
        .zip(decided.commit)
        .is_some_and(|(next, commit)| commit.room == next.previous && commit.time <= tx.relay_time(moved));
    Ok(decided.commit.is_some_and(|commit| tx.time() < commit.time.after(MAX_AGE_MS))
        && (has_left_since || memberships::belongs(tx.vault.db()?, room, &author)?)
        && (is_catching_up || devices::is_active(tx, &author, &device)?))
}

/// Checks whether the user is about to decide on the same subject, or to take rights from the author of a decision.
fn overrules(row: &ChangeRow, decided: &DecidedRight, context: &RoomContext) -> bool {
    let demotes = |(author, _)| {
        row.account == Some(author)
            && match row.change {
                RoomChange::Role { role, .. } => role < context.role(&author),
                _ => matches!(row.change, RoomChange::Remove { .. } | RoomChange::Ban { .. }),
            }
    };
    !row.automatic
        && matches!(row.state, ChangeState::Waiting | ChangeState::Deciding)
        && (decided.right.is_decided_by(&Right::of(&row.change, row.account))
            || decided.author.is_some_and(demotes))
}
