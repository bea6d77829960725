//! Ephemerals for devices that peek at their mailbox without a connection, and need to know whether a call is still ringing.

use std::collections::VecDeque;
use std::time::Duration;

use parking_lot::Mutex;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::maps::HashMap;
use posthouse_spec::client::socket::EphemeralPush;
use tokio::time::Instant;

use super::side_queue::SideQueue;

/// Time after a device's request for which its ephemerals are kept. It is shorter than the validity of a beacon.
const KEPT: Duration = Duration::from_secs(5);

/// The devices that have just asked for their ephemerals, each with the end of its queue's life.
#[derive(Default)]
pub(super) struct Peekers(Mutex<HashMap<MailboxKey, (Instant, SideQueue)>>);

impl Peekers {
    /// Keeps an ephemeral if the device has just asked.
    pub(super) fn offer(&self, who: &MailboxKey, ephemeral: &EphemeralPush) {
        if let Some((_, queue)) = self.0.lock().get(who).filter(|(until, _)| Instant::now() < *until) {
            queue.push_ephemeral(ephemeral.clone());
        }
    }

    /// Returns what has arrived since the device's last request, and keeps what arrives next.
    pub(super) fn take(&self, who: MailboxKey) -> VecDeque<EphemeralPush> {
        let (mut all, now) = (self.0.lock(), Instant::now());
        all.retain(|_, (until, _)| now < *until);
        let last = all.insert(who, (now + KEPT, SideQueue::default()));
        last.map(|(_, queue)| queue.take_ephemerals()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::{AccountId, DeviceId, Epoch, RoomId};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_device_gets_only_its_own_ephemerals_since_a_recent_request() {
        let peekers = Peekers::default();
        let [who, other] = [1, 2]
            .map(|byte| MailboxKey { account: AccountId::new([1; 32]), device: DeviceId::new([byte; 32]) });
        let (room, origin) = (RoomId::new([3; 32]), "a.example".parse().unwrap());
        let ephemeral = EphemeralPush { room, origin, epoch: Epoch(1), body: Octets::default() };
        for (wait, expected) in [(Duration::ZERO, 0), (KEPT / 2, 1), (KEPT / 2, 1), (KEPT, 0)] {
            peekers.offer(&who, &ephemeral);
            peekers.offer(&other, &ephemeral);
            tokio::time::advance(wait).await;
            assert_eq!(peekers.take(who).len(), expected);
        }
    }
}
