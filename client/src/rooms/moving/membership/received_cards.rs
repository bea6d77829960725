//! Decides whether a removal card counts, and closes the group if it does (spec/moving.md, "Removal cards").

use posthouse_crypto::verify;
use posthouse_spec::card::{Card, Removal};
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Millis, PublicKey, Signed};

use super::left_behind::{entered_leaves, is_alone, own_successor, rests_on_invitation, tell_stranded};
use super::{recovered, rules};
use crate::error::ClientError;
use crate::model::room::RoomEvent;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{devices, owners};
use crate::rooms::moving::{moved_accounts, returns};
use crate::rooms::teams::team_rule;
use crate::rooms::{closed, room_events};
use crate::vault::messages::order::EventTime;
use crate::vault::people::{requests, wanted_chains};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{member_since, memberships, removal_cards, room, successors};

/// Processes a card. If its device is unknown, the card waits for the sender's chain: nobody announces devices in a former room.
pub(crate) fn take_card(
    tx: &mut ClientTx<'_>,
    signed: &Signed<Removal>,
    received: Millis,
) -> Result<(), ClientError> {
    let Some((room, Removal { sender, device, .. })) = check_card(tx, signed, received)? else {
        return keep_with_invitation(tx, signed, received);
    };
    if devices::is_active(tx, &sender, &device)? {
        return obey_card(tx, room, signed, received);
    }
    // A device from a backup knows no members yet.
    let known = tx.account_of(&sender)?.map(|chain| chain.home().clone());
    let db = tx.vault.db()?;
    if let Some(home) = team_rule::homes(db, &room)?.get(&sender).or(known.as_ref()) {
        removal_cards::put_unverified(db, &sender, signed, received)?;
        wanted_chains::want(db, &sender, home)?;
        tx.work = true;
    }
    Ok(())
}

/// Keeps an inviter's card while their invitation can be accepted, which includes one that the user has declined.
fn keep_with_invitation(
    tx: &mut ClientTx<'_>,
    signed: &Signed<Removal>,
    received: Millis,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    if let Ok(Removal { room, sender, .. }) = signed.peek()
        && requests::by_room(db, &room)?.is_some_and(|request| request.account == sender)
        && requests::welcome(db, &room)?.is_some()
    {
        removal_cards::put_unverified(db, &sender, signed, received)?;
    }
    Ok(())
}

/// Processes the cards that have waited for the answer to their sender's invitation. They may still need the sender's chain.
pub(crate) fn after_joining(tx: &mut ClientTx<'_>, inviter: &AccountId) -> Result<(), ClientError> {
    for (signed, received) in removal_cards::take_unverified(tx.vault.db()?, inviter)? {
        take_card(tx, &signed, received)?;
    }
    Ok(())
}

/// Processes the cards that have waited for the chain of their sender.
pub(crate) fn take_waiting_cards(tx: &mut ClientTx<'_>, sender: &AccountId) -> Result<(), ClientError> {
    for (signed, received) in removal_cards::take_unverified(tx.vault.db()?, sender)? {
        if let Some((room, removal)) = check_card(tx, &signed, received)?
            && devices::is_active(tx, sender, &removal.device)?
        {
            obey_card(tx, room, &signed, received)?;
        } else {
            keep_with_invitation(tx, &signed, received)?;
        }
    }
    Ok(())
}

/// Returns a card and its room if the card counts, provided that its device is the sender's.
fn check_card(
    tx: &mut ClientTx<'_>,
    signed: &Signed<Removal>,
    received: Millis,
) -> Result<Option<(RoomRow, Removal)>, ClientError> {
    let Ok(removal @ Removal { room, account, time, sender, device }) = signed.peek() else {
        return Ok(None);
    };
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    if sender != own
        && verify(signed, &PublicKey::from(device)).is_ok()
        && let Some(room) = room::by_id(db, &room)?.filter(RoomRow::is_group)
        // The sender may know only a former room, which this account's removal has closed here.
        && room::by_id(db, &room.current)?.is_some_and(|current| !current.is_over())
        && last_admission(tx, &room, &sender)? <= time.min(received)
    {
        let counts = if memberships::belongs(tx.vault.db()?, &room, &sender)? {
            account == own && is_believed(tx, &room, &sender)?
                || [sender, own].contains(&account) && rests_on_invitation(tx, &room, &sender)?
        } else {
            account == own && recovered::believes(tx, &room, &sender)?
        };
        return Ok(counts.then_some((room, removal)));
    }
    Ok(None)
}

/// Returns the time of the admission that a card must be later than. The founder of a successor may have missed the removal, so
/// their invitation counts against another member's card only once an admin has followed, or the group has moved on from there.
fn last_admission(tx: &mut ClientTx<'_>, room: &RoomRow, sender: &AccountId) -> Result<Millis, ClientError> {
    let (own, db) = (tx.owner.account.id(), tx.vault.db()?);
    let Some(context) = owners::decided_context(db, &room.current)? else {
        return Ok(member_since::last(db, room)?);
    };
    let mut doubtful = Vec::new();
    // An admin in the current room has seen who was added again in its rivals.
    let entered = room::by_id(db, &room.current)?.map(|current| entered_leaves(tx, &current, &context));
    if entered.iter().flatten().all(|(_, account, role)| *account == own || *role == Role::Member) {
        let db = tx.vault.db()?;
        let ancestors = successors::ancestors(db, &room.current)?;
        doubtful = successors::former_rooms(db, &room.chat)?;
        doubtful.retain(|former| !ancestors.contains(former));
    }
    doubtful.extend(room.is_current().then_some(room.room));
    let mut void = Vec::new();
    for id in doubtful {
        let db = tx.vault.db()?;
        if member_since::of_room(db, &id)?.is_some()
            && let Some(successor) = room::by_id(db, &id)?
            && successors::has_moved(db, &id)?
        {
            let mut entered = entered_leaves(tx, &successor, &context);
            entered.retain(|(_, account, _)| *account != own);
            if let Some((_, founder, _)) = entered.first()
                && founder != sender
                && rules::is_founder_without_admins(&entered, founder)
            {
                void.push(id);
            }
        }
    }
    Ok(member_since::last_except(tx.vault.db()?, room, &void)?)
}

/// Closes the group, and passes the card on, because its sender may not know this account's newest devices.
fn obey_card(
    tx: &mut ClientTx<'_>,
    room: RoomRow,
    signed: &Signed<Removal>,
    received: Millis,
) -> Result<(), ClientError> {
    let current = if room.is_current() {
        Some(room)
    } else if let Some(current) = own_successor(tx, &room)? {
        is_alone(tx, &current)?.then_some(current)
    } else {
        None
    };
    let (Some(mut current), Ok(removal)) = (current, signed.peek()) else { return Ok(()) };
    if recovered::is_waiting(tx, &current)? {
        recovered::close(tx, &mut current)?;
    } else if returns::fall_back(tx, &current)? {
        return Ok(());
    } else {
        close_on_word_of(tx, &mut current, &removal)?;
        tell_stranded(tx, &current, false, received)?;
    }
    let own = tx.owner.account.now();
    // The copy is received later, so a date in the future would outweigh an addition in between.
    if own.devices().len() > 1 && removal.time <= received {
        moved_accounts::queue_card(tx.vault.db()?, &own, own.home(), &Card::Removal(signed.clone()))?;
        tx.work = true;
    }
    Ok(())
}

/// Checks whether a member's word for this account's removal counts. In a successor that no admin has entered, only the founder can tell.
fn is_believed(tx: &mut ClientTx<'_>, room: &RoomRow, sender: &AccountId) -> Result<bool, ClientError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    let Some(context) = owners::decided_context(db, &room.current)? else { return Ok(false) };
    let is_successor = room.is_current() && successors::has_moved(db, &room.room)?;
    // A device that waits to be let in has not seen whether its role has ended.
    let is_waiting = room.is_current() && room.state == RoomState::Broken;
    Ok(rules::may_remove(&context, sender, &own)
        || is_waiting && rules::could_have_removed(&context, sender, &own)
        || is_successor
            && context.role(&own) == Role::Member
            && rules::is_founder_without_admins(&entered_leaves(tx, room, &context), sender))
}

fn close_on_word_of(tx: &mut ClientTx<'_>, room: &mut RoomRow, card: &Removal) -> Result<(), ClientError> {
    let (own, sender) = (tx.owner.account.id(), room_events::name(tx, &card.sender)?);
    let reason = if card.account == own {
        format!("{sender} says that you were removed from the chat")
    } else {
        format!("{sender} was removed from the group, so their invitation does not count")
    };
    closed::close(tx, room, RoomState::Removed, &reason)?;
    let mut accounts = vec![card.account, own];
    accounts.dedup();
    let removed = RoomEvent::Removed { by: None, accounts };
    room_events::put(tx, &room.room, None, &removed, EventTime::Decided(None))
}
