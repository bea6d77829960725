//! Standard input: texts, the 24 words, and answers to questions.

use std::io::{Cursor, IsTerminal as _, Write as _};

use posthouse_client::{decoded, is_utf16, recovery_words};
use posthouse_service::failure::{Exit, Failure};
use posthouse_spec::limits::MAX_TEXT;
use tokio::io::{AsyncBufRead, AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, BufReader};
use zeroize::Zeroizing;

use crate::output::question::OpenQuestion;

/// Maximum number of texts that are stored before they are sent.
const MAX_BATCH: usize = 500;
/// Maximum size of these texts, bytes: well below the maximum line of the socket of `listen`.
const MAX_BATCH_BYTES: usize = 512 * 1024;

/// Size of the read buffer, bytes.
pub(crate) const READ_AHEAD: usize = 64 * 1024;
/// Maximum length of a text with a line end and a byte order mark, bytes.
const MAX_WRITTEN: usize = MAX_TEXT + 5;
/// Maximum length of input in UTF-16, bytes: 16 MiB.
const MAX_UTF16: u64 = 16 * 1024 * 1024;
/// The byte order mark in UTF-8.
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Maximum length of a recovery code with white space, bytes.
const MAX_WORDS: u64 = 4096;
/// Maximum length of an answer, bytes.
const MAX_ANSWER: u64 = 64;
/// Maximum length of an address that is typed, bytes.
const MAX_ADDRESS: u64 = 320;
/// Number of words of a recovery code.
const WORDS: usize = 24;

/// Reads the words of a recovery code, on one line or several.
///
/// # Errors
/// Standard input cannot be read.
pub(crate) async fn words() -> Result<Zeroizing<String>, Failure> {
    let _open = OpenQuestion::begin();
    if std::io::stdin().is_terminal() {
        // If standard error is closed, the question is lost.
        let _ = writeln!(
            std::io::stderr(),
            "Enter the 24 words of your recovery phrase, in order, on one or more lines:"
        );
    }
    words_of(unicode(BufReader::new(tokio::io::stdin())).await?).await
}

/// Asks for a line of text.
///
/// # Errors
/// Nothing was typed, or standard input cannot be read.
pub(crate) async fn answer(question: &str) -> Result<String, Failure> {
    Some(optional_answer(question).await?).filter(|answer| !answer.is_empty()).ok_or_else(nothing_typed)
}

fn nothing_typed() -> Failure {
    Failure::new(Exit::Interrupted, "interrupted", "no input was entered, so nothing was done")
}

/// Asks for a line of text that may be empty.
///
/// # Errors
/// Standard input has ended, or cannot be read.
pub(crate) async fn optional_answer(question: &str) -> Result<String, Failure> {
    let _open = OpenQuestion::begin();
    // If standard error is closed, the question is lost.
    let _ = write!(std::io::stderr(), "{question}");
    let mut answer = String::new();
    let from = BufReader::with_capacity(1, tokio::io::stdin());
    from.take(MAX_ADDRESS).read_line(&mut answer).await.map_err(unreadable)?;
    if answer.is_empty() { Err(nothing_typed()) } else { Ok(answer.trim().to_owned()) }
}

/// Asks a yes-or-no question. Anything but a yes is a no.
///
/// # Errors
/// Standard input cannot be read.
pub(crate) async fn confirm(question: &str) -> Result<bool, Failure> {
    let _open = OpenQuestion::begin();
    if std::io::stdin().is_terminal() {
        // If standard error is closed, the question is lost.
        let _ = write!(std::io::stderr(), "{question}");
    }
    let mut answer = String::new();
    let from = unicode(BufReader::new(tokio::io::stdin())).await?;
    from.take(MAX_ANSWER).read_line(&mut answer).await.map_err(unreadable)?;
    Ok(matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"))
}

/// Returns the input as UTF-8 without a byte order mark. Input in UTF-16 is read to its end first.
///
/// # Errors
/// The input cannot be read, or is too long.
pub(crate) async fn unicode<R: AsyncRead + Unpin + Send + 'static>(
    mut from: BufReader<R>,
) -> Result<BufReader<Box<dyn AsyncRead + Unpin + Send>>, Failure> {
    let head = from.fill_buf().await.map_err(unreadable)?;
    if head.starts_with(BYTE_ORDER_MARK) {
        from.consume(BYTE_ORDER_MARK.len());
    } else if is_utf16(head) {
        let mut bytes = Zeroizing::new(Vec::new());
        from.take(MAX_UTF16 + 1).read_to_end(&mut bytes).await.map_err(unreadable)?;
        if bytes.len() as u64 > MAX_UTF16 {
            let message =
                format!("standard input is in UTF-16 and longer than {MAX_UTF16} bytes: convert it to UTF-8");
            return Err(Failure::usage("text-too-long", message));
        }
        let text = Zeroizing::new(decoded(std::mem::take(&mut bytes)).map_err(|_| not_text())?.into_bytes());
        return Ok(BufReader::with_capacity(READ_AHEAD, Box::new(Cursor::new(text))));
    }
    Ok(BufReader::with_capacity(READ_AHEAD, Box::new(from)))
}

async fn words_of(from: impl AsyncBufRead + Unpin) -> Result<Zeroizing<String>, Failure> {
    // Has its full capacity from the start, because growing would leave copies in memory.
    let mut words = Zeroizing::new(String::with_capacity(usize::try_from(MAX_WORDS).unwrap_or_default()));
    let mut from = from.take(MAX_WORDS);
    while recovery_words(&words).count() < WORDS {
        let before = words.len();
        from.read_line(&mut words).await.map_err(unreadable)?;
        let nothing_more = words[before..].trim().is_empty();
        if words.len() == before || (nothing_more && !words.trim().is_empty()) {
            break;
        }
    }
    Ok(words)
}

/// Reads everything as one text, without a trailing line end.
///
/// # Errors
/// The text is too long, or not in a known encoding.
pub(crate) async fn whole(from: impl AsyncBufRead + Unpin) -> Result<String, Failure> {
    let mut bytes = Vec::new();
    from.take(2 * MAX_WRITTEN as u64 + 1).read_to_end(&mut bytes).await.map_err(unreadable)?;
    text(bytes)
}

/// Lines that were read together.
#[derive(Debug)]
pub(crate) struct Batch {
    /// The texts; empty at the end of the input.
    pub(crate) texts: Vec<String>,
    /// Error of the line after them.
    pub(crate) broken: Option<Failure>,
}

/// Reads at least one line, and those that have arrived already. Empty lines are skipped.
pub(crate) async fn batch<R: AsyncRead + Unpin>(from: &mut BufReader<R>) -> Batch {
    let (mut texts, mut bytes) = (Vec::new(), 0);
    while texts.is_empty()
        || (!from.buffer().is_empty() && texts.len() < MAX_BATCH && bytes < MAX_BATCH_BYTES)
    {
        match line(from).await {
            Ok(None) => break,
            Ok(Some(line)) if line.is_empty() => {}
            Ok(Some(line)) => {
                bytes += line.len();
                texts.push(line);
            }
            Err(failure) => return Batch { texts, broken: Some(failure) },
        }
    }
    Batch { texts, broken: None }
}

async fn line(from: &mut (impl AsyncBufRead + Unpin)) -> Result<Option<String>, Failure> {
    let mut bytes = Vec::new();
    match from.take(MAX_WRITTEN as u64 + 1).read_until(b'\n', &mut bytes).await.map_err(unreadable)? {
        0 => Ok(None),
        _ => text(bytes).map(Some),
    }
}

fn text(bytes: Vec<u8>) -> Result<String, Failure> {
    let too_long = || {
        let message =
            format!("a message on standard input is longer than {MAX_TEXT} bytes: send it in parts");
        Failure::usage("text-too-long", message)
    };
    if bytes.len() > if is_utf16(&bytes) { 2 * MAX_WRITTEN } else { MAX_WRITTEN } {
        return Err(too_long());
    }
    let mut text = decoded(bytes).map_err(|_| not_text())?;
    for end in ['\n', '\r'] {
        if text.ends_with(end) {
            text.pop();
        }
    }
    if text.len() > MAX_TEXT { Err(too_long()) } else { Ok(text) }
}

fn not_text() -> Failure {
    let cause = "standard input is not in UTF-8; it is probably in a code page such as Windows-1252";
    Failure::usage("not-text", format!("{cause}: {}", crate::system::CONVERT_INPUT))
}

fn unreadable(error: std::io::Error) -> Failure {
    Failure::new(Exit::Other, "input", format!("cannot read standard input: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn words_may_stand_on_several_lines() {
        let typed = format!("{}\n{}\nnot these", "a ".repeat(20), "b ".repeat(4));
        assert_eq!(words_of(typed.as_bytes()).await.unwrap().split_whitespace().count(), 24);
        assert_eq!(words_of(&b"\n one two\n\nthree"[..]).await.unwrap().trim(), "one two");
        let numbered: String = (1..=24).map(|number| format!("{number}. word\n")).collect();
        assert_eq!(words_of(format!("{numbered}yes").as_bytes()).await.unwrap().as_str(), numbered);
        assert_eq!(words_of(&b""[..]).await.unwrap().as_str(), "");
    }

    #[tokio::test]
    async fn every_line_is_a_text() {
        let mut input = BufReader::new(&b"one\r\n\ntwo\nthree"[..]);
        assert_eq!(batch(&mut input).await.texts, ["one", "two", "three"]);
        assert!(batch(&mut input).await.texts.is_empty());
    }

    #[tokio::test]
    async fn texts_of_programs_for_windows_are_what_they_say() {
        let utf16: Vec<u8> = "\u{feff}Grüße\r\nzwei\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for written in ["\u{feff}Grüße\r\nzwei\r\n".into(), utf16] {
            assert_eq!(whole(written.as_slice()).await.unwrap(), "Grüße\nzwei");
            let mut lines = unicode(BufReader::new(Cursor::new(written))).await.unwrap();
            assert_eq!(batch(&mut lines).await.texts, ["Grüße", "zwei"]);
        }
        let failure = whole(&b"Gr\xfc\xdfe"[..]).await.unwrap_err();
        assert!(failure.code == "not-text" && failure.message.contains("Windows-1252"), "{failure}");
    }

    #[tokio::test]
    async fn lines_before_a_broken_one_are_kept() {
        let mut input = BufReader::new(&b"one\n\xff\n"[..]);
        let batch = batch(&mut input).await;
        assert_eq!(batch.texts, ["one"]);
        assert_eq!(batch.broken.unwrap().code, "not-text");
    }

    #[tokio::test]
    async fn a_text_may_be_as_long_as_a_message_and_no_longer() {
        let longest = format!("{}\n", "x".repeat(MAX_TEXT));
        assert_eq!(whole(longest.as_bytes()).await.unwrap().len(), MAX_TEXT);
        assert_eq!(whole(&[b'x'; MAX_TEXT + 1][..]).await.unwrap_err().code, "text-too-long");
        let endless = [b'x'; 2 * MAX_TEXT];
        assert_eq!(batch(&mut BufReader::new(&endless[..])).await.broken.unwrap().code, "text-too-long");
        assert_eq!(whole(&b"\xff"[..]).await.unwrap_err().code, "not-text");
    }
}
