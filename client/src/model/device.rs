//! Devices of the account. The field names are stable: they appear in the JSON output of the
//! `posthouse` program.

use posthouse_spec::{DeviceId, Millis};
use serde::{Deserialize, Serialize};

/// Treatment of the devices that a device has added, when that device is revoked with the recovery
/// code.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum AddedDevices {
    /// Revokes them too: a thief may have added them.
    #[default]
    Revoke,
    /// Keeps them.
    Keep,
}

/// A device that was revoked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokedDevice {
    /// The device.
    #[serde(flatten)]
    pub device: Device,
    /// Devices that were revoked together with it.
    #[serde(default)]
    pub with: Vec<Device>,
}

/// A device of the account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Device {
    /// Id of the device.
    pub device: DeviceId,
    /// Name that the user gave the device. Only this account's devices know it.
    pub name: Option<String>,
    /// True for the device of this vault.
    pub own: bool,
    /// Time at which the device was added, by the clock of the device that added it.
    pub added: Millis,
    /// True if the device is connected. Absent if the relay was not asked.
    pub online: Option<bool>,
    /// True if the relay has key packages of the device, so that it can be added to rooms. False if
    /// its linking was interrupted; absent if the relay was not asked.
    pub ready: Option<bool>,
}
