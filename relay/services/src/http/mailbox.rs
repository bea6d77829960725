//! The items that wait for a device, without a connection: `/v1/mailbox`.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use posthouse_spec::MailboxSeq;
use posthouse_spec::client::http::{Base64, MailboxResponse, WaitingItem};
use serde::Deserialize;

use super::auth::Caller;
use super::body::QueryParams;
use crate::accounts::store_failed;
use crate::app::RequestIntake;
use crate::error::ApiResult;
use crate::sessions::SessionContext;
use crate::wake::Wakes;

/// The query of `peek`.
#[derive(Deserialize)]
pub(super) struct PeekQuery {
    #[serde(default)]
    after: u64,
}

/// Returns the items that wait for this device, so that it can show a notification.
///
/// Nothing is acknowledged, and the device does not count as connected. If many items wait, the oldest messages are left out.
#[utoipa::path(
    get, path = "/v1/mailbox", operation_id = "peekAtMailbox", security(("session" = [])),
    params(("after" = Option<u64>, Query, description = "the last position that the device has stored")),
    responses((status = 200, description = "The items, oldest first.", body = MailboxResponse))
)]
pub(super) async fn peek(
    State(sockets): State<Arc<SessionContext>>,
    State(reception): State<RequestIntake>,
    State(wakes): State<Wakes>,
    caller: Caller,
    QueryParams(PeekQuery { after }): QueryParams<PeekQuery>,
) -> ApiResult<Json<MailboxResponse>> {
    let _turn = reception.log_reads.take(caller.account).await;
    wakes.peeked(&caller);
    let items =
        sockets.store.peek(*caller, MailboxSeq(after)).await.map_err(store_failed("reading a mailbox"))?;
    let items =
        items.iter().map(|item| WaitingItem { seq: item.seq.0, item: Base64(item.delivery.to_vec()) });
    Ok(Json(MailboxResponse { items: items.collect(), colleagues: sockets.colleagues }))
}

/// Returns the ephemerals for this device since its last request, so that it can find out whether a call is still ringing.
///
/// The relay keeps them only for 5 seconds after a request, so the first answer is empty. The device does not count as connected.
#[utoipa::path(
    post, path = "/v1/mailbox/ephemerals", operation_id = "takeEphemerals", security(("session" = [])),
    responses((status = 200, description = "The CBOR of each `ephemeral-push` in base64url, oldest first.", body = Vec<String>))
)]
pub(super) async fn ephemerals(
    State(sockets): State<Arc<SessionContext>>,
    caller: Caller,
) -> Json<Vec<Base64>> {
    Json(sockets.sessions.peek_ephemerals(*caller).iter().map(Base64::of).collect())
}
