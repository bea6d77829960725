//! `GET /codes`: how many one-time codes were sent to phone numbers, and entered.

use axum::Json;
use axum::extract::State;
use posthouse_relay_store::PrefixCount;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Reply};

/// The codes sent on one day to phone numbers with the same prefix. Many unused codes are a sign of fraud.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CodeCount {
    /// Start of the day, in milliseconds since 1970.
    pub day: u64,
    /// The phone number prefix.
    pub prefix: String,
    /// Number of codes that were sent.
    pub sent: u64,
    /// Number of codes that were entered.
    pub entered: u64,
    /// Whether this prefix is blocked for the rest of the day because too few codes were entered.
    pub closed: bool,
}

impl From<PrefixCount> for CodeCount {
    fn from(count: PrefixCount) -> Self {
        let PrefixCount { day, prefix, sent, entered, closed } = count;
        Self { day: day.0, prefix, sent, entered, closed }
    }
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list))
}

/// Counts the codes sent to phone numbers in the last 30 days, by day and prefix.
#[utoipa::path(
    get, path = "/codes", operation_id = "countCodes",
    responses((status = 200, description = "The counts, newest day first.", body = Vec<CodeCount>))
)]
async fn list(State(admin): State<Administration>) -> Reply<Vec<CodeCount>> {
    let counted = admin.store.code_counts().await.map_err(ControlFailure::failed)?;
    Ok(Json(counted.into_iter().map(Into::into).collect()))
}
