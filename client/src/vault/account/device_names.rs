//! Table of the names that the user gives to the account's devices. Relays never see them.

use std::collections::BTreeMap;

use posthouse_spec::DeviceId;

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::{self, SqliteConnection};

/// Sets the name of a device.
pub(crate) async fn put(db: &mut SqliteConnection, device: &DeviceId, name: &str) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO device_names (device, name) VALUES (?, ?)")
        .bind(device.as_bytes().as_slice())
        .bind(name)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns all names.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<BTreeMap<DeviceId, String>, VaultError> {
    let rows = sql::query("SELECT * FROM device_names").fetch_all(db).await?;
    rows.iter().map(|row| Ok((id(row, "device", DeviceId::from_slice)?, row.try_get("name")?))).collect()
}
