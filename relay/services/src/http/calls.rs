//! Tickets for the TURN server: `/v1/calls/ticket`.

use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::http::request::Parts;
use axum::response::{IntoResponse as _, Response};
use posthouse_spec::Cbor as _;

use super::auth::{Caller, bearer};
use crate::app::App;
use crate::error::ApiResult;

/// Returns a credential for the TURN server that the relay's manifest names.
///
/// It opens allocations for 10 minutes. Everyone who uses it counts against the limits of this account.
#[utoipa::path(
    post, path = "/v1/calls/ticket", operation_id = "callTicket", security(("session" = [])),
    responses((status = 200, description = "A `ticket` in CBOR.", content_type = "application/cbor"))
)]
pub(super) async fn ticket(
    State(App { accounts, calls, .. }): State<App>,
    caller: Caller,
    parts: Parts,
) -> ApiResult<Response> {
    let ticket = calls.ticket(*caller)?;
    // A revocation ends only the tickets that exist. If one has happened since the first check, this ticket is withheld.
    accounts.session(bearer(&parts).unwrap_or_default()).await?;
    Ok(([(CONTENT_TYPE, "application/cbor"), (CACHE_CONTROL, "no-store")], ticket.to_cbor()).into_response())
}
