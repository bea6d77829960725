//! Checks of a collected mailbag. An envelope is valid if a node key of its origin signed it, and
//! that key was valid when the envelope was created.

use posthouse_crypto::{OpenMailbagError, Verified, verify_any};
use posthouse_spec::envelope::{ENVELOPE_VERSION, Envelope, LaneClass};
use posthouse_spec::limits::MAX_CLOCK_SKEW_MS;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::peer::mailbag::{Mailbag, MailbagRef};
use posthouse_spec::{Domain, Millis, Signed};

/// The rule that a mailbag breaks, as named in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MailbagRule {
    /// It cannot be decrypted.
    Seal,
    /// It has expired. Its items have other positions on their lane by now.
    Expired,
    /// The holder returned another mailbag than the requested one, or the label does not match the
    /// contents.
    Mismatch,
    /// It breaks a rule that also applies to lanes.
    Peer(PeerRule),
}

impl MailbagRule {
    /// Returns the name of the rule.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Seal => "mailbag-seal",
            Self::Expired => "mailbag-expired",
            Self::Mismatch => "mailbag-mismatch",
            Self::Peer(rule) => rule.name(),
        }
    }
}

/// An invalid mailbag. A retry would not help.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}: {detail}", .rule.name())]
pub struct InvalidMailbag {
    /// The broken rule.
    pub rule: MailbagRule,
    /// The explanation.
    pub detail: String,
}

impl InvalidMailbag {
    pub(super) fn new(rule: MailbagRule, detail: impl std::fmt::Display) -> Self {
        Self { rule, detail: detail.to_string() }
    }
}

impl From<OpenMailbagError> for InvalidMailbag {
    fn from(fault: OpenMailbagError) -> Self {
        let rule = match fault {
            OpenMailbagError::Seal(_) => MailbagRule::Seal,
            OpenMailbagError::Malformed(_) => MailbagRule::Peer(PeerRule::Malformed),
            OpenMailbagError::Mismatch(_) => MailbagRule::Mismatch,
        };
        Self::new(rule, fault)
    }
}

/// Why an envelope is not accepted by a manifest.
#[derive(Debug)]
pub(super) enum EnvelopeFault {
    /// The manifest does not list the signing key for the time of creation. Another manifest of the
    /// origin may.
    UnknownKey,
    /// The envelope is invalid.
    Invalid(InvalidMailbag),
}

/// Checks that the holder returned the requested mailbag and that it is for this relay.
pub(super) fn check_label(own: &Domain, asked: &MailbagRef, bag: &Mailbag) -> Result<(), InvalidMailbag> {
    if bag.origin != asked.origin || bag.envelope != asked.envelope {
        return Err(InvalidMailbag::new(
            MailbagRule::Mismatch,
            "the holder returned a different mailbag from the one requested",
        ));
    }
    if bag.destination != *own {
        let detail = format!("the mailbag is for {}, this is {own}", bag.destination);
        return Err(InvalidMailbag::new(MailbagRule::Peer(PeerRule::WrongDestination), detail));
    }
    Ok(())
}

/// Checks the expiry. It is authenticated by the encryption, so the holder cannot change it.
pub(super) fn check_expiry(bag: &Mailbag, now: Millis) -> Result<(), InvalidMailbag> {
    if bag.expires <= now {
        return Err(InvalidMailbag::new(MailbagRule::Expired, "the holder returned an expired mailbag"));
    }
    Ok(())
}

/// Verifies an envelope from a mailbag with a manifest of its origin.
pub(super) fn check_envelope(
    signed: &Signed<Envelope>,
    manifest: &Manifest,
    now: Millis,
) -> Result<Verified<Envelope>, EnvelopeFault> {
    let invalid =
        |rule, detail: String| EnvelopeFault::Invalid(InvalidMailbag::new(MailbagRule::Peer(rule), detail));
    let inside = signed.peek().map_err(|e| invalid(PeerRule::Malformed, e.to_string()))?;
    if inside.version != ENVELOPE_VERSION {
        let detail = format!("envelope version {}, this relay supports {ENVELOPE_VERSION}", inside.version);
        return Err(invalid(PeerRule::Version, detail));
    }
    if !matches!(inside.class, LaneClass::Control | LaneClass::Messages) {
        return Err(invalid(
            PeerRule::WrongLane,
            format!("mailbags cannot carry items of {} lanes", inside.class),
        ));
    }
    // Each of the two relays has compared its clock with the holder's, hence twice the limit.
    if inside.created > now.after(2 * MAX_CLOCK_SKEW_MS) {
        return Err(invalid(PeerRule::ClockSkew, "the envelope was created in the future".into()));
    }
    if !manifest.lists_node(&signed.kid(), inside.created) {
        return Err(EnvelopeFault::UnknownKey);
    }
    verify_any(signed, |key| manifest.lists_node(key, inside.created))
        .map_err(|fault| invalid(PeerRule::EnvelopeSignature, fault.to_string()))
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use posthouse_crypto::{SigningKey, envelope_id};
    use posthouse_spec::cbor::{List, Octets, Text};
    use posthouse_spec::manifest::Node;
    use posthouse_spec::{Incarnation, KeyHash, LaneSeq, ManifestSeq};

    use super::*;

    const MADE: Millis = Millis(1_800_000_000_000);

    fn domain(name: &str) -> Domain {
        name.parse().unwrap()
    }

    fn key() -> SigningKey {
        SigningKey::from_seed(&[7; 32])
    }

    fn manifest(not_after: Millis) -> Manifest {
        let node = Node { key: key().public(), not_before: Millis(0), not_after };
        Manifest {
            domain: domain("a.example"),
            seq: ManifestSeq(1),
            previous: None,
            root: key().public(),
            next_root: KeyHash::new([0; 32]),
            ordering: key().public(),
            nodes: List::new(vec![node]).unwrap(),
            addresses: List::default(),
            client_url: Text::clipped("https://a.example"),
            created: Millis(1),
            lineage: None,
            mailbags: None,
            circuits: None,
            after: None,
            turn: None,
        }
    }

    fn envelope(change: impl FnOnce(&mut Envelope)) -> Signed<Envelope> {
        let mut envelope = Envelope {
            version: ENVELOPE_VERSION,
            origin: domain("a.example"),
            destination: domain("b.example"),
            class: LaneClass::Messages,
            incarnation: Incarnation::new([3; 16]),
            first: LaneSeq(5),
            created: MADE,
            items: List::new(vec![Octets::new(&b"an item"[..]).unwrap()]).unwrap(),
        };
        change(&mut envelope);
        key().sign(&envelope)
    }

    fn rule(signed: &Signed<Envelope>) -> Option<MailbagRule> {
        match check_envelope(signed, &manifest(MADE), MADE) {
            Err(EnvelopeFault::Invalid(invalid)) => Some(invalid.rule),
            Ok(_) | Err(EnvelopeFault::UnknownKey) => None,
        }
    }

    #[test]
    fn a_key_counts_that_was_good_when_the_envelope_was_made() {
        let late = MADE.after(1_000_000_000);
        assert!(check_envelope(&envelope(|_| ()), &manifest(MADE), late).is_ok());
        let ended = manifest(Millis(MADE.0 - 1));
        let checked = check_envelope(&envelope(|_| ()), &ended, late);
        assert!(matches!(checked, Err(EnvelopeFault::UnknownKey)));
    }

    #[test]
    fn an_altered_envelope_is_named() {
        let good = envelope(|_| ());
        let mut bytes = good.as_bytes().to_vec();
        let at = bytes.len() - 1;
        bytes[at] ^= 1;
        let bad = Signed::from_bytes(Bytes::from(bytes)).unwrap();
        assert_eq!(rule(&bad), Some(MailbagRule::Peer(PeerRule::EnvelopeSignature)));
    }

    #[test]
    fn a_bag_that_no_lane_would_take_is_refused_by_the_same_rules() {
        let slots = envelope(|envelope| envelope.class = LaneClass::Slots);
        assert_eq!(rule(&slots), Some(MailbagRule::Peer(PeerRule::WrongLane)));
        let version = envelope(|envelope| envelope.version = 9);
        assert_eq!(rule(&version), Some(MailbagRule::Peer(PeerRule::Version)));
        let future = envelope(|envelope| envelope.created = MADE.after(2 * MAX_CLOCK_SKEW_MS + 1));
        assert_eq!(rule(&future), Some(MailbagRule::Peer(PeerRule::ClockSkew)));
    }

    #[test]
    fn a_holder_that_gives_another_bag_or_an_old_one_is_named() {
        let signed = envelope(|_| ());
        let bag = Mailbag {
            origin: domain("a.example"),
            destination: domain("b.example"),
            envelope: envelope_id(&signed),
            expires: MADE,
            sealed: Octets::default(),
        };
        let asked = MailbagRef { origin: bag.origin.clone(), envelope: bag.envelope, size: 0 };
        assert_eq!(check_label(&domain("b.example"), &asked, &bag), Ok(()));
        let other = MailbagRef { origin: domain("c.example"), ..asked.clone() };
        assert_eq!(check_label(&domain("b.example"), &other, &bag).unwrap_err().rule, MailbagRule::Mismatch);
        let elsewhere = check_label(&domain("d.example"), &asked, &bag).unwrap_err();
        assert_eq!(elsewhere.rule, MailbagRule::Peer(PeerRule::WrongDestination));
        assert_eq!(check_expiry(&bag, Millis(MADE.0 - 1)), Ok(()));
        assert_eq!(check_expiry(&bag, MADE).unwrap_err().rule, MailbagRule::Expired);
    }
}
