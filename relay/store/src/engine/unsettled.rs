//! Committed changes that have no table rows yet. They are in the journal, and here in memory.
//!
//! Most items are delivered and acknowledged within moments and never get a row. The others get one
//! when the writer settles the tables: after [`MAX_AGE`], when there are too many, and when a
//! caller wants to read the tables.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{LaneSeq, MailboxSeq};

use super::items::NewItem;
use super::record::{CursorRow, Record, Windows};
use super::unsettled_slots::{SlotNotice, UnsettledSlots};
use crate::engine::parts::lanes::{Parcel, ParcelSeq};
use crate::engine::parts::layout::Part;
use crate::maps::{HashMap, HashSet};
use crate::types::{IncomingLaneId, LaneId};

/// Maximum time until a change is settled. Tests settle explicitly.
const MAX_AGE: Duration = Duration::from_secs(if cfg!(test) { 3_600 } else { 1 });
/// Maximum bytes of the journal. One transaction may exceed it. A record with larger bodies is
/// written to the tables instead.
pub(crate) const MAX_BYTES: usize = 4 * 1024 * 1024;
/// Maximum rows that are not settled. One transaction may exceed it; then the next one settles.
const MAX_ROWS: usize = 32_768;

/// Unsettled changes.
#[derive(Debug, Default)]
pub(crate) struct Unsettled {
    items: HashMap<i64, HeldItem>,
    mailboxes: HashMap<i64, VecDeque<(MailboxSeq, i64)>>,
    outboxes: HashMap<i64, VecDeque<(LaneSeq, i64, u64)>>,
    rows: usize,
    /// Devices whose state differs from their row.
    pub(crate) devices: HashSet<MailboxKey>,
    windows: Windows,
    parcels: Vec<(Part, Parcel)>,
    received: BTreeMap<Part, ParcelSeq>,
    pub(crate) slots: UnsettledSlots,
    /// Lanes whose state differs from their row.
    pub(crate) lanes: HashSet<LaneId>,
    cursors: HashMap<IncomingLaneId, CursorRow>,
    /// Bytes in the journal.
    bytes: usize,
    since: Option<Instant>,
}

/// An item and the number of its queue entries.
#[derive(Debug)]
struct HeldItem {
    item: NewItem,
    rows: usize,
}

impl Unsettled {
    /// Returns the latest time to settle, or `None` if there is nothing to do.
    pub(crate) fn due(&self) -> Option<Instant> {
        let is_much = self.bytes > MAX_BYTES || self.rows + self.slots.len() > MAX_ROWS;
        self.since.map(|since| if is_much { since } else { since + MAX_AGE })
    }

    /// Notes that something differs from the tables.
    pub(crate) fn mark_changed(&mut self) {
        self.since.get_or_insert_with(Instant::now);
    }

    /// Checks whether the journal has records.
    pub(crate) fn is_in_journal(&self) -> bool {
        self.bytes > 0
    }

    /// Adds the size of a record that was written to the journal.
    pub(crate) fn add_journal_bytes(&mut self, bytes: usize) {
        self.bytes += bytes;
    }

    /// Adds the changes of a record. `notices` has the readers of each of its slots.
    pub(crate) fn add(&mut self, record: Record, notices: Vec<SlotNotice>) {
        self.mark_changed();
        for (id, item) in record.items {
            self.items.insert(id, HeldItem { item, rows: 0 });
        }
        self.rows += record.mailbox.len() + record.outbox.len();
        for (device, seq, item) in record.mailbox {
            self.mailboxes.entry(device).or_default().push_back((seq, item));
            self.add_reference(item);
        }
        for (lane, row, item, bytes) in record.outbox {
            self.outboxes.entry(lane).or_default().push_back((row, item, bytes));
            self.add_reference(item);
        }
        self.windows.extend(record.windows);
        self.parcels.extend(record.parcels);
        self.received.extend(record.received);
        for (row, notice) in record.slots.into_iter().zip(notices) {
            self.slots.add(row, notice);
        }
        self.cursors.extend(record.cursors.into_iter().map(|row| (row.lane.clone(), row)));
    }

    fn add_reference(&mut self, item: i64) {
        if let Some(held) = self.items.get_mut(&item) {
            held.rows += 1;
        }
    }

    fn drop_reference(&mut self, item: i64) {
        self.rows -= 1;
        if let Some(held) = self.items.get_mut(&item) {
            held.rows -= 1;
            if held.rows == 0 {
                self.items.remove(&item);
            }
        }
    }

    /// Returns the items of a mailbox after a position, as its device gets them. Returns `None` if they have more than `max_bytes`,
    /// or must be read from the database.
    pub(crate) fn mail(&self, device: i64, after: MailboxSeq, max_bytes: usize) -> Option<Vec<(u64, Bytes)>> {
        let mut space = max_bytes;
        let waiting = self.mailboxes.get(&device).into_iter().flatten().filter(|(seq, _)| *seq > after);
        let encode = |(seq, item): &(MailboxSeq, i64)| {
            let item = &self.items.get(item)?.item;
            space = space.checked_sub(item.body.len())?;
            Some((seq.0, item.delivery()?))
        };
        waiting.map(encode).collect()
    }

    /// Removes the items of a mailbox up to a position.
    pub(crate) fn empty_mailbox(&mut self, device: i64, through: MailboxSeq) {
        while let Some(item) = pop(self.mailboxes.get_mut(&device), |(seq, _)| *seq <= through) {
            self.drop_reference(item.1);
        }
    }

    /// Removes the items of a lane before a row number. Returns their bytes.
    pub(crate) fn empty_outbox(&mut self, lane: i64, before: LaneSeq) -> u64 {
        let mut bytes = 0;
        while let Some(item) = pop(self.outboxes.get_mut(&lane), |(row, ..)| *row < before) {
            self.drop_reference(item.1);
            bytes += item.2;
        }
        bytes
    }

    /// Removes and returns the rows to write, without the states of devices and lanes.
    pub(crate) fn take_rows(&mut self) -> Record {
        let mut items: Vec<_> =
            std::mem::take(&mut self.items).into_iter().map(|(id, held)| (id, held.item)).collect();
        // Inserts in the order of the ids append to the end of the table.
        items.sort_unstable_by_key(|(id, _)| *id);
        let mailboxes = std::mem::take(&mut self.mailboxes).into_iter();
        let outboxes = std::mem::take(&mut self.outboxes).into_iter();
        self.rows = 0;
        Record {
            items,
            mailbox: mailboxes
                .flat_map(|(device, queue)| queue.into_iter().map(move |(seq, item)| (device, seq, item)))
                .collect(),
            outbox: outboxes
                .flat_map(|(lane, queue)| {
                    queue.into_iter().map(move |(row, item, bytes)| (lane, row, item, bytes))
                })
                .collect(),
            cursors: std::mem::take(&mut self.cursors).into_values().collect(),
            windows: self.windows.take(),
            slots: self.slots.take_rows(),
            parcels: std::mem::take(&mut self.parcels),
            received: std::mem::take(&mut self.received).into_iter().collect(),
            ..Record::default()
        }
    }
}

fn pop<T>(queue: Option<&mut VecDeque<T>>, goes: impl FnOnce(&T) -> bool) -> Option<T> {
    queue?.pop_front_if(|first| goes(first))
}
