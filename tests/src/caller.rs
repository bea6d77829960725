//! A person who is calling, played by `posthouse rpc`. There are no media.

use std::time::Duration;

use anyhow::Result;
use serde_json::json;
use tokio::sync::oneshot;
use tokio::time::timeout;
use tokio_util::task::AbortOnDropHandle;

use crate::cli_user::CliUser;
use crate::rpc::RpcProcess;

/// Pause between two confirmations of the session.
const KEEP: Duration = Duration::from_secs(2);

/// A call that goes on until it is hung up. Dropping it kills the program, as a crash would.
#[derive(Debug)]
pub struct Caller {
    stop: oneshot::Sender<()>,
    task: AbortOnDropHandle<Result<RpcProcess>>,
}

impl CliUser {
    /// Starts a voice call in a chat.
    ///
    /// # Errors
    /// The program does not connect, or refuses the call.
    pub async fn call(&self, with: &str) -> Result<Caller> {
        let mut rpc = self.rpc()?;
        rpc.event("caught-up").await?;
        let session = json!({ "session": rpc.call("call_start", json!({ "with": with })).await?["session"] });
        let (stop, mut stopped) = oneshot::channel();
        let task = tokio::spawn(async move {
            while timeout(KEEP, &mut stopped).await.is_err() {
                rpc.call("call_keep", session.clone()).await?;
            }
            rpc.call("call_leave", session).await?;
            Ok(rpc)
        });
        Ok(Caller { stop, task: AbortOnDropHandle::new(task) })
    }
}

impl Caller {
    /// Hangs up. Returns the program, which must run for a moment longer in order to tell the others.
    ///
    /// # Errors
    /// The program has failed.
    pub async fn hang_up(self) -> Result<RpcProcess> {
        // If the task has ended, it returns the reason.
        let _ = self.stop.send(());
        self.task.await?
    }
}
