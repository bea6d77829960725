//! Leaves a room: the member signs a leave claim, and the client of any other member commits the
//! removal.
//!
//! Each of these clients waits for a random time, those of admins and owners a shorter one. If
//! another client was faster, there is nothing left to do.

use posthouse_crypto::room::commit_data;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::delivery::{Delivery, WelcomeDelivery};
use posthouse_spec::content::{Extras, MimiContent};
use posthouse_spec::room::{LeaveClaim, Role};
use posthouse_spec::{AccountId, Millis, PublicKey, RoomId, Signed};

use crate::error::ClientError;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::closed;
use crate::rooms::members::crowd;
use crate::rooms::moving::membership;
use crate::vault::delivery::outbox;
use crate::vault::messages::deferred;
use crate::vault::people::requests;
use crate::vault::rooms::members::Leaving;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{members, memberships, room, successors};

/// Number of waiting items that are read at once.
const PAGE: u32 = 64;
/// Maximum delay for admins and owners, milliseconds.
const MANAGERS_WAIT_MS: u64 = 1_000;
/// Minimum delay for other members, and the maximum that is added to it at random, milliseconds.
const OTHERS_WAIT_MS: u64 = 3_000;

/// Reason that is stored with a room that the user left.
pub(crate) const LEFT: &str = "you left the chat";

/// Processes a member's leave claim, which they made at `time`.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    sender: &AccountId,
    claim: Signed<LeaveClaim>,
    time: Millis,
) -> Result<(), ClientError> {
    // The commit that carries out the claim may have overtaken it.
    if room.is_over() || members::find(tx.vault.db()?, &room.room, sender)?.is_none() {
        return Ok(());
    }
    let (state, _) = tx.vault.room(&room.room)?;
    let goes = match claim.peek() {
        Ok(claimed) if claimed.account != *sender => {
            Err("it names another account than the sender".to_owned())
        }
        _ => state.check_leave(&claim).map_err(|error| error.to_string()),
    };
    match goes {
        Ok(leaves) if leaves.is_empty() => {
            tracing::info!(room = %room.room, "ignored a leave claim without effect");
            Ok(())
        }
        // Another device of this account left for all of them.
        Ok(_) if *sender == tx.owner.account.id() => close(tx, room, time),
        Ok(_) if !room.is_current() => {
            membership::apply::left(tx, room, sender, time)?;
            membership::apply::enforce(tx, room)
        }
        Ok(_) => {
            let own = tx.owner.account.id();
            let role = members::find(tx.vault.db()?, &room.room, &own)?.map(|member| member.role);
            let turn = crowd::delay(tx, &room.room)?;
            let due = tx.now.after(commit_delay(role.unwrap_or(Role::Member), rand::random()) + turn);
            let leaving = Leaving { account: *sender, claim, due, time };
            members::put_leaving(tx.vault.db()?, &room.room, &leaving)?;
            tx.work = true;
            Ok(())
        }
        Err(why) => {
            let detail = format!("received an invalid leave claim; it was dropped: {why}");
            tx.notice("bad-leave", detail, Some(room.room));
            Ok(())
        }
    }
}

/// Closes a room that the user has left at `time`. Repeated claims keep that time, so that they do not outweigh a later addition.
pub(crate) fn close(tx: &mut ClientTx<'_>, room: &mut RoomRow, time: Millis) -> Result<(), ClientError> {
    let mut own = memberships::of(tx.vault.db()?, &room.chat, &tx.owner.account.id())?.membership;
    own.time = own.time.max(time);
    memberships::put(tx.vault.db()?, &room.chat, &own, None)?;
    closed::close(tx, room, RoomState::Left, LEFT)
}

fn commit_delay(role: Role, chance: u16) -> u64 {
    let chance = u64::from(chance);
    match role {
        Role::Owner | Role::Admin => MANAGERS_WAIT_MS * chance / u64::from(u16::MAX),
        Role::Member => OTHERS_WAIT_MS + OTHERS_WAIT_MS * chance / u64::from(u16::MAX),
    }
}

/// Queues a leave claim of this account for the current state of the room.
pub(crate) fn queue_leave_claim(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let owner = tx.owner;
    let (state, _) = tx.vault.room(&room.room)?;
    let claim = state.leave_claim(&owner.device).map_err(|error| ClientError::Room {
        doing: format!("leave room {}", room.room),
        why: error.to_string(),
    })?;
    let left = memberships::of(tx.vault.db()?, &room.chat, &owner.account.id())?.membership.time;
    let extras = Extras { written: Some(left), ..Extras::default() };
    let content = MimiContent::leave(rand::random(), &claim).with_extras(&extras).to_cbor();
    tx.queue_control(&room.room, &content).map(drop)
}

/// Queues a new leave claim if this device is still in the room after a commit, unless one is still
/// waiting.
pub(crate) fn renew_leave_claim(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    if outbox::waits_in(tx.vault.db()?, &room.room)? {
        return Ok(());
    }
    queue_leave_claim(tx, room)
}

/// Returns the time of the decision to add an account that the commit of an invitation carries out.
pub(super) fn stated_addition(welcome: &WelcomeDelivery, account: &AccountId) -> Option<Millis> {
    let stated = commit_data(&welcome.decided.commit)?.memberships?;
    stated.iter().find(|added| added.account == *account).map(|added| added.time)
}

/// Drops the messages that have waited with an invitation, if it only repeats the membership that the user has ended in `left`. Members
/// do not stop sending while somebody who has left is in the room, so their authors may have known of the leave.
pub(crate) fn drop_later_messages(
    tx: &mut ClientTx<'_>,
    left: &RoomRow,
    welcome: &WelcomeDelivery,
) -> Result<(), ClientError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    let ended = memberships::of(db, &left.chat, &own)?.membership.time;
    let is_repetition =
        |welcome: &WelcomeDelivery| stated_addition(welcome, &own).is_some_and(|added| added <= ended);
    if !is_repetition(welcome) {
        return Ok(());
    }
    let mut after = 0;
    loop {
        let page = deferred::next(db, &welcome.room, after, PAGE)?;
        let Some(last) = page.last() else { return Ok(()) };
        after = last.id;
        for held in &page {
            match &held.item {
                Delivery::Message(_) => deferred::remove(db, held.id)?,
                // The remaining items belong to a new membership.
                Delivery::Welcome(later) if !is_repetition(later) => return Ok(()),
                _ => {}
            }
        }
    }
}

/// Processes the leave claim of a device that has missed commits. The card has no date, and in a former room its leaf may be older than a
/// later addition, so it counts only in the current room.
pub(crate) fn take_card(tx: &mut ClientTx<'_>, signed: Signed<LeaveClaim>) -> Result<(), ClientError> {
    if let Ok(LeaveClaim { room, account, home: None, .. }) = signed.peek()
        && let Some(mut room) = room::by_id(tx.vault.db()?, &room)?
        && room.is_group()
        && room.is_current()
        && tx.vault.room(&room.room).is_ok_and(|(state, _)| state.check_leave(&signed).is_ok())
    {
        let added = memberships::of(tx.vault.db()?, &room.chat, &account)?.membership.time;
        take(tx, &mut room, &account, signed, added)?;
    }
    Ok(())
}

/// Repeats the leave claim if the leaf that a roster still lists is the one that has left. A restore may have lost the claim, or it may
/// have expired. Returns `false` if it is another leaf.
pub(crate) fn repeat(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    listed: &[PublicKey],
) -> Result<bool, ClientError> {
    if !unconfirmed_leaves(tx, &room.room).iter().any(|key| listed.contains(key)) {
        return Ok(false);
    }
    // A client of 0.3.0 would take the repetition for an answer to the invitation to a successor.
    for request in requests::open(tx.vault.db()?)? {
        if successors::find(tx.vault.db()?, &request.room)?.is_some_and(|next| next.previous == room.room) {
            return Ok(true);
        }
    }
    renew_leave_claim(tx, room).map(|()| true)
}

/// Returns the leave claim for a card, by which a device that has missed commits leaves: it can no longer write in the room.
pub(crate) fn claim(tx: &mut ClientTx<'_>, room: &RoomId) -> Option<Signed<LeaveClaim>> {
    tx.vault.room(room).ok()?.0.leave_claim(&tx.owner.device).ok()
}

/// Returns the keys of this account's leaves in a room that it has left, until a commit has removed them.
pub(super) fn unconfirmed_leaves(tx: &mut ClientTx<'_>, room: &RoomId) -> Vec<PublicKey> {
    claim(tx, room).and_then(|claim| claim.peek().ok()).map_or_else(Vec::new, |claim| claim.leaves.into_vec())
}
