//! Structure of TIFF files (TIFF 6.0), and of the raw files of most cameras, which are built the
//! same way.
//!
//! These files refer to their parts by position. Therefore metadata is overwritten, not removed.
//! A raw file keeps some: the notes of its maker are needed to develop it.

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use image::metadata::Orientation;

use super::structure::Structure;
use crate::scanner::{Scanner, completed, endless};

/// Maximum number of pages that are read. Also ends a file whose pages form a circle.
const MAX_PAGES: u32 = 5000;
/// Maximum number of entries that are read. A directory has about 50.
const MAX_ENTRIES: u32 = 100_000;
/// Length of an entry of a directory, bytes.
const ENTRY: u64 = 12;
/// Tag of the directory of EXIF, whose notes of the maker may name the place.
const EXIF: u16 = 34_665;
/// Tag of the directory of the place.
const PLACE: u16 = 34_853;

/// Reads the structure of a TIFF file. The replacements remove the place, EXIF, XMP and IPTC.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(from: R) -> io::Result<Structure> {
    let mut file = Scanner::new(from)?;
    let big_endian = file.byte()? == b'M';
    // The decoder copies the picture once.
    let mut walk = Walk { file, big_endian, found: Structure::new(true, 2), entries: 0 };
    if !completed(walk.pages())? {
        walk.found.patches.set_partial();
    }
    Ok(walk.found)
}

struct Walk<R> {
    file: Scanner<R>,
    big_endian: bool,
    found: Structure,
    /// Number of entries that were read.
    entries: u32,
}

/// Entry of a directory.
struct Entry {
    tag: u16,
    /// Position of the value, or the value itself if it is short.
    value: u32,
    /// Place of the value.
    place: Range<u64>,
}

impl<R: BufRead + Seek> Walk<R> {
    fn pages(&mut self) -> io::Result<()> {
        self.file.go_to(4)?;
        for page in 0..MAX_PAGES {
            let position = u64::from(self.long()?);
            if position == 0 {
                return Ok(());
            }
            self.found.keep |= page > 0;
            self.file.go_to(position)?;
            let count = u64::from(self.short()?);
            for number in 0..count {
                let entry = self.entry(position + 2 + number * ENTRY)?;
                self.examine(&entry, page)?;
            }
            self.file.go_to(position + 2 + count * ENTRY)?;
        }
        Err(endless())
    }

    fn examine(&mut self, entry: &Entry, page: u32) -> io::Result<()> {
        match entry.tag {
            // Orientation.
            274 if page == 0 => {
                self.file.go_to(entry.place.start)?;
                let number = u8::try_from(self.short()?).unwrap_or(0);
                self.found.orientation = Orientation::from_exif(number).unwrap_or(Orientation::NoTransforms);
            }
            // Further pictures, an embedded JPEG file, and the private data of a raw file: each has metadata of its own.
            330 | 513 | 50_740 => {
                self.found.keep |= entry.tag == 330;
                self.found.patches.set_partial();
            }
            // XMP, IPTC, Photoshop's copy of it, the position on a map (GeoTIFF), and C2PA.
            700 | 33_723 | 34_377 | 33_922 | 34_264 | 34_736 | 34_737 | 52_545 => {
                self.found.patches.overwrite(entry.place.clone(), Vec::new());
            }
            EXIF | PLACE => self.remove_directory(u64::from(entry.value))?,
            _ => {}
        }
        Ok(())
    }

    /// Overwrites a directory and the values of its entries.
    fn remove_directory(&mut self, position: u64) -> io::Result<()> {
        self.file.go_to(position)?;
        let count = u64::from(self.short()?);
        let directory = position..(position + 2 + count * ENTRY).min(self.file.len());
        for number in 0..count {
            let entry = self.entry(position + 2 + number * ENTRY)?;
            if entry.tag == PLACE {
                self.found.patches.set_partial();
            }
            if !directory.contains(&entry.place.start) {
                self.found.patches.overwrite(entry.place, Vec::new());
            }
        }
        self.found.patches.overwrite(directory, Vec::new());
        Ok(())
    }

    fn entry(&mut self, position: u64) -> io::Result<Entry> {
        self.entries += 1;
        if self.entries > MAX_ENTRIES {
            return Err(endless());
        }
        self.file.go_to(position)?;
        let (tag, kind) = (self.short()?, self.short()?);
        let (count, value) = (self.long()?, self.long()?);
        let size = match kind {
            3 | 8 => 2,
            4 | 9 | 11 | 13 => 4,
            5 | 10 | 12 => 8,
            _ => 1,
        };
        let len = u64::from(count) * size;
        let start = if len <= 4 { position + 8 } else { u64::from(value) };
        let end = (start + len).min(self.file.len());
        Ok(Entry { tag, value, place: start..end })
    }

    fn short(&mut self) -> io::Result<u16> {
        let bytes = self.file.array()?;
        Ok(if self.big_endian { u16::from_be_bytes(bytes) } else { u16::from_le_bytes(bytes) })
    }

    fn long(&mut self) -> io::Result<u32> {
        let bytes = self.file.array()?;
        Ok(if self.big_endian { u32::from_be_bytes(bytes) } else { u32::from_le_bytes(bytes) })
    }
}
