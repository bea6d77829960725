//! `backup restore`.

use std::fs;
use std::path::{Path, PathBuf};

use posthouse_spec::Millis;

use super::create::MEDIA;
use super::description::BackupDescription;
use super::{BackupError, files, verify};
use crate::blobs::storage::{INCOMING, StorageConfig};
use crate::config::Settings;
use crate::durable::make_folder;
use crate::operator::key_files;
use crate::store::{POSTGRES_MARK, STORE_FILE, STORE_FILES, Store, remove_postgres_mark};

/// A backup that was restored.
#[derive(Debug, serde::Serialize)]
pub struct Restored {
    /// What the backup was.
    #[serde(flatten)]
    pub description: BackupDescription,
    /// Where the replaced store is now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept: Option<PathBuf>,
}

/// Puts a backup into the data folder of a stopped relay. Keys and manifests that are still there stay, because they are newer. With
/// `replaces` a store that is there is moved aside.
///
/// # Errors
/// The backup is damaged or of another relay, a relay runs, there is data, or a file cannot be written.
pub async fn restore(
    settings: &Settings,
    backup: &Path,
    replaces: bool,
    now: Millis,
) -> Result<Restored, BackupError> {
    let description = verify(backup).await?;
    let (found, wanted) = (description.domain.clone(), settings.domain.to_string());
    if found != wanted {
        return Err(BackupError::OtherDomain { found, wanted });
    }
    make_folder(&settings.data).map_err(BackupError::file(&settings.data))?;
    let _lock = Store::hold(&settings.data)?;
    let has_data = Store::must_exist(&settings.data).is_ok();
    if has_data && !replaces {
        return Err(BackupError::HasData(settings.data.clone()));
    }
    let (settings, backup) = (settings.clone(), backup.to_owned());
    let work = tokio::task::spawn_blocking(move || {
        let kept = has_data.then(|| move_aside(&settings.data, now)).transpose()?;
        put_back(&settings, &backup, &description)?;
        Ok(Restored { description, kept })
    });
    work.await.map_err(|error| BackupError::Damaged(error.to_string()))?
}

/// Moves the files of the store into a folder beside them.
fn move_aside(data: &Path, now: Millis) -> Result<PathBuf, BackupError> {
    let folder = data.join(format!("replaced-{}", now.0));
    make_folder(&folder).map_err(BackupError::file(&folder))?;
    for name in STORE_FILES {
        let path = data.join(name);
        if path.exists() {
            fs::rename(&path, folder.join(name)).map_err(BackupError::file(&path))?;
        }
    }
    Ok(folder)
}

fn put_back(settings: &Settings, backup: &Path, description: &BackupDescription) -> Result<(), BackupError> {
    // The working copy of a node may be older than the backup.
    if settings.data.join(POSTGRES_MARK).exists() {
        key_files::load(&settings.data, &key_files::read(backup)?)?;
    }
    // A backup has either all files of a folder that is still there, or older ones.
    let is_there = |file: &str| settings.data.join(file.split('/').next().unwrap_or(file)).exists();
    let missing: Vec<&String> =
        description.hashes.keys().filter(|file| *file != STORE_FILE && !is_there(file)).collect();
    for file in missing {
        files::copy(&backup.join(file), &settings.data.join(file))?;
    }
    if let (Some(_), StorageConfig::Folder(media)) = (description.media, &settings.media.storage) {
        files::share_media(&backup.join(MEDIA), media, INCOMING)?;
    }
    // Last, because a relay starts as soon as it is there.
    files::copy(&backup.join(STORE_FILE), &settings.data.join(STORE_FILE))?;
    Ok(remove_postgres_mark(&settings.data)?)
}
