//! Events that `rpc` sends as notifications.

use serde::Serialize;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc::Receiver;
use tokio::sync::{broadcast, watch};

use super::frame::Notification;
use super::writer::LineSender;
use crate::account::Account;
use crate::failure::Failure;
use crate::open_vault::{EventJson, OpenVault};
use crate::output::channel::OutputItem;
use crate::output::line::Line;
use crate::session::events::missed_events;

/// The events: the `type` of the parameters, and the meaning.
pub const EVENTS: &[(&str, &str)] = &[
    ("listening", "The first event. It is sent again if a `listen` that had the vault open exits."),
    ("connected", "The relay has accepted this device."),
    ("disconnected", "The connection was lost. The client reconnects automatically."),
    ("catching-up", "Progress while a large backlog of messages is downloaded from the relay."),
    ("caught-up", "Everything that was waiting at the relay is now in the vault."),
    ("message", "A message has arrived."),
    ("marked", "Someone has reacted to a message, edited it, or deleted it for everyone."),
    ("disappeared", "Disappearing messages have expired and were deleted."),
    ("request", "A message request has arrived."),
    ("transfer", "Progress of a file upload or download."),
    ("delivery", "The state of a sent message has changed."),
    ("receipt", "Someone has received or read messages that you sent."),
    ("typing", "Someone has started or stopped typing."),
    ("calls", "The calls that are ringing or running have changed. Each event has the whole state."),
    ("call-updated", "The line of a call has a new outcome or duration."),
    ("call-merged", "The line of a call is gone, because two crossed calls have become one."),
    ("presence", "A contact was online."),
    ("room-changed", "A room was created or joined, or its members changed."),
    ("chats-changed", "Another device or a command has changed entries in the chat list."),
    (
        "change",
        "A requested change to a room was applied or refused, or is now waiting for a different reason.",
    ),
    ("applicant", "Someone has used an invite link to send a join request."),
    ("join", "The state of your attempt to join with an invite link has changed."),
    ("import-progress", "Progress of an import from another messenger."),
    ("history-news", "Progress of a history transfer between two devices of the account."),
    ("notice", "Something that the user should know."),
    ("vault-opened", "With `--setup`: the vault is open, and all methods work."),
    ("vault-closed", "With `--setup`: the vault was closed."),
    ("stopped", "The last event, if `rpc` exits because of an error."),
];

/// The last event of an `rpc` that ends with an error.
#[derive(Debug, Serialize)]
#[serde(tag = "type", rename = "stopped")]
struct Stopped<'a> {
    category: &'static str,
    code: &'a str,
    message: &'a str,
}

/// An event about the vault of an account.
#[derive(Debug, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
enum VaultEvent {
    /// The vault is open, and all methods work.
    VaultOpened,
    /// The vault was closed.
    VaultClosed,
}

/// The events of an account from one moment on, and the state at that moment.
pub(crate) struct Subscription {
    events: broadcast::Receiver<EventJson>,
    vault: watch::Receiver<Option<OpenVault>>,
    is_open: bool,
    connection_state: Option<EventJson>,
}

impl Subscription {
    pub(crate) fn new(account: &Account) -> Self {
        let (events, mut vault) = (account.events().subscribe(), account.watch());
        let is_open = vault.borrow_and_update().is_some();
        let connection_state = account.events().connection_state().filter(|_| is_open);
        Self { events, vault, is_open, connection_state }
    }
}

/// Sends the events of an account, and says when its vault opens and closes.
///
/// # Errors
/// The output is closed.
pub(crate) async fn follow(subscription: Subscription, lines: LineSender) -> Result<(), Failure> {
    let Subscription { mut events, mut vault, mut is_open, connection_state } = subscription;
    if is_open {
        lines.send(&Notification::event(&VaultEvent::VaultOpened)?).await?;
    }
    if let Some(event) = connection_state {
        lines.send(&Notification::event(&*event)?).await?;
    }
    loop {
        tokio::select! {
            // Not among the other events, because a slow client misses those, and must never miss a lock.
            biased;
            Ok(()) = vault.changed() => {
                let is_open_now = vault.borrow_and_update().is_some();
                if is_open {
                    // What waits is of the vault that was closed.
                    events = events.resubscribe();
                    lines.send(&Notification::event(&VaultEvent::VaultClosed)?).await?;
                }
                if is_open_now {
                    lines.send(&Notification::event(&VaultEvent::VaultOpened)?).await?;
                }
                is_open = is_open_now;
            }
            // The first events of a vault wait until `vault-opened` was sent.
            event = events.recv(), if is_open => match event {
                Ok(event) => lines.send(&Notification::event(&*event)?).await?,
                Err(RecvError::Lagged(missed)) => {
                    lines.send(&Notification::event(&Line::Notice(missed_events(missed)))?).await?;
                }
                Err(RecvError::Closed) => return Ok(()),
            },
            else => return Ok(()),
        }
    }
}

/// Sends every event of the vault.
///
/// # Errors
/// The output is closed.
pub(crate) async fn report(mut events: Receiver<OutputItem>, lines: &LineSender) -> Result<(), Failure> {
    while let Some(item) = events.recv().await {
        if let OutputItem::Line(line) = item {
            lines.send(&Notification::event(&line)?).await?;
        }
    }
    Ok(())
}

/// Sends the last event.
///
/// # Errors
/// The output is closed.
pub(crate) async fn report_end(failure: &Failure, lines: &LineSender) -> Result<(), Failure> {
    let Failure { exit, code, message } = failure;
    lines.send(&Notification::event(&Stopped { category: exit.name(), code, message })?).await
}
