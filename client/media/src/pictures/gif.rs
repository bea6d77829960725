//! Structure of GIF files (GIF89a).

use std::io;
use std::io::{BufRead, Seek};

use super::structure::Structure;
use crate::scanner::{Scanner, ended};

/// Reads the structure of a GIF file.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(from: R) -> io::Result<Structure> {
    let mut file = Scanner::new(from)?;
    // The decoder has a second copy of a frame that is smaller than the picture.
    let mut found = Structure::new(true, 2);
    ended(blocks(&mut file, &mut found))?;
    Ok(found)
}

fn blocks<R: BufRead + Seek>(file: &mut Scanner<R>, found: &mut Structure) -> io::Result<()> {
    let mut frames = 0;
    // Signature, width and height.
    file.go_to(10)?;
    let [flags, _, _] = file.array()?;
    skip_colours(file, flags)?;
    loop {
        let start = file.at();
        match file.byte()? {
            0x2c => {
                let [.., flags] = file.array::<9>()?;
                skip_colours(file, flags)?;
                file.byte()?;
                skip_data(file)?;
                frames += 1;
                found.keep = frames > 1;
            }
            0x21 => {
                let needed = match file.byte()? {
                    // Delay and transparency, or a text in the picture.
                    0xf9 | 0x01 => true,
                    0xff => {
                        let name = file.array::<12>()?;
                        file.go_to(start + 2)?;
                        [b"NETSCAPE2.0", b"ANIMEXTS1.0", b"ICCRGBG1012"].iter().any(|it| name[1..] == **it)
                    }
                    _ => false,
                };
                skip_data(file)?;
                if !needed {
                    found.patches.remove(start..file.at());
                }
            }
            // The end, or what no decoder reads.
            _ => {
                found.patches.remove(file.at()..file.len());
                return Ok(());
            }
        }
    }
}

/// Skips a table of colours if the flags say that there is one.
fn skip_colours<R: BufRead + Seek>(file: &mut Scanner<R>, flags: u8) -> io::Result<()> {
    let colours = if flags & 0x80 == 0 { 0 } else { 2 << (flags & 7) };
    file.go_to(file.at() + 3 * colours)
}

/// Skips blocks of data, up to an empty one.
fn skip_data<R: BufRead + Seek>(file: &mut Scanner<R>) -> io::Result<()> {
    loop {
        match file.byte()? {
            0 => return Ok(()),
            len => file.go_to(file.at() + u64::from(len))?,
        }
    }
}
