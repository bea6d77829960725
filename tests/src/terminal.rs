//! A program in a pseudo-terminal: keys go in, and the screen is read as text.

use std::num::NonZeroU16;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context as _, Result, bail};
use parking_lot::Mutex;
use pty_process::{OwnedWritePty, Size};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::Child;
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;

use crate::cli_user::CliUser;
use crate::process::within;

/// A key that is no letter, as terminals send it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names are those on the keys")]
pub enum Key {
    Enter,
    Escape,
    Tab,
    Up,
    Down,
    PageUp,
    Control(char),
}

impl Key {
    fn bytes(self) -> Vec<u8> {
        match self {
            Self::Enter => b"\r".to_vec(),
            Self::Escape => b"\x1b".to_vec(),
            Self::Tab => b"\t".to_vec(),
            Self::Up => b"\x1b[A".to_vec(),
            Self::Down => b"\x1b[B".to_vec(),
            Self::PageUp => b"\x1b[5~".to_vec(),
            Self::Control(letter) => vec![letter as u8 & 0x1f],
        }
    }
}

/// A program in a terminal of its own. It is killed when this is dropped.
pub struct Terminal {
    child: Child,
    keys: OwnedWritePty,
    screen: Arc<Mutex<vt100::Parser>>,
    /// All that the program has written.
    written: Arc<Mutex<Vec<u8>>>,
    /// Changes with every output of the program.
    changed: watch::Receiver<u64>,
    _reader: AbortOnDropHandle<()>,
}

impl Terminal {
    /// Starts a command of a user in a terminal with this number of columns and rows.
    ///
    /// # Errors
    /// The terminal cannot be created, or the command not started.
    pub fn start(user: &CliUser, args: &[&str], columns: u16, rows: u16) -> Result<Self> {
        let command = user.command(args);
        let environment: Vec<(String, String)> = command
            .as_std()
            .get_envs()
            .filter_map(|(name, value)| Some((name.to_str()?.to_owned(), value?.to_str()?.to_owned())))
            .collect();
        let environment: Vec<(&str, &str)> =
            environment.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        Self::run(Path::new(command.as_std().get_program()), args, &environment, (columns, rows))
    }

    /// Starts a program in a terminal of this size. It has no variables of this process that begin with `POSTHOUSE`.
    ///
    /// # Errors
    /// The terminal cannot be created, or the program not started.
    pub fn run(
        program: &Path,
        args: &[&str],
        environment: &[(&str, &str)],
        (columns, rows): (u16, u16),
    ) -> Result<Self> {
        let (pty, pts) = pty_process::open().context("creating a terminal")?;
        pty.resize(Size::new(rows, columns))?;
        let mut command = pty_process::Command::new(program)
            .args(args)
            .env("TERM", "xterm-256color")
            .env("LC_ALL", "C.UTF-8")
            .env_remove("NO_COLOR")
            .kill_on_drop(true);
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("POSTHOUSE")) {
            command = command.env_remove(name);
        }
        for (name, value) in environment {
            command = command.env(name, value);
        }
        let child = command.spawn(pts).context("starting a program in a terminal")?;
        let (mut output, keys) = pty.into_split();
        let size = (NonZeroU16::new(rows), NonZeroU16::new(columns));
        let (Some(rows), Some(columns)) = size else { bail!("a terminal has at least one cell") };
        let screen = Arc::new(Mutex::new(vt100::Parser::new(rows, columns, 0)));
        let (changes, changed) = watch::channel(0);
        let written = Arc::new(Mutex::new(Vec::new()));
        let reader = tokio::spawn({
            let (screen, written) = (screen.clone(), written.clone());
            async move {
                let mut bytes = vec![0; 64 * 1024];
                // A terminal whose program has ended fails to read.
                while let Ok(count @ 1..) = output.read(&mut bytes).await {
                    written.lock().extend_from_slice(&bytes[..count]);
                    screen.lock().process(&bytes[..count]);
                    changes.send_modify(|count| *count += 1);
                }
            }
        });
        Ok(Self { child, keys, screen, written, changed, _reader: AbortOnDropHandle::new(reader) })
    }

    /// Types a text.
    ///
    /// # Errors
    /// The terminal is gone.
    pub async fn write(&mut self, text: &str) -> Result<()> {
        self.keys.write_all(text.as_bytes()).await.context("typing")
    }

    /// Answers the question for the terminal's attributes, as real ones do. Otherwise the program waits for half a second.
    ///
    /// # Errors
    /// The program does not ask.
    pub async fn tell_attributes(&mut self) -> Result<()> {
        let written = Arc::clone(&self.written);
        self.wait_for("the question for attributes", |_| {
            written.lock().windows(3).any(|bytes| bytes == b"\x1b[c")
        })
        .await?;
        self.write("\x1b[?62c").await
    }

    /// Presses a key.
    ///
    /// # Errors
    /// The terminal is gone.
    pub async fn press(&mut self, key: Key) -> Result<()> {
        self.keys.write_all(&key.bytes()).await.context("pressing a key")
    }

    /// Returns the screen as text, without spaces at the end of a row.
    #[must_use]
    pub fn screen(&self) -> String {
        let parser = self.screen.lock();
        let (_, columns) = parser.screen().size();
        let rows: Vec<String> =
            parser.screen().rows(0, columns.get()).map(|row| row.trim_end().to_owned()).collect();
        rows.join("\n")
    }

    /// Returns all that the program has written, with its escape sequences.
    #[must_use]
    pub fn output(&self) -> String {
        String::from_utf8_lossy(&self.written.lock()).into_owned()
    }

    /// Waits until the screen fulfils a condition, and returns it.
    ///
    /// # Errors
    /// This does not happen in time, or the program ends before. The error contains the screen.
    pub async fn wait_for(&mut self, what: &str, is_shown: impl Fn(&str) -> bool) -> Result<String> {
        let wait = async {
            loop {
                let screen = self.screen();
                if is_shown(&screen) {
                    return Some(screen);
                }
                if self.changed.changed().await.is_err() {
                    return None;
                }
            }
        };
        let found = within(what, wait).await;
        match found {
            Ok(Some(screen)) => Ok(screen),
            Ok(None) => bail!("the program ended before {what}:\n{}", self.screen()),
            Err(error) => Err(error).with_context(|| format!("the screen is\n{}", self.screen())),
        }
    }

    /// Waits until the screen contains a text.
    ///
    /// # Errors
    /// As for [`Self::wait_for`].
    pub async fn expect(&mut self, text: &str) -> Result<String> {
        self.wait_for(&format!("`{text}`"), |screen| screen.contains(text)).await
    }

    /// Returns the screen after the last output of the program, which has ended.
    ///
    /// # Errors
    /// Another process keeps the terminal open.
    pub async fn read_to_end(&mut self) -> Result<String> {
        let last = async { while self.changed.changed().await.is_ok() {} };
        within("the last output of a program", last).await?;
        Ok(self.screen())
    }

    /// Changes the number of columns and rows.
    ///
    /// # Errors
    /// The terminal is gone.
    pub fn resize(&mut self, columns: u16, rows: u16) -> Result<()> {
        if let (Some(rows), Some(columns)) = (NonZeroU16::new(rows), NonZeroU16::new(columns)) {
            self.screen.lock().set_size(rows, columns);
        }
        Ok(self.keys.resize(Size::new(rows, columns))?)
    }

    /// Waits for the end of the program, and returns its exit code.
    ///
    /// # Errors
    /// It does not end in time.
    pub async fn end(&mut self) -> Result<Option<i32>> {
        Ok(within("the end of a program in a terminal", self.child.wait()).await??.code())
    }
}
