//! Table of the names that the user gives to the account's devices. Relays never see them.

use std::collections::BTreeMap;

use posthouse_spec::DeviceId;
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::Sql as _;

/// Sets the name of a device.
pub(crate) fn put(db: &Connection, device: &DeviceId, name: &str) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO device_names (device, name) VALUES (?, ?)",
        params![device.as_bytes(), name],
    )?;
    Ok(())
}

/// Returns all names.
pub(crate) fn all(db: &Connection) -> Result<BTreeMap<DeviceId, String>, VaultError> {
    db.collect("SELECT * FROM device_names", &[], |row| {
        Ok((id(row, "device", DeviceId::from_slice)?, row.get("name")?))
    })
}
