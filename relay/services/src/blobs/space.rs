//! Space that the store does not count yet. It is in memory only.
//!
//! New bytes are an [`Admission`] before the total of all files is checked, and until `small_uploads` or the store counts them. So
//! two requests cannot both get the last space.
//!
//! Chunks that clients have announced and not uploaded yet have a [`Reservation`]. After a restart, a client that goes on with an
//! upload announces the blob again.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};

use parking_lot::Mutex;
use posthouse_spec::BlobName;

/// Maximum number of blobs for which space is reserved. Further ones only get what is free when their
/// chunks arrive.
const MAX_RESERVATIONS: usize = 64 * 1024;

/// Sum of all current admissions, bytes.
#[derive(Debug, Default)]
pub(super) struct Admissions(AtomicU64);

/// Bytes that count towards the total until this is dropped.
pub(super) struct Admission<'a> {
    of: &'a Admissions,
    bytes: u64,
}

impl Admissions {
    /// Begins to count new bytes.
    pub(super) fn begin(&self, bytes: u64) -> Admission<'_> {
        self.0.fetch_add(bytes, Ordering::SeqCst);
        Admission { of: self, bytes }
    }

    /// Returns the bytes of all admissions.
    pub(super) fn bytes(&self) -> u64 {
        self.0.load(Ordering::SeqCst)
    }
}

impl Drop for Admission<'_> {
    fn drop(&mut self) {
        self.of.0.fetch_sub(self.bytes, Ordering::SeqCst);
    }
}

/// Bytes that are reserved for each blob.
#[derive(Debug, Default)]
pub(super) struct Reservations(Mutex<HashMap<BlobName, u64>>);

/// Space for a new blob. It is given back when this is dropped, unless the blob was stored.
pub(super) struct Reservation<'a> {
    of: &'a Reservations,
    blob: Option<BlobName>,
}

impl Reservations {
    /// Reserves space for a blob that the store does not know yet.
    pub(super) fn begin(&self, blob: BlobName, bytes: u64) -> Reservation<'_> {
        self.set(blob, bytes);
        Reservation { of: self, blob: Some(blob) }
    }

    /// Sets how many bytes of a blob are still to come.
    pub(super) fn set(&self, blob: BlobName, bytes: u64) {
        let mut reserved = self.0.lock();
        if bytes == 0 {
            reserved.remove(&blob);
        } else if reserved.len() < MAX_RESERVATIONS || reserved.contains_key(&blob) {
            reserved.insert(blob, bytes);
        }
    }

    /// Subtracts bytes that have arrived.
    pub(super) fn arrived(&self, blob: &BlobName, bytes: u64) {
        if let Some(reserved) = self.0.lock().get_mut(blob) {
            *reserved = reserved.saturating_sub(bytes);
        }
    }

    /// Returns the bytes that are reserved for all blobs.
    pub(super) fn total(&self) -> u64 {
        self.0.lock().values().fold(0, |total, bytes| total.saturating_add(*bytes))
    }
}

impl Reservation<'_> {
    /// Keeps the space, because the store knows the blob now.
    pub(super) fn keep(mut self) {
        self.blob = None;
    }
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        if let Some(blob) = self.blob {
            self.of.set(blob, 0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn space_is_reserved_until_the_bytes_arrive_or_the_blob_is_refused() {
        let (reservations, [a, b]) = (Reservations::default(), [1, 2].map(|n| BlobName::new([n; 32])));
        reservations.begin(a, 10).keep();
        let refused = reservations.begin(b, 5);
        assert_eq!(reservations.total(), 15);
        drop(refused);
        reservations.arrived(&a, 4);
        assert_eq!(reservations.total(), 6);
        reservations.set(a, 0);
        assert!(reservations.0.lock().is_empty());
    }
}
