//! The changes of the configuration that a running relay can apply.

use std::collections::BTreeMap;

use super::raw::Config;
use super::sources::Loaded;

/// Keys that need no restart.
const LIVE: [&str; 3] = ["peers.policy", "peers.domains", "log.level"];

/// The keys whose values differ.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Differences {
    /// Keys that are applied at once.
    pub live: Vec<String>,
    /// Keys that need a restart.
    pub at_restart: Vec<String>,
}

/// Returns the keys that differ between two configurations. Values are left out, because they may be secret.
#[must_use]
pub fn differences(old: &Config, new: &Config) -> Differences {
    let (old, new) = (flat(old), flat(new));
    let keys = old.keys().chain(new.keys()).filter(|key| old.get(*key) != new.get(*key));
    let mut keys: Vec<String> = keys.cloned().collect();
    keys.sort();
    keys.dedup();
    let (live, at_restart) = keys.into_iter().partition(|key| LIVE.contains(&key.as_str()));
    Differences { live, at_restart }
}

impl Loaded {
    /// Applies the keys that need no restart from a configuration that was loaded later. Other changes are found again by the
    /// next comparison.
    pub fn take_live(&mut self, new: Self) {
        for key in LIVE {
            match new.origins.get(key) {
                Some(origin) => self.origins.insert(key.to_owned(), *origin),
                None => self.origins.remove(key),
            };
        }
        self.config.peers.policy = new.config.peers.policy;
        self.config.peers.domains = new.config.peers.domains;
        self.config.log.level = new.config.log.level;
    }
}

fn flat(config: &Config) -> BTreeMap<String, toml::Value> {
    let mut all = BTreeMap::new();
    // A configuration that was read as TOML can be written as such.
    for (key, value) in toml::Table::try_from(config).unwrap_or_default() {
        match value {
            toml::Value::Table(section) => {
                all.extend(section.into_iter().map(|(name, value)| (format!("{key}.{name}"), value)));
            }
            value => drop(all.insert(key, value)),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Origin;

    #[test]
    fn keys_that_need_a_restart_are_listed_apart() {
        let old = Config::default();
        let mut new = old.clone();
        assert_eq!(differences(&old, &new), Differences::default());
        new.peers.policy = "allow".into();
        new.log.level = "debug".into();
        new.http.metrics_token = Some("secret".into());
        new.domain = "b.example".into();
        let found = differences(&old, &new);
        assert_eq!(found.live, ["log.level", "peers.policy"]);
        assert_eq!(found.at_restart, ["domain", "http.metrics_token"]);

        let loaded = |config, origins| Loaded { config, origins, notes: Vec::new() };
        let mut in_force = loaded(old, BTreeMap::new());
        in_force.take_live(loaded(new.clone(), LIVE.map(|key| (key.to_owned(), Origin::File)).into()));
        let left = differences(&in_force.config, &new);
        assert_eq!((left.live, left.at_restart), (vec![], found.at_restart));
        assert!(LIVE.iter().all(|key| in_force.origins[*key] == Origin::File));
    }
}
