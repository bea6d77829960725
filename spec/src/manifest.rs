//! A relay's manifest: its keys, nodes and addresses, signed by its root key and chained to the
//! previous manifest.

use crate::cbor::{List, Text};
use crate::ids::{KeyHash, Lineage, ManifestHash, ManifestSeq, Millis, PublicKey, SealKey};
use crate::limits::{
    MAX_ADDRESSES, MAX_CIRCUITS, MAX_HOLDERS, MAX_MANIFEST, MAX_NODES, MAX_TURN_URLS, MAX_URL,
};
use crate::name::Domain;
use crate::record;
use crate::sign1::Payload;

/// Path of the current manifest, below the client URL or `https://DOMAIN`.
pub const WELL_KNOWN_PATH: &str = "/.well-known/posthouse/manifest";
/// Path of the earlier manifests of the chain; a slash and the position in decimal follow.
pub const CHAIN_PATH: &str = "/.well-known/posthouse/manifests";
/// Media type of a signed manifest.
pub const MEDIA_TYPE: &str = "application/cose; cose-type=\"cose-sign1\"";

record! {
    /// A node of a relay: the key of its libp2p PeerId, which also signs envelopes.
    pub struct Node {
        /// The Ed25519 key.
        1 => key: PublicKey,
        /// Start of the key's validity.
        2 => not_before: Millis,
        /// End of the key's validity.
        3 => not_after: Millis,
    }
}

record! {
    /// Relays that hold mailbags for this relay while it is down, and the key to which they are
    /// encrypted.
    pub struct MailbagOffer {
        /// The X25519 key.
        1 => key: SealKey,
        /// The holders, in the order in which an origin tries them.
        2 => holders: List<Domain, MAX_HOLDERS>,
    }
}

record! {
    /// Public description of a relay.
    pub struct Manifest {
        /// The relay's domain.
        1 => domain: Domain,
        /// Position in the relay's chain of manifests.
        2 => seq: ManifestSeq,
        /// Hash of the previous manifest; absent in the first.
        3 => previous: Option<ManifestHash>,
        /// The key that signs this manifest.
        4 => root: PublicKey,
        /// SHA-256 of the next root key.
        5 => next_root: KeyHash,
        /// The key that signs decisions and alias bindings.
        6 => ordering: PublicKey,
        /// The relay's nodes.
        7 => nodes: List<Node, MAX_NODES>,
        /// Addresses of the nodes: libp2p multiaddresses in text form.
        8 => addresses: List<Text<MAX_URL>, MAX_ADDRESSES>,
        /// The base URL for clients, such as `https://a.example`.
        9 => client_url: Text<MAX_URL>,
        /// Time of creation.
        10 => created: Millis,
        /// Hash of the first manifest; absent in the first itself.
        11 => lineage: Option<Lineage>,
        /// The relay's holders of mailbags, if it has any.
        -1 => mailbags: Option<MailbagOffer>,
        /// Relays through which this one is reachable by circuit (libp2p circuit relay v2), if it
        /// has no public address.
        -2 => circuits: Option<List<Domain, MAX_CIRCUITS>>,
        /// Position of the previous manifest, if positions were skipped after a restore.
        -3 => after: Option<ManifestSeq>,
        /// URLs of the relay's TURN server (RFC 7065), if it relays calls.
        -4 => turn: Option<List<Text<MAX_URL>, MAX_TURN_URLS>>,
    }
}

impl Payload for Manifest {
    const LABEL: &'static str = crate::labels::MANIFEST;
    const LIMIT: usize = MAX_MANIFEST;
}

impl Manifest {
    /// Returns the position of the manifest whose hash is `previous`; 0 for the first manifest.
    #[must_use]
    pub fn previous_seq(&self) -> ManifestSeq {
        self.after.filter(|after| *after < self.seq).unwrap_or(ManifestSeq(self.seq.0.saturating_sub(1)))
    }

    /// Checks whether the manifest has this position, or skips it.
    #[must_use]
    pub fn stands_for(&self, seq: ManifestSeq) -> bool {
        self.previous_seq() < seq && seq <= self.seq
    }

    /// Checks whether `key` belongs to a node of this relay at `now`.
    #[must_use]
    pub fn lists_node(&self, key: &PublicKey, now: Millis) -> bool {
        self.nodes.iter().any(|node| node.key == *key && node.not_before <= now && now <= node.not_after)
    }
}
