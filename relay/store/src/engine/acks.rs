//! Acknowledgements of devices that the writer has not applied yet. Nobody waits for them, because
//! a device repeats its position when it connects. Only the last one of each device matters.

use parking_lot::Mutex;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::MailboxSeq;

use crate::maps::HashMap;

/// The last acknowledged position of each device.
#[derive(Debug, Default)]
pub(crate) struct PendingAcks(Mutex<HashMap<MailboxKey, MailboxSeq>>);

impl PendingAcks {
    /// Adds an acknowledgement. Returns whether it is the first since [`PendingAcks::take`].
    pub(crate) fn add(&self, who: MailboxKey, through: MailboxSeq) -> bool {
        let mut all = self.0.lock();
        let is_first = all.is_empty();
        let last = all.entry(who).or_insert(through);
        *last = through.max(*last);
        is_first
    }

    /// Removes and returns all acknowledgements.
    pub(crate) fn take(&self) -> HashMap<MailboxKey, MailboxSeq> {
        std::mem::take(&mut *self.0.lock())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.lock().is_empty()
    }
}
