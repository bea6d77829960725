//! Decryption of a downloaded file into a file of the user.

use std::fs::File;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use posthouse_crypto::BlobOpener;
use posthouse_spec::BlobName;

use super::prepare::clean_name;
use crate::error::ClientError;
use crate::error::file::FileFault;
use crate::model::file::StoredFile;
use crate::vault::db::file::{parent_dir, sync_dir};
use crate::vault::files::folder::ChunkFolder;

/// Maximum number of names that are tried for a new file.
const MAX_NAMES: u32 = 10_000;
/// Bytes after which a file is flushed, so that on a slow disk the progress does not end long before the work: 64 MiB.
const FLUSH_AFTER: u64 = 64 * 1024 * 1024;

/// Where a file is saved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SaveTo {
    /// In this folder, under its own name. If there is a file of this name, a number is added.
    Folder(PathBuf),
    /// As this file, which must not exist.
    File(PathBuf),
}

/// Decrypts a file whose chunks are in the folder. Returns where it is. `report` gets the bytes that are done. Blocks.
///
/// The file appears under its name only when it is complete.
pub(crate) fn save(
    folder: &ChunkFolder,
    file: &StoredFile,
    chunks: &[BlobName],
    to: &SaveTo,
    report: impl Fn(u64),
) -> Result<PathBuf, ClientError> {
    let target = match to {
        SaveTo::Folder(folder) => folder.join(clean_name(&file.name)),
        SaveTo::File(path) if path.exists() => return Err(FileFault::Exists(path.clone()).into()),
        SaveTo::File(path) => path.clone(),
    };
    let unwritable = |why: std::io::Error| match why.kind() {
        ErrorKind::AlreadyExists => FileFault::Exists(target.clone()),
        _ => FileFault::Unwritable { path: target.clone(), why: why.to_string() },
    };
    let mut draft = Draft::create(&target).map_err(unwritable)?;
    let damaged = || FileFault::Damaged { name: file.name.clone() };
    let opener = BlobOpener::new(&file.secret.0, file.size).ok_or_else(damaged)?;
    let (mut done, mut flushed) = (0, 0);
    for (number, chunk) in chunks.iter().enumerate() {
        let sealed = folder.get(chunk)?.ok_or_else(|| FileFault::Gone { name: file.name.clone() })?;
        let content = opener.chunk(number, &sealed).ok_or_else(damaged)?;
        draft.file.write_all(&content).map_err(unwritable)?;
        done += content.len() as u64;
        if done - flushed >= FLUSH_AFTER {
            draft.file.sync_data().map_err(unwritable)?;
            flushed = done;
        }
        report(done);
    }
    let is_numbered = matches!(to, SaveTo::Folder(_));
    Ok(draft.finish(&target, is_numbered).map_err(unwritable)?)
}

/// A file that is being written. Dropped before its end, it is deleted.
struct Draft {
    file: File,
    path: Option<PathBuf>,
}

impl Draft {
    fn create(target: &Path) -> std::io::Result<Self> {
        let name = format!(".posthouse-{:016x}.part", rand::random::<u64>());
        let path = parent_dir(target).join(name);
        let file = File::options().write(true).create_new(true).open(&path)?;
        Ok(Self { file, path: Some(path) })
    }

    /// Gives the file its name, without replacing another one. Returns the name.
    fn finish(mut self, target: &Path, is_numbered: bool) -> std::io::Result<PathBuf> {
        self.file.sync_all()?;
        let Some(draft) = self.path.take() else { return Err(ErrorKind::NotFound.into()) };
        let names = if is_numbered { MAX_NAMES } else { 1 };
        for number in 1..=names {
            let path = numbered(target, number);
            match put_in_place(&draft, &path) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists && number < names => {}
                Err(error) => {
                    self.path = Some(draft);
                    return Err(error);
                }
                Ok(()) => {
                    sync_dir(parent_dir(&path))?;
                    return Ok(path);
                }
            }
        }
        Err(ErrorKind::AlreadyExists.into())
    }
}

impl Drop for Draft {
    fn drop(&mut self) {
        if let Some(path) = &self.path {
            let _ = std::fs::remove_file(path);
        }
    }
}

/// Renames a file, but never replaces another one.
fn put_in_place(draft: &Path, path: &Path) -> std::io::Result<()> {
    match std::fs::hard_link(draft, path) {
        Ok(()) => std::fs::remove_file(draft),
        Err(error) if error.kind() == ErrorKind::AlreadyExists => Err(error),
        // Some file systems have no hard links. The name is reserved there before it is replaced.
        Err(_) => {
            File::options().write(true).create_new(true).open(path)?;
            std::fs::rename(draft, path)
        }
    }
}

/// Returns `roses (2).jpg` for the second file of the name `roses.jpg`.
fn numbered(path: &Path, number: u32) -> PathBuf {
    let (Some(stem), true) = (path.file_stem(), number > 1) else { return path.to_owned() };
    let mut name = stem.to_owned();
    name.push(format!(" ({number})"));
    if let Some(extension) = path.extension() {
        name.push(".");
        name.push(extension);
    }
    path.with_file_name(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_is_taken_gets_a_number() {
        let folder = tempfile::tempdir().unwrap();
        let target = folder.path().join("roses.jpg");
        let put = || {
            let mut draft = Draft::create(&target).unwrap();
            draft.file.write_all(b"picture").unwrap();
            draft
        };
        assert_eq!(put().finish(&target, true).unwrap(), target);
        assert_eq!(put().finish(&target, true).unwrap(), folder.path().join("roses (2).jpg"));
        assert_eq!(put().finish(&target, false).unwrap_err().kind(), ErrorKind::AlreadyExists);
        drop(put());
        let left: Vec<_> = std::fs::read_dir(folder.path()).unwrap().collect();
        assert_eq!(left.len(), 2, "{left:?}");
    }
}
