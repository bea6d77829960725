//! Windows.

mod pipe;

use std::ffi::OsStr;
use std::io;
use std::path::PathBuf;

use tokio::signal::windows::{self, CtrlBreak, CtrlC, CtrlClose, CtrlShutdown};
use winsafe::prelude::Handle as _;
use winsafe::{HWND, co};

pub use self::pipe::LocalStream;
pub(crate) use self::pipe::{ListeningSocket, connect, socket_path};
use super::Signal;

/// Receives the events of the console that would end the process. When the console is closed, the process has five seconds. At a
/// shutdown it may get none, which costs as little as a crash.
pub struct Signals(CtrlC, CtrlBreak, CtrlClose, CtrlShutdown);

impl Signals {
    /// Starts to receive.
    ///
    /// # Errors
    /// The system refuses it.
    pub fn new() -> io::Result<Self> {
        Ok(Self(
            windows::ctrl_c()?,
            windows::ctrl_break()?,
            windows::ctrl_close()?,
            windows::ctrl_shutdown()?,
        ))
    }

    /// Waits for the next signal.
    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.0.recv() => Signal::Interrupt,
            _ = self.1.recv() => Signal::Terminate,
            _ = self.2.recv() => Signal::Terminate,
            _ = self.3.recv() => Signal::Terminate,
        }
    }
}

/// Opens a file or an address with the default program for it. Blocks for a moment. Returns whether one was found.
#[must_use]
pub fn open_with_default(target: impl AsRef<OsStr>) -> bool {
    // Extensions of the shell need it.
    let _com = winsafe::CoInitializeEx(co::COINIT::APARTMENTTHREADED | co::COINIT::DISABLE_OLE1DDE);
    let open = |target| HWND::NULL.ShellExecute("open", target, None, None, co::SW::SHOWNORMAL).is_ok();
    target.as_ref().to_str().is_some_and(open)
}

/// Returns whether this machine has a program that opens files.
#[must_use]
pub fn has_opener() -> bool {
    true
}

/// Returns the name of this machine.
pub(crate) fn machine_name() -> Option<String> {
    winsafe::GetComputerName().ok()
}

/// Returns this person's folder for downloads, if there is one.
#[must_use]
pub fn downloads() -> Option<PathBuf> {
    known_folder(&co::KNOWNFOLDERID::Downloads)
}

/// Returns this person's folder for documents, if there is one.
#[must_use]
pub fn documents() -> Option<PathBuf> {
    known_folder(&co::KNOWNFOLDERID::Documents)
}

fn known_folder(folder: &co::KNOWNFOLDERID) -> Option<PathBuf> {
    winsafe::SHGetKnownFolderPath(folder, co::KF::DEFAULT, None).ok().map(PathBuf::from)
}
