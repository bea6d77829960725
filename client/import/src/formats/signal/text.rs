//! Signal's texts: a string, and ranges of it that have a style or mention someone.

use std::collections::HashMap;

use serde_json::Value;

use crate::styled::{Style, StyledText};
use crate::text::json::Field as _;

/// Stands for a mention in a text.
const MENTION: char = '\u{fffc}';
const STYLES: [&str; 5] = ["BOLD", "ITALIC", "STRIKETHROUGH", "SPOILER", "MONOSPACE"];

/// Returns a text with its styles, and with names in place of its mentions.
pub(super) fn styled(body: &str, ranges: &Value, name_of: impl Fn(&Value) -> Option<String>) -> StyledText {
    // Positions count UTF-16 units, and 0 is left out.
    let start = |range: &Value| range["start"].integer().unwrap_or(0);
    let mentions: HashMap<i64, String> =
        ranges.items().filter_map(|range| Some((start(range), name_of(&range["mentionAci"])?))).collect();
    let mut changes = Vec::new();
    for range in ranges.items() {
        if let Some(style) = STYLES.iter().position(|style| range["style"] == *style) {
            let end = start(range).saturating_add(range["length"].integer().unwrap_or(0));
            changes.extend([(start(range), style, 1), (end, style, -1)]);
        }
    }
    changes.sort_unstable();
    let (mut changes, mut depths) = (changes.into_iter().peekable(), [0_i64; STYLES.len()]);
    let (mut spans, mut position) = (Vec::<(String, Style)>::new(), 0);
    for letter in body.chars() {
        while let Some((_, style, step)) = changes.next_if(|(at, ..)| *at <= position) {
            depths[style] += step;
        }
        let [bold, italic, struck, spoiler, code] = depths.map(|depth| depth > 0);
        let style = Style { bold, italic, struck, spoiler, code, has_marks: false };
        if spans.last().is_none_or(|(_, last)| *last != style) {
            spans.push((String::new(), style));
        }
        if let Some((text, _)) = spans.last_mut() {
            match mentions.get(&position).filter(|_| letter == MENTION) {
                Some(name) => text.extend(["@", name]),
                None => text.push(letter),
            }
        }
        position += letter.len_utf16() as i64;
    }
    let mut text = StyledText::default();
    for (span, style) in spans {
        // Signal has no code blocks. A block cannot be hidden or struck, so lines with such a style stay inline code.
        if style == (Style { code: true, ..Style::default() }) && span.trim().contains('\n') {
            text.push_code_block("", &span);
        } else {
            text.push(&span, style);
        }
    }
    text
}
