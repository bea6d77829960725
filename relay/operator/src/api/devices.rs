//! The devices of an account, as the help desk sees them. The relay does not know their names.

use posthouse_relay_services::inquiries::MailboxState;
use posthouse_relay_store::{DeviceUse, MailboxKey, StoreError};
use posthouse_spec::account::{Event, EventBody};
use posthouse_spec::{AccountId, DeviceId, Millis, PublicKey, Signed};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::administration::Administration;

/// A device of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeviceSummary {
    /// The device id.
    pub device: String,
    /// Number of items queued for the device. This, `bytes` and `connected` are `null` if the account's shard does not answer.
    #[schema(required)]
    pub waiting: Option<u64>,
    /// Size of the queued items, in bytes.
    #[schema(required)]
    pub bytes: Option<u64>,
    /// Whether the device is connected now.
    #[serde(default)]
    pub connected: Option<bool>,
    /// Whether the operator has shut out this device, or a device that could have linked it.
    #[serde(default)]
    pub shut_out: bool,
    /// Whether the device is shut out only because it was added after another one was.
    #[serde(default)]
    pub waits_to_be_let_in: bool,
    /// Time at which the device was added, in milliseconds since 1970, by the clock of the device that added it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub linked: Option<u64>,
    /// The id of the device that added it. Absent if the device has registered or recovered the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub linked_by: Option<String>,
    /// Start of the last day on which the device was connected, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_used: Option<u64>,
}

/// An event that has added a device.
struct Addition {
    device: DeviceId,
    at: Millis,
    signer: PublicKey,
}

impl Addition {
    fn read(signed: &Signed<Event>) -> Option<Self> {
        let event = signed.peek().ok()?;
        let device = match &event.body {
            EventBody::Genesis(first) => first.device.device,
            EventBody::AddDevice(added) => added.device.device,
            _ => return None,
        };
        Some(Self { device, at: event.created, signer: signed.kid() })
    }
}

impl Administration {
    /// Returns the active devices of an account, in the order in which this relay has learnt of them.
    pub(super) async fn devices_of(
        &self,
        account: AccountId,
        mailboxes: Option<&[(DeviceId, MailboxState)]>,
    ) -> Result<Vec<DeviceSummary>, StoreError> {
        let shut = self.store.shut_devices(&account).await?;
        let additions: Vec<_> = self.store.chain(&account).await?.iter().filter_map(Addition::read).collect();
        let addition = |key: PublicKey| additions.iter().find(|added| PublicKey::from(added.device) == key);
        let mut devices = Vec::new();
        for DeviceUse { device, used } in self.store.device_uses(&account).await? {
            let mailbox = mailboxes.map(|all| {
                all.iter().find(|found| found.0 == device).map(|found| found.1).unwrap_or_default()
            });
            let (added, shut_out) = (addition(device.into()), shut.contains(&device));
            devices.push(DeviceSummary {
                device: device.to_string(),
                waiting: mailbox.map(|mailbox| mailbox.waiting),
                bytes: mailbox.map(|mailbox| mailbox.bytes),
                connected: mailbox.map(|mailbox| mailbox.connected),
                shut_out,
                waits_to_be_let_in: shut_out
                    && self.store.waits_to_be_let_in(MailboxKey { account, device }).await?,
                linked: added.map(|added| added.at.0),
                linked_by: added.and_then(|added| addition(added.signer)).map(|by| by.device.to_string()),
                last_used: used.map(|day| day.0),
            });
        }
        Ok(devices)
    }
}
