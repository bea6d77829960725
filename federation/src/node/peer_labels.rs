//! Labels of metrics about other relays.
//!
//! A series is never removed, and anybody can run relays under any number of domains. So only a limited number of them get series.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use metrics::Label;
use posthouse_spec::Domain;

/// Maximum number of relays that have series of their own.
const MAX_LABELLED: usize = 4096;

/// The relays that have series. Like the recorder of metrics, it belongs to the process.
static LABELLED: Mutex<BTreeSet<Domain>> = Mutex::new(BTreeSet::new());

/// Returns the labels for metrics about a relay; `None` if too many others have series.
///
/// Both labels have the same value: dashboards may use either of them, and sums are correct because there is only one series.
#[must_use]
pub fn peer_labels(domain: &Domain) -> Option<Vec<Label>> {
    labels(&mut LABELLED.lock().unwrap_or_else(PoisonError::into_inner), domain)
}

fn labels(labelled: &mut BTreeSet<Domain>, domain: &Domain) -> Option<Vec<Label>> {
    if !labelled.contains(domain) {
        if labelled.len() >= MAX_LABELLED {
            return None;
        }
        labelled.insert(domain.clone());
    }
    Some(["relay", "peer"].map(|name| Label::new(name, domain.to_string())).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_relays_keep_their_series_and_later_ones_get_none() {
        let mut labelled = BTreeSet::new();
        let mut has_series =
            |n: usize| labels(&mut labelled, &format!("r{n}.example").parse().unwrap()).is_some();
        assert_eq!((0..MAX_LABELLED + 10).filter(|n| has_series(*n)).count(), MAX_LABELLED);
        assert!(has_series(0));
    }
}
