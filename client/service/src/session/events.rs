//! Events of a live sync as output lines: for the `listen` that owns the vault, and for those that follow it.

use posthouse_client::{
    CallLineChange, ChangeStatus, ChangedChats, ChatChanges, Client, Conversation, Event, ImportProgress,
    MessageState, Notice, Presence, ReceiptUpdate, ShownName, Transfer, TypingUpdate, Who,
};
use posthouse_runtime::time::sleep;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::watch;

use super::vault_session::{ConnectionState, VaultSession};
use super::{transfers, views};
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::{DeliveryLine, Line};
use crate::output::plural::counted;
use crate::view::chat_key;

/// Maximum number of chats that `chats-changed` names. Reading the whole list is quicker than reading more one by one.
const MAX_NAMED_CHATS: usize = 32;

/// Number of waiting items from which catching up is reported.
const LONG_BACKLOG: u64 = 100;

/// Reports the state of the connection, and every event until the receiver of the output is dropped. `chats` adds the changes
/// of the list of chats, and the progress of catching up and of imports.
pub(crate) async fn follow(
    session: &VaultSession,
    chats: bool,
    output: &OutputSender,
) -> Result<(), Failure> {
    let live = session.live().ok_or_else(|| {
        Failure::new(Exit::Other, "not-live", "no live connection is running: run `listen` again")
    })?;
    let (mut events, transfers) = (live.events(), session.client().transfers());
    let chats = if chats { Some(session.client().chat_changes().await?) } else { None };
    output.line(Line::Listening { owner: false }).await?;
    let state = live.state().borrow().clone();
    if let ConnectionState::Up { relay_url, caught_up } = state {
        output.line(Line::Connected { relay_url }).await?;
        if caught_up {
            output.line(Line::CaughtUp).await?;
        }
    }
    tokio::select! {
        reported = report(session.client(), &mut events, transfers, chats, output) => reported,
        () = output.closed() => Ok(()),
    }
}

/// Reports every event, the progress of transfers and the changes of chats, until the live sync ends.
pub(crate) async fn report(
    client: &Client,
    events: &mut Receiver<Event>,
    transfers: Receiver<Transfer>,
    chats: Option<ChatChanges>,
    output: &OutputSender,
) -> Result<(), Failure> {
    let progress = chats.is_some().then_some(client);
    tokio::select! {
        reported = report_events(client, events, output) => reported,
        closed = transfers::report(transfers, output) => Err(closed),
        reported = Box::pin(report_calls(client, output)) => reported,
        reported = Box::pin(report_call_lines(client, output)) => reported,
        reported = report_chats(chats, output) => reported,
        reported = report_backlog(progress.map(Client::backlog), output) => reported,
        reported = report_import(progress.map(Client::import_progress), output) => reported,
    }
}

async fn report_calls(client: &Client, output: &OutputSender) -> Result<(), Failure> {
    let mut state = client.calls().state();
    if !state.borrow_and_update().calls.is_empty() {
        state.mark_changed();
    }
    while state.changed().await.is_ok() {
        let line = Line::Calls(state.borrow_and_update().clone());
        output.line(line).await?;
    }
    std::future::pending().await
}

async fn report_call_lines(client: &Client, output: &OutputSender) -> Result<(), Failure> {
    let mut changes = client.calls().line_changes();
    loop {
        let line = match changes.recv().await {
            Ok(CallLineChange::Updated(local)) => match client.message(local).await {
                Ok(message) => Line::CallUpdated(Box::new(message.into())),
                // It was deleted meanwhile. The sync reports a vault that fails.
                Err(_) => continue,
            },
            Ok(CallLineChange::Merged(local)) => Line::CallMerged { local },
            Ok(_) => continue,
            Err(RecvError::Lagged(missed)) => Line::Notice(missed_events(missed)),
            Err(RecvError::Closed) => return std::future::pending().await,
        };
        output.line(line).await?;
    }
}

async fn report_backlog(backlog: Option<watch::Receiver<u64>>, output: &OutputSender) -> Result<(), Failure> {
    let Some(mut backlog) = backlog else { return std::future::pending().await };
    let mut reported = 0;
    loop {
        let left = *backlog.borrow_and_update();
        if left >= LONG_BACKLOG || reported > 0 {
            output.line(Line::CatchingUp { left }).await?;
            reported = left;
        }
        if backlog.changed().await.is_err() {
            return std::future::pending().await;
        }
    }
}

/// Reports the progress of imports until the output is closed.
pub(crate) async fn report_import(
    progress: Option<watch::Receiver<ImportProgress>>,
    output: &OutputSender,
) -> Result<(), Failure> {
    let Some(mut progress) = progress else { return std::future::pending().await };
    while progress.changed().await.is_ok() {
        let line = Line::ImportProgress(*progress.borrow_and_update());
        output.line(line).await?;
        sleep(transfers::INTERVAL).await;
    }
    std::future::pending().await
}

async fn report_chats(changes: Option<ChatChanges>, output: &OutputSender) -> Result<(), Failure> {
    let Some(mut changes) = changes else { return std::future::pending().await };
    let keys = |chats: &[Conversation]| chats.iter().map(chat_key).collect::<Vec<_>>();
    loop {
        let ChangedChats { chats, erased, .. } = changes.next().await?;
        // A chat that has lost its messages may have left the list.
        let are_named = erased.is_empty() && chats.len() <= MAX_NAMED_CHATS;
        let chats = if are_named { keys(&chats) } else { Vec::new() };
        output.line(Line::ChatsChanged { chats, erased: keys(&erased) }).await?;
    }
}

async fn report_events(
    client: &Client,
    events: &mut Receiver<Event>,
    output: &OutputSender,
) -> Result<(), Failure> {
    loop {
        match events.recv().await {
            Ok(event) => {
                let mut line = to_line(event);
                if let Line::Message(view) = &mut line {
                    // The event is stored, and must be reported. The sync reports a vault that fails.
                    let _ = views::add_quoted(client, vec![&mut **view]).await;
                }
                add_name(client, &mut line).await;
                output.line(line).await?;
            }
            Err(RecvError::Lagged(missed)) => output.line(Line::Notice(missed_events(missed))).await?,
            Err(RecvError::Closed) => return Ok(()),
        }
    }
}

/// Returns the line for a requested change.
pub(crate) async fn change_line(client: &Client, status: &ChangeStatus) -> Line {
    let mut line = Line::Change { status: status.clone(), shown: None };
    add_name(client, &mut line).await;
    line
}

/// Names the person in a line about a change, receipts, typing or last seen, if it has no alias for them.
pub(crate) async fn add_name(client: &Client, line: &mut Line) {
    let (account, shown) = match line {
        Line::Receipt { news: ReceiptUpdate { alias: None, account, .. }, shown }
        | Line::Typing { news: TypingUpdate { alias: None, account, .. }, shown }
        | Line::Presence { presence: Presence { alias: None, account, .. }, shown } => (*account, shown),
        Line::Change { status, shown } => {
            let Some(Who::Account(account)) = status.change.about() else { return };
            (account, shown)
        }
        _ => return,
    };
    // The line is useful even without the name.
    *shown = client.known_person(&account).await.ok().flatten().and_then(|person| person.shown);
    if shown.is_none()
        && let Ok(own) = client.whoami().await
        && own.account == account
    {
        *shown = Some(ShownName { name: own.alias.to_string(), address: None, colleague: false });
    }
}

/// Returns the notice for a reader that was too slow.
pub(crate) fn missed_events(missed: u64) -> Notice {
    Notice {
        code: "events-missed".to_owned(),
        detail: format!(
            "events arrived faster than they were read, so {} skipped; nothing was lost: see `inbox` and \
             `history`",
            counted(missed, "was", "were")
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
        Event::Change(status) => Line::Change { status, shown: None },
        Event::Receipt(news) => Line::Receipt { news, shown: None },
        Event::Typing(news) => Line::Typing { news, shown: None },
        Event::Presence(presence) => Line::Presence { presence, shown: None },
        Event::Applicant(applicant) => Line::Applicant(applicant),
        Event::Join(join) => Line::Join(join),
        Event::History(news) => Line::HistoryNews(news),
        Event::Notice(notice) => Line::Notice(notice),
    }
}
