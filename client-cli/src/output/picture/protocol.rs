//! The forms in which a terminal shows pictures.

use super::blocks::{self, Colours, half_blocks};
use super::decode::{PictureError, decode};
use super::graphics::Graphics;
use super::place::PictureLayout;

/// The form in which this terminal shows pictures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Protocol {
    /// As pixels.
    Graphics(Graphics),
    /// As half blocks.
    Blocks(Colours),
    /// Not at all.
    None,
}

impl Protocol {
    /// Returns a picture as text that ends on the line below it. The text is empty if this terminal shows no pictures.
    ///
    /// Only half blocks can be shown by a pager or broken into lines. A photo of 4,096 pixels takes some hundred milliseconds.
    ///
    /// # Errors
    /// The bytes are no picture, or a damaged or too large one.
    pub(crate) fn draw(self, picture: &[u8], place: PictureLayout) -> Result<String, PictureError> {
        match self {
            Self::Graphics(graphics) => Ok(graphics.text(&decode(picture)?, place)),
            Self::Blocks(colours) => Ok(blocks::text(&half_blocks(picture, place, colours)?, place.indent)),
            Self::None => Ok(String::new()),
        }
    }
}
