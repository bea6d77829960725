//! Waiting for a condition while `listen` runs.

use std::time::Duration;

use anyhow::{Context as _, Result};
use serde_json::Value;

use crate::cli_user::CliUser;
use crate::process::within;

/// Interval of checks without events.
const LOOK: Duration = Duration::from_secs(5);
/// Pause after which a burst of events counts as complete.
const LULL: Duration = Duration::from_millis(50);

impl CliUser {
    /// Runs `listen` until `done` returns true. Checks again after each burst of events, and from time to time.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn listen_until(&self, what: &str, done: impl AsyncFn() -> Result<bool>) -> Result<()> {
        let mut listener = self.listen().await?;
        let mut seen = Vec::new();
        let wait = async {
            loop {
                // Each check starts a process, so it waits for the end of a burst. The events of a full
                // mailbox follow `connected` only after a while.
                let mut pause = LOOK;
                while let Ok(event) = tokio::time::timeout(pause, listener.next()).await {
                    let event = event?;
                    pause = if event["type"] == "connected" { LOOK } else { LULL };
                    seen.push(event);
                }
                if done().await? {
                    return anyhow::Ok(());
                }
            }
        };
        let waited = within(&format!("{} waiting for {what}", self.alias()), wait).await;
        waited.and_then(|waited| waited).with_context(|| {
            let seen: Vec<String> = seen.iter().map(Value::to_string).collect();
            format!("`listen` in {} printed:\n{}", self.home().display(), seen.join("\n"))
        })?;
        listener.terminate().await
    }
}
