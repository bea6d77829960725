//! The data folder: private files, and the lock that keeps other relays out.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::error::StoreError;

/// Name of the lock file.
pub const LOCK_FILE: &str = "relay.lock";

/// Name of the file which says that the store of this folder is in PostgreSQL.
pub const POSTGRES_MARK: &str = "relay.postgres";

pub(crate) fn io_error(doing: &'static str, path: &Path) -> impl FnOnce(std::io::Error) -> StoreError {
    let path = path.to_owned();
    move |error| match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => StoreError::Full,
        _ => StoreError::Io { doing, path, why: error.to_string() },
    }
}

pub(crate) fn make_folder(folder: &Path) -> Result<(), StoreError> {
    crate::durable::make_folder(folder).map_err(io_error("create the data folder", folder))?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let owner_only = std::fs::Permissions::from_mode(0o700);
        std::fs::set_permissions(folder, owner_only)
            .map_err(io_error("restrict the permissions of the data folder", folder))?;
    }
    Ok(())
}

/// Removes [`POSTGRES_MARK`] from a folder that has a store of its own again.
pub fn remove_postgres_mark(folder: &Path) -> Result<(), StoreError> {
    let path = folder.join(POSTGRES_MARK);
    match std::fs::remove_file(&path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed.map_err(io_error("remove", &path)),
    }
}

pub(crate) fn open_private_file(path: &Path) -> Result<File, StoreError> {
    let mut options = OpenOptions::new();
    options.read(true).write(true).create(true).truncate(false);
    #[cfg(unix)]
    {
        use std::os::unix::fs::OpenOptionsExt as _;
        options.mode(0o600);
    }
    options.open(path).map_err(io_error("open", path))
}

/// Exclusive lock of a data folder. Dropping it releases the lock.
#[derive(Debug)]
pub(crate) struct FolderLock {
    file: File,
    path: PathBuf,
}

impl FolderLock {
    pub(crate) fn take(folder: &Path) -> Result<Self, StoreError> {
        let path = folder.join(LOCK_FILE);
        let file = open_private_file(&path)?;
        match file.try_lock() {
            Ok(()) => Ok(Self { file, path }),
            Err(TryLockError::WouldBlock) => Err(StoreError::Locked(folder.to_owned())),
            Err(TryLockError::Error(error)) => Err(io_error("lock", &path)(error)),
        }
    }

    /// Checks whether the lock file is still the locked one. If somebody deletes it, another relay
    /// can create and lock a new one.
    pub(crate) fn is_valid(&self) -> std::io::Result<bool> {
        #[cfg(unix)]
        {
            use std::os::unix::fs::MetadataExt as _;
            let ours = self.file.metadata()?;
            match std::fs::metadata(&self.path) {
                Ok(now) => Ok((now.dev(), now.ino()) == (ours.dev(), ours.ino())),
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(true),
                Err(error) => Err(error),
            }
        }
        #[cfg(not(unix))]
        Ok(self.path.exists())
    }

    /// Releases the lock.
    pub(crate) fn release(&self) {
        if let Err(error) = self.file.unlock() {
            tracing::warn!(%error, path = %self.path.display(), "cannot release the lock of the data folder");
        }
    }
}
