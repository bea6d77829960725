//! Errors of the HTTP API. Only this file maps refusals to HTTP status codes.

use axum::Json;
use axum::http::header::{ALLOW, CONTENT_TYPE, RETRY_AFTER, WWW_AUTHENTICATE};
use axum::http::{HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use posthouse_federation::PeerError;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, ErrorBody};
use posthouse_spec::room::Decided;

use crate::metrics::HTTP_REFUSALS;

/// Text for internal errors. The details are only in the log.
const INTERNAL: &str = "the relay had an internal error and changed nothing; try again, and tell its administrator if this \
     persists";

/// A refused request.
#[derive(Debug)]
pub struct ApiError {
    reason: Refusal,
    detail: String,
    decided: Option<Box<Decided>>,
    status: Option<StatusCode>,
    retry_after_ms: Option<u64>,
}

/// The result of a handler.
pub type ApiResult<T> = Result<T, ApiError>;

impl ApiError {
    /// Creates an error. `detail` says what was tried, why it failed, and what to do.
    pub fn new(reason: Refusal, detail: impl Into<String>) -> Self {
        Self { reason, detail: detail.into(), decided: None, status: None, retry_after_ms: None }
    }

    /// A request that is not well-formed.
    pub fn malformed(what: &str, why: impl std::fmt::Display) -> Self {
        Self::new(Refusal::Malformed, format!("{what} is malformed: {why}"))
    }

    /// An internal error. It is logged; the client gets no details.
    pub fn internal(doing: &str, error: &(dyn std::error::Error + 'static)) -> Self {
        tracing::error!(error, "{doing} failed");
        Self::new(Refusal::Internal, INTERNAL)
    }

    /// Too many requests of one kind.
    pub fn rate_limited(what: &str, retry_after_ms: u64) -> Self {
        let seconds = retry_after_ms.div_ceil(1000);
        let detail = format!("too many {what} from here; try again in {seconds} s");
        Self { retry_after_ms: Some(retry_after_ms), ..Self::new(Refusal::RateLimited, detail) }
    }

    /// No further WebSocket connection is permitted.
    pub fn too_many_connections() -> Self {
        Self::new(
            Refusal::Busy,
            "the relay or this device has the maximum number of connections; try again in a minute",
        )
    }

    /// The path does not support the method.
    pub fn method_not_allowed() -> Self {
        let detail = "this path does not support the method; see /openapi.json";
        Self { status: Some(StatusCode::METHOD_NOT_ALLOWED), ..Self::new(Refusal::NotFound, detail) }
    }

    /// The body has an unsupported media type.
    pub fn unsupported_media() -> Self {
        let detail = "the body is not JSON; send it with `Content-Type: application/json`";
        Self { status: Some(StatusCode::UNSUPPORTED_MEDIA_TYPE), ..Self::new(Refusal::Malformed, detail) }
    }

    /// The client did not send the request in time.
    pub fn request_timeout() -> Self {
        let detail = "the request did not arrive in time; try again";
        Self { status: Some(StatusCode::REQUEST_TIMEOUT), ..Self::new(Refusal::Busy, detail) }
    }

    /// The relay did not answer the request in time.
    pub fn response_timeout() -> Self {
        Self::new(Refusal::Busy, "the relay took too long to answer; try again later")
    }

    /// Adds the decision that was made instead.
    #[must_use]
    pub fn with_decided(mut self, decided: Option<Decided>) -> Self {
        self.decided = decided.map(Box::new);
        self
    }

    /// Returns the reason.
    #[must_use]
    pub fn reason(&self) -> Refusal {
        self.reason
    }

    /// Returns the explanation.
    #[must_use]
    pub fn detail(&self) -> &str {
        &self.detail
    }

    fn status(&self) -> StatusCode {
        self.status.unwrap_or_else(|| status(self.reason))
    }
}

/// Returns the HTTP status of a refusal.
pub(crate) fn status(reason: Refusal) -> StatusCode {
    match reason {
        Refusal::Malformed | Refusal::Version => StatusCode::BAD_REQUEST,
        Refusal::Unauthenticated => StatusCode::UNAUTHORIZED,
        Refusal::NotMember
        | Refusal::Policy
        | Refusal::InvalidInvite
        | Refusal::RegistrationClosed
        | Refusal::ProofRequired
        | Refusal::WrongCode
        | Refusal::AccountMoved
        | Refusal::DeviceRevoked
        | Refusal::NoTicket => StatusCode::FORBIDDEN,
        Refusal::UnknownAccount
        | Refusal::UnknownRoom
        | Refusal::NotFound
        | Refusal::NobodyWaits
        | Refusal::AccountDeleted => StatusCode::NOT_FOUND,
        Refusal::StaleEpoch
        | Refusal::NumberReused
        | Refusal::NumberGap
        | Refusal::AliasTaken
        | Refusal::RolledBack
        | Refusal::ChainConflict
        | Refusal::Conflict
        | Refusal::Superseded => StatusCode::CONFLICT,
        Refusal::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        Refusal::InvalidCommit | Refusal::InvalidSignature | Refusal::ClockSkew => {
            StatusCode::UNPROCESSABLE_ENTITY
        }
        Refusal::RateLimited | Refusal::Quota => StatusCode::TOO_MANY_REQUESTS,
        Refusal::Internal => StatusCode::INTERNAL_SERVER_ERROR,
        Refusal::RelayUnreachable | Refusal::UnknownRelay => StatusCode::BAD_GATEWAY,
        Refusal::Busy | Refusal::ShuttingDown => StatusCode::SERVICE_UNAVAILABLE,
    }
}

impl From<PeerError> for ApiError {
    fn from(error: PeerError) -> Self {
        let reason = match &error {
            PeerError::Unknown { .. } => Refusal::UnknownRelay,
            PeerError::Unreachable { .. }
            | PeerError::Timeout { .. }
            | PeerError::Refused { .. }
            | PeerError::AtCapacity { .. } => Refusal::RelayUnreachable,
        };
        Self::new(reason, error.for_user())
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let status = self.status();
        metrics::counter!(HTTP_REFUSALS, "reason" => self.reason.name()).increment(1);
        let body = ErrorBody {
            error: self.reason.known_to_all(),
            detail: self.detail,
            decided: self.decided.as_deref().map(Base64::of),
            exact: self.reason.exact().map(|exact| exact.name().to_owned()),
        };
        let mut response = (status, Json(body)).into_response();
        if status == StatusCode::UNAUTHORIZED {
            response.headers_mut().insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if let Some(ms) = self.retry_after_ms {
            response.headers_mut().insert(RETRY_AFTER, HeaderValue::from(ms.div_ceil(1000)));
        }
        response
    }
}

/// Gives errors of the web framework the same JSON body as all other errors.
pub async fn unify_body(response: Response) -> Response {
    let status = response.status();
    let ours = response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind == "application/json");
    if ours || !(status.is_client_error() || status.is_server_error()) {
        return response;
    }
    let error = match status {
        StatusCode::METHOD_NOT_ALLOWED => ApiError::method_not_allowed(),
        StatusCode::NOT_FOUND => ApiError::new(Refusal::NotFound, "there is nothing at this path"),
        StatusCode::PAYLOAD_TOO_LARGE => {
            ApiError::new(Refusal::TooLarge, "the body is too large for this path")
        }
        StatusCode::UNSUPPORTED_MEDIA_TYPE => ApiError::unsupported_media(),
        status if status.is_client_error() => ApiError {
            status: Some(status),
            ..ApiError::new(Refusal::Malformed, "the request is not valid for this path; see /openapi.json")
        },
        _ => ApiError::new(Refusal::Internal, INTERNAL),
    };
    let allow = response.headers().get(ALLOW).cloned();
    let mut response = error.into_response();
    if let Some(allow) = allow {
        response.headers_mut().insert(ALLOW, allow);
    }
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_refusal_looks_like_success() {
        for reason in Refusal::ALL {
            let status = status(*reason);
            assert!(status.is_client_error() || status.is_server_error(), "{reason}");
        }
    }

    #[test]
    fn the_chapter_tells_the_status_of_each_refusal() {
        let chapter = include_str!("../../../spec/client-protocol.md");
        for reason in Refusal::ALL {
            let row = format!("| {} | `{reason}` | {} |", reason.code(), status(*reason).as_u16());
            assert!(chapter.contains(&row), "client-protocol.md does not have the row `{row}`");
        }
    }

    #[test]
    fn a_failure_inside_shows_no_internals() {
        let inner = std::io::Error::other("disk /dev/secret is full");
        let error = ApiError::internal("writing", &inner);
        assert_eq!(error.status(), StatusCode::INTERNAL_SERVER_ERROR);
        assert!(!error.detail().contains("secret"));
    }
}
