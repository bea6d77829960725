//! Events that `rpc` sends as notifications.

use serde::Serialize;
use tokio::sync::mpsc::Receiver;

use super::frame::Notification;
use super::writer::LineSender;
use crate::failure::Failure;
use crate::output::channel::OutputItem;

/// The events: the `type` of the parameters, and the meaning.
pub const EVENTS: &[(&str, &str)] = &[
    ("listening", "The first event. It is sent again after the `listen` that owned the vault has ended."),
    ("connected", "The relay has accepted this device."),
    ("disconnected", "The connection is lost. The client connects again by itself."),
    ("caught-up", "Everything that waited at the relay is in the vault."),
    ("message", "A message has arrived."),
    ("marked", "Somebody has reacted to a message, edited it, or deleted it for everybody."),
    ("disappeared", "The timer of messages has ended, and they are deleted."),
    ("request", "Somebody asks to talk."),
    ("transfer", "Progress of a file that is sent or saved."),
    ("delivery", "The state of a sent message has changed."),
    ("receipt", "Somebody has received or read sent messages."),
    ("typing", "Somebody types, or has stopped."),
    ("presence", "A contact was connected."),
    ("room-changed", "A room was created or joined, or its members changed."),
    ("change", "A requested change of a room was done or refused, or waits for another reason than before."),
    ("applicant", "Somebody asks to be let into a room by an invite link."),
    ("join", "The state of a followed invite link has changed."),
    ("history-news", "Progress of a history transfer between two devices of the account."),
    ("notice", "Something that the user should know."),
    ("stopped", "The last event, if `rpc` ends because of an error."),
];

/// The last event of an `rpc` that ends with an error.
#[derive(Debug, Serialize)]
#[serde(tag = "type", rename = "stopped")]
struct Stopped<'a> {
    category: &'static str,
    code: &'a str,
    message: &'a str,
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
