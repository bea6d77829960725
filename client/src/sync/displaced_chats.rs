//! Brings this device back into its chats: after a move, or after a relay has lost a direct room.

use posthouse_crypto::KnownAccount;
use posthouse_spec::card::Card;
use posthouse_spec::client::Refusal;
use posthouse_spec::{AccountId, Millis, RoomId};

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::direct_room;
use crate::rooms::commits::direct_room::DirectRoomOutcome;
use crate::rooms::members::{devices, owners};
use crate::rooms::moving::successor::Purpose;
use crate::rooms::moving::{moved_accounts, overdue, successor, suspended_moves};
use crate::rooms::repair::lost_hub::{self, HubState};
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::people::contacts::{Contact, Relationship};
use crate::vault::people::{contacts, deleted_accounts, former_aliases, requests};
use crate::vault::rooms::displaced_chats::DisplacedChat;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{displaced_chats, members, room};

/// First delay before another attempt, milliseconds. It doubles with each one.
const FIRST_WAIT_MS: u64 = 15_000;
/// Delay after the relay's rate limit was reached, milliseconds.
const RATE_LIMIT_WAIT_MS: u64 = 5_000;
/// Maximum delay, milliseconds: a day.
const LONGEST_WAIT_MS: u64 = 24 * 60 * 60 * 1_000;
/// Maximum number of attempts: about three months.
const MAX_ATTEMPTS: u64 = 100;
/// Number of members who are asked in one attempt.
const ASKED_AT_ONCE: usize = 4;

/// Returns the attempts that are due.
pub(super) async fn due(context: &Context) -> Result<Vec<DisplacedChat>, ClientError> {
    let now = clock::now();
    let mut entries = displaced_chats::all(context.vault.read().await?.db()?)?;
    // A later time was set by a wrong clock.
    entries.retain(|entry| entry.due <= now || entry.due > now.after(LONGEST_WAIT_MS));
    Ok(entries)
}

pub(super) async fn attempt(
    context: &Context,
    emitter: &Emitter,
    mut entry: DisplacedChat,
) -> Result<(), ClientError> {
    let Some(room) = room::by_id(context.vault.read().await?.db()?, &entry.room)? else {
        return Ok(());
    };
    let tried = async {
        if let Some(peer) = &room.peer {
            return renew_direct(context, emitter, peer).await;
        }
        if entry.founds && room.state == RoomState::Broken {
            entry.founds = Box::pin(suspended_moves::own_suspension(context, &room.room)).await?.is_none();
        }
        enter_group(context, emitter, &entry).await
    };
    let tried = tried.await;
    let mut wait = (FIRST_WAIT_MS << entry.attempts.min(16)).min(LONGEST_WAIT_MS);
    let is_done = match tried {
        Err(error @ ClientError::Vault(_)) => return Err(error),
        Err(ClientError::Refused { reason: Refusal::RateLimited, .. }) => {
            wait = RATE_LIMIT_WAIT_MS;
            false
        }
        tried => {
            entry.attempts += 1;
            tried
                .inspect_err(
                    |error| tracing::info!(room = %entry.room, %error, "cannot enter a chat again yet"),
                )
                .unwrap_or(false)
        }
    };
    let mut tx = context.vault.begin().await?;
    if is_done || entry.attempts >= MAX_ATTEMPTS {
        displaced_chats::remove(tx.db()?, &entry.room)?;
    } else {
        displaced_chats::put(tx.db()?, &DisplacedChat { due: clock::now().after(wait), ..entry })?;
    }
    Ok(tx.commit().await?)
}

/// Founds a new room with a contact. Returns whether nothing is left to do.
async fn renew_direct(context: &Context, emitter: &Emitter, peer: &AccountId) -> Result<bool, ClientError> {
    let mut reader = context.vault.read().await?;
    let Some(Contact { alias: Some(alias), account, standing: Relationship::Contact, .. }) =
        contacts::by_account(reader.db()?, peer)?
    else {
        return Ok(true);
    };
    if deleted_accounts::find(reader.db()?, peer)?.is_some() {
        return Ok(true);
    }
    let has_room = room::direct(reader.db()?, peer)?.is_some();
    drop(reader);
    let known = KnownAccount { alias, account, bound: Millis::default() };
    if !has_room
        && let DirectRoomOutcome::Ready(events) = Box::pin(direct_room::renew(context, known)).await?
    {
        emitter.emit_all(events).await;
    }
    let mut tx = context.vault.begin().await?;
    let room = room::direct(tx.db()?, peer)?;
    if let Some(room) = &room {
        // The other person answers in the room in which this account wrote last.
        sent_counts::want_marker(tx.db()?, &room.room, Marker::Always)?;
    }
    tx.commit().await?;
    Ok(room.is_some())
}

/// Founds a successor of a group, or asks some members to replace this account's leaves. Returns whether nothing is left to do.
async fn enter_group(
    context: &Context,
    emitter: &Emitter,
    entry: &DisplacedChat,
) -> Result<bool, ClientError> {
    let is_within_reach = entry.founds && overdue::are_within_reach(context, &entry.room).await?;
    let mut tx = ClientTx::begin(context).await?;
    let room = match room::by_id(tx.vault.db()?, &entry.room)?.filter(RoomRow::is_current) {
        Some(room) if room.state == RoomState::Active && entry.founds => {
            let is_split = !requests::offers(tx.vault.db()?, &room.room)?.is_empty()
                && owners::is_owner(tx.vault.db()?, &room.room, &context.owner.account.id())?;
            let lacks_member = !overdue::unheard(tx.vault.db()?, &room)?.is_empty()
                || owners::is_orphaned(tx.vault.db()?, &room)?;
            let is_incomplete = lacks_member && is_within_reach && tx.is_live();
            if is_incomplete && is_invited(&mut tx, &room.room)? {
                return Ok(false);
            }
            let is_needed = is_split || is_incomplete || devices::has_stranded_owner(&mut tx, &room)?;
            if !is_needed && lost_hub::is_deserted(&mut tx, &room)? {
                tx.commit().await?;
                return Box::pin(replace_hub(context, emitter, &room.room)).await;
            }
            if !is_needed && lacks_member {
                return Ok(false);
            }
            is_needed.then_some(room)
        }
        room => room.filter(|room| room.state == RoomState::Broken),
    };
    match &room {
        Some(room) if entry.founds => successor::found(&mut tx, room, Purpose::Continue)?,
        Some(room) => ask_members(&mut tx, room, entry)?,
        None => {}
    }
    emitter.emit_all(tx.commit().await?.0).await;
    context.signals.want_work();
    Ok(room.is_none() || entry.founds)
}

/// Founds a successor if the hub confirms that it has lost a room. Returns whether nothing is left to do.
async fn replace_hub(context: &Context, emitter: &Emitter, id: &RoomId) -> Result<bool, ClientError> {
    let hub = lost_hub::probe(context, id).await?;
    let mut tx = ClientTx::begin(context).await?;
    let is_invited = is_invited(&mut tx, id)?;
    if hub == HubState::HasLostRoom
        && !is_invited
        && let Some(room) = room::by_id(tx.vault.db()?, id)?
        && lost_hub::is_deserted(&mut tx, &room)?
        && !owners::are_deleted(tx.vault.db()?, &room)?
    {
        successor::found(&mut tx, &room, Purpose::Heal)?;
    }
    emitter.emit_all(tx.commit().await?.0).await;
    context.signals.want_work();
    Ok(hub == HubState::Works || hub == HubState::HasLostRoom && !is_invited)
}

/// Checks whether another member has founded a successor of a room already.
fn is_invited(tx: &mut ClientTx<'_>, id: &RoomId) -> Result<bool, ClientError> {
    // An older invitation that is no offer is a removed person's.
    Ok(!requests::offers(tx.vault.db()?, id)?.is_empty()
        || requests::to_successors(tx.vault.db()?)?.iter().any(|request| {
            request.continues == Some(*id)
                && tx.now < tx.local_time(request.received).after(2 * FIRST_WAIT_MS)
        }))
}

/// Sends cards to the next few members. Owners and admins are first, and those at a relay that this account has left are last.
fn ask_members(tx: &mut ClientTx<'_>, room: &RoomRow, entry: &DisplacedChat) -> Result<(), ClientError> {
    let own = tx.owner.account.now();
    let readmit = entry.claim.clone().map(Card::Readmit).filter(|card| card.to_plaintext().is_ok());
    let Some(card) = readmit.or_else(|| moved_accounts::moved_card(&own)) else { return Ok(()) };
    let mut left = former_aliases::homes(tx.vault.db()?, &own)?;
    left.remove(own.home());
    let mut others = members::select(tx.vault.db()?, &room.room, Some(&room.chat))?;
    others.retain(|member| member.row.account != own.id());
    others.sort_by_key(|member| member.alias.as_ref().is_none_or(|alias| left.contains(&alias.domain)));
    let skipped = usize::try_from(entry.attempts).unwrap_or(0) * ASKED_AT_ONCE;
    for member in others.iter().cycle().skip(skipped).take(ASKED_AT_ONCE.min(others.len())) {
        if let Some(contact) = contacts::by_account(tx.vault.db()?, &member.row.account)?
            // The new relay would withhold their invitation.
            && contact.standing != Relationship::Blocked
        {
            moved_accounts::queue_card(tx.vault.db()?, &contact.account, contact.account.home(), &card)?;
        }
    }
    Ok(())
}
