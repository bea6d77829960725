//! Errors of the federation.

use std::time::Duration;

use posthouse_spec::Domain;
use posthouse_spec::peer::hello::PeerRule;

/// Reason why another relay could not be reached or did not answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PeerError {
    /// The domain's manifest was not found or is invalid.
    #[error("cannot find a trusted relay for {domain}: {why}")]
    Unknown {
        /// The domain.
        domain: Domain,
        /// What was tried, and what to do.
        why: String,
    },
    /// The relay is known but does not answer at its addresses.
    #[error("the relay {domain} cannot be reached now: {why}")]
    Unreachable {
        /// The relay.
        domain: Domain,
        /// What was tried.
        why: String,
    },
    /// The other relay refused, or this relay refused the other one.
    #[error("a protocol rule was broken between this relay and {domain} ({rule}): {detail}")]
    Refused {
        /// The relay.
        domain: Domain,
        /// The rule.
        rule: PeerRule,
        /// Description.
        detail: String,
    },
    /// This relay was at its limit of connections or dials and did not try. The state of the other
    /// relay is unknown.
    #[error("this relay has reached a limit and cannot connect to {domain} now: {why}")]
    AtCapacity {
        /// The relay.
        domain: Domain,
        /// The limit that was reached.
        why: String,
    },
    /// The relay was reached but did not answer in time.
    #[error(
        "the relay {domain} did not answer {what} within {} s: it may be overloaded, try again later",
        .after.as_secs()
    )]
    Timeout {
        /// The relay.
        domain: Domain,
        /// The request.
        what: &'static str,
        /// The timeout.
        after: Duration,
    },
}

impl PeerError {
    /// Describes the error without the addresses that were dialled, which help only the operator.
    #[must_use]
    pub fn for_user(&self) -> String {
        match self {
            Self::Unreachable { domain, .. } => format!("the relay {domain} cannot be reached now"),
            other => other.to_string(),
        }
    }

    /// Returns the domain of the relay that the error concerns.
    #[must_use]
    pub fn domain(&self) -> &Domain {
        match self {
            Self::Unknown { domain, .. }
            | Self::Unreachable { domain, .. }
            | Self::Refused { domain, .. }
            | Self::AtCapacity { domain, .. }
            | Self::Timeout { domain, .. } => domain,
        }
    }
}

/// Reason why the node could not start.
#[derive(Debug, thiserror::Error)]
pub enum BindError {
    /// A listen address is invalid.
    #[error(
        "`{address}` is not a valid listen address for other relays: use the form \
         /ip4/0.0.0.0/udp/6481/quic-v1 ({why})"
    )]
    Address {
        /// The configured address.
        address: String,
        /// Reason.
        why: String,
    },
    /// The operating system refused to listen.
    #[error(
        "cannot listen for other relays on {address} ({why}): if another program is using that port, stop \
         it, or choose another address with --peer-listen"
    )]
    Listen {
        /// The address.
        address: String,
        /// Error of the operating system.
        why: String,
    },
    /// The relay's own manifest is invalid or does not list this node.
    #[error("the relay's own manifest is invalid: {0}")]
    Manifest(String),
    /// Another part of the setup failed.
    #[error("the peer node could not be set up: {0}")]
    Setup(String),
}
