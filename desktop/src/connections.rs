//! Connections from this machine and this user. Other users of the machine can reach loopback, too.

use std::io::{Error, Result};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};

use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};

use crate::system;

/// Environment variable whose value 0 admits every user, for a browser that is behind a virus scanner or outside wine.
const CHECK_USER: &str = "POSTHOUSE_CHECK_USER";

/// Listens at 127.0.0.1 and, if the machine has IPv6, at `[::1]`: a browser may try either.
pub(crate) struct OwnConnections {
    v4: TcpListener,
    v6: Option<TcpListener>,
    /// Whether the system tells whose a connection is.
    knows_users: bool,
}

impl OwnConnections {
    /// Binds a port at both addresses; 0 chooses one.
    ///
    /// # Errors
    /// The port is in use at one of them.
    pub(crate) async fn bind(port: u16) -> Result<Self> {
        let v4 = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
        let v6 = match TcpListener::bind((Ipv6Addr::LOCALHOST, v4.local_addr()?.port())).await {
            Err(error) if is_in_use(&error) => return Err(error),
            // The machine has no IPv6.
            bound => bound.ok(),
        };
        Ok(Self { v4, v6, knows_users: true })
    }

    pub(crate) fn port(&self) -> Result<u16> {
        Ok(self.v4.local_addr()?.port())
    }

    /// Finds out whether this system tells whose a connection is. Otherwise only the ticket keeps other users out.
    ///
    /// # Errors
    /// It should tell, and does not.
    pub(crate) async fn check(&mut self) -> Result<()> {
        if std::env::var_os(CHECK_USER).is_some_and(|value| value == "0") {
            self.knows_users = false;
            return Ok(());
        }
        let probe = TcpStream::connect(self.v4.local_addr()?).await?;
        self.knows_users = system::is_own_connection(probe.local_addr()?, probe.peer_addr()?).is_some();
        match system::WITHOUT_USERS.filter(|_| !self.knows_users) {
            Some(refusal) => Err(Error::other(refusal)),
            None => Ok(()),
        }
    }

    async fn next(&self) -> Result<(TcpStream, SocketAddr)> {
        match &self.v6 {
            None => self.v4.accept().await,
            Some(v6) => tokio::select! {
                accepted = self.v4.accept() => accepted,
                accepted = v6.accept() => accepted,
            },
        }
    }
}

impl Listener for OwnConnections {
    type Io = TcpStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (TcpStream, SocketAddr) {
        loop {
            match self.next().await {
                Ok((stream, peer)) if !self.knows_users || is_own(&stream, peer) => return (stream, peer),
                Ok(_) => {}
                // Too many open files, for example.
                Err(_) => tokio::time::sleep(std::time::Duration::from_millis(100)).await,
            }
        }
    }

    fn local_addr(&self) -> Result<SocketAddr> {
        self.v4.local_addr()
    }
}

/// Returns whether the other end of a connection is known to belong to this user.
fn is_own(stream: &TcpStream, peer: SocketAddr) -> bool {
    let is_own = stream.local_addr().ok().and_then(|server| system::is_own_connection(peer, server));
    if is_own == Some(false) {
        tracing::warn!(%peer, "refused a connection from another user of this machine");
    }
    // Usually an unknown end is closed already.
    is_own == Some(true)
}

/// An error for a port that is in use.
pub(crate) fn is_in_use(error: &Error) -> bool {
    system::PORT_IN_USE.contains(&error.kind())
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[tokio::test]
    async fn the_user_of_a_connection_is_known() {
        let mut listener = OwnConnections::bind(0).await.unwrap();
        let port = listener.port().unwrap();
        assert!(OwnConnections::bind(port).await.is_err_and(|error| is_in_use(&error)));
        listener.check().await.unwrap();
        let mut addresses = vec![IpAddr::from(Ipv4Addr::LOCALHOST)];
        if listener.v6.is_some() {
            addresses.push(Ipv6Addr::LOCALHOST.into());
            // Elsewhere such a socket needs an option.
            addresses.extend(
                cfg!(target_os = "linux").then(|| IpAddr::from(Ipv4Addr::LOCALHOST.to_ipv6_mapped())),
            );
        }
        for ip in addresses {
            let client = TcpStream::connect((ip, port)).await.unwrap();
            let (stream, peer) = loop {
                // The connection of the check may come first.
                let accepted = listener.accept().await;
                if accepted.1.port() == client.local_addr().unwrap().port() {
                    break accepted;
                }
            };
            let server = stream.local_addr().unwrap();
            let found = system::is_own_connection(peer, server);
            assert!(found == Some(true) || (found.is_none() && !listener.knows_users), "{ip}: {found:?}");
            if cfg!(target_os = "linux") {
                assert_eq!(
                    system::is_own_connection(peer, SocketAddr::new(server.ip(), 1)),
                    None,
                    "both ends count"
                );
                drop(client);
                assert!(!is_own(&stream, peer), "a closed socket is nobody's");
            }
        }
    }
}
