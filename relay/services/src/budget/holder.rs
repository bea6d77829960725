//! Who is charged for a resource.

use posthouse_spec::AccountId;

use crate::client_address::AddressBlock;

/// Who is charged for a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Holder {
    /// A client with a session, from whichever address.
    Account(AccountId),
    /// A client without one.
    Address(AddressBlock),
}
