//! Turns a canvas into escape sequences.
//!
//! A row that has changed is erased and written whole. Terminals disagree about the width of emoji, so a change of single
//! cells would leave halves of them behind. Erasing a row also removes the pictures in it.

use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use ratatui::buffer::{Cell, CellWidth as _};
use ratatui::layout::Position;
use ratatui::style::{Color, Modifier};

use super::canvas::{Canvas, Placed};
use crate::output::picture::place::PictureLayout;
use crate::output::picture::protocol::Protocol;

/// Longest target of a link that terminals take, bytes.
const MAX_TARGET: usize = 2000;
/// Ends a link.
const END_LINK: &str = "\x1b]8;;\x1b\\";
/// Codes of the styles of letters.
const MODIFIERS: [(Modifier, u8); 6] = [
    (Modifier::BOLD, 1),
    (Modifier::DIM, 2),
    (Modifier::ITALIC, 3),
    (Modifier::UNDERLINED, 4),
    (Modifier::REVERSED, 7),
    (Modifier::CROSSED_OUT, 9),
];

/// Remembers what the terminal shows, and writes only what differs.
#[derive(Debug)]
pub(crate) struct Painter {
    protocol: Protocol,
    rows: Vec<String>,
    /// The shown pictures, each with the text that draws it.
    pictures: Vec<(Placed, String)>,
    cursor: Option<Position>,
}

impl Painter {
    pub(crate) fn new(protocol: Protocol) -> Self {
        Self { protocol, rows: Vec::new(), pictures: Vec::new(), cursor: None }
    }

    /// Forgets what the terminal shows. Returns the text that removes pictures which would outlast their rows.
    pub(crate) fn reset(&mut self) -> &'static str {
        *self = Self::new(self.protocol);
        self.protocol.eraser().unwrap_or_default()
    }

    /// Returns the text that makes the terminal show a canvas. It is empty if nothing has changed.
    pub(crate) fn paint(&mut self, canvas: &Canvas) -> String {
        let rows: Vec<String> = (0..canvas.buffer.area.height).map(|y| row(canvas, y)).collect();
        let mut is_stale: Vec<bool> =
            rows.iter().enumerate().map(|(y, row)| self.rows.get(y) != Some(row)).collect();
        let is_same = |one: &Placed, other: &Placed| one.looks_like(other) && one.at == other.at;
        let mut text = String::new();
        let mut is_erased = false;
        for (gone, _) in
            self.pictures.iter().filter(|(old, _)| !canvas.pictures.iter().any(|new| is_same(old, new)))
        {
            match self.protocol.eraser() {
                Some(eraser) if !std::mem::replace(&mut is_erased, true) => text.push_str(eraser),
                Some(_) => {}
                None => is_stale
                    .iter_mut()
                    .take(gone.covered().end)
                    .skip(gone.covered().start)
                    .for_each(|row| *row = true),
            }
        }
        // Writing to a string cannot fail.
        for (y, row) in rows.iter().enumerate().filter(|(y, _)| is_stale[*y]) {
            let _ = write!(text, "\x1b[{};1H\x1b[2K{row}", y + 1);
        }
        let mut before = std::mem::take(&mut self.pictures);
        for placed in &canvas.pictures {
            let known =
                before.iter().position(|(old, _)| old.looks_like(placed)).map(|at| before.swap_remove(at));
            let is_wiped = match self.protocol.eraser() {
                Some(_) => is_erased,
                None => placed.covered().any(|y| is_stale.get(y) == Some(&true)),
            };
            let stays = !is_wiped && known.as_ref().is_some_and(|(old, _)| old.at == placed.at);
            let drawing = known.map_or_else(|| self.drawing(placed), |(_, drawing)| drawing);
            if !stays {
                let _ = write!(text, "{}{drawing}", move_to(placed.at));
            }
            self.pictures.push((placed.clone(), drawing));
        }
        self.rows = rows;
        if text.is_empty() && self.cursor == canvas.cursor {
            return text;
        }
        self.cursor = canvas.cursor;
        let cursor = canvas.cursor.map(|at| format!("{}\x1b[?25h", move_to(at))).unwrap_or_default();
        // Mode 2026 makes the terminal show all of it at once.
        format!("\x1b[?2026h\x1b[?25l{text}{cursor}\x1b[?2026l")
    }

    fn drawing(&self, placed: &Placed) -> String {
        let place = PictureLayout::here(0, placed.size.width, placed.size.height);
        self.protocol.draw_rows(&placed.picture, place, placed.rows.clone())
    }
}

fn move_to(at: Position) -> String {
    format!("\x1b[{};{}H", at.y + 1, at.x + 1)
}

/// Returns the text that writes a row into an erased line.
fn row(canvas: &Canvas, y: u16) -> String {
    let cell = |x: u16| &canvas.buffer[(x, y)];
    let end = (0..canvas.buffer.area.width).rfind(|x| *cell(*x) != Cell::EMPTY).map_or(0, |last| last + 1);
    let links: Vec<_> = canvas.links.iter().filter(|link| link.area.y == y).collect();
    let (mut text, mut x) = (String::new(), 0);
    let (mut style, mut target) = ((Color::Reset, Modifier::empty()), None);
    while x < end {
        let here = cell(x);
        let link =
            links.iter().find(|link| link.area.contains(Position::new(x, y))).map(|link| &*link.target);
        if link != target {
            text.push_str(&link.and_then(begin_link).unwrap_or_else(|| END_LINK.to_owned()));
            target = link;
        }
        if style != (here.fg, here.modifier) {
            style = (here.fg, here.modifier);
            text.push_str(&select_style(here.fg, here.modifier));
        }
        text.push_str(here.symbol());
        let width = here.symbol().cell_width().max(1);
        x = x.saturating_add(width);
        // Whatever width the terminal gave it, the next letter stands in its own column.
        if x < end && (width > 1 || here.symbol().chars().nth(1).is_some()) {
            // Writing to a string cannot fail.
            let _ = write!(text, "\x1b[{}G", x + 1);
        }
    }
    if target.is_some() {
        text.push_str(END_LINK);
    }
    text + "\x1b[0m"
}

/// Returns the sequence OSC 8 for a target that others wrote. Its id tells the terminal which pieces belong together.
fn begin_link(target: &str) -> Option<String> {
    let escape = |byte: u8| {
        if byte.is_ascii_graphic() { char::from(byte).to_string() } else { format!("%{byte:02X}") }
    };
    let escaped: String = target.bytes().map(escape).collect();
    let mut id = DefaultHasher::new();
    target.hash(&mut id);
    (escaped.len() <= MAX_TARGET).then(|| format!("\x1b]8;id={:x};{escaped}\x1b\\", id.finish()))
}

fn select_style(colour: Color, modifier: Modifier) -> String {
    let colour = match colour {
        Color::Red => Some(31),
        Color::Green => Some(32),
        Color::Yellow => Some(33),
        Color::Blue => Some(34),
        Color::Magenta => Some(35),
        Color::Cyan => Some(36),
        Color::DarkGray => Some(90),
        _ => None,
    };
    let codes = MODIFIERS.iter().filter(|(known, _)| modifier.contains(*known)).map(|(_, code)| *code);
    format!("\x1b[0{}m", codes.chain(colour).map(|code| format!(";{code}")).collect::<String>())
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;
    use std::sync::Arc;

    use image::{ImageFormat, Rgb, RgbImage};
    use ratatui::layout::{Rect, Size};
    use ratatui::text::Line;

    use super::*;
    use crate::chat::canvas::Link;
    use crate::output::picture::blocks::Colours;
    use crate::output::picture::graphics::Graphics;
    use crate::output::picture::inline::Thumbnail;

    fn canvas(rows: &[&str]) -> Canvas {
        let mut canvas = Canvas::new((20, 8));
        canvas.lines(Rect::new(0, 0, 20, 8), rows.iter().map(|row| Line::raw(*row)).collect());
        canvas
    }

    fn with_picture(picture: &Arc<Thumbnail>, y: u16, rows: std::ops::Range<u16>) -> Canvas {
        let mut canvas = canvas(&[]);
        let (size, at) = (Size::new(8, 4), Position::new(2, y));
        canvas.pictures.push(Placed { picture: picture.clone(), size, rows, at });
        canvas
    }

    fn upright() -> Arc<Thumbnail> {
        let mut png = Vec::new();
        RgbImage::from_pixel(32, 64, Rgb([200, 0, 0]))
            .write_to(&mut Cursor::new(&mut png), ImageFormat::Png)
            .unwrap();
        Arc::new(Thumbnail::decode(&png).unwrap())
    }

    #[test]
    fn a_changed_row_is_erased_whole_and_no_other_is_written() {
        let mut painter = Painter::new(Protocol::None);
        let first = painter.paint(&canvas(&["stays", "a🇩🇪b"]));
        assert!(first.contains("a🇩🇪\x1b[4Gb"), "{first:?}");
        let second = painter.paint(&canvas(&["stays", "a"]));
        assert!(second.contains("\x1b[2;1H\x1b[2Ka") && !second.contains("stays"), "{second:?}");
        assert_eq!(painter.paint(&canvas(&["stays", "a"])), "");
    }

    #[test]
    fn the_target_of_a_link_cannot_end_its_sequence() {
        let mut canvas = canvas(&["link"]);
        let target = "https://a.example/\x1b\\\x07\u{9c}ü x".into();
        canvas.links.push(Link { area: Rect::new(0, 0, 4, 1), target });
        let text = Painter::new(Protocol::None).paint(&canvas);
        assert!(
            text.contains(";https://a.example/%1B\\%07%C2%9C%C3%BC%20x\x1b\\link\x1b]8;;\x1b\\"),
            "{text:?}"
        );
    }

    #[test]
    fn half_blocks_scroll_are_clipped_and_vanish() {
        let (picture, mut painter) = (upright(), Painter::new(Protocol::Blocks(Colours::All)));
        let mut terminal = vt100::Parser::new(8.try_into().unwrap(), 20.try_into().unwrap(), 0);
        let mut painted_rows = |canvas: &Canvas| -> Vec<usize> {
            terminal.process(painter.paint(canvas).as_bytes());
            let rows = terminal.screen().rows(0, 20).enumerate();
            rows.filter(|(_, row)| row.starts_with("  ▀")).map(|(y, _)| y).collect()
        };
        assert_eq!(painted_rows(&with_picture(&picture, 3, 0..4)), [3, 4, 5, 6]);
        assert_eq!(painted_rows(&with_picture(&picture, 1, 0..4)), [1, 2, 3, 4]);
        assert_eq!(painted_rows(&with_picture(&picture, 0, 2..4)), [0, 1]);
        assert!(painted_rows(&canvas(&[])).is_empty());
    }

    #[test]
    fn pixels_are_sent_for_the_visible_rows_and_only_after_a_change() {
        for (graphics, two_rows, eraser) in [
            (Graphics::Kitty, ",r=2,", "a=d,d=A"),
            (Graphics::Iterm, ";height=2:", "\x1b[2;1H\x1b[2K"),
            (Graphics::Sixel, "\x1bP0;1q", "\x1b[2;1H\x1b[2K"),
        ] {
            let (picture, mut painter) = (upright(), Painter::new(Protocol::Graphics(graphics)));
            assert!(painter.paint(&with_picture(&picture, 0, 1..3)).contains(two_rows), "{graphics:?}");
            assert_eq!(painter.paint(&with_picture(&picture, 0, 1..3)), "", "{graphics:?}");
            assert!(painter.paint(&canvas(&[])).contains(eraser), "{graphics:?}");
        }
    }
}
