//! STREAM: encryption of long data in segments, so that it can be written and read in constant
//! memory (Hoang, Reyhanitabar, Rogaway and Vizár, "Online Authenticated-Encryption and its
//! Nonce-Reuse Misuse-Resistance"). The format is that of age.
//!
//! Each segment contains [`SEGMENT_LEN`] bytes; the last one may be shorter. Segment n is encrypted
//! with ChaCha20-Poly1305. Its nonce is n in 11 bytes, big-endian, and a byte that is 1 for the
//! last segment. So every change is detected: altered, missing, repeated or moved segments, and a
//! truncated or extended stream. A key is used for one stream only.
//!
//! ChaCha20-Poly1305 does not commit to its key: it is possible to create a ciphertext that can be
//! decrypted with two keys. Therefore the key derivation also returns a
//! [commitment](StreamKey::commitment), which is stored before the segments.

use chacha20poly1305::aead::{Aead as _, AeadInOut as _, KeyInit as _};
use chacha20poly1305::{ChaCha20Poly1305, Nonce};
use hkdf::Hkdf;
use sha2::Sha256;
use zeroize::Zeroizing;

/// Length of a segment's plaintext, bytes: 64 KiB.
pub const SEGMENT_LEN: usize = 64 * 1024;
/// Length that the encryption adds to a segment, bytes.
pub const SEGMENT_TAG: usize = 16;
/// Length of the commitment to the key, bytes.
pub const COMMITMENT: usize = 32;

/// Position of a segment in its stream, from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Segment {
    /// Other segments follow.
    Inner(u64),
    /// The last segment.
    Last(u64),
}

impl Segment {
    fn nonce(self) -> Nonce {
        let (number, last) = match self {
            Self::Inner(number) => (number, 0),
            Self::Last(number) => (number, 1),
        };
        let mut nonce = [0; 12];
        nonce[3..11].copy_from_slice(&number.to_be_bytes());
        nonce[11] = last;
        Nonce::from(nonce)
    }
}

/// Key of one stream.
pub struct StreamKey {
    cipher: ChaCha20Poly1305,
    commitment: [u8; COMMITMENT],
}

impl StreamKey {
    /// Derives the key and the commitment: HKDF-SHA-256 (RFC 5869) of `secret` with `salt` and, as
    /// `info`, `label`. The first 32 bytes are the key.
    #[must_use]
    pub fn derive(label: &str, salt: &[u8], secret: &[u8; 32]) -> Self {
        let mut derived = Zeroizing::new([0; 32 + COMMITMENT]);
        Hkdf::<Sha256>::new(Some(salt), secret)
            .expand(label.as_bytes(), derived.as_mut_slice())
            .expect("64 bytes are within what HKDF-SHA-256 expands to");
        let (mut key, mut commitment) = (Zeroizing::new([0; 32]), [0; COMMITMENT]);
        key.copy_from_slice(&derived[..32]);
        commitment.copy_from_slice(&derived[32..]);
        Self { cipher: ChaCha20Poly1305::new(&(*key).into()), commitment }
    }

    /// Returns the commitment to the key. It is not secret.
    #[must_use]
    pub fn commitment(&self) -> &[u8; COMMITMENT] {
        &self.commitment
    }

    /// Encrypts a segment. Returns `None` only if it exceeds the maximum length of the cipher.
    #[must_use]
    pub fn seal(&self, segment: Segment, plain: &[u8]) -> Option<Vec<u8>> {
        self.cipher.encrypt(&segment.nonce(), plain).ok()
    }

    /// Decrypts a segment. Returns `None` if it belongs to another position, or was altered.
    #[must_use]
    pub fn open(&self, segment: Segment, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        self.cipher.decrypt(&segment.nonce(), sealed).ok().map(Zeroizing::new)
    }

    /// Like [`Self::open`], but appends to `plain`, so that no copy has to be wiped.
    pub(crate) fn open_onto(&self, segment: Segment, sealed: &[u8], plain: &mut Vec<u8>) -> Option<()> {
        let ((body, tag), at) = (sealed.split_last_chunk::<SEGMENT_TAG>()?, plain.len());
        plain.extend_from_slice(body);
        self.cipher
            .decrypt_inout_detached(&segment.nonce(), &[], (&mut plain[at..]).into(), &(*tag).into())
            .ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_segment_opens_at_its_place_only() {
        let key = StreamKey::derive("a label", b"salt", &[7; 32]);
        let sealed = key.seal(Segment::Inner(3), b"text").unwrap();
        assert_eq!(sealed.len(), 4 + SEGMENT_TAG);
        assert_eq!(key.open(Segment::Inner(3), &sealed).unwrap().as_slice(), b"text");
        for segment in [Segment::Inner(2), Segment::Inner(4), Segment::Last(3)] {
            assert!(key.open(segment, &sealed).is_none(), "{segment:?}");
        }
        let mut altered = sealed.clone();
        altered[0] ^= 1;
        assert!(key.open(Segment::Inner(3), &altered).is_none());
    }

    #[test]
    fn label_salt_and_secret_all_matter() {
        let key = StreamKey::derive("a label", b"salt", &[7; 32]);
        for other in [
            StreamKey::derive("another", b"salt", &[7; 32]),
            StreamKey::derive("a label", b"pepper", &[7; 32]),
            StreamKey::derive("a label", b"salt", &[8; 32]),
        ] {
            assert_ne!(other.commitment(), key.commitment());
            assert!(other.open(Segment::Last(0), &key.seal(Segment::Last(0), b"").unwrap()).is_none());
        }
    }
}
