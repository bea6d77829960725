//! Reasons why an export cannot be read at all.

use std::io;

use crate::limits::MAX_EXPANSION;
use crate::options::DateReading;
use crate::record::Problem;

/// An export cannot be read. The text follows its name.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ExportError {
    /// A file cannot be read.
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    /// It has no messages.
    #[error("it has no messages: export the chat again")]
    Empty,
    /// A file of no known format, with its first line.
    #[error(
        "it begins with {0:?}, so it is not a WhatsApp, Telegram, Signal, Element or Slack export: choose \
         the complete, unmodified export"
    )]
    Unknown(String),
    /// A zip or a folder without an export.
    #[error(
        "it contains no WhatsApp, Telegram, Signal, Element or Slack export: choose the file or folder \
         that the messenger created"
    )]
    NoneInside,
    /// An export for people to read.
    #[error("it is a web page: export the chat again, and choose JSON as the format")]
    Html,
    /// A zip or a folder with several exports, and two of them.
    #[error("it contains several exports, such as {0:?} and {1:?}: import them one by one")]
    Several(String, String),
    /// No message was understood. Has the first problem.
    #[error("none of its messages can be read: {0}")]
    NothingUnderstood(Problem),
    /// The user must choose [`Options::dates`](crate::Options::dates).
    #[error("its dates can be read in several ways: specify whether the day, month or year comes first")]
    AmbiguousDates(Vec<DateReading>),
    /// The chosen order of dates does not fit the file.
    #[error(
        "{impossible} of its {all} dates are impossible in the chosen order: choose another order, or leave it to Posthouse"
    )]
    WrongDates {
        /// Number of dates that do not exist in that order, or are in the future.
        impossible: u64,
        /// Number of all dates.
        all: u64,
    },
    /// The list of files in a zip cannot be read.
    #[error("the zip file is truncated or damaged: copy or export it again")]
    DamagedZip,
    /// A zip that needs another program.
    #[error(
        "the zip file has a password or uses an unsupported compression method: unpack it, and import the folder"
    )]
    UnsupportedZip,
    /// A large zip in a zip, or one that lies deeper.
    #[error("it contains another zip file: unpack it, and import the inner zip file")]
    Nested,
    /// A zip that unpacks to too much.
    #[error(
        "the zip file unpacks to more than {MAX_EXPANSION} times its size: if you trust it, unpack it, and \
         import the folder"
    )]
    Expansion,
    /// A limit is exceeded.
    #[error("it has more than {limit} {what}: export fewer chats at once")]
    TooMany {
        /// What is counted.
        what: &'static str,
        /// The limit.
        limit: usize,
    },
}

/// Fails if a count exceeds its limit.
pub(crate) fn check_count(count: usize, what: &'static str, limit: usize) -> Result<(), ExportError> {
    if count > limit { Err(ExportError::TooMany { what, limit }) } else { Ok(()) }
}
