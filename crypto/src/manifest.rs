//! Verification of a relay's chain of manifests, starting from the pinned one.

use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, Lineage, ManifestSeq, Signed};

use crate::hash::{key_hash, manifest_hash, sha256};
use crate::sign::{Verified, VerifyError, verify};

/// Reason why a manifest is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ManifestFault {
    /// The signature by the manifest's own root key is invalid, or the manifest is malformed.
    #[error("the signature by the manifest's root key is invalid: {0}")]
    Signature(#[from] VerifyError),
    /// The manifest belongs to another domain.
    #[error("wrong-domain: requested the manifest of {expected}, but received that of {found}")]
    Domain {
        /// The requested domain.
        expected: Domain,
        /// The domain in the manifest.
        found: Domain,
    },
    /// Position, previous hash and lineage do not match. The first manifest has position 1 and
    /// neither of the hashes; every later one has both.
    #[error("bad-form: the first manifest has no previous hash and no lineage; every later one has both")]
    Form,
    /// The manifest is older than the pinned one.
    #[error("rolled-back: the manifest has position {found}, but {pinned} is already known")]
    RolledBack {
        /// The pinned position.
        pinned: ManifestSeq,
        /// The position in the new manifest.
        found: ManifestSeq,
    },
    /// Another manifest has the position of the pinned one, and is signed by the same root key.
    /// This is evidence of two relays with one root key.
    #[error(
        "equivocation: two different manifests have position {0}; ask the relay's operator which one is right \
         before pinning it again"
    )]
    Equivocation(ManifestSeq),
    /// The root key is neither the pinned one nor the announced next one.
    #[error("root-changed: the root key is neither the pinned one nor the one that it announced")]
    Root,
    /// The manifest has the position after the pinned one, but does not contain its hash.
    #[error("previous-hash: the manifest does not contain the hash of the pinned one, which comes before it")]
    Previous,
    /// The manifest belongs to another chain.
    #[error("other-lineage: the manifest belongs to another relay that uses the same name")]
    Lineage,
}

/// Returns a relay's identity, which stays the same when its keys change: the hash of its first
/// manifest.
#[must_use]
pub fn lineage(manifest: &Verified<Manifest>) -> Lineage {
    manifest.lineage.unwrap_or_else(|| Lineage::new(sha256(manifest.signed().payload_bytes())))
}

/// Verifies a manifest of `domain` and, if one is pinned, that it is a valid successor. Without a
/// pinned one this is trust on first use: only the signature by the manifest's own root key and the
/// form are checked.
///
/// # Errors
/// The rule that the manifest breaks.
pub fn follow(
    domain: &Domain,
    pinned: Option<&Signed<Manifest>>,
    new: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ManifestFault> {
    let manifest = check_alone(domain, new)?;
    if let Some(pinned) = pinned {
        check_successor(&check_alone(domain, pinned)?, &manifest)?;
    }
    Ok(manifest)
}

/// Verifies a chain from the pinned manifest through the links after it to the newest one. The root
/// key may have changed several times.
///
/// # Errors
/// The rule that the first invalid link breaks.
pub fn follow_chain(
    domain: &Domain,
    pinned: &Signed<Manifest>,
    links: &[Signed<Manifest>],
    newest: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ManifestFault> {
    let mut last = pinned;
    for link in links {
        follow(domain, Some(last), link)?;
        last = link;
    }
    follow(domain, Some(last), newest)
}

/// Verifies that a manifest comes directly before `later` in the chain: `later` must contain its
/// hash. `later` must have been verified before.
///
/// # Errors
/// The rule that the manifest breaks.
pub fn precedes(
    domain: &Domain,
    later: &Manifest,
    earlier: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ManifestFault> {
    let manifest = check_alone(domain, earlier)?;
    if manifest.seq != later.previous_seq() || later.previous != Some(manifest_hash(earlier)) {
        return Err(ManifestFault::Previous);
    }
    Ok(manifest)
}

/// Checks whether two manifests with the same position are evidence against their relay. Either
/// both are signed by the same root key. Or the `other` one is signed by the root key that the
/// previous manifest `before` announced, and the pinned one is signed by the old root key. So
/// neither a stranger nor a thief of a replaced root key can create evidence.
#[must_use]
pub fn contradict(
    domain: &Domain,
    before: Option<&Signed<Manifest>>,
    pinned: &Signed<Manifest>,
    other: &Signed<Manifest>,
) -> bool {
    match follow(domain, Some(pinned), other) {
        Err(ManifestFault::Equivocation(_)) => return true,
        Err(ManifestFault::Root) => {}
        _ => return false,
    }
    let Some(before) = before else { return false };
    let (Ok(last), Ok(pinned), Ok(other)) =
        (check_alone(domain, before), check_alone(domain, pinned), check_alone(domain, other))
    else {
        return false;
    };
    let direct = last.seq.next() == pinned.seq && pinned.seq == other.seq;
    let announced = other.root != last.root && pinned.root == last.root;
    direct && announced && [&pinned, &other].iter().all(|new| check_successor(&last, new).is_ok())
}

fn check_alone(domain: &Domain, signed: &Signed<Manifest>) -> Result<Verified<Manifest>, ManifestFault> {
    let claimed = signed.peek().map_err(|fault| {
        ManifestFault::Signature(VerifyError::Malformed { label: posthouse_spec::labels::MANIFEST, fault })
    })?;
    let manifest = verify(signed, &claimed.root)?;
    if manifest.domain != *domain {
        return Err(ManifestFault::Domain { expected: domain.clone(), found: manifest.domain.clone() });
    }
    let first = manifest.seq == ManifestSeq(1);
    if manifest.seq == ManifestSeq(0)
        || manifest.previous.is_none() != first
        || manifest.lineage.is_none() != first
    {
        return Err(ManifestFault::Form);
    }
    Ok(manifest)
}

fn check_successor(pinned: &Verified<Manifest>, new: &Verified<Manifest>) -> Result<(), ManifestFault> {
    if new.seq < pinned.seq {
        return Err(ManifestFault::RolledBack { pinned: pinned.seq, found: new.seq });
    }
    if new.seq == pinned.seq {
        if new.signed().payload_bytes() == pinned.signed().payload_bytes() {
            return Ok(());
        }
        // Anyone can write a domain and a position into a manifest. Only two manifests by the same
        // root key are evidence against it.
        return Err(if new.root == pinned.root {
            ManifestFault::Equivocation(new.seq)
        } else if lineage(new) == lineage(pinned) {
            ManifestFault::Root
        } else {
            ManifestFault::Lineage
        });
    }
    if lineage(new) != lineage(pinned) {
        return Err(ManifestFault::Lineage);
    }
    if new.root != pinned.root && key_hash(&new.root) != pinned.next_root {
        return Err(ManifestFault::Root);
    }
    if new.seq == pinned.seq.next() && new.previous != Some(manifest_hash(pinned.signed())) {
        return Err(ManifestFault::Previous);
    }
    Ok(())
}
