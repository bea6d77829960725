//! Blobs: the encrypted content of files. This module divides them into chunks;
//! `posthouse-crypto` encrypts them.
//!
//! The content is padded with zeros, and encrypted in chunks of [`BLOB_CHUNK`] bytes. Each chunk is
//! named by the SHA-256 of its encrypted bytes. If there are several, one more chunk is the list of
//! their names. A blob has the name of this list, or of its only chunk.

use crate::cbor::Malformed;
use crate::content::padded_size;
use crate::ids::BlobName;
use crate::limits::{BLOB_CHUNK, MAX_BLOB_CHUNKS, MIN_BLOB};

/// Maximum length of the padded content, bytes. It does not fit into the `usize` of a browser.
const MAX_CONTENT: u64 = BLOB_CHUNK as u64 * MAX_BLOB_CHUNKS as u64;
use crate::name::Domain;

/// Length of a segment's content, bytes.
const SEGMENT: u64 = 64 * 1024;
/// Length that the encryption adds to a segment, bytes.
const TAG: u64 = 16;
/// Length of the commitment to the key, which precedes the first segment, bytes.
const COMMITMENT: u64 = 32;

/// Division of a blob into chunks. It follows from the length of the padded content alone, which
/// clients tell their relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlobShape {
    content: u64,
}

impl BlobShape {
    /// Returns the shape of a blob for a file of `size` bytes; `None` if the file is too large.
    #[must_use]
    pub fn of_file(size: u64) -> Option<Self> {
        if size > MAX_CONTENT {
            return None;
        }
        Self::of_content(padded_size(size).max(MIN_BLOB as u64))
    }

    /// Returns the shape of a blob whose padded content has this length; `None` if no blob has it.
    #[must_use]
    pub fn of_content(content: u64) -> Option<Self> {
        let range = MIN_BLOB as u64..=MAX_CONTENT;
        range.contains(&content).then_some(Self { content })
    }

    /// Returns the length of the padded content, bytes.
    #[must_use]
    pub fn content(self) -> u64 {
        self.content
    }

    /// Returns the number of chunks with content.
    #[must_use]
    pub fn data_chunks(self) -> usize {
        self.content.div_ceil(BLOB_CHUNK as u64) as usize
    }

    /// Returns whether the first chunk is the list of the others.
    #[must_use]
    pub fn has_list(self) -> bool {
        self.data_chunks() > 1
    }

    /// Returns the number of all chunks.
    #[must_use]
    pub fn chunks(self) -> usize {
        self.data_chunks() + usize::from(self.has_list())
    }

    /// Returns the length of the content in a chunk, bytes. The first data chunk has the number 0.
    #[must_use]
    pub fn data_len(self, data_chunk: usize) -> usize {
        let start = data_chunk as u64 * BLOB_CHUNK as u64;
        self.content.saturating_sub(start).min(BLOB_CHUNK as u64) as usize
    }

    /// Returns the length of an encrypted chunk, bytes. The blob's own name belongs to chunk 0.
    #[must_use]
    pub fn sealed_len(self, chunk: usize) -> usize {
        let (content, begins) = match (self.has_list(), chunk) {
            (true, 0) => (self.data_chunks() * BlobName::LEN, true),
            (true, chunk) => (self.data_len(chunk - 1), chunk == 1),
            (false, chunk) => (self.data_len(chunk), chunk == 0),
        };
        let content = content as u64;
        (content + content.div_ceil(SEGMENT) * TAG + if begins { COMMITMENT } else { 0 }) as usize
    }

    /// Returns the length of all encrypted chunks, bytes.
    #[must_use]
    pub fn sealed_total(self) -> u64 {
        let list = if self.has_list() { self.sealed_len(0) as u64 } else { 0 };
        list + self.content + self.content.div_ceil(SEGMENT) * TAG + COMMITMENT
    }
}

/// Address of a blob: `posthouse-blob://DOMAIN/NAME`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BlobUrl {
    /// The relay to which it was uploaded.
    pub relay: Domain,
    /// The blob.
    pub blob: BlobName,
}

const SCHEME: &str = "posthouse-blob://";

impl std::fmt::Display for BlobUrl {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{SCHEME}{}/{}", self.relay, self.blob)
    }
}

impl std::str::FromStr for BlobUrl {
    type Err = Malformed;
    fn from_str(text: &str) -> Result<Self, Malformed> {
        let parts = text.strip_prefix(SCHEME).and_then(|rest| rest.split_once('/'));
        let (relay, blob) = parts.ok_or(Malformed::BadValue("expected the address of a blob"))?;
        let relay = relay.parse().map_err(|_| Malformed::BadValue("expected the domain of a relay"))?;
        Ok(Self { relay, blob: blob.parse()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::MAX_BLOB_CHUNK;

    #[test]
    fn small_files_are_one_chunk_and_large_ones_have_a_list() {
        let shape = |size| BlobShape::of_file(size).unwrap();
        assert_eq!(
            (shape(0).content(), shape(0).chunks(), shape(0).sealed_len(0)),
            (4096, 1, 4096 + 16 + 32)
        );
        let full = shape(1024 * 1024);
        assert_eq!((full.chunks(), full.has_list(), full.sealed_len(0)), (1, false, MAX_BLOB_CHUNK));
        let two = shape(1024 * 1024 + 1);
        // Padmé rounds up to steps of 32 KiB here.
        assert_eq!((two.content(), two.chunks()), (1024 * 1024 + 32 * 1024, 3));
        assert_eq!(two.sealed_len(0), 2 * 32 + 16 + 32);
        assert_eq!((two.sealed_len(1), two.sealed_len(2)), (MAX_BLOB_CHUNK, 32 * 1024 + 16));
    }

    #[test]
    fn the_total_is_that_of_the_chunks() {
        for size in [0, 70_000, 1 << 20, (1 << 20) + 1, 5_000_000, 1 << 32] {
            let shape = BlobShape::of_file(size).unwrap();
            let sum: u64 = (0..shape.chunks()).map(|chunk| shape.sealed_len(chunk) as u64).sum();
            assert_eq!(shape.sealed_total(), sum, "{size}");
            assert!((0..shape.chunks()).all(|chunk| shape.sealed_len(chunk) <= MAX_BLOB_CHUNK));
        }
    }

    #[test]
    fn the_largest_blob_has_a_list_of_one_chunk() {
        let largest = BlobShape::of_file(32 << 30).unwrap();
        assert_eq!((largest.data_chunks(), largest.sealed_len(0)), (MAX_BLOB_CHUNKS, MAX_BLOB_CHUNK));
        assert_eq!((BlobShape::of_file((32 << 30) + 1), BlobShape::of_content(4095)), (None, None));
    }

    #[test]
    fn addresses_read_as_written() {
        let url = BlobUrl { relay: "a.example".parse().unwrap(), blob: BlobName::new([0xab; 32]) };
        assert_eq!(url.to_string().parse(), Ok(url.clone()));
        for wrong in ["https://a.example/ab", "posthouse-blob://a.example", "posthouse-blob://a.example/ab"] {
            assert!(wrong.parse::<BlobUrl>().is_err(), "{wrong}");
        }
    }
}
