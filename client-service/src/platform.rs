//! What the service needs from the system that it runs on.

use futures::future::BoxFuture;
use posthouse_client::{Profile, Unlock};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::vault::VaultConnection;

/// Error code: the vault needs a passphrase, and none was given.
pub const PASSPHRASE_NEEDED: &str = "passphrase-needed";

/// The system that the service runs on.
///
/// Only one process can open a vault. The platform decides whether this one does, or how it reaches the one that has.
pub trait Platform: Send + Sync {
    /// Returns the default name of a new device.
    fn device_name(&self) -> String;

    /// Opens the vault, with the keyring if there is no `unlock`, and keeps it up to date until `channels.end` is cancelled.
    ///
    /// The future fails if the vault cannot be opened or its sync fails. The code is [`PASSPHRASE_NEEDED`] if that is the reason.
    fn keep_open(
        &self,
        profile: &Profile,
        unlock: Option<Unlock>,
        channels: VaultChannels,
    ) -> BoxFuture<'static, Result<(), Failure>>;
}

/// The channels from whoever keeps a vault open to those who use it.
pub struct VaultChannels {
    /// The current connection. It is `None` while the vault is not open.
    pub publish: watch::Sender<Option<VaultConnection>>,
    /// The events of the vault.
    pub events: OutputSender,
    /// Closes the vault. It is also cancelled when the vault has closed for another reason.
    pub end: CancellationToken,
}
