//! The file of the [journal](super::journal) beside an SQLite database.

use std::fs::File;
use std::io::{ErrorKind, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use super::data_folder::{FolderLock, io_error, open_private_file};
use super::error::StoreError;

/// Name of the file in the data folder.
pub(crate) const FILE: &str = "relay.journal";

#[derive(Debug)]
pub(crate) struct JournalFile {
    file: Arc<File>,
    path: PathBuf,
    /// Keeps other relays away from the file.
    lock: Arc<FolderLock>,
}

impl JournalFile {
    /// Returns what the former owner has left.
    pub(crate) fn read(folder: &Path) -> Result<Vec<u8>, StoreError> {
        let path = folder.join(FILE);
        match std::fs::read(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
            left => left.map_err(io_error("read", &path)),
        }
    }

    /// Replaces the file by an empty one.
    pub(crate) fn create(folder: &Path, lock: Arc<FolderLock>) -> Result<Self, StoreError> {
        let path = folder.join(FILE);
        // A former owner that still runs keeps the old file, where it does no harm.
        if path.exists() {
            std::fs::remove_file(&path).map_err(io_error("remove", &path))?;
        }
        let file = Arc::new(open_private_file(&path)?);
        // The new directory entry must survive a power loss, like the records in the file.
        #[cfg(unix)]
        File::open(folder).and_then(|folder| folder.sync_all()).map_err(io_error("write", folder))?;
        Ok(Self { file, path, lock })
    }

    /// Writes a frame at an offset and flushes it.
    pub(crate) async fn write(&self, at: u64, frame: Bytes) -> Result<(), StoreError> {
        let lock = Arc::clone(&self.lock);
        let is_ours = self.with_file("write", move |mut file| {
            if !lock.is_valid()? {
                return Ok(false);
            }
            file.seek(SeekFrom::Start(at))?;
            if let Err(error) = file.write_all(&frame).and_then(|()| file.sync_data()) {
                // The caller gets an error, so the record must not become valid later.
                let _ = file.set_len(at);
                return Err(error);
            }
            // If another relay took over the folder in the meantime, it may have read the file
            // without this record.
            lock.is_valid()
        });
        if is_ours.await? { Ok(()) } else { Err(StoreError::Fenced) }
    }

    /// Frees the space of the file.
    pub(crate) async fn truncate(&self) -> Result<(), StoreError> {
        self.with_file("empty", |file| file.set_len(0)).await
    }

    async fn with_file<T: Send + 'static>(
        &self,
        doing: &'static str,
        work: impl FnOnce(&File) -> std::io::Result<T> + Send + 'static,
    ) -> Result<T, StoreError> {
        let file = Arc::clone(&self.file);
        let done = tokio::task::spawn_blocking(move || work(&file)).await;
        done.map_err(std::io::Error::other).flatten().map_err(|error| io_error(doing, &self.path)(error))
    }
}
