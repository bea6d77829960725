//! `account delete`: the account leaves its rooms, and its relay deletes it. Each step can be interrupted and repeated.

use std::time::Duration;

use clap::Subcommand;
use posthouse_client::{ChangeState, ClientError, DeviceFault};
use posthouse_runtime::time::{Instant, sleep};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::values::RecoveryWords;
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::{AccountDeleted, Line};
use crate::session::room_changes::{Watch, send_pending, wait_for_decisions};
use crate::session::vault_session::{RequestOptions, VaultSession};

/// End of the help of `account`.
pub(super) const EXAMPLES: &str =
    "Examples:\n  posthouse account delete\n  posthouse account delete --yes < words.txt";

/// Maximum number of attempts to remove all members of a group: others may add members in between.
const MAX_ROUNDS: usize = 4;
/// Interval of checks whether the relay has received everything.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// `account …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command")]
pub enum AccountCommand {
    /// Deletes the account for good, at its relay and for all others. Lists what will be deleted, asks, and needs the 24 words.
    #[command(
        after_help = "Examples:\n  posthouse account delete\n  posthouse account delete --yes --vault < words.txt\n\n\
If the command is interrupted, run it again. Your history on this machine stays unless you add --vault. Other people keep their copies."
    )]
    #[serde(rename = "account-delete")]
    #[schema(title = "account-deleted")]
    Delete {
        /// Does not ask.
        #[arg(long)]
        #[serde(skip)]
        yes: bool,
        /// Ends the groups of which you are the last owner: all members are removed from them.
        #[arg(long)]
        #[serde(default)]
        end_groups: bool,
        /// Deletes this machine's vault at the end, too, with all history.
        #[arg(long)]
        #[serde(skip)]
        vault: bool,
        /// The 24 words of the recovery code, unless the account is deleted already.
        #[arg(skip)]
        words: Option<RecoveryWords>,
    },
}

impl AccountCommand {
    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let Self::Delete { end_groups, words, yes: _, vault: _ } = self;
        let client = session.client();
        let deleted = match client.deleted().await? {
            Some(at) => at,
            None => {
                let words =
                    words.ok_or_else(|| Failure::from(ClientError::from(DeviceFault::WordsToDelete)))?;
                match client.prepare_deletion(&words.0).await? {
                    Some(at) => at,
                    None => {
                        let known = client.whoami().await?;
                        // A device that is not in the account cannot change its rooms.
                        if known.revoked.is_none() && known.restored.is_none() {
                            leave_rooms(session, end_groups, options, output).await?;
                        }
                        client.delete_account(&words.0).await?
                    }
                }
            }
        };
        let known = client.whoami().await?;
        let line = AccountDeleted { alias: known.alias, account: known.account, deleted, vault: None };
        output.line(Line::AccountDeleted(line)).await
    }
}

/// Leaves all groups, and waits until the relay has received that.
async fn leave_rooms(
    session: &VaultSession,
    end_groups: bool,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    // Another member may have become an owner meanwhile.
    session.refresh(options, output).await?;
    let mut rounds = 0;
    loop {
        let watch = Watch::begin(session);
        let changes = session.client().leave_all(end_groups).await?;
        if changes.is_empty() {
            break;
        }
        rounds += 1;
        let decided = wait_for_decisions(watch, changes, options, output).await?;
        let open = decided.iter().find(|status| status.state != ChangeState::Done);
        if let Some(open) = open.filter(|_| rounds >= MAX_ROUNDS) {
            let why = open.reason.as_deref().unwrap_or("its relay did not answer in time");
            let message =
                format!("a group could not be ended yet: {why}. Nothing was deleted; run the command again");
            return Err(Failure::new(Exit::Network, "waiting", message));
        }
    }
    send_pending(session, options, output).await?;
    let deadline = Instant::now() + options.timeout;
    while !session.client().is_all_sent().await? {
        if Instant::now() >= deadline {
            let message = "your relay has not taken yet that you leave your groups: nothing was deleted; run the command again";
            return Err(Failure::new(Exit::Network, "waiting", message));
        }
        sleep(POLL_INTERVAL).await;
    }
    Ok(())
}
