//! State that connections share: `SessionContext` is common to all of them, `SharedState` to the two loops
//! of one.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use axum::extract::ws::Message;
use posthouse_federation::Clock;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::Store;
use posthouse_spec::{AccountId, Domain, MailboxSeq, SlotChange};
use tokio::time::Instant;

use super::answers::Answers;
use super::catch_up::CatchUp;
use super::ephemerals::Ephemerals;
use super::live::{ConnectedDevice, Sessions};
use crate::budget::rate_limit::SharedRateLimiter;

/// The parts of the relay that all connections use.
pub struct SessionContext {
    /// The relay's domain.
    pub domain: Domain,
    /// The store with mailboxes and slots.
    pub store: Store,
    /// The relay's clock.
    pub clock: Clock,
    /// The registry of connections.
    pub sessions: Sessions,
    /// The delivery of ephemerals.
    pub ephemerals: Ephemerals,
    /// In a shard: waits for what the owner has decided.
    pub catch_up: Option<CatchUp>,
    /// Whether colleagues need not accept each other, if the relay has a directory.
    pub colleagues: Option<bool>,
    /// The operator's limit for the messages of each account.
    pub message_rate: Option<SharedRateLimiter<AccountId>>,
}

/// The receiving half of a WebSocket, or of a tunnel from another node.
pub(crate) type Stream = dyn futures::Stream<Item = Result<Message, axum::Error>> + Send + Unpin;
/// The sending half of a WebSocket, or of a tunnel from another node.
pub(crate) type Sink = dyn futures::Sink<Message, Error = axum::Error> + Send + Unpin;

/// The state of a connection after the handshake.
pub(super) struct SharedState {
    pub(super) context: Arc<SessionContext>,
    pub(super) who: MailboxKey,
    pub(super) connected: ConnectedDevice,
    pub(super) answers: Answers,
    /// The highest mailbox position that was sent to the device, on this or an earlier connection.
    pub(super) pushed: AtomicU64,
    /// The highest mailbox position that the device has acknowledged.
    pub(super) acked: AtomicU64,
    /// Whether the client has sent anything since the last ping interval.
    pub(super) was_heard: AtomicBool,
    /// Whether the client has sent an empty message. Then it gets no pings, which its browser would answer even while it is frozen.
    pub(super) pings_itself: AtomicBool,
    /// Whether the device accepts large items in parts.
    pub(super) takes_parts: bool,
    /// The last change of a slot that the device has seen.
    pub(super) slots_seen: SlotChange,
    /// Whether there were later changes at the handshake.
    pub(super) has_unseen_slots: bool,
    /// Time at which the session expires.
    pub(super) ends: Instant,
}

impl SharedState {
    /// Returns the highest position that the client may acknowledge.
    pub(super) fn pushed(&self) -> MailboxSeq {
        MailboxSeq(self.pushed.load(Ordering::Relaxed))
    }
}
