//! End of cut-offs: relays are admitted again after their time, and waiting items are sent.

use std::time::Duration;

use posthouse_spec::Domain;
use tokio::time::MissedTickBehavior;

use super::connector::Connector;

/// Interval at which expired cut-offs are checked.
const INTERVAL: Duration = Duration::from_secs(1);

/// Ends expired cut-offs, and dials the relays for which items wait.
pub(super) async fn end_cut_offs(connector: Connector) {
    let mut interval = tokio::time::interval(INTERVAL);
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        interval.tick().await;
        for domain in connector.peers.conduct.refresh(connector.local.now()) {
            connector.resume(domain);
        }
    }
}

impl Connector {
    /// Dials a relay that is no longer cut off, if items wait for it.
    pub(super) fn resume(&self, domain: Domain) {
        let peer = self.peers.peer(&domain);
        if peer.has_backlog() {
            peer.clear_failures();
            let this = self.clone();
            self.tasks.spawn_cancellable(async move {
                if let Err(error) = this.session(&domain).await {
                    tracing::info!(%error, "a relay that is no longer cut off was not reached");
                }
            });
        }
    }
}
