//! Errors of search, retention, export, import and backup.

use std::path::PathBuf;

use posthouse_spec::Alias;

/// Line of a file that cannot be imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BadLine {
    /// Line number, from 1.
    pub number: u64,
    /// Fault in the line.
    pub why: String,
}

/// Error of search, retention, export, import or backup.
#[derive(Debug, thiserror::Error)]
pub enum HistoryError {
    /// The search text is invalid.
    #[error("cannot search for this: {0}. Enter one or more words, or parts of them")]
    BadSearch(String),
    /// The number of days is out of range.
    #[error("cannot keep messages for {days} days: use 1 to {limit}, or turn automatic deletion off")]
    BadRetention {
        /// Given number of days.
        days: u64,
        /// Maximum, days.
        limit: u64,
    },
    /// Writing an export failed.
    #[error("cannot write the export: {0}")]
    Export(#[source] std::io::Error),
    /// A file cannot be read or written.
    #[error("cannot {doing} {path}: {source}")]
    File {
        /// Action that was tried.
        doing: &'static str,
        /// Path of the file.
        path: PathBuf,
        /// Reason.
        source: std::io::Error,
    },
    /// An import file contains invalid lines.
    #[error(
        "cannot import {path}, and nothing was changed: {}. Fix or remove these lines, or skip them with \
         --skip-bad. If this is another messenger's export, import the whole folder or zip file",
        list_lines(lines, *count)
    )]
    BadImport {
        /// Path of the file.
        path: PathBuf,
        /// The first invalid lines.
        lines: Vec<BadLine>,
        /// Total number of invalid lines.
        count: u64,
    },
    /// The file is not an export with one message per line.
    #[error("cannot import {path}, and nothing was changed: {why}")]
    NoExport {
        /// Path of the file.
        path: PathBuf,
        /// Format of the file, and what to do.
        why: String,
    },
    /// The vault was restored from a backup, and its device is not enrolled.
    #[error(
        "history restored; this device is not linked to the account yet, so {0} cannot send or receive \
         here: run `recover {0}` with your recovery phrase, or run `link {0}` and confirm on another of \
         your devices. You can already read, search and export"
    )]
    NotEnrolled(Alias),
    /// The vault does not have the public key for which backups are encrypted.
    #[error("this vault does not have the account's backup key: enter your recovery phrase (24 words) once")]
    NoBackupKey,
    /// The text is not a recovery code, or it is that of another account.
    #[error("{0}")]
    Words(String),
    /// The path of the new backup belongs to another file.
    #[error(
        "{0} exists and is not a backup of this account, so it will not be overwritten: use another path"
    )]
    NotOurs(PathBuf),
    /// The file is not a backup.
    #[error("{0} is not a backup: use a file from `backup create`")]
    NoBackup(PathBuf),
    /// A newer version wrote the backup.
    #[error("the backup {path} was written by a newer version of this program ({why}): update the program")]
    Newer {
        /// Path of the file.
        path: PathBuf,
        /// Evidence for the newer version.
        why: String,
    },
    /// The backup is damaged.
    #[error("the backup {path} is damaged: {why}. Nothing was restored; use another copy of the file")]
    Damaged {
        /// Path of the file.
        path: PathBuf,
        /// Position and kind of the damage.
        why: String,
    },
    /// The backup is damaged behind its history, where the files are.
    #[error(
        "some attachments in the backup {path} are damaged: {why}. Restoring it brings back all messages, \
         but only the files stored before the damaged part; create a new backup, or use another copy of \
         the file"
    )]
    FilesDamaged {
        /// Path of the file.
        path: PathBuf,
        /// Position and kind of the damage.
        why: String,
    },
    /// The vault's key does not decrypt the backup.
    #[error(
        "this vault's key does not decrypt the backup {0}, because another vault wrote it. Add --words and \
         enter your recovery phrase instead"
    )]
    OtherVault(PathBuf),
    /// The profile already has a vault.
    #[error("this profile already has a vault, which will not be overwritten: use another --profile")]
    HasVault,
}

/// Formats the first invalid lines and the number of the others.
fn list_lines(lines: &[BadLine], count: u64) -> String {
    let named: Vec<String> = lines.iter().map(|line| format!("line {}: {}", line.number, line.why)).collect();
    let more = count.saturating_sub(lines.len() as u64);
    let rest = if more > 0 { format!("; and {more} more") } else { String::new() };
    format!("{}{rest}", named.join("; "))
}

impl HistoryError {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::BadSearch(_) => "bad-search",
            Self::BadRetention { .. } => "bad-retention",
            Self::Export(_) => "export-failed",
            Self::File { .. } => "file-failed",
            Self::BadImport { .. } | Self::NoExport { .. } => "bad-import",
            Self::NotEnrolled(_) => "not-enrolled",
            Self::NoBackupKey => "no-backup-key",
            Self::Words(_) => "wrong-words",
            Self::NotOurs(_) => "file-exists",
            Self::NoBackup(_) => "no-backup",
            Self::Newer { .. } => "backup-newer",
            Self::Damaged { .. } | Self::FilesDamaged { .. } => "backup-damaged",
            Self::OtherVault(_) => "backup-of-other-vault",
            Self::HasVault => "vault-exists",
        }
    }
}
