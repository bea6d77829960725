//! Rejoining rooms whose state this device has lost, and requesting messages that could not be
//! decrypted.

use std::time::Duration;

use posthouse_spec::Millis;

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::repair::lost_state::LONGEST_WAIT_MS;
use crate::rooms::repair::{lost_state, undecrypted};
use crate::vault::rooms::lost_states;
use crate::vault::rooms::lost_states::PendingRejoin;

/// Minimum wait until the next attempt. Prevents a busy loop after a change of the clock.
const MIN_WAIT: Duration = Duration::from_millis(10);

/// Returns the rooms where an attempt is due.
pub(super) async fn due(context: &Context) -> Result<Vec<PendingRejoin>, ClientError> {
    let due = lost_states::due(context.vault.read().await?.db()?, clock::now(), LONGEST_WAIT_MS)?;
    // The mailbox may contain the missing commits, and messages before them can be decrypted only
    // in order.
    Ok(due.into_iter().filter(|row| row.lost || context.signals.is_caught_up()).collect())
}

pub(super) async fn advance(
    context: &Context,
    emitter: &Emitter,
    row: PendingRejoin,
) -> Result<(), ClientError> {
    let advanced = Box::pin(lost_state::advance(context, &row)).await?;
    emitter.emit_all(advanced.events).await;
    Ok(())
}

/// Requests undecryptable messages again, in all rooms where this is due.
pub(super) async fn ask(context: &Context) -> Result<(), ClientError> {
    let now = clock::now();
    let waiting = undecrypted::waiting(context.vault.read().await?.db()?, now)?;
    for (room, _) in waiting.into_iter().filter(|(_, due)| *due <= now) {
        let mut tx = ClientTx::begin(context).await?;
        undecrypted::ask(&mut tx, &room)?;
        tx.commit().await?;
        context.signals.connection.notify_one();
    }
    Ok(())
}

/// Returns the time until the next attempt or request that was not due yet when the pass began.
pub(super) async fn next_due(context: &Context, began: Millis) -> Result<Option<Duration>, ClientError> {
    let mut reader = context.vault.read().await?;
    let attempt = lost_states::next_due(reader.db()?, began)?;
    let now = clock::now();
    let questions = undecrypted::waiting(reader.db()?, now)?.into_iter().map(|(_, due)| due);
    let due = attempt.into_iter().chain(questions.filter(|due| *due > began)).min();
    Ok(due.map(|due| Duration::from_millis(due.0.saturating_sub(now.0)).max(MIN_WAIT)))
}
