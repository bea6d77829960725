//! Downloads from the storage of the relay, to which the relay may redirect.

use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use posthouse_runtime::time::timeout;
use posthouse_spec::address::is_internal;
use reqwest::header::{LOCATION, RANGE};
use reqwest::{Client, Url};
use tokio::sync::Mutex;

use super::system::{self, Response};
use super::url::RelayUrl;

/// Timeout until the storage answers.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);

/// Downloads from the storage of one relay. If this device cannot reach it, the relay passes the chunks on.
#[derive(Default)]
pub(super) struct StorageDownloads {
    is_unreachable: AtomicBool,
    /// The client for the server that was named last.
    client: Mutex<Option<(RelayUrl, Client)>>,
}

impl StorageDownloads {
    /// Returns whether the relay may redirect.
    pub(super) fn is_reachable(&self) -> bool {
        system::SEES_REDIRECTS && !self.is_unreachable.load(Ordering::Relaxed)
    }

    /// Requests what a redirection of `relay` names, from a position on. Returns `None` if that does not work, which is tried once.
    pub(super) async fn follow(
        &self,
        relay: &RelayUrl,
        redirection: &Response,
        from: usize,
    ) -> Option<Response> {
        let found = self.request(relay, redirection, from).await;
        if found.is_none() {
            self.is_unreachable.store(true, Ordering::Relaxed);
        }
        found
    }

    async fn request(&self, relay: &RelayUrl, redirection: &Response, from: usize) -> Option<Response> {
        let url = Url::parse(redirection.headers().get(LOCATION)?.to_str().ok()?).ok()?;
        // The URL is a secret that opens the chunk, and needs no other.
        let request = self.client(relay, &url).await?.get(url);
        let request = if from > 0 { request.header(RANGE, format!("bytes={from}-")) } else { request };
        match timeout(ANSWER_TIMEOUT, system::send(request)).await.ok()? {
            Ok(response) if response.status().is_success() => Some(response),
            Ok(response) => {
                tracing::debug!(status = %response.status(), "the relay's storage refuses a download");
                None
            }
            Err(error) => {
                tracing::debug!(error = %error.without_url(), "the relay's storage cannot be reached");
                None
            }
        }
    }

    /// Returns a client for the server of a URL. Only a relay on this machine may name a server in this network.
    async fn client(&self, relay: &RelayUrl, url: &Url) -> Option<Client> {
        url.host()?;
        let server = RelayUrl::parse(&url.origin().ascii_serialization()).ok()?;
        let mut known = self.client.lock().await;
        if let Some((known, client)) = &*known
            && *known == server
        {
            return Some(client.clone());
        }
        let is_internal = server.is_loopback() || server.host().parse::<IpAddr>().is_ok_and(is_internal);
        let client = match (relay.is_loopback(), is_internal) {
            (true, _) => system::for_requests(&server),
            (false, true) => return None,
            (false, false) => system::for_untrusted_domain(&server),
        };
        let client = client.ok()?;
        *known = Some((server, client.clone()));
        Some(client)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_relay_names_no_server_in_this_network() {
        let url = |text: &str| Url::parse(text).unwrap();
        let allowed = async |relay: &str, storage: &str| {
            let relay = RelayUrl::parse(relay).unwrap();
            StorageDownloads::default().client(&relay, &url(storage)).await.is_some()
        };
        assert!(allowed("https://a.example", "https://s3.example/chat/ab?signature=x").await);
        assert!(allowed("http://127.0.0.1:1", "http://127.0.0.1:9000/chat/ab").await);
        for storage in [
            "http://s3.example/",
            "https://192.168.1.1/",
            "https://127.0.0.1/",
            "http://localhost/",
            "file:///etc/passwd",
        ] {
            assert!(!allowed("https://a.example", storage).await, "{storage}");
        }
    }
}
