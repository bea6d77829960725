//! Structure of PNG files (W3C PNG, third edition).

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use image::metadata::Orientation;

use super::exif;
use super::structure::Structure;
use crate::scanner::{Scanner, ended};

/// Length of the signature, bytes.
const SIGNATURE: u64 = 8;
/// Length of a chunk without its data, bytes: length, type and checksum.
const FRAME: u64 = 12;
/// Maximum length of the keyword of a text, bytes, with the zero at its end.
const KEYWORD: usize = 80;
/// Keywords of the drawings of draw.io, Excalidraw and PlantUML.
const DRAWINGS: [&[u8]; 4] = [b"mxfile", b"mxGraphModel", b"application/vnd.excalidraw+json", b"plantuml"];

/// Extent of the removal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Removal {
    /// Everything that does not change how the picture looks.
    All,
    /// The same, but for the texts in which some programs store a drawing, so that it can be edited again.
    Personal,
}

/// Reads the structure of a PNG file.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(from: R, removal: Removal) -> io::Result<Structure> {
    let mut file = Scanner::new(from)?;
    let mut found = Structure::new(true, 1);
    ended(chunks(&mut file, removal, &mut found))?;
    Ok(found)
}

fn chunks<R: BufRead + Seek>(
    file: &mut Scanner<R>,
    removal: Removal,
    found: &mut Structure,
) -> io::Result<()> {
    file.go_to(SIGNATURE)?;
    loop {
        let start = file.at();
        let len = u64::from(u32::from_be_bytes(file.array()?));
        let kind: [u8; 4] = file.array()?;
        let data = file.at()..file.at() + len;
        let end = (start + FRAME + len).min(file.len());
        match &kind {
            b"IEND" => {
                // Some programs leave the rest of an earlier, larger picture behind the end.
                found.patches.remove(end..file.len());
                return Ok(());
            }
            b"acTL" => found.keep |= u32::from_be_bytes(file.array()?) > 1,
            // Colours other than sRGB, which are usually those of a high dynamic range.
            b"cICP" => found.keep |= file.array::<2>()? != [1, 13],
            b"eXIf" => {
                found.orientation = exif::orientation(&file.part(&data, exif::MAX_LEN)?);
                let kept = match found.orientation {
                    Orientation::NoTransforms => Vec::new(),
                    turned => chunk(*b"eXIf", &exif::only(turned)),
                };
                found.patches.replace(start..end, kept);
            }
            _ if is_removed(file, kind, &data, removal)? => found.patches.remove(start..end),
            _ => {}
        }
        file.go_to(end)?;
    }
}

fn is_removed<R: BufRead + Seek>(
    file: &mut Scanner<R>,
    kind: [u8; 4],
    data: &Range<u64>,
    removal: Removal,
) -> io::Result<bool> {
    Ok(match &kind {
        // Colours, transparency, size of a pixel, and animation.
        b"tRNS" | b"cHRM" | b"gAMA" | b"iCCP" | b"sBIT" | b"sRGB" | b"cICP" | b"mDCV" | b"cLLI" | b"bKGD"
        | b"hIST" | b"pHYs" | b"sPLT" | b"fcTL" | b"fdAT" => false,
        b"tEXt" | b"zTXt" | b"iTXt" if removal == Removal::Personal => {
            let text = file.part(data, KEYWORD)?;
            !DRAWINGS.contains(&text.split(|byte| *byte == 0).next().unwrap_or_default())
        }
        _ => kind[0].is_ascii_lowercase(),
    })
}

/// Returns a chunk with its length and checksum.
pub(crate) fn chunk(kind: [u8; 4], data: &[u8]) -> Vec<u8> {
    let checked = [&kind, data].concat();
    let mut bytes = (data.len() as u32).to_be_bytes().to_vec();
    bytes.extend(&checked);
    bytes.extend(checksum(&checked).to_be_bytes());
    bytes
}

/// Returns the CRC-32 of a short text.
fn checksum(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(u32::MAX, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| (crc >> 1) ^ (0xedb8_8320 * (crc & 1)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checksums_are_those_of_the_standard() {
        // The check value of CRC-32, and the last chunk of every PNG file.
        assert_eq!(checksum(b"123456789"), 0xcbf4_3926);
        assert_eq!(chunk(*b"IEND", b""), b"\0\0\0\0IEND\xae\x42\x60\x82");
    }
}
