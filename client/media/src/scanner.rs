//! Forward reading of a file whose structure may be damaged.

use std::io;
use std::io::{BufRead, Seek, SeekFrom};
use std::ops::Range;

/// Reader that knows its position and the length of the file. Reading beyond the end is an error of
/// the kind `UnexpectedEof`.
#[derive(Debug)]
pub(crate) struct Scanner<R> {
    from: R,
    at: u64,
    len: u64,
}

impl<R: BufRead + Seek> Scanner<R> {
    /// Starts at the beginning of a file.
    pub(crate) fn new(mut from: R) -> io::Result<Self> {
        let len = from.seek(SeekFrom::End(0))?;
        from.rewind()?;
        Ok(Self { from, at: 0, len })
    }

    /// Returns the reader, at the beginning of the file.
    pub(crate) fn restart(mut self) -> io::Result<R> {
        self.from.rewind()?;
        Ok(self.from)
    }

    /// Returns the position, bytes from the start.
    pub(crate) fn at(&self) -> u64 {
        self.at
    }

    /// Returns the length of the file, bytes.
    pub(crate) fn len(&self) -> u64 {
        self.len
    }

    /// Reads an array.
    pub(crate) fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.from.read_exact(&mut bytes)?;
        self.at += N as u64;
        Ok(bytes)
    }

    /// Reads one byte.
    pub(crate) fn byte(&mut self) -> io::Result<u8> {
        self.array::<1>().map(|[byte]| byte)
    }

    /// Reads the bytes of a part, at most `max`.
    pub(crate) fn part(&mut self, part: &Range<u64>, max: usize) -> io::Result<Vec<u8>> {
        self.go_to(part.start)?;
        let len = part.end.min(self.len).saturating_sub(part.start).min(max as u64);
        let mut bytes = vec![0; usize::try_from(len).unwrap_or(max)];
        self.from.read_exact(&mut bytes)?;
        self.at += len;
        Ok(bytes)
    }

    /// Continues at another position.
    pub(crate) fn go_to(&mut self, position: u64) -> io::Result<()> {
        if position > self.len {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        match i64::try_from(position).ok().zip(i64::try_from(self.at).ok()) {
            // A short way stays within the buffer.
            Some((to, from)) => self.from.seek_relative(to - from)?,
            None => return Err(io::ErrorKind::UnexpectedEof.into()),
        }
        self.at = position;
        Ok(())
    }

    /// Continues after the next occurrence of a byte.
    pub(crate) fn skip_past(&mut self, byte: u8) -> io::Result<()> {
        let read = self.from.skip_until(byte)?;
        self.at += read as u64;
        if self.at >= self.len {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        Ok(())
    }
}

/// Returns the error for a file that is made to take long, or whose tables make no sense.
pub(crate) fn endless() -> io::Error {
    io::ErrorKind::InvalidData.into()
}

/// Returns whether a file was read to its end. A file that ends too early counts as read, because
/// everything before the end was seen. An [endless](endless()) one does not.
pub(crate) fn ended(result: io::Result<()>) -> io::Result<bool> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(true),
        Err(error) if error.kind() == io::ErrorKind::InvalidData => Ok(false),
        other => other.map(|()| true),
    }
}

/// Returns whether a file was read completely. For formats in which a part that cannot be read may hide others.
pub(crate) fn completed(result: io::Result<()>) -> io::Result<bool> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(false),
        other => ended(other),
    }
}

/// Returns whether bytes contain others.
pub(crate) fn contains(bytes: &[u8], wanted: &[u8]) -> bool {
    bytes.windows(wanted.len()).any(|part| part == wanted)
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    #[test]
    fn positions_follow_what_is_read() {
        let mut scanner = Scanner::new(Cursor::new(b"0123456789")).unwrap();
        assert_eq!(scanner.array().unwrap(), *b"01");
        scanner.skip_past(b'4').unwrap();
        assert_eq!((scanner.at(), scanner.byte().unwrap()), (5, b'5'));
        assert_eq!(scanner.part(&(1..20), 3).unwrap(), b"123");
        assert_eq!((scanner.at(), scanner.byte().unwrap()), (4, b'4'));
        assert_eq!(scanner.go_to(11).unwrap_err().kind(), io::ErrorKind::UnexpectedEof);
        assert!(ended(scanner.skip_past(b'x')).unwrap());
        assert!(!ended(Err(endless())).unwrap());
    }
}
