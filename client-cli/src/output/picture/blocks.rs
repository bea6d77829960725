//! Pictures of half blocks: each character shows two pixels, one above the other.

use std::fmt::Write as _;

use image::{DynamicImage, RgbaImage};
use ratatui::style::{Color, Style};
use ratatui::text::{Line, Span};

use super::decode::{OPAQUE, PictureError, decode, scaled, size};
use super::place::{PictureLayout, Size};

/// Brightness of the steps of the 256 colours' cube.
const STEPS: [u8; 6] = [0, 95, 135, 175, 215, 255];
/// Number of the cube's first colour.
const CUBE: u8 = 16;
/// Number of the first of 24 greys, which lead from 8 to 238 in steps of 10.
const GREYS: u8 = 232;

/// Colours that a terminal can show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Colours {
    /// All colours of 24 bits.
    All,
    /// The palette of 256 colours.
    Palette,
}

/// Returns a picture as lines for a full-screen view. Their indentation is left to the view.
///
/// # Errors
/// The bytes are no picture, or a damaged or too large one.
pub(crate) fn half_blocks(
    picture: &[u8],
    place: PictureLayout,
    colours: Colours,
) -> Result<Vec<Line<'static>>, PictureError> {
    Ok(lines(&decode(picture)?, place, colours))
}

/// Returns a decoded picture as lines.
pub(super) fn lines(picture: &DynamicImage, place: PictureLayout, colours: Colours) -> Vec<Line<'static>> {
    let Size { width, height } = size(picture);
    // A character is as wide as one dot and as high as two.
    let shape = Size { width: width * place.cell.height, height: height * place.cell.width * 2 };
    let room = Size { width: width.min(place.columns.into()), height: u32::from(place.rows) * 2 };
    let dots = scaled(picture, shape.within(room));
    (0..dots.height()).step_by(2).map(|row| line(&dots, row, colours)).collect()
}

/// Returns lines as text with escape sequences.
pub(super) fn text(lines: &[Line<'_>], indent: u16) -> String {
    let mut text = String::new();
    for line in lines {
        text.push_str(&" ".repeat(indent.into()));
        for span in &line.spans {
            let (upper, lower) = (code(38, span.style.fg), code(48, span.style.bg));
            // Writing to a string cannot fail.
            let _ = write!(text, "\x1b[0{upper}{lower}m{}", span.content);
        }
        text.push_str("\x1b[0m\n");
    }
    text
}

fn line(dots: &RgbaImage, row: u32, colours: Colours) -> Line<'static> {
    let colour = |column, row| {
        let [red, green, blue, opacity] = dots.get_pixel_checked(column, row)?.0;
        (opacity >= OPAQUE).then(|| match colours {
            Colours::All => Color::Rgb(red, green, blue),
            Colours::Palette => Color::Indexed(nearest([red, green, blue])),
        })
    };
    let mut spans: Vec<Span<'static>> = Vec::new();
    for column in 0..dots.width() {
        let (symbol, style) = match (colour(column, row), colour(column, row + 1)) {
            (Some(upper), Some(lower)) => ('▀', Style::new().fg(upper).bg(lower)),
            (Some(upper), None) => ('▀', Style::new().fg(upper)),
            (None, Some(lower)) => ('▄', Style::new().fg(lower)),
            (None, None) => (' ', Style::new()),
        };
        match spans.last_mut().filter(|last| last.style == style && last.content.ends_with(symbol)) {
            Some(last) => last.content.to_mut().push(symbol),
            None => spans.push(Span::styled(symbol.to_string(), style)),
        }
    }
    Line::from(spans)
}

/// Returns the part of an escape sequence that sets a colour.
fn code(layer: u8, colour: Option<Color>) -> String {
    match colour {
        Some(Color::Rgb(red, green, blue)) => format!(";{layer};2;{red};{green};{blue}"),
        Some(Color::Indexed(number)) => format!(";{layer};5;{number}"),
        _ => String::new(),
    }
}

/// Returns the number of the most similar of the 256 colours. The first 16 are not used, because people change them.
fn nearest(colour: [u8; 3]) -> u8 {
    let distance = |other: [u8; 3]| -> u32 {
        colour.iter().zip(other).map(|(one, other)| u32::from(one.abs_diff(other)).pow(2)).sum()
    };
    let steps =
        colour.map(|value| (0..6).min_by_key(|step| STEPS[usize::from(*step)].abs_diff(value)).unwrap_or(0));
    let [red, green, blue] = steps;
    let in_cube = (distance(steps.map(|step| STEPS[usize::from(step)])), CUBE + 36 * red + 6 * green + blue);
    let greys = (0..24).map(|step| (distance([8 + 10 * step; 3]), GREYS + step));
    greys.chain([in_cube]).min().map_or(CUBE, |(_, number)| number)
}
