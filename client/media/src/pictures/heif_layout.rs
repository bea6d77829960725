//! How the picture of a HEIC, HEIF or AVIF file is made of its items (ISO/IEC 23008-12).
//!
//! A photo is a grid of tiles, each a frame of HEVC or AV1. Properties of the grid say how it is cropped and turned, and what its
//! colours mean. Transparency is a second, grey picture.

use std::collections::BTreeMap;
use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use image::metadata::Orientation;
use moxcms::ColorProfile;

use super::heif_tables::{Fields, MAX_TABLE, Places, entry, read_places};
use crate::boxes::BoxReader;
use crate::scanner::Scanner;

/// Maximum length of the frames of a picture, bytes.
const MAX_STREAM: usize = 128 * 1024 * 1024;
/// Maximum number of parts that are read for the frames of a picture.
const MAX_PARTS: usize = 65_536;
/// Maximum number of properties of an item. Cameras write about five.
const MAX_PROPERTIES: usize = 32;
/// What stands before each unit of a bare HEVC stream (ITU-T H.265, annex B).
const START_CODE: [u8; 4] = [0, 0, 0, 1];
/// What stands before each frame of a bare AV1 stream. Only some encoders store it.
const TEMPORAL_DELIMITER: [u8; 2] = [0x12, 0];
/// Names of the auxiliary picture that is the transparency.
const ALPHA: [&[u8]; 2] = [b"urn:mpeg:hevc:2015:auxid:1\0", b"urn:mpeg:mpegB:cicp:systems:auxiliary:alpha\0"];

/// The main picture of a file.
#[derive(Debug)]
pub(crate) struct Layout {
    /// Size after all steps, pixels.
    pub(crate) size: (u32, u32),
    pub(crate) steps: Vec<Step>,
    /// ICC profile of its colours, unless they are sRGB.
    pub(crate) profile: Option<Vec<u8>>,
    pub(crate) coding: Option<Coding>,
    /// True if the file is an animation.
    pub(crate) is_animated: bool,
    /// `None` if it is made in another way than of tiles.
    pub(crate) planes: Option<Planes>,
}

/// Change of the decoded picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Crop { left: u32, top: u32, width: u32, height: u32 },
    Turn(Orientation),
}

/// Meaning of the values of a pixel, in the numbers of ITU-T H.273.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Coding {
    primaries: u64,
    transfer: u64,
    pub(crate) matrix: u64,
    pub(crate) is_full_range: bool,
}

/// Colours and transparency of a picture.
#[derive(Debug)]
pub(crate) struct Planes {
    pub(crate) colour: Grid,
    pub(crate) alpha: Option<Grid>,
}

/// Tiles of equal size, row by row. Those at the right and at the bottom may reach beyond the picture.
#[derive(Debug)]
pub(crate) struct Grid {
    /// Size of the picture, and of a tile, pixels.
    pub(crate) size: (u32, u32),
    pub(crate) tile: (u32, u32),
    /// Number of columns and of rows.
    pub(crate) count: (u32, u32),
    /// Name that ffmpeg has for the format of the stream.
    pub(crate) format: &'static str,
    /// The tiles as the frames of a video.
    pub(crate) stream: Vec<u8>,
}

impl Layout {
    /// Reads the layout. Returns `None` if the tables describe no picture, or the file ends before its items.
    ///
    /// # Errors
    /// Reading the file failed, or it ends within its tables.
    pub(crate) fn read<R: BufRead + Seek>(from: R) -> io::Result<Option<Self>> {
        let mut boxes = BoxReader::new(from)?;
        let all = 0..boxes.file.len();
        let is_animated = boxes.find(all.clone(), b"moov")?.is_some();
        let Some(meta) = boxes.find(all, b"meta")? else { return Ok(None) };
        let inside = boxes.inside_meta(&meta)?;
        let data = boxes.find(inside.clone(), b"idat")?.map_or(0..0, |header| header.content);
        let tables = boxes.file.part(&inside, MAX_TABLE)?;
        Ok(Items::read(Fields(&tables), &data).and_then(|items| items.layout(&mut boxes.file, is_animated)))
    }
}

impl Coding {
    /// Returns whether the brightness is stored as PQ or HLG, which look grey unless they are mapped to a screen.
    pub(crate) fn is_high_dynamic_range(self) -> bool {
        matches!(self.transfer, 16 | 18)
    }

    fn read(mut fields: Fields<'_>) -> Option<Self> {
        let [primaries, transfer, matrix] = [fields.number(2)?, fields.number(2)?, fields.number(2)?];
        Some(Self { primaries, transfer, matrix, is_full_range: fields.number(1)? >= 0x80 })
    }

    fn profile(self) -> Option<Vec<u8>> {
        match self.primaries {
            9 => ColorProfile::new_bt2020().encode().ok(),
            12 => ColorProfile::new_display_p3().encode().ok(),
            _ => None,
        }
    }
}

/// Type and content of a box.
type Property<'a> = ([u8; 4], Fields<'a>);

/// What the tables say about the items.
#[derive(Debug, Default)]
struct Items<'a> {
    primary: u32,
    kinds: BTreeMap<u32, [u8; 4]>,
    places: Places,
    properties: BTreeMap<u32, Vec<Property<'a>>>,
    /// Items to which an item refers, by the type of the reference and that item.
    references: BTreeMap<([u8; 4], u32), Vec<u32>>,
}

impl<'a> Items<'a> {
    fn read(tables: Fields<'a>, data: &Range<u64>) -> Option<Self> {
        let mut items = Self::default();
        for (kind, mut table) in tables.boxes() {
            // The length of the number of an item depends on the version of the table.
            let wide = if table.0.first() == Some(&0) { 2 } else { 4 };
            match &kind {
                b"pitm" => items.primary = Fields(table.0.get(4..)?).number(wide)? as u32,
                b"iinf" => {
                    table.bytes(4 + wide)?;
                    items.kinds.extend(table.boxes().filter_map(|(_, mut fields)| entry(&mut fields)));
                }
                b"iloc" => read_places(&mut table, data, &mut items.places)?,
                b"iref" => items.read_references(Fields(table.0.get(4..)?), wide)?,
                b"iprp" => items.read_properties(table)?,
                _ => {}
            }
        }
        Some(items)
    }

    fn read_references(&mut self, table: Fields<'a>, wide: usize) -> Option<()> {
        for (kind, mut fields) in table.boxes() {
            let from = fields.number(wide)? as u32;
            let to = (0..fields.number(2)?).map(|_| Some(fields.number(wide)? as u32));
            self.references.insert((kind, from), to.collect::<Option<_>>()?);
        }
        Some(())
    }

    fn read_properties(&mut self, table: Fields<'a>) -> Option<()> {
        let all: Vec<_> = table.boxes().find(|(kind, _)| kind == b"ipco")?.1.boxes().collect();
        for (_, mut fields) in table.boxes().filter(|(kind, _)| kind == b"ipma") {
            let wide = if fields.number(1)? == 0 { 2 } else { 4 };
            // The highest bit of an index says whether the property is essential.
            let (len, mask) = if fields.number(3)? & 1 == 0 { (1, 0x7f) } else { (2, 0x7fff) };
            for _ in 0..fields.number(4)? {
                let own = self.properties.entry(fields.number(wide)? as u32).or_default();
                for _ in 0..fields.number(1)? {
                    let index = (fields.number(len)? & mask) as usize;
                    own.extend(index.checked_sub(1).and_then(|index| all.get(index)));
                }
                if own.len() > MAX_PROPERTIES {
                    return None;
                }
            }
        }
        Some(())
    }

    fn layout<R: BufRead + Seek>(&self, file: &mut Scanner<R>, is_animated: bool) -> Option<Layout> {
        if self.places.values().flatten().flatten().any(|place| place.end > file.len()) {
            return None;
        }
        let (size, steps) = self.steps(self.primary)?;
        let coding = self.colour(b"nclx").and_then(Coding::read);
        let profile = self.colour(b"prof").or_else(|| self.colour(b"rICC"));
        let profile = profile.map(|fields| fields.0.to_vec()).or_else(|| coding?.profile());
        Some(Layout { size, steps, profile, coding, is_animated, planes: self.planes(file) })
    }

    fn properties(&self, item: u32) -> impl Iterator<Item = Property<'a>> {
        self.properties.get(&item).into_iter().flatten().copied()
    }

    fn property(&self, item: u32, kind: &[u8; 4]) -> Option<Fields<'a>> {
        self.properties(item).find_map(|(found, fields)| (&found == kind).then_some(fields))
    }

    /// Returns one kind of colour information of the main picture. Some encoders give it only to the tiles.
    fn colour(&self, wanted: &[u8; 4]) -> Option<Fields<'a>> {
        let tile = self.references.get(&(*b"dimg", self.primary)).and_then(|tiles| tiles.first().copied());
        let mut all = [self.primary].into_iter().chain(tile).flat_map(|item| self.properties(item));
        all.find_map(|(kind, mut fields)| (&kind == b"colr" && &fields.code()? == wanted).then_some(fields))
    }

    fn size(&self, item: u32) -> Option<(u32, u32)> {
        let mut fields = self.property(item, b"ispe")?;
        fields.bytes(4)?;
        let size = (fields.number(4)? as u32, fields.number(4)? as u32);
        (size.0 > 0 && size.1 > 0).then_some(size)
    }

    /// Returns the size in which an item is displayed, and the steps that lead there.
    fn steps(&self, item: u32) -> Option<((u32, u32), Vec<Step>)> {
        use Orientation::{FlipHorizontal, FlipVertical, NoTransforms, Rotate90, Rotate180, Rotate270};
        let (mut size, mut steps) = (self.size(item)?, Vec::new());
        for (kind, mut fields) in self.properties(item) {
            steps.push(match &kind {
                b"irot" => {
                    let quarters_left = fields.number(1)? as usize % 4;
                    size = if quarters_left.is_multiple_of(2) { size } else { (size.1, size.0) };
                    Step::Turn([NoTransforms, Rotate270, Rotate180, Rotate90][quarters_left])
                }
                b"imir" => Step::Turn([FlipVertical, FlipHorizontal][fields.number(1)? as usize % 2]),
                b"clap" => {
                    let mut fraction =
                        || Some(f64::from(fields.number(4)? as i32) / fields.number(4)? as f64);
                    let [width, height, across, down] = [fraction()?, fraction()?, fraction()?, fraction()?];
                    let (left, width) = aperture(size.0, width, across);
                    let (top, height) = aperture(size.1, height, down);
                    size = (width, height);
                    Step::Crop { left, top, width, height }
                }
                _ => continue,
            });
        }
        Some((size, steps))
    }

    fn planes<R: BufRead + Seek>(&self, file: &mut Scanner<R>) -> Option<Planes> {
        // The colours were multiplied by the transparency.
        if self.references.contains_key(&(*b"prem", self.primary)) {
            return None;
        }
        let is_alpha = |item| {
            let name = self.property(item, b"auxC").and_then(|fields| fields.0.get(4..));
            name.is_some_and(|name| ALPHA.iter().any(|alpha| name.starts_with(alpha)))
        };
        let mut references = self.references.iter();
        let alpha = references
            .find(|((kind, from), to)| kind == b"auxl" && to.contains(&self.primary) && is_alpha(*from));
        let alpha = match alpha {
            Some(((_, item), _)) => Some(self.grid(file, *item)?),
            None => None,
        };
        Some(Planes { colour: self.grid(file, self.primary)?, alpha })
    }

    /// Returns the tiles of an item. A picture that is no grid is its own tile.
    fn grid<R: BufRead + Seek>(&self, file: &mut Scanner<R>, item: u32) -> Option<Grid> {
        let (count, tiles) = if self.kinds.get(&item)? == b"grid" {
            let &[_, _, rows, columns] = self.content(file, item, MAX_TABLE)?.first_chunk()?;
            (
                (u32::from(columns) + 1, u32::from(rows) + 1),
                self.references.get(&(*b"dimg", item))?.as_slice(),
            )
        } else {
            ((1, 1), std::slice::from_ref(&item))
        };
        let first = *tiles.first()?;
        let (size, tile, kind) = (self.size(item)?, self.size(first)?, self.kinds.get(&first)?);
        let parts: usize = tiles.iter().filter_map(|id| Some(self.places.get(id)?.as_ref()?.len())).sum();
        let is_whole = count == (size.0.div_ceil(tile.0), size.1.div_ceil(tile.1))
            && tiles.len() == (count.0 * count.1) as usize
            && tiles.iter().all(|id| self.size(*id) == Some(tile) && self.kinds.get(id) == Some(kind));
        if !is_whole || parts > MAX_PARTS {
            return None;
        }
        let mut stream = Vec::new();
        for &id in tiles {
            let frame = self.content(file, id, MAX_STREAM.checked_sub(stream.len())?)?;
            match kind {
                b"hvc1" => append_hevc(&mut stream, self.property(id, b"hvcC")?, Fields(&frame))?,
                b"av01" if frame.starts_with(&TEMPORAL_DELIMITER) => stream.extend(frame),
                b"av01" => stream.extend([TEMPORAL_DELIMITER.as_slice(), &frame].concat()),
                _ => return None,
            }
        }
        Some(Grid { size, tile, count, format: if kind == b"hvc1" { "hevc" } else { "obu" }, stream })
    }

    /// Reads an item of at most `max` bytes.
    fn content<R: BufRead + Seek>(&self, file: &mut Scanner<R>, item: u32, max: usize) -> Option<Vec<u8>> {
        let mut bytes = Vec::new();
        for place in self.places.get(&item)?.as_ref()? {
            if place.end - place.start > (max - bytes.len()) as u64 {
                return None;
            }
            bytes.extend(file.part(place, max).ok()?);
        }
        Some(bytes)
    }
}

/// Returns start and length of the part of a side that is displayed. `offset` is the distance between their centres.
fn aperture(side: u32, len: f64, offset: f64) -> (u32, u32) {
    let len = (len.round() as u32).clamp(1, side);
    (((f64::from(side - len) / 2.0 + offset) as u32).min(side - len), len)
}

/// Appends a frame to a bare HEVC stream, behind the parameters that it needs (ISO/IEC 14496-15, section 8.3.3.1).
fn append_hevc(stream: &mut Vec<u8>, mut configuration: Fields<'_>, mut frame: Fields<'_>) -> Option<()> {
    let mut append = |unit: &[u8]| {
        stream.extend_from_slice(&START_CODE);
        stream.extend_from_slice(unit);
        (stream.len() <= MAX_STREAM).then_some(())
    };
    configuration.bytes(21)?;
    let len = configuration.number(1)? as usize % 4 + 1;
    for _ in 0..configuration.number(1)? {
        configuration.bytes(1)?;
        for _ in 0..configuration.number(2)? {
            append(configuration.counted(2)?)?;
        }
    }
    while !frame.0.is_empty() {
        append(frame.counted(len)?)?;
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;
    use crate::samples::tiled_heic;

    #[test]
    fn the_tiles_of_a_photo_become_one_stream() {
        let layout = Layout::read(Cursor::new(tiled_heic())).unwrap().unwrap();
        let crop = Step::Crop { left: 14, top: 5, width: 80, height: 50 };
        assert_eq!((layout.size, layout.steps), ((50, 80), vec![crop, Step::Turn(Orientation::Rotate90)]));
        assert!(layout.profile.is_some() && !layout.coding.unwrap().is_high_dynamic_range());
        let Planes { colour, alpha } = layout.planes.unwrap();
        assert_eq!((colour.size, colour.tile, colour.count), ((100, 60), (64, 64), (2, 1)));
        assert_eq!(colour.stream, b"\0\0\0\x01SPS\0\0\0\x01left\0\0\0\x01SPS\0\0\0\x01right");
        assert!(alpha.is_none());
    }

    #[test]
    fn a_photo_that_is_cut_off_has_no_layout() {
        let photo = tiled_heic();
        assert!(Layout::read(Cursor::new(&photo[..photo.len() - 1])).unwrap().is_none());
    }

    #[test]
    fn no_change_of_one_byte_causes_a_panic() {
        let photo = tiled_heic();
        for (at, value) in (0..photo.len()).flat_map(|at| [0, 1, 0x7f, 0xff].map(|value| (at, value))) {
            let mut damaged = photo.clone();
            damaged[at] = value;
            let _ = Layout::read(Cursor::new(damaged));
        }
    }

    #[test]
    fn an_aperture_stays_inside_the_picture() {
        assert_eq!(aperture(100, 99.0, -0.5), (0, 99));
        assert_eq!(aperture(100, 50.0, 1e9), (50, 50));
        assert_eq!(aperture(100, f64::INFINITY, f64::NAN), (0, 100));
    }
}
