//! Durations of audio files, as their headers state them.

use std::io;
use std::io::{BufRead, Seek};

use super::wav::Wav;
use crate::scanner::Scanner;
use crate::video::container::milliseconds;

/// Number of bytes at the end of an Ogg file in which its last page begins.
const LAST_PAGE: u64 = 64 * 1024 + 512;
/// Number of bytes after the tags in which the first frame of an MP3 file begins.
const FIRST_FRAME: usize = 8 * 1024;
/// Number of bytes of the first header of an Ogg stream.
const FIRST_HEADER: usize = 64;

/// Returns the duration, milliseconds. Returns `None` if the format is another one than WAV, AIFF,
/// FLAC, Ogg or MP3, or if the file does not tell.
pub(crate) fn duration_ms<R: BufRead + Seek>(from: R) -> Option<u64> {
    let mut file = Scanner::new(from).ok()?;
    let start: [u8; 4] = file.array().ok()?;
    let duration = match &start {
        b"RIFF" | b"RF64" => return Wav::new(file.restart().ok()?).ok()?.duration_ms(),
        b"FORM" => aiff(&mut file),
        b"fLaC" => flac(&mut file),
        b"OggS" => ogg(&mut file),
        _ => mp3(&mut file, start),
    };
    duration.ok().flatten().and_then(|Duration { samples, rate }| milliseconds(samples, rate))
}

/// Duration in samples.
struct Duration {
    samples: u64,
    /// Sample rate, Hz.
    rate: u32,
}

/// Reads the chunk `COMM` (Audio Interchange File Format 1.3).
fn aiff<R: BufRead + Seek>(file: &mut Scanner<R>) -> io::Result<Option<Duration>> {
    file.go_to(12)?;
    for _ in 0..100 {
        let kind: [u8; 4] = file.array()?;
        let len = u64::from(u32::from_be_bytes(file.array()?));
        let next = file.at() + len + len % 2;
        if &kind == b"COMM" {
            let _channels: [u8; 2] = file.array()?;
            let samples = u64::from(u32::from_be_bytes(file.array()?));
            let _bits: [u8; 2] = file.array()?;
            // A floating-point number of 80 bits, of which the integral part is enough.
            let exponent = u32::from(u16::from_be_bytes(file.array()?));
            let mantissa = u64::from_be_bytes(file.array()?);
            let shift = (16_383 + 63_u32).saturating_sub(exponent);
            return Ok(Some(Duration { samples, rate: mantissa.checked_shr(shift).unwrap_or(0) as u32 }));
        }
        file.go_to(next)?;
    }
    Ok(None)
}

/// Reads the block `STREAMINFO`, which is always the first one (RFC 9639, section 8.2).
fn flac<R: BufRead + Seek>(file: &mut Scanner<R>) -> io::Result<Option<Duration>> {
    file.go_to(18)?;
    // 20 bits for the sample rate, 8 for the format, 36 for the number of samples.
    let fields = u64::from_be_bytes(file.array()?);
    Ok(Some(Duration { samples: fields & 0xf_ffff_ffff, rate: (fields >> 44) as u32 }))
}

/// Reads the position of the last page (RFC 3533, section 6).
fn ogg<R: BufRead + Seek>(file: &mut Scanner<R>) -> io::Result<Option<Duration>> {
    let header = file.part(&(28..file.len()), FIRST_HEADER)?;
    let number = |at: usize| header.get(at..)?.first_chunk().map(|bytes| u32::from_le_bytes(*bytes));
    let (rate, delay) = if header.starts_with(b"OpusHead") {
        (Some(48_000), number(10).unwrap_or(0) & 0xffff)
    } else if header.starts_with(b"\x01vorbis") {
        (number(12), 0)
    } else if header.starts_with(b"Speex   ") {
        (number(36), 0)
    } else {
        (None, 0)
    };
    let Some(rate) = rate else { return Ok(None) };
    let end = file.len();
    let last = file.part(&(end.saturating_sub(LAST_PAGE)..end), LAST_PAGE as usize)?;
    // A page on which no sound ends has the highest position.
    let position = |page: &[u8]| {
        let position = page.strip_prefix(b"OggS")?.get(2..)?.first_chunk()?;
        Some(u64::from_le_bytes(*position)).filter(|position| *position < u64::MAX)
    };
    let samples = (0..last.len()).rev().find_map(|at| position(&last[at..]));
    Ok(samples.map(|samples| Duration { samples: samples.saturating_sub(u64::from(delay)), rate }))
}

/// Reads the number of frames, or estimates it from the length of the file.
fn mp3<R: BufRead + Seek>(file: &mut Scanner<R>, start: [u8; 4]) -> io::Result<Option<Duration>> {
    let mut begin = 0;
    if start.starts_with(b"ID3") {
        file.go_to(6)?;
        // 7 bits in each byte.
        let len = file.array::<4>()?.iter().fold(0, |len, byte| len << 7 | u64::from(byte & 0x7f));
        begin = 10 + len;
    }
    let content = file.part(&(begin..file.len()), FIRST_FRAME)?;
    // Other data can look like a frame, but then no frame follows it.
    let read = |at: usize| Frame::read(*content.get(at..)?.first_chunk()?);
    let first = |at: usize| {
        let frame = read(at)?;
        let next = at + frame.len;
        ((at == 0 && next + 4 > content.len()) || read(next).is_some()).then_some((at, frame))
    };
    let Some((at, frame)) = (0..content.len()).find_map(first) else { return Ok(None) };
    // A frame without sound contains the number of frames, at a place that depends on the format.
    let after = |name: &[u8], skip: usize| {
        let place = content[at..].windows(name.len()).take(64).position(|word| word == name)?;
        content.get(at + place + name.len() + skip..)?.first_chunk().map(|bytes| u32::from_be_bytes(*bytes))
    };
    let frames = after(b"Xing", 4).or_else(|| after(b"Info", 4)).or_else(|| after(b"VBRI", 10));
    let samples = match frames {
        Some(frames) => u64::from(frames) * u64::from(frame.samples),
        None => (file.len() - begin - at as u64) / frame.len as u64 * u64::from(frame.samples),
    };
    Ok(Some(Duration { samples, rate: frame.rate }))
}

/// Header of an MP3 frame (ISO/IEC 11172-3, 2.4.1.3, and ISO/IEC 13818-3).
struct Frame {
    /// Sample rate, Hz.
    rate: u32,
    /// Number of samples.
    samples: u32,
    /// Length, bytes.
    len: usize,
}

impl Frame {
    /// Returns `None` if the bytes are not the start of a frame of layer 3.
    fn read([first, version, rates, _]: [u8; 4]) -> Option<Self> {
        if first != 0xff || version & 0xe6 != 0xe2 {
            return None;
        }
        let is_first_version = version & 0x18 == 0x18;
        let table: [u32; 14] = if is_first_version {
            [32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320]
        } else {
            [8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160]
        };
        let bit_rate = table.get(usize::from(rates >> 4).checked_sub(1)?)? * 1000;
        let rate = *[44_100, 48_000, 32_000].get(usize::from(rates >> 2 & 3))?;
        let (rate, samples) = match version & 0x18 {
            0x18 => (rate, 1152),
            0x10 => (rate / 2, 576),
            0x00 => (rate / 4, 576),
            _ => return None,
        };
        let padding = u32::from(rates >> 1 & 1);
        Some(Self { rate, samples, len: (samples / 8 * bit_rate / rate + padding) as usize })
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;
    use crate::samples::{wav, wav_format};

    fn duration(file: &[u8]) -> Option<u64> {
        duration_ms(Cursor::new(file))
    }

    #[test]
    fn headers_state_the_duration() {
        assert_eq!(duration(&wav(&wav_format(1, 2, 8000, 16), &[0; 16_000])), Some(500));
        // 44,100 is 0xac44, and a floating-point number begins with its highest bit.
        let common = b"COMM\0\0\0\x12\0\x01\0\0\x56\x22\0\x10\x40\x0e\xac\x44\0\0\0\0\0\0";
        assert_eq!(duration(&[b"FORM\0\0\0\0AIFF".as_slice(), common].concat()), Some(500));
        // 44,100 Hz, 2 channels, 16 bits, 88,200 samples.
        let fields = (44_100_u64 << 44 | 1 << 41 | 15 << 36 | 88_200).to_be_bytes();
        assert_eq!(duration(&[b"fLaC\0\0\0\x22".as_slice(), &[0; 10], &fields].concat()), Some(2000));
    }

    #[test]
    fn the_last_page_of_ogg_states_the_duration() {
        let page = |position: u64, content: &[u8]| {
            [b"OggS\0\0", position.to_le_bytes().as_slice(), &[0; 14], content].concat()
        };
        let opus = page(0, b"OpusHead\x01\x01\x38\x01\x80\xbb\0\0\0\0\0");
        // The first 312 samples are not played.
        assert_eq!(duration(&[opus, page(48_312, b"sound"), page(u64::MAX, b"")].concat()), Some(1000));
        let vorbis = page(0, b"\x01vorbis\0\0\0\0\x02\x44\xac\0\0\0\0\0\0");
        assert_eq!(duration(&[vorbis, page(22_050, b"sound")].concat()), Some(500));
    }

    #[test]
    fn mp3_files_state_the_number_of_frames_or_have_a_constant_bit_rate() {
        // MPEG 1, 128 kbit/s, 44,100 Hz: a frame has 417 bytes.
        let frame = [[0xff, 0xfb, 0x90, 0x00].as_slice(), &[0; 413]].concat();
        // 100 frames of 1,152 samples.
        let mut first = frame.clone();
        first[36..48].copy_from_slice(b"Xing\0\0\0\x01\0\0\0\x64");
        let tags = b"ID3\x04\0\0\0\0\0\x05\xff\xfb\x90\0\0";
        assert_eq!(duration(&[tags.as_slice(), &first, &frame].concat()), Some(2612));
        assert_eq!(duration(&frame.repeat(100)), Some(2612));
        // Raw AAC, near whose end some bytes look like a frame.
        assert_eq!(duration(&[b"\xff\xf1\x6c\x40".as_slice(), &[0; 900], &frame[..100]].concat()), None);
        assert_eq!(duration(b"ID3\x04\0\0\x7f\x7f\x7f\x7f"), None);
    }
}
