//! Facts about Matroska and WebM files, and removal of their metadata (RFC 8794, RFC 9559).

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use super::container::{Container, loses_tags, milliseconds};
use crate::scanner::{Scanner, completed, endless};

/// Maximum number of elements that are read. A video that was written into a pipe has one for each picture.
const MAX_ELEMENTS: u32 = 4_000_000;
/// Maximum depth of elements that are read.
const MAX_DEPTH: u32 = 4;
/// Maximum number of elements with tags or attachments. A real file has one or two.
const MAX_TAGS: usize = 1024;
/// Length of the header of an element that every program ignores, bytes.
const VOID: u64 = 9;

/// Segment that is being read.
#[derive(Debug, Default)]
struct Segment {
    found: Container,
    /// Length of a time unit, nanoseconds.
    unit: Option<u64>,
    /// Number of time units.
    duration: Option<f64>,
    width: Option<u64>,
    height: Option<u64>,
    has_picture: bool,
    /// Elements with tags or attached files.
    tags: Vec<Range<u64>>,
    /// The first cluster of pictures and sound.
    first_cluster: Option<Range<u64>>,
    read: u32,
}

/// Reads the facts and the places of metadata.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn read<R: BufRead + Seek>(from: R) -> io::Result<Container> {
    let mut file = Scanner::new(from)?;
    let mut segment = Segment::default();
    if !completed(segment.file(&mut file))? {
        segment.found.patches.set_partial();
    }
    let mut found = segment.found;
    // By the standard, the unit is a millisecond if the file names none.
    let nanoseconds = segment.duration.unwrap_or_default() * segment.unit.unwrap_or(1_000_000) as f64;
    found.duration_ms = milliseconds(nanoseconds as u64, 1_000_000_000);
    if let (Some(width @ 1..=65_535), Some(height @ 1..=65_535)) = (segment.width, segment.height) {
        found.size = Some((width as u32, height as u32));
    }
    Ok(found)
}

impl Segment {
    fn file<R: BufRead + Seek>(&mut self, file: &mut Scanner<R>) -> io::Result<()> {
        let all = 0..file.len();
        match self.elements(file, all, 0) {
            // A recording that was never finished. Everything before its end was seen.
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {}
            read => read?,
        }
        for tags in &self.tags {
            if tags.end - tags.start >= VOID && loses_tags(file, tags, self.has_picture)? {
                self.found.patches.overwrite(tags.clone(), void(tags.end - tags.start));
            }
        }
        match &self.first_cluster {
            Some(first) if self.has_picture => self.found.examine_stream(file, first),
            _ => Ok(()),
        }
    }

    fn elements<R: BufRead + Seek>(
        &mut self,
        file: &mut Scanner<R>,
        mut part: Range<u64>,
        depth: u32,
    ) -> io::Result<()> {
        while part.start < part.end {
            self.read += 1;
            if self.read > MAX_ELEMENTS || self.tags.len() > MAX_TAGS || depth > MAX_DEPTH {
                return Err(endless());
            }
            file.go_to(part.start)?;
            let id = number(file, false)?;
            let len = number(file, true)?;
            if file.at() > part.end {
                return Err(endless());
            }
            let content = file.at()..len.map_or(part.end, |len| file.at().saturating_add(len).min(part.end));
            match id {
                // Segment, information, tracks, a track, its picture.
                Some(0x1853_8067 | 0x1549_a966 | 0x1654_ae6b | 0xae | 0xe0) => {
                    self.elements(file, content.clone(), depth + 1)?;
                }
                Some(0x2a_d7b1) => self.unit = Some(value(file, &content)?),
                Some(0x4489) => {
                    let bits = value(file, &content)?;
                    self.duration = Some(match content.end - content.start {
                        4 => f64::from(f32::from_bits(bits as u32)),
                        _ => f64::from_bits(bits),
                    });
                }
                Some(0xb0) => self.width = self.width.or(Some(value(file, &content)?)),
                Some(0xba) => self.height = self.height.or(Some(value(file, &content)?)),
                // The kind of a track. Subtitles and data lie between the pictures, and may be a route.
                Some(0x83) => match value(file, &content)? {
                    1 => self.has_picture = true,
                    2 => {}
                    _ => self.found.patches.set_partial(),
                },
                // Tags, attachments.
                Some(0x1254_c367 | 0x1941_a469) => self.tags.push(part.start..content.end),
                Some(0x1f43_b675) => {
                    self.first_cluster.get_or_insert_with(|| content.clone());
                    // A cluster of unknown length ends with the first element that is not a part of it.
                    if len.is_none() {
                        part.start = content.start;
                        continue;
                    }
                }
                _ if len.is_none() => return Err(endless()),
                _ => {}
            }
            part.start = content.end;
        }
        Ok(())
    }
}

/// Reads a number of variable length. Returns `None` for a length that is unknown.
fn number<R: BufRead + Seek>(file: &mut Scanner<R>, is_len: bool) -> io::Result<Option<u64>> {
    let first = file.byte()?;
    let more = first.leading_zeros();
    if more > 7 {
        return Err(endless());
    }
    let mask = if is_len { 0x7f_u8 >> more } else { 0xff };
    let mut number = u64::from(first & mask);
    let mut unknown = first & mask == mask;
    for _ in 0..more {
        let byte = file.byte()?;
        unknown &= byte == 0xff;
        number = number << 8 | u64::from(byte);
    }
    Ok((!is_len || !unknown).then_some(number))
}

/// Reads an integer, or the bits of a fraction.
fn value<R: BufRead + Seek>(file: &mut Scanner<R>, place: &Range<u64>) -> io::Result<u64> {
    Ok(file.part(place, 8)?.iter().fold(0, |value, byte| value << 8 | u64::from(*byte)))
}

/// Returns the header of an element of this length, at least [`VOID`] bytes, that every program ignores.
fn void(len: u64) -> Vec<u8> {
    let mut header = vec![0xec];
    header.extend(((len - VOID) | 1 << 56).to_be_bytes());
    header
}
