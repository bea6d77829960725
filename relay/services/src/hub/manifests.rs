//! Verifies decisions with the ordering key in the hub's manifest.

use posthouse_crypto::room::check_decided;
use posthouse_crypto::{Verified, lineage};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::{Decided, Decision, RelayRef};
use posthouse_spec::{Epoch, ManifestSeq, PublicKey, RoomId};

use super::service::{LinkError, RoomService};

/// Why a decision is not accepted.
#[derive(Debug, thiserror::Error)]
pub(super) enum DecisionFault {
    /// It cannot be verified now, but possibly later.
    #[error("it cannot be verified now: {0}")]
    Later(String),
    /// It is invalid.
    #[error("{0}")]
    Invalid(String),
}

impl From<LinkError> for DecisionFault {
    fn from(error: LinkError) -> Self {
        Self::Later(error.0)
    }
}

impl RoomService {
    /// Returns the position of this relay's newest manifest, and the relay's identity as rooms
    /// record it.
    pub(super) async fn own_manifest(&self) -> Result<(ManifestSeq, RelayRef), LinkError> {
        let manifest = self.inner.manifests.manifest(&self.inner.own).await?;
        let domain = self.inner.own.clone();
        Ok((manifest.seq, RelayRef { domain, lineage: lineage(&manifest) }))
    }

    /// Verifies a decision with an ordering key of `leader`, the hub that the room's members agreed
    /// on. The key is that of the newest manifest, or that of the manifest which the decision
    /// names, if it belongs to the leader's chain.
    pub(super) async fn check_decision(
        &self,
        room: RoomId,
        leader: &RelayRef,
        decided: &Decided,
    ) -> Result<Decision, DecisionFault> {
        let newest = self.inner.manifests.manifest(&leader.domain).await?;
        let named = decided.decision.peek().map_err(|e| DecisionFault::Invalid(e.to_string()))?.manifest;
        let decision = match check_decided(decided, &ordering_key(leader, &newest)?) {
            Err(_) if named != newest.seq => {
                // The hub replaced its key before or after this decision.
                let at = self.inner.manifests.manifest_at(&leader.domain, named).await?;
                let none = || {
                    DecisionFault::Invalid(format!(
                        "it names manifest {named}, which is not in the hub's chain"
                    ))
                };
                check_decided(decided, &ordering_key(leader, &at.ok_or_else(none)?)?)
            }
            checked => checked,
        };
        let decision = decision.map_err(|error| DecisionFault::Invalid(error.to_string()))?;
        if decision.room != room {
            return Err(DecisionFault::Invalid("the decision is for another room".into()));
        }
        Ok(decision.into_inner())
    }

    /// Checks that a decision does not name an earlier manifest than the decision before it. Once a
    /// room has seen the new key of its hub, the old key can no longer change the room.
    pub(super) async fn check_order(&self, decision: &Decision) -> Result<(), DecisionFault> {
        let Some(before) = decision.epoch.0.checked_sub(1) else { return Ok(()) };
        let logged = self.inner.store.decided(decision.room, Epoch(before)).await;
        let logged = logged.map_err(|error| DecisionFault::Later(error.to_string()))?;
        let last = logged.and_then(|logged| logged.decided.decision.peek().ok()).map(|last| last.manifest);
        match last.filter(|last| *last > decision.manifest) {
            Some(last) => Err(DecisionFault::Invalid(format!(
                "it names manifest {}, but the decision before it named {last}: a hub cannot return to an \
                 earlier key",
                decision.manifest
            ))),
            None => Ok(()),
        }
    }
}

/// Returns the ordering key in a manifest of the leader.
fn ordering_key(leader: &RelayRef, manifest: &Verified<Manifest>) -> Result<PublicKey, DecisionFault> {
    if lineage(manifest) == leader.lineage {
        return Ok(manifest.ordering);
    }
    Err(DecisionFault::Invalid(format!(
        "the relay that is now at {} is not the one that the room's members agreed on",
        leader.domain
    )))
}
