//! The report of the doctor: all checks, and the first cause.

use std::fmt;

use posthouse_relay_services::printable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// No problem was found.
    Ok,
    /// A problem was found.
    Wrong,
    /// The check was not possible.
    Skipped,
}

/// A single check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Check {
    /// The subject: `relay`, `policy`, `conduct`, `dns`, `manifest`, `trust`, `clock`, `addresses`,
    /// `quic`, `tcp`, `circuit`, `hello`, `canary` or `backlog`.
    pub name: String,
    /// The result.
    pub verdict: Verdict,
    /// The finding.
    pub found: String,
    /// What to do about a problem.
    pub remedy: Option<String>,
}

impl Check {
    /// Sanitises the texts, because they may quote the other relay.
    fn new(name: &str, verdict: Verdict, found: String, remedy: Option<String>) -> Self {
        let remedy = remedy.as_deref().map(printable::line);
        Self { name: name.into(), verdict, found: printable::line(&found), remedy }
    }

    pub(super) fn ok(name: &str, found: impl Into<String>) -> Self {
        Self::new(name, Verdict::Ok, found.into(), None)
    }

    pub(super) fn wrong(name: &str, found: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::new(name, Verdict::Wrong, found.into(), Some(remedy.into()))
    }

    pub(super) fn skipped(name: &str, why: impl Into<String>) -> Self {
        Self::new(name, Verdict::Skipped, why.into(), None)
    }
}

/// The report about one relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// The relay.
    pub domain: String,
    /// Whether there are no problems.
    pub healthy: bool,
    /// The checks. A cause comes before its consequences.
    pub checks: Vec<Check>,
    /// The first problem and how to fix it. Later problems may be consequences of the first.
    pub first: Option<Check>,
}

impl Report {
    /// Creates a report from the checks.
    #[must_use]
    pub fn new(domain: String, checks: Vec<Check>) -> Self {
        let first = checks.iter().find(|check| check.verdict == Verdict::Wrong).cloned();
        Self { domain, healthy: first.is_none(), checks, first }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for check in &self.checks {
            let verdict = match check.verdict {
                Verdict::Ok => "ok",
                Verdict::Wrong => "WRONG",
                Verdict::Skipped => "-",
            };
            writeln!(f, "{verdict:5}  {:9}  {}", check.name, check.found)?;
            if let Some(remedy) = &check.remedy {
                writeln!(f, "                  → {remedy}")?;
            }
        }
        match &self.first {
            None => write!(f, "\nnothing is wrong between this relay and {}", self.domain),
            Some(Check { name, found, remedy, .. }) => {
                let remedy = remedy.as_deref().unwrap_or_default();
                write!(f, "\nfirst cause: {name}: {found}\nwhat to do:  {remedy}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_of_the_other_relay_stay_words() {
        let check = Check::wrong("hello", "it says: \x1b[2J\nok     canary", "ask");
        assert_eq!(check.found, "it says: \u{fffd}[2J\u{fffd}ok     canary");
    }

    #[test]
    fn the_first_cause_comes_before_its_consequences() {
        let checks = vec![
            Check::ok("relay", "it runs"),
            Check::skipped("dns", "no name"),
            Check::wrong("clock", "an hour off", "set it"),
            Check::wrong("hello", "refused", "see above"),
        ];
        let report = Report::new("b.example".into(), checks);
        assert!(!report.healthy);
        let text = report.to_string();
        assert!(text.ends_with("first cause: clock: an hour off\nwhat to do:  set it"), "{text}");
        assert!(Report::new("b.example".into(), vec![Check::ok("relay", "it runs")]).healthy);
    }
}
