//! The invalid JSON that Telegram Desktop writes: control characters as `\x01`, and some values of `document_id` without quotation marks.

use serde_json::Value;

const DOCUMENT_ID: &str = "\"document_id\":";

/// Parses a record that has these flaws.
pub(super) fn repaired(json: &str) -> Option<Value> {
    let lines: Vec<String> = json.lines().map(|line| with_valid_escapes(&without_bare_id(line))).collect();
    serde_json::from_str(&lines.join("\n")).ok()
}

/// Replaces a `document_id` that is not a string. No reader needs it.
fn without_bare_id(line: &str) -> String {
    let Some((before, value)) = line.split_once(DOCUMENT_ID) else { return line.to_owned() };
    if value.trim_start().starts_with('"') {
        return line.to_owned();
    }
    let value = value.trim_end();
    let end = value.find('}').into_iter().chain(value.find(",\"")).chain(value.find(", \"")).min();
    format!("{before}{DOCUMENT_ID}null{}", &value[end.unwrap_or(value.trim_end_matches(',').len())..])
}

fn with_valid_escapes(mut rest: &str) -> String {
    let mut line = String::new();
    while let Some((before, after)) = rest.split_once('\\') {
        let escaped;
        (escaped, rest) = after.split_at(after.ceil_char_boundary(1));
        line.extend([before, "\\", if escaped == "x" { "u00" } else { escaped }]);
    }
    line + rest
}
