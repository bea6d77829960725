//! Equivocation: two different manifests for one position. Both are stored and logged, and newer
//! manifests of the domain are refused until the operator has decided.

use posthouse_crypto::manifest::{ManifestFault, contradict, follow};
use posthouse_crypto::{Verified, lineage};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, ManifestSeq, Signed};

use super::directory::{AdoptError, Directory, not_found, own_store_failed, unknown};
use super::handle::Federation;
use crate::error::PeerError;
use crate::host::{Evidence, HostError};

/// Trust in another relay.
#[derive(Debug, Clone)]
pub struct Trust {
    /// The pinned manifest, if there is one.
    pub pinned: Option<Verified<Manifest>>,
    /// Evidence against the relay, oldest first.
    pub evidence: Vec<Evidence>,
}

impl Trust {
    /// Checks whether the operator must still decide. Until then no manifest newer than the pinned
    /// one is accepted.
    #[must_use]
    pub fn is_frozen(&self) -> bool {
        self.evidence.iter().any(|evidence| !evidence.settled)
    }
}

/// Result of a new look-up that replaced the pinned manifest.
#[derive(Debug, Clone)]
pub struct Repinned {
    /// Manifest that was pinned before.
    pub before: Option<Verified<Manifest>>,
    /// Manifest that is pinned now.
    pub now: Verified<Manifest>,
}

impl Repinned {
    /// Checks whether the domain has a new manifest chain. Rooms whose hub was the former relay do
    /// not accept the new one.
    #[must_use]
    pub fn is_new_chain(&self) -> bool {
        self.before.as_ref().is_some_and(|before| lineage(before) != lineage(&self.now))
    }
}

impl Federation {
    /// Returns the pinned manifest of a relay and the evidence against it.
    ///
    /// # Errors
    /// The store fails.
    pub async fn trust(&self, domain: &Domain) -> Result<Trust, PeerError> {
        self.directory.trust(domain).await
    }

    /// Looks up a relay again and pins the result as if for the first time, at the operator's
    /// request.
    ///
    /// # Errors
    /// No manifest was found, or it is invalid. The pinned manifest is unchanged.
    pub async fn repin(&self, domain: &Domain) -> Result<Repinned, PeerError> {
        let repinned = self.directory.repin(domain).await?;
        // Existing sessions were verified against the previous manifest.
        for connection in self.peers.connections_of(|with| with == domain) {
            self.requests.connector.network.close(connection).await;
        }
        self.peers.peer(domain).clear_failures();
        Ok(repinned)
    }
}

impl Directory {
    /// Returns the pinned manifest of a domain and the evidence against it.
    pub(crate) async fn trust(&self, domain: &Domain) -> Result<Trust, PeerError> {
        let pinned = self.pinned(domain).await?;
        let evidence = self.host.evidence(domain).await.map_err(|e| own_store_failed(domain, &e))?;
        Ok(Trust { pinned, evidence })
    }

    /// Looks up a domain through the overrides file or HTTPS, and replaces everything that was
    /// pinned.
    pub(crate) async fn repin(&self, domain: &Domain) -> Result<Repinned, PeerError> {
        if *domain == self.local.domain {
            return Err(unknown(domain, &"this is the relay itself"));
        }
        let found = self.discovery.find(domain).await.map_err(|fault| not_found(domain, &fault))?;
        let now = follow(domain, None, &found.manifest).map_err(|fault| unknown(domain, &fault))?;
        let _guard = self.pinning.lock().await;
        // The previous manifest may be invalid.
        let before = self.host.pinned(domain).await.map_err(|e| own_store_failed(domain, &e))?;
        let before = before.and_then(|before| follow(domain, None, &before).ok());
        self.host.repin(domain, &found.manifest).await.map_err(|e| own_store_failed(domain, &e))?;
        tracing::warn!(
            %domain, seq = %now.seq, lineage = %lineage(&now),
            "pinned again at the operator's request"
        );
        self.notify_pinned(&now);
        Ok(Repinned { before, now })
    }

    /// Returns the position for which there is evidence that the operator has not settled.
    pub(super) async fn frozen(&self, domain: &Domain) -> Result<Option<ManifestSeq>, HostError> {
        let all = self.host.evidence(domain).await?;
        let open = all.iter().find(|evidence| !evidence.settled);
        Ok(open.and_then(|evidence| evidence.pinned.peek().ok()).map(|manifest| manifest.seq))
    }

    /// Returns the stored earlier link to compare with another manifest of position `seq`. It must
    /// have the same root key as the pinned manifest, so that the thief of a replaced root key
    /// cannot create evidence.
    async fn link_at(
        &self,
        domain: &Domain,
        pinned: &Signed<Manifest>,
        seq: ManifestSeq,
    ) -> Result<Option<Signed<Manifest>>, HostError> {
        let root = |signed: &Signed<Manifest>| signed.peek().map(|manifest| manifest.root).ok();
        let link = self.host.pinned_from(domain, seq).await?;
        Ok(link.filter(|link| root(link) == root(pinned)))
    }

    /// Stores a refused manifest as evidence if it contradicts the pinned one or an earlier link.
    /// Returns the reason for the refusal.
    pub(super) async fn check_equivocation(
        &self,
        domain: &Domain,
        pinned: &Signed<Manifest>,
        other: &Signed<Manifest>,
        fault: ManifestFault,
    ) -> Result<AdoptError, HostError> {
        let link = match fault {
            ManifestFault::RolledBack { found, .. } => self.link_at(domain, pinned, found).await?,
            _ => None,
        };
        let pinned = link.as_ref().unwrap_or(pinned);
        let Ok(seq) = pinned.peek().map(|manifest| manifest.seq) else { return Ok(AdoptError::Fault(fault)) };
        let before = match fault {
            ManifestFault::Root => {
                self.host.pinned_from(domain, ManifestSeq(seq.0.saturating_sub(1))).await?
            }
            _ => None,
        };
        if !contradict(domain, before.as_ref(), pinned, other) {
            return Ok(AdoptError::Fault(fault));
        }
        let (pinned, other) = (pinned.clone(), other.clone());
        let evidence = Evidence { pinned, other, found: self.local.now(), settled: false };
        if self.host.keep_evidence(domain, &evidence).await? {
            metrics::counter!("posthouse_manifest_evidence_total").increment(1);
            tracing::error!(
                rule = "equivocation", %domain, %seq,
                "this relay has two different signed manifests with the same number. Either its data \
                 folder was restored from a copy, or an attacker has its root key. The pinned manifest \
                 stays in effect, and newer manifests are rejected. Ask its operator which manifest is \
                 correct, then run `posthouse-relay peers repin`"
            );
        }
        Ok(AdoptError::Fault(ManifestFault::Equivocation(seq)))
    }
}
