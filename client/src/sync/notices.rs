//! What the operator of the relay has to say.

use std::time::Duration;

use posthouse_runtime::time::Instant;
use posthouse_spec::client::http::NoticesResponse;
use reqwest::Method;

use super::emitter::Emitter;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::{Event, Notice};
use crate::text::printable::legible_line;

/// Interval of questions on a lasting connection.
const INTERVAL: Duration = Duration::from_secs(60 * 60);
const DOING: &str = "read the notices of the relay";

/// When to ask for notices.
pub(super) struct Notices {
    next: Option<Instant>,
}

impl Notices {
    /// A short sync asks only if the relay has said at the login that there are some.
    pub(super) fn new(context: &Context, live: bool) -> Self {
        let now = context.relay.has_notices();
        let later = live.then(|| context.relay.notices_due(Instant::now() + INTERVAL));
        Self { next: if now { Some(Instant::now()) } else { later } }
    }

    /// Returns how long to wait.
    pub(super) fn due(&self) -> Option<Duration> {
        self.next.map(|next| next.saturating_duration_since(Instant::now()))
    }

    /// Shows new notices if it is time.
    pub(super) async fn fetch(&mut self, context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
        if self.next.is_none_or(|next| next > Instant::now()) {
            return Ok(());
        }
        let next = Instant::now() + INTERVAL;
        context.relay.set_notices_due(next);
        self.next = Some(next);
        let found: NoticesResponse =
            context.relay.ask(&context.owner, DOING, Method::GET, "/v1/notices", None::<&()>).await?;
        let Some(last) = found.notices.last().map(|notice| notice.id) else { return Ok(()) };
        let domain = &context.owner.alias.domain;
        for notice in found.notices {
            let detail = format!("notice from {domain}: {}", legible_line(&notice.text));
            let notice = Notice { code: "relay-notice".to_owned(), detail, alias: None, room: None };
            emitter.emit(Event::Notice(notice)).await;
        }
        context.relay.delete(&context.owner, DOING, &format!("/v1/notices/{last}")).await
    }
}
