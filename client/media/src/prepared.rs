//! Result of preparing a file: what is sent, and what is known about it before it is downloaded.

use std::fmt;

use crate::source::Source;

/// File that is ready to be sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Prepared {
    /// Name of the file: without folders and invisible characters, at most 255 bytes long.
    pub name: String,
    /// Media type, such as `image/jpeg`.
    pub media_type: String,
    /// Bytes that are sent.
    pub source: Source,
    /// Facts that recipients see before they download the file.
    pub about: About,
    /// Notes that the sender should read.
    pub notes: Vec<Note>,
}

/// Facts about a file. Those that are unknown, or that files of this kind do not have, are `None`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct About {
    /// Width as displayed, pixels.
    pub width: Option<u32>,
    /// Height as displayed, pixels.
    pub height: Option<u32>,
    /// Duration, in milliseconds.
    pub duration_ms: Option<u64>,
    /// Blurred picture of about 25 bytes: a `ThumbHash`.
    pub thumbhash: Option<Vec<u8>>,
    /// Small picture: a JPEG file of at most 8 KiB.
    pub preview: Option<Vec<u8>>,
    /// Loudness of each 64th of the recording: its highest sample, from 0 to 255.
    pub waveform: Option<[u8; 64]>,
    /// True for a voice message.
    pub voice: bool,
}

/// Note for the sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Note {
    /// Tracks with text were removed from a video.
    SubtitlesRemoved,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SubtitlesRemoved => f.write_str(
                "it is sent without subtitles and chapters, because cameras store location data in them",
            ),
        }
    }
}
