//! Characters that clients and relays treat alike in texts from other people.

/// Returns whether a character is an invisible mark: one that sets the direction of writing, or a byte order mark.
///
/// With such a mark, `gpj.exe` appears as `exe.jpg`. Joiners are none, because emoji and some scripts need them.
#[must_use]
pub const fn is_invisible_mark(c: char) -> bool {
    matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}
