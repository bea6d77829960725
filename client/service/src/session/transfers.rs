//! Progress of uploads and downloads.

use std::time::Duration;

use posthouse_client::{Client, Transfer};
use posthouse_runtime::time::Instant;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::{RecvError, TryRecvError};

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;

/// Time between two reports on one file.
pub(super) const INTERVAL: Duration = Duration::from_millis(200);

/// Runs some work, and reports the progress of its transfers.
///
/// # Errors
/// Those of the work, or the output is closed.
pub(crate) async fn with_progress<T>(
    client: &Client,
    output: &OutputSender,
    work: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    let transfers = client.transfers();
    tokio::select! {
        // The last reports come before the result.
        biased;
        closed = report(transfers, output) => Err(closed),
        done = work => done,
    }
}

/// Reads the reports that have arrived. Returns the most bytes that one of them names for a file of this message.
pub(crate) fn most_done(transfers: &mut Receiver<Transfer>, local: u64) -> u64 {
    let mut most = 0;
    loop {
        match transfers.try_recv() {
            Ok(transfer) if transfer.local == local => most = most.max(transfer.done),
            Ok(_) | Err(TryRecvError::Lagged(_)) => {}
            Err(TryRecvError::Empty | TryRecvError::Closed) => return most,
        }
    }
}

/// Reports the progress of transfers. Returns when the output is closed.
pub(crate) async fn report(mut transfers: Receiver<Transfer>, output: &OutputSender) -> Failure {
    let mut last: Option<(Transfer, Instant)> = None;
    loop {
        let transfer = match transfers.recv().await {
            Ok(transfer) => transfer,
            Err(RecvError::Lagged(_)) => continue,
            // The vault is closed.
            Err(RecvError::Closed) => std::future::pending().await,
        };
        let is_same = |(before, at): &(Transfer, Instant)| {
            (before.local, &before.name, before.step) == (transfer.local, &transfer.name, transfer.step)
                && at.elapsed() < INTERVAL
        };
        if last.as_ref().is_some_and(is_same) && transfer.done < transfer.total {
            continue;
        }
        last = Some((transfer.clone(), Instant::now()));
        if let Err(closed) = output.line(Line::Transfer(transfer)).await {
            return closed;
        }
    }
}
