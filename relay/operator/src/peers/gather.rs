//! Creates the reports about other relays, from the store and the state of the running federation
//! node.

use std::collections::{BTreeSet, HashMap};

use posthouse_crypto::manifest::{follow, lineage};
use posthouse_crypto::sha256;
use posthouse_federation::{ConductStatus, PeerStatus, Treatment, peer_id};
use posthouse_relay_services::printable;
use posthouse_relay_store::{OutgoingLaneStats, Store, StoreError};
use posthouse_spec::{Domain, Millis, Signed};

use super::facts::{
    BrokenRule, LaneBacklog, LastHello, ManifestConflict, NodeKey, OperatorRule, PeerConduct, PeerDetail,
    PeerState, PeerSummary, PinnedManifest, ReceivedItems, RestoredLane, RuleChange,
};
use super::rules::{PeerRules, Permission};

/// The sources of the reports.
pub struct PeerReports<'a> {
    /// The store.
    pub store: &'a Store,
    /// The rules.
    pub rules: &'a PeerRules,
    /// The state of the running federation node, or `None` if the relay is not running.
    pub live: Option<Vec<PeerStatus>>,
    /// The current time.
    pub now: Millis,
}

impl PeerReports<'_> {
    /// Returns all known relays, sorted by domain.
    ///
    /// # Errors
    /// The store fails.
    pub async fn list(&self) -> Result<Vec<PeerSummary>, StoreError> {
        let mut domains: BTreeSet<Domain> = self.store.known_relays().await?.into_iter().collect();
        domains.extend(self.live.iter().flatten().map(|status| status.domain.clone()));
        domains.remove(self.store.domain());
        let mut lanes: HashMap<Domain, Vec<OutgoingLaneStats>> = HashMap::new();
        for lane in self.store.outgoing_lanes().await? {
            lanes.entry(lane.peer.clone()).or_default().push(lane);
        }
        let mut all = Vec::with_capacity(domains.len());
        for domain in domains {
            let permission = self.rules.permission(&domain).await?;
            let waiting = lanes.remove(&domain).unwrap_or_default();
            all.push(self.summary(&domain, &permission, &waiting));
        }
        Ok(all)
    }

    /// Returns everything that is known about a relay, or `None` if it is unknown.
    ///
    /// # Errors
    /// The store fails.
    pub async fn show(&self, domain: &Domain) -> Result<Option<PeerDetail>, StoreError> {
        let known = self.store.known_relays().await?.contains(domain) || self.status(domain).is_some();
        if !known || domain == self.store.domain() {
            return Ok(None);
        }
        let permission = self.rules.permission(domain).await?;
        let arrived = self.store.incoming_lanes().await?.into_iter().filter(|lane| lane.origin == *domain);
        Ok(Some(PeerDetail {
            summary: self.summary(domain, &permission, &self.lanes_to(domain).await?),
            permitted: permission.permitted,
            policy: permission.policy.to_owned(),
            manifest: self.pinned(domain).await?,
            hello: self.status(domain).and_then(|status| status.last_hello).map(|met| LastHello {
                at: met.at.0,
                min_version: met.versions.0,
                max_version: met.versions.1,
                ahead_ms: met.ahead_ms(),
            }),
            arrived: arrived
                .map(|lane| ReceivedItems {
                    class: lane.class.name().to_owned(),
                    items: lane.items,
                    last: lane.last.0,
                })
                .collect(),
            restored: self.status(domain).and_then(|status| status.restored).map(|lane| RestoredLane {
                class: lane.class.name().to_owned(),
                whose: lane.whose.name().to_owned(),
                found: lane.found.0,
            }),
            evidence: self.evidence(domain).await?,
            conduct: self.status(domain).and_then(|status| status.conduct.as_ref()).map(conduct),
        }))
    }

    /// Returns the state of a domain after its rule was changed.
    ///
    /// # Errors
    /// The store fails.
    pub async fn changed(&self, domain: &Domain) -> Result<RuleChange, StoreError> {
        let permission = self.rules.permission(domain).await?;
        Ok(RuleChange {
            domain: domain.to_string(),
            permitted: permission.permitted,
            rule: own_rule(&permission),
            policy: permission.policy.to_owned(),
            waiting: self.lanes_to(domain).await?.iter().map(|lane| lane.waiting).sum(),
        })
    }

    /// Returns the lanes to a relay.
    ///
    /// # Errors
    /// The store fails.
    pub async fn lanes_to(&self, domain: &Domain) -> Result<Vec<OutgoingLaneStats>, StoreError> {
        let mut lanes = self.store.outgoing_lanes().await?;
        lanes.retain(|lane| lane.peer == *domain);
        Ok(lanes)
    }

    /// Returns what the running federation node knows about a relay.
    #[must_use]
    pub fn status(&self, domain: &Domain) -> Option<&PeerStatus> {
        self.live.iter().flatten().find(|status| status.domain == *domain)
    }

    fn summary(&self, domain: &Domain, permission: &Permission, lanes: &[OutgoingLaneStats]) -> PeerSummary {
        let status = self.status(domain);
        let lanes = lanes.iter().filter(|lane| lane.waiting > 0);
        PeerSummary {
            domain: domain.to_string(),
            state: self.state(permission, status),
            rule: own_rule(permission),
            backlog: lanes
                .map(|lane| LaneBacklog {
                    class: lane.class.name().to_owned(),
                    items: lane.waiting,
                    oldest_ms: lane.oldest.map(|at| self.now.0.saturating_sub(at.0)),
                })
                .collect(),
            last_error: status.and_then(|status| status.last_error.as_deref()).map(printable::line),
        }
    }

    fn state(&self, permission: &Permission, status: Option<&PeerStatus>) -> PeerState {
        let waiting = |at: Millis| (at > self.now).then_some(PeerState::Waiting { until: at.0 });
        match (&self.live, status) {
            _ if !permission.permitted => PeerState::Denied,
            (None, _) => PeerState::NotRunning,
            (
                _,
                Some(PeerStatus {
                    conduct: Some(ConductStatus { treatment: Treatment::CutOff(until), .. }),
                    ..
                }),
            ) => PeerState::CutOff { until: until.0 },
            (_, Some(PeerStatus { connected: true, connection, .. })) => PeerState::Connected {
                via: connection.as_ref().map_or("unknown", |connection| connection.via).to_owned(),
                address: connection.as_ref().map(|connection| connection.address.clone()).unwrap_or_default(),
                called: if connection.as_ref().is_some_and(|it| it.inbound) { "them" } else { "us" }
                    .to_owned(),
            },
            (_, Some(status)) => status.retry_at.and_then(waiting).unwrap_or(PeerState::Idle),
            (_, None) => PeerState::Idle,
        }
    }

    async fn pinned(&self, domain: &Domain) -> Result<Option<PinnedManifest>, StoreError> {
        let Some(signed) = self.store.pinned(domain).await? else { return Ok(None) };
        let manifest =
            follow(domain, None, &signed).map_err(|fault| StoreError::Damaged(fault.to_string()))?;
        let domains = |list: &[Domain]| list.iter().map(ToString::to_string).collect();
        Ok(Some(PinnedManifest {
            seq: manifest.seq.0,
            lineage: hex::encode(lineage(&manifest).as_bytes()),
            root: hex::encode(manifest.root.as_bytes()),
            ordering: hex::encode(manifest.ordering.as_bytes()),
            nodes: manifest
                .nodes
                .iter()
                .map(|node| NodeKey {
                    peer_id: peer_id(&node.key).unwrap_or_else(|| "no key".to_owned()),
                    not_before: node.not_before.0,
                    not_after: node.not_after.0,
                })
                .collect(),
            addresses: manifest.addresses.iter().map(ToString::to_string).collect(),
            client_url: manifest.client_url.to_string(),
            holders: manifest.mailbags.as_ref().map(|offer| domains(&offer.holders)).unwrap_or_default(),
            circuits: manifest.circuits.as_ref().map(|list| domains(list)).unwrap_or_default(),
            created: manifest.created.0,
        }))
    }

    async fn evidence(&self, domain: &Domain) -> Result<Vec<ManifestConflict>, StoreError> {
        let hash = |signed: &Signed<_>| hex::encode(sha256(signed.payload_bytes()));
        let found = self.store.manifest_evidence(domain).await?;
        Ok(found
            .iter()
            .map(|evidence| ManifestConflict {
                seq: evidence.pinned.peek().map_or(0, |manifest| manifest.seq.0),
                pinned: hash(&evidence.pinned),
                other: hash(&evidence.other),
                found: evidence.found.0,
                settled: evidence.settled,
            })
            .collect())
    }
}

fn conduct(status: &ConductStatus) -> PeerConduct {
    let (treatment, until) = match status.treatment {
        Treatment::Normal => ("normal", None),
        Treatment::Slowed(_) => ("slowed", None),
        Treatment::CutOff(until) => ("cut-off", Some(until.0)),
    };
    let broken =
        status.broken.iter().map(|(rule, times)| BrokenRule { rule: rule.name().to_owned(), times: *times });
    PeerConduct { treatment: treatment.to_owned(), until, points: status.points, broken: broken.collect() }
}

fn own_rule(permission: &Permission) -> Option<OperatorRule> {
    permission.rule.map(|(rule, since)| OperatorRule { rule: rule.name().to_owned(), since: since.0 })
}
