//! Table of the keys of a device that is joining its account. An interrupted enrolment continues
//! with the same keys.

use posthouse_crypto::{SealSecret, SigningKey};
use posthouse_spec::Alias;
use posthouse_spec::account::DeviceKeys;
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::{self, SqliteConnection};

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
pub(crate) async fn begin(db: &mut SqliteConnection, alias: &Alias) -> Result<NewDeviceKeys, VaultError> {
    let begun = sql::query("SELECT * FROM enrolments").fetch_optional(&mut *db).await?;
    if let Some(row) = begun
        && name::<Alias>(&row, "alias")? == *alias
    {
        let key =
            |column: &str| id(&row, column, |bytes| bytes.try_into().ok().map(Zeroizing::<[u8; 32]>::new));
        let (device, seal) = (key("device_seed")?, key("seal_secret")?);
        return Ok(NewDeviceKeys {
            device: SigningKey::from_seed(&device),
            seal: SealSecret::from_bytes(*seal),
        });
    }
    let keys = NewDeviceKeys::generate();
    sql::query(
        "INSERT OR REPLACE INTO enrolments (one, alias, device_seed, seal_secret) VALUES (1, ?, ?, ?)",
    )
    .bind(alias.to_string())
    .bind(keys.device.seed().as_slice())
    .bind(keys.seal.to_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(keys)
}

/// Returns the alias of an enrolment that has begun.
pub(crate) async fn begun(db: &mut SqliteConnection) -> Result<Option<Alias>, VaultError> {
    let row = sql::query("SELECT alias FROM enrolments").fetch_optional(db).await?;
    row.map(|row| name(&row, "alias")).transpose()
}

/// Deletes the keys after the device has joined its account.
pub(crate) async fn end(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM enrolments").execute(db).await?;
    Ok(())
}
