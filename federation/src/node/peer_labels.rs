//! Labels of metrics about other relays.
//!
//! A series is never removed, and anybody can run relays under any number of domains. So only a limited number of them get series.

use std::collections::BTreeSet;

use metrics::Label;
use parking_lot::Mutex;
use posthouse_spec::Domain;

/// Maximum number of relays that have series of their own.
const MAX_LABELLED: usize = 4096;

/// Number of relays with series from which a domain that may not exist gets none.
const MAX_WITH_UNKNOWN: usize = MAX_LABELLED / 2;

/// The relays that have series. Like the recorder of metrics, it belongs to the process.
static LABELLED: Mutex<BTreeSet<Domain>> = Mutex::new(BTreeSet::new());

/// Returns the labels for metrics about a relay; `None` if too many others have series.
///
/// Both labels have the same value: dashboards may use either of them, and sums are correct because there is only one series.
#[must_use]
pub(super) fn peer_labels(domain: &Domain) -> Option<Vec<Label>> {
    labels(&mut LABELLED.lock(), domain, MAX_LABELLED)
}

/// Returns the labels for metrics about a lane. Any account can make items wait for a domain that does not exist, so such domains
/// leave series for real relays.
#[must_use]
pub fn lane_labels(domain: &Domain) -> Option<Vec<Label>> {
    labels(&mut LABELLED.lock(), domain, MAX_WITH_UNKNOWN)
}

fn labels(labelled: &mut BTreeSet<Domain>, domain: &Domain, max: usize) -> Option<Vec<Label>> {
    if !labelled.contains(domain) {
        if labelled.len() >= max {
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
            |n: usize, max| labels(&mut labelled, &format!("r{n}.example").parse().unwrap(), max).is_some();
        assert_eq!((0..MAX_LABELLED).filter(|n| has_series(*n, MAX_WITH_UNKNOWN)).count(), MAX_WITH_UNKNOWN);
        assert_eq!((0..MAX_LABELLED + 10).filter(|n| has_series(*n, MAX_LABELLED)).count(), MAX_LABELLED);
        assert!(has_series(0, MAX_LABELLED));
        assert!(has_series(MAX_LABELLED - 1, MAX_WITH_UNKNOWN), "the lane to a real relay has series");
    }
}
