//! Decryption in another thread, ahead of the transaction that stores the messages.
//!
//! A [`LentRoom`] uses up keys only in its own memory. The device's [`Keys`] change when a result is [accepted](OpenedAhead::accept).
//! So a loan can be dropped at any time: [`Room::load`] then returns the room as it is after the accepted messages.

use posthouse_spec::Domain;

use super::keys::Layer;
use super::{DecryptedMessage, Keys, Room};
use crate::room::suite;

/// A room that decrypts messages of its current epoch without the device's keys. The loan is void once the room is loaded from them.
#[derive(Debug)]
pub struct LentRoom {
    room: Room,
    keys: Keys,
}

/// A message that a [`LentRoom`] has decrypted, and whose key the device still has.
pub struct OpenedAhead {
    message: DecryptedMessage,
    writes: Layer,
}

impl Room {
    /// Separates the room from the device's keys.
    #[must_use]
    pub fn lend(self, keys: &Keys) -> LentRoom {
        let copied = keys.store().copy_for_current_epoch(&suite::group_id(&self.id));
        LentRoom { room: self, keys: Keys::partial(copied) }
    }
}

impl LentRoom {
    /// Decrypts the next message as [`Room::open_from`] does. Any failure ends the loan, and that function then gives the verdict.
    #[must_use]
    pub fn open_from(mut self, origin: &Domain, body: &[u8]) -> Option<(Self, OpenedAhead)> {
        let (message, writes) = self.keys.record(|keys| self.room.open_from(keys, origin, body)).ok()?;
        Some((self, OpenedAhead { message, writes }))
    }

    /// Returns the room. It matches the device's keys once all its results are accepted.
    #[must_use]
    pub fn end(self) -> Room {
        self.room
    }
}

impl OpenedAhead {
    /// Uses up the message's key, and returns the message. The loan must not be void, and all its earlier results must be accepted.
    #[must_use]
    pub fn accept(self, keys: &mut Keys) -> DecryptedMessage {
        for (key, value) in self.writes {
            keys.store().set(key, value);
        }
        self.message
    }
}

impl std::fmt::Debug for OpenedAhead {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("OpenedAhead").field(&self.message).finish()
    }
}
