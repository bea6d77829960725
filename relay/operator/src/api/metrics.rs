//! `GET /metrics`: returns the metrics in the Prometheus text format.

use axum::Json;
use axum::extract::State;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};
use super::state::ControlState;

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(metrics))
}

/// Returns the metrics in the Prometheus text format, as a JSON string.
#[utoipa::path(get, path = "/metrics", operation_id = "metrics", responses((status = 200, description = "The metrics.", body = String)))]
async fn metrics(State(relay): State<ControlState>) -> Reply<String> {
    let recorder = relay.app.operation.recorder;
    recorder
        .map(|recorder| Json(posthouse_relay_services::metrics::render(&recorder)))
        .ok_or_else(|| ControlFailure::unknown("this process records no metrics"))
}
