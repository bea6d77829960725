//! Verification of account records: alias, account and chain must match.

use posthouse_spec::account::AccountRecord;
use posthouse_spec::{Alias, Millis, PublicKey};

use super::account::Account;
use super::error::IdentityError;
use crate::sign::{verify, verify_any};

/// An account whose alias and chain have been verified.
#[derive(Debug, Clone)]
pub struct KnownAccount {
    /// The alias that the relay has bound to the account.
    pub alias: Alias,
    /// The account.
    pub account: Account,
    /// Time at which the relay created the binding.
    pub bound: Millis,
}

impl KnownAccount {
    /// Combines an alias with an account.
    ///
    /// # Errors
    /// The alias is not of the account's home relay. Any other relay could bind the account with
    /// the key of a revoked device, and then speak for it.
    pub fn at_home(alias: Alias, account: Account, bound: Millis) -> Result<Self, IdentityError> {
        if alias.domain != *account.home() {
            return Err(IdentityError::OtherHome { alias, home: account.home().clone() });
        }
        Ok(Self { alias, account, bound })
    }
}

/// What a verified record says about the relay that serves it.
#[derive(Debug, Clone)]
pub enum Residence {
    /// The relay is the account's home.
    Home(KnownAccount),
    /// The chain names another home. Look the account up there by its id.
    Moved {
        /// The alias that the account had at the relay.
        former: Alias,
        /// The account.
        account: Account,
    },
}

/// Verifies every part of a record: the binding by the relay's ordering key, the claim in it by a
/// device of the account, and the chain. All must be for the same alias and account, and the chain
/// must name the alias's relay as home.
///
/// The device that signed the claim may have been revoked since. The relay has confirmed that the
/// claim was valid when it was bound.
///
/// # Errors
/// The part that is invalid.
pub fn verify_record(
    record: &AccountRecord,
    alias: Option<&Alias>,
    ordering: &PublicKey,
) -> Result<KnownAccount, IdentityError> {
    match locate(record, alias, ordering)? {
        Residence::Home(known) => Ok(known),
        Residence::Moved { former, account } => {
            Err(IdentityError::OtherHome { alias: former, home: account.home().clone() })
        }
    }
}

/// Like [`verify_record`], but also accepts the record of an account that has left the relay.
///
/// # Errors
/// The part that is invalid.
pub fn locate(
    record: &AccountRecord,
    alias: Option<&Alias>,
    ordering: &PublicKey,
) -> Result<Residence, IdentityError> {
    let binding = verify(&record.binding, ordering).map_err(IdentityError::Binding)?;
    let account = Account::validate(&record.chain)?;
    let claim = verify_any(&binding.claim, |key| account.ever_had(key)).map_err(IdentityError::Claim)?;
    if let Some(expected) = alias
        && *expected != claim.alias
    {
        return Err(IdentityError::OtherAlias { expected: expected.clone(), found: claim.alias.clone() });
    }
    if claim.account != account.id() {
        return Err(IdentityError::OtherAccount(claim.alias.clone()));
    }
    if claim.alias.domain != *account.home() && account.was_at(&claim.alias.domain) {
        return Ok(Residence::Moved { former: claim.alias.clone(), account });
    }
    KnownAccount::at_home(claim.alias.clone(), account, binding.bound).map(Residence::Home)
}
