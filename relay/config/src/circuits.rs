//! `[circuits]`: the relays that forward connections to this one if it has no public address, and those for which it does so.

use std::collections::BTreeSet;

use posthouse_federation::Circuits;
use posthouse_spec::Domain;
use posthouse_spec::limits::MAX_CIRCUITS;
use serde::{Deserialize, Serialize};

use super::form::relays;
use super::problem::Problem;

/// Circuits, before validation.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CircuitsConfig {
    /// Relays through which this one is reached.
    pub through: Vec<String>,
    /// Whether other relays may be reached through this one.
    pub offer: bool,
    /// The relays that may use this one; all permitted ones if the list is empty.
    pub offer_to: Vec<String>,
}

impl CircuitsConfig {
    /// Validates all values, for a relay of the domain `own`.
    pub(super) fn settings(&self, own: &str, problems: &mut Vec<Problem>) -> Circuits {
        let through = relays("circuits.through", &self.through, own, problems);
        if through.len() > MAX_CIRCUITS {
            let what = format!(
                "{} relays are listed, but a manifest can hold at most {MAX_CIRCUITS}",
                through.len()
            );
            problems.push(Problem::new("circuits.through", what, "shorten the list"));
        }
        let offer_to: BTreeSet<Domain> =
            relays("circuits.offer_to", &self.offer_to, own, problems).into_iter().collect();
        if !self.offer && !self.offer_to.is_empty() {
            problems.push(Problem::new(
                "circuits.offer_to",
                "it lists relays, but circuits.offer is false",
                "set circuits.offer = true, or empty the list",
            ));
        }
        Circuits { through, offer_to: self.offer.then_some(offer_to) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(change: impl FnOnce(&mut CircuitsConfig)) -> Vec<String> {
        let mut config = CircuitsConfig::default();
        change(&mut config);
        let mut problems = Vec::new();
        config.settings("a.example", &mut problems);
        problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn nothing_is_offered_unless_said() {
        let mut problems = Vec::new();
        assert_eq!(CircuitsConfig::default().settings("a.example", &mut problems), Circuits::default());
        let all = CircuitsConfig { offer: true, ..CircuitsConfig::default() };
        assert_eq!(all.settings("a.example", &mut problems).offer_to, Some(BTreeSet::new()));
        assert!(problems.is_empty());
    }

    #[test]
    fn invalid_circuits_are_named() {
        assert!(problems(|c| c.through = vec!["a.example".into()])[0].contains("this relay itself"));
        assert!(problems(|c| c.offer_to = vec!["b.example".into()])[0].contains("circuits.offer is false"));
        let many = (0..=MAX_CIRCUITS).map(|n| format!("p{n}.example")).collect();
        assert!(problems(|c| c.through = many)[0].contains("can hold at most"));
    }
}
