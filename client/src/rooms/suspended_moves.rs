//! Keeps this account from taking a group along if its former relay has suspended it (spec/directory.md, "Leavers").

use posthouse_spec::policy::Member;
use posthouse_spec::{Domain, RoomId};

use super::client_tx::ClientTx;
use super::membership::left_behind;
use super::{devices, switch};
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

/// Returns the relay that has suspended this account, if the other members of a room still know the account there.
pub(crate) async fn own_suspension(context: &Context, id: &RoomId) -> Result<Option<Domain>, ClientError> {
    Ok(is_own_suspended(context, id).await?.and_then(|(relay, is_suspended)| is_suspended.then_some(relay)))
}

/// Returns the [`former_home`] and whether it has suspended this account, if it answers.
async fn is_own_suspended(context: &Context, id: &RoomId) -> Result<Option<(Domain, bool)>, ClientError> {
    let former = former_home(context, context.vault.read().await?.db()?, id).await?;
    let Some(former) = former else { return Ok(None) };
    let answer = verification::is_suspended_at(context, &context.owner.account.id(), &former).await?;
    Ok(answer.map(|is_suspended| (former, is_suspended)))
}

/// Returns this account's home in a room with other members, if the account has moved since.
async fn former_home(
    context: &Context,
    db: &mut SqliteConnection,
    id: &RoomId,
) -> Result<Option<Domain>, VaultError> {
    let chat = room::chat_id(db, id).await?;
    let members = members::select(db, id, Some(&chat)).await?;
    let own = members.iter().find(|member| member.row.account == context.owner.account.id());
    let home = own.map(|own| own.row.home.clone());
    Ok(home.filter(|home| members.len() > 1 && *home != context.owner.alias.domain))
}

/// Gives up the successors that this device has founded while the former relay did not answer, if that relay turns out to have suspended
/// the account. The members do not follow them while the suspension lasts. This is a part of the comparison of all rooms.
pub(crate) async fn withdraw_moves(context: &Context) -> Result<Vec<Event>, ClientError> {
    let mut events = Vec::new();
    if context.owner.account.now().homes().len() < 2 {
        return Ok(events);
    }
    let chats = room::open_chats(context.vault.read().await?.db()?).await?;
    for chat in chats.iter().filter(|chat| chat.is_group() && chat.first_epoch.0 == 0) {
        let mut tx = ClientTx::begin(context).await?;
        let found = unfollowed_move(context, &mut tx, &chat.room).await?;
        tx.commit().await?;
        let Some((_, Succession { previous, .. })) = found else { continue };
        let is_suspended = match is_own_suspended(context, &previous).await {
            Err(error @ ClientError::Vault(_)) => return Err(error),
            answer => answer.unwrap_or_default().map(|(_, is_suspended)| is_suspended),
        };
        let mut tx = ClientTx::begin(context).await?;
        if is_suspended.is_none() {
            let age = tx.now.0.saturating_sub(room::created(tx.vault.db()?, &chat.room).await?.0);
            let due = tx.now.after(MIN_RETRY_MS.max(age / 2));
            roster_checks::hasten(tx.vault.db()?, due).await?;
        }
        // A member may have followed meanwhile.
        if is_suspended == Some(true)
            && let Some((id, succession)) = unfollowed_move(context, &mut tx, &chat.room).await?
        {
            let now = tx.now;
            successors::put(tx.vault.db()?, &id, &Succession { abandoned: true, ..succession }, Some(now))
                .await?;
            switch::relink(&mut tx, &id).await?;
            room::set_awaited(tx.vault.db()?, &previous, now).await?;
            let entry = Reentry { room: previous, claim: None, founds: false, attempts: 0, due: now };
            reentries::put(tx.vault.db()?, &entry).await?;
        }
        events.extend(tx.commit().await?.0);
        context.signals.want_work();
    }
    Ok(events)
}

/// Takes a withdrawn move up again if a member has made a commit in its room after all, and this device still waits to be let in.
/// Returns whether it did.
pub(super) async fn resume_move(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &Member,
) -> Result<bool, ClientError> {
    let (own, now, db) = (tx.owner.account.id(), tx.now, tx.vault.db()?);
    let is_waiting =
        room::by_id(db, &room.current).await?.is_some_and(|current| current.state == RoomState::Broken);
    if !is_waiting
        || by.account == own
        || !memberships::belongs(db, room, &by.account).await?
        || !devices::is_active(tx, &by.account, &by.device).await?
    {
        return Ok(false);
    }
    let db = tx.vault.db()?;
    for id in [vec![room.room], successors::followed_from(db, &room.room).await?].concat() {
        if let Some(found) =
            successors::find(db, &id).await?.filter(|found| found.abandoned && found.founder == own)
        {
            successors::put(db, &id, &Succession { abandoned: false, ..found }, Some(now)).await?;
            return switch::relink(tx, &id).await.map(|()| true);
        }
    }
    Ok(false)
}

/// Returns the first successor that this device has founded since the account's move, if nobody else has entered it or a later one.
async fn unfollowed_move(
    context: &Context,
    tx: &mut ClientTx<'_>,
    current: &RoomId,
) -> Result<Option<(RoomId, Succession)>, ClientError> {
    for id in [vec![*current], successors::followed_from(tx.vault.db()?, current).await?].concat() {
        let db = tx.vault.db()?;
        let founded = room::by_id(db, &id).await?.filter(|room| room.first_epoch.0 == 0);
        let (Some(founded), Some(succession)) = (founded, successors::find(db, &id).await?) else { break };
        if founded.current != *current || !left_behind::is_alone(tx, &founded).await? {
            break;
        }
        if former_home(context, tx.vault.db()?, &succession.previous).await?.is_some() {
            return Ok(Some((id, succession)));
        }
    }
    Ok(None)
}
