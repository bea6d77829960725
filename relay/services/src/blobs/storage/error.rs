//! What goes wrong with a storage, by what the relay and its operator can do about it.

use std::fmt;
use std::io::{Error, ErrorKind};

/// Error of a storage. None contains a secret.
#[derive(Debug, thiserror::Error)]
pub enum StorageError {
    /// No space is left.
    #[error("{0}")]
    Full(Failure),
    /// The relay may not do this, or is not known there.
    #[error("{0}")]
    Denied(Failure),
    /// The storage does not answer, or is too busy. This may pass by itself.
    #[error("{0}")]
    Unreachable(Failure),
    /// Anything else.
    #[error("{0}")]
    Other(Failure),
}

/// What was being done, what went wrong, and what to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// What was being done, and to what.
    pub doing: String,
    /// What went wrong.
    pub what: String,
    /// What to do.
    pub fix: String,
}

impl StorageError {
    /// Whether the same may work a little later without anybody's help.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self, Self::Unreachable(_))
    }

    /// Returns the error for what a file system said.
    pub(super) fn of_file(doing: String, error: &Error) -> Self {
        let (kind, fix): (fn(Failure) -> Self, _) = match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => {
                (Self::Full, "free some space there, or raise the limit")
            }
            ErrorKind::PermissionDenied => {
                (Self::Denied, "make the relay's system user the owner of the folder")
            }
            ErrorKind::ReadOnlyFilesystem => {
                (Self::Denied, "make the disk writable; after a disk error, check the disk first")
            }
            ErrorKind::NotFound | ErrorKind::NotADirectory => {
                (Self::Unreachable, "mount its disk; if someone removed the folder, restart the relay")
            }
            ErrorKind::TimedOut
            | ErrorKind::StaleNetworkFileHandle
            | ErrorKind::HostUnreachable
            | ErrorKind::NetworkUnreachable
            | ErrorKind::NetworkDown
            | ErrorKind::NotConnected => (Self::Unreachable, "check the server that the folder is on"),
            _ => (Self::Other, "check the disk and the open file limit"),
        };
        kind(Failure { doing, what: error.to_string(), fix: fix.into() })
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}; {}", self.doing, self.what, self.fix)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    #[cfg(target_os = "linux")]
    fn a_full_disk_is_called_full() {
        let error = std::fs::File::create("/dev/full").unwrap().write_all(b"chunk").unwrap_err();
        let error = StorageError::of_file("writing a chunk".into(), &error);
        assert!(matches!(error, StorageError::Full(_)) && !error.is_temporary());
        assert_eq!(
            error.to_string(),
            "writing a chunk: No space left on device (os error 28); free some space there, or raise the limit"
        );
    }

    #[test]
    fn a_disk_that_is_gone_may_come_back() {
        let error = StorageError::of_file("reading a chunk".into(), &ErrorKind::NotFound.into());
        assert!(error.is_temporary(), "{error}");
        let error = StorageError::of_file("reading a chunk".into(), &ErrorKind::PermissionDenied.into());
        assert!(matches!(error, StorageError::Denied(_)) && !error.is_temporary(), "{error}");
    }
}
