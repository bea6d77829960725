//! The rooms that the writer has cached. Other tasks can read their rosters, so that an ephemeral needs neither the writer nor the
//! database.

use std::sync::Arc;

use parking_lot::RwLock;
use posthouse_relay_rules::room::Roster;
use posthouse_spec::{Epoch, RoomId};

use super::aged_map::AgedMap;
use super::cache::RoomEntry;
use crate::maps::HashMap;

/// The rosters of the cached rooms that are active. During a transaction they may be ahead of the database.
#[derive(Debug, Clone, Default)]
pub(crate) struct SharedRosters(Arc<RwLock<HashMap<RoomId, Current>>>);

/// The epoch of a room, and its roster.
type Current = (Epoch, Arc<Roster>);

impl SharedRosters {
    pub(crate) fn find(&self, room: &RoomId) -> Option<Arc<Roster>> {
        self.0.read().get(room).map(|(_, roster)| Arc::clone(roster))
    }

    /// Returns the roster of an epoch, if that is the current one.
    pub(crate) fn of_epoch(&self, room: &RoomId, epoch: Epoch) -> Option<Arc<Roster>> {
        self.0.read().get(room).filter(|(current, _)| *current == epoch).map(|(_, roster)| Arc::clone(roster))
    }

    pub(crate) fn epoch(&self, room: &RoomId) -> Option<Epoch> {
        self.0.read().get(room).map(|(epoch, _)| *epoch)
    }
}

/// The cached rooms. The roster of an entry must not be changed in place.
#[derive(Debug, Default)]
pub(crate) struct RoomCache {
    entries: AgedMap<RoomId, RoomEntry>,
    rosters: SharedRosters,
}

impl RoomCache {
    /// Creates an empty cache that publishes its rosters in `rosters`.
    pub(crate) fn new(rosters: SharedRosters) -> Self {
        rosters.0.write().clear();
        Self { entries: AgedMap::default(), rosters }
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn contains_key(&self, room: &RoomId) -> bool {
        self.entries.contains_key(room)
    }

    pub(crate) fn get_mut(&mut self, room: &RoomId) -> Option<&mut RoomEntry> {
        self.entries.get_mut(room)
    }

    pub(crate) fn insert(&mut self, room: RoomId, entry: RoomEntry) {
        match entry.active {
            true => self.rosters.0.write().insert(room, (entry.epoch, Arc::clone(&entry.roster))),
            false => self.rosters.0.write().remove(&room),
        };
        self.entries.insert(room, entry);
    }

    pub(crate) fn remove(&mut self, room: &RoomId) -> Option<RoomEntry> {
        self.rosters.0.write().remove(room);
        self.entries.remove(room)
    }

    pub(crate) fn clear(&mut self) {
        self.rosters.0.write().clear();
        self.entries.clear();
    }

    /// Drops the oldest rooms if there are more than `most`.
    pub(crate) fn evict(&mut self, most: usize) {
        for room in self.entries.evict(most) {
            self.rosters.0.write().remove(&room);
        }
    }
}
