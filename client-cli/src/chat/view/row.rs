//! A row of the screen, made of pieces of text that may be links.

use std::sync::Arc;

use ratatui::layout::{Rect, Size};
use ratatui::style::Style;
use unicode_width::UnicodeWidthStr as _;

use crate::chat::canvas::{Canvas, Link};
use crate::chat::editor;
use crate::chat::pictures::FileId;

/// Text in one style.
#[derive(Debug, Clone)]
pub(super) struct Piece {
    pub(super) text: String,
    pub(super) style: Style,
    pub(super) link: Option<Arc<str>>,
}

/// A row.
#[derive(Debug, Clone, Default)]
pub(super) struct Row {
    pub(super) pieces: Vec<Piece>,
    /// The message to which it belongs.
    pub(super) message: Option<u64>,
    /// The pictures that cross it.
    pub(super) slices: Vec<Slice>,
}

/// One row of a picture.
#[derive(Debug, Clone, Copy)]
pub(super) struct Slice {
    pub(super) file: FileId,
    /// Column at which the picture begins.
    pub(super) column: u16,
    /// Size of the whole picture, cells.
    pub(super) size: Size,
    /// Number of this row in the picture.
    pub(super) row: u16,
}

impl Piece {
    pub(super) fn new(text: impl Into<String>, style: Style) -> Self {
        Self { text: text.into(), style, link: None }
    }
}

impl Row {
    /// Returns a row with one piece.
    pub(super) fn new(text: impl Into<String>, style: Style) -> Self {
        Self::default().and(text, style)
    }

    /// Adds a piece at the end.
    pub(super) fn and(mut self, text: impl Into<String>, style: Style) -> Self {
        self.pieces.push(Piece::new(text, style));
        self
    }

    /// Adds a piece at the beginning.
    pub(super) fn behind(mut self, piece: Piece) -> Self {
        let width = columns(piece.text.width());
        self.slices.iter_mut().for_each(|slice| slice.column += width);
        self.pieces.insert(0, piece);
        self
    }

    /// Returns the number of columns of its text.
    pub(super) fn width(&self) -> usize {
        self.pieces.iter().map(|piece| piece.text.width()).sum()
    }
}

/// Breaks pieces into rows, at words where possible. Every part of a link stays that link.
pub(super) fn wrapped(pieces: &[Piece], width: usize) -> Vec<Row> {
    let text: String = pieces.iter().map(|piece| piece.text.as_str()).collect();
    // The first piece that may reach into the next row, and where it begins.
    let (mut first, mut first_start) = (0, 0);
    let mut rows = Vec::new();
    for range in editor::rows(&text, width) {
        let end = range.start + text[range.clone()].trim_end().len();
        while let Some(passed) =
            pieces.get(first).filter(|piece| first_start + piece.text.len() <= range.start)
        {
            (first, first_start) = (first + 1, first_start + passed.text.len());
        }
        let (mut row, mut start) = (Row::default(), first_start);
        for piece in &pieces[first..] {
            if start >= end {
                break;
            }
            let part = &text[start.max(range.start)..end.min(start + piece.text.len())];
            row.pieces.push(Piece { text: part.to_owned(), style: piece.style, link: piece.link.clone() });
            start += piece.text.len();
        }
        rows.push(row);
    }
    rows
}

/// Breaks a text in one style into rows.
pub(super) fn paragraph(text: &str, style: Style, width: usize) -> Vec<Row> {
    wrapped(&[Piece::new(text, style)], width)
}

/// Draws the text of rows from the top of an area.
pub(super) fn draw(rows: &[Row], area: Rect, canvas: &mut Canvas) {
    let area = area.intersection(canvas.buffer.area);
    for (row, y) in rows.iter().zip(area.top()..area.bottom()) {
        let mut x = area.x;
        for piece in &row.pieces {
            let (end, _) =
                canvas.buffer.set_stringn(x, y, &piece.text, usize::from(area.right() - x), piece.style);
            if let Some(target) = piece.link.clone() {
                canvas.links.push(Link { area: Rect::new(x, y, end - x, 1), target });
            }
            x = end;
        }
    }
}

/// Returns a number of columns or rows as the terminal counts them.
pub(super) fn columns(count: usize) -> u16 {
    u16::try_from(count).unwrap_or(u16::MAX)
}
