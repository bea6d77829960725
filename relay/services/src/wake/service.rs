//! The service that keeps the subscriptions of devices, and wakes them when they are due.

use std::collections::{BTreeSet, HashMap};
use std::hash::Hash;
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures::future::BoxFuture;
use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::wake::{RING_MS, Schedule, inherited_mutes, sorted_mutes};
use posthouse_relay_store::{Store, StoreError, WakeEvent, WakeProgress, WakeRow};
use posthouse_spec::client::http::{
    Base64, Mute, WakeHop, WakeSetup, WakeStatus, WakeTarget, WakeTestResponse,
};
use posthouse_spec::{AccountId, RoomId};
use tokio::sync::{Notify, Semaphore};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::devices::{Attempt, Devices};
use super::sender::{WakeKind, WakeOutcome, WakeSender};
use super::subscription::{Subscription, check_mutes, check_settings};
use crate::accounts::store_failed;
use crate::budget::rate_limit::SharedRateLimiter;
use crate::error::{ApiError, ApiResult};
use crate::metrics::WAKES;
use crate::sessions::Sessions;

/// Maximum number of wake-ups that are being sent at the same time.
const PARALLEL: usize = 128;
/// Maximum number of those that go to one host, so that a push service that does not answer delays no other.
const PARALLEL_PER_HOST: usize = 16;
/// Maximum number of mailboxes that are checked before wake-ups that are due get their turn.
const CHECKS_PER_ROUND: usize = 32;
/// Maximum time between two looks at the clock, so that a changed clock delays nothing for long.
const MAX_SLEEP: Duration = Duration::from_secs(60);
/// Minimum time between two looks.
const MIN_SLEEP: Duration = Duration::from_millis(50);
/// Maximum number of changes, and of tests, of one device in an hour.
const REQUESTS_PER_HOUR: u64 = 30;
/// Maximum number of changes of one account's mutes in an hour.
const MUTE_CHANGES_PER_HOUR: u64 = 240;
/// Stands for the room of what may wait in a mailbox that cannot be read.
const UNKNOWN_ROOM: RoomId = RoomId::new([0; 32]);

/// The service for wake-ups. Clones share it.
#[derive(Clone)]
pub struct Wakes(Arc<Inner>);

struct Inner {
    store: Store,
    sessions: Sessions,
    sender: WakeSender,
    clock: Clock,
    devices: Mutex<Devices>,
    /// Held from reading a device until the store has it, so that an older state never overwrites a newer one.
    saving: tokio::sync::Mutex<()>,
    changed: Notify,
    changes: SharedRateLimiter<MailboxKey>,
    tests: SharedRateLimiter<MailboxKey>,
    mute_changes: SharedRateLimiter<AccountId>,
}

/// The permits of each host to which wake-ups are being sent.
#[derive(Default)]
struct HostPermits(HashMap<String, Weak<Semaphore>>);

impl HostPermits {
    fn of(&mut self, host: String) -> Arc<Semaphore> {
        let known = self.0.entry(host).or_default();
        known.upgrade().unwrap_or_else(|| {
            let permits = Arc::new(Semaphore::new(PARALLEL_PER_HOST));
            *known = Arc::downgrade(&permits);
            permits
        })
    }

    fn forget_idle(&mut self) {
        self.0.retain(|_, permits| permits.strong_count() > 0);
    }
}

/// The devices that are being stored. Unless that is finished, they count as changed again when this is dropped.
struct Changes<'a> {
    devices: &'a Mutex<Devices>,
    unsaved: BTreeSet<MailboxKey>,
    outdated: BTreeSet<MailboxKey>,
}

impl<'a> Changes<'a> {
    fn take(devices: &'a Mutex<Devices>) -> Self {
        let mut known = devices.lock();
        Self {
            devices,
            unsaved: std::mem::take(&mut known.unsaved),
            outdated: std::mem::take(&mut known.outdated),
        }
    }

    fn rows(&self) -> (Vec<WakeRow>, Vec<WakeProgress>) {
        let devices = self.devices.lock();
        let whole = |who: &MailboxKey| {
            let device = devices.find(who)?;
            row(*who, &device.subscription, &device.schedule).ok()
        };
        let progress = |who: &MailboxKey| {
            let schedule = &devices.find(who)?.schedule;
            Some(WakeProgress { who: *who, sent: schedule.sent(), last: schedule.last() })
        };
        let rows = self.unsaved.iter().filter_map(whole).collect();
        let progress = self.outdated.iter().filter_map(progress).collect();
        (rows, progress)
    }

    fn finish(mut self) {
        self.unsaved.clear();
        self.outdated.clear();
    }
}

impl Drop for Changes<'_> {
    fn drop(&mut self) {
        let mut devices = self.devices.lock();
        devices.unsaved.append(&mut self.unsaved);
        devices.outdated.append(&mut self.outdated);
    }
}

impl Wakes {
    /// Reads which devices want to be woken.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn open(
        store: Store,
        sessions: Sessions,
        sender: WakeSender,
        clock: Clock,
    ) -> Result<Self, StoreError> {
        let mut devices = Devices::default();
        for row in store.wakes().await? {
            let subscription = match serde_json::from_str::<Subscription>(&row.settings) {
                Ok(subscription) => subscription,
                Err(error) => {
                    let device = row.who.device;
                    tracing::warn!(%device, %error, "a device is not woken until it sends its settings again: the stored ones cannot be read");
                    continue;
                }
            };
            let schedule = Schedule::restore(&subscription.setup, row.sent, row.last, clock());
            // A wake-up may not have been sent before the last stop.
            if row.waits && schedule.due().is_none() {
                devices.unchecked.insert(row.who);
            }
            devices.insert(row.who, subscription, schedule);
        }
        Ok(Self(Arc::new(Inner {
            store,
            sessions,
            sender,
            clock,
            devices: Mutex::new(devices),
            saving: tokio::sync::Mutex::new(()),
            changed: Notify::new(),
            changes: SharedRateLimiter::new(Rate::per_hour(REQUESTS_PER_HOUR)),
            tests: SharedRateLimiter::new(Rate::per_hour(REQUESTS_PER_HOUR)),
            mute_changes: SharedRateLimiter::new(Rate::per_hour(MUTE_CHANGES_PER_HOUR)),
        })))
    }

    /// Takes what the store reports after a commit. Never blocks.
    pub fn notice(&self, event: WakeEvent) {
        let now = (self.0.clock)();
        let (mut known, mut has_changed) = (self.0.devices.lock(), false);
        match event {
            WakeEvent::Arrived { devices, arrival, source } => {
                for who in &devices {
                    let Some(Subscription { setup, mutes }) = known.find(who).map(|it| &*it.subscription)
                    else {
                        continue;
                    };
                    if !arrival.wakes(&setup.settings, mutes) {
                        continue;
                    }
                    if arrival.rings(mutes) {
                        known.ring(who, &source, arrival.room, now);
                        has_changed = true;
                    } else {
                        has_changed |= known
                            .reschedule(who, |schedule, setup| schedule.arrive(setup, arrival.room, now));
                    }
                }
            }
            WakeEvent::Continued { devices, previous, successor } => {
                for who in &devices {
                    let mutes = known.find(who).map(|device| device.subscription.mutes.as_slice());
                    if let Some(mutes) = inherited_mutes(mutes.unwrap_or_default(), &previous, successor) {
                        known.set_mutes(who, &mutes);
                        has_changed = true;
                    }
                }
            }
        }
        if has_changed {
            self.0.changed.notify_one();
        }
    }

    /// A device has connected, so nothing is outstanding any more. Never blocks.
    pub fn connected(&self, who: &MailboxKey) {
        let mut devices = self.0.devices.lock();
        devices.reschedule(who, |schedule, _| schedule.connect());
        if devices.outdated.contains(who) {
            self.0.changed.notify_one();
        }
    }

    /// A device reads its mailbox without connecting. Never blocks.
    pub fn peeked(&self, who: &MailboxKey) {
        let now = (self.0.clock)();
        if self.0.devices.lock().reschedule(who, |schedule, setup| schedule.peek(setup, now)) {
            self.0.changed.notify_one();
        }
    }

    /// The last connection of a device has ended. Never blocks.
    pub fn left(&self, who: &MailboxKey) {
        let mut devices = self.0.devices.lock();
        if devices.find(who).is_some() {
            devices.unchecked.insert(*who);
            self.0.changed.notify_one();
        }
    }

    /// Forgets a device that was revoked. Never blocks.
    pub fn remove(&self, who: &MailboxKey) {
        self.0.devices.lock().remove(who);
    }

    /// Sends wake-ups until `stop` is cancelled.
    pub fn run(self, stop: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let (permits, mut sending) = (Arc::new(Semaphore::new(PARALLEL)), JoinSet::new());
            let mut hosts = HostPermits::default();
            loop {
                if let Err(error) = self.save().await {
                    tracing::warn!(%error, "cannot record wake-ups");
                }
                self.check_some().await;
                let now = (self.0.clock)();
                let due = self.0.devices.lock().begin_due(now);
                for attempt in due {
                    let (wakes, all, host) =
                        (self.clone(), Arc::clone(&permits), hosts.of(attempt.subscription.host()));
                    sending.spawn(async move {
                        // In this order, so that waiting for a host takes no permit from others. No semaphore is ever closed.
                        let _permits = (host.acquire().await, all.acquire().await);
                        match attempt.kind {
                            WakeKind::Ordinary => wakes.wake(&attempt).await,
                            WakeKind::Call => wakes.ring(&attempt).await,
                        }
                        wakes.0.changed.notify_one();
                    });
                }
                while sending.try_join_next().is_some() {}
                hosts.forget_idle();
                let next = self.0.devices.lock().next_due();
                let wait = next.map_or(MAX_SLEEP, |next| Duration::from_millis(next.0.saturating_sub(now.0)));
                tokio::select! {
                    () = stop.cancelled() => return,
                    () = self.0.changed.notified() => {}
                    () = tokio::time::sleep(wait.clamp(MIN_SLEEP, MAX_SLEEP)) => {}
                }
            }
        })
    }

    /// Checks the next of the unchecked devices.
    async fn check_some(&self) {
        for _ in 0..CHECKS_PER_ROUND {
            let Some(who) = self.0.devices.lock().unchecked.pop_first() else { return };
            if !self.0.sessions.is_online(&who)
                && let Some(room) = self.waking_room(&who).await
            {
                let now = (self.0.clock)();
                self.0.devices.lock().reschedule(&who, |schedule, setup| schedule.arrive(setup, room, now));
            }
        }
        self.0.changed.notify_one();
    }

    /// Returns a room in which something waits that wakes a device. If the store fails, a needless wake-up is better than none.
    async fn waking_room(&self, who: &MailboxKey) -> Option<RoomId> {
        let (subscription, since) = {
            let devices = self.0.devices.lock();
            let device = devices.find(who)?;
            (Arc::clone(&device.subscription), device.schedule.open_since(&device.subscription.setup))
        };
        let found =
            self.0.store.waking_room(who, since, &subscription.setup.settings, &subscription.mutes).await;
        found.unwrap_or(Some(UNKNOWN_ROOM))
    }

    /// Stores what has changed about the devices. If that fails or is cancelled, the next call stores it.
    async fn save(&self) -> Result<(), StoreError> {
        let _saving = self.0.saving.lock().await;
        let changes = Changes::take(&self.0.devices);
        let (rows, progress) = changes.rows();
        for row in rows {
            self.0.store.set_wake(row).await?;
        }
        if !progress.is_empty() {
            self.0.store.update_wakes(progress).await?;
        }
        changes.finish();
        Ok(())
    }

    async fn wake(&self, attempt: &Attempt) {
        let who = &attempt.who;
        if !self.0.devices.lock().is_current(attempt) {
            return;
        }
        if self.needs_none(who).await {
            return self.connected(who);
        }
        // Something new may arrive during this look, so another one follows.
        if attempt.is_stale && self.waking_room(who).await.is_none() {
            self.connected(who);
            return self.left(who);
        }
        let outcome = self.send(attempt).await;
        self.conclude(attempt, &outcome);
    }

    /// Sends the wake-up for a call, unless the ringing is over. It is not retried, because the schedule has a substitute.
    async fn ring(&self, attempt: &Attempt) {
        let is_ringing = (self.0.clock)() < attempt.begun.after(RING_MS);
        if is_ringing && self.subscription(&attempt.who).is_some() && !self.needs_none(&attempt.who).await {
            self.send(attempt).await;
        }
    }

    /// Checks whether a device is connected, or cannot connect because its account is suspended.
    async fn needs_none(&self, who: &MailboxKey) -> bool {
        self.0.sessions.is_online(who)
            || self.0.store.suspension(&who.account).await.is_ok_and(|suspension| suspension.is_some())
    }

    async fn send(&self, attempt: &Attempt) -> WakeOutcome {
        let Inner { store, sender, clock, .. } = &*self.0;
        let outcome = sender.send(attempt.subscription.target(), attempt.kind, clock()).await;
        let label = match &outcome {
            WakeOutcome::Sent => "sent",
            WakeOutcome::Gone => "gone",
            WakeOutcome::Later { .. } | WakeOutcome::Refused(_) => "failed",
        };
        metrics::counter!(WAKES, "outcome" => label).increment(1);
        store.outages().push.record(outcome.failure());
        if outcome == WakeOutcome::Gone {
            self.forget_gone(attempt).await;
        }
        outcome
    }

    fn conclude(&self, attempt: &Attempt, outcome: &WakeOutcome) {
        let now = (self.0.clock)();
        let mut devices = self.0.devices.lock();
        if devices.is_current(attempt) {
            devices.reschedule(&attempt.who, |schedule, setup| match outcome {
                WakeOutcome::Later { why, after_ms } => {
                    tracing::debug!(why = why.as_str(), "a wake-up was not taken");
                    schedule.fail(setup, *after_ms, now);
                }
                WakeOutcome::Sent | WakeOutcome::Gone | WakeOutcome::Refused(_) => {
                    schedule.finish(setup, now)
                }
            });
        }
    }

    /// Forgets a device that its push service no longer knows, unless it has named another address meanwhile.
    async fn forget_gone(&self, attempt: &Attempt) {
        let _saving = self.0.saving.lock().await;
        if self.subscription(&attempt.who).is_some_and(|now| now.target() == attempt.subscription.target()) {
            self.remove(&attempt.who);
            if let Err(error) = self.0.store.forget_wake(attempt.who).await {
                tracing::warn!(%error, "a device that is gone could not be forgotten");
            }
        }
    }

    fn subscription(&self, who: &MailboxKey) -> Option<Arc<Subscription>> {
        self.0.devices.lock().find(who).map(|device| Arc::clone(&device.subscription))
    }

    fn limit<K: Eq + Hash>(&self, limit: &SharedRateLimiter<K>, key: K, what: &str) -> ApiResult<()> {
        limit.take(key, (self.0.clock)()).map_err(|wait| ApiError::rate_limited(what, wait))
    }

    /// Returns the settings of a device, the relay's key for its push service, and the mutes of its account.
    #[must_use]
    pub fn status(&self, who: &MailboxKey) -> WakeStatus {
        let setup = self.subscription(who).map(|subscription| subscription.setup.clone());
        let mutes = self.0.devices.lock().mutes(who.account);
        WakeStatus::new(setup, Base64(self.0.sender.public_key()), mutes)
    }

    /// Changes the settings of a device.
    ///
    /// # Errors
    /// A value is not permitted, or the store fails.
    pub async fn set(&self, who: MailboxKey, mut setup: WakeSetup) -> ApiResult<WakeStatus> {
        self.limit(&self.0.changes, who, "changes of wake-ups")?;
        check_settings(&setup.settings, &self.0.sender)?;
        let _saving = self.0.saving.lock().await;
        let mut mutes = Vec::new();
        if setup.skip_muted {
            // The device names these rooms for a relay that knows no mutes. Here they would outlast their mutes.
            setup.settings.never.clear();
            mutes = self.0.devices.lock().mutes(who.account).unwrap_or_default();
        }
        let (subscription, schedule) = (Subscription { setup, mutes }, Schedule::default());
        let row = row(who, &subscription, &schedule)
            .map_err(|error| ApiError::internal("storing settings", &error))?;
        self.0.store.set_wake(row).await.map_err(store_failed("storing how a device is woken"))?;
        self.0.devices.lock().insert(who, subscription, schedule);
        Ok(self.status(&who))
    }

    /// Replaces the mutes of a device's account, for those of its devices to which they apply.
    ///
    /// # Errors
    /// A value is not permitted, or the store fails.
    pub async fn set_mutes(&self, who: MailboxKey, mutes: Vec<Mute>) -> ApiResult<WakeStatus> {
        self.limit(&self.0.mute_changes, who.account, "changes of muted chats")?;
        check_mutes(&mutes)?;
        let mutes = sorted_mutes(mutes);
        {
            // Otherwise a device that is being stored would keep the earlier mutes.
            let _saving = self.0.saving.lock().await;
            let mut devices = self.0.devices.lock();
            for device in devices.muting(who.account) {
                devices.set_mutes(&device, &mutes);
            }
        }
        self.save().await.map_err(store_failed("storing muted chats"))?;
        Ok(self.status(&who))
    }

    /// Stops waking a device.
    ///
    /// # Errors
    /// The store fails.
    pub async fn forget(&self, who: MailboxKey) -> ApiResult<WakeStatus> {
        let _saving = self.0.saving.lock().await;
        self.0.store.forget_wake(who).await.map_err(store_failed("forgetting how a device is woken"))?;
        self.remove(&who);
        Ok(self.status(&who))
    }

    /// Sends a wake-up now, and says how far it came.
    ///
    /// # Errors
    /// The device was woken too often.
    pub async fn test(&self, who: &MailboxKey) -> ApiResult<WakeTestResponse> {
        self.limit(&self.0.tests, *who, "tests of wake-ups")?;
        let hop = |name: &str, ok, detail: String| WakeHop { name: name.into(), ok, detail };
        let Some(subscription) = self.subscription(who) else {
            let detail = "this device has not registered for wake-ups".to_owned();
            return Ok(WakeTestResponse { hops: vec![hop("relay", false, detail)] });
        };
        let relay = hop("relay", true, "it knows how to wake this device".into());
        let name = match subscription.target() {
            WakeTarget::WebPush { .. } => "push-service",
            WakeTarget::Gateway { .. } => "gateway",
        };
        let host = subscription.host();
        let service =
            match self.0.sender.send(subscription.target(), WakeKind::Ordinary, (self.0.clock)()).await {
                WakeOutcome::Sent => hop(
                    name,
                    true,
                    format!("{host} has accepted the wake-up; it should arrive in a few seconds"),
                ),
                WakeOutcome::Gone => hop(
                    name,
                    false,
                    format!("{host} no longer knows this device: register the device there again"),
                ),
                WakeOutcome::Later { why, .. } | WakeOutcome::Refused(why) => {
                    hop(name, false, format!("{host}: {why}"))
                }
            };
        Ok(WakeTestResponse { hops: vec![relay, service] })
    }
}

fn row(who: MailboxKey, subscription: &Subscription, schedule: &Schedule) -> serde_json::Result<WakeRow> {
    let settings = serde_json::to_string(subscription)?;
    Ok(WakeRow { who, settings, sent: schedule.sent(), last: schedule.last(), waits: false })
}

#[cfg(test)]
mod tests {
    use posthouse_relay_rules::wake::Source;
    use posthouse_relay_store::StoreCallbacks;
    use posthouse_spec::{DeviceId, Millis};
    use tokio_util::task::TaskTracker;

    use super::*;
    use crate::wake::web_push::VapidKey;

    /// Returns a service with one device, whose push service is at `endpoint`.
    async fn with_device(folder: &std::path::Path, endpoint: &str, now: Millis) -> (Wakes, MailboxKey) {
        let own = "a.example".parse().unwrap();
        let store = Store::open(folder, &own, "test", StoreCallbacks::none()).await.unwrap();
        let key = VapidKey::read(&VapidKey::generate().unwrap()).unwrap();
        let sender = WakeSender::new(key, "https://a.example".to_owned(), true).unwrap();
        let sessions = Sessions::new(1, CancellationToken::new(), TaskTracker::new());
        let wakes = Wakes::open(store, sessions, sender, Arc::new(move || now)).await.unwrap();
        let who = MailboxKey { account: AccountId::new([1; 32]), device: DeviceId::new([2; 32]) };
        let settings = serde_json::json!({
            "target": { "kind": "web-push", "endpoint": endpoint }, "every_minutes": 0, "quiet": [], "never": [], "skip_muted": true,
        });
        wakes.0.devices.lock().insert(who, serde_json::from_value(settings).unwrap(), Schedule::default());
        (wakes, who)
    }

    #[tokio::test]
    async fn a_call_that_has_waited_for_its_turn_until_the_ringing_is_over_wakes_nobody() {
        let service = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (folder, endpoint) =
            (tempfile::tempdir().unwrap(), format!("http://{}/up", service.local_addr().unwrap()));
        let (wakes, who) = with_device(folder.path(), &endpoint, Millis(RING_MS)).await;
        for (begun, is_sent) in [(Millis(0), false), (Millis(1), true)] {
            wakes.0.devices.lock().ring(&who, &Source::Account(who.account), UNKNOWN_ROOM, begun);
            let attempts = wakes.0.devices.lock().begin_due(begun);
            tokio::select! {
                () = wakes.ring(&attempts[0]) => assert!(!is_sent),
                _ = service.accept() => assert!(is_sent),
            }
        }
    }

    #[tokio::test]
    async fn mutes_that_the_store_has_not_taken_remain_to_be_saved() {
        let folder = tempfile::tempdir().unwrap();
        let (wakes, who) = with_device(folder.path(), "https://p.example/1", Millis(1)).await;
        let mutes = |until| vec![Mute::new(RoomId::new([3; 32]), Millis(until), None)];

        assert!(wakes.set_mutes(who, mutes(5)).await.is_ok());
        assert!(wakes.0.devices.lock().unsaved.is_empty());
        wakes.0.store.close().await;
        assert!(wakes.set_mutes(who, mutes(6)).await.is_err());
        assert!(wakes.0.devices.lock().unsaved.contains(&who));
    }
}
