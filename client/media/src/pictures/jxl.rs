//! Metadata of JPEG XL pictures (ISO/IEC 18181-2). The pictures themselves cannot be decoded here.

use std::io;
use std::io::{BufRead, Seek};

use crate::boxes::BoxReader;
use crate::scanner::completed;
use crate::source::Patches;

/// Beginning of a picture without boxes, which has no room for metadata.
const BARE: [u8; 2] = [0xff, 0x0a];

/// Returns the replacements that remove the metadata.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn without_metadata<R: BufRead + Seek>(from: R) -> io::Result<Patches> {
    let mut patches = Patches::default();
    if !completed(remove(&mut BoxReader::new(from)?, &mut patches))? {
        patches.set_partial();
    }
    Ok(patches)
}

fn remove<R: BufRead + Seek>(boxes: &mut BoxReader<R>, patches: &mut Patches) -> io::Result<()> {
    if boxes.file.array()? == BARE {
        return Ok(());
    }
    let mut all = 0..boxes.file.len();
    while let Some(header) = boxes.next(&mut all)? {
        // Signature, brand, level, the picture or a part of it, its index, and its high dynamic range.
        if !matches!(&header.kind, b"JXL " | b"ftyp" | b"jxll" | b"jxlc" | b"jxlp" | b"jxli" | b"jhgm") {
            patches.remove(header.whole());
        }
    }
    patches.remove(all);
    Ok(())
}
