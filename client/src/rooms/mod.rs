//! Room operations, between the items from the relay and the vault. Incoming items and the user's actions are each processed in
//! one transaction ([`client_tx`]).
//!
//! A device or account can enter a room for five reasons, and each has its own module:
//!
//! | cause | module |
//! | --- | --- |
//! | a member has invited this account | [`members::welcome`], [`members::join`] |
//! | someone has followed an invite link | [`members::link_applicants`] |
//! | this device has lost the room's state | [`repair::lost_state`] |
//! | another member's account has moved | [`moving::moved_members`] |
//! | this account has moved, or a relay has lost a direct room | `sync::displaced_chats` |

pub(crate) mod calls;
pub(crate) mod client_tx;
pub(crate) mod closed;
pub(crate) mod commits;
pub(crate) mod inbound;
pub(crate) mod members;
pub(crate) mod moving;
pub(crate) mod newcomer_history;
pub(crate) mod own_devices;
pub(crate) mod profiles;
pub(crate) mod repair;
pub(crate) mod room_events;
pub(crate) mod teams;
