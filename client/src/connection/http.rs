//! HTTP requests to the relay, and the login session that most of them need.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use posthouse_crypto::BlobToken;
use posthouse_runtime::time;
use posthouse_runtime::time::timeout;
use posthouse_spec::account::Login;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    BLOB_TOKEN_HEADER, Base64, BlobStatus, ChallengeRequest, ChallengeResponse, ErrorBody, LoginRequest,
    LoginResponse,
};
use posthouse_spec::limits::{MAX_BLOB_CHUNK, MAX_CLOCK_SKEW_MS, MAX_HTTP_RESPONSE, MIN_TRANSFER_RATE};
use posthouse_spec::manifest::{CHAIN_PATH, Manifest, WELL_KNOWN_PATH};
use posthouse_spec::{BlobName, ManifestSeq, Millis, Signed};
use reqwest::header::RANGE;
use reqwest::{Method, RequestBuilder, StatusCode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::{Mutex, OnceCell};

use super::storage::StorageDownloads;
use super::system::{self, Response};
use super::url::RelayUrl;
use crate::clock;
use crate::error::ClientError;
use crate::vault::account::owner::Owner;

/// Timeout of a request. The relay may have to ask another relay first.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(60);
/// Time without progress after which the transfer of a chunk is given up.
const SILENCE: Duration = Duration::from_secs(30);
/// Timeout of a login, which the relay answers alone.
const LOGIN_TIMEOUT: Duration = Duration::from_secs(30);

/// Builds a request, again for each attempt. Not generic, so that the code that sends it is compiled once.
type BuildRequest<'a> = &'a (dyn Fn() -> RequestBuilder + Sync);
/// Returns whether the body of a request has made progress since the last call.
type IsMoving<'a> = &'a (dyn Fn() -> bool + Sync);

/// Client of this account's relay.
pub(crate) struct Relay {
    http: parking_lot::Mutex<reqwest::Client>,
    /// HTTP client for WebSockets, created on first use.
    upgrades: OnceCell<reqwest::Client>,
    url: RelayUrl,
    session: Mutex<Session>,
    has_brief_sessions: bool,
    notices: AtomicBool,
    /// Whether the relay has said that the account has left it.
    pub(crate) was_left: AtomicBool,
    /// When a lasting connection asks for notices.
    notices_due: parking_lot::Mutex<Option<time::Instant>>,
    storage: StorageDownloads,
}

#[derive(Default)]
struct Session {
    token: Option<Arc<str>>,
    /// Milliseconds by which this device's clock is ahead of the relay's. Negative if it is behind.
    clock_ahead: i64,
}

/// What a login brings.
struct LoggedIn {
    token: Arc<str>,
    clock_ahead: i64,
    notices: bool,
}

impl Relay {
    /// Creates a client. Sends nothing.
    pub(crate) fn new(url: RelayUrl) -> Result<Self, ClientError> {
        let http = parking_lot::Mutex::new(system::for_requests(&url)?);
        Ok(Self {
            http,
            upgrades: OnceCell::new(),
            url,
            session: Mutex::default(),
            has_brief_sessions: false,
            notices: AtomicBool::new(false),
            was_left: AtomicBool::new(false),
            notices_due: parking_lot::Mutex::default(),
            storage: StorageDownloads::default(),
        })
    }

    /// Asks for sessions that the relay soon forgets. A peek cannot keep its token, so each one logs in.
    pub(crate) fn with_brief_sessions(mut self) -> Self {
        self.has_brief_sessions = true;
        self
    }

    fn http(&self) -> reqwest::Client {
        self.http.lock().clone()
    }

    /// Lets further requests use new connections. After a change of network, the open ones accept a request and never answer.
    pub(crate) fn drop_connections(&self) {
        match system::for_requests(&self.url) {
            Ok(http) => *self.http.lock() = http,
            Err(error) => tracing::info!(%error, "the connections to the relay cannot be replaced"),
        }
    }

    /// Returns the HTTP client for WebSockets.
    pub(super) async fn upgrades(&self) -> Result<&reqwest::Client, ClientError> {
        self.upgrades.get_or_try_init(async || system::for_websocket(&self.url)).await
    }

    /// Returns the URL of the relay.
    pub(crate) fn url(&self) -> &RelayUrl {
        &self.url
    }

    /// Returns the clock offset as of the last login, if it exceeds the tolerance of the network.
    /// Milliseconds, positive if this device's clock is ahead.
    pub(crate) async fn clock_offset(&self) -> Option<i64> {
        let ahead = self.session.lock().await.clock_ahead;
        (ahead.unsigned_abs() > MAX_CLOCK_SKEW_MS).then_some(ahead)
    }

    /// Returns the time for signed claims: corrected by the relay's clock if this device's clock is
    /// wrong. Otherwise nobody could invite this device.
    pub(crate) async fn time(&self) -> Millis {
        let now = clock::now();
        match self.clock_offset().await {
            Some(ahead) if ahead > 0 => Millis(now.0.saturating_sub(ahead.unsigned_abs())),
            Some(behind) => now.after(behind.unsigned_abs()),
            None => now,
        }
    }

    /// Returns the time at the relay, as the last login has measured it.
    pub(crate) async fn own_time(&self) -> Millis {
        let ahead = self.session.lock().await.clock_ahead;
        Millis(clock::now().0.saturating_add_signed(ahead.saturating_neg()))
    }

    /// Fetches the relay's own manifest, without verifying it.
    pub(crate) async fn manifest(&self, doing: &str) -> Result<Signed<Manifest>, ClientError> {
        self.fetch_manifest(doing, WELL_KNOWN_PATH).await
    }

    /// Fetches one of the relay's earlier manifests, without verifying it.
    pub(crate) async fn manifest_at(
        &self,
        doing: &str,
        seq: ManifestSeq,
    ) -> Result<Signed<Manifest>, ClientError> {
        self.fetch_manifest(doing, &format!("{CHAIN_PATH}/{seq}")).await
    }

    async fn fetch_manifest(&self, doing: &str, path: &str) -> Result<Signed<Manifest>, ClientError> {
        let bytes = self.fetch(doing, self.request(Method::GET, path, None::<&()>)).await?;
        Signed::from_bytes(bytes.into()).map_err(|fault| self.wrong(doing, &fault.to_string()))
    }

    /// Sends a POST request without a session.
    pub(crate) async fn post_unauthenticated<T: DeserializeOwned>(
        &self,
        doing: &str,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<T, ClientError> {
        self.request_unauthenticated(doing, Method::POST, path, Some(body)).await
    }

    /// Sends a GET request without a session.
    pub(crate) async fn get_unauthenticated<T: DeserializeOwned>(
        &self,
        doing: &str,
        path: &str,
    ) -> Result<T, ClientError> {
        self.request_unauthenticated(doing, Method::GET, path, None::<&()>).await
    }

    /// Sends a request without a session.
    pub(crate) async fn request_unauthenticated<T: DeserializeOwned>(
        &self,
        doing: &str,
        method: Method,
        path: &str,
        body: Option<&(impl Serialize + Sync)>,
    ) -> Result<T, ClientError> {
        self.json(doing, &self.fetch(doing, self.request(method, path, body)).await?)
    }

    /// Sends a request that needs no session, with the current token if there is one. Relays have
    /// higher limits for devices that they know.
    pub(crate) async fn request_with_known_session<T: DeserializeOwned>(
        &self,
        doing: &str,
        method: Method,
        path: &str,
        body: Option<&(impl Serialize + Sync)>,
    ) -> Result<T, ClientError> {
        let mut request = self.request(method, path, body);
        if let Some(token) = &self.session.lock().await.token {
            request = request.bearer_auth(token);
        }
        self.json(doing, &self.fetch(doing, request).await?)
    }

    pub(super) fn request(
        &self,
        method: Method,
        path: &str,
        body: Option<&impl Serialize>,
    ) -> RequestBuilder {
        self.untimed_request(method, path, body).timeout(ANSWER_TIMEOUT)
    }

    fn untimed_request(&self, method: Method, path: &str, body: Option<&impl Serialize>) -> RequestBuilder {
        let request = self.http().request(method, self.url.http(path));
        match body {
            Some(body) => request.json(body),
            None => request,
        }
    }

    /// Sends a request, and returns the body of its successful response.
    pub(super) async fn fetch(&self, doing: &str, request: RequestBuilder) -> Result<Vec<u8>, ClientError> {
        let response = system::send(request).await.map_err(|error| self.unreachable(doing, &error))?;
        let response = self.check_status(doing, response).await?;
        self.body(doing, response).await
    }

    /// Sends a request with a session. Logs in if there is none, and once more if the relay no
    /// longer accepts the token.
    pub(crate) async fn ask<T: DeserializeOwned>(
        &self,
        owner: &Owner,
        doing: &str,
        method: Method,
        path: &str,
        body: Option<&(impl Serialize + Sync)>,
    ) -> Result<T, ClientError> {
        self.ask_large(owner, doing, method, path, body, 0).await
    }

    /// Like [`Relay::ask`], for a request in which `bytes` may have to cross slow links before the answer begins.
    pub(crate) async fn ask_large<T: DeserializeOwned>(
        &self,
        owner: &Owner,
        doing: &str,
        method: Method,
        path: &str,
        body: Option<&(impl Serialize + Sync)>,
        bytes: usize,
    ) -> Result<T, ClientError> {
        let build = || self.untimed_request(method.clone(), path, body);
        self.json(doing, &self.fetch_with_session(owner, doing, &build, bytes).await?)
    }

    async fn fetch_with_session(
        &self,
        owner: &Owner,
        doing: &str,
        build: BuildRequest<'_>,
        bytes: usize,
    ) -> Result<Vec<u8>, ClientError> {
        let (began, extra) = (time::Instant::now(), transfer_time(bytes));
        let may_be_moving = || !extra.is_zero() && began.elapsed() < ANSWER_TIMEOUT + extra;
        let response = self.with_session(owner, doing, build, &may_be_moving).await?;
        self.body(doing, response).await
    }

    /// Deletes something on the relay.
    pub(crate) async fn delete(&self, owner: &Owner, doing: &str, path: &str) -> Result<(), ClientError> {
        let build = || self.http().delete(self.url.http(path)).timeout(ANSWER_TIMEOUT);
        self.with_session(owner, doing, &build, &|| false).await.map(drop)
    }

    /// Sends a request with the session token. Logs in if there is none, and once more if the relay no
    /// longer accepts the token. Gives up if there is no answer for [`ANSWER_TIMEOUT`], in which the
    /// request has made no progress either.
    async fn with_session(
        &self,
        owner: &Owner,
        doing: &str,
        build: BuildRequest<'_>,
        is_moving: IsMoving<'_>,
    ) -> Result<Response, ClientError> {
        self.with_session_accepting(None, owner, doing, build, is_moving).await
    }

    /// As [`Relay::with_session`], but also returns a response with the status `accepted`.
    async fn with_session_accepting(
        &self,
        accepted: Option<StatusCode>,
        owner: &Owner,
        doing: &str,
        build: BuildRequest<'_>,
        is_moving: IsMoving<'_>,
    ) -> Result<Response, ClientError> {
        let mut retried = false;
        loop {
            let token = self.token(owner).await?;
            let sending = system::send(build().bearer_auth(&token));
            tokio::pin!(sending);
            let response = loop {
                match timeout(ANSWER_TIMEOUT, &mut sending).await {
                    Ok(response) => break response.map_err(|error| self.unreachable(doing, &error))?,
                    Err(_) if is_moving() => {}
                    Err(_) => return Err(self.timed_out(doing, ANSWER_TIMEOUT)),
                }
            };
            if Some(response.status()) == accepted {
                return Ok(response);
            }
            match self.check_status(doing, response).await {
                Err(ClientError::Refused { reason: Refusal::Unauthenticated, .. }) if !retried => {
                    retried = true;
                    self.forget_token(&token).await;
                }
                checked => return checked,
            }
        }
    }

    /// Uploads a chunk of a file. A slow connection may take long; the upload is given up when nothing
    /// was sent for [`ANSWER_TIMEOUT`]. `sent` gets the number of bytes of each part.
    pub(crate) async fn put_chunk(
        &self,
        owner: &Owner,
        path: &str,
        chunk: Bytes,
        sent: impl Fn(u64) + Clone + Send + Sync + 'static,
    ) -> Result<(), ClientError> {
        let doing = "upload a file";
        let (has_moved, began) = (Arc::new(AtomicBool::new(false)), time::Instant::now());
        let build = || {
            let (sent, has_moved) = (sent.clone(), Arc::clone(&has_moved));
            let body = system::watched_body(chunk.clone(), move |len| {
                has_moved.store(true, Ordering::Relaxed);
                sent(len);
            });
            self.http().request(Method::PUT, self.url.http(path)).body(body)
        };
        let is_moving =
            || has_moved.swap(false, Ordering::Relaxed) || began.elapsed() < system::UNSEEN_UPLOAD;
        self.with_session(owner, doing, &build, &is_moving).await.map(drop)
    }

    /// Asks the relay to keep a file for this account that it has already. Returns until when it does.
    pub(crate) async fn keep_blob(
        &self,
        owner: &Owner,
        blob: &BlobName,
        token: &BlobToken,
    ) -> Result<BlobStatus, ClientError> {
        let doing = "keep a file";
        let build = || {
            let request = self.http().request(Method::PUT, self.url.http(&format!("/v1/blobs/{blob}")));
            request.header(BLOB_TOKEN_HEADER, hex::encode(token.as_bytes()))
        };
        let response = self.with_session(owner, doing, &build, &|| false).await?;
        self.json(doing, &self.body(doing, response).await?)
    }

    /// Downloads a chunk of a file, or what is missing of it at the end of `chunk`. After an error `chunk`
    /// contains what has arrived, so that another call continues there. With `unchecked` the relay need not check its
    /// hash, and may redirect to its storage.
    pub(crate) async fn get_chunk(
        &self,
        owner: &Owner,
        path: &str,
        token: &BlobToken,
        unchecked: bool,
        chunk: &mut Vec<u8>,
        received: impl Fn(u64),
    ) -> Result<(), ClientError> {
        let doing = "download a file";
        let from = chunk.len();
        let ask = async |may_redirect: bool| {
            let unchecked = if unchecked { "&unchecked=true" } else { "" };
            let redirect = if may_redirect { "&redirect=true" } else { "" };
            let build = || {
                let request =
                    self.http().request(Method::GET, self.url.http(&format!("{path}{unchecked}{redirect}")));
                let request = request.header(BLOB_TOKEN_HEADER, hex::encode(token.as_bytes()));
                if from > 0 { request.header(RANGE, format!("bytes={from}-")) } else { request }
            };
            let accepted = may_redirect.then_some(StatusCode::TEMPORARY_REDIRECT);
            self.with_session_accepting(accepted, owner, doing, &build, &|| false).await
        };
        let mut response = ask(unchecked && self.storage.is_reachable()).await?;
        if response.status() == StatusCode::TEMPORARY_REDIRECT {
            response = match self.storage.follow(&self.url, &response, from).await {
                Some(found) => found,
                None => ask(false).await?,
            };
        }
        if response.status() != StatusCode::PARTIAL_CONTENT {
            chunk.clear();
        }
        loop {
            let part = timeout(SILENCE, response.chunk()).await;
            let part = part.map_err(|_| self.timed_out(doing, SILENCE))?;
            let Some(part) = part.map_err(|error| self.unreachable(doing, &error))? else { return Ok(()) };
            if chunk.len() + part.len() > MAX_BLOB_CHUNK {
                return Err(self.wrong(doing, "it sent more than a chunk"));
            }
            received(part.len() as u64);
            chunk.extend_from_slice(&part);
        }
    }

    /// Returns the session token. Logs in if there is none.
    pub(crate) async fn token(&self, owner: &Owner) -> Result<Arc<str>, ClientError> {
        let mut session = self.session.lock().await;
        if let Some(token) = &session.token {
            return Ok(token.clone());
        }
        let doing = format!("log in as {}", owner.alias);
        let login = timeout(LOGIN_TIMEOUT, self.login(owner, &doing)).await;
        let login = login.unwrap_or_else(|_| Err(self.timed_out(&doing, LOGIN_TIMEOUT)))?;
        let LoggedIn { token, clock_ahead, notices } = login;
        self.notices.store(notices, Ordering::Relaxed);
        *session = Session { token: Some(token.clone()), clock_ahead };
        Ok(token)
    }

    /// Returns whether the relay has said at the last login that it has notices for this device.
    pub(crate) fn has_notices(&self) -> bool {
        self.notices.swap(false, Ordering::Relaxed)
    }

    /// Returns when to ask for notices, which connections share. `later` applies if that is not known yet.
    pub(crate) fn notices_due(&self, later: time::Instant) -> time::Instant {
        let mut due = self.notices_due.lock();
        *due.get_or_insert(later)
    }

    /// Sets when to ask for notices again.
    pub(crate) fn set_notices_due(&self, at: time::Instant) {
        *self.notices_due.lock() = Some(at);
    }

    /// Drops a token that the relay no longer accepts.
    pub(crate) async fn forget_token(&self, token: &str) {
        let mut session = self.session.lock().await;
        if session.token.as_deref() == Some(token) {
            session.token = None;
        }
    }

    async fn login(&self, owner: &Owner, doing: &str) -> Result<LoggedIn, ClientError> {
        let (account, device) = (owner.account.id(), owner.device.device_id());
        let challenge: ChallengeResponse =
            self.post_unauthenticated(doing, "/v1/challenges", &ChallengeRequest { account, device }).await?;
        if challenge.domain != owner.alias.domain {
            return Err(ClientError::OtherRelay {
                url: self.url.as_str().to_owned(),
                expected: owner.alias.domain.clone(),
                found: challenge.domain,
            });
        }
        let ahead = ahead_of(clock::now(), challenge.now);
        let octets: Octets<32> = Octets::new(challenge.challenge.0)
            .map_err(|fault| self.wrong(doing, &format!("the challenge: {fault}")))?;
        let login =
            owner.device.sign(&Login { domain: challenge.domain, account, device, challenge: octets });
        let answer: LoginResponse = self
            .post_unauthenticated(
                doing,
                "/v1/sessions",
                &LoginRequest { login: Base64::of(&login), brief: self.has_brief_sessions },
            )
            .await?;
        self.was_left.store(answer.moved.is_some(), Ordering::Relaxed);
        Ok(LoggedIn { token: answer.token.into(), clock_ahead: ahead, notices: answer.notices })
    }

    fn json<T: DeserializeOwned>(&self, doing: &str, body: &[u8]) -> Result<T, ClientError> {
        serde_json::from_slice(body).map_err(|error| self.wrong(doing, &format!("its JSON: {error}")))
    }

    /// Reads a response body up to the maximum length. It may take as long as the slowest supported link needs.
    async fn body(&self, doing: &str, mut response: Response) -> Result<Vec<u8>, ClientError> {
        let (mut body, began) = (Vec::new(), time::Instant::now());
        loop {
            let left = (ANSWER_TIMEOUT + transfer_time(body.len())).saturating_sub(began.elapsed());
            let chunk = timeout(left.min(ANSWER_TIMEOUT), response.chunk()).await;
            let chunk = chunk.map_err(|_| self.timed_out(doing, ANSWER_TIMEOUT))?;
            let Some(chunk) = chunk.map_err(|error| self.unreachable(doing, &error))? else {
                return Ok(body);
            };
            if body.len() + chunk.len() > MAX_HTTP_RESPONSE {
                return Err(self.wrong(doing, "the response exceeds the maximum length"));
            }
            body.extend_from_slice(&chunk);
        }
    }

    /// Returns a successful response, and converts any other to an error.
    pub(super) async fn check_status(
        &self,
        doing: &str,
        response: Response,
    ) -> Result<Response, ClientError> {
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let body = self.body(doing, response).await?;
        let Ok(said) = serde_json::from_slice::<ErrorBody>(&body) else {
            return Err(self.unexplained_status(doing, status));
        };
        Err(ClientError::Refused { doing: doing.to_owned(), reason: said.why(), detail: said.detail })
    }

    fn unexplained_status(&self, doing: &str, status: StatusCode) -> ClientError {
        // A proxy answers so while the relay behind it is down.
        if status.is_server_error() {
            return ClientError::Unreachable {
                url: self.url.as_str().to_owned(),
                doing: doing.to_owned(),
                why: format!(
                    "it is out of service (HTTP {status}). Try again later, or tell its administrator"
                ),
            };
        }
        let host = self.url.host();
        self.wrong(
            doing,
            &format!("HTTP {status} without a reason. Is there a relay at {host}? Check the spelling"),
        )
    }

    pub(crate) fn unreachable(&self, doing: &str, error: &(dyn std::error::Error + 'static)) -> ClientError {
        ClientError::Unreachable {
            url: self.url.as_str().to_owned(),
            doing: doing.to_owned(),
            why: system::explain(&self.url, error),
        }
    }

    /// Returns the error for a timeout.
    pub(crate) fn timed_out(&self, doing: &str, after: Duration) -> ClientError {
        ClientError::Unreachable {
            url: self.url.as_str().to_owned(),
            doing: doing.to_owned(),
            why: format!("it sent nothing for {} s", after.as_secs()),
        }
    }

    pub(crate) fn wrong(&self, doing: &str, why: &str) -> ClientError {
        ClientError::WrongAnswer {
            url: self.url.as_str().to_owned(),
            doing: doing.to_owned(),
            why: why.to_owned(),
        }
    }
}

/// Returns the time that the slowest supported link needs for this many bytes, in whole seconds.
fn transfer_time(bytes: usize) -> Duration {
    Duration::from_secs((bytes / MIN_TRANSFER_RATE) as u64)
}

fn ahead_of(ours: Millis, theirs: Millis) -> i64 {
    let apart = i64::try_from(ours.abs_diff(theirs)).unwrap_or(i64::MAX);
    if ours >= theirs { apart } else { -apart }
}
