//! Accounts: verifies chains of signed events, and answers which devices belong to an account.
//!
//! A chain is verified event by event, from Genesis on. The effects of events and their permitted
//! signers are specified in [`posthouse_spec::account`]. The result contains the active devices for
//! every position, because a leaf claim refers to a position that may be before the end of the
//! chain.

mod account;
mod added_devices;
mod deletion;
mod error;
mod events;
mod landmarks;
mod preference;
mod proof;
mod record;
mod safety;

pub use account::Account;
pub use deletion::{Deleted, account_deletion, verify_deleted, verify_deletion};
pub use error::IdentityError;
pub use events::{add_device, genesis, revoke_device, rotate_recovery, set_home};
pub use preference::Preference;
pub use proof::ProvenDevices;
pub use record::{KnownAccount, Residence, locate, verify_record};
pub use safety::safety_number;
