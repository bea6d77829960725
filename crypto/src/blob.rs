//! Encryption of files: the chunks of a blob, their list, and the token that permits reading it
//! (`spec/media.md`).
//!
//! A chunk can be encrypted and decrypted alone, so memory does not depend on the size of the file.

use posthouse_spec::blob::BlobShape;
use posthouse_spec::limits::BLOB_CHUNK;
use posthouse_spec::{BlobName, BlobTokenHash, labels};
use rand_core::CryptoRng;
use sha2::{Digest as _, Sha256};
use zeroize::Zeroizing;

use crate::stream::{COMMITMENT, SEGMENT_LEN, SEGMENT_TAG, Segment, StreamKey};
use crate::system::FileHash;

/// Number of segments in a full chunk.
const SEGMENTS: u64 = (BLOB_CHUNK / SEGMENT_LEN) as u64;

/// The secret of one blob, from which its keys and its token are derived. It belongs to one content:
/// encrypting other content under it would reuse nonces.
#[derive(Clone, PartialEq, Eq)]
pub struct BlobSecret(Zeroizing<[u8; 32]>);

impl std::fmt::Debug for BlobSecret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("BlobSecret(secret)")
    }
}

impl BlobSecret {
    /// Generates a secret.
    #[must_use]
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut secret = Zeroizing::new([0; 32]);
        rng.fill_bytes(secret.as_mut_slice());
        Self(secret)
    }

    /// Creates the secret from the bytes in a message; `None` if their number is wrong.
    #[must_use]
    pub fn from_slice(bytes: &[u8]) -> Option<Self> {
        let mut secret = Zeroizing::new([0; 32]);
        if bytes.len() != secret.len() {
            return None;
        }
        secret.copy_from_slice(bytes);
        Some(Self(secret))
    }

    /// Returns the bytes, in order to put them into a message.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns the token that permits reading the encrypted blob.
    #[must_use]
    pub fn read_token(&self) -> BlobToken {
        let mut token = Zeroizing::new([0; 32]);
        hkdf::Hkdf::<Sha256>::new(Some(b""), self.0.as_slice())
            .expand(labels::BLOB_READ.as_bytes(), token.as_mut_slice())
            .expect("32 bytes are within what HKDF-SHA-256 expands to");
        BlobToken(token)
    }

    fn content_key(&self) -> StreamKey {
        StreamKey::derive(labels::BLOB_STREAM, b"", &self.0)
    }

    fn list_key(&self) -> StreamKey {
        StreamKey::derive(labels::BLOB_LIST, b"", &self.0)
    }
}

/// Token that permits reading an encrypted blob, but not decrypting it.
#[derive(Clone)]
pub struct BlobToken(Zeroizing<[u8; 32]>);

impl std::fmt::Debug for BlobToken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("BlobToken(secret)")
    }
}

impl BlobToken {
    /// Creates the token from received bytes; `None` if their number is wrong.
    #[must_use]
    pub fn from_slice(bytes: &[u8]) -> Option<Self> {
        BlobSecret::from_slice(bytes).map(|secret| Self(secret.0))
    }

    /// Returns the bytes, in order to show them to a relay.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns the hash by which a relay recognises the token.
    #[must_use]
    pub fn hash(&self) -> BlobTokenHash {
        BlobTokenHash::new(Sha256::digest(self.0.as_slice()).into())
    }
}

/// Returns the name of an encrypted chunk.
#[must_use]
pub fn chunk_name(sealed: &[u8]) -> BlobName {
    let mut hash = FileHash::default();
    hash.update(sealed);
    BlobName::new(hash.finish())
}

/// An encrypted chunk.
pub struct SealedChunk {
    /// Its name.
    pub name: BlobName,
    /// Its bytes.
    pub bytes: Vec<u8>,
}

impl SealedChunk {
    fn of(bytes: Vec<u8>) -> Self {
        Self { name: chunk_name(&bytes), bytes }
    }
}

/// Encrypts a file chunk by chunk.
pub struct BlobSealer {
    secret: BlobSecret,
    key: StreamKey,
    shape: BlobShape,
    names: Vec<BlobName>,
}

impl BlobSealer {
    /// Begins a blob of this shape. `secret` must be new, or that of the same content.
    #[must_use]
    pub fn new(secret: BlobSecret, shape: BlobShape) -> Self {
        Self { key: secret.content_key(), secret, shape, names: Vec::new() }
    }

    /// Encrypts the next chunk. `content` contains at most [`BLOB_CHUNK`] bytes of the file, and fewer
    /// only at its end; what is missing in the chunk is padded. Returns `None` after the last chunk.
    #[must_use]
    pub fn next_chunk(&mut self, content: &[u8]) -> Option<SealedChunk> {
        let number = self.names.len();
        let len = self.shape.data_len(number);
        if len == 0 || content.len() > len {
            return None;
        }
        let padded = match content.len() {
            full if full == len => None,
            _ => {
                let mut padded = Zeroizing::new(vec![0; len]);
                padded[..content.len()].copy_from_slice(content);
                Some(padded)
            }
        };
        let content = padded.as_ref().map_or(content, |padded| padded.as_slice());
        let last = number + 1 == self.shape.data_chunks();
        let chunk = SealedChunk::of(seal(&self.key, number as u64 * SEGMENTS, last, content));
        self.names.push(chunk.name);
        Some(chunk)
    }

    /// Returns the names of all chunks, and the list if there is one. The first name is that of the
    /// blob. Returns `None` if chunks are missing.
    #[must_use]
    pub fn finish(mut self) -> Option<(Vec<BlobName>, Option<SealedChunk>)> {
        if self.names.len() != self.shape.data_chunks() {
            return None;
        }
        if !self.shape.has_list() {
            return Some((self.names, None));
        }
        let content: Vec<u8> = self.names.iter().flat_map(|name| *name.as_bytes()).collect();
        let list = SealedChunk::of(seal(&self.secret.list_key(), 0, true, &content));
        self.names.insert(0, list.name);
        Some((self.names, Some(list)))
    }
}

/// Decrypts the list of a blob: the names of its chunks with content. Returns `None` if it was
/// altered, or belongs to another blob.
#[must_use]
pub fn open_list(secret: &BlobSecret, shape: BlobShape, sealed: &[u8]) -> Option<Vec<BlobName>> {
    let content = open(&secret.list_key(), 0, true, sealed)?;
    let names: Vec<_> = content.chunks(BlobName::LEN).filter_map(BlobName::from_slice).collect();
    (names.len() == shape.data_chunks() && content.len() == names.len() * BlobName::LEN).then_some(names)
}

/// Decrypts chunks in any order.
pub struct BlobOpener {
    key: StreamKey,
    shape: BlobShape,
    size: u64,
}

impl BlobOpener {
    /// Creates the opener for a file of `size` bytes; `None` if no blob has this size.
    #[must_use]
    pub fn new(secret: &BlobSecret, size: u64) -> Option<Self> {
        Some(Self { key: secret.content_key(), shape: BlobShape::of_file(size)?, size })
    }

    /// Decrypts a chunk and removes the padding. The first chunk with content has the number 0.
    /// Returns `None` if it was altered or belongs elsewhere.
    #[must_use]
    pub fn chunk(&self, number: usize, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        let last = number + 1 == self.shape.data_chunks();
        let mut content = open(&self.key, number as u64 * SEGMENTS, last, sealed)?;
        if content.len() != self.shape.data_len(number) {
            return None;
        }
        let begin = number as u64 * BLOB_CHUNK as u64;
        content.truncate(self.size.saturating_sub(begin).min(BLOB_CHUNK as u64) as usize);
        Some(content)
    }
}

fn segment(number: u64, last: bool) -> Segment {
    if last { Segment::Last(number) } else { Segment::Inner(number) }
}

fn seal(key: &StreamKey, first: u64, last: bool, content: &[u8]) -> Vec<u8> {
    let count = content.len().div_ceil(SEGMENT_LEN);
    let mut sealed = Vec::with_capacity(COMMITMENT + content.len() + count * SEGMENT_TAG);
    if first == 0 {
        sealed.extend_from_slice(key.commitment());
    }
    for (at, piece) in content.chunks(SEGMENT_LEN).enumerate() {
        let place = segment(first + at as u64, last && at + 1 == count);
        let piece = key.seal(place, piece).expect("a segment is far below the cipher's maximum");
        sealed.extend_from_slice(&piece);
    }
    sealed
}

fn open(key: &StreamKey, first: u64, last: bool, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let sealed = if first == 0 { sealed.strip_prefix(key.commitment().as_slice())? } else { sealed };
    let count = sealed.len().div_ceil(SEGMENT_LEN + SEGMENT_TAG);
    let mut content = Zeroizing::new(Vec::with_capacity(sealed.len()));
    for (at, piece) in sealed.chunks(SEGMENT_LEN + SEGMENT_TAG).enumerate() {
        let place = segment(first + at as u64, last && at + 1 == count);
        key.open_onto(place, piece, &mut content)?;
    }
    Some(content)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secret() -> BlobSecret {
        BlobSecret::from_slice(&[7; 32]).unwrap()
    }

    fn sealed(content: &[u8]) -> (Vec<BlobName>, Option<SealedChunk>, Vec<SealedChunk>) {
        let shape = BlobShape::of_file(content.len() as u64).unwrap();
        let mut sealer = BlobSealer::new(secret(), shape);
        let mut rest = content;
        let chunks: Vec<_> = (0..shape.data_chunks())
            .map(|_| {
                let (now, later) = rest.split_at(rest.len().min(BLOB_CHUNK));
                rest = later;
                sealer.next_chunk(now).unwrap()
            })
            .collect();
        assert!(sealer.next_chunk(b"").is_none());
        let (names, list) = sealer.finish().unwrap();
        (names, list, chunks)
    }

    #[test]
    fn a_file_comes_back_whatever_its_size() {
        for size in [0, 1, 4096, 65_536, 1 << 20, (1 << 20) + 1, (2 << 20) + 70_000] {
            let content: Vec<u8> = (0..size).map(|at: usize| (at % 251) as u8).collect();
            let shape = BlobShape::of_file(size as u64).unwrap();
            let (names, list, chunks) = sealed(&content);
            assert_eq!(names.len(), shape.chunks());
            if let Some(list) = &list {
                assert_eq!((list.name, list.bytes.len()), (names[0], shape.sealed_len(0)));
                let opened = open_list(&secret(), shape, &list.bytes).unwrap();
                assert_eq!(opened, names[1..]);
            }
            let opener = BlobOpener::new(&secret(), size as u64).unwrap();
            let mut back = Vec::new();
            for (number, chunk) in chunks.iter().enumerate() {
                assert_eq!(chunk.bytes.len(), shape.sealed_len(number + usize::from(list.is_some())));
                back.extend_from_slice(&opener.chunk(number, &chunk.bytes).unwrap());
            }
            assert!(back == content, "{size} bytes");
        }
    }

    #[test]
    fn a_chunk_opens_unaltered_in_its_place_and_with_its_secret_only() {
        let content = vec![1; (2 << 20) + 1];
        let (_, list, chunks) = sealed(&content);
        let opener = BlobOpener::new(&secret(), content.len() as u64).unwrap();
        assert!(opener.chunk(0, &chunks[1].bytes).is_none());
        assert!(opener.chunk(2, &chunks[1].bytes).is_none());
        let mut altered = chunks[1].bytes.clone();
        altered[500_000] ^= 1;
        assert!(opener.chunk(1, &altered).is_none());
        assert!(opener.chunk(1, &chunks[1].bytes[..65_552]).is_none());
        let other = BlobSecret::from_slice(&[8; 32]).unwrap();
        assert!(BlobOpener::new(&other, content.len() as u64).unwrap().chunk(0, &chunks[0].bytes).is_none());
        let shape = BlobShape::of_file(content.len() as u64).unwrap();
        assert!(open_list(&other, shape, &list.unwrap().bytes).is_none());
    }

    #[test]
    fn the_same_content_has_the_same_names_and_the_token_is_another_secret() {
        let content = vec![3; (1 << 20) + 5];
        assert_eq!(sealed(&content).0, sealed(&content).0);
        let token = secret().read_token();
        assert_ne!(token.as_bytes(), secret().as_bytes());
        assert_eq!(BlobToken::from_slice(token.as_bytes()).unwrap().hash(), token.hash());
        assert_eq!(format!("{:?} {token:?}", secret()), "BlobSecret(secret) BlobToken(secret)");
    }
}
