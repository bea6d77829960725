//! What is read to prepare and send a file: a file of this machine, or bytes that come from elsewhere.

use std::cell::OnceCell;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek, SeekFrom};
use std::path::Path;

use crate::error::PrepareError;
use crate::system;

/// Length of the parts in which a content is copied, bytes. Each may come from another process.
const COPIED_AT_ONCE: usize = 1024 * 1024;

/// The content of a file, which can be read in any order. The methods may block.
pub trait FileContent: Send + Sync {
    /// Returns the length, bytes.
    ///
    /// # Errors
    /// It cannot be determined.
    fn size(&self) -> io::Result<u64>;

    /// Reads from a position, and returns the number of bytes. That may be less than fits, and is 0 only at the end.
    ///
    /// # Errors
    /// The content cannot be read.
    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize>;

    /// Returns the file that has exactly this content, if there is one. Otherwise a converter such as ffmpeg gets a copy.
    fn as_file(&self) -> Option<&File> {
        None
    }
}

impl FileContent for File {
    fn size(&self) -> io::Result<u64> {
        Ok(self.metadata()?.len())
    }

    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let mut file = self;
        file.seek(SeekFrom::Start(position))?;
        file.read(buffer)
    }

    fn as_file(&self) -> Option<&File> {
        Some(self)
    }
}

impl FileContent for Vec<u8> {
    fn size(&self) -> io::Result<u64> {
        Ok(self.len() as u64)
    }

    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let rest = usize::try_from(position).ok().and_then(|position| self.get(position..));
        rest.unwrap_or_default().read(buffer)
    }
}

/// Reads a [`FileContent`] from its start.
pub struct ContentReader<'a> {
    content: &'a dyn FileContent,
    position: u64,
}

impl<'a> ContentReader<'a> {
    /// Returns a reader.
    pub fn new(content: &'a dyn FileContent) -> Self {
        Self { content, position: 0 }
    }
}

impl Read for ContentReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.content.read_at(self.position, buffer)?;
        self.position += read as u64;
        Ok(read)
    }
}

impl Seek for ContentReader<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(position) => Some(position),
            SeekFrom::Current(step) => self.position.checked_add_signed(step),
            SeekFrom::End(step) => self.content.size()?.checked_add_signed(step),
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}

/// A content that is being prepared.
pub(crate) struct Input<'a> {
    content: &'a dyn FileContent,
    /// Its length, bytes.
    pub(crate) len: u64,
    /// The folder for a copy that is not in memory.
    folder: &'a Path,
    /// The copy for other programs, if it is no file and one was started.
    copy: OnceCell<File>,
}

impl<'a> Input<'a> {
    pub(crate) fn new(content: &'a dyn FileContent, folder: &'a Path) -> Result<Self, PrepareError> {
        if let Some(file) = content.as_file()
            && !file.metadata().is_ok_and(|about| about.is_file())
        {
            return Err(PrepareError::NotAFile);
        }
        Ok(Self { content, len: content.size()?, folder, copy: OnceCell::new() })
    }

    pub(crate) fn reader(&self) -> BufReader<ContentReader<'a>> {
        BufReader::new(ContentReader::new(self.content))
    }

    /// Returns the standard input for another program, in which that can move.
    pub(crate) fn for_program(&self) -> io::Result<File> {
        let mut file = match self.content.as_file().or(self.copy.get()) {
            Some(file) => file,
            None => {
                let mut copy = system::nameless_file(self.len, self.folder)?;
                io::copy(
                    &mut BufReader::with_capacity(COPIED_AT_ONCE, ContentReader::new(self.content)),
                    &mut copy,
                )?;
                self.copy.get_or_init(|| copy)
            }
        };
        file.rewind()?;
        file.try_clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::file;

    #[test]
    fn a_file_and_bytes_are_read_alike_here_and_by_a_program() {
        let (bytes, folder) = (b"0123456789".to_vec(), std::env::temp_dir());
        for content in [&file(&bytes) as &dyn FileContent, &bytes] {
            let input = Input::new(content, &folder).unwrap();
            let mut reader = input.reader();
            reader.seek(SeekFrom::End(-3)).unwrap();
            assert_eq!(io::read_to_string(&mut reader).unwrap(), "789");
            reader.seek(SeekFrom::Start(20)).unwrap();
            assert_eq!(reader.read(&mut [0]).unwrap(), 0);
            assert!(reader.seek(SeekFrom::Current(-21)).is_err());
            for _ in 0..2 {
                assert_eq!(io::read_to_string(input.for_program().unwrap()).unwrap(), "0123456789");
            }
        }
    }
}
