//! Deletion of old messages during a sync: at its start and every hour, and disappearing messages
//! when they expire. Decrypted copies of their files are deleted with them.

use std::time::Duration;

use posthouse_runtime::time;
use posthouse_runtime::time::Instant;

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::files::kept::delete_copies;
use crate::history::retention::{delete_expired, delete_old};
use crate::model::event::Event;
use crate::vault::messages::expiry;

/// Interval between checks for messages that exceed their retention time.
const AGAIN_AFTER: Duration = Duration::from_secs(60 * 60);
/// Interval between checks for decrypted copies that are not needed any more.
const COPIES_AFTER: Duration = Duration::from_secs(30);
/// Interval at which deleted data is erased from the vault's files. It is promised to be gone within a minute.
const ERASE_AFTER: Duration = Duration::from_secs(20);

/// Deletes old and expired messages until an error occurs.
pub(super) async fn watch(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let mut copies_due = Instant::now() + COPIES_AFTER;
    loop {
        delete_old(&context.vault).await?;
        let again = Instant::now() + AGAIN_AFTER;
        while Instant::now() < again {
            let next = expiry::next(context.vault.read().await?.db()?)?;
            let wait = next.map(|next| Duration::from_millis(next.0.saturating_sub(clock::now().0)));
            let due = wait.map_or(again, |wait| again.min(Instant::now() + wait));
            tokio::select! {
                () = time::sleep_until(due) => delete_due(context, emitter).await?,
                () = time::sleep_until(copies_due) => {
                    delete_copies(&context.vault).await?;
                    copies_due = Instant::now() + COPIES_AFTER;
                }
                () = context.signals.timers.notified() => {}
            }
        }
    }
}

/// Deletes the messages that have expired, and reports them.
pub(super) async fn delete_due(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let locals = delete_expired(&context.vault).await?;
    if !locals.is_empty() {
        emitter.emit(Event::Disappeared { locals }).await;
    }
    Ok(())
}

/// Erases deleted messages and used keys from the vault's files, whichever task has deleted them. Never returns.
pub(super) async fn erase(context: &Context) {
    loop {
        time::sleep(ERASE_AFTER).await;
        context.vault.erase_deleted().await;
    }
}
