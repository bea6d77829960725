//! Authentication by the bearer token in the `Authorization` header. That of a page's WebSocket was
//! put there by [`web_apps`](crate::web_apps). A token in a URL is never accepted.

use std::ops::Deref;
use std::time::Duration;

use axum::extract::FromRequestParts;
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::{ParcelSeq, Part, Session};
use posthouse_spec::AccountId;
use posthouse_spec::client::Refusal;

use super::usage::Usage;
use crate::app::{App, RequestIntake, ShardApp};
use crate::cluster::admission::Admission;
use crate::error::ApiError;
use crate::sessions::SessionContext;

/// Maximum time that a request waits until its shard knows the device.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(10);

/// Extracts the session of a request; the request is refused without one.
pub(super) struct Caller(pub(super) Session);

impl Deref for Caller {
    type Target = MailboxKey;

    fn deref(&self) -> &MailboxKey {
        &self.0.who
    }
}

/// Extracts the account of a request that has a valid session, for endpoints that do not require one.
pub(super) struct OptionalCaller(pub(super) Option<AccountId>);

/// Returns the bearer token of a request.
pub(super) fn bearer(parts: &Parts) -> Option<&str> {
    let value = parts.headers.get(AUTHORIZATION)?.to_str().ok()?;
    let (scheme, token) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

impl FromRequestParts<App> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, ApiError> {
        let token = bearer(parts).ok_or_else(|| {
            ApiError::new(
                Refusal::Unauthenticated,
                "no session token; log in and send it as `Authorization: Bearer TOKEN`",
            )
        })?;
        let session = app.accounts.session(token).await?;
        admit(parts, &app.reception, session.who.account)?;
        Ok(Self(session))
    }
}

/// A shard relies on the owner, which has checked the session.
impl FromRequestParts<ShardApp> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, app: &ShardApp) -> Result<Self, ApiError> {
        let busy = || {
            ApiError::new(Refusal::Busy, "the relay cannot store anything now; try again in a few seconds")
        };
        let SessionContext { store, catch_up, sessions, .. } = &*app.sockets;
        let admission =
            Admission::read(&parts.headers).filter(|admission| admission.shard() == store.layout().part);
        let (admission, catch_up) = admission.zip(catch_up.as_ref()).ok_or_else(busy)?;
        let is_known = async {
            catch_up.first().await;
            store.until_received(Part::OWNER, ParcelSeq(admission.lane_head)).await;
        };
        tokio::select! {
            known = tokio::time::timeout(CATCH_UP_TIMEOUT, is_known) => known.map_err(|_| busy())?,
            () = sessions.stopped() => return Err(busy()),
        }
        let session = admission.session();
        admit(parts, &app.reception, session.who.account)?;
        Ok(Self(session))
    }
}

impl FromRequestParts<App> for OptionalCaller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, ApiError> {
        let Some(token) = bearer(parts) else { return Ok(Self(None)) };
        let Ok(session) = app.accounts.session(token).await else { return Ok(Self(None)) };
        admit(parts, &app.reception, session.who.account)?;
        Ok(Self(Some(session.who.account)))
    }
}

/// Counts a request for its account. What a node asks on behalf of a client is not counted.
fn admit(parts: &Parts, intake: &RequestIntake, account: AccountId) -> Result<(), ApiError> {
    parts.extensions.get::<Usage>().map_or(Ok(()), |usage| usage.admit(intake, account))
}
