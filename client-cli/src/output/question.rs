//! Questions for the person at the terminal.

use std::io::{Write as _, stderr};
use std::sync::atomic::{AtomicUsize, Ordering};

use posthouse_client::legible;
use posthouse_service::failure::Failure;
use posthouse_service::output::channel::OutputItem;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, BufReader};

use super::Output;

/// Number of questions that wait for an answer.
static OPEN: AtomicUsize = AtomicUsize::new(0);

/// A question that waits for an answer until this is dropped.
pub(crate) struct OpenQuestion;

impl OpenQuestion {
    pub(crate) fn begin() -> Self {
        OPEN.fetch_add(1, Ordering::Relaxed);
        Self
    }
}

impl Drop for OpenQuestion {
    fn drop(&mut self) {
        OPEN.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Returns whether a question waits for an answer.
pub(crate) fn is_asking() -> bool {
    OPEN.load(Ordering::Relaxed) > 0
}

/// Longest answer that is read, bytes.
const MAX_ANSWER: u64 = 64;

/// Asks a yes-or-no question. Anything but a yes is a no.
async fn ask(question: &str) -> bool {
    let _open = OpenQuestion::begin();
    // If standard error is closed, nobody reads the question, and the answer is a no.
    let _ = write!(stderr(), "{} [y/N] ", legible(question));
    let mut answer = String::new();
    let read = BufReader::new(tokio::io::stdin().take(MAX_ANSWER)).read_line(&mut answer).await;
    read.is_ok() && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
}

/// Passes an item to `show`. A question is asked here, because `show` cannot wait for the answer.
///
/// # Errors
/// `show` fails.
pub(crate) async fn present(
    item: OutputItem,
    output: &mut Output,
    show: &mut impl FnMut(OutputItem, &mut Output) -> Result<(), Failure>,
) -> Result<(), Failure> {
    match item {
        OutputItem::Question(question, answer) => {
            // The command may have ended.
            let _ = answer.send(ask(&question).await);
            Ok(())
        }
        item => show(item, output),
    }
}
