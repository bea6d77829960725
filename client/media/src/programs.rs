//! Other programs, which decode what this crate cannot. Their results come through a pipe, within a time limit.

use std::io::{Read, Write as _};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};
use std::{io, thread};

use crate::system::{self, Writes};

/// Length of the parts in which the result is read, bytes.
const CHUNK: usize = 64 * 1024;
/// Number of parts that wait to be read.
const WAITING: usize = 4;

/// Programs that may be started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Programs {
    /// Those that the shell would find.
    Installed,
    /// None, as if nothing were installed.
    #[cfg(any(test, feature = "fuzz"))]
    Missing,
}

impl Programs {
    /// Returns the command that starts a program, with the limits that the system offers.
    ///
    /// # Errors
    /// `NotFound` if the program is not installed.
    pub(crate) fn confined(self, name: &str, writes: Writes) -> io::Result<Command> {
        let command = (self == Self::Installed).then(|| system::confined(name, writes)).flatten();
        command.ok_or_else(|| io::ErrorKind::NotFound.into())
    }
}

/// Running conversion. Reading its result fails with `TimedOut` after the deadline. The program is
/// ended when this value is dropped.
#[derive(Debug)]
pub(crate) struct Conversion {
    child: Child,
    parts: Receiver<Vec<u8>>,
    part: io::Cursor<Vec<u8>>,
    deadline: Instant,
}

impl Conversion {
    /// Starts a program, and reads what it writes.
    ///
    /// # Errors
    /// The program cannot be started.
    pub(crate) fn start(mut command: Command, timeout: Duration) -> io::Result<Self> {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let (sender, parts) = mpsc::sync_channel(WAITING);
        if let Some(mut stdout) = child.stdout.take() {
            // Reading blocks, so a thread does it. It ends with the program, or when no one receives.
            thread::spawn(move || {
                let mut part = vec![0; CHUNK];
                while let Ok(len @ 1..) = stdout.read(&mut part) {
                    if sender.send(part[..len].to_vec()).is_err() {
                        break;
                    }
                }
            });
        }
        Ok(Self { child, parts, part: io::Cursor::default(), deadline: Instant::now() + timeout })
    }

    /// Starts a program that reads these bytes.
    ///
    /// # Errors
    /// The program cannot be started.
    pub(crate) fn start_with(mut command: Command, input: Vec<u8>, timeout: Duration) -> io::Result<Self> {
        command.stdin(Stdio::piped());
        let mut conversion = Self::start(command, timeout)?;
        if let Some(mut stdin) = conversion.child.stdin.take() {
            // The thread ends with the program at the latest. An error shows as a result that is too short.
            thread::spawn(move || stdin.write_all(&input));
        }
        Ok(conversion)
    }
}

impl Read for Conversion {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let read = self.part.read(buffer)?;
            if read > 0 || buffer.is_empty() {
                return Ok(read);
            }
            let left = self.deadline.saturating_duration_since(Instant::now());
            match self.parts.recv_timeout(left) {
                Ok(part) => self.part = io::Cursor::new(part),
                Err(RecvTimeoutError::Disconnected) => return Ok(0),
                Err(RecvTimeoutError::Timeout) => {
                    return Err(io::Error::new(io::ErrorKind::TimedOut, "the conversion took too long"));
                }
            }
        }
    }
}

impl Drop for Conversion {
    fn drop(&mut self) {
        // It has already ended if this fails.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

// The programs of these tests are those of Unix.
#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;

    fn script(script: &str, timeout: Duration) -> Conversion {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        Conversion::start(command, timeout).unwrap()
    }

    #[test]
    fn everything_that_was_written_is_read() {
        let mut bytes = Vec::new();
        script("head -c 300000 /dev/zero; echo end", Duration::from_secs(60))
            .read_to_end(&mut bytes)
            .unwrap();
        assert_eq!((bytes.len(), &bytes[300_000..]), (300_004, b"end\n".as_slice()));
    }

    #[test]
    fn input_and_output_may_be_longer_than_a_pipe() {
        let (input, mut output) = (vec![7; 2_000_000], Vec::new());
        let mut cat =
            Conversion::start_with(Command::new("cat"), input.clone(), Duration::from_secs(60)).unwrap();
        cat.read_to_end(&mut output).unwrap();
        assert!(output == input);
    }

    #[test]
    fn a_program_that_takes_too_long_is_ended() {
        let start = Instant::now();
        // The shell waits for another program, which keeps the pipe open.
        let mut conversion = script("sleep 60; true", Duration::from_millis(50));
        assert_eq!(conversion.read(&mut [0; 8]).unwrap_err().kind(), io::ErrorKind::TimedOut);
        drop(conversion);
        assert!(start.elapsed() < Duration::from_secs(30));
    }
}
