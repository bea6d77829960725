//! Progress of uploads and downloads.

use std::time::Duration;

use posthouse_client::{Client, Transfer};
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::Instant;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;

/// Time between two reports on one file.
const INTERVAL: Duration = Duration::from_millis(200);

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

/// Reports the progress of transfers. Returns when the output is closed.
pub(crate) async fn report(mut transfers: Receiver<Transfer>, output: &OutputSender) -> Failure {
    let mut last: Option<(u64, String, Instant)> = None;
    loop {
        let transfer = match transfers.recv().await {
            Ok(transfer) => transfer,
            Err(RecvError::Lagged(_)) => continue,
            // The vault is closed.
            Err(RecvError::Closed) => std::future::pending().await,
        };
        let is_same = |(local, name, at): &(u64, String, Instant)| {
            *local == transfer.local && *name == transfer.name && at.elapsed() < INTERVAL
        };
        if last.as_ref().is_some_and(is_same) && transfer.done < transfer.total {
            continue;
        }
        last = Some((transfer.local, transfer.name.clone(), Instant::now()));
        if let Err(closed) = output.line(Line::Transfer(transfer)).await {
            return closed;
        }
    }
}
