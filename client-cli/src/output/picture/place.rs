//! Where a picture stands, and how large it gets there.

/// Size of a character cell, where the terminal does not tell it. Windows Terminal draws sixels as if every font had this size.
const DEFAULT_CELL: Size = Size { width: 10, height: 20 };
/// Longest side of a character cell that is believed, pixels.
const MAX_CELL: u32 = 128;
/// Columns and rows of a window that does not tell them.
const DEFAULT_WINDOW: (u16, u16) = (80, 24);
/// Maximum number of columns, and of rows, of a picture.
const MAX_CELLS: u16 = 500;

/// A size in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Size {
    pub(super) width: u32,
    pub(super) height: u32,
}

impl Size {
    /// Returns the largest size of the same shape that fits into a room.
    pub(super) fn within(self, room: Self) -> Self {
        let Self { width, height } = self;
        if u64::from(width) * u64::from(room.height) >= u64::from(height) * u64::from(room.width) {
            Self { width: room.width, height: share(room.width, height, width) }
        } else {
            Self { width: share(room.height, width, height), height: room.height }
        }
    }
}

/// Returns `length × part ÷ whole`, rounded, and at least 1.
pub(super) fn share(length: u32, part: u32, whole: u32) -> u32 {
    let whole = u64::from(whole.max(1));
    let share = (u64::from(length) * u64::from(part) + whole / 2) / whole;
    u32::try_from(share).unwrap_or(u32::MAX).max(1)
}

/// The part of a terminal's window that a picture may take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PictureLayout {
    /// Number of columns to the left of the picture.
    pub(super) indent: u16,
    /// Maximum width, columns.
    pub(super) columns: u16,
    /// Maximum height, rows.
    pub(super) rows: u16,
    /// Size of a character cell.
    pub(super) cell: Size,
}

impl PictureLayout {
    /// Returns a place in this program's window, which is cut to leave room for the line below it.
    pub(crate) fn here(indent: u16, columns: u16, rows: u16) -> Self {
        let window =
            crossterm::terminal::window_size().ok().filter(|window| window.columns > 0 && window.rows > 0);
        let (window_columns, window_rows) =
            window.as_ref().map_or(DEFAULT_WINDOW, |window| (window.columns, window.rows));
        let cell = window.map(|window| Size {
            width: u32::from(window.width / window.columns),
            height: u32::from(window.height / window.rows),
        });
        let is_known =
            |cell: &Size| (1..=MAX_CELL).contains(&cell.width) && (1..=MAX_CELL).contains(&cell.height);
        let indent = indent.min(window_columns - 1);
        Self {
            indent,
            columns: columns.min(window_columns - indent).clamp(1, MAX_CELLS),
            rows: rows.min(window_rows - 1).clamp(1, MAX_CELLS),
            cell: cell.filter(is_known).unwrap_or(DEFAULT_CELL),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_picture_keeps_its_shape() {
        let within = |width, height| Size { width, height }.within(Size { width: 400, height: 300 });
        assert_eq!(within(240, 180), Size { width: 400, height: 300 });
        assert_eq!(within(4096, 1024), Size { width: 400, height: 100 });
        assert_eq!(within(100, 300), Size { width: 100, height: 300 });
        assert_eq!(within(16_384, 1), Size { width: 400, height: 1 });
    }

    proptest! {
        #[test]
        fn every_picture_fits(sides in (1..=16_384_u32, 1..=16_384_u32), room in (1..=64_000_u32, 1..=64_000_u32)) {
            let room = Size { width: room.0, height: room.1 };
            let size = Size { width: sides.0, height: sides.1 }.within(room);
            prop_assert!((1..=room.width).contains(&size.width) && (1..=room.height).contains(&size.height));
            prop_assert!(size.width == room.width || size.height == room.height);
        }
    }
}
