//! Re-enrolment of a vault that was restored from an old copy. It must not continue as the same
//! device, because its ratchets were used since. It becomes a new device: the old one signs it into
//! the account and then revokes itself.

use futures::future::BoxFuture;
use posthouse_crypto::Account;
use posthouse_crypto::identity::{add_device, revoke_device};

use super::account_chain;
use super::finish::{Enrolment, finish_enrolment};
use crate::clock;
use crate::connection::Relay;
use crate::error::ClientError;
use crate::vault::Vault;
use crate::vault::account::owner::Owner;
use crate::vault::account::{device_names, enrolments, history_transfers, owner};
use crate::vault::people::relays;

/// Action for error texts.
const DOING: &str = "enrol this device again";

/// Makes a vault that is an older copy of itself another device. Returns true if it did; the vault
/// must be opened again then. The vault stays read-only if the relay cannot be reached, or if its
/// old device is no longer active. The latter needs the recovery code or another device.
pub(crate) fn replace_device<'a>(
    vault: &'a Vault,
    relay: &'a Relay,
    owner: &'a Owner,
) -> BoxFuture<'a, Result<bool, ClientError>> {
    Box::pin(async move {
        if owner.rolled_back.is_none() || owner.revoked.is_some() || owner.restored.is_some() {
            return Ok(false);
        }
        match Box::pin(enrol_again(vault, relay, owner)).await {
            Ok(()) => Ok(true),
            Err(error @ ClientError::Vault(_)) => Err(error),
            Err(error) => {
                tracing::warn!(%error, "cannot enrol the restored vault as a new device yet");
                Ok(false)
            }
        }
    })
}

/// Adds a new device to the account, revokes the old one, and assigns the vault to the new one.
async fn enrol_again(vault: &Vault, relay: &Relay, owner: &Owner) -> Result<(), ClientError> {
    let (alias, old) = (&owner.alias, owner.device.device_id());
    let mut tx = vault.begin().await?;
    let keys = enrolments::begin(tx.db()?, alias)?;
    let pinned = relays::pinned(tx.db()?, &alias.domain)?;
    let name = device_names::all(tx.db()?)?.remove(&old);
    tx.commit().await?;
    let lookup = account_chain::look_up(relay, pinned.as_ref(), alias, DOING).await?;
    let (device, public) = (keys.device.device_id(), keys.public());
    let enters = |account: &Account| {
        (!account.is_active(&device))
            .then(|| add_device(account, &owner.device, public.clone(), clock::now()))
    };
    let account = account_chain::extend(relay, alias, lookup.known.account.clone(), DOING, &enters).await?;
    let leaves = |account: &Account| {
        account.is_active(&old).then(|| revoke_device(account, &owner.device, old, None, clock::now()))
    };
    let account = account_chain::extend(relay, alias, account, DOING, &leaves).await?;
    let mut tx = vault.begin().await?;
    // A pending history transfer was meant for the old device.
    history_transfers::end(tx.db()?)?;
    finish_enrolment(&mut tx, Enrolment { alias, relay, lookup: &lookup, account: &account, keys }).await?;
    // The URL of `relay` may come from the overrides file.
    owner::set_relay_url(tx.db()?, &owner.relay_url)?;
    if let Some(name) = name {
        device_names::put(tx.db()?, &device, &name)?;
    }
    Ok(tx.commit().await?)
}
