//! The characters that structure a line after its head: the colon after the sender, and invisible marks.

/// Divides what follows a head. Returns `None` for an event without a sender.
pub(super) fn sender_and_text(rest: &str) -> Option<(&str, &str)> {
    let first = rest.lines().next()?;
    let (colon, _) = first
        .match_indices(':')
        .find(|(at, _)| first[at + 1..].chars().next().is_none_or(char::is_whitespace))?;
    let (sender, text) = (&rest[..colon], &rest[colon + 1..]);
    // The colon in `Ann created group "Plan: garden"` is within quotation marks.
    let quotes = |text: &str| text.matches(['"', '“', '”', '„', '«', '»', '「', '」']).count();
    (quotes(sender) % 2 == 0 || quotes(text) % 2 == 0)
        .then(|| (sender, text.strip_prefix([' ', '\u{a0}']).unwrap_or(text)))
}

/// Returns whether a character is an invisible mark of direction or byte order.
pub(crate) fn is_mark(letter: char) -> bool {
    matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

pub(super) fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || is_mark(letter)
}

pub(super) fn trim(text: &str) -> &str {
    text.trim_matches(is_blank)
}

pub(super) fn visible(text: &str) -> String {
    trim(text).replace(is_mark, "")
}
