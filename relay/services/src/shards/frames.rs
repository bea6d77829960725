//! The stream of a lane between two parts.
//!
//! A frame is its type in one byte, a position in eight, the length of its payload in four, and the payload. Parcels and ephemerals go
//! in the body of the response, and acknowledgements in that of the request. Unknown types are skipped.

use axum::body::{Body, BodyDataStream};
use bytes::{Buf as _, BufMut as _, Bytes, BytesMut};
use futures::{FutureExt as _, StreamExt as _};
use posthouse_relay_store::{Parcel, ParcelSeq};
use tokio::sync::mpsc;

const PARCEL: u8 = 1;
const EPHEMERAL: u8 = 2;
const ACK: u8 = 3;
/// Length of a frame without its payload, bytes.
const HEAD: usize = 13;
/// Bytes from which no more is added to a batch of frames.
const BATCH_BYTES: usize = 1024 * 1024;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Frame {
    Parcel(Parcel),
    /// An encoded `ephemeral-push`.
    Ephemeral(Bytes),
    /// All parcels up to this one are stored.
    Ack(ParcelSeq),
}

pub(super) fn encode(frames: impl IntoIterator<Item = Frame>) -> Bytes {
    let mut bytes = BytesMut::new();
    for frame in frames {
        let (kind, seq, payload) = match frame {
            Frame::Parcel(Parcel { seq, body }) => (PARCEL, seq, body),
            Frame::Ephemeral(body) => (EPHEMERAL, ParcelSeq(0), body),
            Frame::Ack(seq) => (ACK, seq, Bytes::new()),
        };
        bytes.reserve(HEAD + payload.len());
        bytes.put_u8(kind);
        bytes.put_u64(seq.0);
        bytes.put_uint(payload.len() as u64, 4);
        bytes.put_slice(&payload);
    }
    bytes.freeze()
}

/// Returns a body, and the sender of its chunks.
pub(super) fn channel() -> (mpsc::Sender<Bytes>, Body) {
    let (sender, mut chunks) = mpsc::channel(1);
    let chunks = futures::stream::poll_fn(move |cx| chunks.poll_recv(cx));
    (sender, Body::from_stream(chunks.map(Ok::<_, std::convert::Infallible>)))
}

/// Reads the frames of a body.
pub(super) struct FrameReader {
    chunks: futures::stream::Fuse<BodyDataStream>,
    buffer: BytesMut,
}

impl FrameReader {
    pub(super) fn new(body: Body) -> Self {
        Self { chunks: body.into_data_stream().fuse(), buffer: BytesMut::new() }
    }

    /// Waits for a frame, and returns all that have arrived. Returns `None` at the end. Cancelling the future loses nothing.
    pub(super) async fn next(&mut self) -> Option<Vec<Frame>> {
        loop {
            self.buffer.extend_from_slice(&self.chunks.next().await?.ok()?);
            while self.buffer.len() < BATCH_BYTES
                && let Some(chunk) = self.chunks.next().now_or_never().flatten()
            {
                self.buffer.extend_from_slice(&chunk.ok()?);
            }
            let frames: Vec<_> = std::iter::from_fn(|| self.pop()).flatten().collect();
            if !frames.is_empty() {
                return Some(frames);
            }
        }
    }

    /// Removes the first frame if it is complete. The inner `None` is a frame of an unknown type.
    fn pop(&mut self) -> Option<Option<Frame>> {
        let mut head = self.buffer.get(..HEAD)?;
        let (kind, seq, length) = (head.get_u8(), ParcelSeq(head.get_u64()), head.get_u32() as usize);
        if self.buffer.len() - HEAD < length {
            return None;
        }
        self.buffer.advance(HEAD);
        let body = self.buffer.split_to(length).freeze();
        Some(match kind {
            PARCEL => Some(Frame::Parcel(Parcel { seq, body })),
            EPHEMERAL => Some(Frame::Ephemeral(body)),
            ACK => Some(Frame::Ack(seq)),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn frames_arrive_however_the_body_is_cut() {
        let frames = || {
            let parcel = Parcel { seq: ParcelSeq(70_000), body: Bytes::from(vec![7; 40]) };
            vec![
                Frame::Parcel(parcel),
                Frame::Ephemeral(Bytes::from_static(b"typing")),
                Frame::Ack(ParcelSeq(9)),
            ]
        };
        let mut unknown = encode([Frame::Ack(ParcelSeq(1))]).to_vec();
        unknown[0] = 99;
        let bytes = [&unknown[..], &encode(frames()), &[PARCEL, 0]].concat();
        for size in 1..=bytes.len() {
            let chunks: Vec<_> =
                bytes.chunks(size).map(|chunk| std::io::Result::Ok(chunk.to_vec())).collect();
            let (mut reader, mut read) =
                (FrameReader::new(Body::from_stream(futures::stream::iter(chunks))), Vec::new());
            while let Some(more) = reader.next().await {
                read.extend(more);
            }
            assert_eq!(read, frames(), "chunks of {size}");
        }
    }
}
