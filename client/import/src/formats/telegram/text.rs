//! Telegram's texts: a string, or a list of strings and styled parts.

use serde_json::Value;

use crate::formats::reader::link_target;
use crate::markup::link_end;
use crate::styled::{Quote, Style, StyledText};
use crate::text::json::Field as _;

/// Returns a text with its styles, and whether it has lost one.
pub(super) fn styled(value: &Value) -> (StyledText, bool) {
    let mut text = StyledText::default();
    let has_lost_style = add(&mut text, value, Style::default());
    (text, has_lost_style)
}

/// Returns a text without its styles.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string(),
        Value::Object(_) => plain(&value["text"]),
        _ => value.items().map(plain).collect(),
    }
}

fn add(text: &mut StyledText, value: &Value, mut style: Style) -> bool {
    if !value.is_object() {
        if !value.is_array() {
            text.push(&plain(value), style);
        }
        let (mut parts, mut has_lost_style) = (value.items().peekable(), false);
        while let Some(part) = parts.next() {
            has_lost_style |= add(text, part, style);
            if matches!(part["type"].text(), Some("link" | "email"))
                && !style.code
                && let Some(end) = parts.peek().and_then(|next| link_end(&plain(next)))
            {
                text.push(&end.to_string(), style);
            }
        }
        return has_lost_style;
    }
    let (kind, inner) = (value["type"].text().unwrap_or_default(), &value["text"]);
    match kind {
        "bold" => style.bold = true,
        "italic" => style.italic = true,
        "strikethrough" => style.struck = true,
        "spoiler" => style.spoiler = true,
        "code" => style.code = true,
        "pre" => {
            text.push_code_block(value["language"].text().unwrap_or_default(), &plain(inner));
            return false;
        }
        "blockquote" => {
            let (quoted, has_lost_style) = styled(inner);
            text.push_quote(Quote { author: None, text: quoted });
            return has_lost_style;
        }
        _ => {}
    }
    let has_lost_style = add(text, inner, style);
    if let Some(address) = value["href"].text() {
        text.push(&link_target(&plain(inner), address), style);
    }
    has_lost_style || kind == "underline"
}
