//! Copies of files.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use posthouse_crypto::chunk_name;
use posthouse_relay_store::durable::{PRIVATE, make_folder, sync_folder};
use sha2::{Digest as _, Sha256};

use super::BackupError;

/// Length of the parts in which a file is read, bytes.
const PART: usize = 1024 * 1024;
/// Extension of a file or a backup until it is complete.
pub(super) const UNFINISHED: &str = "unfinished";
/// Space that copies of chunks leave free, bytes. Without it a backup cannot be completed, and a restored relay cannot start.
pub(super) const RESERVE: u64 = 64 * 1024 * 1024;

/// Returns the temporary name for a path that does not end with a slash.
pub(super) fn unfinished(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(format!(".{UNFINISHED}"));
    name.into()
}

/// Copies a file durably, readable by its owner only. It gets its name when it is complete.
pub(super) fn copy(from: &Path, to: &Path) -> Result<(), BackupError> {
    if let Some(folder) = to.parent() {
        make_folder(folder).map_err(BackupError::file(folder))?;
    }
    let source = File::open(from).map_err(BackupError::file(from))?;
    write(source, to).and_then(|()| sync_folder(to)).map_err(BackupError::file(to))
}

/// Writes a file under a temporary name, and renames it.
fn write(mut source: File, to: &Path) -> io::Result<()> {
    let temporary = unfinished(to);
    let mut target =
        OpenOptions::new().write(true).create(true).truncate(true).mode(PRIVATE).open(&temporary)?;
    let written = io::copy(&mut source, &mut target).and_then(|_| target.sync_all());
    let renamed = written.and_then(|()| fs::rename(&temporary, to));
    if renamed.is_err() {
        // Frees the space on a full disk. If this fails, the next copy overwrites the file.
        let _ = fs::remove_file(&temporary);
    }
    renamed
}

/// Returns the SHA-256 of a file, in hexadecimal digits.
pub(super) fn hash(path: &Path) -> Result<String, BackupError> {
    let mut file = File::open(path).map_err(BackupError::file(path))?;
    let (mut hash, mut part) = (Sha256::new(), vec![0; PART]);
    loop {
        match file.read(&mut part).map_err(BackupError::file(path))? {
            0 => return Ok(hex::encode(hash.finalize())),
            read => hash.update(&part[..read]),
        }
    }
}

/// Returns the paths of the complete files with this name or below it, relative to `root`.
pub(super) fn named(root: &Path, name: &str) -> Result<Vec<PathBuf>, BackupError> {
    if root.join(name).is_file() { Ok(vec![name.into()]) } else { below(root, name) }
}

/// Returns the paths of the complete files below a folder, relative to `root`. A missing folder has none.
fn below(root: &Path, folder: &str) -> Result<Vec<PathBuf>, BackupError> {
    let (mut found, mut waiting) = (Vec::new(), vec![PathBuf::from(folder)]);
    while let Some(folder) = waiting.pop() {
        let path = root.join(&folder);
        let entries = match fs::read_dir(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
            entries => entries.map_err(BackupError::file(&path))?,
        };
        for entry in entries {
            let entry = entry.map_err(BackupError::file(&path))?;
            let kind = entry.file_type().map_err(BackupError::file(&path))?;
            let relative = folder.join(entry.file_name());
            if kind.is_dir() {
                waiting.push(relative);
            } else if kind.is_file() && relative.extension().is_none_or(|end| end != UNFINISHED) {
                found.push(relative);
            }
        }
    }
    found.sort();
    Ok(found)
}

/// Returns the chunks in a folder for files, relative to it, and the first error. Nothing else there belongs to a backup.
pub(super) fn chunks(media: &Path) -> (Vec<PathBuf>, Option<BackupError>) {
    let (mut chunks, mut failure) = (Vec::new(), None);
    for prefix in 0..=u8::MAX {
        match below(media, &hex::encode([prefix])) {
            Ok(found) => chunks.extend(found),
            Err(error) => failure = failure.or(Some(error)),
        }
    }
    (chunks, failure)
}

/// The name of a chunk ends with the hash of its content.
pub(super) fn is_whole(chunk: &Path) -> bool {
    let name = chunk.extension().and_then(|name| name.to_str()).unwrap_or_default();
    fs::read(chunk).is_ok_and(|bytes| chunk_name(&bytes).to_string() == name)
}

/// Puts the chunks of `from` into `to`, except those that `skips` names. On the same disk both share them; on another one
/// `to` shares those that `earlier` has, and `reserve` bytes stay free. Returns how many `to` has of them, and the first error.
pub(super) fn share_media(
    from: &Path,
    to: &Path,
    earlier: Option<&Path>,
    reserve: u64,
    skips: impl Fn(&Path) -> bool,
) -> (u64, Option<BackupError>) {
    let ((found, mut failure), mut count, mut folders) = (chunks(from), 0, BTreeSet::new());
    for file in found.iter().filter(|file| !skips(file)) {
        let (source, target) = (from.join(file), to.join(file));
        let made = match target.parent() {
            Some(folder) if folders.insert(folder.to_owned()) => make_folder(folder),
            _ => Ok(()),
        };
        let earlier = earlier.map(|earlier| earlier.join(file));
        match made.and_then(|()| share(&source, &target, earlier.as_deref(), reserve)) {
            Ok(()) => count += 1,
            // It was deleted since the folder was read.
            Err(error) if error.kind() == io::ErrorKind::NotFound && !source.exists() => {}
            Err(error) => failure = failure.or_else(|| Some(BackupError::file(&target)(error))),
        }
    }
    for folder in folders {
        let synced = File::open(&folder).and_then(|folder| folder.sync_all());
        failure = failure.or(synced.map_err(BackupError::file(&folder)).err());
    }
    (count, failure)
}

/// Links a chunk, or copies it to another disk. An existing one is replaced if it has the wrong length.
fn share(source: &Path, target: &Path, earlier: Option<&Path>, reserve: u64) -> io::Result<()> {
    match fs::hard_link(source, target) {
        Ok(()) => Ok(()),
        Err(_) if target.exists() && target.metadata()?.len() == source.metadata()?.len() => Ok(()),
        // Without the check, damage would pass from each backup to the next.
        Err(_) if earlier.is_some_and(|copy| is_whole(copy) && fs::hard_link(copy, target).is_ok()) => Ok(()),
        Err(_) if !has_space(target, source.metadata()?.len().saturating_add(reserve)) => {
            Err(io::Error::new(io::ErrorKind::StorageFull, "the disk is almost full"))
        }
        Err(_) => write(File::open(source)?, target),
    }
}

/// Checks whether the disk for a new file has so many free bytes. Some network file systems do not tell, or state no size.
fn has_space(file: &Path, bytes: u64) -> bool {
    let disk = file.parent().and_then(|folder| rustix::fs::statvfs(folder).ok());
    disk.is_none_or(|disk| disk.f_blocks == 0 || disk.f_bavail.saturating_mul(disk.f_frsize) >= bytes)
}
