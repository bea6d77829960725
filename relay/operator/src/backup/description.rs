//! What a backup says of itself, and when the last one was made.

use std::collections::BTreeMap;
use std::path::Path;

use posthouse_relay_config::identity::keys::{KEYS_FILE, MANIFESTS};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_store::durable::{PRIVATE, make_folder, replace};
use posthouse_relay_store::{Store, StoreError, Upkeep};
use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};

use super::BackupError;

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
    /// Whether `backup daily` has made it, and so may delete it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub daily: bool,
}

impl BackupDescription {
    /// Reads the description of a backup.
    pub(super) fn read(backup: &Path) -> Result<Self, BackupError> {
        let no_backup = || BackupError::NoBackup(backup.to_owned());
        let text = std::fs::read(backup.join(DESCRIPTION)).map_err(|_| no_backup())?;
        let read: Self = serde_json::from_slice(&text).map_err(|_| no_backup())?;
        // Older versions wrote the domain of the command, which may have been the default.
        let domain = manifest::domain_of(backup).map_or(read.domain, |domain| domain.to_string());
        Ok(Self { domain, ..read })
    }

    /// Returns the hash of the first manifest, which no change of keys and no restore alters. `None` if it or the keys are missing.
    pub(super) fn identity(&self) -> Option<&str> {
        let (_, hash) =
            self.hashes.iter().find(|(file, _)| file.starts_with(MANIFESTS) && file.ends_with(".cose"))?;
        self.hashes.contains_key(KEYS_FILE).then_some(hash.as_str())
    }
}

/// Dispensable files that a backup lacks, or that a restore has left out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Losses {
    /// Paths in the backup of the files that have changed, or cannot be read.
    pub damaged: Vec<String>,
    /// Number of the parts of clients' files that the backup has had, and has no more.
    pub missing: u64,
    /// The first error, if parts of clients' files could not be copied.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_copied: Option<String>,
}

impl Losses {
    /// Checks whether nothing is lost.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// When the last backup was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastBackup {
    /// Milliseconds since 1970.
    pub created: u64,
}

/// Returns when the last backup of a relay was made, at any of its nodes.
pub async fn last_backup(store: &Store) -> Result<Option<Millis>, StoreError> {
    Ok(last_backup_of(store.folder(), &store.upkeep().await?))
}

/// Returns the later time of the store and the data folder. `backup create` cannot write to a running store on SQLite.
pub(crate) fn last_backup_of(data: &Path, upkeep: &Upkeep) -> Option<Millis> {
    last_backup_in(data).max(upkeep.last_backup)
}

/// Puts the time that only the data folder has into the store, where all nodes find it.
pub async fn share_last_backup(store: &Store) -> Result<(), StoreError> {
    match last_backup_in(store.folder()) {
        Some(made) => store.record_backup(made).await,
        None => Ok(()),
    }
}

/// Returns the time that a data folder has.
pub(super) fn last_backup_in(data: &Path) -> Option<Millis> {
    let text = std::fs::read(data.join(LAST_BACKUP)).ok()?;
    serde_json::from_slice::<LastBackup>(&text).ok().map(|last| Millis(last.created))
}

/// Records the time of the last backup in the data folder.
pub(super) fn record_backup(data: &Path, created: Millis) -> Result<(), BackupError> {
    let text = serde_json::to_vec(&LastBackup { created: created.0 }).unwrap_or_default();
    let path = data.join(LAST_BACKUP);
    make_folder(data).and_then(|()| replace(&path, &text, PRIVATE)).map_err(BackupError::file(&path))
}
