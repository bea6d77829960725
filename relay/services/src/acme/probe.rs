//! Tries whether the port at which the authority asks leads to this machine, for `check`.
//!
//! The attempt starts on this machine. So it does not notice a firewall, and it fails behind a router that does not
//! forward connections from the inside.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio::time::timeout;

/// Maximum time for the look-up of a name, and for the attempt at one address.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time for an accepted connection to send its request.
const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum number of addresses of a name that are tried.
const MAX_ADDRESSES: usize = 4;
/// Number of bytes of a request that are read.
const REQUEST_START: usize = 256;

/// Connects to a port at each address of a name, and returns these addresses. With `own`, the relay's port, a request must
/// also arrive there.
///
/// # Errors
/// What is wrong, in words.
pub async fn reach(name: &str, port: u16, own: Option<&TcpListener>) -> Result<Vec<SocketAddr>, String> {
    let found = timeout(TIMEOUT, lookup_host((name, port))).await;
    let found = found.map_err(|_| "the name server does not answer".to_owned())?;
    let found = found.map_err(|error| format!("the name has no address ({error})"))?;
    let addresses: Vec<SocketAddr> = found.take(MAX_ADDRESSES).collect();
    for address in &addresses {
        let tried = timeout(TIMEOUT, attempt(name, *address, own)).await;
        tried.unwrap_or_else(|_| Err("no answer".to_owned())).map_err(|why| format!("{address}: {why}"))?;
    }
    Ok(addresses)
}

async fn attempt(name: &str, address: SocketAddr, own: Option<&TcpListener>) -> Result<(), String> {
    let mut stream = TcpStream::connect(address).await.map_err(|error| error.to_string())?;
    let Some(own) = own else { return Ok(()) };
    // The authority's kind of request, so that a web server in front passes it on.
    let token = hex::encode(rand::random::<[u8; 16]>());
    let request = format!(
        "GET /.well-known/acme-challenge/{token} HTTP/1.1\r\nhost: {name}\r\nconnection: close\r\n\r\n"
    );
    stream.write_all(request.as_bytes()).await.map_err(|error| error.to_string())?;
    tokio::select! {
        biased;
        arrived = arrival(own, &token) => arrived.map_err(|error| error.to_string()),
        _ = stream.read_u8() => Err("another program answers there".to_owned()),
    }
}

/// Waits for the request with this token.
async fn arrival(own: &TcpListener, token: &str) -> std::io::Result<()> {
    loop {
        let (mut stream, _) = own.accept().await?;
        let mut start = [0; REQUEST_START];
        if let Ok(Ok(len)) = timeout(READ_TIMEOUT, stream.read(&mut start)).await
            && String::from_utf8_lossy(&start[..len]).contains(token)
        {
            return Ok(());
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpSocket;

    use super::*;

    async fn listener() -> (TcpListener, SocketAddr) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        (listener, address)
    }

    #[tokio::test]
    async fn a_port_leads_here_directly_or_through_a_proxy() {
        let ((own, address), (proxy, public)) = (listener().await, listener().await);
        assert_eq!(reach("127.0.0.1", address.port(), Some(&own)).await, Ok(vec![address]));
        tokio::spawn(async move {
            let (mut outer, _) = proxy.accept().await?;
            tokio::io::copy_bidirectional(&mut outer, &mut TcpStream::connect(address).await?).await
        });
        assert_eq!(reach("127.0.0.1", public.port(), Some(&own)).await, Ok(vec![public]));
    }

    #[tokio::test]
    async fn a_port_that_is_closed_or_leads_elsewhere_is_named() {
        let ((own, _), (other, address)) = (listener().await, listener().await);
        tokio::spawn(async move { axum::serve(other, axum::Router::new()).await });
        let found = reach("127.0.0.1", address.port(), Some(&own)).await;
        assert_eq!(found, Err(format!("{address}: another program answers there")));

        // Bound, and not listening.
        let closed = TcpSocket::new_v4().unwrap();
        closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let why = reach("127.0.0.1", closed.local_addr().unwrap().port(), None).await.unwrap_err();
        assert!(why.contains("refused"), "{why}");
    }
}
