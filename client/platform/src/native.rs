//! The platform of programs that run directly on an operating system.

use futures::future::BoxFuture;
use posthouse_client::{Profile, Unlock};
use posthouse_service::command::DEFAULT_TIMEOUT;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::platform::{Platform, VaultChannels, no_passphrase};
use zeroize::Zeroizing;

use crate::hostname::hostname;
use crate::keeper::ConnectionKeeper;

/// Environment variable with the passphrase of the vault.
pub const PASSPHRASE_VARIABLE: &str = "POSTHOUSE_PASSPHRASE";

/// Returns the passphrase in [`PASSPHRASE_VARIABLE`], unless that is empty.
pub fn passphrase_from_environment() -> Option<Unlock> {
    let passphrase = std::env::var(PASSPHRASE_VARIABLE).ok().filter(|passphrase| !passphrase.is_empty())?;
    Some(Unlock::Passphrase(Zeroizing::new(passphrase)))
}

/// This machine: processes share a vault through its socket, and a device is named after the host.
#[derive(Debug, Clone, Copy)]
pub struct Native;

impl Platform for Native {
    fn device_name(&self) -> String {
        hostname()
    }

    fn keep_open(
        &self,
        profile: &Profile,
        unlock: Option<Unlock>,
        channels: VaultChannels,
    ) -> BoxFuture<'static, Result<(), Failure>> {
        let unlock = unlock.or_else(passphrase_from_environment);
        let keeper =
            ConnectionKeeper { profile: profile.clone(), unlock, timeout: DEFAULT_TIMEOUT, channels };
        let runtime = tokio::runtime::Handle::current();
        // The future is not `Send`, so it has a thread of its own.
        let thread =
            tokio::task::spawn_blocking(move || runtime.block_on(Box::pin(keeper.run(no_passphrase))));
        Box::pin(async {
            thread.await.unwrap_or_else(|_| {
                Err(Failure::new(Exit::Other, "internal", "the vault closed unexpectedly: restart Posthouse"))
            })
        })
    }
}
