//! Blobs whose chunks are being deleted.
//!
//! A deletion begins before it looks whether the store knows the blob. A request first stores the blob
//! and then waits for deletions. So either the deletion finds the blob and keeps its chunks, or the
//! request sees that they are gone.

use std::collections::HashSet;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_spec::BlobName;
use tokio::sync::watch;

/// Set of blobs whose chunks are being deleted.
#[derive(Debug, Clone)]
pub(super) struct Deletions {
    blobs: Arc<Mutex<HashSet<BlobName>>>,
    changes: watch::Sender<()>,
}

/// Permission to delete the chunks of a blob. Ends when it is dropped.
pub(super) struct Deletion {
    of: Deletions,
    blob: BlobName,
}

impl Default for Deletions {
    fn default() -> Self {
        Self { blobs: Arc::default(), changes: watch::Sender::new(()) }
    }
}

impl Deletions {
    /// Waits until the chunks of a blob are not being deleted.
    pub(super) async fn wait(&self, blob: &BlobName) {
        let mut changes = self.changes.subscribe();
        while self.contains(blob) {
            // The sender cannot be dropped, because `self` owns it.
            let _ = changes.changed().await;
        }
    }

    /// Begins to delete the chunks of a blob. Returns `None` if that has begun before.
    pub(super) fn begin(&self, blob: BlobName) -> Option<Deletion> {
        let is_new = self.blobs.lock().insert(blob);
        is_new.then(|| Deletion { of: self.clone(), blob })
    }

    fn contains(&self, blob: &BlobName) -> bool {
        self.blobs.lock().contains(blob)
    }
}

impl Drop for Deletion {
    fn drop(&mut self) {
        self.of.blobs.lock().remove(&self.blob);
        self.of.changes.send_replace(());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_request_waits_until_a_deletion_is_over() {
        let (deletions, blob) = (Deletions::default(), BlobName::new([1; 32]));
        deletions.wait(&blob).await;
        let deletion = deletions.begin(blob).unwrap();
        assert!(deletions.begin(blob).is_none());
        let waiting = deletions.wait(&blob);
        tokio::pin!(waiting);
        assert!(futures::poll!(waiting.as_mut()).is_pending());
        drop(deletion);
        waiting.await;
    }
}
