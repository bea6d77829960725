//! Lets the connections of a shard wait until it has what the owner has decided. The module `shards` does the catching up.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use posthouse_relay_store::{SHARD_PATIENCE, Store};
use posthouse_spec::{Epoch, RoomId};
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, timeout_at};

/// How far a shard has caught up. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct CatchUp(Arc<Inner>);

#[derive(Debug, Default)]
struct Inner {
    /// The shard has everything that the owner had decided at this time.
    current_as_of: watch::Sender<Option<Instant>>,
    wanted: Notify,
    /// Whether the owner has accepted the shard's position on its lane.
    is_linked: AtomicBool,
}

impl CatchUp {
    /// Waits until the shard has everything that the owner has decided so far.
    pub(crate) async fn now(&self) {
        let asked = Some(Instant::now());
        self.0.wanted.notify_one();
        self.until(|as_of| *as_of >= asked).await;
    }

    /// Waits until the shard has caught up for the first time.
    pub async fn first(&self) {
        self.until(Option::is_some).await;
    }

    /// Checks whether the shard has caught up at least once.
    pub(crate) fn has_caught_up(&self) -> bool {
        self.0.current_as_of.borrow().is_some()
    }

    async fn until(&self, holds: impl FnMut(&Option<Instant>) -> bool) {
        // This cannot fail, because `self` has the sender.
        let _ = self.0.current_as_of.subscribe().wait_for(holds).await;
    }

    /// Catches up if the shard does not know a room in an epoch. A device that has made a commit gets the decision from the owner, and
    /// may be ahead of its shard.
    pub(crate) async fn with_room(&self, store: &Store, room: RoomId, epoch: Epoch) {
        // If the store fails, it fails again for the caller.
        if !store.has_cached_epoch(&room, epoch) && !store.has_epoch(room, epoch).await.unwrap_or(true) {
            self.now().await;
        }
    }

    /// Returns when the shard has not caught up for so long that it must accept nothing more.
    pub async fn expired(&self) {
        self.first().await;
        let mut current = self.0.current_as_of.subscribe();
        loop {
            let as_of = current.borrow_and_update().unwrap_or_else(Instant::now);
            if timeout_at(as_of + SHARD_PATIENCE, current.changed()).await.is_err() {
                return;
            }
        }
    }

    /// Records that the shard has everything that the owner had decided at some time.
    pub(crate) fn set_current(&self, as_of: Instant) {
        self.0.current_as_of.send_replace(Some(as_of));
    }

    /// Waits until somebody wants the shard to catch up.
    pub(crate) async fn wanted(&self) {
        self.0.wanted.notified().await;
    }

    pub(crate) fn is_linked(&self) -> bool {
        self.0.is_linked.load(Ordering::Acquire)
    }

    pub(crate) fn set_linked(&self, is_linked: bool) {
        self.0.is_linked.store(is_linked, Ordering::Release);
    }
}
