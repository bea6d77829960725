//! Attached files, running jobs, and the progress of transfers.

use std::collections::HashMap;
use std::path::PathBuf;

use posthouse_client::Transfer;
use posthouse_service::output::line::Line;
use posthouse_spec::Millis;

use crate::output::text;

/// Time without a report after which a transfer is no longer shown, milliseconds.
const PROGRESS_TIME: u64 = 10_000;

/// What the screen knows of files.
#[derive(Debug, Default)]
pub(crate) struct Files {
    /// Files for the next message, by chat.
    pub(super) attached: HashMap<String, Vec<PathBuf>>,
    /// The last report of a transfer, and until when it is shown.
    pub(super) progress: Option<(Transfer, Millis)>,
    /// Number of jobs that are not answered yet.
    pub(super) running: usize,
    /// Whether the person was told that leaving ends these jobs.
    pub(super) is_warned: bool,
}

impl Files {
    /// Takes the report of a transfer.
    pub(super) fn report(&mut self, transfer: Transfer, now: Millis) {
        self.progress = (transfer.done < transfer.total).then_some((transfer, now.after(PROGRESS_TIME)));
    }

    /// Returns when [`Self::on_time`] has something to do.
    pub(super) fn deadline(&self) -> Option<Millis> {
        self.progress.as_ref().map(|(_, until)| *until)
    }

    /// Forgets a transfer that has stopped.
    pub(super) fn on_time(&mut self, now: Millis) {
        self.progress = self.progress.take().filter(|(_, until)| *until > now);
    }

    /// Returns what is being done, for the status line.
    pub(super) fn status(&self) -> Option<String> {
        match &self.progress {
            Some((transfer, _)) => Some(text::plain(&Line::Transfer(transfer.clone()))),
            None => (self.running > 0).then(|| "processing files…".to_owned()),
        }
    }
}
