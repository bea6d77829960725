//! Pure rules for mailboxes: which submits are new, and whether a device's vault matches the state
//! of its relay.

mod resume;
mod window;

use posthouse_spec::{AccountId, DeviceId};

pub use self::resume::{DeviceState, Resume, resume};
pub use self::window::{BodyHash, HASH_LEN, NumberCheck, NumberWindow, body_hash};

/// Identifies the mailbox of a device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MailboxKey {
    /// The account.
    pub account: AccountId,
    /// The device.
    pub device: DeviceId,
}
