//! State of the health checks, and the probe of the disk.

use std::fs::{File, remove_file};
use std::io;
use std::io::Write as _;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use tokio::sync::{Mutex, Semaphore};

use super::error::StoreError;

/// Size of the probe, in bytes: about the size of a registration and some messages.
const PROBE: usize = 256 * 1024;

/// The last result of a health check.
#[derive(Debug)]
pub(crate) struct Readiness {
    pub(crate) last: Mutex<Option<(Instant, Result<(), StoreError>)>>,
    /// Limits the probes, so that a hanging disk blocks one thread and not one for each check.
    pub(crate) probing: Arc<Semaphore>,
}

impl Default for Readiness {
    fn default() -> Self {
        Self { last: Mutex::default(), probing: Arc::new(Semaphore::new(1)) }
    }
}

/// Writes a new file and deletes it.
///
/// # Errors
/// The file cannot be written or deleted, for example because the disk is full.
pub(crate) fn probe(path: &Path) -> io::Result<()> {
    // Not zeros: some file systems do not store them.
    let put = File::create(path).and_then(|mut file| {
        file.write_all(&[0x5e; PROBE])?;
        file.sync_data()
    });
    match remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => put.and(Err(error)),
        _ => put,
    }
}
