//! Errors of manifest discovery.

use std::net::IpAddr;

use posthouse_spec::Malformed;

use super::overrides::OverridesError;

/// Reason why no manifest was found.
#[derive(Debug, thiserror::Error)]
pub enum DiscoveryError {
    /// The overrides file is invalid.
    #[error(transparent)]
    Overrides(#[from] OverridesError),
    /// The URL in the overrides file cannot be used.
    #[error("the URL {url} in the overrides file cannot be used: {why}")]
    Url {
        /// The URL.
        url: String,
        /// Reason.
        why: &'static str,
    },
    /// The name resolves to an address that is not public.
    #[error(
        "{host} resolves to {address}, which is not public; set `peers.private_addresses` if that is intended"
    )]
    NotPublic {
        /// The name.
        host: String,
        /// The address.
        address: IpAddr,
    },
    /// The server does not answer. The relay may be down.
    #[error("no answer from {url}: {why}")]
    Unanswered {
        /// The URL.
        url: String,
        /// Reason.
        why: String,
    },
    /// The name does not exist, or the server does not answer like a relay.
    #[error("no manifest at {url}: {why}")]
    Http {
        /// The URL.
        url: String,
        /// Reason.
        why: String,
    },
    /// The response is not a signed manifest.
    #[error("{url} does not serve a signed manifest: {fault}")]
    Malformed {
        /// The URL.
        url: String,
        /// Parse error.
        fault: Malformed,
    },
}

impl DiscoveryError {
    /// Checks whether the same look-up may succeed later.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self, Self::Unanswered { .. })
    }
}
