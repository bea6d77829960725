//! Bytes that are about to be added to the total of all files.
//!
//! New bytes are counted here before the total is checked, and until `small_uploads` or the store counts them. So two requests
//! cannot both get the last space.

use std::sync::atomic::{AtomicU64, Ordering};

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
