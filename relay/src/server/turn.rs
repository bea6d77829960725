//! The ports of the TURN server: its own, and a share of the HTTPS port.

use std::io;
use std::net::SocketAddr;

use axum_server::accept::Accept;
use axum_server::tls::TlsService;
use axum_server::tls_rustls::RustlsAcceptor;
use futures::future::BoxFuture;
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::{CallServer, Settings, TurnUrl};
use posthouse_relay_turn::{Listeners, TurnServer};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::net::TcpStream;
use tokio_rustls::server::TlsStream;

use super::connection_limit::{ConnectionLimit, LimitedStream, TrackedService};
use super::process::Process;

/// The ports of the built-in server, bound and not served yet.
pub(super) struct TurnPorts {
    listeners: Listeners,
    /// The port of the first address that could be bound.
    pub(super) port: Option<u16>,
}

impl TurnPorts {
    /// Binds the ports, if the relay runs its own server. A failure is only logged, because messages do not depend on them.
    pub(super) fn bind(settings: &Settings) -> Option<Self> {
        let CallServer::BuiltIn(addresses) = &settings.calls.server else { return None };
        let mut ports = Self { listeners: Listeners::default(), port: None };
        for &address in addresses {
            let at = |port| SocketAddr::new(address.ip(), port);
            let bound = match (address.port(), ports.port) {
                (0, Some(port)) => ports.listeners.bind(at(port)),
                // Another port would need another manifest.
                (0, None) => announced_port(settings)
                    .and_then(|port| ports.listeners.bind(at(port)).ok())
                    .map_or_else(|| ports.listeners.bind(address), Ok),
                _ => ports.listeners.bind(address),
            };
            match bound {
                Ok(port) => ports.port = ports.port.or(Some(port)),
                Err(error) => tracing::warn!(
                    %address, %error,
                    "cannot listen for calls, so some calls may not connect; free the port, or set calls.listen"
                ),
            }
        }
        Some(ports)
    }

    /// Serves until the process stops.
    pub(super) fn serve(self, Process { switch, tasks, stop, .. }: &Process) -> Option<TurnServer> {
        TurnServer::start(switch.clone(), self.listeners, tasks, stop)
            .inspect_err(
                |error| tracing::warn!(%error, "cannot start the TURN server, so some calls may not connect"),
            )
            .ok()
    }
}

/// Returns the port that the newest manifest names.
fn announced_port(settings: &Settings) -> Option<u16> {
    let last = manifest::newest(&settings.data, &settings.domain).ok()??;
    TurnUrl::parse(last.turn.as_ref()?.first()?.as_str()).map(|url| url.port)
}

/// Accepts TLS connections, and passes those that carry TURN to its server. Many firewalls let only HTTPS through.
#[derive(Clone)]
pub(super) struct SharedTls {
    pub(super) tls: RustlsAcceptor<ConnectionLimit>,
    pub(super) turn: Option<TurnServer>,
}

impl<S: Send + 'static> Accept<TcpStream, S> for SharedTls {
    type Stream = BufReader<TlsStream<LimitedStream>>;
    type Service = TlsService<TrackedService<S>>;
    type Future = BoxFuture<'static, io::Result<(Self::Stream, Self::Service)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        let (handshake, turn) = (Box::pin(self.tls.accept(stream, service)), self.turn.clone());
        Box::pin(async move {
            let (stream, service) = handshake.await?;
            // Browsers do not announce TURN by ALPN, so the first byte decides. Larger reads bypass this buffer.
            let mut stream = BufReader::with_capacity(1, stream);
            let Some(turn) = turn else { return Ok((stream, service)) };
            if !stream.fill_buf().await?.first().is_some_and(|first| TurnServer::is_first_byte(*first)) {
                return Ok((stream, service));
            }
            let socket = stream.get_mut().get_mut().0.leave_limits();
            TurnServer::configure(socket)?;
            let remote = socket.peer_addr()?;
            turn.serve_stream(stream, remote);
            Err(io::Error::other("the connection carries TURN"))
        })
    }
}
