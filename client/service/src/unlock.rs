//! The order in which a vault is unlocked: with what is known, else with the keyring, else with a passphrase that is asked for.

use posthouse_client::{Client, ClientError, Profile, Unlock, VaultError};

use crate::failure::Failure;

/// Opens the vault. `known` keeps a typed passphrase for another attempt.
///
/// # Errors
/// The vault cannot be opened, or `ask` fails.
pub async fn open(
    profile: &Profile,
    known: &mut Option<Unlock>,
    ask: &impl AsyncFn(&Profile) -> Result<Unlock, Failure>,
) -> Result<Client, Failure> {
    if let Some(unlock) = known {
        return Ok(Client::open(profile, unlock.clone()).await?);
    }
    match Client::open(profile, Unlock::Keyring).await {
        Err(ClientError::Vault(VaultError::OtherUnlock(_))) => {
            let unlock = known.insert(ask(profile).await?);
            Ok(Client::open(profile, unlock.clone()).await?)
        }
        other => Ok(other?),
    }
}
