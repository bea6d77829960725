//! Pictures that the terminal draws from pixels: the kitty graphics protocol, and the inline images of iTerm2.

use std::fmt::Write as _;
use std::io::Cursor;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use image::{DynamicImage, ImageFormat, RgbaImage, imageops};

use super::decode::{scaled, size};
use super::place::{PictureLayout, Size, share};
use super::sixel::sixel;

/// Number of a picture's pixels for which it gets a column, as on a usual screen. On a finer one, it is enlarged.
const PIXELS_PER_COLUMN: u32 = 8;
/// Maximum number of characters in one sequence of the kitty graphics protocol.
const CHUNK: usize = 4096;

/// How the terminal gets the pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Graphics {
    /// The kitty graphics protocol.
    Kitty,
    /// The inline images of iTerm2.
    Iterm,
    /// Sixels.
    Sixel,
}

impl Graphics {
    /// Returns text that makes room for a picture, draws it there, and ends on the line below it.
    pub(super) fn text(self, picture: &DynamicImage, place: PictureLayout) -> String {
        let (pixels, cell) = (size(picture), place.cell);
        let shown = pixels.within(Size {
            width: share(pixels.width, cell.width, PIXELS_PER_COLUMN)
                .min(u32::from(place.columns) * cell.width),
            height: u32::from(place.rows) * cell.height,
        });
        let (rows, drawing) = (shown.height.div_ceil(cell.height), self.drawing(picture, shown, cell));
        let gap = if place.indent > 0 { format!("\x1b[{}C", place.indent) } else { String::new() };
        // Terminals leave the cursor in different places behind a picture, so it is stored before.
        let room = "\n".repeat(usize::try_from(rows).unwrap_or_default());
        format!("{room}\x1b[{rows}A{gap}\x1b7{drawing}\x1b8\x1b[{rows}B\r")
    }

    /// Returns the sequence that draws a picture in this size at the cursor.
    pub(super) fn drawing(self, picture: &DynamicImage, shown: Size, cell: Size) -> String {
        let (columns, rows) = (shown.width.div_ceil(cell.width), shown.height.div_ceil(cell.height));
        match self {
            Self::Sixel => sixel(&scaled(picture, shown)),
            Self::Kitty => kitty(&png(picture, shown, cell), columns, rows),
            Self::Iterm => iterm(&png(picture, shown, cell), columns, rows),
        }
    }
}

/// Encodes a picture as PNG. The terminal stretches it to whole cells, so a transparent edge fills the last column and row.
fn png(picture: &DynamicImage, shown: Size, cell: Size) -> Vec<u8> {
    // The terminal enlarges a small picture itself.
    let sent = if shown.width > picture.width() { size(picture) } else { shown };
    let whole = |shown: u32, cell: u32, sent: u32| share(shown.next_multiple_of(cell), sent, shown);
    let mut canvas = RgbaImage::new(
        whole(shown.width, cell.width, sent.width),
        whole(shown.height, cell.height, sent.height),
    );
    imageops::replace(&mut canvas, &scaled(picture, sent), 0, 0);
    let mut png = Vec::new();
    canvas
        .write_to(&mut Cursor::new(&mut png), ImageFormat::Png)
        .expect("every picture can be written to memory as PNG");
    png
}

fn kitty(png: &[u8], columns: u32, rows: u32) -> String {
    let data = STANDARD.encode(png);
    let mut text = String::new();
    let mut rest = data.as_str();
    // `q=2`: the terminal answers nothing, which the shell would read.
    let mut keys = format!("a=T,f=100,c={columns},r={rows},q=2,");
    while !rest.is_empty() {
        let (chunk, more) = rest.split_at(rest.len().min(CHUNK));
        // Writing to a string cannot fail.
        let _ = write!(text, "\x1b_G{keys}m={};{chunk}\x1b\\", u8::from(!more.is_empty()));
        "q=2,".clone_into(&mut keys);
        rest = more;
    }
    text
}

fn iterm(png: &[u8], columns: u32, rows: u32) -> String {
    let data = STANDARD.encode(png);
    format!("\x1b]1337;File=inline=1;size={};width={columns};height={rows}:{data}\x07", png.len())
}
