//! WebSocket connections of clients at a node. Their messages go through a tunnel to whichever node has their mailbox:
//! the owner, or that of a shard.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{Message, WebSocketUpgrade};
use axum::extract::{Request, State};
use axum::http::header::AUTHORIZATION;
use axum::http::{HeaderValue, Method, Uri};
use axum::response::{IntoResponse as _, Response};
use axum::routing::any;
use futures::{FutureExt as _, StreamExt as _};
use parking_lot::Mutex;
use posthouse_spec::Cbor as _;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::socket::Down;
use tokio::sync::{Notify, Semaphore};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::forward::{PATIENCE, forward, unavailable};
use super::owner::Port;
use super::resume::{Resume, Verdict};
use super::routes::Routes;
use crate::error::ApiError;
use crate::metrics::NODE_SOCKETS;
use crate::sessions::frames::{Disconnect, decode};
use crate::sessions::tunnel::{self, TunnelReader, TunnelWriter};
use crate::sessions::{Sink, Stream, say_goodbye, send, with_limits};

/// Maximum time that a connection stays open without an owner. Then the client is told, and may find another node.
const MAX_WAIT: Duration = Duration::from_secs(20);
/// Pause before each attempt to continue a connection.
const RETRY: Duration = Duration::from_millis(100);
/// Time without an owner after which a client is pinged, so that it does not give up on a silent relay.
const PING_AFTER: Duration = Duration::from_secs(2);
/// Time without a message after which a connection counts as idle.
const IDLE_AFTER: Duration = Duration::from_secs(30);
/// Maximum number of idle connections that are continued at once. People who are chatting do not wait behind thousands of them.
const MAX_IDLE_RESUMES: usize = 64;
/// Maximum time to pass on the last frames of a client that has left.
const LINGER: Duration = Duration::from_secs(2);
/// Bytes from which no more messages are added to one write.
const BATCH_BYTES: usize = 256 * 1024;

/// The connections of a node.
pub struct Sockets {
    routes: Routes,
    permits: Arc<Semaphore>,
    idle_resumes: Semaphore,
    max: u32,
    stop: CancellationToken,
    tasks: TaskTracker,
}

struct Tunnel {
    up: TunnelWriter,
    down: TunnelReader,
    ended: CancellationToken,
}

impl Sockets {
    /// Creates the state for at most `max` connections.
    pub fn new(routes: Routes, max: u32, stop: CancellationToken, tasks: TaskTracker) -> Arc<Self> {
        Arc::new(Self {
            routes,
            permits: Arc::new(Semaphore::new(max as usize)),
            idle_resumes: Semaphore::new(MAX_IDLE_RESUMES),
            max,
            stop,
            tasks,
        })
    }

    /// Returns the router that accepts the connections.
    pub fn router(self: &Arc<Self>) -> Router {
        Router::new().route("/v1/socket", any(connect)).with_state(Arc::clone(self))
    }

    /// Returns the part of all permitted connections that are open.
    pub fn used(&self) -> f64 {
        1.0 - f64::from(u32::try_from(self.permits.available_permits()).unwrap_or(u32::MAX))
            / f64::from(self.max)
    }

    /// Opens a tunnel with a client's session. The error is the answer for the client.
    async fn tunnel(
        &self,
        session: &HeaderValue,
        is_resumed: bool,
        deadline: Instant,
    ) -> Result<Tunnel, Response> {
        let (up, body) = tunnel::writer();
        let mut request = Request::new(body);
        (*request.method_mut(), *request.uri_mut()) = (Method::POST, Uri::from_static(tunnel::PATH));
        request.headers_mut().insert(AUTHORIZATION, session.clone());
        if is_resumed {
            request.headers_mut().insert(tunnel::RESUMED, HeaderValue::from(1));
        }
        let sent =
            timeout_at(deadline, Box::pin(self.routes.send_to_mailbox(Port::Nodes, request, deadline))).await;
        let (answer, ended) = sent.map_err(|_| unavailable(Port::Clients))??;
        if !answer.status().is_success() {
            return Err(answer);
        }
        Ok(Tunnel { up, down: TunnelReader::new(answer.into_body()), ended })
    }
}

async fn connect(
    State(node): State<Arc<Sockets>>,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
    request: Request,
) -> Response {
    // A copy, because the original would keep the whole buffer of the request.
    let session =
        request.headers().get(AUTHORIZATION).and_then(|value| HeaderValue::from_bytes(value.as_bytes()).ok());
    let (Ok(upgrade), Some(mut session)) = (upgrade, session) else {
        return forward(node.routes.owner(), Port::Clients, request).await;
    };
    session.set_sensitive(true);
    let tunnel = match node.tunnel(&session, false, Instant::now() + PATIENCE).await {
        Ok(tunnel) => tunnel,
        Err(refusal) => return refusal,
    };
    let Ok(permit) = Arc::clone(&node.permits).try_acquire_owned() else {
        return ApiError::too_many_connections().into_response();
    };
    let held = (permit, node.tasks.token());
    with_limits(upgrade).on_upgrade(move |socket| {
        let (mut sink, mut stream) = socket.split();
        let connection = Connection {
            node,
            session,
            resume: Mutex::default(),
            last_message: Mutex::default(),
            has_outgoing: Notify::new(),
            has_room: Notify::new(),
            left: CancellationToken::new(),
        };
        async move {
            metrics::gauge!(NODE_SOCKETS).increment(1);
            let end = connection.run(tunnel, &mut sink, &mut stream).await;
            say_goodbye(&mut sink, &end).await;
            metrics::gauge!(NODE_SOCKETS).decrement(1);
            drop(held);
        }
    })
}

/// The state of one connection.
struct Connection {
    node: Arc<Sockets>,
    session: HeaderValue,
    resume: Mutex<Resume>,
    /// When a message was last accepted or delivered.
    last_message: Mutex<Option<Instant>>,
    has_outgoing: Notify,
    has_room: Notify,
    /// Cancelled when nothing more is read from the client.
    left: CancellationToken,
}

fn reconnect() -> Disconnect {
    Disconnect::Refused(
        Refusal::Busy,
        "the relay cannot store anything now; connect again in a few seconds".into(),
    )
}

impl Connection {
    async fn run(&self, tunnel: Tunnel, sink: &mut Sink, stream: &mut Stream) -> Disconnect {
        self.resume.lock().attach();
        let mut carry = std::pin::pin!(self.carry(tunnel, sink));
        let end = tokio::select! {
            biased;
            () = self.node.stop.cancelled() => return Disconnect::shutting_down(),
            end = self.left.run_until_cancelled(self.read_client(stream)) => end.unwrap_or(Disconnect::Closed),
            end = &mut carry => return end,
        };
        self.left.cancel();
        self.has_outgoing.notify_one();
        // The owner ends the tunnel when it has read all of it. Without an owner there is nobody to wait for.
        let _ = timeout(LINGER, carry).await;
        end
    }

    async fn read_client(&self, stream: &mut Stream) -> Disconnect {
        loop {
            while !self.resume.lock().has_room() {
                self.has_room.notified().await;
            }
            let next = stream.next().await;
            let message = match &next {
                Some(Ok(message)) => message.clone(),
                _ => Message::Close(None),
            };
            if let Err(end) =
                decode(next).and_then(|incoming| self.resume.lock().handle_client(incoming, message))
            {
                return end;
            }
            self.has_outgoing.notify_one();
        }
    }

    /// Carries the messages through one tunnel after the other.
    async fn carry(&self, mut tunnel: Tunnel, sink: &mut Sink) -> Disconnect {
        loop {
            let Tunnel { up, down, ended } = tunnel;
            let end = tokio::select! {
                biased;
                end = self.read_owner(down, &ended, sink) => end,
                end = self.write_owner(up).then(|()| std::future::pending()) => end,
            };
            if let Some(end) = end {
                return end;
            }
            self.resume.lock().detach();
            self.has_room.notify_one();
            tunnel = match self.left.run_until_cancelled(Box::pin(self.next_tunnel(sink))).await {
                Some(Ok(next)) if self.resume.lock().attach() => next,
                Some(Err(end)) => return end,
                _ => return reconnect(),
            };
        }
    }

    async fn next_tunnel(&self, sink: &mut Sink) -> Result<Tunnel, Disconnect> {
        let ping = || vec![Message::Ping(bytes::Bytes::new())];
        let ping_later = async {
            sleep(PING_AFTER).await;
            send(sink, ping()).await
        };
        let deadline = Instant::now() + MAX_WAIT;
        let tunnel = tokio::select! {
            tunnel = timeout_at(deadline, self.find_owner(deadline)) => tunnel.ok().flatten().ok_or_else(reconnect)?,
            Err(end) = ping_later => return Err(end),
        };
        // The new owner's first ping would come too late.
        send(sink, ping()).await.map(|()| tunnel)
    }

    async fn find_owner(&self, deadline: Instant) -> Option<Tunnel> {
        loop {
            sleep(RETRY).await;
            let _turn = tokio::select! {
                biased;
                () = self.until_active() => None,
                turn = self.node.idle_resumes.acquire() => turn.ok(),
            };
            match self.node.tunnel(&self.session, true, deadline).await {
                Ok(tunnel) => return Some(tunnel),
                // The client learns the reason when it connects again.
                Err(refusal) if refusal.status().is_client_error() => return None,
                Err(_) => {}
            }
        }
    }

    async fn until_active(&self) {
        let is_idle = self.last_message.lock().is_none_or(|last| last.elapsed() > IDLE_AFTER);
        while is_idle && !self.resume.lock().has_submits() {
            self.has_outgoing.notified().await;
        }
    }

    /// Writes until the tunnel fails, or until it has everything of a client that has left.
    async fn write_owner(&self, mut up: TunnelWriter) {
        loop {
            let messages = self.resume.lock().poll_outgoing();
            if !messages.is_empty() {
                self.has_room.notify_one();
                if send(&mut up, messages).await.is_err() {
                    return;
                }
            } else if self.left.is_cancelled() {
                return;
            } else {
                self.has_outgoing.notified().await;
            }
        }
    }

    /// Passes the owner's messages to the client. Returns `None` if another tunnel may continue the connection.
    async fn read_owner(
        &self,
        mut down: TunnelReader,
        ended: &CancellationToken,
        sink: &mut Sink,
    ) -> Option<Disconnect> {
        let mut ended = std::pin::pin!(ended.cancelled());
        loop {
            let first = tokio::select! {
                biased;
                first = down.next() => first?,
                () = &mut ended => return None,
            };
            let (messages, last) = self.judge_batch(first, &mut down);
            let is_closed = matches!(messages.last(), Some(Message::Close(_)));
            // Never interrupted by the end of the tunnel: these messages count as sent.
            if !self.left.is_cancelled() && send(sink, messages).await.is_err() {
                self.left.cancel();
            }
            match last {
                Verdict::Detach => return None,
                Verdict::Reconnect => return Some(reconnect()),
                _ if is_closed => return Some(Disconnect::Closed),
                _ => {}
            }
        }
    }

    /// Takes a message and all that have arrived with it. Returns those for the client, and the last verdict.
    fn judge_batch(&self, first: Message, down: &mut TunnelReader) -> (Vec<Message>, Verdict) {
        let (mut next, mut messages, mut bytes, mut verdict) = (Some(first), Vec::new(), 0, Verdict::Pass);
        let before = self.resume.lock().positions();
        while let Some(message) = next {
            verdict = match &message {
                Message::Binary(frame) => {
                    bytes += frame.len();
                    // A newer owner may send frames that this node does not know.
                    Down::from_cbor(frame)
                        .map_or(Verdict::Pass, |frame| self.resume.lock().handle_owner(&frame))
                }
                _ => Verdict::Pass,
            };
            match verdict {
                Verdict::Pass if matches!(message, Message::Close(_)) => {
                    messages.push(message);
                    break;
                }
                Verdict::Pass => messages.push(message),
                // An acknowledgement may have waited for it.
                Verdict::Drop => self.has_outgoing.notify_one(),
                Verdict::Detach | Verdict::Reconnect => break,
            }
            next = if bytes < BATCH_BYTES { down.next().now_or_never().flatten() } else { None };
        }
        if before.is_some() && self.resume.lock().positions() != before {
            *self.last_message.lock() = Some(Instant::now());
        }
        self.has_room.notify_one();
        (messages, verdict)
    }
}
