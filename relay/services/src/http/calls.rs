//! Tickets for the TURN server: `/v1/calls/ticket`.

use axum::Json;
use axum::extract::State;
use axum::http::request::Parts;
use posthouse_spec::client::http::TicketResponse;
use serde::Deserialize;

use super::auth::{Caller, bearer};
use super::body::QueryParams;
use crate::app::App;
use crate::error::ApiResult;

/// The query of `ticket`.
#[derive(Deserialize)]
pub(super) struct TicketQuery {
    #[serde(default)]
    replace: bool,
}

/// Returns a credential for the TURN server that the relay's manifest names.
///
/// It opens allocations for 10 minutes, and they last while this device has an unexpired ticket. Everyone who uses it counts against
/// the limits of this account.
#[utoipa::path(
    post, path = "/v1/calls/ticket", operation_id = "callTicket", security(("session" = [])),
    params(("replace" = Option<bool>, Query, description = "whether the device's earlier tickets and their allocations end")),
    responses((status = 200, description = "The ticket.", body = TicketResponse))
)]
pub(super) async fn ticket(
    State(App { accounts, calls, .. }): State<App>,
    caller: Caller,
    QueryParams(TicketQuery { replace }): QueryParams<TicketQuery>,
    parts: Parts,
) -> ApiResult<Json<TicketResponse>> {
    let ticket = calls.ticket(*caller, replace)?;
    // A revocation ends only the tickets that exist. If one has happened since the first check, this ticket is withheld.
    accounts.session(bearer(&parts).unwrap_or_default()).await?;
    Ok(Json(TicketResponse { name: ticket.name.as_str().into(), password: ticket.password.as_str().into() }))
}
