//! Compares this device's rooms with the relay's rosters (spec/rooms.md, "Comparing with the relay").
//!
//! A device that is on a roster and lacks the room asks its members for a new invitation. A device whose relay has lost commits of a
//! group continues it in a successor. So it does not matter why an invitation or a commit was lost.

use std::collections::BTreeMap;

use futures::future::join_all;
use posthouse_runtime::task::pause;
use posthouse_spec::card::Card;
use posthouse_spec::cbor::List;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, CompareRequest, CompareResponse, RoomList, RosterAccount};
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::room::Role;
use posthouse_spec::{Epoch, Millis, PublicKey, RoomId, Signed};
use reqwest::Method;
use rusqlite::Connection;

use super::emitter::Emitter;
use crate::clock;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::verification;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::decrypt;
use crate::rooms::members::crowd;
use crate::rooms::members::{leaving, owners};
use crate::rooms::moving::successor::Purpose;
use crate::rooms::moving::{membership, moved_accounts, moved_members, successor, suspended_moves};
use crate::vault::account::owner::Owner;
use crate::vault::account::records;
use crate::vault::delivery::missing;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::messages::deferred;
use crate::vault::people::{requests, suspensions, wanted_chains};
use crate::vault::rooms::displaced_chats::DisplacedChat;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::roster_checks::SuspectRoom;
use crate::vault::rooms::{
    contexts, displaced_chats, invite_links, lost_states, members, room, roster_checks, teams,
};

/// Interval between two comparisons for which there is no other reason, milliseconds: a day.
const INTERVAL_MS: u64 = 24 * 60 * 60 * 1_000;
/// First delay before the members are asked again, milliseconds. It doubles with each attempt, up to about 11 days.
const FIRST_WAIT_MS: u64 = 15_000;
/// Delay after a comparison that has failed or was interrupted, milliseconds.
const RETRY_MS: u64 = 30_000;
/// Number of members who are asked in one attempt.
const ASKED_AT_ONCE: usize = 4;
/// Time that a restored relay has to fetch lost commits from other relays, milliseconds.
const RECOVERY_MS: u64 = 30_000;
/// Maximum number of rooms that are compared.
const MAX_ROOMS: usize = 100_000;
/// Description of the requests in error texts.
const DOING: &str = "compare the rooms with the relay";

/// Checks whether the comparison of all rooms is due. A time far ahead was set by a wrong clock.
pub(super) fn is_due(db: &Connection, now: Millis) -> Result<bool, VaultError> {
    Ok(!(now.after(1)..=now.after(INTERVAL_MS)).contains(&roster_checks::due(db)?))
}

/// Compares all rooms.
pub(super) async fn compare_all(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    // This time stays if the request fails. An earlier one shows that another reason has come up meanwhile.
    let regular = clock::now().after(RETRY_MS);
    let mut tx = context.vault.begin().await?;
    roster_checks::set_due(tx.db()?, regular)?;
    tx.commit().await?;
    let listed = list(context).await?;
    let mut tx = context.vault.begin().await?;
    let (db, now) = (tx.db()?, clock::now());
    let hastened = Some(roster_checks::due(db)?).filter(|due| *due < regular);
    let (mut lacking, mut next) = (Vec::new(), hastened.unwrap_or(now.after(INTERVAL_MS)));
    for (id, epoch) in listed.iter().flatten() {
        pause().await;
        if is_lacking(db, id, *epoch)? {
            let (attempts, due) = roster_checks::find_lacking(db, id)?.unwrap_or_default();
            let due = if due <= now {
                lacking.push((*id, *epoch, attempts));
                let due = now.after(FIRST_WAIT_MS << attempts.min(16));
                roster_checks::put_lacking(db, id, attempts + 1, due)?;
                due
            } else {
                due
            };
            next = next.min(due);
        }
    }
    let mut overdue = Vec::new();
    if let Some(listed) = &listed {
        for (room, expected) in room::awaited_groups(db)? {
            if now < expected {
                next = next.min(expected);
            } else if !listed.contains_key(&room.room) {
                overdue.push(room);
            }
        }
        for room in room::open_chats(db)?.iter().filter(|room| room.state == RoomState::Active) {
            // Either this device or the relay has missed commits. The relay's log tells which.
            if listed.get(&room.room) != Some(&room.epoch) {
                lost_states::begin(db, &room.room, false, now.after(FIRST_WAIT_MS))?;
            }
        }
        if hastened.is_none() {
            deferred::clear_unknown(db)?;
        }
    }
    missing::ask_all_again(db, now)?;
    let has_been_away = roster_checks::has_been_away(db, now)?;
    let has_resumed = wanted_chains::resume(db)?;
    if wanted_chains::want_silent(db, &context.owner.account.id())? || has_resumed {
        context.signals.want_work();
    }
    roster_checks::set_done(db, now)?;
    if has_been_away {
        invite_links::set_doubted(db, None, context.owner.account.now().devices().len() > 1)?;
        invite_links::doubt_shared(db, &context.owner.account.id())?;
        teams::forget_choices(db)?;
        // Mail may have expired, in any chat.
        wanted_chains::want_members(db, &context.owner.account.id())?;
        let chats = room::open_chats(db)?.into_iter().map(|room| room.room);
        for room in chats.chain(room::device_room(db)?) {
            sent_counts::want_marker(db, &room, Marker::Asking)?;
        }
        context.signals.want_work();
    }
    roster_checks::set_due(db, next)?;
    tx.commit().await?;
    for (id, epoch, attempts) in lacking {
        ask_members(context, &id, epoch, attempts).await?;
    }
    for room in overdue {
        close_if_ended(context, emitter, &room).await?;
    }
    emitter.emit_all(Box::pin(suspended_moves::withdraw_moves(context)).await?).await;
    Ok(())
}

/// Closes a group for which this new device waits, if the account is no longer a member. The relay knows nothing of successors, so an
/// open invitation to one postpones this until the next comparison.
async fn close_if_ended(context: &Context, emitter: &Emitter, room: &RoomRow) -> Result<(), ClientError> {
    let state = CompareRequest { epoch: room.epoch, commits: Vec::new() };
    if compare(context, &room.room, &state).await?.is_some_and(|answer| answer.membership_ended) {
        let mut tx = ClientTx::begin(context).await?;
        if let Some(mut room) = room::by_id(tx.vault.db()?, &room.room)?
            && membership::recovered::is_waiting(&mut tx, &room)?
            && let invitations = requests::to_successors(tx.vault.db()?)?
            && invitations.iter().all(|request| request.continues != Some(room.room))
        {
            membership::recovered::close(&mut tx, &mut room)?;
        }
        emitter.emit_all(tx.commit().await?.0).await;
    }
    Ok(())
}

/// Returns the rooms on whose roster this device is, or `None` if the relay is too old to tell.
async fn list(context: &Context) -> Result<Option<BTreeMap<RoomId, Epoch>>, ClientError> {
    let mut rooms = BTreeMap::<RoomId, Epoch>::new();
    loop {
        let last = rooms.last_key_value().map(|(room, _)| *room);
        let path = last.map_or_else(|| "/v1/rooms".to_owned(), |last| format!("/v1/rooms?after={last}"));
        let Some(page) = if_supported(
            context.relay.ask::<RoomList>(&context.owner, DOING, Method::GET, &path, None::<&()>).await,
        )?
        else {
            return Ok(None);
        };
        if page.rooms.iter().all(|listed| Some(listed.room) <= last) || rooms.len() >= MAX_ROOMS {
            return Ok(Some(rooms));
        }
        rooms.extend(page.rooms.into_iter().map(|listed| (listed.room, listed.epoch)));
    }
}

fn if_supported<T>(answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
    match answer {
        Err(ClientError::Refused { reason: Refusal::NotFound, .. }) => Ok(None),
        answer => answer.map(Some),
    }
}

/// Checks whether this device is not in a room that lists it, and has no invitation that is open or was refused.
fn is_lacking(db: &Connection, id: &RoomId, epoch: Epoch) -> Result<bool, VaultError> {
    let is_missing = match room::by_id(db, id)? {
        Some(room) if room.state == RoomState::Removed => room.epoch.next() < epoch,
        Some(room) if room.state == RoomState::Left => {
            room.is_current() && !members::list(db, id)?.is_empty()
        }
        Some(room) => room.is_current() && room::is_awaited(db, &room.chat)?,
        None => true,
    };
    Ok(is_missing
        && requests::welcome(db, id)?.is_none()
        && records::find(db, &format!("refused/{id}"))?.is_none_or(|record| record.value.is_none()))
}

async fn compare(
    context: &Context,
    room: &RoomId,
    state: &CompareRequest,
) -> Result<Option<CompareResponse>, ClientError> {
    let path = format!("/v1/rooms/{room}/compare");
    if_supported(context.relay.ask(&context.owner, DOING, Method::POST, &path, Some(state)).await)
}

/// Returns the claim for a new leaf. Members accept it only if `leaves` names no leaf of the account's other devices.
fn renewal_claim(owner: &Owner, room: &RoomId, leaves: List<PublicKey, MAX_DEVICES>) -> Signed<LeaveClaim> {
    let (account, home) = (owner.account.id(), Some(owner.alias.domain.clone()));
    owner.device.sign(&LeaveClaim { room: *room, account, leaves, home, left: None })
}

/// Sends the next few members a claim with which any of them can replace this device's leaf. If the user has left the room, and was
/// not added again, it repeats the leave claim instead.
async fn ask_members(
    context: &Context,
    room: &RoomId,
    epoch: Epoch,
    attempts: u64,
) -> Result<(), ClientError> {
    let roster = compare(context, room, &CompareRequest { epoch: Epoch(0), commits: Vec::new() }).await?;
    let Some(CompareResponse { members, leaf_key: Some(key), .. }) = roster else { return Ok(()) };
    let leaves = List::new(Vec::from_iter(PublicKey::from_slice(&key.0))).unwrap_or_default();
    let mut tx = ClientTx::begin(context).await?;
    let card = match room::by_id(tx.vault.db()?, room)?.filter(|row| row.state == RoomState::Left) {
        Some(row) if leaving::repeat(&mut tx, &row, &leaves)? => {
            leaving::claim(&mut tx, room).filter(|_| epoch != row.epoch).map(Card::Leave)
        }
        Some(row) if epoch <= row.epoch.next() => None,
        _ => Some(Card::Readmit(renewal_claim(&context.owner, room, leaves))),
    };
    tx.commit().await?;
    context.signals.connection.notify_one();
    let Some(card) = card else { return Ok(()) };
    let own = context.owner.account.id();
    let mut others: Vec<_> =
        members.iter().filter(|member| member.account != own || members.len() == 1).collect();
    if matches!(card, Card::Readmit(_)) {
        others = without_suspended(context.vault.read().await?.db()?, others)?;
    }
    let skipped = usize::try_from(attempts).unwrap_or(0) * ASKED_AT_ONCE;
    let mut asked = Vec::new();
    for RosterAccount { account, home } in
        others.iter().copied().cycle().skip(skipped).take(ASKED_AT_ONCE.min(others.len()))
    {
        asked.push(verification::find_account(context, account, home));
    }
    let found = join_all(asked).await;
    let mut tx = context.vault.begin().await?;
    // The invitation may have come meanwhile.
    if is_lacking(tx.db()?, room, Epoch(u64::MAX))? {
        for member in found.into_iter().flatten().map(|found| found.known.account) {
            moved_accounts::queue_card(tx.db()?, &member, member.home(), &card)?;
        }
    }
    tx.commit().await?;
    context.signals.want_work();
    Ok(())
}

/// Leaves out those who are suspended at a former relay, unless nobody else remains. This device may not know of their readmission. It
/// would then neither follow their invitation nor ask for another one.
fn without_suspended<'a>(
    db: &Connection,
    members: Vec<&'a RosterAccount>,
) -> Result<Vec<&'a RosterAccount>, VaultError> {
    let mut trusted = Vec::new();
    for member in &members {
        if suspensions::relay(db, &member.account)?.is_none_or(|relay| relay == member.home) {
            trusted.push(*member);
        }
    }
    Ok(if trusted.is_empty() { members } else { trusted })
}

/// Asks the relay whether it has lost commits of a group, and if so, brings this device back into a room with the others.
pub(super) async fn examine(
    context: &Context,
    emitter: &Emitter,
    suspect: SuspectRoom,
) -> Result<(), ClientError> {
    let id = &suspect.room;
    let mut reader = context.vault.read().await?;
    let epoch = room::by_id(reader.db()?, id)?.map_or(Epoch(0), |room| room.epoch);
    let commits = roster_checks::commits(reader.db()?, id)?
        .iter()
        .map(|hash| Base64(hash.as_bytes().to_vec()))
        .collect();
    drop(reader);
    let answer = match compare(context, id, &CompareRequest { epoch, commits }).await {
        Err(error) if error.is_temporary() || matches!(error, ClientError::Vault(_)) => return Err(error),
        // A relay that cannot answer must not stop the group for ever.
        answer => answer.unwrap_or_default(),
    };
    let mut tx = ClientTx::begin(context).await?;
    let Some(mut room) = room::by_id(tx.vault.db()?, id)?.filter(RoomRow::is_current) else {
        return Ok(());
    };
    if let Some(answer) = answer.as_ref().filter(|answer| answer.kept.is_some() && suspect.kept.is_none()) {
        let roster: Vec<_> = answer.members.iter().map(|member| member.account).collect();
        membership::left_behind::note_lost_removals(&mut tx, &room, &roster)?;
    }
    match answer
        .and_then(|answer| Some((answer.kept?, answer.known)))
        .filter(|_| room.state == RoomState::Active)
    {
        Some((kept, is_known)) => recover(
            &mut tx,
            &room,
            SuspectRoom { kept: Some(kept), ..suspect },
            is_known,
            suspect.kept.is_some(),
        )?,
        None => {
            roster_checks::end_suspicion(tx.vault.db()?, id)?;
            if room.state == RoomState::Active {
                decrypt::drain_or_rejoin(&mut tx, &mut room)?;
            }
        }
    }
    emitter.emit_all(tx.commit().await?.0).await;
    context.signals.want_work();
    context.signals.connection.notify_one();
    Ok(())
}

/// Acts on a confirmed loss. `has_waited` means that other relays and members have had their time to repair it.
fn recover(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    suspect: SuspectRoom,
    is_known: bool,
    has_waited: bool,
) -> Result<(), ClientError> {
    let (id, own, now) = (&room.room, &tx.owner.alias.domain, tx.now);
    let (kept, members) = (suspect.kept.unwrap_or(Epoch(0)), members::list(tx.vault.db()?, id)?);
    if room.hub != *own && !is_known {
        // Only an invitation tells this relay of the room again.
        let device = tx.owner.device.device_id();
        let leaf = tx.vault.room(id)?.0.members().into_iter().find(|leaf| leaf.member.device == device);
        let leaves = List::new(Vec::from_iter(leaf.map(|leaf| leaf.claim.leaf_key))).unwrap_or_default();
        let claim = Some(renewal_claim(tx.owner, id, leaves));
        displaced_chats::put(
            tx.vault.db()?,
            &DisplacedChat { room: *id, claim, founds: false, attempts: 0, due: Millis(0) },
        )?;
        roster_checks::end_suspicion(tx.vault.db()?, id)?;
        return Ok(room::set_awaited(tx.vault.db()?, id, now)?);
    }
    let invitations = requests::to_successors(tx.vault.db()?)?;
    let is_invited = invitations.iter().any(|request| {
        request.continues == Some(*id) && now < tx.local_time(request.received).after(RECOVERY_MS)
    });
    if room.hub != *own || has_waited && (is_invited || owners::are_deleted(tx.vault.db()?, room)?) {
        // The relay catches up with the hub, another member has been faster, or a person has to take the group over.
        let wait = (now.0.saturating_sub(suspect.since.0) / 2).clamp(2_000, 4 * RECOVERY_MS);
        return Ok(roster_checks::set_kept(tx.vault.db()?, id, kept, now.after(wait))?);
    }
    let role = contexts::newest(tx.vault.db()?, id)?
        .map_or(Role::Member, |context| context.role(&tx.owner.account.id()));
    let can_recover = is_known && members.iter().any(|member| member.row.home != *own);
    let wait = moved_members::founding_delay(role, members.len(), crowd::of(tx, id)?)
        + if can_recover { RECOVERY_MS } else { 0 };
    roster_checks::set_kept(tx.vault.db()?, id, kept, now.after(wait))?;
    if has_waited {
        successor::found(tx, room, Purpose::Heal)?;
    }
    Ok(())
}
