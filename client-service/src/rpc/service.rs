//! One account for several JSON-RPC clients in this process, such as windows.

use std::path::Path;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_client::{Profile, Unlock};
use serde::Serialize;
use serde_json::Value;
use serde_json::value::{RawValue, to_raw_value};
use tokio::io::{AsyncBufRead, AsyncWrite};
use tokio::sync::{broadcast, watch};
use tokio_util::sync::CancellationToken;

use super::frame::{Fault, Notification};
use super::server::{GRACE, Server};
use super::writer::{self, LineSender};
use crate::command::backup::BackupCommand;
use crate::command::{DEFAULT_TIMEOUT, Request, TimedRequest};
use crate::failure::{Exit, Failure};
use crate::output::channel::{OutputItem, OutputSender};
use crate::output::line::Line;
use crate::platform::{Platform, VaultChannels};
use crate::session::events::missed_events;
use crate::vault::VaultConnection;

/// Maximum number of events that wait for a slow client.
const PENDING_EVENTS: usize = 1024;

/// Why something failed: `code` is stable, `message` says what to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{message}")]
pub struct RpcError {
    /// Stable name.
    pub code: String,
    /// Text for people.
    pub message: String,
}

impl From<Failure> for RpcError {
    fn from(failure: Failure) -> Self {
        Self { code: failure.code, message: failure.message }
    }
}

impl From<posthouse_client::ClientError> for RpcError {
    fn from(error: posthouse_client::ClientError) -> Self {
        Failure::from(error).into()
    }
}

impl From<Fault> for RpcError {
    fn from(fault: Fault) -> Self {
        let (code, message) = fault.into_parts();
        Self { code, message }
    }
}

/// An open vault with a live connection to the relay. Any number of clients use it at once.
///
/// If a `posthouse listen` has the vault open, everything goes through it.
pub struct RpcService {
    connection: watch::Receiver<Option<VaultConnection>>,
    events: broadcast::Sender<Arc<RawValue>>,
    /// The last event about the connection to the relay, for clients that come later.
    state: Arc<Mutex<Option<Arc<RawValue>>>>,
    end: CancellationToken,
    ended: watch::Receiver<Option<Result<(), Failure>>>,
}

impl RpcService {
    /// Opens the vault. Without `unlock` it is opened with the keyring.
    ///
    /// # Errors
    /// The vault cannot be opened. The code is [`PASSPHRASE_NEEDED`](crate::platform::PASSPHRASE_NEEDED) if it needs a passphrase.
    pub async fn start(
        platform: &dyn Platform,
        profile: &Profile,
        unlock: Option<Unlock>,
    ) -> Result<Self, RpcError> {
        let (publish, mut connection) = watch::channel(None);
        let (sender, mut received) = OutputSender::channel();
        let events = broadcast::Sender::new(PENDING_EVENTS);
        let (end, state) = (CancellationToken::new(), Arc::new(Mutex::new(None)));
        let channels = VaultChannels { publish, events: sender, end: end.clone() };
        let keeper = platform.keep_open(profile, unlock, channels);
        let (finish, mut ended) = watch::channel(None);
        let (published, known) = (events.clone(), Arc::clone(&state));
        let report = async move {
            while let Some(item) = received.recv().await {
                let OutputItem::Line(line) = item else { continue };
                let Ok(event) = to_raw_value(&line).map(Arc::from) else { continue };
                if matches!(line, Line::Connected { .. } | Line::Disconnected { .. }) {
                    *known.lock() = Some(Arc::clone(&event));
                }
                // Without a client nobody receives it.
                let _ = published.send(event);
            }
        };
        // `ended` waits for this task.
        tokio::spawn(async move {
            let (kept, ()) = tokio::join!(keeper, report);
            finish.send_replace(Some(kept));
        });
        tokio::select! {
            open = connection.wait_for(Option::is_some) => drop(open),
            _ = ended.wait_for(Option::is_some) => {}
        }
        let service = Self { connection, events, state, end, ended };
        match service.result() {
            Some(result) => Err(result.err().unwrap_or_else(closed).into()),
            None => Ok(service),
        }
    }

    fn result(&self) -> Option<Result<(), Failure>> {
        self.ended.borrow().clone()
    }

    /// Waits until the vault is closed. Returns why, if [`Self::close`] was not the reason.
    pub async fn ended(&self) -> Option<RpcError> {
        let mut ended = self.ended.clone();
        let ended = ended.wait_for(Option::is_some).await.ok().and_then(|result| result.clone());
        ended.and_then(Result::err).map(RpcError::from)
    }

    /// Closes the vault after the running requests.
    pub async fn close(&self) {
        self.end.cancel();
        // An error was reported by `ended`.
        let _ = self.ended().await;
    }

    /// Serves one client until its input ends, or the vault is closed. The protocol is that of `posthouse rpc`.
    ///
    /// # Errors
    /// The input or output fails.
    pub async fn serve(
        &self,
        input: impl AsyncBufRead + Unpin,
        output: impl AsyncWrite + Unpin,
    ) -> Result<(), RpcError> {
        let (lines, pending) = LineSender::channel();
        let mut events = self.events.subscribe();
        let end = self.end.child_token();
        let server = Server::new(self.connection.clone(), lines.clone(), end.clone(), DEFAULT_TIMEOUT);
        let first = self.state.lock().clone();
        let report = async move {
            if let Some(first) = first {
                lines.send(&Notification::event(&*first)?).await?;
            }
            loop {
                match events.recv().await {
                    Ok(event) => lines.send(&Notification::event(&*event)?).await?,
                    Err(broadcast::error::RecvError::Lagged(missed)) => {
                        let missed = Line::Notice(missed_events(missed));
                        lines.send(&Notification::event(&missed)?).await?;
                    }
                    Err(broadcast::error::RecvError::Closed) => return Ok::<(), Failure>(()),
                }
            }
        };
        let served = async {
            let served = server.serve(input, &self.end, GRACE).await;
            // Closes the channel, so that the writer ends.
            drop(server);
            served
        };
        let reported = end.run_until_cancelled_owned(report);
        let (written, served, _) =
            tokio::join!(writer::write(pending, output), Box::pin(served), Box::pin(reported));
        Ok(written.and(served)?)
    }

    /// Calls a method.
    ///
    /// # Errors
    /// The method fails.
    pub async fn call(&self, method: &str, params: Value) -> Result<Value, RpcError> {
        let (lines, _) = LineSender::channel();
        let server = Server::new(self.connection.clone(), lines, self.end.child_token(), DEFAULT_TIMEOUT);
        Ok(server.outcome(method, Some(params)).await?)
    }

    /// Returns the events from now on, each the `params` of a notification.
    #[must_use]
    pub fn events(&self) -> EventReceiver {
        EventReceiver(self.events.subscribe())
    }

    /// Writes a backup that the 24 words open, and checks that it can be restored. Returns the object `backup` of
    /// `posthouse backup verify`.
    ///
    /// # Errors
    /// The file cannot be written, or the backup is damaged.
    pub async fn back_up(&self, file: &Path) -> Result<Value, RpcError> {
        self.run(BackupCommand::Create { file: file.to_owned(), without_files: false }).await?;
        self.run(BackupCommand::Verify { file: file.to_owned(), words: false }).await
    }

    /// Stores the public key to which backups are encrypted, if the vault does not have it.
    ///
    /// # Errors
    /// The words belong to another account.
    pub async fn learn_words(&self, words: &str) -> Result<(), RpcError> {
        let words = crate::command::values::RecoveryWords(words.to_owned());
        self.run(BackupCommand::LearnWords { words }).await.map(drop)
    }

    async fn run(&self, command: BackupCommand) -> Result<Value, RpcError> {
        let connection = self.connection.borrow().clone().ok_or_else(closed)?;
        let (output, mut items) = OutputSender::channel();
        let request = TimedRequest::new(Request::Backup(command), DEFAULT_TIMEOUT);
        let running = connection.start(request, output);
        let mut last = Value::Null;
        while let Some(item) = items.recv().await {
            if let OutputItem::Line(line @ Line::Backup(_)) = item {
                last = serde_json::to_value(line).unwrap_or_default();
            }
        }
        running.await.map_err(|_| closed())??;
        Ok(last)
    }
}

impl Drop for RpcService {
    fn drop(&mut self) {
        self.end.cancel();
    }
}

/// Receives the events of an account.
pub struct EventReceiver(broadcast::Receiver<Arc<RawValue>>);

impl EventReceiver {
    /// Waits for the next event. Returns `None` after the last one. A slow receiver misses events.
    pub async fn next(&mut self) -> Option<Value> {
        loop {
            match self.0.recv().await {
                Ok(event) => return serde_json::from_str(event.get()).ok(),
                Err(broadcast::error::RecvError::Lagged(_)) => {}
                Err(broadcast::error::RecvError::Closed) => return None,
            }
        }
    }
}

fn closed() -> Failure {
    Failure::new(Exit::Interrupted, "interrupted", "the vault was closed before this was done")
}
