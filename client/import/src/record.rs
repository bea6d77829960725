//! What an export contains, in the same form for all programs. Nothing in it is authenticated.

use jiff::Timestamp;
use sha2::{Digest as _, Sha256};

use crate::event::{Action, Event};
use crate::limits::{MAX_NAME, MAX_RECORD};
use crate::remark::Remark;
use crate::styled::{Quote, StyledText};

/// Maximum length of a quotation from a file, characters.
const MAX_EXCERPT: usize = 80;

/// An item of an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Record {
    /// The id of the person who made the export. Not all programs say it.
    Owner(String),
    /// A chat. It comes before or after its messages.
    Chat(Chat),
    /// A message. Those of one chat come in the order in which they are shown, even where their times go backwards.
    Message(Message),
    /// A later version of a message, with the key and the time of the original. It has only the text, and no files.
    Edit(Message),
    /// The key of a record that is no message, although earlier versions of Posthouse have imported it as one.
    NoMessage {
        /// The number of its chat.
        chat: usize,
        /// The key.
        key: MessageKey,
    },
    /// How often something is dropped or guessed, apart from the remarks of single messages.
    Remark(Remark, u64),
    /// Something that was not understood.
    Problem(Problem),
}

/// A conversation.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Chat {
    /// Its number in this export.
    pub number: usize,
    /// Its id, if it has one that is the same in every export.
    pub id: Option<String>,
    /// The name of the group or of the other person.
    pub name: Option<String>,
    /// Whether that name only stands in for a missing one.
    pub has_stand_in: bool,
    /// What identifies a chat without an id, if that is not its name.
    pub folder: Option<String>,
    /// Its kind, if the export says it.
    pub kind: Option<ChatKind>,
}

/// The kind of a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChatKind {
    /// Two people.
    Direct,
    /// A group or a channel.
    Group,
    /// Notes to self.
    Notes,
}

/// The author of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Person {
    /// Their id in the other program, or else their name.
    pub id: String,
    /// Their name, or else their id.
    pub name: String,
}

impl Person {
    pub(crate) fn new(id: &str, name: Option<&str>) -> Self {
        Self { id: short_name(id), name: short_name(name.unwrap_or(id)) }
    }
}

/// Identifies a message within its chat, also in a later export. In most formats, later messages have higher keys.
///
/// WhatsApp has no ids. There the key changes with the text, the name of the sender, and the zone of the phone, so [`repeat`](crate::repeat)
/// compares the messages themselves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct MessageKey(pub [u8; 32]);

impl MessageKey {
    pub(crate) fn of(parts: &[impl AsRef<[u8]>]) -> Self {
        let mut hash = Sha256::new();
        for part in parts {
            hash.update((part.as_ref().len() as u64).to_le_bytes());
            hash.update(part);
        }
        Self(hash.finalize().into())
    }

    /// Puts a number in front that grows with time. An index of such keys grows only at its end.
    pub(crate) fn at(mut self, position: i64) -> Self {
        self.0[..8].copy_from_slice(&position.to_be_bytes());
        self
    }
}

/// A message, or an event in a chat.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    /// The number of its chat.
    pub chat: usize,
    /// Its key.
    pub key: MessageKey,
    /// When it was sent.
    pub time: Timestamp,
    /// Its author. An event has none.
    pub sender: Option<Person>,
    /// Its kind.
    pub kind: Kind,
    /// Its text, or the caption of its files.
    pub text: StyledText,
    /// What has happened, if its kind is [`Kind::System`].
    pub events: Vec<Event>,
    /// The words that the export has in place of deleted or omitted content. Show them: somebody may have typed them.
    pub placeholder: Option<String>,
    /// Its files.
    pub files: Vec<Attachment>,
    /// When it was last edited. If the export says only that it was edited, this is the time at which it was sent.
    pub edited: Option<Timestamp>,
    /// Whom it was forwarded from. The name is empty if it is unknown.
    pub forwarded_from: Option<String>,
    /// The message that it answers, which the export may lack.
    pub reply_to: Option<MessageKey>,
    /// A copy of the message that it answers. It is needed only if that message is missing.
    pub answered: Option<Quote>,
    /// Whether the export lacks the name of its author, or of someone in its event.
    pub has_stand_in: bool,
    /// What was dropped or guessed.
    pub remarks: Vec<Remark>,
}

impl Message {
    /// Returns a message without content.
    pub(crate) fn new(chat: usize, key: MessageKey, time: Timestamp) -> Self {
        Self {
            chat,
            key,
            time,
            sender: None,
            kind: Kind::Text,
            text: StyledText::default(),
            events: Vec::new(),
            placeholder: None,
            files: Vec::new(),
            edited: None,
            forwarded_from: None,
            reply_to: None,
            answered: None,
            has_stand_in: false,
            remarks: Vec::new(),
        }
    }

    /// Turns it into an event, or into several that have happened at once.
    pub(crate) fn into_event(mut self, events: impl IntoIterator<Item = Event>) -> Self {
        let events: Vec<_> = events.into_iter().collect();
        self.note(
            Remark::UnknownEvent,
            events.iter().filter(|it| matches!(it.action, Action::Unknown(_))).count(),
        );
        Self { kind: Kind::System, sender: None, events, ..self }
    }

    /// Records whether the export has the name of its author.
    pub(crate) fn note_name(&mut self, is_named: bool) {
        self.has_stand_in = !is_named;
        self.note(Remark::UnnamedAuthor, (!is_named).into());
    }

    /// Adds a remark so many times.
    pub(crate) fn note(&mut self, remark: Remark, count: usize) {
        self.remarks.extend(std::iter::repeat_n(remark, count));
    }

    /// Derives the kind of an ordinary message from its content.
    pub(crate) fn with_derived_kind(self) -> Self {
        let kind = match self.kind {
            Kind::Text if self.files.iter().any(|file| file.path.is_some()) => Kind::File,
            Kind::Text if !self.files.is_empty() || self.text.is_empty() && self.answered.is_none() => {
                Kind::Omitted
            }
            kind => kind,
        };
        Self { kind, ..self }
    }
}

/// The kind of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A text.
    Text,
    /// Files that were exported with it. They may have been lost since.
    File,
    /// Something that was not exported.
    Omitted,
    /// A message that was deleted.
    Deleted,
    /// An event, such as a new member.
    System,
    /// A poll, as text.
    Poll,
    /// A place, as text.
    Location,
}

/// A file of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attachment {
    /// Its name, as the sender chose it. It is not safe as a path.
    pub name: String,
    /// Its path for [`Export::file`](crate::Export::file), if the export names one.
    pub path: Option<String>,
    /// Its size in bytes, if it is there.
    pub size: Option<u64>,
}

impl Attachment {
    pub(crate) fn omitted(name: &str) -> Self {
        Self { name: short_name(name), path: None, size: None }
    }
}

/// A part of an export that was not understood.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{file:?}, line {line}: {cause} ({excerpt:?})")]
pub struct Problem {
    /// The file.
    pub file: String,
    /// The line at which the part begins, from 1.
    pub line: u64,
    /// What is wrong.
    pub cause: Cause,
    /// The beginning of the part.
    pub excerpt: String,
}

/// What is wrong with a part of an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Cause {
    /// It is no message, or of an unknown kind.
    #[error("this is not a known kind of message")]
    Unknown,
    /// It has no valid time.
    #[error("the date is missing or impossible")]
    Time,
    /// A word beside the time is unknown. The messages are read nevertheless.
    #[error("a word next to the time was not recognised, so such times may be wrong by 12 hours")]
    HalfOfDay,
    /// A message has lines that look like messages with another form of date. It is read as one.
    #[error(
        "this message contains lines with dates in another format, which are kept as part of it: if several exports were joined, \
         import them one by one"
    )]
    Joined,
    /// A line looks like a message, but its date does not exist in the order that the file uses.
    #[error("this date is impossible, so the line is kept as part of the message before it")]
    ImpossibleDate,
    /// It is not in UTF-8.
    #[error("this is not in UTF-8: use the original export, or save the file as UTF-8")]
    Encoding,
    /// It is too long.
    #[error("this is longer than {MAX_RECORD} bytes")]
    TooLong,
    /// It is invalid JSON.
    #[error("this is not valid JSON")]
    Syntax,
    /// The rest of the file cannot be read.
    #[error("the file is truncated or damaged here, and the rest is missing")]
    CutOff,
    /// A file in a zip has a path such as `../a`.
    #[error("this file was skipped because its path points outside the export")]
    Outside,
}

/// Returns the beginning of a text, on one line.
pub(crate) fn excerpt(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(&bytes[..bytes.len().min(MAX_EXCERPT * 8)]);
    text.split_whitespace().collect::<Vec<_>>().join(" ").chars().take(MAX_EXCERPT).collect()
}

/// Returns a name within its limit.
pub(crate) fn short_name(name: &str) -> String {
    name.chars().take(MAX_NAME).collect()
}
