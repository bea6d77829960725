//! Endpoints for monitoring: `/healthz`, `/readyz` and `/metrics`.

use axum::extract::{ConnectInfo, FromRef, FromRequestParts, State};
use axum::http::header::CONTENT_TYPE;
use axum::http::request::Parts;
use axum::response::{IntoResponse as _, Response};
use posthouse_crypto::sha256;
use posthouse_relay_store::Store;
use posthouse_spec::client::Refusal;

use super::auth::bearer;
use crate::app::MetricsAccess;
use crate::client_address::ClientAddress;
use crate::error::{ApiError, ApiResult};
use crate::inquiries::Inquiries;
use crate::network::Network;

/// Returns 200 if the process is running.
#[utoipa::path(
    get, path = "/healthz", operation_id = "alive",
    responses((status = 200, description = "The process is running.", body = String))
)]
pub(super) async fn alive() -> &'static str {
    "ok\n"
}

/// Returns 200 if the store and the federation node work. If the store has shards, one that works is enough, and the text names
/// those that do not.
#[utoipa::path(
    get, path = "/readyz", operation_id = "ready",
    responses((status = 200, description = "The relay works.", body = String))
)]
pub(super) async fn ready(
    State(store): State<Store>,
    State(network): State<Network>,
    State(inquiries): State<Inquiries>,
) -> ApiResult<String> {
    if network.federation().is_none() {
        return Err(ApiError::new(
            Refusal::Busy,
            "the relay does not listen for other relays yet; wait a moment",
        ));
    }
    let (stores, failing) = tokio::join!(store.ready(), inquiries.failing_shards());
    stores.map_err(|error| {
        tracing::warn!(%error, "the relay is not ready");
        ApiError::new(Refusal::Busy, "the relay cannot store anything now; see its log")
    })?;
    if failing.is_empty() {
        return Ok("ready\n".to_owned());
    }
    // All nodes give this answer. If one shard were enough for a refusal, a load balancer would cut off the others as well.
    if failing.len() == usize::from(store.layout().shards) {
        return Err(ApiError::new(Refusal::Busy, "no shard of the relay works now; see its log"));
    }
    let failing: Vec<_> = failing.iter().map(ToString::to_string).collect();
    Ok(format!("ready, except for {}\n", failing.join(", ")))
}

/// Returns the metrics in the Prometheus text format.
#[utoipa::path(
    get, path = "/metrics", operation_id = "metrics",
    responses((status = 200, description = "The metrics.", content_type = "text/plain", body = String))
)]
pub(super) async fn metrics(
    _: MetricsPermission,
    State(operation): State<MetricsAccess>,
) -> ApiResult<Response> {
    let recorder = operation
        .recorder
        .ok_or_else(|| ApiError::new(Refusal::NotFound, "this process records no metrics"))?;
    Ok(([(CONTENT_TYPE, "text/plain; version=0.0.4")], crate::metrics::render(&recorder)).into_response())
}

/// Extracts the permission to read metrics: the configured token, or a connection from the same
/// machine if the relay serves only that.
pub(super) struct MetricsPermission;

impl<S: Send + Sync> FromRequestParts<S> for MetricsPermission
where
    MetricsAccess: FromRef<S>,
{
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let access = MetricsAccess::from_ref(state);
        let token = access.token.as_deref();
        // Compares hashes, so that the duration reveals nothing about the token.
        let given = bearer(parts).map(|given| sha256(given.as_bytes()));
        if given.is_some() && given == token.map(|token| sha256(token.as_bytes())) {
            return Ok(Self);
        }
        // If the relay also serves other machines, a local connection may come from a proxy, and
        // not every proxy identifies itself.
        let connection = parts.extensions.get::<ConnectInfo<std::net::SocketAddr>>();
        let from =
            connection.map(|connection| ClientAddress::of(connection.ip(), &parts.headers, &access.proxies));
        if access.is_open_here && from.is_some_and(|from| from.is_this_machine()) {
            return Ok(Self);
        }
        Err(ApiError::new(
            Refusal::Unauthenticated,
            "metrics require the token that `http.metrics_token` sets; send it as `Authorization: Bearer \
             TOKEN`",
        ))
    }
}
