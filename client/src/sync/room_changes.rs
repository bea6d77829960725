//! Execution of requested changes of rooms.

use std::time::Duration;

use futures::{StreamExt as _, stream};
use posthouse_spec::{Millis, RoomId};

use super::emitter::Emitter;
use super::pending::PassOutcome;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::change;
use crate::vault::db::deadlines;
use crate::vault::rooms::changes;

/// Number of rooms that are processed concurrently.
const AT_ONCE: usize = 8;
/// Minimum wait until the next change. Prevents a busy loop after a change of the clock.
const MIN_WAIT: Duration = Duration::from_millis(10);

/// Executes the possible changes in all rooms. A hub that does not answer delays only its own
/// rooms.
///
/// # Errors
/// The vault cannot be read or written. Other errors are stored with the change.
pub(super) async fn process(context: &Context, emitter: &Emitter) -> Result<PassOutcome, ClientError> {
    let mut outcome = PassOutcome::default();
    let mut tx = context.vault.begin().await?;
    let now = clock::now();
    deadlines::clamp(tx.db()?, now).await?;
    let rooms = changes::rooms(tx.db()?, now).await?;
    tx.commit().await?;
    let advances = rooms.into_iter().map(|room| advance(context, emitter, room));
    let mut advanced = stream::iter(advances).buffer_unordered(AT_ONCE);
    while let Some(retry) = advanced.next().await {
        outcome.retry |= retry?;
    }
    Ok(outcome)
}

/// Processes one room. Returns true if a relay was unreachable.
async fn advance(context: &Context, emitter: &Emitter, room: RoomId) -> Result<bool, ClientError> {
    let advanced = change::advance(context, &room).await?;
    emitter.emit_all(advanced.events).await;
    Ok(advanced.again)
}

/// Returns the time until the next change that waits for nothing else, and that was not due yet
/// when the pass began.
pub(super) async fn next_due(context: &Context, began: Millis) -> Result<Option<Duration>, ClientError> {
    let due = changes::next_due(context.vault.read().await?.db()?, began).await?;
    let now = clock::now();
    Ok(due.map(|due| Duration::from_millis(due.0.saturating_sub(now.0)).max(MIN_WAIT)))
}

/// Returns true if a change is in progress that needs no action of the user.
pub(super) async fn is_moving(context: &Context) -> Result<bool, ClientError> {
    Ok(changes::is_moving(context.vault.read().await?.db()?).await?)
}
