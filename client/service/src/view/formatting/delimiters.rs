//! Decides which of `*`, `_`, `~`, `|` and the backticks may be markup: only those at the edges of words. Markdown also takes those
//! in `2*3*4` and `__init__.py`, which people who paste something do not expect.

use super::link::begins_link;

/// What a byte may do.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Role {
    pub(super) opens: bool,
    pub(super) closes: bool,
}

/// How clearly a word ends at a place.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Edge {
    /// It goes on.
    None,
    /// It may end: the script has no spaces between words, or attaches particles to them.
    Possible,
    /// There is a symbol, such as a dash or an emoji.
    Symbol,
    /// There is a space, or nothing.
    Space,
}

/// Returns the role of each byte of a text.
pub(super) fn roles(text: &str) -> Vec<Role> {
    let edges_after = edges_after(text);
    let mut roles = vec![Role::default(); text.len()];
    let (mut at, mut before, mut is_in_link) = (0, Edge::Space, false);
    while let Some(c) = text[at..].chars().next() {
        if c == '`' {
            let end = at + text[at..].bytes().take_while(|byte| *byte == b'`').count();
            roles[at..end].fill(role_of_backticks(&text[..at], &text[end..]));
            (at, before) = (end, Edge::None);
            continue;
        }
        if !is_delimiter(c) {
            before = match c {
                '(' | '[' | '{' | '"' | '\'' => before,
                '/' if joins_styles(text, at) => Edge::Symbol,
                _ => edge(c),
            };
            is_in_link = !is_separator(c) && (is_in_link || begins_link(&text[at..]));
            at += c.len_utf8();
            continue;
        }
        let end = at + text[at..].chars().take_while(|c| is_delimiter(*c)).count();
        let (may_open, may_close) = (!is_in_link && may_follow(&text[end..]), may_precede(&text[..at]));
        let after = if is_in_link && edges_after[end] < Edge::Space { Edge::None } else { edges_after[end] };
        for run in text.as_bytes()[at..end].chunk_by(u8::eq) {
            if let Some(needed) = needed_edge(run) {
                let role = Role { opens: may_open && before >= needed, closes: may_close && after >= needed };
                roles[at..at + run.len()].fill(role);
            }
            at += run.len();
        }
    }
    roles
}

/// Returns the role of backticks between two texts. Any sign ends a word for them, except in the shell's ``a=`date` ``.
fn role_of_backticks(before: &str, after: &str) -> Role {
    let is_letter = |c: char| c.is_alphanumeric() && !is_unspaced(c);
    // A plural may follow code, as in "two `Vec`s".
    let (before, after) =
        (before.strip_suffix('=').unwrap_or(before), after.strip_prefix('s').unwrap_or(after));
    Role { opens: !before.ends_with(is_letter), closes: !after.starts_with(is_letter) }
}

/// Returns whether a character ends a word, and so a link: a space, a word joiner, a quotation mark, or a full-width stop or bracket.
pub(super) fn is_separator(c: char) -> bool {
    c.is_whitespace() || (!c.is_ascii() && "\u{2060}“”„«»…、。，！？：；（）「」『』【】《》".contains(c))
}

/// Returns whether a character belongs to a script in which no space marks the end of a word.
pub(super) fn is_unspaced(c: char) -> bool {
    matches!(c,
        // Thai, Lao, Myanmar and Khmer.
        '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}'
        // Japanese, Chinese and Korean.
        | '\u{3040}'..='\u{9fff}' | '\u{ac00}'..='\u{d7af}' | '\u{20000}'..='\u{3ffff}')
}

/// Returns the edge that a run of one delimiter needs, if it is markup at all.
fn needed_edge(run: &[u8]) -> Option<Edge> {
    match run {
        b"*" | b"_" | b"~" => Some(Edge::Symbol),
        b"**" | b"***" | b"~~" | b"||" => Some(Edge::Possible),
        _ => None,
    }
}

/// Returns for each position the edge that follows, behind any punctuation.
fn edges_after(text: &str) -> Vec<Edge> {
    let mut edges = vec![Edge::Space; text.len() + 1];
    for (at, c) in text.char_indices().rev() {
        edges[at] = match c {
            '\'' | '-' | ']' => edges[at + 1].max(Edge::Symbol),
            '/' if joins_styles(text, at) => Edge::Symbol,
            _ if is_delimiter(c) || ".,;:!?)}\"".contains(c) => edges[at + 1],
            _ => edge(c),
        };
    }
    edges
}

fn edge(c: char) -> Edge {
    match c {
        _ if is_separator(c) => Edge::Space,
        _ if is_unspaced(c) => Edge::Possible,
        _ if c.is_ascii() || c.is_alphanumeric() => Edge::None,
        _ => Edge::Symbol,
    }
}

/// Returns whether a slash is that of `*yes*/*no*`, and not one of `src/**/*test*`.
fn joins_styles(text: &str, slash: usize) -> bool {
    let before = text[..slash].trim_end_matches('*');
    before.len() < slash && before.ends_with(char::is_alphanumeric) && text[slash + 1..].starts_with('*')
}

/// Returns whether a styled text may begin so. `~/a`, `*.rs`, `(*)` and `*:22` do not.
fn may_follow(text: &str) -> bool {
    let is_port = text.strip_prefix(':').is_some_and(|port| port.starts_with(|c: char| c.is_ascii_digit()));
    text.starts_with("..")
        || !is_port && text.starts_with(|c: char| !c.is_whitespace() && !")],;./".contains(c))
}

/// Returns whether a styled text may end so.
fn may_precede(text: &str) -> bool {
    text.ends_with(|c: char| !c.is_whitespace() && c != '\\')
}

fn is_delimiter(c: char) -> bool {
    matches!(c, '*' | '_' | '~' | '|')
}
