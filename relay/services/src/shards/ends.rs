//! Announces the end of an epoch when no message of it is on its way between shards any more.
//!
//! The owner asks each shard of the epoch to drain: to apply the commit, and then to wait until its earlier parcels are acknowledged.
//! The shards keep no state for this, so a request can be repeated after any failure.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use futures::StreamExt as _;
use futures::future::join_all;
use futures::stream::FuturesUnordered;
use posthouse_relay_store::{OpenEnd, ParcelSeq, Part, Parts};
use posthouse_spec::RoomId;
use posthouse_spec::client::Refusal;
use serde::{Deserialize, Serialize};
use tokio::time::{sleep, timeout};

use super::exchange::Exchange;
use crate::error::{ApiError, ApiResult};

pub(super) const PATH: &str = "/drain";
/// Maximum time that a shard waits within one request.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);
/// Pause after a failure. It is long, because one shard that is down may hold up thousands of rooms.
const RETRY: Duration = Duration::from_secs(1);

#[derive(Serialize, Deserialize)]
pub(super) struct Drain {
    /// A position on the owner's lane that includes the commit.
    after: u64,
    /// The parts to which messages of the epoch may be on their way.
    parts: u64,
}

/// Announces the open ends of all rooms; those of one room in their order.
pub(super) async fn announce_all(exchange: Arc<Exchange>) {
    let (mut running, mut queued) = (FuturesUnordered::new(), HashMap::<RoomId, VecDeque<OpenEnd>>::new());
    loop {
        for end in exchange.store.take_open_ends() {
            if let Some(later) = queued.get_mut(&end.room) {
                later.push_back(end);
            } else {
                queued.insert(end.room, VecDeque::new());
                running.push(announce(&exchange, end));
            }
        }
        tokio::select! {
            () = exchange.store.until_open_ends() => {}
            Some(room) = running.next() => match queued.get_mut(&room).and_then(VecDeque::pop_front) {
                Some(next) => running.push(announce(&exchange, next)),
                None => drop(queued.remove(&room)),
            },
        }
    }
}

async fn announce(exchange: &Exchange, end: OpenEnd) -> RoomId {
    let Exchange { store, routes, clock, .. } = exchange;
    let parts = end.shards.with(Part::OWNER).0;
    let drain = |shard| async move {
        let request = Drain { after: store.lane_head(shard).0, parts };
        while routes.ask::<()>(shard, PATH, &request).await.is_err() {
            sleep(RETRY).await;
        }
    };
    join_all(end.shards.iter().map(drain)).await;
    while let Err(error) = store.announce_end(clock(), end.clone()).await {
        tracing::debug!(%error, "the end of an epoch cannot be announced now");
        sleep(RETRY).await;
    }
    end.room
}

/// A shard's answer.
pub(super) async fn drain(
    State(exchange): State<Arc<Exchange>>,
    Json(request): Json<Drain>,
) -> ApiResult<Json<()>> {
    let drained = async {
        exchange.store.until_received(Part::OWNER, ParcelSeq(request.after)).await;
        exchange.store.until_acknowledged(Parts(request.parts)).await;
    };
    let done = exchange.stop.run_until_cancelled(timeout(DRAIN_TIMEOUT, drained)).await.and_then(Result::ok);
    done.map(Json).ok_or_else(|| ApiError::new(Refusal::Busy, "messages are still on their way"))
}
