//! Boxes, the parts of MP4, MOV, M4A, HEIC and AVIF files (ISO/IEC 14496-12).

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use crate::scanner::{Scanner, endless};

/// Maximum number of boxes that are read. A video in fragments has about ten for each fragment.
const MAX_BOXES: u32 = 1_000_000;

/// Reader of boxes.
#[derive(Debug)]
pub(crate) struct BoxReader<R> {
    pub(crate) file: Scanner<R>,
    /// Number of boxes that were read.
    read: u32,
}

/// Header of a box.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BoxHeader {
    /// Type of the box.
    pub(crate) kind: [u8; 4],
    /// Position of the box.
    pub(crate) start: u64,
    /// Position of its content.
    pub(crate) content: Range<u64>,
}

impl BoxHeader {
    /// Returns the place of the whole box.
    pub(crate) fn whole(&self) -> Range<u64> {
        self.start..self.content.end
    }

    /// Returns the header of a box of the same length that every program ignores.
    pub(crate) fn free(&self) -> Vec<u8> {
        let len = self.content.end - self.start;
        match u32::try_from(len) {
            Ok(len) => [len.to_be_bytes(), *b"free"].concat(),
            Err(_) => [[0, 0, 0, 1], *b"free"].concat().into_iter().chain(len.to_be_bytes()).collect(),
        }
    }
}

impl<R: BufRead + Seek> BoxReader<R> {
    /// Starts at the beginning of a file.
    pub(crate) fn new(from: R) -> io::Result<Self> {
        Ok(Self { file: Scanner::new(from)?, read: 0 })
    }

    /// Reads the header of the next box in a part of the file, and moves the start of the part behind
    /// this box. Returns `None` at the end of the part, or where no box follows.
    pub(crate) fn next(&mut self, part: &mut Range<u64>) -> io::Result<Option<BoxHeader>> {
        let start = part.start;
        if part.end.saturating_sub(start) < 8 {
            return Ok(None);
        }
        self.read += 1;
        if self.read > MAX_BOXES {
            return Err(endless());
        }
        self.file.go_to(start)?;
        let size = u32::from_be_bytes(self.file.array()?);
        let kind = self.file.array()?;
        let len = match size {
            // Up to the end of the file.
            0 => part.end - start,
            1 => u64::from_be_bytes(self.file.array()?),
            size => u64::from(size),
        };
        let content = self.file.at();
        let end = start.saturating_add(len).min(part.end);
        if end < content {
            return Ok(None);
        }
        part.start = end;
        Ok(Some(BoxHeader { kind, start, content: content..end }))
    }

    /// Returns the first box of a type in a part of the file.
    pub(crate) fn find(&mut self, mut part: Range<u64>, kind: &[u8; 4]) -> io::Result<Option<BoxHeader>> {
        while let Some(header) = self.next(&mut part)? {
            if &header.kind == kind {
                return Ok(Some(header));
            }
        }
        Ok(None)
    }

    /// Returns the part of a `meta` box that contains boxes. QuickTime files have no version there.
    pub(crate) fn inside_meta(&mut self, meta: &BoxHeader) -> io::Result<Range<u64>> {
        self.file.go_to(meta.content.start)?;
        let [_, kind] = [self.file.array::<4>()?, self.file.array()?];
        let version = if &kind == b"hdlr" { 0 } else { 4 };
        Ok(meta.content.start + version..meta.content.end)
    }
}
