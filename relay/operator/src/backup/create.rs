//! `backup create`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::keys::{KEYS_FILE, MANIFESTS};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_services::federation::mailbags::KEY_FILE;
use posthouse_relay_store::durable::{PRIVATE, make_folder, replace, sync_folder};
use posthouse_relay_store::{FolderGuard, LOCK_FILE, STORE_FILE, Store, StoreError, blocking};
use posthouse_spec::Millis;

use super::description::{BackupDescription, DESCRIPTION, Losses, record_backup};
use super::{BackupError, files};
use crate::key_files;

/// The folders and files that are copied as they are. The store comes before them, so that the keys are never older than it.
const AS_THEY_ARE: [&str; 4] = [KEYS_FILE, KEY_FILE, MANIFESTS, ACME];
/// The folder for the certificate and the account at its authority.
pub(super) const ACME: &str = "acme";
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
    /// What it lacks.
    #[serde(flatten)]
    pub losses: Losses,
}

/// Whether a backup stands alone, or is one of a series.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Single,
    /// It shares the files of clients with the backup `earlier`.
    Daily {
        earlier: Option<PathBuf>,
    },
}

/// Makes a backup in a new folder. The store must be settled, and may be in use.
///
/// # Errors
/// The folder exists, another command makes it, or something cannot be read or written. Nothing is left over then.
pub async fn create(
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<Created, BackupError> {
    create_as(Kind::Single, settings, folder, with_media, now).await
}

pub(super) async fn create_as(
    kind: Kind,
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<Created, BackupError> {
    if let Some(found) = manifest::domain_of(&settings.data).filter(|found| *found != settings.domain) {
        return Err(BackupError::OtherData { found: found.to_string(), wanted: settings.domain.to_string() });
    }
    // Removes a slash at the end.
    let folder: PathBuf = folder.components().collect();
    if folder.exists() {
        return Err(BackupError::Exists(folder));
    }
    let unfinished = files::unfinished(&folder);
    let lock = lock(&folder, &unfinished)?;
    let finished = async {
        // Another command may have finished just before.
        if folder.exists() {
            return Err(BackupError::Exists(folder.clone()));
        }
        clear(&unfinished).map_err(BackupError::file(&unfinished))?;
        let made =
            Box::pin(fill(kind, settings, &unfinished, with_media, now)).await.map_err(
                |error| match error {
                    // The store's own words would blame the disk of the data folder.
                    BackupError::Store(StoreError::Full) => BackupError::Full(folder.clone()),
                    error => error,
                },
            )?;
        fs::rename(&unfinished, &folder).map_err(BackupError::file(&folder))?;
        Ok(made)
    };
    let (description, losses) = finished.await.inspect_err(|_| {
        // What cannot be deleted is removed by the next backup.
        let _ = fs::remove_dir_all(&unfinished);
    })?;
    drop(lock);
    fs::remove_file(folder.join(LOCK_FILE))
        .and_then(|()| sync_folder(&folder))
        .map_err(BackupError::file(&folder))?;
    record_backup(&settings.data, now)?;
    if let Some(database) = &settings.postgres {
        database.record_backup(now).await?;
    }
    Ok(Created { folder, description, losses })
}

/// Creates the temporary folder of a backup, and keeps other commands out of it.
fn lock(folder: &Path, unfinished: &Path) -> Result<FolderGuard, BackupError> {
    make_folder(unfinished).map_err(BackupError::file(unfinished))?;
    Store::hold(unfinished).map_err(|error| match error {
        StoreError::Locked(_) => BackupError::InProgress(folder.to_owned()),
        error => error.into(),
    })
}

/// Deletes what an interrupted backup has left in the locked folder.
fn clear(unfinished: &Path) -> io::Result<()> {
    for entry in fs::read_dir(unfinished)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            fs::remove_dir_all(entry.path())?;
        } else if entry.file_name() != LOCK_FILE {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

async fn fill(
    kind: Kind,
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<(BackupDescription, Losses), BackupError> {
    match &settings.postgres {
        Some(database) => {
            key_files::write(folder, &Box::pin(database.export(&settings.domain, folder, now)).await?.1)?
        }
        None => Store::copy(&settings.data, &folder.join(STORE_FILE)).await?,
    }
    // A trial restore must not delete the files of the original.
    Store::drop_claim_in(folder).await?;
    let (settings, folder) = (settings.clone(), folder.to_owned());
    let work = blocking::run(move || copy_files(&kind, &settings, &folder, with_media, now));
    work.await.map_err(|error| BackupError::Damaged(error.to_string()))?
}

fn copy_files(
    kind: &Kind,
    settings: &Settings,
    folder: &Path,
    with_media: bool,
    now: Millis,
) -> Result<(BackupDescription, Losses), BackupError> {
    let mut copied = vec![PathBuf::from(STORE_FILE)];
    for name in AS_THEY_ARE {
        // Keys and manifests from PostgreSQL are in the backup already.
        let from = if settings.postgres.is_some() && name != ACME { folder } else { &settings.data };
        for file in files::named(from, name)? {
            if from != folder {
                files::copy(&from.join(&file), &folder.join(&file))?;
            }
            copied.push(file);
        }
    }
    let earlier = match kind {
        Kind::Daily { earlier } => earlier.as_ref().map(|backup| backup.join(MEDIA)),
        Kind::Single => None,
    };
    let (media, failure) = match &settings.media.storage {
        // Without the folder, the relay has its files in a place that this command was not told.
        StorageConfig::Folder(media) if with_media && media.exists() => {
            let (count, failure) =
                files::share_media(media, &folder.join(MEDIA), earlier.as_deref(), files::RESERVE, |_| false);
            (Some(count), failure)
        }
        _ => (None, None),
    };
    let mut hashes = BTreeMap::new();
    for file in copied {
        hashes.insert(file.display().to_string(), files::hash(&folder.join(&file))?);
    }
    let (domain, version) = (settings.domain.to_string(), env!("CARGO_PKG_VERSION").to_owned());
    let daily = *kind != Kind::Single;
    let description = BackupDescription { domain, version, created: now.0, hashes, media, daily };
    // At the first start, PostgreSQL has the tables before it has the keys. A useless backup must not count for the day.
    if daily && description.identity().is_none() {
        return Err(BackupError::NoIdentity);
    }
    let path = folder.join(DESCRIPTION);
    let text = serde_json::to_vec_pretty(&description).unwrap_or_default();
    replace(&path, &text, PRIVATE).map_err(BackupError::file(&path))?;
    Ok((description, Losses { not_copied: failure.map(|error| error.to_string()), ..Losses::default() }))
}
