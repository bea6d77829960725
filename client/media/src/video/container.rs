//! What the container of a video or a recording tells.

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use crate::scanner::{Scanner, contains};
use crate::source::Patches;

/// Maximum duration that is believed, milliseconds: 30 days.
const MAX_DURATION: u64 = 30 * 24 * 60 * 60 * 1000;
/// Maximum length of the tags of a recording that stay, bytes. They may contain a cover.
const MAX_TAGS: usize = 8 * 1024 * 1024;
/// Parts of the names of tags for a place, in lower case.
const PLACE_TAGS: [&[u8]; 5] = [b"location", b"latitude", b"gpsl", b"gpsc", b"\xa9xyz"];
/// Number of bytes at the beginning of the pictures that are searched for metadata.
const FIRST_PICTURE: usize = 256 * 1024;
/// Beginnings of metadata inside of pictures: that of AVCHD in H.264, and EXIF in Motion JPEG.
const IN_STREAM: [&[u8]; 3] = [AVCHD, b"Exif\0\0II*\0", b"Exif\0\0MM\0*"];
/// Identifier of the metadata of AVCHD.
pub(crate) const AVCHD: &[u8] = b"\x17\xee\x8c\x60\xf8\x4d\x11\xd9\x8c\xd6\x08\x00\x20\x0c\x9a\x66";

/// Facts about a video or a recording, and where it says at which place it was recorded.
#[derive(Debug, Default)]
pub(crate) struct Container {
    /// Width and height as displayed, pixels.
    pub(crate) size: Option<(u32, u32)>,
    /// Duration, in milliseconds.
    pub(crate) duration_ms: Option<u64>,
    /// True if the samples are described in fragments. The duration may then be that of the first one.
    pub(crate) is_fragmented: bool,
    /// Replacements that remove the place.
    pub(crate) patches: Patches,
    /// True if the replacements remove subtitles.
    pub(crate) loses_subtitles: bool,
}

impl Container {
    /// Stores that metadata remains, if a camera has written it into the pictures that begin in this part.
    pub(crate) fn examine_stream<R: BufRead + Seek>(
        &mut self,
        file: &mut Scanner<R>,
        part: &Range<u64>,
    ) -> io::Result<()> {
        let first = file.part(part, FIRST_PICTURE)?;
        if IN_STREAM.iter().any(|mark| contains(&first, mark)) {
            self.patches.set_partial();
        }
        Ok(())
    }
}

/// Returns whether tags are removed. A video loses all. Music keeps title and cover, unless it names a place.
pub(crate) fn loses_tags<R: BufRead + Seek>(
    file: &mut Scanner<R>,
    tags: &Range<u64>,
    has_picture: bool,
) -> io::Result<bool> {
    if has_picture || tags.end - tags.start > MAX_TAGS as u64 {
        return Ok(true);
    }
    let tags = file.part(tags, MAX_TAGS)?.to_ascii_lowercase();
    Ok(PLACE_TAGS.iter().any(|name| contains(&tags, name)))
}

/// Returns a duration, milliseconds, from a number of time units. Returns `None` if it is unknown or
/// cannot be true.
pub(crate) fn milliseconds(units: u64, per_second: u32) -> Option<u64> {
    let ms = u128::from(units) * 1000 / u128::from(per_second.max(1));
    u64::try_from(ms).ok().filter(|ms| (1..=MAX_DURATION).contains(ms))
}
