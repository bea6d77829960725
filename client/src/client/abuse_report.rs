//! Abuse reports for the operator of a relay.
//!
//! Relays cannot read messages. So a report is a document: it names the reporter, the reported account,
//! and the messages that the user chose to disclose. The user hands it over, or sends it to the operator of
//! their own relay. It proves nothing, because nobody else can check who encrypted a message. The report says
//! so.

use posthouse_spec::blob::BlobUrl;
use posthouse_spec::client::http::{ReportRequest, ReportResponse, ReportedMessage};
use posthouse_spec::{Alias, Millis};
use reqwest::Method;
use serde::{Deserialize, Serialize};

use super::Client;
use crate::clock;
use crate::error::ClientError;
use crate::error::message::MarkFault;
use crate::model::message::Conversation;
use crate::model::message::Direction;
use crate::model::message::Message;
use crate::model::message::Page;
use crate::model::person::PeerRef;
use crate::vault::people::contacts;

/// Number of messages in a report if the user chooses none.
const LAST: usize = 10;
/// Number of recent messages among which they are selected.
const LOOKED_AT: u64 = 200;

/// Abuse report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AbuseReport {
    /// Account that reports.
    pub by: PeerRef,
    /// Reported account.
    pub about: PeerRef,
    /// Time of the report.
    pub created: Millis,
    /// Explanation by the reporter.
    pub why: Option<String>,
    /// Messages of the reported account, oldest first.
    pub messages: Vec<Message>,
}

impl Client {
    /// Creates a report about an account. `chosen` contains the local numbers of the account's
    /// messages to include. If it is empty, the last messages that the account sent directly to
    /// this one are included. Nothing is sent.
    ///
    /// # Errors
    /// The alias is unknown and has sent no contact request, a message has another author, or the
    /// vault cannot be read.
    pub async fn create_abuse_report(
        &self,
        alias: &Alias,
        why: Option<String>,
        chosen: &[u64],
    ) -> Result<AbuseReport, ClientError> {
        let known = contacts::by_alias(self.0.vault.read().await?.db()?, alias)?;
        let asking = self.requests().await?.into_iter().find(|request| request.alias == *alias);
        let account = known.map(|contact| contact.account.id()).or(asking.map(|request| request.account));
        let account = account.ok_or_else(|| ClientError::UnknownPerson(alias.clone()))?;
        let mut messages = Vec::new();
        for local in chosen {
            let message = self.message(*local).await?;
            if message.account != Some(account) {
                return Err(MarkFault::NotTheirs(*local, alias.clone()).into());
            }
            messages.push(message);
        }
        if chosen.is_empty() {
            let page = Page { limit: Some(LOOKED_AT), ..Page::default() };
            messages = match self.history(&Conversation::With(alias.clone()), page).await {
                // Messages that come with a contact request are not decrypted yet.
                Err(ClientError::UnknownConversation(_)) => Vec::new(),
                history => history?,
            };
            // Those from other programs never leave the account, and may be of other people.
            messages.retain(|message| {
                message.direction == Direction::In && message.text.is_some() && message.origin.is_none()
            });
            messages.drain(..messages.len().saturating_sub(LAST));
        }
        let owner = &self.0.owner;
        Ok(AbuseReport {
            by: PeerRef { alias: Some(owner.alias.clone()), account: owner.account.id() },
            about: PeerRef { alias: Some(alias.clone()), account },
            created: clock::now(),
            why,
            messages,
        })
    }

    /// Sends a report to the operator of this account's relay.
    ///
    /// # Errors
    /// The relay cannot be reached, or does not accept reports.
    pub async fn send_abuse_report(&self, report: &AbuseReport) -> Result<(), ClientError> {
        let mut messages = Vec::with_capacity(report.messages.len());
        for message in &report.messages {
            messages.push(ReportedMessage { at: message.time(), text: self.reported_text(message).await });
        }
        let request = ReportRequest {
            account: report.about.account,
            alias: report.about.alias.clone(),
            why: report.why.clone(),
            messages,
        };
        let (relay, doing) = (&self.0.relay, "send the report");
        let sent =
            relay.ask::<ReportResponse>(&self.0.owner, doing, Method::POST, "/v1/reports", Some(&request));
        sent.await.map(drop)
    }

    /// Returns the text of a message, and its files with their addresses. With these the operator can delete the encrypted
    /// files, but not read them.
    async fn reported_text(&self, message: &Message) -> String {
        let mut parts: Vec<String> = message.text.iter().cloned().collect();
        for file in &message.files {
            // The message may have been deleted since the report was made.
            let stored = self.stored_file(message.local, file.number).await.ok();
            let address =
                stored.map(|(_, file)| format!(" {}", BlobUrl { relay: file.relay, blob: file.blob }));
            parts.push(format!("[{}{}]", file.name, address.unwrap_or_default()));
        }
        parts.join(" ")
    }
}
