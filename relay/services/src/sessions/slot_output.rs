//! Sends slots and ephemerals to a device, when its mailbox is empty. Slots are sent in small
//! batches and at limited intervals. Several changes of a slot within an interval are sent once.

use std::time::Duration;

use axum::extract::ws::Message;
use posthouse_spec::SlotChange;
use posthouse_spec::client::socket::Down;
use tokio::time::{Instant, sleep_until};

use super::frames::{Disconnect, encode};
use super::shared::SharedState;
use super::side_queue::SideQueue;
use crate::metrics::SLOTS_SHOWN;

/// Maximum number of slots that are read from the store at once; 64 KiB at most.
const BATCH: usize = 32;
/// Minimum interval between two reads of the slots.
const PAUSE: Duration = Duration::from_millis(250);

/// Progress of a connection.
pub(super) struct SlotOutput<'a> {
    /// `None` if the device does not support them.
    side_queue: Option<&'a SideQueue>,
    seen: SlotChange,
    /// Whether there may be slots to send of which no notification tells.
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
            if self.more || side_queue.slots_changed() {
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
        if now < self.not_before || !(self.more || side_queue.slots_changed()) {
            return Ok(messages);
        }
        side_queue.reset_slots_changed();
        let slots = shared
            .context
            .store
            .slots_after(shared.who, self.seen, BATCH)
            .await
            .map_err(|error| Disconnect::store_failed("reading the slots of a device", &error))?;
        self.more = slots.len() == BATCH;
        // The first change after a quiet period is sent at once.
        self.not_before = if self.more || slots.is_empty() { now } else { now + PAUSE };
        self.seen = slots.last().map_or(self.seen, |slot| slot.change);
        metrics::counter!(SLOTS_SHOWN).increment(slots.len() as u64);
        messages.extend(slots.into_iter().map(|slot| encode(&Down::Slot(slot))));
        Ok(messages)
    }
}
