//! What the readers have in common.

use std::collections::VecDeque;
use std::sync::Arc;

use jiff::Timestamp;

use crate::error::ExportError;
use crate::files::{Entry, Files};
use crate::record::{Cause, Message, Record};
use crate::text::lines::Part;

/// The files of one export.
pub(crate) struct Source {
    /// The name of its zip or folder.
    pub(crate) name: String,
    /// The file by which it was recognised.
    pub(crate) main: Entry,
    /// The files beside and below that one.
    pub(crate) files: Arc<Files>,
}

pub(crate) trait Reader: Send {
    /// Reads a little, and adds what it has found. Returns whether more follows.
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError>;
}

/// Returns the record for a part of a file that should be a message.
pub(super) fn record(part: &Part, message: Result<Message, Cause>) -> Record {
    message.map_or_else(|cause| part.problem(cause), |message| Record::Message(message.with_derived_kind()))
}

/// Converts milliseconds since 1970. A time before 2001 is in another unit.
pub(super) fn time(millis: Option<i64>) -> Result<Timestamp, Cause> {
    millis
        .filter(|millis| *millis >= 1_000_000_000_000)
        .and_then(|millis| Timestamp::from_millisecond(millis).ok())
        .ok_or(Cause::Time)
}

/// Returns a link as text, which must show where it leads.
pub(super) fn link(label: &str, address: &str) -> String {
    if label.is_empty() { address.to_owned() } else { label.to_owned() + &link_target(label, address) }
}

/// Returns what must follow the label of a link: its address in brackets, unless the label already shows it.
pub(super) fn link_target(label: &str, address: &str) -> String {
    let schemes = ["", "http://", "https://", "mailto:", "tel:"];
    let is_shown = |scheme: &&str| {
        address
            .strip_prefix(scheme)
            .is_some_and(|rest| rest.trim_end_matches('/') == label.trim_end_matches('/'))
    };
    if schemes.iter().any(is_shown) {
        String::new()
    } else {
        format!(" ({})", address.trim_start_matches("mailto:"))
    }
}

/// Returns a poll as text. Each answer has its number of votes, if that is known.
pub(super) fn poll(question: &str, answers: impl Iterator<Item = (String, Option<i64>)>) -> String {
    answers.fold(question.to_owned(), |text, (answer, votes)| {
        text + "\n- " + &answer + &votes.map(|votes| format!(" ({votes})")).unwrap_or_default()
    })
}

/// Returns all strings with the key `text` in a tree of formatted blocks.
pub(super) fn texts_within(value: &serde_json::Value) -> Vec<&str> {
    match value.as_object() {
        Some(fields) => {
            value["text"].as_str().into_iter().chain(fields.values().flat_map(texts_within)).collect()
        }
        None => value.as_array().into_iter().flatten().flat_map(texts_within).collect(),
    }
}
