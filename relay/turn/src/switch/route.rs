//! The ways by which clients are connected.

use std::net::{IpAddr, SocketAddr};

/// Identifies a client (the "5-tuple" of the RFC), and says how to reach it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Route {
    /// The client's address, as the socket reports it.
    pub remote: SocketAddr,
    /// The server's end.
    pub via: Via,
}

/// The server's end of a [`Route`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Via {
    /// A UDP socket.
    Udp {
        /// The index of the socket.
        socket: usize,
        /// The address to which the client sends. On a machine with several addresses, answers must come from this one.
        local: Option<IpAddr>,
    },
    /// The TCP or TLS connection with this number.
    Stream(u64),
}

impl Route {
    /// Returns the client's address, with an IPv4 address in its own form even if it came through an IPv6 socket.
    pub(crate) fn client(&self) -> SocketAddr {
        SocketAddr::new(self.remote.ip().to_canonical(), self.remote.port())
    }
}
