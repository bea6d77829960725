//! Table of this device's key packages. They are stored here before the relay gets them.

use posthouse_crypto::room::member::NewKeyPackage;
use posthouse_spec::room::Suite;
use posthouse_spec::{KeyPackageHash, Millis};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{Sql as _, first};

/// A key package that may not have been uploaded.
pub(crate) struct Pending {
    pub(crate) hash: KeyPackageHash,
    /// Whether it is a last-resort key package, which can be used more than once.
    pub(crate) last_resort: bool,
    /// The key package as an MLSMessage.
    pub(crate) bytes: Vec<u8>,
}

pub(crate) fn insert(
    db: &Connection,
    suite: Suite,
    last_resort: bool,
    package: &NewKeyPackage,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO key_packages (hash, suite, last_resort, bytes, created) VALUES (?, ?, ?, ?, ?)",
        params![package.hash.as_bytes(), int(suite.code()), last_resort, &package.bytes, int(now.0)],
    )?;
    Ok(())
}

/// Returns the key packages that may not have been uploaded.
pub(crate) fn pending(db: &Connection, suite: Suite) -> Result<Vec<Pending>, VaultError> {
    db.all(
        "SELECT hash, last_resort, bytes FROM key_packages WHERE suite = ? AND uploaded = 0",
        params![int(suite.code())],
        |row| {
            Ok(Pending {
                hash: id(row, "hash", KeyPackageHash::from_slice)?,
                last_resort: number(row, "last_resort")? == 1,
                bytes: row.get("bytes")?,
            })
        },
    )
}

/// Checks whether a last-resort key package for the suite was created at `since` or later.
pub(crate) fn has_last_resort(db: &Connection, suite: Suite, since: Millis) -> Result<bool, VaultError> {
    let text =
        "SELECT EXISTS (SELECT 1 FROM key_packages WHERE suite = ? AND last_resort = 1 AND created >= ?)";
    db.one(text, params![int(suite.code()), int(since.0)], first)
}

/// Returns when the newest key package up to `now` was created, if [`forget_older`] would forget one that is more than `gap_ms` older.
pub(crate) fn last_renewal(db: &Connection, now: Millis, gap_ms: u64) -> Result<Option<Millis>, VaultError> {
    db.optional(
        "SELECT newest FROM key_packages, (SELECT max(created) AS newest FROM key_packages WHERE created <= ?)
         WHERE uploaded = 1 AND NOT is_outdated AND created < newest - ? LIMIT 1",
        params![int(now.0), int(gap_ms)],
        |row| Ok(Millis(number(row, "newest")?)),
    )
}

/// Forgets the key packages that were created before this time, unless they remain to be uploaded or withdrawn.
pub(crate) fn forget_older(db: &Connection, time: Millis) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM key_packages WHERE uploaded = 1 AND NOT is_outdated AND created < ?",
        params![int(time.0)],
    )?;
    Ok(())
}

/// Deletes the uploaded last-resort key packages, so that new ones are created.
pub(crate) fn forget_last_resorts(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM key_packages WHERE last_resort = 1 AND uploaded = 1", &[])?;
    Ok(())
}

/// Marks key packages as uploaded. Their public bytes are no longer needed.
pub(crate) fn uploaded(db: &Connection, packages: &[Pending]) -> Result<(), VaultError> {
    for package in packages {
        db.run(
            "UPDATE key_packages SET uploaded = 1, bytes = x'' WHERE hash = ?",
            params![package.hash.as_bytes()],
        )?;
    }
    Ok(())
}

/// Checks whether the relay may have key packages that an earlier version has made.
pub(crate) fn has_outdated(db: &Connection) -> Result<bool, VaultError> {
    db.exists("SELECT 1 FROM key_packages WHERE is_outdated", &[])
}

/// Forgets all key packages, so that new ones are created. Their private keys stay, for invitations that are on their way.
pub(crate) fn forget_all(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM key_packages", &[])?;
    Ok(())
}
