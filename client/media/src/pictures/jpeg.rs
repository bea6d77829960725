//! Structure of JPEG files (ITU-T T.81, annex B).
//!
//! Metadata is everything that does not change how the picture looks. Besides EXIF, XMP and IPTC,
//! it includes what some phones append to the picture: a second picture or a short video, each
//! with the place where it was taken.

use std::io;
use std::io::{BufRead, Seek};

use image::metadata::Orientation;

use super::exif;
use super::structure::Structure;
use crate::scanner::{Scanner, ended, endless};

/// Maximum number of scans. Encoders write about 10. Each scan takes as long to decode as a whole
/// picture, however short it is.
const MAX_SCANS: u32 = 100;
/// Number of bytes that identify the content of a segment.
const NAME: usize = 12;

/// Reads the structure of a JPEG file.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(from: R) -> io::Result<Structure> {
    let (file, found) = (Scanner::new(from)?, Structure::new(false, 1));
    let mut walk = Walk { file, found, exif: false, components: 0, scans: 0 };
    if !ended(walk.segments())? {
        walk.found.patches.set_partial();
        walk.found.fault = Some("it has too many scans");
    }
    Ok(walk.found)
}

struct Walk<R> {
    file: Scanner<R>,
    found: Structure,
    /// True if EXIF metadata was found.
    exif: bool,
    /// Number of components in a scan of a picture that is not progressive: brightness and colours.
    components: u8,
    scans: u32,
}

impl<R: BufRead + Seek> Walk<R> {
    fn segments(&mut self) -> io::Result<()> {
        loop {
            // Decoders also ignore bytes between segments.
            self.file.skip_past(0xff)?;
            let start = self.file.at() - 1;
            let mut marker = self.file.byte()?;
            while marker == 0xff {
                marker = self.file.byte()?;
            }
            match marker {
                // Data of a scan, or a marker without content.
                0x00 | 0x01 | 0xd0..=0xd8 => {}
                0xd9 => {
                    self.found.patches.remove(self.file.at()..self.file.len());
                    return Ok(());
                }
                _ => self.segment(start, marker)?,
            }
        }
    }

    fn segment(&mut self, start: u64, marker: u8) -> io::Result<()> {
        let content = self.file.at() + 2;
        let end = self.file.at() + u64::from(u16::from_be_bytes(self.file.array()?)).max(2);
        match marker {
            0xda => {
                self.scans += 1;
                if self.scans > MAX_SCANS {
                    return Err(endless());
                }
                // The decoder mixes up the colours if each component has a scan of its own.
                if self.file.byte()? < self.components {
                    self.found.keep = true;
                    self.found.fault = Some("its colours are stored in an unusual order");
                }
            }
            0xc0 | 0xc1 => {
                self.file.go_to(content + 5)?;
                self.components = self.file.byte()?;
            }
            // A progressive picture: the decoder keeps the coefficients of all scans.
            0xc2 | 0xc6 | 0xca | 0xce => self.found.memory = 3,
            0xe0..=0xef | 0xfe => {
                let name = self.file.part(&(content..end), NAME)?;
                let needed = match marker {
                    0xe0 => name.starts_with(b"JFIF\0"),
                    0xe2 => name.starts_with(b"ICC_PROFILE\0"),
                    // Says how the colours are encoded.
                    0xee => name.starts_with(b"Adobe"),
                    _ => false,
                };
                if !needed {
                    let kept = match marker {
                        0xe1 if name.starts_with(exif::PREFIX) => self.orientation(content, end)?,
                        _ => Vec::new(),
                    };
                    self.found.patches.replace(start..end.min(self.file.len()), kept);
                }
            }
            _ => {}
        }
        self.file.go_to(end)
    }

    /// Returns the segment that replaces EXIF metadata.
    fn orientation(&mut self, content: u64, end: u64) -> io::Result<Vec<u8>> {
        if self.exif {
            return Ok(Vec::new());
        }
        self.exif = true;
        self.found.orientation = exif::orientation(&self.file.part(&(content..end), exif::MAX_LEN)?);
        if self.found.orientation == Orientation::NoTransforms {
            return Ok(Vec::new());
        }
        let exif = [exif::PREFIX, &exif::only(self.found.orientation)].concat();
        // The metadata has a fixed length of 32 bytes, and the length includes its own 2 bytes.
        Ok([&[0xff, 0xe1, 0, exif.len() as u8 + 2], exif.as_slice()].concat())
    }
}
