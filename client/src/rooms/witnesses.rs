//! Repeats other devices' changes of roles, bans and rules that a successor lacks. Their author may never be back to repeat them.

use posthouse_spec::content::Unread;
use posthouse_spec::policy::Member;
use posthouse_spec::room::{Role, RoomContext};
use posthouse_spec::{AccountId, Epoch, Millis, RoomId};

use super::client_tx::ClientTx;
use super::{devices, missed_changes, owners};
use crate::error::ClientError;
use crate::model::right::Right;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::vault::rooms::changes::{Automatic, ChangeRow};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::witnessed_changes::WitnessedChange;
use crate::vault::rooms::{
    changes, members, memberships, room, roster_checks, successors, witnessed_changes,
};

/// Time before a change is repeated, milliseconds. Meanwhile its author can do it, or a later change can arrive.
const REPEAT_AFTER_MS: u64 = 5_000;
/// Time for which a change that nobody has repeated still counts, milliseconds: a week. Within it, no commit that undoes the change can
/// expire unread.
const MISSED_FOR_MS: u64 = 7 * 24 * 60 * 60 * 1_000;

/// Notes what a member's commit has changed in a room of a group, and repeats it if the current room lacks it.
pub(super) async fn take_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &Member,
    (old, new): (&RoomContext, &RoomContext),
) -> Result<(), ClientError> {
    let (db, epoch) = (tx.vault.db()?, Epoch(room.epoch.0.saturating_sub(1)));
    let (author, device) = (by.account, by.device);
    let mut rights = Right::between(old, new);
    if !rights.is_empty()
        && successors::find(db, &room.room)
            .await?
            .is_some_and(|found| found.is_acting && found.founder == author)
    {
        // An acting owner who steps down decides nothing.
        rights.retain(|right| right.account() != Some(author));
    }
    let witnessed = |right| WitnessedChange {
        right,
        room: room.room,
        epoch,
        author,
        device,
        missed: None,
        is_repeated: false,
    };
    let commit: Vec<_> = rights.iter().copied().map(witnessed).collect();
    if room.is_current() {
        let is_own = device == tx.owner.device.device_id();
        if room.chat != room.room && (!is_own || is_asked_for(tx, &room.room).await?) {
            if !is_own {
                missed_changes::settle(tx, room, &rights).await?;
            }
            let is_demoted = |account| new.role(&account) < old.role(&account);
            give_up(tx, room, |known| {
                known.device == device || is_demoted(known.author) || known.right.is_decided_by(&rights)
            })
            .await?;
        }
        for change in commit {
            note(tx, &room.chat, change).await?;
        }
    } else if !commit.is_empty()
        && let Some(current) = room::by_id(db, &room.current).await?.filter(RoomRow::is_in_use)
        && let Some(since) = missed_changes::missed_since(db, &room.room, &current.room).await?
        && since <= epoch
        && let Some(base) = missed_changes::base(db, &room.room, since).await?
    {
        let founding = founding(tx, room).await?;
        adopt(tx, &current, &commit, &base, founding).await?;
    }
    Ok(())
}

/// Checks whether this device's commit has a change of rights or a removal that its user has asked for.
async fn is_asked_for(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<bool, ClientError> {
    let deciding = changes::in_state(tx.vault.db()?, room, ChangeState::Deciding).await?;
    Ok(deciding.iter().any(|row| {
        !row.automatic && !matches!(row.change, RoomChange::Add { .. } | RoomChange::Devices { .. })
    }))
}

/// Forgets some of the changes that the current room lacks, and withdraws their repetitions.
pub(super) async fn give_up(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    is_outdated: impl Fn(&WitnessedChange) -> bool,
) -> Result<(), ClientError> {
    for known in witnessed_changes::missed(tx.vault.db()?, &room.chat, Millis(0)).await? {
        if is_outdated(&known) {
            forget(tx, &room.chat, &[known]).await?;
            withdraw(tx, &room.room, known.right, is_open).await?;
        }
    }
    Ok(())
}

/// Stores a change of the current room. One that this device has repeated keeps its author, because this room may lose too.
async fn note(tx: &mut ClientTx<'_>, chat: &RoomId, mut change: WitnessedChange) -> Result<(), ClientError> {
    if let Some(known) = witnessed_changes::find(tx.vault.db()?, chat, change.right).await?
        && known.missed.is_some()
        && known.right == change.right
    {
        change = WitnessedChange { author: known.author, device: known.device, is_repeated: true, ..change };
    }
    Ok(witnessed_changes::put(tx.vault.db()?, chat, &change).await?)
}

/// Processes a founder's [basis](missed_changes::basis): repeats the changes after the last commit that this device shares with the founder.
pub(super) async fn take_basis(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    said: &Unread,
) -> Result<(), ClientError> {
    if let Some(based_on) = said.based_on.filter(|_| room.is_current())
        && missed_changes::is_founder(tx, room, by)?
        && let Some(previous) = successors::ancestors(tx.vault.db()?, &room.room).await?.first()
        && let Some(previous) = room::by_id(tx.vault.db()?, previous).await?
    {
        let commits = said.commits.as_deref().unwrap_or_default();
        let merged = roster_checks::last_shared_epoch(tx.vault.db()?, &previous.room, commits).await?;
        let shared =
            based_on.min(missed_changes::known_epoch(tx, &previous).await?).max(merged.unwrap_or(Epoch(0)));
        missed_changes::repeat(tx, &[(previous.room, shared)], &previous, room).await?;
        repeat(tx, &[(previous.room, shared)], &previous, room).await?;
    }
    Ok(())
}

/// Repeats the changes of former rooms, each from an epoch on, that are in force in the room `from`.
pub(super) async fn repeat(
    tx: &mut ClientTx<'_>,
    rooms: &[(RoomId, Epoch)],
    from: &RoomRow,
    to: &RoomRow,
) -> Result<(), ClientError> {
    let Some(before) = owners::decided_context(tx.vault.db()?, &from.room).await? else { return Ok(()) };
    let mut all = witnessed_changes::all(tx.vault.db()?, &to.chat).await?;
    all.retain(|change| change.missed.is_none() && change.right.holds_in(&before));
    for commit in all.chunk_by(is_one_commit) {
        let WitnessedChange { room, epoch, .. } = commit[0];
        if let Some((_, since)) = rooms.iter().find(|(former, since)| *former == room && *since <= epoch)
            && let Some(base) = missed_changes::base(tx.vault.db()?, &room, *since).await?
        {
            forget(tx, &to.chat, commit).await?;
            adopt(tx, to, commit, &base, None).await?;
        }
    }
    Ok(())
}

/// Takes the changes that the room `from` still lacked along to the new current room.
pub(super) async fn take_along(
    tx: &mut ClientTx<'_>,
    from: &RoomRow,
    to: &RoomRow,
) -> Result<(), ClientError> {
    let Some(base) = owners::decided_context(tx.vault.db()?, &from.room).await? else { return Ok(()) };
    let missed = missed(tx, &to.chat).await?;
    forget(tx, &to.chat, &missed).await?;
    for commit in missed.chunk_by(is_one_commit) {
        adopt(tx, to, commit, &base, None).await?;
    }
    Ok(())
}

/// Forgets a promotion of an account whose membership has ended.
pub(super) async fn end_role(
    tx: &mut ClientTx<'_>,
    chat: &RoomId,
    account: &AccountId,
) -> Result<(), ClientError> {
    let plain = Right::Role(*account, Role::Member);
    let known = witnessed_changes::find(tx.vault.db()?, chat, plain).await?;
    forget(tx, chat, known.filter(|known| known.right != plain).as_slice()).await
}

/// Returns the context of a group's current room as it would be with the changes that it lacks.
pub(super) async fn completed(
    tx: &mut ClientTx<'_>,
    chat: &RoomId,
    context: RoomContext,
) -> Result<RoomContext, ClientError> {
    Ok(missed(tx, chat).await?.iter().fold(context, |context, change| change.right.set_in(context)))
}

/// Returns the record of the current room, if this account has founded it from `previous`, and has invited nobody yet. A user can move a
/// group before the device has read its mailbox.
pub(super) async fn founding(
    tx: &mut ClientTx<'_>,
    previous: &RoomRow,
) -> Result<Option<Succession>, ClientError> {
    let (db, current, own) = (tx.vault.db()?, &previous.current, tx.owner.account.id());
    let continues = |next: &Succession| {
        (next.previous, next.founder) == (previous.room, own) && (next.is_acting || next.role == Role::Owner)
    };
    let Some(succession) = successors::find(db, current).await?.filter(continues) else { return Ok(None) };
    let is_alone = members::list(db, current).await?.len() <= 1
        && changes::of_room(db, current)
            .await?
            .iter()
            .all(|row| !row.carried || row.state == ChangeState::Waiting);
    Ok(is_alone.then_some(succession))
}

/// Merges the changes of one missed commit into the current room, where that has not decided about the same right since `base`.
async fn adopt(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    commit: &[WitnessedChange],
    base: &RoomContext,
    founding: Option<Succession>,
) -> Result<(), ClientError> {
    let (own, WitnessedChange { author, device, .. }) = (tx.owner.account.id(), commit[0]);
    let Some(decided) = owners::decided_context(tx.vault.db()?, &current.room).await? else { return Ok(()) };
    let context = completed(tx, &current.chat, decided.clone()).await?;
    let mut asked = changes::of_room(tx.vault.db()?, &current.room).await?;
    asked.retain(|row| !row.automatic && row.state != ChangeState::Refused);
    let is_own = device == tx.owner.device.device_id();
    let has_arrived = tx.vault.room(&current.room).is_ok_and(|(state, _)| {
        state.members().iter().any(|leaf| leaf.member.device == device && state.has_acted(leaf.member.leaf))
    });
    if has_arrived && !is_own
        || asked.iter().any(|row| is_open(row) && demotes(row, &author, &context))
        || !memberships::belongs(tx.vault.db()?, current, &author).await?
        || !devices::is_active(tx, &author, &device).await?
    {
        return Ok(());
    }
    let asked: Vec<_> = asked.iter().flat_map(|row| Right::of(&row.change, row.account)).collect();
    let mut commit = commit.to_vec();
    // This account needs its role for the other changes.
    commit.sort_by_key(|change| change.right.account() == Some(own));
    for change in commit {
        let (db, right) = (tx.vault.db()?, change.right);
        let is_decided = match witnessed_changes::find(db, &current.chat, right).await? {
            Some(known) if known.missed.is_some() || known.is_repeated && known.room == current.room => false,
            Some(known) if known.room == current.room => true,
            _ => right.value_in(base) != right.value_in(&decided),
        };
        if is_decided || !is_own && right.is_decided_by(&asked) || !right.may_be_set(&context, &author) {
            continue;
        }
        let missed = WitnessedChange { missed: change.missed.or(Some(tx.now)), is_repeated: false, ..change };
        witnessed_changes::put(db, &current.chat, &missed).await?;
        match (&founding, right) {
            // The user's changes are repeated from the queue, in their order.
            _ if is_own => {}
            (Some(succession), Right::Role(account, role)) if account == own => {
                let succession = Succession { role, is_acting: role < Role::Owner, ..succession.clone() };
                successors::put(db, &current.room, &succession, Some(tx.now)).await?;
            }
            (_, Right::Banned(account, _)) if account == own => {}
            (Some(_), _) => queue(tx, current, (right, &decided), 0).await?,
            // The author needs their role to repeat the grants that this device leaves to them.
            (None, Right::Role(account, _)) if account == author && current.first_epoch.0 > 0 => {}
            (None, _) if right.may_be_set(&decided, &own) => {
                queue(tx, current, (right, &decided), REPEAT_AFTER_MS).await?
            }
            (None, _) => {}
        }
    }
    if founding.is_some() {
        invite_last(tx, current).await?;
    }
    Ok(())
}

/// Moves a founder's invitations to the end of the queue, so that nobody sees the outdated roles.
async fn invite_last(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    for row in changes::of_room(db, &room.room).await? {
        if let Some(account) = row.account.filter(|_| row.carried) {
            changes::withdraw(db, &room.room, &account, Automatic::Invitation).await?;
            changes::insert_carried(db, &room.room, &account, tx.now).await?;
        }
    }
    tx.work = true;
    Ok(())
}

/// Queues the change that sets a right after `delay` milliseconds, in place of an earlier one.
async fn queue(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    (right, decided): (Right, &RoomContext),
    delay: u64,
) -> Result<(), ClientError> {
    withdraw(tx, &room.room, right, |row| row.state == ChangeState::Waiting).await?;
    let db = tx.vault.db()?;
    let is_needed = match right {
        // Only the founder has seen all commits of the room, and knows that nobody has given the right there and taken it back.
        _ if right.permits_more_than(decided) && room.first_epoch.0 > 0 => false,
        Right::Role(account, Role::Admin | Role::Owner)
            if !memberships::belongs(db, room, &account).await? =>
        {
            false
        }
        // A commit that is on its way may end the right.
        _ => {
            !right.holds_in(decided)
                || !changes::in_state(db, &room.room, ChangeState::Deciding).await?.is_empty()
        }
    };
    if is_needed {
        let id = changes::insert_automatic(db, &room.room, &right.into(), right.account().as_ref(), tx.now)
            .await?;
        if delay > 0 {
            changes::delay(db, id, tx.now.after(delay), "the member who has made this change goes first")
                .await?;
        }
        tx.work = true;
    }
    Ok(())
}

/// Withdraws some of the changes of a right that this device has queued by itself.
async fn withdraw(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    right: Right,
    is_meant: fn(&ChangeRow) -> bool,
) -> Result<(), ClientError> {
    for row in changes::of_room(tx.vault.db()?, room).await? {
        if row.automatic && is_meant(&row) && right.is_decided_by(&Right::of(&row.change, row.account)) {
            changes::remove(tx.vault.db()?, row.id).await?;
        }
    }
    Ok(())
}

async fn missed(tx: &mut ClientTx<'_>, chat: &RoomId) -> Result<Vec<WitnessedChange>, ClientError> {
    let since = Millis(tx.now.0.saturating_sub(MISSED_FOR_MS));
    Ok(witnessed_changes::missed(tx.vault.db()?, chat, since).await?)
}

async fn forget(
    tx: &mut ClientTx<'_>,
    chat: &RoomId,
    changes: &[WitnessedChange],
) -> Result<(), ClientError> {
    for change in changes {
        witnessed_changes::forget(tx.vault.db()?, chat, Some(change.right)).await?;
    }
    Ok(())
}

/// Checks whether a change takes rights from an account.
fn demotes(row: &ChangeRow, account: &AccountId, context: &RoomContext) -> bool {
    row.account == Some(*account)
        && match row.change {
            RoomChange::Role { role, .. } => role < context.role(account),
            RoomChange::Remove { .. } | RoomChange::Ban { .. } => true,
            _ => false,
        }
}

fn is_open(row: &ChangeRow) -> bool {
    matches!(row.state, ChangeState::Waiting | ChangeState::Deciding)
}

fn is_one_commit(one: &WitnessedChange, other: &WitnessedChange) -> bool {
    (one.room, one.epoch, one.device) == (other.room, other.epoch, other.device)
}
