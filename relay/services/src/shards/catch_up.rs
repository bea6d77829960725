//! Lets a shard make sure that it has applied everything that the owner had decided at some moment.
//!
//! The shard asks the owner for the end of its lane, and waits until it has received that. All who wait at the same time share one
//! request. The shard also asks regularly, because it must stop if it may have missed a revocation.

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use posthouse_relay_store::{ParcelSeq, Part};
use tokio::time::{Instant, sleep, timeout};

use super::exchange::{Exchange, RETRY};
use crate::accounts::store_failed;
use crate::error::ApiResult;

pub(super) const PATH: &str = "/lane-head";
/// Interval between two requests that nobody waits for.
const HEARTBEAT: Duration = Duration::from_secs(2);
/// Minimum interval between two requests, so that submits to unknown rooms cannot flood the owner.
const MIN_INTERVAL: Duration = Duration::from_millis(10);

/// Catches up when somebody waits for it, and regularly.
pub(super) async fn run(exchange: Arc<Exchange>) {
    let Exchange { store, routes, catch_up, .. } = &*exchange;
    loop {
        let began = Instant::now();
        let head = routes.ask(Part::OWNER, PATH, &store.layout().part.0).await;
        // After a restore of the owner's database, the end of its lane says nothing.
        let Some(head) = head.ok().filter(|_| catch_up.is_linked()) else {
            sleep(RETRY).await;
            continue;
        };
        store.until_received(Part::OWNER, ParcelSeq(head)).await;
        catch_up.set_current(began);
        sleep(MIN_INTERVAL).await;
        let _ = timeout(HEARTBEAT, catch_up.wanted()).await;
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
