//! Reading of exported messages (JSON lines).
//!
//! Nothing in a file proves who wrote a message. Therefore every message is permanently marked as
//! imported, and a message that was received through the relay takes precedence.

use std::io::BufRead;

use posthouse_import::{NotText, read_line};
use posthouse_spec::limits::{MAX_FILES, MAX_REACTION, MAX_TEXT};
use posthouse_spec::{AccountId, Millis};
use serde::Deserialize as _;
use serde_json::{Map, Value};

use crate::error::history::BadLine;
use crate::model::message::Direction;
use crate::model::message::Message;
use crate::vault::messages::notes;

/// Maximum length of a line, bytes: a message of the maximum length with every byte escaped, and
/// its other fields.
const MAX_LINE: usize = 512 * 1024;
/// Maximum length of the name of a file, bytes.
const MAX_FILE_NAME: usize = 4096;
/// Maximum length of a message's reason, bytes.
const MAX_REASON: usize = 4096;
/// End of the year 9999, milliseconds.
const MAX_TIME: Millis = Millis(253_402_300_799_999);
/// Maximum number of invalid lines that are reported individually.
pub(crate) const REPORTED_LINES: usize = 10;

/// Fields of a message that are integers.
const NUMBERS: &[&str] = &[
    "local",
    "sent",
    "written",
    "tie_break",
    "received",
    "muted_until",
    "edited",
    "deleted",
    "timer",
    "expires",
];
/// Fields of a message with a fixed set of values.
const WORDS: &[&str] = &["direction", "state", "kind"];

/// Result of an import.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Imported {
    /// Number of messages added.
    pub added: u64,
    /// Number of messages that already existed.
    pub known: u64,
    /// Number of disappearing messages that were left out, because their time is over.
    pub expired: u64,
    /// Number of invalid lines that were skipped.
    pub skipped: u64,
    /// The first invalid lines.
    pub bad: Vec<BadLine>,
}

/// Reader of messages, line by line, in bounded memory.
pub(crate) struct Lines<'a, R> {
    from: R,
    owner: &'a AccountId,
    number: u64,
    /// The first line that is not in UTF-8.
    invalid_encoding: Option<NotText>,
}

/// Content of a line.
pub(crate) type Line = Result<Box<Message>, BadLine>;

impl<'a, R: BufRead> Lines<'a, R> {
    /// Creates a reader for the vault of `owner`.
    pub(crate) fn new(from: R, owner: &'a AccountId) -> Self {
        Self { from, owner, number: 0, invalid_encoding: None }
    }

    /// Detects a file that does not have one message per line. Returns its format and what to do.
    pub(crate) fn wrong_format(&mut self) -> std::io::Result<Option<&'static str>> {
        let first = self.from.fill_buf()?.iter().copied().find(|byte| !byte.is_ascii_whitespace());
        Ok(match first {
            Some(b'[') => Some(
                "it is a JSON array, but an import needs one message per line: convert it with `jq -c \
                 '.[]' FILE`. If this is another messenger's export, import the whole folder or zip file",
            ),
            Some(b'<') => Some("it is an HTML page: use a file from `export` without --format html"),
            _ => None,
        })
    }

    /// Returns the first line so far that is not in UTF-8.
    pub(crate) fn invalid_encoding(&self) -> Option<NotText> {
        self.invalid_encoding
    }

    /// Returns the next line that is not empty, or `None` at the end.
    pub(crate) fn next(&mut self) -> std::io::Result<Option<Line>> {
        loop {
            let Some(line) = read_line(&mut self.from, MAX_LINE)? else { return Ok(None) };
            self.number += 1;
            let number = self.number;
            if line.len() > MAX_LINE {
                return Ok(Some(Err(BadLine { number, why: format!("it is longer than {MAX_LINE} bytes") })));
            }
            if line.iter().all(u8::is_ascii_whitespace) {
                continue;
            }
            if std::str::from_utf8(&line).is_err() {
                self.invalid_encoding.get_or_insert(NotText { line: number });
                return Ok(Some(Err(BadLine { number, why: "it is not in UTF-8".to_owned() })));
            }
            return Ok(Some(parse(&line, self.owner).map_err(|why| BadLine { number, why })));
        }
    }
}

/// Parses a line, and refuses messages that this account cannot have.
fn parse(line: &[u8], owner: &AccountId) -> Result<Box<Message>, String> {
    let message: Message = serde_json::from_slice(line)
        .or_else(|error| parse_leniently(line).ok_or(error))
        .map_err(|error| {
        // The caller reports the line number of the file. The error's own line is always 1.
        let text = error.to_string();
        format!("it is not a message ({})", text.split(" at line ").next().unwrap_or(&text))
    })?;
    if message.text.as_ref().is_some_and(|text| text.len() > MAX_TEXT) {
        return Err(format!("its text is longer than {MAX_TEXT} bytes"));
    }
    if message.reason.as_ref().is_some_and(|reason| reason.len() > MAX_REASON) {
        return Err(format!("its reason is longer than {MAX_REASON} bytes"));
    }
    if message.files.len() > MAX_FILES || message.files.iter().any(|file| file.name.len() > MAX_FILE_NAME) {
        return Err(format!(
            "it has more than {MAX_FILES} files, or a name longer than {MAX_FILE_NAME} bytes"
        ));
    }
    if message.reactions.iter().any(|reaction| reaction.reaction.len() > MAX_REACTION) {
        return Err(format!("a reaction to it is longer than {MAX_REACTION} bytes"));
    }
    if message.sent > MAX_TIME
        || message.written > Some(MAX_TIME)
        || message.received.is_some_and(|received| received > MAX_TIME)
    {
        return Err("its time is after the year 9999".to_owned());
    }
    if let Some(origin) = &message.origin {
        let has_chat = message.room.is_some() || message.peer_account.is_some();
        let is_valid = has_chat && message.id.is_some() && message.account.is_none() && origin.is_valid();
        return if is_valid { Ok(Box::new(message)) } else { Err("its origin is invalid".to_owned()) };
    }
    if message.direction == Direction::Out && message.account != Some(*owner) {
        return Err("it is an outgoing message of another account".to_owned());
    }
    if message.direction == Direction::In && message.account == Some(*owner) {
        return Err("it is an incoming message from this vault's own account".to_owned());
    }
    let is_note = message.direction == Direction::Out && message.room == Some(notes::room_id(owner));
    if (message.peer_account == Some(*owner)) != is_note {
        return Err("it is in this account's chat with itself, but is not a note to self".to_owned());
    }
    Ok(Box::new(message))
}

/// Parses a line in which a spreadsheet or a script changed the notation of numbers or words, if
/// the meaning is unambiguous.
fn parse_leniently(line: &[u8]) -> Option<Message> {
    let mut fields: Map<String, Value> = serde_json::from_slice(line).ok()?;
    for name in NUMBERS {
        let Some(value) = fields.get_mut(*name) else { continue };
        let written = match value {
            Value::String(text) => text.trim().to_owned(),
            Value::Number(number) => number.to_string(),
            _ => continue,
        };
        let whole = written.split_once('.').filter(|(_, rest)| rest.bytes().all(|digit| digit == b'0'));
        *value = whole.map_or(written.as_str(), |(whole, _)| whole).parse::<u64>().ok()?.into();
    }
    for name in WORDS {
        if let Some(Value::String(word)) = fields.get_mut(*name) {
            *word = word.trim().to_lowercase();
        }
    }
    Message::deserialize(Value::Object(fields)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_all(bytes: &[u8]) -> Vec<Line> {
        let owner = AccountId::new([1; 32]);
        let mut lines = Lines::new(bytes, &owner);
        std::iter::from_fn(|| lines.next().unwrap()).collect()
    }

    #[test]
    fn every_kind_of_line_end_counts_once() {
        let lines = read_all(b"a\rb\r\nc\n\rd\r");
        let numbers: Vec<u64> = lines.iter().map(|line| line.as_ref().unwrap_err().number).collect();
        assert_eq!(numbers, [1, 2, 3, 5]);
    }

    #[test]
    fn garbage_is_named_by_its_line() {
        let long = "x".repeat(2 * MAX_LINE);
        let text = format!("\n{{}}\n{long}\n[1,2]\n\u{0}\n{{\"local\":");
        let lines = read_all(text.as_bytes());
        let numbers: Vec<u64> = lines.iter().map(|line| line.as_ref().unwrap_err().number).collect();
        assert_eq!(numbers, [2, 3, 4, 5, 6]);
        assert!(lines[1].as_ref().unwrap_err().why.contains("longer"));
        assert_eq!(read_all(&[0xff; 64])[0].as_ref().unwrap_err().number, 1);
        assert!(read_all("[".repeat(4000).as_bytes())[0].is_err());
    }
}
