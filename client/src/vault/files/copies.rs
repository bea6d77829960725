//! Decrypted copies of files, for other programs to open. Each message has its own folder, whose name begins with
//! its local number.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use rusqlite::{Connection, params};
use sha2::{Digest as _, Sha256};

use crate::error::VaultError;
use crate::profile::Profile;
use crate::system::runtime_folder;
use crate::vault::db::columns::int;
use crate::vault::db::file::{file_error, make_dir, parent_dir};
use crate::vault::db::sql::{Sql as _, first};

/// Maximum age of a copy.
const LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);
/// Maximum age of a copy of a view-once file. Its message is deleted before a program has opened it.
const ONCE_LIFETIME: Duration = Duration::from_secs(60);
/// Name of the empty file that marks a folder with a view-once file.
const ONCE_MARK: &str = ".once";

/// The folders for copies. Their functions block.
#[derive(Debug, Clone)]
pub(crate) struct CopyFolders {
    in_memory: Option<PathBuf>,
    in_profile: PathBuf,
}

/// An entry of a folder for copies.
pub(crate) struct Entry {
    path: PathBuf,
    /// Local number of the message with which it is deleted.
    pub(crate) message: Option<u64>,
    pub(crate) is_expired: bool,
}

impl CopyFolders {
    /// Returns the folders of a profile, which may not exist yet.
    pub(crate) fn of(profile: &Profile) -> Self {
        let dir = std::path::absolute(profile.dir()).unwrap_or_else(|_| profile.dir().to_owned());
        let name = hex::encode(&Sha256::digest(dir.as_os_str().as_encoded_bytes())[..8]);
        let in_memory = runtime_folder().map(|folder| folder.join("posthouse-opened").join(name));
        Self { in_memory, in_profile: profile.temporary() }
    }

    fn roots(&self) -> impl Iterator<Item = &PathBuf> {
        self.in_memory.iter().chain([&self.in_profile])
    }

    /// Creates a folder for the copies of a message that only this user can read.
    pub(crate) fn create(&self, local: u64) -> Result<PathBuf, VaultError> {
        let root = self.in_memory.as_ref().unwrap_or(&self.in_profile);
        let folder = root.join(format!("{local}-{:016x}", rand::random::<u64>()));
        make_dir(&folder)?;
        Ok(folder)
    }

    /// Marks a saved file as a view-once file, if it is a copy.
    pub(crate) fn mark_once(&self, saved: &Path) -> Result<(), VaultError> {
        let folder = parent_dir(saved);
        // The process that has created the folder may reach the profile by another path.
        let parent = fs::canonicalize(parent_dir(folder)).ok();
        if parent.is_none() || !self.roots().any(|root| fs::canonicalize(root).ok() == parent) {
            return Ok(());
        }
        let mark = folder.join(ONCE_MARK);
        fs::write(&mark, []).map_err(file_error("write", &mark))
    }

    /// Returns all entries that can be read.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        let found = self.roots().filter_map(|root| fs::read_dir(root).ok()).flatten().flatten();
        found.map(|entry| Entry::read(&entry)).collect()
    }

    /// Deletes the folders with everything in them.
    pub(crate) fn delete_all(&self) -> Result<(), VaultError> {
        self.roots().try_for_each(|root| delete(root))
    }
}

impl Entry {
    fn read(entry: &fs::DirEntry) -> Self {
        let path = entry.path();
        let is_once = path.join(ONCE_MARK).exists();
        let name = entry.file_name();
        let message = name.to_str().and_then(|name| name.split_once('-')?.0.parse().ok());
        let modified = entry.metadata().and_then(|about| about.modified()).ok();
        let age = modified.and_then(|time| time.elapsed().ok()).unwrap_or_default();
        let is_expired = age > if is_once { ONCE_LIFETIME } else { LIFETIME };
        Self { path, message: message.filter(|_| !is_once), is_expired }
    }

    /// Deletes the entry.
    pub(crate) fn delete(&self) -> Result<(), VaultError> {
        delete(&self.path)
    }
}

/// Returns whether a message still has files.
pub(crate) fn has_files(db: &Connection, local: u64) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM file_references WHERE local = ?)", params![int(local)], first)
}

/// Deletes a file or a folder, if it exists.
fn delete(path: &Path) -> Result<(), VaultError> {
    let deleted = fs::symlink_metadata(path)
        .and_then(|about| if about.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) });
    match deleted {
        // A browser has no copies.
        Err(error) if !matches!(error.kind(), ErrorKind::NotFound | ErrorKind::Unsupported) => {
            Err(file_error("delete", path)(error))
        }
        _ => Ok(()),
    }
}
