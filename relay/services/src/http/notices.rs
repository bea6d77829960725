//! Between people and the operator of their relay: `/v1/notices` and `/v1/reports`.

use axum::Json;
use axum::extract::State;
use posthouse_spec::client::http::{
    NoticesResponse, NoticesShown, RelayNotice, ReportRequest, ReportResponse,
};

use super::auth::Caller;
use super::body::{JsonBody, PathParam};
use crate::accounts::Accounts;
use crate::error::ApiResult;

/// Maximum size of the body of a report, bytes. Its messages have at most half of it, but a client may escape more characters.
const MAX_REPORT_BODY: usize = 256 * 1024;

/// Returns the operator's notices that this device has not shown yet.
#[utoipa::path(
    get, path = "/v1/notices", operation_id = "notices", security(("session" = [])),
    responses((status = 200, description = "The notices, oldest first.", body = NoticesResponse))
)]
pub(super) async fn list(
    State(accounts): State<Accounts>,
    caller: Caller,
) -> ApiResult<Json<NoticesResponse>> {
    let notices = accounts.notices(&caller).await?.into_iter();
    let notices = notices.map(|row| RelayNotice { id: row.id, created: row.created, text: row.text });
    Ok(Json(NoticesResponse { notices: notices.collect() }))
}

/// Stores that the device has shown all notices up to this one.
#[utoipa::path(
    delete, path = "/v1/notices/{id}", operation_id = "noticesShown", security(("session" = [])),
    params(("id" = u64, Path, description = "the number of the last notice that was shown")),
    responses((status = 200, description = "These notices are not returned again.", body = NoticesShown))
)]
pub(super) async fn shown(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(id): PathParam<u64>,
) -> ApiResult<Json<NoticesShown>> {
    accounts.notices_shown(*caller, id).await?;
    Ok(Json(NoticesShown { shown: id }))
}

/// Reports a user to this relay's operator, with the messages that the reporter chooses to include.
#[utoipa::path(
    post, path = "/v1/reports", operation_id = "report", security(("session" = [])), request_body = ReportRequest,
    responses((status = 200, description = "The operator has the report.", body = ReportResponse))
)]
pub(super) async fn report(
    State(accounts): State<Accounts>,
    caller: Caller,
    JsonBody(request): JsonBody<ReportRequest, MAX_REPORT_BODY>,
) -> ApiResult<Json<ReportResponse>> {
    accounts.report(&caller.account, &request).await?;
    Ok(Json(ReportResponse { received: true }))
}
