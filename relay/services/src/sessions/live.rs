//! The registry of connected devices, which wakes and closes their connections.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use parking_lot::Mutex;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::maps::HashMap;
use posthouse_relay_turn::SharedSwitch;
use posthouse_spec::client::socket::{EphemeralPush, SlotPush};
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::{AccountId, AliasName, DeviceId};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::peekers::Peekers;
use super::side_queue::SideQueue;
use crate::budget::shares::{Share, Shares};
use crate::metrics::SOCKETS;

/// Maximum number of connections of a device before `Hello`. Some may be left over from a failed
/// network.
const MAX_BEFORE_HELLO: usize = 8;
/// Maximum number of connections of an account, including those that begin or end.
const MAX_OF_ACCOUNT: usize = 2 * MAX_DEVICES;

/// The connected devices. Clones share the registry.
#[derive(Clone)]
pub struct Sessions(pub(super) Arc<Inner>);

pub(super) struct Inner {
    live: Mutex<HashMap<MailboxKey, LiveConnection>>,
    peekers: Peekers,
    permits: Arc<Semaphore>,
    max_connections: u32,
    /// Connections before `Hello`, by device.
    before_hello: Arc<Shares<MailboxKey>>,
    of_accounts: Arc<Shares<AccountId>>,
    next: AtomicU64,
    watcher: OnceLock<ConnectionCallbacks>,
    /// The TURN server, whose allocations end with the sessions of the device that opened them.
    switch: OnceLock<SharedSwitch>,
    pub(super) stop: CancellationToken,
    tasks: TaskTracker,
}

/// Run when a device has connected, and when it has none left. They must not block.
struct ConnectionCallbacks {
    connected: Box<dyn Fn(&MailboxKey) + Send + Sync>,
    left: Box<dyn Fn(&MailboxKey) + Send + Sync>,
}

struct LiveConnection {
    id: u64,
    signals: Arc<Signals>,
}

/// Signals to a connection.
struct Signals {
    /// New items are in the mailbox.
    wake: Notify,
    /// `None` if the device supports neither slots nor ephemerals.
    side_queue: Option<SideQueue>,
    ends: CancellationToken,
    /// Why the connection is closed, unless it is replaced or the relay shuts down.
    why: OnceLock<CloseReason>,
}

/// Permission for a connection. It counts towards the limits until it is dropped.
pub struct ConnectionPermit {
    /// `Some` until the device has sent `Hello`.
    before_hello: Option<Box<Share<MailboxKey>>>,
    /// Whether a node continues a connection that was open before.
    pub(crate) is_resumed: bool,
    /// In a shard: the name that the account is to have, according to the owner.
    pub(crate) name: Option<Box<AliasName>>,
    _share: Share<AccountId>,
    _permit: OwnedSemaphorePermit,
    _task: TaskTrackerToken,
}

/// The registration of a connected device. Dropping it removes the device.
pub struct ConnectedDevice {
    sessions: Sessions,
    who: MailboxKey,
    id: u64,
    signals: Arc<Signals>,
}

/// Why the relay closes a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CloseReason {
    /// The relay shuts down.
    ShuttingDown,
    /// The device was revoked, or its account was deleted.
    Revoked,
    /// The account was suspended.
    Suspended,
    /// The device has a newer connection.
    Superseded,
}

impl Signals {
    /// Closes the connection. The first reason is kept.
    fn end(&self, why: CloseReason) {
        self.why.get_or_init(|| why);
        self.ends.cancel();
    }
}

impl ConnectionPermit {
    /// Records that the device has sent `Hello`.
    pub(super) fn hello_received(&mut self) {
        self.before_hello = None;
    }
}

impl ConnectedDevice {
    /// Makes the write loop check the mailbox again.
    pub(super) fn wake(&self) {
        self.signals.wake.notify_one();
    }

    /// Waits until the mailbox must be checked.
    pub(super) async fn wait_for_wake(&self) {
        self.signals.wake.notified().await;
    }

    /// Returns the queue for slots and ephemerals, or `None` if the device does not support them.
    pub(super) fn side_queue(&self) -> Option<&SideQueue> {
        self.signals.side_queue.as_ref()
    }

    /// Waits until the connection must be closed.
    pub(super) async fn wait_for_close(&self) -> CloseReason {
        self.signals.ends.cancelled().await;
        if self.sessions.stopping() {
            return CloseReason::ShuttingDown;
        }
        self.signals.why.get().copied().unwrap_or(CloseReason::Superseded)
    }
}

impl Sessions {
    /// Creates a registry for `max_connections` connections. They all end when `stop` is cancelled,
    /// and `tasks` tracks them.
    #[must_use]
    pub fn new(max_connections: u32, stop: CancellationToken, tasks: TaskTracker) -> Self {
        Self(Arc::new(Inner {
            live: Mutex::default(),
            peekers: Peekers::default(),
            permits: Arc::new(Semaphore::new(max_connections as usize)),
            max_connections,
            before_hello: Shares::new(MAX_BEFORE_HELLO, max_connections as usize),
            of_accounts: Shares::for_each(MAX_OF_ACCOUNT),
            next: AtomicU64::new(0),
            watcher: OnceLock::new(),
            switch: OnceLock::new(),
            stop,
            tasks,
        }))
    }

    /// Sets what runs when a device has connected, and when its last connection has ended. Neither may block. Only the
    /// first call has an effect.
    pub fn watch(
        &self,
        connected: impl Fn(&MailboxKey) + Send + Sync + 'static,
        left: impl Fn(&MailboxKey) + Send + Sync + 'static,
    ) {
        let callbacks = || ConnectionCallbacks { connected: Box::new(connected), left: Box::new(left) };
        self.0.watcher.get_or_init(callbacks);
    }

    /// Makes revocations and suspensions also end the calls that pass through this switch.
    #[must_use]
    pub fn with_switch(self, switch: SharedSwitch) -> Self {
        self.0.switch.get_or_init(|| switch);
        self
    }

    fn end_calls(&self, account: &AccountId, device: Option<&DeviceId>) {
        if let Some(switch) = self.0.switch.get() {
            switch.revoke(account, device);
        }
    }

    /// The last connection of a device has ended.
    pub(super) fn left(&self, who: &MailboxKey) {
        if let Some(watcher) = self.0.watcher.get() {
            (watcher.left)(who);
        }
    }

    /// Admits a connection of a device. Returns `None` if the relay, the account or the device has too many.
    #[must_use]
    pub fn admit(&self, who: MailboxKey) -> Option<ConnectionPermit> {
        let before_hello = Some(Box::new(self.0.before_hello.take(who, 1)?));
        let share = self.0.of_accounts.take(who.account, 1)?;
        let permit = Arc::clone(&self.0.permits).try_acquire_owned().ok()?;
        Some(ConnectionPermit {
            before_hello,
            is_resumed: false,
            name: None,
            _share: share,
            _permit: permit,
            _task: self.0.tasks.token(),
        })
    }

    /// Returns the part of all permitted connections that are open.
    #[must_use]
    pub fn used(&self) -> f64 {
        let max = f64::from(self.0.max_connections.max(1));
        1.0 - f64::from(u32::try_from(self.0.permits.available_permits()).unwrap_or(u32::MAX)) / max
    }

    /// Reports new items in a mailbox. Never blocks.
    pub fn wake(&self, who: &MailboxKey) {
        if let Some(live) = self.0.live.lock().get(who) {
            live.signals.wake.notify_one();
        }
    }

    /// Closes the connection of a revoked device. New connections are refused, because the mailbox
    /// is gone.
    pub fn revoke(&self, who: &MailboxKey) {
        self.end_calls(&who.account, Some(&who.device));
        if let Some(live) = self.0.live.lock().get(who) {
            live.signals.end(CloseReason::Revoked);
        }
    }

    /// Closes the connections of all devices of a suspended account.
    pub fn suspend_account(&self, account: &AccountId) {
        self.end_calls(account, None);
        for (_, live) in self.0.live.lock().iter().filter(|(who, _)| who.account == *account) {
            live.signals.end(CloseReason::Suspended);
        }
    }

    /// Closes the connection of a device that the operator has shut out.
    pub fn shut_device(&self, who: &MailboxKey) {
        self.end_calls(&who.account, Some(&who.device));
        if let Some(live) = self.0.live.lock().get(who) {
            live.signals.end(CloseReason::Suspended);
        }
    }

    /// Returns the connected devices.
    #[must_use]
    pub fn devices(&self) -> Vec<MailboxKey> {
        self.0.live.lock().keys().copied().collect()
    }

    /// Returns the number of connected devices.
    #[must_use]
    pub fn count(&self) -> usize {
        self.0.live.lock().len()
    }

    /// Sends the new content of a slot to a device, if it is connected and supports slots. Never blocks.
    pub fn send_slot(&self, who: &MailboxKey, slot: Arc<SlotPush>) {
        if let Some(side_queue) =
            self.0.live.lock().get(who).and_then(|live| live.signals.side_queue.as_ref())
        {
            side_queue.push_slot(slot);
        }
    }

    /// Sends an ephemeral to a device if it is connected and supports them, or peeks at them. Never blocks.
    pub(super) fn send_ephemeral(&self, who: &MailboxKey, ephemeral: &EphemeralPush) {
        self.0.peekers.offer(who, ephemeral);
        if let Some(side_queue) =
            self.0.live.lock().get(who).and_then(|live| live.signals.side_queue.as_ref())
        {
            side_queue.push_ephemeral(ephemeral.clone());
        }
    }

    /// Returns the ephemerals for a device since its last call of this, unless that was more than a few seconds ago.
    pub(crate) fn peek_ephemerals(&self, who: MailboxKey) -> VecDeque<EphemeralPush> {
        self.0.peekers.take(who)
    }

    /// Checks whether a device is connected.
    #[must_use]
    pub fn is_online(&self, who: &MailboxKey) -> bool {
        self.0.live.lock().contains_key(who)
    }

    /// Checks whether the relay is shutting down.
    #[must_use]
    pub fn stopping(&self) -> bool {
        self.0.stop.is_cancelled()
    }

    /// Waits until the relay shuts down.
    pub async fn stopped(&self) {
        self.0.stop.cancelled().await;
    }

    /// Registers a device that has sent `Hello`. An older connection of the device is closed. A resumed connection may be
    /// the older one itself, so it is refused instead.
    pub(super) fn register(
        &self,
        who: MailboxKey,
        takes_slots: bool,
        is_resumed: bool,
    ) -> Option<ConnectedDevice> {
        if let Some(watcher) = self.0.watcher.get() {
            (watcher.connected)(&who);
        }
        let id = self.0.next.fetch_add(1, Ordering::Relaxed);
        let signals = Arc::new(Signals {
            wake: Notify::new(),
            side_queue: takes_slots.then(SideQueue::default),
            ends: self.0.stop.child_token(),
            why: OnceLock::new(),
        });
        let mut all = self.0.live.lock();
        if is_resumed && all.contains_key(&who) {
            return None;
        }
        match all.insert(who, LiveConnection { id, signals: Arc::clone(&signals) }) {
            Some(older) => older.signals.ends.cancel(),
            // A process has a registry for each of its shards.
            None => metrics::gauge!(SOCKETS).increment(1),
        }
        Some(ConnectedDevice { sessions: self.clone(), who, id, signals })
    }
}

impl Drop for ConnectedDevice {
    fn drop(&mut self) {
        let mut all = self.sessions.0.live.lock();
        // Do nothing if a newer connection of the device has replaced this one.
        if all.get(&self.who).is_some_and(|live| live.id == self.id) {
            all.remove(&self.who);
            metrics::gauge!(SOCKETS).decrement(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;
    use posthouse_spec::DeviceId;

    use super::*;

    fn sessions() -> Sessions {
        Sessions::new(2, CancellationToken::new(), TaskTracker::new())
    }

    #[test]
    fn a_newer_connection_supersedes_the_older_and_outlives_it() {
        let sessions = sessions();
        let who = MailboxKey { account: AccountId::new([1; 32]), device: DeviceId::new([2; 32]) };
        let first = sessions.register(who, false, true).unwrap();
        assert!(sessions.register(who, false, true).is_none(), "a resumed connection replaces none");
        let second = sessions.register(who, true, false).unwrap();
        assert_eq!(first.wait_for_close().now_or_never(), Some(CloseReason::Superseded));
        assert_eq!(second.wait_for_close().now_or_never(), None);
        drop(first);
        assert!(sessions.is_online(&who));
        sessions.revoke(&who);
        assert_eq!(second.wait_for_close().now_or_never(), Some(CloseReason::Revoked));
        drop(second);
        assert!(!sessions.is_online(&who));
        let third = sessions.register(who, true, false).unwrap();
        sessions.0.stop.cancel();
        assert_eq!(third.wait_for_close().now_or_never(), Some(CloseReason::ShuttingDown));
    }

    #[test]
    fn one_account_cannot_take_all_places() {
        let sessions = Sessions::new(100, CancellationToken::new(), TaskTracker::new());
        let admit = |account: u8, device: u8| {
            let (account, device) = (AccountId::new([account; 32]), DeviceId::new([device; 32]));
            sessions.admit(MailboxKey { account, device })
        };
        let permits: Vec<_> = (0..100).filter_map(|n| admit(1, n % 32)).collect();
        assert_eq!(permits.len(), MAX_OF_ACCOUNT);
        assert!(admit(2, 0).is_some());
    }

    #[test]
    fn there_are_only_so_many_places() {
        let sessions = sessions();
        let who = MailboxKey { account: AccountId::new([1; 32]), device: DeviceId::new([2; 32]) };
        let permits = [sessions.admit(who), sessions.admit(who)];
        assert!(permits.iter().all(Option::is_some));
        assert!(sessions.admit(who).is_none());
        drop(permits);
        assert!(sessions.admit(who).is_some());
    }
}
