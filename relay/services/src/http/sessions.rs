//! Login: `/v1/challenges` and `/v1/sessions`.

use axum::Json;
use axum::extract::State;
use posthouse_spec::client::http::{ChallengeRequest, ChallengeResponse, LoginRequest, LoginResponse};

use super::body::{AnonymousBody, MAX_LOGIN_BODY};
use super::client_address::RemoteAddress;
use crate::accounts::{Accounts, NewSession};
use crate::error::ApiResult;

/// Issues a login challenge.
///
/// It is valid for one answer and for one minute.
#[utoipa::path(
    post, path = "/v1/challenges", operation_id = "challenge", request_body = ChallengeRequest,
    responses((
        status = 200, description = "A challenge, valid once and for a minute.", body = ChallengeResponse
    ))
)]
pub(super) async fn challenge(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    AnonymousBody(request): AnonymousBody<ChallengeRequest, MAX_LOGIN_BODY>,
) -> ApiResult<Json<ChallengeResponse>> {
    let challenge = accounts.challenge(request.account, request.device, from.block())?;
    Ok(Json(ChallengeResponse { challenge, domain: accounts.domain().clone(), now: accounts.clock() }))
}

/// Opens a session for a correctly signed challenge.
#[utoipa::path(
    post, path = "/v1/sessions", operation_id = "login", request_body = LoginRequest,
    responses((status = 200, description = "A session.", body = LoginResponse))
)]
pub(super) async fn login(
    State(accounts): State<Accounts>,
    AnonymousBody(request): AnonymousBody<LoginRequest, MAX_LOGIN_BODY>,
) -> ApiResult<Json<LoginResponse>> {
    let session = accounts.login(&request).await?;
    let NewSession { token, expires, notices, moved } = session;
    Ok(Json(LoginResponse { token: token.to_string(), expires, notices, moved }))
}
