//! Processes slots and ephemerals from a device, next to its submits. A newer
//! version replaces one that still waits. So a device that sends too many loses only its own, and
//! delays no messages.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{BoxFuture, OptionFuture};
use posthouse_federation::rate_limit::{Rate, RateLimiter};
use posthouse_spec::client::socket::{EphemeralPut, SlotPut};
use posthouse_spec::envelope::SlotItem;
use posthouse_spec::peer::ephemeral::EphemeralItem;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Millis, RoomId};
use tokio::time::{Instant, sleep_until};

use super::shared::SharedState;
use crate::metrics::{EPHEMERALS_DROPPED, SLOTS_DROPPED};

/// Maximum number of slots of a device that wait to be written. Clients send fewer at once.
const MAX_WAITING: usize = 64;
/// Maximum rate at which a device may write slots.
const SLOTS: Rate = Rate::new(1, 100, 64);
/// Maximum rate at which a device may send ephemerals.
const EPHEMERALS: Rate = Rate::new(1, 250, 20);

/// Waiting slots and ephemerals of a connection.
pub(super) struct SlotInput {
    /// The slots that the store is writing.
    writing: Option<BoxFuture<'static, ()>>,
    /// The ephemeral that is being delivered. It does not wait for slots.
    delivering: Option<BoxFuture<'static, ()>>,
    slots: BTreeMap<(RoomId, SlotKind), SlotPut>,
    ephemeral: Option<EphemeralPut>,
    began: Instant,
    budgets: [RateLimiter<()>; 2],
}

impl SlotInput {
    /// Creates an empty queue.
    pub(super) fn new() -> Self {
        let budgets = [RateLimiter::new(SLOTS, 1), RateLimiter::new(EPHEMERALS, 1)];
        let began = Instant::now();
        Self { writing: None, delivering: None, slots: BTreeMap::new(), ephemeral: None, began, budgets }
    }

    /// Queues a slot.
    pub(super) fn put_slot(&mut self, put: SlotPut) {
        let place = (put.room, put.kind);
        if self.slots.len() < MAX_WAITING || self.slots.contains_key(&place) {
            self.slots.insert(place, put);
        } else {
            // The client gets no confirmation and sends the slot again.
            metrics::counter!(SLOTS_DROPPED).increment(1);
        }
    }

    /// Queues an ephemeral.
    pub(super) fn put_ephemeral(&mut self, put: EphemeralPut) {
        let now = self.elapsed();
        let [_, budget] = &mut self.budgets;
        if budget.take((), now).is_ok() {
            self.ephemeral = Some(put);
        } else {
            metrics::counter!(EPHEMERALS_DROPPED, "reason" => "too-many").increment(1);
        }
    }

    /// Returns the time since the start of the connection, from a monotonic clock.
    fn elapsed(&self) -> Millis {
        Millis(u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX))
    }

    /// Checks whether anything waits or is being processed.
    pub(super) fn is_busy(&self) -> bool {
        self.writing.is_some()
            || self.delivering.is_some()
            || self.ephemeral.is_some()
            || !self.slots.is_empty()
    }

    /// Processes everything that is left, within a time limit.
    pub(super) async fn finish(&mut self, shared: &SharedState, within: Duration) {
        let rest = async {
            while self.is_busy() {
                self.step(shared).await;
            }
        };
        if tokio::time::timeout(within, rest).await.is_err() {
            tracing::debug!(device = ?shared.who.device, "the last slots of a connection were not written");
        }
    }

    /// Waits for a future and processes the queue in the meantime, because the running step may
    /// hold something that the future needs. The future is boxed to keep idle connections small.
    pub(super) async fn process_while_waiting(&mut self, shared: &SharedState, mut wait: BoxFuture<'_, ()>) {
        loop {
            tokio::select! {
                biased;
                () = &mut wait => return,
                () = self.step(shared), if self.is_busy() => {}
            }
        }
    }

    /// Does the next step. Cancelling the future loses nothing.
    pub(super) async fn step(&mut self, shared: &SharedState) {
        if let Some(EphemeralPut { room, epoch, body }) =
            self.ephemeral.take_if(|_| self.delivering.is_none())
        {
            let (ephemerals, who) = (shared.context.ephemerals.clone(), shared.who);
            let item = EphemeralItem { room, epoch, body };
            self.delivering = Some(Box::pin(async move { ephemerals.from_device(who, item).await }));
        }
        if self.writing.is_none() && !self.slots.is_empty() {
            self.writing = Some(self.write_slots(shared));
        }
        tokio::select! {
            biased;
            Some(()) = OptionFuture::from(self.delivering.as_mut()) => self.delivering = None,
            Some(()) = OptionFuture::from(self.writing.as_mut()) => self.writing = None,
            else => {}
        }
    }

    /// Hands as many slots to the store as the budget allows. The future ends when the next ones may follow.
    fn write_slots(&mut self, shared: &SharedState) -> BoxFuture<'static, ()> {
        let (now, mut slots, mut pause) = (self.elapsed(), Vec::new(), None);
        let [budget, _] = &mut self.budgets;
        while let Some(first) = self.slots.first_entry() {
            if let Err(wait) = budget.take((), now) {
                pause = Some(Instant::now() + Duration::from_millis(wait));
                break;
            }
            let SlotPut { room, epoch, tag, kind, version, body } = first.remove();
            let slot = SlotItem { room, epoch, tag, kind, version, body };
            slots.push(slot);
        }
        let (context, who) = (Arc::clone(&shared.context), shared.who);
        Box::pin(async move {
            if let Some(catch_up) = &context.catch_up {
                for slot in &slots {
                    Box::pin(catch_up.with_room(&context.store, slot.room, slot.epoch)).await;
                }
            }
            // All are queued before the first is awaited, so that they share a transaction.
            let written: Vec<_> =
                slots.into_iter().map(|slot| context.store.put_slot((context.clock)(), who, slot)).collect();
            for slot in written {
                if let Err(error) = slot.await {
                    tracing::warn!(%error, "a slot could not be written; the device sends it again");
                }
            }
            if let Some(until) = pause {
                sleep_until(until).await;
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::{Epoch, SlotTag, SlotVersion};

    use super::*;

    #[test]
    fn a_flood_takes_only_its_own_place() {
        let mut slot_input = SlotInput::new();
        for n in 0..10_000_u64 {
            let room = RoomId::new([(n % 200) as u8; 32]);
            let (tag, version, kind) = (SlotTag::new([1; 16]), SlotVersion(n), SlotKind::Receipts);
            slot_input.put_slot(SlotPut {
                room,
                epoch: Epoch(1),
                tag,
                kind,
                version,
                body: Octets::default(),
            });
            slot_input.put_ephemeral(EphemeralPut { room, epoch: Epoch(1), body: Octets::default() });
        }
        assert_eq!(slot_input.slots.len(), MAX_WAITING);
        assert!(slot_input.slots.values().all(|put| put.version.0 >= 9_800), "the newest of each stays");
        assert!(slot_input.ephemeral.is_some());
    }
}
