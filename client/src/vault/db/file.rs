//! File operations for the vault. Files are readable only by their owner, and written completely or
//! not at all.

use std::io::{ErrorKind, Read as _, Write};
use std::path::{Path, PathBuf};

use posthouse_runtime::fs::{self, File};

use crate::error::VaultError;
use crate::system::{create_private_folder, open_private, replace, sync_dir};

/// Converts an I/O error to one that names the file.
pub(crate) fn file_error(doing: &'static str, path: &Path) -> impl FnOnce(std::io::Error) -> VaultError {
    let path = path.to_owned();
    move |source| VaultError::File { doing, path, source }
}

/// Creates a folder that only its owner can enter, and missing parent folders. They survive a power
/// failure.
pub(crate) fn make_dir(path: &Path) -> Result<(), VaultError> {
    let missing: Vec<&Path> = path.ancestors().take_while(|folder| !folder.is_dir()).collect();
    create_private_folder(path).map_err(file_error("make the folder", path))?;
    for folder in missing.into_iter().map(parent_dir) {
        match sync_dir(folder) {
            // A folder that the user may write to, but not read.
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {}
            synced => synced.map_err(file_error("write", folder))?,
        }
    }
    Ok(())
}

/// Returns the folder that contains a file or folder.
pub(crate) fn parent_dir(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// A new file that replaces its target when it is complete: after a crash the target has either the
/// old or the new content. Dropped before, it is deleted.
pub(crate) struct AtomicFile {
    file: File,
    path: PathBuf,
    target: PathBuf,
    is_complete: bool,
}

impl AtomicFile {
    /// Creates the file next to its target, readable only by its owner.
    pub(crate) fn create(target: &Path) -> std::io::Result<Self> {
        Self::create_with(target, |path| open_private(path, true))
    }

    /// Creates the file next to its target, with this function.
    pub(crate) fn create_with(
        target: &Path,
        create: fn(&Path) -> std::io::Result<File>,
    ) -> std::io::Result<Self> {
        let mut hidden = std::ffi::OsString::from(".");
        hidden.push(target.file_name().ok_or(ErrorKind::InvalidInput)?);
        hidden.push(".draft");
        let path = target.with_file_name(hidden);
        // Left over from a crash.
        let _ = fs::remove_file(&path);
        let file = create(&path)?;
        Ok(Self { file, path, target: target.to_owned(), is_complete: false })
    }

    /// Replaces the target durably.
    pub(crate) fn commit(mut self) -> std::io::Result<()> {
        self.file.sync_all()?;
        replace(&self.path, &self.target)?;
        self.is_complete = true;
        sync_dir(parent_dir(&self.target))
    }
}

impl Write for AtomicFile {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.file.write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        self.file.flush()
    }
}

impl Drop for AtomicFile {
    fn drop(&mut self) {
        if !self.is_complete {
            let _ = fs::remove_file(&self.path);
        }
    }
}

/// Reads at most the first `limit` bytes of a file.
pub(crate) fn read_bounded(path: &Path, limit: u64) -> std::io::Result<Vec<u8>> {
    let mut content = Vec::new();
    File::open(path)?.take(limit).read_to_end(&mut content)?;
    Ok(content)
}
