//! Keeps removed people out of all rooms of a group.
//!
//! The founder of a successor may not know of a removal. So each device remembers those that it has seen. If it finds such a person
//! in the current room, it removes them, or else sends nothing.

use posthouse_spec::RoomId;
use posthouse_spec::content::Unread;
use posthouse_spec::room::{Role, RoomContext, RoomKind};
use posthouse_spec::{AccountId, Millis};

use super::added_again;
use super::awaited;
use super::client_tx::ClientTx;
use super::{closed, room_events, team_rule};
use crate::error::{ClientError, VaultError};
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::room_change::ChangeState;
use crate::model::room_change::{RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::delivery::sent_counts;
use crate::vault::messages::order::EventTime;
use crate::vault::people::contacts;
use crate::vault::people::requests;
use crate::vault::rooms::absent_members::{Removal, UNKNOWN_MEMBER};
use crate::vault::rooms::changes::{Automatic, ChangeRow};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::teams::{self, Tie};
use crate::vault::rooms::{absent_members, changes, contexts, members, movers, room, successors};

/// Time before a removal is repeated, milliseconds. Meanwhile the member who has added the person can say that it was on purpose.
const REPEAT_AFTER_MS: u64 = 5_000;

/// Checks whether `by` may remove an account. Everybody may leave.
pub(crate) fn may_remove(context: &RoomContext, by: &AccountId, account: &AccountId) -> bool {
    let role = context.role(by);
    by == account || (context.kind != RoomKind::Direct && role >= Role::Admin && role > context.role(account))
}

/// Returns the remover to store for a member who went while this device was away. It cannot tell a removal from a leave, so it takes the
/// safe side. Nobody can remove an owner.
pub(super) fn assumed_remover(account: AccountId, role: Role) -> AccountId {
    if role == Role::Owner { account } else { UNKNOWN_MEMBER }
}

/// Remembers that an account is out of the group of `room`, and withdraws its invitation to a successor.
pub(crate) async fn note(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    by: &AccountId,
    time: Millis,
) -> Result<(), ClientError> {
    // A founder who repeats a removal must not make it their own: it would be lifted if their room loses.
    let is_repeated = successors::find(tx.vault.db()?, &room.current)
        .await?
        .is_some_and(|found| found.founder == *by && found.role < Role::Owner)
        && absent_members::removals(tx.vault.db()?, &room.chat)
            .await?
            .iter()
            .any(|known| known.account == *account && known.by != *account);
    if !is_repeated {
        absent_members::put_removal(tx.vault.db()?, &room.chat, account, by, time).await?;
    }
    team_rule::went(tx, room, account, by).await?;
    end_audience(tx, room, account).await?;
    movers::remove(tx.vault.db()?, &room.current, account).await?;
    if changes::withdraw(tx.vault.db()?, &room.current, account, Automatic::Invitation).await? {
        absent_members::stop_awaiting(tx.vault.db()?, &room.chat, account).await?;
        awaited::announce(tx, room).await?;
    }
    Ok(())
}

async fn end_audience(tx: &mut ClientTx<'_>, room: &RoomRow, account: &AccountId) -> Result<(), ClientError> {
    if let Some(contact) = contacts::by_account(tx.vault.db()?, account).await? {
        sent_counts::remove_audience(tx.vault.db()?, Some(&room.room), &contact.account).await?;
    }
    Ok(())
}

/// Handles the accounts that a commit of `by` has added to a group, and those that it has removed. After a rejoin, `by` is
/// [`UNKNOWN_MEMBER`], and the time is zero.
pub(super) async fn after_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    came: &[AccountId],
    gone: &[(AccountId, AccountId)],
    time: Millis,
) -> Result<(), ClientError> {
    let context = contexts::newest(tx.vault.db()?, &room.current).await?;
    for (account, by) in gone {
        if room.is_current()
            || context.as_ref().is_some_and(|context| may_remove(context, by, account))
                && !added_again::is_later(tx, room, account, time).await?
        {
            note(tx, room, account, by, time).await?;
        }
    }
    if room.is_current() {
        for awaited in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
            if awaited.home.is_some()
                && context.as_ref().is_some_and(|context| context.is_banned(&awaited.account))
            {
                note(tx, room, &awaited.account, by, time).await?;
            }
        }

        let intruder = absent_members::removals(tx.vault.db()?, &room.chat)
            .await?
            .into_iter()
            .find(|removal| removal.is_back && removal.account == *by);
        let mut new = Vec::new();
        for account in came {
            if *by == tx.owner.account.id() && is_own_decision(tx, room, account).await? {
                added_again::decide(tx, room, *account).await?;
            }
            let was_awaited = absent_members::stop_awaiting(tx.vault.db()?, &room.chat, account).await?;
            changes::withdraw(tx.vault.db()?, &room.room, account, Automatic::Invitation).await?;
            new.extend((!was_awaited).then_some(*account));
            if let Some(removal) = intruder.as_ref().filter(|_| !was_awaited) {
                // Whom a removed person brings along goes with them.
                note(tx, room, account, &removal.by, time).await?;
            } else if !was_awaited && intruder.is_none() {
                // Somebody has decided to add them.
                absent_members::lift_removal(tx.vault.db()?, &room.chat, account).await?;
            }
        }
        team_rule::came(tx, room, &new).await?;
    }
    enforce(tx, room).await
}

/// Checks whether this device's commit adds somebody for its user or for a team, and not as a member of the previous room.
async fn is_own_decision(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
) -> Result<bool, ClientError> {
    let deciding = changes::in_state(tx.vault.db()?, &room.room, ChangeState::Deciding).await?;
    Ok(deciding
        .iter()
        .any(|row| row.account == Some(*account) && matches!(row.change, RoomChange::Add { .. }))
        || teams::member(tx.vault.db()?, &room.chat, account, Tie::Wanted).await?.is_some())
}

/// Looks for removed people in the current room. Before any move, only an announced removal can have left somebody there.
pub(crate) async fn enforce(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let has_moved = room::count_since(tx.vault.db()?, &room.chat, Millis(0)).await? > 1;
    for removal in absent_members::removals(tx.vault.db()?, &room.chat).await? {
        if has_moved || removal.is_back {
            keep_out(tx, room, removal).await?;
        }
    }
    Ok(())
}

/// If a removed person is in the current room, stops sending there, and removes them again if this account may.
async fn keep_out(tx: &mut ClientTx<'_>, room: &RoomRow, removal: Removal) -> Result<(), ClientError> {
    let (own, chat, current) = (tx.owner.account.id(), &room.chat, &room.current);
    let Removal { account, by, is_back, .. } = removal;
    if members::find(tx.vault.db()?, current, &account).await?.is_none() {
        if is_back {
            absent_members::set_back(tx.vault.db()?, chat, &account, None).await?;
        }
        return Ok(());
    }
    let Some(context) = contexts::newest(tx.vault.db()?, current).await? else { return Ok(()) };
    if account == own {
        return Ok(absent_members::lift_removal(tx.vault.db()?, chat, &account).await?);
    }
    // Who has left is asked before joining, and is no reason to stay silent.
    absent_members::set_back(tx.vault.db()?, chat, &account, (by != account).then_some(current)).await?;
    if may_remove(&context, &own, &account) {
        let removal = RoomChange::Remove { member: Who::Account(account) };
        if !changes::is_open(tx.vault.db()?, current, &removal).await? {
            let now = tx.now;
            let change = changes::insert_automatic_removal(tx.vault.db()?, current, &account, now).await?;
            changes::delay(
                tx.vault.db()?,
                change,
                now.after(REPEAT_AFTER_MS),
                "somebody may have added them on purpose",
            )
            .await?;
            tx.work = true;
        }
    } else if !is_back && by != account && !is_about_to_follow(tx, current).await? {
        room_events::put_notice(tx, current, ChatNotice::RemovedIsBack { account }).await?;
    }
    Ok(())
}

/// Checks whether an invitation to a successor of a room waits to be judged.
async fn is_about_to_follow(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<bool, VaultError> {
    let invitations = requests::to_successors(tx.vault.db()?).await?;
    Ok(invitations.iter().any(|request| request.continues == Some(*room))
        && requests::offers(tx.vault.db()?, room).await?.is_empty())
}

/// Checks whether an account belongs to the group of `room`: it is in the current room or awaited there, and was not removed.
pub(crate) async fn belongs(
    db: &mut SqliteConnection,
    room: &RoomRow,
    account: &AccountId,
) -> Result<bool, VaultError> {
    Ok(absent_members::find_awaited(&mut *db, &room.chat, account).await?.is_some()
        || members::find(&mut *db, &room.current, account).await?.is_some()
            && !absent_members::is_removed(db, &room.chat, account).await?)
}

/// Removes a member who has not arrived in a successor yet, so that no commit can do it. Returns `false` if `by` may not.
pub(crate) async fn remove_awaited(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: AccountId,
    account: AccountId,
    time: Millis,
) -> Result<bool, ClientError> {
    if by == account
        || !contexts::newest(tx.vault.db()?, &room.current)
            .await?
            .is_some_and(|context| may_remove(&context, &by, &account))
    {
        return Ok(false);
    }
    if !room.is_current() && members::find(tx.vault.db()?, &room.current, &account).await?.is_some() {
        // The commit in the current room follows.
        return Ok(true);
    }
    if account == tx.owner.account.id() && room.is_current() {
        closed::close_removed(tx, &mut room.clone(), by, EventTime::Decided(None)).await?;
    } else if belongs(tx.vault.db()?, room, &account).await? {
        note(tx, room, &account, &by, time).await?;
        let removed = RoomEvent::Removed { by: Some(by), accounts: vec![account] };
        room_events::put(tx, &room.room, Some(by), &removed, EventTime::Decided(None)).await?;
        // If this device has not followed yet, they are still in its room.
        keep_out(tx, room, Removal { account, by, is_back: false, time }).await?;
    } else if members::find(tx.vault.db()?, &room.room, &account).await?.is_some()
        && !absent_members::is_removed(tx.vault.db()?, &room.chat, &account).await?
    {
        // The founder's list without them has come first. A rival successor may bring them back.
        absent_members::put_removal(tx.vault.db()?, &room.chat, &account, &by, time).await?;
    }
    Ok(true)
}

/// Tells the former rooms of a group of a removal, because somebody may still write there. Removes the member at once if they have not
/// arrived in the current room. Returns `false` if this account may not do that.
pub(crate) async fn announce_removal(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: AccountId,
) -> Result<bool, ClientError> {
    let (own, removed) = (tx.owner.account.id(), Unread { removed: Some(account), ..Unread::default() });
    let is_awaited = absent_members::find_awaited(tx.vault.db()?, &room.chat, &account).await?.is_some();
    if !contexts::newest(tx.vault.db()?, &room.room)
        .await?
        .is_some_and(|context| own != account && may_remove(&context, &own, &account))
    {
        return Ok(!is_awaited);
    }
    if is_awaited {
        remove_awaited(tx, room, own, account, tx.time()).await?;
        // In a room that is still being founded, the statement would wait, and reach them if they are added again meanwhile.
        if room.state != RoomState::Founding {
            tx.tell(&room.room, &removed).await?;
        }
    }
    tell_former_rooms(tx, room, account).await?;
    Ok(true)
}

/// Puts a removal of the user into force that has come along from another room. Its commit may never be needed, because the founder
/// need not invite that person.
pub(super) async fn carry_along(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    change: &ChangeRow,
) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    if let RoomChange::Remove { member } | RoomChange::Ban { member } = &change.change
        && let Some(account) = contacts::account_of(tx.vault.db()?, member).await?
        && contexts::newest(tx.vault.db()?, &room.room)
            .await?
            .is_some_and(|context| may_remove(&context, &own, &account))
    {
        let time = Millis(tx.time().0.saturating_sub(tx.now.0.saturating_sub(change.created.0)));
        if matches!(change.change, RoomChange::Ban { .. })
            || !added_again::is_later(tx, room, &account, time).await?
        {
            note(tx, room, &account, &own, time).await?;
            tell_former_rooms(tx, room, account).await?;
        }
    }
    Ok(())
}

async fn tell_former_rooms(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: AccountId,
) -> Result<(), ClientError> {
    for former in successors::former_rooms(tx.vault.db()?, &room.chat).await? {
        if let Some(former) = room::by_id(tx.vault.db()?, &former).await?
            && members::find(tx.vault.db()?, &former.room, &account).await?.is_some()
            && awaited::can_tell(tx, &former).await?
        {
            tx.tell(&former.room, &Unread { removed: Some(account), ..Unread::default() }).await?;
        }
    }
    Ok(())
}
