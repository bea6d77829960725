//! Facts about MP4, MOV and M4A files, and removal of their metadata (ISO/IEC 14496-12, Apple's
//! QuickTime File Format).
//!
//! Each maker of cameras has its own boxes and tracks for the place. Therefore only what a player
//! needs stays: known boxes, and the samples of picture and sound. All else is overwritten.

use std::io;
use std::io::{BufRead, Seek};
use std::ops::Range;

use super::container::{Container, loses_tags, milliseconds};
use super::mp4_track::Track;
use crate::boxes::{BoxHeader, BoxReader};
use crate::scanner::{completed, endless};

/// Maximum depth of boxes that are read.
const MAX_DEPTH: u32 = 8;
/// Maximum number of tracks that stay.
const MAX_TRACKS: usize = 64;
/// Maximum number of chunks of all tracks. A film of two hours has up to 500,000.
const MAX_CHUNKS: usize = 4_000_000;
/// Identifier of the box that makes a video one of 360 degrees (Spherical Video RFC, version 1).
const SPHERICAL: &[u8] = b"\xff\xcc\x82\x63\xf8\x55\x4a\x93\x88\x14\x58\x7a\x02\x52\x1f\xdd";
/// Further boxes that a player needs.
const NEEDED: [&[u8; 4]; 42] = [
    b"ftyp", b"styp", b"sidx", b"ssix", b"mfra", b"pdin", b"iods", b"trex", b"trep", b"leva", b"pssh",
    b"tref", b"trgr", b"edts", b"tapt", b"mdhd", b"hdlr", b"elng", b"vmhd", b"smhd", b"nmhd", b"gmhd",
    b"dinf", b"stts", b"ctts", b"cslg", b"stss", b"stps", b"stsh", b"sdtp", b"stdp", b"padb", b"sbgp",
    b"sgpd", b"subs", b"saiz", b"saio", b"senc", b"mfhd", b"tfhd", b"tfdt", b"trun",
];

/// Reads the facts and the places of metadata. The file keeps its layout, because it refers to its
/// parts by position.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn read<R: BufRead + Seek>(from: R) -> io::Result<Container> {
    let mut boxes = BoxReader::new(from)?;
    let mut movie = Movie::default();
    if !completed(movie.file(&mut boxes))? {
        movie.found.patches.set_partial();
    }
    Ok(movie.found)
}

/// Returns whether a `moov` box contains nothing but what a player needs.
pub(crate) fn is_plain<R: BufRead + Seek>(boxes: &mut BoxReader<R>, moov: &BoxHeader) -> io::Result<bool> {
    let mut movie = Movie::default();
    movie.boxes(boxes, moov.content.clone(), 1, &mut Track::default())?;
    Ok(movie.found.patches.is_empty() && movie.tags.is_empty())
}

/// Movie that is being read.
#[derive(Debug, Default)]
struct Movie {
    found: Container,
    /// Number of time units in a second.
    timescale: u32,
    /// Tracks that stay.
    tracks: Vec<Track>,
    /// Boxes with tags such as a title.
    tags: Vec<BoxHeader>,
    /// Parts of the file that contain samples, in order.
    data: Vec<Range<u64>>,
    /// True if other data is known to lie between the samples of the tracks that stay.
    has_other_samples: bool,
}

impl Movie {
    fn file<R: BufRead + Seek>(&mut self, boxes: &mut BoxReader<R>) -> io::Result<()> {
        let all = 0..boxes.file.len();
        self.boxes(boxes, all, 0, &mut Track::default())?;
        let has_picture = self.tracks.iter().any(Track::is_picture);
        for tags in std::mem::take(&mut self.tags) {
            if loses_tags(&mut boxes.file, &tags.content, has_picture)? {
                self.free(&tags);
            }
        }
        if self.tracks.is_empty() || (self.found.is_fragmented && self.has_other_samples) {
            self.found.patches.set_partial();
        } else if !self.found.is_fragmented {
            self.samples(boxes)?;
        } else if let Some(first) = self.data.first().filter(|_| has_picture) {
            self.found.examine_stream(&mut boxes.file, first)?;
        }
        Ok(())
    }

    fn boxes<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        mut part: Range<u64>,
        depth: u32,
        track: &mut Track,
    ) -> io::Result<()> {
        if depth > MAX_DEPTH {
            return Err(endless());
        }
        while let Some(header) = boxes.next(&mut part)? {
            let inside = header.content.clone();
            match &header.kind {
                b"moov" | b"mvex" | b"mdia" | b"minf" | b"stbl" | b"moof" | b"traf" => {
                    self.found.is_fragmented |= &header.kind == b"moof";
                    self.boxes(boxes, inside, depth + 1, track)?;
                }
                b"trak" => self.track(boxes, &header, depth)?,
                b"mdat" if depth == 0 => self.data.push(inside),
                b"mvhd" => self.movie_header(boxes, inside)?,
                b"mehd" => self.fragments_header(boxes, inside)?,
                b"tkhd" => track.header(&mut boxes.file, &inside)?,
                b"stsd" | b"stsc" | b"stsz" | b"stco" | b"co64" => track.add_table(&header),
                b"udta" => self.user_data(boxes, inside)?,
                b"meta" => self.tags.push(header),
                b"uuid" if boxes.file.part(&inside, SPHERICAL.len())? == SPHERICAL => {}
                kind if NEEDED.contains(&kind) => {}
                kind => {
                    // Dash cameras list here where they have written their places among the samples.
                    self.has_other_samples |= kind.eq_ignore_ascii_case(b"gps ");
                    self.free(&header);
                }
            }
        }
        self.found.patches.overwrite(part, Vec::new());
        Ok(())
    }

    fn track<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        trak: &BoxHeader,
        depth: u32,
    ) -> io::Result<()> {
        let mut track = Track::begin(boxes, trak)?;
        if !track.is_needed() {
            self.has_other_samples = true;
            self.found.loses_subtitles |= track.is_text();
            self.free(trak);
            return Ok(());
        }
        if self.tracks.len() >= MAX_TRACKS {
            return Err(endless());
        }
        self.boxes(boxes, trak.content.clone(), depth + 1, &mut track)?;
        self.found.size = self.found.size.or(track.size());
        self.tracks.push(track);
        Ok(())
    }

    fn user_data<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        mut part: Range<u64>,
    ) -> io::Result<()> {
        while let Some(header) = boxes.next(&mut part)? {
            match &header.kind {
                b"meta" => self.tags.push(header),
                _ => self.free(&header),
            }
        }
        self.found.patches.overwrite(part, Vec::new());
        Ok(())
    }

    /// Overwrites everything between the samples of the tracks that stay.
    fn samples<R: BufRead + Seek>(&mut self, boxes: &mut BoxReader<R>) -> io::Result<()> {
        let mut chunks = Vec::new();
        for track in &self.tracks {
            let own = track.chunks(&mut boxes.file, MAX_CHUNKS - chunks.len())?.ok_or_else(endless)?;
            if let Some(first) = own.first().filter(|_| track.is_picture()) {
                self.found.examine_stream(&mut boxes.file, first)?;
            }
            chunks.extend(own);
        }
        chunks.sort_unstable_by_key(|chunk| chunk.start);
        // A file may have been cut off.
        let len = boxes.file.len();
        let mut chunks = chunks.into_iter().filter(|chunk| chunk.start < len && !chunk.is_empty()).peekable();
        let mut is_inside = true;
        for data in &self.data {
            let mut at = data.start;
            while let Some(chunk) = chunks.next_if(|chunk| chunk.start < data.end) {
                is_inside &= chunk.start >= data.start;
                self.found.patches.overwrite(at..chunk.start, Vec::new());
                at = at.max(chunk.end);
            }
            self.found.patches.overwrite(at..data.end, Vec::new());
        }
        // Samples in another box would be overwritten with it.
        if !is_inside || chunks.next().is_some() {
            self.found.patches.set_partial();
        }
        Ok(())
    }

    fn free(&mut self, header: &BoxHeader) {
        self.found.patches.overwrite(header.whole(), header.free());
    }

    fn movie_header<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        part: Range<u64>,
    ) -> io::Result<()> {
        boxes.file.go_to(part.start)?;
        let [version, ..] = boxes.file.array::<4>()?;
        // Two dates come first.
        boxes.file.go_to(part.start + if version == 1 { 20 } else { 12 })?;
        self.timescale = u32::from_be_bytes(boxes.file.array()?);
        self.duration(boxes, version)
    }

    /// Reads the duration of a video that is stored in fragments.
    fn fragments_header<R: BufRead + Seek>(
        &mut self,
        boxes: &mut BoxReader<R>,
        part: Range<u64>,
    ) -> io::Result<()> {
        boxes.file.go_to(part.start)?;
        let [version, ..] = boxes.file.array::<4>()?;
        self.duration(boxes, version)
    }

    fn duration<R: BufRead + Seek>(&mut self, boxes: &mut BoxReader<R>, version: u8) -> io::Result<()> {
        let units = match version {
            1 => u64::from_be_bytes(boxes.file.array()?),
            _ => u64::from(u32::from_be_bytes(boxes.file.array()?)),
        };
        let stated = milliseconds(units, self.timescale);
        self.found.duration_ms = stated.or(self.found.duration_ms);
        Ok(())
    }
}
