//! Recovery: the 24 words add a device to the account, and can revoke all others.

use futures::future::BoxFuture;
use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_crypto::{Account, RecoveryCode, SigningKey};
use posthouse_spec::account::{DeviceKeys, Event};
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::{Alias, DeviceId, Signed};

use super::account_chain;
use super::account_chain::AccountLookup;
use super::finish::{Enrolment, finish_enrolment};
use crate::clock;
use crate::connection::Relay;
use crate::error::ClientError;
use crate::vault::Vault;
use crate::vault::account::{backup_key, device_names, enrolments, history_transfers};

/// Action for error texts.
pub(crate) const DOING: &str = "recover the account";

/// Treatment of the account's other devices during a recovery.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OldDevices {
    /// Keeps them.
    Keep,
    /// Revokes all of them, because they are lost or stolen.
    Revoke,
}

/// Adds the device of this vault to the account with the recovery code. Returns the revoked
/// devices.
pub(crate) fn recover<'a>(
    vault: &'a Vault,
    relay: &'a Relay,
    alias: &'a Alias,
    lookup: &'a AccountLookup,
    code: &'a RecoveryCode,
    name: &'a str,
    old: OldDevices,
) -> BoxFuture<'a, Result<Vec<DeviceId>, ClientError>> {
    Box::pin(async move {
        let mut tx = vault.begin().await?;
        let keys = enrolments::begin(tx.db()?, alias)?;
        tx.commit().await?;
        let (signer, device, public) = (code.signing_key(), keys.device.device_id(), keys.public());
        let before = lookup.known.account.clone();
        let known = before.seq();
        let wanted = |account: &Account| next(account, &signer, &public, old);
        let account = account_chain::extend(relay, alias, before, DOING, &wanted).await?;
        let gone = if old == OldDevices::Revoke { account.revoked_since(known) } else { Vec::new() };
        let mut tx = vault.begin().await?;
        // A pending history transfer was meant for the old device.
        history_transfers::end(tx.db()?)?;
        if account.devices().len() > 1 && history_transfers::last_local_id(tx.db()?)? == 0 {
            history_transfers::request_history(tx.db()?, account.seq().0)?;
        }
        finish_enrolment(&mut tx, Enrolment { alias, relay, lookup, account: &account, keys }).await?;
        backup_key::put(tx.db()?, code)?;
        device_names::put(tx.db()?, &device, name)?;
        tx.commit().await?;
        Ok(gone)
    })
}

/// Returns the next event of a recovery. It adds the new device first, and then revokes the others
/// until it is alone. So a device that a thief adds meanwhile is revoked, too.
pub(super) fn next(
    account: &Account,
    signer: &SigningKey,
    new: &DeviceKeys,
    old: OldDevices,
) -> Option<Signed<Event>> {
    let is_in = account.is_active(&new.device);
    let mut others = account.devices().iter().map(|keys| keys.device).filter(|device| *device != new.device);
    let goes = |other: DeviceId, spared: &DeviceId| {
        revoke_device(account, signer, other, account.undo_from(&other, spared), clock::now())
    };
    match (others.next(), others.next()) {
        (Some(other), _) if is_in && old == OldDevices::Revoke => Some(goes(other, &new.device)),
        // A thief may have filled the account. Revoking the first device, with all that it added,
        // frees a place. A second one stays until the new device is added, because an account
        // without devices cannot be recovered.
        (Some(first), Some(second))
            if !is_in && old == OldDevices::Revoke && account.devices().len() >= MAX_DEVICES =>
        {
            Some(goes(first, &second))
        }
        _ => (!is_in).then(|| add_device(account, signer, new.clone(), clock::now())),
    }
}

#[cfg(test)]
mod tests {
    use posthouse_crypto::SealSecret;
    use posthouse_crypto::identity::genesis;

    use super::*;

    fn device() -> (SigningKey, DeviceKeys) {
        let rng = &mut rand::rng();
        let key = SigningKey::generate(rng);
        let keys = DeviceKeys { device: key.device_id(), seal: SealSecret::generate(rng).public() };
        (key, keys)
    }

    #[test]
    fn whoever_recovers_an_account_that_a_thief_has_filled_is_alone_in_it() {
        let (recovery, (phone, keys), (_, new)) =
            (SigningKey::generate(&mut rand::rng()), device(), device());
        let home = "a.example".parse().unwrap();
        let first = genesis(&recovery, keys, home, &mut rand::rng(), clock::now());
        let mut account = Account::validate(&[first]).unwrap();
        let steals = |account: &mut Account| {
            let event = add_device(account, &phone, device().1, clock::now());
            account.append(event).is_ok()
        };
        while steals(&mut account) {}
        assert_eq!(account.devices().len(), MAX_DEVICES);
        while let Some(event) = next(&account, &recovery, &new, OldDevices::Revoke) {
            account.append(event).unwrap();
            assert!(!account.devices().is_empty(), "an account without devices is nobody's");
            // The thief adds devices as long as possible.
            steals(&mut account);
        }
        assert_eq!(account.devices(), [new]);
    }
}
