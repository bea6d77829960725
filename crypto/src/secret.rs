//! Private keys and the recovery phrase. All are erased from memory when dropped, and their `Debug`
//! output contains no secrets.

use std::fmt;

use bip39::{Language, Mnemonic};
use ed25519_dalek::Signer as _;
use hkdf::Hkdf;
use posthouse_spec::sign1::to_be_signed;
use posthouse_spec::{DeviceId, Payload, PublicKey, SealKey, Signature, Signed, labels};
use rand_core::CryptoRng;
use sha2::Sha256;
use x25519_dalek::StaticSecret;
use zeroize::Zeroizing;

/// An Ed25519 private key: of a device, a relay (root, ordering or node key), or an account
/// (recovery key).
pub struct SigningKey(ed25519_dalek::SigningKey);

impl SigningKey {
    /// Generates a key.
    #[must_use]
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut seed = Zeroizing::new([0; 32]);
        rng.fill_bytes(seed.as_mut_slice());
        Self::from_seed(&seed)
    }

    /// Creates the key from its seed (RFC 8032, section 5.1.5).
    #[must_use]
    pub fn from_seed(seed: &[u8; 32]) -> Self {
        Self(ed25519_dalek::SigningKey::from_bytes(seed))
    }

    /// Returns the seed, in order to store it.
    #[must_use]
    pub fn seed(&self) -> Zeroizing<[u8; 32]> {
        Zeroizing::new(self.0.to_bytes())
    }

    /// Returns the public key.
    #[must_use]
    pub fn public(&self) -> PublicKey {
        PublicKey::new(self.0.verifying_key().to_bytes())
    }

    /// Returns the public key as a device id.
    #[must_use]
    pub fn device_id(&self) -> DeviceId {
        DeviceId::new(self.0.verifying_key().to_bytes())
    }

    /// Signs a payload under the label of its type.
    #[must_use]
    pub fn sign<T: Payload>(&self, payload: &T) -> Signed<T> {
        let kid = self.public();
        let bytes = payload.to_cbor();
        let signature = self.sign_bytes(&to_be_signed(T::LABEL, &kid, &bytes));
        Signed::assemble(kid, &bytes, signature)
    }

    /// Signs bytes that have their own domain separation.
    #[must_use]
    pub fn sign_bytes(&self, message: &[u8]) -> Signature {
        Signature::new(self.0.sign(message).to_bytes())
    }
}

impl fmt::Debug for SigningKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SigningKey({:?}, secret)", self.public())
    }
}

/// An X25519 private key. It decrypts data that was encrypted to its owner.
pub struct SealSecret(StaticSecret);

impl SealSecret {
    /// Generates a key.
    #[must_use]
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut bytes = Zeroizing::new([0; 32]);
        rng.fill_bytes(bytes.as_mut_slice());
        Self(StaticSecret::from(*bytes))
    }

    /// Creates the key from its stored bytes.
    #[must_use]
    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(StaticSecret::from(bytes))
    }

    /// Returns the bytes, in order to store them.
    #[must_use]
    pub fn to_bytes(&self) -> Zeroizing<[u8; 32]> {
        Zeroizing::new(self.0.to_bytes())
    }

    /// Returns the public key.
    #[must_use]
    pub fn public(&self) -> SealKey {
        SealKey::new(x25519_dalek::PublicKey::from(&self.0).to_bytes())
    }
}

impl fmt::Debug for SealSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SealSecret({:?}, secret)", self.public())
    }
}

/// Number of words in a recovery phrase.
pub(crate) const RECOVERY_WORDS: usize = 24;
/// Length of a recovery phrase's entropy, bytes.
pub(crate) const RECOVERY_ENTROPY: usize = 32;

/// Reason why a typed recovery phrase is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadRecoveryCode {
    /// The number of words is wrong.
    #[error("a recovery phrase has {RECOVERY_WORDS} words, but this has {0}: check that none is missing")]
    WordCount(usize),
    /// A word is not on the word list.
    #[error("word {position} of the recovery phrase is not on the word list: check its spelling")]
    UnknownWord {
        /// Position of the word, from 1.
        position: usize,
    },
    /// All words are on the list, but the checksum is wrong.
    #[error("the checksum of the recovery phrase does not match: a word is wrong, or two are swapped")]
    Checksum,
}

/// The 24 words (BIP-39, English) from which an account's recovery key is derived. They are shown
/// once, and the user writes them down.
pub struct RecoveryCode(Mnemonic);

impl RecoveryCode {
    /// Generates a code.
    #[must_use]
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut entropy = Zeroizing::new([0; RECOVERY_ENTROPY]);
        rng.fill_bytes(entropy.as_mut_slice());
        Self::from_entropy(&entropy)
    }

    /// Returns the code with this entropy.
    pub(crate) fn from_entropy(entropy: &[u8; RECOVERY_ENTROPY]) -> Self {
        Self(
            Mnemonic::from_entropy_in(Language::English, entropy)
                .expect("32 bytes of entropy always make 24 words"),
        )
    }

    /// Parses a code that was typed. Accepts any case and any white space.
    ///
    /// # Errors
    /// The number of words, an unknown word or the checksum is wrong. The error never contains the
    /// words themselves, because errors are logged.
    pub fn parse(text: &str) -> Result<Self, BadRecoveryCode> {
        let text = Zeroizing::new(text.to_lowercase());
        let count = text.split_whitespace().count();
        if count != RECOVERY_WORDS {
            return Err(BadRecoveryCode::WordCount(count));
        }
        match Mnemonic::parse_in_normalized(Language::English, &text) {
            Ok(mnemonic) => Ok(Self(mnemonic)),
            Err(bip39::Error::UnknownWord(index)) => {
                Err(BadRecoveryCode::UnknownWord { position: index + 1 })
            }
            Err(bip39::Error::BadWordCount(count)) => Err(BadRecoveryCode::WordCount(count)),
            Err(_) => Err(BadRecoveryCode::Checksum),
        }
    }

    /// Returns the words, in order to show them once.
    #[must_use]
    pub fn words(&self) -> Zeroizing<String> {
        // Large enough for the longest words. A reallocation would leave a partial copy in memory.
        let mut words = Zeroizing::new(String::with_capacity(RECOVERY_WORDS * 9));
        for word in self.0.words() {
            if !words.is_empty() {
                words.push(' ');
            }
            words.push_str(word);
        }
        words
    }

    /// Derives the recovery key: HKDF-SHA-256 (RFC 5869) of the entropy, without salt, with the
    /// label [`RECOVERY_KEY`](labels::RECOVERY_KEY) as `info`.
    #[must_use]
    pub fn signing_key(&self) -> SigningKey {
        SigningKey::from_seed(&self.derive(labels::RECOVERY_KEY))
    }

    /// Derives the backup key, to which backups are encrypted. The derivation is that of the
    /// recovery key, with the label [`BACKUP_KEY`](labels::BACKUP_KEY).
    #[must_use]
    pub fn backup_key(&self) -> SealSecret {
        SealSecret::from_bytes(*self.derive(labels::BACKUP_KEY))
    }

    fn derive(&self, label: &str) -> Zeroizing<[u8; 32]> {
        let entropy = Zeroizing::new(self.0.to_entropy());
        let mut key = Zeroizing::new([0; 32]);
        Hkdf::<Sha256>::new(None, &entropy)
            .expand(label.as_bytes(), key.as_mut_slice())
            .expect("32 bytes are within what HKDF-SHA-256 expands to");
        key
    }
}

impl fmt::Debug for RecoveryCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RecoveryCode(secret)")
    }
}
