//! A question, whose answer is chosen with the arrows and Enter. No letter answers it, because somebody may be typing.

use std::path::PathBuf;

use posthouse_client::{Request as ContactRequest, Treatment};

use super::tasks::Task;

/// A question and its answers.
#[derive(Debug)]
pub(crate) struct Question {
    pub(crate) text: String,
    pub(crate) answers: Vec<(String, Deed)>,
    /// The answer that Enter gives.
    pub(crate) selected: Option<usize>,
}

/// What an answer does.
#[derive(Debug, Clone)]
pub(crate) enum Deed {
    Nothing,
    /// Runs a command.
    Run(Box<Task>),
    /// Sends the input and the attached files.
    Send(Treatment),
    /// Attaches files, and removes their pasted paths from the input.
    Attach {
        pasted: String,
        paths: Vec<PathBuf>,
    },
    /// Sends this part of the input as a file.
    SendAsFile(String),
    /// Removes this part of the input.
    Remove(String),
    /// Opens the files of a message.
    OpenFiles(u64),
    OpenLink(String),
    Copy(String),
    /// Answers a contact request.
    Decide(Box<ContactRequest>, Decision),
}

/// An answer to a contact request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Decision {
    Accept,
    Reject,
    Block,
}

impl Question {
    /// Returns a question whose first answer is harmless, so that Enter alone gives it.
    pub(crate) fn offer(text: impl Into<String>) -> Self {
        Self { text: text.into(), answers: Vec::new(), selected: Some(0) }
    }

    /// Returns a question about something that cannot be undone. Enter does nothing until an answer is chosen.
    pub(crate) fn grave(text: impl Into<String>) -> Self {
        Self { selected: None, ..Self::offer(text) }
    }

    /// Adds an answer.
    pub(crate) fn or(mut self, label: impl Into<String>, deed: Deed) -> Self {
        self.answers.push((label.into(), deed));
        self
    }

    /// Adds the answer that changes nothing.
    pub(crate) fn or_cancel(self) -> Self {
        self.or("Cancel", Deed::Nothing)
    }

    /// Selects the previous or the next answer.
    pub(crate) fn step(&mut self, back: bool) {
        self.selected = stepped(self.selected, self.answers.len(), back);
    }

    /// Returns what Enter does.
    pub(crate) fn chosen(&self) -> Option<Deed> {
        self.answers.get(self.selected?).map(|(_, deed)| deed.clone())
    }
}

/// Returns the neighbour of a selected entry in a list that closes to a ring.
pub(crate) fn stepped(selected: Option<usize>, count: usize, back: bool) -> Option<usize> {
    let last = count.checked_sub(1)?;
    Some(match (selected, back) {
        (None | Some(0), true) => last,
        (Some(selected), true) => selected - 1,
        (Some(selected), false) if selected < last => selected + 1,
        (_, false) => 0,
    })
}
