//! Reads the exports of WhatsApp, Telegram, Signal, Element and Slack.
//!
//! An [`Export`] is a file, a zip or a folder. Its format is found from the content. It is read as a stream of [`Record`]s, as often as
//! needed: a [`Summary`] of the first reading is the preview. Memory grows with the number of files, chats and people, but not with
//! that of messages.
//!
//! What is not understood becomes a [`Problem`], and reading goes on. Nothing is written, no address is fetched, and only files within
//! the export are read. All functions block.
//!
//! `files` makes zips and folders look the same. `text` divides a file into lines or JSON values. `formats` has one reader for each
//! program. A reader finds styled text, quotes and events, and `form` is the one place that turns them into the text of a Posthouse
//! message. What a reader drops or guesses is a [`Remark`]. [`repeat`] finds the messages that an earlier import has stored.

mod error;
mod event;
mod export;
mod files;
mod form;
mod formats;
pub mod limits;
mod markup;
mod options;
mod record;
mod remark;
pub mod repeat;
mod slack_emoji;
pub mod slack_text;
mod styled;
mod summary;
#[cfg(test)]
mod tests;
mod text;

pub use error::ExportError;
pub use event::Event;
pub use export::{Export, Records};
pub use form::{ABSENT, add_line, is_note};
pub use formats::Format;
pub use options::{DateOrder, DateReading, Options};
pub use record::{Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Problem, Record};
pub use remark::Remark;
pub use styled::{Quote, StyledText};
pub use summary::{Author, ChatSummary, Summary};
pub use text::encoding::{NotText, Utf8Reader, decoded, is_utf16};
pub use text::lines::read_line;
