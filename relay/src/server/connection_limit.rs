//! Limits for TCP connections of clients.
//!
//! The total number of connections is limited, and the number from one address, so that no client
//! can exclude all others. A new connection has to send its first request within a time limit, and
//! one address can have only a few connections without an answered request. WebSocket connections
//! of devices do not count for their address, because an office may have thousands of devices
//! behind one address. Trusted proxies are exempt from the limits by address, because they forward
//! all clients. The buffers of all HTTP/2 connections have a total.

use std::future::{Ready, ready};
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use axum::BoxError;
use axum::body::{Body, Bytes, HttpBody};
use axum::http::{Request, StatusCode, Version};
use axum::response::Response;
use axum_server::accept::Accept;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use posthouse_relay_config::{HttpSettings, TrustedProxies};
use posthouse_relay_services::budget::http2::{Http2Connection, Http2Memory};
use posthouse_relay_services::budget::shares::{Share, Shares};
use posthouse_relay_services::client_address::AddressBlock;
use posthouse_relay_services::metrics::TURNED_AWAY;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Sleep, sleep};
use tower_service::Service;

/// Number of connections in addition to the maximum number of WebSocket connections, for short
/// requests.
const EXTRA_CONNECTIONS: usize = 1024;
/// The part of an address's connections that may be without an answered request: one in this
/// number.
const UNANSWERED_ONE_IN: u32 = 4;
/// Maximum number of connections from one address to a port that serves only short requests.
const SHORT_PER_ADDRESS: u32 = 128;
/// Maximum bytes in the HTTP/2 buffers of such a port.
const SHORT_BUFFERS: usize = 16 * 1024 * 1024;

/// Accepts or closes new connections.
#[derive(Clone)]
pub(super) struct ConnectionLimit(Arc<Limits>);

struct Limits {
    permits: Arc<Semaphore>,
    proxies: TrustedProxies,
    /// Connections by address, without WebSocket connections.
    by_address: Arc<Shares<AddressBlock>>,
    /// Connections without an answered request, by address.
    unanswered: Arc<Shares<AddressBlock>>,
    buffers: Arc<Http2Memory>,
    /// Maximum time until the first request arrives.
    first_request_timeout: Duration,
}

impl ConnectionLimit {
    /// Creates the limits from the settings.
    pub(super) fn new(settings: &HttpSettings, first_request_timeout: Duration) -> Self {
        let all = settings.max_connections as usize + EXTRA_CONNECTIONS;
        Self::with(
            all,
            settings.connections_per_address,
            settings.buffers,
            settings.trusted_proxies.clone(),
            first_request_timeout,
        )
    }

    /// Creates the limits of a port that serves only short requests.
    pub(super) fn for_short_requests(proxies: TrustedProxies, first_request_timeout: Duration) -> Self {
        Self::with(EXTRA_CONNECTIONS, SHORT_PER_ADDRESS, SHORT_BUFFERS, proxies, first_request_timeout)
    }

    fn with(
        all: usize,
        each: u32,
        buffers: usize,
        proxies: TrustedProxies,
        first_request_timeout: Duration,
    ) -> Self {
        Self(Arc::new(Limits {
            permits: Arc::new(Semaphore::new(all)),
            buffers: Http2Memory::new(buffers, proxies.clone()),
            proxies,
            by_address: Shares::new(each as usize, all),
            unanswered: Shares::new(each.div_ceil(UNANSWERED_ONE_IN) as usize, all),
            first_request_timeout,
        }))
    }

    fn admit(&self, stream: &TcpStream) -> io::Result<(OwnedSemaphorePermit, ConnectionState)> {
        let full = || io::Error::other("the relay has the maximum number of connections");
        let limits = &self.0;
        let permit = Arc::clone(&limits.permits).try_acquire_owned().map_err(|_| full())?;
        let from = stream.peer_addr()?.ip();
        let buffers = limits.buffers.connection(from);
        let state = |shares| ConnectionState {
            has_request: AtomicBool::new(false),
            shares: Mutex::new(shares),
            buffers,
        };
        if limits.proxies.trusts(from) {
            return Ok((permit, state(CountedShares::Free)));
        }
        let from = AddressBlock::from(from);
        let shares =
            limits.by_address.take(from, 1).zip(limits.unanswered.take(from, 1)).ok_or_else(|| {
                tracing::debug!(%from, "an address has the maximum number of connections");
                full()
            })?;
        Ok((permit, state(CountedShares::Unanswered(shares))))
    }
}

impl<S> Accept<TcpStream, S> for ConnectionLimit {
    type Stream = LimitedStream;
    type Service = TrackedService<S>;
    type Future = Ready<io::Result<(LimitedStream, TrackedService<S>)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        let (permit, state) = match self.admit(&stream) {
            Ok(admitted) => admitted,
            Err(error) => {
                metrics::counter!(TURNED_AWAY).increment(1);
                return ready(Err(error));
            }
        };
        let state = Arc::new(state);
        let deadline = Some(Box::pin(sleep(self.0.first_request_timeout)));
        let limited = LimitedStream { stream, deadline, state: Arc::clone(&state), permit: Some(permit) };
        // Frames are small and must not be delayed.
        ready(limited.stream.set_nodelay(true).map(|()| (limited, TrackedService { service, state })))
    }
}

/// The state of a connection.
struct ConnectionState {
    has_request: AtomicBool,
    shares: Mutex<CountedShares>,
    buffers: Arc<Http2Connection>,
}

/// What a connection counts towards the limits of its address.
#[derive(Debug, Default)]
enum CountedShares {
    /// No request was answered yet.
    Unanswered((Share<AddressBlock>, Share<AddressBlock>)),
    /// A request was answered.
    Answered(#[expect(dead_code, reason = "held until it is dropped")] Share<AddressBlock>),
    /// The connection is a WebSocket, carries TURN, or belongs to a proxy.
    #[default]
    Free,
}

impl ConnectionState {
    /// Updates the state after an answer.
    fn answered(&self, status: StatusCode) {
        let mut shares = self.shares.lock();
        *shares = match std::mem::take(&mut *shares) {
            _ if status == StatusCode::SWITCHING_PROTOCOLS => CountedShares::Free,
            CountedShares::Unanswered((share, _)) => CountedShares::Answered(share),
            later => later,
        };
    }
}

/// The HTTP service of a connection, which updates the connection's state.
#[derive(Clone)]
pub(super) struct TrackedService<S> {
    service: S,
    state: Arc<ConnectionState>,
}

impl<S, B> Service<Request<B>> for TrackedService<S>
where
    S: Service<Request<Body>, Response = Response>,
    S::Future: Send + 'static,
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<BoxError>,
{
    type Response = Response;
    type Error = S::Error;
    type Future = BoxFuture<'static, Result<Response, S::Error>>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.service.poll_ready(cx)
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        self.state.has_request.store(true, Ordering::Release);
        let request = request.map(Body::new);
        // An HTTP/1 connection has one request at a time, and buffers of a fixed size.
        let (request, stream) = if request.version() == Version::HTTP_2 {
            let (request, stream) = self.state.buffers.charge(request);
            (request, Some(stream))
        } else {
            (request, None)
        };
        let (answer, state) = (self.service.call(request), Arc::clone(&self.state));
        Box::pin(async move {
            let answer = answer.await?;
            state.answered(answer.status());
            Ok(match stream {
                Some(stream) => stream.answer(answer),
                None => answer,
            })
        })
    }
}

/// An accepted connection.
pub(super) struct LimitedStream {
    stream: TcpStream,
    /// The time limit for the first request.
    deadline: Option<Pin<Box<Sleep>>>,
    state: Arc<ConnectionState>,
    permit: Option<OwnedSemaphorePermit>,
}

impl LimitedStream {
    /// Frees a connection that does not carry HTTP from all these limits, and returns its socket. Its new owner has its own limits.
    pub(super) fn leave_limits(&mut self) -> &TcpStream {
        drop(self.permit.take());
        self.deadline = None;
        *self.state.shares.lock() = CountedShares::Free;
        &self.stream
    }

    /// Checks whether the first request is overdue.
    fn is_overdue(&mut self, cx: &mut Context<'_>) -> bool {
        let Some(deadline) = &mut self.deadline else { return false };
        if self.state.has_request.load(Ordering::Acquire) {
            self.deadline = None;
            return false;
        }
        deadline.as_mut().poll(cx).is_ready()
    }
}

impl AsyncRead for LimitedStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.is_overdue(cx) {
            return Poll::Ready(Err(io::ErrorKind::TimedOut.into()));
        }
        let polled = Pin::new(&mut self.stream).poll_read(cx, buf);
        self.state.buffers.unless_closed(cx, polled)
    }
}

impl AsyncWrite for LimitedStream {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let polled = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.state.buffers.unless_closed(cx, polled)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let polled = Pin::new(&mut self.stream).poll_write_vectored(cx, slices);
        self.state.buffers.unless_closed(cx, polled)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, SocketAddr};

    use axum::Router;
    use axum::routing::{get, post};
    use axum_server::Handle;
    use posthouse_relay_config::Config;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpSocket;

    use super::*;
    use crate::server::listen;
    use crate::server::listen::ClientTimeouts;

    /// The first bytes of an HTTP/2 client: the preface and empty settings.
    const HTTP2: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";

    /// An HTTP/2 frame with `GET /`, encoded with HPACK.
    const HTTP2_REQUEST: &[u8] = b"\0\0\x06\x01\x05\0\0\0\x01\x82\x86\x84\x41\x01a";

    /// The preface with settings that give each stream a window of 0, so that no answer can be sent.
    const HTTP2_STALLED: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\x06\x04\0\0\0\0\0\0\x04\0\0\0\0";

    /// Starts a server with connection limits and without trusted proxies.
    async fn server(
        first_request_timeout: Duration,
        change: impl FnOnce(&mut Config),
    ) -> (SocketAddr, Handle<SocketAddr>) {
        let mut config = Config::default();
        config.http.trusted_proxies = Vec::new();
        change(&mut config);
        let listener = listen::tcp("tests", "none", (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        let handle = Handle::new();
        let short = Duration::from_millis(100);
        let heads = ClientTimeouts { head: Duration::from_secs(60), silence: short, answer: short };
        let server = axum_server::from_tcp(listener).unwrap().handle(handle.clone());
        let server = listen::with_timeouts(server, heads);
        let limit = ConnectionLimit::new(&config.settings().unwrap().http, first_request_timeout);
        let router =
            Router::new().route("/", get(|| async { "here" })).route("/", post(|_: String| async {}));
        tokio::spawn(server.acceptor(limit).serve(router.into_make_service()));
        (handle.listening().await.unwrap(), handle)
    }

    async fn connect(from: [u8; 4], to: SocketAddr) -> TcpStream {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind((Ipv4Addr::from(from), 0).into()).unwrap();
        socket.connect(to).await.unwrap()
    }

    /// Reads until the server closes the connection.
    async fn rest(stream: &mut TcpStream) -> Vec<u8> {
        let mut bytes = Vec::new();
        // The server may also reset the connection.
        let _ = stream.read_to_end(&mut bytes).await;
        bytes
    }

    async fn is_answered(stream: &mut TcpStream) -> bool {
        let mut bytes = [0; 15];
        let asked = stream.write_all(b"GET / HTTP/1.1\r\nhost: a\r\n\r\n").await;
        asked.is_ok() && stream.read_exact(&mut bytes).await.is_ok() && bytes == *b"HTTP/1.1 200 OK"
    }

    #[tokio::test]
    async fn a_connection_without_a_request_is_closed() {
        let (address, handle) = server(Duration::from_millis(300), |_| {}).await;
        for silence in [&b""[..], b"G", b"GET / HTTP/1.1\r\nhost: a\r\n", &HTTP2[..24], HTTP2] {
            let mut stream = connect([127, 0, 0, 1], address).await;
            stream.write_all(silence).await.unwrap();
            let heard = tokio::time::timeout(Duration::from_secs(20), rest(&mut stream)).await;
            assert!(heard.is_ok(), "{} is kept", silence.escape_ascii());
        }
        handle.shutdown();
    }

    #[tokio::test]
    async fn a_vanished_client_is_noticed() {
        let (address, handle) = server(Duration::from_secs(60), |_| {}).await;
        let mut stream = connect([127, 0, 0, 1], address).await;
        stream.write_all(&[HTTP2, HTTP2_REQUEST].concat()).await.unwrap();
        let heard = tokio::time::timeout(Duration::from_secs(20), rest(&mut stream)).await.unwrap();
        assert!(heard.windows(4).any(|four| four == b"here"), "{}", heard.escape_ascii());
        handle.shutdown();
    }

    #[tokio::test]
    async fn a_connection_with_a_request_stays_open() {
        let first_request_timeout = Duration::from_millis(50);
        let (address, handle) = server(first_request_timeout, |_| {}).await;
        let mut stream = connect([127, 0, 0, 1], address).await;
        assert!(is_answered(&mut stream).await);
        let silent = connect([127, 0, 0, 1], address).await;
        rest(&mut { silent }).await;
        // The time limit for the first request has passed.
        let mut left = [0; 256];
        assert!(stream.read(&mut left).await.unwrap() > 0);
        assert!(is_answered(&mut stream).await);
        handle.shutdown();
    }

    #[tokio::test]
    async fn one_address_cannot_take_the_places_of_others() {
        let few = |config: &mut Config| config.limits.connections_per_address = 8;
        let (address, handle) = server(Duration::from_secs(60), few).await;
        // Two connections without an answered request are allowed, one of them with half a body. A
        // third one is not.
        let mut greedy = [connect([127, 0, 0, 2], address).await, connect([127, 0, 0, 2], address).await];
        greedy[0].write_all(b"POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\n1").await.unwrap();
        assert!(rest(&mut connect([127, 0, 0, 2], address).await).await.is_empty());
        // An answered request makes space for another connection, up to eight in total.
        let mut answered = Vec::new();
        assert!(is_answered(&mut greedy[1]).await);
        for _ in 2..8 {
            let mut next = connect([127, 0, 0, 2], address).await;
            assert!(is_answered(&mut next).await);
            answered.push(next);
        }
        assert!(!is_answered(&mut connect([127, 0, 0, 2], address).await).await);
        assert!(is_answered(&mut connect([127, 0, 0, 3], address).await).await, "others are let in");
        handle.shutdown();
    }

    /// Requests an answer without reading it. Returns the connection once the answer's headers have arrived, or `None` if it is closed.
    async fn stall(from: [u8; 4], to: SocketAddr) -> Option<TcpStream> {
        const HEADERS: u8 = 1;
        let mut stream = connect(from, to).await;
        stream.write_all(&[HTTP2_STALLED, HTTP2_REQUEST].concat()).await.unwrap();
        let mut head = [0; 9];
        while head[3] != HEADERS {
            stream.read_exact(&mut head).await.ok()?;
            stream.read_exact(&mut vec![0; u16::from_be_bytes([head[1], head[2]]).into()]).await.ok()?;
        }
        Some(stream)
    }

    #[tokio::test]
    async fn stalled_answers_have_a_total_and_give_way_to_other_addresses() {
        const ANSWER: usize = 300 * 1024;
        // Each answer that is in memory holds a receiver.
        let (sender, _) = tokio::sync::watch::channel(());
        struct Answer(
            Vec<u8>,
            #[expect(dead_code, reason = "counts the answers")] tokio::sync::watch::Receiver<()>,
        );
        impl AsRef<[u8]> for Answer {
            fn as_ref(&self) -> &[u8] {
                &self.0
            }
        }
        let answers = sender.clone();
        let answer = move || ready(Bytes::from_owner(Answer(vec![7; ANSWER], answers.subscribe())));
        let settings = HttpSettings { buffers: 1024 * 1024, ..Config::default().settings().unwrap().http };
        let limit = ConnectionLimit::new(&settings, Duration::from_secs(600));
        let listener = listen::tcp("tests", "none", (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        let (address, handle) = (listener.local_addr().unwrap(), Handle::new());
        let server = axum_server::from_tcp(listener).unwrap().handle(handle.clone()).acceptor(limit);
        tokio::spawn(server.serve(Router::new().route("/", get(answer)).into_make_service()));

        let mut stalled = Vec::new();
        for _ in 0..3 {
            stalled.push(stall([127, 0, 0, 2], address).await.unwrap());
        }
        for _ in 0..20 {
            if let Some(mut stream) = stall([127, 0, 0, 2], address).await {
                tokio::time::timeout(Duration::from_secs(20), rest(&mut stream)).await.expect("it is closed");
            }
        }
        let other = stall([127, 0, 0, 3], address).await;
        assert!(other.is_some(), "another address gets its answer");
        tokio::time::timeout(Duration::from_secs(20), rest(&mut stalled[2])).await.expect("it gives way");
        while sender.receiver_count() > 3 {
            tokio::task::yield_now().await;
        }
        assert_eq!(sender.receiver_count(), 3, "only the newest connection of the first address is closed");
        handle.shutdown();
    }

    #[tokio::test]
    async fn a_proxy_brings_everybody() {
        let (address, handle) = server(Duration::from_secs(60), |config| {
            config.limits.connections_per_address = 1;
            config.http.trusted_proxies = vec!["127.0.0.2".into()];
        })
        .await;
        let mut all = Vec::new();
        for _ in 0..3 {
            all.push(connect([127, 0, 0, 2], address).await);
        }
        for stream in &mut all {
            assert!(is_answered(stream).await);
        }
        handle.shutdown();
    }
}
