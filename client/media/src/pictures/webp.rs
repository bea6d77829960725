//! Structure of WebP files (RFC 9649).

use std::io;
use std::io::{BufRead, Seek};

use image::metadata::Orientation;

use super::exif;
use super::structure::Structure;
use crate::scanner::{Scanner, ended};

/// Length of the header of the file, bytes: `RIFF`, its length, `WEBP`.
const HEADER: u64 = 12;
/// Flag of a file with EXIF metadata.
const HAS_EXIF: u8 = 0x08;
/// Flag of a file with XMP metadata.
const HAS_XMP: u8 = 0x04;
/// Flag of an animation.
const IS_ANIMATED: u8 = 0x02;

/// Reads the structure of a WebP file.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(from: R) -> io::Result<Structure> {
    let mut file = Scanner::new(from)?;
    // The decoder has a second copy with transparency, or one for each plane of colour.
    let mut found = Structure::new(false, 3);
    let mut flags = None;
    file.go_to(4)?;
    let end = (8 + u64::from(u32::from_le_bytes(file.array()?))).min(file.len());
    found.patches.remove(end..file.len());
    ended(chunks(&mut file, end, &mut found, &mut flags))?;

    if found.patches.saved() > 0 {
        if let Some((position, value)) = flags {
            let exif = if found.orientation == Orientation::NoTransforms { 0 } else { HAS_EXIF };
            found.patches.replace(position..position + 1, vec![value & !(HAS_EXIF | HAS_XMP) | exif]);
        }
        let len = file.len().saturating_sub(found.patches.saved()).saturating_sub(8);
        found.patches.replace(4..8, (len as u32).to_le_bytes().to_vec());
    }
    Ok(found)
}

/// Reads the chunks, and stores position and value of the flags.
fn chunks<R: BufRead + Seek>(
    file: &mut Scanner<R>,
    end: u64,
    found: &mut Structure,
    flags: &mut Option<(u64, u8)>,
) -> io::Result<()> {
    file.go_to(HEADER)?;
    while file.at() < end {
        let start = file.at();
        let kind: [u8; 4] = file.array()?;
        let len = u64::from(u32::from_le_bytes(file.array()?));
        let data = file.at()..file.at() + len;
        // A chunk has an even length.
        let next = (data.end + len % 2).min(end);
        match &kind {
            b"VP8X" => {
                let value = file.byte()?;
                *flags = Some((data.start, value));
                found.keep |= value & IS_ANIMATED != 0;
            }
            b"VP8L" => found.lossless = true,
            b"VP8 " | b"ALPH" | b"ICCP" | b"ANIM" | b"ANMF" => {}
            b"EXIF" => {
                found.orientation = exif::orientation(&file.part(&data, exif::MAX_LEN)?);
                let kept = match found.orientation {
                    Orientation::NoTransforms => Vec::new(),
                    turned => {
                        let exif = exif::only(turned);
                        [b"EXIF", (exif.len() as u32).to_le_bytes().as_slice(), &exif].concat()
                    }
                };
                found.patches.replace(start..next, kept);
            }
            _ => found.patches.remove(start..next),
        }
        file.go_to(next)?;
    }
    Ok(())
}
