//! Errors of preparing a file.

use std::io;

/// Error of preparing a file. The texts say what to do, and leave it to the program to name the
/// command or button.
#[derive(Debug, thiserror::Error)]
pub enum PrepareError {
    /// The file cannot be read.
    #[error("cannot read the file: {0}")]
    Unreadable(#[from] io::Error),
    /// The file is a device, a socket or the like.
    #[error("cannot send this: it is not a file, but a device or a connection")]
    NotAFile,
    /// The picture has a format that cannot be converted, or that no installed program decodes.
    #[error("cannot convert this {format} picture: {}, or send it as a file instead", remedy(format))]
    UnsupportedPicture {
        /// Name of the format.
        format: &'static str,
    },
    /// The file is damaged, or not a picture although its name says so.
    #[error("cannot read the picture, which may be damaged: {why}. Send it as a file instead")]
    BrokenPicture {
        /// Fault of the picture.
        why: String,
    },
    /// The picture has too many pixels.
    #[error(
        "cannot convert the picture because it is too large ({width} × {height} pixels): make it smaller, \
         or send it as a file instead"
    )]
    PictureTooLarge {
        /// Width, pixels.
        width: u32,
        /// Height, pixels.
        height: u32,
    },
    /// The picture or video may tell where it was made, and that cannot be removed.
    #[error("it may contain location data that cannot be removed")]
    MayTellPlace,
    /// No recognizable picture is as small as wanted.
    #[error("cannot reduce the picture to {max_bytes} bytes: use a picture with less detail")]
    PreviewTooLarge {
        /// Maximum length that was wanted, bytes.
        max_bytes: usize,
    },
    /// The recording contains no sound.
    #[error("cannot send the voice message: the recording is empty")]
    EmptyRecording,
    /// The recording is too long.
    #[error(
        "cannot send the voice message: it is longer than {max_minutes} minutes. Send it as a file instead"
    )]
    RecordingTooLong {
        /// Maximum duration, minutes.
        max_minutes: u64,
    },
    /// The recording cannot be read.
    #[error("cannot read the recording, which may be damaged: {why}. Send it as a file instead")]
    BrokenRecording {
        /// Fault of the recording.
        why: String,
    },
    /// The recording has a format that only ffmpeg can convert, which is not installed.
    #[error(
        "cannot convert the recording, because the program ffmpeg is not installed: install it, or convert \
         the recording elsewhere with `ffmpeg -i RECORDING voice.wav`"
    )]
    NoConverter,
}

/// Returns what helps with a picture of a format that was not converted.
fn remedy(format: &str) -> &'static str {
    match format {
        "HEIC" | "HEIF" => "unless it is damaged, install ffmpeg with a decoder for HEVC",
        "AVIF" => "unless it is damaged, install ffmpeg with a decoder for AV1",
        _ => "save it as JPEG first",
    }
}
