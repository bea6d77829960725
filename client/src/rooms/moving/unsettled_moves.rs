//! Finds the moves of a group that its founder's former relay can still undo by reporting a suspension, and those that it has undone
//! (spec/directory.md, "Leavers").

use std::collections::BTreeSet;

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain, RoomId};
use rusqlite::Connection;

use super::membership::left_behind;
use super::{leavers, lineage, refused_offers};
use crate::error::{ClientError, VaultError};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::{self, Succession};
use crate::vault::rooms::{members, memberships, room};

/// A successor whose founder has changed relays, and may have been suspended at the former one.
#[derive(PartialEq)]
pub(crate) struct UnsettledMove {
    pub(crate) room: RoomId,
    pub(crate) succession: Succession,
    pub(crate) former_home: Domain,
    /// Whether a suspension would still undo the move.
    pub(crate) is_open: bool,
}

/// Returns an account's home in a room with other members, unless that is still its `home`.
pub(crate) fn former_home(
    db: &Connection,
    id: &RoomId,
    account: &AccountId,
    home: &Domain,
) -> Result<Option<Domain>, VaultError> {
    let chat = room::chat_id(db, id)?;
    let members = members::select(db, id, Some(&chat))?;
    let then = members.iter().find(|member| member.row.account == *account).map(|member| &member.row.home);
    Ok(then.filter(|then| members.len() > 1 && *then != home).cloned())
}

/// Schedules the comparison of all rooms, which asks the former relay, if a move that has led to a group's current room is unsettled.
pub(crate) fn check_soon(tx: &mut ClientTx<'_>, current: &RoomId) -> Result<(), ClientError> {
    if !find(tx, current)?.is_empty() {
        tx.compare_rooms_soon()?;
    }
    Ok(())
}

/// Returns the unsettled moves that have led to a group's current room. Of a founder's devices, only the one that has made the move
/// finds it.
pub(crate) fn find(tx: &mut ClientTx<'_>, current: &RoomId) -> Result<Vec<UnsettledMove>, ClientError> {
    let (own, mut is_alone, mut unsettled) = (tx.owner.account.id(), true, Vec::new());
    let mut entered = BTreeSet::from([own]);
    for id in [vec![*current], successors::followed_from(tx.vault.db()?, current)?].concat() {
        let db = tx.vault.db()?;
        let room = room::by_id(db, &id)?.filter(|room| room.current == *current);
        let (Some(room), Some(succession)) = (room, successors::find(db, &id)?) else { break };
        let (Succession { founder, previous, hub, .. }, is_founded) = (&succession, room.first_epoch.0 == 0);
        is_alone = is_alone && is_founded && left_behind::is_alone(tx, &room)?;
        entered.extend(lineage::entered(tx, &id));
        let home = if *founder == own { tx.owner.alias.domain.clone() } else { hub.clone() };
        if (is_alone || !succession.is_settled)
            && (is_founded || *founder != own && lineage::has_founders_leaf(tx, &room, founder))
            && let Some(former_home) = former_home(tx.vault.db()?, previous, founder, &home)?
        {
            // After this time, the members could not catch up in the previous room.
            let is_recent = tx.now < room::created(tx.vault.db()?, &id)?.after(RETENTION_MS);
            let is_open = is_alone || is_recent && is_split(tx.vault.db()?, &room, &succession, &entered)?;
            unsettled.push(UnsettledMove { room: id, succession, former_home, is_open });
        }
    }
    Ok(unsettled)
}

/// Checks whether a member has not `entered` a successor, and no admin has, whom that member would follow.
fn is_split(
    db: &Connection,
    room: &RoomRow,
    succession: &Succession,
    entered: &BTreeSet<AccountId>,
) -> Result<bool, VaultError> {
    let Some(context) = owners::decided_context(db, &succession.previous)? else { return Ok(false) };
    let mut is_missing = false;
    for member in members::list(db, &succession.previous)? {
        let account = member.row.account;
        if account == succession.founder || !memberships::belongs(db, room, &account)? {
            continue;
        }
        if entered.contains(&account) && context.role(&account) >= Role::Admin {
            return Ok(false);
        }
        is_missing |= !entered.contains(&account) && !owners::is_gone(db, room, &account)?;
    }
    Ok(is_missing)
}

/// Returns the withdrawn successor that a room is or continues.
pub(crate) fn withdrawn(db: &Connection, room: &RoomId) -> Result<Option<(RoomId, Succession)>, VaultError> {
    for id in [vec![*room], successors::followed_from(db, room)?].concat() {
        if let Some(found) = successors::find(db, &id)?.filter(|found| found.suspended_at.is_some()) {
            return Ok(Some((id, found)));
        }
    }
    Ok(None)
}

/// Learns of the suspension for which the account leaves the room `from`, if that is the reason. Another device may have found it.
/// Returns whether it is.
pub(crate) fn take_withdrawal(tx: &mut ClientTx<'_>, from: &RoomId) -> Result<bool, ClientError> {
    let Some((_, Succession { founder, previous, suspended_at: Some(relay), .. })) =
        withdrawn(tx.vault.db()?, from)?
    else {
        return Ok(false);
    };
    if founder != tx.owner.account.id() {
        leavers::note_suspension(tx.vault.db()?, &previous, &founder, &relay)?;
    }
    refused_offers::forget_losers(tx, &previous, &founder)?;
    Ok(true)
}
