//! `backup verify`.

use std::path::{Component, Path};

use posthouse_relay_store::{Store, blocking};

use super::create::{ACME, MEDIA};
use super::description::{BackupDescription, Losses};
use super::{BackupError, files};

/// A backup whose keys and store are whole.
#[derive(Debug, serde::Serialize)]
pub struct Verified {
    /// What it is.
    #[serde(flatten)]
    pub description: BackupDescription,
    /// What it has lost.
    #[serde(flatten)]
    pub losses: Losses,
}

/// Checks every file of a backup, and whether its store can be opened.
///
/// # Errors
/// The folder is no backup, or an indispensable part of it is damaged.
pub async fn verify(backup: &Path) -> Result<Verified, BackupError> {
    let folder = backup.to_owned();
    let work = blocking::run(move || check_files(&folder));
    let verified = work.await.map_err(|error| BackupError::Damaged(error.to_string()))??;
    Store::check_copy(backup).await?;
    Ok(verified)
}

fn check_files(backup: &Path) -> Result<Verified, BackupError> {
    let (description, mut losses) = (BackupDescription::read(backup)?, Losses::default());
    for (file, hash) in &description.hashes {
        let is_inside = Path::new(file).components().all(|part| matches!(part, Component::Normal(_)));
        if is_inside && files::hash(&backup.join(file)).is_ok_and(|found| found == *hash) {
            continue;
        }
        if !is_inside || !Path::new(file).starts_with(ACME) {
            return Err(BackupError::Damaged(format!("{file} is missing, or has changed")));
        }
        losses.damaged.push(file.clone());
    }
    if let Some(count) = description.media {
        // The chunks in a folder that cannot be read count as missing.
        let (found, _) = files::chunks(&backup.join(MEDIA));
        losses.missing = count.saturating_sub(found.len() as u64);
        let paths = found.iter().map(|file| Path::new(MEDIA).join(file));
        losses.damaged.extend(
            paths.filter(|file| !files::is_whole(&backup.join(file))).map(|file| file.display().to_string()),
        );
    }
    Ok(Verified { description, losses })
}
