//! The path of the control socket. If it is too long for the system, the socket is opened through a
//! descriptor of the data folder.

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

/// Name of the socket in the data folder.
pub const SOCKET: &str = "control.sock";
/// Maximum length of a socket's path on this system, bytes.
pub(super) const MAX_PATH: usize = if cfg!(target_os = "linux") { 107 } else { 103 };

/// A path of the socket that is short enough for the system. It is valid until this value is
/// dropped.
#[derive(Debug)]
pub(super) struct SocketPath {
    path: PathBuf,
    _folder: Option<File>,
}

impl SocketPath {
    /// Returns a usable path for the socket of a data folder.
    pub(super) fn of(data: &Path) -> io::Result<Self> {
        let path = data.join(SOCKET);
        if path.as_os_str().len() <= MAX_PATH {
            return Ok(Self { path, _folder: None });
        }
        let folder = File::open(data)?;
        let path = through(&folder)?.join(SOCKET);
        Ok(Self { path, _folder: Some(folder) })
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }
}

#[cfg(target_os = "linux")]
fn through(folder: &File) -> io::Result<PathBuf> {
    use std::os::fd::AsRawFd as _;
    Ok(format!("/proc/self/fd/{}", folder.as_raw_fd()).into())
}

#[cfg(not(target_os = "linux"))]
fn through(_: &File) -> io::Result<PathBuf> {
    let why = format!(
        "a socket path can have at most {MAX_PATH} bytes on this system; choose a data folder with a \
             shorter path"
    );
    Err(io::Error::new(io::ErrorKind::InvalidInput, why))
}
