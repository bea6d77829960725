//! Keeps the large pictures of this account's profile, and of the rooms for which this device has chosen one, on the relay.
//!
//! No message waits for this: without the large version, readers have the small one.

use std::time::Duration;

use posthouse_runtime::time::timeout;
use posthouse_spec::Millis;

use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::files::announcement::upload_chunk;
use crate::rooms::profiles::large_picture;
use crate::vault::files::large_pictures::{self, LargePicture};

/// Delay after a temporary failure, and minimum interval between two uploads, milliseconds: five minutes.
const SOON_MS: u64 = 5 * 60 * 1000;
/// Delay after a refusal, milliseconds: one day.
const LATER_MS: u64 = 24 * 60 * 60 * 1000;
/// Maximum time between two looks at the clock, which may be set, or stand still while the machine sleeps.
const MAX_SLEEP: Duration = Duration::from_secs(60 * 60);

/// Keeps the pictures on the relay until the connection ends. Returns only errors of the vault.
pub(super) async fn run(context: &Context) -> Result<(), ClientError> {
    large_picture::follow_own(context).await?;
    loop {
        // Before the look at the vault, so that nothing is missed.
        let changed = context.signals.files.notified();
        tokio::pin!(changed);
        changed.as_mut().enable();
        let mut wait = MAX_SLEEP;
        // A message that has not arrived yet may replace a picture.
        if context.signals.is_caught_up() {
            upload_due(context).await?;
            if let Some(due) = large_pictures::next_due(context.vault.read().await?.db()?)? {
                wait = wait.min(Duration::from_millis(due.0.saturating_sub(clock::now().0)));
            }
        }
        let _ = timeout(wait, changed).await;
    }
}

/// Uploads the pictures that are new, or half of whose time on the relay has passed.
async fn upload_due(context: &Context) -> Result<(), ClientError> {
    let vault = &context.vault;
    loop {
        let due = large_pictures::due(vault.read().await?.db()?, clock::now())?;
        let Some(picture) = due else { return Ok(()) };
        let delay = match upload(context, &picture).await {
            Ok(expires) => SOON_MS.max(expires.0.saturating_sub(clock::now().0) / 2),
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) => {
                tracing::info!(%error, "a large picture was not uploaded; trying again later");
                if error.is_temporary() { SOON_MS } else { LATER_MS }
            }
        };
        let mut tx = vault.begin().await?;
        let is_current = large_pictures::postpone(tx.db()?, &picture.file, clock::now().after(delay))?;
        tx.commit().await?;
        if !is_current {
            context.signals.files.notify_waiters();
        }
        context.signals.connection.notify_one();
    }
}

/// Uploads a picture unless the relay has it. Returns until when the relay keeps it.
async fn upload(context: &Context, picture: &LargePicture) -> Result<Millis, ClientError> {
    // If another device has chosen the picture, this one gets it first, to be able to upload it again.
    let sealed = large_picture::chunk(context, picture).await?;
    upload_chunk(context, &picture.file, sealed).await
}
