//! Decoding of text files from other programs: UTF-8 with or without a byte order mark, and UTF-16,
//! which Windows programs call "Unicode". All text from files is read through this module.
//!
//! A file in a code page does not name its encoding. It is refused, because a guess could be wrong.

use std::io;
use std::io::{BufRead, Chain, Cursor, Read};

/// Number of bytes from which the encoding is detected.
const HEAD: u64 = 4;
/// Number of UTF-16 bytes that are read at once. Even.
const CHUNK: usize = 8 * 1024;

/// Error for a text in an unknown encoding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "line {line} is not in UTF-8; it is probably in a code page such as Windows-1252: save the text as \
     UTF-8, or convert it, for example with `iconv -f WINDOWS-1252 -t UTF-8`"
)]
pub struct NotText {
    /// Number of the first line with invalid bytes, from 1.
    pub line: u64,
}

/// Encoding of a text.
#[derive(Debug, Clone, Copy)]
enum Encoding {
    Utf8,
    Utf16(fn([u8; 2]) -> u16),
}

impl Encoding {
    /// Detects the encoding from the first bytes, and returns it with the length of the byte order
    /// mark.
    fn of(head: &[u8]) -> (Self, usize) {
        match head {
            [0xef, 0xbb, 0xbf, ..] => (Self::Utf8, 3),
            [0xff, 0xfe, ..] => (Self::Utf16(u16::from_le_bytes), 2),
            [0xfe, 0xff, ..] => (Self::Utf16(u16::from_be_bytes), 2),
            // In UTF-16, every second byte of an ASCII character is zero. A text in UTF-8 has no
            // such bytes.
            [1..=255, 0, 1..=255, 0, ..] => (Self::Utf16(u16::from_le_bytes), 0),
            [0, 1..=255, 0, 1..=255, ..] => (Self::Utf16(u16::from_be_bytes), 0),
            _ => (Self::Utf8, 0),
        }
    }
}

/// Returns whether a text that begins with these bytes is in UTF-16.
#[must_use]
pub fn is_utf16(head: &[u8]) -> bool {
    matches!(Encoding::of(head).0, Encoding::Utf16(_))
}

/// Decodes the bytes of a text file. Each line of the result ends with a line feed.
///
/// # Errors
/// The bytes are in a code page, or not a text.
pub fn decoded(bytes: Vec<u8>) -> Result<String, NotText> {
    let text = match Encoding::of(&bytes) {
        (Encoding::Utf8, 0) => bytes,
        _ => {
            let mut text = Vec::with_capacity(bytes.len());
            // Reading from memory does not fail.
            let _ = Utf8Reader::new(bytes.as_slice()).and_then(|mut from| from.read_to_end(&mut text));
            text
        }
    };
    let text = String::from_utf8(text).map_err(|error| {
        let good = error.utf8_error().valid_up_to();
        let ends = error.as_bytes().iter().take(good).filter(|byte| **byte == b'\n').count();
        NotText { line: ends as u64 + 1 }
    })?;
    Ok(if text.contains("\r\n") { text.replace("\r\n", "\n") } else { text })
}

/// Converts a text file to UTF-8 while it is read, without its byte order mark.
pub struct Utf8Reader<R> {
    from: Chain<Cursor<Vec<u8>>, R>,
    encoding: Encoding,
    /// Decoded text, and the number of its bytes that were already returned.
    ready: Vec<u8>,
    given: usize,
    /// Incomplete character at the end of the last read.
    begun: Vec<u8>,
}

impl<R: BufRead> Utf8Reader<R> {
    /// Reads the first bytes and detects the encoding.
    ///
    /// # Errors
    /// They cannot be read.
    pub fn new(mut from: R) -> io::Result<Self> {
        let mut head = Vec::new();
        from.by_ref().take(HEAD).read_to_end(&mut head)?;
        let (encoding, mark) = Encoding::of(&head);
        let mut head = Cursor::new(head);
        head.set_position(mark as u64);
        Ok(Self { from: head.chain(from), encoding, ready: Vec::new(), given: 0, begun: Vec::new() })
    }

    /// Decodes the next UTF-16 characters. Returns `false` at the end.
    fn refill(&mut self, unit: fn([u8; 2]) -> u16) -> io::Result<bool> {
        let mut bytes = std::mem::take(&mut self.begun);
        let before = bytes.len();
        bytes.resize(CHUNK, 0);
        let read = self.from.read(bytes.get_mut(before..).unwrap_or_default())?;
        bytes.truncate(before + read);
        let ended = read == 0;
        if ended && bytes.is_empty() {
            return Ok(false);
        }
        let mut units: Vec<u16> = bytes.as_chunks().0.iter().map(|pair| unit(*pair)).collect();
        let mut whole = units.len() * 2;
        // The second half of a surrogate pair may come with the next bytes.
        if !ended && units.last().is_some_and(|last| (0xd800..0xdc00).contains(last)) {
            units.pop();
            whole -= 2;
        }
        if !ended {
            self.begun = bytes.split_off(whole);
        }
        let text = String::from_utf16_lossy(&units);
        (self.ready, self.given) = (text.into_bytes(), 0);
        Ok(true)
    }
}

impl<R: BufRead> Read for Utf8Reader<R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let Encoding::Utf16(unit) = self.encoding else { return self.from.read(out) };
        while self.given == self.ready.len() {
            if !self.refill(unit)? {
                return Ok(0);
            }
        }
        let read = self.ready.get(self.given..).unwrap_or_default().read(out)?;
        self.given += read;
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn a_text_is_read_in_each_form_of_unicode() {
        let text = "Grüße, 🦀!\nzwei\n";
        let windows = text.replace('\n', "\r\n");
        for bytes in [
            text.as_bytes().to_vec(),
            format!("\u{feff}{windows}").into_bytes(),
            utf16(&format!("\u{feff}{windows}"), u16::to_le_bytes),
            utf16(&format!("\u{feff}{text}"), u16::to_be_bytes),
            utf16(text, u16::to_le_bytes),
            utf16(text, u16::to_be_bytes),
        ] {
            assert_eq!(decoded(bytes).unwrap(), text);
        }
        assert_eq!(decoded(Vec::new()).unwrap(), "");
        assert_eq!(decoded(b"a".to_vec()).unwrap(), "a");
    }

    #[test]
    fn a_code_page_is_named_with_its_first_line() {
        let fault = decoded(b"one\ntwo\nGr\xfc\xdfe".to_vec()).unwrap_err();
        assert_eq!(fault, NotText { line: 3 });
        assert!(fault.to_string().contains("iconv -f WINDOWS-1252 -t UTF-8"), "{fault}");
    }

    #[test]
    fn a_character_is_whole_wherever_the_reading_stops() {
        let text = "a🦀".repeat(CHUNK);
        for (before, after) in [("", ""), ("x", ""), ("xy", "z"), ("ü", "🦀")] {
            let text = format!("{before}{text}{after}");
            let bytes = utf16(&format!("\u{feff}{text}"), u16::to_le_bytes);
            assert_eq!(decoded(bytes).unwrap(), text);
        }
    }
}
