//! Forwards HTTP requests to the owner, or to a shard.

use std::time::Duration;

use axum::extract::Request;
use axum::http::StatusCode;
use axum::response::{IntoResponse as _, Response};
use axum::routing::any;
use axum::{Json, Router};
use posthouse_spec::client::Refusal;
use tokio::time::{Instant, timeout};

use super::owner::{Owner, Port};
use super::routes::Routes;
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

/// Returns a router for the requests that a device's shard answers.
pub fn to_shards(routes: &Routes) -> Router {
    let routes = routes.clone();
    let forward = any(move |request| async move {
        let sent = routes.send_to_mailbox(Port::Clients, request, Instant::now() + PATIENCE).await;
        sent.map_or_else(|refusal| refusal, |(response, _)| response)
    });
    crate::http::SHARD_PATHS
        .into_iter()
        .fold(Router::new(), |router, path| router.route(path, forward.clone()))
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
