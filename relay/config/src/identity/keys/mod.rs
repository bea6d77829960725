//! The relay's own keys, in a file that only its user can read.
//!
//! - The root key signs manifests.
//! - The next root key will replace the root key. Until then only its hash is published.
//! - The ordering key signs decisions and alias bindings.
//! - The node key is the libp2p identity and signs envelopes.
//!
//! Only the public half of a replaced node key is kept, while the manifest lists it. It no
//! longer signs anything, and a deleted key cannot be stolen.

mod file;
mod ordering;
mod report;
mod rotate;

use std::io;
use std::path::PathBuf;

use posthouse_crypto::SigningKey;
use posthouse_spec::{Millis, PublicKey};
use rand::CryptoRng;

pub use self::ordering::OrderingKey;
pub use self::report::{KeyReplacement, KeySummary, KeysReport};
pub(crate) use self::rotate::NODE_BACKDATE_MS;
pub use self::rotate::{KeyRole, OVERLAP_MS, Overlap};

/// Name of the key file in the data folder.
pub const KEYS_FILE: &str = "keys.toml";
/// Name of the folder for the relay's manifests in the data folder.
pub const MANIFESTS: &str = "manifests";
/// The current format of the key file.
const FORMAT: u32 = 2;

/// A key with the time of its creation. The time is unknown for keys of early versions.
#[derive(Debug)]
pub struct DatedKey {
    /// The key.
    pub key: SigningKey,
    /// Time since which it has been in use.
    pub since: Option<Millis>,
}

/// A replaced node key that the manifest still lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetiringNode {
    /// The public half. The private half was deleted.
    pub key: PublicKey,
    /// Start of its validity.
    pub not_before: Millis,
    /// End of its validity. Until then envelopes that it signed are accepted.
    pub not_after: Millis,
}

impl RetiringNode {
    /// Returns the time since which the key was in use, if known. The validity starts one day
    /// earlier.
    #[must_use]
    pub fn since(&self) -> Option<Millis> {
        (self.not_before > Millis(0)).then(|| self.not_before.after(NODE_BACKDATE_MS))
    }
}

/// The relay's own keys.
#[derive(Debug)]
pub struct Keys {
    /// The root key, which signs manifests.
    pub root: DatedKey,
    /// The next root key. Only its hash is published until it replaces the root key.
    pub next_root: SigningKey,
    /// The ordering key, which signs decisions and alias bindings.
    pub ordering: DatedKey,
    /// The node key: the libp2p identity, which signs envelopes.
    pub node: DatedKey,
    /// Replaced node keys that are still valid, newest first.
    pub retiring: Vec<RetiringNode>,
}

/// Why the keys cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum KeysError {
    /// The folder or the file cannot be created or read.
    #[error("{doing} {path}: {error}; check that the data folder exists, belongs to you and has free space")]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The error of the system.
        error: io::Error,
    },
    /// Other users can read the file.
    #[error(
        "{0} can be read by other users; run `chmod 600 {0}`, and if another user may have read it, replace \
         the keys"
    )]
    Open(PathBuf),
    /// The file was written by a newer version.
    #[error(
        "{path} has format {found}, and this version supports {FORMAT}: it was written by a newer \
         posthouse-relay; use that version"
    )]
    Newer {
        /// The file.
        path: PathBuf,
        /// The format of the file.
        found: u32,
    },
    /// The file is missing, although the data folder has been used by a relay.
    #[error(
        "{0} is missing, although a relay has used the data folder; restore it from a backup: without it \
         the relay cannot prove its identity"
    )]
    Missing(PathBuf),
    /// The file is damaged.
    #[error(
        "{path} is damaged ({why}); restore it from a backup: without it the relay cannot prove its identity"
    )]
    Damaged {
        /// The file.
        path: PathBuf,
        /// The reason.
        why: String,
    },
}

impl DatedKey {
    /// Creates a key that is in use from now on.
    pub fn generate(now: Millis, rng: &mut impl CryptoRng) -> Self {
        Self { key: SigningKey::generate(rng), since: Some(now) }
    }

    /// Returns the public half.
    #[must_use]
    pub fn public(&self) -> PublicKey {
        self.key.public()
    }

    /// Copies the private key, for another component that signs with it.
    #[must_use]
    pub fn copy(&self) -> SigningKey {
        SigningKey::from_seed(&self.key.seed())
    }
}

impl Keys {
    /// Creates new keys.
    pub fn generate(now: Millis, rng: &mut impl CryptoRng) -> Self {
        Self {
            root: DatedKey::generate(now, rng),
            next_root: SigningKey::generate(rng),
            ordering: DatedKey::generate(now, rng),
            node: DatedKey::generate(now, rng),
            retiring: Vec::new(),
        }
    }
}
