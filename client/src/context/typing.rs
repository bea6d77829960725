//! Typing notifications that wait for a connection. They are kept in memory only, and only the
//! newest of each room, because they are useless later.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use posthouse_spec::RoomId;

/// Maximum number of rooms with a waiting notification.
const MAX_ROOMS: usize = 16;

/// Typing state of this account's user, by room.
#[derive(Debug, Default)]
pub(crate) struct Typing(Mutex<BTreeMap<RoomId, bool>>);

impl Typing {
    /// Sets whether the user types in a room.
    pub(crate) fn set(&self, room: RoomId, typing: bool) {
        let mut rooms = self.0.lock();
        if rooms.len() < MAX_ROOMS || rooms.contains_key(&room) {
            rooms.insert(room, typing);
        }
    }

    /// Returns true if no notification waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.lock().is_empty()
    }

    /// Removes and returns the waiting notifications.
    pub(crate) fn take(&self) -> BTreeMap<RoomId, bool> {
        std::mem::take(&mut *self.0.lock())
    }
}
