//! The steps of `account move` and `account follow`. Each can be interrupted and repeated.

use std::time::Duration;

use posthouse_client::{ClientError, Move, NewPerson, WaitingChat};
use posthouse_runtime::time::{Instant, sleep};
use posthouse_spec::client::Refusal;
use tokio_util::sync::CancellationToken;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{Line, MoveProof, Moved};
use crate::session::vault_session::{RequestOptions, VaultSession};

/// Interval of checks whether a live sync has carried the chats over.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Time without progress after which the remaining chats are reported as waiting.
const STALL_TIMEOUT: Duration = Duration::from_secs(3);
/// Number of invitations for which a short sync is enough.
const SMALL_BACKLOG: u64 = 8;
/// Time without progress after which the other invitations are left to the next sync. It is above the longest delay of a retry.
const BACKLOG_TIMEOUT: Duration = Duration::from_secs(45);

/// What the person has answered to a [`MoveProof`].
pub(super) struct ProofAnswer {
    pub(super) send_code_to: Option<String>,
    pub(super) code: Option<String>,
    pub(super) signing_in: bool,
}

/// Moves the account, or reports what the new relay wants first. If the vault becomes a new device, it gets `device_name`.
pub(super) async fn run(
    session: &VaultSession,
    to: Move<'_>,
    answer: ProofAnswer,
    device_name: Option<&str>,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let client = session.client();
    let (alias, relay_url, invite) = (to.alias, to.relay_url, to.invite);
    let person = || client.new_person_at(alias, relay_url, invite);
    if let Some(code) = &answer.code {
        person().await?.enter_code(code).await?;
    }
    if answer.signing_in && !person().await?.has_signed_in().await? {
        return output.line(Line::MoveProof { proof: MoveProof::Waiting }).await;
    }
    let before = client.whoami().await?;
    // An attempt without the code would only count against the relay's rate limit.
    if answer.send_code_to.is_some()
        && answer.code.is_none()
        && before.alias.domain != alias.domain
        && let person = person().await?
        && person.rules().await?.registration == "code"
    {
        let proof = begin_proof(&person, answer.send_code_to, invite).await?;
        return output.line(Line::MoveProof { proof }).await;
    }
    if before.alias != *alias && !client.is_copy() && client.plan_move().await?.relay_answers {
        // This only empties the old mailbox. No answer of the old relay may stop the move.
        let _ = session.refresh(options, output).await;
    }
    match Box::pin(client.move_account(to)).await {
        Err(ClientError::Refused { reason: Refusal::ProofRequired, .. }) => {
            let proof = begin_proof(&person().await?, answer.send_code_to, invite).await?;
            return output.line(Line::MoveProof { proof }).await;
        }
        moved => moved?,
    }
    let device = client.whoami().await?.device;
    if let Some(name) = device_name.filter(|_| device != before.device) {
        client.name_device(&device.to_string(), name).await?;
    }
    finish(session, options, output).await
}

/// Lets the chats follow to the new relay, and reports those that have not.
pub(super) async fn finish(
    session: &VaultSession,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let client = session.client();
    let waiting = if session.live().is_some() {
        watch_chats(session, options).await?
    } else {
        Box::pin(send_backlog(session, options, output)).await?;
        session.refresh(options, output).await?;
        client.waiting_chats().await?
    };
    output.line(Line::Moved(Moved { alias: client.whoami().await?.alias, waiting })).await
}

/// Stays connected while the invitations of a move, or of a large team, make progress. A live sync goes on by itself.
pub(super) async fn send_backlog(
    session: &VaultSession,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let client = session.client();
    let mut left = client.move_backlog().await?;
    if left <= SMALL_BACKLOG || options.offline || session.live().is_some() {
        return Ok(());
    }
    output
        .warn("move-continues", format!("sending {left} invitations, which takes up to a minute per hundred"))
        .await?;
    let end = CancellationToken::new();
    let watch = async {
        let mut progressed = Instant::now();
        while left > 0 && progressed.elapsed() < BACKLOG_TIMEOUT {
            sleep(POLL_INTERVAL).await;
            let now = client.move_backlog().await?;
            if now != left {
                (progressed, left) = (Instant::now(), now);
            }
        }
        end.cancel();
        Ok(())
    };
    tokio::try_join!(session.sync_until(end.clone(), output), watch).map(drop)
}

async fn watch_chats(session: &VaultSession, options: RequestOptions) -> Result<Vec<WaitingChat>, Failure> {
    let (started, mut progressed, mut fewest) = (Instant::now(), Instant::now(), usize::MAX);
    loop {
        let waiting = session.client().waiting_chats().await?;
        if waiting.len() < fewest {
            (progressed, fewest) = (Instant::now(), waiting.len());
        }
        if waiting.is_empty() || progressed.elapsed() >= STALL_TIMEOUT || started.elapsed() >= options.timeout
        {
            return Ok(waiting);
        }
        sleep(POLL_INTERVAL).await;
    }
}

async fn begin_proof(
    person: &NewPerson,
    send_code_to: Option<String>,
    invite: Option<&str>,
) -> Result<MoveProof, ClientError> {
    let rules = person.rules().await?;
    if rules.registration == "sign-in" {
        let begun = person.sign_in().await?;
        return Ok(MoveProof::SignIn { url: begun.url, code: begun.code, interval_ms: begun.interval_ms });
    }
    let Some(address) = send_code_to else { return Ok(MoveProof::Address { channels: rules.channels }) };
    person.send_code(address.trim(), invite).await?;
    Ok(MoveProof::Code { address })
}
