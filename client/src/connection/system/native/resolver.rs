//! Name resolution. `localhost` and the names below it are this machine; DNS is not asked for them.

use std::io;
use std::net::SocketAddr;

use posthouse_spec::Domain;
use posthouse_spec::address::{is_internal, loopback};
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// Error of a name resolution.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(super) enum ResolveError {
    /// The name does not exist.
    #[error("the name {0} does not exist")]
    Unknown(String),
    /// The resolver does not answer.
    #[error("the name {0} cannot be looked up now")]
    NotNow(String),
    /// The untrusted name resolves to a private network.
    #[error("the name {0} resolves to a private network")]
    Private(String),
}

/// Resolver of all HTTP clients.
#[derive(Debug, Clone, Default)]
pub(super) struct Resolver {
    /// An untrusted name, which must resolve to public addresses only.
    pub(super) foreign: Option<String>,
}

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        let host = name.as_str().to_owned();
        let foreign = self.foreign.as_ref() == Some(&host);
        Box::pin(async move {
            let found = look_up(&host, foreign).await?;
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

/// Resolves a name to addresses of both families. The connector sets the port.
async fn look_up(host: &str, foreign: bool) -> Result<Vec<SocketAddr>, ResolveError> {
    if host.parse::<Domain>().is_ok_and(|domain| domain.is_loopback()) {
        return Ok(loopback(0));
    }
    let found = tokio::net::lookup_host((host, 0)).await.map_err(|error| unresolved(host, &error))?;
    let found: Vec<SocketAddr> = found.collect();
    if foreign && found.iter().any(|address| is_internal(address.ip())) {
        return Err(ResolveError::Private(host.to_owned()));
    }
    Ok(found)
}

/// Classifies an error. The system distinguishes a silent resolver from an unknown name only by the
/// error text.
fn unresolved(host: &str, error: &io::Error) -> ResolveError {
    let words = error.to_string().to_ascii_lowercase();
    if words.contains("temporary") || words.contains("try again") {
        ResolveError::NotNow(host.to_owned())
    } else {
        ResolveError::Unknown(host.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_loopback_name_is_this_machine_in_both_families() {
        let found = look_up("a.localhost", true).await.expect("never asked");
        assert!(found.iter().any(SocketAddr::is_ipv4) && found.iter().any(SocketAddr::is_ipv6));
        assert!(found.iter().all(|address| address.ip().is_loopback()));
    }

    #[test]
    fn a_resolver_that_is_silent_is_told_from_a_name_that_does_not_exist() {
        let fault = |words: &str| unresolved("a.example", &io::Error::other(words.to_owned()));
        assert_eq!(
            fault("Temporary failure in name resolution"),
            ResolveError::NotNow("a.example".to_owned())
        );
        assert_eq!(fault("Name or service not known"), ResolveError::Unknown("a.example".to_owned()));
    }
}
