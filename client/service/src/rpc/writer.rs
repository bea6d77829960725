//! Writes complete lines of JSON.

use std::io::{Error, ErrorKind};

use serde::Serialize;
use tokio::io::{AsyncWrite, AsyncWriteExt as _};
use tokio::sync::mpsc;

use super::frame::no_json;
use crate::failure::{Exit, Failure};

/// Maximum number of lines that wait to be written.
const PENDING: usize = 16;

/// Sender of lines.
#[derive(Debug, Clone)]
pub(crate) struct LineSender(mpsc::Sender<String>);

impl LineSender {
    pub(crate) fn channel() -> (Self, mpsc::Receiver<String>) {
        let (sender, receiver) = mpsc::channel(PENDING);
        (Self(sender), receiver)
    }

    /// Sends a value as a line.
    ///
    /// # Errors
    /// The output is closed.
    pub(crate) async fn send(&self, value: &impl Serialize) -> Result<(), Failure> {
        let mut line = serde_json::to_string(value).map_err(no_json)?;
        line.push('\n');
        self.0.send(line).await.map_err(|_| Failure::pipe_closed())
    }
}

/// Writes lines until all senders are dropped.
///
/// # Errors
/// The output is closed or fails.
pub(crate) async fn write(
    mut lines: mpsc::Receiver<String>,
    mut to: impl AsyncWrite + Unpin,
) -> Result<(), Failure> {
    while let Some(line) = lines.recv().await {
        to.write_all(line.as_bytes()).await.map_err(to_failure)?;
        to.flush().await.map_err(to_failure)?;
    }
    Ok(())
}

fn to_failure(error: Error) -> Failure {
    match error.kind() {
        ErrorKind::BrokenPipe => Failure::pipe_closed(),
        _ => Failure::new(Exit::Other, "output", format!("cannot write the output: {error}")),
    }
}
