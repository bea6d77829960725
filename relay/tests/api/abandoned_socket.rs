//! A WebSocket whose client is gone. The test waits for half a minute, so its module sorts first:
//! tests start in the order of their paths.

use std::time::Duration;

use tokio::io::AsyncReadExt as _;
use tokio_tungstenite::MaybeTlsStream;

use crate::socket::DeviceSocket;
use crate::test_relay::TestRelay;

#[tokio::test]
async fn a_client_that_has_vanished_is_noticed_within_half_a_minute() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let mut socket = DeviceSocket::open(&relay, &alice).await;
    socket.greet().await;
    let vanished = tokio::time::Instant::now();
    // Reads the TCP stream directly, because the WebSocket library would answer pings.
    let MaybeTlsStream::Plain(stream) = socket.0.get_mut() else { panic!("expected no TLS") };
    let mut bytes = Vec::new();
    tokio::time::timeout(Duration::from_secs(60), stream.read_to_end(&mut bytes)).await.unwrap().unwrap();
    assert!(bytes.starts_with(&[0x89, 0]), "expected a ping, got {bytes:?}");
    let seconds = vanished.elapsed().as_secs();
    assert!((25..40).contains(&seconds), "noticed after {seconds} s");
    relay.close().await;
}
