//! Backups of a relay: a folder with everything that it needs to start on another machine.
//!
//! A backup has the same files as the data folder, and `backup.json`, which says what they are and contains their hashes. Files of
//! clients do not change, so a backup on the same disk shares them with the data folder.
//!
//! Keys, manifests and the store are indispensable. Files of clients and the certificate are not: what is wrong with them is
//! reported as [`Losses`], and stops neither a backup nor a restore.

mod create;
mod daily;
mod description;
mod files;
mod restore;
#[cfg(test)]
mod tests;
mod verify;

pub use self::create::{Created, create};
pub(crate) use self::daily::DailyFolder;
pub(crate) use self::description::last_backup_of;
pub use self::description::{
    BackupDescription, LAST_BACKUP, LastBackup, Losses, last_backup, share_last_backup,
};
pub(crate) use self::restore::REPLACED;
pub use self::restore::{Restored, restore};
pub use self::verify::{Verified, verify};

/// Why a backup cannot be made, read or restored.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The folder for the backup exists.
    #[error("{} already exists and will not be overwritten: choose another folder", .0.display())]
    Exists(std::path::PathBuf),
    /// Another command makes a backup of this name.
    #[error("another command is creating the backup {}: wait for it to finish, or choose another folder", .0.display())]
    InProgress(std::path::PathBuf),
    /// The folder is no backup.
    #[error("{} is not a relay backup: specify a folder that `backup create` made", .0.display())]
    NoBackup(std::path::PathBuf),
    /// The backup is damaged.
    #[error("the backup is damaged: {0}; use an earlier one")]
    Damaged(String),
    /// The backup belongs to another relay.
    #[error("this is a backup of {found}, not of {wanted}: specify the correct backup, or set `domain`")]
    OtherDomain {
        /// Domain of the backup.
        found: String,
        /// Domain of this relay.
        wanted: String,
    },
    /// The data folder belongs to another relay.
    #[error(
        "the data folder belongs to {found}, not to {wanted}: correct `domain`, or choose another folder"
    )]
    OtherData {
        /// Domain of the data folder.
        found: String,
        /// Domain of the configuration.
        wanted: String,
    },
    /// There is newer data.
    #[error(
        "{} already contains relay data: restoring a backup would roll it back, and messages would be \
         lost. If the existing data is unusable, repeat the command with --replace, which keeps the old \
         files next to the new ones",
        .0.display()
    )]
    HasData(std::path::PathBuf),
    /// The data folder has keys that do not continue those of the backup.
    #[error(
        "{} has keys or manifests that do not belong to this backup, for example from a new installation. \
         Repeat the command with --replace, which keeps the old files next to the new ones",
        .0.display()
    )]
    OtherKeys(std::path::PathBuf),
    /// The relay has no keys or no manifest.
    #[error(
        "the relay has no keys or no manifest: start it, or run `posthouse-relay check` if it is already \
         running"
    )]
    NoIdentity,
    /// There is no space for the copy of the store.
    #[error("the disk for {} is full: enlarge it, or keep fewer backups", .0.display())]
    Full(std::path::PathBuf),
    /// The folder for daily backups cannot be used.
    #[error("{}: {error}; choose a folder that the relay's system user can write to", .path.display())]
    NotWritable {
        /// The folder.
        path: std::path::PathBuf,
        /// What went wrong.
        error: std::io::Error,
    },
    /// A file cannot be read or written.
    #[error("{}: {error}", .path.display())]
    File {
        /// The file.
        path: std::path::PathBuf,
        /// What went wrong.
        error: std::io::Error,
    },
    /// The manifest that follows the lost ones cannot be signed.
    #[error(transparent)]
    Keys(#[from] Box<crate::key_rotation::KeyringError>),
    /// The store cannot be read.
    #[error(transparent)]
    Store(#[from] posthouse_relay_store::StoreError),
}

impl BackupError {
    fn file(path: &std::path::Path) -> impl FnOnce(std::io::Error) -> Self {
        let path = path.to_owned();
        move |error| Self::File { path, error }
    }
}
