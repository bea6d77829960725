//! Answers and errors in the form of SCIM (RFC 7644, 3.4.2 and 3.12).

use axum::http::StatusCode;
use axum::http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use posthouse_relay_store::StoreError;
use posthouse_relay_store::people::PersonConflict;
use serde_json::{Value, json};

const MEDIA_TYPE: &str = "application/scim+json";
/// Maximum size of an error of another layer, bytes.
const MAX_ERROR: usize = 64 * 1024;

pub(super) type Outcome<T> = Result<T, Failure>;

/// Why a request failed. The provider shows the text to its administrator.
#[derive(Debug)]
pub(super) enum Failure {
    Syntax(String),
    Filter(String),
    Path(String),
    Value(String),
    /// A removal has no path.
    NoTarget,
    /// This required attribute would be removed.
    Required(&'static str),
    Taken(String),
    Unknown,
    Internal(String),
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        Self::Internal(error.to_string())
    }
}

impl From<PersonConflict> for Failure {
    fn from(conflict: PersonConflict) -> Self {
        match conflict {
            PersonConflict::Unknown => Self::Unknown,
            other => {
                Self::Taken(format!("{other}; choose another userName, or change that person at the relay"))
            }
        }
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let bad = |kind, why: &str| error(StatusCode::BAD_REQUEST, Some(kind), why);
        match self {
            Self::Syntax(why) => bad("invalidSyntax", &why),
            Self::Filter(why) => bad("invalidFilter", &why),
            Self::Path(why) => bad("invalidPath", &why),
            Self::Value(why) => bad("invalidValue", &why),
            Self::NoTarget => bad("noTarget", "specify in `path` what to remove"),
            Self::Required(name) => bad("mutability", &format!("{name} can be replaced, but not removed")),
            Self::Taken(why) => error(StatusCode::CONFLICT, Some("uniqueness"), &why),
            Self::Unknown => error(StatusCode::NOT_FOUND, None, "there is no such resource"),
            Self::Internal(cause) => {
                tracing::error!(cause, "a request of SCIM has failed");
                let why = "the relay cannot do this now; try again, or read its log";
                error(StatusCode::INTERNAL_SERVER_ERROR, None, why)
            }
        }
    }
}

/// Returns a successful answer.
pub(super) fn answer(body: &Value) -> Response {
    ([(CONTENT_TYPE, MEDIA_TYPE)], body.to_string()).into_response()
}

/// Returns a page of `total` resources, of which `offset` come before it.
pub(super) fn list(resources: Vec<Value>, offset: u32, total: u64) -> Response {
    let mut body = json!({
        "schemas": ["urn:ietf:params:scim:api:messages:2.0:ListResponse"],
        "totalResults": total,
        "startIndex": u64::from(offset) + 1,
        "itemsPerPage": resources.len(),
    });
    body["Resources"] = resources.into();
    answer(&body)
}

/// Gives the errors of the web framework, of tokens and of the log the form of SCIM.
pub(crate) async fn unify_errors(response: Response) -> Response {
    let status = response.status();
    if status.is_success() || response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind == MEDIA_TYPE) {
        return response;
    }
    let (mut parts, body) = response.into_parts();
    let body = axum::body::to_bytes(body, MAX_ERROR).await.unwrap_or_default();
    let json: Value = serde_json::from_slice(&body).unwrap_or_default();
    let text = json["error"].as_str().or(str::from_utf8(&body).ok()).filter(|text| !text.is_empty());
    parts.headers.remove(CONTENT_TYPE);
    parts.headers.remove(CONTENT_LENGTH);
    (parts.headers, error(status, None, text.or(status.canonical_reason()).unwrap_or_default()))
        .into_response()
}

fn error(status: StatusCode, kind: Option<&str>, why: &str) -> Response {
    let schema = "urn:ietf:params:scim:api:messages:2.0:Error";
    let mut body = json!({ "schemas": [schema], "status": status.as_str(), "detail": why });
    if let Some(kind) = kind {
        body["scimType"] = kind.into();
    }
    (status, answer(&body)).into_response()
}
