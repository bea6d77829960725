//! `chat`: a full-screen client on the live connection.
//!
//! [`state`] holds what is shown. It is changed by [`keys`], by [`events`] of the vault, and by the [`answers`] of commands,
//! which [`tasks`] runs in the background. Keys lead to [`compose`] for the input, [`slash`] for the [`commands`], [`actions`]
//! for a selected message, and [`deeds`] for the answer to a [`question`].
//!
//! [`view`] draws the state on a [`canvas`], [`paint`] turns that into escape sequences, and [`terminal`] owns the terminal.
//! The vault is open here or in a running `listen`, and other commands go on working beside it.

mod actions;
mod answers;
mod canvas;
mod chats;
mod colleagues;
mod commands;
mod completion;
mod compose;
mod content;
mod deeds;
mod editor;
mod events;
mod file_state;
mod files;
mod keys;
mod messages;
mod paint;
mod passphrase;
mod paths;
mod pictures;
mod question;
mod slash;
mod state;
mod suggestions;
mod suspension;
mod tasks;
pub(crate) mod terminal;
#[cfg(test)]
mod tests;
mod view;

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use clap::Args;
use posthouse_client::{Profile, Unlock};
use posthouse_service::command::values::PictureChoice;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::{OutputItem, OutputSender};
use posthouse_service::output::line::Line;
use posthouse_service::platform::VaultChannels;
use posthouse_service::vault::VaultConnection;
use tokio::sync::mpsc::Receiver;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use zeroize::Zeroizing;

use self::passphrase::Passphrase;
use self::state::{Errand, State};
use self::suspension::Suspension;
use self::tasks::{Answer, TaskRunner};
use self::terminal::{Notify, Screen, ScreenOptions};
use crate::options::GlobalOptions;
use crate::output::Output;
use crate::output::picture::protocol::Protocol;
use crate::output::style::now;
use crate::{system, unlock, vault};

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
    after_help = "Examples:\n  posthouse chat\n  posthouse chat bob@b.example\n  posthouse chat Garden --notify \
         desktop\n\nPress F1 to see the keys and commands. To select text with the mouse, hold Shift."
)]
pub(crate) struct ChatArgs {
    /// The chat to open: an address, or the name of a group or a person.
    #[arg(value_name = "WITH")]
    with: Vec<String>,
    /// How to notify you of a new message.
    #[arg(long, value_enum, default_value = "bell", value_name = "HOW")]
    notify: Notify,
    /// Lets the terminal handle the mouse.
    #[arg(long)]
    no_mouse: bool,
    /// How pictures are shown.
    #[arg(long, value_enum, default_value = "auto", value_name = "FORM")]
    pictures: PictureChoice,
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
    let suspension = Suspension::default();
    let has_colours = output.has_colours();
    let is_plain = args.pictures == PictureChoice::Auto && !has_colours;
    let pictures = if is_plain { Protocol::None } else { Protocol::detect(args.pictures) };
    let is_shown = AtomicBool::new(false);
    let (questions, asked) = mpsc::channel::<Question>(1);
    // Before the screen is shown the terminal asks, afterwards the screen.
    let ask = async |profile: &Profile| {
        if !is_shown.load(Ordering::Relaxed) {
            return unlock::ask(profile).await;
        }
        let (reply, typed) = oneshot::channel();
        let ended = |_| Failure::new(Exit::Interrupted, "interrupted", "no passphrase was entered");
        questions.send(reply).await.map_err(|_| ended(()))?;
        typed.await.map(Unlock::Passphrase).map_err(|_| ended(()))
    };
    let screen = async {
        let mut opened = connection.clone();
        if opened.wait_for(Option::is_some).await.is_err() {
            return Ok(Vec::new());
        }
        is_shown.store(true, Ordering::Relaxed);
        let screen = Screen::open(ScreenOptions {
            has_colours,
            has_mouse: !args.no_mouse,
            notify: args.notify,
            pictures,
        })?;
        let wanted = Some(args.with.join(" ")).filter(|with| !with.trim().is_empty());
        let mut state = State::new(wanted, terminal::size()?);
        state.pictures.are_shown = pictures != Protocol::None;
        Box::pin(show(
            screen,
            state,
            connection,
            profile,
            Inputs { received, asked, stop, end: end.clone(), suspension: &suspension },
        ))
        .await
    };
    let screen = async {
        let shown = screen.await;
        end.cancel();
        shown
    };
    let (kept, shown) = tokio::join!(Box::pin(suspension.keep(keeper, ask)), screen);
    for (with, text) in shown? {
        let message = format!("this message to {with} was not sent or saved:\n{text}");
        output.line(&Line::Warning { code: "not-stored".to_owned(), message })?;
    }
    kept
}

/// What changes the screen, besides the terminal.
struct Inputs<'a> {
    received: Receiver<OutputItem>,
    asked: Receiver<Question>,
    stop: CancellationToken,
    /// Cancelled when the vault is closed.
    end: CancellationToken,
    suspension: &'a Suspension,
}

/// Runs the screen. Returns texts that could not be stored, with their chats.
async fn show(
    mut screen: Screen,
    mut state: State,
    connection: watch::Receiver<Option<VaultConnection>>,
    profile: &Profile,
    mut inputs: Inputs<'_>,
) -> Result<Vec<(String, String)>, Failure> {
    let (mut tasks, mut answers) = TaskRunner::new(connection, profile.clone());
    let (sender, mut keys) = mpsc::channel(PENDING_KEYS);
    system::read_terminal(sender).map_err(terminal::broken)?;
    state.size = terminal::size()?;
    let drawn = loop {
        dispatch(&mut state, &mut tasks, &mut screen, inputs.suspension);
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
            () = inputs.suspension.resumed() => match screen.take() {
                Ok(size) => state.size = size,
                Err(failure) => break Err(failure),
            },
            () = sleep(wait.unwrap_or(MAX_SLEEP).min(MAX_SLEEP)) => {}
            () = inputs.stop.cancelled() => break Ok(()),
            () = inputs.end.cancelled() => break Ok(()),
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
        state.search_colleagues(now());
        view::settle(&mut state);
    };
    state.is_over = true;
    state.close_chat();
    drop((keys, screen));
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

/// Starts what the state has asked for.
fn dispatch(state: &mut State, tasks: &mut TaskRunner, screen: &mut Screen, suspension: &Suspension) {
    state.take_tasks().into_iter().for_each(|task| tasks.start(task));
    if let Some(who) = state.take_news() {
        screen.announce(&who);
    }
    for errand in std::mem::take(&mut state.errands) {
        match errand {
            Errand::Copy(text) => terminal::copy(&text),
            Errand::OpenLink(link) => tasks.open_link(link),
            Errand::Repaint => screen.forget(),
            Errand::Suspend if !screen.is_taken() => {}
            // What was sent is stored first. Its answer leads here again.
            Errand::Suspend if tasks.has_changes() => state.errands.push(errand),
            Errand::Suspend => {
                screen.give_back();
                suspension.begin();
            }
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
