//! Gossip of manifests: each relay forwards the newest manifests of others.
//!
//! A relay publishes its own manifest when it changes, and every hour for new relays. A received
//! manifest is verified as if its domain had presented it, but is ignored if the domain is not
//! pinned here: gossip never pins a domain for the first time. Only valid manifests are forwarded.
//! A manifest that is too large for gossip is sent in hellos only.

use std::sync::Arc;
use std::time::Duration;

use libp2p::PeerId;
use libp2p::gossipsub::MessageAcceptance;
use posthouse_crypto::manifest::follow;
use posthouse_crypto::manifest_hash;
use posthouse_spec::limits::MAX_GOSSIP;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, Millis, Signed};
use tokio::sync::mpsc;
use tokio::time::MissedTickBehavior;

use super::directory::{AdoptError, Directory, may_miss_links};
use super::gossip_message::{GossipMessage, Mesh, Validation};
use super::local_relay::LocalRelay;
use super::network::Network;
use super::peers::Peers;
use super::refusal::penalize_gossip;
use super::tasks::Tasks;
use crate::behaviour::node_key_of;
use crate::rate_limit::{Rate, RateLimiter};

/// Maximum number of messages that wait for validation. Further ones are not forwarded, and are
/// published again within an hour.
pub(crate) const MAX_HEARD: usize = 256;
/// Interval at which a relay publishes its manifest.
const ANNOUNCEMENT: Duration = Duration::from_secs(60 * 60);
/// Maximum number of neighbours, relays or domains whose rate is tracked.
const MAX_LIMITED: usize = 4096;
/// Burst of messages from one neighbour, and time until it may send one more, milliseconds. This
/// allows ten thousand relays per hour.
const BURST: u64 = 512;
const REFILL_MS: u64 = 250;
/// Burst of forwarded manifests of one domain, and time until one more is forwarded, milliseconds.
/// Without this limit, a relay that changes its manifest continuously would make honest relays
/// exceed the limit of their neighbours.
const BURST_OF_DOMAIN: u64 = 8;
const REFILL_OF_DOMAIN_MS: u64 = 10_000;
/// Burst of forwarded manifests of all domains together, and time until one more is forwarded,
/// milliseconds. It is below the limit for one neighbour, regardless of what this relay's own
/// neighbours send.
const BURST_OF_ALL: u64 = 256;
const REFILL_OF_ALL_MS: u64 = 300;

/// Result of the validation of a manifest.
#[derive(Debug)]
enum ManifestVerdict {
    /// Valid, and new or still the newest. It is forwarded within the limit of its domain.
    Valid(Domain),
    /// The manifest cannot be validated, or is not needed. It is ignored.
    Irrelevant,
    /// The manifest may be valid, but earlier links are missing here.
    MissingLinks(Domain, Box<Signed<Manifest>>),
    /// No relay that validates manifests would have forwarded it.
    Invalid(String),
}

/// Publishes this relay's manifest, and validates and forwards those of others.
pub(crate) struct ManifestGossip {
    pub(crate) local: Arc<LocalRelay>,
    pub(crate) directory: Arc<Directory>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) network: Network,
    pub(crate) tasks: Tasks,
}

impl ManifestGossip {
    /// Runs until the node ends.
    pub(crate) async fn run(self, mut messages: mpsc::Receiver<GossipMessage>) {
        let mut neighbour_limits = RateLimiter::new(Rate::new(1, REFILL_MS, BURST), MAX_LIMITED);
        let mut forward_limits = ForwardLimits::new();
        let mut announcements = tokio::time::interval(ANNOUNCEMENT);
        announcements.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                _ = announcements.tick() => self.publish().await,
                () = self.local.changed() => self.publish().await,
                message = messages.recv() => match message {
                    Some(message) => self.handle(message, &mut neighbour_limits, &mut forward_limits).await,
                    None => return,
                },
            }
        }
    }

    async fn publish(&self) {
        let manifest = self.local.manifest();
        let bytes = manifest.signed().as_bytes();
        if bytes.len() > MAX_GOSSIP {
            tracing::debug!(
                size = bytes.len(),
                limit = MAX_GOSSIP,
                "the manifest is too large to be gossiped"
            );
            return;
        }
        self.network.publish(Mesh::Manifests, bytes.to_vec()).await;
    }

    async fn handle(
        &self,
        message: GossipMessage,
        neighbour_limits: &mut RateLimiter<PeerId>,
        forward_limits: &mut ForwardLimits,
    ) {
        let GossipMessage { from, id, author, data, mesh } = message;
        let verdict = match neighbour_limits.take(from, self.local.now()).is_ok() {
            true => self.validate(author, data).await,
            // A neighbour that forwards quickly, or a clock that was set back here, is not a
            // violation.
            false => ManifestVerdict::Irrelevant,
        };
        let acceptance = match verdict {
            ManifestVerdict::Valid(domain) if forward_limits.take(domain.clone(), self.local.now()) => {
                MessageAcceptance::Accept
            }
            ManifestVerdict::Valid(_) | ManifestVerdict::Irrelevant => MessageAcceptance::Ignore,
            ManifestVerdict::MissingLinks(domain, manifest) => {
                let directory = Arc::clone(&self.directory);
                self.tasks.spawn_cancellable(async move {
                    directory.fetch_missing_links(&domain, &manifest).await
                });
                MessageAcceptance::Ignore
            }
            ManifestVerdict::Invalid(why) => {
                penalize_gossip((&self.peers, &self.network), from, &why, self.local.now()).await;
                MessageAcceptance::Reject
            }
        };
        self.network.report_validation(Validation { mesh, from, id, acceptance }).await;
    }

    async fn validate(&self, author: Option<PeerId>, data: Vec<u8>) -> ManifestVerdict {
        if data.len() > MAX_GOSSIP {
            return ManifestVerdict::Invalid(format!(
                "a message of {} bytes; {MAX_GOSSIP} are allowed",
                data.len()
            ));
        }
        let invalid =
            |why: &dyn std::fmt::Display| ManifestVerdict::Invalid(format!("not a manifest: {why}"));
        let shown = match Signed::<Manifest>::from_bytes(data.into()) {
            Ok(shown) => shown,
            Err(fault) => return invalid(&fault),
        };
        let manifest = match shown.peek().map(|claimed| follow(&claimed.domain, None, &shown)) {
            Ok(Ok(manifest)) => manifest,
            Ok(Err(fault)) => return invalid(&fault),
            Err(fault) => return invalid(&fault),
        };
        let author = author.as_ref().and_then(node_key_of);
        let Some(node) = manifest.nodes.iter().find(|node| Some(node.key) == author) else {
            return ManifestVerdict::Invalid(format!(
                "a manifest of {} that none of its nodes has published",
                manifest.domain
            ));
        };
        let (domain, now) = (&manifest.domain, self.local.now());
        let timely = node.not_before <= now && now <= node.not_after;
        if *domain == self.local.domain || !timely || !self.local.permits(domain) {
            return ManifestVerdict::Irrelevant;
        }
        self.directory.adopt_gossiped(domain, &shown).await
    }
}

impl Directory {
    /// Pins a gossiped manifest if it follows the pinned one.
    async fn adopt_gossiped(&self, domain: &Domain, shown: &Signed<Manifest>) -> ManifestVerdict {
        // Gossip never pins a domain for the first time.
        if !matches!(self.host.pinned(domain).await, Ok(Some(_))) {
            return ManifestVerdict::Irrelevant;
        }
        match self.adopt_directly(domain, shown).await {
            // A known manifest is forwarded, too, for relays that do not have it yet. Duplicate
            // detection ensures that each message is forwarded only once.
            Ok(_) => ManifestVerdict::Valid(domain.clone()),
            // The relay may have changed its root key more than once, or there is another chain for
            // its domain.
            Err(AdoptError::Fault(fault)) if may_miss_links(&fault) => {
                ManifestVerdict::MissingLinks(domain.clone(), Box::new(shown.clone()))
            }
            // The manifest itself is valid. If it does not follow the pinned one, the sender is not
            // at fault: it may have pinned another manifest. An equivocating relay must not turn
            // others against each other.
            Err(_) => ManifestVerdict::Irrelevant,
        }
    }

    /// Fetches the links before a gossiped manifest, unless too many look-ups run or this one
    /// failed recently.
    async fn fetch_missing_links(&self, domain: &Domain, shown: &Signed<Manifest>) {
        let looked_up = (domain.clone(), Some(manifest_hash(shown)));
        let Some(_permit) = self.try_stranger_permit(&looked_up) else { return };
        if let Err(not) = self.adopt(domain, shown).await {
            let why = not.into_error(domain);
            tracing::debug!(%domain, %why, "a gossiped manifest was not accepted");
            self.failures.record(&looked_up, self.local.now(), &why);
        }
    }
}

/// Limits for forwarded manifests.
struct ForwardLimits {
    domains: RateLimiter<Domain>,
    all: RateLimiter<()>,
}

impl ForwardLimits {
    fn new() -> Self {
        Self {
            domains: RateLimiter::new(Rate::new(1, REFILL_OF_DOMAIN_MS, BURST_OF_DOMAIN), MAX_LIMITED),
            all: RateLimiter::new(Rate::new(1, REFILL_OF_ALL_MS, BURST_OF_ALL), MAX_LIMITED),
        }
    }

    fn take(&mut self, domain: Domain, now: Millis) -> bool {
        self.domains.take(domain, now).is_ok() && self.all.take((), now).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forwarding_stays_within_the_limit_of_a_neighbour() {
        let (mut forward_limits, mut neighbour_limits, neighbour) = (
            ForwardLimits::new(),
            RateLimiter::new(Rate::new(1, REFILL_MS, BURST), MAX_LIMITED),
            PeerId::random(),
        );
        let domains: Vec<Domain> =
            (0..500).map(|n| format!("n{n}.example").parse().expect("a domain")).collect();
        // Each relay changes its manifest as often as permitted, for ten minutes.
        let mut handed_on = 0;
        for ms in (0..600_000).step_by(100) {
            for domain in &domains[ms as usize / 100 % 10 * 50..][..50] {
                if forward_limits.take(domain.clone(), Millis(ms)) {
                    handed_on += 1;
                    assert!(
                        neighbour_limits.take(neighbour, Millis(ms)).is_ok(),
                        "message {handed_on} after {ms} ms"
                    );
                }
            }
        }
        assert!(handed_on > BURST_OF_ALL, "{handed_on}");
    }
}
