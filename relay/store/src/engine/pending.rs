//! Changes of the current transaction to the queues. They go to the journal or to the tables before
//! the commit.

use std::collections::BTreeMap;

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{Domain, Incarnation, LaneSeq, MailboxSeq, Millis};

use super::items::{DeferredItem, NewItem};
use super::recent_queue::QueueEntry;
use super::record::{SlotRow, Windows};
use super::unsettled_slots::SlotNotice;
use crate::engine::parts::changes::Change;
use crate::engine::parts::lanes::{Parcel, ParcelSeq};
use crate::engine::parts::layout::Part;
use crate::engine::parts::open_ends::OpenEnd;
use crate::maps::{HashMap, HashSet};
use crate::types::{IncomingLaneId, LaneId, LaneIncarnation, WakeEvent};

/// Changes that are not written yet.
#[derive(Debug, Default)]
pub(crate) struct Pending {
    pub(crate) items: Vec<(i64, NewItem)>,
    /// Device row, position, item.
    pub(crate) mailbox: Vec<(i64, MailboxSeq, i64)>,
    /// Lane row, row number, item, bytes.
    pub(crate) outbox: Vec<(i64, LaneSeq, i64, u64)>,
    pub(crate) deferred: Vec<DeferredItem>,
    pub(crate) windows: Windows,
    pub(crate) slots: Vec<SlotRow>,
    /// Who may read these slots, in the same order.
    pub(crate) slot_notices: Vec<SlotNotice>,
    /// Changes for other parts of the store that are in no parcel yet.
    pub(crate) changes: BTreeMap<Part, Vec<Change>>,
    /// Where these have the invitations of the Welcome that is being delivered.
    pub(crate) open_invites: BTreeMap<Part, usize>,
    pub(crate) parcels: Vec<(Part, Parcel)>,
    /// New positions on the lanes from other parts.
    pub(crate) received: Vec<(Part, ParcelSeq)>,
    /// Devices whose mailbox has changed.
    pub(crate) devices: HashSet<MailboxKey>,
    /// Devices that have acknowledged items. This need not be durable, because a device repeats its
    /// position when it connects.
    pub(crate) acked_mailboxes: HashSet<MailboxKey>,
    /// Lanes whose state has changed.
    pub(crate) lanes: HashSet<LaneId>,
    /// Lanes with acknowledged items. This need not be durable either.
    pub(crate) acked_lanes: HashSet<LaneId>,
    /// Changed cursors, and the time of the change.
    pub(crate) cursors: HashMap<IncomingLaneId, Millis>,
    /// Inbound lanes with a new incarnation. The number of incarnations is limited.
    pub(crate) new_incarnations: HashSet<(Domain, LaneClass)>,
    /// Items that have lost a table row. They are deleted if it was their last one.
    pub(crate) unreferenced: Vec<i64>,
    /// The last item that was encoded for devices. All recipients share one buffer.
    encoded: Option<(i64, Bytes)>,
    /// The last item that was encoded for other relays.
    encoded_for_lanes: Option<(i64, Bytes)>,
}

/// Notifications to send after the commit.
#[derive(Debug, Default)]
pub(crate) struct Notifications {
    pub(crate) mailboxes: HashSet<MailboxKey>,
    pub(crate) wakes: Vec<WakeEvent>,
    pub(crate) slots: Vec<SlotNotice>,
    pub(crate) lanes: HashSet<LaneId>,
    /// New mailbox items, for the [recent queues](super::recent_queue).
    pub(crate) delivered: Vec<QueueEntry<MailboxKey>>,
    /// New lane items.
    pub(crate) sent: Vec<QueueEntry<LaneIncarnation>>,
    /// Revoked devices.
    pub(crate) revoked: Vec<MailboxKey>,
    /// Devices of a shard that are suspended or shut out.
    pub(crate) barred: Vec<MailboxKey>,
    pub(crate) parcels: Vec<(Part, Parcel)>,
    pub(crate) received: Vec<(Part, ParcelSeq)>,
    pub(crate) open_ends: Vec<OpenEnd>,
}

/// State before a savepoint: lengths of the lists in [`Notifications`], and the generation of the
/// journal.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Savepoint {
    delivered: usize,
    sent: usize,
    revoked: usize,
    wakes: usize,
    open_ends: usize,
    pub(crate) next_generation: Option<i64>,
}

impl Notifications {
    pub(crate) fn savepoint(&self, next_generation: Option<i64>) -> Savepoint {
        Savepoint {
            delivered: self.delivered.len(),
            sent: self.sent.len(),
            revoked: self.revoked.len(),
            wakes: self.wakes.len(),
            open_ends: self.open_ends.len(),
            next_generation,
        }
    }

    /// Removes what a job has added since a savepoint. No job in a savepoint adds to the other lists.
    pub(crate) fn roll_back_to(&mut self, savepoint: Savepoint) {
        self.delivered.truncate(savepoint.delivered);
        self.sent.truncate(savepoint.sent);
        self.revoked.truncate(savepoint.revoked);
        self.wakes.truncate(savepoint.wakes);
        self.open_ends.truncate(savepoint.open_ends);
    }

    /// Ends an incarnation of a lane, so that its reader stops.
    pub(crate) fn end_incarnation(&mut self, lane: LaneId, incarnation: Incarnation) {
        self.sent.push(QueueEntry { queue: LaneIncarnation { lane, incarnation }, at: u64::MAX, item: None });
    }
}

impl Pending {
    /// Checks whether there are changes that must be durable before a job is answered.
    pub(crate) fn must_be_durable(&self) -> bool {
        !(self.devices.is_empty()
            && self.lanes.is_empty()
            && self.cursors.is_empty()
            && self.items.is_empty()
            && self.windows.is_empty()
            && self.slots.is_empty()
            && self.parcels.is_empty()
            && self.received.is_empty())
    }

    /// Checks whether there are changes that the journal cannot contain.
    pub(crate) fn needs_tables(&self) -> bool {
        !(self.deferred.is_empty() && self.new_incarnations.is_empty() && self.unreferenced.is_empty())
            || self.items.iter().any(|(_, item)| item.welcome.is_some())
    }

    /// Returns the approximate size of the changes, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let parcels = self.parcels.iter().map(|(_, parcel)| parcel.body.len());
        self.items.iter().map(|(_, item)| item.body.len()).chain(parcels).sum()
    }

    /// Drops the shared buffers, because item ids may be reused.
    pub(crate) fn forget_encoded(&mut self) {
        self.encoded = None;
        self.encoded_for_lanes = None;
    }

    /// Returns a pending item as devices get it, or `None` if it must be read from the database.
    pub(crate) fn delivery_of(&mut self, item: i64) -> Option<Bytes> {
        let Self { items, encoded, .. } = self;
        encode_once(encoded, item, || find(items, item)?.delivery())
    }

    /// Returns a pending item as other relays get it, or `None` if it must be read from the
    /// database.
    pub(crate) fn lane_item_of(&mut self, item: i64) -> Option<Bytes> {
        let Self { items, encoded_for_lanes, .. } = self;
        encode_once(encoded_for_lanes, item, || find(items, item)?.lane_item())
    }

    /// Returns the size of a pending item, in bytes.
    pub(crate) fn size_of(&self, item: i64) -> u64 {
        find(&self.items, item).map_or(0, |new| new.body.len() as u64)
    }
}

fn find(items: &[(i64, NewItem)], item: i64) -> Option<&NewItem> {
    items.iter().rev().find(|(id, _)| *id == item).map(|(_, new)| new)
}

/// Encodes an item, unless it is the last encoded one.
fn encode_once(
    last: &mut Option<(i64, Bytes)>,
    item: i64,
    encode: impl FnOnce() -> Option<Bytes>,
) -> Option<Bytes> {
    if let Some((_, bytes)) = last.as_ref().filter(|(id, _)| *id == item) {
        return Some(bytes.clone());
    }
    let bytes = encode()?;
    *last = Some((item, bytes.clone()));
    Some(bytes)
}
