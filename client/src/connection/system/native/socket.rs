//! A WebSocket over a connection of the HTTP client.

use bytes::Bytes;
use futures::stream::{SplitSink, SplitStream};
use futures::{SinkExt as _, StreamExt as _};
use posthouse_spec::limits::MAX_CLIENT_FRAME;
use reqwest::header::{CONNECTION, SEC_WEBSOCKET_ACCEPT, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE};
use reqwest::{RequestBuilder, StatusCode, Upgraded};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Error, Message};

use crate::connection::system::{Arrived, Failure, NotOpened};

pub(crate) struct SocketWriter(SplitSink<WebSocketStream<Upgraded>, Message>);

pub(crate) struct SocketReader(SplitStream<WebSocketStream<Upgraded>>);

/// Requests the upgrade of an HTTP/1.1 connection (RFC 6455, section 4.1). `request` is a GET of the socket's URL with the token.
pub(crate) async fn open_socket(
    request: RequestBuilder,
    _url: &str,
    _token: &str,
) -> Result<(SocketWriter, SocketReader), NotOpened> {
    let key = generate_key();
    let request = request
        .header(CONNECTION, "Upgrade")
        .header(UPGRADE, "websocket")
        .header(SEC_WEBSOCKET_VERSION, "13")
        .header(SEC_WEBSOCKET_KEY, &key);
    let response = request.send().await?;
    if response.status() != StatusCode::SWITCHING_PROTOCOLS {
        return Err(NotOpened::Answered(response));
    }
    let accepted = response.headers().get(SEC_WEBSOCKET_ACCEPT);
    if accepted.is_none_or(|accepted| accepted.as_bytes() != derive_accept_key(key.as_bytes()).as_bytes()) {
        return Err(NotOpened::Wrong("it did not accept the WebSocket handshake"));
    }
    let config = WebSocketConfig::default()
        .max_message_size(Some(MAX_CLIENT_FRAME))
        .max_frame_size(Some(MAX_CLIENT_FRAME));
    let socket =
        WebSocketStream::from_raw_socket(response.upgrade().await?, Role::Client, Some(config)).await;
    let (sink, stream) = socket.split();
    Ok((SocketWriter(sink), SocketReader(stream)))
}

impl SocketWriter {
    pub(crate) async fn send(&mut self, frame: Vec<u8>) -> Result<(), Failure> {
        Ok(self.0.send(Message::Binary(frame.into())).await?)
    }

    pub(crate) async fn ping(&mut self) -> Result<(), Failure> {
        Ok(self.0.send(Message::Ping(Bytes::new())).await?)
    }

    /// Errors are ignored, because the relay may be gone.
    pub(crate) async fn close(mut self) {
        let _ = self.0.close().await;
    }
}

impl SocketReader {
    /// Waits for the next message. Cancel-safe.
    pub(crate) async fn next(&mut self) -> Result<Arrived, Failure> {
        Ok(match self.0.next().await {
            None | Some(Ok(Message::Close(_)) | Err(Error::ConnectionClosed | Error::AlreadyClosed)) => {
                Arrived::Closed
            }
            Some(Err(error)) => return Err(error.into()),
            Some(Ok(Message::Binary(bytes))) => Arrived::Frame(bytes),
            Some(Ok(Message::Text(_))) => Arrived::Text,
            Some(Ok(Message::Ping(_) | Message::Pong(_) | Message::Frame(_))) => Arrived::Alive,
        })
    }
}
