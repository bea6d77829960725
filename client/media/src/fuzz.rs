//! Seeds and entry points of the fuzz targets. A finding is a panic. Other programs are left out: they are not ours, and are slow to start.
#![expect(clippy::unwrap_used, reason = "a finding is a panic")]

use std::io::{Cursor, Read as _};

use image::{ImageFormat, ImageReader};

use crate::pictures::png::Removal;
use crate::pictures::preview::thumbhash_to_png;
use crate::pictures::{colour, picture_format};
use crate::prepared::Prepared;
use crate::programs::Programs;
use crate::samples::*;
use crate::sound::voice::voice_with;
use crate::treatment::{Treatment, prepare_with};

/// Maximum number of pixels of a picture that is decoded. A short file can describe a large one, which rightly takes seconds.
const MAX_PIXELS: u64 = 128 * 128;

/// Returns seeds for [`run_picture`].
pub fn pictures() -> Vec<Vec<u8>> {
    let picture = photo(12, 8);
    let mut seeds =
        vec![jpeg(&picture, 6), png(&picture, 6), webp(&picture, 6), exif(6), heic(), tiled_heic()];
    seeds.extend([ImageFormat::Gif, ImageFormat::Tiff, ImageFormat::Bmp].map(|it| in_format(&picture, it)));
    seeds.push(jxl(&make_box(b"Exif", &[&exif(6)])));
    seeds.push(moxcms::ColorProfile::new_display_p3().encode().unwrap());
    seeds
}

/// Returns seeds for [`run_file`].
pub fn videos() -> Vec<Vec<u8>> {
    let fragment = [make_box(b"moof", &[&make_box(b"traf", &[])]), make_box(b"mdat", &[&[7; 32]])].concat();
    let length = make_box(b"mvex", &[&make_box(b"mehd", &[&[0; 8]])]);
    let endless = [b"\x1f\x43\xb6\x75\xff".as_slice(), &element(b"\xa3", &[7; 8])].concat();
    let fragmented = [movie(&[], &[&track(b"vide", 0, 0), &length]), fragment].concat();
    vec![
        mp4(),
        movie(&[7; 8], &[&track(b"soun", SAMPLES, 8)]),
        fragmented,
        matroska(),
        matroska_with(&endless),
    ]
}

/// Returns seeds for [`run_sound`].
pub fn sounds() -> Vec<Vec<u8>> {
    let sound = tone(8000, 0.03);
    let formats = [(1, 1, 8000, 16), (1, 2, 44_100, 24), (3, 1, 48_000, 32)];
    let mut seeds = formats
        .map(|(code, channels, rate, bits)| wav(&wav_format(code, channels, rate, bits), &sound))
        .to_vec();
    seeds.push(read(voice_with(&file(&seeds[0]), Programs::Missing).unwrap(), &[]));
    seeds
        .push(b"FORM\0\0\0\0AIFFCOMM\0\0\0\x12\0\x01\0\0\x56\x22\0\x10\x40\x0e\xac\x44\0\0\0\0\0\0".to_vec());
    seeds.push([b"fLaC\0\0\0\x22".as_slice(), &[1; 34]].concat());
    seeds.push([b"ID3\x04\0\0\0\0\0\0\xff\xfb\x90\0Xing".as_slice(), &[1; 64]].concat());
    seeds
}

/// Reads the input as a picture, a colour profile and a `ThumbHash`.
pub fn run_picture(input: &[u8]) {
    let _ = thumbhash_to_png(input);
    colour::to_srgb(&mut quarters(2, 2), input);
    if let Some(given) = small(input)
        && let Ok(prepared) = prepare_with(&file(given), "file", Treatment::Standard, Programs::Missing)
    {
        read(prepared, input);
    }
    run_file(input);
}

/// Reads the input as a recording.
pub fn run_sound(input: &[u8]) {
    if let Ok(prepared) = voice_with(&file(input), Programs::Missing) {
        read(prepared, input);
    }
    run_file(input);
}

/// Removes the metadata of the input.
pub fn run_file(input: &[u8]) {
    if let Some(given) = small(input)
        && let Ok(prepared) = prepare_with(&file(given), "file", Treatment::AsFile, Programs::Missing)
    {
        // Nothing is added but an orientation, in place of EXIF that names one.
        assert!(read(prepared, input).len() <= 2 * input.len());
    }
}

/// Returns the input, unless it is a large picture. Of that, only the structure is read.
fn small(input: &[u8]) -> Option<&[u8]> {
    let reader = ImageReader::new(Cursor::new(input)).with_guessed_format().unwrap();
    match (reader.format(), reader.into_dimensions()) {
        (Some(format), Ok((width, height))) if u64::from(width) * u64::from(height) > MAX_PIXELS => {
            let _ = picture_format::structure(Cursor::new(input), format, Removal::All);
            None
        }
        _ => Some(input),
    }
}

/// Returns the bytes that are sent. They are as many as were announced.
fn read(prepared: Prepared, input: &[u8]) -> Vec<u8> {
    let mut reader = prepared.source.reader(Cursor::new(input)).unwrap();
    let mut sent = Vec::new();
    reader.read_to_end(&mut sent).unwrap();
    assert_eq!(sent.len() as u64, reader.total());
    sent
}
