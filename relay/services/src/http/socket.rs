//! The WebSocket connection that carries messages: `/v1/socket`.

use std::sync::Arc;

use axum::extract::ws::WebSocketUpgrade;
use axum::extract::{Request, State};
use axum::http::HeaderMap;
use axum::response::Response;
use futures::StreamExt as _;
use posthouse_relay_store::Store;
use posthouse_spec::client::Refusal;

use super::auth::Caller;
use crate::accounts::store_failed;
use crate::cluster::admission::Admission;
use crate::error::{ApiError, ApiResult};
use crate::sessions::tunnel::{self, TunnelReader};
use crate::sessions::{ConnectionPermit, SessionContext, serve, with_limits};

/// Upgrades the connection to a WebSocket.
///
/// Its frames are CBOR. The client sends the first frame, `Hello`.
#[utoipa::path(
    get, path = "/v1/socket", operation_id = "socket", security(("session" = [])),
    responses((status = 101, description = "the connection is a WebSocket now"))
)]
pub(super) async fn connect(
    State(context): State<Arc<SessionContext>>,
    caller: Caller,
    upgrade: WebSocketUpgrade,
) -> ApiResult<Response> {
    let permit = admit(&context, &caller)?;
    Ok(with_limits(upgrade).on_upgrade(move |socket| {
        // Done outside the future to keep it small, because the relay has one for each connection.
        let (sink, stream) = socket.split();
        serve(sink, stream, caller.0, context, permit)
    }))
}

/// Serves a connection that a node has accepted.
pub(super) async fn tunnel(
    State(context): State<Arc<SessionContext>>,
    caller: Caller,
    request: Request,
) -> ApiResult<Response> {
    // The device may have given this connection up during a takeover. It must not replace the newer one.
    let is_resumed = request.headers().contains_key(tunnel::RESUMED);
    if is_resumed && context.sessions.is_online(&caller) {
        return Err(ApiError::new(Refusal::Busy, "this device has another connection; try again later"));
    }
    let mut permit = admit(&context, &caller)?;
    permit.is_resumed = is_resumed;
    if context.store.layout().is_shard() {
        permit.name = Admission::read(request.headers()).and_then(|admission| admission.name()).map(Box::new);
    }
    let (sink, body) = tunnel::writer();
    // The permit makes a shutdown wait for this task.
    tokio::spawn(serve(sink, TunnelReader::new(request.into_body()).map(Ok), caller.0, context, permit));
    Ok(Response::new(body))
}

/// Confirms a session to a node, which then turns to the device's shard.
pub(super) async fn admit_to_shard(State(store): State<Store>, caller: Caller) -> ApiResult<HeaderMap> {
    let mut headers = HeaderMap::new();
    Admission::of(&store, caller.0).await.map_err(store_failed("admitting a device"))?.write(&mut headers);
    Ok(headers)
}

fn admit(context: &SessionContext, caller: &Caller) -> ApiResult<ConnectionPermit> {
    if !context.store.layout().has(&caller.account) {
        tracing::warn!("a node does not know of the store's shards; upgrade it, or restart it");
        return Err(ApiError::new(Refusal::Busy, "this node cannot serve the device; try again later"));
    }
    if context.sessions.stopping() {
        return Err(ApiError::new(Refusal::ShuttingDown, "the relay is shutting down; try again later"));
    }
    context.sessions.admit(**caller).ok_or_else(ApiError::too_many_connections)
}
