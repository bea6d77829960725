//! Turns what a reader has found into the text of a Posthouse message.

use crate::markup;
use crate::record::{Kind, Message};

/// The text of a message of which the export has nothing, such as one that Element could not decrypt.
pub const ABSENT: &str = "[not in the export]";

impl Message {
    /// Returns its own words with Posthouse's marks, or the sentences for its events.
    #[must_use]
    pub fn body(&self) -> String {
        let mut body = markup::write(&self.text);
        self.events.iter().for_each(|event| add_line(&mut body, &event.to_string()));
        body
    }

    /// Returns the text to store: its body, with a line for each thing that the export lacks. It is `None` for a deleted message.
    #[must_use]
    pub fn stored_text(&self) -> Option<String> {
        let (mut text, body) = (self.placeholder.clone().unwrap_or_default(), self.body());
        if let Some(answered) = &self.answered {
            add_line(&mut text, &markup::write_quote(answered));
            // Otherwise a quote in the reply would continue this one.
            text += if body.starts_with("> ") { "\n" } else { "" };
        }
        add_line(&mut text, &body);
        if let Some(name) = self.forwarded_from.as_ref().filter(|name| !name.is_empty()) {
            add_line(&mut text, &format!("[forwarded from {name}]"));
        }
        for file in self.files.iter().filter(|file| file.size.is_none()) {
            let name = if file.name.is_empty() { "a file" } else { &file.name };
            add_line(&mut text, &format!("[{name}, not in the export]"));
        }
        let has_no_trace = self.placeholder.is_none() && self.files.is_empty();
        if self.kind == Kind::Omitted && (has_no_trace || text.is_empty()) {
            add_line(&mut text, ABSENT);
        }
        Some(text).filter(|text| self.kind != Kind::Deleted || !text.is_empty())
    }
}

/// Checks whether a line of a stored text stands for content that is missing from the export, or damaged in it.
#[must_use]
pub fn is_note(line: &str) -> bool {
    line.starts_with('[') && line.ends_with(" in the export]")
}

/// Adds a line to a text, unless it is empty.
pub fn add_line(text: &mut String, line: &str) {
    if !text.is_empty() && !line.is_empty() {
        text.push('\n');
    }
    text.push_str(line);
}
