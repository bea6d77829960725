//! Bytes that are sent: new ones, or those of the file with replacements. Metadata is removed this
//! way, so that a file of any size needs no memory.

use std::io;
use std::io::{Read, Seek, SeekFrom};
use std::ops::Range;

/// Maximum number of replacements in a file. A video has some for each second of a track that is removed.
const MAX_PATCHES: usize = 256 * 1024;

/// Source of the bytes that are sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Source {
    /// New bytes.
    Bytes(Vec<u8>),
    /// Bytes of the file.
    File {
        /// Replacements, in the order of their positions. They do not overlap.
        patches: Vec<Patch>,
    },
}

/// Replacement of a part of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Patch {
    /// Position of the replaced part, bytes from the start of the file.
    pub offset: u64,
    /// Length of the replaced part, bytes.
    pub len: u64,
    /// Bytes that replace it.
    pub bytes: Vec<u8>,
    /// Number of zeros after these bytes.
    pub zeros: u64,
}

impl Patch {
    fn end(&self) -> u64 {
        self.offset + self.len
    }

    fn new_len(&self) -> u64 {
        self.bytes.len() as u64 + self.zeros
    }
}

impl Source {
    /// Returns a reader of the bytes that are sent. `file` is the file that was prepared, which must
    /// not have changed since.
    ///
    /// # Errors
    /// The length of the file cannot be determined.
    pub fn reader<R: Read + Seek>(self, mut file: R) -> io::Result<SourceReader<R>> {
        let pieces = match self {
            Self::Bytes(bytes) => vec![Piece::Bytes(bytes)],
            Self::File { patches } => {
                let len = file.seek(SeekFrom::End(0))?;
                let mut pieces = Vec::with_capacity(patches.len() * 2 + 1);
                let mut at = 0;
                for patch in patches {
                    pieces.push(Piece::File(at..patch.offset));
                    at = patch.end();
                    pieces.push(Piece::Bytes(patch.bytes));
                    pieces.push(Piece::Zeros(patch.zeros));
                }
                pieces.push(Piece::File(at..len.max(at)));
                pieces
            }
        };
        Ok(SourceReader { file, pieces, current: 0, done: 0 })
    }
}

/// Part of what is sent.
#[derive(Debug)]
enum Piece {
    File(Range<u64>),
    Bytes(Vec<u8>),
    Zeros(u64),
}

impl Piece {
    fn len(&self) -> u64 {
        match self {
            Self::File(range) => range.end - range.start,
            Self::Bytes(bytes) => bytes.len() as u64,
            Self::Zeros(count) => *count,
        }
    }
}

/// Reader of the bytes that are sent.
#[derive(Debug)]
pub struct SourceReader<R> {
    file: R,
    pieces: Vec<Piece>,
    /// Number of the current piece, and of its bytes that were read.
    current: usize,
    done: u64,
}

impl<R> SourceReader<R> {
    /// Returns the total number of bytes.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.pieces.iter().map(Piece::len).sum()
    }
}

impl<R: Read + Seek> Read for SourceReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(piece) = self.pieces.get(self.current) {
            let left = piece.len() - self.done;
            if left == 0 {
                self.current += 1;
                self.done = 0;
                continue;
            }
            let wanted = buffer.len().min(usize::try_from(left).unwrap_or(usize::MAX));
            let buffer = &mut buffer[..wanted];
            let read = match piece {
                Piece::File(range) => {
                    self.file.seek(SeekFrom::Start(range.start + self.done))?;
                    let read = self.file.read(buffer)?;
                    if read == 0 && wanted > 0 {
                        return Err(io::Error::new(
                            io::ErrorKind::UnexpectedEof,
                            "the file became shorter while it was read",
                        ));
                    }
                    read
                }
                Piece::Bytes(bytes) => {
                    // A piece is in memory, so its length fits.
                    buffer.copy_from_slice(&bytes[self.done as usize..][..wanted]);
                    wanted
                }
                Piece::Zeros(_) => {
                    buffer.fill(0);
                    wanted
                }
            };
            self.done += read as u64;
            return Ok(read);
        }
        Ok(0)
    }
}

/// Replacements that remove the metadata from a file.
#[derive(Debug, Default)]
pub(crate) struct Patches {
    list: Vec<Patch>,
    /// True if metadata may remain.
    is_partial: bool,
}

impl Patches {
    /// Returns no replacements, for a file whose metadata cannot be found.
    pub(crate) fn partial() -> Self {
        Self { list: Vec::new(), is_partial: true }
    }

    /// Stores that metadata may remain.
    pub(crate) fn set_partial(&mut self) {
        self.is_partial = true;
    }

    /// Returns whether nothing is replaced.
    pub(crate) fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Removes a part of the file.
    pub(crate) fn remove(&mut self, part: Range<u64>) {
        self.replace(part, Vec::new());
    }

    /// Replaces a part of the file.
    pub(crate) fn replace(&mut self, part: Range<u64>, bytes: Vec<u8>) {
        self.push(part, bytes, 0);
    }

    /// Replaces a part of the file with bytes and zeros of the same length. Bytes that do not fit are
    /// cut off.
    pub(crate) fn overwrite(&mut self, part: Range<u64>, mut bytes: Vec<u8>) {
        let len = part.end.saturating_sub(part.start);
        bytes.truncate(usize::try_from(len).unwrap_or(usize::MAX));
        let zeros = len - bytes.len() as u64;
        self.push(part, bytes, zeros);
    }

    fn push(&mut self, part: Range<u64>, bytes: Vec<u8>, zeros: u64) {
        let len = part.end.saturating_sub(part.start);
        if len == 0 && bytes.is_empty() {
            return;
        }
        if let Some(last) = self.list.last_mut()
            && last.end() == part.start
            && last.zeros == 0
            && bytes.is_empty()
            && zeros == 0
        {
            last.len += len;
        } else if self.list.len() <= MAX_PATCHES {
            self.list.push(Patch { offset: part.start, len, bytes, zeros });
        }
    }

    /// Returns the number of bytes by which the file becomes shorter.
    pub(crate) fn saved(&self) -> u64 {
        let before: u64 = self.list.iter().map(|patch| patch.len).sum();
        before.saturating_sub(self.list.iter().map(Patch::new_len).sum())
    }

    /// Returns the replacements in order, for a file of this length. Returns `None` if metadata may remain.
    ///
    /// Replacements that are too many, overlap, or lie behind the end belong to a damaged file.
    pub(crate) fn finish(mut self, len: u64) -> Option<Vec<Patch>> {
        self.list.sort_by_key(|patch| patch.offset);
        let is_apart = self.list.windows(2).all(|pair| pair[0].end() <= pair[1].offset);
        let is_inside = self.list.last().is_none_or(|last| last.end() <= len);
        (is_apart && is_inside && self.list.len() <= MAX_PATCHES && !self.is_partial).then_some(self.list)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    fn sent(source: Source, file: &[u8]) -> Vec<u8> {
        let mut reader = source.reader(Cursor::new(file)).unwrap();
        let mut bytes = Vec::new();
        let total = reader.total();
        reader.read_to_end(&mut bytes).unwrap();
        assert_eq!(bytes.len() as u64, total);
        bytes
    }

    #[test]
    fn parts_are_removed_replaced_and_overwritten() {
        let mut patches = Patches::default();
        patches.overwrite(8..12, b"x".to_vec());
        patches.remove(0..1);
        patches.remove(1..2);
        patches.replace(4..6, b"long".to_vec());
        assert_eq!(patches.saved(), 0);
        let patches = patches.finish(16).unwrap();
        assert_eq!(patches.len(), 3);
        assert_eq!(sent(Source::File { patches }, b"0123456789abcdef"), b"23long67x\0\0\0cdef");
    }

    #[test]
    fn new_bytes_need_no_file() {
        assert_eq!(sent(Source::Bytes(b"new".to_vec()), b""), b"new");
        assert_eq!(sent(Source::File { patches: Vec::new() }, b"as it is"), b"as it is");
    }

    #[test]
    fn a_file_that_became_shorter_is_an_error() {
        let mut reader = Source::File { patches: Vec::new() }.reader(Cursor::new(b"abc".to_vec())).unwrap();
        reader.file.get_mut().clear();
        let error = reader.read(&mut [0; 8]).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::UnexpectedEof);
    }

    #[test]
    fn impossible_parts_are_refused() {
        let mut patches = Patches::default();
        patches.remove(0..5);
        patches.remove(4..6);
        assert_eq!(patches.finish(100), None);
        let mut patches = Patches::default();
        patches.remove(0..101);
        assert_eq!(patches.finish(100), None);
        let mut patches = Patches::default();
        (0..300_000).for_each(|n| patches.remove(n * 2..n * 2 + 1));
        assert_eq!(patches.finish(1_000_000), None);
    }
}
