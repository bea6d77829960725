//! Connections from this machine and this user. Other users of the machine can reach loopback, too.

use std::io::{Error, Result};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};

/// Lists of the machine's connections: proc_pid_net(5). The second one is missing without IPv6.
const TABLES: [&str; 2] = ["/proc/self/net/tcp", "/proc/self/net/tcp6"];
/// How often the lists are read for one connection. The kernel may leave out a line while other connections come and go.
const LOOKS: usize = 3;

/// Listens at 127.0.0.1 and, if the machine has IPv6, at `[::1]`: a browser may try either.
pub(crate) struct OwnConnections {
    v4: TcpListener,
    v6: Option<TcpListener>,
}

impl OwnConnections {
    /// Binds a port at both addresses; 0 chooses one.
    ///
    /// # Errors
    /// The port is in use at one of them.
    pub(crate) async fn bind(port: u16) -> Result<Self> {
        let v4 = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
        let v6 = match TcpListener::bind((Ipv6Addr::LOCALHOST, v4.local_addr()?.port())).await {
            Err(error) if error.kind() == std::io::ErrorKind::AddrInUse => return Err(error),
            // The machine has no IPv6.
            bound => bound.ok(),
        };
        Ok(Self { v4, v6 })
    }

    pub(crate) fn port(&self) -> Result<u16> {
        Ok(self.v4.local_addr()?.port())
    }

    /// Checks that this system tells whose a connection is. Otherwise everybody would be refused.
    ///
    /// # Errors
    /// It does not.
    pub(crate) async fn check(&self) -> Result<()> {
        let probe = TcpStream::connect(self.v4.local_addr()?).await?;
        if users(probe.local_addr()?, probe.peer_addr()?).is_empty() {
            return Err(Error::other(format!(
                "{} does not list this program's connections, so other users cannot be kept out. \
                 The window needs Linux with /proc; `posthouse chat` works without it",
                TABLES[0]
            )));
        }
        Ok(())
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
                Ok((stream, peer)) if is_own(&stream, peer) => return (stream, peer),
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
    let users = stream.local_addr().map(|server| users(peer, server)).unwrap_or_default();
    if users.iter().any(|user| *user != rustix::process::getuid().as_raw()) {
        tracing::warn!(%peer, "another user of this machine was refused");
        return false;
    }
    // Usually the other end is closed already.
    !users.is_empty()
}

/// Returns the users of the open sockets that connect `client` to `server`.
fn users(client: SocketAddr, server: SocketAddr) -> Vec<u32> {
    let look = |_| {
        let tables = TABLES.iter().filter_map(|table| std::fs::read_to_string(table).ok());
        let text: String = tables.collect();
        text.lines().filter_map(|line| user(line, client, server)).collect::<Vec<_>>()
    };
    (0..LOOKS).map(look).find(|found| !found.is_empty()).unwrap_or_default()
}

/// Returns the user in a line of a list, if the line is about an open socket with these two ends.
fn user(line: &str, client: SocketAddr, server: SocketAddr) -> Option<u32> {
    let fields: Vec<&str> = line.split_whitespace().collect();
    let [_, local, remote, _, _, _, _, user, _, inode, ..] = fields[..] else { return None };
    // A socket that was closed has no inode, and is listed as root's.
    (inode != "0" && address(local)? == client && address(remote)? == server).then(|| user.parse().ok())?
}

/// Reads an address of a list. An IPv6 socket can connect to `::ffff:127.0.0.1`, and then arrives as IPv4.
fn address(text: &str) -> Option<SocketAddr> {
    let (ip, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    // Each group of four bytes is a number in the order of the processor.
    for at in (0..ip.len()).step_by(8) {
        bytes.extend(u32::from_str_radix(ip.get(at..at + 8)?, 16).ok()?.to_ne_bytes());
    }
    let ip = match <[u8; 4]>::try_from(&bytes[..]) {
        Ok(v4) => IpAddr::from(v4),
        Err(_) => IpAddr::from(<[u8; 16]>::try_from(&bytes[..]).ok()?),
    };
    Some(SocketAddr::new(ip.to_canonical(), u16::from_str_radix(port, 16).ok()?))
}

/// An error for a port that is in use.
pub(crate) fn is_in_use(error: &Error) -> bool {
    error.kind() == std::io::ErrorKind::AddrInUse
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_user_of_a_connection_is_known() {
        let mut listener = OwnConnections::bind(0).await.unwrap();
        let port = listener.port().unwrap();
        assert!(OwnConnections::bind(port).await.is_err_and(|error| is_in_use(&error)));
        let mut addresses = vec![IpAddr::from(Ipv4Addr::LOCALHOST)];
        if listener.v6.is_some() {
            addresses.extend([Ipv6Addr::LOCALHOST, Ipv4Addr::LOCALHOST.to_ipv6_mapped()].map(IpAddr::from));
        }
        for ip in addresses {
            let client = TcpStream::connect((ip, port)).await.unwrap();
            let (stream, peer) = listener.accept().await;
            let server = stream.local_addr().unwrap();
            assert_eq!(users(peer, server).first(), Some(&rustix::process::getuid().as_raw()), "{ip}");
            assert_eq!(users(peer, SocketAddr::new(server.ip(), 1)), [0; 0], "both ends count");
            drop(client);
            assert!(!is_own(&stream, peer), "a closed socket is nobody's");
        }
        listener.check().await.unwrap();
    }
}
