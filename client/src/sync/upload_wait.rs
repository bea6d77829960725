//! How long a sync that runs once waits for uploads.

use std::time::Duration;

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::{Event, Notice};
use crate::vault::files::{large_pictures, uploads};
use posthouse_runtime::time;

/// Time that files get in a brief sync after everything else is done.
pub(super) const GRACE: Duration = Duration::from_secs(3);

/// How long a sync that runs once waits for the files of messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UploadWait {
    /// For as long as they make progress.
    Whole,
    /// For a few seconds. Large pictures and deletions on the relay are still waited for, because they are small.
    Brief,
}

/// Returns when `timeout` has passed without progress of a transfer that the sync waits for.
pub(super) async fn timed_out(
    context: &Context,
    wait: UploadWait,
    timeout: Duration,
) -> Result<(), ClientError> {
    loop {
        let moved = context.transfers.moved();
        time::sleep(timeout).await;
        let has_moved = context.transfers.moved() > moved;
        if !has_moved || (wait == UploadWait::Brief && !is_picture_due(context).await?) {
            return Ok(());
        }
    }
}

/// Returns whether a large picture is to be uploaded, or a file to be deleted on the relay.
pub(super) async fn has_small_work(context: &Context) -> Result<bool, ClientError> {
    let released = uploads::released(context.vault.read().await?.db()?)?;
    Ok(!released.is_empty() || is_picture_due(context).await?)
}

/// Emits a notice if a file still waits to be uploaded.
pub(super) async fn tell_waiting(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let waiting = uploads::all(context.vault.read().await?.db()?, clock::now())?;
    let unsent = waiting.iter().filter(|upload| !upload.requested).map(|upload| upload.local).max();
    let detail = match unsent {
        Some(local) => {
            format!(
                "a file in message {local} is still waiting to be uploaded: run `posthouse retry {local}` \
                 to finish all uploads"
            )
        }
        None if waiting.is_empty() => return Ok(()),
        None => "a file that others have requested is still waiting to be uploaded: run `posthouse listen` to upload it"
            .to_owned(),
    };
    let notice = Notice { code: "upload-waits".to_owned(), detail, alias: None, room: None };
    emitter.emit(Event::Notice(notice)).await;
    Ok(())
}

async fn is_picture_due(context: &Context) -> Result<bool, ClientError> {
    let due = large_pictures::next_due(context.vault.read().await?.db()?)?;
    Ok(due.is_some_and(|due| due.0 <= clock::now().0))
}
