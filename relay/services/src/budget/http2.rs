//! A total for what the streams of all HTTP/2 connections hold.
//!
//! Flow control limits each connection, but its windows are fixed, and must be large enough for a long link. So the windows stay as
//! they are, and each stream is charged for what it holds: its headers, the part of its body that can arrive while the handler is not
//! reading, and the parts of its answer that are not sent yet.
//!
//! A stream's buffers belong to its connection, whose client may never read again. So when a stream has to give way, or gets no
//! memory, its whole connection is closed.

use std::net::IpAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::task::{Context, Poll, ready};

use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use futures::task::AtomicWaker;
use hyper::body::{Body as HttpBody, Frame, SizeHint};
use parking_lot::Mutex;
use posthouse_relay_config::TrustedProxies;

use super::holder::Holder;
use super::memory::{Claim, MemoryBudget};
use crate::client_address::ClientAddress;
use crate::metrics::TURNED_AWAY;

/// Bytes of request bodies that a client may send on one connection before the relay has read them.
pub const RECEIVE_WINDOW: u32 = 1024 * 1024;
/// Bytes that a stream needs for its state and its handler.
const STREAM_OVERHEAD: usize = 8 * 1024;
/// Bytes that a header needs beside its name and its value.
const HEADER_OVERHEAD: usize = 128;

/// Memory for the streams of all connections of a port.
pub struct Http2Memory {
    budget: Arc<MemoryBudget>,
    proxies: TrustedProxies,
}

/// What the streams of one connection share.
pub struct Http2Connection {
    memory: Arc<Http2Memory>,
    from: IpAddr,
    must_close: AtomicBool,
    /// The task that serves the connection.
    task: AtomicWaker,
    unread: Mutex<UnreadBodies>,
}

/// A request that is charged until its answer is sent.
pub struct Http2Stream {
    connection: Arc<Http2Connection>,
    claim: Claim,
    /// Bytes of the headers and of the unsent parts of the answer.
    bytes: AtomicUsize,
}

/// The request bodies of a connection for which no handler waits. They share the connection's window, and therefore one claim.
#[derive(Default)]
struct UnreadBodies {
    bytes: usize,
    claim: Option<Claim>,
}

impl Http2Memory {
    /// Creates a total of this many bytes. Clients behind `proxies` are told apart.
    #[must_use]
    pub fn new(total: usize, proxies: TrustedProxies) -> Arc<Self> {
        // One address may be a whole office, so it may use all that others leave.
        Arc::new(Self { budget: MemoryBudget::new(total, total), proxies })
    }

    /// Begins to count a connection. It holds nothing until its first stream.
    #[must_use]
    pub fn connection(self: &Arc<Self>, from: IpAddr) -> Arc<Http2Connection> {
        Arc::new(Http2Connection {
            memory: Arc::clone(self),
            from,
            must_close: AtomicBool::new(false),
            task: AtomicWaker::new(),
            unread: Mutex::default(),
        })
    }
}

impl Http2Connection {
    /// Charges a request.
    pub fn charge(self: &Arc<Self>, request: Request) -> (Request, Http2Stream) {
        let headers = request.headers();
        let holder = Holder::Address(ClientAddress::of(self.from, headers, &self.memory.proxies).block());
        let fields = headers.iter().map(|(name, value)| name.as_str().len() + value.len() + HEADER_OVERHEAD);
        let path = request.uri().path_and_query().map_or(0, |path| path.as_str().len());
        let stream = Http2Stream {
            connection: Arc::clone(self),
            claim: self.claim(holder),
            bytes: AtomicUsize::new(0),
        };
        stream.add(STREAM_OVERHEAD + path + fields.sum::<usize>());
        let request = request.map(|body| {
            let mut body = RequestBody { body, connection: Arc::clone(self), holder, unread: 0 };
            body.charge();
            Body::new(body)
        });
        (request, stream)
    }

    /// Replaces the result of a read or a write by an error if the connection must close. Otherwise a pending task is woken when it must.
    pub fn unless_closed<T>(
        &self,
        cx: &Context<'_>,
        polled: Poll<std::io::Result<T>>,
    ) -> Poll<std::io::Result<T>> {
        if polled.is_pending() {
            self.task.register(cx.waker());
        }
        if self.must_close.load(Ordering::Acquire) {
            return Poll::Ready(Err(std::io::ErrorKind::OutOfMemory.into()));
        }
        polled
    }

    fn claim(self: &Arc<Self>, holder: Holder) -> Claim {
        let connection = Arc::downgrade(self);
        self.memory.budget.claim(holder, move || {
            if let Some(connection) = connection.upgrade() {
                connection.close();
            }
        })
    }

    fn grow(&self, claim: &Claim, bytes: usize) {
        // A connection that is about to free its memory must not take that of others.
        if !self.must_close.load(Ordering::Acquire) && claim.grow_to(bytes).is_err() {
            self.close();
        }
    }

    fn close(&self) {
        if !self.must_close.swap(true, Ordering::AcqRel) {
            tracing::debug!(from = %self.from, "a connection is closed: http.buffers_mb is used up");
            metrics::counter!(TURNED_AWAY).increment(1);
            self.task.wake();
        }
    }
}

impl Http2Stream {
    /// Charges the parts of the answer while they wait in the connection.
    #[must_use]
    pub fn answer(self, response: Response) -> Response {
        response.map(|body| Body::new(AnswerBody { body, stream: Arc::new(self) }))
    }

    fn add(&self, bytes: usize) {
        self.connection.grow(&self.claim, self.bytes.fetch_add(bytes, Ordering::Relaxed) + bytes);
    }
}

/// The body of a request. While its handler waits for it, bytes leave the connection as they arrive, so it is not charged.
struct RequestBody {
    body: Body,
    connection: Arc<Http2Connection>,
    holder: Holder,
    /// Its part of [`UnreadBodies::bytes`].
    unread: usize,
}

impl RequestBody {
    fn charge(&mut self) {
        if self.unread > 0 || self.body.is_end_stream() {
            return;
        }
        let window = RECEIVE_WINDOW as usize;
        let announced = self.body.size_hint().upper().and_then(|bytes| usize::try_from(bytes).ok());
        self.unread = announced.map_or(window, |bytes| bytes.clamp(1, window));
        let mut all = self.connection.unread.lock();
        all.bytes += self.unread;
        let bytes = all.bytes.min(window);
        self.connection.grow(all.claim.get_or_insert_with(|| self.connection.claim(self.holder)), bytes);
    }

    fn release(&mut self) {
        if self.unread == 0 {
            return;
        }
        let mut all = self.connection.unread.lock();
        all.bytes -= std::mem::take(&mut self.unread);
        if all.bytes == 0 {
            all.claim = None;
        }
    }
}

impl Drop for RequestBody {
    fn drop(&mut self) {
        self.release();
    }
}

impl HttpBody for RequestBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let polled = Pin::new(&mut self.body).poll_frame(cx);
        if matches!(polled, Poll::Ready(Some(Ok(_)))) {
            self.charge();
        } else {
            self.release();
        }
        polled
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

struct AnswerBody {
    body: Body,
    stream: Arc<Http2Stream>,
}

impl HttpBody for AnswerBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let frame = ready!(Pin::new(&mut self.body).poll_frame(cx));
        let charged = |bytes: Bytes| {
            self.stream.add(bytes.len());
            Bytes::from_owner(UnsentPart { bytes, stream: Arc::clone(&self.stream) })
        };
        Poll::Ready(frame.map(|frame| frame.map(|frame| frame.map_data(charged))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

/// A part of an answer in the buffer of a connection. It may outlive the body, and keeps the stream charged.
struct UnsentPart {
    bytes: Bytes,
    stream: Arc<Http2Stream>,
}

impl AsRef<[u8]> for UnsentPart {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Drop for UnsentPart {
    fn drop(&mut self) {
        self.stream.bytes.fetch_sub(self.bytes.len(), Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;

    use futures::{StreamExt as _, stream};

    use super::*;

    const WINDOW: usize = RECEIVE_WINDOW as usize;

    fn connect(memory: &Arc<Http2Memory>, host: u8) -> Arc<Http2Connection> {
        memory.connection([127, 0, 0, host].into())
    }

    fn is_closed(connection: &Http2Connection) -> bool {
        connection.must_close.load(Ordering::Acquire)
    }

    /// Starts a request whose body has one part and never ends.
    fn upload(connection: &Arc<Http2Connection>) -> (Request, Http2Stream) {
        let parts = stream::iter([Ok::<_, Infallible>(vec![7_u8; 10])]).chain(stream::pending());
        connection.charge(Request::new(Body::from_stream(parts)))
    }

    #[tokio::test]
    async fn unread_bodies_count_for_one_window_of_each_connection() {
        let memory = Http2Memory::new(3 * WINDOW, TrustedProxies::default());
        let connections = [1, 1, 1].map(|host| connect(&memory, host));
        let _held = [0, 0, 0, 0, 1, 2].map(|at| upload(&connections[at]));
        assert_eq!(connections.each_ref().map(|connection| is_closed(connection)), [false, false, true]);
    }

    #[tokio::test]
    async fn a_body_is_free_while_its_handler_waits_for_it() {
        let memory = Http2Memory::new(2 * WINDOW, TrustedProxies::default());
        let mut held = Vec::new();
        for _ in 0..10 {
            let connection = connect(&memory, 1);
            let (request, stream) = upload(&connection);
            let mut body = request.into_body().into_data_stream();
            assert!(body.next().await.is_some() && futures::poll!(body.next()).is_pending());
            assert!(!is_closed(&connection));
            held.push((body, stream));
        }
    }

    #[tokio::test]
    async fn an_answer_counts_only_for_its_unsent_parts() {
        let connection = connect(&Http2Memory::new(WINDOW, TrustedProxies::default()), 1);
        let parts = stream::repeat(Ok::<_, Infallible>(Bytes::from(vec![7; WINDOW / 4])));
        let (_, stream) = connection.charge(Request::new(Body::empty()));
        let answer = stream.answer(Response::new(Body::from_stream(parts)));
        let mut body = answer.into_body().into_data_stream();
        for _ in 0..100 {
            drop(body.next().await);
        }
        let _unsent = [body.next().await, body.next().await, body.next().await];
        assert!(!is_closed(&connection));
        let _fourth = body.next().await;
        assert!(is_closed(&connection));
    }
}
