//! Fetching missing links of a manifest chain: later ones, if the root key has changed more than
//! once since the pinned manifest, and earlier ones, for data that was signed under an earlier
//! manifest.
//!
//! Links are fetched one by one from the same source as the newest manifest, and each is verified
//! before the next is fetched. Their number is limited for each look-up. Verified links are stored,
//! so that a later look-up continues from there.

use posthouse_crypto::Verified;
use posthouse_crypto::manifest::{ManifestFault, follow, precedes};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, ManifestSeq, Signed};

use super::directory::{AdoptError, Directory, not_found, own_store_failed, unknown};
use super::handle::Federation;
use crate::error::PeerError;

/// Maximum number of links that one look-up fetches.
const MAX_LINKS: u64 = 64;

impl Federation {
    /// Returns the manifest at a position of a relay's chain, to verify data that was signed under
    /// it. An earlier manifest that is not stored is fetched, and proven to precede a pinned one.
    /// Cannot be used for this relay itself, whose chain is in its data folder.
    ///
    /// # Errors
    /// The relay is unknown or has no such manifest, or the manifest cannot be fetched now.
    pub async fn manifest_at(
        &self,
        domain: &Domain,
        seq: ManifestSeq,
    ) -> Result<Verified<Manifest>, PeerError> {
        self.directory.manifest_at(domain, seq).await
    }
}

impl Directory {
    /// Pins the links between the pinned manifest and `new`. `fault` is the reason why `new` does
    /// not follow directly.
    pub(super) async fn adopt_links(
        &self,
        domain: &Domain,
        new: &Signed<Manifest>,
        fault: ManifestFault,
    ) -> Result<(), AdoptError> {
        let newest = follow(domain, None, new).map_err(AdoptError::Fault)?;
        let pinned = self.host.pinned(domain).await?.ok_or(AdoptError::Fault(fault.clone()))?;
        let from = follow(domain, None, &pinned).map_err(AdoptError::Fault)?.seq;
        if newest.seq <= from {
            return Err(AdoptError::Fault(fault));
        }
        // Starts with the pinned position: if the chain contains another manifest there, it is a
        // different chain.
        let mut seq = from;
        for _ in 0..MAX_LINKS {
            let link = self.link(domain, seq).await.map_err(AdoptError::Links)?;
            match self.adopt_directly(domain, &link).await {
                // Another task has pinned it meanwhile.
                Ok(_) | Err(AdoptError::Fault(ManifestFault::RolledBack { .. })) => {}
                Err(not) => return Err(not),
            }
            seq = link.peek().map_or(seq, |link| link.seq.max(seq)).next();
            if seq >= newest.seq {
                break;
            }
        }
        Ok(())
    }

    /// Returns the manifest at a position of a domain's chain: this relay's own one, a stored one,
    /// or a fetched one that the hashes in the links prove to precede a stored one.
    pub(crate) async fn manifest_at(
        &self,
        domain: &Domain,
        seq: ManifestSeq,
    ) -> Result<Verified<Manifest>, PeerError> {
        let mut newest = self.manifest(domain).await?;
        if newest.seq < seq && *domain != self.local.domain {
            newest = self.discover(domain).await?;
        }
        if newest.seq < seq {
            let why = format!("its newest known manifest is {}, not {seq}", newest.seq);
            return Err(PeerError::Unreachable { domain: domain.clone(), why });
        }
        if newest.seq == seq {
            return Ok(newest);
        }
        if seq == ManifestSeq(0) {
            return Err(unknown(domain, &"a chain of manifests begins at position 1"));
        }
        let kept = self.host.pinned_from(domain, seq).await.map_err(|e| own_store_failed(domain, &e))?;
        let kept = kept.map(|kept| follow(domain, None, &kept)).transpose();
        let mut at = kept.map_err(|fault| unknown(domain, &fault))?.unwrap_or(newest);
        for _ in 0..MAX_LINKS {
            if at.stands_for(seq) {
                return Ok(at);
            }
            let link = self.link(domain, at.previous_seq()).await?;
            at = precedes(domain, &at, &link).map_err(|fault| unknown(domain, &fault))?;
            self.host.keep_link(domain, &link).await.map_err(|e| own_store_failed(domain, &e))?;
        }
        let why = format!("manifest {seq} is too old for one look-up; try again");
        Err(PeerError::Unreachable { domain: domain.clone(), why })
    }

    async fn link(&self, domain: &Domain, seq: ManifestSeq) -> Result<Signed<Manifest>, PeerError> {
        if *domain == self.local.domain {
            return Err(unknown(domain, &"the relay's own chain is in its data folder"));
        }
        self.discovery.link(domain, seq).await.map_err(|fault| not_found(domain, &fault))
    }
}
