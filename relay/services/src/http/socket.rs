//! The WebSocket connection that carries messages: `/v1/socket`.

use std::sync::Arc;

use axum::extract::ws::WebSocketUpgrade;
use axum::extract::{Request, State};
use axum::response::Response;
use futures::StreamExt as _;
use posthouse_spec::client::Refusal;

use super::auth::Caller;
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
    let (sink, body) = tunnel::writer();
    // The permit makes a shutdown wait for this task.
    tokio::spawn(serve(sink, TunnelReader::new(request.into_body()).map(Ok), caller.0, context, permit));
    Ok(Response::new(body))
}

fn admit(context: &SessionContext, caller: &Caller) -> ApiResult<ConnectionPermit> {
    if context.sessions.stopping() {
        return Err(ApiError::new(Refusal::ShuttingDown, "the relay is shutting down; try again later"));
    }
    context.sessions.admit(**caller).ok_or_else(ApiError::too_many_connections)
}
