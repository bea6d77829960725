//! The accounts that contact links name, as records `linked/ALIAS`. A record counts until its alias is pinned to a contact.

use posthouse_spec::contact_link::ContactLink;
use posthouse_spec::{AccountId, Alias, Millis};
use rusqlite::Connection;

use super::contacts;
use crate::error::VaultError;
use crate::vault::account::records;

/// Why a relay's record is refused if it [`contradicts`] a link.
pub(crate) const OTHER_ACCOUNT: &str = "the account differs from the one in the contact link, so either a relay is lying or the link is \
     wrong. Ask the person for their link through another channel";

/// Stores a link, in place of an earlier one for its alias.
pub(crate) fn put(db: &Connection, link: &ContactLink, now: Millis) -> Result<(), VaultError> {
    records::set(db, &name(&link.alias), Some(value(&link.account)), now)
}

pub(crate) fn forget(db: &Connection, alias: &Alias, now: Millis) -> Result<(), VaultError> {
    records::clear(db, &name(alias), now)
}

/// Returns whether a link names another account for an alias that is not pinned yet.
pub(crate) fn contradicts(db: &Connection, alias: &Alias, account: &AccountId) -> Result<bool, VaultError> {
    let linked = records::find(db, &name(alias))?.and_then(|record| record.value);
    Ok(linked.is_some_and(|linked| linked != value(account)) && contacts::named(db, alias)?.is_none())
}

fn name(alias: &Alias) -> String {
    format!("linked/{alias}")
}

fn value(account: &AccountId) -> String {
    format!("\"{account}\"")
}
