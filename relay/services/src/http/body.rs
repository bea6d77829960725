//! Extractors for JSON bodies, path parameters and queries. Their errors have the format of this
//! API.
//!
//! Each route names the maximum size of its body, and every body is charged to a budget of memory. Without a session, a body must
//! be small and arrive quickly.

use std::time::Duration;

use axum::Json;
use axum::body::{Body, HttpBody as _};
use axum::extract::rejection::JsonRejection;
use axum::extract::{FromRef, FromRequest, FromRequestParts, Path, Query, Request};
use axum::http::StatusCode;
use axum::http::request::Parts;
use futures::StreamExt as _;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::{MAX_HTTP_BODY, MAX_OFFERED_CHAIN, MIN_TRANSFER_RATE};
use serde::de::DeserializeOwned;
use tokio::time::{Instant, timeout_at};

use super::usage::Usage;
use crate::app::{App, RequestIntake};
use crate::budget::Claim;
use crate::error::{ApiError, ApiResult};

/// Maximum size of a body with a session if its route names no other, bytes.
const MAX_SMALL_BODY: usize = 64 * 1024;
/// Bytes for which a body without a session is charged at least. This limits the number of such requests.
const MIN_CHARGE: usize = 1024;
/// Maximum size of the bodies of a login, bytes.
pub(super) const MAX_LOGIN_BODY: usize = 4 * 1024;
/// Maximum size of a body with an account event, bytes. The event is base64-encoded in it.
pub(super) const MAX_EVENT_BODY: usize = 8 * 1024;
/// Maximum size of a body with a whole chain, bytes.
pub(super) const MAX_CHAIN_BODY: usize = body_with(MAX_OFFERED_CHAIN);
/// Maximum size of the body of a deletion, bytes.
pub(super) const MAX_DELETION_BODY: usize = 64 * 1024;
/// Time for the body of a request without a session to arrive, plus the [`transfer_time`] of what has arrived.
const ANONYMOUS_BODY_TIMEOUT: Duration = Duration::from_secs(20);
/// The same with a session.
const BODY_TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the time that the slowest supported link needs for this many bytes, in whole seconds.
pub(super) fn transfer_time(bytes: usize) -> Duration {
    Duration::from_secs((bytes / MIN_TRANSFER_RATE) as u64)
}

/// Returns the maximum size of a body that contains this many bytes in base64, and a few other fields.
pub(super) const fn body_with(bytes: usize) -> usize {
    bytes.div_ceil(3) * 4 + 4096
}

/// Extracts a JSON body of at most `MAX` bytes from a request with a session.
pub(super) struct JsonBody<T, const MAX: usize = MAX_SMALL_BODY>(pub(super) T);

impl<T: DeserializeOwned, S: Send + Sync, const MAX: usize> FromRequest<S> for JsonBody<T, MAX>
where
    RequestIntake: FromRef<S>,
{
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        read_charged(&RequestIntake::from_ref(state), request, MAX).await.map(Self)
    }
}

/// Extracts a JSON body of at most `MAX` bytes from a request without a session.
pub(super) struct AnonymousBody<T, const MAX: usize>(pub(super) T);

impl<T: DeserializeOwned, const MAX: usize> FromRequest<App> for AnonymousBody<T, MAX> {
    type Rejection = ApiError;

    async fn from_request(request: Request, app: &App) -> Result<Self, ApiError> {
        read_anonymous(&app.reception, request, MAX).await.map(Self)
    }
}

/// Reads a JSON body of at most `max` bytes. It is charged as it arrives, and until the request is answered.
pub(super) async fn read_charged<T: DeserializeOwned>(
    intake: &RequestIntake,
    request: Request,
    max: usize,
) -> ApiResult<T> {
    let usage = Usage::of(request.extensions())?;
    let claim = usage.claim(&intake.bodies);
    let value = read_json(request, max, BODY_TIMEOUT, &claim).await?;
    usage.keep(claim);
    Ok(value)
}

/// Reads a small JSON body of at most `max` bytes from anybody. It is charged in advance.
pub(super) async fn read_anonymous<T: DeserializeOwned>(
    intake: &RequestIntake,
    request: Request,
    max: usize,
) -> ApiResult<T> {
    let claim = Usage::of(request.extensions())?.claim(&intake.open_bodies);
    let size = expected_size(request.body(), max);
    claim.grow_to(size.max(MIN_CHARGE))?;
    read_json(request, max, ANONYMOUS_BODY_TIMEOUT, &claim).await
}

/// Returns the expected size of a body in bytes: its `Content-Length`, but at most `max`.
pub(super) fn expected_size(body: &Body, max: usize) -> usize {
    let said = body.size_hint().upper().and_then(|said| usize::try_from(said).ok());
    said.map_or(max, |said| said.min(max))
}

async fn read_json<T: DeserializeOwned>(
    request: Request,
    max: usize,
    timeout: Duration,
    claim: &Claim,
) -> ApiResult<T> {
    let (parts, body) = request.into_parts();
    let bytes = collect(body, max, Instant::now() + timeout, claim).await?;
    let parsed = Json::<T>::from_request(Request::from_parts(parts, bytes.into()), &()).await;
    parsed.map(|Json(value)| value).map_err(|rejection| refused(&rejection))
}

async fn collect(body: Body, max: usize, deadline: Instant, claim: &Claim) -> ApiResult<Vec<u8>> {
    let expected = expected_size(&body, max);
    let (mut pieces, mut bytes) = (body.into_data_stream(), Vec::new());
    loop {
        let deadline = deadline + transfer_time(bytes.len());
        let piece = timeout_at(deadline, pieces.next()).await.map_err(|_| ApiError::request_timeout())?;
        let Some(piece) = piece else { return Ok(bytes) };
        let piece = piece.map_err(|broken| ApiError::malformed("the body", broken))?;
        if bytes.len() + piece.len() > max {
            // The rest is read and dropped. Otherwise the connection could close while the client
            // still writes, and the client would never see the error.
            let mut left = MAX_HTTP_BODY;
            while let Ok(Some(Ok(piece))) = timeout_at(deadline, pieces.next()).await
                && piece.len() <= left
            {
                left -= piece.len();
            }
            return Err(too_large());
        }
        claim.append(&mut bytes, &piece, expected)?;
    }
}

fn too_large() -> ApiError {
    ApiError::new(Refusal::TooLarge, "the body is too large for this path; send less at once")
}

fn refused(rejection: &JsonRejection) -> ApiError {
    match rejection.status() {
        StatusCode::UNSUPPORTED_MEDIA_TYPE => ApiError::unsupported_media(),
        _ => ApiError::malformed("the JSON body", rejection.body_text()),
    }
}

/// Extracts the path parameters.
pub(super) struct PathParam<T>(pub(super) T);

impl<T: DeserializeOwned + Send, S: Send + Sync> FromRequestParts<S> for PathParam<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        match Path::<T>::from_request_parts(parts, state).await {
            Ok(Path(part)) => Ok(Self(part)),
            Err(rejection) => Err(ApiError::malformed("the path", rejection.body_text())),
        }
    }
}

/// Extracts the query parameters.
pub(super) struct QueryParams<T>(pub(super) T);

impl<T: DeserializeOwned + Send, S: Send + Sync> FromRequestParts<S> for QueryParams<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        match Query::<T>::from_request_parts(parts, state).await {
            Ok(Query(asked)) => Ok(Self(asked)),
            Err(rejection) => Err(ApiError::malformed("the query", rejection.body_text())),
        }
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::AccountId;

    use super::*;
    use crate::budget::{Holder, MemoryBudget};

    /// Receives 100 pieces of this size, one each second.
    async fn receive(piece: usize) -> ApiResult<Vec<u8>> {
        let pieces = futures::stream::iter(0..100).then(move |_| async move {
            tokio::time::sleep(Duration::from_secs(1)).await;
            Ok::<_, std::io::Error>(vec![7_u8; piece])
        });
        let budget = MemoryBudget::new(2 * MAX_HTTP_BODY, 2 * MAX_HTTP_BODY);
        let claim = budget.claim(Holder::Account(AccountId::new([1; 32])), || {});
        collect(Body::from_stream(pieces), MAX_HTTP_BODY, Instant::now() + BODY_TIMEOUT, &claim).await
    }

    #[tokio::test(start_paused = true)]
    async fn a_large_body_may_take_long_but_a_trickle_may_not() {
        assert_eq!(receive(62_500).await.ok().map(|body| body.len()), Some(6_250_000));
        assert!(receive(100).await.is_err());
    }
}
