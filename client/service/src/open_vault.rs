//! A vault that the platform keeps open, and the events that outlast it.

use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_client::{Profile, Unlock};
use posthouse_runtime::task::spawn;
use serde_json::value::{RawValue, to_raw_value};
use tokio::sync::{broadcast, watch};
use tokio_util::sync::CancellationToken;

use crate::command::{DEFAULT_TIMEOUT, Request, TimedRequest};
use crate::failure::{Exit, Failure};
use crate::output::channel::{OutputItem, OutputSender};
use crate::output::line::Line;
use crate::platform::{Platform, VaultChannels};
use crate::session::vault_session::{PENDING_EVENTS, wait_for_slow_readers};
use crate::vault::{CommandRunner, VaultConnection};

/// An event as JSON, written once for all clients.
pub(crate) type EventJson = Arc<RawValue>;

/// The events of a profile's vault, however often it is opened.
#[derive(Clone)]
pub(crate) struct Events {
    sender: broadcast::Sender<EventJson>,
    connection_state: Arc<Mutex<Option<EventJson>>>,
}

impl Events {
    pub(crate) fn new() -> Self {
        Self { sender: broadcast::Sender::new(PENDING_EVENTS), connection_state: Arc::default() }
    }

    pub(crate) fn subscribe(&self) -> broadcast::Receiver<EventJson> {
        self.sender.subscribe()
    }

    /// Returns the last event about the connection to the relay, for a client that comes later.
    pub(crate) fn connection_state(&self) -> Option<EventJson> {
        self.connection_state.lock().clone()
    }

    fn publish(&self, line: &Line) {
        let Ok(event) = to_raw_value(line).map(Arc::from) else { return };
        if matches!(line, Line::Connected { .. } | Line::Disconnected { .. }) {
            *self.connection_state.lock() = Some(Arc::clone(&event));
        }
        // Without a client nobody receives it.
        let _ = self.sender.send(event);
    }
}

/// A handle of a vault that is kept open and up to date.
#[derive(Clone)]
pub(crate) struct OpenVault {
    /// The current connection. It is `None` while this process takes the vault over from another.
    pub(crate) connection: watch::Receiver<Option<VaultConnection>>,
    /// Cancelled when the vault begins to close.
    pub(crate) end: CancellationToken,
    ended: watch::Receiver<Option<Result<(), Failure>>>,
}

impl OpenVault {
    /// Opens the vault, and publishes its events until it closes.
    pub(crate) async fn start(
        platform: &dyn Platform,
        profile: &Profile,
        unlock: Option<Unlock>,
        events: Events,
    ) -> Result<Self, Failure> {
        let (publish, mut connection) = watch::channel(None);
        let (sender, mut received) = OutputSender::channel();
        let end = CancellationToken::new();
        let keeper =
            platform.keep_open(profile, unlock, VaultChannels { publish, events: sender, end: end.clone() });
        let closing = end.clone();
        let report = async move {
            while let Some(item) = received.recv().await {
                // No message reaches a client after it was told that the vault is closed.
                if let (OutputItem::Line(line), false) = (item, closing.is_cancelled()) {
                    events.publish(&line);
                    wait_for_slow_readers(events.sender.len()).await;
                }
            }
            *events.connection_state.lock() = None;
        };
        let (finish, ended) = watch::channel(None);
        // `ended` waits for this task.
        spawn(async move {
            let (kept, ()) = tokio::join!(keeper, report);
            finish.send_replace(Some(kept));
        });
        // If this future is dropped, nobody gets a handle that could close the vault.
        let abandoned = end.clone().drop_guard();
        let is_open = connection.wait_for(Option::is_some).await.is_ok();
        abandoned.disarm();
        let vault = Self { connection, end, ended };
        if is_open { Ok(vault) } else { Err(vault.ended().await.unwrap_or_else(interrupted)) }
    }

    /// Runs a command, and returns its [`last_line`].
    pub(crate) async fn run(&self, request: Request) -> Result<Option<Line>, Failure> {
        let connection = self.connection.borrow().clone().ok_or_else(interrupted)?;
        last_line(&*connection, request).await
    }

    /// Waits until the vault is closed. Returns why, unless `end` was the reason.
    pub(crate) async fn ended(&self) -> Option<Failure> {
        let mut ended = self.ended.clone();
        let ended = ended.wait_for(Option::is_some).await.ok().and_then(|result| result.clone());
        ended.and_then(Result::err)
    }
}

/// Runs a command, and returns its last line that is neither a warning nor progress.
pub(crate) async fn last_line(
    connection: &dyn CommandRunner,
    request: Request,
) -> Result<Option<Line>, Failure> {
    let (output, mut items) = OutputSender::channel();
    let running = connection.start(TimedRequest::new(request, DEFAULT_TIMEOUT), output);
    let mut last = None;
    while let Some(item) = items.recv().await {
        match item {
            OutputItem::Line(Line::Warning { .. } | Line::Transfer(_)) => {}
            OutputItem::Line(line) => last = Some(line),
            _ => {}
        }
    }
    running.await.map_err(|_| interrupted())??;
    Ok(last)
}

/// Returns the failure of a command whose vault was closed while it ran.
pub(crate) fn interrupted() -> Failure {
    Failure::new(Exit::Interrupted, "interrupted", "the vault was closed before the command finished")
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;
    use futures::future::BoxFuture;

    use super::*;

    /// A platform whose vault never finishes opening.
    #[derive(Default)]
    struct Slow(Mutex<Option<VaultChannels>>);

    impl Platform for Slow {
        fn device_name(&self) -> String {
            String::new()
        }

        fn keep_open(
            &self,
            _: &Profile,
            _: Option<Unlock>,
            channels: VaultChannels,
        ) -> BoxFuture<'static, Result<(), Failure>> {
            *self.0.lock() = Some(channels);
            Box::pin(std::future::pending())
        }
    }

    #[tokio::test]
    async fn a_start_that_is_dropped_closes_the_vault() {
        let (platform, profile) = (Slow::default(), Profile::locate(Some("unused".as_ref()), "a").unwrap());
        assert!(OpenVault::start(&platform, &profile, None, Events::new()).now_or_never().is_none());
        assert!(platform.0.lock().as_ref().unwrap().end.is_cancelled());
    }
}
