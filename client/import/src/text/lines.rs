//! Lines, with the line ends of any system.

use std::io::{self, BufRead, BufReader, Read};
use std::sync::Arc;

use posthouse_media::FileContent;

use super::encoding::Utf8Reader;
use crate::files::Entry;
use crate::limits::MAX_RECORD;
use crate::record::{Cause, Problem, Record, excerpt};

/// Number of bytes that are read at once. Each read may go to another process.
const BUFFER: usize = 64 * 1024;

/// Returns the next line without its end, which is LF, CR LF or CR. Of a longer line than `limit`, returns that many bytes and one more.
///
/// # Errors
/// Reading fails.
pub fn read_line(from: &mut impl BufRead, limit: usize) -> io::Result<Option<Vec<u8>>> {
    Ok(read_line_and_end(from, limit)?.map(|(line, _)| line))
}

/// How a line ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LineEnd {
    CrLf,
    /// With LF or CR alone.
    Single,
}

fn read_line_and_end(
    from: &mut impl BufRead,
    limit: usize,
) -> io::Result<Option<(Vec<u8>, Option<LineEnd>)>> {
    let mut line = Vec::new();
    loop {
        let buffer = from.fill_buf()?;
        if buffer.is_empty() {
            return Ok((!line.is_empty()).then_some((line, None)));
        }
        let length = buffer.iter().position(|byte| matches!(byte, b'\n' | b'\r')).unwrap_or(buffer.len());
        let end = buffer.get(length).copied();
        line.extend_from_slice(&buffer[..length.min(limit + 1 - line.len())]);
        from.consume(length + usize::from(end.is_some()));
        if end == Some(b'\r') && from.fill_buf()?.first() == Some(&b'\n') {
            from.consume(1);
            return Ok(Some((line, Some(LineEnd::CrLf))));
        }
        if end.is_some() {
            return Ok(Some((line, Some(LineEnd::Single))));
        }
    }
}

/// A line or a JSON value, as the file has it.
pub(crate) struct Part {
    file: Arc<str>,
    line: u64,
    /// At most [`MAX_RECORD`] bytes, and one more.
    pub(crate) bytes: Vec<u8>,
}

impl Part {
    pub(crate) fn text(&self) -> Result<&str, Cause> {
        if self.bytes.len() > MAX_RECORD {
            return Err(Cause::TooLong);
        }
        std::str::from_utf8(&self.bytes)
            .map_err(|error| error.error_len().map_or(Cause::CutOff, |_| Cause::Encoding))
    }

    pub(crate) fn is_blank(&self) -> bool {
        self.bytes.trim_ascii().is_empty()
    }

    pub(crate) fn append(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(&bytes[..bytes.len().min(MAX_RECORD + 1 - self.bytes.len())]);
    }

    pub(crate) fn problem(&self, cause: Cause) -> Record {
        Record::Problem(self.as_problem(cause))
    }

    pub(super) fn as_problem(&self, cause: Cause) -> Problem {
        Problem { file: self.file.to_string(), line: self.line, cause, excerpt: excerpt(&self.bytes) }
    }
}

/// A file that is read as UTF-8.
pub(crate) struct TextFile {
    path: Arc<str>,
    pub(super) from: Box<dyn BufRead + Send>,
    /// The number of the current line.
    pub(super) line: u64,
    /// The end of the last line that had one.
    pub(crate) last_end: Option<LineEnd>,
}

impl TextFile {
    pub(crate) fn open(file: &Entry) -> io::Result<Self> {
        let bytes = BufReader::with_capacity(BUFFER, Sequential { content: file.open()?, position: 0 });
        Ok(Self {
            path: file.path.as_str().into(),
            from: Box::new(BufReader::new(Utf8Reader::new(bytes)?)),
            line: 1,
            last_end: None,
        })
    }

    /// Returns the beginning of a file.
    pub(crate) fn start(file: &Entry) -> io::Result<String> {
        let mut bytes = Vec::new();
        Self::open(file)?.from.take(BUFFER as u64).read_to_end(&mut bytes)?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    pub(crate) fn next_line(&mut self) -> io::Result<Option<Part>> {
        let Some((bytes, end)) = read_line_and_end(&mut self.from, MAX_RECORD)? else { return Ok(None) };
        let line = Part { bytes, ..self.here() };
        (self.line, self.last_end) = (self.line + 1, end.or(self.last_end));
        Ok(Some(line))
    }

    /// Returns an empty part at the current position.
    pub(super) fn here(&self) -> Part {
        Part { file: self.path.clone(), line: self.line, bytes: Vec::new() }
    }
}

struct Sequential {
    content: Arc<dyn FileContent>,
    position: u64,
}

impl Read for Sequential {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.content.read_at(self.position, buffer)?;
        self.position += read as u64;
        Ok(read)
    }
}
