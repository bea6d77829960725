//! What differs between operating systems: the local socket, signals, the folders of a person, and opening files.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub use self::unix::*;
#[cfg(windows)]
pub use self::windows::*;

/// A request of the system to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Signal {
    /// Ctrl-C.
    Interrupt,
    /// Any other, for example because the system shuts down.
    Terminate,
}

/// Ends the process at once, without the exit handlers of C libraries. Standard output is not flushed, because that may block.
///
/// The thread of a database cannot be joined, and runs for a moment after its connection was closed. It then frees its data in
/// OpenSSL, which the exit handler of OpenSSL frees too. A command that has succeeded would end with a crash.
pub fn exit(code: u8) -> ! {
    signal_hook::low_level::exit(code.into())
}
