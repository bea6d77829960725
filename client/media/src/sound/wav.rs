//! Reading of WAV recordings as they are really written: by phones, Audacity, `arecord`, `ffmpeg` and
//! `sox`, also into a pipe, where the length is unknown at the start.

use std::io;
use std::io::Read;

use crate::video::container::milliseconds;

/// Lowest and highest sample rate, Hz.
const RATES: std::ops::RangeInclusive<u32> = 1_000..=768_000;
/// Maximum number of channels.
const MAX_CHANNELS: u16 = 32;
/// Maximum length of the description of the format, bytes.
const MAX_FORMAT: u64 = 1024;
/// Maximum length of everything else before the samples, bytes.
const MAX_OTHER: u64 = 64 * 1024 * 1024;
/// Length of a recording that does not state its length.
const UNKNOWN: u64 = u64::MAX;
/// Number of samples that are read at once.
const BLOCK: usize = 4096;

/// Error of reading a recording.
#[derive(Debug)]
pub(crate) enum WavError {
    /// Reading the file failed.
    Io(io::Error),
    /// The samples are compressed, or have another unusual form.
    Unsupported,
}

impl From<io::Error> for WavError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

/// Form of a sample.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Sample {
    /// Whole number with this number of bytes.
    Int(usize),
    F32,
    F64,
}

impl Sample {
    fn len(self) -> usize {
        match self {
            Self::Int(len) => len,
            Self::F32 => 4,
            Self::F64 => 8,
        }
    }

    /// Converts a sample to a fraction from -1 to 1.
    fn fraction(self, bytes: &[u8]) -> f32 {
        let value = match (self, bytes) {
            // The only form without a sign.
            (Self::Int(1), [a]) => (f32::from(*a) - 128.0) / 128.0,
            (Self::Int(_), [a, b]) => f32::from(i16::from_le_bytes([*a, *b])) / 32_768.0,
            (Self::Int(_), [a, b, c]) => i32::from_le_bytes([0, *a, *b, *c]) as f32 / 2_147_483_648.0,
            (Self::Int(_), [a, b, c, d]) => i32::from_le_bytes([*a, *b, *c, *d]) as f32 / 2_147_483_648.0,
            (Self::F32, [a, b, c, d]) => f32::from_le_bytes([*a, *b, *c, *d]),
            (Self::F64, bytes) => bytes.try_into().map_or(0.0, |bytes| f64::from_le_bytes(bytes) as f32),
            _ => 0.0,
        };
        if value.is_finite() { value.clamp(-1.0, 1.0) } else { 0.0 }
    }
}

/// Recording, whose samples are read one after the other. Its channels are mixed into one.
#[derive(Debug)]
pub(crate) struct Wav<R> {
    from: R,
    sample: Sample,
    channels: usize,
    rate: u32,
    /// Number of bytes that follow.
    left: u64,
}

impl<R: Read> Wav<R> {
    /// Reads everything before the samples.
    ///
    /// # Errors
    /// Reading failed, or the form of the samples is unsupported.
    pub(crate) fn new(mut from: R) -> Result<Self, WavError> {
        let [.., order, _, _, _, _, _, _, _, _] = array::<12>(&mut from)?;
        // `RIFX`: the numbers have the other byte order.
        if order == b'X' {
            return Err(WavError::Unsupported);
        }
        let mut format = None;
        let mut skipped = 0;
        loop {
            let kind: [u8; 4] = array(&mut from)?;
            let len = u64::from(u32::from_le_bytes(array(&mut from)?));
            match &kind {
                b"fmt " => {
                    let mut content = Vec::new();
                    from.by_ref().take(len.min(MAX_FORMAT)).read_to_end(&mut content)?;
                    skip(&mut from, len.saturating_sub(MAX_FORMAT) + len % 2)?;
                    format = Some(read_format(&content).ok_or(WavError::Unsupported)?);
                }
                b"data" => {
                    let (sample, channels, rate) = format.ok_or(WavError::Unsupported)?;
                    // Recorders write the length at the end. Without it, it is zero or the highest
                    // possible one.
                    let left = if len == 0 || len >= 0x7fff_0000 { UNKNOWN } else { len };
                    return Ok(Self { from, sample, channels, rate, left });
                }
                _ => {
                    skipped += len;
                    if skipped > MAX_OTHER {
                        return Err(WavError::Unsupported);
                    }
                    skip(&mut from, len + len % 2)?;
                }
            }
        }
    }

    /// Returns the sample rate, Hz.
    pub(crate) fn rate(&self) -> u32 {
        self.rate
    }

    /// Returns the duration as the header states it, milliseconds.
    pub(crate) fn duration_ms(&self) -> Option<u64> {
        let frame = (self.sample.len() * self.channels) as u64;
        if self.left == UNKNOWN { None } else { milliseconds(self.left / frame, self.rate) }
    }

    /// Reads the next samples. Returns none at the end.
    ///
    /// # Errors
    /// Reading failed.
    pub(crate) fn next(&mut self) -> io::Result<Vec<f32>> {
        let frame = self.sample.len() * self.channels;
        let mut bytes = Vec::new();
        self.from.by_ref().take(self.left.min((frame * BLOCK) as u64)).read_to_end(&mut bytes)?;
        self.left -= bytes.len() as u64;
        let mix = |frame: &[u8]| {
            let total: f32 =
                frame.chunks_exact(self.sample.len()).map(|bytes| self.sample.fraction(bytes)).sum();
            total / self.channels as f32
        };
        Ok(bytes.chunks_exact(frame).map(mix).collect())
    }
}

/// Reads the form of the samples, the number of channels and the sample rate.
fn read_format(content: &[u8]) -> Option<(Sample, usize, u32)> {
    let short = |at: usize| Some(u16::from_le_bytes(*content.get(at..)?.first_chunk()?));
    let channels = short(2).filter(|channels| (1..=MAX_CHANNELS).contains(channels))?;
    let rate = u32::from_le_bytes(*content.get(4..)?.first_chunk()?);
    // A sample may occupy more bytes than its precision needs.
    let len = usize::from(short(12)? / channels);
    let code = match short(0)? {
        // The real code is in the extension.
        0xfffe => short(24)?,
        code => code,
    };
    let sample = match (code, len) {
        (1, 1..=4) => Sample::Int(len),
        (3, 4) => Sample::F32,
        (3, 8) => Sample::F64,
        _ => return None,
    };
    RATES.contains(&rate).then_some((sample, usize::from(channels), rate))
}

fn array<const N: usize>(from: &mut impl Read) -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    from.read_exact(&mut bytes)?;
    Ok(bytes)
}

fn skip(from: &mut impl Read, len: u64) -> io::Result<()> {
    io::copy(&mut from.take(len), &mut io::sink()).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::{wav, wav_format};

    fn samples(file: &[u8]) -> Vec<f32> {
        let mut wav = Wav::new(file).unwrap();
        let mut samples = Vec::new();
        while let Some(next) = Some(wav.next().unwrap()).filter(|next| !next.is_empty()) {
            samples.extend(next);
        }
        samples
    }

    #[test]
    fn all_common_forms_are_read() {
        // Each recording contains 0, 0.5 and -1.
        let floats = [0.0_f32, 0.5, -1.0];
        for (code, bits, data) in [
            (1, 8, vec![128, 192, 0]),
            (1, 16, vec![0, 0, 0, 0x40, 0, 0x80]),
            (1, 24, vec![0, 0, 0, 0, 0, 0x40, 0, 0, 0x80]),
            (1, 32, vec![0, 0, 0, 0, 0, 0, 0, 0x40, 0, 0, 0, 0x80]),
            (3, 32, floats.iter().flat_map(|sample| sample.to_le_bytes()).collect()),
            (3, 64, floats.iter().flat_map(|sample| f64::from(*sample).to_le_bytes()).collect()),
        ] {
            assert_eq!(
                samples(&wav(&wav_format(code, 1, 44_100, bits), &data)),
                floats,
                "{code}, {bits} bits"
            );
            // The same with an extension, which contains the code.
            let mut format = wav_format(0xfffe, 1, 44_100, bits);
            format.extend([&[22, 0, bits as u8, 0, 4, 0, 0, 0, code as u8], [0; 15].as_slice()].concat());
            assert_eq!(samples(&wav(&format, &data)), floats, "{code}, {bits} bits, extended");
        }
    }

    #[test]
    fn channels_are_mixed() {
        let data: Vec<u8> = [16_384_i16, 0, -32_768, -16_384].iter().flat_map(|n| n.to_le_bytes()).collect();
        assert_eq!(samples(&wav(&wav_format(1, 2, 8000, 16), &data)), [0.25, -0.75]);
    }

    #[test]
    fn other_parts_are_no_sound() {
        let recording = wav(&wav_format(1, 1, 8000, 16), &[0, 0x40]);
        let note = b"LIST\x05\0\0\0notes\0";
        let parts = [&recording[..12], note, &recording[12..], note].concat();
        assert_eq!(samples(&parts), [0.5]);
    }

    #[test]
    fn a_recording_without_length_is_read_to_its_end() {
        let recording = wav(&wav_format(1, 1, 8000, 16), &[0, 0x40, 0, 0x40, 0]);
        let length = recording.len() - 5 - 4;
        for unknown in [[0; 4], [0xff; 4], [0, 0, 0, 0x80]] {
            let mut recording = recording.clone();
            recording[length..length + 4].copy_from_slice(&unknown);
            assert_eq!(samples(&recording), [0.5, 0.5]);
        }
    }

    #[test]
    fn other_forms_are_unsupported() {
        let unsupported = |file: &[u8]| matches!(Wav::new(file), Err(WavError::Unsupported));
        assert!(unsupported(&wav(&wav_format(2, 1, 8000, 4), &[0])));
        assert!(unsupported(&wav(&wav_format(1, 0, 8000, 16), &[0])));
        assert!(unsupported(&wav(&wav_format(1, 1, 0, 16), &[0])));
        assert!(matches!(Wav::new(b"RIFF".as_slice()), Err(WavError::Io(_))));
    }
}
