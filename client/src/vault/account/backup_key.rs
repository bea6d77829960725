//! Table of the public key to which backups are encrypted. Its private half is derived from the
//! words of the recovery code.

use posthouse_crypto::RecoveryCode;
use posthouse_spec::{PublicKey, SealKey};

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::{self, SqliteConnection};

/// Stores the backup key of a recovery code.
pub(crate) async fn put(db: &mut SqliteConnection, code: &RecoveryCode) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO backup_key (one, key, recovery) VALUES (1, ?, ?)")
        .bind(code.backup_key().public().as_bytes().as_slice())
        .bind(code.signing_key().public().as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the backup key that belongs to a recovery key, if the vault has it.
pub(crate) async fn of(
    db: &mut SqliteConnection,
    recovery: &PublicKey,
) -> Result<Option<SealKey>, VaultError> {
    sql::query("SELECT key FROM backup_key WHERE recovery = ?")
        .bind(recovery.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| id(&row, "key", SealKey::from_slice))
        .transpose()
}
