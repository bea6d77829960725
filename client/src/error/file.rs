//! Errors of sending and saving files.

use std::path::PathBuf;

/// Error of an action on a file.
#[derive(Debug, thiserror::Error)]
pub enum FileFault {
    /// The file cannot be opened or read.
    #[error("cannot read {name}: {why}")]
    Unreadable {
        /// Name of the file.
        name: String,
        /// Reason.
        why: String,
    },
    /// This is a folder.
    #[error(
        "{name} is a folder: send the files in it, or pack it first, for example with `zip -r {name}.zip {name}`"
    )]
    Folder {
        /// Name of the folder.
        name: String,
    },
    /// The file changed while it was read.
    #[error("{name} changed while it was read: wait until nothing writes to it, and send it again")]
    Changed {
        /// Name of the file.
        name: String,
    },
    /// The file is larger than the protocol permits.
    #[error("{name} is larger than 32 GiB: split it")]
    TooLarge {
        /// Name of the file.
        name: String,
    },
    /// Too many files for one message.
    #[error("a message can have at most {limit} files: send the rest in another message")]
    TooMany {
        /// The maximum.
        limit: usize,
    },
    /// The file cannot be made ready.
    #[error("{name}: {why}")]
    Prepare {
        /// Name of the file.
        name: String,
        /// Reason, and what to do.
        why: String,
    },
    /// The picture or video may tell where it was made, and that cannot be removed. Only
    /// [`Treatment::Original`](crate::Treatment::Original) sends it.
    #[error(
        "{name} may contain location data that cannot be removed. Nothing was sent: convert it to JPEG or \
         MP4, or send it alone and unchanged"
    )]
    MayTellPlace {
        /// Name of the file.
        name: String,
    },
    /// The caption is too long.
    #[error("the text is too long for a message with files: send it as a separate message")]
    CaptionTooLong,
    /// The message has no such file.
    #[error("message {local} has no file {number}: see its files in `history`")]
    Unknown {
        /// Local number of the message.
        local: u64,
        /// Number of the file.
        number: u64,
    },
    /// No relay has the file, and it is not on this device.
    #[error(
        "no relay has {name} any more, and no one has uploaded it again yet: try later, or ask the sender"
    )]
    Gone {
        /// Name of the file.
        name: String,
    },
    /// What arrived cannot be decrypted.
    #[error("{name} arrived damaged: try again, and ask the sender to send it again if that does not help")]
    Damaged {
        /// Name of the file.
        name: String,
    },
    /// There is a file of this name.
    #[error("the file {0} already exists: choose another name")]
    Exists(PathBuf),
    /// The file cannot be written.
    #[error("cannot write {path}: {why}")]
    Unwritable {
        /// The file.
        path: PathBuf,
        /// Reason.
        why: String,
    },
}

impl FileFault {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::Unreadable { .. } => "file-unreadable",
            Self::Folder { .. } => "file-is-folder",
            Self::Changed { .. } => "file-changed",
            Self::TooLarge { .. } => "file-too-large",
            Self::TooMany { .. } => "too-many-files",
            Self::Prepare { .. } => "file-unsuitable",
            Self::MayTellPlace { .. } => "file-may-tell-place",
            Self::CaptionTooLong => "text-too-long",
            Self::Unknown { .. } => "unknown-file",
            Self::Gone { .. } => "file-gone",
            Self::Damaged { .. } => "file-damaged",
            Self::Exists(_) => "file-exists",
            Self::Unwritable { .. } => "file-unwritable",
        }
    }
}
