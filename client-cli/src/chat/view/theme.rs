//! Colours of the screen, and texts that fit into it.

use posthouse_spec::AccountId;
use ratatui::style::{Color, Style};
use unicode_segmentation::UnicodeSegmentation as _;
use unicode_width::UnicodeWidthStr as _;

/// Colours of people.
const COLOURS: [Color; 5] = [Color::Green, Color::Magenta, Color::Blue, Color::Yellow, Color::Red];

/// How the screen may draw.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Theme {
    pub(crate) has_colours: bool,
    /// Whether the terminal shows more than ASCII.
    pub(crate) is_unicode: bool,
}

impl Theme {
    pub(super) fn colour(self, colour: Color) -> Style {
        if self.has_colours { Style::new().fg(colour) } else { Style::new() }
    }

    pub(super) fn dim(self) -> Style {
        self.colour(Color::DarkGray)
    }

    /// Returns the style of a person's name.
    pub(super) fn person(self, account: Option<&AccountId>, is_own: bool) -> Style {
        let number = account.map_or(0, |account| usize::from(account.as_bytes()[0]));
        self.colour(if is_own { Color::Cyan } else { COLOURS[number % COLOURS.len()] })
    }
}

/// Returns the beginning of a text that fits into a number of columns.
pub(super) fn fit(text: &str, width: u16) -> String {
    let width = usize::from(width);
    if text.width() <= width {
        return text.to_owned();
    }
    let mut fitting = String::new();
    for grapheme in text.graphemes(true) {
        if fitting.width() + grapheme.width() + 1 > width {
            break;
        }
        fitting.push_str(grapheme);
    }
    if width > 0 {
        fitting.push('…');
    }
    fitting
}
