//! The part of a chat that is on the screen. Only its messages are laid out, so a long history costs nothing.

use super::message::{self, Context, bar};
use super::row::{Row, paragraph};
use super::text::shown;
use crate::chat::messages::{Anchor, Messages};

/// The messages of a chat in an area.
pub(super) struct Timeline<'a> {
    pub(super) messages: &'a Messages,
    pub(super) context: Context,
    pub(super) height: usize,
}

/// The lower edge of the screen.
#[derive(Debug, Clone, Copy)]
struct Edge {
    /// Position of the last message that is shown at least in part.
    index: usize,
    /// Number of its rows that are hidden below.
    hidden: usize,
}

impl Timeline<'_> {
    /// Returns exactly the rows of the area. `pending` are texts that the vault does not have yet.
    pub(super) fn window(&self, pending: &[&str]) -> Vec<Row> {
        let Context { theme, width, .. } = self.context;
        // From the bottom up.
        let mut rows: Vec<Row> = Vec::new();
        for text in pending.iter().rev().filter(|_| self.messages.anchor.is_none()) {
            let text = paragraph(&shown(text), theme.dim(), width.saturating_sub(2));
            rows.extend(text.into_iter().rev().map(|row| row.behind(bar(false, theme))));
        }
        if let Some(edge) = self.edge() {
            let above = (0..=edge.index).rev().flat_map(|index| self.rows(index).into_iter().rev());
            rows.extend(above.skip(edge.hidden).take(self.height));
        }
        rows.resize_with(self.height, Row::default);
        rows.reverse();
        rows
    }

    /// Returns the anchor after scrolling by rows.
    pub(super) fn scrolled(&self, by: isize) -> Option<Anchor> {
        self.anchor(self.moved(self.edge()?, by))
    }

    /// Returns whether less than a page is loaded above the screen.
    pub(super) fn is_near_top(&self) -> bool {
        self.edge().is_none_or(|edge| self.rows_above(edge, 0, 2 * self.height) < 2 * self.height)
    }

    /// Returns the nearest anchor that shows the selected message, or its beginning.
    pub(super) fn around_selection(&self) -> Option<Anchor> {
        let selected = self.messages.selected.and_then(|selected| self.messages.index(selected));
        let (Some(index), Some(mut edge)) = (selected, self.edge()) else { return self.messages.anchor };
        if index >= edge.index {
            edge = Edge { index, hidden: 0 };
        }
        if self.rows_above(edge, index, self.height + 1) > self.height {
            let by = self.height.cast_signed() - self.rows(index).len().cast_signed();
            edge = self.moved(Edge { index, hidden: 0 }, by);
        }
        self.anchor(edge)
    }

    fn rows(&self, index: usize) -> Vec<Row> {
        message::rows(self.messages, index, self.context)
    }

    fn edge(&self) -> Option<Edge> {
        let anchored = self.messages.anchor.and_then(|anchor| {
            Some(Edge { index: self.messages.index(anchor.message)?, hidden: anchor.hidden })
        });
        anchored.or_else(|| Some(Edge { index: self.messages.list.len().checked_sub(1)?, hidden: 0 }))
    }

    /// Returns the anchor of an edge, which is moved down if the screen would not be full. The end has none.
    fn anchor(&self, edge: Edge) -> Option<Anchor> {
        let missing = self.height - self.rows_above(edge, 0, self.height);
        let Edge { index, hidden } = self.moved(edge, missing.cast_signed());
        let is_end = index + 1 == self.messages.list.len() && hidden == 0;
        (!is_end).then(|| Anchor { message: self.messages.list[index].local, hidden })
    }

    /// Counts the rows from the beginning of the message at `first` to an edge, up to a limit.
    fn rows_above(&self, edge: Edge, first: usize, limit: usize) -> usize {
        (first..=edge.index).rev().flat_map(|index| self.rows(index)).skip(edge.hidden).take(limit).count()
    }

    /// Moves an edge down by rows, or up if they are negative, as far as messages are loaded.
    fn moved(&self, Edge { mut index, hidden }: Edge, by: isize) -> Edge {
        let height = |index| self.rows(index).len().cast_signed();
        let mut hidden = hidden.cast_signed() - by;
        while hidden < 0 && index + 1 < self.messages.list.len() {
            index += 1;
            hidden += height(index);
        }
        while index > 0 && hidden >= height(index) {
            hidden -= height(index);
            index -= 1;
        }
        Edge { index, hidden: hidden.min(height(index)).max(0).cast_unsigned() }
    }
}
