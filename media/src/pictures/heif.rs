//! Metadata of HEIC, HEIF and AVIF pictures (ISO/IEC 23008-12).
//!
//! The pictures themselves cannot be decoded here. Their orientation is not part of the metadata.

use std::collections::BTreeMap;
use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use image::metadata::Orientation;

use super::exif;
use crate::boxes::{BoxHeader, BoxReader};
use crate::scanner::completed;
use crate::source::Patches;
use crate::video::mp4;

/// Maximum length of the tables that list the items, bytes.
const MAX_TABLE: usize = 4 * 1024 * 1024;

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

/// Items of the file. The place of an item is `None` if it is not in this file.
#[derive(Debug, Default)]
struct Items {
    kinds: Vec<(u32, Kind)>,
    places: BTreeMap<u32, Option<Vec<Range<u64>>>>,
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
        let _ = self.places(&mut Fields(&locations), &data);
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

    /// Reads the places of all items.
    fn places(&mut self, fields: &mut Fields<'_>, data: &Range<u64>) -> Option<()> {
        let version = fields.number(1)?;
        fields.number(3)?;
        let sizes = fields.number(2)? as usize;
        let [offset, length, base, index] = [12, 8, 4, 0].map(|shift| sizes >> shift & 15);
        let index = if version == 0 { 0 } else { index };
        // Otherwise a short table could have any number of entries.
        if length == 0 {
            return None;
        }
        let wide = if version < 2 { 2 } else { 4 };
        for _ in 0..fields.number(wide)? {
            let id = fields.number(wide)? as u32;
            let method = if version == 0 { 0 } else { fields.number(2)? & 15 };
            let is_elsewhere = fields.number(2)? != 0;
            let start = fields.number(base)?;
            let start = if method == 1 { start.checked_add(data.start)? } else { start };
            let mut places = Some(Vec::new());
            for _ in 0..fields.number(2)? {
                fields.number(index)?;
                let start = start.checked_add(fields.number(offset)?)?;
                let len = fields.number(length)?;
                let is_elsewhere = is_elsewhere || method > 1 || (method == 1 && data.is_empty());
                if is_elsewhere || len == 0 {
                    places = None;
                } else if let Some(places) = &mut places {
                    places.push(start..start.checked_add(len)?);
                }
            }
            self.places.insert(id, places);
        }
        Some(())
    }
}

/// Reads number and kind of an item.
fn item(fields: &mut Fields<'_>) -> Option<(u32, Kind)> {
    let version = fields.number(1)?;
    fields.number(3)?;
    let id = fields.number(if version == 2 { 2 } else { 4 })?;
    fields.number(2)?;
    let kind = match &(fields.number(4)? as u32).to_be_bytes() {
        b"Exif" => Kind::Exif,
        b"mime" | b"uri " => Kind::Text,
        // Encoded pictures, pictures that are made of others, and regions of them.
        b"hvc1" | b"lhv1" | b"hvt1" | b"av01" | b"avc1" | b"vvc1" | b"unci" | b"grid" | b"iovl" | b"iden"
        | b"tmap" | b"sato" | b"rgan" | b"mski" => Kind::Picture,
        _ => Kind::Unknown,
    };
    Some((id as u32, kind))
}

/// Numbers of a table.
struct Fields<'a>(&'a [u8]);

impl Fields<'_> {
    /// Reads a number of 0 to 8 bytes.
    fn number(&mut self, len: usize) -> Option<u64> {
        let (bytes, rest) = self.0.split_at_checked(len)?;
        self.0 = rest;
        (len <= 8).then(|| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }
}
