//! Backups: one encrypted file with the lasting content of a vault, for the owner of the recovery
//! code.
//!
//! Format of the file:
//!
//! 1. A line with format and version.
//! 2. The [header]: its length in 4 bytes (big-endian) and a CBOR record. The record contains
//!    public facts (account, alias, time, recovery key), a salt, and the file key, wrapped twice:
//!    encrypted for the backup key, which is derived from the 24 words, and with the key of the
//!    vault that wrote it. Therefore neither writing nor checking a backup needs the words. The
//!    SHA-256 of everything before it follows, which distinguishes a damaged header from another
//!    vault's backup.
//! 3. The key commitment, 32 bytes. It is derived from the file key and the hash of everything
//!    before it, so that no header fits the segments of another file.
//! 4. [Encrypted segments](encrypted) (`posthouse_crypto::stream`). They are written and read in
//!    constant memory. Errors name the damaged segment.
//!
//! The decrypted content is a sequence of [frames](frame): each of the
//! [`tables`](crate::vault::db::tables) with its rows, their number and their digest, and then the
//! [files] in the same form. A backup
//! contains no device key and no ratchet state, because two devices with the same ratchet would
//! reveal its secrets. A restore brings back the history; the device must then be enrolled again.

pub(crate) mod device_transfer;
mod encrypted;
mod files;
mod frame;
mod header;
pub(crate) mod history_chunk;
pub(crate) mod read;
pub(crate) mod write;

use posthouse_spec::{AccountId, Alias, Millis};
use serde::{Deserialize, Serialize};

/// Content of one table in a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    /// Name of the table.
    pub table: String,
    /// Number of rows.
    pub rows: u64,
    /// Digest of all rows, hexadecimal.
    pub digest: String,
}

/// Files of the messages in a backup. A file that is in several messages counts once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct BackupFiles {
    /// Their encrypted size, in bytes.
    pub included: u64,
    /// Their encrypted size, bytes.
    pub bytes: u64,
    /// Number of files that the backup does not contain, because the device did not have them or they were left out.
    pub missing: u64,
}

/// Content of a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Alias of the account.
    pub alias: Alias,
    /// Account that the backup belongs to.
    pub account: AccountId,
    /// Time at which the backup was written.
    pub created: Millis,
    /// Age according to this device's clock, in milliseconds.
    pub age_ms: u64,
    /// Tables in the backup.
    pub tables: Vec<Contents>,
    /// Files of the messages.
    #[serde(default)]
    pub files: BackupFiles,
    /// The damage that stopped a restore from reading further files. The files after it count as missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<String>,
}

impl Report {
    /// Returns the number of rows of a table, or 0 if the backup does not contain it.
    #[must_use]
    pub fn rows(&self, table: &str) -> u64 {
        self.tables.iter().find(|held| held.table == table).map_or(0, |held| held.rows)
    }
}
