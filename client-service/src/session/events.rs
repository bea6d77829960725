//! Events of a live sync as output lines: for the `listen` that owns the vault, and for those that follow it.

use posthouse_client::{Event, MessageState, Notice, Transfer};
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;

use super::transfers;
use super::vault_session::{ConnectionState, VaultSession};
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::{DeliveryLine, Line};

/// Reports the state of the connection, and every event until the receiver of the output is dropped.
pub(crate) async fn follow(session: &VaultSession, output: &OutputSender) -> Result<(), Failure> {
    let live = session
        .live()
        .ok_or_else(|| Failure::new(Exit::Other, "not-live", "nothing is live here: run `listen` again"))?;
    let (mut events, transfers) = (live.events(), session.client().transfers());
    output.line(Line::Listening { owner: false }).await?;
    let state = live.state().borrow().clone();
    if let ConnectionState::Up { relay_url, caught_up } = state {
        output.line(Line::Connected { relay_url }).await?;
        if caught_up {
            output.line(Line::CaughtUp).await?;
        }
    }
    tokio::select! {
        reported = report(&mut events, transfers, output) => reported,
        () = output.closed() => Ok(()),
    }
}

/// Reports every event, and the progress of transfers, until the live sync ends.
pub(crate) async fn report(
    events: &mut Receiver<Event>,
    transfers: Receiver<Transfer>,
    output: &OutputSender,
) -> Result<(), Failure> {
    tokio::select! {
        reported = report_events(events, output) => reported,
        closed = transfers::report(transfers, output) => Err(closed),
    }
}

async fn report_events(events: &mut Receiver<Event>, output: &OutputSender) -> Result<(), Failure> {
    loop {
        match events.recv().await {
            Ok(event) => output.line(to_line(event)).await?,
            Err(RecvError::Lagged(missed)) => output.line(Line::Notice(missed_events(missed))).await?,
            Err(RecvError::Closed) => return Ok(()),
        }
    }
}

/// Returns the notice for a reader that was too slow.
pub(crate) fn missed_events(missed: u64) -> Notice {
    Notice {
        code: "events-missed".to_owned(),
        detail: format!(
            "{missed} events came faster than they were read; nothing is lost, see `inbox` and `history`"
        ),
        alias: None,
        room: None,
    }
}

fn to_line(event: Event) -> Line {
    let delivery =
        |local, state, room, code, reason| Line::Delivery(DeliveryLine { local, state, room, code, reason });
    match event {
        Event::Connected { relay_url } => Line::Connected { relay_url },
        Event::Disconnected { reason, retry_in_ms } => Line::Disconnected { reason, retry_in_ms },
        Event::CaughtUp => Line::CaughtUp,
        Event::Message(message) => Line::from(*message),
        Event::Disappeared { locals } => Line::Disappeared { messages: locals },
        Event::Marked(marked) => Line::Marked(marked),
        Event::Request(request) => Line::Request(request),
        Event::Sealed { local, room } => delivery(local, MessageState::Sealed, Some(room), None, None),
        Event::Accepted { local, room } => delivery(local, MessageState::Accepted, Some(room), None, None),
        Event::Failed { local, code, reason } => {
            delivery(local, MessageState::Failed, None, Some(code), Some(reason))
        }
        Event::RoomChanged { room, peer, name } => Line::RoomChanged { room, peer, name },
        Event::Change(change) => Line::Change(change),
        Event::Receipt(news) => Line::Receipt(news),
        Event::Typing(news) => Line::Typing(news),
        Event::Presence(presence) => Line::Presence(presence),
        Event::Applicant(applicant) => Line::Applicant(applicant),
        Event::Join(join) => Line::Join(join),
        Event::History(news) => Line::HistoryNews(news),
        Event::Notice(notice) => Line::Notice(notice),
    }
}
