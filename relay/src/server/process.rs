//! What a process has for its whole life, whether it is the owner or not.

use std::sync::Arc;

use posthouse_federation::Clock;
use posthouse_relay_config::Settings;
use posthouse_relay_operator::api::ConfigSlot;
use posthouse_relay_rules::quota::Quotas;
use posthouse_relay_services::app::MetricsAccess;
use posthouse_relay_services::metrics;
use posthouse_relay_turn::SharedSwitch;
use posthouse_relay_turn::switch::Limits;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::reload::BasePolicy;

pub(super) struct Process {
    pub(super) settings: Settings,
    pub(super) clock: Clock,
    pub(super) metrics: MetricsAccess,
    pub(super) config: ConfigSlot,
    pub(super) policy: BasePolicy,
    /// The state of the built-in TURN server. It stays empty if the relay does not run that server.
    pub(super) switch: SharedSwitch,
    /// Cancelled at shutdown.
    pub(super) stop: CancellationToken,
    /// Cancelled if the process cannot continue.
    pub(super) failed: CancellationToken,
    pub(super) tasks: TaskTracker,
}

impl Process {
    pub(super) fn new(settings: Settings, clock: Clock) -> Arc<Self> {
        let metrics = MetricsAccess {
            recorder: metrics::start(),
            token: settings.http.metrics_token.as_deref().map(Arc::from),
            is_open_here: settings.is_for_this_machine(),
            proxies: Arc::new(settings.http.trusted_proxies.clone()),
        };
        let limits = Limits::with_mbit(settings.calls.mbit_per_account, settings.calls.total_mbit);
        Arc::new(Self {
            switch: SharedSwitch::new(limits, Arc::clone(&clock)),
            policy: BasePolicy::new(settings.peers.policy.clone()),
            settings,
            clock,
            metrics,
            config: ConfigSlot::default(),
            stop: CancellationToken::new(),
            failed: CancellationToken::new(),
            tasks: TaskTracker::new(),
        })
    }

    /// Returns the limits of the store.
    pub(super) fn quotas(&self) -> Quotas {
        Quotas { outbox: self.settings.outbox, ..Quotas::default() }
    }
}
