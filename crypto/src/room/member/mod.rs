//! The members' side of a room, which can decrypt.
//!
//! [`Keys`] contains all MLS secrets of a device, and returns the changes that its vault must
//! store. A [`Room`] is one group that uses them. A failed operation leaves the keys unchanged.
//! After [`Keys::rollback`] all rooms must be loaded again, because they contain copies of the
//! discarded state.

mod blocks;
mod chunks;
mod commit;
mod config;
mod keys;
mod leaf;
mod leave;
mod loan;
mod local_state;
mod message;
mod message_secrets;
mod parts;
mod past_members;
mod rejoin;
mod room;
mod slots;
mod storage;

pub use chunks::KeyWrite;
pub use commit::{CommitContents, PendingCommit};
pub use keys::Keys;
pub use leaf::{LeafIdentity, NewKeyPackage, forget_key_packages, key_package};
pub use loan::{LentRoom, OpenedAhead};
pub use message::DecryptedMessage;
pub use room::Room;
pub use slots::{DecryptedSlot, SlotKey};
