//! Slots whose latest content is in the journal, but not yet in their table.

use std::collections::BTreeMap;
use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::socket::SlotPush;

use super::record::SlotRow;
use crate::maps::HashMap;

/// The content of a slot, and the local devices that get it.
#[derive(Debug, Clone)]
pub(crate) struct SlotNotice {
    pub(crate) slot: Arc<SlotPush>,
    pub(crate) writer: Option<MailboxKey>,
    /// Includes the writer.
    pub(crate) readers: Arc<[MailboxKey]>,
}

impl SlotNotice {
    /// Returns the slot as a reader gets it. The writer gets it without its body, as a confirmation.
    pub(crate) fn seen_by(&self, reader: &MailboxKey) -> Arc<SlotPush> {
        match self.writer == Some(*reader) {
            true => Arc::new(SlotPush { body: Octets::default(), ..SlotPush::clone(&self.slot) }),
            false => Arc::clone(&self.slot),
        }
    }
}

/// The latest content of each slot, by its row.
#[derive(Debug, Default)]
pub(crate) struct UnsettledSlots {
    slots: BTreeMap<i64, (SlotRow, SlotNotice)>,
    /// The rows that each device may have to read when it connects.
    by_reader: HashMap<MailboxKey, Vec<i64>>,
}

impl UnsettledSlots {
    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    /// Adds a slot, or replaces its earlier content.
    pub(crate) fn add(&mut self, row: SlotRow, notice: SlotNotice) {
        let (id, readers) = (row.id, Arc::clone(&notice.readers));
        let earlier = self.slots.insert(id, (row, notice));
        if earlier.is_none_or(|(_, earlier)| earlier.readers != readers) {
            for reader in readers.iter() {
                self.by_reader.entry(*reader).or_default().push(id);
            }
        }
    }

    /// Returns the slots that a device may read, in notices for that device alone. A slot may be listed twice.
    pub(crate) fn of_reader(&self, who: MailboxKey) -> impl Iterator<Item = SlotNotice> {
        let notices = self.by_reader.get(&who).into_iter().flatten().filter_map(|id| self.slots.get(id));
        notices
            .filter(move |(_, notice)| notice.readers.contains(&who))
            .map(move |(_, notice)| SlotNotice { readers: Arc::new([who]), ..notice.clone() })
    }

    /// Removes and returns all rows, in the order of the table.
    pub(crate) fn take_rows(&mut self) -> Vec<SlotRow> {
        std::mem::take(self).slots.into_values().map(|(row, _)| row).collect()
    }
}
