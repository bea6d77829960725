//! Metadata of HEIC, HEIF and AVIF pictures (ISO/IEC 23008-12).
//!
//! The orientation of such a picture is not part of its metadata.

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use image::metadata::Orientation;

use super::exif;
use super::heif_tables::{Fields, MAX_TABLE, Places, entry, read_places};
use crate::boxes::{BoxHeader, BoxReader};
use crate::scanner::completed;
use crate::source::Patches;
use crate::video::mp4;

/// Returns the replacements that remove the metadata.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn without_metadata<R: BufRead + Seek>(from: R) -> io::Result<Patches> {
    let mut boxes = BoxReader::new(from)?;
    let mut items = Items::default();
    let mut patches = Patches::default();
    if !completed(items.read(&mut boxes, &mut patches))? || items.kinds.is_empty() {
        patches.set_partial();
    }
    for (id, metadata) in items.kinds {
        // EXIF metadata begins with the position of its TIFF header.
        let mut bytes = match metadata {
            Kind::Picture => continue,
            Kind::Exif => [vec![0; 4], exif::only(Orientation::NoTransforms)].concat(),
            Kind::Text => Vec::new(),
            Kind::Unknown => {
                patches.set_partial();
                continue;
            }
        };
        match items.places.remove(&id).flatten() {
            Some(places) => {
                places.into_iter().for_each(|place| patches.overwrite(place, std::mem::take(&mut bytes)))
            }
            None => patches.set_partial(),
        }
    }
    Ok(patches)
}

/// Kind of an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Picture,
    Exif,
    /// XMP metadata, or another text.
    Text,
    /// Anything else, such as a JPEG file with metadata of its own.
    Unknown,
}

/// Items of the file.
#[derive(Debug, Default)]
struct Items {
    kinds: Vec<(u32, Kind)>,
    places: Places,
}

impl Items {
    fn read<R: BufRead + Seek>(&mut self, boxes: &mut BoxReader<R>, patches: &mut Patches) -> io::Result<()> {
        let mut all = 0..boxes.file.len();
        while let Some(header) = boxes.next(&mut all)? {
            match &header.kind {
                b"meta" => self.tables(boxes, &header, patches)?,
                // An animation.
                b"moov" if !mp4::is_plain(boxes, &header)? => patches.set_partial(),
                b"ftyp" | b"mdat" | b"moov" => {}
                // What phones append: a short video, or data of their own.
                _ if all.is_empty() => patches.remove(header.whole()),
                _ => patches.overwrite(header.whole(), header.free()),
            }
        }
        patches.remove(all);
        Ok(())
    }

    fn tables<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        meta: &BoxHeader,
        patches: &mut Patches,
    ) -> io::Result<()> {
        let (mut part, mut locations, mut data) = (boxes.inside_meta(meta)?, Vec::new(), 0..0);
        while let Some(header) = boxes.next(&mut part)? {
            match &header.kind {
                b"iinf" => self.kinds(boxes, header.content)?,
                b"iloc" => locations = boxes.file.part(&header.content, MAX_TABLE)?,
                b"idat" => data = header.content,
                b"xml " | b"bxml" | b"uuid" | b"udta" => patches.overwrite(header.whole(), header.free()),
                _ => {}
            }
        }
        // An unreadable table leaves the list incomplete.
        let _ = read_places(&mut Fields(&locations), &data, &mut self.places);
        Ok(())
    }

    fn kinds<R: BufRead + Seek>(&mut self, boxes: &mut BoxReader<R>, part: Range<u64>) -> io::Result<()> {
        boxes.file.go_to(part.start)?;
        let [version, ..] = boxes.file.array::<4>()?;
        let mut list = part.start + if version == 0 { 6 } else { 8 }..part.end;
        while let Some(header) = boxes.next(&mut list)? {
            let entry = boxes.file.part(&header.content, 64)?;
            self.kinds.push(item(&mut Fields(&entry)).unwrap_or((0, Kind::Unknown)));
        }
        Ok(())
    }
}

/// Reads number and kind of an item.
fn item(fields: &mut Fields<'_>) -> Option<(u32, Kind)> {
    let (id, kind) = entry(fields)?;
    let kind = match &kind {
        b"Exif" => Kind::Exif,
        b"mime" | b"uri " => Kind::Text,
        // Encoded pictures, pictures that are made of others, and regions of them.
        b"hvc1" | b"lhv1" | b"hvt1" | b"av01" | b"avc1" | b"vvc1" | b"unci" | b"grid" | b"iovl" | b"iden"
        | b"tmap" | b"sato" | b"rgan" | b"mski" => Kind::Picture,
        _ => Kind::Unknown,
    };
    Some((id, kind))
}
