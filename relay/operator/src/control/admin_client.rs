//! Sends the operator's requests to the running relay, or answers them from the store of a stopped one.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::Request;
use axum::http::header::CONTENT_TYPE;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::manifest;
use posthouse_relay_services::app::Clock;
use posthouse_relay_services::inquiries::Inquiries;
use posthouse_relay_store::Store;
use reqwest::Method;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tower_service::Service as _;

use super::client::{ControlClient, ControlError};
use crate::api::reply::ControlFailure;
use crate::api::{Administration, table};
use crate::peers::stopped;
use crate::peers::stopped::OpenStoreError;

/// Number of attempts, and the pause between them, while a relay is starting or stopping.
const TRIES: u32 = 50;
const PAUSE: Duration = Duration::from_millis(100);

/// Why there is no access to a relay.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    /// The control socket cannot be used.
    #[error(transparent)]
    Control(#[from] ControlError),
    /// The store of the stopped relay cannot be opened.
    #[error(transparent)]
    Store(#[from] OpenStoreError),
}

/// Access to a relay for the operator's commands.
pub struct AdminClient(Relay);

enum Relay {
    Running(ControlClient),
    /// It cannot start until [`AdminClient::close`].
    Stopped(StoppedRelay),
}

/// The store of a stopped relay, with the routes.
struct StoppedRelay {
    store: Store,
    router: axum::Router,
}

impl AdminClient {
    /// Connects to the running relay, or opens the store of a stopped one.
    ///
    /// # Errors
    /// The folder belongs to no relay, or neither the socket nor the store can be used.
    pub async fn connect(settings: &Settings, clock: Clock) -> Result<Self, ConnectError> {
        let mut tries = 0;
        let (store, rules) = loop {
            if let Some(relay) = ControlClient::if_any(&settings.data).await? {
                return Ok(Self(Relay::Running(relay)));
            }
            match stopped::open(settings).await {
                Ok(opened) => break opened,
                Err(OpenStoreError::Busy(_)) if tries < TRIES => tokio::time::sleep(PAUSE).await,
                Err(error) => return Err(error.into()),
            }
            tries += 1;
        };
        let newest = manifest::newest(&settings.data, &settings.domain).ok().flatten();
        let client_url = newest.map(|newest| newest.client_url.to_string());
        let client_url = settings.public_url.clone().or(client_url);
        let client_url = client_url.unwrap_or_else(|| format!("https://{}", settings.domain)).into();
        let files_quota = settings.media.limits.quota;
        let admin = Administration {
            store: store.clone(),
            clock,
            rules,
            network: None,
            sessions: None,
            inquiries: Inquiries::while_stopped(store.clone()),
            blobs: None,
            client_url,
            files_quota,
            directory: settings.directory.clone(),
            mail: settings.codes.as_ref().and_then(|codes| codes.mail.clone()).map(Arc::new),
            sign_in: settings.sign_in.clone().map(Arc::new),
        };
        Ok(Self(Relay::Stopped(StoppedRelay { store, router: table::stopped(admin) })))
    }

    /// Returns whether the relay runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        matches!(self.0, Relay::Running(_))
    }

    /// Sends a GET request.
    ///
    /// # Errors
    /// The relay refuses the request, or fails.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T, ControlError> {
        self.decode(&self.send(Method::GET, path, None).await?)
    }

    /// Sends a request with a JSON body. `path` starts with a slash.
    ///
    /// # Errors
    /// The relay refuses the request, or fails.
    pub async fn call<T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<T, ControlError> {
        let body = serde_json::to_vec(body).map_err(ControlFailure::failed)?;
        self.decode(&self.send(method, path, Some(body)).await?)
    }

    /// Closes the store of a stopped relay.
    pub async fn close(self) {
        if let Relay::Stopped(relay) = self.0 {
            relay.store.close().await;
        }
    }

    /// Sends a request, and returns the body of a successful answer.
    fn send<'a>(
        &'a self,
        method: Method,
        path: &'a str,
        body: Option<Vec<u8>>,
    ) -> BoxFuture<'a, Result<Bytes, ControlError>> {
        match &self.0 {
            Relay::Running(relay) => relay.send(method, path, body),
            Relay::Stopped(relay) => relay.send(method, path, body).boxed(),
        }
    }

    fn decode<T: DeserializeOwned>(&self, body: &[u8]) -> Result<T, ControlError> {
        serde_json::from_slice(body).map_err(|error| match &self.0 {
            Relay::Running(relay) => relay.undecodable(&error),
            Relay::Stopped(relay) => relay.broken(&error),
        })
    }
}

impl StoppedRelay {
    fn broken(&self, error: &dyn std::fmt::Display) -> ControlError {
        ControlError::Broken { path: self.store.folder().to_owned(), why: error.to_string() }
    }

    async fn send(&self, method: Method, path: &str, body: Option<Vec<u8>>) -> Result<Bytes, ControlError> {
        let request = Request::builder().method(method).uri(path).header(CONTENT_TYPE, "application/json");
        let request =
            request.body(body.map_or_else(Body::empty, Body::from)).map_err(|error| self.broken(&error))?;
        let Ok(response) = self.router.clone().call(request).await;
        let status = response.status();
        let body = axum::body::to_bytes(response.into_body(), usize::MAX).await;
        let body = body.map_err(|error| self.broken(&error))?;
        if status.is_success() {
            return Ok(body);
        }
        let failure: ControlFailure = serde_json::from_slice(&body)
            .unwrap_or_else(|_| ControlFailure::failed(String::from_utf8_lossy(&body)));
        Err(failure.with_status(status).into())
    }
}
