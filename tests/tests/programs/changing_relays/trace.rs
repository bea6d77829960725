//! The events of a seed and the logs of its clients, in one order.

use std::io;
use std::sync::Arc;
use std::time::Instant;

use parking_lot::Mutex;

#[derive(Clone)]
pub(super) struct Trace {
    began: Instant,
    source: &'static str,
    lines: Arc<Mutex<Vec<String>>>,
}

impl Trace {
    pub(super) fn new() -> Self {
        Self { began: Instant::now(), source: "*", lines: Arc::default() }
    }

    /// Returns a handle that writes under another name.
    pub(super) fn of(&self, source: &'static str) -> Self {
        Self { source, ..self.clone() }
    }

    pub(super) fn note(&self, line: &str) {
        self.lines.lock().push(format!("{:6.2} {} {line}", self.seconds(), self.source));
    }

    pub(super) fn seconds(&self) -> f64 {
        self.began.elapsed().as_secs_f64()
    }

    pub(super) fn text(&self) -> String {
        self.lines.lock().join("\n")
    }

    /// Returns a log that writes here.
    pub(super) fn log(&self) -> tracing::Dispatch {
        let trace = self.clone();
        let log = tracing_subscriber::fmt().without_time().with_ansi(false).with_target(false);
        log.with_env_filter("posthouse_client=debug").with_writer(move || trace.clone()).into()
    }
}

impl io::Write for Trace {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        self.note(String::from_utf8_lossy(line).trim());
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
