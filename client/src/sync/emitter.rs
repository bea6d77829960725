//! Sending events to the caller, and counting them.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use tokio::sync::mpsc;

use crate::model::event::{Event, SyncReport};
use crate::model::message::Direction;
use crate::model::message::MessageState;

/// Sender of events. A slow receiver slows down the sync. A dropped receiver is ignored.
pub(super) struct Emitter {
    events: mpsc::Sender<Event>,
    received: AtomicU64,
    accepted: AtomicU64,
    failed: AtomicU64,
    connected: AtomicBool,
    caught_up: AtomicBool,
}

impl Emitter {
    pub(super) fn new(events: mpsc::Sender<Event>) -> Self {
        Self {
            events,
            received: AtomicU64::new(0),
            accepted: AtomicU64::new(0),
            failed: AtomicU64::new(0),
            connected: AtomicBool::new(false),
            caught_up: AtomicBool::new(false),
        }
    }

    /// Sends an event. Never call this with an open transaction: the receiver may need the vault to
    /// continue, which would be a deadlock.
    pub(super) async fn emit(&self, event: Event) {
        self.count(&event);
        // The receiver was dropped. The event's data is in the vault anyway.
        let _ = self.events.send(event).await;
    }

    /// Sends the events of a queue. If this is cancelled, the others stay there.
    pub(super) async fn drain(&self, queue: &mut VecDeque<Event>) {
        while !queue.is_empty() {
            let permit = self.events.reserve().await;
            let Some(event) = queue.pop_front() else { return };
            self.count(&event);
            if let Ok(permit) = permit {
                permit.send(event);
            }
        }
    }

    fn count(&self, event: &Event) {
        let one = |counter: &AtomicU64| counter.fetch_add(1, Ordering::Relaxed);
        match event {
            Event::Connected { .. } => self.connected.store(true, Ordering::Relaxed),
            Event::CaughtUp => self.caught_up.store(true, Ordering::Relaxed),
            Event::Message(message)
                if message.direction == Direction::In && message.state == MessageState::Received =>
            {
                one(&self.received);
            }
            Event::Accepted { .. } => {
                one(&self.accepted);
            }
            Event::Failed { .. } => {
                one(&self.failed);
            }
            _ => {}
        }
    }

    /// Sends several events.
    pub(super) async fn emit_all(&self, events: Vec<Event>) {
        for event in events {
            self.emit(event).await;
        }
    }

    /// Returns true if a connection was established since [`Emitter::forget_connection`].
    pub(super) fn was_connected(&self) -> bool {
        self.connected.load(Ordering::Relaxed)
    }

    /// Forgets the previous connection.
    pub(super) fn forget_connection(&self) {
        self.connected.store(false, Ordering::Relaxed);
    }

    /// Returns the counters.
    pub(super) fn counts(&self) -> SyncReport {
        SyncReport {
            received: self.received.load(Ordering::Relaxed),
            accepted: self.accepted.load(Ordering::Relaxed),
            failed: self.failed.load(Ordering::Relaxed),
            caught_up: self.caught_up.load(Ordering::Relaxed),
            ..SyncReport::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn events_stay_in_their_queue_if_the_wait_for_the_receiver_is_cancelled() {
        let (sender, receiver) = mpsc::channel(1);
        let mut queue = VecDeque::from(vec![Event::CaughtUp; 3]);
        assert!(Emitter::new(sender).drain(&mut queue).now_or_never().is_none());
        assert_eq!((receiver.len(), queue.len()), (1, 2));
    }
}
