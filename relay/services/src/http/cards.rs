//! Cards: `/v1/cards`.

use axum::Json;
use axum::extract::State;
use posthouse_spec::client::http::{CardRequest, CardResponse};

use super::auth::Caller;
use super::body::JsonBody;
use crate::accounts::Accounts;
use crate::error::ApiResult;

/// Leaves a card for an account at this or another relay.
///
/// The card is durable when the request succeeds, and is delivered like a message.
#[utoipa::path(
    post, path = "/v1/cards", operation_id = "leaveCard", security(("session" = [])),
    request_body = CardRequest,
    responses((status = 200, description = "The card is durable.", body = CardResponse))
)]
pub(super) async fn leave(
    State(accounts): State<Accounts>,
    caller: Caller,
    JsonBody(request): JsonBody<CardRequest>,
) -> ApiResult<Json<CardResponse>> {
    let received = accounts.leave_card(&caller.account, request).await?;
    Ok(Json(CardResponse { received }))
}
