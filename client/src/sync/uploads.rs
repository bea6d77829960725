//! Uploads files of own messages. A message is sent when the relay has all of its files, so texts overtake files.

use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use posthouse_runtime::time;
use posthouse_runtime::time::timeout;
use posthouse_spec::BlobName;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::BlobStatus;

use super::backoff::Backoff;
use super::emitter::Emitter;
use super::file_probe::{Availability, FileProbe};
use super::large_pictures;
use crate::clock;
use crate::context::Context;
use crate::context::transfers::Transfers;
use crate::error::file::FileFault;
use crate::error::{ClientError, VaultError};
use crate::files::announcement::announce;
use crate::files::at_once::AtOnce;
use crate::files::download;
use crate::files::download::blocking;
use crate::files::kept::delete_draft_files;
use crate::model::event::Event;
use crate::model::message::MessageState;
use crate::model::transfer::{Transfer, TransferStep};
use crate::vault::delivery::outbox;
use crate::vault::files::blobs::BlobRow;
use crate::vault::files::uploads::Upload;
use crate::vault::files::{blobs, uploads};
use crate::vault::messages::message;

/// What is said of a message whose encrypted file was deleted.
const LOST: &str = "the encrypted file is missing in the vault's folder `files`: send it again";

/// Interval after which files that were deleted for everyone are deleted on the relay, at the latest.
const AGAIN_AFTER: Duration = Duration::from_secs(60 * 60);

/// Size up to which a file does not wait for larger ones, bytes: 16 MiB.
const SMALL: u64 = 16 * 1024 * 1024;
/// Number of times that chunks are sent again if the relay has forgotten an upload.
const ANNOUNCEMENTS: u32 = 5;

/// Which files an upload loop sends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Size {
    Small,
    Large,
}

impl Size {
    fn of(upload: &Upload) -> Self {
        if upload.file.size <= SMALL { Self::Small } else { Self::Large }
    }
}

/// Uploads files until the connection ends, small ones beside a large one. Returns only errors of the vault.
pub(super) async fn run(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    sweep(context).await?;
    let (small, large) = (
        Box::pin(upload_all(context, emitter, Size::Small)),
        Box::pin(upload_all(context, emitter, Size::Large)),
    );
    tokio::try_join!(small, large, Box::pin(large_pictures::run(context))).map(drop)
}

async fn upload_all(context: &Context, emitter: &Emitter, size: Size) -> Result<(), ClientError> {
    let (mut backoff, mut probe) = (Backoff::work(), FileProbe::default());
    loop {
        // Before the look at the vault, so that nothing is missed.
        let changed = context.signals.files.notified();
        tokio::pin!(changed);
        changed.as_mut().enable();
        if size == Size::Small {
            // Another device may have removed their chat.
            delete_draft_files(&context.vault).await?;
        }
        let waiting = uploads::all(context.vault.read().await?.db()?, clock::now())?;
        let mut failed = false;
        for file in waiting.iter().filter(|file| Size::of(file) == size) {
            if !uploads::is_waiting(context.vault.read().await?.db()?, file)? {
                continue;
            }
            if file.requested {
                failed |= upload_again(context, file).await?;
                continue;
            }
            match upload(context, file, &mut probe).await {
                Ok(()) => backoff.reset(),
                Err(error @ ClientError::Vault(_)) => return Err(error),
                // The message was deleted meanwhile.
                Err(_) if !uploads::is_waiting(context.vault.read().await?.db()?, file)? => {}
                Err(error) if error.is_temporary() => {
                    tracing::info!(%error, "a file was not uploaded; trying again");
                    let mut tx = context.vault.begin().await?;
                    let reason = format!("a file is waiting to be uploaded: {error}");
                    if uploads::is_waiting(tx.db()?, file)? {
                        message::set_state(tx.db()?, file.local, MessageState::Queued, Some(&reason))?;
                    }
                    tx.commit().await?;
                    failed = true;
                }
                Err(error) => give_up(context, emitter, file.local, &error).await?,
            }
        }
        match release(context).await {
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) => {
                tracing::info!(%error, "deleted files are still on the relay; trying again");
                failed = true;
            }
            Ok(()) => {}
        }
        context.signals.connection.notify_one();
        if failed {
            time::sleep(backoff.next()).await;
            continue;
        }
        let due = uploads::next_due(context.vault.read().await?.db()?)?;
        let wait = due.map(|due| Duration::from_millis(due.0.saturating_sub(clock::now().0)));
        let wait = wait.filter(|wait| !wait.is_zero()).map_or(AGAIN_AFTER, |wait| wait.min(AGAIN_AFTER));
        let _ = timeout(wait, changed).await;
    }
}

/// Deletes encrypted chunks that belong to no file. Only a crash leaves such chunks.
async fn sweep(context: &Context) -> Result<(), ClientError> {
    let known: HashSet<_> = blobs::all_chunks(context.vault.read().await?.db()?)?.into_iter().collect();
    let folder = context.vault.files().clone();
    blocking(move || {
        if let Err(error) = folder.sweep(|chunk| known.contains(chunk)) {
            tracing::info!(%error, "leftovers of files could not be deleted");
        }
        Ok(())
    })
    .await
}

/// Tells the relay which files were deleted for everyone.
async fn release(context: &Context) -> Result<(), ClientError> {
    let Context { vault, relay, owner, .. } = context;
    let released = uploads::released(vault.read().await?.db()?)?;
    for blob in &released {
        match relay.delete(owner, "delete a file", &format!("/v1/blobs/{blob}")).await {
            Err(error) if error.is_temporary() => return Err(error),
            Err(error) => tracing::info!(%error, "a file was not deleted on the relay"),
            Ok(()) => {}
        }
        let mut tx = vault.begin().await?;
        uploads::forget_released(tx.db()?, blob)?;
        tx.commit().await?;
    }
    Ok(())
}

/// Uploads a file again that has expired, unless somebody else has done so. Returns whether to try again.
async fn upload_again(context: &Context, upload: &Upload) -> Result<bool, ClientError> {
    let uploaded = async {
        if !upload.own && download::is_available(context, &upload.file, upload.local).await? {
            return Ok(());
        }
        store(context, upload).await.map(drop)
    };
    match uploaded.await {
        Err(error @ ClientError::Vault(_)) => return Err(error),
        Err(error) if error.is_temporary() => {
            tracing::info!(%error, "a requested file was not uploaded; trying again");
            return Ok(true);
        }
        Err(error) => tracing::info!(%error, "a requested file cannot be uploaded again"),
        Ok(()) => {}
    }
    let mut tx = context.vault.begin().await?;
    uploads::forget(tx.db()?, upload)?;
    tx.commit().await?;
    Ok(false)
}

/// Uploads a file of an own message. If it was the last one, the message can be sent.
async fn upload(context: &Context, upload: &Upload, probe: &mut FileProbe) -> Result<(), ClientError> {
    let status = if upload.forwarded {
        keep(context, upload, probe).await?
    } else {
        Some(store(context, upload).await?)
    };
    let mut tx = context.vault.begin().await?;
    if !uploads::is_waiting(tx.db()?, upload)? {
        return Ok(());
    }
    let complete = uploads::finish(tx.db()?, upload, status.map(|status| status.expires))?;
    if complete {
        message::set_state(tx.db()?, upload.local, MessageState::Queued, None)?;
    }
    tx.commit().await?;
    context.signals.connection.notify_one();
    Ok(())
}

/// Makes sure that the receivers of a forwarded file can read it. If the own relay has it, it keeps it for this account, too. If only
/// another relay has it, the receivers read it from there. It is uploaded only if no relay that answers has it.
async fn keep(
    context: &Context,
    upload: &Upload,
    probe: &mut FileProbe,
) -> Result<Option<BlobStatus>, ClientError> {
    let Context { vault, relay, owner, .. } = context;
    let file = &upload.file;
    let is_lacking = match relay.keep_blob(owner, &file.blob, &file.secret.0.read_token()).await {
        Ok(status) if status.missing.is_empty() => return Ok(Some(status)),
        Ok(_) | Err(ClientError::Refused { reason: Refusal::NotFound, .. }) => true,
        Err(error) if error.is_temporary() => return Err(error),
        Err(_) => false,
    };
    let chunks = blobs::find(vault.read().await?.db()?, &file.blob)?.map(|blob| blob.chunks);
    let folder = vault.files().clone();
    let is_here = blocking(move || Ok(chunks.is_some_and(|chunks| folder.has_all(&chunks)))).await?;
    if !(is_here && is_lacking && file.relay == owner.alias.domain) {
        match probe.ask(context, upload).await? {
            Availability::Available => return Ok(None),
            _ if is_here => {}
            Availability::Gone => return Err(FileFault::Gone { name: file.name.clone() }.into()),
            // A relay that does not answer now most likely still has it.
            Availability::Unknown => return Ok(None),
        }
    }
    store(context, upload).await.map(Some)
}

/// Uploads the chunks of a file that the relay lacks.
async fn store(context: &Context, upload: &Upload) -> Result<BlobStatus, ClientError> {
    let file = &upload.file;
    let (Some(blob), Some(shape)) =
        (blobs::find(context.vault.read().await?.db()?, &file.blob)?, BlobShape::of_file(file.size))
    else {
        return Err(lost());
    };
    let announce = || announce(context, file, shape, &blob.chunks);
    let (mut status, mut attempts) = (announce().await?, 0);
    while !status.missing.is_empty() {
        let lacking: u64 = status.missing.iter().map(|at| shape.sealed_len(*at as usize) as u64).sum();
        let progress = Progress::new(context, upload, shape.sealed_total(), lacking);
        match send_chunks(context, upload, &blob, &status.missing, &progress).await {
            // The relay has forgotten an upload that took days.
            Err(ClientError::Refused { reason: Refusal::NotFound, detail, .. })
                if detail != LOST && attempts < ANNOUNCEMENTS =>
            {
                attempts += 1;
            }
            sent => sent?,
        }
        status = announce().await?;
    }
    Ok(status)
}

async fn send_chunks(
    context: &Context,
    upload: &Upload,
    blob: &BlobRow,
    missing: &[u32],
    progress: &Progress,
) -> Result<(), ClientError> {
    let mut transfers = AtOnce::default();
    for chunk in missing.iter().filter_map(|at| blob.chunks.get(*at as usize)) {
        if !uploads::is_waiting(context.vault.read().await?.db()?, upload)? {
            return Err(lost());
        }
        transfers.start(Box::pin(send_chunk(context, &blob.blob, *chunk, progress))).await?;
    }
    transfers.finish().await
}

async fn send_chunk(
    context: &Context,
    blob: &BlobName,
    chunk: BlobName,
    progress: &Progress,
) -> Result<(), ClientError> {
    let folder = context.vault.files().clone();
    let bytes = blocking(move || folder.get(&chunk)).await?.ok_or_else(lost)?;
    let path = format!("/v1/blobs/{blob}/{chunk}");
    let sent = Arc::new(AtomicU64::new(0));
    let (counting, reporting) = (Arc::clone(&sent), progress.clone());
    let report = move |bytes| {
        counting.fetch_add(bytes, Ordering::Relaxed);
        reporting.add(bytes);
    };
    let stored = context.relay.put_chunk(&context.owner, &path, bytes.into(), report).await;
    if stored.is_err() {
        progress.done.fetch_sub(sent.load(Ordering::Relaxed), Ordering::Relaxed);
    }
    stored
}

fn lost() -> ClientError {
    ClientError::Refused {
        doing: "upload a file".to_owned(),
        reason: Refusal::NotFound,
        detail: LOST.to_owned(),
    }
}

/// Progress of one upload.
#[derive(Clone)]
struct Progress {
    transfers: Arc<Transfers>,
    local: u64,
    name: String,
    total: u64,
    done: Arc<AtomicU64>,
}

impl Progress {
    fn new(context: &Context, upload: &Upload, total: u64, lacking: u64) -> Self {
        let done = Arc::new(AtomicU64::new(total.saturating_sub(lacking)));
        let transfers = Arc::clone(&context.transfers);
        Self { transfers, local: upload.local, name: upload.file.name.clone(), total, done }
    }

    fn add(&self, bytes: u64) {
        let done = self.done.fetch_add(bytes, Ordering::Relaxed) + bytes;
        self.transfers.report(Transfer {
            local: self.local,
            name: self.name.clone(),
            step: TransferStep::Uploading,
            done: done.min(self.total),
            total: self.total,
        });
    }
}

/// The relay does not take a file: the message fails, and says why.
async fn give_up(
    context: &Context,
    emitter: &Emitter,
    local: u64,
    error: &ClientError,
) -> Result<(), ClientError> {
    let (code, reason) = (error.code().to_owned(), error.to_string());
    let mut tx = context.vault.begin().await?;
    uploads::give_up(tx.db()?, local)?;
    outbox::forget_intent(tx.db()?, local)?;
    message::set_failed(tx.db()?, local, &code, &reason)?;
    tx.commit().await?;
    emitter.emit(Event::Failed { local, code, reason }).await;
    Ok(())
}

/// Returns whether no file waits to be uploaded, or to be deleted on the relay.
pub(super) async fn is_done(context: &Context) -> Result<bool, ClientError> {
    let any: Result<bool, VaultError> = uploads::any(context.vault.read().await?.db()?, clock::now());
    Ok(!any?)
}
