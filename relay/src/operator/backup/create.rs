//! `backup create`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use posthouse_spec::Millis;

use super::description::{BackupDescription, DESCRIPTION, LAST_BACKUP, LastBackup};
use super::{BackupError, files};
use crate::blobs::storage::{INCOMING, StorageConfig};
use crate::config::Settings;
use crate::durable::{PRIVATE, make_folder, replace, sync_folder};
use crate::federation::mailbags::KEY_FILE;
use crate::identity::keys::KEYS_FILE;
use crate::operator::key_files;
use crate::store::{STORE_FILE, Store};

/// The folders and files that are copied as they are. The store comes before them, so that the keys are never older than it.
const AS_THEY_ARE: [&str; 4] = [KEYS_FILE, KEY_FILE, "manifests", ACME];
/// The folder for the certificate and the account at its authority.
const ACME: &str = "acme";
/// The folder for the files of clients.
pub(super) const MEDIA: &str = "media";

/// A backup that was made.
#[derive(Debug, serde::Serialize)]
pub struct Created {
    /// Where it is.
    pub folder: PathBuf,
    /// What it is.
    #[serde(flatten)]
    pub description: BackupDescription,
}

/// Makes a backup in a new folder. The store must be settled, and may be in use.
///
/// # Errors
/// The folder exists, or something cannot be read or written. Nothing is left over then.
pub async fn create(
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<Created, BackupError> {
    if folder.exists() {
        return Err(BackupError::Exists(folder.to_owned()));
    }
    let mut unfinished = folder.as_os_str().to_owned();
    unfinished.push(".unfinished");
    let unfinished = PathBuf::from(unfinished);
    // A backup that was interrupted is worth nothing.
    if unfinished.exists() {
        fs::remove_dir_all(&unfinished).map_err(BackupError::file(&unfinished))?;
    }
    let filled = fill(settings, &unfinished, with_media, now).await;
    let finished = filled.and_then(|description| {
        fs::rename(&unfinished, folder).map_err(BackupError::file(folder))?;
        sync_folder(folder).map_err(BackupError::file(folder))?;
        Ok(description)
    });
    let description = match finished {
        Ok(description) => description,
        Err(error) => {
            // The reason is told. What cannot be deleted either is removed by the next backup.
            let _ = fs::remove_dir_all(&unfinished);
            return Err(error);
        }
    };
    let last = serde_json::to_vec(&LastBackup { created: now.0 }).unwrap_or_default();
    let path = settings.data.join(LAST_BACKUP);
    make_folder(&settings.data)
        .and_then(|()| replace(&path, &last, PRIVATE))
        .map_err(BackupError::file(&path))?;
    Ok(Created { folder: folder.to_owned(), description })
}

async fn fill(
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<BackupDescription, BackupError> {
    make_folder(folder).map_err(BackupError::file(folder))?;
    match &settings.postgres {
        Some(database) => {
            key_files::write(folder, &Box::pin(database.export(&settings.domain, folder)).await?.1)?
        }
        None => Store::copy(&settings.data, &folder.join(STORE_FILE)).await?,
    }
    let (settings, folder) = (settings.clone(), folder.to_owned());
    let work = tokio::task::spawn_blocking(move || copy_files(&settings, &folder, with_media, now));
    work.await.map_err(|error| BackupError::Damaged(error.to_string()))?
}

fn copy_files(
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<BackupDescription, BackupError> {
    let mut copied = vec![PathBuf::from(STORE_FILE)];
    for name in AS_THEY_ARE {
        // Keys and manifests from PostgreSQL are in the backup already.
        let from = if settings.postgres.is_some() && name != ACME { folder } else { &settings.data };
        let found = match from.join(name).is_file() {
            true => vec![PathBuf::from(name)],
            false => files::below(from, name)?,
        };
        for file in found {
            if from != folder {
                files::copy(&from.join(&file), &folder.join(&file))?;
            }
            copied.push(file);
        }
    }
    let media = match &settings.media.storage {
        StorageConfig::Folder(media) if with_media => {
            Some(files::share_media(media, &folder.join(MEDIA), INCOMING)?)
        }
        _ => None,
    };
    let mut hashes = BTreeMap::new();
    for file in copied {
        hashes.insert(file.display().to_string(), files::hash(&folder.join(&file))?);
    }
    let (domain, version) = (settings.domain.to_string(), env!("CARGO_PKG_VERSION").to_owned());
    let description = BackupDescription { domain, version, created: now.0, hashes, media };
    let path = folder.join(DESCRIPTION);
    let text = serde_json::to_vec_pretty(&description).unwrap_or_default();
    replace(&path, &text, PRIVATE).map_err(BackupError::file(&path))?;
    Ok(description)
}
