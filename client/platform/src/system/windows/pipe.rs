//! The local socket of a running `listen`: a named pipe.
//!
//! Pipes have one name space for all users. So the name is random, and a file in the profile has it. Only this user may open
//! the pipe, and a client checks whose it is, because another user can take a name that a killed process has left.

use std::io::{self, ErrorKind};
use std::path::PathBuf;
use std::time::Duration;

use interprocess::os::windows::named_pipe::PipeListenerOptions;
use interprocess::os::windows::named_pipe::pipe_mode::Bytes;
use interprocess::os::windows::named_pipe::tokio::{DuplexPipeStream, PipeListener};
use interprocess::os::windows::security_descriptor::SecurityDescriptor;
use posthouse_client::{Profile, private_files};
use tokio::net::windows::named_pipe::{ClientOptions, NamedPipeClient};
use widestring::U16CString;
use windows_permissions::constants::{SeObjectType, SecurityInformation};
use windows_permissions::utilities::current_process_sid;
use windows_permissions::wrappers::GetSecurityInfo;

/// `ERROR_PIPE_BUSY`: the server has not yet made the next instance of its pipe.
const BUSY: Option<i32> = Some(231);
/// Pause before the next attempt to connect to a busy pipe.
const PAUSE: Duration = Duration::from_millis(5);
/// Maximum number of these attempts.
const ATTEMPTS: u32 = 2000;
/// Size of the buffer in each direction, bytes.
const BUFFER: u32 = 64 * 1024;

/// A connection to a running `listen`.
pub type LocalStream = NamedPipeClient;

/// Returns the path of the file with the name of the pipe.
pub(crate) fn socket_path(profile: &Profile) -> PathBuf {
    profile.socket()
}

fn pipe(number: u128) -> String {
    format!(r"\\.\pipe\posthouse-{number:032x}")
}

/// A listening pipe. The file with its name is deleted on drop.
pub(crate) struct ListeningSocket {
    listener: PipeListener<Bytes, Bytes>,
    path: PathBuf,
}

impl ListeningSocket {
    /// Creates the pipe of a profile whose vault this process owns.
    ///
    /// # Errors
    /// The pipe or the file cannot be created.
    pub(crate) fn bind(profile: &Profile) -> io::Result<Self> {
        let (number, user) = (rand::random(), current_process_sid()?);
        // The owner is named, because that of an elevated process would be the administrators.
        let rights = U16CString::from_str_truncate(format!("O:{user}D:P(A;;GA;;;{user})"));
        let listener = PipeListenerOptions::new()
            .path(pipe(number))
            .accept_remote(false)
            .input_buffer_size_hint(BUFFER)
            .output_buffer_size_hint(BUFFER)
            .security_descriptor(Some(SecurityDescriptor::deserialize(&rights)?))
            .create_tokio_duplex()?;
        let path = socket_path(profile);
        private_files::write(&path, format!("{number:032x}").as_bytes())?;
        Ok(Self { listener, path })
    }

    /// Waits for the next connection.
    pub(crate) async fn accept(&self) -> io::Result<DuplexPipeStream<Bytes>> {
        self.listener.accept().await
    }
}

impl Drop for ListeningSocket {
    fn drop(&mut self) {
        // If this fails, the next `listen` replaces it.
        let _ = std::fs::remove_file(&self.path);
    }
}

/// Connects to the `listen` that owns the vault, if there is one.
///
/// # Errors
/// The pipe exists, but cannot be used.
pub(crate) async fn connect(profile: &Profile) -> io::Result<Option<LocalStream>> {
    let name = std::fs::read_to_string(socket_path(profile)).unwrap_or_default();
    let Ok(number) = u128::from_str_radix(&name, 16) else { return Ok(None) };
    for _ in 0..ATTEMPTS {
        match ClientOptions::new().open(pipe(number)) {
            Ok(stream) => return Ok(is_own(&stream)?.then_some(stream)),
            Err(error) if error.raw_os_error() == BUSY => tokio::time::sleep(PAUSE).await,
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied) => {
                return Ok(None);
            }
            Err(error) => return Err(error),
        }
    }
    Err(ErrorKind::TimedOut.into())
}

fn is_own(stream: &NamedPipeClient) -> io::Result<bool> {
    let about = GetSecurityInfo(stream, SeObjectType::SE_KERNEL_OBJECT, SecurityInformation::Owner)?;
    Ok(about.owner() == Some(&*current_process_sid()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_pipe_is_its_owners_alone_and_a_dead_ones_is_replaced() {
        let home = tempfile::tempdir().unwrap();
        let profile = Profile::locate(Some(home.path()), "default").unwrap();
        std::fs::create_dir(profile.dir()).unwrap();
        for left in ["garbage", "0123456789abcdef0123456789abcdef"] {
            std::fs::write(profile.socket(), left).unwrap();
            assert!(connect(&profile).await.unwrap().is_none());
        }
        let bound = ListeningSocket::bind(&profile).unwrap();
        let stream = connect(&profile).await.unwrap().unwrap();
        let rights =
            GetSecurityInfo(&stream, SeObjectType::SE_KERNEL_OBJECT, SecurityInformation::Dacl).unwrap();
        let list = rights.dacl().unwrap();
        let allowed: Vec<_> = (0..list.len()).map(|at| list.get_ace(at).unwrap().sid().unwrap()).collect();
        assert_eq!(allowed, [&*current_process_sid().unwrap()]);
        drop(bound);
        assert!(connect(&profile).await.unwrap().is_none());
        assert!(!profile.socket().exists());
    }
}
