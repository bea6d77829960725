//! One picture of the screen: its cells, and what cells cannot hold.

use std::ops::Range;
use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect, Size};
use ratatui::text::Line;
use ratatui::widgets::{Paragraph, Widget as _};

use crate::output::picture::inline::Thumbnail;

/// What the terminal is to show.
#[derive(Debug)]
pub(crate) struct Canvas {
    /// The cells. They never contain control characters.
    pub(crate) buffer: Buffer,
    /// Place of the cursor, if it is shown.
    pub(crate) cursor: Option<Position>,
    pub(crate) links: Vec<Link>,
    pub(crate) pictures: Vec<Placed>,
}

/// Cells of one row that lead somewhere.
#[derive(Debug)]
pub(crate) struct Link {
    pub(crate) area: Rect,
    pub(crate) target: Arc<str>,
}

/// The visible part of a picture.
#[derive(Debug, Clone)]
pub(crate) struct Placed {
    pub(crate) picture: Arc<Thumbnail>,
    /// Size of the whole picture, cells.
    pub(crate) size: Size,
    /// Its visible rows.
    pub(crate) rows: Range<u16>,
    /// Place of the first visible cell.
    pub(crate) at: Position,
}

impl Canvas {
    pub(crate) fn new((columns, rows): (u16, u16)) -> Self {
        let buffer = Buffer::empty(Rect::new(0, 0, columns, rows));
        Self { buffer, cursor: None, links: Vec::new(), pictures: Vec::new() }
    }

    /// Draws lines from the top of an area. What does not fit is left out.
    pub(crate) fn lines(&mut self, area: Rect, lines: Vec<Line<'_>>) {
        Paragraph::new(lines).render(area, &mut self.buffer);
    }
}

impl Placed {
    /// Returns whether both show the same, wherever they stand.
    pub(crate) fn looks_like(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.picture, &other.picture) && self.size == other.size && self.rows == other.rows
    }

    /// Returns the rows of the screen that it covers.
    pub(crate) fn covered(&self) -> Range<usize> {
        usize::from(self.at.y)..usize::from(self.at.y) + self.rows.len()
    }
}
