//! Joins a room by an invitation that was accepted.

use std::collections::BTreeSet;

use posthouse_crypto::room::member::Room;
use posthouse_crypto::{Account, Verified};
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::policy::Member;
use posthouse_spec::room::{Decision, RoomKind};
use posthouse_spec::{AccountId, Millis, RoomId};

use super::devices::Urgency;
use super::{device_checks, devices, leaving, link_joins};
use crate::error::ClientError;
use crate::model::message::MessageState;
use crate::model::room::{RoomEvent, counted};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::decisions::is_hub;
use crate::rooms::commits::{after_commit, leaf_renewal};
use crate::rooms::inbound::decrypt::{drain, drain_with};
use crate::rooms::moving::{lineage, membership, offers, returns, switch};
use crate::rooms::profiles::introduction;
use crate::rooms::repair::lost_messages;
use crate::rooms::room_events;
use crate::rooms::room_events::emit_room_changed;
use crate::vault::account::records;
use crate::vault::delivery::missing;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::messages::message;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::order::{self, EventTime};
use crate::vault::messages::signed_contents;
use crate::vault::people::requests;
use crate::vault::people::requests::RequestRow;
use crate::vault::rooms::passed_history;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{
    claimed_ancestors, direct_rooms, foreign_devices, lost_states, member_since, members, own_commits, room,
    roster_checks, successors,
};

/// Age up to which an invitation is taken to be followed by all later commits, milliseconds.
const FRESH_MS: u64 = 60_000;

/// Joins a room, and processes the deferred items. The hub's decision must have been checked.
///
/// # Errors
/// [`ClientError::Room`]: the invitation is invalid. Then the transaction must be dropped.
pub(crate) fn join(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    welcome: &WelcomeDelivery,
    inviter: &Account,
    hub: &Verified<Manifest>,
    decision: &Decision,
) -> Result<(), ClientError> {
    let invalid = |why: String| ClientError::Room {
        doing: format!("join the room to which {} invited", request.alias),
        why,
    };
    let state = Room::join(tx.vault.keys_with_packages()?, &welcome.welcome, &welcome.group_info)
        .map_err(|error| invalid(error.to_string()))?;
    let account = tx.owner.account.now();
    let own = request.account == account.id();
    check(&state, request, own, welcome, hub, decision).map_err(invalid)?;
    let previous = successors::find(tx.vault.db()?, &request.room)?.map(|succession| succession.previous);
    let known_as = request.continues.or(previous).unwrap_or(request.room);
    let was_left = membership::apply::is_left(tx, &known_as)?;
    returns::before_joining(tx, request, welcome, &known_as)?;
    let before = room::by_id(tx.vault.db()?, &request.room)?;
    let is_back = before.as_ref().is_some_and(|before| !before.is_over());
    let chat_before = room::current(tx.vault.db()?, &known_as)?.or(before.clone());
    let was_member = chat_before.as_ref().is_some_and(|before| !before.is_over());
    if let Some(left) = chat_before.as_ref().filter(|before| before.state == RoomState::Left) {
        leaving::drop_later_messages(tx, left, welcome)?;
    }
    let has_asked = roster_checks::find_lacking(tx.vault.db()?, &request.room)?.is_some();
    check_leaves(&state, &account, inviter, is_back || has_asked).map_err(invalid)?;
    // If a device of this account is in the room already, there is no new member.
    let (own, device) = (account.id(), tx.owner.device.device_id());
    let members: Vec<Member> = state.leaves().iter().map(|leaf| leaf.member.clone()).collect();
    let is_invited = |member: &Member| welcome.invited.iter().any(|invited| invited.device == member.device);
    let further =
        members.iter().any(|member| member.account == own && member.device != device && !is_invited(member));
    let replaces_device = replaces_device(tx, request, welcome, chat_before.as_ref(), &members)?;
    let other = members.iter().map(|member| member.account).find(|member| *member != own);
    let peer = (state.context().kind == RoomKind::Direct).then(|| other.unwrap_or(request.account));
    if before.as_ref().is_some_and(|before| before.peer != peer) {
        // The hub of a former direct room could otherwise take the other person's place.
        return Err(invalid("it has the id of a chat with somebody else".to_owned()));
    }
    let is_readmitted = is_back
        && (has_asked || account.homes().len() > 1)
        && members::find(tx.vault.db()?, &request.room, &request.account)?.is_some();
    let room = RoomRow {
        room: state.id(),
        chat: state.id(),
        current: state.id(),
        kind: state.context().kind,
        suite: state.suite(),
        state: RoomState::Active,
        peer,
        hub: hub.domain.clone(),
        epoch: state.epoch(),
        first_epoch: state.epoch(),
        manifest: decision.manifest,
        reason: None,
    };
    let lacks_settings = (has_asked || request.account == own)
        && state.context().role(&request.account) < state.context().policy.change;
    tx.vault.put_room(state);
    let now = tx.now;
    room::insert(tx.vault.db()?, &room, now)?;
    roster_checks::log_commit(tx.vault.db()?, &room.room, decision.epoch, &decision.commit)?;
    roster_checks::end_lacking(tx.vault.db()?, &room.room)?;
    link_joins::note_entry(tx, welcome)?;
    if peer == Some(request.account) && requests::is_consented(tx.vault.db()?, &request.room)? {
        introduction::after_accepting(tx, &request.alias)?;
    }
    let may_be_lost = requests::is_from_before_restore(tx.vault.db()?, &request.room)?;
    // The line of a move follows that of its offer.
    let invited = requests::offers(tx.vault.db()?, &known_as)?.is_empty().then_some(decision.time).flatten();
    requests::remove(tx.vault.db()?, &request.room)?;
    let mut room = enter_chat(tx, room, before.as_ref(), &known_as, &members, invited)?;
    if room.is_group() {
        // Rejoining a closed room is a new admission, even if a successor that this device founded has kept the chat open.
        let is_back_in_room = before.as_ref().is_some_and(RoomRow::is_over)
            && chat_before.as_ref().is_some_and(|current| current.first_epoch.0 == 0);
        record_entry(tx, &room, welcome, decision, was_left, was_member && !is_back_in_room)?;
        if !was_member {
            passed_history::set_adder(tx.vault.db()?, &room.room, &request.account)?;
            // A former member does not know what was deleted or edited in their absence.
            signed_contents::clear(tx.vault.db()?, &room.chat)?;
        }
    }
    // What was sent to a device that the account has lost is for this one now.
    let is_only_device = members
        .iter()
        .all(|member| member.account != own || member.device == device || !account.is_active(&member.device));
    if has_asked || replaces_device || is_only_device && was_member {
        members::backdate_stay(tx.vault.db()?, &room.room, &device)?;
    }
    let has_old_settings = chat_before.is_some() && (!was_member || lacks_settings);
    ask_for_missed(tx, &room, replaces_device || has_old_settings)?;
    for member in members.iter().filter(|member| member.account != request.account) {
        device_checks::refresh_newcomer(tx, member)?;
    }
    if room.kind != RoomKind::Own {
        leaf_renewal::after_joining(tx, &room)?;
    }
    foreign_devices::check_later(tx.vault.db()?, &room.room)?;
    compare_if_late(tx, &room, welcome, may_be_lost)?;
    tx.work = true;
    if let Some(peer) = &peer {
        drop_unpublished_room(tx, peer)?;
    } else if !further && request.continues.is_none() && !is_readmitted {
        let by = request.account;
        // A former member is back only because of the inviter.
        let is_author = chat_before.is_some() && !was_member
            || !membership::commits::may_repeat_addition(welcome, decision, &own);
        let told = RoomEvent::Added { by: is_author.then_some(by), accounts: vec![own] };
        let time = EventTime::At { time: order::believed(decision.time, welcome.received), id: None };
        room_events::put(tx, &room.room, Some(by), &told, time)?;
    }
    tx.joining = Some(room.room);
    drain(tx, &mut room)?;
    drain_with(tx, &peer.unwrap_or(request.account))?;
    membership::received_cards::after_joining(tx, &request.account)?;
    let room = room::by_id(tx.vault.db()?, &room.room)?.unwrap_or(room);
    if room.is_over() {
        // The removal has waited with the invitation.
        return emit_room_changed(tx, &room);
    }
    offers::reconsider(tx, &room)?;
    devices::reconcile(tx, &room.room, &own, Urgency::Soon)?;
    if welcome.claim.peek().is_ok_and(|claim| !inviter.is_active(&claim.device)) {
        // The device that replaces it was announced when this one was not in the room yet.
        devices::reconcile(tx, &room.room, &inviter.id(), Urgency::Soon)?;
    }
    if request.dropped > 0 && room.kind != RoomKind::Own {
        report_dropped(tx, &room, request)?;
    }
    emit_room_changed(tx, &room)
}

/// Checks whether a recovered device, or the account's only one, enters a chat of the account for the first time, by the invitation of
/// another account. The earlier devices may be lost even if they are not revoked, and this device's receipts would cover what waits for them.
fn replaces_device(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    welcome: &WelcomeDelivery,
    chat: Option<&RoomRow>,
    leaves: &[Member],
) -> Result<bool, ClientError> {
    let (own, device) = (tx.owner.account.now(), tx.owner.device.device_id());
    if request.account == own.id() || !own.was_recovered(&device) && own.devices().len() > 1 {
        return Ok(false);
    }
    let is_earlier = |leaf: &Member| {
        leaf.account == own.id()
            && leaf.device != device
            && welcome.invited.iter().all(|invited| invited.device != leaf.device)
    };
    match chat {
        Some(chat) => lineage::is_new_device(tx, chat),
        None => Ok(leaves.iter().any(is_earlier)),
    }
}

/// Asks the others for their markers and settings if this device is behind, or has dropped items with a declined invitation. They cannot
/// know either.
fn ask_for_missed(tx: &mut ClientTx<'_>, room: &RoomRow, is_behind: bool) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    let was_declined = room.is_group() && records::find(db, &format!("refused/{}", room.room))?.is_some();
    if is_behind || was_declined {
        sent_counts::want_marker(db, &room.room, Marker::Asking)?;
    }
    if was_declined {
        lost_states::begin(db, &room.room, false, tx.now)?;
    }
    Ok(())
}

/// Stores when this device has entered a room of a group, and which ancestors the invitation names.
fn record_entry(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    welcome: &WelcomeDelivery,
    decision: &Decision,
    was_left: bool,
    was_member: bool,
) -> Result<(), ClientError> {
    let time = order::believed(decision.time, welcome.received);
    membership::apply::joined(tx, &room.chat, time, was_left)?;
    // An own message proves nothing here, because it may be from before a removal.
    let is_further_device = lineage::committers(tx, &room.room).contains(&tx.owner.account.id());
    if !was_member && !is_further_device {
        member_since::put(tx.vault.db()?, &room.room, time, tx.now)?;
    }
    if let Some(continues) = welcome.claim.peek().ok().and_then(|claim| claim.continues)
        && continues.room == room.room
    {
        claimed_ancestors::put(tx.vault.db()?, &continues)?;
    }
    Ok(())
}

/// Stores the members of a joined room, and makes it a part of its chat. `before` is what was known of it, and
/// `known_as` is the room that it continues, or else itself.
fn enter_chat(
    tx: &mut ClientTx<'_>,
    room: RoomRow,
    before: Option<&RoomRow>,
    known_as: &RoomId,
    leaves: &[Member],
    invited: Option<Millis>,
) -> Result<RoomRow, ClientError> {
    let id = room.room;
    if let Some(before) = before {
        if before.is_over() {
            missing::forget(tx.vault.db()?, &id)?;
        }
        if before.is_current() {
            compare_members(tx, before, leaves)?;
        }
    }
    after_commit::record(tx, &id)?;
    if room.is_group() {
        switch::relink_as_of(tx, known_as, invited)?;
    }
    let room = room::by_id(tx.vault.db()?, &id)?.unwrap_or(room);
    if room.is_current() {
        switch::end_reentries(tx, &room, &room)?;
        membership::apply::enforce(tx, &room)?;
        lost_messages::compare(tx, &id)?;
    }
    returns::reopen(tx, &room, before.is_some_and(RoomRow::is_over))?;
    Ok(room)
}

/// Stores and shows who has come and gone while this device was out of the current room.
fn compare_members(tx: &mut ClientTx<'_>, room: &RoomRow, leaves: &[Member]) -> Result<(), ClientError> {
    let before = members::list(tx.vault.db()?, &room.room)?;
    let mut now: BTreeSet<_> = leaves.iter().map(|leaf| leaf.account).collect();
    let gone: Vec<_> = before
        .iter()
        .map(|member| (member.row.account, member.row.role))
        .filter(|(account, _)| !now.remove(account))
        .collect();
    let came = membership::commits::conclude(tx, room, &Vec::from_iter(now), &gone)?;
    let gone: Vec<_> = gone.into_iter().map(|(account, _)| account).collect();
    // Without itself among the members, the device has nothing to compare with.
    if came.contains(&tx.owner.account.id()) {
        return Ok(());
    }
    membership::newcomers::note(tx, room, came.iter().copied().collect())?;
    let removed = (!gone.is_empty()).then_some(RoomEvent::Removed { by: None, accounts: gone });
    let added = (!came.is_empty()).then_some(RoomEvent::Added { by: None, accounts: came });
    for event in [removed, added].iter().flatten() {
        room_events::put(tx, &room.room, None, event, EventTime::Decided(None))?;
    }
    Ok(())
}

/// Checks that the room is the one of the invitation, and that its hub has decided it. `own` says
/// whether the inviter is a device of this account.
fn check(
    state: &Room,
    request: &RequestRow,
    own: bool,
    welcome: &WelcomeDelivery,
    hub: &Verified<Manifest>,
    decision: &Decision,
) -> Result<(), String> {
    if state.id() != welcome.room {
        return Err("the invitation is for another room than it says".to_owned());
    }
    match state.context().kind {
        RoomKind::Own if !own => {
            return Err("another account invites to a room of this account's own devices".to_owned());
        }
        kind if kind != request.kind => {
            return Err(format!("the invitation was to a room of kind {}, and this is {kind}", request.kind));
        }
        _ => {}
    }
    if !is_hub(hub, &state.context().ordering.leader) {
        return Err(format!("the room is ordered by another relay than {}", hub.domain));
    }
    if decision.room != welcome.room || decision.epoch.next() != state.epoch() {
        return Err("the hub's decision is not the one that led to this invitation".to_owned());
    }
    Ok(())
}

/// Checks that the inviter is in the room and may invite, and that all devices of the inviter and
/// of this account belong to their accounts. Other members are checked when they send a message.
fn check_leaves(state: &Room, own: &Account, inviter: &Account, is_back: bool) -> Result<(), String> {
    let (context, members) = (state.context(), state.leaves());
    for leaf in members {
        let member = &leaf.member;
        let (owner, whose) = match member.account {
            account if account == inviter.id() => (inviter, "the inviter"),
            account if account == own.id() => (own, "this account, which it names"),
            // An own device invites to direct rooms with other accounts.
            _ if context.kind == RoomKind::Direct && inviter.id() != own.id() => {
                return Err("there is another account in the room".to_owned());
            }
            _ => continue,
        };
        // The head of an active device may be on a branch that has lost since.
        let is_theirs =
            owner.is_active(&member.device) || owner.held(&member.device, leaf.claim.seq, &leaf.claim.head);
        if !is_theirs || !owner.was_at(&member.home) {
            return Err(format!("a device in the room does not belong to {whose}"));
        }
    }
    if !members.iter().any(|leaf| leaf.member.account == inviter.id()) {
        return Err("the inviter is not in the room".to_owned());
    }
    // Any member may add further devices of a member, or replace the leaves of one who has moved.
    let there = members.iter().filter(|leaf| leaf.member.account == own.id()).count() > 1;
    if !there && !is_back && !context.may_bring(&inviter.id()) {
        return Err("the inviter may not add anybody to the room".to_owned());
    }
    Ok(())
}

/// Deletes a direct room that was created here and to which the peer was not invited yet.
fn drop_unpublished_room(tx: &mut ClientTx<'_>, peer: &AccountId) -> Result<(), ClientError> {
    let Some(founding) = direct_rooms::find(tx.vault.db()?, peer)? else { return Ok(()) };
    if let Some((room, _)) = founding.room {
        if own_commits::of_room(tx.vault.db()?, &room)?.is_some() {
            // The hub may have decided the commit already. It is asked again, and then there are
            // two rooms.
            return Ok(());
        }
        tx.vault.delete_room(&room)?;
        room::remove(tx.vault.db()?, &room)?;
    }
    direct_rooms::remove(tx.vault.db()?, peer)?;
    Ok(())
}

fn report_dropped(tx: &mut ClientTx<'_>, room: &RoomRow, request: &RequestRow) -> Result<(), ClientError> {
    let reason = format!(
        "{} that arrived before you accepted the request exceeded this device's limit; ask the sender to \
         send again what is missing",
        counted(request.dropped, "message")
    );
    let line = Incoming {
        room: &room.chat,
        peer: room.peer.as_ref(),
        account: None,
        id: None,
        own: false,
        sent: tx.now,
        written: None,
        content: None,
        body: None,
        mentioned: false,
        state: MessageState::Undecryptable,
        reason: Some(&reason),
        body_hash: None,
    };
    let now = tx.now;
    if let Some(local) = message::insert_incoming(tx.vault.db()?, &line, now)? {
        tx.emit_message(local)?;
    }
    Ok(())
}

/// Compares a group with the relay if its invitation has waited. Later commits may have expired, or a restore may have lost the room.
fn compare_if_late(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    welcome: &WelcomeDelivery,
    may_be_lost: bool,
) -> Result<(), ClientError> {
    if may_be_lost {
        roster_checks::suspect(tx.vault.db()?, Some(&room.room), tx.now)?;
    }
    if room.is_group() && (may_be_lost || tx.time() > welcome.received.after(FRESH_MS)) {
        tx.compare_rooms_soon()?;
    }
    Ok(())
}
