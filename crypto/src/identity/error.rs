//! Errors of accounts and their records.

use posthouse_spec::account::ChainFault;
use posthouse_spec::{Alias, ChainSeq, Domain};

use crate::sign::VerifyError;

/// Reason why an account or its record is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum IdentityError {
    /// The chain breaks a rule.
    #[error("the account's chain is invalid at event {seq}: {fault}")]
    Chain {
        /// Position of the invalid event.
        seq: ChainSeq,
        /// The rule.
        fault: ChainFault,
    },
    /// The relay's binding of the alias is invalid.
    #[error("the relay's binding of the alias is invalid: {0}")]
    Binding(VerifyError),
    /// The account's own claim of the alias is invalid.
    #[error("the account's claim of the alias is invalid: {0}")]
    Claim(VerifyError),
    /// The record is for another alias than requested.
    #[error("other-alias: requested {expected}, but received the record of {found}")]
    OtherAlias {
        /// The requested alias.
        expected: Alias,
        /// The alias in the record.
        found: Alias,
    },
    /// The claim is for another account than the chain.
    #[error("other-account: the alias {0} is bound to another account than that of the chain")]
    OtherAccount(Alias),
    /// The alias is of another relay than the one that the chain names as home.
    #[error("other-home: the alias {alias} is bound to an account whose home is {home}")]
    OtherHome {
        /// The alias in the record.
        alias: Alias,
        /// The account's home relay.
        home: Domain,
    },
    /// The request to delete the account, or the relay's confirmation, is invalid.
    #[error("the confirmation that the account is deleted is invalid: {0}")]
    Deletion(VerifyError),
    /// The request or the confirmation is for another account or relay.
    #[error("other-deletion: the confirmation that the account is deleted is for another account or relay")]
    OtherDeletion,
}
