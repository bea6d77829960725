//! What runs next to a store with mailboxes, be it the only one or a shard: the connections of devices, and their wake-ups.

use std::sync::{Arc, OnceLock, Weak};

use posthouse_federation::rate_limit::Rate;
use posthouse_relay_services::budget::rate_limit::SharedRateLimiter;
use posthouse_relay_services::sessions::{CatchUp, Ephemerals, SessionContext, Sessions};
use posthouse_relay_services::shards::WakeIdentity;
use posthouse_relay_services::wake::Wakes;
use posthouse_relay_services::wake::sender::WakeSender;
use posthouse_relay_services::wake::web_push::VapidKey;
use posthouse_relay_store::{Store, StoreCallbacks};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::error::StartError;
use super::process::Process;

/// Maximum number of nodes whose connections one store serves, if each has all that it may.
const MAX_NODES: u32 = 64;

/// The connections and wake-ups of one store.
pub(super) struct Mailboxes {
    process: Arc<Process>,
    pub(super) sessions: Sessions,
    /// Set when the store is open.
    wakes: Arc<OnceLock<Wakes>>,
    stop: CancellationToken,
    tasks: TaskTracker,
}

impl Mailboxes {
    /// Creates the registry of connections. They end when `stop` is cancelled.
    pub(super) fn new(process: &Arc<Process>, stop: &CancellationToken, tasks: &TaskTracker) -> Self {
        let nodes = if process.settings.cluster.is_some() { MAX_NODES } else { 1 };
        let sessions = Sessions::new(
            process.settings.http.max_connections.saturating_mul(nodes),
            stop.clone(),
            tasks.clone(),
        )
        .with_switch(process.switch.clone());
        Self {
            process: Arc::clone(process),
            sessions,
            wakes: Arc::default(),
            stop: stop.clone(),
            tasks: tasks.clone(),
        }
    }

    /// Returns the notifications that the store sends after a commit with new data, except those for other relays.
    pub(super) fn callbacks(&self) -> StoreCallbacks {
        let [mailbox, slots, barred, ended] = std::array::from_fn(|_| self.sessions.clone());
        let (wakes, revoked) = (Arc::clone(&self.wakes), Arc::clone(&self.wakes));
        StoreCallbacks {
            mailbox: Arc::new(move |who| mailbox.wake(&who)),
            wake: Arc::new(move |event| {
                if let Some(wakes) = wakes.get() {
                    wakes.notice(event);
                }
            }),
            slots: Arc::new(move |who, slot| slots.send_slot(&who, slot)),
            barred: Arc::new(move |who| barred.shut_device(&who)),
            revoked: Arc::new(move |who| {
                ended.revoke(&who);
                if let Some(wakes) = revoked.get() {
                    wakes.remove(&who);
                }
            }),
            ..StoreCallbacks::none()
        }
    }

    /// Starts the service that wakes devices.
    pub(super) async fn start_wakes(
        &self,
        store: &Store,
        identity: &WakeIdentity,
    ) -> Result<Wakes, StartError> {
        let key = VapidKey::read(&identity.key).map_err(StartError::wake)?;
        let private = self.process.settings.is_for_this_machine();
        let sender = WakeSender::new(key, identity.client_url.clone(), private).map_err(StartError::wake)?;
        let wakes =
            Wakes::open(store.clone(), self.sessions.clone(), sender, Arc::clone(&self.process.clock))
                .await?;
        let (connected, left) = (Arc::downgrade(&self.wakes), Arc::downgrade(&self.wakes));
        self.sessions.watch(
            move |who| with_wakes(&connected, |wakes| wakes.connected(who)),
            move |who| with_wakes(&left, |wakes| wakes.left(who)),
        );
        let wakes = self.wakes.get_or_init(|| wakes).clone();
        self.tasks.spawn(wakes.clone().run(self.stop.clone()));
        Ok(wakes)
    }

    /// Returns what all connections share.
    pub(super) fn context(
        &self,
        store: &Store,
        ephemerals: Ephemerals,
        catch_up: Option<CatchUp>,
    ) -> Arc<SessionContext> {
        let Process { settings, clock, .. } = &*self.process;
        let messages = settings.rates.messages;
        Arc::new(SessionContext {
            domain: settings.domain.clone(),
            store: store.clone(),
            clock: Arc::clone(clock),
            sessions: self.sessions.clone(),
            ephemerals,
            catch_up,
            colleagues: settings.directory.enabled.then_some(settings.directory.colleagues),
            message_rate: (messages > 0).then(|| SharedRateLimiter::new(Rate::per_minute(messages.into()))),
        })
    }
}

/// The service for wake-ups refers to the sessions. They refer to it weakly, so that both are freed after a takeover.
fn with_wakes(wakes: &Weak<OnceLock<Wakes>>, run: impl FnOnce(&Wakes)) {
    if let Some(wakes) = wakes.upgrade().as_deref().and_then(OnceLock::get) {
        run(wakes);
    }
}
