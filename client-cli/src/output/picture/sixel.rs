//! Sixels: rows of six pixels, drawn once for each colour.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gif::Frame;
use image::RgbaImage;

use super::decode::OPAQUE;

/// Pixels above each other in one character.
const BAND: usize = 6;
/// How coarsely the 256 colours of a picture are chosen, from 1 to 30.
const SPEED: i32 = 10;
/// The character without any pixel.
const EMPTY: u8 = b'?';

/// Returns a picture as sixels. What is transparent in it keeps the terminal's colour.
pub(super) fn sixel(picture: &RgbaImage) -> String {
    let side = |side| u16::try_from(side).expect("a place has at most 500 cells of 128 pixels");
    let (width, height) = (side(picture.width()), side(picture.height()));
    let mut pixels = picture.as_raw().clone();
    for pixel in pixels.as_chunks_mut::<4>().0.iter_mut().filter(|pixel| pixel[3] < OPAQUE) {
        pixel.fill(0);
    }
    let frame = Frame::from_rgba_speed(width, height, &mut pixels, SPEED);

    let mut text = format!("\x1bP0;1q\"1;1;{width};{height}");
    for (number, colour) in frame.palette.iter().flat_map(|palette| palette.as_chunks::<3>().0).enumerate() {
        let percent = |value: u8| (u32::from(value) * 100 + 127) / 255;
        let [red, green, blue] = colour.map(percent);
        // Writing to a string cannot fail.
        let _ = write!(text, "#{number};2;{red};{green};{blue}");
    }
    let width = usize::from(width);
    let is_shown: Vec<bool> = pixels.as_chunks::<4>().0.iter().map(|pixel| pixel[3] > 0).collect();
    for (colours, is_shown) in frame.buffer.chunks(width * BAND).zip(is_shown.chunks(width * BAND)) {
        let mut drawn: BTreeMap<u8, Vec<u8>> = BTreeMap::new();
        for (index, colour) in colours.iter().enumerate().filter(|(index, _)| is_shown[*index]) {
            drawn.entry(*colour).or_insert_with(|| vec![0; width])[index % width] |= 1 << (index / width);
        }
        for (colour, columns) in drawn {
            let _ = write!(text, "#{colour}");
            for run in columns.chunk_by(|one, next| one == next) {
                let symbol = char::from(EMPTY + run[0]);
                let _ = match run.len() {
                    1 => write!(text, "{symbol}"),
                    length => write!(text, "!{length}{symbol}"),
                };
            }
            text.push('$');
        }
        text.push('-');
    }
    text.push_str("\x1b\\");
    text
}
