//! The HTTP client for the certificate authority. `check` and the renewal use the same one, so they agree about proxies and roots.

use std::time::Duration;

use axum::http::{Request, Response};
use bytes::Bytes;
use futures::future::BoxFuture;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use posthouse_relay_config::AcmeSettings;

use super::error::AcmeError;

/// Maximum time for a connection, and for an answer. Some authorities need a minute to issue a certificate.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);
const TIMEOUT: Duration = Duration::from_secs(120);

/// A client that obeys `HTTPS_PROXY`.
pub(super) struct AuthorityClient(pub(super) reqwest::Client);

impl AuthorityClient {
    /// Creates a client. Sends nothing.
    pub(super) fn new(settings: &AcmeSettings) -> Result<Self, AcmeError> {
        let mut client = reqwest::Client::builder()
            .https_only(true)
            .redirect(reqwest::redirect::Policy::none())
            .user_agent(concat!("posthouse-relay/", env!("CARGO_PKG_VERSION")))
            .connect_timeout(CONNECT_TIMEOUT)
            .timeout(TIMEOUT);
        if let Some(root) = &settings.root {
            let unreadable = |error: &dyn std::fmt::Display| {
                AcmeError::Certificate(format!("read from {} (acme.root): {error}", root.display()))
            };
            let pem = std::fs::read(root).map_err(|error| unreadable(&error))?;
            let root = reqwest::Certificate::from_pem(&pem).map_err(|error| unreadable(&error))?;
            client = client.tls_certs_only([root]);
        }
        Ok(Self(client.build().map_err(failed)?))
    }
}

impl HttpClient for AuthorityClient {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        let client = self.0.clone();
        Box::pin(async move {
            let request = reqwest::Request::try_from(request.map(reqwest::Body::wrap)).map_err(failed)?;
            let answer = client.execute(request).await.map_err(failed)?;
            Ok(BytesResponse::from(Response::<reqwest::Body>::from(answer)))
        })
    }
}

/// Returns the innermost reason of an error. The outer ones say only that a request has failed.
pub(super) fn cause(error: &reqwest::Error) -> String {
    let cause = std::iter::successors(Some(error as &dyn std::error::Error), |error| error.source()).last();
    cause.map_or_else(|| error.to_string(), ToString::to_string)
}

fn failed(error: reqwest::Error) -> Error {
    Error::Other(format!("it cannot be reached ({}); run `posthouse-relay check`", cause(&error)).into())
}
