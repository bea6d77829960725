//! Encryption of a file into the vault's folder of chunks.

use std::io::Read;

use posthouse_crypto::{BlobSealer, BlobSecret};
use posthouse_media::{ContentReader, FileContent, Source};
use posthouse_runtime::task::pause;
use posthouse_spec::BlobName;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::BLOB_CHUNK;
use sha2::{Digest as _, Sha256};
use zeroize::Zeroizing;

use crate::error::file::FileFault;
use crate::error::{ClientError, VaultError};
use crate::vault::files::blobs::BlobRow;
use crate::vault::files::folder::ChunkFolder;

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
    let mut digest = Sha256::new();
    let mut content = Zeroizing::new(Vec::with_capacity(BLOB_CHUNK));
    let mut left = size;
    let mut written = WrittenChunks { folder: folder.clone(), names: Vec::new() };
    for _ in 0..shape.data_chunks() {
        content.clear();
        let wanted = left.min(BLOB_CHUNK as u64);
        let read = reader.by_ref().take(wanted).read_to_end(&mut content).map_err(unreadable)?;
        if (read as u64) < wanted {
            return Err(FileFault::Changed { name: name.to_owned() }.into());
        }
        left -= wanted;
        digest.update(content.as_slice());
        let chunk = sealer.next_chunk(&content).ok_or_else(impossible)?;
        written.names.push(chunk.name);
        folder.put(&chunk.name, &chunk.bytes)?;
        report(size - left, size);
        pause().await;
    }
    let (chunks, list) = sealer.finish().ok_or_else(impossible)?;
    if let Some(list) = list {
        written.names.push(list.name);
        folder.put(&list.name, &list.bytes)?;
    }
    let blob = chunks.first().copied().ok_or_else(impossible)?;
    let blob = BlobRow { blob, chunks, bytes: shape.sealed_total() };
    Ok(SealedFile { written, blob, secret, digest: digest.finalize().into(), size })
}

fn impossible() -> VaultError {
    VaultError::Content("a file was divided in another way than its length says".to_owned())
}
