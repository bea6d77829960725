//! Advice for the operator about errors between two relays.

use posthouse_federation::PeerError;
use posthouse_spec::Domain;
use posthouse_spec::peer::hello::PeerRule;

/// Returns the advice for a failed handshake.
pub(super) fn hello(own: &Domain, other: &Domain, error: &PeerError) -> String {
    match error {
        PeerError::Refused { rule, .. } => refused(own, other, *rule),
        PeerError::Timeout { .. } => {
            format!(
                "{other} accepts connections but does not answer: its operator should check whether it is \
                 overloaded or hangs"
            )
        }
        PeerError::AtCapacity { .. } => "try again when this relay is less busy".to_owned(),
        PeerError::Unknown { .. } | PeerError::Unreachable { .. } => {
            format!(
                "the connection broke during the handshake: try again, and ask the operator of {other} what \
                 its log says"
            )
        }
    }
}

fn refused(own: &Domain, other: &Domain, rule: PeerRule) -> String {
    match rule {
        PeerRule::NotAllowed => {
            format!(
                "ask the operator of {other} to allow this relay: `posthouse-relay peers allow {own}` there"
            )
        }
        PeerRule::ClockSkew => {
            "set the clock that is wrong, preferably by NTP; the check `clock` compares them".to_owned()
        }
        PeerRule::Version => {
            "the two relays have no protocol version in common: upgrade the older one".to_owned()
        }
        PeerRule::UnknownDomain => format!(
            "{other} cannot find or verify the manifest of this relay: open \
             https://{own}/.well-known/posthouse/manifest from another network, and ask its operator to \
             run `posthouse-relay peers doctor {own}`"
        ),
        PeerRule::ManifestSignature | PeerRule::ManifestChain | PeerRule::Equivocation => format!(
            "one of the two relays does not accept the other's manifest: if a data folder was lost or \
             copied, tell the other operator, who can accept the new manifest with `posthouse-relay peers \
             repin {own}` (to accept theirs, repin {other} here)"
        ),
        PeerRule::NotANode => format!(
            "the manifest of {other} does not list the node that answers: its operator should check whether \
             an old process or another relay uses its port"
        ),
        PeerRule::CutOff | PeerRule::TooFast | PeerRule::TooManyStreams => format!(
            "this relay has exceeded the limits of {other}, which will accept it again after a while; the \
             log of {other} names the broken rule"
        ),
        PeerRule::Unavailable => {
            format!("{other} is overloaded or its store has failed: try again later, and tell its operator")
        }
        _ => format!(
            "one of the two relays has a bug: compare their versions, and tell the operator of {other}"
        ),
    }
}

/// Returns the advice for a manifest that could not be fetched.
pub(super) fn fetch(other: &Domain, by_override: bool, why: &str) -> String {
    let whose = if by_override {
        "this URL comes from the overrides file: correct it, or start the server at that URL".to_owned()
    } else {
        format!("its operator should forward HTTPS for {other} on port 443 to its relay")
    };
    if why.contains("certificate") {
        return format!(
            "the certificate of {other} is invalid: its operator should renew the certificate for this name"
        );
    }
    whose
}
