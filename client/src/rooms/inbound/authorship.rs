//! Decides whether a leaf speaks for the account that it names.
//!
//! A message is decrypted only if it came from the relay in its sender's leaf, and that relay must be
//! the account's home. The home relay takes nothing from a device once it is revoked. So what a
//! revoked device sent is from before, unless another user of that relay passed it on. A limit on
//! its time of arrival ends that. A former home counts too, for devices that have not followed a move yet. It
//! may not know of a revocation, so there the limit is the revocation itself.

use posthouse_crypto::Account;
use posthouse_spec::policy::Member;

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::people::{former_aliases, revocations};

/// Time for which messages of a revoked device may still reach this account's relay after this
/// device has learnt of the revocation, milliseconds: an hour. After an outage, the look-up of a
/// chain overtakes the messages that have waited at the other relay.
pub(crate) const IN_TRANSIT_MS: u64 = 60 * 60 * 1_000;

/// Whether a message is of the account that its leaf names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Authorship {
    /// It is.
    Confirmed,
    /// The known chain does not have this device at this relay. A later one may.
    Unlisted,
    /// The device was revoked before it sent the message.
    Revoked,
}

/// Judges a message by the best known chain of its sender's account.
pub(crate) fn of_message(
    tx: &mut ClientTx<'_>,
    message: &Unattributed,
    chain: Option<&Account>,
) -> Result<Authorship, ClientError> {
    let Some(chain) = chain.filter(|chain| chain.had(&message.device)) else {
        return Ok(Authorship::Unlisted);
    };
    let is_at_home = *chain.home() == message.home;
    if !is_at_home && !former_aliases::homes(tx.vault.db()?, chain)?.contains(&message.home) {
        return Ok(Authorship::Unlisted);
    }
    let (now, relay_time) = (tx.now, tx.time());
    let Some(revocation) = revocations::find(tx.vault.db()?, chain, &message.device, now)? else {
        return Ok(Authorship::Confirmed);
    };
    let limit = revocation.noticed.after(if revocation.misused || !is_at_home { 0 } else { IN_TRANSIT_MS });
    // The time of arrival is by the relay's clock, the limit by the local one.
    let arrived = message.received.0.saturating_add(now.0).saturating_sub(relay_time.0);
    Ok(if arrived <= limit.0 { Authorship::Confirmed } else { Authorship::Revoked })
}

/// Checks whether a leaf is of an active device of the account, at the account's home relay.
pub(crate) fn is_current(account: &Account, leaf: &Member) -> bool {
    account.is_active(&leaf.device) && *account.home() == leaf.home
}
