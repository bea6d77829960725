//! `GET /log`: what operators have changed.

use axum::Json;
use axum::extract::{Query, State};
use posthouse_relay_store::people::PersonKey;
use posthouse_relay_store::{Store, StoreError};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::Reply;

/// Number of entries if the request names none, and the maximum.
const ENTRIES: u32 = 100;
const MAX_ENTRIES: u32 = 10_000;
/// Length of the id of a person, characters.
const PERSON_ID: usize = 32;

/// An audit log entry: a request to change something, or to export an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LogEntry {
    /// Time of the request, in milliseconds since 1970.
    pub at: u64,
    /// The name of the token, or `local` for commands on the relay's machine.
    pub who: String,
    /// The requested action: the HTTP method and the path.
    pub request: String,
    /// What was set or created, if the path does not show it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Whether the request succeeded.
    pub done: bool,
    /// Whether the result is unknown because the request is still running or was interrupted. It may have had an effect.
    #[serde(default)]
    pub unfinished: bool,
}

/// How much of the log to return.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub struct LogQuery {
    /// Maximum number of entries, 100 by default.
    pub limit: Option<u32>,
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(log))
}

/// Returns the audit log of operators' changes, newest first.
#[utoipa::path(
    get, path = "/log", operation_id = "log", 
    params(("limit" = Option<u32>, Query, description = "the maximum number of entries, 100 by default")),
    responses((status = 200, description = "The entries.", body = Vec<LogEntry>))
)]
async fn log(State(admin): State<Administration>, Query(query): Query<LogQuery>) -> Reply<Vec<LogEntry>> {
    let limit = query.limit.unwrap_or(ENTRIES).min(MAX_ENTRIES);
    let mut entries = Vec::new();
    for entry in admin.store.audit_entries(limit).await? {
        let detail = match entry.detail {
            Some(detail) => Some(with_names(&admin.store, &detail).await?),
            None => None,
        };
        entries.push(LogEntry {
            at: entry.at.0,
            who: entry.who,
            request: format!("{} {}", entry.method, with_names(&admin.store, &entry.path).await?),
            detail,
            done: entry.status.is_some_and(|status| (200..300).contains(&status)),
            unfinished: entry.status.is_none(),
        });
    }
    Ok(Json(entries))
}

/// Replaces the ids of people by their names. The log stores only ids, so a name ends with its person.
async fn with_names(store: &Store, text: &str) -> Result<String, StoreError> {
    let mut named = text.to_owned();
    for word in text.split(['/', ' ', ',']) {
        if word.len() == PERSON_ID
            && let Some(person) = store.person(PersonKey::Id(word)).await?
        {
            named = named.replace(word, person.name.as_str());
        }
    }
    Ok(named)
}
