//! Reports of the progress of uploads and downloads.

use std::sync::atomic::{AtomicU64, Ordering};

use tokio::sync::broadcast;

use crate::model::transfer::Transfer;

/// Maximum number of reports that wait for a slow reader. It misses older ones.
const BACKLOG: usize = 256;

/// The transfers of a client.
pub(crate) struct Transfers {
    reports: broadcast::Sender<Transfer>,
    moved: AtomicU64,
}

impl Default for Transfers {
    fn default() -> Self {
        Self { reports: broadcast::Sender::new(BACKLOG), moved: AtomicU64::default() }
    }
}

impl Transfers {
    /// Returns the reports from now on.
    pub(crate) fn subscribe(&self) -> broadcast::Receiver<Transfer> {
        self.reports.subscribe()
    }

    /// Reports progress.
    pub(crate) fn report(&self, transfer: Transfer) {
        self.note_progress();
        // Fails if nobody listens.
        let _ = self.reports.send(transfer);
    }

    /// Notes progress of a transfer about which programs get no reports.
    pub(crate) fn note_progress(&self) {
        self.moved.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns a number that changes whenever something was transferred.
    pub(crate) fn moved(&self) -> u64 {
        self.moved.load(Ordering::Relaxed)
    }
}
