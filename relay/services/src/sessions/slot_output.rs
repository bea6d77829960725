//! Sends slots and ephemerals to a device, when its mailbox is empty. Slots are sent at limited intervals, and several changes of a
//! slot within an interval are sent once.
//!
//! A device remembers only the last change that it has seen, so slots go out in the order of their changes: first those in the store's
//! table, and then those in the [`SideQueue`], which has all later ones.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::ws::Message;
use posthouse_relay_store::StoreError;
use posthouse_spec::SlotChange;
use posthouse_spec::client::socket::{Down, SlotPush};
use tokio::time::{Instant, sleep_until};

use super::frames::{Disconnect, encode};
use super::shared::SharedState;
use super::side_queue::SideQueue;
use crate::metrics::SLOTS_SHOWN;

/// Maximum number of slots that are read from the store at once; 64 KiB at most.
const BATCH: usize = 32;
/// Minimum interval between two batches of slots.
const PAUSE: Duration = Duration::from_millis(250);

/// Progress of a connection.
pub(super) struct SlotOutput<'a> {
    /// `None` if the device does not support them.
    side_queue: Option<&'a SideQueue>,
    seen: SlotChange,
    /// Whether the table may have slots that the queue lacks.
    more: bool,
    not_before: Instant,
}

impl<'a> SlotOutput<'a> {
    /// Starts after the last change that the device has seen.
    pub(super) fn new(shared: &'a SharedState) -> Self {
        Self {
            side_queue: shared.connected.side_queue(),
            seen: shared.slots_seen,
            more: shared.has_unseen_slots,
            not_before: Instant::now(),
        }
    }

    /// Waits until something can be sent. Cancelling the future loses nothing.
    pub(super) async fn due(&self) {
        let Some(side_queue) = self.side_queue else { return std::future::pending().await };
        loop {
            if side_queue.has_ephemerals() {
                return;
            }
            if self.more || side_queue.has_slots() {
                tokio::select! {
                    () = sleep_until(self.not_before) => return,
                    () = side_queue.changed() => {}
                }
            } else {
                side_queue.changed().await;
            }
        }
    }

    /// Returns the frames to send.
    pub(super) async fn frames(&mut self, shared: &SharedState) -> Result<Vec<Message>, Disconnect> {
        let Some(side_queue) = self.side_queue else { return Ok(Vec::new()) };
        let ephemerals =
            side_queue.take_ephemerals().into_iter().map(|ephemeral| encode(&Down::Ephemeral(ephemeral)));
        let mut messages: Vec<Message> = ephemerals.collect();
        let now = Instant::now();
        if now < self.not_before || !(self.more || side_queue.has_slots()) {
            return Ok(messages);
        }
        let slots = self.next_slots(shared, side_queue).await;
        let slots =
            slots.map_err(|error| Disconnect::store_failed("reading the slots of a device", &error))?;
        // The first change after a quiet period is sent at once.
        self.not_before = if self.more || slots.is_empty() { now } else { now + PAUSE };
        self.seen = slots.last().map_or(self.seen, |slot| slot.change);
        metrics::counter!(SLOTS_SHOWN).increment(slots.len() as u64);
        messages.extend(slots.into_iter().map(|slot| encode(&Down::Slot(slot))));
        Ok(messages)
    }

    async fn next_slots(
        &mut self,
        shared: &SharedState,
        side_queue: &SideQueue,
    ) -> Result<Vec<SlotPush>, StoreError> {
        let (store, mut slots) = (&shared.context.store, Vec::new());
        if self.more {
            // Boxed, because the size of this future would count for each connection.
            slots = Box::pin(store.slots_after(shared.who, self.seen, BATCH)).await?;
            self.more = slots.len() == BATCH;
        }
        if !self.more {
            let seen = slots.last().map_or(self.seen, |slot| slot.change);
            match side_queue.take_slots() {
                Some(queued) => slots
                    .extend(queued.into_iter().filter(|slot| slot.change > seen).map(Arc::unwrap_or_clone)),
                None => {
                    Box::pin(store.settle()).await?;
                    self.more = true;
                }
            }
        }
        Ok(slots)
    }
}
