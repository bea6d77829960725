//! The steps of `account move` and `account follow`. Each can be interrupted and repeated.

use std::time::Duration;

use posthouse_client::{ClientError, Move, NewPerson, WaitingChat};
use posthouse_runtime::time::{Instant, sleep};
use posthouse_spec::client::Refusal;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{Line, MoveProof, Moved};
use crate::session::vault_session::{RequestOptions, VaultSession};

/// Interval of checks whether a live sync has carried the chats over.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Time without progress after which the remaining chats are reported as waiting.
const STALL_TIMEOUT: Duration = Duration::from_secs(3);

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
    if before.alias != *alias && client.plan_move().await?.relay_answers {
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
        session.refresh(options, output).await?;
        client.waiting_chats().await?
    };
    output.line(Line::Moved(Moved { alias: client.whoami().await?.alias, waiting })).await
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
