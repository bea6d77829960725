//! WebSocket messages between a node and the owner, in the bodies of one request and its response.
//!
//! Each message is its WebSocket opcode in one byte, its length in four, and its payload. Nodes of different versions
//! speak this during an upgrade, so unknown opcodes are skipped.

use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use axum::body::{Body, BodyDataStream};
use axum::extract::ws::{CloseFrame, Message};
use bytes::{Buf as _, BufMut as _, Bytes, BytesMut};
use futures::channel::mpsc;
use futures::{Sink, Stream, StreamExt as _};
use posthouse_spec::limits::MAX_CLIENT_FRAME;

/// Path of the request.
pub(crate) const PATH: &str = "/socket";
/// Header of a request that continues a connection.
pub(crate) const RESUMED: &str = "posthouse-resumed";

const BINARY: u8 = 2;
const CLOSE: u8 = 8;
const PING: u8 = 9;
/// Length of opcode and length, bytes.
const HEAD: usize = 5;

/// Returns a body, and the sink whose messages it carries.
pub(crate) fn writer() -> (TunnelWriter, Body) {
    let (chunks, body) = mpsc::channel(0);
    (TunnelWriter { buffer: Vec::new(), chunks }, Body::from_stream(body.map(Ok::<_, Infallible>)))
}

/// Collects messages until it is flushed.
pub(crate) struct TunnelWriter {
    buffer: Vec<u8>,
    chunks: mpsc::Sender<Bytes>,
}

impl Sink<Message> for TunnelWriter {
    type Error = axum::Error;

    fn poll_ready(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Result<(), axum::Error>> {
        Poll::Ready(Ok(()))
    }

    fn start_send(mut self: Pin<&mut Self>, message: Message) -> Result<(), axum::Error> {
        let (opcode, payload) = match message {
            Message::Binary(bytes) => (BINARY, bytes),
            Message::Close(Some(close)) => {
                (CLOSE, [&close.code.to_be_bytes(), close.reason.as_bytes()].concat().into())
            }
            Message::Close(None) => (CLOSE, Bytes::new()),
            _ => (PING, Bytes::new()),
        };
        self.buffer.reserve(HEAD + payload.len());
        self.buffer.put_u8(opcode);
        self.buffer.put_u32(u32::try_from(payload.len()).map_err(axum::Error::new)?);
        self.buffer.put_slice(&payload);
        Ok(())
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<(), axum::Error>> {
        if !self.buffer.is_empty() {
            ready!(self.chunks.poll_ready(cx)).map_err(axum::Error::new)?;
            let chunk = std::mem::take(&mut self.buffer).into();
            self.chunks.start_send(chunk).map_err(axum::Error::new)?;
        }
        Poll::Ready(Ok(()))
    }

    /// Tells the other side that the connection is over. A tunnel that only ends would be continued by another one.
    fn poll_close(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<(), axum::Error>> {
        ready!(self.chunks.poll_ready(cx)).map_err(axum::Error::new)?;
        self.as_mut().start_send(Message::Close(None))?;
        self.poll_flush(cx)
    }
}

/// The messages of a body. They end when it ends or fails.
pub(crate) struct TunnelReader {
    chunks: Option<BodyDataStream>,
    buffer: BytesMut,
}

impl TunnelReader {
    pub(crate) fn new(body: Body) -> Self {
        Self { chunks: Some(body.into_data_stream()), buffer: BytesMut::new() }
    }

    /// Removes the first message from the buffer if it is complete.
    fn pop(&mut self) -> Option<Message> {
        loop {
            let [opcode, length @ ..] = *self.buffer.first_chunk::<HEAD>()?;
            let length = u32::from_be_bytes(length) as usize;
            if length > MAX_CLIENT_FRAME {
                self.chunks = None;
            }
            if self.buffer.len() - HEAD < length {
                return None;
            }
            self.buffer.advance(HEAD);
            let mut payload = self.buffer.split_to(length).freeze();
            if self.buffer.is_empty() {
                // An idle connection keeps no memory.
                self.buffer = BytesMut::new();
            }
            return Some(match opcode {
                BINARY => Message::Binary(payload),
                PING => Message::Ping(Bytes::new()),
                CLOSE => {
                    let code = payload.try_get_u16().ok();
                    Message::Close(
                        code.map(|code| CloseFrame { code, reason: payload.try_into().unwrap_or_default() }),
                    )
                }
                _ => continue,
            });
        }
    }
}

impl Stream for TunnelReader {
    type Item = Message;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Message>> {
        loop {
            if let Some(message) = self.pop() {
                return Poll::Ready(Some(message));
            }
            let Some(chunks) = &mut self.chunks else { return Poll::Ready(None) };
            match ready!(chunks.poll_next_unpin(cx)) {
                Some(Ok(chunk)) if self.buffer.is_empty() => self.buffer = chunk.into(),
                Some(Ok(chunk)) => self.buffer.extend_from_slice(&chunk),
                _ => self.chunks = None,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::SinkExt as _;

    use super::*;

    #[tokio::test]
    async fn messages_arrive_however_the_body_is_cut() {
        let close = Message::Close(Some(CloseFrame { code: 1001, reason: "bye".into() }));
        let messages = vec![Message::binary(vec![7; 40]), Message::Ping(Bytes::new()), close];
        let (mut sink, body) = writer();
        sink.send_all(&mut futures::stream::iter(messages.clone()).map(Ok)).await.unwrap();
        drop(sink);
        let (unknown, incomplete) = ([99, 0, 0, 0, 1, 0], [BINARY, 0, 0, 0, 9, 1]);
        let bytes =
            [&unknown, &axum::body::to_bytes(body, usize::MAX).await.unwrap()[..], &incomplete].concat();
        for size in 1..=bytes.len() {
            let chunks: Vec<_> =
                bytes.chunks(size).map(|chunk| Ok::<_, Infallible>(chunk.to_vec())).collect();
            let read: Vec<_> =
                TunnelReader::new(Body::from_stream(futures::stream::iter(chunks))).collect().await;
            assert_eq!(read, messages, "chunks of {size}");
        }
    }
}
