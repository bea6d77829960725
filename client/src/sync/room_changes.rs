//! Execution of requested changes of rooms.

use std::time::Duration;

use posthouse_spec::{Millis, RoomId};

use super::emitter::Emitter;

use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::change;
use crate::rooms::members::owners;
use crate::vault::db::deadlines;
use crate::vault::rooms::{changes, memberships, successors};

/// Minimum wait until the next change. Prevents a busy loop after a change of the clock.
const MIN_WAIT: Duration = Duration::from_millis(10);

/// Returns the rooms that have changes to make.
pub(super) async fn due(context: &Context) -> Result<Vec<RoomId>, ClientError> {
    let mut tx = context.vault.begin().await?;
    let now = clock::now();
    deadlines::clamp(tx.db()?, now)?;
    if context.signals.is_caught_up() {
        memberships::clamp(tx.db()?, context.signals.correct_time(now))?;
    }
    let rooms = changes::rooms(tx.db()?, now)?;
    tx.commit().await?;
    Ok(rooms)
}

/// Processes one room. Returns true if a relay was unreachable.
pub(super) async fn advance(context: &Context, emitter: &Emitter, room: RoomId) -> Result<bool, ClientError> {
    let advanced = change::advance(context, &room).await?;
    emitter.emit_all(advanced.events).await;
    Ok(advanced.again)
}

/// Returns the time until the next change that waits for nothing else, and that was not due yet
/// when the pass began.
pub(super) async fn next_due(context: &Context, began: Millis) -> Result<Option<Duration>, ClientError> {
    let due = changes::next_due(context.vault.read().await?.db()?, began)?;
    let now = clock::now();
    Ok(due.map(|due| Duration::from_millis(due.0.saturating_sub(now.0)).max(MIN_WAIT)))
}

/// Returns true if a change is in progress that needs no action of the user.
pub(super) async fn is_moving(context: &Context) -> Result<bool, ClientError> {
    Ok(changes::is_moving(context.vault.read().await?.db()?)?)
}

/// Queues the end of this account's time as the owner of a successor, where that is due.
pub(super) async fn step_down(context: &Context) -> Result<(), ClientError> {
    let founded =
        successors::founded_below_owner(context.vault.read().await?.db()?, &context.owner.account.id())?;
    if !founded.is_empty() {
        let mut tx = ClientTx::begin(context).await?;
        owners::step_down(&mut tx)?;
        if tx.commit().await?.1 {
            context.signals.want_work();
        }
    }
    Ok(())
}
