//! No picture or video is sent with its place, wherever a camera writes it. The names of the boxes follow ExifTool's tables.

use std::io::Read as _;

use crate::error::PrepareError;
use crate::pictures::png::chunk;
use crate::prepared::{Note, Prepared};
use crate::programs::Programs;
use crate::samples::*;
use crate::treatment::{Treatment, prepare_with};
use crate::video::container::AVCHD;

/// Samples of picture and sound.
const PICTURES: [u8; 32] = [7; 32];

fn prepared(content: &[u8], name: &str, treatment: Treatment) -> Result<(Prepared, Vec<u8>), PrepareError> {
    let file = file(content);
    let prepared = prepare_with(&file, name, treatment, Programs::Missing)?;
    let mut bytes = Vec::new();
    prepared.source.clone().reader(&file).unwrap().read_to_end(&mut bytes).unwrap();
    Ok((prepared, bytes))
}

/// Prepares a file, and returns the result with the bytes that are sent.
pub(crate) fn sent(content: &[u8], name: &str, treatment: Treatment) -> (Prepared, Vec<u8>) {
    prepared(content, name, treatment).unwrap()
}

/// Checks that a file is sent with its pictures and without its place. Returns the notes.
#[track_caller]
fn loses_its_place(content: &[u8]) -> Vec<Note> {
    let (prepared, bytes) = sent(content, "a", Treatment::AsFile);
    assert!(contains(content, ISO_6709) && !contains(&bytes, ISO_6709), "{}", content.escape_ascii());
    assert!(contains(&bytes, &PICTURES), "{}", content.escape_ascii());
    prepared.notes
}

/// Checks that a file is sent only unchanged.
#[track_caller]
fn is_refused(content: &[u8], name: &str) {
    let refused = prepared(content, name, Treatment::AsFile);
    assert!(matches!(refused, Err(PrepareError::MayTellPlace)), "{}", content.escape_ascii());
    assert!(prepared(content, name, Treatment::Standard).is_err(), "{}", content.escape_ascii());
    assert_eq!(sent(content, name, Treatment::Original).1, content);
}

fn video() -> Vec<u8> {
    track(b"vide", SAMPLES, PICTURES.len())
}

#[test]
fn a_video_keeps_only_known_boxes() {
    let kinds = [
        b"CNTH", b"NCDT", b"PANA", b"LEIC", b"MVTG", b"RICO", b"GPMF", b"gps0", b"udat", b"uuid", b"free",
        b"meta",
    ];
    for kind in kinds {
        let place = make_box(kind, &[ISO_6709]);
        loses_its_place(&movie(&PICTURES, &[&video(), &make_box(b"udta", &[&place])]));
        loses_its_place(&movie(&PICTURES, &[&video(), &place]));
        loses_its_place(&movie(&PICTURES, &[&make_box(b"trak", &[&video()[8..], &place])]));
        loses_its_place(&[movie(&PICTURES, &[&video()]), place].concat());
    }
    for trailer in [b"\0\0\0\x02".as_slice(), b"trailer:"] {
        loses_its_place(&[&movie(&PICTURES, &[&video()]), trailer, ISO_6709].concat());
    }
}

#[test]
fn a_video_keeps_only_the_samples_of_picture_and_sound() {
    let samples = [&PICTURES, ISO_6709].concat();
    let with = |handler| movie(&samples, &[&video(), &track(handler, SAMPLES + 32, ISO_6709.len())]);
    assert_eq!(loses_its_place(&with(b"meta")), []);
    assert_eq!(loses_its_place(&with(b"camm")), []);
    assert_eq!(loses_its_place(&with(b"sbtl")), [Note::SubtitlesRemoved]);
    assert_eq!(sent(&with(b"sbtl"), "a", Treatment::Original).0.notes, []);
    // Dash cameras write between the samples, outside of any track.
    loses_its_place(&movie(&samples, &[&video()]));
    let behind = track(b"vide", SAMPLES + ISO_6709.len() as u32, PICTURES.len());
    loses_its_place(&movie(&[ISO_6709, &PICTURES].concat(), &[&behind]));
}

#[test]
fn sound_whose_table_counts_moments_stays_whole() {
    let mut sound = track(b"soun", SAMPLES, 0);
    // 16 samples in the chunk, each of the length 1. The format has 16 bits.
    for (table, offset, value) in [(b"stsc", 19, 16), (b"stsz", 11, 1)] {
        let at = sound.windows(4).position(|kind| kind == table).unwrap();
        sound[at + offset] = value;
    }
    loses_its_place(&movie(&[&PICTURES, ISO_6709].concat(), &[&sound]));
}

#[test]
fn music_keeps_its_title_unless_it_names_a_place() {
    let with = |kind, value| {
        let tags = make_box(b"meta", &[&[0; 4], &make_box(b"ilst", &[&make_box(kind, &[value])])]);
        movie(&PICTURES, &[&track(b"soun", SAMPLES, PICTURES.len()), &make_box(b"udta", &[&tags])])
    };
    let song = with(b"\xa9nam", b"Roses".as_slice());
    assert_eq!(sent(&song, "a", Treatment::Standard).1, song);
    loses_its_place(&with(b"\xa9xyz", ISO_6709));
}

#[test]
fn a_video_whose_samples_cannot_be_told_apart_is_refused() {
    // Never finished, with samples outside of their box, and in fragments with a track of data.
    is_refused(&movie(&PICTURES, &[]), "a.mp4");
    is_refused(&movie(&PICTURES, &[&track(b"vide", SAMPLES + 40, 8)]), "a.mp4");
    let fragment = [make_box(b"moof", &[]), make_box(b"mdat", &[&PICTURES])].concat();
    is_refused(&[movie(&[], &[&video(), &track(b"meta", 0, 0)]), fragment.clone()].concat(), "a.mp4");
    loses_its_place(&[movie(&[], &[&video(), &make_box(b"udta", &[ISO_6709])]), fragment].concat());
}

#[test]
fn a_video_with_metadata_in_its_pictures_is_refused() {
    for picture in [[AVCHD, b"MDPM"].concat(), jpeg(&quarters(8, 8), 1)] {
        is_refused(&movie(&picture, &[&track(b"vide", SAMPLES, picture.len())]), "a.mov");
        is_refused(&matroska_with(&element(b"\x1f\x43\xb6\x75", &picture)), "a.mkv");
    }
}

#[test]
fn matroska_keeps_no_tags_and_no_attachments() {
    let cluster = element(b"\x1f\x43\xb6\x75", &PICTURES);
    // A cluster of unknown length, as it is written into a pipe.
    let endless = [b"\x1f\x43\xb6\x75\xff".as_slice(), &element(b"\xa3", &PICTURES)].concat();
    for id in [b"\x12\x54\xc3\x67", b"\x19\x41\xa4\x69"] {
        for cluster in [&cluster, &endless] {
            loses_its_place(&matroska_with(&[cluster.clone(), element(id, ISO_6709)].concat()));
        }
    }
    let subtitles = element(b"\x16\x54\xae\x6b", &element(b"\xae", &element(b"\x83", &[0x11])));
    is_refused(&matroska_with(&subtitles), "a.mkv");
    // Nothing can be found behind a damaged element, or behind one that is longer than its parent.
    is_refused(&matroska_with(&[0; 16]), "a.mkv");
    is_refused(&matroska_with(&[&element(b"\xae", b"\x44\x89"), b"\x80".as_slice()].concat()), "a.mkv");
}

#[test]
fn pictures_keep_only_known_parts() {
    for kind in [b"Exif", b"xml ", b"brob", b"jumb"] {
        let original = jxl(&make_box(kind, &[ISO_6709]));
        assert_eq!(sent(&original, "a.jxl", Treatment::Standard).1, jxl(&[]));
    }
    loses_its_place(&[heic(), make_box(b"free", &[ISO_6709]), make_box(b"mdat", &[])].concat());
    loses_its_place(&[&heic(), b"\0\0\0\x02".as_slice(), ISO_6709].concat());
    is_refused(&[heic(), make_box(b"moov", &[&make_box(b"udta", &[ISO_6709])])].concat(), "a.heic");
    for (kind, keyword) in [(b"tEXt", b"Location\0".as_slice()), (b"caBX", b""), (b"zxIf", b"")] {
        let mut original = png(&quarters(8, 8), 1);
        original.splice(33..33, chunk(*kind, &[keyword, ISO_6709].concat()));
        assert!(!contains(&sent(&original, "a.png", Treatment::AsFile).1, ISO_6709));
    }
    // The directory of EXIF in place of that of the place.
    let mut tiff = exif(1);
    tiff[22..24].copy_from_slice(&34_665_u16.to_be_bytes());
    assert!(!contains(&sent(&tiff, "a.tif", Treatment::AsFile).1, &LATITUDE));
}

#[test]
fn formats_whose_metadata_is_not_understood_are_refused() {
    is_refused(&exif(1), "a.nef");
    is_refused(&[[0x47].as_slice(), &[0; 187]].concat().repeat(3), "a.mts");
    let signatures: [&[u8]; 9] = [
        b"RIFF\0\0\0\0AVI LIST",
        b"FLV\x01",
        b"\0\0\x01\xba",
        b"\x06\x0e\x2b\x34\x02\x05\x01\x01",
        b"\0\0\0\x18ftypcrx ",
        b"\0\0\0\x0cjP  \r\n\x87\n",
        b"8BPS",
        b"II+\0",
        b"FUJIFILMCCD-RAW",
    ];
    for signature in signatures {
        is_refused(&[signature, &[0; 32]].concat(), "a");
    }
}
