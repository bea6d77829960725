//! The ordering key of the running relay, which can be replaced at any time.
//!
//! A decision names the manifest whose ordering key signs it. To get a matching pair, first read
//! the manifest, then get the key that it names.

use std::sync::Arc;

use parking_lot::RwLock;
use posthouse_crypto::SigningKey;
use posthouse_spec::PublicKey;

/// The ordering key. Clones share it.
#[derive(Debug, Clone)]
pub struct OrderingKey(Arc<RwLock<KeyPair>>);

#[derive(Debug)]
struct KeyPair {
    current: Arc<SigningKey>,
    /// The key that takes over with the next manifest.
    next: Option<Arc<SigningKey>>,
}

impl OrderingKey {
    /// Creates the state with the current key.
    #[must_use]
    pub fn new(key: SigningKey) -> Self {
        Self(Arc::new(RwLock::new(KeyPair { current: Arc::new(key), next: None })))
    }

    /// Returns the current key, for signatures that name no manifest.
    #[must_use]
    pub fn current(&self) -> Arc<SigningKey> {
        Arc::clone(&self.0.read().current)
    }

    /// Returns the private key for the public key in a manifest, if it is the current or the next
    /// one.
    #[must_use]
    pub fn named(&self, public: &PublicKey) -> Option<Arc<SigningKey>> {
        let pair = self.0.read();
        let named = |key: &&Arc<SigningKey>| key.public() == *public;
        Some(&pair.current).into_iter().chain(&pair.next).find(named).cloned()
    }

    /// Sets the next key, before the manifest that names it is published.
    pub fn prepare(&self, key: SigningKey) {
        self.0.write().next = Some(Arc::new(key));
    }

    /// Makes the next key the current one, after the manifest that names it was published.
    pub fn take_over(&self) {
        let mut pair = self.0.write();
        if let Some(next) = pair.next.take() {
            pair.current = next;
        }
    }
}

impl From<Arc<SigningKey>> for OrderingKey {
    fn from(key: Arc<SigningKey>) -> Self {
        Self(Arc::new(RwLock::new(KeyPair { current: key, next: None })))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manifest_says_which_key_signs() {
        let rng = &mut rand::rng();
        let (old, new) = (SigningKey::generate(rng), SigningKey::generate(rng));
        let (old_public, new_public) = (old.public(), new.public());
        let ordering = OrderingKey::new(old);
        ordering.prepare(new);
        for public in [old_public, new_public] {
            assert_eq!(ordering.named(&public).unwrap().public(), public);
        }
        ordering.take_over();
        assert!(ordering.named(&old_public).is_none());
        assert_eq!(ordering.named(&new_public).unwrap().public(), new_public);
    }
}
