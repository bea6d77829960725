//! Creates a direct room: looks up the peer, claims key packages, publishes the room, invites the
//! peer, and merges the hub's decision.
//!
//! Each step is durable before the next one starts, and can be repeated: the claim keeps its nonce,
//! the room its id, the commit its bytes. So the creation continues after a crash at any point, and
//! creates nothing twice.

use posthouse_crypto::room::member::{CommitContents, Room};
use posthouse_crypto::{KnownAccount, Verified, lineage};
use posthouse_spec::client::Refusal;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::{RelayRef, RoomContext, RoomKind, Suite};
use posthouse_spec::{AccountId, Alias, DeviceId, ManifestSeq, RoomId};
use rusqlite::Connection;

use super::key_packages::{CheckedKeyPackage, ClaimTarget, DEFAULT_SUITE, check_key_packages, leaf_identity};
use super::own_commit::{CommitOutcome, failed, lacks_ticket};
use super::{create, key_packages, own_commit};
use crate::clock;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::{first_contact, verification};
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::rooms::members::welcome::is_invited;
use crate::vault::people::requests::Answer;
use crate::vault::people::{contacts, requests};
use crate::vault::rooms::direct_rooms::PendingDirectRoom;
use crate::vault::rooms::own_commits::OwnCommit;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{direct_rooms, key_package_claims, own_commits, room};

/// Maximum number of invitations before the waiting messages fail.
const MAX_ATTEMPTS: u64 = 3;

/// Result of [`provide`].
pub(crate) enum DirectRoomOutcome {
    /// There is a room, or there will be one through an invitation that was received.
    Ready(Vec<Event>),
    /// There is no room yet, for this reason.
    Waiting(String),
}

/// Ensures that there is a room with the account behind an alias.
///
/// # Errors
/// If [`ClientError::is_temporary`], a retry may succeed. All other errors are permanent.
pub(crate) async fn provide(context: &Context, alias: &Alias) -> Result<DirectRoomOutcome, ClientError> {
    Box::pin(provide_with(context, verification::look_up(context, alias).await?)).await
}

/// Does the same as [`provide`] for a contact, if possible without a look-up.
pub(crate) async fn renew(context: &Context, known: KnownAccount) -> Result<DirectRoomOutcome, ClientError> {
    let peer = known.account.id();
    let is_current = *known.account.home() == known.alias.domain
        && direct_rooms::find(context.vault.read().await?.db()?, &peer)?.is_none()
        && key_packages::confirm_devices(context, &ClaimTarget::all(&known), None, DEFAULT_SUITE).await?;
    let known = if is_current { known } else { verification::look_up(context, &known.alias).await? };
    let outcome = Box::pin(provide_with(context, known)).await?;
    if matches!(outcome, DirectRoomOutcome::Ready(_)) {
        // Their own invitation may have made the claim needless.
        key_packages::forget(context, None, &peer).await?;
    }
    Ok(outcome)
}

async fn provide_with(context: &Context, known: KnownAccount) -> Result<DirectRoomOutcome, ClientError> {
    let (alias, peer) = (&known.alias, known.account.id());
    if let Some(why) = first_contact::distrust_reason(context, &alias.domain, &peer).await? {
        return Ok(DirectRoomOutcome::Waiting(why));
    }
    let Some(_founder) = context.founders.enter(peer) else {
        return Ok(DirectRoomOutcome::Waiting("a chat with them is already being created".to_owned()));
    };
    if !begin(context, &known).await? {
        return Ok(DirectRoomOutcome::Ready(Vec::new()));
    }
    complete(context, &known).await
}

/// Takes the steps after [`begin`]. An invitation to a chat with the same person may arrive between any two of them. It then takes the
/// place of the new room, so that the next step fails although nothing is wrong.
pub(crate) async fn complete(
    context: &Context,
    known: &KnownAccount,
) -> Result<DirectRoomOutcome, ClientError> {
    let (peer, outcome) = (known.account.id(), Box::pin(take_steps(context, known)).await);
    let Err(error) = outcome else { return outcome };
    if direct_rooms::find(context.vault.read().await?.db()?, &peer)?.is_some() {
        return Err(error);
    }
    tracing::info!(%error, "a step of a new direct room has failed, but that room is no longer needed");
    key_packages::forget(context, None, &peer).await?;
    context.signals.want_work();
    Ok(DirectRoomOutcome::Ready(Vec::new()))
}

async fn take_steps(context: &Context, known: &KnownAccount) -> Result<DirectRoomOutcome, ClientError> {
    let (alias, peer) = (&known.alias, known.account.id());
    let founding = founding(context, &peer).await?;
    let (suite, fit) = claim_packages(context, known, &founding).await?;
    if fit.is_empty() {
        key_packages::forget(context, None, &peer).await?;
        return Ok(DirectRoomOutcome::Waiting(format!(
            "{alias} has no device that can be invited now; it will be retried with the next connection"
        )));
    }
    let hub = verification::relay(context, &context.owner.alias.domain).await?;
    let room = match founding.room {
        Some((room, _)) => room,
        None => found(context, &peer, &hub, suite).await?,
    };
    publish(context, &peer).await?;
    let fit = [fit, own_devices(context, &room, suite).await?].concat();
    let commit = match invite(context, &room, &fit).await {
        // These key packages will never work.
        Err(error @ ClientError::Room { .. }) => {
            key_packages::forget(context, None, &peer).await?;
            return Err(error);
        }
        invited => invited?,
    };
    match own_commit::submit(context, &commit).await? {
        CommitOutcome::Decided(events) => Ok(DirectRoomOutcome::Ready(events)),
        CommitOutcome::Superseded(why) => Ok(DirectRoomOutcome::Waiting(why)),
        CommitOutcome::Refused(error) => {
            handle_refusal(context, &founding.peer, founding.attempts, &room, error).await
        }
    }
}

/// Sends pending commits again, because an answer may have been lost.
pub(crate) async fn resume(context: &Context) -> Result<Vec<Event>, ClientError> {
    let waiting = own_commits::of_foundings(context.vault.read().await?.db()?)?;
    let mut events = Vec::new();
    for (peer, commit) in waiting {
        let Some(_founder) = context.founders.enter(peer) else { continue };
        if commit.again > clock::now() {
            continue;
        }
        match own_commit::submit(context, &commit).await? {
            CommitOutcome::Decided(told) => events.extend(told),
            CommitOutcome::Superseded(_) => {}
            CommitOutcome::Refused(error) => {
                let attempts = founding(context, &peer).await?.attempts;
                handle_refusal(context, &peer, attempts, &commit.room, error).await.map(drop)?;
            }
        }
    }
    Ok(events)
}

/// Stores the peer as a contact. Returns `false` if no new room is needed.
pub(crate) async fn begin(context: &Context, known: &KnownAccount) -> Result<bool, ClientError> {
    let peer = known.account.id();
    let mut tx = context.vault.begin().await?;
    if let Err(error) = verification::update_contact(tx.db()?, known) {
        // The record of an alias that now belongs to another account is kept.
        tx.commit().await?;
        return Err(error);
    }
    contacts::consent(tx.db()?, &peer)?;
    let needed = if is_invited(&mut tx, known)? {
        requests::answer(tx.db()?, &peer, Answer::Accepted)?;
        context.signals.want_work();
        false
    } else if room::direct(tx.db()?, &peer)?.is_some() {
        false
    } else {
        direct_rooms::begin(tx.db()?, &peer)?;
        true
    };
    tx.commit().await?;
    Ok(needed)
}

async fn founding(context: &Context, peer: &AccountId) -> Result<PendingDirectRoom, ClientError> {
    stored_founding(context.vault.read().await?.db()?, peer)
}

fn stored_founding(db: &Connection, peer: &AccountId) -> Result<PendingDirectRoom, ClientError> {
    Ok(direct_rooms::find(db, peer)?
        .ok_or_else(|| VaultError::Content("the record of a new direct room is missing".to_owned()))?)
}

/// Claims key packages of the peer's devices, and returns them with their ciphersuite. An existing
/// room determines the suite. A new room uses the suite in which more devices can be invited, and
/// the post-quantum one if both are equal: other clients may support only the mandatory suite.
async fn claim_packages(
    context: &Context,
    known: &KnownAccount,
    founding: &PendingDirectRoom,
) -> Result<(Suite, Vec<CheckedKeyPackage>), ClientError> {
    let (asked, account) = (ClaimTarget::all(known), &known.account);
    if let Some((room, _)) = &founding.room {
        let made = room::by_id(context.vault.read().await?.db()?, room)?;
        let suite = made.map_or(DEFAULT_SUITE, |room| room.suite);
        let packages = key_packages::claim(context, &asked, None, suite).await?;
        return Ok((suite, check_key_packages(&packages, account, suite)));
    }
    let packages = key_packages::claim(context, &asked, None, DEFAULT_SUITE).await?;
    let fit = check_key_packages(&packages, account, DEFAULT_SUITE);
    if fit.len() >= account.devices().len() {
        return Ok((DEFAULT_SUITE, fit));
    }
    let mandatory = match key_packages::claim(context, &asked, None, Suite::Classic).await {
        Ok(packages) => check_key_packages(&packages, account, Suite::Classic),
        Err(error) if fit.is_empty() || matches!(error, ClientError::Vault(_)) => return Err(error),
        Err(_) => Vec::new(),
    };
    Ok(if mandatory.len() > fit.len() { (Suite::Classic, mandatory) } else { (DEFAULT_SUITE, fit) })
}

/// Creates the room on this device.
pub(crate) async fn found(
    context: &Context,
    peer: &AccountId,
    hub: &Verified<Manifest>,
    suite: Suite,
) -> Result<RoomId, ClientError> {
    let id = RoomId::new(rand::random());
    let now = clock::now();
    let room_context = RoomContext::direct(RelayRef { domain: hub.domain.clone(), lineage: lineage(hub) });
    let mut tx = context.vault.begin().await?;
    // Without its record, nothing would ever finish or delete the room.
    stored_founding(tx.db()?, peer)?;
    let (room, group_info) = Room::found(
        tx.keys(),
        &leaf_identity(&context.owner),
        id,
        suite,
        &room_context,
        &mut rand::rng(),
        now,
    )
    .map_err(|error| failed("create a room", &error))?;
    let row = RoomRow {
        room: id,
        chat: id,
        current: id,
        kind: RoomKind::Direct,
        suite,
        state: RoomState::Founding,
        peer: Some(*peer),
        hub: hub.domain.clone(),
        epoch: room.epoch(),
        first_epoch: room.epoch(),
        manifest: ManifestSeq(0),
        reason: None,
    };
    room::insert(tx.db()?, &row, now)?;
    direct_rooms::set_room(tx.db()?, peer, &id, &group_info)?;
    tx.put_room(room);
    tx.commit().await?;
    Ok(id)
}

/// Claims key packages of this account's other devices, so that they are in the room from its first
/// message. Devices without key packages are added later.
async fn own_devices(
    context: &Context,
    room: &RoomId,
    suite: Suite,
) -> Result<Vec<CheckedKeyPackage>, ClientError> {
    let (account, own) = (context.owner.account.now(), context.owner.device.device_id());
    let others = account.devices().iter().map(|keys| keys.device).filter(|device| *device != own);
    let only: Vec<DeviceId> = others.collect();
    if only.is_empty() {
        return Ok(Vec::new());
    }
    let asked = ClaimTarget { account: &account, name: "the own devices".to_owned(), only: Some(only) };
    match key_packages::claim(context, &asked, Some(room), suite).await {
        Ok(packages) => Ok(check_key_packages(&packages, &account, suite)),
        Err(error @ ClientError::Vault(_)) => Err(error),
        Err(error) => {
            tracing::info!(%room, %error, "cannot add the own devices to a room yet");
            Ok(Vec::new())
        }
    }
}

/// Publishes the room to its hub.
async fn publish(context: &Context, peer: &AccountId) -> Result<(), ClientError> {
    let founding = founding(context, peer).await?;
    let Some((room, group_info)) = founding.room else { return Ok(()) };
    if founding.founded {
        return Ok(());
    }
    create::publish(context, &room, group_info).await?;
    let mut tx = context.vault.begin().await?;
    direct_rooms::set_founded(tx.db()?, peer, true)?;
    Ok(tx.commit().await?)
}

/// Makes the commit that adds the devices, or returns the one that was made before.
pub(crate) async fn invite(
    context: &Context,
    id: &RoomId,
    fit: &[CheckedKeyPackage],
) -> Result<OwnCommit, ClientError> {
    let mut tx = context.vault.begin().await?;
    if let Some(commit) = own_commits::of_room(tx.db()?, id)? {
        // Nothing was changed. But a transaction that is dropped forces the next one to reload the
        // MLS state.
        tx.commit().await?;
        return Ok(commit);
    }
    let (room, keys) = tx.room(id)?;
    let packages: Vec<Vec<u8>> = fit.iter().map(|fit| fit.bytes.clone()).collect();
    // This commit can renew the creator's leaf at no cost: see `leaf_renewal`.
    let contents = CommitContents { adds: packages, renew: !room.has_renewed(), ..CommitContents::default() };
    let proposed =
        room.propose(keys, &contents).map_err(|error| failed("invite them to the chat", &error))?;
    let commit = own_commit::store(&mut tx, &context.owner, id, proposed, fit)?;
    tx.commit().await?;
    Ok(commit)
}

/// Drops a commit that the hub refused. The next attempt makes a new one from a new claim.
async fn handle_refusal(
    context: &Context,
    peer: &AccountId,
    attempts: u64,
    id: &RoomId,
    refused: ClientError,
) -> Result<DirectRoomOutcome, ClientError> {
    let mut tx = context.vault.begin().await?;
    own_commit::drop_own(&mut tx, id)?;
    key_package_claims::remove(tx.db()?, None, peer)?;
    if matches!(refused, ClientError::Refused { reason: Refusal::UnknownRoom, .. }) {
        tracing::info!(room = %id, "the relay has lost a new room, so it is published again");
        direct_rooms::set_founded(tx.db()?, peer, false)?;
    }
    let attempts = attempts + 1;
    let is_last = attempts >= MAX_ATTEMPTS;
    // Their relay may only be too busy to answer the hub.
    let is_final = is_last && !lacks_ticket(&refused);
    // The next message to this person starts over.
    direct_rooms::set_attempts(tx.db()?, peer, if is_final { 0 } else { attempts })?;
    tx.commit().await?;
    if is_final {
        return Err(refused);
    }
    if !is_last {
        context.signals.want_work();
    }
    Ok(DirectRoomOutcome::Waiting(refused.to_string()))
}
