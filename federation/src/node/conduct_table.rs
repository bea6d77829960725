//! Conduct of all relays, over all their connections.

use std::collections::HashMap;

use parking_lot::Mutex;
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::{Domain, Millis};

use super::peer_labels::peer_labels;
use crate::conduct::{Conduct, Treatment};
use crate::link::Violation;

/// Maximum number of relays whose conduct is remembered. Beyond that, the one with the least severe
/// record is removed first.
const MAX_ENTRIES: usize = 4096;
/// Time for which the numbers of violations are kept after nothing else is held against a relay,
/// milliseconds: one day.
const RETENTION_MS: u64 = 24 * 60 * 60 * 1_000;

/// Conduct of a relay, for the operator.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConductStatus {
    /// Current treatment.
    pub treatment: Treatment,
    /// Current penalty points. They decay.
    pub points: u32,
    /// Number of violations of each rule, as long as they are remembered.
    pub broken: Vec<(PeerRule, u64)>,
}

#[derive(Default)]
struct Entry {
    conduct: Conduct,
    /// Treatment that was last logged.
    logged: Option<Treatment>,
    /// Time of the last violation.
    at: Millis,
}

/// Conduct of all relays.
#[derive(Default)]
pub(crate) struct ConductTable(Mutex<HashMap<Domain, Entry>>);

impl ConductTable {
    /// Records `times` violations of a rule. Returns the resulting treatment.
    pub(crate) fn record_violation(
        &self,
        domain: &Domain,
        rule: PeerRule,
        times: u32,
        now: Millis,
    ) -> Treatment {
        let mut entries = self.0.lock();
        if entries.len() >= MAX_ENTRIES && !entries.contains_key(domain) {
            evict_one(&mut entries, now);
        }
        let entry = entries.entry(domain.clone()).or_default();
        entry.at = now;
        for _ in 0..times {
            entry.conduct.handle_violation(rule, now);
        }
        entry.log_change(domain, now);
        entry.conduct.treatment(now)
    }

    /// Returns the current treatment of a relay.
    pub(crate) fn treatment(&self, domain: &Domain, now: Millis) -> Treatment {
        self.0.lock().get(domain).map_or(Treatment::Normal, |entry| entry.conduct.treatment(now))
    }

    /// Returns the refusal for a relay that is cut off, or `None` if it is not.
    pub(crate) fn cut_off(&self, domain: &Domain, now: Millis) -> Option<Violation> {
        let Treatment::CutOff(until) = self.treatment(domain, now) else { return None };
        let seconds = (until.0 - now.0).div_ceil(1_000);
        let detail =
            format!("{domain} is cut off because it broke too many protocol rules: try again in {seconds} s");
        Some(Violation::new(PeerRule::CutOff, detail))
    }

    /// Returns the remaining duration of a cut-off, milliseconds; 0 if the relay is not cut off.
    pub(crate) fn cut_off_ms(&self, domain: &Domain, now: Millis) -> u64 {
        match self.treatment(domain, now) {
            Treatment::CutOff(until) => until.0 - now.0,
            Treatment::Normal | Treatment::Slowed(_) => 0,
        }
    }

    /// Returns the recorded conduct of a relay, if there is any.
    pub(crate) fn status(&self, domain: &Domain, now: Millis) -> Option<ConductStatus> {
        self.0.lock().get(domain).map(|entry| ConductStatus {
            treatment: entry.conduct.treatment(now),
            points: entry.conduct.points_at(now),
            broken: entry.conduct.violations().collect(),
        })
    }

    /// Clears the record of a relay at the operator's request. Returns `false` if there was none.
    pub(crate) fn pardon(&self, domain: &Domain, now: Millis) -> bool {
        let mut entries = self.0.lock();
        let Some(entry) = entries.get_mut(domain) else { return false };
        entry.conduct.handle_pardon();
        entry.log_change(domain, now);
        true
    }

    /// Logs treatments that have improved, removes expired entries, and returns the relays whose
    /// cut-off has ended.
    pub(crate) fn refresh(&self, now: Millis) -> Vec<Domain> {
        let mut back = Vec::new();
        self.0.lock().retain(|domain, entry| {
            if entry.log_change(domain, now) {
                back.push(domain.clone());
            }
            !entry.conduct.is_clean(now) || entry.at > now || now.0 - entry.at.0 < RETENTION_MS
        });
        back
    }
}

impl Entry {
    /// Logs the treatment if it has changed. Returns `true` if a cut-off has ended.
    fn log_change(&mut self, domain: &Domain, now: Millis) -> bool {
        let treatment = self.conduct.treatment(now);
        let before = self.logged.replace(treatment).unwrap_or(Treatment::Normal);
        if before == treatment {
            return false;
        }
        let points = self.conduct.points_at(now);
        let level = match treatment {
            Treatment::Normal => 0.0,
            Treatment::Slowed(_) => 1.0,
            Treatment::CutOff(_) => 2.0,
        };
        if let Some(labels) = peer_labels(domain) {
            metrics::gauge!("posthouse_peer_treatment", labels).set(level);
        }
        let was_cut_off = matches!(before, Treatment::CutOff(_));
        match treatment {
            Treatment::Normal if was_cut_off => {
                tracing::info!(peer = %domain, "the relay is no longer cut off")
            }
            Treatment::Normal => tracing::info!(peer = %domain, "the relay is no longer slowed"),
            Treatment::Slowed(ms) => {
                tracing::warn!(
                    peer = %domain, points, ms,
                    "the relay breaks rules and is slowed: its streams are delayed"
                );
            }
            Treatment::CutOff(until) => {
                let seconds = (until.0 - now.0).div_ceil(1_000);
                tracing::warn!(peer = %domain, seconds, "the relay broke too many rules and is cut off");
            }
        }
        was_cut_off && !matches!(treatment, Treatment::CutOff(_))
    }
}

/// Removes at least one entry.
fn evict_one(entries: &mut HashMap<Domain, Entry>, now: Millis) {
    entries.retain(|_, entry| !entry.conduct.is_clean(now));
    if entries.len() < MAX_ENTRIES {
        return;
    }
    let severity = |entry: &Entry| match entry.conduct.treatment(now) {
        Treatment::CutOff(until) => (until, 0),
        Treatment::Normal | Treatment::Slowed(_) => (Millis(0), entry.conduct.points_at(now)),
    };
    let best = entries.iter().min_by_key(|(_, entry)| severity(entry)).map(|(domain, _)| domain.clone());
    if let Some(best) = best {
        entries.remove(&best);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::conduct::{FIRST_CUT_MS, SLOW_MS};

    const NOW: Millis = Millis(1_000_000);

    fn domain(text: &str) -> Domain {
        text.parse().expect("a domain of the test")
    }

    #[test]
    fn a_relay_is_told_when_it_may_come_back_and_let_back_once() {
        let (table, a) = (ConductTable::default(), domain("a.example"));
        assert_eq!(table.record_violation(&a, PeerRule::ForgedOrigin, 1, NOW), Treatment::Slowed(SLOW_MS));
        assert!(table.cut_off(&a, NOW).is_none());
        let until = NOW.after(FIRST_CUT_MS);
        assert_eq!(table.record_violation(&a, PeerRule::ForgedOrigin, 3, NOW), Treatment::CutOff(until));
        assert!(table.cut_off(&a, NOW).is_some_and(|words| words.detail.contains("in 60 s")));
        assert_eq!(table.refresh(Millis(until.0 - 1)), []);
        assert_eq!(table.refresh(until), std::slice::from_ref(&a));
        assert_eq!(table.refresh(until), []);
        assert!(table.status(&a, until).is_some(), "the operator may still ask");
        table.refresh(until.after(RETENTION_MS));
        assert!(table.status(&a, until).is_none());
    }

    #[test]
    fn thousands_of_names_do_not_make_it_forget_the_worst() {
        let (table, worst) = (ConductTable::default(), domain("worst.example"));
        table.record_violation(&worst, PeerRule::ForgedOrigin, 4, NOW);
        for n in 0..2 * MAX_ENTRIES {
            table.record_violation(&domain(&format!("n{n}.example")), PeerRule::Malformed, 1, NOW);
        }
        assert!(table.0.lock().len() <= MAX_ENTRIES);
        assert!(matches!(table.treatment(&worst, NOW), Treatment::CutOff(_)));
    }
}
