//! A track of an MP4 or MOV file: what it contains, and where its samples are (ISO/IEC 14496-12,
//! section 8.7).

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;
use std::slice::ChunksExact;

use crate::boxes::{BoxHeader, BoxReader};
use crate::scanner::Scanner;

/// Maximum length of a table, bytes: enough for 36 hours with 60 pictures a second.
const MAX_TABLE: usize = 32 * 1024 * 1024;
/// Length of the beginning of the table of formats that describes a sound, bytes.
const SOUND_FORMAT: usize = 80;

/// A track, with the places of its tables.
#[derive(Debug, Default)]
pub(crate) struct Track {
    handler: [u8; 4],
    width: u32,
    height: u32,
    formats: Range<u64>,
    /// Number of samples in each run of chunks.
    runs: Range<u64>,
    /// Lengths of the samples.
    sizes: Range<u64>,
    /// Positions of the chunks.
    offsets: Range<u64>,
    /// True if a position has 8 bytes instead of 4.
    is_wide: bool,
}

/// Length of a sound that QuickTime describes in its old way: the table of lengths then counts
/// moments, not bytes.
#[derive(Debug, Clone, Copy)]
struct Packet {
    samples: u64,
    bytes: u64,
}

impl Track {
    /// Reads what a track contains.
    pub(crate) fn begin<R: BufRead + Seek>(boxes: &mut BoxReader<R>, trak: &BoxHeader) -> io::Result<Self> {
        let mut track = Self::default();
        if let Some(media) = boxes.find(trak.content.clone(), b"mdia")?
            && let Some(handler) = boxes.find(media.content, b"hdlr")?
        {
            boxes.file.go_to(handler.content.start + 8)?;
            track.handler = boxes.file.array()?;
        }
        Ok(track)
    }

    /// Returns whether it contains pictures.
    pub(crate) fn is_picture(&self) -> bool {
        matches!(&self.handler, b"vide" | b"auxv" | b"pict")
    }

    /// Returns whether it contains pictures, sound, or their time code.
    pub(crate) fn is_needed(&self) -> bool {
        self.is_picture() || matches!(&self.handler, b"soun" | b"tmcd")
    }

    /// Returns whether it contains subtitles or the names of chapters.
    pub(crate) fn is_text(&self) -> bool {
        matches!(&self.handler, b"sbtl" | b"subt" | b"text" | b"clcp" | b"subp")
    }

    /// Returns the size of a video as it is displayed, pixels.
    pub(crate) fn size(&self) -> Option<(u32, u32)> {
        (&self.handler == b"vide" && self.width > 0 && self.height > 0).then_some((self.width, self.height))
    }

    /// Reads the size of the picture as it is displayed.
    pub(crate) fn header<R: BufRead + Seek>(
        &mut self,
        file: &mut Scanner<R>,
        part: &Range<u64>,
    ) -> io::Result<()> {
        file.go_to(part.start)?;
        let [version, ..] = file.array::<4>()?;
        let matrix = part.start + if version == 1 { 52 } else { 40 };
        file.go_to(matrix)?;
        let across = u32::from_be_bytes(file.array()?);
        file.go_to(matrix + 36)?;
        // Whole and fractional part have 16 bits each.
        let [width, height] = [file.array()?, file.array()?].map(|size| u32::from_be_bytes(size) >> 16);
        (self.width, self.height) = if across == 0 { (height, width) } else { (width, height) };
        Ok(())
    }

    /// Stores the place of a table.
    pub(crate) fn add_table(&mut self, table: &BoxHeader) {
        let place = table.content.clone();
        match &table.kind {
            b"stsd" => self.formats = place,
            b"stsc" => self.runs = place,
            b"stsz" => self.sizes = place,
            kind => (self.offsets, self.is_wide) = (place, kind == b"co64"),
        }
    }

    /// Returns the parts of the file that contain the samples. Returns `None` if the tables do not
    /// tell, or if there are more than `max` parts.
    pub(crate) fn chunks<R: BufRead + Seek>(
        &self,
        file: &mut Scanner<R>,
        max: usize,
    ) -> io::Result<Option<Vec<Range<u64>>>> {
        let formats = file.part(&self.formats, SOUND_FORMAT)?;
        let runs = file.part(&self.runs, MAX_TABLE)?;
        let sizes = file.part(&self.sizes, MAX_TABLE)?;
        let offsets = file.part(&self.offsets, MAX_TABLE)?;
        let offsets = entries(&offsets, 4, if self.is_wide { 8 } else { 4 }).filter(|all| all.len() <= max);
        Ok(offsets.and_then(|offsets| self.places(offsets, &runs, &sizes, &formats)))
    }

    fn places(
        &self,
        offsets: ChunksExact<'_, u8>,
        runs: &[u8],
        sizes: &[u8],
        formats: &[u8],
    ) -> Option<Vec<Range<u64>>> {
        let mut runs = entries(runs, 4, 12)?.peekable();
        // The length of every sample, or 0 if the table lists them.
        let common = number(sizes.get(4..8)?);
        let mut sizes = if common == 0 { entries(sizes, 8, 4)? } else { sizes[..0].chunks_exact(4) };
        let is_sound = &self.handler == b"soun";
        let packet = Packet::of(formats).filter(|_| is_sound);
        if is_sound && common == 1 && packet.is_none() {
            return None;
        }
        let (mut chunks, mut samples) = (Vec::with_capacity(offsets.len()), 0);
        for (chunk, start) in (1_u64..).zip(offsets.map(number)) {
            while let Some(run) = runs.next_if(|run| number(&run[..4]) <= chunk) {
                samples = number(&run[4..8]);
            }
            let len = match (common, packet) {
                (0, _) => sizes.by_ref().take(usize::try_from(samples).ok()?).map(number).sum(),
                (_, Some(packet)) => (samples * common).max(samples.div_ceil(packet.samples) * packet.bytes),
                (_, None) => samples * common,
            };
            chunks.push(start..start.checked_add(len)?);
        }
        Some(chunks)
    }
}

impl Packet {
    /// Reads the first format of a sound (QuickTime File Format, "Sound sample descriptions").
    fn of(formats: &[u8]) -> Option<Self> {
        let field = |at: usize, len: usize| formats.get(at..at + len).map(number);
        let (samples, bytes) = match (field(24, 2)?, formats.get(12..16)?) {
            (0, b"raw " | b"twos" | b"sowt" | b"NONE") => (1, field(32, 2)? * field(34, 2)? / 8),
            (0, b"ulaw" | b"alaw") => (1, field(32, 2)?),
            (0, b"ima4") => (64, field(32, 2)? * 34),
            (1, _) => (field(44, 4)?, field(52, 4)?),
            (2, _) => (field(76, 4)?, field(72, 4)?),
            _ => return None,
        };
        (samples > 0 && bytes > 0).then_some(Self { samples, bytes })
    }
}

/// Returns the entries of a table. They have `len` bytes each, and follow their number, which is at `at`.
fn entries(table: &[u8], at: usize, len: usize) -> Option<ChunksExact<'_, u8>> {
    let count = usize::try_from(number(table.get(at..at + 4)?)).ok()?;
    Some(table[at + 4..].get(..count.checked_mul(len)?)?.chunks_exact(len))
}

/// Reads a number of at most 8 bytes.
fn number(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
}
