//! Encryption of a file into the vault's folder of chunks.

use std::io::Read;

use posthouse_crypto::{BlobSealer, BlobSecret, FileHash, SealedChunk};
use posthouse_media::{About, ContentReader, FileContent, Prepared, Source, picture_preview};
use posthouse_spec::BlobName;
use posthouse_spec::Domain;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::Base64;
use posthouse_spec::limits::{BLOB_CHUNK, MAX_PREVIEW};
use zeroize::Zeroizing;

use super::download::blocking;
use crate::error::file::FileFault;
use crate::error::{ClientError, VaultError};
use crate::model::file::StoredFile;
use crate::vault::files::blobs::BlobRow;
use crate::vault::files::folder::ChunkFolder;

/// Maximum length of all previews of a message, bytes.
const MAX_PREVIEWS: usize = 40 * 1024;
/// Longest side of a preview, pixels.
const PREVIEW_SIDE: u32 = 240;

/// Chunks that were written for a message. If the message is not stored, they are deleted.
pub(crate) struct WrittenChunks {
    folder: ChunkFolder,
    names: Vec<BlobName>,
}

impl WrittenChunks {
    /// The message was stored: its chunks stay.
    pub(crate) fn keep(&mut self) {
        self.names.clear();
    }
}

impl Drop for WrittenChunks {
    fn drop(&mut self) {
        for name in &self.names {
            if let Err(error) = self.folder.delete(name) {
                tracing::info!(%error, "a part of a file that was not sent stays for a day");
            }
        }
    }
}

/// An encrypted file.
pub(crate) struct SealedFile {
    /// Deletes the chunks unless they are needed.
    pub(crate) written: WrittenChunks,
    /// Its chunks.
    pub(crate) blob: BlobRow,
    /// Its secret.
    pub(crate) secret: BlobSecret,
    /// SHA-256 of its content.
    pub(crate) digest: [u8; 32],
    /// Length of its content, bytes.
    pub(crate) size: u64,
}

impl SealedFile {
    /// Returns the file as a message has it.
    pub(crate) fn stored(&self, prepared: Prepared, relay: Domain) -> StoredFile {
        let Prepared { name, media_type, about, .. } = prepared;
        StoredFile {
            width: about.width,
            height: about.height,
            duration: about.duration_ms,
            thumbhash: about.thumbhash.map(Base64),
            waveform: about.waveform.map(|waveform| Base64(waveform.to_vec())),
            preview: about.preview.map(Base64),
            voice: about.voice,
            ..StoredFile::new(name, media_type, self.size, relay, self.blob.blob, self.secret.clone())
        }
    }
}

/// Makes a preview small enough for a message with this number of files.
pub(crate) fn fit_preview(about: &mut About, files: usize) {
    let limit = (MAX_PREVIEWS / files.max(1)).min(MAX_PREVIEW);
    if let Some(bytes) = about.preview.take_if(|bytes| bytes.len() > limit) {
        about.preview = picture_preview(&bytes, PREVIEW_SIDE, limit).ok();
    }
}

/// Encrypts a file, and stores its chunks durably. `report` gets the bytes that are done, and the total. Blocks for one
/// chunk at a time. Memory does not depend on the size. `max_size` is the relay's limit, bytes.
pub(crate) async fn seal(
    folder: &ChunkFolder,
    source: Source,
    file: &dyn FileContent,
    name: &str,
    max_size: u64,
    report: impl Fn(u64, u64),
) -> Result<SealedFile, ClientError> {
    let unreadable =
        |why: std::io::Error| FileFault::Unreadable { name: name.to_owned(), why: why.to_string() };
    let mut reader = source.reader(ContentReader::new(file)).map_err(unreadable)?;
    let size = reader.total();
    let shape = BlobShape::of_file(size).ok_or_else(|| FileFault::TooLarge { name: name.to_owned() })?;
    if size > max_size {
        let mib = max_size / (1024 * 1024);
        return Err(ClientError::Refused {
            doing: format!("send {name}"),
            reason: Refusal::TooLarge,
            detail: format!("it is larger than the {mib} MiB that this relay permits: split it"),
        });
    }
    let secret = BlobSecret::generate(&mut rand::rng());
    let mut sealer = BlobSealer::new(secret.clone(), shape);
    let mut left = size;
    let mut written = WrittenChunks { folder: folder.clone(), names: Vec::new() };
    let mut encrypt = |content: &mut Vec<u8>| {
        content.clear();
        let wanted = left.min(BLOB_CHUNK as u64);
        let read = reader.by_ref().take(wanted).read_to_end(content).map_err(unreadable)?;
        if (read as u64) < wanted {
            return Err(ClientError::from(FileFault::Changed { name: name.to_owned() }));
        }
        left -= wanted;
        let chunk = sealer.next_chunk(content).ok_or_else(impossible)?;
        written.names.push(chunk.name);
        report(size - left, size);
        Ok(chunk)
    };
    let buffer = || Zeroizing::new(Vec::with_capacity(size.min(BLOB_CHUNK as u64) as usize));
    let (mut content, mut spare, mut digest) = (buffer(), buffer(), FileHash::default());
    let mut chunk = encrypt(&mut content)?;
    for _ in 1..shape.data_chunks() {
        // One chunk is stored while the next one is encrypted.
        let (stored, next) =
            futures::join!(store(folder, chunk, content, digest), async { encrypt(&mut spare) });
        (chunk, content) = (next?, spare);
        (spare, digest) = stored?;
    }
    (_, digest) = store(folder, chunk, content, digest).await?;
    let (chunks, list) = sealer.finish().ok_or_else(impossible)?;
    if let Some(list) = list {
        written.names.push(list.name);
        folder.put(&list.name, &list.bytes)?;
    }
    let blob = chunks.first().copied().ok_or_else(impossible)?;
    let blob = BlobRow { blob, chunks, bytes: shape.sealed_total() };
    Ok(SealedFile { written, blob, secret, digest: digest.finish(), size })
}

/// Stores a chunk and adds its content to the hash of the file, in another thread. Gives buffer and hash back.
async fn store(
    folder: &ChunkFolder,
    chunk: SealedChunk,
    content: Zeroizing<Vec<u8>>,
    mut digest: FileHash,
) -> Result<(Zeroizing<Vec<u8>>, FileHash), ClientError> {
    let folder = folder.clone();
    blocking(move || {
        digest.update(&content);
        folder.put(&chunk.name, &chunk.bytes)?;
        Ok((content, digest))
    })
    .await
}

fn impossible() -> VaultError {
    VaultError::Content("a file was divided in another way than its length says".to_owned())
}
