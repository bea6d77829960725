//! `listen`: owns the vault and serves other commands, or follows the process that does until that ends.

use posthouse_client::{Client, Profile};
use posthouse_platform::access::{LISTENER_GONE, RETRY_INTERVAL, VaultAccess};
use posthouse_platform::daemon;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::{Request, recovery_code_warning};
use posthouse_service::failure::{Failure, ROLLED_BACK};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::options::GlobalOptions;
use crate::output::Output;
use crate::vault::Vault;

/// Prints events until `stop`.
///
/// # Errors
/// The vault cannot be opened, the live sync fails, or the output is closed.
pub(crate) async fn run(
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let mut is_renewed = false;
    loop {
        let Some(vault) = stop.run_until_cancelled(Vault::open(profile, global)).await else {
            return Ok(());
        };
        match vault? {
            Vault(VaultAccess::Local(client)) => {
                if let Some(warning) = recovery_code_warning(&client).await? {
                    output.line(&warning)?;
                }
                let done = own(client.clone(), profile, output, stop.child_token()).await;
                client.close().await?;
                // A vault that was rolled back becomes another device when it is opened again.
                if is_renewed || !matches!(&done, Err(failure) if failure.code == ROLLED_BACK) {
                    return done;
                }
                is_renewed = true;
            }
            mut daemon => {
                let request = global.timed(Request::History(HistoryCommand::Listen { chats: true }));
                let follow = daemon.run(request, output, |item, output| output.live(item));
                match stop.run_until_cancelled(follow).await {
                    // The other process has ended, and this one takes its place.
                    Some(Err(failure)) if failure.code == LISTENER_GONE => sleep(RETRY_INTERVAL).await,
                    followed => return followed.unwrap_or(Ok(())),
                }
            }
        }
    }
}

/// Owns the vault and prints its events, until `stop` or until the live sync ends.
///
/// # Errors
/// The socket cannot be created, the live sync fails, or the output is closed.
async fn own(
    client: Client,
    profile: &Profile,
    output: &mut Output,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let (vault, mut events) = daemon::start(client, profile, stop)?;
    let mut shown = Ok(());
    while let (Ok(()), Some(item)) = (&shown, events.recv().await) {
        shown = output.live(item);
    }
    let ended = vault.end().await;
    shown.and(ended)
}
