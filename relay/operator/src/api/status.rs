//! `GET /status`: returns information about the running relay.

use axum::Json;
use axum::extract::State;
use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::state::ControlState;
use crate::obstacles::{Obstacle, obstacles};

/// Information about a running relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Status {
    /// Its domain.
    pub domain: String,
    /// The version of the program.
    pub version: String,
    /// The base URL at which it listens for clients.
    pub http: String,
    /// The multiaddresses at which it listens for other relays.
    pub peers: Vec<String>,
    /// Time at which it started, in milliseconds since 1970.
    pub started: u64,
    /// Its current time, in milliseconds since 1970.
    pub now: u64,
    /// Whether its policy allows no other relay.
    #[serde(default)]
    pub isolated: bool,
    /// Problems that affect connections to all other relays.
    #[serde(default)]
    pub obstacles: Vec<Obstacle>,
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(status))
}

/// Returns the running relay's version, addresses and start time.
#[utoipa::path(get, path = "/status", operation_id = "status", responses((status = 200, description = "The relay is running.", body = Status)))]
async fn status(State(relay): State<ControlState>) -> Json<Status> {
    let Millis(now) = (relay.app.clock)();
    let federation = relay.app.network.federation();
    Json(Status {
        domain: relay.ready.domain.clone(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        http: relay.ready.http.clone(),
        peers: relay.ready.peers.clone(),
        started: relay.started.0,
        now,
        isolated: federation.as_ref().is_some_and(|federation| federation.policy().permits_nobody()),
        obstacles: federation.as_ref().map(obstacles).unwrap_or_default(),
    })
}
