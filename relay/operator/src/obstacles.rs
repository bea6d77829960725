//! Why this relay reaches no other relay at all, for `status` and `doctor`.

use posthouse_federation::{Federation, PeerStatus};
use posthouse_relay_services::printable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Number of relays from which their common failure is more likely a fault of this one.
const MIN_FAILING: usize = 3;

/// A problem on this relay that affects connections to all other relays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Obstacle {
    /// What is wrong.
    pub what: String,
    /// What to do about it.
    pub fix: String,
}

/// Returns the obstacles of a running relay.
#[must_use]
pub fn obstacles(federation: &Federation) -> Vec<Obstacle> {
    let known = federation.obstacles().into_iter();
    let known = known.map(|known| Obstacle { what: known.to_string(), fix: known.remedy().to_owned() });
    known.chain(all_fail(&federation.peers())).collect()
}

/// Finds causes that the node cannot see itself, such as a wrong clock, a firewall or a broken resolver.
fn all_fail(peers: &[PeerStatus]) -> Option<Obstacle> {
    if peers.iter().any(|peer| peer.connected) {
        return None;
    }
    // A domain that somebody has misspelt has neither a hello nor waiting items.
    let real = peers
        .iter()
        .filter(|peer| peer.last_hello.is_some() || peer.backlog.iter().any(|(_, items)| *items > 0));
    let failing: Vec<_> = real.filter_map(|peer| Some((&peer.domain, peer.last_error.as_ref()?))).collect();
    let (domain, error) = failing.first().filter(|_| failing.len() >= MIN_FAILING)?;
    Some(Obstacle {
        what: format!(
            "no other relay is connected, and {} have failed ({domain}: {})",
            failing.len(),
            printable::line(error)
        ),
        fix: format!(
            "check the clock and the network of this machine; run `posthouse-relay peers doctor {domain}`"
        ),
    })
}

#[cfg(test)]
mod tests {
    use posthouse_spec::envelope::LaneClass;

    use super::*;

    fn peer(domain: &str, waiting: bool) -> PeerStatus {
        PeerStatus {
            domain: domain.parse().unwrap(),
            connected: false,
            connection: None,
            last_hello: None,
            backlog: vec![(LaneClass::Control, waiting.into())],
            last_error: Some("clock-skew".to_owned()),
            retry_at: None,
            restored: None,
            conduct: None,
        }
    }

    #[test]
    fn the_failure_of_all_relays_is_an_obstacle_and_that_of_some_is_not() {
        let mut peers = vec![peer("a.example", true), peer("b.example", true), peer("typo.example", false)];
        assert_eq!(all_fail(&peers), None);
        peers.push(peer("c.example", true));
        assert!(all_fail(&peers).unwrap().what.contains("3 have failed (a.example: clock-skew)"));
        peers.push(PeerStatus { connected: true, last_error: None, ..peer("d.example", false) });
        assert_eq!(all_fail(&peers), None);
    }
}
