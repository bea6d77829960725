//! Submits own commits: a commit is stored before it is sent, sent until there is a decision, and
//! merged only with that decision.

use std::fmt;
use std::time::Duration;

use posthouse_crypto::room::member::PendingCommit;
use posthouse_spec::account::DeviceProof;
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, CommitRequest, CommitResponse};
use posthouse_spec::room::{CommitClaim, CommitUpload, Decided, WelcomeBundle};
use posthouse_spec::{Malformed, Millis, RoomId};
use reqwest::Method;

use super::decisions;
use super::key_packages::CheckedKeyPackage;
use crate::clock;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::verification;
use crate::model::event::Event;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::vault::Tx;
use crate::vault::account::owner::Owner;
use crate::vault::rooms::own_commits::OwnCommit;
use crate::vault::rooms::{own_commits, room};

/// Description of the request in error texts.
const DOING: &str = "have the room's hub decide a change";
/// Time before a superseded commit is sent again. The decision for the faster one arrives through
/// the mailbox earlier.
const SUPERSEDED_WAIT: Duration = Duration::from_secs(15);

/// Result of submitting a commit.
pub(crate) enum CommitOutcome {
    /// The hub decided the commit, and it is merged.
    Decided(Vec<Event>),
    /// The hub may have decided another commit. The decision arrives through the mailbox.
    Superseded(String),
    /// The hub refused the commit.
    Refused(ClientError),
}

/// Stores a new commit, with the Welcome for the devices that it adds.
pub(crate) fn store(
    tx: &mut Tx<'_>,
    owner: &Owner,
    room: &RoomId,
    proposed: PendingCommit,
    fit: &[CheckedKeyPackage],
) -> Result<OwnCommit, ClientError> {
    let claim = CommitClaim { room: *room, epoch: proposed.epoch, commit: proposed.hash };
    let bundle = |welcome: Vec<u8>| -> Result<WelcomeBundle, Malformed> {
        Ok(WelcomeBundle {
            welcome: Octets::new(welcome)?,
            group_info: Octets::new(proposed.uploaded_info)?,
            invited: List::new(fit.iter().map(|fit| fit.invited.clone()).collect())?,
        })
    };
    // Devices that rejoin need the newest group info: the one in the Welcome, or this one.
    let entrance = proposed.welcome.is_none().then(|| Octets::new(proposed.entrance));
    let mut proofs: Vec<DeviceProof> = Vec::new();
    for proof in fit.iter().filter_map(|fit| fit.proof.clone()) {
        if !proofs.contains(&proof) {
            proofs.push(proof);
        }
    }
    let too_large = |fault: Malformed| failed("make a change of a room", &fault);
    let upload = CommitUpload {
        claim: owner.device.sign(&claim),
        commit: Octets::new(proposed.commit).map_err(too_large)?,
        welcome: proposed.welcome.map(bundle).transpose().map_err(too_large)?,
        group_info: entrance.transpose().map_err(too_large)?,
        proofs: (!proofs.is_empty()).then(|| List::new(proofs)).transpose().map_err(too_large)?,
    };
    let (epoch, hash) = (proposed.epoch, proposed.hash);
    let commit = OwnCommit { room: *room, epoch, hash, upload, again: Millis::default() };
    own_commits::put(tx.db()?, &commit)?;
    Ok(commit)
}

/// Sends a commit, and merges it if the hub has decided it.
///
/// # Errors
/// The hub's answer is unknown. The same commit will be sent again.
pub(crate) async fn submit(context: &Context, commit: &OwnCommit) -> Result<CommitOutcome, ClientError> {
    match upload(context, commit).await {
        Ok(decided) => finish(context, &commit.room, &decided).await.map(CommitOutcome::Decided),
        Err(error) if error.is_temporary() => Err(error),
        Err(error) => match &error {
            // If this device is no longer on the roster, it may have been removed after its commit
            // was decided.
            ClientError::Refused { reason: Refusal::StaleEpoch | Refusal::NotMember, .. } => {
                tracing::debug!(room = %commit.room, epoch = %commit.epoch, "another commit was faster");
                let again =
                    clock::now().after(u64::try_from(SUPERSEDED_WAIT.as_millis()).unwrap_or_default());
                let mut tx = context.vault.begin().await?;
                own_commits::put_off(tx.db()?, &commit.room, again)?;
                tx.commit().await?;
                Ok(CommitOutcome::Superseded(error.to_string()))
            }
            ClientError::Refused { .. } => Ok(CommitOutcome::Refused(error)),
            _ => Err(error),
        },
    }
}

async fn upload(context: &Context, commit: &OwnCommit) -> Result<Decided, ClientError> {
    let request = CommitRequest { upload: Base64::of(&commit.upload) };
    let path = format!("/v1/rooms/{}/commits", commit.room);
    // It travels to the relay, and from there to the hub.
    let bytes = 2 * request.upload.0.len();
    let answer: CommitResponse =
        context.relay.ask_large(&context.owner, DOING, Method::POST, &path, Some(&request), bytes).await?;
    let fault = |fault: Malformed| context.relay.wrong(DOING, &format!("the decision: {fault}"));
    answer.decided.read().map_err(fault)
}

/// Merges a commit that the hub has decided.
pub(crate) async fn finish(
    context: &Context,
    id: &RoomId,
    decided: &Decided,
) -> Result<Vec<Event>, ClientError> {
    let mut asked = false;
    loop {
        let mut tx = ClientTx::begin(context).await?;
        let row = room::by_id(tx.vault.db()?, id)?;
        let mut row =
            row.ok_or_else(|| VaultError::Content("the room of an own commit is missing".to_owned()))?;
        match decisions::take_own(&mut tx, &mut row, decided)? {
            ItemOutcome::Done => {
                let (events, work) = tx.commit().await?;
                if work {
                    context.signals.want_work();
                }
                context.signals.connection.notify_one();
                return Ok(events);
            }
            // The hub has replaced a key since its manifest was pinned here.
            ItemOutcome::Later if !asked => {
                tx.commit().await?;
                verification::relay_for(context, &row.hub, decided).await?;
                asked = true;
            }
            ItemOutcome::Later => {
                return Err(context.relay.wrong(DOING, "the decision is newer than the manifest of its hub"));
            }
        }
    }
}

/// Checks whether a refused commit may succeed with other key packages.
pub(crate) fn lacks_ticket(error: &ClientError) -> bool {
    matches!(error, ClientError::Refused { reason: Refusal::NoTicket, .. })
}

/// Drops an own commit that will never be decided.
pub(crate) fn drop_own(tx: &mut Tx<'_>, id: &RoomId) -> Result<(), ClientError> {
    let (room, keys) = tx.room(id)?;
    room.drop_own(keys).map_err(|error| failed("drop a change of a room", &error))?;
    Ok(own_commits::remove(tx.db()?, id)?)
}

/// Returns the error of a room operation that failed.
pub(crate) fn failed(doing: &str, why: &dyn fmt::Display) -> ClientError {
    ClientError::Room { doing: doing.to_owned(), why: why.to_string() }
}
