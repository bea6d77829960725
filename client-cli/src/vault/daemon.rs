//! A running `listen`: owns the vault, keeps it up to date, reports events, and serves other commands.

use std::sync::Arc;

use posthouse_client::{Client, ClientError, Profile};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::net::unix::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::Semaphore;
use tokio::sync::mpsc::Receiver;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};

use super::socket::{self, ClientAnswer, ListeningSocket, Reply};
use crate::command::TimedRequest;
use crate::failure::{Exit, Failure};
use crate::output::Output;
use crate::output::channel::{OutputItem, OutputSender};
use crate::output::line::Line;
use crate::session::events;
use crate::session::vault_session::{LiveSync, VaultSession};

/// Maximum number of commands that are served at once.
const MAX_CONNECTIONS: usize = 32;

/// Runs until `stop`, or until the live sync ends, and prints events.
///
/// # Errors
/// The socket cannot be created, the live sync fails, or the output is closed.
pub(crate) async fn run(
    client: Client,
    profile: &Profile,
    output: &mut Output,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let (daemon, mut events) = Daemon::start(client, profile, stop)?;
    let mut shown = Ok(());
    while let (Ok(()), Some(item)) = (&shown, events.recv().await) {
        shown = output.live(item);
    }
    let ended = daemon.end().await;
    shown.and(ended)
}

/// The tasks of a running `listen`.
pub(crate) struct Daemon {
    session: Arc<VaultSession>,
    tasks: TaskTracker,
    sync: JoinHandle<Result<(), ClientError>>,
    stop: CancellationToken,
}

impl Daemon {
    /// Starts the live sync and the server for other commands. Returns the events.
    ///
    /// # Errors
    /// The socket cannot be created.
    pub(crate) fn start(
        client: Client,
        profile: &Profile,
        stop: CancellationToken,
    ) -> Result<(Self, Receiver<OutputItem>), Failure> {
        let socket = ListeningSocket::bind(profile).map_err(|error| {
            let path = socket::path(profile);
            let message =
                format!("cannot serve other commands at {}: {error}; check the folder", path.display());
            Failure::new(Exit::Other, "socket", message)
        })?;
        let live = LiveSync::new();
        let (mut received, transfers) = (live.events(), client.transfers());
        let session = Arc::new(VaultSession::with_live_sync(client.clone(), live.clone()));
        let tasks = TaskTracker::new();
        tasks.spawn(serve(socket, session.clone(), stop.clone(), tasks.clone()));
        let (sender, events) = OutputSender::channel();
        tasks.spawn({
            let stop = stop.clone();
            let report = async move {
                sender.line(Line::Listening { owner: true }).await?;
                events::report(&mut received, transfers, &sender).await
            };
            // Fails only if the output is closed, which ends the output as well.
            async move { drop(stop.run_until_cancelled(report).await) }
        });
        let sync = tasks.spawn({
            let stop = stop.clone();
            async move {
                let ended = live.run(&client, stop.clone()).await;
                stop.cancel();
                ended
            }
        });
        Ok((Self { session, tasks, sync, stop }, events))
    }

    /// The open vault.
    pub(crate) fn session(&self) -> &Arc<VaultSession> {
        &self.session
    }

    /// Tasks that have to end before the vault is closed.
    pub(crate) fn tasks(&self) -> &TaskTracker {
        &self.tasks
    }

    /// Stops all tasks and waits for them.
    ///
    /// # Errors
    /// The live sync failed.
    pub(crate) async fn end(self) -> Result<(), Failure> {
        self.stop.cancel();
        self.tasks.close();
        self.tasks.wait().await;
        match self.sync.await {
            Ok(ended) => Ok(ended?),
            Err(_) => {
                Err(Failure::new(Exit::Other, "internal", "the live sync stopped unexpectedly: start again"))
            }
        }
    }
}

async fn serve(
    socket: ListeningSocket,
    session: Arc<VaultSession>,
    stop: CancellationToken,
    tasks: TaskTracker,
) {
    let permits = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    while let Some(accepted) = stop.run_until_cancelled(socket.listener.accept()).await {
        let Ok((stream, _)) = accepted else { continue };
        let Ok(permit) = permits.clone().try_acquire_owned() else {
            // The connection is dropped, and the other command tries again.
            continue;
        };
        let (session, stop, commands) = (session.clone(), stop.clone(), tasks.clone());
        tasks.spawn(async move {
            // A failed connection cannot be answered.
            let _ = stop.run_until_cancelled(serve_connection(stream, session, &commands)).await;
            drop(permit);
        });
    }
}

/// Serves the requests of one connection in turn. A command is aborted when its connection ends.
async fn serve_connection(
    stream: UnixStream,
    session: Arc<VaultSession>,
    commands: &TaskTracker,
) -> std::io::Result<()> {
    let (read, mut write) = stream.into_split();
    let mut read = BufReader::new(read);
    loop {
        let request: TimedRequest = match socket::read(&mut read).await {
            Ok(Some(request)) => request,
            Ok(None) => return Ok(()),
            Err(error) => {
                let message =
                    format!("cannot read the request: {error}; use the posthouse program of this version");
                return socket::write(&mut write, &Reply::Failed(Failure::usage("malformed", message))).await;
            }
        };
        let (output, items) = OutputSender::channel();
        let session = session.clone();
        let command = commands.spawn(async move { request.run(&session, &output).await });
        let command = AbortOnDropHandle::new(command);
        answer(items, &mut read, &mut write).await?;
        let last = match command.await {
            Ok(Ok(())) => Reply::Done,
            Ok(Err(failure)) => Reply::Failed(failure),
            Err(_) => Reply::Failed(Failure::new(
                Exit::Other,
                "internal",
                "the command stopped unexpectedly: see the log",
            )),
        };
        socket::write(&mut write, &last).await?;
    }
}

/// Sends the output of a command, until it ends or the client disconnects.
async fn answer(
    mut items: Receiver<OutputItem>,
    read: &mut BufReader<OwnedReadHalf>,
    write: &mut OwnedWriteHalf,
) -> std::io::Result<()> {
    loop {
        tokio::select! {
            item = items.recv() => match item {
                Some(OutputItem::Line(line)) => socket::write(write, &Reply::Line(line)).await?,
                Some(OutputItem::Export(text)) => socket::write(write, &Reply::Export(text)).await?,
                Some(OutputItem::Confirm(shown)) => {
                    socket::write(write, &Reply::Confirm).await?;
                    let Some(ClientAnswer::Shown) = socket::read(read).await? else {
                        return Err(std::io::ErrorKind::UnexpectedEof.into());
                    };
                    // The command may have ended.
                    let _ = shown.send(());
                }
                Some(OutputItem::Question(question, answer)) => {
                    socket::write(write, &Reply::Question(question)).await?;
                    let answered = socket::read(read).await?.ok_or(std::io::ErrorKind::UnexpectedEof)?;
                    // The command may have ended.
                    let _ = answer.send(matches!(answered, ClientAnswer::Yes));
                }
                None => return Ok(()),
            },
            // A client sends nothing before the answer is complete: it has disconnected, or breaks the protocol.
            _ = read.fill_buf() => return Err(std::io::ErrorKind::UnexpectedEof.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn pair() -> (BufReader<UnixStream>, BufReader<OwnedReadHalf>, OwnedWriteHalf) {
        let (client, stream) = UnixStream::pair().unwrap();
        let (read, write) = stream.into_split();
        (BufReader::new(client), BufReader::new(read), write)
    }

    #[tokio::test]
    async fn shown_output_is_confirmed_by_the_client() {
        let (mut client, mut read, mut write) = pair().await;
        let (output, items) = OutputSender::channel();
        let work = async move {
            output.line(Line::CaughtUp).await.unwrap();
            output.shown().await
        };
        let ask = async {
            let first = socket::read(&mut client).await.unwrap();
            assert!(matches!(first, Some(Reply::Line(Line::CaughtUp))));
            assert!(matches!(socket::read(&mut client).await.unwrap(), Some(Reply::Confirm)));
            socket::write(&mut client, &ClientAnswer::Shown).await.unwrap();
        };
        let (worked, answered, ()) = tokio::join!(work, answer(items, &mut read, &mut write), ask);
        assert!(worked.is_ok() && answered.is_ok());
    }

    #[tokio::test]
    async fn a_client_that_disconnects_has_been_shown_nothing() {
        let (mut client, mut read, mut write) = pair().await;
        let (output, items) = OutputSender::channel();
        let work = async move { output.shown().await };
        let leave = async move {
            assert!(matches!(socket::read(&mut client).await.unwrap(), Some(Reply::Confirm)));
        };
        let (worked, answered, ()) = tokio::join!(work, answer(items, &mut read, &mut write), leave);
        assert!(worked.is_err_and(|failure| failure.is_pipe_closed()) && answered.is_err());
    }
}
