//! Notices of the operator, and reports to the operator.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::{NoticeRow, ReportRow};
use posthouse_spec::AccountId;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::ReportRequest;

use super::service::{Accounts, store_failed};
use crate::error::{ApiError, ApiResult};

/// Maximum size of the messages in a report, bytes of JSON.
const MAX_MESSAGES: usize = 128 * 1024;
/// Maximum length of a reason, bytes.
const MAX_REASON: usize = 4000;

impl Accounts {
    /// Returns the notices that a device has not shown yet.
    ///
    /// # Errors
    /// The store fails.
    pub async fn notices(&self, who: &MailboxKey) -> ApiResult<Vec<NoticeRow>> {
        self.0.store.unread_notices(self.now(), who).await.map_err(store_failed("reading the notices"))
    }

    /// Checks whether there are such notices.
    ///
    /// # Errors
    /// The store fails.
    pub async fn has_notices(&self, who: &MailboxKey) -> ApiResult<bool> {
        self.0.store.has_notices(self.now(), who).await.map_err(store_failed("looking for notices"))
    }

    /// Stores that a device has shown all notices up to this one.
    ///
    /// # Errors
    /// The store fails.
    pub async fn notices_shown(&self, who: MailboxKey, id: u64) -> ApiResult<()> {
        self.0.store.notices_shown(who, id).await.map_err(store_failed("storing which notices were shown"))
    }

    /// Stores a report for the operator.
    ///
    /// # Errors
    /// The account has reported too often, or the report is too long.
    pub async fn report(&self, by: &AccountId, request: &ReportRequest) -> ApiResult<()> {
        let now = self.now();
        self.0.limits.reports.take(*by, now).map_err(|wait| ApiError::rate_limited("reports", wait))?;
        let messages = serde_json::to_string(&request.messages)
            .map_err(|error| ApiError::internal("storing a report", &error))?;
        if messages.len() > MAX_MESSAGES || request.why.as_ref().is_some_and(|why| why.len() > MAX_REASON) {
            return Err(ApiError::new(Refusal::TooLarge, "the report is too long; include fewer messages"));
        }
        let report = ReportRow {
            id: 0,
            created: now,
            by: *by,
            about: request.alias.as_ref().map(ToString::to_string),
            about_account: request.account,
            why: request.why.clone(),
            messages,
            closed: None,
        };
        if !self.0.store.add_report(report).await.map_err(store_failed("storing a report"))? {
            let why = "your relay's administrator has too many open reports; try again later";
            return Err(ApiError::new(Refusal::Quota, why));
        }
        tracing::info!("a person has reported somebody; see `posthouse-relay reports list`");
        Ok(())
    }
}
