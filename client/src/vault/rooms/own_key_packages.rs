//! Table of this device's key packages. They are stored here before the relay gets them.

use posthouse_crypto::room::member::NewKeyPackage;
use posthouse_spec::room::Suite;
use posthouse_spec::{KeyPackageHash, Millis};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// A key package that may not have been uploaded.
pub(crate) struct Pending {
    pub(crate) hash: KeyPackageHash,
    /// Whether it is a last-resort key package, which can be used more than once.
    pub(crate) last_resort: bool,
    /// The key package as an MLSMessage.
    pub(crate) bytes: Vec<u8>,
}

pub(crate) async fn insert(
    db: &mut SqliteConnection,
    suite: Suite,
    last_resort: bool,
    package: &NewKeyPackage,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO key_packages (hash, suite, last_resort, bytes, created) VALUES (?, ?, ?, ?, ?)")
        .bind(package.hash.as_bytes().as_slice())
        .bind(int(suite.code()))
        .bind(last_resort)
        .bind(&package.bytes)
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the key packages that may not have been uploaded.
pub(crate) async fn pending(db: &mut SqliteConnection, suite: Suite) -> Result<Vec<Pending>, VaultError> {
    let rows =
        sql::query("SELECT hash, last_resort, bytes FROM key_packages WHERE suite = ? AND uploaded = 0")
            .bind(int(suite.code()))
            .fetch_all(db)
            .await?;
    rows.iter()
        .map(|row| {
            Ok(Pending {
                hash: id(row, "hash", KeyPackageHash::from_slice)?,
                last_resort: number(row, "last_resort")? == 1,
                bytes: row.try_get("bytes")?,
            })
        })
        .collect()
}

/// Checks whether a last-resort key package for the suite was created at `since` or later.
pub(crate) async fn has_last_resort(
    db: &mut SqliteConnection,
    suite: Suite,
    since: Millis,
) -> Result<bool, VaultError> {
    let text =
        "SELECT EXISTS (SELECT 1 FROM key_packages WHERE suite = ? AND last_resort = 1 AND created >= ?)";
    Ok(sql::query_scalar(text).bind(int(suite.code())).bind(int(since.0)).fetch_one(db).await?)
}

/// Deletes the uploaded last-resort key packages, so that new ones are created.
pub(crate) async fn forget_last_resorts(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM key_packages WHERE last_resort = 1 AND uploaded = 1").execute(db).await?;
    Ok(())
}

/// Marks key packages as uploaded. Their public bytes are no longer needed.
pub(crate) async fn uploaded(db: &mut SqliteConnection, packages: &[Pending]) -> Result<(), VaultError> {
    for package in packages {
        sql::query("UPDATE key_packages SET uploaded = 1, bytes = x'' WHERE hash = ?")
            .bind(package.hash.as_bytes().as_slice())
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}
