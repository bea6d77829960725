//! Results and errors of the operator's requests.

use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use posthouse_relay_services::inquiries::InquiryError;
use posthouse_relay_store::StoreError;
use posthouse_relay_store::people::PersonConflict;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Maximum size of an error text of the web framework, bytes.
const MAX_ERROR: usize = 64 * 1024;

/// The result of a handler.
pub type Reply<T> = Result<Json<T>, ControlFailure>;

/// The result of a handler that tells the log of administration what the path does not.
pub(super) type Logged<T> = Result<(Extension<LogDetail>, Json<T>), ControlFailure>;

/// What a request has set or made. It contains no secret, and of a person only the id: a name would outlive their account.
#[derive(Debug, Clone)]
pub(super) struct LogDetail(pub(super) String);

/// Returns an answer with a detail for the log.
pub(super) fn logged<T>(detail: String, answer: T) -> (Extension<LogDetail>, Json<T>) {
    (Extension(LogDetail(detail)), Json(answer))
}

/// Why a request failed, and what to do. The operator gets all details.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, thiserror::Error)]
#[error("{error}")]
pub struct ControlFailure {
    error: String,
    #[serde(skip)]
    status: StatusCode,
}

impl ControlFailure {
    /// An internal error.
    pub fn failed(error: impl std::fmt::Display) -> Self {
        Self { error: error.to_string(), status: StatusCode::INTERNAL_SERVER_ERROR }
    }

    /// The request is not possible in the current state.
    pub fn refused(why: impl std::fmt::Display) -> Self {
        Self { error: why.to_string(), status: StatusCode::CONFLICT }
    }

    /// The requested object does not exist.
    pub fn unknown(what: impl std::fmt::Display) -> Self {
        Self { error: what.to_string(), status: StatusCode::NOT_FOUND }
    }

    /// The token is missing or wrong, or may not do this.
    pub fn denied(status: StatusCode, why: impl std::fmt::Display) -> Self {
        Self { error: why.to_string(), status }
    }

    /// A server that the request needs has failed.
    pub(crate) fn unavailable(why: impl std::fmt::Display) -> Self {
        Self { error: why.to_string(), status: StatusCode::SERVICE_UNAVAILABLE }
    }

    /// Restores the status of a failure that was read from a response body.
    pub(crate) fn with_status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }

    /// Checks whether the fault is in this request, so that others of its kind may succeed.
    pub(crate) fn concerns_request(&self) -> bool {
        self.status.is_client_error()
    }
}

impl From<StoreError> for ControlFailure {
    fn from(error: StoreError) -> Self {
        Self::failed(error)
    }
}

impl From<InquiryError> for ControlFailure {
    fn from(error: InquiryError) -> Self {
        match error {
            InquiryError::Store(error) => Self::failed(error),
            InquiryError::Silent(..) => Self::unavailable(format!("{error}; run `posthouse-relay doctor`")),
        }
    }
}

impl From<PersonConflict> for ControlFailure {
    fn from(conflict: PersonConflict) -> Self {
        let fix = match conflict {
            PersonConflict::Unknown => return Self::unknown(conflict),
            PersonConflict::Name(_) => "choose another name, or release this name if its account is deleted",
            PersonConflict::SignIn(_) => "change that person's sign-in first",
            PersonConflict::FormerName(_) => "choose another name",
            PersonConflict::Registered => "try again",
            PersonConflict::Moved => "only that relay can give them a new address",
        };
        Self::refused(format!("{conflict}; {fix}"))
    }
}

impl IntoResponse for ControlFailure {
    fn into_response(self) -> Response {
        (self.status, Json(self)).into_response()
    }
}

/// Gives errors of the web framework the same JSON body as all others.
pub async fn unify_errors(response: Response) -> Response {
    let status = response.status();
    let is_json = response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind == "application/json");
    if is_json || !(status.is_client_error() || status.is_server_error()) {
        return response;
    }
    let text = axum::body::to_bytes(response.into_body(), MAX_ERROR).await.unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let text = if text.is_empty() { status.canonical_reason().unwrap_or("failed") } else { &text };
    ControlFailure::denied(status, text).into_response()
}
