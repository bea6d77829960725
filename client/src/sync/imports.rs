//! Passes imported messages between the devices of the account, and follows the removal of an import.
//!
//! A part is an encrypted file of one chunk at the relay: lines of an export, compressed with Deflate. A record has its key. So the
//! devices need not be online together, and no mailbox fills up. Files of messages are uploaded only when another device asks.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use posthouse_crypto::{BlobOpener, BlobSealer, BlobSecret};
use posthouse_runtime::task::pause;
use posthouse_runtime::time;
use posthouse_spec::Domain;
use posthouse_spec::blob::BlobShape;

use super::backoff::Backoff;
use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::files::announcement::upload_chunk;
use crate::files::download::{Download, blocking};
use crate::history::import::Lines;
use crate::imports::run::remove_pending;
use crate::model::event::{Event, Notice};
use crate::model::file::StoredFile;
use crate::rooms::own_devices::clearing;
use crate::vault::account::import_parts::{self, Part};
use crate::vault::account::records;
use crate::vault::messages::foreign::{ForeignMessage, Source};
use crate::vault::messages::imported;
use crate::vault::messages::message;
use crate::vault::rooms::chat_log;

/// Length of the lines from which a part gets no further one, bytes. It then fits into a chunk.
const PART_BYTES: usize = 640 * 1024;
/// Maximum length of the lines of a part that is read, bytes.
const MAX_PART_BYTES: usize = 4 * 1024 * 1024;
/// Number of messages that are read at once.
const PAGE: u32 = 128;
/// Delay after the relay has refused a part.
const AFTER_REFUSAL: Duration = Duration::from_secs(60 * 60);

/// Runs until the connection ends. Returns only errors of the vault.
pub(super) async fn run(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let (signals, mut backoff, mut has_told) = (&context.signals, Backoff::work(), false);
    loop {
        // Before the look at the vault, so that nothing is missed.
        let changed = signals.files.notified();
        tokio::pin!(changed);
        changed.as_mut().enable();
        signals.imports_stalled.store(false, Ordering::SeqCst);
        // A record that has not arrived yet may remove an import.
        let done = if signals.is_caught_up() { exchange(context, emitter).await } else { Ok(()) };
        signals.imports_stalled.store(done.is_err(), Ordering::SeqCst);
        signals.connection.notify_one();
        match done {
            Ok(()) => {
                backoff.reset();
                changed.await;
            }
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) if error.is_temporary() => {
                tracing::info!(%error, "imported messages were not exchanged; trying again");
                time::sleep(backoff.next()).await;
            }
            Err(error) => {
                if !std::mem::replace(&mut has_told, true) {
                    tell(
                        emitter,
                        "import-not-shared",
                        format!("imported messages have not reached all your devices yet: {error}"),
                    )
                    .await;
                }
                let _ = time::timeout(AFTER_REFUSAL, changed).await;
            }
        }
    }
}

/// Returns whether nothing remains that can be done now.
pub(super) async fn is_done(context: &Context) -> Result<bool, ClientError> {
    if context.signals.imports_stalled.load(Ordering::SeqCst) {
        return Ok(true);
    }
    let mut reader = context.vault.read().await?;
    let db = reader.db()?;
    let has_work = !import_parts::queued(db, 0, 1)?.is_empty()
        || import_parts::next(db)?.is_some()
        || imported::any_removed(db)?;
    Ok(!has_work)
}

async fn exchange(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let mut has_told = false;
    loop {
        remove_pending(context).await?;
        let part = import_parts::next(context.vault.read().await?.db()?)?;
        if let Some(part) = part {
            // A newer device has got these messages with the history.
            let is_lost = !take(context, &part).await? && context.owner.registered < Some(part.time);
            if is_lost && !std::mem::replace(&mut has_told, true) {
                let detail = "the relay no longer has the messages that another of your devices imported: import \
                     the same export on this device too";
                tell(emitter, "import-incomplete", detail.to_owned()).await;
            }
        } else if !give(context).await? {
            return Ok(());
        }
    }
}

/// Uploads one part. Returns false if no message waits.
async fn give(context: &Context) -> Result<bool, ClientError> {
    let Some(Packed { import, lines, last }) = pack(context).await? else { return Ok(false) };
    let mut uploaded = None;
    if let Some(import) = import.filter(|_| context.owner.account.now().devices().len() > 1) {
        let relay = context.owner.alias.domain.clone();
        let (file, sealed) = blocking(move || {
            seal(&lines, relay)
                .ok_or_else(|| VaultError::Content("a part of an import is too long".to_owned()))
        })
        .await?;
        upload_chunk(context, &file, sealed).await?;
        uploaded = Some((import, file));
    }
    let mut tx = context.vault.begin().await?;
    if let Some((import, file)) = uploaded
        && !imported::is_removed(tx.db()?, &import)?
    {
        import_parts::publish(tx.db()?, &import, &file, clock::now())?;
    }
    import_parts::dequeue(tx.db()?, last)?;
    // Before the commit, so that the sync does not end between the two.
    context.signals.want_work();
    tx.commit().await?;
    Ok(true)
}

/// Queued messages of one import.
#[derive(Default)]
struct Packed {
    /// `None` if all were deleted meanwhile.
    import: Option<String>,
    lines: Vec<u8>,
    /// The local number up to which the queue was read.
    last: u64,
}

async fn pack(context: &Context) -> Result<Option<Packed>, VaultError> {
    let mut packed = Packed::default();
    loop {
        let mut reader = context.vault.read().await?;
        let locals = import_parts::queued(reader.db()?, packed.last, PAGE)?;
        let Some(last) = locals.last() else { return Ok((packed.last > 0).then_some(packed)) };
        let mut messages = message::by_locals(reader.db()?, &locals)?;
        messages.sort_by_key(|message| message.local);
        for message in messages {
            let Some(origin) = &message.origin else { continue };
            if *packed.import.get_or_insert_with(|| origin.import.clone()) != origin.import
                || packed.lines.len() >= PART_BYTES
            {
                return Ok(Some(packed));
            }
            packed.last = message.local;
            let line = message::exported(reader.db()?, message)?;
            serde_json::to_writer(&mut packed.lines, &line)
                .map_err(|error| VaultError::Content(error.to_string()))?;
            packed.lines.push(b'\n');
        }
        packed.last = *last;
    }
}

/// Compresses and encrypts bytes as a file of one chunk. Returns `None` if they do not fit.
pub(super) fn seal(lines: &[u8], relay: Domain) -> Option<(StoredFile, Vec<u8>)> {
    let content = compress_to_vec(lines, 1);
    let (secret, size) = (BlobSecret::generate(&mut rand::rng()), content.len() as u64);
    let chunk = BlobSealer::new(secret.clone(), BlobShape::of_file(size).filter(|shape| !shape.has_list())?)
        .next_chunk(&content)?;
    Some((
        StoredFile::new(
            "imported messages".to_owned(),
            "application/jsonl".to_owned(),
            size,
            relay,
            chunk.name,
            secret,
        ),
        chunk.bytes,
    ))
}

/// Stores the messages of a part. Returns false if it is gone or damaged.
async fn take(context: &Context, part: &Part) -> Result<bool, ClientError> {
    let messages = match &part.file {
        Some(file) => download(context, file.clone()).await?,
        None => None,
    };
    let (mut tx, mut chats) = (context.vault.begin().await?, BTreeSet::new());
    let db = tx.db()?;
    for message in messages.iter().flatten() {
        pause().await;
        let cleared = records::find(db, &format!("{}{}", clearing::PREFIX, hex::encode(message.place.id())))?;
        let is_cleared =
            cleared.as_ref().and_then(clearing::read).is_some_and(|cleared| cleared.at >= message.imported);
        if is_cleared || imported::is_removed(db, &message.origin.import)? {
            continue;
        }
        match imported::store(db, &context.owner, message)? {
            Some(_) => _ = chats.insert(message.place.id()),
            None => imported::settle_import(db, message)?,
        }
    }
    for chat in chats {
        chat_log::note_import(db, &chat, true)?;
    }
    import_parts::set_taken(db, &part.name)?;
    tx.commit().await?;
    while context.vault.index_ahead().await {}
    Ok(messages.is_some())
}

async fn download(context: &Context, file: StoredFile) -> Result<Option<Vec<ForeignMessage>>, ClientError> {
    let download = Download { context, local: None, file: &file, others: BTreeSet::new() };
    let sealed = match download.first_chunk().await {
        Err(ClientError::File(_)) => return Ok(None),
        sealed => sealed?,
    };
    let own = context.owner.account.id();
    let open = move || {
        let content = BlobOpener::new(&file.secret.0, file.size)?.chunk(0, &sealed)?;
        let text = decompress_to_vec_with_limit(&content, MAX_PART_BYTES).ok()?;
        let (mut lines, mut messages) = (Lines::new(text.as_slice(), &own), Vec::new());
        while let Some(line) = lines.next().ok()? {
            match line {
                Ok(message) => messages.extend(ForeignMessage::of_export(&message, Source::OtherDevice)),
                Err(bad) => {
                    tracing::warn!(line = bad.number, "an imported message of another device is invalid")
                }
            }
        }
        Some(messages)
    };
    blocking(move || Ok(open())).await
}

async fn tell(emitter: &Emitter, code: &str, detail: String) {
    emitter.emit(Event::Notice(Notice { code: code.to_owned(), detail, alias: None, room: None })).await;
}
