//! A real client that is connected until it crashes.

use std::path::Path;

use anyhow::Result;
use posthouse_client::{Client, Event, Profile, Unlock, Until};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;
use tracing::instrument::WithSubscriber as _;

use super::trace::Trace;

/// Maximum number of events that the test has not read yet.
const EVENTS: usize = 64;

pub(super) struct Device {
    pub(super) client: Client,
    pub(super) trace: Trace,
    vault: (Profile, Unlock),
    sync: Option<AbortOnDropHandle<()>>,
}

/// Returns the place and the key of a device's vault.
pub(super) fn vault(folder: &Path, name: &str) -> Result<(Profile, Unlock)> {
    Ok((Profile::locate(Some(folder), name)?, Unlock::KeyFile(folder.join(format!("{name}.key")))))
}

impl Device {
    pub(super) fn new(client: Client, vault: (Profile, Unlock), trace: Trace) -> Self {
        Self { client, trace, vault, sync: None }
    }

    pub(super) fn is_online(&self) -> bool {
        self.sync.is_some()
    }

    /// Checks whether the sync has ended by itself.
    pub(super) fn has_given_up(&self) -> bool {
        self.sync.as_ref().is_some_and(AbortOnDropHandle::is_finished)
    }

    pub(super) fn connect(&mut self) {
        let (client, trace) = (self.client.clone(), self.trace.clone());
        let sync = async move {
            let (sender, mut events) = mpsc::channel(EVENTS);
            let note = async {
                while let Some(event) = events.recv().await {
                    match event {
                        Event::Notice(notice) => trace.note(&notice.detail),
                        Event::Failed { local, reason, .. } => {
                            trace.note(&format!("message {local} failed: {reason}"))
                        }
                        Event::Change(status) => trace.note(&format!("{status:?}")),
                        Event::Message(message) => {
                            trace.note(&format!("shows {:?}", message.text.or(message.reason)))
                        }
                        _ => {}
                    }
                }
            };
            let (ended, ()) =
                tokio::join!(client.sync(Until::Cancelled(CancellationToken::new()), sender), note);
            trace.note(&format!("the sync has ended: {ended:?}"));
        };
        self.sync.get_or_insert_with(|| {
            AbortOnDropHandle::new(tokio::spawn(sync.with_subscriber(self.trace.log())))
        });
    }

    /// Stops the client wherever it is, and opens its vault again.
    pub(super) async fn crash(&mut self) -> Result<()> {
        if let Some(sync) = self.sync.take() {
            sync.abort();
            drop(sync.await);
            self.client.clone().close().await?;
            self.client = Client::open(&self.vault.0, self.vault.1.clone()).await?;
        }
        Ok(())
    }
}
