//! Table of the keys of a device that is joining its account. An interrupted enrolment continues
//! with the same keys.

use posthouse_crypto::{SealSecret, SigningKey};
use posthouse_spec::Alias;
use posthouse_spec::account::DeviceKeys;
use rusqlite::{Connection, Row, params};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::Sql as _;

/// Private keys of a new device.
pub(crate) struct NewDeviceKeys {
    /// Signing key.
    pub(crate) device: SigningKey,
    /// X25519 key, to which other devices encrypt.
    pub(crate) seal: SealSecret,
}

impl NewDeviceKeys {
    pub(crate) fn generate() -> Self {
        let rng = &mut rand::rng();
        Self { device: SigningKey::generate(rng), seal: SealSecret::generate(rng) }
    }

    /// Returns the public keys.
    pub(crate) fn public(&self) -> DeviceKeys {
        DeviceKeys { device: self.device.device_id(), seal: self.seal.public() }
    }
}

/// Returns the keys with which this vault joins the account of an alias: those of an interrupted
/// attempt, or new ones.
pub(crate) fn begin(db: &Connection, alias: &Alias) -> Result<NewDeviceKeys, VaultError> {
    let read = |row: &Row<'_>| {
        let key =
            |column: &str| id(row, column, |bytes| bytes.try_into().ok().map(Zeroizing::<[u8; 32]>::new));
        let (device, seal) = (key("device_seed")?, key("seal_secret")?);
        Ok(NewDeviceKeys { device: SigningKey::from_seed(&device), seal: SealSecret::from_bytes(*seal) })
    };
    if let Some(keys) =
        db.optional("SELECT * FROM enrolments WHERE alias = ?", params![alias.to_string()], read)?
    {
        return Ok(keys);
    }
    let keys = NewDeviceKeys::generate();
    db.run(
        "INSERT OR REPLACE INTO enrolments (one, alias, device_seed, seal_secret) VALUES (1, ?, ?, ?)",
        params![alias.to_string(), keys.device.seed().as_slice(), keys.seal.to_bytes().as_slice()],
    )?;
    Ok(keys)
}

/// Returns the alias of an enrolment that has begun.
pub(crate) fn begun(db: &Connection) -> Result<Option<Alias>, VaultError> {
    db.optional("SELECT alias FROM enrolments", &[], |row| name(row, "alias"))
}

/// Deletes the keys after the device has joined its account.
pub(crate) fn end(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM enrolments", &[])?;
    Ok(())
}
