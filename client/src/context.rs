//! Shared state of an open client: the vault, the relay, and the identity of this device.

pub(crate) mod calls;
pub(crate) mod transfers;
pub(crate) mod typing;

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use posthouse_spec::{AccountId, Millis, RoomId};
use tokio::sync::{Mutex, Notify, watch};

use self::calls::SharedCalls;
use self::transfers::Transfers;
use self::typing::Typing;
use crate::connection::link_channel::{Offer, PendingDevice};
use crate::connection::{Domains, Relay};
use crate::error::ClientError;
use crate::error::device::DeviceFault;
use crate::error::history::HistoryError;
use crate::model::import::ImportProgress;
use crate::vault::Vault;
use crate::vault::account::owner::Owner;

/// An open vault with its relay.
pub(crate) struct Context {
    pub(crate) vault: Arc<Vault>,
    /// Relay of this account.
    pub(crate) relay: Relay,
    /// Access to the manifests that other domains publish.
    pub(crate) domains: Domains,
    /// Account and keys of this device.
    pub(crate) owner: Owner,
    /// Wakes the running sync.
    pub(crate) signals: Signals,
    /// Typing notifications that wait to be sent.
    pub(crate) typing: Typing,
    /// The running calls.
    pub(crate) calls: Arc<SharedCalls>,
    /// Progress of uploads and downloads.
    pub(crate) transfers: Arc<Transfers>,
    /// Number of items that remain of those that waited at the relay.
    pub(crate) backlog: watch::Sender<u64>,
    /// Progress of the import from another program.
    pub(crate) import_progress: watch::Sender<ImportProgress>,
    /// Held while it runs.
    pub(crate) importing: Mutex<()>,
    /// Accounts with which a direct room is being created. Prevents two rooms if an account has two
    /// aliases.
    pub(crate) founders: KeyedLocks<AccountId>,
    /// Rooms that are being changed.
    pub(crate) changing: KeyedLocks<RoomId>,
    /// Locked by the running sync.
    pub(crate) syncing: Arc<Mutex<()>>,
    /// Locked while the sync uses this context's relay.
    pub(crate) connected: Mutex<()>,
    /// Locked while the vault changes over to another relay.
    pub(crate) moving: Mutex<()>,
    /// The context that has replaced this one after a move.
    next: OnceLock<Box<Context>>,
    /// Held while a backup is written.
    pub(crate) backing_up: Arc<Mutex<()>>,
    /// A new device that waits for the user's confirmation.
    pub(crate) linking: Mutex<Option<PendingDevice>>,
    /// The offer to link a new device. It is apart from `linking`, because only the right number may
    /// admit the device that answers it.
    pub(crate) offer: parking_lot::Mutex<Option<Offer>>,
}

/// Leads to the newest context of a vault, so that all clones of a client follow a move.
#[derive(Clone)]
pub(crate) struct SharedContext(pub(crate) Arc<Context>);

impl Deref for SharedContext {
    type Target = Context;

    fn deref(&self) -> &Context {
        let mut context = &*self.0;
        while let Some(next) = context.next.get() {
            context = next;
        }
        context
    }
}

impl Context {
    pub(crate) fn new(vault: Arc<Vault>, relay: Relay, domains: Domains, owner: Owner) -> Self {
        Self {
            vault,
            relay,
            domains,
            owner,
            signals: Signals::default(),
            typing: Typing::default(),
            calls: Arc::default(),
            transfers: Arc::default(),
            backlog: watch::Sender::default(),
            import_progress: watch::Sender::default(),
            importing: Mutex::default(),
            founders: KeyedLocks::default(),
            changing: KeyedLocks::default(),
            syncing: Arc::default(),
            connected: Mutex::default(),
            moving: Mutex::default(),
            next: OnceLock::new(),
            backing_up: Arc::default(),
            linking: Mutex::default(),
            offer: parking_lot::Mutex::default(),
        }
    }

    /// Replaces this context after a move or a rename.
    pub(crate) fn replace(&self, relay: Relay, owner: Owner) {
        self.next.get_or_init(|| {
            Box::new(Self {
                calls: Arc::clone(&self.calls),
                transfers: Arc::clone(&self.transfers),
                backlog: self.backlog.clone(),
                import_progress: self.import_progress.clone(),
                syncing: Arc::clone(&self.syncing),
                backing_up: Arc::clone(&self.backing_up),
                ..Self::new(Arc::clone(&self.vault), relay, self.domains.clone(), owner)
            })
        });
    }

    pub(crate) fn is_replaced(&self) -> bool {
        self.next.get().is_some()
    }

    /// Checks that this device is an active device of the account. Otherwise the vault is
    /// read-only: after a restore from a backup, after a revocation, or if it is an older copy of
    /// itself.
    pub(crate) fn enrolled(&self) -> Result<(), ClientError> {
        let Owner { alias, restored, revoked, rolled_back, deleted, .. } = &self.owner;
        if deleted.is_some() {
            return Err(DeviceFault::Deleted(alias.clone()).into());
        }
        match (restored, revoked, rolled_back) {
            (_, Some(_), _) => Err(DeviceFault::Revoked(alias.clone()).into()),
            (Some(_), None, _) => Err(HistoryError::NotEnrolled(alias.clone()).into()),
            (None, None, Some(_)) => Err(DeviceFault::RolledBack(alias.clone()).into()),
            (None, None, None) => Ok(()),
        }
    }
}

/// Locks by key, so that no two tasks work on the same thing.
///
/// The value is true if another caller tried to get the lock meanwhile.
pub(crate) struct KeyedLocks<K>(parking_lot::Mutex<BTreeMap<K, bool>>);

/// Lock on one key. Released when dropped.
pub(crate) struct KeyedLockGuard<'a, K: Ord + Copy> {
    locks: &'a KeyedLocks<K>,
    on: K,
}

impl<K> Default for KeyedLocks<K> {
    fn default() -> Self {
        Self(parking_lot::Mutex::default())
    }
}

impl<K: Ord + Copy> KeyedLocks<K> {
    /// Takes the lock if it is free.
    pub(crate) fn enter(&self, on: K) -> Option<KeyedLockGuard<'_, K>> {
        let mut busy = self.0.lock();
        if let Some(missed) = busy.get_mut(&on) {
            *missed = true;
            return None;
        }
        busy.insert(on, false);
        Some(KeyedLockGuard { locks: self, on })
    }
}

impl<K: Ord + Copy> KeyedLockGuard<'_, K> {
    /// Returns true if another caller failed to get the lock meanwhile. The holder must repeat its
    /// work then, because the other caller may have added to it.
    pub(crate) fn was_contended(&self) -> bool {
        let busy = self.locks.0.lock();
        busy.get(&self.on).copied().unwrap_or_default()
    }
}

impl<K: Ord + Copy> Drop for KeyedLockGuard<'_, K> {
    fn drop(&mut self) {
        self.locks.0.lock().remove(&self.on);
    }
}

/// Notifications from API calls to the running sync.
#[derive(Default)]
pub(crate) struct Signals {
    /// Something can be submitted, or work was finished. The connection checks its queues.
    pub(crate) connection: Notify,
    /// The timer of a message started.
    pub(crate) timers: Notify,
    /// A file is to be uploaded.
    pub(crate) files: Notify,
    /// A new device asks for the history.
    pub(crate) guests: Notify,
    /// Another device offers the history, or a room has changed.
    pub(crate) history: Notify,
    /// The account moves or has moved. The sync leaves its relay.
    pub(crate) moved: Notify,
    /// The account has a new alias. The connection ends in good order, and then notifies `moved`.
    pub(crate) renamed: Notify,
    /// Set if the relay has a directory: whether its people need not accept each other.
    pub(crate) colleagues: parking_lot::Mutex<Option<bool>>,
    /// Whether imported messages cannot be exchanged with the relay now.
    pub(crate) imports_stalled: AtomicBool,
    work: Notify,
    wanted: AtomicU64,
    done: AtomicU64,
    caught_up: AtomicBool,
    /// Milliseconds by which this device's clock is ahead of the relay's. 0 if both agree.
    clock_offset: AtomicI64,
}

impl Signals {
    /// Requests a pass over the work that needs HTTP requests.
    pub(crate) fn want_work(&self) {
        self.wanted.fetch_add(1, Ordering::SeqCst);
        self.work.notify_one();
    }

    /// Sets the clock offset that the relay connection measured, milliseconds. `None` means no
    /// relevant offset.
    pub(crate) fn set_clock_offset(&self, offset: Option<i64>) {
        self.clock_offset.store(offset.unwrap_or_default(), Ordering::SeqCst);
    }

    /// Corrects a time of this device's clock by the measured offset.
    pub(crate) fn correct_time(&self, time: Millis) -> Millis {
        Millis(time.0.saturating_add_signed(self.clock_offset.load(Ordering::SeqCst).saturating_neg()))
    }

    /// Converts a time of the relay's clock to this device's clock.
    pub(crate) fn local_time(&self, time: Millis) -> Millis {
        Millis(time.0.saturating_add_signed(self.clock_offset.load(Ordering::SeqCst)))
    }

    /// Returns true if everything is stored that was in the mailbox when the connection began.
    pub(crate) fn is_caught_up(&self) -> bool {
        self.caught_up.load(Ordering::SeqCst)
    }

    /// Records that a connection began (`false`) or caught up with its mailbox (`true`).
    pub(crate) fn set_caught_up(&self, caught_up: bool) {
        self.caught_up.store(caught_up, Ordering::SeqCst);
        self.files.notify_waiters();
        self.want_work();
    }

    /// Waits until work is requested.
    pub(crate) async fn wait_for_work(&self) {
        self.work.notified().await;
    }

    /// Returns the number of requests that a beginning pass covers.
    pub(crate) fn begin_pass(&self) -> u64 {
        self.wanted.load(Ordering::SeqCst)
    }

    /// Records the end of the pass that began at `seen`.
    pub(crate) fn end_pass(&self, seen: u64) {
        self.done.store(seen, Ordering::SeqCst);
        self.connection.notify_one();
    }

    /// Returns true if a finished pass covered every request.
    pub(crate) fn is_quiet(&self) -> bool {
        self.done.load(Ordering::SeqCst) == self.wanted.load(Ordering::SeqCst)
    }
}

#[cfg(test)]
mod tests {
    use super::{KeyedLockGuard, KeyedLocks};

    #[test]
    fn one_at_a_time_has_the_right() {
        let locks = KeyedLocks::default();
        let first = locks.enter(1);
        assert!(first.as_ref().is_some_and(|first| !first.was_contended()) && locks.enter(2).is_some());
        assert!(locks.enter(1).is_none());
        assert!(first.as_ref().is_some_and(KeyedLockGuard::was_contended));
        assert!(locks.enter(1).is_none(), "who asks in vain takes nothing away");
        drop(first);
        assert!(locks.enter(1).is_some());
    }
}
