//! Requests through a browser. It resolves names and checks certificates, and does not say why a request has failed.

mod socket;

use std::error::Error;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::LocalBoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use reqwest::header::HeaderMap;
use reqwest::{Body, Client, RequestBuilder, StatusCode};
use send_wrapper::SendWrapper;

pub(crate) use self::socket::{SocketReader, SocketWriter, open_socket};
use crate::connection::url::RelayUrl;
use crate::error::ClientError;

/// A browser follows redirects by itself.
pub(crate) const SEES_REDIRECTS: bool = false;
/// Maximum number of chunks that are requested at once. With HTTP/1.1 a browser runs only six requests, and the others would time out.
pub(crate) const MAX_CHUNKS_AT_ONCE: usize = 4;
/// Time for which an upload may show no progress although it goes on. A browser shows none: this allows 4 KB a second.
pub(crate) const UNSEEN_UPLOAD: Duration = Duration::from_secs(240);

/// The head of a response, and its body.
pub(crate) struct Response {
    status: StatusCode,
    headers: HeaderMap,
    body: SendWrapper<LocalBoxStream<'static, reqwest::Result<Bytes>>>,
}

impl Response {
    pub(crate) fn status(&self) -> StatusCode {
        self.status
    }

    pub(crate) fn headers(&self) -> &HeaderMap {
        &self.headers
    }

    /// Returns the next part of the body.
    pub(crate) async fn chunk(&mut self) -> reqwest::Result<Option<Bytes>> {
        self.body.try_next().await
    }
}

pub(crate) fn for_requests(_: &RelayUrl) -> Result<Client, ClientError> {
    Ok(Client::new())
}

pub(crate) use {for_requests as for_untrusted_domain, for_requests as for_websocket};

/// Sends a request. The answer of another address than the one that was asked counts as the redirect that led there.
pub(crate) fn send(request: RequestBuilder) -> impl Future<Output = reqwest::Result<Response>> + Send {
    SendWrapper::new(async move {
        let (client, request) = request.build_split();
        let request = request?;
        let asked = request.url().clone();
        let response = client.execute(request).await?;
        let status = if *response.url() == asked { response.status() } else { StatusCode::FOUND };
        let headers = response.headers().clone();
        Ok(Response { status, headers, body: SendWrapper::new(response.bytes_stream().boxed_local()) })
    })
}

/// Returns a body, and calls `sent` with its length.
pub(crate) fn watched_body(bytes: Bytes, sent: impl Fn(u64)) -> Body {
    sent(bytes.len() as u64);
    bytes.into()
}

/// Explains why a relay was not reached.
pub(crate) fn explain(_: &RelayUrl, error: &(dyn Error + 'static)) -> String {
    match error.downcast_ref::<reqwest::Error>() {
        Some(error) if error.is_timeout() => "the request timed out. Check the network".to_owned(),
        _ => "the browser got no response. Check the network and the address. Relays older than version 0.3 \
             do not support the web app"
            .to_owned(),
    }
}
