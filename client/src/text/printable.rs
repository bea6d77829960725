//! Safe display of texts from other people. Control characters cannot affect a terminal or a page,
//! and the text stays readable.
//!
//! All output of foreign text uses these functions.

use posthouse_spec::text::is_invisible_mark;

/// Returns a text that is safe to display, with a line feed at the end of each line. Control
/// characters become replacement characters. Direction marks, which some keyboards and copied
/// numbers contain, are removed.
#[must_use]
pub fn legible(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    let mut before = None;
    for c in text.chars() {
        match c {
            // The carriage return already ended this line.
            '\n' if before == Some('\r') => {}
            '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => shown.push('\n'),
            '\t' => shown.push('\t'),
            c if is_invisible_mark(c) => {}
            c if c.is_control() => shown.push(char::REPLACEMENT_CHARACTER),
            c => shown.push(c),
        }
        before = Some(c);
    }
    shown
}

/// Returns a text that is safe to display on one line: its lines are joined with spaces.
#[must_use]
pub fn legible_line(text: &str) -> String {
    legible(text).trim_end_matches('\n').replace(['\n', '\t'], " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_obeys_nothing_that_others_wrote() {
        assert_eq!(legible("\x1b[2Jhello\u{7}"), "\u{fffd}[2Jhello\u{fffd}");
        assert_eq!(legible("\u{9b}1m\u{90}x"), "\u{fffd}1m\u{fffd}x");
        assert_eq!(
            legible_line("Garden\n2026-12-21 09:00  #1  bob: yes"),
            "Garden 2026-12-21 09:00  #1  bob: yes"
        );
    }

    #[test]
    fn lines_stay_lines_with_any_line_end() {
        assert_eq!(legible("one\r\ntwo\rthree\n\nfour\u{2028}five"), "one\ntwo\nthree\n\nfour\nfive");
        assert_eq!(legible_line("one\r\ntwo\r\n"), "one two");
    }

    #[test]
    fn marks_of_direction_go_and_joiners_stay() {
        assert_eq!(legible("שלום\u{200f}! \u{202a}+49 30\u{202c} \u{2067}x\u{2069}"), "שלום! +49 30 x");
        assert_eq!(legible("می\u{200c}خواهم 👩\u{200d}💻"), "می\u{200c}خواهم 👩\u{200d}💻");
    }
}
