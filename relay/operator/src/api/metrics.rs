//! `GET /metrics`: returns the metrics in the Prometheus text format.

use axum::Json;
use axum::extract::State;
use posthouse_relay_services::app::MetricsAccess;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};

pub(super) fn routes() -> OpenApiRouter<MetricsAccess> {
    OpenApiRouter::default().routes(routes!(metrics))
}

/// Returns the metrics in the Prometheus text format, as a JSON string. In a cluster, they are those of one node.
#[utoipa::path(get, path = "/metrics", operation_id = "metrics", responses((status = 200, description = "The metrics.", body = String)))]
async fn metrics(State(access): State<MetricsAccess>) -> Reply<String> {
    access
        .recorder
        .map(|recorder| Json(posthouse_relay_services::metrics::render(&recorder)))
        .ok_or_else(|| ControlFailure::unknown("this process records no metrics"))
}
