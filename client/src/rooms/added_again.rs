//! Ends removals by the later decision to add the person again.
//!
//! A commit does not show whether it adds somebody on purpose, or because a founder has missed their removal. So the member who adds
//! them says so, with the time, and admins pass that on. Of a removal and an addition, the later one counts.

use posthouse_spec::cbor::List;
use posthouse_spec::content::{AddedAgain, Unread};
use posthouse_spec::limits::MAX_UNREAD;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Millis};

use super::client_tx::ClientTx;

use crate::error::ClientError;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::rooms::changes::Automatic;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{absent_members, added_again, changes, contexts};

/// Handles this device's decision to add somebody. If they had been removed, it tells the other members.
pub(crate) async fn decide(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: AccountId,
) -> Result<(), ClientError> {
    let added = AddedAgain { account, time: tx.time() };
    if absent_members::is_removed(tx.vault.db()?, &room.chat, &account).await?
        && end_removal(tx, room, &added).await?
    {
        tx.tell(&room.room, &Unread { added_again: List::new(vec![added]).ok(), ..Unread::default() })
            .await?;
    }
    Ok(())
}

/// Processes the additions that a member tells of.
pub(super) async fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    all: &[AddedAgain],
) -> Result<(), ClientError> {
    let by = &message.account;
    if contexts::newest(tx.vault.db()?, &room.current)
        .await?
        .is_none_or(|context| context.role(by) < context.policy.add)
    {
        return Ok(());
    }
    for added in all.iter().filter(|added| added.account != *by) {
        // A time in the future would undo later removals.
        let added = AddedAgain { time: added.time.min(message.received), ..*added };
        let removal = absent_members::find_removal(tx.vault.db()?, &room.chat, &added.account).await?;
        if removal.is_none_or(|removal| removal.time < added.time) {
            end_removal(tx, room, &added).await?;
        }
    }
    Ok(())
}

/// Returns `false` if the person is banned.
async fn end_removal(tx: &mut ClientTx<'_>, room: &RoomRow, added: &AddedAgain) -> Result<bool, ClientError> {
    let (db, account) = (tx.vault.db()?, &added.account);
    if contexts::newest(db, &room.current).await?.is_none_or(|context| context.is_banned(account)) {
        return Ok(false);
    }
    if absent_members::is_removed(db, &room.chat, account).await? {
        absent_members::lift_removal(db, &room.chat, account).await?;
        absent_members::stop_awaiting(db, &room.chat, account).await?;
        changes::withdraw(db, &room.current, account, Automatic::Removal).await?;
    }
    added_again::put(db, &room.chat, added).await?;
    tx.work = true;
    Ok(true)
}

/// Checks whether somebody was added again after the time of a removal, of which this device learns only now.
pub(super) async fn is_later(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    removed: Millis,
) -> Result<bool, ClientError> {
    Ok(added_again::find(tx.vault.db()?, &room.chat, account).await?.is_some_and(|added| added > removed))
}

/// Returns the additions that this device passes on. Only an admin does that, and only in a group that has moved.
pub(super) async fn to_pass_on(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
) -> Result<Option<List<AddedAgain, MAX_UNREAD>>, ClientError> {
    let own = tx.owner.account.id();
    if room.chat == room.room
        || contexts::newest(tx.vault.db()?, &room.current)
            .await?
            .is_none_or(|context| context.role(&own) < Role::Admin)
    {
        return Ok(None);
    }
    Ok(List::new(added_again::newest(tx.vault.db()?, &room.chat).await?).ok().filter(|all| !all.is_empty()))
}
