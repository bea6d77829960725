//! The rooms that the writer has cached. Other tasks can read their rosters, so that an ephemeral needs neither the writer nor the
//! database.

use std::collections::HashSet;
use std::sync::Arc;

use parking_lot::RwLock;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::Roster;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{AccountId, Domain, Epoch, RoomId};

use super::aged_map::AgedMap;
use crate::maps::HashMap;

/// Maximum past epochs of a room whose rosters are cached.
const MAX_PAST_ROSTERS: usize = 8;

/// A room at its current epoch.
#[derive(Debug, Clone)]
pub(crate) struct RoomEntry {
    pub(crate) hub: Domain,
    pub(crate) epoch: Epoch,
    pub(crate) context: RoomContext,
    pub(crate) active: bool,
    /// Whether the operator has closed the room at this relay.
    pub(crate) closed: bool,
    pub(crate) roster: Arc<Roster>,
    /// Local accounts that have blocked the other member of a direct chat.
    pub(crate) muted: HashSet<AccountId>,
    /// Local devices that receive nothing from the room, because their invitation was withheld.
    pub(crate) excluded: HashSet<MailboxKey>,
    past: HashMap<Epoch, Arc<Roster>>,
}

impl RoomEntry {
    pub(crate) fn new(
        hub: Domain,
        epoch: Epoch,
        context: RoomContext,
        active: bool,
        roster: Roster,
        excluded: HashSet<MailboxKey>,
    ) -> Self {
        let roster = Arc::new(roster);
        Self {
            hub,
            epoch,
            context,
            active,
            closed: false,
            roster,
            muted: HashSet::new(),
            excluded,
            past: HashMap::default(),
        }
    }

    /// Returns the room in its next epoch. The caller must know that the same accounts are muted.
    pub(crate) fn advanced(mut self, hub: Domain, context: RoomContext, roster: Roster) -> Self {
        // Late messages are mostly of the epoch that has just ended. Older rosters of a huge group would take much memory.
        self.past = HashMap::from_iter([(self.epoch, Arc::clone(&self.roster))]);
        Self { hub, context, epoch: self.epoch.next(), roster: Arc::new(roster), ..self }
    }

    /// Checks whether a local device receives the messages of the room.
    pub(crate) fn delivers_to(&self, who: &MailboxKey) -> bool {
        !self.closed && !self.muted.contains(&who.account) && !self.excluded.contains(who)
    }

    /// Returns the roster of an epoch, if it is cached.
    pub(crate) fn roster_of(&self, epoch: Epoch) -> Option<Arc<Roster>> {
        if epoch == self.epoch { Some(self.roster.clone()) } else { self.past.get(&epoch).cloned() }
    }

    pub(crate) fn cache_past_roster(&mut self, epoch: Epoch, roster: Arc<Roster>) {
        if self.past.len() >= MAX_PAST_ROSTERS {
            self.past.clear();
        }
        self.past.insert(epoch, roster);
    }
}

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
