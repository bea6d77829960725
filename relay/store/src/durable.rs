//! Durable creation of folders and file names. A file system keeps a new name after a power loss
//! only if the folder that contains it is synced.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{ErrorKind, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::{fs, io};

/// Creates a folder and its missing parents durably, with access for the owner only.
///
/// # Errors
/// The folder cannot be created or synced.
pub fn make_folder(folder: &Path) -> io::Result<()> {
    let above = above(folder);
    if folder.is_dir() {
        // A crash may have happened between creation and sync, so the parent is synced again.
        // Errors are ignored, because this user may not be allowed to read the parent.
        drop(File::open(above).and_then(|above| above.sync_all()));
        return Ok(());
    }
    if !above.exists() {
        make_folder(above)?;
    }
    match DirBuilder::new().mode(0o700).create(folder) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists && folder.is_dir() => {}
        made => made?,
    }
    sync_folder(folder)
}

/// Makes the name of a file or folder durable.
///
/// # Errors
/// The folder that contains it cannot be synced.
pub fn sync_folder(path: &Path) -> io::Result<()> {
    match File::open(above(path)).and_then(|folder| folder.sync_all()) {
        // The user may write to the folder but not read it.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => Ok(()),
        synced => synced,
    }
}

fn above(path: &Path) -> &Path {
    match path.parent() {
        Some(above) if !above.as_os_str().is_empty() => above,
        _ => Path::new("."),
    }
}

/// Access for the owner only: for secrets.
pub const PRIVATE: u32 = 0o600;
/// Access for reading by everybody, as far as the umask allows it.
pub const READABLE: u32 = 0o644;

/// Replaces a file atomically: after a crash it has either the old or the new content. `mode` is
/// [`PRIVATE`] or [`READABLE`].
///
/// # Errors
/// The file cannot be written. The old one remains.
pub fn replace(path: &Path, bytes: &[u8], mode: u32) -> io::Result<()> {
    let temporary = write_temporary(path, bytes, mode)?;
    fs::rename(&temporary, path)?;
    sync_folder(path)
}

/// Writes a new file atomically, readable by its owner only. An existing file is not changed.
///
/// # Errors
/// The file exists or cannot be written.
pub fn write_new(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let temporary = write_temporary(path, bytes, PRIVATE)?;
    put_in_place(&temporary, path, |from, to| fs::hard_link(from, to))?;
    sync_folder(path)
}

/// Gives a file its final name, unless it is taken. A hard link fails in this case; a rename would
/// replace the other file.
fn put_in_place(
    temporary: &Path,
    path: &Path,
    link: impl Fn(&Path, &Path) -> io::Result<()>,
) -> io::Result<()> {
    match link(temporary, path) {
        // Some file systems, such as FAT and many network file systems, have no hard links.
        Err(error) if has_no_links(&error) => {
            if fs::symlink_metadata(path).is_ok() {
                fs::remove_file(temporary)?;
                return Err(ErrorKind::AlreadyExists.into());
            }
            fs::rename(temporary, path)
        }
        linked => fs::remove_file(temporary).and(linked),
    }
}

/// The error number of macOS for an unsupported operation.
const MACOS_ENOTSUP: i32 = 45;

fn has_no_links(error: &io::Error) -> bool {
    // Linux returns EPERM; macOS returns ENOTSUP, for which `ErrorKind` has no variant.
    matches!(error.kind(), ErrorKind::PermissionDenied | ErrorKind::Unsupported)
        || error.raw_os_error() == Some(MACOS_ENOTSUP) && cfg!(target_os = "macos")
}

/// Writes a file durably under a temporary name.
fn write_temporary(path: &Path, bytes: &[u8], mode: u32) -> io::Result<PathBuf> {
    let temporary = path.with_extension("new");
    // A file that a crash left would keep its own permissions.
    match fs::remove_file(&temporary) {
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    let mut file = OpenOptions::new().write(true).create_new(true).mode(mode).open(&temporary)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    Ok(temporary)
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    #[test]
    fn folders_are_made_with_those_above_them() {
        let root = tempfile::tempdir().unwrap();
        let folder = root.path().join("one/two/three");
        make_folder(&folder).unwrap();
        make_folder(&folder).unwrap();
        for made in [&folder, &root.path().join("one")] {
            assert_eq!(made.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        }
        fs::write(root.path().join("file"), "").unwrap();
        assert!(make_folder(&root.path().join("file")).is_err());
        assert!(make_folder(&root.path().join("file/below")).is_err());
    }

    #[test]
    fn a_file_system_without_hard_links_will_do() {
        let folder = tempfile::tempdir().unwrap();
        let (temporary, path) = (folder.path().join("a.new"), folder.path().join("a"));
        let none = |_: &Path, _: &Path| Err(ErrorKind::PermissionDenied.into());
        fs::write(&temporary, "first").unwrap();
        put_in_place(&temporary, &path, none).unwrap();
        fs::write(&temporary, "second").unwrap();
        let taken = put_in_place(&temporary, &path, none).unwrap_err();
        assert_eq!(taken.kind(), ErrorKind::AlreadyExists);
        assert_eq!(fs::read_to_string(&path).unwrap(), "first");
        assert!(!temporary.exists());
    }
}
