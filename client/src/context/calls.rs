//! The state of calls that the API, the connection and `sync::calls` share. It is kept in memory only.

use parking_lot::Mutex;
use posthouse_runtime::time::Instant;
use posthouse_spec::client::socket::EphemeralPut;
use posthouse_spec::{AccountId, DeviceId, Millis};
use tokio::sync::{Notify, broadcast, watch};

use crate::calls::{Input, Machine};
use crate::model::call::{CallLineChange, CallsState};
use crate::vault::messages::retention::ConversationId;

/// Maximum number of signals and beacons that wait to be checked.
const MAX_INBOX: usize = 1_024;
/// Maximum number of changes of lines that wait for a slow reader. It misses older ones.
const BACKLOG: usize = 256;

/// A signal or a beacon whose sender is authenticated, but may not be allowed to take part.
pub(crate) struct Received {
    pub(crate) chat: ConversationId,
    pub(crate) account: AccountId,
    pub(crate) device: DeviceId,
    pub(crate) input: Input,
}

pub(crate) struct SharedCalls {
    /// Origin of the machine's clock.
    opened: Instant,
    /// Exists while a sync runs until it is cancelled.
    pub(crate) machine: Mutex<Option<Machine>>,
    pub(crate) inbox: Mutex<Vec<Received>>,
    /// The newest beacon, until the connection has taken it.
    pub(crate) beacon: Mutex<Option<EphemeralPut>>,
    /// The machine or the inbox has changed.
    pub(crate) changed: Notify,
    pub(crate) state: watch::Sender<CallsState>,
    pub(crate) lines: broadcast::Sender<CallLineChange>,
}

impl Default for SharedCalls {
    fn default() -> Self {
        Self {
            opened: Instant::now(),
            machine: Mutex::default(),
            inbox: Mutex::default(),
            beacon: Mutex::default(),
            changed: Notify::new(),
            state: watch::Sender::default(),
            lines: broadcast::Sender::new(BACKLOG),
        }
    }
}

impl SharedCalls {
    /// Returns the time on the machine's clock, which a change of the system's clock does not affect.
    pub(crate) fn now(&self) -> Millis {
        Millis(u64::try_from(self.opened.elapsed().as_millis()).unwrap_or(u64::MAX))
    }

    /// Uses the machine if there is one, without announcing a change.
    pub(crate) fn with<T>(&self, action: impl FnOnce(&mut Machine, Millis) -> T) -> Option<T> {
        self.machine.lock().as_mut().map(|machine| action(machine, self.now()))
    }

    /// Changes the machine if there is one.
    pub(crate) fn change<T>(&self, action: impl FnOnce(&mut Machine, Millis) -> T) -> Option<T> {
        let result = self.with(action)?;
        self.changed.notify_one();
        Some(result)
    }

    pub(crate) fn is_in_call(&self) -> bool {
        self.with(|machine, _| machine.is_in_call()) == Some(true)
    }

    pub(crate) fn receive(&self, received: Received) {
        self.change(|_, _| {
            let mut inbox = self.inbox.lock();
            if inbox.len() < MAX_INBOX {
                inbox.push(received);
            }
        });
    }

    /// Tells the machine that the device is online, until the result is dropped.
    pub(crate) fn online(&self) -> Online<'_> {
        self.change(|machine, now| machine.set_online(true, now));
        Online(self)
    }
}

/// A connection that has read the mailbox.
pub(crate) struct Online<'a>(&'a SharedCalls);

impl Drop for Online<'_> {
    fn drop(&mut self) {
        self.0.change(|machine, now| machine.set_online(false, now));
    }
}
