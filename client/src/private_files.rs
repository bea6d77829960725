//! Files and folders that only their owner can use, as those of the vault. For programs that keep further data in a profile.
//! All functions block.

use std::io::{self, Write as _};
use std::path::Path;

use posthouse_runtime::fs::File;

use crate::system;
use crate::vault::db::file::AtomicFile;

/// Creates a folder, and missing folders above it. One that exists stays as it is.
///
/// # Errors
/// It cannot be created.
pub fn create_folder(path: &Path) -> io::Result<()> {
    system::create_private_folder(path)
}

/// Creates a file, and opens it for reading and writing.
///
/// # Errors
/// It exists, or cannot be created.
pub fn create(path: &Path) -> io::Result<File> {
    system::open_private(path, true)
}

/// Opens a file in a private folder for reading and writing, and creates it if it is missing.
///
/// # Errors
/// It cannot be opened.
pub fn open(path: &Path) -> io::Result<File> {
    system::open_private(path, false)
}

/// Writes a file. After a crash it has either the old or the new content.
///
/// # Errors
/// It cannot be written.
pub fn write(path: &Path, content: &[u8]) -> io::Result<()> {
    let mut file = AtomicFile::create(path)?;
    file.write_all(content)?;
    file.commit()
}
