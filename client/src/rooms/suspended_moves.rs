//! Keeps somebody from taking a group along if their former relay has suspended them (spec/directory.md, "Leavers"). If that relay was
//! down during the move, the founder and the members who have followed go back when it answers.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::policy::Member;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain, RoomId};

use super::client_tx::ClientTx;
use super::membership::left_behind;
use super::{devices, leavers, lineage, owners, refused_offers, switch};
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::verification;
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::rooms::reentries::{self, Reentry};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::{self, Succession};
use crate::vault::rooms::{members, memberships, room, roster_checks};

/// Minimum delay before a former relay that does not answer is asked again, milliseconds. The delay grows with the successor's age.
const MIN_RETRY_MS: u64 = 30_000;

/// A successor whose founder has changed relays, and may have been suspended at the former one.
#[derive(PartialEq)]
struct UnsettledMove {
    room: RoomId,
    succession: Succession,
    former_home: Domain,
    /// Whether a suspension would still undo the move.
    is_open: bool,
}

/// Returns the relay that has suspended this account, if the other members of a room still know the account there.
pub(crate) async fn own_suspension(context: &Context, id: &RoomId) -> Result<Option<Domain>, ClientError> {
    let (own, home) = (context.owner.account.id(), &context.owner.alias.domain);
    let former = former_home(context.vault.read().await?.db()?, id, &own, home).await?;
    let Some(former) = former else { return Ok(None) };
    Ok((verification::is_suspended_at(context, &own, &former).await? == Some(true)).then_some(former))
}

/// Returns an account's home in a room with other members, unless that is still its `home`.
async fn former_home(
    db: &mut SqliteConnection,
    id: &RoomId,
    account: &AccountId,
    home: &Domain,
) -> Result<Option<Domain>, VaultError> {
    let chat = room::chat_id(db, id).await?;
    let members = members::select(db, id, Some(&chat)).await?;
    let then = members.iter().find(|member| member.row.account == *account).map(|member| &member.row.home);
    Ok(then.filter(|then| members.len() > 1 && *then != home).cloned())
}

/// Schedules [`withdraw_moves`] if a move that has led to a group's current room is unsettled.
pub(crate) async fn check_soon(tx: &mut ClientTx<'_>, current: &RoomId) -> Result<(), ClientError> {
    if !unsettled_moves(tx, current).await?.is_empty() {
        tx.compare_rooms_soon().await?;
    }
    Ok(())
}

/// Gives up the unsettled successors whose founder turns out to be suspended. The other members do not follow them while the suspension
/// lasts. This is a part of the comparison of all rooms.
pub(crate) async fn withdraw_moves(context: &Context) -> Result<Vec<Event>, ClientError> {
    let (mut events, mut answers) = (Vec::new(), BTreeMap::new());
    let chats = room::open_chats(context.vault.read().await?.db()?).await?;
    for chat in chats.iter().filter(|chat| chat.is_group() && chat.room != chat.chat) {
        let mut tx = ClientTx::begin(context).await?;
        let unsettled = unsettled_moves(&mut tx, &chat.room).await?;
        tx.commit().await?;
        for found in unsettled {
            let asked = (found.succession.founder, found.former_home.clone());
            let is_suspended = match answers.get(&asked) {
                _ if !found.is_open => Some(false),
                Some(answer) => *answer,
                None => match verification::is_suspended_at(context, &asked.0, &asked.1).await {
                    Err(error @ ClientError::Vault(_)) => return Err(error),
                    answer => *answers.entry(asked).or_insert(answer.unwrap_or_default()),
                },
            };
            let mut tx = ClientTx::begin(context).await?;
            // The members may have followed meanwhile.
            if unsettled_moves(&mut tx, &chat.room).await?.contains(&found) {
                decide(&mut tx, found, is_suspended).await?;
            }
            events.extend(tx.commit().await?.0);
            context.signals.want_work();
        }
    }
    Ok(events)
}

/// Settles or withdraws a move by the answer of the former relay, or asks again later. That relay gets no second chance to undo a move.
async fn decide(
    tx: &mut ClientTx<'_>,
    UnsettledMove { room: id, succession, former_home, .. }: UnsettledMove,
    is_suspended: Option<bool>,
) -> Result<(), ClientError> {
    let (now, is_own, previous) = (tx.now, succession.founder == tx.owner.account.id(), succession.previous);
    let db = tx.vault.db()?;
    match is_suspended {
        None => {
            let age = now.0.saturating_sub(room::created(db, &id).await?.0);
            roster_checks::hasten(db, now.after(MIN_RETRY_MS.max(age / 2))).await?;
        }
        Some(false) if succession.is_settled => {}
        Some(false) => {
            successors::put(db, &id, &Succession { is_settled: true, ..succession }, Some(now)).await?;
        }
        Some(true) => {
            let withdrawn = Succession { abandoned: true, suspended_at: Some(former_home), ..succession };
            successors::put(db, &id, &withdrawn, Some(now)).await?;
            switch::relink(tx, &id).await?;
            if is_own {
                room::set_awaited(tx.vault.db()?, &previous, now).await?;
                let entry = Reentry { room: previous, claim: None, founds: false, attempts: 0, due: now };
                reentries::put(tx.vault.db()?, &entry).await?;
            }
        }
    }
    Ok(())
}

/// Learns of the suspension for which the account leaves the room `from`, if that is the reason. Another device may have found it.
/// Returns whether it is.
pub(super) async fn take_withdrawal(tx: &mut ClientTx<'_>, from: &RoomId) -> Result<bool, ClientError> {
    let Some((_, Succession { founder, previous, suspended_at: Some(relay), .. })) =
        withdrawn_move(tx.vault.db()?, from).await?
    else {
        return Ok(false);
    };
    if founder != tx.owner.account.id() {
        leavers::note_suspension(tx.vault.db()?, &previous, &founder, &relay).await?;
    }
    refused_offers::forget_losers(tx, &previous, &founder).await?;
    Ok(true)
}

/// Returns the withdrawn successor that a room is or continues.
async fn withdrawn_move(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<(RoomId, Succession)>, VaultError> {
    for id in [vec![*room], successors::followed_from(db, room).await?].concat() {
        if let Some(found) = successors::find(db, &id).await?.filter(|found| found.suspended_at.is_some()) {
            return Ok(Some((id, found)));
        }
    }
    Ok(None)
}

/// Takes a withdrawn move up again if a member has made a commit in its room after all, and its founder still waits to be let in.
/// Returns whether it did.
pub(super) async fn resume_move(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &Member,
) -> Result<bool, ClientError> {
    let (own, now, db) = (tx.owner.account.id(), tx.now, tx.vault.db()?);
    let Some((id, found)) = withdrawn_move(db, &room.room).await? else { return Ok(false) };
    let is_waiting = if found.founder == own {
        room::by_id(db, &room.current).await?.is_some_and(|current| current.state == RoomState::Broken)
    } else {
        room.current == found.previous
            && former_home(db, &room.current, &found.founder, &found.hub).await?.is_some()
    };
    if !is_waiting
        || [found.founder, own].contains(&by.account)
        || !memberships::belongs(db, room, &by.account).await?
        || !devices::is_active(tx, &by.account, &by.device).await?
    {
        return Ok(false);
    }
    let resumed = Succession { abandoned: false, suspended_at: None, ..found };
    successors::put(tx.vault.db()?, &id, &resumed, Some(now)).await?;
    switch::relink(tx, &id).await?;
    // The member may not know of the suspension yet.
    check_soon(tx, &room.room).await?;
    Ok(true)
}

/// Returns the unsettled moves that have led to a group's current room. Of a founder's devices, only the one that has made the move
/// finds it.
async fn unsettled_moves(tx: &mut ClientTx<'_>, current: &RoomId) -> Result<Vec<UnsettledMove>, ClientError> {
    let (own, mut is_alone, mut unsettled) = (tx.owner.account.id(), true, Vec::new());
    let mut entered = BTreeSet::from([own]);
    for id in [vec![*current], successors::followed_from(tx.vault.db()?, current).await?].concat() {
        let db = tx.vault.db()?;
        let room = room::by_id(db, &id).await?.filter(|room| room.current == *current);
        let (Some(room), Some(succession)) = (room, successors::find(db, &id).await?) else { break };
        let (Succession { founder, previous, hub, .. }, is_founded) = (&succession, room.first_epoch.0 == 0);
        is_alone = is_alone && is_founded && left_behind::is_alone(tx, &room).await?;
        entered.extend(lineage::entered(tx, &id));
        let home = if *founder == own { tx.owner.alias.domain.clone() } else { hub.clone() };
        if (is_alone || !succession.is_settled)
            && (is_founded || *founder != own && switch::has_founders_leaf(tx, &room, founder))
            && let Some(former_home) = former_home(tx.vault.db()?, previous, founder, &home).await?
        {
            // After this time, the members could not catch up in the previous room.
            let is_recent = tx.now < room::created(tx.vault.db()?, &id).await?.after(RETENTION_MS);
            let is_open =
                is_alone || is_recent && is_split(tx.vault.db()?, &room, &succession, &entered).await?;
            unsettled.push(UnsettledMove { room: id, succession, former_home, is_open });
        }
    }
    Ok(unsettled)
}

/// Checks whether a member has not `entered` a successor, and no admin has, whom that member would follow.
async fn is_split(
    db: &mut SqliteConnection,
    room: &RoomRow,
    succession: &Succession,
    entered: &BTreeSet<AccountId>,
) -> Result<bool, VaultError> {
    let Some(context) = owners::decided_context(db, &succession.previous).await? else { return Ok(false) };
    let mut is_missing = false;
    for member in members::list(db, &succession.previous).await? {
        let account = member.row.account;
        if account == succession.founder || !memberships::belongs(db, room, &account).await? {
            continue;
        }
        if entered.contains(&account) && context.role(&account) >= Role::Admin {
            return Ok(false);
        }
        is_missing |= !entered.contains(&account) && !owners::is_gone(db, room, &account).await?;
    }
    Ok(is_missing)
}
