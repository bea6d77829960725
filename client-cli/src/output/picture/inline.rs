//! Pictures on a full screen, where they scroll: any of their rows can be drawn at the cursor.

use std::ops::Range;

use image::DynamicImage;

use super::blocks;
use super::decode::{PictureError, decode_up_to, size};
use super::graphics::Graphics;
use super::place::{PictureLayout, Size, share};
use super::protocol::Protocol;

/// Longest side of a thumbnail, pixels. It is decoded between two keys, so that must be quick.
const MAX_SIDE: u32 = 1024;

/// The decoded preview of a file.
#[derive(Debug)]
pub(crate) struct Thumbnail(DynamicImage);

impl Thumbnail {
    /// Decodes a preview.
    ///
    /// # Errors
    /// The bytes are no picture, or a damaged or too large one.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, PictureError> {
        decode_up_to(bytes, MAX_SIDE).map(Self)
    }
}

impl Protocol {
    /// Returns text that draws some rows of a picture which fills a place. It begins at the cursor, and leaves it anywhere.
    pub(crate) fn draw_rows(self, picture: &Thumbnail, place: PictureLayout, rows: Range<u16>) -> String {
        let Thumbnail(picture) = picture;
        match self {
            Self::Graphics(graphics) => graphics_rows(graphics, picture, place, rows).unwrap_or_default(),
            Self::Blocks(colours) => {
                let lines = blocks::lines(picture, place, colours);
                let shown = lines.chunks(1).skip(rows.start.into()).take(rows.len());
                shown.map(|line| format!("\x1b7{}\x1b8\x1b[B", blocks::text(line, 0).trim_end())).collect()
            }
            Self::None => String::new(),
        }
    }

    /// Returns text that removes all pictures, if erasing their rows does not.
    pub(crate) fn eraser(self) -> Option<&'static str> {
        (self == Self::Graphics(Graphics::Kitty)).then_some("\x1b_Ga=d,d=A,q=2\x1b\\")
    }
}

fn graphics_rows(
    graphics: Graphics,
    picture: &DynamicImage,
    place: PictureLayout,
    rows: Range<u16>,
) -> Option<String> {
    let cell = place.cell;
    let room =
        Size { width: u32::from(place.columns) * cell.width, height: u32::from(place.rows) * cell.height };
    let whole = size(picture).within(room);
    let top = u32::from(rows.start) * cell.height;
    let mut height = whole.height.min(u32::from(rows.end) * cell.height).saturating_sub(top);
    if graphics == Graphics::Sixel {
        // An incomplete band of six pixels would reach into the row below.
        height -= height % 6;
    }
    if height == 0 {
        return None;
    }
    let source = |length| share(length, picture.height(), whole.height);
    let first = if top == 0 { 0 } else { source(top).min(picture.height() - 1) };
    let part = picture.crop_imm(0, first, picture.width(), source(height));
    Some(graphics.drawing(&part, Size { width: whole.width, height }, cell))
}
