//! Messages that are still being written, or wait for their turn to be sent.

use serde::{Deserialize, Serialize};

use super::message::{Conversation, serde_names};

/// The draft of a chat or of one of its threads, or a draft that is queued for sending.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StoredDraft {
    /// The chat.
    #[serde(with = "serde_names::conversation")]
    pub chat: Conversation,
    /// The local number of a message of the thread, if the draft belongs to one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<u64>,
    /// The key under which the draft is queued, if it is no longer being written.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queued: Option<String>,
    /// The text.
    pub text: String,
    /// The local number of the message that the draft replies to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<u64>,
    /// The files, oldest first.
    pub files: Vec<DraftFile>,
    /// Whether a queued draft becomes a voice message.
    pub voice: bool,
    /// Whether a queued draft is sent without a link preview.
    pub no_preview: bool,
}

impl StoredDraft {
    /// Returns whether it has neither a text nor a file.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.text.is_empty() && self.files.is_empty()
    }
}

/// A file of a draft.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DraftFile {
    /// The id under which it was attached.
    pub id: String,
    /// The file name.
    pub name: String,
    /// The media type, which may be empty.
    pub media_type: String,
    /// The size in bytes.
    pub size: u64,
    /// Whether all of its content is in the vault. Only then can it be sent.
    pub is_complete: bool,
    /// Whether the file was recorded in the app.
    pub is_recording: bool,
    /// How it is to be sent.
    pub options: FileOptions,
}

/// How the files of a message are sent.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FileOptions {
    /// Sends pictures as files, at full size.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub as_file: bool,
    /// Sends the files unchanged, with their metadata.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub original: bool,
    /// The files can be viewed only once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub once: bool,
}

/// A change to a draft. It can be repeated, but attaching a file again discards the content that the file had.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum DraftChange {
    /// Replaces the text, and the message that it replies to.
    Write {
        /// The text, at most 512 KiB.
        text: String,
        /// The local number of the message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reply_to: Option<u64>,
    },
    /// Adds a file whose content is still to be appended. If the id is in use, the new file takes the place of that one.
    Attach {
        /// An id of at most 64 bytes, which the caller chooses.
        file: String,
        /// The file name.
        name: String,
        /// The media type, which may be empty.
        media_type: String,
        /// The size at which the file is complete. It is 0 for a file that grows, such as a recording in progress.
        size: u64,
        /// Whether the file was recorded in the app.
        is_recording: bool,
    },
    /// Deletes a file, whichever draft has it.
    Detach {
        /// The file's id.
        file: String,
    },
    /// Sets how the draft's files are sent.
    Options {
        /// The options.
        options: FileOptions,
    },
    /// Queues a message behind the earlier ones of its chat, with files that it takes from the draft. The draft keeps its text.
    Queue {
        /// A key of at most 64 bytes that no other message has.
        key: String,
        /// The text.
        text: String,
        /// The local number of the message that it replies to.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reply_to: Option<u64>,
        /// The ids of the files.
        files: Vec<String>,
        /// Sends the file as a voice message.
        voice: bool,
        /// Does not add a link preview.
        no_preview: bool,
    },
    /// Deletes a queued message, and moves its files to the draft.
    Unqueue {
        /// The message's key.
        key: String,
    },
}
