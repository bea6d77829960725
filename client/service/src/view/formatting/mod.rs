//! Formatting of texts, as `spec/formatting.md` describes it. The text itself is sent and stored as it was typed.
//!
//! | file | finds |
//! | --- | --- |
//! | `lines` | code blocks, quotes, lists, and pasted diffs and sums |
//! | `delimiters` | the asterisks, underscores, tildes, bars and backticks that may be markup |
//! | `inline` | styles, code and links with a label, with pulldown-cmark |
//! | `words` | links without a label, and mentions |
//! | `bare` | web addresses without a scheme, email addresses and phone numbers |
//! | `link` | the target of a link, and how to name it |
//!
//! Each step takes linear time. What is not recognised stays as typed, so there are no errors.

mod bare;
mod block;
mod delimiters;
mod inline;
mod lines;
mod link;
#[cfg(test)]
mod tests;
mod words;

pub use block::{Block, BlockKind, Span, SpanMention};
pub(super) use words::People;

/// Maximum number of blocks and spans of a text. One that has more is shown as typed.
const MAX_PARTS: usize = 4000;
/// What stands for a spoiler in a plain text, however long that is.
const MASK: &str = "▒▒▒▒▒";

/// A text after parsing.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Formatted {
    /// Absent if the text is to be shown as typed.
    pub(super) blocks: Option<Vec<Block>>,
    /// The text without markup. Absent if it is the text itself.
    pub(super) plain: Option<String>,
}

impl Formatted {
    /// Parses a text.
    pub(super) fn of(text: &str, people: People<'_>) -> Self {
        if !may_have_markup(text) {
            return Self::default();
        }
        let blocks = lines::blocks(text, people);
        if blocks.iter().all(Block::is_plain) {
            return Self::default();
        }
        let plain = Some(plain(&blocks)).filter(|plain| plain != text);
        let parts: usize = blocks.iter().map(|block| 1 + block.spans.len()).sum();
        Self { blocks: (parts <= MAX_PARTS).then_some(blocks), plain }
    }

    /// Parses the beginning of a text. A spoiler that is cut off stays hidden.
    pub(super) fn of_beginning(text: &str, people: People<'_>) -> Self {
        let closed = Self::of(&format!("{}…||", text.trim_end_matches('|')), people);
        let ends_hidden = closed.plain.as_ref().is_some_and(|plain| plain.ends_with(MASK));
        if ends_hidden { closed } else { Self::of(text, people) }
    }
}

/// Returns false for most texts, without allocating.
fn may_have_markup(text: &str) -> bool {
    text.bytes().any(|byte| matches!(byte, b'*' | b'_' | b'~' | b'|' | b'`' | b'>' | b'@' | b'/'))
        || text.as_bytes().windows(4).any(|word| word.eq_ignore_ascii_case(b"www."))
        || bare::may_be_in(text)
        || text.lines().any(lines::is_item)
}

fn plain(blocks: &[Block]) -> String {
    let line = |block: &Block| {
        let mut line = match &block.marker {
            Some(marker) => format!("{}{marker} ", "  ".repeat(usize::from(block.level.saturating_sub(1)))),
            None => String::new(),
        };
        for spans in block.spans.chunk_by(|one, next| one.spoiler && next.spoiler) {
            line.push_str(if spans[0].spoiler { MASK } else { &spans[0].text });
        }
        line
    };
    blocks.iter().map(line).collect::<Vec<_>>().join("\n")
}
