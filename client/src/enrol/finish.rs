//! Last step of every enrolment: assigning the vault to the new device.

use posthouse_crypto::Account;
use posthouse_spec::Alias;

use super::account_chain::AccountLookup;
use crate::clock;
use crate::connection::Relay;
use crate::error::{ClientError, VaultError};
use crate::identity::manifest_chain::follow_unauthenticated;
use crate::vault::Tx;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::account::owner::{OwnAccount, Owner};
use crate::vault::account::{enrolments, owner};
use crate::vault::db::tables;
use crate::vault::people::relays;
use crate::vault::rooms::successors;

/// New identity of a vault.
pub(crate) struct Enrolment<'a> {
    pub(crate) alias: &'a Alias,
    pub(crate) relay: &'a Relay,
    /// Verified account record of the relay.
    pub(crate) lookup: &'a AccountLookup,
    /// Account whose chain contains the new device.
    pub(crate) account: &'a Account,
    /// Keys of the new device.
    pub(crate) keys: NewDeviceKeys,
}

/// Assigns a vault to a new device. The history stays, and the vault waits to be added to its
/// rooms. The vault must be opened again afterwards.
pub(crate) async fn finish_enrolment(tx: &mut Tx<'_>, enrolled: Enrolment<'_>) -> Result<(), ClientError> {
    let Enrolment { alias, relay, lookup, account, keys } = enrolled;
    let (now, relay_url) = (clock::now(), relay.url().as_str());
    let db = tx.db()?;
    let pinned = relays::pinned(db, &alias.domain)?;
    // This can ask the relay. Nothing else uses the vault yet, and a linked device gets its pin only in this transaction.
    follow_unauthenticated(relay, &alias.domain, pinned.as_ref(), &lookup.manifest).await?;
    relays::pin(db, &alias.domain, &lookup.manifest, now)?;
    if owner::load(db)?.is_none() {
        let binding = lookup.record.binding.peek().map_err(|fault| unfit(&fault))?;
        let fresh = NewDeviceKeys::generate();
        let owner = Owner {
            alias: alias.clone(),
            relay_url: relay_url.to_owned(),
            device: fresh.device,
            seal: fresh.seal,
            recovery: None,
            account: OwnAccount::new(account.clone()),
            claim: binding.claim,
            incarnation: posthouse_spec::Incarnation::new(rand::random()),
            registered: None,
            restored: None,
            revoked: None,
            rolled_back: None,
            deleted: None,
        };
        owner::insert(db, &owner, now)?;
    }
    owner::confirm(db, &lookup.record.binding, now)?;
    owner::set_relay_url(db, relay_url)?;
    owner::enrol(db, &keys, account, now)?;
    tables::reset_device(db, now)?;
    successors::link(db)?;
    Ok(enrolments::end(db)?)
}

fn unfit(fault: &posthouse_spec::Malformed) -> VaultError {
    VaultError::Content(format!("the binding of the alias: {fault}"))
}
