//! Rejoining rooms whose state this device has lost, and requesting messages that could not be
//! decrypted.

use std::time::Duration;

use futures::{StreamExt as _, stream};
use posthouse_spec::Millis;

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::rejoin::LONGEST_WAIT_MS;
use crate::rooms::{rejoin, undecrypted};
use crate::vault::rooms::rejoins;
use crate::vault::rooms::rejoins::PendingRejoin;

/// Number of rooms that are processed concurrently.
const AT_ONCE: usize = 4;
/// Minimum wait until the next attempt. Prevents a busy loop after a change of the clock.
const MIN_WAIT: Duration = Duration::from_millis(10);

/// Rejoins all rooms where an attempt is due.
///
/// # Errors
/// The vault cannot be read or written. Other errors are retried later.
pub(super) async fn rejoin_due(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let due = rejoins::due(context.vault.read().await?.db()?, clock::now(), LONGEST_WAIT_MS).await?;
    // The mailbox may contain the missing commits, and messages before them can be decrypted only
    // in order.
    let ready = due.into_iter().filter(|row| row.lost || context.signals.is_caught_up());
    let attempts = ready.map(|row| advance(context, emitter, row));
    let mut attempted = stream::iter(attempts).buffer_unordered(AT_ONCE);
    while let Some(outcome) = attempted.next().await {
        outcome?;
    }
    Ok(())
}

async fn advance(context: &Context, emitter: &Emitter, row: PendingRejoin) -> Result<(), ClientError> {
    let advanced = Box::pin(rejoin::advance(context, &row)).await?;
    emitter.emit_all(advanced.events).await;
    Ok(())
}

/// Requests undecryptable messages again, in all rooms where this is due.
pub(super) async fn ask(context: &Context) -> Result<(), ClientError> {
    let now = clock::now();
    let waiting = undecrypted::waiting(context.vault.read().await?.db()?, now).await?;
    for (room, _) in waiting.into_iter().filter(|(_, due)| *due <= now) {
        let mut tx = ClientTx::begin(context).await?;
        undecrypted::ask(&mut tx, &room).await?;
        tx.commit().await?;
        context.signals.connection.notify_one();
    }
    Ok(())
}

/// Returns the time until the next attempt or request that was not due yet when the pass began.
pub(super) async fn next_due(context: &Context, began: Millis) -> Result<Option<Duration>, ClientError> {
    let mut reader = context.vault.read().await?;
    let attempt = rejoins::next_due(reader.db()?, began).await?;
    let now = clock::now();
    let questions = undecrypted::waiting(reader.db()?, now).await?.into_iter().map(|(_, due)| due);
    let due = attempt.into_iter().chain(questions.filter(|due| *due > began)).min();
    Ok(due.map(|due| Duration::from_millis(due.0.saturating_sub(now.0)).max(MIN_WAIT)))
}
