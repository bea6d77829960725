//! What differs between operating systems and a browser: folders, private files, the keyring, and marks on files.

#[cfg(target_family = "wasm")]
mod browser;
#[cfg(all(unix, not(target_os = "macos")))]
mod linux;
#[cfg(target_os = "macos")]
mod macos;
#[cfg(not(target_family = "wasm"))]
mod native;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

use std::path::PathBuf;

#[cfg(target_family = "wasm")]
pub(crate) use self::browser::*;
#[cfg(all(unix, not(target_os = "macos")))]
pub(crate) use self::linux::*;
#[cfg(target_os = "macos")]
pub(crate) use self::macos::*;
#[cfg(not(target_family = "wasm"))]
pub(crate) use self::native::*;
#[cfg(unix)]
pub(crate) use self::unix::*;
#[cfg(windows)]
pub(crate) use self::windows::*;

/// Why a file does not count as private.
#[derive(Debug)]
#[cfg_attr(target_family = "wasm", expect(dead_code, reason = "a browser has no other users"))]
pub(crate) enum Exposed {
    /// Its permissions cannot be read.
    Io(std::io::Error),
    /// Others can use it. These are its permissions, as Unix writes them.
    Mode(u32),
}

/// Returns the path in an environment variable, unless that is empty.
pub(crate) fn path_in(variable: &str) -> Option<PathBuf> {
    std::env::var_os(variable).filter(|value| !value.is_empty()).map(PathBuf::from)
}
