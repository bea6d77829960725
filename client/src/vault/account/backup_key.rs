//! Table of the public key to which backups are encrypted. Its private half is derived from the
//! words of the recovery code.

use posthouse_crypto::RecoveryCode;
use posthouse_spec::{PublicKey, SealKey};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::Sql as _;

/// Stores the backup key of a recovery code.
pub(crate) fn put(db: &Connection, code: &RecoveryCode) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO backup_key (one, key, recovery) VALUES (1, ?, ?)",
        params![code.backup_key().public().as_bytes(), code.signing_key().public().as_bytes()],
    )?;
    Ok(())
}

/// Returns the backup key that belongs to a recovery key, if the vault has it.
pub(crate) fn of(db: &Connection, recovery: &PublicKey) -> Result<Option<SealKey>, VaultError> {
    db.optional("SELECT key FROM backup_key WHERE recovery = ?", params![recovery.as_bytes()], |row| {
        id(row, "key", SealKey::from_slice)
    })
}
