//! The files of a message: room for their pictures, their names, and the waveforms of recordings.

use posthouse_client::{Attachment, Message};
use ratatui::layout::Size;
use ratatui::style::Color;

use super::row::{Row, Slice, columns, paragraph};
use super::theme::Theme;
use crate::chat::pictures::FileId;
use crate::output::text::files::attachment;

/// Number of a picture's pixels for which it gets at least a column, so that an icon stays small.
const PIXELS_PER_COLUMN: u32 = 4;
/// Maximum width of a waveform, columns.
const WAVE_COLUMNS: usize = 40;
/// Bars of a waveform, from silent to loud.
const BARS: [char; 8] = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];

/// Returns the rows of all files. `room` is the largest size of a picture, if the terminal shows any.
pub(super) fn rows(message: &Message, room: Option<Size>, theme: Theme, width: usize) -> Vec<Row> {
    let mut rows = room.map(|room| pictures(message, room, columns(width))).unwrap_or_default();
    let style = theme.colour(Color::Cyan);
    for file in &message.files {
        let wave = file.waveform.as_ref().filter(|wave| !wave.0.is_empty());
        rows.extend(wave.map(|wave| Row::new(waveform(&wave.0, width.min(WAVE_COLUMNS)), style)));
        rows.extend(paragraph(&attachment(file), style, width));
    }
    rows
}

/// Returns empty rows for the pictures, which stand side by side as far as they fit. Their sizes are known before they are
/// loaded, so nothing moves when they appear.
fn pictures(message: &Message, room: Size, width: u16) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    let (mut top, mut column) = (0, 0);
    for file in message.files.iter().filter(|file| file.preview && !file.once) {
        let size = size(file, Size::new(room.width.min(width), room.height));
        if column > 0 && column + size.width > width {
            (top, column) = (rows.len() + 1, 0);
        }
        rows.resize_with(rows.len().max(top + usize::from(size.height)), Row::default);
        let file = FileId { message: message.local, file: file.number };
        for (row, line) in (0..size.height).zip(&mut rows[top..]) {
            line.slices.push(Slice { file, column, size, row });
        }
        column += size.width + 1;
    }
    rows
}

/// Returns the cells that a picture takes. A cell is about twice as high as wide.
fn size(file: &Attachment, room: Size) -> Size {
    let (width, height) = file.width.zip(file.height).unwrap_or((640, 480));
    let most = u64::from(width.div_ceil(PIXELS_PER_COLUMN).min(room.width.into()));
    let (width, height) = (u64::from(width.max(1)), u64::from(height.max(1)));
    let across = (u64::from(room.height) * 2 * width / height).min(most).max(1);
    let down = (across * height).div_ceil(2 * width).min(room.height.into());
    Size::new(u16::try_from(across).unwrap_or(1), u16::try_from(down).unwrap_or(1))
}

/// Returns a bar for each part of a recording, as high as its loudest moment.
fn waveform(loudness: &[u8], width: usize) -> String {
    let loudest = usize::from(loudness.iter().copied().max().unwrap_or_default().max(1));
    let parts = loudness.chunks(loudness.len().div_ceil(width.max(1)).max(1));
    let level = |part: &[u8]| usize::from(part.iter().copied().max().unwrap_or_default());
    parts.map(|part| BARS[level(part) * (BARS.len() - 1) / loudest]).collect()
}
