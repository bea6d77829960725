//! Notes to self: the conversation of an account with itself.
//!
//! Its messages have the own account as their peer. They belong to no MLS room, because an account with one device has
//! none, and one with several may replace its device room. In the place of a room they have the id of the account, so
//! their ids are the same on every device and for ever.

use posthouse_spec::{AccountId, RoomId};

/// Returns the id that stands for the room of an account's notes.
pub(crate) fn room_id(own: &AccountId) -> RoomId {
    RoomId::new(*own.as_bytes())
}
