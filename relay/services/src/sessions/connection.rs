//! A WebSocket connection from the handshake to its end.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::time::Duration;

use axum::extract::ws::{Message, WebSocketUpgrade};
use futures::{SinkExt as _, StreamExt as _};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::{HelloOutcome, Session, StoreError};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::socket::{Down, Hello, Ready, SOCKET_VERSION, Up};
use posthouse_spec::limits::{MAX_SLOT_LEAVES, SOCKET_HELLO_MS, SUBMIT_WINDOW};
use tokio::time::{Instant, timeout};

use super::answers::Answers;
use super::frames::{Disconnect, Incoming, decode, encode};
use super::live::{CloseReason, ConnectionPermit};
use super::shared::{SessionContext, SharedState, Sink, Stream};
use super::side_queue::SideQueue;
use super::{reader, writer};

/// Maximum time until the client sends `Hello`.
const HELLO_TIMEOUT: Duration = Duration::from_millis(SOCKET_HELLO_MS);
/// Maximum time to send the closing messages.
const GOODBYE_TIMEOUT: Duration = Duration::from_secs(2);
/// Size of the read buffer, bytes. Idle connections keep it.
const READ_BUFFER: usize = 2 * 1024;
/// Size of the write buffer, bytes. It is flushed when it is full.
const WRITE_BUFFER: usize = 32 * 1024;
/// Maximum size of a received message, bytes. It is larger than a frame may be, so that the client
/// gets an error that names the rule.
const MAX_UP_MESSAGE: usize = 128 * 1024;

/// Sets the buffers and limits of a client's WebSocket.
pub fn with_limits(upgrade: WebSocketUpgrade) -> WebSocketUpgrade {
    upgrade
        .read_buffer_size(READ_BUFFER)
        .write_buffer_size(WRITE_BUFFER)
        .max_message_size(MAX_UP_MESSAGE)
        .max_frame_size(MAX_UP_MESSAGE)
}

/// Serves an authenticated connection until it ends.
pub async fn serve(
    mut sink: impl futures::Sink<Message, Error = axum::Error> + Send + Unpin + 'static,
    mut stream: impl futures::Stream<Item = Result<Message, axum::Error>> + Send + Unpin + 'static,
    session: Session,
    context: Arc<SessionContext>,
    mut permit: ConnectionPermit,
) {
    let who = session.who;
    let end = match &handshake(&mut sink, &mut stream, session, &context, &mut permit).await {
        Ok(shared) => {
            permit.hello_received();
            run_loops(shared, &mut sink, &mut stream).await
        }
        Err(end) => end.clone(),
    };
    // Since `Hello` the store has cached new items for the device. A newer connection of the
    // device still needs them.
    if !context.sessions.is_online(&who) {
        context.store.leave(&who);
        context.sessions.left(&who);
    }
    tracing::debug!(device = ?who.device, ?end, "a connection ended");
    say_goodbye(&mut sink, &end).await;
    drop(permit);
}

/// Sends the reason for the end of a connection, and closes it.
pub(crate) async fn say_goodbye(sink: &mut Sink, end: &Disconnect) {
    let goodbye = async {
        for message in end.closing_messages().into_iter().flatten() {
            sink.send(message).await?;
        }
        sink.close().await
    };
    if !matches!(timeout(GOODBYE_TIMEOUT, goodbye).await, Ok(Ok(()))) {
        tracing::debug!("a connection ended without the closing messages");
    }
}

/// Runs both loops. Returns why the connection ended.
async fn run_loops(shared: &SharedState, sink: &mut Sink, stream: &mut Stream) -> Disconnect {
    let reason = tokio::select! {
        // Checked here, because both loops may be blocked by a client that does not read.
        reason = shared.connected.wait_for_close() => reason,
        end = reader::run(shared, stream) => return end,
        end = writer::run(shared, sink) => return end,
    };
    match reason {
        CloseReason::Revoked => without_mailbox(&shared.context, &shared.who).await,
        reason => Disconnect::from(reason),
    }
}

/// Returns why a device has lost its mailbox: it was revoked, or its account was deleted or has moved.
async fn without_mailbox(context: &SessionContext, who: &MailboxKey) -> Disconnect {
    // Boxed, because the size of this future would count for each connection.
    let reason = Box::pin(async {
        if context.store.deletion(&who.account).await?.is_some() {
            return Ok(Disconnect::deleted());
        }
        Ok(match context.store.has_only_moved(who).await? {
            true => {
                Disconnect::Refused(Refusal::Unauthenticated, "the account has moved; log in again".into())
            }
            false => Disconnect::revoked(),
        })
    });
    reason.await.unwrap_or_else(|error: StoreError| Disconnect::store_failed("looking up an account", &error))
}

async fn handshake(
    sink: &mut Sink,
    stream: &mut Stream,
    session: Session,
    context: &Arc<SessionContext>,
    permit: &mut ConnectionPermit,
) -> Result<SharedState, Disconnect> {
    let hello = receive_hello(stream, context).await?;
    if hello.version != SOCKET_VERSION {
        return Err(Disconnect::Refused(
            Refusal::Version,
            format!(
                "this relay supports version {SOCKET_VERSION}, the client uses {}; update the older one",
                hello.version
            ),
        ));
    }
    let who = session.who;
    // Registered before the mailbox is read, so that items which arrive in between wake this
    // connection.
    let connected = context
        .sessions
        .register(who, hello.slots.is_some(), permit.is_resumed)
        .ok_or_else(Disconnect::shutting_down)?;
    let now = (context.clock)();
    let outcome = context.store.hello(who, &hello).await.map_err(|error| failed(&error))?;
    let greeting = context.store.greeting(who).await.map_err(|error| failed(&error))?;
    // It may have begun since the session was checked.
    if greeting.is_barred {
        return Err(Disconnect::suspended());
    }
    let stored_slots = hello.slots.map(|_| greeting.last_slot);
    let slots = stored_slots.max(connected.side_queue().map(SideQueue::last_change));
    let ready = match outcome {
        HelloOutcome::Ready { accepted, acked, head } => {
            let (domain, submit_window) = (context.domain.clone(), SUBMIT_WINDOW);
            Ready {
                domain,
                accepted,
                submit_window,
                acked,
                now,
                head,
                slots,
                colleagues: context.colleagues,
                link_page: Some(true),
                name: permit.name.take().map(|name| *name).or(greeting.name),
                slot_leaves: Some(MAX_SLOT_LEAVES as u64),
            }
        }
        HelloOutcome::RolledBack(why) => return Err(Disconnect::Refused(Refusal::RolledBack, why)),
        HelloOutcome::UnknownDevice => return Err(without_mailbox(context, &who).await),
    };
    let acked = ready.acked;
    // The device may have seen later changes than the store has, if the store was restored from a
    // copy.
    let slots_seen = hello.slots.min(slots).unwrap_or_default();
    if sink.send(encode(&Down::Ready(ready))).await.is_err() {
        return Err(Disconnect::Closed);
    }
    let left = session.expires.0.saturating_sub(now.0);
    Ok(SharedState {
        context: Arc::clone(context),
        who,
        connected,
        answers: Answers::default(),
        pushed: AtomicU64::new(acked.0),
        acked: AtomicU64::new(acked.0),
        was_heard: AtomicBool::new(true),
        pings_itself: AtomicBool::new(false),
        takes_parts: hello.parts == Some(true),
        slots_seen,
        has_unseen_slots: hello.slots < stored_slots,
        ends: Instant::now() + Duration::from_millis(left),
    })
}

fn failed(error: &StoreError) -> Disconnect {
    Disconnect::store_failed("the handshake with a device", error)
}

async fn receive_hello(stream: &mut Stream, context: &SessionContext) -> Result<Hello, Disconnect> {
    let first = async {
        loop {
            match decode(stream.next().await)? {
                Incoming::KeepAlive | Incoming::Ping => {}
                Incoming::Frame(Up::Hello(hello)) => return Ok(hello),
                Incoming::Frame(_) => return Err(Disconnect::out_of_turn("the first frame must be Hello")),
            }
        }
    };
    tokio::select! {
        () = context.sessions.0.stop.cancelled() => Err(Disconnect::shutting_down()),
        heard = timeout(HELLO_TIMEOUT, first) => heard.unwrap_or_else(|_| {
            Err(Disconnect::out_of_turn(format_args!("no Hello within {} s", HELLO_TIMEOUT.as_secs())))
        }),
    }
}
