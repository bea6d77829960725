//! The vault as a typed command uses it: opened with the options of the command line, with questions at the terminal.

use posthouse_client::{Profile, Unlock};
use posthouse_platform::access::VaultAccess;
use posthouse_platform::keeper::ConnectionKeeper;
use posthouse_service::command::{Request, TimedRequest};
use posthouse_service::failure::Failure;
use posthouse_service::output::channel::OutputItem;
use posthouse_service::output::line::Line;
use posthouse_service::platform::VaultChannels;

use crate::options::GlobalOptions;
use crate::output::{Output, question};
use crate::unlock;

/// The vault, opened by this process or by a running `listen`.
pub(crate) struct Vault(pub(crate) VaultAccess);

impl Vault {
    /// Opens the vault, and asks for its passphrase if that is needed.
    ///
    /// # Errors
    /// The vault cannot be opened, or is in use until the timeout.
    pub(crate) async fn open(profile: &Profile, global: &GlobalOptions) -> Result<Self, Failure> {
        Self::open_with(profile, global, &mut unlock::given(global), unlock::ask).await
    }

    /// Opens the vault as [`VaultAccess::open`] does.
    ///
    /// # Errors
    /// As for [`Self::open`], and those of `ask`.
    pub(crate) async fn open_with(
        profile: &Profile,
        global: &GlobalOptions,
        known: &mut Option<Unlock>,
        ask: impl AsyncFn(&Profile) -> Result<Unlock, Failure>,
    ) -> Result<Self, Failure> {
        VaultAccess::open(profile, global.timeout(), known, ask).await.map(Self)
    }

    /// Runs a command, asks its questions, and passes the rest of its output to `show`.
    ///
    /// # Errors
    /// The command fails, the `listen` has ended, or `show` fails.
    pub(crate) async fn run(
        &mut self,
        request: TimedRequest,
        output: &mut Output,
        mut show: impl FnMut(OutputItem, &mut Output) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        self.0.run(request, async |item| question::present(item, output, &mut show).await).await
    }

    /// Runs a command, prints its warnings, and returns its last other line.
    ///
    /// # Errors
    /// As for [`Self::run`].
    pub(crate) async fn result(
        &mut self,
        request: TimedRequest,
        output: &mut Output,
    ) -> Result<Option<Line>, Failure> {
        let mut last = None;
        let keep = |item, output: &mut Output| match item {
            OutputItem::Line(line) if !matches!(line, Line::Warning { .. }) => {
                last = Some(line);
                Ok(())
            }
            item => output.item(item),
        };
        self.run(request, output, keep).await?;
        Ok(last)
    }

    /// Closes the vault.
    ///
    /// # Errors
    /// The vault fails.
    pub(crate) async fn close(self) -> Result<(), Failure> {
        self.0.close().await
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
    let mut vault = Vault::open(profile, global).await?;
    let done = vault.run(global.timed(request), output, |item, output| output.item(item)).await;
    let done = match nothing {
        Some(text) if done.is_ok() => output.nothing(text),
        _ => done,
    };
    done.and(vault.close().await)
}

/// Returns what keeps the vault open for a command that runs until it is stopped.
pub(crate) fn keeper(profile: &Profile, global: &GlobalOptions, channels: VaultChannels) -> ConnectionKeeper {
    let (unlock, timeout) = (unlock::given(global), global.timeout());
    ConnectionKeeper { profile: profile.clone(), unlock, timeout, channels }
}
