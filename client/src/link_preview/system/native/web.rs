//! Requests to servers that a link names. None goes to this machine or its network, also not after a redirect.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};

use posthouse_spec::address::is_public;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::header::{ACCEPT, CONTENT_TYPE, LOCATION};
use reqwest::{Client, RequestBuilder, Response};
use url::{Host, Url};

use crate::connection::system;
use crate::error::preview::PreviewError;

/// Maximum number of redirects that are followed.
const MAX_REDIRECTS: usize = 5;
/// Names that only a local network resolves. A proxy would resolve them unseen.
const LOCAL_NAMES: [&str; 8] = ["localhost", "local", "internal", "intranet", "lan", "home", "corp", "arpa"];
/// Many servers refuse a request without a user agent. This one tells nothing about the user's system or version.
const USER_AGENT: &str = "Mozilla/5.0 (compatible; Posthouse link preview)";
/// Number of bytes of the data so far that are searched again with the next part, for a mark that spans both.
const OVERLAP: usize = 16;

/// The way to a server.
pub(super) trait Web: Sync {
    /// Returns the request for a URL whose scheme, port and name were checked.
    fn request(&self, url: &Url) -> Result<RequestBuilder, PreviewError>;
}

/// The internet, through the user's proxy if there is one.
pub(super) struct PublicWeb;

impl Web for PublicWeb {
    fn request(&self, url: &Url) -> Result<RequestBuilder, PreviewError> {
        let resolver = PublicResolver { host: url.host_str().unwrap_or_default().to_owned() };
        let client = system::builder().dns_resolver(resolver).user_agent(USER_AGENT).build();
        client.map(|client: Client| client.get(url.clone())).map_err(|error| unreachable(&error))
    }
}

/// A successful response whose body has not been read.
pub(super) struct Body {
    /// The URL after all redirects.
    pub(super) url: Url,
    response: Response,
}

impl Body {
    pub(super) async fn open(web: &dyn Web, mut url: Url, accept: &str) -> Result<Self, PreviewError> {
        for _ in 0..=MAX_REDIRECTS {
            check(&url)?;
            let response = web.request(&url)?.header(ACCEPT, accept).send().await;
            let response = response.map_err(|error| unreachable(&error))?;
            let status = response.status();
            if status.is_success() {
                return Ok(Self { url, response });
            }
            let location = response.headers().get(LOCATION).filter(|_| status.is_redirection());
            let next =
                location.and_then(|location| url.join(&String::from_utf8_lossy(location.as_bytes())).ok());
            url = next.ok_or_else(|| PreviewError::Unreachable(format!("its server answers {status}")))?;
        }
        Err(PreviewError::Unreachable(format!("it has more than {MAX_REDIRECTS} redirects")))
    }

    /// Returns the media type with its parameters, in lower case.
    pub(super) fn media_type(&self) -> String {
        let stated = self.response.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        stated.unwrap_or_default().trim().to_ascii_lowercase()
    }

    /// Reads at most `limit` bytes, and no further than to the first part for which `is_enough`.
    pub(super) async fn read(
        &mut self,
        limit: usize,
        is_enough: fn(&[u8]) -> bool,
    ) -> Result<Vec<u8>, PreviewError> {
        let mut bytes = Vec::new();
        while let Some(part) = self.response.chunk().await.map_err(|error| unreachable(&error))? {
            let known = bytes.len();
            bytes.extend_from_slice(&part[..part.len().min(limit - known)]);
            if bytes.len() == limit || is_enough(&bytes[known.saturating_sub(OVERLAP)..]) {
                break;
            }
        }
        Ok(bytes)
    }
}

/// Refuses what can be refused without resolving the name.
fn check(url: &Url) -> Result<(), PreviewError> {
    let is_local = match url.host() {
        Some(Host::Domain(name)) => {
            let top = name.trim_end_matches('.').rsplit_once('.');
            top.is_none_or(|(_, top)| LOCAL_NAMES.contains(&top))
        }
        // Public pages have names.
        _ => true,
    };
    let has_user = !url.username().is_empty() || url.password().is_some();
    match () {
        () if is_local => Err(PreviewError::Private),
        () if url.scheme() != "https" || url.port().is_some() || has_user => Err(PreviewError::NotHttps),
        () => Ok(()),
    }
}

/// Returns the innermost cause, which has no URL in it.
fn unreachable(error: &reqwest::Error) -> PreviewError {
    let first: &(dyn std::error::Error + 'static) = error;
    let cause = std::iter::successors(first.source(), |error| error.source()).last();
    match cause.and_then(|cause| cause.downcast_ref::<PreviewError>()) {
        Some(refusal) => refusal.clone(),
        None => PreviewError::Unreachable(cause.map_or_else(|| "no answer".to_owned(), ToString::to_string)),
    }
}

/// Checks the very addresses that are connected to, so that a name cannot change in between. Any other name is that of a proxy.
struct PublicResolver {
    host: String,
}

impl Resolve for PublicResolver {
    fn resolve(&self, name: Name) -> Resolving {
        let is_target = name.as_str() == self.host;
        Box::pin(async move {
            let found: Vec<SocketAddr> = tokio::net::lookup_host((name.as_str(), 0)).await?.collect();
            let is_refused =
                |ip| !is_public(ip) || source_for(ip).is_some_and(|own| is_same_network(own, ip));
            if is_target && found.iter().any(|address| is_refused(address.ip())) {
                return Err(PreviewError::Private.into());
            }
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

/// Returns the own address from which this one is reached. Connecting a UDP socket sends nothing.
fn source_for(ip: IpAddr) -> Option<IpAddr> {
    let any: IpAddr = if ip.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = UdpSocket::bind((any, 0)).ok()?;
    socket.connect((ip, 443)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

/// A machine may have a public address, and with IPv6 a home has a public prefix of 56 bits.
fn is_same_network(own: IpAddr, other: IpAddr) -> bool {
    match (own, other) {
        (IpAddr::V4(own), IpAddr::V4(other)) => own.octets()[..3] == other.octets()[..3],
        (IpAddr::V6(own), IpAddr::V6(other)) => own.octets()[..7] == other.octets()[..7],
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_public_names_with_https_pass() {
        let checked = |url: &str| check(&url.parse().unwrap());
        assert_eq!(checked("https://news.example:443/a?b#c"), Ok(()));
        for host in ["127.0.0.1", "2130706433", "[::1]", "router", "a.localhost", "A.LOCAL.", "nas.home.arpa"]
        {
            assert_eq!(checked(&format!("https://{host}/")), Err(PreviewError::Private), "{host}");
        }
        for url in ["http://a.example", "https://a.example:8443", "https://me@a.example", "ftp://a.example"] {
            assert_eq!(checked(url), Err(PreviewError::NotHttps), "{url}");
        }
    }

    #[tokio::test]
    async fn a_name_of_this_machine_is_refused_unless_it_is_the_proxy() {
        let resolve = async |host: &str| {
            PublicResolver { host: host.to_owned() }
                .resolve("localhost".parse().unwrap())
                .await
                .map(Iterator::count)
        };
        let refusal = resolve("localhost").await.unwrap_err();
        assert_eq!(refusal.downcast_ref(), Some(&PreviewError::Private));
        assert!(resolve("news.example").await.unwrap() > 0);
    }

    #[test]
    fn public_neighbours_count_as_the_own_network() {
        let same = |own: &str, other: &str| is_same_network(own.parse().unwrap(), other.parse().unwrap());
        assert!(same("192.0.2.7", "192.0.2.7") && same("192.0.2.7", "192.0.2.1"));
        assert!(same("2001:db8:1:200::7", "2001:db8:1:2ff::1"));
        assert!(!same("192.0.2.7", "198.51.100.7") && !same("2001:db8:1:200::7", "2001:db8:1:300::1"));
        assert_eq!(source_for(Ipv4Addr::LOCALHOST.into()), Some(Ipv4Addr::LOCALHOST.into()));
    }
}
