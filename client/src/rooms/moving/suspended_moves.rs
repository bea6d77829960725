//! Keeps somebody from taking a group along if their former relay has suspended them (spec/directory.md, "Leavers"). If that relay was
//! down during the move, the founder and the members who have followed go back when it answers.

use std::collections::BTreeMap;

use posthouse_spec::policy::Member;
use posthouse_spec::{Domain, RoomId};

use super::switch;
use super::unsettled_moves::{self, UnsettledMove, former_home};
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::verification;
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::devices;
use crate::vault::rooms::displaced_chats::{self, DisplacedChat};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::{self, Succession};
use crate::vault::rooms::{memberships, room, roster_checks};

/// Minimum delay before a former relay that does not answer is asked again, milliseconds. The delay grows with the successor's age.
const MIN_RETRY_MS: u64 = 30_000;

/// Returns the relay that has suspended this account, if the other members of a room still know the account there.
pub(crate) async fn own_suspension(context: &Context, id: &RoomId) -> Result<Option<Domain>, ClientError> {
    let (own, home) = (context.owner.account.id(), &context.owner.alias.domain);
    let former = former_home(context.vault.read().await?.db()?, id, &own, home)?;
    let Some(former) = former else { return Ok(None) };
    Ok((verification::is_suspended_at(context, &own, &former).await? == Some(true)).then_some(former))
}

/// Gives up the unsettled successors whose founder turns out to be suspended. The other members do not follow them while the suspension
/// lasts. This is a part of the comparison of all rooms.
pub(crate) async fn withdraw_moves(context: &Context) -> Result<Vec<Event>, ClientError> {
    let (mut events, mut answers) = (Vec::new(), BTreeMap::new());
    let chats = room::open_chats(context.vault.read().await?.db()?)?;
    for chat in chats.iter().filter(|chat| chat.is_group() && chat.room != chat.chat) {
        let mut tx = ClientTx::begin(context).await?;
        let unsettled = unsettled_moves::find(&mut tx, &chat.room)?;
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
            if unsettled_moves::find(&mut tx, &chat.room)?.contains(&found) {
                decide(&mut tx, found, is_suspended)?;
            }
            events.extend(tx.commit().await?.0);
            context.signals.want_work();
        }
    }
    Ok(events)
}

/// Settles or withdraws a move by the answer of the former relay, or asks again later. That relay gets no second chance to undo a move.
fn decide(
    tx: &mut ClientTx<'_>,
    UnsettledMove { room: id, succession, former_home, .. }: UnsettledMove,
    is_suspended: Option<bool>,
) -> Result<(), ClientError> {
    let (now, is_own, previous) = (tx.now, succession.founder == tx.owner.account.id(), succession.previous);
    let db = tx.vault.db()?;
    match is_suspended {
        None => {
            let age = now.0.saturating_sub(room::created(db, &id)?.0);
            roster_checks::hasten(db, now.after(MIN_RETRY_MS.max(age / 2)))?;
        }
        Some(false) if succession.is_settled => {}
        Some(false) => {
            successors::put(db, &id, &Succession { is_settled: true, ..succession }, Some(now))?;
        }
        Some(true) => {
            let withdrawn = Succession { abandoned: true, suspended_at: Some(former_home), ..succession };
            successors::put(db, &id, &withdrawn, Some(now))?;
            switch::relink(tx, &id)?;
            if is_own {
                room::set_awaited(tx.vault.db()?, &previous, now)?;
                let entry =
                    DisplacedChat { room: previous, claim: None, founds: false, attempts: 0, due: now };
                displaced_chats::put(tx.vault.db()?, &entry)?;
            }
        }
    }
    Ok(())
}

/// Takes a withdrawn move up again if a member has made a commit in its room after all, and its founder still waits to be let in.
/// Returns whether it did.
pub(crate) fn resume_move(tx: &mut ClientTx<'_>, room: &RoomRow, by: &Member) -> Result<bool, ClientError> {
    let (own, now, db) = (tx.owner.account.id(), tx.now, tx.vault.db()?);
    let Some((id, found)) = unsettled_moves::withdrawn(db, &room.room)? else { return Ok(false) };
    let is_waiting = if found.founder == own {
        room::by_id(db, &room.current)?.is_some_and(|current| current.state == RoomState::Broken)
    } else {
        room.current == found.previous
            && former_home(db, &room.current, &found.founder, &found.hub)?.is_some()
    };
    if !is_waiting
        || [found.founder, own].contains(&by.account)
        || !memberships::belongs(db, room, &by.account)?
        || !devices::is_active(tx, &by.account, &by.device)?
    {
        return Ok(false);
    }
    let resumed = Succession { abandoned: false, suspended_at: None, ..found };
    successors::put(tx.vault.db()?, &id, &resumed, Some(now))?;
    switch::relink(tx, &id)?;
    // The member may not know of the suspension yet.
    unsettled_moves::check_soon(tx, &room.room)?;
    Ok(true)
}
