//! Progress of uploads and downloads.

use std::sync::atomic::{AtomicU64, Ordering};

use serde::{Deserialize, Serialize};
use tokio::sync::broadcast;

/// Maximum number of reports that wait for a slow reader. It misses older ones.
const BACKLOG: usize = 256;

/// What is being done to a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TransferStep {
    /// It is encrypted, before its message is stored.
    Encrypting,
    /// It is uploaded.
    Uploading,
    /// It is downloaded.
    Downloading,
    /// It is decrypted into the file that the user has named.
    Decrypting,
}

/// Progress of a file that is sent or saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfer {
    /// Local number of the message; 0 while a file is encrypted, before its message is stored.
    pub local: u64,
    /// Name of the file.
    pub name: String,
    /// The step. Each one counts from 0.
    pub step: TransferStep,
    /// Bytes that are done.
    pub done: u64,
    /// Bytes in total.
    pub total: u64,
}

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
