//! The local socket of a running `listen`: a Unix socket in the profile.

use std::fs::{DirBuilder, Permissions};
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::{fs, io};

use posthouse_client::Profile;
use tokio::net::{UnixListener, UnixSocket, UnixStream};

/// Maximum length of the path of a Unix socket on every system, bytes (macOS has the lowest limit).
const MAX_SOCKET_PATH: usize = 103;

/// Maximum number of connections that wait to be accepted.
const BACKLOG: u32 = 128;

/// A connection to a running `listen`.
pub type LocalStream = UnixStream;

/// Returns the path of a profile's socket: in its folder, or in a short one if that path is too long for a socket.
pub(crate) fn socket_path(profile: &Profile) -> PathBuf {
    let own = profile.socket();
    if own.as_os_str().len() <= MAX_SOCKET_PATH {
        return own;
    }
    let run = std::env::var_os("XDG_RUNTIME_DIR").filter(|dir| !dir.is_empty()).map(PathBuf::from);
    let run = run.unwrap_or_else(std::env::temp_dir);
    let absolute = std::path::absolute(profile.dir()).unwrap_or_else(|_| profile.dir().to_owned());
    run.join(format!("posthouse-{:016x}", fnv1a(absolute.as_os_str().as_bytes()))).join("c.sock")
}

/// FNV-1a hash for the name of a folder, the same in every version of the program. It is not for security.
fn fnv1a(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3))
}

/// A listening socket. Its file is deleted on drop.
#[derive(Debug)]
pub(crate) struct ListeningSocket {
    listener: UnixListener,
    path: PathBuf,
}

impl ListeningSocket {
    /// Binds the socket of a profile whose vault this process owns. An existing file is left from a process that has ended.
    ///
    /// # Errors
    /// Other users can write to the folder, or the socket cannot be created.
    pub(crate) fn bind(profile: &Profile) -> io::Result<Self> {
        let path = socket_path(profile);
        if path != profile.socket()
            && let Some(folder) = path.parent()
        {
            own_folder(folder, profile.dir())?;
        }
        match fs::remove_file(&path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let listener = private(&path)?.listen(BACKLOG)?;
        Ok(Self { listener, path })
    }

    /// Waits for the next connection.
    pub(crate) async fn accept(&self) -> io::Result<UnixStream> {
        Ok(self.listener.accept().await?.0)
    }
}

impl Drop for ListeningSocket {
    fn drop(&mut self) {
        // If this fails, the next `listen` deletes it.
        let _ = fs::remove_file(&self.path);
    }
}

/// Creates a socket for this user only. It does not listen yet, because the umask decides who may connect until the mode is set.
fn private(path: &Path) -> io::Result<UnixSocket> {
    let socket = UnixSocket::new_stream()?;
    socket.bind(path)?;
    fs::set_permissions(path, Permissions::from_mode(0o600))?;
    Ok(socket)
}

/// Creates the short folder, or checks the existing one: other users may write to the folder above it.
fn own_folder(folder: &Path, profile: &Path) -> io::Result<()> {
    match DirBuilder::new().mode(0o700).create(folder) {
        Err(error) if error.kind() != io::ErrorKind::AlreadyExists => return Err(error),
        _ => {}
    }
    check_folder(folder, profile)
}

/// Checks that no other user can have created a socket in the folder.
fn check_folder(folder: &Path, profile: &Path) -> io::Result<()> {
    let (found, own) = (fs::symlink_metadata(folder)?, fs::metadata(profile)?);
    if !found.is_dir() || found.uid() != own.uid() || found.mode() & 0o077 != 0 {
        let message = format!("{} is not a folder that only you can access: remove it", folder.display());
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, message));
    }
    Ok(())
}

/// Connects to the `listen` that owns the vault, if there is one.
///
/// # Errors
/// The socket exists, but cannot be used.
pub(crate) async fn connect(profile: &Profile) -> io::Result<Option<UnixStream>> {
    let path = socket_path(profile);
    if path != profile.socket()
        && let Some(folder) = path.parent().filter(|folder| folder.exists())
    {
        check_folder(folder, profile.dir())?;
    }
    match UnixStream::connect(&path).await {
        Ok(stream) => Ok(Some(stream)),
        Err(error) if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused) => {
            Ok(None)
        }
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn profile(home: &Path) -> Profile {
        let profile = Profile::locate(Some(home), "default").unwrap();
        fs::create_dir_all(profile.dir()).unwrap();
        profile
    }

    #[tokio::test]
    async fn the_socket_is_its_owners_alone_and_a_dead_ones_is_replaced() {
        let home = tempfile::tempdir().unwrap();
        let profile = profile(home.path());
        fs::write(profile.socket(), "a dead one's").unwrap();
        let bound = ListeningSocket::bind(&profile).unwrap();
        assert_eq!(fs::metadata(profile.socket()).unwrap().mode() & 0o777, 0o600);
        assert!(connect(&profile).await.unwrap().is_some());
        drop(bound);
        assert!(connect(&profile).await.unwrap().is_none());
        assert!(!profile.socket().exists());
    }

    #[tokio::test]
    async fn no_connection_is_accepted_before_the_mode_is_set() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join("c.sock");
        let _socket = private(&path).unwrap();
        assert_eq!(fs::metadata(&path).unwrap().mode() & 0o777, 0o600);
        let refused = UnixStream::connect(&path).await.unwrap_err();
        assert_eq!(refused.kind(), io::ErrorKind::ConnectionRefused);
    }

    #[tokio::test]
    async fn a_long_path_gets_a_short_socket_in_a_folder_of_its_own() {
        let home = tempfile::tempdir().unwrap();
        let profile = profile(&home.path().join("long".repeat(40)));
        let bound = ListeningSocket::bind(&profile).unwrap();
        assert!(bound.path.as_os_str().len() <= MAX_SOCKET_PATH, "{}", bound.path.display());
        let folder = bound.path.parent().unwrap().to_owned();
        assert_eq!(fs::metadata(&folder).unwrap().mode() & 0o777, 0o700);
        assert!(connect(&profile).await.unwrap().is_some());
        fs::set_permissions(&folder, Permissions::from_mode(0o755)).unwrap();
        assert!(connect(&profile).await.is_err());
        drop(bound);
        fs::remove_dir(folder).unwrap();
    }
}
