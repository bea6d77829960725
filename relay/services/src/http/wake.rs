//! How a device is woken when something waits for it: `/v1/wake`.

use axum::Json;
use axum::extract::State;
use posthouse_spec::client::http::{WakeResponse, WakeSettings, WakeTestResponse};

use super::auth::Caller;
use super::body::JsonBody;
use crate::error::ApiResult;
use crate::wake::Wakes;

/// Returns how this device is woken, and the relay's key for its push service.
#[utoipa::path(
    get, path = "/v1/wake", operation_id = "wakeSettings", security(("session" = [])),
    responses((status = 200, description = "The settings.", body = WakeResponse))
)]
pub(super) async fn show(State(wakes): State<Wakes>, caller: Caller) -> Json<WakeResponse> {
    Json(wakes.settings(&caller))
}

/// Changes how this device is woken.
#[utoipa::path(
    put, path = "/v1/wake", operation_id = "setWake", security(("session" = [])), request_body = WakeSettings,
    responses((status = 200, description = "The settings are in effect.", body = WakeResponse))
)]
pub(super) async fn set(
    State(wakes): State<Wakes>,
    caller: Caller,
    JsonBody(settings): JsonBody<WakeSettings>,
) -> ApiResult<Json<WakeResponse>> {
    wakes.set(*caller, settings).await.map(Json)
}

/// Stops waking this device.
#[utoipa::path(
    delete, path = "/v1/wake", operation_id = "forgetWake", security(("session" = [])),
    responses((status = 200, description = "The device is not woken any more.", body = WakeResponse))
)]
pub(super) async fn forget(State(wakes): State<Wakes>, caller: Caller) -> ApiResult<Json<WakeResponse>> {
    wakes.forget(*caller).await.map(Json)
}

/// Wakes this device now, and reports how far the wake-up got.
#[utoipa::path(
    post, path = "/v1/wake/test", operation_id = "testWake", security(("session" = [])),
    responses((status = 200, description = "Each hop on the way.", body = WakeTestResponse))
)]
pub(super) async fn test(State(wakes): State<Wakes>, caller: Caller) -> ApiResult<Json<WakeTestResponse>> {
    wakes.test(&caller).await.map(Json)
}
