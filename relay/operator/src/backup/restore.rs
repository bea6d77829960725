//! `backup restore`.
//!
//! Each file gets its name when it is complete, and the database comes last. So an interrupted restore can be repeated.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::keys::{KEYS_FILE, MANIFESTS};
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_services::blobs::RESTORED;
use posthouse_relay_services::blobs::storage::MARK;
use posthouse_relay_services::federation::mailbags::KEY_FILE;
use posthouse_relay_store::durable::{PRIVATE, make_folder, replace, sync_folder};
use posthouse_relay_store::{
    FORMER_STORE, POSTGRES_MARK, STORE_FILE, STORE_FILES, Store, blocking, remove_postgres_mark,
};
use posthouse_spec::Millis;

use super::create::{ACME, MEDIA};
use super::description::{BackupDescription, Losses, last_backup_in, record_backup};
use super::verify::{Verified, verify};
use super::{BackupError, files};
use crate::key_files;
use crate::key_rotation::stopped;

/// Beginning of the name of a folder with replaced files.
pub(crate) const REPLACED: &str = "replaced-";
/// The identity of a relay. The manifests are moved first, so that keys never seem to belong to another chain.
const IDENTITY: [&str; 3] = [MANIFESTS, KEYS_FILE, KEY_FILE];

/// A backup that was restored.
#[derive(Debug, serde::Serialize)]
pub struct Restored {
    /// What the backup was.
    #[serde(flatten)]
    pub description: BackupDescription,
    /// Where the replaced files are now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept: Option<PathBuf>,
    /// Whether keys and manifests are among the replaced files.
    pub replaced_keys: bool,
    /// Position of the manifest that was signed, unless the data folder had newer ones than the backup.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manifest: Option<u64>,
    /// What was left out.
    #[serde(flatten)]
    pub losses: Losses,
}

/// Puts a backup into the data folder of a stopped relay. Keys and manifests that continue those of the backup stay, because
/// they are newer. With `replaces`, other ones and a store are moved aside.
///
/// # Errors
/// Keys or store of the backup are damaged or cannot be written, it is of another relay, a relay runs, or there is data.
pub async fn restore(
    settings: &Settings,
    backup: &Path,
    replaces: bool,
    now: Millis,
) -> Result<Restored, BackupError> {
    let Verified { description, mut losses } = verify(backup).await?;
    let (found, wanted) = (description.domain.clone(), settings.domain.to_string());
    if found != wanted {
        return Err(BackupError::OtherDomain { found, wanted });
    }
    make_folder(&settings.data).map_err(BackupError::file(&settings.data))?;
    let _lock = Store::hold(&settings.data)?;
    if Store::must_exist(&settings.data).is_ok() && !replaces {
        return Err(BackupError::HasData(settings.data.clone()));
    }
    let (settings, backup) = (settings.clone(), backup.to_owned());
    let work = blocking::run(move || {
        let data = &settings.data;
        let replaced_keys = has_other_identity(data, &description)?;
        if replaced_keys && !replaces {
            return Err(BackupError::OtherKeys(data.clone()));
        }
        // Also without a database: its log or journal would be applied to the restored one.
        let mut replaced = [&STORE_FILES[..], &[FORMER_STORE]].concat();
        if replaced_keys {
            replaced.push(POSTGRES_MARK);
            replaced.extend(IDENTITY);
        }
        let kept = move_aside(data, &replaced, now)?;
        let manifest = put_back(&settings, &backup, &description, &mut losses, now)?;
        Ok(Restored { description, kept, replaced_keys, manifest, losses })
    });
    work.await.map_err(|error| BackupError::Damaged(error.to_string()))?
}

/// Checks whether a folder has keys or manifests that are neither those of the backup nor their successors.
fn has_other_identity(data: &Path, backup: &BackupDescription) -> Result<bool, BackupError> {
    let mut chain =
        backup.hashes.keys().filter(|file| Path::new(file).starts_with(MANIFESTS) && file.ends_with(".cose"));
    let is_same = |file: &String| is_in_backup(data, Path::new(file), backup);
    // The working copy of a node may be outdated, or end with manifests that were never published.
    if data.join(POSTGRES_MARK).exists() {
        return Ok(chain.next().is_some_and(|first| data.join(first).exists() && !is_same(first)));
    }
    // The newest one suffices, because it is linked to all others. Those may be damaged here.
    Ok(!chain.next_back().is_none_or(is_same) && !is_part_of_backup(data, &IDENTITY, backup)?)
}

/// Checks whether the backup has a file of the data folder, with the same content.
fn is_in_backup(data: &Path, file: &Path, backup: &BackupDescription) -> bool {
    let wanted = file.to_str().and_then(|file| backup.hashes.get(file));
    wanted.is_some_and(|wanted| files::hash(&data.join(file)).is_ok_and(|found| found == *wanted))
}

/// Checks whether the backup has all files with these names or below them, as after an interrupted restore.
fn is_part_of_backup(data: &Path, names: &[&str], backup: &BackupDescription) -> Result<bool, BackupError> {
    for name in names {
        if !files::named(data, name)?.iter().all(|file| is_in_backup(data, file, backup)) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Moves those of the files that exist into a new folder beside them. Returns that folder.
fn move_aside(data: &Path, names: &[&str], now: Millis) -> Result<Option<PathBuf>, BackupError> {
    let present: Vec<_> = names.iter().filter(|name| data.join(name).exists()).collect();
    if present.is_empty() {
        return Ok(None);
    }
    let folder = data.join(format!("{REPLACED}{}", now.0));
    if folder.exists() {
        return Err(BackupError::Exists(folder));
    }
    make_folder(&folder).map_err(BackupError::file(&folder))?;
    for name in present {
        let (from, to) = (data.join(name), folder.join(name));
        fs::rename(&from, &to)
            .and_then(|()| sync_folder(&to))
            .and_then(|()| sync_folder(&from))
            .map_err(BackupError::file(&from))?;
    }
    Ok(Some(folder))
}

/// Returns the position of the manifest that was signed.
fn put_back(
    settings: &Settings,
    backup: &Path,
    description: &BackupDescription,
    losses: &mut Losses,
    now: Millis,
) -> Result<Option<u64>, BackupError> {
    let data = &settings.data;
    // The working copy of a node may be older than the backup.
    if data.join(POSTGRES_MARK).exists() {
        key_files::load(data, &key_files::read(backup)?)?;
    }
    // Another certificate is for the same domain, and must not be mixed with the files of the backup. A damaged one is
    // replaced by the authority.
    let keeps_certificate = !is_part_of_backup(data, &[ACME], description)?
        || losses.damaged.iter().any(|file| Path::new(file).starts_with(ACME));
    for file in description.hashes.keys().filter(|file| *file != STORE_FILE) {
        let stays = data.join(file).exists() || (keeps_certificate && Path::new(file).starts_with(ACME));
        if !stays {
            files::copy(&backup.join(file), &data.join(file))?;
        }
    }
    if last_backup_in(data).is_none() {
        record_backup(data, Millis(description.created))?;
    }
    // The store takes its space before the files of clients do.
    let (store, waiting) = (data.join(STORE_FILE), files::unfinished(&data.join(STORE_FILE)));
    files::copy(&backup.join(STORE_FILE), &waiting)?;
    if let StorageConfig::Folder(media) = &settings.media.storage {
        losses.not_copied = put_back_media(backup, media, losses).map(|error| error.to_string());
    }
    settle_place(settings)?;
    let has_newer = key_files::read(data)?
        .keys()
        .any(|file| file.starts_with(MANIFESTS) && !description.hashes.contains_key(file));
    let manifest = if has_newer { None } else { stopped::skip_manifests(settings, now).map_err(Box::new)? };
    stopped::mark_restored(data)?;
    // Last, because a relay starts as soon as it is there.
    fs::rename(&waiting, &store).and_then(|()| sync_folder(&store)).map_err(BackupError::file(&store))?;
    remove_postgres_mark(data)?;
    Ok(manifest.map(|seq| seq.0))
}

/// Returns the first error.
fn put_back_media(backup: &Path, media: &Path, losses: &Losses) -> Option<BackupError> {
    let damaged: HashSet<_> =
        losses.damaged.iter().filter_map(|file| Path::new(file).strip_prefix(MEDIA).ok()).collect();
    files::share_media(&backup.join(MEDIA), media, None, files::RESERVE, |file| damaged.contains(file)).1
}

/// Keeps the restored store from taking a place for files that the original may still use. No other relay can use one
/// within this data folder, so there the mark of the former store is void.
fn settle_place(settings: &Settings) -> Result<(), BackupError> {
    let (data, restored) = (&settings.data, settings.data.join(RESTORED));
    let is_within = |media: &Path| match (media.canonicalize(), data.canonicalize()) {
        (Ok(media), Ok(data)) => media.starts_with(data),
        _ => media.starts_with(data),
    };
    match &settings.media.storage {
        StorageConfig::Folder(media) if is_within(media) => {
            // If one stays, the relay deletes nothing, and `status` says what to do.
            let _ = (fs::remove_file(media.join(MARK)), fs::remove_file(restored));
            Ok(())
        }
        _ => replace(&restored, b"", PRIVATE).map_err(BackupError::file(&restored)),
    }
}
