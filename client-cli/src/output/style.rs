//! Colours, times, and text of other people without control characters.

use clap::ValueEnum;
use posthouse_client::{legible, legible_line};

pub(crate) use posthouse_service::output::time::{day, moment, short_day, time};
use posthouse_spec::Millis;

/// When output has colours.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum ColorChoice {
    /// On a terminal.
    Auto,
    /// Always.
    Always,
    /// Never.
    Never,
}

/// Text style: with colours or without.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Style {
    colours: bool,
    /// Whether a person reads it on a terminal, under headings.
    on_screen: bool,
}

impl Style {
    pub(crate) fn new(colours: bool) -> Self {
        Self { colours, on_screen: false }
    }

    /// Sets whether a person reads it on a terminal.
    pub(crate) fn on_screen(self, on_screen: bool) -> Self {
        Self { on_screen, ..self }
    }

    pub(crate) fn is_on_screen(self) -> bool {
        self.on_screen
    }

    pub(crate) fn has_colours(self) -> bool {
        self.colours
    }

    fn paint(self, code: &str, text: &str) -> String {
        if self.colours { format!("\x1b[{code}m{text}\x1b[0m") } else { text.to_owned() }
    }

    pub(crate) fn bold(self, text: &str) -> String {
        self.paint("1", text)
    }

    pub(crate) fn dim(self, text: &str) -> String {
        self.paint("2", text)
    }

    pub(crate) fn cyan(self, text: &str) -> String {
        self.paint("36", text)
    }

    pub(crate) fn yellow(self, text: &str) -> String {
        self.paint("33", text)
    }

    pub(crate) fn red(self, text: &str) -> String {
        self.paint("31", text)
    }
}

/// What stands in front of a line that belongs to the one above it.
const BELOW: &str = "\n    ";

/// Text of others on one line.
pub(crate) fn clean(text: &str) -> String {
    legible_line(text)
}

/// Text of others; its lines stay lines, and are set in so that none looks like a message of its own.
pub(crate) fn indented(text: &str) -> String {
    hanging(text, BELOW)
}

/// Text of others, with `below` in front of each line but the first.
pub(crate) fn hanging(text: &str, below: &str) -> String {
    legible(text).trim_end_matches('\n').replace('\t', "    ").replace('\n', below)
}

/// Returns the current time.
pub(crate) fn now() -> Millis {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Millis(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_plays_with_the_terminal() {
        assert_eq!(clean("\x1b[2Jhello\r\n#2 bob: yes"), "\u{fffd}[2Jhello #2 bob: yes");
        assert_eq!(indented("one\r\n\x1b[1mtwo\r#2\u{2028}#3\n"), "one\n    \u{fffd}[1mtwo\n    #2\n    #3");
        assert_eq!(hanging("one\n\ttwo", "\n    > "), "one\n    >     two");
    }
}
