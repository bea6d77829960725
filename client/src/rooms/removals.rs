//! Keeps the members of a group across its rooms: who is still awaited in a successor, and who must stay out.
//!
//! The founder of a successor may not know of a removal. So each device remembers those that it has seen. If it finds such a person
//! in the current room, it removes them, or else sends nothing.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::room::{Role, RoomContext, RoomKind};
use posthouse_spec::{AccountId, Millis};

use super::client_tx::ClientTx;
use super::{closed, room_events, team_rule};
use crate::error::{ClientError, VaultError};
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::room_change::{RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::delivery::sent_counts;
use crate::vault::messages::order::EventTime;
use crate::vault::people::contacts;
use crate::vault::rooms::absent_members::{AwaitedMember, Removal, UNKNOWN_MEMBER};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{absent_members, changes, contexts, members, movers, room, successors};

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
        absent_members::put_removal(tx.vault.db()?, &room.chat, account, by).await?;
    }
    team_rule::went(tx, room, account).await?;
    end_audience(tx, room, account).await?;
    movers::remove(tx.vault.db()?, &room.current, account).await?;
    if changes::remove_carried(tx.vault.db()?, &room.current, account).await? {
        absent_members::stop_awaiting(tx.vault.db()?, &room.chat, account).await?;
        announce_awaited(tx, room).await?;
    }
    Ok(())
}

async fn end_audience(tx: &mut ClientTx<'_>, room: &RoomRow, account: &AccountId) -> Result<(), ClientError> {
    if let Some(contact) = contacts::by_account(tx.vault.db()?, account).await? {
        for keys in contact.account.devices() {
            sent_counts::remove_audience(tx.vault.db()?, &room.room, &keys.device).await?;
        }
    }
    Ok(())
}

/// Handles the accounts that a commit of `by` has added to a group, and those that it has removed. After a rejoin, `by` is
/// [`UNKNOWN_MEMBER`], who may have been the founder.
pub(super) async fn after_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    came: &[AccountId],
    gone: &[(AccountId, AccountId)],
) -> Result<(), ClientError> {
    let context = contexts::newest(tx.vault.db()?, &room.current).await?;
    for (account, by) in gone {
        if room.is_current() || context.as_ref().is_some_and(|context| may_remove(context, by, account)) {
            note(tx, room, account, by).await?;
        }
    }
    if room.is_current() {
        for awaited in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
            if awaited.home.is_some()
                && context.as_ref().is_some_and(|context| context.is_banned(&awaited.account))
            {
                note(tx, room, &awaited.account, by).await?;
            }
        }
        let is_founder = *by == UNKNOWN_MEMBER || is_founder(tx, room, by).await?;
        let intruder = absent_members::removals(tx.vault.db()?, &room.chat)
            .await?
            .into_iter()
            .find(|removal| removal.is_back && removal.account == *by);
        let mut new = Vec::new();
        for account in came {
            let was_awaited = absent_members::stop_awaiting(tx.vault.db()?, &room.chat, account).await?;
            new.extend((!was_awaited).then_some(*account));
            if let Some(removal) = intruder.as_ref().filter(|_| !was_awaited) {
                // Whom a removed person brings along goes with them.
                note(tx, room, account, &removal.by).await?;
            } else if !(was_awaited && is_founder) && intruder.is_none() {
                // Somebody has decided to add them.
                absent_members::lift_removal(tx.vault.db()?, &room.chat, account).await?;
            }
        }
        team_rule::came(tx, room, &new).await?;
    }
    enforce(tx, room).await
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
    let Removal { account, by, is_back } = removal;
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
            changes::insert(tx.vault.db()?, current, &removal, Some(&account), tx.now).await?;
            tx.work = true;
        }
    } else if !is_back && by != account {
        room_events::put_notice(tx, current, ChatNotice::RemovedIsBack { account }).await?;
    }
    Ok(())
}

/// Checks whether an account has founded a successor. The record names the inviter, who may be another member, so the owner with the
/// first leaf counts too.
async fn is_founder(tx: &mut ClientTx<'_>, room: &RoomRow, account: &AccountId) -> Result<bool, ClientError> {
    let Some(found) = successors::find(tx.vault.db()?, &room.room).await? else { return Ok(false) };
    Ok(found.founder == *account
        || tx.vault.room(&room.room).is_ok_and(|(state, _)| {
            state.context().role(account) == Role::Owner
                && state.members().first().is_some_and(|first| first.member.account == *account)
        }))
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

/// Tells the members of a successor whom this device, its founder, is still going to invite.
pub(super) async fn announce_awaited(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let awaited = absent_members::awaited(tx.vault.db()?, &room.chat).await?;
    let awaited = List::new(awaited.iter().map(|awaited| awaited.account).collect()).ok();
    tx.tell(&room.current, &Unread { awaited, ..Unread::default() }).await
}

/// Removes a member who has not arrived in a successor yet, so that no commit can do it. Returns `false` if `by` may not.
pub(crate) async fn remove_awaited(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: AccountId,
    account: AccountId,
) -> Result<bool, ClientError> {
    if by == account
        || !contexts::newest(tx.vault.db()?, &room.current)
            .await?
            .is_some_and(|context| may_remove(&context, &by, &account))
    {
        return Ok(false);
    }
    if account == tx.owner.account.id() && room.is_current() {
        closed::close_removed(tx, &mut room.clone(), by, EventTime::Decided(None)).await?;
    } else if belongs(tx.vault.db()?, room, &account).await? {
        note(tx, room, &account, &by).await?;
        let removed = RoomEvent::Removed { by: Some(by), accounts: vec![account] };
        room_events::put(tx, &room.room, Some(by), &removed, EventTime::Decided(None)).await?;
        // If this device has not followed yet, they are still in its room.
        keep_out(tx, room, Removal { account, by, is_back: false }).await?;
    } else if members::find(tx.vault.db()?, &room.room, &account).await?.is_some()
        && !absent_members::is_removed(tx.vault.db()?, &room.chat, &account).await?
    {
        // The founder's list without them has come first. A rival successor may bring them back.
        absent_members::put_removal(tx.vault.db()?, &room.chat, &account, &by).await?;
    }
    Ok(true)
}

/// Removes a member if they have not arrived in a successor yet, and tells the others. Returns `false` if this account may not.
pub(crate) async fn announce_removal(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: AccountId,
) -> Result<bool, ClientError> {
    let Some(awaited) = absent_members::find_awaited(tx.vault.db()?, &room.chat, &account).await? else {
        return Ok(true);
    };
    if !remove_awaited(tx, room, tx.owner.account.id(), account).await? {
        return Ok(false);
    }
    let removed = Unread { removed: Some(account), ..Unread::default() };
    if room::by_id(tx.vault.db()?, &awaited.room)
        .await?
        .is_some_and(|former| former.state == RoomState::Active)
    {
        // Otherwise they would go on writing there, unheard.
        tx.tell(&awaited.room, &removed).await?;
    }
    tx.tell(&room.room, &removed).await.map(|()| true)
}

/// Stops awaiting those whom the founder is not going to invite, and tells the founder of removals that they have missed.
pub(super) async fn take_awaited(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: AccountId,
    invited: &[AccountId],
) -> Result<(), ClientError> {
    if !room.is_current() || !is_founder(tx, room, &by).await? {
        return Ok(());
    }
    let (own, context) = (tx.owner.account.id(), contexts::newest(tx.vault.db()?, &room.room).await?);
    let mut accounts = Vec::new();
    for AwaitedMember { account, home, .. } in absent_members::awaited(tx.vault.db()?, &room.chat).await? {
        if !invited.contains(&account) {
            absent_members::stop_awaiting(tx.vault.db()?, &room.chat, &account).await?;
            end_audience(tx, room, &account).await?;
            accounts.extend(home.as_ref().map(|_| account));
            // The chat shows this as a removal, so a rival successor must not undo it unnoticed.
            if home.is_some()
                && context.as_ref().is_some_and(|context| may_remove(context, &by, &account))
                && !absent_members::is_removed(tx.vault.db()?, &room.chat, &account).await?
            {
                absent_members::put_removal(tx.vault.db()?, &room.chat, &account, &by).await?;
            }
        } else if home.is_none()
            && context.as_ref().is_some_and(|context| may_remove(context, &own, &account))
        {
            tx.tell(&room.room, &Unread { removed: Some(account), ..Unread::default() }).await?;
        }
    }
    if accounts.is_empty() {
        return Ok(());
    }
    let left_out = RoomEvent::Removed { by: Some(by), accounts };
    room_events::put(tx, &room.room, Some(by), &left_out, EventTime::Decided(None)).await
}
