//! A lasting connection to the vault: this process opens it, or works through a running `listen`. When that `listen` ends, this
//! process opens the vault.

use std::sync::Arc;
use std::time::Duration;

use posthouse_client::{Profile, Unlock};
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::{Request, TimedRequest};
use posthouse_service::failure::{Failure, ROLLED_BACK};
use posthouse_service::output::channel::OutputSender;
use posthouse_service::platform::VaultChannels;
use posthouse_service::vault::{CommandRunner, RunningCommand};
use tokio::io::BufReader;
use tokio::time::sleep;

use crate::access::{LISTENER_GONE, RETRY_INTERVAL, VaultAccess, forward, listener_gone};
use crate::daemon;
use crate::system::{self, LocalStream};

/// A vault that a running `listen` owns.
struct RemoteVault(Profile);

impl CommandRunner for RemoteVault {
    fn start(&self, request: TimedRequest, output: OutputSender) -> RunningCommand {
        let profile = self.0.clone();
        RunningCommand::new(tokio::spawn(async move { run_remotely(&profile, &request, &output).await }))
    }
}

/// Runs a command over a new connection, because `listen` serves the requests of one connection in turn.
async fn run_remotely(
    profile: &Profile,
    request: &TimedRequest,
    output: &OutputSender,
) -> Result<(), Failure> {
    let connected =
        system::connect(profile).await.map_err(|error| listener_gone(&format!("failed: {error}")))?;
    let stream = connected.ok_or_else(|| listener_gone("has ended"))?;
    forward(&mut BufReader::new(stream), request, output).await
}

/// Keeps a connection to the vault, and passes on its events.
pub struct ConnectionKeeper {
    /// The profile of the vault.
    pub profile: Profile,
    /// What opens the vault, if that is known.
    pub unlock: Option<Unlock>,
    /// Maximum time to wait for a short command that uses the vault.
    pub timeout: Duration,
    /// Where the connection and the events go.
    pub channels: VaultChannels,
}

impl ConnectionKeeper {
    /// Runs until the end. `ask` asks for the passphrase of the vault, where one is needed.
    ///
    /// # Errors
    /// The vault cannot be opened, the live sync fails, or the receiver of the events was dropped.
    pub async fn run(self, ask: impl AsyncFn(&Profile) -> Result<Unlock, Failure>) -> Result<(), Failure> {
        let done = self.connect(ask).await;
        self.channels.end.cancel();
        self.channels.publish.send_replace(None);
        done
    }

    async fn connect(&self, ask: impl AsyncFn(&Profile) -> Result<Unlock, Failure>) -> Result<(), Failure> {
        let (mut known, mut is_renewed, mut was_open) = (self.unlock.clone(), false, false);
        loop {
            let open = VaultAccess::open(&self.profile, self.timeout, &mut known, &ask);
            let Some(vault) = self.channels.end.run_until_cancelled(open).await else { return Ok(()) };
            let vault = match vault {
                // A person who has worked with the vault only mistyped.
                Err(failure) if failure.code == "wrong-passphrase" && was_open => {
                    known = None;
                    continue;
                }
                vault => vault?,
            };
            was_open = true;
            match vault {
                VaultAccess::Local(client) => {
                    let end = self.channels.end.child_token();
                    let done = match daemon::start(client.clone(), &self.profile, end) {
                        Ok((vault, events)) => self.channels.offer(vault, events).await,
                        Err(failure) => Err(failure),
                    };
                    client.close().await?;
                    // A vault that was rolled back becomes another device when it is opened again.
                    if is_renewed || !matches!(&done, Err(failure) if failure.code == ROLLED_BACK) {
                        return done;
                    }
                    is_renewed = true;
                    self.channels.publish.send_replace(None);
                }
                VaultAccess::Daemon(stream) => {
                    match self.channels.end.run_until_cancelled(self.follow(stream)).await {
                        None => return Ok(()),
                        Some(Err(failure)) if failure.code != LISTENER_GONE => return Err(failure),
                        Some(_) => {
                            self.channels.publish.send_replace(None);
                            sleep(RETRY_INTERVAL).await;
                        }
                    }
                }
            }
        }
    }

    async fn follow(&self, mut stream: BufReader<LocalStream>) -> Result<(), Failure> {
        self.channels.publish.send_replace(Some(Arc::new(RemoteVault(self.profile.clone()))));
        let request =
            TimedRequest::new(Request::History(HistoryCommand::Listen { chats: true }), self.timeout);
        forward(&mut stream, &request, &self.channels.events).await
    }
}
