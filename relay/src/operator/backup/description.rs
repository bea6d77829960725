//! What a backup says of itself, and when the last one was made.

use std::collections::BTreeMap;
use std::path::Path;

use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};

use super::BackupError;
use crate::durable::{PRIVATE, make_folder, replace};
use crate::store::Store;

/// The file that describes a backup.
pub(super) const DESCRIPTION: &str = "backup.json";
/// The file in the data folder that says when the last backup was made.
pub const LAST_BACKUP: &str = "last-backup.json";

/// What a backup is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupDescription {
    /// Domain of the relay.
    pub domain: String,
    /// Version of the program that made it.
    pub version: String,
    /// When it was made, milliseconds since 1970.
    pub created: u64,
    /// SHA-256 of each file except those of clients, by its path in the backup.
    pub hashes: BTreeMap<String, String>,
    /// Number of the parts of clients' files. `None` if they were left out, or are in S3.
    pub media: Option<u64>,
}

impl BackupDescription {
    /// Reads the description of a backup.
    pub(super) fn read(backup: &Path) -> Result<Self, BackupError> {
        let no_backup = || BackupError::NoBackup(backup.to_owned());
        let text = std::fs::read(backup.join(DESCRIPTION)).map_err(|_| no_backup())?;
        serde_json::from_slice(&text).map_err(|_| no_backup())
    }
}

/// When the last backup was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastBackup {
    /// Milliseconds since 1970.
    pub created: u64,
}

/// Returns when the last backup was made, if `backup create` has ever made one.
#[must_use]
pub fn last_backup(data: &Path) -> Option<Millis> {
    let text = std::fs::read(data.join(LAST_BACKUP)).ok()?;
    serde_json::from_slice::<LastBackup>(&text).ok().map(|last| Millis(last.created))
}

/// Checks whether a data folder has accounts, and `backup create` has never saved them. Returns `false` for a store in
/// PostgreSQL, whose backup may have been made at another node.
pub async fn lacks_backup(data: &Path) -> bool {
    last_backup(data).is_none() && Store::has_accounts(data).await.unwrap_or(false)
}

/// Records the time of the last backup in the data folder.
pub(super) fn record_backup(data: &Path, created: Millis) -> Result<(), BackupError> {
    let text = serde_json::to_vec(&LastBackup { created: created.0 }).unwrap_or_default();
    let path = data.join(LAST_BACKUP);
    make_folder(data).and_then(|()| replace(&path, &text, PRIVATE)).map_err(BackupError::file(&path))
}
