//! Lets Ctrl-C end the demo with an error, so that its relays and its temporary folder are cleaned up.

use anyhow::{Result, bail};

/// Runs a step of the demo, and fails if the user presses Ctrl-C first.
pub(crate) async fn unless_interrupted<T>(step: impl Future<Output = Result<T>>) -> Result<T> {
    tokio::select! {
        biased;
        interrupted = tokio::signal::ctrl_c() => {
            interrupted?;
            bail!("stopped by Ctrl-C before the end")
        }
        done = step => done,
    }
}
