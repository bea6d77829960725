//! The program `ffmpeg`, which converts recordings and shows videos that this crate cannot decode. It
//! is used if it is installed.

use std::ffi::OsString;
use std::fs::File;
use std::io;
use std::io::Read;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

/// Formats that are read. Others, such as playlists, can refer to further files, and a stranger's
/// playlist must not choose what is sent.
const FORMATS: &str = "aac,aiff,amr,amrnb,amrwb,asf,avi,caf,flac,flv,matroska,mov,mp3,mpeg,mpegts,ogg,wav";
/// Length of the parts in which the result is read, bytes.
const CHUNK: usize = 64 * 1024;
/// Number of parts that wait to be read.
const WAITING: usize = 4;

/// Installed program.
#[derive(Debug, Clone)]
pub(crate) struct Ffmpeg {
    /// `None` if it is never started.
    program: Option<OsString>,
}

impl Default for Ffmpeg {
    /// Names the program that the shell would find.
    fn default() -> Self {
        Self { program: Some("ffmpeg".into()) }
    }
}

impl Ffmpeg {
    /// Names another program.
    #[cfg(test)]
    pub(crate) fn new(program: &str) -> Self {
        Self { program: Some(program.into()) }
    }

    /// A program that is not installed. Unlike a wrong name, it costs no attempt to start a process.
    #[cfg(feature = "fuzz")]
    pub(crate) const MISSING: Self = Self { program: None };

    /// Starts a conversion, whose result is read from the returned reader. `input` are the options
    /// for reading the file, `output` those for writing the result.
    ///
    /// # Errors
    /// The program cannot be started. It is not installed if the kind is `NotFound`.
    pub(crate) fn convert(
        &self,
        file: &File,
        input: &[&str],
        output: &[&str],
        timeout: Duration,
    ) -> io::Result<Conversion> {
        let mut command = Command::new(self.program.as_ref().ok_or(io::ErrorKind::NotFound)?);
        command
            .args([
                "-nostdin",
                "-v",
                "quiet",
                "-protocol_whitelist",
                "file,pipe",
                "-format_whitelist",
                FORMATS,
            ])
            .args(input)
            // By this name, the program can open the file again, and so move within it.
            .args(["-i", "/dev/stdin"])
            .args(output)
            .arg("pipe:1")
            .stdin(file.try_clone()?);
        Conversion::start(command, timeout)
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
    fn start(mut command: Command, timeout: Duration) -> io::Result<Self> {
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
                    return Err(io::Error::new(io::ErrorKind::TimedOut, "ffmpeg takes too long"));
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

#[cfg(test)]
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
    fn a_program_that_takes_too_long_is_ended() {
        let start = Instant::now();
        // The shell waits for another program, which keeps the pipe open.
        let mut conversion = script("sleep 60; true", Duration::from_millis(50));
        assert_eq!(conversion.read(&mut [0; 8]).unwrap_err().kind(), io::ErrorKind::TimedOut);
        drop(conversion);
        assert!(start.elapsed() < Duration::from_secs(30));
    }
}
