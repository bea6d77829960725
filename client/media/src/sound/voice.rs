//! Voice messages.

use std::io;
use std::io::Read;
use std::path::Path;
use std::time::Duration;

use super::opus;
use super::opus::VoiceEncoder;
use super::resampler::Resampler;
use super::wav::{Wav, WavError};
use super::waveform::Waveform;
use crate::content::{FileContent, Input};
use crate::error::PrepareError;
use crate::ffmpeg;
use crate::media_type::{Format, MediaType};
use crate::prepared::{About, Prepared};
use crate::programs::Programs;
use crate::source::Source;

/// Maximum duration of a voice message, minutes.
const MAX_MINUTES: u64 = 60;
/// Maximum duration of a voice message, milliseconds.
const MAX_MS: u64 = MAX_MINUTES * 60 * 1000;
/// Maximum length of an Ogg Opus file whose sound is kept, bytes. It is copied in memory.
const MAX_COPIED: u64 = 64 * 1024 * 1024;
/// Time in which ffmpeg must have converted a recording.
const TIMEOUT: Duration = Duration::from_secs(10 * 60);
/// Name of every voice message.
const NAME: &str = "voice-message.ogg";
/// Media type of every voice message.
const MEDIA_TYPE: &str = "audio/ogg; codecs=opus";

/// Prepares a voice message from a recording. Ogg Opus loses only its tags, everything else becomes Ogg
/// Opus with one channel and 24 kbit/s. Formats other than WAV are converted by the program `ffmpeg`.
///
/// Takes some seconds for a long recording. An asynchronous program calls it in a thread for blocking
/// work. `folder` is as for [`prepare`](crate::prepare).
///
/// # Errors
/// The file is not a recording, is empty, damaged or too long, or `ffmpeg` is needed but not installed.
pub fn voice(file: &dyn FileContent, folder: &Path) -> Result<Prepared, PrepareError> {
    voice_of(&Input::new(file, folder)?, Programs::Installed)
}

/// Prepares a voice message with the help of these programs.
#[cfg(any(test, feature = "fuzz"))]
pub(crate) fn voice_with(file: &dyn FileContent, programs: Programs) -> Result<Prepared, PrepareError> {
    voice_of(&Input::new(file, &std::env::temp_dir())?, programs)
}

fn voice_of(file: &Input<'_>, programs: Programs) -> Result<Prepared, PrepareError> {
    let media_type = MediaType::of(file.reader(), "")?;
    if media_type.name == MEDIA_TYPE && file.len <= MAX_COPIED {
        let copy = opus::copy(file.reader(), MAX_MS).map_err(broken)?;
        return message(copy.file, copy.duration_ms, &copy.waveform);
    }
    if media_type.name == "audio/wav" {
        match Wav::new(file.reader()) {
            Ok(recording) => return encode(recording),
            Err(WavError::Io(error)) => return Err(unreadable(error)),
            Err(WavError::Unsupported) => {}
        }
    }
    if matches!(
        media_type.format,
        Format::Picture(_) | Format::Heif(_) | Format::JpegXl | Format::OtherPicture | Format::Other
    ) {
        return Err(PrepareError::BrokenRecording { why: format!("it is {}", media_type.name) });
    }
    let output = ["-map", "0:a:0", "-ac", "1", "-ar", "48000", "-c:a", "pcm_s16le", "-f", "wav"];
    let converted =
        ffmpeg::convert(programs, file, &[], &output, TIMEOUT).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => PrepareError::NoConverter,
            _ => error.into(),
        })?;
    match Wav::new(converted) {
        Ok(recording) => encode(recording),
        Err(WavError::Io(error)) => Err(unreadable(error)),
        Err(WavError::Unsupported) => {
            Err(PrepareError::BrokenRecording { why: "ffmpeg cannot convert it".to_owned() })
        }
    }
}

/// Encodes a recording while it is read.
fn encode(mut recording: Wav<impl Read>) -> Result<Prepared, PrepareError> {
    if recording.duration_ms() > Some(MAX_MS) {
        return Err(PrepareError::RecordingTooLong { max_minutes: MAX_MINUTES });
    }
    let mut resampler = Resampler::new(recording.rate());
    let mut encoder = VoiceEncoder::new().map_err(broken)?;
    let mut waveform = Waveform::new(recording.rate());
    let mut total = 0;
    loop {
        let samples = recording.next()?;
        if samples.is_empty() {
            break;
        }
        total += samples.len() as u64;
        if total > MAX_MS / 1000 * u64::from(recording.rate()) {
            return Err(PrepareError::RecordingTooLong { max_minutes: MAX_MINUTES });
        }
        waveform.add(&samples);
        encoder.add(&resampler.convert(&samples)).map_err(broken)?;
    }
    let duration_ms = total * 1000 / u64::from(recording.rate());
    if duration_ms == 0 {
        return Err(PrepareError::EmptyRecording);
    }
    encoder.add(&resampler.finish()).map_err(broken)?;
    message(encoder.finish().map_err(broken)?, duration_ms, &waveform)
}

fn message(file: Vec<u8>, duration_ms: u64, waveform: &Waveform) -> Result<Prepared, PrepareError> {
    if duration_ms == 0 {
        return Err(PrepareError::EmptyRecording);
    }
    if duration_ms > MAX_MS {
        return Err(PrepareError::RecordingTooLong { max_minutes: MAX_MINUTES });
    }
    let about = About {
        duration_ms: Some(duration_ms),
        waveform: Some(waveform.finish()),
        voice: true,
        ..About::default()
    };
    let (name, media_type) = (NAME.to_owned(), MEDIA_TYPE.to_owned());
    Ok(Prepared { name, media_type, source: Source::Bytes(file), about, notes: Vec::new() })
}

fn broken(error: opus_pure::Error) -> PrepareError {
    match error {
        opus_pure::Error::Io(error) => error.into(),
        error => PrepareError::BrokenRecording { why: error.to_string() },
    }
}

fn unreadable(error: io::Error) -> PrepareError {
    match error.kind() {
        io::ErrorKind::UnexpectedEof => {
            PrepareError::BrokenRecording { why: "it ends before the sound begins".to_owned() }
        }
        _ => error.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::{ISO_6709, contains, file, jpeg, photo, tone, wav, wav_format};

    fn voice(file: &dyn FileContent) -> Result<Prepared, PrepareError> {
        voice_with(file, Programs::Installed)
    }

    fn bytes(prepared: &Prepared, original: &std::fs::File) -> Vec<u8> {
        let mut bytes = Vec::new();
        prepared.source.clone().reader(original).unwrap().read_to_end(&mut bytes).unwrap();
        bytes
    }

    #[test]
    fn a_recording_becomes_a_short_voice_message() {
        let recording = file(&wav(&wav_format(1, 1, 44_100, 16), &tone(44_100, 4.0)));
        let message = voice(&recording).unwrap();
        assert_eq!((message.about.duration_ms, message.about.voice), (Some(4000), true));
        let waveform = message.about.waveform.unwrap();
        assert!(waveform.iter().all(|peak| (127..=128).contains(peak)), "{waveform:?}");
        assert_eq!(message.media_type, "audio/ogg; codecs=opus");
        // 24 kbit/s, with some tolerance for a variable bit rate.
        let sent = bytes(&message, &recording);
        assert!((8_000..18_000).contains(&sent.len()), "{}", sent.len());

        // As a recording, the message stays as it is.
        let again = file(&sent);
        let message = voice(&again).unwrap();
        assert_eq!(bytes(&message, &again), sent);
        let duration = message.about.duration_ms.unwrap();
        assert!((4000..4020).contains(&duration), "{duration}");
        let waveform = message.about.waveform.unwrap();
        // The codec is lossy, and its result differs between machines.
        assert!(waveform[4..60].iter().all(|peak| (105..=150).contains(peak)), "{waveform:?}");

        // An interrupted recording can still be sent.
        let part = voice(&file(&sent[..sent.len() * 3 / 4])).unwrap().about.duration_ms.unwrap();
        assert!(part < duration, "{part}");
    }

    #[test]
    fn a_voice_message_loses_the_tags_of_its_recording() {
        let recording = file(&wav(&wav_format(1, 1, 8000, 16), &tone(8000, 0.2)));
        let plain = bytes(&voice(&recording).unwrap(), &recording);
        let mut reader = opus_pure::OggOpusReader::new(plain.as_slice()).unwrap();
        let mut tags = opus_pure::OpusTags::new();
        tags.push("LOCATION", std::str::from_utf8(ISO_6709).unwrap()).unwrap();
        let mut writer =
            opus_pure::OggOpusWriter::with_tags(Vec::new(), reader.head().clone(), tags).unwrap();
        reader.packets().for_each(|packet| writer.write_packet(&packet.unwrap().data).unwrap());
        let tagged = writer.finish().unwrap();
        assert!(contains(&tagged, ISO_6709));

        let tagged = file(&tagged);
        let message = voice(&tagged).unwrap();
        assert!(!contains(&bytes(&message, &tagged), ISO_6709));
        assert!((200..220).contains(&message.about.duration_ms.unwrap()), "{:?}", message.about);
    }

    #[test]
    fn other_formats_need_ffmpeg() {
        // A second of silence in a form that telephone systems use.
        let recording = file(&wav(&wav_format(6, 1, 8000, 8), &[0xd5; 8000]));
        match voice(&recording) {
            Ok(message) => assert_eq!(message.about.duration_ms, Some(1000)),
            Err(error) => assert!(matches!(error, PrepareError::NoConverter), "{error}"),
        }
        let missing = Programs::Missing;
        assert!(matches!(voice_with(&recording, missing), Err(PrepareError::NoConverter)));
    }

    #[test]
    fn unusable_recordings_are_refused() {
        let empty = file(&wav(&wav_format(1, 1, 44_100, 16), &[]));
        assert!(matches!(voice(&empty), Err(PrepareError::EmptyRecording)));
        let mut long = wav(&wav_format(1, 1, 1000, 8), &[128; 100]);
        let length = long.len() - 100 - 4;
        long[length..length + 4].copy_from_slice(&(61 * 60 * 1000_u32).to_le_bytes());
        assert!(matches!(voice(&file(&long)), Err(PrepareError::RecordingTooLong { max_minutes: 60 })));
        let picture = file(&jpeg(&photo(20, 20), 1));
        assert!(matches!(voice(&picture), Err(PrepareError::BrokenRecording { .. })));
    }
}
