//! The devices that want to be woken, and which of them is due next.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::wake::{Schedule, Source};
use posthouse_spec::client::http::{Mute, WakeSetup};
use posthouse_spec::{AccountId, DeviceId, Millis, RoomId};

use super::sender::WakeKind;
use super::subscription::Subscription;

pub(super) struct Device {
    pub(super) subscription: Arc<Subscription>,
    pub(super) schedule: Schedule,
    /// Number of the last attempt to wake it.
    attempt: u64,
}

/// An attempt to wake a device.
pub(super) struct Attempt {
    pub(super) who: MailboxKey,
    pub(super) subscription: Arc<Subscription>,
    pub(super) kind: WakeKind,
    /// Time at which it began. It may wait for its turn for long.
    pub(super) begun: Millis,
    /// Whether the mailbox must show that something still waits.
    pub(super) is_stale: bool,
    number: u64,
}

#[derive(Default)]
pub(super) struct Devices {
    all: BTreeMap<MailboxKey, Device>,
    due: BTreeSet<(Millis, MailboxKey)>,
    /// Devices that are to be woken for a call now.
    called: BTreeSet<MailboxKey>,
    /// Number of attempts so far.
    attempts: u64,
    /// Devices whose count of wake-ups the store lacks.
    pub(super) outdated: BTreeSet<MailboxKey>,
    /// Devices whose mutes the store lacks.
    pub(super) unsaved: BTreeSet<MailboxKey>,
    /// Devices for which something may wait without a wake-up, because their connection has ended or the relay has started.
    pub(super) unchecked: BTreeSet<MailboxKey>,
}

impl Devices {
    pub(super) fn find(&self, who: &MailboxKey) -> Option<&Device> {
        self.all.get(who)
    }

    pub(super) fn insert(&mut self, who: MailboxKey, subscription: Subscription, schedule: Schedule) {
        self.remove(&who);
        self.due.extend(schedule.due().map(|at| (at, who)));
        self.all.insert(who, Device { subscription: Arc::new(subscription), schedule, attempt: 0 });
    }

    pub(super) fn remove(&mut self, who: &MailboxKey) {
        if let Some(at) = self.all.remove(who).and_then(|device| device.schedule.due()) {
            self.due.remove(&(at, *who));
        }
    }

    /// Changes the schedule of a device. Returns whether it is due at another time now.
    pub(super) fn reschedule(
        &mut self,
        who: &MailboxKey,
        change: impl FnOnce(&mut Schedule, &WakeSetup),
    ) -> bool {
        let Some(Device { subscription, schedule, .. }) = self.all.get_mut(who) else { return false };
        let (before, sent) = (schedule.due(), schedule.sent());
        change(schedule, &subscription.setup);
        if schedule.sent() != sent {
            self.outdated.insert(*who);
        }
        let after = schedule.due();
        if after != before {
            if let Some(at) = before {
                self.due.remove(&(at, *who));
            }
            self.due.extend(after.map(|at| (at, *who)));
        }
        after != before
    }

    /// Notes the start of a call for a device.
    pub(super) fn ring(&mut self, who: &MailboxKey, source: &Source, room: RoomId, now: Millis) {
        let mut rings = false;
        self.reschedule(who, |schedule, setup| rings = schedule.ring(setup, source, room, now));
        self.called.extend(rings.then_some(*who));
    }

    pub(super) fn next_due(&self) -> Option<Millis> {
        self.due.first().map(|(at, _)| *at)
    }

    /// Begins an attempt for each device that is called or due.
    pub(super) fn begin_due(&mut self, now: Millis) -> Vec<Attempt> {
        let due: Vec<MailboxKey> =
            self.due.iter().take_while(|(at, _)| *at <= now).map(|(_, who)| *who).collect();
        let called = std::mem::take(&mut self.called);
        let mut attempts: Vec<Attempt> = called.into_iter().filter_map(|who| self.call(who, now)).collect();
        attempts.extend(due.into_iter().filter_map(|who| self.begin(who, now)));
        attempts
    }

    fn call(&self, who: MailboxKey, now: Millis) -> Option<Attempt> {
        let subscription = Arc::clone(&self.find(&who)?.subscription);
        Some(Attempt { who, subscription, kind: WakeKind::Call, begun: now, is_stale: false, number: 0 })
    }

    fn begin(&mut self, who: MailboxKey, now: Millis) -> Option<Attempt> {
        self.reschedule(&who, |schedule, _| schedule.begin(now));
        self.attempts += 1;
        let device = self.all.get_mut(&who)?;
        device.attempt = self.attempts;
        let (subscription, is_stale) = (Arc::clone(&device.subscription), device.schedule.is_stale(now));
        Some(Attempt {
            who,
            subscription,
            kind: WakeKind::Ordinary,
            begun: now,
            is_stale,
            number: device.attempt,
        })
    }

    /// Checks that the device has neither connected nor changed its settings since an attempt began.
    pub(super) fn is_current(&self, attempt: &Attempt) -> bool {
        self.find(&attempt.who)
            .is_some_and(|device| device.schedule.is_sending() && device.attempt == attempt.number)
    }

    /// Returns the devices to which the mutes of an account apply.
    pub(super) fn muting(&self, account: AccountId) -> Vec<MailboxKey> {
        let [first, last] =
            [0, u8::MAX].map(|byte| MailboxKey { account, device: DeviceId::new([byte; 32]) });
        let devices = self.all.range(first..=last);
        devices.filter(|(_, device)| device.subscription.setup.skip_muted).map(|(who, _)| *who).collect()
    }

    /// Returns the mutes of an account, or `None` if they apply to none of its devices.
    pub(super) fn mutes(&self, account: AccountId) -> Option<Vec<Mute>> {
        self.find(self.muting(account).first()?).map(|device| device.subscription.mutes.clone())
    }

    /// Replaces a device's copy of the mutes.
    pub(super) fn set_mutes(&mut self, who: &MailboxKey, mutes: &[Mute]) {
        if let Some(device) = self.all.get_mut(who).filter(|device| device.subscription.mutes != mutes) {
            Arc::make_mut(&mut device.subscription).mutes = mutes.to_vec();
            self.unsaved.insert(*who);
        }
    }
}
