//! Verifies the envelope of a collected mailbag with the manifests of its origin. The origin may
//! have replaced its keys since, or may be permanently gone. So stored manifests are used first.

use posthouse_crypto::Verified;
use posthouse_federation::host::HostError;
use posthouse_federation::{Federation, Host, PeerError};
use posthouse_spec::envelope::Envelope;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::{Domain, ManifestSeq, Millis, Signed};

use super::check::{EnvelopeFault, InvalidMailbag, MailbagRule, check_envelope};

/// Maximum number of manifests that are tried for one envelope. The store keeps as many.
const MAX_MANIFESTS: usize = 256;

/// Result of the verification.
pub(super) enum Verification {
    /// The envelope is valid.
    Valid(Box<Verified<Envelope>>),
    /// The envelope is invalid.
    Invalid(InvalidMailbag),
    /// No stored manifest lists the key, and the origin cannot be asked for others.
    OriginUnreachable(PeerError),
}

/// Access to the manifests of an envelope's origin.
pub(super) struct EnvelopeVerifier<'a> {
    pub(super) federation: &'a Federation,
    pub(super) host: &'a dyn Host,
    pub(super) origin: &'a Domain,
    pub(super) now: Millis,
}

impl EnvelopeVerifier<'_> {
    /// Verifies an envelope with the pinned manifest, then with the stored one from the time of the
    /// envelope, and then with those that the origin has.
    pub(super) async fn verify(&self, envelope: &Signed<Envelope>) -> Result<Verification, HostError> {
        let Ok(created) = envelope.peek().map(|inside| inside.created) else {
            let rule = MailbagRule::Peer(PeerRule::Malformed);
            return Ok(Verification::Invalid(InvalidMailbag::new(rule, "the envelope cannot be read")));
        };
        if let Some(pinned) = self.federation.pinned_manifest(self.origin).await.map_err(HostError::new)? {
            match check_envelope(envelope, &pinned, self.now) {
                Ok(envelope) => return Ok(Verification::Valid(Box::new(envelope))),
                Err(EnvelopeFault::Invalid(invalid)) => return Ok(Verification::Invalid(invalid)),
                Err(EnvelopeFault::UnknownKey) => {}
            }
            if let Some(stored) = self.stored_manifest_at(created).await?
                && let Ok(envelope) = check_envelope(envelope, &stored, self.now)
            {
                return Ok(Verification::Valid(Box::new(envelope)));
            }
        }
        let verified = self.verify_with_origin(envelope, created).await;
        Ok(verified.unwrap_or_else(Verification::OriginUnreachable))
    }

    /// Returns the stored manifest that was the newest when the envelope was created.
    async fn stored_manifest_at(&self, created: Millis) -> Result<Option<Manifest>, HostError> {
        let (mut at, mut newest) = (ManifestSeq(1), None);
        for _ in 0..MAX_MANIFESTS {
            let manifest = self.host.pinned_from(self.origin, at).await?;
            let Some(Ok(manifest)) = manifest.map(|manifest| manifest.peek()) else { break };
            if manifest.created > created {
                break;
            }
            at = manifest.seq.next();
            newest = Some(manifest);
        }
        Ok(newest)
    }

    /// Verifies an envelope with the newest manifest of the origin, then with earlier ones, back to
    /// the one that was the newest when the envelope was created.
    async fn verify_with_origin(
        &self,
        envelope: &Signed<Envelope>,
        created: Millis,
    ) -> Result<Verification, PeerError> {
        let mut manifest = self.federation.newest_manifest(self.origin).await?;
        for _ in 0..MAX_MANIFESTS {
            match check_envelope(envelope, &manifest, self.now) {
                Ok(envelope) => return Ok(Verification::Valid(Box::new(envelope))),
                Err(EnvelopeFault::Invalid(invalid)) => return Ok(Verification::Invalid(invalid)),
                Err(EnvelopeFault::UnknownKey) => {}
            }
            let Some(seq) = earlier_manifest(&manifest, created) else { break };
            manifest = self.federation.manifest_at(self.origin, seq).await?;
        }
        let detail = format!("no manifest of {} lists the key that signed the envelope", self.origin);
        let rule = MailbagRule::Peer(PeerRule::EnvelopeSignature);
        Ok(Verification::Invalid(InvalidMailbag::new(rule, detail)))
    }
}

/// Returns the position of the previous manifest, if that one was also the newest at some time
/// since the envelope was created.
fn earlier_manifest(manifest: &Manifest, created: Millis) -> Option<ManifestSeq> {
    (manifest.created > created && manifest.seq > ManifestSeq(1)).then(|| manifest.previous_seq())
}

#[cfg(test)]
mod tests {
    use posthouse_crypto::SigningKey;
    use posthouse_spec::KeyHash;
    use posthouse_spec::cbor::{List, Text};

    use super::*;

    fn manifest(seq: u64) -> Manifest {
        let key = SigningKey::from_seed(&[7; 32]).public();
        Manifest {
            domain: "a.example".parse().unwrap(),
            seq: ManifestSeq(seq),
            previous: None,
            root: key,
            next_root: KeyHash::new([0; 32]),
            ordering: key,
            nodes: List::default(),
            addresses: List::default(),
            client_url: Text::clipped("https://a.example"),
            created: Millis(seq * 1_000),
            lineage: None,
            mailbags: None,
            circuits: None,
            after: None,
            turn: None,
        }
    }

    /// Returns the manifests that are tried in a chain of nine if none of them lists the key.
    fn tried(created: u64) -> Vec<u64> {
        let next = |seq: &u64| earlier_manifest(&manifest(*seq), Millis(created)).map(|seq| seq.0);
        std::iter::successors(Some(9), next).collect()
    }

    #[test]
    fn the_manifests_since_an_envelope_was_made_are_asked_and_no_others() {
        assert_eq!(tried(9_500), [9]);
        assert_eq!(tried(6_500), [9, 8, 7, 6], "the last was the newest when it was made");
        assert_eq!(tried(0), [9, 8, 7, 6, 5, 4, 3, 2, 1]);
    }
}
