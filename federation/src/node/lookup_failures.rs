//! Recently failed look-ups. If another relay causes the same look-up again, it gets the same
//! answer without a new fetch.

use std::collections::HashMap;

use parking_lot::Mutex;
use posthouse_spec::{Domain, ManifestHash, Millis};

/// Time for which a failure is remembered, milliseconds.
const MEMORY_MS: u64 = 5_000;
/// Maximum number of remembered failures.
const MAX_FAILURES: usize = 1024;

struct Failure {
    at: Millis,
    why: String,
}

/// Key of a look-up: the domain, and for missing links the hash of the presented manifest. The hash
/// ensures that a forged manifest does not block the relay's own one.
pub(super) type LookupKey = (Domain, Option<ManifestHash>);

/// Failures by key.
#[derive(Default)]
pub(super) struct LookupFailures(Mutex<HashMap<LookupKey, Failure>>);

impl LookupFailures {
    /// Records a failure.
    pub(super) fn record(&self, what: &LookupKey, now: Millis, why: &dyn std::fmt::Display) {
        let mut all = self.0.lock();
        if all.len() >= MAX_FAILURES {
            all.retain(|_, failure| is_recent(failure, now));
        }
        if all.len() >= MAX_FAILURES {
            // The oldest failure ends soonest. Without room for the newest, its look-up would be
            // repeated.
            let oldest = all.iter().min_by_key(|(_, failure)| failure.at).map(|(what, _)| what.clone());
            oldest.map(|what| all.remove(&what));
        }
        all.insert(what.clone(), Failure { at: now, why: why.to_string() });
    }

    /// Returns the reason if the look-up failed recently.
    pub(super) fn recent(&self, what: &LookupKey, now: Millis) -> Option<String> {
        let all = self.0.lock();
        all.get(what).filter(|failure| is_recent(failure, now)).map(|failure| failure.why.clone())
    }
}

fn is_recent(failure: &Failure, now: Millis) -> bool {
    // If the clock was set back, the failure is ignored.
    failure.at <= now && now.0 - failure.at.0 < MEMORY_MS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_is_remembered_for_a_moment_and_never_more_than_so_many() {
        let failures = LookupFailures::default();
        let name = |n: usize| -> LookupKey { (format!("d{n}.example").parse().expect("a domain"), None) };
        for n in 0..=MAX_FAILURES {
            failures.record(&name(n), Millis(10 + n as u64), &"no answer");
        }
        let end = Millis(10 + MAX_FAILURES as u64);
        assert_eq!(failures.0.lock().len(), MAX_FAILURES);
        assert_eq!(failures.recent(&name(0), end), None, "the oldest one made room");
        assert_eq!(failures.recent(&name(1), end).as_deref(), Some("no answer"));
        assert_eq!(failures.recent(&name(MAX_FAILURES), end).as_deref(), Some("no answer"));
        assert_eq!(failures.recent(&name(1), Millis(11 + MEMORY_MS)), None);
        failures.record(&name(7_000), Millis(10 + MEMORY_MS), &"gone");
        assert!(failures.recent(&name(7_000), Millis(10 + MEMORY_MS)).is_some(), "old ones made room");
        assert_eq!(failures.recent(&name(7_000), Millis(9)), None);
    }

    #[test]
    fn a_forgery_does_not_stand_for_what_the_relay_itself_shows() {
        let failures = LookupFailures::default();
        let shown = |n: u8| -> LookupKey {
            ("a.example".parse().expect("a domain"), Some(ManifestHash::new([n; 32])))
        };
        failures.record(&shown(1), Millis(10), &"no such link");
        assert!(failures.recent(&shown(1), Millis(11)).is_some());
        assert_eq!(failures.recent(&shown(2), Millis(11)), None);
    }
}
