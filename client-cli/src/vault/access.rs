//! Access to the vault: this process opens it, or a running `listen` runs the commands.

use std::sync::Arc;
use std::time::Duration;

use posthouse_client::{Client, Profile, Unlock};
use tokio::io::BufReader;
use tokio::net::UnixStream;
use tokio::time::{Instant, sleep};
use tokio_util::task::AbortOnDropHandle;

use super::socket::{self, ClientAnswer, Reply};
use super::unlock;
use crate::command::{Request, TimedRequest};
use crate::failure::{Exit, Failure};
use crate::options::GlobalOptions;
use crate::output::channel::{OutputItem, OutputSender};
use crate::output::{Output, question};
use crate::session::vault_session::VaultSession;

/// Interval of attempts to open a vault that another command uses.
pub(crate) const RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// Error code: the `listen` that owned the vault has ended.
pub(crate) const LISTENER_GONE: &str = "listener-gone";

/// Access to the vault.
pub(crate) enum VaultAccess {
    /// This process has opened the vault.
    Local(Client),
    /// A running `listen` owns the vault.
    Daemon(BufReader<UnixStream>),
}

impl VaultAccess {
    /// Opens the vault, or connects to the `listen` that owns it. Waits for another short command that uses the vault.
    ///
    /// # Errors
    /// The vault cannot be opened, or is in use until the timeout.
    pub(crate) async fn open(profile: &Profile, global: &GlobalOptions) -> Result<Self, Failure> {
        Self::open_with(profile, global, &mut unlock::given(global), unlock::ask).await
    }

    /// As [`Self::open`]. `known` opens the vault, and `ask` asks for a passphrase where one is needed; it becomes `known`.
    ///
    /// # Errors
    /// As for [`Self::open`], and those of `ask`.
    pub(crate) async fn open_with(
        profile: &Profile,
        global: &GlobalOptions,
        known: &mut Option<Unlock>,
        ask: impl AsyncFn(&Profile) -> Result<Unlock, Failure>,
    ) -> Result<Self, Failure> {
        let deadline = Instant::now() + global.timeout();
        loop {
            let connected = socket::connect(profile).await.map_err(|error| {
                let path = socket::path(profile);
                let message =
                    format!("cannot reach the running `listen` at {}: {error}; stop it", path.display());
                Failure::new(Exit::Other, "socket", message)
            })?;
            if let Some(stream) = connected {
                return Ok(Self::Daemon(BufReader::new(stream)));
            }
            match unlock::open(profile, known, &ask).await {
                Err(failure) if failure.code == "vault-busy" && Instant::now() < deadline => {
                    sleep(RETRY_INTERVAL).await
                }
                opened => return opened.map(Self::Local),
            }
        }
    }

    /// Runs a command, and passes its output to `show`.
    ///
    /// # Errors
    /// The command fails, the `listen` has ended, or `show` fails.
    pub(crate) async fn run(
        &mut self,
        request: TimedRequest,
        output: &mut Output,
        show: impl FnMut(OutputItem, &mut Output) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        match self {
            Self::Local(client) => run_locally(client.clone(), request, output, show).await,
            Self::Daemon(stream) => run_remotely(stream, &request, output, show).await,
        }
    }

    /// Closes the vault.
    ///
    /// # Errors
    /// The vault fails.
    pub(crate) async fn close(self) -> Result<(), Failure> {
        match self {
            Self::Local(client) => Ok(client.close().await?),
            Self::Daemon(_) => Ok(()),
        }
    }
}

/// Opens the vault, runs one command, prints its output, and closes the vault.
///
/// # Errors
/// The vault cannot be opened, or the command fails.
pub(crate) async fn run_one(
    request: Request,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let nothing = request.nothing();
    let mut vault = VaultAccess::open(profile, global).await?;
    let done = vault.run(global.timed(request), output, |item, output| output.item(item)).await;
    let done = match nothing {
        Some(text) if done.is_ok() => output.nothing(text),
        _ => done,
    };
    done.and(vault.close().await)
}

async fn run_locally(
    client: Client,
    request: TimedRequest,
    output: &mut Output,
    mut show: impl FnMut(OutputItem, &mut Output) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (sender, mut items) = OutputSender::channel();
    let session = Arc::new(VaultSession::on_demand(client));
    // A separate task, because an export blocks while its lines wait to be shown. It ends with this
    // function, so that an interrupted command closes its vault.
    let work = AbortOnDropHandle::new(tokio::spawn(async move { request.run(&session, &sender).await }));
    while let Some(item) = items.recv().await {
        question::present(item, output, &mut show).await?;
    }
    match work.await {
        Ok(done) => done,
        Err(_) => Err(Failure::new(
            Exit::Other,
            "internal",
            "the command stopped unexpectedly; the vault is as it was",
        )),
    }
}

async fn run_remotely(
    stream: &mut BufReader<UnixStream>,
    request: &TimedRequest,
    output: &mut Output,
    mut show: impl FnMut(OutputItem, &mut Output) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (sender, mut items) = OutputSender::channel();
    let forward = async move { forward(stream, request, &sender).await };
    let print = async move {
        while let Some(item) = items.recv().await {
            question::present(item, output, &mut show).await?;
        }
        Ok(())
    };
    let (forwarded, shown) = tokio::join!(forward, print);
    shown.and(forwarded)
}

/// Sends a request to the running `listen`, and forwards its output.
///
/// # Errors
/// The command fails, the `listen` has ended, or the output is closed.
pub(crate) async fn forward(
    stream: &mut BufReader<UnixStream>,
    request: &TimedRequest,
    output: &OutputSender,
) -> Result<(), Failure> {
    let broken = |error: std::io::Error| listener_gone(&format!("went away in the middle: {error}"));
    socket::write(stream, request).await.map_err(broken)?;
    loop {
        let reply = tokio::select! {
            reply = socket::read(stream) => reply.map_err(broken)?,
            () = output.closed() => return Err(Failure::pipe_closed()),
        };
        match reply {
            Some(Reply::Line(line)) => output.line(line).await?,
            Some(Reply::Export(text)) => output.item(OutputItem::Export(text)).await?,
            Some(Reply::Confirm) => {
                output.shown().await?;
                socket::write(stream, &ClientAnswer::Shown).await.map_err(broken)?;
            }
            Some(Reply::Question(question)) => {
                let answer = match output.confirm(question).await {
                    Err(failure) if failure.is_pipe_closed() => return Err(failure),
                    Err(_) => ClientAnswer::No,
                    Ok(()) => ClientAnswer::Yes,
                };
                socket::write(stream, &answer).await.map_err(broken)?;
            }
            Some(Reply::Done) => return Ok(()),
            Some(Reply::Failed(failure)) => return Err(failure),
            None => return Err(listener_gone("ended before it was done with this")),
        }
    }
}

/// Returns the failure for a `listen` that has ended.
pub(crate) fn listener_gone(how: &str) -> Failure {
    Failure::new(Exit::Other, LISTENER_GONE, format!("the running `listen` {how}: run the command again"))
}
