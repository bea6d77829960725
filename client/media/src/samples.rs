//! Files for tests, as cameras, phones and recorders write them.
#![expect(clippy::unwrap_used, reason = "tests fail by panicking")]
#![cfg_attr(not(test), expect(dead_code, reason = "the fuzz targets use only some as seeds"))]

use std::fs::File;
use std::io::{Cursor, Write};

use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::codecs::webp::WebPEncoder;
use image::{DynamicImage, ImageEncoder, Rgb, RgbImage};

use crate::pictures::png::chunk;

/// Latitude as EXIF stores it: 52° 31′ 12″.
pub(crate) const LATITUDE: [u8; 24] = *b"\0\0\0\x34\0\0\0\x01\0\0\0\x1f\0\0\0\x01\0\0\0\x0c\0\0\0\x01";
/// Place as a phone stores it in a video.
pub(crate) const ISO_6709: &[u8] = b"+52.5200+013.4050/";

/// Returns whether bytes contain others.
pub(crate) fn contains(bytes: &[u8], wanted: &[u8]) -> bool {
    bytes.windows(wanted.len()).any(|part| part == wanted)
}

/// Returns an open file with this content.
pub(crate) fn file(content: &[u8]) -> File {
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(content).unwrap();
    file
}

/// Returns EXIF metadata with an orientation and a place.
pub(crate) fn exif(orientation: u8) -> Vec<u8> {
    let mut tiff = b"MM\0\x2a\0\0\0\x08".to_vec();
    // Orientation, and the directory of the place at 38.
    tiff.extend(b"\0\x02");
    tiff.extend([1, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0]);
    tiff.extend([0x88, 0x25, 0, 4, 0, 0, 0, 1, 0, 0, 0, 38]);
    tiff.extend([0; 4]);
    // North, and three fractions at 68.
    tiff.extend(b"\0\x02");
    tiff.extend([0, 1, 0, 2, 0, 0, 0, 2, b'N', 0, 0, 0]);
    tiff.extend([0, 2, 0, 5, 0, 0, 0, 3, 0, 0, 0, 68]);
    tiff.extend([0; 4]);
    tiff.extend(LATITUDE);
    tiff
}

/// Returns a picture with a red, a green, a blue and a white quarter, in reading order.
pub(crate) fn quarters(width: u32, height: u32) -> DynamicImage {
    RgbImage::from_fn(width, height, |x, y| {
        Rgb(match (x < width / 2, y < height / 2) {
            (true, true) => [255, 0, 0],
            (false, true) => [0, 255, 0],
            (true, false) => [0, 0, 255],
            (false, false) => [255, 255, 255],
        })
    })
    .into()
}

/// Returns a picture with as many details as a photo.
pub(crate) fn photo(width: u32, height: u32) -> DynamicImage {
    let mut state = 1_u32;
    RgbImage::from_fn(width, height, |x, y| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let noise = (state >> 27) as u8;
        Rgb([(x * 2) as u8 / 2 + noise, (y * 3) as u8 / 2 + noise, ((x + y) as u8) / 2 + noise])
    })
    .into()
}

/// Encodes a picture as JPEG, with EXIF metadata.
pub(crate) fn jpeg(picture: &DynamicImage, orientation: u8) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut encoder = JpegEncoder::new_with_quality(&mut bytes, 80);
    encoder.set_exif_metadata(exif(orientation)).unwrap();
    picture.write_with_encoder(encoder).unwrap();
    bytes
}

/// Encodes a picture as PNG, with EXIF metadata and a text.
pub(crate) fn png(picture: &DynamicImage, orientation: u8) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut encoder = PngEncoder::new(&mut bytes);
    encoder.set_exif_metadata(exif(orientation)).unwrap();
    picture.write_with_encoder(encoder).unwrap();
    // After the signature and the first chunk.
    bytes.splice(33..33, chunk(*b"tEXt", b"mxfile\0a drawing"));
    bytes
}

/// Encodes a picture as WebP, with EXIF metadata.
pub(crate) fn webp(picture: &DynamicImage, orientation: u8) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut encoder = WebPEncoder::new_lossless(&mut bytes);
    encoder.set_exif_metadata(exif(orientation)).unwrap();
    picture.write_with_encoder(encoder).unwrap();
    bytes
}

/// Encodes a picture in another format.
pub(crate) fn in_format(picture: &DynamicImage, format: image::ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    picture.write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

/// Returns a box of MP4 and HEIC files.
pub(crate) fn make_box(kind: &[u8; 4], parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    [&(content.len() as u32 + 8).to_be_bytes(), kind.as_slice(), &content].concat()
}

/// Returns a table of a track: a version, then these numbers.
fn table(kind: &[u8; 4], numbers: &[u32]) -> Vec<u8> {
    let numbers: Vec<u8> = numbers.iter().flat_map(|number| number.to_be_bytes()).collect();
    make_box(kind, &[&[0; 4], &numbers])
}

/// Returns a track of an MP4 file with one sample, recorded by a phone that was held upright.
pub(crate) fn track(handler: &[u8; 4], start: u32, len: usize) -> Vec<u8> {
    // Turned by 90°: (0, 1, 0, -1, 0, 0, 0, 0, 1).
    let one = 0x1_0000_i32;
    let matrix: Vec<u8> =
        [0, one, 0, -one, 0, 0, 0, 0, one << 14].iter().flat_map(|n| n.to_be_bytes()).collect();
    let size = [(1920_u32 << 16).to_be_bytes(), (1080_u32 << 16).to_be_bytes()].concat();
    let tables = [
        make_box(
            b"stsd",
            &[&[0, 0, 0, 0, 0, 0, 0, 1], &make_box(b"twos", &[&[0; 16], &[0, 1, 0, 16], &[0; 8]])],
        ),
        table(b"stsc", &[1, 1, 1, 1]),
        table(b"stsz", &[0, 1, len as u32]),
        table(b"stco", &[1, start]),
    ];
    let information = make_box(b"minf", &[&make_box(b"stbl", &[&tables.concat()])]);
    let media = make_box(b"mdia", &[&make_box(b"hdlr", &[&[0; 8], handler, &[0; 13]]), &information]);
    make_box(b"trak", &[&make_box(b"tkhd", &[&[0; 40], &matrix, &size]), &media])
}

/// Position of the samples in a file of [`movie`].
pub(crate) const SAMPLES: u32 = 28;

/// Returns the frame of an MP4 file of 10 seconds with these samples, and these boxes in its `moov`.
pub(crate) fn movie(samples: &[u8], boxes: &[&[u8]]) -> Vec<u8> {
    let header = [[0; 12].as_slice(), &600_u32.to_be_bytes(), &6000_u32.to_be_bytes(), &[0; 80]].concat();
    let moov = make_box(b"moov", &[&make_box(b"mvhd", &[&header]), &boxes.concat()]);
    [make_box(b"ftyp", &[b"mp42\0\0\0\0isom"]), make_box(b"mdat", &[samples]), moov].concat()
}

/// Returns the frame of a phone's video, with its place in tags and in a track.
pub(crate) fn mp4() -> Vec<u8> {
    let key = b"com.apple.quicktime.location.ISO6709";
    let keys = [[0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 44].as_slice(), b"mdta", key].concat();
    let value = make_box(b"data", &[&[0, 0, 0, 1, 0, 0, 0, 0], ISO_6709]);
    let meta = make_box(
        b"meta",
        &[
            &make_box(b"hdlr", &[&[0; 8], b"mdta", &[0; 13]]),
            &make_box(b"keys", &[&keys]),
            &make_box(b"ilst", &[&make_box(&[0, 0, 0, 1], &[&value])]),
        ],
    );
    let place = make_box(b"udta", &[&make_box(b"\xa9xyz", &[&[0, 18, 0x15, 0xc7], ISO_6709])]);
    let tracks = [
        track(b"vide", SAMPLES, 24),
        track(b"soun", SAMPLES + 24, 8),
        track(b"meta", SAMPLES + 32, ISO_6709.len()),
    ];
    movie(&[&[7; 32], ISO_6709].concat(), &[&tracks.concat(), &place, &meta])
}

/// Returns the frame of a JPEG XL file with these boxes before its picture.
pub(crate) fn jxl(boxes: &[u8]) -> Vec<u8> {
    let signature = [make_box(b"JXL ", &[b"\r\n\x87\n"]), make_box(b"ftyp", &[b"jxl \0\0\0\0jxl "])].concat();
    [&signature, boxes, &make_box(b"jxlc", &[b"\xff\x0a", &[7; 32]])].concat()
}

/// Returns the frame of a HEIC file: a picture, and its EXIF metadata behind it.
pub(crate) fn heic() -> Vec<u8> {
    let picture = [7; 32];
    let exif = [&[0; 4], exif(6).as_slice()].concat();
    let item = |id: u8, kind: &[u8; 4]| make_box(b"infe", &[&[2, 0, 0, 0, 0, id, 0, 0], kind, b"\0"]);
    let items = make_box(b"iinf", &[&[0, 0, 0, 0, 0, 2], &item(1, b"hvc1"), &item(2, b"Exif")]);
    let file_type = make_box(b"ftyp", &[b"heic\0\0\0\0mif1heic"]);
    let tables = |picture: u32, metadata: u32| {
        let place = |id: u8, start: u32, len: usize| {
            [&[0, id, 0, 0, 0, 1], start.to_be_bytes().as_slice(), &(len as u32).to_be_bytes()].concat()
        };
        let places = [place(1, picture, 32), place(2, metadata, exif.len())].concat();
        make_box(b"meta", &[&[0; 4], &items, &make_box(b"iloc", &[&[0, 0, 0, 0, 0x44, 0, 0, 2], &places])])
    };
    let start = (file_type.len() + tables(0, 0).len() + 8) as u32;
    [file_type, tables(start, start + 32), make_box(b"mdat", &[&picture, &exif])].concat()
}

/// Returns the frame of a photo as phones write it: a grid of two tiles in Display P3, which is cropped and turned.
pub(crate) fn tiled_heic() -> Vec<u8> {
    let numbers =
        |numbers: &[u32]| numbers.iter().flat_map(|number| number.to_be_bytes()).collect::<Vec<_>>();
    let item = |id: u8, kind: &[u8; 4]| make_box(b"infe", &[&[2, 0, 0, 0, 0, id, 0, 0], kind, b"\0"]);
    let place = |id: u8, start: u32, len: u32| {
        [&[0, id, 0, 1, 0, 0, 0, 1], numbers(&[start, len]).as_slice()].concat()
    };
    let properties = [
        make_box(b"ispe", &[&numbers(&[0, 100, 60])]),
        make_box(b"colr", &[b"nclx\0\x0c\0\x0d\0\x06\x80"]),
        make_box(b"clap", &[&numbers(&[80, 1, 50, 1, 8, 2, 0, 1])]),
        make_box(b"irot", &[&[3]]),
        make_box(b"ispe", &[&numbers(&[0, 64, 64])]),
        make_box(b"hvcC", &[&[0; 21], b"\x03\x01\x21\0\x01\0\x03SPS"]),
    ];
    let owners: [&[u8]; 4] =
        [&numbers(&[0, 3]), &[0, 1, 4, 1, 2, 0x83, 0x84], &[0, 2, 2, 5, 0x86], &[0, 3, 2, 5, 0x86]];
    let tables = [
        make_box(b"pitm", &[&[0, 0, 0, 0, 0, 1]]),
        make_box(b"iinf", &[&[0, 0, 0, 0, 0, 3], &item(1, b"grid"), &item(2, b"hvc1"), &item(3, b"hvc1")]),
        make_box(b"iref", &[&[0; 4], &make_box(b"dimg", &[&[0, 1, 0, 2, 0, 2, 0, 3]])]),
        make_box(b"iprp", &[&make_box(b"ipco", &[&properties.concat()]), &make_box(b"ipma", &owners)]),
        make_box(
            b"iloc",
            &[&[1, 0, 0, 0, 0x44, 0, 0, 3], &place(1, 0, 8), &place(2, 8, 8), &place(3, 16, 9)],
        ),
        make_box(b"idat", &[&[0, 0, 0, 1, 0, 100, 0, 60], b"\0\0\0\x04left\0\0\0\x05right"]),
    ];
    [make_box(b"ftyp", &[b"heic\0\0\0\0mif1heic"]), make_box(b"meta", &[&[0; 4], &tables.concat()])].concat()
}

/// Returns an element of a Matroska file.
pub(crate) fn element(id: &[u8], content: &[u8]) -> Vec<u8> {
    let len = (content.len() as u32 | 0x1000_0000).to_be_bytes();
    [id, len.as_slice(), content].concat()
}

/// Returns the frame of a Matroska file: 320 × 240 pixels, 2.5 seconds, and its place.
pub(crate) fn matroska() -> Vec<u8> {
    let tag = [b"\x67\xc8\x80LOCATION".as_slice(), ISO_6709].concat();
    matroska_with(
        &[element(&[0x1f, 0x43, 0xb6, 0x75], &[7; 32]), element(&[0x12, 0x54, 0xc3, 0x67], &tag)].concat(),
    )
}

/// Returns the frame of such a file with these elements behind its track.
pub(crate) fn matroska_with(elements: &[u8]) -> Vec<u8> {
    let info =
        [element(&[0x2a, 0xd7, 0xb1], &[0x0f, 0x42, 0x40]), element(&[0x44, 0x89], &2500_f32.to_be_bytes())];
    let size = [element(&[0xb0], &[1, 0x40]), element(&[0xba], &[0xf0])].concat();
    let track = [element(&[0x83], &[1]), element(&[0xe0], &size)].concat();
    let segment = [
        element(&[0x15, 0x49, 0xa9, 0x66], &info.concat()),
        element(&[0x16, 0x54, 0xae, 0x6b], &element(&[0xae], &track)),
        elements.to_vec(),
    ];
    [
        element(&[0x1a, 0x45, 0xdf, 0xa3], &element(&[0x42, 0x82], b"matroska")),
        element(&[0x18, 0x53, 0x80, 0x67], &segment.concat()),
    ]
    .concat()
}

/// Returns a WAV file. `format` is the content of its first chunk.
pub(crate) fn wav(format: &[u8], data: &[u8]) -> Vec<u8> {
    let chunk = |kind: &[u8; 4], content: &[u8]| {
        [kind.as_slice(), &(content.len() as u32).to_le_bytes(), content].concat()
    };
    let content = [b"WAVE".as_slice(), &chunk(b"fmt ", format), &chunk(b"data", data)].concat();
    chunk(b"RIFF", &content)
}

/// Returns the description of a WAV format.
pub(crate) fn wav_format(code: u16, channels: u16, rate: u32, bits: u16) -> Vec<u8> {
    let frame = channels * bits / 8;
    let mut format = [code, channels].map(u16::to_le_bytes).concat();
    format.extend(rate.to_le_bytes());
    format.extend((rate * u32::from(frame)).to_le_bytes());
    format.extend([frame, bits].map(u16::to_le_bytes).concat());
    format
}

/// Returns a tone of half the possible height, as whole numbers of 16 bits.
pub(crate) fn tone(rate: u32, seconds: f32) -> Vec<u8> {
    let sample = |n: u32| (16_384.0 * (n as f32 * 440.0 * std::f32::consts::TAU / rate as f32).sin()) as i16;
    (0..(rate as f32 * seconds) as u32).flat_map(|n| sample(n).to_le_bytes()).collect()
}
