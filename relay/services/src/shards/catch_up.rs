//! Lets a shard make sure that it has applied everything that the owner had decided at some moment.
//!
//! The shard asks the owner for the end of its lane, and waits until it has received that. All who wait at the same time share one
//! request. The shard also asks regularly, because it must stop if it may have missed a revocation.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use posthouse_relay_store::{ParcelSeq, Part, SHARD_PATIENCE, Store};
use posthouse_spec::{Epoch, RoomId};
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::exchange::{Exchange, RETRY};
use crate::accounts::store_failed;
use crate::error::ApiResult;

pub(super) const PATH: &str = "/lane-head";
/// Interval between two requests that nobody waits for.
const HEARTBEAT: Duration = Duration::from_secs(2);
/// Minimum interval between two requests, so that submits to unknown rooms cannot flood the owner.
const MIN_INTERVAL: Duration = Duration::from_millis(10);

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

    pub(super) fn set_linked(&self, is_linked: bool) {
        self.0.is_linked.store(is_linked, Ordering::Release);
    }
}

/// Catches up when somebody waits for it, and regularly.
pub(super) async fn run(exchange: Arc<Exchange>) {
    let Exchange { store, routes, catch_up: CatchUp(state), .. } = &*exchange;
    loop {
        let began = Instant::now();
        let head = routes.ask(Part::OWNER, PATH, &store.layout().part.0).await;
        // After a restore of the owner's database, the end of its lane says nothing.
        let Some(head) = head.ok().filter(|_| state.is_linked.load(Ordering::Acquire)) else {
            sleep(RETRY).await;
            continue;
        };
        store.until_received(Part::OWNER, ParcelSeq(head)).await;
        state.current_as_of.send_replace(Some(began));
        sleep(MIN_INTERVAL).await;
        let _ = timeout(HEARTBEAT, state.wanted.notified()).await;
    }
}

/// The owner's answer.
pub(super) async fn lane_head(
    State(exchange): State<Arc<Exchange>>,
    Json(shard): Json<u8>,
) -> ApiResult<Json<u64>> {
    let head = exchange.store.confirmed_lane_head(exchange.peer(shard)?).await;
    Ok(Json(head.map_err(store_failed("reading the lane to a shard"))?.0))
}
