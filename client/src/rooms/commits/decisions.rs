//! Merges the commits that a room's hub has decided. This is the only way in which a room reaches
//! its next epoch.

use posthouse_crypto::room::RoomError;
use posthouse_crypto::{ProvenDevices, Verified, lineage};
use posthouse_spec::client::delivery::{DecidedDelivery, EpochEndDelivery};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::policy::{Change, Committer, PolicyRule};
use posthouse_spec::room::{Decided, Decision, RelayRef};
use posthouse_spec::{Domain, Epoch};

use super::after_commit;
use super::snapshot::RoomSnapshot;
use crate::error::ClientError;
use crate::identity::manifest_chain::SignatureCheck;
use crate::identity::{manifest_chain, verification};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::rooms::members::device_checks::Ownership;
use crate::rooms::members::devices::Urgency;
use crate::rooms::members::{device_checks, devices};
use crate::rooms::moving::returns;
use crate::rooms::repair::desync;
use crate::rooms::room_events::emit_room_changed;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::messages::order::EventTime;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{
    direct_rooms, epochs, key_package_claims, lost_states, own_commits, room, roster_checks,
};

/// Result of checking a decision.
enum DecisionCheck {
    /// The room's hub made the decision.
    Good,
    /// The hub's manifest is missing or too old.
    NeedsManifest,
    /// The decision is invalid, for this reason.
    Bad(String),
}

/// Processes a commit with its decision.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    delivery: &DecidedDelivery,
) -> Result<ItemOutcome, ClientError> {
    let Ok(decision) = delivery.decided.decision.peek() else {
        let detail = "received a malformed decision; it was dropped".to_owned();
        tx.notice("bad-decision", detail, Some(room.room));
        return Ok(ItemOutcome::Done);
    };
    if decision.epoch > room.epoch {
        // The relay delivers decisions in order, so an earlier one is missing or was deferred, too.
        tx.work = true;
        return Ok(ItemOutcome::Later);
    }
    if decision.epoch == room.epoch {
        match check(tx, room, &delivery.decided, &decision)? {
            DecisionCheck::Good => {
                if apply(tx, room, &delivery.decided, &decision)? == ItemOutcome::Later {
                    return Ok(ItemOutcome::Later);
                }
            }
            DecisionCheck::NeedsManifest => {
                tx.work = true;
                return Ok(ItemOutcome::Later);
            }
            DecisionCheck::Bad(why) => {
                let detail =
                    format!("received a decision that the room's hub did not make; it was dropped: {why}");
                tx.notice("bad-decision", detail, Some(room.room));
                return Ok(ItemOutcome::Done);
            }
        }
    }
    expect_epoch_ends(tx, room, decision.epoch, &delivery.relays)?;
    Ok(ItemOutcome::Done)
}

/// Checks whether a manifest belongs to the relay that a room names as its hub.
pub(crate) fn is_hub(manifest: &Verified<Manifest>, hub: &RelayRef) -> bool {
    manifest.domain == hub.domain && lineage(manifest) == hub.lineage
}

fn check(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    decided: &Decided,
    decision: &Decision,
) -> Result<DecisionCheck, ClientError> {
    let Some(manifest) = verification::pinned_relay(tx.vault.db()?, &room.hub)? else {
        return Ok(DecisionCheck::NeedsManifest);
    };
    let (state, _) = tx.vault.room(&room.room)?;
    if !is_hub(&manifest, &state.context().ordering.leader) {
        return Ok(DecisionCheck::Bad(format!(
            "{} is no longer the relay that the room names as its hub",
            room.hub
        )));
    }
    // Once a room has a decision under the hub's new key, the old key is no longer valid there.
    if decision.manifest < room.manifest && decision.epoch >= room.epoch {
        let why =
            format!("it names manifest {}, but the previous one named {}", decision.manifest, room.manifest);
        return Ok(DecisionCheck::Bad(why));
    }
    Ok(match manifest_chain::check_decision(tx.vault.db()?, &manifest, decided)? {
        SignatureCheck::Holds(decision) if decision.room == room.room => DecisionCheck::Good,
        SignatureCheck::Holds(_) => DecisionCheck::Bad("it is for another room".to_owned()),
        SignatureCheck::NeedsManifest => DecisionCheck::NeedsManifest,
        SignatureCheck::Bad(why) => DecisionCheck::Bad(why),
    })
}

/// Applies a checked decision. Returns [`ItemOutcome::Later`] if the commit adds a device that is not yet
/// known to belong to its account.
fn apply(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    decided: &Decided,
    decision: &Decision,
) -> Result<ItemOutcome, ClientError> {
    let own = own_commits::of_room(tx.vault.db()?, &room.room)?;
    let is_own = own.as_ref().is_some_and(|own| own.hash == decision.commit);
    // The own commit is the one by which this device rejoins the room.
    let is_back = is_own && room.state == RoomState::Broken;
    let remembered = if is_back { Some(RoomSnapshot::remembered(tx, room)?) } else { None };
    let (state, _) = tx.vault.room(&room.room)?;
    let before = remembered.unwrap_or_else(|| RoomSnapshot::of(state, own.is_some()));
    let change = match merge(tx, room, decided, is_own)? {
        MergeOutcome::Done(change) => *change,
        MergeOutcome::Later => {
            tx.work = true;
            return Ok(ItemOutcome::Later);
        }
        MergeOutcome::Foreign(who) => {
            let why = format!(
                "{} has added a device in the name of {who} that does not belong to them. No more messages \
                 will be sent here; continue in a new chat, at another relay if you can",
                room.hub
            );
            return desync::mark_broken(tx, room, &why).map(|()| ItemOutcome::Done);
        }
        MergeOutcome::Lost(error) => {
            let why = format!("this device cannot follow the room into its next epoch: {error}");
            return desync::mark_desynced(tx, room, &why).map(|()| ItemOutcome::Done);
        }
    };
    let epoch = tx.vault.room(&room.room)?.0.epoch();
    if own.is_some() {
        own_commits::remove(tx.vault.db()?, &room.room)?;
    }
    room::set_epoch(tx.vault.db()?, &room.room, epoch, decision.manifest)?;
    (room.epoch, room.manifest) = (epoch, decision.manifest);
    roster_checks::log_commit(tx.vault.db()?, &room.room, decision.epoch, &decision.commit)?;
    let ended = decision.time.map_or(tx.now, |time| time.min(tx.now));
    epochs::set_past(tx.vault.db()?, &room.room, decision.epoch, ended)?;
    if is_back {
        room::set_rejoined(tx.vault.db()?, &room.room, epoch)?;
        lost_states::remove(tx.vault.db()?, &room.room)?;
        (room.state, room.first_epoch, room.reason) = (RoomState::Active, epoch, None);
        if room.is_group() {
            // The device could not read the markers of the epochs that it has skipped.
            sent_counts::want_marker(tx.vault.db()?, &room.room, Marker::Asking)?;
        }
    }
    let founded = is_own && room.state == RoomState::Founding;
    if founded {
        room::set_state(tx.vault.db()?, &room.room, RoomState::Active, None)?;
        room.state = RoomState::Active;
        if let Some(peer) = &room.peer {
            direct_rooms::remove(tx.vault.db()?, peer)?;
            key_package_claims::remove(tx.vault.db()?, None, peer)?;
        }
    }
    after_commit::handle(tx, room, before, &change, is_own, EventTime::Decided(decision.time))?;
    if let Committer::Member(by) = &change.committer {
        returns::take_commit(tx, room, by, ended)?;
    }
    if founded {
        let own = tx.owner.account.id();
        key_package_claims::remove(tx.vault.db()?, Some(&room.room), &own)?;
        devices::reconcile(tx, &room.room, &own, Urgency::Now)?;
    }
    emit_room_changed(tx, room).map(|()| ItemOutcome::Done)
}

/// Result of merging a decided commit.
enum MergeOutcome {
    Done(Box<Change>),
    /// It is not known yet whether the added devices belong to their accounts.
    Later,
    /// An added device names this account, which does not have it.
    Foreign(String),
    /// This device cannot apply the commit.
    Lost(RoomError),
}

/// Merges a decided commit, if all devices that it adds belong to their accounts.
fn merge(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    decided: &Decided,
    is_own: bool,
) -> Result<MergeOutcome, ClientError> {
    if is_own {
        let (state, keys) = tx.vault.room(&room.room)?;
        return Ok(state
            .merge_own(keys)
            .map_or_else(MergeOutcome::Lost, |change| MergeOutcome::Done(Box::new(change))));
    }
    let proofs = decided.proofs.as_ref().map_or(&[][..], |proofs| &proofs[..]);
    let mut proven = ProvenDevices::check(proofs);
    loop {
        let mut unproven = Vec::new();
        let (state, keys) = tx.vault.room(&room.room)?;
        let merged = state.apply_if(keys, &decided.commit, |change| {
            unproven = proven.missing(&change.adds).into_iter().cloned().collect();
            match unproven.is_empty() {
                true => Ok(()),
                false => Err(RoomError::Policy(PolicyRule::UnprovenDevice)),
            }
        });
        if unproven.is_empty() {
            return Ok(merged.map_or_else(MergeOutcome::Lost, |change| MergeOutcome::Done(Box::new(change))));
        }
        match device_checks::check_added(tx, &mut proven, &unproven)? {
            Ownership::Confirmed => {}
            Ownership::Unknown => return Ok(MergeOutcome::Later),
            Ownership::Foreign(who) => return Ok(MergeOutcome::Foreign(who)),
        }
    }
}

/// Merges an own commit with the decision from the hub's answer, after the usual checks. Returns
/// [`ItemOutcome::Later`] if the stored manifest of the hub is too old.
pub(crate) fn take_own(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    decided: &Decided,
) -> Result<ItemOutcome, ClientError> {
    let decision = decided.decision.peek().map_err(|fault| invalid_decision(room, &fault.to_string()))?;
    if decision.epoch < room.epoch {
        return Ok(ItemOutcome::Done);
    }
    match check(tx, room, decided, &decision)? {
        DecisionCheck::Good if decision.epoch == room.epoch => apply(tx, room, decided, &decision),
        DecisionCheck::Good => {
            Err(invalid_decision(room, "it is for an epoch that the room has not reached"))
        }
        DecisionCheck::NeedsManifest => Ok(ItemOutcome::Later),
        DecisionCheck::Bad(why) => Err(invalid_decision(room, &why)),
    }
}

fn invalid_decision(room: &RoomRow, why: &str) -> ClientError {
    ClientError::Room { doing: format!("process the decision for room {}", room.room), why: why.to_owned() }
}

/// Records that a relay has sent its last message of an epoch.
pub(crate) fn epoch_end(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    end: &EpochEndDelivery,
) -> Result<ItemOutcome, ClientError> {
    if end.epoch >= room.first_epoch {
        epochs::set_ended(tx.vault.db()?, &room.room, end.epoch, &end.origin)?;
        forget_ended_epoch(tx, room, end.epoch)?;
    }
    Ok(ItemOutcome::Done)
}

fn expect_epoch_ends(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    epoch: Epoch,
    relays: &[Domain],
) -> Result<(), ClientError> {
    if epoch >= room.first_epoch && (epoch < room.epoch || room.is_over()) {
        epochs::expect(tx.vault.db()?, &room.room, epoch, relays)?;
        forget_ended_epoch(tx, room, epoch)?;
    }
    Ok(())
}

/// Deletes the secrets of a past epoch once no relay sends messages of it.
fn forget_ended_epoch(tx: &mut ClientTx<'_>, room: &RoomRow, epoch: Epoch) -> Result<(), ClientError> {
    let removed = room.is_over() && epoch == room.epoch;
    if (removed || epoch < room.epoch) && epochs::take_if_ended(tx.vault.db()?, &room.room, epoch)? {
        if removed {
            // No more items arrive for this room.
            return tx.vault.delete_room(&room.room);
        }
        let (state, keys) = match tx.vault.room(&room.room) {
            // The last epoch has ended before this one, and all secrets were deleted with it.
            Err(_) if room.is_over() => return Ok(()),
            opened => opened?,
        };
        state.forget_epoch(keys, epoch).map_err(|error| ClientError::Room {
            doing: format!("forget epoch {epoch} of room {}", room.room),
            why: error.to_string(),
        })?;
    }
    Ok(())
}
