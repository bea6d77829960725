//! Imports from other programs. The field names are stable: they appear in JSON output and in the vault.

use std::collections::BTreeMap;

use posthouse_import::limits::MAX_NAME;
use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};

use crate::model::shown_name::ShownName;
use crate::text::printable::legible_line;

/// The origin of a message that was imported from another messenger. None of this is authenticated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Origin {
    /// The messenger, such as `WhatsApp`.
    pub program: String,
    /// The id of the import.
    pub import: String,
    /// The author's name in that messenger. Absent for the user's own messages, and for events.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The `author` of the message that it replies to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quoted_author: Option<String>,
}

impl Origin {
    pub(crate) fn shown_author(&self) -> Option<ShownName> {
        Some(ShownName { name: self.author.clone()?, address: None, colleague: false })
    }

    /// Checks that it could come from an import.
    pub(crate) fn is_valid(&self) -> bool {
        let is_name = |name: &String| name.chars().count() <= MAX_NAME && legible_line(name) == *name;
        self.import.len() == 8
            && hex::decode(&self.import).is_ok()
            && is_name(&self.program)
            && self.author.iter().all(is_name)
    }
}

/// The contents of an export from another messenger.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ImportPreview {
    /// The program.
    pub program: String,
    /// The possible readings of the export's dates, if the user has to choose one. In that case, all other fields are
    /// empty.
    pub dates: Vec<DateChoice>,
    /// The chats that have messages.
    pub chats: Vec<ExportedChat>,
    /// The names of the authors, by their ids in the export. Of more than 20,000, only the most active are listed.
    pub people: BTreeMap<String, String>,
    /// The id of the user, if the export specifies it.
    pub me: Option<String>,
    /// Number of lines and records that were not understood.
    pub problems: u64,
    /// Descriptions of the first few problems.
    pub first_problems: Vec<String>,
    /// What an import leaves out, or has to guess.
    #[serde(default)]
    pub remarks: Vec<ImportRemark>,
}

/// A kind of content that an import leaves out, or has to guess.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ImportRemark {
    /// A stable name, such as `reactions` or `assumed-zone`.
    pub code: String,
    /// What is counted, in English.
    pub description: String,
    /// How often it occurs in the export.
    pub count: u64,
}

/// The order of the numbers in a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DateOrder {
    /// Day, month, year.
    DayFirst,
    /// Month, day, year.
    MonthFirst,
    /// Year, month, day.
    YearFirst,
}

/// One way to read the dates of an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DateChoice {
    /// The order of the numbers.
    pub order: DateOrder,
    /// Noon of the first day, by the clock of this device.
    pub first: Millis,
    /// Noon of the last day.
    pub last: Millis,
}

/// A chat in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExportedChat {
    /// The chat's number in this export, starting at 1.
    pub number: u64,
    /// Its name.
    pub name: Option<String>,
    /// Number of messages and events.
    pub messages: u64,
    /// The earliest time.
    pub first: Millis,
    /// The latest time.
    pub last: Millis,
    /// Number of files that are in the export.
    pub files: u64,
    /// Their size, in bytes.
    pub bytes: u64,
    /// Number of files that are missing from the export.
    pub missing_files: u64,
    /// The `key` of the chat into which an earlier import put these messages. It is the default destination.
    pub into: Option<String>,
    /// The `key` of a chat with the same name. This is only a suggestion.
    pub proposed: Option<String>,
    /// Whether an earlier import created a separate chat for it. Importing it into another chat would duplicate its
    /// messages.
    pub is_here: bool,
}

/// The progress of an import.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ImportProgress {
    /// Number of messages processed so far.
    pub done: u64,
    /// Total number of messages. It is 0 when the import has ended.
    pub total: u64,
}

/// The result of an import.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct ImportOutcome {
    /// Its id, unless it has no new message.
    pub import: Option<String>,
    /// Number of messages that are new, or have got their files or their text.
    pub added: u64,
    /// Number of messages of earlier imports whose text, author or time has changed.
    pub corrected: u64,
    /// Number of messages that were here already, or that the user has deleted.
    pub known: u64,
    /// Number of files that the export has, but that cannot be read.
    pub damaged_files: u64,
}

/// An earlier import from another program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PastImport {
    /// Its id.
    pub import: String,
    /// The program.
    pub program: String,
    /// The name of the export.
    pub name: String,
    /// When it began.
    pub time: Millis,
    /// Whether the import finished. If not, importing the export again continues it.
    pub complete: bool,
    /// Number of messages from this import on this device.
    pub messages: u64,
}
