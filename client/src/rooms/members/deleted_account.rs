//! Handles the deletion of another account: shared conversations get a system message, and waiting
//! messages fail. Other members remove the account's devices from their rooms.

use posthouse_crypto::identity::Deleted;
use posthouse_spec::AccountId;

use super::owners;
use crate::error::ClientError;
use crate::model::room::RoomEvent;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::{membership, moved_members};
use crate::rooms::{closed, room_events};
use crate::vault::messages::order::{self, EventTime};
use crate::vault::people::{contacts, deleted_accounts};
use crate::vault::rooms::{awaited_members, members, room};

/// Processes a verified account deletion.
pub(crate) fn take(tx: &mut ClientTx<'_>, account: &AccountId, deleted: Deleted) -> Result<(), ClientError> {
    if *account == tx.owner.account.id() || !deleted_accounts::put(tx.vault.db()?, account, deleted)? {
        return Ok(());
    }
    // They may have been the last owner of a group.
    tx.work = true;
    let told = RoomEvent::Deleted { account: *account, by_owner: deleted.by_owner };
    let time = EventTime::At { time: order::believed(Some(deleted.at), tx.time()), id: None };
    for room in members::rooms_of(tx.vault.db()?, account)? {
        room_events::put(tx, &room, Some(*account), &told, time)?;
        if let Some(room) = room::current(tx.vault.db()?, &room)?
            && owners::is_orphaned(tx.vault.db()?, &room)?
        {
            moved_members::plan_move(tx, &room.room)?;
        }
    }
    for chat in awaited_members::chats_of(tx.vault.db()?, account)? {
        let Some(room) = room::current(tx.vault.db()?, &chat)? else { continue };
        room_events::put(tx, &room.room, Some(*account), &told, time)?;
        // They have no leaf whose removal would end the membership.
        membership::apply::left(tx, &room, account, tx.time())?;
    }
    // Messages that they sent before may still arrive, so the room stays open.
    if let Some(room) = room::direct(tx.vault.db()?, account)? {
        let (alias, _) = contacts::alias_and_standing(tx.vault.db()?, account)?;
        let who = alias.map_or_else(|| "their account".to_owned(), |alias| alias.to_string());
        closed::fail_waiting(tx, &room.room, "account-deleted", &format!("{who} was deleted"))?;
    }
    Ok(())
}
