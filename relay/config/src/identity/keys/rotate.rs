//! Replacement of keys, in memory only.

use std::fmt;

use posthouse_crypto::SigningKey;
use posthouse_spec::limits::MAX_NODES;
use posthouse_spec::{Millis, PublicKey};
use rand::CryptoRng;
use serde::{Deserialize, Serialize};

use super::{DatedKey, Keys, RetiringNode};

/// Time for which a replaced node key stays listed, milliseconds: one week. Holders may keep
/// envelopes that it signed for days.
pub const OVERLAP_MS: u64 = 7 * 24 * 60 * 60 * 1000;
/// Maximum number of replaced node keys that are listed.
const MAX_RETIRING: usize = MAX_NODES - 1;
/// A node key is valid from this time before its creation, milliseconds: one day, for clocks that
/// are behind.
pub(crate) const NODE_BACKDATE_MS: u64 = 24 * 60 * 60 * 1000;

/// The role of a key that can be replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum KeyRole {
    /// The node key.
    Node,
    /// The ordering key.
    Ordering,
    /// The root key.
    Root,
}

impl fmt::Display for KeyRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Node => "node",
            Self::Ordering => "ordering",
            Self::Root => "root",
        })
    }
}

/// The remaining validity of a replaced key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Overlap {
    /// [`OVERLAP_MS`].
    Week,
    /// None, because the key may have been stolen.
    None,
}

impl Keys {
    /// Replaces a key. Only node keys can have an overlap.
    pub fn rotate(&mut self, which: KeyRole, overlap: Overlap, now: Millis, rng: &mut impl CryptoRng) {
        match which {
            KeyRole::Node => self.rotate_node(now, overlap, rng),
            KeyRole::Ordering => self.rotate_ordering(now, rng),
            KeyRole::Root => self.rotate_root(now, rng),
        }
    }

    /// Returns the public key of a role.
    #[must_use]
    pub fn public(&self, which: KeyRole) -> PublicKey {
        match which {
            KeyRole::Node => self.node.public(),
            KeyRole::Ordering => self.ordering.public(),
            KeyRole::Root => self.root.public(),
        }
    }

    /// Replaces the node key. Without an overlap, all earlier node keys are removed too.
    pub fn rotate_node(&mut self, now: Millis, overlap: Overlap, rng: &mut impl CryptoRng) {
        let old = std::mem::replace(&mut self.node, DatedKey::generate(now, rng));
        match overlap {
            Overlap::None => self.retiring.clear(),
            Overlap::Week => {
                let since = old.since.unwrap_or_default();
                let retiring = RetiringNode {
                    key: old.public(),
                    not_before: Millis(since.0.saturating_sub(NODE_BACKDATE_MS)),
                    not_after: now.after(OVERLAP_MS),
                };
                self.retiring.insert(0, retiring);
                self.expire(now);
                self.retiring.truncate(MAX_RETIRING);
            }
        }
    }

    /// Replaces the ordering key.
    pub fn rotate_ordering(&mut self, now: Millis, rng: &mut impl CryptoRng) {
        self.ordering = DatedKey::generate(now, rng);
    }

    /// Replaces the root key by the next root key, and creates a new next one. So the next manifest
    /// is signed by the key that all earlier manifests have announced.
    pub fn rotate_root(&mut self, now: Millis, rng: &mut impl CryptoRng) {
        let next = std::mem::replace(&mut self.next_root, SigningKey::generate(rng));
        self.root = DatedKey { key: next, since: Some(now) };
    }

    /// Removes expired node keys.
    pub fn expire(&mut self, now: Millis) {
        self.retiring.retain(|node| now <= node.not_after);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Millis = Millis(1_800_000_000_000);

    #[test]
    fn an_old_node_key_is_listed_for_a_week_and_no_longer() {
        let rng = &mut rand::rng();
        let mut keys = Keys::generate(NOW, rng);
        let (first, later) = (keys.node.public(), NOW.after(1000));
        keys.rotate_node(later, Overlap::Week, rng);
        assert_ne!(keys.node.public(), first);
        assert_eq!((keys.retiring[0].key, keys.retiring[0].not_after), (first, later.after(OVERLAP_MS)));
        keys.expire(later.after(OVERLAP_MS));
        assert_eq!(keys.retiring.len(), 1);
        keys.expire(later.after(OVERLAP_MS + 1));
        assert!(keys.retiring.is_empty());
    }

    #[test]
    fn a_stolen_node_key_takes_all_older_ones_with_it() {
        let rng = &mut rand::rng();
        let mut keys = Keys::generate(NOW, rng);
        keys.rotate_node(NOW, Overlap::Week, rng);
        keys.rotate_node(NOW, Overlap::None, rng);
        assert!(keys.retiring.is_empty());
    }

    #[test]
    fn keys_that_are_replaced_again_and_again_fit_a_manifest() {
        let rng = &mut rand::rng();
        let mut keys = Keys::generate(NOW, rng);
        for _ in 0..2 * MAX_NODES {
            keys.rotate_node(NOW, Overlap::Week, rng);
        }
        assert_eq!(keys.retiring.len() + 1, MAX_NODES);
    }

    #[test]
    fn the_root_is_followed_by_the_key_that_was_announced() {
        let rng = &mut rand::rng();
        let mut keys = Keys::generate(NOW, rng);
        let announced = keys.next_root.public();
        keys.rotate_root(NOW, rng);
        assert_eq!(keys.root.public(), announced);
        assert_ne!(keys.next_root.public(), announced);
    }
}
