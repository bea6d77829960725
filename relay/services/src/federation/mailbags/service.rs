//! Starts the three sides of mailbags for a relay.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use posthouse_federation::{Clock, Host};
use posthouse_relay_config::{MailbagSettings, Settings};
use posthouse_relay_store::Store;
use posthouse_spec::cbor::List;
use posthouse_spec::manifest::MailbagOffer;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::collect::Collector;
use super::hold::Holder;
use super::key::{MailbagKeyError, MailbagKeys};
use super::leave::MailbagSender;
use crate::network::Network;

/// Interval between two deletions of expired mailbags.
const SWEEP: Duration = Duration::from_secs(10 * 60);

/// The mailbag service of a relay.
pub struct MailbagService {
    settings: MailbagSettings,
    retention_ms: u64,
    /// `Some` if the relay has holders.
    keys: Option<MailbagKeys>,
    holder: Arc<Holder>,
    store: Store,
    clock: Clock,
}

impl MailbagService {
    /// Reads or creates the key, if the relay has holders. `offered` is the offer in the relay's
    /// newest manifest.
    ///
    /// # Errors
    /// The key cannot be read or created, or the published key is missing.
    pub fn open(
        settings: &Settings,
        offered: Option<&MailbagOffer>,
        store: &Store,
        clock: &Clock,
    ) -> Result<Self, MailbagKeyError> {
        let keys = match settings.mailbags.holders.is_empty() {
            true => None,
            false => {
                let named = offered.map(|offer| offer.key);
                Some(MailbagKeys::open(&settings.data, named, &mut rand::rng())?)
            }
        };
        Ok(Self {
            settings: settings.mailbags.clone(),
            retention_ms: settings.retention_ms,
            keys,
            holder: Arc::new(Holder::new(store.clone(), &settings.mailbags, Arc::clone(clock))),
            store: store.clone(),
            clock: Arc::clone(clock),
        })
    }

    /// Returns the part of the relay's manifest about mailbags.
    #[must_use]
    pub fn offer(&self) -> Option<MailbagOffer> {
        let key = self.keys.as_ref()?.public();
        // The configuration has the same limit.
        Some(MailbagOffer { key, holders: List::new(self.settings.holders.clone()).unwrap_or_default() })
    }

    /// Returns the keys, if the relay has holders.
    #[must_use]
    pub fn keys(&self) -> Option<MailbagKeys> {
        self.keys.clone()
    }

    /// Returns the side that answers other relays.
    #[must_use]
    pub fn holder(&self) -> Arc<Holder> {
        Arc::clone(&self.holder)
    }

    /// Starts the tasks. They end when `stop` is cancelled.
    pub fn spawn(
        self,
        network: &Network,
        host: Arc<dyn Host>,
        tasks: &TaskTracker,
        stop: &CancellationToken,
    ) {
        let sender = MailbagSender::new(
            network.clone(),
            self.store.clone(),
            Arc::clone(&self.clock),
            self.settings.leave_after_ms,
            self.retention_ms,
        );
        tasks.spawn(sender.run(stop.clone()).boxed());
        if let Some(keys) = self.keys {
            let collector = Collector::new(network.clone(), host, self.store, keys, self.clock);
            collector.spawn(&self.settings.holders, tasks, stop);
        }
        tasks.spawn(sweep(self.holder, stop.clone()).boxed());
    }
}

async fn sweep(holder: Arc<Holder>, stop: CancellationToken) {
    let mut ticks = tokio::time::interval(SWEEP);
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    while stop.run_until_cancelled(ticks.tick()).await.is_some() {
        if let Err(error) = holder.sweep().await {
            tracing::warn!(%error, "expired mailbags could not be deleted; retrying later");
        }
    }
}
