//! `chat`: a full-screen client on the live connection.
//!
//! [`state`] holds what is shown, and is changed by keys ([`keys`]), by events of the vault, and by the answers of commands, which
//! [`tasks`] runs in the background. [`view`] draws it, and [`terminal`] owns the terminal. The vault is open here or in a
//! running `listen`, and other commands go on working beside it.

mod chats;
mod editor;
mod file_state;
mod files;
mod keys;
mod messages;
mod passphrase;
mod paths;
mod state;
mod tasks;
pub(crate) mod terminal;
#[cfg(test)]
mod tests;
mod view;

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use clap::Args;
use crossterm::event::{Event, EventStream};
use futures::StreamExt as _;
use posthouse_client::{Profile, Unlock};
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::{OutputItem, OutputSender};
use posthouse_service::output::line::Line;
use posthouse_service::platform::VaultChannels;
use posthouse_service::vault::VaultConnection;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc::Receiver;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;
use zeroize::Zeroizing;

use self::passphrase::Passphrase;
use self::state::State;
use self::tasks::{Answer, TaskRunner};
use self::terminal::{Notify, Screen};
use crate::options::GlobalOptions;
use crate::output::Output;
use crate::output::style::now;
use crate::{unlock, vault};

/// Maximum time for texts to be stored when the screen closes.
const STORE_TIMEOUT: Duration = Duration::from_secs(3);
/// Maximum number of events that one drawing shows.
const MAX_EVENTS: usize = 4096;
/// Maximum number of keys that wait to be processed.
const PENDING_KEYS: usize = 1024;
/// Longest time between two drawings, so that the day and the terminal's size are right.
const MAX_SLEEP: Duration = Duration::from_secs(60);

/// `chat`
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  posthouse chat\n  posthouse chat bob@b.example\n  posthouse chat Garden --notify desktop\n\n\
F1 shows the keys. Shift and the mouse select text, as everywhere in a terminal."
)]
pub(crate) struct ChatArgs {
    /// The chat to open: a person, or the name of a room or a person.
    #[arg(value_name = "WITH")]
    with: Vec<String>,
    /// How a new message is announced.
    #[arg(long, value_enum, default_value = "bell", value_name = "HOW")]
    notify: Notify,
    /// Leaves the mouse to the terminal.
    #[arg(long)]
    no_mouse: bool,
}

/// A question for the passphrase of the vault.
type Question = oneshot::Sender<Zeroizing<String>>;

/// Shows chats until the person leaves, or until `stop`.
///
/// # Errors
/// There is no terminal, the vault cannot be opened, or the live sync fails.
pub(crate) async fn run(
    args: ChatArgs,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
    stop: CancellationToken,
) -> Result<(), Failure> {
    terminal::check()?;
    let (events, received) = OutputSender::channel();
    let (publish, connection) = watch::channel(None);
    let end = CancellationToken::new();
    let keeper = vault::keeper(profile, global, VaultChannels { publish, events, end: end.clone() });
    let is_shown = AtomicBool::new(false);
    let (questions, asked) = mpsc::channel::<Question>(1);
    // Before the screen is shown the terminal asks, afterwards the screen.
    let ask = async |profile: &Profile| {
        if !is_shown.load(Ordering::Relaxed) {
            return unlock::ask(profile).await;
        }
        let (reply, typed) = oneshot::channel();
        let ended = |_| Failure::new(Exit::Interrupted, "interrupted", "no passphrase was typed");
        questions.send(reply).await.map_err(|_| ended(()))?;
        typed.await.map(Unlock::Passphrase).map_err(|_| ended(()))
    };
    let screen = async {
        let mut opened = connection.clone();
        if opened.wait_for(Option::is_some).await.is_err() {
            return Ok(Vec::new());
        }
        is_shown.store(true, Ordering::Relaxed);
        let screen = Screen::open(output.has_colours(), !args.no_mouse, args.notify)?;
        let wanted = Some(args.with.join(" ")).filter(|with| !with.trim().is_empty());
        let state = State::new(wanted, screen.size()?);
        Box::pin(show(screen, state, connection, profile, Inputs { received, asked, stop, end: end.clone() }))
            .await
    };
    let screen = async {
        let shown = screen.await;
        end.cancel();
        shown
    };
    let (kept, shown) = tokio::join!(Box::pin(keeper.run(ask)), screen);
    for (with, text) in shown? {
        let message = format!("this text to {with} was not sent, and is not stored:\n{text}");
        output.line(&Line::Warning { code: "not-stored".to_owned(), message })?;
    }
    kept
}

/// What changes the screen, besides the terminal.
struct Inputs {
    received: Receiver<OutputItem>,
    asked: Receiver<Question>,
    stop: CancellationToken,
    /// Cancelled when the vault is closed.
    end: CancellationToken,
}

/// Runs the screen. Returns texts that could not be stored, with their chats.
async fn show(
    mut screen: Screen,
    mut state: State,
    connection: watch::Receiver<Option<VaultConnection>>,
    profile: &Profile,
    mut inputs: Inputs,
) -> Result<Vec<(String, String)>, Failure> {
    let (mut tasks, mut answers) = TaskRunner::new(connection, profile.clone());
    let (sender, mut keys) = mpsc::channel(PENDING_KEYS);
    // A separate task, because a stream that is polled without a waker loses the next key.
    let _reader = AbortOnDropHandle::new(tokio::spawn(read_keys(sender)));
    let mut hang_up = signal(SignalKind::hangup()).map_err(|error| {
        Failure::new(Exit::Other, "signals", format!("cannot listen for signals: {error}"))
    })?;
    let drawn = loop {
        state.take_tasks().into_iter().for_each(|task| tasks.start(task));
        if let Some(who) = state.take_news() {
            screen.announce(&who);
        }
        if state.is_over {
            break Ok(());
        }
        if let Err(failure) = screen.draw(&state, now()) {
            break Err(failure);
        }
        let wait = state.deadline().map(|at| Duration::from_millis(at.0.saturating_sub(now().0)));
        tokio::select! {
            key = keys.recv() => match key {
                Some(key) => state.on_event(key, now()),
                None => break Ok(()),
            },
            item = inputs.received.recv() => take_item(&mut state, item),
            Some(answer) = answers.recv() => take_answer(&mut state, &mut tasks, answer),
            Some(reply) = inputs.asked.recv() => {
                state.passphrase = Some(Passphrase::new(reply));
            }
            () = sleep(wait.unwrap_or(MAX_SLEEP).min(MAX_SLEEP)) => {}
            () = inputs.stop.cancelled() => break Ok(()),
            () = inputs.end.cancelled() => break Ok(()),
            _ = hang_up.recv() => break Ok(()),
        }
        // What has arrived already is shown together.
        for _ in 0..MAX_EVENTS {
            if let Ok(key) = keys.try_recv() {
                state.on_event(key, now());
            } else if let Ok(item) = inputs.received.try_recv() {
                take_item(&mut state, Some(item));
            } else if let Ok(answer) = answers.try_recv() {
                take_answer(&mut state, &mut tasks, answer);
            } else {
                break;
            }
        }
        state.on_time(now());
        view::settle(&mut state);
    };
    state.is_over = true;
    state.close_chat();
    drop(screen);
    state.take_tasks().into_iter().for_each(|task| tasks.start(task));
    let stored = async {
        while tasks.has_changes() {
            let Some(answer) = answers.recv().await else { break };
            take_answer(&mut state, &mut tasks, answer);
        }
    };
    // What is left after this time is printed.
    let _ = timeout(STORE_TIMEOUT, stored).await;
    drawn?;
    Ok(state.into_unsaved())
}

/// Forwards events of the terminal until it is gone.
async fn read_keys(sender: mpsc::Sender<Event>) {
    let mut events = EventStream::new();
    while let Some(Ok(event)) = events.next().await {
        if sender.send(event).await.is_err() {
            return;
        }
    }
}

fn take_item(state: &mut State, item: Option<OutputItem>) {
    if let Some(OutputItem::Line(line)) = item {
        state.on_line(line, now());
    }
}

fn take_answer(state: &mut State, tasks: &mut TaskRunner, answer: Answer) {
    tasks.answered(&answer.purpose);
    state.on_answer(answer, now());
}
