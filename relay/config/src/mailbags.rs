//! `[mailbags]`: the relays that store envelopes for this one while it is down, and those for which it stores them.

use std::collections::BTreeSet;

use posthouse_spec::Domain;
use posthouse_spec::limits::MAX_HOLDERS;
use serde::{Deserialize, Serialize};

use super::form::relays;
use super::problem::Problem;

/// A mebibyte, bytes.
const MIB: u64 = 1024 * 1024;
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// Mailbags, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MailbagsConfig {
    /// Holders of this relay's mailbags, in the order in which others try them.
    pub holders: Vec<String>,
    /// Relays whose mailbags this one holds.
    pub hold_for: Vec<String>,
    /// MiB held for one destination.
    pub quota_mb: u64,
    /// MiB held for one destination from one origin.
    pub quota_mb_per_origin: u64,
    /// MiB held in all.
    pub total_mb: u64,
    /// Days that a bag is held, and never longer than messages are kept.
    pub days: u64,
    /// Seconds that a relay must have been out of reach before bags are left for it.
    pub leave_after_seconds: u64,
}

impl Default for MailbagsConfig {
    fn default() -> Self {
        Self {
            holders: Vec::new(),
            hold_for: Vec::new(),
            quota_mb: 64,
            quota_mb_per_origin: 16,
            total_mb: 1024,
            days: 30,
            leave_after_seconds: 300,
        }
    }
}

/// The validated section `[mailbags]`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailbagSettings {
    /// Holders of this relay's mailbags.
    pub holders: Vec<Domain>,
    /// Relays whose mailbags this one holds.
    pub hold_for: BTreeSet<Domain>,
    /// Bytes held for one destination.
    pub quota: u64,
    /// Bytes held for one destination from one origin.
    pub quota_per_origin: u64,
    /// Bytes held in all.
    pub total: u64,
    /// How long a bag is held, milliseconds.
    pub held_ms: u64,
    /// How long a relay must have been out of reach before bags are left for it, milliseconds.
    pub leave_after_ms: u64,
}

impl MailbagsConfig {
    /// Validates all values, for a relay of the domain `own` that keeps messages for `retention_days`.
    pub(super) fn settings(
        &self,
        own: &str,
        retention_days: u64,
        problems: &mut Vec<Problem>,
    ) -> MailbagSettings {
        let holders = relays("mailbags.holders", &self.holders, own, problems);
        let hold_for = relays("mailbags.hold_for", &self.hold_for, own, problems);
        let mut wrong = |key: &str, what: String, fix: &str| problems.push(Problem::new(key, what, fix));
        if holders.len() > MAX_HOLDERS {
            let what = format!(
                "{} holders are listed, but a manifest can hold at most {MAX_HOLDERS}",
                holders.len()
            );
            wrong("mailbags.holders", what, "shorten the list");
        }
        if self.days == 0 {
            wrong("mailbags.days", "with 0 days, no messages would be held".into(), "set it to 1 or more");
        }
        let sizes = [
            ("mailbags.quota_mb_per_origin", self.quota_mb_per_origin, self.quota_mb, "mailbags.quota_mb"),
            ("mailbags.quota_mb", self.quota_mb, self.total_mb, "mailbags.total_mb"),
        ];
        for (key, part, whole, of) in sizes {
            if part == 0 {
                wrong(
                    key,
                    "with 0 MiB, no messages would be held".into(),
                    "set it to 1 or more, or empty mailbags.hold_for",
                );
            } else if part > whole {
                wrong(
                    key,
                    format!("{part} is more than {of} ({whole})"),
                    "lower this value, or raise the other one",
                );
            }
        }
        MailbagSettings {
            holders,
            hold_for: hold_for.into_iter().collect(),
            quota: self.quota_mb.saturating_mul(MIB),
            quota_per_origin: self.quota_mb_per_origin.saturating_mul(MIB),
            total: self.total_mb.saturating_mul(MIB),
            held_ms: self.days.min(retention_days).saturating_mul(DAY_MS),
            leave_after_ms: self.leave_after_seconds.saturating_mul(1000),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(change: impl FnOnce(&mut MailbagsConfig)) -> Vec<String> {
        let mut config = MailbagsConfig::default();
        change(&mut config);
        let mut problems = Vec::new();
        config.settings("a.example", 30, &mut problems);
        problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn the_defaults_hold_for_nobody_and_are_fine() {
        assert_eq!(problems(|_| ()), Vec::<String>::new());
        let settings = MailbagsConfig::default().settings("a.example", 30, &mut Vec::new());
        assert!(settings.hold_for.is_empty() && settings.holders.is_empty());
        assert_eq!(settings.leave_after_ms, 5 * 60 * 1000);
    }

    #[test]
    fn a_relay_is_not_its_own_holder() {
        let own = problems(|config| config.holders = vec!["a.example".into()]);
        assert!(own[0].contains("`a.example` is this relay itself"), "{own:?}");
        let five = (1..=5).map(|n| format!("h{n}.example")).collect();
        assert!(problems(|config| config.holders = five)[0].contains("5 holders"));
    }

    #[test]
    fn bags_are_held_no_longer_than_messages_are_kept_and_parts_are_no_larger_than_the_whole() {
        assert!(problems(|config| config.days = 0)[0].contains("mailbags.days"));
        let week = MailbagsConfig::default().settings("a.example", 7, &mut Vec::new());
        assert_eq!(week.held_ms, 7 * DAY_MS);
        assert!(problems(|config| config.quota_mb = 2000)[0].contains("mailbags.total_mb (1024)"));
        assert!(problems(|config| config.quota_mb_per_origin = 0)[0].contains("no messages would be held"));
    }
}
