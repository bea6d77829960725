//! Access to the vault: this process opens it, or a running `listen` runs the commands.

use std::time::Duration;

use posthouse_client::{Client, Profile, Unlock};
use posthouse_service::command::TimedRequest;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::{OutputItem, OutputSender};
use posthouse_service::unlock;
use posthouse_service::vault::{CommandRunner as _, LocalVault};
use tokio::io::{AsyncBufRead, AsyncWrite, BufReader};
use tokio::time::{Instant, sleep};

use crate::socket::{self, ClientAnswer, Opening, Reply};
use crate::streams;
use crate::system::{self, LocalStream};

/// Interval of attempts to open a vault that another command uses.
pub const RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// Error code: the `listen` that owned the vault has ended.
pub const LISTENER_GONE: &str = "listener-gone";

/// Access to the vault.
pub enum VaultAccess {
    /// This process has opened the vault.
    Local(Client),
    /// A running `listen` owns the vault.
    Daemon(BufReader<LocalStream>),
}

impl VaultAccess {
    /// Opens the vault, or connects to the `listen` that owns it. Waits up to `timeout` for a short command that uses the vault.
    ///
    /// `known` opens the vault. Where a passphrase is needed, `ask` asks for it, and it becomes `known`.
    ///
    /// # Errors
    /// The vault cannot be opened or is in use until the timeout, or `ask` fails.
    pub async fn open(
        profile: &Profile,
        timeout: Duration,
        known: &mut Option<Unlock>,
        ask: impl AsyncFn(&Profile) -> Result<Unlock, Failure>,
    ) -> Result<Self, Failure> {
        let deadline = Instant::now() + timeout;
        loop {
            let connected = system::connect(profile).await.map_err(|error| {
                let path = system::socket_path(profile);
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
    pub async fn run(
        &mut self,
        request: TimedRequest,
        show: impl AsyncFnMut(OutputItem) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        match self {
            Self::Local(client) => run_locally(client.clone(), request, show).await,
            Self::Daemon(stream) => run_remotely(stream, &request, show).await,
        }
    }

    /// Closes the vault.
    ///
    /// # Errors
    /// The vault fails.
    pub async fn close(self) -> Result<(), Failure> {
        match self {
            Self::Local(client) => Ok(client.close().await?),
            Self::Daemon(_) => Ok(()),
        }
    }
}

async fn run_locally(
    client: Client,
    request: TimedRequest,
    mut show: impl AsyncFnMut(OutputItem) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (sender, mut items) = OutputSender::channel();
    // The command ends with this function, so that an interrupted one closes its vault.
    let work = LocalVault::on_demand(client).start(request, sender);
    while let Some(item) = items.recv().await {
        show(item).await?;
    }
    match work.await {
        Ok(done) => done,
        Err(_) => Err(Failure::new(
            Exit::Other,
            "internal",
            "the command stopped unexpectedly; the vault is unchanged",
        )),
    }
}

async fn run_remotely(
    stream: &mut BufReader<LocalStream>,
    request: &TimedRequest,
    mut show: impl AsyncFnMut(OutputItem) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (sender, mut items) = OutputSender::channel();
    let forward = async move { forward(stream, request, &sender).await };
    let print = async move {
        while let Some(item) = items.recv().await {
            show(item).await?;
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
    stream: &mut (impl AsyncBufRead + AsyncWrite + Unpin),
    request: &TimedRequest,
    output: &OutputSender,
) -> Result<(), Failure> {
    let broken = |error: std::io::Error| listener_gone(&format!("disconnected during the command: {error}"));
    let lent = request.request.streams();
    let sizes = lent.iter().map(|stream| stream.content().size()).collect::<Result<_, _>>();
    let sizes =
        sizes.map_err(|error| Failure::usage("file-unreadable", format!("cannot read a file: {error}")))?;
    let opening = if lent.is_empty() {
        Opening::Plain(request)
    } else {
        Opening::WithStreams { with_streams: request, sizes }
    };
    socket::write(stream, &opening).await.map_err(broken)?;
    loop {
        let reply = tokio::select! {
            reply = socket::read(stream) => reply.map_err(|error| {
                let is_unknown = error.get_ref().is_some_and(|cause| cause.is::<serde_json::Error>());
                if is_unknown { other_version() } else { broken(error) }
            })?,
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
            Some(Reply::Read(part)) => streams::lend(lent, part, stream).await.map_err(broken)?,
            Some(Reply::Done) => return Ok(()),
            Some(Reply::Failed(failure)) if failure.message.starts_with(socket::UNREADABLE) => {
                return Err(other_version());
            }
            Some(Reply::Failed(failure)) => return Err(failure),
            None => return Err(listener_gone("ended before the command finished")),
        }
    }
}

/// Returns the failure for a `listen` that does not understand a request, or whose answer is not understood.
fn other_version() -> Failure {
    let message = "another version of Posthouse has the vault open (`listen`, `chat` or the desktop app): restart that program";
    Failure::usage("malformed", message)
}

/// Returns the failure for a `listen` that has ended.
pub(crate) fn listener_gone(how: &str) -> Failure {
    Failure::new(Exit::Other, LISTENER_GONE, format!("the running `listen` {how}: run the command again"))
}

#[cfg(test)]
mod tests {
    use posthouse_service::command::Request;
    use posthouse_service::command::person::PersonCommand;
    use tokio::io::AsyncWriteExt as _;

    use super::*;

    #[tokio::test]
    async fn a_listen_of_another_version_is_to_be_restarted() {
        let refusal = r#"{"failed":{"code":"malformed","exit":"Usage","message":"cannot read the request: data did not match"}}"#;
        for reply in [refusal, r#"{"line":{"type":"of-the-future"}}"#] {
            let (ours, mut theirs) = tokio::io::duplex(1024);
            theirs.write_all(format!("{reply}\n").as_bytes()).await.unwrap();
            let request =
                TimedRequest::new(Request::Person(PersonCommand::Whoami { link: false }), Duration::ZERO);
            let (output, _items) = OutputSender::channel();
            let failure = forward(&mut BufReader::new(ours), &request, &output).await.unwrap_err();
            assert!(failure.message.ends_with("restart that program"), "{failure}");
        }
    }
}
