//! The log: text or JSON on standard error. Tokens, keys and message bodies are never logged.
//!
//! A separate thread writes the log, so that no task waits for or fails with the disk, the terminal
//! or the reader of a pipe. Lines that do not fit into the queue are dropped, and their number is
//! logged.

use std::io;
use std::io::Write;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, TrySendError, sync_channel};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use posthouse_relay_config::LogFormat;
use tracing_subscriber::EnvFilter;

use super::log_filter::filter;

/// Maximum number of lines that wait to be written.
const MAX_WAITING_LINES: usize = 8192;
/// The escape sequences that the formatter writes for a terminal with colours.
const COLOURS: [&str; 9] = [
    "\u{1b}[0m",
    "\u{1b}[1m",
    "\u{1b}[2m",
    "\u{1b}[3m",
    "\u{1b}[31m",
    "\u{1b}[32m",
    "\u{1b}[33m",
    "\u{1b}[34m",
    "\u{1b}[35m",
];
/// Maximum time that the end of the program waits for the last lines.
const LAST_LINES: Duration = Duration::from_secs(1);

/// Changes the log filter.
type SetLevel = Box<dyn Fn(EnvFilter) -> Result<(), String> + Send + Sync>;

static LEVEL: OnceLock<SetLevel> = OnceLock::new();
static LINES: OnceLock<LogQueue> = OnceLock::new();

/// A message to the writer thread.
enum WriterMessage {
    Line(Vec<u8>),
    /// Send a reply when all previous lines are written.
    Flush(SyncSender<()>),
}

/// The queue to the writer thread.
#[derive(Clone)]
struct LogQueue {
    sender: SyncSender<WriterMessage>,
    lost: Arc<AtomicU64>,
}

impl LogQueue {
    /// Starts the thread. It runs until the process ends.
    fn start() -> io::Result<Self> {
        let (sender, lines) = sync_channel(MAX_WAITING_LINES);
        let lost = Arc::new(AtomicU64::new(0));
        let missed = Arc::clone(&lost);
        std::thread::Builder::new().name("log".into()).spawn(move || write_out(&lines, &missed))?;
        Ok(Self { sender, lost })
    }
}

impl Write for LogQueue {
    /// Takes one complete line, because the formatter writes a line with a single call.
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        if self.sender.try_send(WriterMessage::Line(escape_line(line))).is_err() {
            self.lost.fetch_add(1, Ordering::Relaxed);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Escapes control characters except the formatter's colours. So text from other relays can neither
/// forge a log entry nor control the terminal.
fn escape_line(line: &[u8]) -> Vec<u8> {
    let line = String::from_utf8_lossy(line);
    let (text, end) = line.strip_suffix('\n').map_or((&*line, ""), |text| (text, "\n"));
    let mut whole = String::with_capacity(line.len());
    for (at, c) in text.char_indices() {
        if c.is_control() && !COLOURS.iter().any(|colour| text[at..].starts_with(colour)) {
            whole.extend(c.escape_default());
        } else {
            whole.push(c);
        }
    }
    whole.push_str(end);
    whole.into_bytes()
}

fn write_out(lines: &Receiver<WriterMessage>, lost: &AtomicU64) {
    for message in lines {
        match message {
            WriterMessage::Line(line) => {
                if io::stderr().write_all(&line).is_err() {
                    lost.fetch_add(1, Ordering::Relaxed);
                    continue;
                }
                let lost = lost.swap(0, Ordering::Relaxed);
                if lost > 0 {
                    tracing::warn!(lost, "the log could not be written for a while; some lines are missing");
                }
            }
            WriterMessage::Flush(done) => {
                // The receiver may have timed out.
                let _ = done.try_send(());
            }
        }
    }
}

/// Starts the log. Further calls in the same process have no effect.
pub fn start(format: LogFormat, level: &str) {
    // The filter was validated with the configuration.
    let filter = filter(level).unwrap_or_else(|_| EnvFilter::new("info"));
    let Ok(lines) = LogQueue::start() else { return };
    let writer = lines.clone();
    let builder = tracing_subscriber::fmt()
        .with_env_filter(filter)
        // Without this, a failed write would cause a panic in the task that logs.
        .log_internal_errors(false)
        .with_writer(move || writer.clone());
    let (result, set): (_, SetLevel) = match format {
        LogFormat::Text => {
            let ansi = io::IsTerminal::is_terminal(&io::stderr());
            let builder = builder.with_ansi(ansi).with_filter_reloading();
            let handle = builder.reload_handle();
            let set = move |filter| handle.reload(filter).map_err(|error| error.to_string());
            (builder.try_init(), Box::new(set))
        }
        LogFormat::Json => {
            let builder = builder.json().with_filter_reloading();
            let handle = builder.reload_handle();
            let set = move |filter| handle.reload(filter).map_err(|error| error.to_string());
            (builder.try_init(), Box::new(set))
        }
    };
    match result {
        Ok(()) => {
            drop(LEVEL.set(set));
            drop(LINES.set(lines));
        }
        Err(error) => tracing::debug!(%error, "the log was already started"),
    }
}

/// Waits briefly until all lines are written, at the end of the program.
pub fn finish() {
    let Some(lines) = LINES.get() else { return };
    let (done, written) = sync_channel(1);
    // If the queue is full, the thread has stopped writing.
    if !matches!(lines.sender.try_send(WriterMessage::Flush(done)), Err(TrySendError::Full(_))) {
        let _ = written.recv_timeout(LAST_LINES);
    }
}

/// Changes the log filter. Has no effect if the log was not started by [`start`].
///
/// # Errors
/// The filter is invalid.
pub fn set_level(level: &str) -> Result<(), String> {
    let filter = filter(level).map_err(|error| error.to_string())?;
    LEVEL.get().map_or(Ok(()), |set| set(filter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_is_one_line_that_no_terminal_obeys() {
        let table = [
            ("it says: x\r\nERROR forged\n", "it says: x\\r\\nERROR forged\n"),
            ("cut", "cut"),
            ("\u{1b}[31mERROR\u{1b}[0m Straße\n", "\u{1b}[31mERROR\u{1b}[0m Straße\n"),
            (
                "detail=\u{1b}[2J\u{1b}]0;title\u{7}\u{9b}8m\n",
                "detail=\\u{1b}[2J\\u{1b}]0;title\\u{7}\\u{9b}8m\n",
            ),
        ];
        for (message, line) in table {
            assert_eq!(String::from_utf8(escape_line(message.as_bytes())).unwrap(), line);
        }
    }
}
