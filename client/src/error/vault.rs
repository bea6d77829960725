//! Errors of the vault.

use std::path::PathBuf;

/// Error of opening, reading or writing a vault. No error ever causes the deletion of a vault.
#[derive(Debug, thiserror::Error)]
pub enum VaultError {
    /// The profile has no vault.
    #[error("there is no vault in {0}: run `register` first, or use another --profile")]
    Missing(PathBuf),
    /// The header exists, but the database does not.
    #[error(
        "the vault's database {0} is missing, but its key exists: restore the database from a backup. Run \
         `register` again only if the registration was never completed"
    )]
    DatabaseMissing(PathBuf),
    /// The profile already has a vault.
    #[error("there is already a vault in {0}")]
    Exists(PathBuf),
    /// Another process holds the lock of the vault.
    #[error(
        "another process has the vault in {0} open: stop that process (it may be a running `listen`) and try again"
    )]
    Busy(PathBuf),
    /// The operating system's keyring is unavailable.
    #[error(
        "the operating system's keyring cannot be used ({0}): use a passphrase, or a key file with --key-file"
    )]
    NoKeyring(String),
    /// The keyring has no entry for this vault.
    #[error("the keyring holds no key for this vault ({0}): unlock the keyring, or restore its entry `{1}`")]
    KeyringEntry(String, String),
    /// The vault was created with another unlock method.
    #[error("this vault must be unlocked with {0}, but you used another method")]
    OtherUnlock(&'static str),
    /// The passphrase is wrong.
    #[error("the passphrase is wrong: nothing was changed, try again")]
    WrongPassphrase,
    /// The key file belongs to another vault.
    #[error("{0} is not the key of this vault: use the key file with which the vault was created")]
    WrongKey(PathBuf),
    /// The key file cannot be read.
    #[error("cannot read the key file {path}: {why}")]
    KeyFile {
        /// Path of the file.
        path: PathBuf,
        /// Reason.
        why: String,
    },
    /// Other users can read the key file.
    #[error(
        "the key file {path} can be read by others{}, and consider who may have read it",
        crate::system::advice_for_exposed(*mode)
    )]
    KeyFileExposed {
        /// Path of the file.
        path: PathBuf,
        /// Permission bits of the file.
        mode: u32,
    },
    /// The header is damaged.
    #[error(
        "the vault's header {path} is damaged ({why}): restore this file from a backup. The messages are \
         still in the vault, and nothing was changed"
    )]
    HeaderDamaged {
        /// Path of the file.
        path: PathBuf,
        /// Kind of the damage.
        why: String,
    },
    /// The database is damaged.
    #[error(
        "the vault {path} is damaged, or its disk cannot be read ({why}): check the system log for disk \
         errors, and try again. If the error persists, restore the folder from a backup; nothing was \
         changed"
    )]
    Damaged {
        /// Path of the file.
        path: PathBuf,
        /// Kind of the damage.
        why: String,
    },
    /// A page of the database is damaged.
    #[error(
        "the vault is damaged, or its disk cannot be read ({0}): check the system log for disk errors, and \
         try again. If the error persists, restore the folder from a backup; nothing was changed"
    )]
    DamagedPage(String),
    /// A newer version wrote the vault.
    #[error(
        "the vault {path} was written by a newer version of this program: update the program; \
         nothing was changed"
    )]
    Newer {
        /// Path of the file.
        path: PathBuf,
    },
    /// The SQLite library of this build does not encrypt.
    #[error("this build cannot encrypt vaults, so it will not open one: use a build with SQLCipher")]
    NotEncrypted,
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
    /// The disk has no space left.
    #[error(
        "the disk that holds the vault is full: free some space on it, and try again; stored data \
         is not affected"
    )]
    Full,
    /// An SQL statement failed.
    #[error("the vault cannot be used: {0}")]
    Sql(String),
    /// The database contains an invalid value.
    #[error("the vault contains data that this version cannot read: {0}")]
    Content(String),
    /// The operating system provides no randomness, or too little memory for the key derivation.
    #[error("cannot derive the vault's key: {0}")]
    Derive(String),
}

impl VaultError {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::Missing(_) => "no-vault",
            Self::DatabaseMissing(_) => "vault-database-missing",
            Self::Exists(_) => "vault-exists",
            Self::Busy(_) => "vault-busy",
            Self::NoKeyring(_) => "no-keyring",
            Self::KeyringEntry(..) => "keyring-entry-missing",
            Self::OtherUnlock(_) => "other-unlock",
            Self::WrongPassphrase => "wrong-passphrase",
            Self::WrongKey(_) => "wrong-key-file",
            Self::KeyFile { .. } => "key-file-unreadable",
            Self::KeyFileExposed { .. } => "key-file-exposed",
            Self::HeaderDamaged { .. } => "vault-header-damaged",
            Self::Damaged { .. } | Self::DamagedPage(_) => "vault-damaged",
            Self::Newer { .. } => "vault-newer",
            Self::NotEncrypted => "vault-not-encrypted",
            Self::File { .. } => "vault-file",
            Self::Full => "vault-full",
            Self::Sql(_) => "vault-sql",
            Self::Content(_) => "vault-content",
            Self::Derive(_) => "vault-key",
        }
    }
}
