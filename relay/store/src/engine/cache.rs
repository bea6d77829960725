//! State that the writer caches between transactions, so that a message needs no database reads. It
//! is dropped when a transaction fails, because it may then be ahead of the database.

use posthouse_relay_rules::lane::Ledger;
use posthouse_relay_rules::mailbox::{DeviceState, MailboxKey, NumberWindow};
use posthouse_relay_rules::quota::Backlog;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Domain, Incarnation, LaneSeq, MailboxSeq, RoomId, SlotChange, SlotTag, SlotVersion};

use super::aged_map::AgedMap;
use super::room_cache::{RoomCache, SharedRosters};
use crate::engine::parts::lanes::ParcelSeq;
use crate::engine::parts::layout::Part;
use crate::maps::HashMap;
use crate::types::{IncomingLaneId, LaneId};

/// Maximum entries of each cache. A larger cache loses those that were not used for the longest time.
const MAX_ENTRIES: usize = 65_536;

/// An active device of this relay.
#[derive(Debug, Clone)]
pub(crate) struct DeviceEntry {
    pub(crate) id: i64,
    pub(crate) incarnation: Option<Incarnation>,
    pub(crate) window: NumberWindow,
    pub(crate) acked: MailboxSeq,
    /// Last position that may have a row in the `mailbox` table.
    pub(crate) stored: MailboxSeq,
    /// Whether the table still has rows that were acknowledged.
    pub(crate) stale: bool,
    pub(crate) next: MailboxSeq,
    /// Last position that may have been delivered before the last start, or before the mailbox was
    /// shifted.
    pub(crate) given: MailboxSeq,
    /// Whether the device has connected since then.
    pub(crate) greeted: bool,
    /// Whether its account has left this relay.
    pub(crate) has_moved: bool,
    /// Upper bound of the waiting bytes in all rooms.
    pub(crate) bytes: u64,
    /// Backlogs of single rooms, as far as they had to be counted.
    pub(crate) rooms: HashMap<RoomId, Backlog>,
}

impl DeviceEntry {
    /// Returns the state for the rules in [`mailbox`](posthouse_relay_rules::mailbox).
    pub(crate) fn state(&self) -> DeviceState {
        DeviceState {
            incarnation: self.incarnation,
            accepted: self.window.accepted(),
            acked: self.acked,
            given: DeviceState::may_have_given(self.given, self.greeted, self.next).max(self.acked),
        }
    }

    /// Returns an upper bound of the backlog in any one room.
    pub(crate) fn backlog(&self) -> Backlog {
        Backlog { items: self.next.0 - 1 - self.acked.0, bytes: self.bytes }
    }
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct LaneEntry {
    pub(crate) id: i64,
    /// Difference between the row number and the position of an item.
    pub(crate) base: u64,
    pub(crate) ledger: Ledger,
    /// Bytes of the waiting items.
    pub(crate) bytes: u64,
    /// Row number after the last row that may be in the `outbox` table.
    pub(crate) stored: LaneSeq,
    /// Whether the table still has rows that were acknowledged.
    pub(crate) stale: bool,
}

impl LaneEntry {
    /// Returns the row number of a position.
    pub(crate) fn row(&self, seq: LaneSeq) -> LaneSeq {
        LaneSeq(self.base + seq.0)
    }

    /// Returns the waiting items and bytes.
    pub(crate) fn backlog(&self) -> Backlog {
        Backlog { items: self.ledger.waiting(), bytes: self.bytes }
    }

    /// Adjusts the row numbers after all positions were lowered by `shift`. The rows stay as they
    /// are.
    pub(crate) fn shift(&mut self, shift: u64) {
        self.base += shift;
    }
}

/// A slot without its body.
#[derive(Debug, Clone)]
pub(crate) struct SlotEntry {
    pub(crate) id: i64,
    /// Row of the device that wrote it, if that is a local one.
    pub(crate) device: Option<i64>,
    pub(crate) origin: Domain,
    pub(crate) kind: SlotKind,
    pub(crate) tag: SlotTag,
    pub(crate) version: SlotVersion,
    pub(crate) change: SlotChange,
}

/// The last row and the last change that any slot has got.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SlotCounters {
    pub(crate) id: i64,
    pub(crate) change: SlotChange,
}

/// What a job reads from the caches. The writer loads it for all jobs of a transaction together,
/// because a round trip for each would add up. A job may still read other entries.
#[derive(Debug, Default)]
pub(crate) struct Needs {
    pub(crate) device: Option<MailboxKey>,
    rooms: Vec<RoomId>,
    /// Whether the job also reads the slots of these rooms.
    slots: bool,
}

impl Needs {
    pub(crate) fn device(who: MailboxKey) -> Self {
        Self { device: Some(who), ..Self::default() }
    }

    /// Adds the slots of all its rooms.
    pub(crate) fn with_slots(self) -> Self {
        Self { slots: true, ..self }
    }

    /// Adds a room.
    pub(crate) fn room(mut self, room: RoomId) -> Self {
        if self.rooms.last() != Some(&room) {
            self.rooms.push(room);
        }
        self
    }
}

/// Entries that the caches lack.
#[derive(Debug, Default)]
pub(crate) struct Missing {
    pub(crate) devices: Vec<MailboxKey>,
    pub(crate) rooms: Vec<RoomId>,
    /// Rooms whose slots are missing.
    pub(crate) slots: Vec<RoomId>,
}

/// All caches of the writer.
#[derive(Debug, Default)]
pub(crate) struct Caches {
    pub(crate) next_item: Option<i64>,
    /// `None` means that there is no such active device.
    pub(crate) devices: AgedMap<MailboxKey, Option<DeviceEntry>>,
    pub(crate) lanes: AgedMap<LaneId, LaneEntry>,
    pub(crate) rooms: RoomCache,
    /// All slots of a room. An entry may be ahead of the table, so it must only be dropped when that is settled.
    pub(crate) slots: AgedMap<RoomId, Vec<SlotEntry>>,
    pub(crate) cursors: AgedMap<IncomingLaneId, LaneSeq>,
    /// Number of deferred items by origin and room.
    pub(crate) deferred: AgedMap<(Domain, RoomId), u64>,
    /// Deferred items and bytes of an origin in all rooms.
    pub(crate) deferred_by_origin: AgedMap<Domain, Backlog>,
    /// The acknowledgements of other parts, as far as the table is known to have them.
    pub(crate) settled_acks: HashMap<Part, ParcelSeq>,
    pub(crate) slot_counters: Option<SlotCounters>,
}

impl Caches {
    /// Creates empty caches.
    pub(crate) fn new(rosters: SharedRosters) -> Self {
        Self { rooms: RoomCache::new(rosters), ..Self::default() }
    }

    /// Returns what jobs need and the caches lack.
    pub(crate) fn missing<'a>(&self, all: impl IntoIterator<Item = &'a Needs>) -> Missing {
        let mut missing = Missing::default();
        for Needs { device, rooms, slots } in all {
            missing.slots.extend(rooms.iter().filter(|room| *slots && !self.slots.contains_key(room)));
            missing.devices.extend(device.filter(|who| !self.devices.contains_key(who)));
            missing.rooms.extend(rooms.iter().filter(|room| !self.rooms.contains_key(room)));
        }
        missing
    }

    /// Checks whether a cache has exceeded its limit.
    pub(crate) fn are_full(&self) -> bool {
        let Self { devices, lanes, rooms, slots, cursors, deferred, deferred_by_origin, .. } = self;
        let of_rooms = [rooms.len(), slots.len(), deferred.len()];
        let others = [devices.len(), lanes.len(), cursors.len(), deferred_by_origin.len()];
        of_rooms.into_iter().chain(others).any(|len| len > MAX_ENTRIES)
    }

    /// Shrinks the caches that have exceeded their limit. Must be called between transactions, with settled tables.
    pub(crate) fn evict(&mut self) {
        self.devices.evict(MAX_ENTRIES);
        self.lanes.evict(MAX_ENTRIES);
        self.rooms.evict(MAX_ENTRIES);
        self.slots.evict(MAX_ENTRIES);
        self.cursors.evict(MAX_ENTRIES);
        self.deferred.evict(MAX_ENTRIES);
        self.deferred_by_origin.evict(MAX_ENTRIES);
    }
}
