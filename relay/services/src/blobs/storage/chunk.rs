//! A stored chunk: its place, its size, and what is read of it.

use std::ops::Range;
use std::time::SystemTime;

use bytes::Bytes;
use futures::stream::BoxStream;
use posthouse_spec::BlobName;

use super::error::StorageError;

/// Name of the file or object at the root of a storage that says whose it is.
pub const MARK: &str = "posthouse-owner";

/// Identifies a stored chunk. The same chunk of two blobs is stored twice, so that nobody can delete or find the chunks of a blob by
/// naming them in another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ChunkKey {
    /// The blob.
    pub blob: BlobName,
    /// The chunk: SHA-256 of its bytes.
    pub chunk: BlobName,
}

/// A chunk in the storage, as it is listed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChunkFile {
    /// Which one it is.
    pub key: ChunkKey,
    /// Size, bytes.
    pub size: u64,
    /// When it was written last, by the clock of the storage.
    pub modified: SystemTime,
}

/// A chunk, or a part of one, that is being read.
pub struct ChunkRead {
    /// Size of the whole chunk, bytes.
    pub size: u64,
    /// The part that is read: the range that was asked for, as far as the chunk has it. It is empty if the range begins
    /// behind the end.
    pub range: Range<u64>,
    /// The bytes of the range.
    pub bytes: BoxStream<'static, Result<Bytes, StorageError>>,
}

impl std::fmt::Display for ChunkKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}", self.blob, self.chunk)
    }
}

/// Returns the path of a chunk below the root of its storage.
pub(super) fn path_of(key: &ChunkKey) -> String {
    let name = key.to_string();
    format!("{}/{name}", &name[..2])
}

/// Returns the chunk that a path below the root belongs to. Other files have none.
pub(super) fn key_at(path: &str) -> Option<ChunkKey> {
    let (_, name) = path.split_once('/')?;
    let (blob, chunk) = name.split_once('.')?;
    let key = ChunkKey { blob: blob.parse().ok()?, chunk: chunk.parse().ok()? };
    // Only one way of writing a name is ours.
    (path_of(&key) == path).then_some(key)
}

/// Returns the part of a range that a chunk of this size has.
pub(super) fn clip(range: Option<Range<u64>>, size: u64) -> Range<u64> {
    let range = range.unwrap_or(0..size);
    let start = range.start.min(size);
    start..range.end.clamp(start, size)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_that_are_written_belong_to_chunks() {
        let key = ChunkKey { blob: BlobName::new([0xa0; 32]), chunk: BlobName::new([0xb1; 32]) };
        let path = path_of(&key);
        assert!(path.starts_with("a0/a0a0a0") && path.ends_with("b1b1b1"), "{path}");
        assert_eq!(key_at(&path), Some(key));
        let foreign = ["", "a0", "a0/", "a0/notes.txt", &path[3..], &path[..66], &format!("{path}.0")];
        for path in foreign.into_iter().chain([path.to_uppercase().as_str(), &path.replacen("a0", "a1", 1)]) {
            assert_eq!(key_at(path), None, "{path}");
        }
    }

    #[test]
    fn a_range_ends_with_the_chunk() {
        assert_eq!(clip(None, 10), 0..10);
        assert_eq!(clip(Some(3..7), 10), 3..7);
        assert_eq!(clip(Some(3..u64::MAX), 10), 3..10);
        assert_eq!(clip(Some(10..20), 10), 10..10);
        assert_eq!(clip(Some(Range { start: 7, end: 3 }), 10), 7..7);
    }
}
