//! Sanitises text from other relays and from people, such as refusals and reports, for terminals and logs.

use posthouse_spec::text::is_invisible_mark;

/// Returns the text as a single line without control characters.
#[must_use]
pub fn line(text: &str) -> String {
    text.chars().map(|c| if is_control(c) { '\u{fffd}' } else { c }).collect()
}

/// Returns the text without control characters except line feeds.
#[must_use]
pub fn lines(text: &str) -> String {
    text.chars().map(|c| if c != '\n' && is_control(c) { '\u{fffd}' } else { c }).collect()
}

/// Checks for control characters, line separators, and characters that change the writing
/// direction.
fn is_control(c: char) -> bool {
    c.is_control() || is_invisible_mark(c) || matches!(c, '\u{2028}' | '\u{2029}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_relay_does_not_play_with_the_terminal() {
        assert_eq!(
            line("no\x1b[2J\nstate  connected\u{9b}1m"),
            "no\u{fffd}[2J\u{fffd}state  connected\u{fffd}1m"
        );
        assert_eq!(lines("one\ntwo\r\u{202e}"), "one\ntwo\u{fffd}\u{fffd}");
    }
}
