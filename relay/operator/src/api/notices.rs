//! `/notices` and `/reports`: what the operator tells people, and what they report.

use axum::Json;
use axum::extract::{Path, Query, State};
use posthouse_relay_store::{NoticeRow, ReportRow};
use posthouse_spec::client::http::ReportedMessage;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Logged, Reply, logged};

/// Maximum length of a notice, bytes.
const MAX_NOTICE: usize = 2000;
/// Maximum number of days for which a notice is kept.
const MAX_DAYS: u32 = 365;
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// The request to send a notice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewNotice {
    /// The text.
    pub text: String,
    /// The name, address or id of the only recipient. If absent, everyone gets the notice.
    #[serde(default)]
    pub to: Option<String>,
    /// Number of days for which the notice is delivered, 7 by default.
    #[serde(default)]
    pub days: Option<u32>,
}

/// A notice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NoticeSummary {
    /// Its number.
    pub id: u64,
    /// Time of creation, in milliseconds since 1970.
    pub created: u64,
    /// Time at which the notice expires, in milliseconds since 1970.
    pub expires: u64,
    /// The address of the only recipient.
    pub to: Option<String>,
    /// The text.
    pub text: String,
}

/// A report about a user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReportSummary {
    /// Its number.
    pub id: u64,
    /// Time of the report, in milliseconds since 1970.
    pub created: u64,
    /// The address of the reporting account.
    pub by: Option<String>,
    /// The address of the reported account, as the reporter knows it.
    pub about: Option<String>,
    /// The id of the reported account.
    pub about_account: String,
    /// The reason.
    pub why: Option<String>,
    /// The messages that the reporter included. There is no proof that they are genuine.
    pub messages: Vec<ReportedMessage>,
    /// Time at which it was closed, in milliseconds since 1970.
    pub closed: Option<u64>,
}

/// Which reports to list.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(default)]
struct ReportQuery {
    closed: bool,
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default()
        .routes(routes!(list_notices, notify))
        .routes(routes!(withdraw_notice))
        .routes(routes!(list_reports))
        .routes(routes!(show_report))
        .routes(routes!(close_report))
}

impl Administration {
    pub(super) async fn alias(
        &self,
        account: posthouse_spec::AccountId,
    ) -> Result<Option<String>, ControlFailure> {
        let name = self.store.name_of(&account).await.map_err(ControlFailure::failed)?;
        Ok(name.map(|name| format!("{name}@{}", self.store.domain())))
    }

    async fn notice(&self, row: NoticeRow) -> Result<NoticeSummary, ControlFailure> {
        let to = match row.account {
            Some(account) => self.alias(account).await?,
            None => None,
        };
        let NoticeRow { id, created, expires, text, .. } = row;
        Ok(NoticeSummary { id, created: created.0, expires: expires.0, to, text })
    }

    async fn report(&self, row: ReportRow) -> Result<ReportSummary, ControlFailure> {
        let by = self.alias(row.by).await?;
        let ReportRow { id, created, about, about_account, why, messages, closed, .. } = row;
        Ok(ReportSummary {
            id,
            created: created.0,
            by,
            about,
            about_account: about_account.to_string(),
            why,
            messages: serde_json::from_str(&messages).map_err(ControlFailure::failed)?,
            closed: closed.map(|at| at.0),
        })
    }
}

/// Lists the active notices, newest first.
#[utoipa::path(
    get, path = "/notices", operation_id = "listNotices",
    responses((status = 200, description = "The notices.", body = Vec<NoticeSummary>))
)]
async fn list_notices(State(admin): State<Administration>) -> Reply<Vec<NoticeSummary>> {
    let rows = admin.store.notices((admin.clock)()).await.map_err(ControlFailure::failed)?;
    let mut all = Vec::with_capacity(rows.len());
    for row in rows {
        all.push(admin.notice(row).await?);
    }
    Ok(Json(all))
}

/// Sends a notice to everyone, or to one person.
///
/// Each device shows the notice once. Connected devices get it within an hour, and other devices get it when they connect.
#[utoipa::path(
    post, path = "/notices", operation_id = "notify", request_body = NewNotice,
    responses((status = 200, description = "The notice.", body = NoticeSummary))
)]
async fn notify(State(admin): State<Administration>, Json(new): Json<NewNotice>) -> Logged<NoticeSummary> {
    let text = new.text.trim().to_owned();
    if text.is_empty() || text.len() > MAX_NOTICE {
        return Err(ControlFailure::refused(format!("a notice must have 1 to {MAX_NOTICE} bytes")));
    }
    let days = new.days.unwrap_or(7);
    if !(1..=MAX_DAYS).contains(&days) {
        return Err(ControlFailure::refused(format!("a notice must be valid for 1 to {MAX_DAYS} days")));
    }
    let account = match &new.to {
        Some(name) => Some(admin.living(name).await?),
        None => None,
    };
    let created = (admin.clock)();
    let mut row =
        NoticeRow { id: 0, created, expires: created.after(u64::from(days) * DAY_MS), account, text };
    row.id = admin.store.add_notice(row.clone()).await.map_err(ControlFailure::failed)?;
    let detail =
        format!("notice {}, to {}", row.id, if account.is_some() { "one account" } else { "everybody" });
    Ok(logged(detail, admin.notice(row).await?))
}

/// Withdraws a notice. Devices that have already received it keep showing it.
#[utoipa::path(
    delete, path = "/notices/{id}", operation_id = "withdrawNotice",
    params(("id" = u64, Path, description = "the number")),
    responses((status = 200, description = "The notice is no longer delivered."))
)]
async fn withdraw_notice(State(admin): State<Administration>, Path(id): Path<u64>) -> Reply<()> {
    match admin.store.withdraw_notice(id).await.map_err(ControlFailure::failed)? {
        true => Ok(Json(())),
        false => Err(ControlFailure::unknown(format!("there is no notice {id}"))),
    }
}

/// Lists users' reports, newest first.
#[utoipa::path(
    get, path = "/reports", operation_id = "listReports",
    params(("closed" = Option<bool>, Query, description = "whether to include closed reports")),
    responses((status = 200, description = "The reports.", body = Vec<ReportSummary>))
)]
async fn list_reports(
    State(admin): State<Administration>,
    Query(query): Query<ReportQuery>,
) -> Reply<Vec<ReportSummary>> {
    let rows = admin.store.reports(query.closed).await.map_err(ControlFailure::failed)?;
    let mut all = Vec::with_capacity(rows.len());
    for row in rows {
        all.push(admin.report(row).await?);
    }
    Ok(Json(all))
}

/// Shows a report.
#[utoipa::path(
    get, path = "/reports/{id}", operation_id = "showReport",
    params(("id" = u64, Path, description = "the number")),
    responses((status = 200, description = "The report.", body = ReportSummary))
)]
async fn show_report(State(admin): State<Administration>, Path(id): Path<u64>) -> Reply<ReportSummary> {
    match admin.store.report(id).await.map_err(ControlFailure::failed)? {
        Some(row) => admin.report(row).await.map(Json),
        None => Err(no_report(id)),
    }
}

/// Closes a report.
#[utoipa::path(
    post, path = "/reports/{id}/close", operation_id = "closeReport",
    params(("id" = u64, Path, description = "the number")),
    responses((status = 200, description = "The report is closed."))
)]
async fn close_report(State(admin): State<Administration>, Path(id): Path<u64>) -> Reply<()> {
    match admin.store.close_report((admin.clock)(), id).await.map_err(ControlFailure::failed)? {
        true => Ok(Json(())),
        false => Err(no_report(id)),
    }
}

fn no_report(id: u64) -> ControlFailure {
    let why = format!("there is no report {id}; `posthouse-relay reports list --closed` lists them");
    ControlFailure::unknown(why)
}
