//! Address of the client behind a request, for rate limits and logs.
//!
//! A connection comes from a client, or from a proxy in front of the relay. A trusted proxy names
//! its client in `X-Forwarded-For` or `Forwarded`, and each further proxy appends an entry on the
//! right. So the entries are read from the right, as long as they are trusted proxies themselves.
//! The client can write anything further left, so those entries are ignored.

use std::fmt;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use axum::extract::{ConnectInfo, Request};
use axum::http::HeaderMap;
use posthouse_federation::rate_limit::subnet;
use posthouse_relay_config::TrustedProxies;

/// Header in which most proxies name their client.
const X_FORWARDED_FOR: &str = "x-forwarded-for";
/// Standard header for the same purpose (RFC 7239).
const FORWARDED: &str = "forwarded";
/// Headers that only proxies add to a request.
const PROXY_HEADERS: [&str; 6] =
    [X_FORWARDED_FOR, FORWARDED, "via", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"];
/// Length of the IPv6 prefix that a provider assigns to one customer, in bits.
const IPV6_BLOCK_BITS: u8 = 64;

/// Address of a client, as far as it is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientAddress {
    ip: IpAddr,
    is_forwarded: bool,
}

/// Key of rate limits: an IPv4 address, or the /64 of an IPv6 address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct AddressBlock(IpAddr);

impl ClientAddress {
    /// Returns the client of a request that arrived on a connection from `ip`.
    #[must_use]
    pub fn of(ip: IpAddr, headers: &HeaderMap, proxies: &TrustedProxies) -> Self {
        let ip = ip.to_canonical();
        let is_forwarded = PROXY_HEADERS.iter().any(|name| headers.contains_key(*name));
        if !is_forwarded || !proxies.trusts(ip) {
            return Self { ip, is_forwarded };
        }
        let plain = entries(headers, X_FORWARDED_FOR, Some);
        let standard = entries(headers, FORWARDED, forwarded_for);
        let found = match (nearest_untrusted(proxies, ip, plain), nearest_untrusted(proxies, ip, standard)) {
            // A proxy writes one of the headers and forwards the other one from the client. It is
            // unknown which one, so neither can be trusted.
            (Some(one), Some(other)) if one != other => ip,
            (found, other) => found.or(other).unwrap_or(ip),
        };
        Self { ip: found, is_forwarded }
    }

    /// Returns the key of this client for rate limits.
    #[must_use]
    pub fn block(&self) -> AddressBlock {
        self.ip.into()
    }

    /// Checks whether the request comes from this machine: from a local program, or from a proxy
    /// that does not name its client.
    #[must_use]
    pub fn is_loopback(&self) -> bool {
        self.ip.is_loopback()
    }

    /// Checks whether the request comes from a local program, without a proxy.
    #[must_use]
    pub fn is_this_machine(&self) -> bool {
        self.is_loopback() && !self.is_forwarded
    }
}

/// Checks whether a request names a client, but comes from an address that is not trusted to do so.
pub(crate) fn is_from_unnamed_proxy(ip: IpAddr, headers: &HeaderMap, proxies: &TrustedProxies) -> bool {
    (headers.contains_key(X_FORWARDED_FOR) || headers.contains_key(FORWARDED)) && !proxies.trusts(ip)
}

/// Returns the first address that is not a trusted proxy, starting with the nearest entry.
/// Returns `None` if there are no entries.
fn nearest_untrusted(
    proxies: &TrustedProxies,
    from: IpAddr,
    entries: impl Iterator<Item = Option<IpAddr>>,
) -> Option<IpAddr> {
    let mut reached = None;
    for entry in entries {
        // An invalid entry hides the rest, so the proxy that added it is the last known
        // address.
        let Some(ip) = entry else { return Some(reached.unwrap_or(from)) };
        reached = Some(ip);
        if !proxies.trusts(ip) {
            break;
        }
    }
    reached
}

/// Parses the addresses in a header from right to left.
fn entries<'a>(
    headers: &'a HeaderMap,
    name: &str,
    node: fn(&'a str) -> Option<&'a str>,
) -> impl Iterator<Item = Option<IpAddr>> {
    let lines = headers.get_all(name).iter().rev();
    // A line that is not text counts as an invalid entry.
    let entries = lines.flat_map(|line| line.to_str().unwrap_or("?").rsplit(',')).map(str::trim);
    entries.filter(|entry| !entry.is_empty()).map(move |entry| node(entry).and_then(address))
}

/// Returns the client of an element of `Forwarded`.
fn forwarded_for(element: &str) -> Option<&str> {
    let mut pairs = element.split(';').filter_map(|pair| pair.trim().split_once('='));
    let (_, node) = pairs.find(|(name, _)| name.eq_ignore_ascii_case("for"))?;
    Some(node.trim().trim_matches('"'))
}

/// Parses an address with an optional port. An IPv6 address with a port is in brackets.
fn address(node: &str) -> Option<IpAddr> {
    let bare = match node.strip_prefix('[') {
        Some(rest) => rest.split_once(']')?.0,
        None if node.matches(':').count() == 1 => node.split_once(':')?.0,
        None => node,
    };
    bare.parse().ok().map(|ip: IpAddr| ip.to_canonical())
}

impl AddressBlock {
    /// Returns the key for limits of the client of a request. All requests without a connection have the same one.
    #[must_use]
    pub fn of(request: &Request, proxies: &TrustedProxies) -> Self {
        let connection = request.extensions().get::<ConnectInfo<SocketAddr>>();
        let ip = connection.map_or(Ipv4Addr::UNSPECIFIED.into(), |connection| connection.ip());
        ClientAddress::of(ip, request.headers(), proxies).block()
    }
}

impl From<IpAddr> for AddressBlock {
    fn from(ip: IpAddr) -> Self {
        Self(subnet(ip))
    }
}

impl fmt::Display for AddressBlock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            IpAddr::V4(v4) => write!(f, "{v4}"),
            IpAddr::V6(v6) => write!(f, "{v6}/{IPV6_BLOCK_BITS}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proxies(entries: &[&'static str]) -> TrustedProxies {
        TrustedProxies::read(entries.iter().copied()).unwrap()
    }

    fn ip(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    /// Names and values of headers.
    type Lines = &'static [(&'static str, &'static str)];

    fn headers(lines: Lines) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, value.parse().unwrap());
        }
        headers
    }

    #[test]
    fn a_client_is_the_nearest_one_that_is_no_trusted_proxy() {
        let usual = proxies(&["loopback", "private"]);
        let table: [(&str, Lines, &str); 19] = [
            ("127.0.0.1", &[], "127.0.0.1"),
            ("127.0.0.1", &[("x-forwarded-for", "192.0.2.1")], "192.0.2.1"),
            ("::ffff:127.0.0.1", &[("x-forwarded-for", "::ffff:192.0.2.1")], "192.0.2.1"),
            ("10.0.0.2", &[("x-forwarded-for", "192.0.2.9, 192.0.2.1, 10.0.0.7")], "192.0.2.1"),
            ("10.0.0.2", &[("x-forwarded-for", "192.0.2.9"), ("x-forwarded-for", "192.0.2.1")], "192.0.2.1"),
            ("fd00::2", &[("x-forwarded-for", "2001:db8::1")], "2001:db8::1"),
            // Headers of untrusted clients are ignored.
            ("192.0.2.7", &[("x-forwarded-for", "192.0.2.1")], "192.0.2.7"),
            // If all entries are trusted, the leftmost one is the client.
            ("127.0.0.1", &[("x-forwarded-for", "10.0.0.5, 10.0.0.7")], "10.0.0.5"),
            // An invalid entry hides everything to its left.
            ("127.0.0.1", &[("x-forwarded-for", "192.0.2.1, unknown")], "127.0.0.1"),
            ("127.0.0.1", &[("x-forwarded-for", "unknown, 10.0.0.7")], "10.0.0.7"),
            ("127.0.0.1", &[("x-forwarded-for", "192.0.2.1:4711")], "192.0.2.1"),
            ("127.0.0.1", &[("x-forwarded-for", "[2001:db8::1]:4711,")], "2001:db8::1"),
            ("127.0.0.1", &[("x-forwarded-for", "")], "127.0.0.1"),
            (
                "127.0.0.1",
                &[("forwarded", "for=192.0.2.9, proto=https;For=\"[2001:db8::1]:80\"")],
                "2001:db8::1",
            ),
            ("127.0.0.1", &[("forwarded", "for=192.0.2.9, by=10.0.0.7")], "127.0.0.1"),
            ("127.0.0.1", &[("forwarded", "for=_hidden")], "127.0.0.1"),
            // The client has written one of the two headers itself.
            ("127.0.0.1", &[("forwarded", "for=192.0.2.9"), ("x-forwarded-for", "192.0.2.1")], "127.0.0.1"),
            ("127.0.0.1", &[("forwarded", "for=192.0.2.1"), ("x-forwarded-for", "192.0.2.1")], "192.0.2.1"),
            ("127.0.0.1", &[("x-real-ip", "192.0.2.1")], "127.0.0.1"),
        ];
        for (from, lines, client) in table {
            let found = ClientAddress::of(ip(from), &headers(lines), &usual);
            assert_eq!(found.ip, ip(client), "{from} {lines:?}");
            assert_eq!(found.is_this_machine(), lines.is_empty(), "{from} {lines:?}");
        }
        let none = TrustedProxies::default();
        assert_eq!(
            ClientAddress::of(ip("127.0.0.1"), &headers(&[("x-forwarded-for", "192.0.2.1")]), &none).ip,
            ip("127.0.0.1")
        );
    }

    #[test]
    fn limits_count_ipv4_by_address_and_ipv6_by_customer() {
        let block = |text: &str| AddressBlock::from(ip(text));
        // A listener for both families gets IPv4 addresses as mapped IPv6 addresses.
        assert_ne!(block("::ffff:192.0.2.1"), block("::ffff:192.0.2.2"));
        assert_eq!(block("::ffff:192.0.2.1"), block("192.0.2.1"));
        assert_eq!(block("2001:db8:1:2::1"), block("2001:db8:1:2:3::4"));
        assert_ne!(block("2001:db8:1:2::1"), block("2001:db8:1:3::1"));
        assert_eq!(block("2001:db8:1:2:3::4").to_string(), "2001:db8:1:2::/64");
        assert_eq!(block("::ffff:192.0.2.1").to_string(), "192.0.2.1");
    }
}
