//! Acts on owners who are deleted, or have left their team. Nobody gains a role here.

use posthouse_spec::room::Role;

use super::owners;
use crate::error::ClientError;
use crate::model::moving::ChatNotice;
use crate::model::room_change::{RoomChange, Who};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::room_events;
use crate::rooms::teams::team_changes;
use crate::rooms::teams::team_changes::Lists;
use crate::vault::messages::system_messages;
use crate::vault::people::deleted_accounts;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, members};

/// Removes the owners who are gone for good, if this account is another owner. If there is no other one, says so in the chat.
pub(crate) fn remove(tx: &mut ClientTx<'_>, room: &RoomRow, lists: &Lists) -> Result<(), ClientError> {
    let (own, all) = (tx.owner.account.id(), tx.vault.room(&room.room)?.0.context().owners.to_vec());
    let mut gone = Vec::new();
    for owner in &all {
        if deleted_accounts::find(tx.vault.db()?, owner)?.is_some()
            || team_changes::has_surely_left(tx, room, owner, lists)?
        {
            gone.push(*owner);
        }
    }
    if gone.len() == all.len() && !system_messages::is_told_ownerless(tx.vault.db()?, &room.chat)? {
        room_events::put_notice(tx, &room.room, ChatNotice::Ownerless)?;
    }
    if !all.contains(&own) || owners::is_gone(tx.vault.db()?, room, &own)? {
        return Ok(());
    }
    let busy = changes::busy_accounts(tx.vault.db()?, &room.room, tx.now)?;
    for owner in gone {
        if !busy.contains(&owner) && members::find(tx.vault.db()?, &room.room, &owner)?.is_some() {
            // Their role has to end first.
            let member = Who::Account(owner);
            let now = tx.now;
            changes::insert(
                tx.vault.db()?,
                &room.room,
                &RoomChange::Role { member, role: Role::Member },
                Some(&owner),
                now,
            )?;
            changes::insert_automatic_removal(tx.vault.db()?, &room.room, &owner, now)?;
            tx.work = true;
        }
    }
    Ok(())
}
