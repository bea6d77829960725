//! The switch with a clock, for all tasks.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{AccountId, DeviceId, Malformed, Millis};

use crate::metric_names::count_drop;
use crate::switch::{Limits, Route, Switch, Transmit};

/// A [`Switch`]. Clones share it.
#[derive(Clone)]
pub struct SharedSwitch {
    switch: Arc<Mutex<Switch>>,
    clock: Clock,
}

impl SharedSwitch {
    /// Creates a switch with random secrets.
    #[must_use]
    pub fn new(limits: Limits, clock: Clock) -> Self {
        Self { switch: Arc::new(Mutex::new(Switch::new(limits, rand::random()))), clock }
    }

    /// Creates a ticket for a device.
    ///
    /// # Errors
    /// As for [`Switch::issue`].
    pub fn issue(&self, account: AccountId, device: DeviceId) -> Result<TurnTicket, Malformed> {
        self.switch.lock().issue(account, device, (self.clock)())
    }

    /// Ends the tickets of one device, or of all devices of the account, and all allocations that were opened with them.
    pub fn revoke(&self, account: &AccountId, device: Option<&DeviceId>) {
        self.switch.lock().revoke(account, device);
    }

    pub(crate) fn receive(&self, from: Route, packet: &[u8]) -> Option<Transmit> {
        self.on_behalf_of(&from, |switch, now| switch.receive(from, packet, now))
    }

    pub(crate) fn has_allocation(&self, route: &Route) -> bool {
        self.switch.lock().has_allocation(route, (self.clock)())
    }

    pub(crate) fn disconnect(&self, route: &Route) {
        self.switch.lock().disconnect(route);
    }

    pub(crate) fn sweep(&self) {
        self.switch.lock().sweep((self.clock)());
    }

    /// Runs `work`, and ends only this client's allocation if it panics. The STUN library has assertions on the path of untrusted
    /// input, and one task serves all UDP clients.
    fn on_behalf_of<T>(
        &self,
        client: &Route,
        work: impl FnOnce(&mut Switch, Millis) -> Option<T>,
    ) -> Option<T> {
        let mut switch = self.switch.lock();
        // Read under the lock, so that the switch never sees the times of two tasks in the wrong order.
        let now = (self.clock)();
        catch_unwind(AssertUnwindSafe(|| work(&mut switch, now))).unwrap_or_else(|_| {
            switch.disconnect(client);
            count_drop("panic");
            None
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_bed::TestBed;

    #[test]
    fn a_panic_ends_only_the_client_that_caused_it() {
        let mut bed = TestBed::new(Limits::with_mbit(20, 200), 1);
        let ticket = bed.ticket(1);
        let (culprit, other, now) = (bed.join(&ticket), bed.join(&ticket), bed.now);
        let shared = SharedSwitch { switch: Arc::new(Mutex::new(bed.switch)), clock: Arc::new(move || now) };
        assert_eq!(shared.on_behalf_of::<()>(&culprit.route, |_, _| panic!("a bug in a parser")), None);
        assert!(!shared.has_allocation(&culprit.route) && shared.has_allocation(&other.route));
    }
}
