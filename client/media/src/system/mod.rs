//! What differs between operating systems: how converters are started, and how they get their input.

#[cfg(target_family = "wasm")]
mod browser;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(target_family = "wasm")]
pub(crate) use self::browser::*;
#[cfg(unix)]
pub(crate) use self::unix::*;
#[cfg(windows)]
pub(crate) use self::windows::*;

/// What a confined program may write to the disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Writes {
    /// Files of its own. Packages such as snaps need that to start.
    OwnFiles,
    /// Nothing. For a program that may choose further files for its results.
    Nothing,
}
