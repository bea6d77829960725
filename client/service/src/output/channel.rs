//! Output of a command on its way to the terminal, to another process, or into the answer of a JSON-RPC method.

use posthouse_runtime::task::block_on;
use tokio::sync::{mpsc, oneshot};

use super::line::Line;
use crate::failure::Failure;

/// Maximum number of items that wait to be shown.
const PENDING_ITEMS: usize = 256;

/// One piece of output.
#[derive(Debug)]
pub enum OutputItem {
    /// A line.
    Line(Line),
    /// A line of an export, as it is written.
    Export(String),
    /// A question whether everything before it was shown.
    Confirm(oneshot::Sender<()>),
    /// A question for a person, and whether the answer is yes.
    Question(String, oneshot::Sender<bool>),
}

/// Sender of a command's output.
#[derive(Debug, Clone)]
pub struct OutputSender(mpsc::Sender<OutputItem>);

impl OutputSender {
    /// Creates a bounded channel.
    pub fn channel() -> (Self, mpsc::Receiver<OutputItem>) {
        let (sender, receiver) = mpsc::channel(PENDING_ITEMS);
        (Self(sender), receiver)
    }

    /// Sends a piece of output.
    ///
    /// # Errors
    /// The receiver was dropped (closed pipe), as for all methods of this type.
    pub async fn item(&self, item: OutputItem) -> Result<(), Failure> {
        self.0.send(item).await.map_err(|_| Failure::pipe_closed())
    }

    /// Sends a line.
    pub async fn line(&self, line: Line) -> Result<(), Failure> {
        self.item(OutputItem::Line(line)).await
    }

    /// Sends a warning.
    pub async fn warn(&self, code: &str, message: impl Into<String>) -> Result<(), Failure> {
        self.line(Line::Warning { code: code.to_owned(), message: message.into() }).await
    }

    /// Waits until everything that was sent has been shown.
    pub async fn shown(&self) -> Result<(), Failure> {
        let (confirm, confirmed) = oneshot::channel();
        self.item(OutputItem::Confirm(confirm)).await?;
        confirmed.await.map_err(|_| Failure::pipe_closed())
    }

    /// Asks a person, and waits for the answer.
    ///
    /// # Errors
    /// The answer is no.
    pub async fn confirm(&self, question: impl Into<String>) -> Result<(), Failure> {
        let (answer, answered) = oneshot::channel();
        self.item(OutputItem::Question(question.into(), answer)).await?;
        if answered.await.map_err(|_| Failure::pipe_closed())? {
            return Ok(());
        }
        Err(Failure::usage("not-confirmed", "nothing was changed"))
    }

    /// Sends a line of an export from blocking code.
    pub(crate) fn export_blocking(&self, text: String) -> Result<(), Failure> {
        block_on(self.item(OutputItem::Export(text))).unwrap_or_else(|| Err(Failure::pipe_closed()))
    }

    /// Waits until the receiver is dropped.
    pub async fn closed(&self) {
        self.0.closed().await;
    }
}
