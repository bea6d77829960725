//! Forwards HTTP requests to the owner.

use std::time::Duration;

use axum::extract::Request;
use axum::http::StatusCode;
use axum::response::{IntoResponse as _, Response};
use axum::{Json, Router};
use posthouse_spec::client::Refusal;
use tokio::time::{Instant, timeout};

use super::owner::{Owner, Port};
use crate::error::ApiError;

/// Maximum time that a request waits for an owner. It is longer than a takeover.
pub(super) const PATIENCE: Duration = Duration::from_secs(10);
/// Maximum time for the owner's answer to a health check.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(3);

/// Returns a router that forwards everything.
pub fn router(owner: &Owner, port: Port) -> Router {
    let owner = owner.clone();
    Router::new().fallback(move |request| async move { forward(&owner, port, request).await })
}

pub(super) async fn forward(owner: &Owner, port: Port, request: Request) -> Response {
    let answer = if request.uri().path() == "/readyz" {
        timeout(HEALTH_TIMEOUT, owner.send(port, request, Instant::now())).await.ok().flatten()
    } else {
        owner.send(port, request, Instant::now() + PATIENCE).await
    };
    answer.map_or_else(|| unavailable(port), |(response, _)| response)
}

/// Returns the answer for a request that no owner has answered.
pub(super) fn unavailable(port: Port) -> Response {
    if port == Port::Clients {
        return ApiError::new(
            Refusal::Busy,
            "the relay cannot store anything now; try again in a few seconds",
        )
        .into_response();
    }
    let error = "no owner has answered this node: run `posthouse-relay doctor`";
    (StatusCode::SERVICE_UNAVAILABLE, Json(serde_json::json!({ "error": error }))).into_response()
}
