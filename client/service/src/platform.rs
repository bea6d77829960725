//! What the service needs from the system that it runs on.

use futures::future::BoxFuture;
use posthouse_client::{Profile, Unlock};
use tokio::sync::mpsc::Receiver;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::failure::{Exit, Failure};
use crate::output::channel::{OutputItem, OutputSender};
use crate::vault::{LiveVault, VaultConnection};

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

impl VaultChannels {
    /// Publishes a vault that this process has opened, and passes its events on until it ends.
    ///
    /// # Errors
    /// Its sync fails, or the receiver of the events was dropped.
    pub async fn offer(&self, vault: LiveVault, mut events: Receiver<OutputItem>) -> Result<(), Failure> {
        self.publish.send_replace(Some(vault.connection()));
        let mut passed_on = Ok(());
        while let (Ok(()), Some(event)) = (&passed_on, events.recv().await) {
            passed_on = self.events.item(event).await;
        }
        let ended = vault.end().await;
        passed_on.and(ended)
    }
}

/// Stands in for the question for a passphrase where nobody can be asked.
///
/// # Errors
/// Always, with [`PASSPHRASE_NEEDED`].
pub async fn no_passphrase(_: &Profile) -> Result<Unlock, Failure> {
    Err(Failure::new(Exit::Vault, PASSPHRASE_NEEDED, "the vault needs its passphrase"))
}
