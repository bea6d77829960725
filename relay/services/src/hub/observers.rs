//! Cache of public room trees, with a lock for each room. Missing trees are restored from snapshot
//! and log.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_crypto::room::{Observer, RoomError};
use posthouse_relay_store::{Store, StoreError, blocking};
use posthouse_spec::limits::MAX_DECISIONS;
use posthouse_spec::{Epoch, RoomId};
use tokio::sync::OwnedMutexGuard;

/// Maximum number of cached rooms. A tree has up to 5 MB.
const MAX_CACHED_ROOMS: usize = 256;

/// The cached tree of a room. The holder of its lock may check and change the room.
#[derive(Default)]
pub(super) struct CachedObserver {
    observer: Option<Observer>,
}

/// The cached rooms.
#[derive(Default)]
pub(super) struct ObserverCache {
    rooms: Mutex<HashMap<RoomId, Arc<tokio::sync::Mutex<CachedObserver>>>>,
}

impl ObserverCache {
    /// Locks a room.
    pub(super) async fn lock(&self, room: RoomId) -> OwnedMutexGuard<CachedObserver> {
        self.entry(room).lock_owned().await
    }

    fn entry(&self, room: RoomId) -> Arc<tokio::sync::Mutex<CachedObserver>> {
        let mut rooms = self.rooms.lock();
        if rooms.len() >= MAX_CACHED_ROOMS && !rooms.contains_key(&room) {
            // An entry that no task uses or waits for can be restored from the store.
            let idle: Vec<RoomId> = rooms
                .iter()
                .filter(|(_, entry)| Arc::strong_count(entry) == 1)
                .map(|(room, _)| *room)
                .collect();
            for room in idle.iter().take(MAX_CACHED_ROOMS / 2) {
                rooms.remove(room);
            }
        }
        rooms.entry(room).or_default().clone()
    }
}

impl CachedObserver {
    /// Caches the tree of the epoch that is in the store now.
    pub(super) fn keep(&mut self, observer: Observer) {
        self.observer = Some(observer);
    }

    /// Takes the tree of a room at `epoch` from the cache or the store. The cache is empty until
    /// `keep` is called, so a tree that was changed without success is never used again.
    pub(super) async fn take(
        &mut self,
        store: &Store,
        room: RoomId,
        epoch: Epoch,
    ) -> Result<Observer, LoadError> {
        if let Some(observer) = self.observer.take().filter(|observer| observer.epoch() == epoch) {
            return Ok(observer);
        }
        let snapshot = store.snapshot(room).await?.ok_or_else(|| corrupt(room, "it has no snapshot"))?;
        let mut observer = blocking(move || Observer::restore(&snapshot.bytes)).await??;
        while observer.epoch() < epoch {
            let log = store.decisions(room, observer.epoch(), MAX_DECISIONS).await?;
            if log.is_empty() {
                return Err(corrupt(room, "its log is incomplete"));
            }
            observer = blocking(move || {
                for decided in &log {
                    if observer.epoch() >= epoch {
                        break;
                    }
                    let validated = observer.judge(&decided.commit)?;
                    observer.apply(validated)?;
                }
                Ok::<_, RoomError>(observer)
            })
            .await??;
        }
        Ok(observer)
    }
}

fn corrupt(room: RoomId, why: &str) -> LoadError {
    LoadError::Room(RoomError::BadState(format!("room {room}: {why}")))
}

/// Why a room's tree cannot be restored.
#[derive(Debug, thiserror::Error)]
pub(super) enum LoadError {
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The stored data is invalid.
    #[error(transparent)]
    Room(#[from] RoomError),
    /// The relay is shutting down.
    #[error("the relay is shutting down")]
    Ending,
}

/// Runs CPU-intensive work outside the async threads.
pub(super) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, LoadError> {
    blocking::run(work).await.map_err(|_| LoadError::Ending)
}
