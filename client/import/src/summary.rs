//! The preview of an export.

use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::error::{ExportError, check_count};
use crate::limits::MAX_NAMES;
use crate::record::{Chat, Kind, Message, MessageKey, Problem, Record};
use crate::remark::Remark;

/// Number of problems that are kept.
const SHOWN_PROBLEMS: usize = 10;

/// What the records of an export amount to.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Summary {
    /// The chats, by number. Some may have no messages.
    pub chats: BTreeMap<usize, ChatSummary>,
    /// The authors, by id.
    pub people: BTreeMap<String, Author>,
    /// The id of the person who made the export, if it says so.
    pub owner: Option<String>,
    /// Number of problems.
    pub problems: u64,
    /// The first of them.
    pub first_problems: Vec<Problem>,
    /// How often each kind of thing is dropped or guessed.
    pub remarks: BTreeMap<Remark, u64>,
}

/// An author in an export.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Author {
    /// Their newest name.
    pub name: String,
    /// Number of their messages.
    pub messages: u64,
}

/// What an export has of one chat.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ChatSummary {
    /// The chat.
    pub chat: Chat,
    /// Number of messages and events.
    pub messages: u64,
    /// The key of the first message that has an author.
    pub first_key: Option<MessageKey>,
    /// The earliest time.
    pub first: Option<Timestamp>,
    /// The latest time.
    pub last: Option<Timestamp>,
    /// Number of files that are there.
    pub files: u64,
    /// Their size, in bytes.
    pub bytes: u64,
    /// Number of files that are not there, and of other content that the export has left out.
    pub missing_files: u64,
}

impl Summary {
    /// Counts a record.
    ///
    /// # Errors
    /// There are too many chats or people.
    pub fn add(&mut self, record: Record) -> Result<(), ExportError> {
        match record {
            Record::Owner(id) => self.owner = Some(id),
            Record::Chat(chat) => {
                let summary = self.chats.entry(chat.number).or_default();
                summary.chat = chat;
            }
            Record::Message(message) => {
                self.chats.entry(message.chat).or_default().add(&message);
                message.remarks.iter().for_each(|remark| self.note(*remark, 1));
                if let Some(sender) = message.sender {
                    let author = self.people.entry(sender.id).or_default();
                    (author.name, author.messages) = (sender.name, author.messages + 1);
                }
            }
            Record::Edit(_) => self.note(Remark::EarlierVersion, 1),
            Record::NoMessage { .. } => {}
            Record::Remark(remark, count) => self.note(remark, count),
            Record::Problem(problem) => {
                self.problems += 1;
                if self.first_problems.len() < SHOWN_PROBLEMS {
                    self.first_problems.push(problem);
                }
            }
        }
        check_count(self.chats.len().max(self.people.len()), "chats or people", MAX_NAMES)
    }

    /// Adds to the count of a remark.
    pub fn note(&mut self, remark: Remark, count: u64) {
        if count > 0 {
            let sum = self.remarks.entry(remark).or_default();
            *sum = sum.saturating_add(count);
        }
    }
}

impl ChatSummary {
    fn add(&mut self, message: &Message) {
        self.messages += 1;
        self.first_key = self.first_key.or(message.sender.as_ref().map(|_| message.key));
        self.first = Some(self.first.unwrap_or(message.time).min(message.time));
        self.last = self.last.max(Some(message.time));
        self.missing_files += u64::from(message.kind == Kind::Omitted && message.files.is_empty());
        for file in &message.files {
            self.files += u64::from(file.size.is_some());
            self.missing_files += u64::from(file.size.is_none());
            self.bytes = self.bytes.saturating_add(file.size.unwrap_or(0));
        }
    }
}
