//! Listening sockets, their timeouts, and the addresses that the relay publishes.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::time::Duration;

use axum_server::{Address, Server};
use hyper_util::rt::TokioTimer;
use posthouse_relay_config::Settings;
use posthouse_relay_services::budget::http2::RECEIVE_WINDOW;
use posthouse_spec::PublicKey;
use socket2::{SockRef, TcpKeepalive};

use super::StartError;

/// Maximum size of the read buffer of an HTTP/1 connection, bytes. It also limits the size of the
/// headers.
const MAX_BUFFER: usize = 64 * 1024;
/// Maximum number of open streams on an HTTP/2 connection.
const MAX_HTTP2_STREAMS: u32 = 64;
/// Bytes of an answer that an HTTP/2 stream takes before it waits for its connection. The system's buffer keeps the line busy.
const HTTP2_SEND_BUFFER: usize = 16 * 1024;
/// Idle time after which the system sends the first TCP keepalive probe, and the interval of
/// further probes. This closes dead connections from which the relay does not expect anything.
const TCP_KEEPALIVE: [Duration; 2] = [Duration::from_secs(60), Duration::from_secs(20)];

/// Maximum time that sent data may remain unacknowledged before the system closes the connection.
/// Only Linux supports this.
#[cfg(target_os = "linux")]
const USER_TIMEOUT: Duration = Duration::from_secs(60);

/// Timeouts for clients.
#[derive(Debug, Clone, Copy)]
pub(super) struct ClientTimeouts {
    /// Time to send the headers of a request.
    pub(super) head: Duration,
    /// Idle time after which an HTTP/2 connection is pinged.
    pub(super) silence: Duration,
    /// Time to answer the ping.
    pub(super) answer: Duration,
}

/// The timeouts of the relay.
pub(super) const CLIENT_TIMEOUTS: ClientTimeouts = ClientTimeouts {
    head: Duration::from_secs(20),
    silence: Duration::from_secs(30),
    answer: Duration::from_secs(20),
};

/// Selects the cryptography provider of rustls, which panics without one. Further calls have no
/// effect.
pub(super) fn install_tls_provider() {
    if rustls::crypto::aws_lc_rs::default_provider().install_default().is_err() {
        tracing::debug!("a TLS provider was already installed");
    }
}

/// Creates a TCP listener.
pub(crate) fn tcp(
    what: &'static str,
    key: &'static str,
    address: SocketAddr,
) -> Result<TcpListener, StartError> {
    let listener = TcpListener::bind(address).map_err(|error| listen_error(what, key, address, error))?;
    listener.set_nonblocking(true).map_err(|error| listen_error(what, key, address, error))?;
    // Accepted connections inherit this option.
    let [silence, again] = TCP_KEEPALIVE;
    let keepalive = TcpKeepalive::new().with_time(silence).with_interval(again);
    SockRef::from(&listener)
        .set_tcp_keepalive(&keepalive)
        .map_err(|error| listen_error(what, key, address, error))?;
    #[cfg(target_os = "linux")]
    SockRef::from(&listener)
        .set_tcp_user_timeout(Some(USER_TIMEOUT))
        .map_err(|error| listen_error(what, key, address, error))?;
    Ok(listener)
}

/// Converts the error of a listening socket.
pub(super) fn listen_error(
    what: &'static str,
    key: &'static str,
    address: SocketAddr,
    error: io::Error,
) -> StartError {
    if error.kind() == io::ErrorKind::AddrInUse {
        StartError::PortTaken { what, address, key }
    } else {
        StartError::Listen { what, address, key, error }
    }
}

/// Sets the timeouts and limits of an HTTP server.
pub(super) fn with_timeouts<A: Address, Acceptor>(
    mut server: Server<A, Acceptor>,
    timeouts: ClientTimeouts,
) -> Server<A, Acceptor> {
    let builder = server.http_builder();
    builder.http1().timer(TokioTimer::new()).header_read_timeout(timeouts.head).max_buf_size(MAX_BUFFER);
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_concurrent_streams(MAX_HTTP2_STREAMS)
        .initial_connection_window_size(RECEIVE_WINDOW)
        .initial_stream_window_size(RECEIVE_WINDOW)
        .max_send_buf_size(HTTP2_SEND_BUFFER)
        .keep_alive_interval(timeouts.silence)
        .keep_alive_timeout(timeouts.answer);
    server
}

/// Returns the addresses for the manifest: those in the configuration, or those at which the node
/// listens. If the node listens on all interfaces, its domain is used, because the addresses of the
/// interfaces may be meaningless to others.
pub(super) fn announced_addresses(settings: &Settings, listening: &[String]) -> Vec<String> {
    if !settings.peers.announce.is_empty() {
        return settings.peers.announce.clone();
    }
    // A relay behind circuits has no address that others can reach.
    if !settings.circuits.through.is_empty() {
        return Vec::new();
    }
    if !settings.peers.listen.iter().any(|address| address.ip().is_unspecified()) {
        return listening.to_vec();
    }
    let (host, family) = if settings.domain.is_loopback() {
        (format!("/ip4/{}", Ipv4Addr::LOCALHOST), "/ip4/")
    } else {
        (format!("/dns/{}", settings.domain), "/")
    };
    let mut named: Vec<String> = listening
        .iter()
        .filter(|address| address.starts_with(family))
        .filter_map(|address| {
            // Removes the first two parts of, for example, `/ip4/10.0.0.1/udp/6481/quic-v1`.
            let rest = address.splitn(4, '/').nth(3)?;
            Some(format!("{host}/{rest}"))
        })
        .collect();
    named.sort();
    named.dedup();
    named
}

/// Returns the complete addresses with the PeerId, QUIC first.
pub(super) fn with_peer_id(listening: &[String], node: &PublicKey) -> Vec<String> {
    let suffix = posthouse_federation::peer_id(node).map(|id| format!("/p2p/{id}")).unwrap_or_default();
    let (quic, tcp): (Vec<_>, Vec<_>) = listening.iter().partition(|address| address.contains("/quic"));
    quic.into_iter().chain(tcp).map(|address| format!("{address}{suffix}")).collect()
}

/// Returns the URL for clients: the configured one, or that of the port which is bound.
pub(super) fn client_url(settings: &Settings, bound: &str) -> String {
    if let Some(url) = &settings.public_url {
        return url.clone();
    }
    let Some((scheme, address)) = bound.split_once("://") else { return bound.to_owned() };
    match address.parse::<SocketAddr>() {
        // The certificate is for the domain, not for an address.
        Ok(address) if scheme == "https" => format!("https://{}:{}", settings.domain, address.port()),
        _ => bound.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;

    use super::*;

    fn settings(domain: &str, listen: &str) -> Settings {
        let mut config = Config { domain: domain.into(), ..Config::default() };
        config.peers.listen = listen.into();
        config.settings().unwrap()
    }

    #[test]
    fn a_node_that_listens_everywhere_is_named_by_its_domain() {
        let listening = [
            "/ip4/127.0.0.1/udp/6481/quic-v1".to_owned(),
            "/ip4/10.0.0.7/udp/6481/quic-v1".to_owned(),
            "/ip4/10.0.0.7/tcp/6481".to_owned(),
        ];
        let named = announced_addresses(&settings("a.example", "0.0.0.0:6481"), &listening);
        assert_eq!(named, ["/dns/a.example/tcp/6481", "/dns/a.example/udp/6481/quic-v1"]);
        let local = announced_addresses(&settings("localhost", "0.0.0.0:6481"), &listening);
        assert_eq!(local[0], "/ip4/127.0.0.1/tcp/6481");
        let exact = announced_addresses(&settings("a.example", "10.0.0.7:6481"), &listening);
        assert_eq!(exact, listening);
    }

    #[test]
    fn connections_are_kept_alive_by_the_system() {
        let listener = tcp("tests", "none", (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        listener.set_nonblocking(false).unwrap();
        let _client = std::net::TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let (taken, _) = listener.accept().unwrap();
        assert!(SockRef::from(&taken).keepalive().unwrap());
    }
}
