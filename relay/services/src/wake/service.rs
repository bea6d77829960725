//! The devices that want to be woken, and when each of them is due.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures::future::BoxFuture;
use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::wake;
use posthouse_relay_rules::wake::WakeState;
use posthouse_relay_store::{Store, StoreError, WakeRow};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    Base64, WakeHop, WakeResponse, WakeSettings, WakeTarget, WakeTestResponse,
};
use posthouse_spec::limits::MAX_URL;
use posthouse_spec::{Millis, RoomId};
use tokio::sync::{Notify, Semaphore};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::sender::{WakeOutcome, WakeSender};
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
/// Maximum number of quiet times and of rooms in the settings of a device.
const MAX_QUIET: usize = 32;
const MAX_ROOMS: usize = 1000;
/// Stands for the time of a device that is being woken.
const SENDING: Millis = Millis(u64::MAX);
/// Maximum number of changes, and of tests, of one device in an hour.
const REQUESTS_PER_HOUR: u64 = 30;
/// Lengths of the keys for Web Push, and the maximum length of a token for a gateway, bytes.
const KEY: usize = 65;
const SECRET: usize = 16;
const MAX_SEALED: usize = 2048;
/// Minutes of a week.
const WEEK: u32 = 7 * 24 * 60;
/// The intervals that a device may choose, minutes.
const INTERVALS: [u32; 4] = [0, 5, 15, 60];

/// The service for wake-ups. Clones share it.
#[derive(Clone)]
pub struct Wakes(Arc<Inner>);

struct Inner {
    store: Store,
    sessions: Sessions,
    sender: WakeSender,
    clock: Clock,
    devices: Mutex<Devices>,
    changed: Notify,
    changes: SharedRateLimiter<MailboxKey>,
    tests: SharedRateLimiter<MailboxKey>,
}

#[derive(Clone)]
struct Device {
    settings: Arc<WakeSettings>,
    state: WakeState,
    /// `None` if nothing is to be sent. [`SENDING`] while a wake-up is on its way.
    due: Option<Millis>,
    /// Number of the last attempt to wake it.
    attempt: u64,
}

impl Device {
    fn new(settings: WakeSettings, state: WakeState, due: Option<Millis>) -> Self {
        Self { settings: Arc::new(settings), state, due, attempt: 0 }
    }
}

/// The permits of each host to which wake-ups are being sent.
#[derive(Default)]
struct HostPermits(HashMap<String, Weak<Semaphore>>);

impl HostPermits {
    fn of(&mut self, target: &WakeTarget) -> Arc<Semaphore> {
        let known = self.0.entry(host(target)).or_default();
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

/// The devices, and those of them that are due, sorted by time.
#[derive(Default)]
struct Devices {
    all: HashMap<MailboxKey, Device>,
    due: BTreeSet<(Millis, MailboxKey)>,
    /// Devices about which the store is outdated.
    outdated: HashSet<MailboxKey>,
    /// Devices for which something may wait without a wake-up, because their connection has ended or the relay has started.
    unchecked: BTreeSet<MailboxKey>,
    /// Number of attempts so far.
    attempts: u64,
}

impl Devices {
    fn insert(&mut self, who: MailboxKey, device: Device) {
        self.remove(&who);
        self.due.extend(device.due.map(|at| (at, who)));
        self.all.insert(who, device);
    }

    fn remove(&mut self, who: &MailboxKey) {
        if let Some(at) = self.all.remove(who).and_then(|device| device.due) {
            self.due.remove(&(at, *who));
        }
    }

    fn set_due(&mut self, who: &MailboxKey, due: Option<Millis>) {
        let Some(device) = self.all.get_mut(who) else { return };
        let before = std::mem::replace(&mut device.due, due);
        if let Some(at) = before {
            self.due.remove(&(at, *who));
        }
        self.due.extend(due.map(|at| (at, *who)));
    }

    /// Returns the devices that are due, and marks them.
    fn take_due(&mut self, now: Millis) -> Vec<(MailboxKey, Device)> {
        let due: Vec<MailboxKey> =
            self.due.iter().take_while(|(at, _)| *at <= now).map(|(_, who)| *who).collect();
        due.into_iter()
            .filter_map(|who| {
                self.set_due(&who, Some(SENDING));
                let device = self.all.get_mut(&who)?;
                self.attempts += 1;
                device.attempt = self.attempts;
                Some((who, device.clone()))
            })
            .collect()
    }

    /// Returns the device of an attempt, unless it has connected or changed its settings since the attempt began.
    fn in_attempt(&mut self, who: &MailboxKey, attempt: u64) -> Option<&mut Device> {
        self.all.get_mut(who).filter(|device| device.due == Some(SENDING) && device.attempt == attempt)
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
            let settings = match serde_json::from_str::<WakeSettings>(&row.settings) {
                Ok(settings) => settings,
                Err(error) => {
                    let device = row.who.device;
                    tracing::warn!(%device, %error, "a device is not woken until it sends its settings again: the stored ones cannot be read");
                    continue;
                }
            };
            let state = WakeState { sent: row.sent, last: row.last, tries: 0 };
            // A first wake-up may not have been sent before the last stop.
            if row.sent == 0 && row.waits {
                devices.unchecked.insert(row.who);
            }
            let due = (row.sent > 0).then(|| wake::reminder(&settings, state));
            devices.insert(row.who, Device::new(settings, state, due));
        }
        let limit = || SharedRateLimiter::new(Rate::per_hour(REQUESTS_PER_HOUR));
        let (devices, changed, changes, tests) = (Mutex::new(devices), Notify::new(), limit(), limit());
        Ok(Self(Arc::new(Inner { store, sessions, sender, clock, devices, changed, changes, tests })))
    }

    /// Something that people want to see waits for a device that is not connected. Never blocks.
    pub fn call(&self, who: &MailboxKey, room: &RoomId) {
        let now = (self.0.clock)();
        let mut devices = self.0.devices.lock();
        if let Some(device) = devices.all.get(who)
            && device.due.is_none()
            && !device.settings.never.contains(room)
        {
            let due = wake::first(&device.settings, device.state, now);
            devices.set_due(who, due);
            self.0.changed.notify_one();
        }
    }

    /// A device has connected, so nothing is outstanding any more. Never blocks.
    pub fn connected(&self, who: &MailboxKey) {
        let mut devices = self.0.devices.lock();
        let Some(device) = devices.all.get_mut(who) else { return };
        let is_outdated = device.state.sent > 0;
        (device.state.sent, device.state.tries) = (0, 0);
        devices.set_due(who, None);
        if is_outdated {
            devices.outdated.insert(*who);
            self.0.changed.notify_one();
        }
    }

    /// The last connection of a device has ended. Never blocks.
    pub fn left(&self, who: &MailboxKey) {
        let mut devices = self.0.devices.lock();
        if devices.all.contains_key(who) {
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
                let outdated = std::mem::take(&mut self.0.devices.lock().outdated);
                self.update(outdated).await;
                self.check_some().await;
                let now = (self.0.clock)();
                let due = self.0.devices.lock().take_due(now);
                for (who, device) in due {
                    let (wakes, all, host) =
                        (self.clone(), Arc::clone(&permits), hosts.of(&device.settings.target));
                    sending.spawn(async move {
                        // In this order, so that waiting for a host takes no permit from others. No semaphore is ever closed.
                        let _permits = (host.acquire().await, all.acquire().await);
                        wakes.wake(who, device).await;
                        wakes.0.changed.notify_one();
                    });
                }
                while sending.try_join_next().is_some() {}
                hosts.forget_idle();
                let next = self.0.devices.lock().due.first().map(|(at, _)| *at);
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
            self.check(&who).await;
        }
        self.0.changed.notify_one();
    }

    /// Returns whether something waits that wakes a device. If the store fails, a needless wake-up is better than none.
    async fn has_waking_mail(&self, who: &MailboxKey, settings: &WakeSettings) -> bool {
        let rooms = self.0.store.waking_rooms(who).await;
        rooms.map_or(true, |rooms| rooms.iter().any(|room| !settings.never.contains(room)))
    }

    /// Wakes a device if something waits for it.
    async fn check(&self, who: &MailboxKey) {
        let settings = self.0.devices.lock().all.get(who).map(|device| Arc::clone(&device.settings));
        let Some(settings) = settings else { return };
        if self.0.sessions.is_online(who) || !self.has_waking_mail(who, &settings).await {
            return;
        }
        let now = (self.0.clock)();
        let mut devices = self.0.devices.lock();
        if let Some(device) = devices.all.get(who).filter(|device| device.due.is_none()) {
            let due = wake::first(&device.settings, device.state, now);
            devices.set_due(who, due);
        }
    }

    /// Stores what devices got.
    async fn update(&self, who: impl IntoIterator<Item = MailboxKey>) {
        let rows: Vec<WakeRow> = {
            let devices = self.0.devices.lock();
            let row = |who| {
                let Device { settings, state, .. } = devices.all.get(&who)?;
                let settings = serde_json::to_string(&**settings).ok()?;
                Some(WakeRow { who, settings, sent: state.sent, last: state.last, waits: false })
            };
            who.into_iter().filter_map(row).collect()
        };
        if !rows.is_empty()
            && let Err(error) = self.0.store.update_wakes(rows).await
        {
            tracing::warn!(%error, "cannot record wake-ups");
        }
    }

    async fn wake(&self, who: MailboxKey, mut device: Device) {
        let Inner { store, sessions, sender, clock, .. } = &*self.0;
        if self.0.devices.lock().in_attempt(&who, device.attempt).is_none() {
            return;
        }
        // A suspended account cannot connect.
        if sessions.is_online(&who)
            || store.suspension(&who.account).await.is_ok_and(|suspension| suspension.is_some())
        {
            return self.connected(&who);
        }
        // What waited may have expired. Something new may arrive during this look, so another one follows.
        let is_reminder = device.state.sent > 0;
        if is_reminder && !self.has_waking_mail(&who, &device.settings).await {
            self.connected(&who);
            return self.left(&who);
        }
        let outcome = sender.send(&device.settings.target, clock()).await;
        let now = clock();
        let label = match &outcome {
            WakeOutcome::Sent => "sent",
            WakeOutcome::Gone => "gone",
            WakeOutcome::Later { .. } | WakeOutcome::Refused(_) => "failed",
        };
        metrics::counter!(WAKES, "outcome" => label).increment(1);
        store.outages().push.record(outcome.failure());
        match outcome {
            WakeOutcome::Gone => {
                {
                    let mut devices = self.0.devices.lock();
                    // The device may have told another address meanwhile.
                    let known = devices.all.get(&who);
                    if known.is_none_or(|known| !Arc::ptr_eq(&known.settings, &device.settings)) {
                        return;
                    }
                    devices.remove(&who);
                }
                if let Err(error) = store.forget_wake(who).await {
                    tracing::warn!(%error, "a device that is gone could not be forgotten");
                }
                return;
            }
            WakeOutcome::Later { why, after_ms }
                if let Some(again) = wake::retry(device.state.tries, after_ms, now) =>
            {
                tracing::debug!(why, "a wake-up was not taken");
                device.state.tries += 1;
                device.due = Some(again);
            }
            WakeOutcome::Later { .. } | WakeOutcome::Refused(_) | WakeOutcome::Sent => {
                device.state = WakeState { sent: device.state.sent + 1, last: now, tries: 0 };
                device.due = Some(wake::reminder(&device.settings, device.state));
            }
        }
        {
            let mut devices = self.0.devices.lock();
            let Some(current) = devices.in_attempt(&who, device.attempt) else { return };
            current.state = device.state;
            devices.set_due(&who, device.due);
        }
        self.update([who]).await;
    }

    fn limit(&self, limit: &SharedRateLimiter<MailboxKey>, who: MailboxKey, what: &str) -> ApiResult<()> {
        limit.take(who, (self.0.clock)()).map_err(|wait| ApiError::rate_limited(what, wait))
    }

    /// Returns the settings of a device, and the relay's key for its push service.
    #[must_use]
    pub fn settings(&self, who: &MailboxKey) -> WakeResponse {
        let settings = self.0.devices.lock().all.get(who).map(|device| WakeSettings::clone(&device.settings));
        WakeResponse { settings, key: Base64(self.0.sender.public_key()) }
    }

    /// Changes the settings of a device.
    ///
    /// # Errors
    /// A value is not permitted, or the store fails.
    pub async fn set(&self, who: MailboxKey, settings: WakeSettings) -> ApiResult<WakeResponse> {
        let wrong = |why: &str| ApiError::malformed("a setting", why);
        let (WakeTarget::WebPush { endpoint: url, .. } | WakeTarget::Gateway { url, .. }) = &settings.target;
        self.limit(&self.0.changes, who, "changes of wake-ups")?;
        self.0.sender.check(url).map_err(|why| wrong(&why))?;
        let is_short = match &settings.target {
            WakeTarget::WebPush { key, secret, .. } => {
                key.as_ref().is_none_or(|key| key.0.len() == KEY)
                    && secret.as_ref().is_none_or(|secret| secret.0.len() == SECRET)
            }
            WakeTarget::Gateway { sealed, .. } => sealed.0.len() <= MAX_SEALED,
        };
        if url.len() > MAX_URL || !is_short {
            return Err(wrong("a URL or a key has the wrong length"));
        }
        if !INTERVALS.contains(&settings.every_minutes) {
            return Err(wrong("the interval must be 0, 5, 15 or 60 minutes"));
        }
        let is_time = |minute: u32| minute < WEEK;
        let quiet = &settings.quiet;
        if quiet.len() > MAX_QUIET || settings.never.len() > MAX_ROOMS {
            return Err(ApiError::new(Refusal::TooLarge, "there are too many quiet times or rooms"));
        }
        if !quiet.iter().all(|quiet| is_time(quiet.from) && is_time(quiet.to) && quiet.from != quiet.to) {
            return Err(wrong("a quiet time must start and end at two different minutes of the week"));
        }
        let device = Device::new(settings, WakeState::default(), None);
        let text = serde_json::to_string(&*device.settings)
            .map_err(|error| ApiError::internal("storing settings", &error))?;
        let row = WakeRow { who, settings: text, sent: 0, last: Millis(0), waits: false };
        self.0.store.set_wake(row).await.map_err(store_failed("storing how a device is woken"))?;
        self.0.devices.lock().insert(who, device);
        Ok(self.settings(&who))
    }

    /// Stops waking a device.
    ///
    /// # Errors
    /// The store fails.
    pub async fn forget(&self, who: MailboxKey) -> ApiResult<WakeResponse> {
        self.0.store.forget_wake(who).await.map_err(store_failed("forgetting how a device is woken"))?;
        self.0.devices.lock().remove(&who);
        Ok(self.settings(&who))
    }

    /// Sends a wake-up now, and says how far it came.
    ///
    /// # Errors
    /// The device was woken too often.
    pub async fn test(&self, who: &MailboxKey) -> ApiResult<WakeTestResponse> {
        self.limit(&self.0.tests, *who, "tests of wake-ups")?;
        let hop = |name: &str, ok, detail: String| WakeHop { name: name.into(), ok, detail };
        let Some(settings) = self.0.devices.lock().all.get(who).map(|device| Arc::clone(&device.settings))
        else {
            let detail = "this device has not registered for wake-ups".to_owned();
            return Ok(WakeTestResponse { hops: vec![hop("relay", false, detail)] });
        };
        let relay = hop("relay", true, "it knows how to wake this device".into());
        let name = match &settings.target {
            WakeTarget::WebPush { .. } => "push-service",
            WakeTarget::Gateway { .. } => "gateway",
        };
        let host = host(&settings.target);
        let service = match self.0.sender.send(&settings.target, (self.0.clock)()).await {
            WakeOutcome::Sent => {
                hop(name, true, format!("{host} has accepted the wake-up; it should arrive in a few seconds"))
            }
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

/// Returns the host to which the wake-ups for a target are sent.
fn host(target: &WakeTarget) -> String {
    let (WakeTarget::WebPush { endpoint: url, .. } | WakeTarget::Gateway { url, .. }) = target;
    url::Url::parse(url).ok().and_then(|url| url.host_str().map(str::to_owned)).unwrap_or_default()
}
