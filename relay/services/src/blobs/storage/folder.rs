//! Chunks as files of a folder.
//!
//! A chunk is written under another name, synced, renamed, and then its new name is synced. The folders for the names are
//! all made when the storage is opened. So no chunk depends on a folder whose own name is not durable yet, and a folder
//! that is missing later tells that its disk is.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{ErrorKind, Write as _};
use std::ops::Range;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;
use std::{fs, io};

use bytes::Bytes;
use futures::stream::{self, BoxStream};
use futures::{StreamExt as _, TryStreamExt as _};
use posthouse_relay_store::durable::{PRIVATE, make_folder, sync_folder};
use posthouse_spec::BlobName;
use rustix::buffer::spare_capacity;
use rustix::io::Errno;
use tokio::sync::Semaphore;

use super::chunk::{ChunkFile, ChunkKey, ChunkRead, MARK, clip, key_at, path_of};
use super::error::StorageError;
use super::threads;

/// The folder for files that are being written.
const INCOMING: &str = "incoming";
/// Most bytes that are read at once, and held for each reader.
const MAX_READ: usize = 256 * 1024;
/// Most chunks that are written at once. Others wait, so that a slow disk does not take all threads of the process.
const MAX_WRITES: u32 = 64;
/// Most bytes that are written at once beside messages.
const MAX_STEP: usize = 256 * 1024;
/// What is written to see whether anything can be, bytes. A full disk may still have room for an empty file.
const PROBE: [u8; 4096] = [0; 4096];
/// The name under which something that is no chunk is written.
const NO_CHUNK: BlobName = BlobName::new([0; 32]);

/// Returns the free space of the file system that has a folder, bytes.
pub(super) type FreeSpace = fn(&Path) -> io::Result<u64>;

/// A folder with chunks.
#[derive(Debug)]
pub(super) struct Folder {
    root: PathBuf,
    writes: Arc<Semaphore>,
    free: FreeSpace,
}

impl Folder {
    /// Prepares the use of a folder. Creates nothing.
    pub(super) fn new(root: PathBuf) -> Self {
        Self::on(root, free_bytes)
    }

    /// Prepares the use of a folder on a disk whose free space a function tells.
    pub(super) fn on(root: PathBuf, free: FreeSpace) -> Self {
        Self { root, writes: Arc::new(Semaphore::new(MAX_WRITES as usize)), free }
    }

    /// Creates the folders that are missing, and tries whether they can be written.
    pub(super) async fn make(&self) -> Result<(), StorageError> {
        let root = self.root.clone();
        let made = blocking(move || make(&root)).await;
        made.map_err(|error| StorageError::of_file(format!("opening {}", self.root.display()), &error))
    }

    pub(super) async fn mark(&self) -> Result<Option<Vec<u8>>, StorageError> {
        let path = self.root.join(MARK);
        let doing = format!("reading {}", path.display());
        match blocking(move || fs::read(path)).await {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            read => read.map(Some).map_err(|error| StorageError::of_file(doing, &error)),
        }
    }

    pub(super) async fn set_mark(&self, mark: Vec<u8>) -> Result<(), StorageError> {
        let (root, path) = (self.root.clone(), self.root.join(MARK));
        let doing = format!("writing {}", path.display());
        let written = blocking(move || write(&root, &NO_CHUNK, &path, &mark, false)).await;
        written.map_err(|error| StorageError::of_file(doing, &error))
    }

    pub(super) async fn put(
        &self,
        key: &ChunkKey,
        bytes: Bytes,
        beside_messages: bool,
    ) -> Result<(), StorageError> {
        // A message waits until the disk has written what came before it: here, one step of one chunk.
        let share = if beside_messages { MAX_WRITES } else { 1 };
        let permit = Arc::clone(&self.writes).acquire_many_owned(share).await;
        let (root, chunk) = (self.root.clone(), *key);
        blocking(move || {
            // The thread goes on when its caller has gone.
            let _permit = permit;
            write(&root, &chunk.chunk, &root.join(path_of(&chunk)), &bytes, beside_messages)
        })
        .await
        .map_err(|error| self.failed("writing", key, &error))
    }

    pub(super) async fn get(
        self: &Arc<Self>,
        key: &ChunkKey,
        range: Option<Range<u64>>,
    ) -> Result<Option<ChunkRead>, StorageError> {
        let (folder, key) = (Arc::clone(self), *key);
        let path = self.root.join(path_of(&key));
        let opened = blocking(move || {
            let file = match File::open(&path) {
                Err(error) if error.kind() == ErrorKind::NotFound => return missing(&path).map(|()| None),
                opened => opened?,
            };
            let size = file.metadata()?.len();
            let range = clip(range, size);
            let first = read(&file, &range)?;
            Ok(Some((file, size, range, first)))
        });
        let opened = opened.await.map_err(|error| self.failed("reading", &key, &error))?;
        Ok(opened.map(|(file, size, range, first)| {
            let rest = range.start + first.len() as u64..range.end;
            let rest = stream::try_unfold((file, rest), |(file, rest)| async {
                if rest.is_empty() {
                    return Ok(None);
                }
                blocking(move || {
                    let part = read(&file, &rest)?;
                    let rest = rest.start + part.len() as u64..rest.end;
                    Ok(Some((part, (file, rest))))
                })
                .await
            });
            let first = stream::iter((!first.is_empty()).then_some(Ok(first)));
            let bytes = first.chain(rest).map_err(move |error| folder.failed("reading", &key, &error));
            ChunkRead { size, range, bytes: bytes.boxed() }
        }))
    }

    pub(super) async fn delete(&self, key: &ChunkKey) -> Result<(), StorageError> {
        let path = self.root.join(path_of(key));
        blocking(move || match fs::remove_file(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => missing(&path),
            removed => removed,
        })
        .await
        .map_err(|error| self.failed("deleting", key, &error))
    }

    pub(super) async fn stored(
        &self,
        blob: &BlobName,
        chunks: &[BlobName],
    ) -> Result<Vec<bool>, StorageError> {
        let (root, blob, chunks) = (self.root.clone(), *blob, chunks.to_vec());
        let doing = format!("looking for the chunks of {blob} in {}", root.display());
        let look = move || {
            let is_stored =
                |chunk: &BlobName| root.join(path_of(&ChunkKey { blob, chunk: *chunk })).try_exists();
            chunks.iter().map(is_stored).collect()
        };
        blocking(look).await.map_err(|error| StorageError::of_file(doing, &error))
    }

    pub(super) async fn chunks_of(&self, blob: &BlobName) -> Result<Vec<BlobName>, StorageError> {
        let (root, blob) = (self.root.clone(), *blob);
        let doing = format!("looking for the chunks of {blob} in {}", root.display());
        let look = move || {
            let prefix = blob.to_string()[..2].to_owned();
            let files = chunks_in(&root.join(&prefix), &prefix)?;
            Ok(files.into_iter().filter(|file| file.key.blob == blob).map(|file| file.key.chunk).collect())
        };
        blocking(look).await.map_err(|error| StorageError::of_file(doing, &error))
    }

    pub(super) fn list(&self) -> BoxStream<'static, Result<ChunkFile, StorageError>> {
        // Empty folders are passed without a change of threads. The list goes on after one that cannot be read.
        let next = |(root, first): (PathBuf, Option<u8>)| async move {
            let (first, within) = (first?, root.clone());
            let look = move || {
                let read = |at: u8| (at, chunks_in(&within.join(hex::encode([at])), &hex::encode([at])));
                Ok((first..=u8::MAX).map(read).find(|(_, files)| !files.as_ref().is_ok_and(Vec::is_empty)))
            };
            let (at, files) = blocking(look).await.unwrap_or_else(|error| Some((first, Err(error))))?;
            let doing = format!("listing {}", root.join(hex::encode([at])).display());
            Some((files.map_err(|error| StorageError::of_file(doing, &error)), (root, at.checked_add(1))))
        };
        let folders = stream::unfold((self.root.clone(), Some(0)), next);
        folders.map_ok(|files| stream::iter(files.into_iter().map(Ok))).try_flatten().boxed()
    }

    pub(super) async fn remove_leftovers(&self, before: SystemTime) -> Result<u64, StorageError> {
        let incoming = self.root.join(INCOMING);
        let doing = format!("removing unfinished files from {}", incoming.display());
        blocking(move || remove_leftovers(&incoming, before))
            .await
            .map_err(|error| StorageError::of_file(doing, &error))
    }

    pub(super) async fn free_bytes(&self) -> Result<u64, StorageError> {
        let (root, free) = (self.root.clone(), self.free);
        blocking(move || free(&root)).await.map_err(|error| {
            StorageError::of_file(format!("looking for free space in {}", self.root.display()), &error)
        })
    }

    fn failed(&self, doing: &str, key: &ChunkKey, error: &io::Error) -> StorageError {
        StorageError::of_file(format!("{doing} the chunk {key} in {}", self.root.display()), error)
    }
}

fn free_bytes(root: &Path) -> io::Result<u64> {
    let system = rustix::fs::statvfs(root)?;
    Ok(system.f_bavail.saturating_mul(system.f_frsize))
}

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> io::Result<T> + Send + 'static) -> io::Result<T> {
    threads::run(work).await.map_err(io::Error::other)?
}

fn make(root: &Path) -> io::Result<()> {
    make_folder(root)?;
    for folder in (0..=u8::MAX).map(|prefix| hex::encode([prefix])).chain([INCOMING.to_owned()]) {
        match DirBuilder::new().mode(PRIVATE_FOLDER).create(root.join(folder)) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            made => made?,
        }
    }
    sync_folder(&root.join(INCOMING))?;
    let (mut file, path) = begin(root, &NO_CHUNK)?;
    let written = file.write_all(&PROBE).and_then(|()| file.sync_all());
    fs::remove_file(path).and(written)
}

/// Access for the owner only.
const PRIVATE_FOLDER: u32 = 0o700;

fn write(root: &Path, name: &BlobName, path: &Path, bytes: &[u8], beside_messages: bool) -> io::Result<()> {
    let (mut file, temporary) = begin(root, name)?;
    let mut write_all = || {
        if beside_messages {
            for step in bytes.chunks(MAX_STEP) {
                file.write_all(step)?;
                file.sync_data()?;
            }
        } else {
            file.write_all(bytes)?;
        }
        file.sync_all()
    };
    let written = write_all().and_then(|()| fs::rename(&temporary, path));
    if written.is_err() {
        // On a full disk it would take the space that others need.
        drop(fs::remove_file(&temporary));
    }
    written.and_then(|()| sync_folder(path))
}

/// Creates a file for a chunk that is being written. The same chunk may be written several times at once, and a crash may
/// have left such a file.
fn begin(root: &Path, name: &BlobName) -> io::Result<(File, PathBuf)> {
    let mut count = 0_u32;
    loop {
        let path = root.join(INCOMING).join(format!("{name}.{count}"));
        match OpenOptions::new().write(true).create_new(true).mode(PRIVATE).open(&path) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => count += 1,
            opened => return opened.map(|file| (file, path)),
        }
    }
}

/// Reads the beginning of a range: at most [`MAX_READ`] bytes, and less only if the range has less.
fn read(file: &File, range: &Range<u64>) -> io::Result<Bytes> {
    let wanted = usize::try_from(range.end - range.start).map_or(MAX_READ, |left| left.min(MAX_READ));
    let mut part = Vec::with_capacity(wanted);
    while part.len() < wanted {
        let at = range.start + part.len() as u64;
        match rustix::io::pread(file, spare_capacity(&mut part), at) {
            Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
            Ok(_) | Err(Errno::INTR) => {}
            Err(error) => return Err(error.into()),
        }
    }
    part.truncate(wanted);
    Ok(part.into())
}

/// Fails if not only the file is missing, but also the folder that is always there.
fn missing(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), |folder| folder.metadata().map(drop))
}

fn chunks_in(folder: &Path, prefix: &str) -> io::Result<Vec<ChunkFile>> {
    let mut chunks = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let Some(key) = entry.file_name().to_str().and_then(|name| key_at(&format!("{prefix}/{name}")))
        else {
            continue;
        };
        match entry.metadata() {
            // Deleted since.
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            found => {
                let found = found?;
                if found.is_file() {
                    chunks.push(ChunkFile { key, size: found.len(), modified: found.modified()? });
                }
            }
        }
    }
    Ok(chunks)
}

fn remove_leftovers(incoming: &Path, before: SystemTime) -> io::Result<u64> {
    let mut removed = 0;
    for entry in fs::read_dir(incoming)? {
        let entry = entry?;
        if !entry.file_name().to_str().is_some_and(is_leftover) {
            continue;
        }
        let old = entry.metadata().and_then(|found| Ok(found.is_file() && found.modified()? < before));
        match old.and_then(|old| if old { fs::remove_file(entry.path()).map(|()| 1) } else { Ok(0) }) {
            // Renamed since.
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            done => removed += done?,
        }
    }
    Ok(removed)
}

/// Whether [`begin`] gives files such names.
fn is_leftover(file: &str) -> bool {
    file.split_once('.')
        .is_some_and(|(name, count)| name.parse::<BlobName>().is_ok() && count.parse::<u32>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_list_goes_on_after_a_folder_that_is_missing() {
        let root = tempfile::tempdir().unwrap();
        let folder = Folder::new(root.path().join("media"));
        folder.make().await.unwrap();
        let keys =
            [7, 255].map(|byte| ChunkKey { blob: BlobName::new([byte; 32]), chunk: BlobName::new([1; 32]) });
        for key in &keys {
            folder.put(key, Bytes::from_static(b"chunk"), false).await.unwrap();
        }
        fs::remove_dir(root.path().join("media/00")).unwrap();
        let listed: Vec<_> = folder.list().map(|file| file.ok().map(|file| file.key)).collect().await;
        assert_eq!(listed, [None, Some(keys[0]), Some(keys[1])]);
    }
}
