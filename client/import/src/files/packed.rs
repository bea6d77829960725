//! A file in a zip, read in any order. Videos and inner zips need that, and an unpacked copy would leave them on the disk unencrypted.

use std::io::{self, ErrorKind};
use std::ops::Range;
use std::sync::Arc;

use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZFlush};
use parking_lot::Mutex;
use posthouse_media::FileContent;
use rawzip::{ReaderAt, ZipArchive, ZipArchiveEntryWayfinder};

/// Maximum number of saved states of the decompressor. Each takes about 43 KiB.
const MAX_CHECKPOINTS: u64 = 128;
/// Minimum distance between them, bytes.
const MIN_DISTANCE: u64 = 4 * 1024 * 1024;
/// Number of bytes that are read or skipped at once.
const STEP: usize = 64 * 1024;

pub(super) struct ZipContent(pub(super) Arc<dyn FileContent>);

impl ReaderAt for ZipContent {
    fn read_at(&self, buffer: &mut [u8], position: u64) -> io::Result<usize> {
        self.0.read_at(position, buffer)
    }
}

/// An entry in the directory of a zip.
#[derive(Clone)]
pub(super) struct Packed {
    pub(super) zip: Arc<ZipArchive<ZipContent>>,
    pub(super) position: ZipArchiveEntryWayfinder,
    pub(super) is_deflated: bool,
    pub(super) checksum: u32,
}

impl Packed {
    pub(super) fn open(&self) -> io::Result<Unpacked> {
        let (start, end) = self.zip.get_entry(self.position).map_err(|_| damaged())?.compressed_data_range();
        let size = self.position.uncompressed_size_hint();
        Ok(Unpacked {
            data: Slice { content: self.zip.get_ref().0.clone(), range: start..end },
            size,
            inflater: self.is_deflated.then(|| Mutex::new(Inflater::new(size))),
            checksum: self.checksum,
            checked: Mutex::default(),
        })
    }
}

/// The content of an entry. It is never longer than the directory says. Reading all of it in order verifies its checksum.
pub(super) struct Unpacked {
    data: Slice,
    size: u64,
    inflater: Option<Mutex<Inflater>>,
    checksum: u32,
    /// Length and checksum of what was read from the start, without a gap.
    checked: Mutex<(u64, crc32fast::Hasher)>,
}

impl FileContent for Unpacked {
    fn size(&self) -> io::Result<u64> {
        Ok(self.size)
    }

    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let buffer = at_most(buffer, self.size.saturating_sub(position));
        if buffer.is_empty() {
            return Ok(0);
        }
        let read = match &self.inflater {
            Some(inflater) => inflater.lock().read_at(&self.data, position, buffer)?,
            None => self.data.read_at(position, buffer)?,
        };
        let (length, hash) = &mut *self.checked.lock();
        let end = position + read as u64;
        if (position..end).contains(length) {
            hash.update(&buffer[(*length - position) as usize..read]);
            *length = end;
        }
        let differs = *length == self.size && hash.clone().finalize() != self.checksum;
        if read == 0 || differs { Err(damaged()) } else { Ok(read) }
    }
}

pub(super) struct Slice {
    pub(super) content: Arc<dyn FileContent>,
    pub(super) range: Range<u64>,
}

impl FileContent for Slice {
    fn size(&self) -> io::Result<u64> {
        Ok(self.range.end - self.range.start)
    }

    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let position = self.range.start.saturating_add(position);
        self.content.read_at(position, at_most(buffer, self.range.end.saturating_sub(position)))
    }
}

#[derive(Clone)]
struct Checkpoint {
    state: Box<InflateState>,
    consumed: u64,
    written: u64,
}

/// Deflate can only be read forwards. This goes back by continuing from an earlier state.
struct Inflater {
    current: Checkpoint,
    earlier: Vec<Checkpoint>,
    distance: u64,
    input: Vec<u8>,
    unread: Range<usize>,
}

impl Inflater {
    fn new(size: u64) -> Self {
        let current = Checkpoint { state: InflateState::new_boxed(DataFormat::Raw), consumed: 0, written: 0 };
        let distance = MIN_DISTANCE.max(size / MAX_CHECKPOINTS);
        Self { earlier: vec![current.clone()], current, distance, input: vec![0; STEP], unread: 0..0 }
    }

    fn read_at(&mut self, data: &Slice, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let nearest = &self.earlier[self.earlier.partition_point(|point| point.written <= position) - 1];
        if !(nearest.written..=position).contains(&self.current.written) {
            (self.current, self.unread) = (nearest.clone(), 0..0);
        }
        let mut skipped = Vec::new();
        while self.current.written < position {
            skipped.resize(STEP, 0);
            self.read(data, at_most(&mut skipped, position - self.current.written))?;
        }
        self.read(data, buffer)
    }

    /// Reads at least one byte.
    fn read(&mut self, data: &Slice, buffer: &mut [u8]) -> io::Result<usize> {
        if self.current.written / self.distance >= self.earlier.len() as u64 {
            self.earlier.push(self.current.clone());
        }
        let buffer = at_most(buffer, self.distance);
        loop {
            if self.unread.is_empty() {
                self.unread = 0..data.read_at(self.current.consumed, &mut self.input)?;
            }
            let done =
                inflate(&mut self.current.state, &self.input[self.unread.clone()], buffer, MZFlush::None);
            self.unread.start += done.bytes_consumed;
            self.current.consumed += done.bytes_consumed as u64;
            self.current.written += done.bytes_written as u64;
            if done.bytes_written > 0 {
                return Ok(done.bytes_written);
            }
            if done.status.is_err() || done.bytes_consumed == 0 {
                return Err(damaged());
            }
        }
    }
}

fn at_most(buffer: &mut [u8], length: u64) -> &mut [u8] {
    let length = length.min(buffer.len() as u64) as usize;
    &mut buffer[..length]
}

fn damaged() -> io::Error {
    io::Error::new(ErrorKind::InvalidData, "a file in the zip is damaged; copy or export it again")
}
