//! A node's ways to all parts of the store.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::http::HeaderValue;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use axum::response::Response;
use axum::routing::any;
use posthouse_relay_store::Part;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::time::{Instant, timeout_at};
use tokio_util::sync::CancellationToken;

use super::admission::{ADMIT, Admission};
use super::forward::{PATIENCE, unavailable};
use super::owner::{Owner, Port};

/// The paths that a device's shard serves, if the store has shards.
pub(crate) const SHARD_PATHS: [&str; 5] =
    ["/v1/mailbox", "/v1/mailbox/ephemerals", "/v1/wake", "/v1/wake/mutes", "/v1/wake/test"];

/// Maximum size of the answer of another part, bytes.
const MAX_ANSWER: usize = 16 * 1024 * 1024;
/// Maximum time for an answer, after a node that has the part was found.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);

/// The ways to the owner and to each shard. Clones share them.
#[derive(Clone)]
pub struct Routes(Arc<[Owner]>);

impl Routes {
    /// Creates the ways for a store with a number of shards, which is 0 if it is not split.
    #[must_use]
    pub fn new(shards: u8) -> Self {
        Self((0..=shards).map(|_| Owner::default()).collect())
    }

    /// Returns the way to the owner.
    #[must_use]
    pub fn owner(&self) -> &Owner {
        &self.0[0]
    }

    /// Returns the way to the node that has a part, if the store has such a part.
    #[must_use]
    pub fn to(&self, part: Part) -> Option<&Owner> {
        self.0.get(usize::from(part.0))
    }

    /// Returns the number of shards.
    #[must_use]
    pub fn shards(&self) -> u8 {
        u8::try_from(self.0.len() - 1).unwrap_or(u8::MAX)
    }

    /// Sends a request with a JSON body to a part, and returns its answer.
    ///
    /// # Errors
    /// No node has the part, or it does not answer, or it refuses.
    pub async fn ask<T: DeserializeOwned>(
        &self,
        part: Part,
        path: &str,
        request: &(impl Serialize + Sync),
    ) -> anyhow::Result<T> {
        let request = Body::from(serde_json::to_vec(request)?);
        let (answer, _) = self.open(part, path, request).await?;
        let answer = tokio::time::timeout(ANSWER_TIMEOUT, to_bytes(answer, MAX_ANSWER)).await??;
        Ok(serde_json::from_slice(&answer)?)
    }

    /// Posts a body to a part. Returns the body of the answer, and the token that is cancelled when its route ends.
    pub(crate) async fn open(
        &self,
        part: Part,
        path: &str,
        body: Body,
    ) -> anyhow::Result<(Body, CancellationToken)> {
        let request = Request::post(path).header(CONTENT_TYPE, "application/json").body(body)?;
        let (route, deadline) = (self.to(part).context("there is no such shard")?, Instant::now() + PATIENCE);
        let answer =
            timeout_at(deadline + ANSWER_TIMEOUT, Box::pin(route.send(Port::Nodes, request, deadline))).await;
        let (answer, ended) = answer.ok().flatten().with_context(|| format!("{part} does not answer"))?;
        if !answer.status().is_success() {
            let why =
                timeout_at(deadline + ANSWER_TIMEOUT, to_bytes(answer.into_body(), MAX_ANSWER)).await??;
            anyhow::bail!("{part} refuses: {}", String::from_utf8_lossy(&why));
        }
        Ok((answer.into_body(), ended))
    }

    /// Returns a router for the requests that a device's shard answers.
    pub fn router_to_shards(&self) -> Router {
        let routes = self.clone();
        let forward = any(move |request| async move {
            let sent = routes.send_to_mailbox(Port::Clients, request, Instant::now() + PATIENCE).await;
            sent.map_or_else(|refusal| refusal, |(response, _)| response)
        });
        SHARD_PATHS.into_iter().fold(Router::new(), |router, path| router.route(path, forward.clone()))
    }

    /// Sends a device's request to the part with its mailbox. Returns the response, and the token that is cancelled when its route
    /// ends. The error is the answer for the client.
    pub(super) async fn send_to_mailbox(
        &self,
        port: Port,
        mut request: Request,
        deadline: Instant,
    ) -> Result<(Response, CancellationToken), Response> {
        let mut route = Some(self.owner());
        if self.shards() > 0 {
            let admission = self.admit(request.headers().get(AUTHORIZATION).cloned(), deadline).await?;
            admission.write(request.headers_mut());
            route = self.to(admission.shard());
        }
        let route = route.ok_or_else(|| unavailable(Port::Clients))?;
        route.send(port, request, deadline).await.ok_or_else(|| unavailable(Port::Clients))
    }

    /// Lets the owner check a session.
    async fn admit(&self, session: Option<HeaderValue>, deadline: Instant) -> Result<Admission, Response> {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = axum::http::Uri::from_static(ADMIT);
        request.headers_mut().extend(session.map(|session| (AUTHORIZATION, session)));
        let answer = self.owner().send(Port::Nodes, request, deadline).await;
        let (answer, _) = answer.ok_or_else(|| unavailable(Port::Clients))?;
        if !answer.status().is_success() {
            return Err(answer);
        }
        Admission::read(answer.headers()).ok_or_else(|| unavailable(Port::Clients))
    }
}
