//! Reports about the keys for the operator. They contain no secrets.

use posthouse_spec::manifest::Manifest;
use posthouse_spec::{ManifestSeq, Millis, PublicKey};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{KeyRole, Keys, Overlap};

/// A key in the report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct KeySummary {
    /// The role: `root`, `next root`, `ordering`, `node`, or `old node`.
    pub role: String,
    /// The public key, 64 hexadecimal digits.
    pub public: String,
    /// The PeerId of a node key.
    pub peer_id: Option<String>,
    /// Start of the key's use, if known, in milliseconds since 1970.
    pub since: Option<u64>,
    /// End of the key's validity, in milliseconds since 1970. `None` means that it is valid until it is replaced.
    pub until: Option<u64>,
}

/// The report about all keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct KeysReport {
    /// The number of the newest manifest. `None` if the relay has never run.
    pub manifest: Option<u64>,
    /// The keys.
    pub keys: Vec<KeySummary>,
}

/// The result of replacing a key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct KeyReplacement {
    /// The role of the key.
    pub which: KeyRole,
    /// The old public key.
    pub before: String,
    /// The new public key.
    pub after: String,
    /// The PeerId of a new node key.
    pub peer_id: Option<String>,
    /// End of the old key's validity, in milliseconds since 1970.
    pub until: Option<u64>,
    /// The number of the manifest that lists the new key. `None` if the relay has never run.
    pub manifest: Option<u64>,
    /// Whether the relay is running and already uses the new key.
    pub running: bool,
}

fn peer_id(key: &PublicKey) -> Option<String> {
    posthouse_federation::peer_id(key).map(|id| id.to_string())
}

fn hex_of(key: &PublicKey) -> String {
    hex::encode(key.as_bytes())
}

impl KeysReport {
    /// Creates the report at the time `now`. `manifest` is the newest one.
    #[must_use]
    pub fn of(keys: &Keys, manifest: Option<&Manifest>, now: Millis) -> Self {
        let line = |role: &str, key: PublicKey, since: Option<Millis>| KeySummary {
            role: role.to_owned(),
            public: hex_of(&key),
            peer_id: None,
            since: since.map(|since| since.0),
            until: None,
        };
        let listed = |key: &PublicKey| {
            let node = manifest?.nodes.iter().find(|node| node.key == *key)?;
            Some(node.not_after.0)
        };
        let node = keys.node.public();
        let mut lines = vec![
            line("root", keys.root.public(), keys.root.since),
            line("next root", keys.next_root.public(), None),
            line("ordering", keys.ordering.public(), keys.ordering.since),
            KeySummary {
                peer_id: peer_id(&node),
                until: listed(&node),
                ..line("node", node, keys.node.since)
            },
        ];
        for old in keys.retiring.iter().filter(|old| now <= old.not_after) {
            lines.push(KeySummary {
                peer_id: peer_id(&old.key),
                until: Some(old.not_after.0),
                ..line("old node", old.key, old.since())
            });
        }
        Self { manifest: manifest.map(|manifest| manifest.seq.0), keys: lines }
    }
}

impl KeyReplacement {
    /// Creates the result after the key `before` was replaced in a running relay.
    #[must_use]
    pub fn new(
        which: KeyRole,
        overlap: Overlap,
        before: PublicKey,
        keys: &Keys,
        manifest: Option<ManifestSeq>,
    ) -> Self {
        let after = keys.public(which);
        let stays = keys.retiring.iter().find(|old| old.key == before && overlap == Overlap::Week);
        Self {
            which,
            before: hex_of(&before),
            after: hex_of(&after),
            peer_id: if which == KeyRole::Node { peer_id(&after) } else { None },
            until: stays.map(|old| old.not_after.0),
            manifest: manifest.map(|seq| seq.0),
            running: true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replaced_key_keeps_its_date() {
        let made = Millis(1_800_000_000_000);
        let mut keys = Keys::generate(made, &mut rand::rng());
        keys.rotate(KeyRole::Node, Overlap::Week, made.after(5), &mut rand::rng());
        let report = KeysReport::of(&keys, None, made.after(6));
        let old = report.keys.iter().find(|key| key.role == "old node").unwrap();
        assert_eq!(old.since, Some(made.0));
    }
}
