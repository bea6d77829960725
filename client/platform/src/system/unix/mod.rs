//! Linux and macOS.

mod socket;

use std::ffi::OsStr;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use tokio::signal::unix::{self, SignalKind, signal};

pub use self::socket::LocalStream;
pub(crate) use self::socket::{ListeningSocket, connect, socket_path};
use super::Signal;
use crate::programs::{find_program, start_program};

/// Programs that open a file or an address with the default program for it.
const OPENERS: &[&str] = if cfg!(target_os = "macos") { &["open"] } else { &["xdg-open", "open"] };

/// Receives SIGINT and SIGTERM, which then no longer end the process.
pub struct Signals {
    interrupt: unix::Signal,
    terminate: unix::Signal,
}

impl Signals {
    /// Starts to receive.
    ///
    /// # Errors
    /// The system refuses it.
    pub fn new() -> io::Result<Self> {
        Ok(Self { interrupt: signal(SignalKind::interrupt())?, terminate: signal(SignalKind::terminate())? })
    }

    /// Waits for the next signal.
    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.interrupt.recv() => Signal::Interrupt,
            _ = self.terminate.recv() => Signal::Terminate,
        }
    }
}

/// Opens a file or an address with the default program for it. Blocks for a moment. Returns whether one was found.
#[must_use]
pub fn open_with_default(target: impl AsRef<OsStr>) -> bool {
    OPENERS.iter().filter_map(|name| find_program(name)).any(|opener| {
        let mut command = Command::new(opener);
        command.arg(&target);
        start_program(command)
    })
}

/// Returns whether this machine has a program that opens files.
#[must_use]
pub fn has_opener() -> bool {
    OPENERS.iter().any(|name| find_program(name).is_some())
}

/// Returns the name of this machine.
#[cfg(not(target_os = "macos"))]
pub(crate) fn machine_name() -> Option<String> {
    std::fs::read_to_string("/proc/sys/kernel/hostname").ok().or_else(|| std::env::var("HOSTNAME").ok())
}

/// Returns the name of this machine, without `.local`.
#[cfg(target_os = "macos")]
pub(crate) fn machine_name() -> Option<String> {
    rustix::system::uname().nodename().to_str().ok()?.split('.').next().map(str::to_owned)
}

/// Returns this person's folder for downloads, if there is one.
#[must_use]
pub fn downloads() -> Option<PathBuf> {
    user_folder("XDG_DOWNLOAD_DIR", "Downloads")
}

/// Returns this person's folder for documents, if there is one.
#[must_use]
pub fn documents() -> Option<PathBuf> {
    user_folder("XDG_DOCUMENTS_DIR", "Documents")
}

fn user_folder(key: &str, usual: &str) -> Option<PathBuf> {
    let variable = |name: &str| std::env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    let home = std::env::home_dir();
    let configured = home.as_deref().and_then(|home| {
        let folder = variable("XDG_CONFIG_HOME").unwrap_or_else(|| home.join(".config"));
        configured(&std::fs::read_to_string(folder.join("user-dirs.dirs")).ok()?, key, home)
    });
    let usual = home.map(|home| home.join(usual));
    [variable(key), configured, usual].into_iter().flatten().find(|folder| folder.is_dir())
}

/// Reads a folder from the content of `user-dirs.dirs`, whose values are quoted for a shell.
fn configured(content: &str, key: &str, home: &Path) -> Option<PathBuf> {
    let value = content.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='))?;
    let folder = value.trim().trim_matches('"').replace('\\', "");
    Some(home.join(folder.strip_prefix("$HOME/").unwrap_or(&folder)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_folder_for_downloads_has_the_name_that_the_desktop_gave_it() {
        let content = "XDG_DESKTOP_DIR=\"$HOME/Bureau\"\nXDG_DOWNLOAD_DIR=\"$HOME/Mes fichiers\"\n";
        let found = configured(content, "XDG_DOWNLOAD_DIR", Path::new("/home/ann"));
        assert_eq!(found, Some(PathBuf::from("/home/ann/Mes fichiers")));
    }
}
