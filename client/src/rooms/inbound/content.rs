//! What was in a seal: who really sent it, and what it is.
//!
//! A leaf only says whose it is. Until the account's chain is here and has the device, what it sent waits, opened, rather
//! than be shown as somebody's.

use posthouse_crypto::message_id;
use posthouse_runtime::task::pause;
use posthouse_spec::cbor::{Cbor as _, Malformed};
use posthouse_spec::content::{Count, Extras, MimiContent, Unread};
use posthouse_spec::room::{RoomContext, RoomKind};
use posthouse_spec::{AccountId, Domain, Millis};

use super::authorship::Authorship;
use super::{authorship, chain_news, facts, message_actions, slots};
use crate::error::ClientError;
use crate::model::body::MessageBody;
use crate::model::message::MessageState;
use crate::model::room_summary::RoomState;
use crate::rooms::calls;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::growth;
use crate::rooms::members::crowd;
use crate::rooms::members::{admin_links, bans, devices, leaving};
use crate::rooms::moving::{former_rooms, membership, moved_members, overdue, postponed, rights, twin_chats};
use crate::rooms::newcomer_history::{self, passed, signature};
use crate::rooms::own_devices::{clearing, device_room, device_room_history, notes, timers};
use crate::rooms::profiles::{introduction, mention_secret, profile};
use crate::rooms::repair::{counts, lost_messages, undecrypted};
use crate::rooms::room_events;
use crate::rooms::teams::{group_mentions, team_choice, team_leavers};
use crate::vault::account::records;
use crate::vault::messages::early_read_marks::ReadMark;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{early_read_marks, message, signed_contents, unattributed};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::{contacts, suspensions, wanted_chains};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{expected_arrivals, memberships, room};

/// Opened messages of one room that wait for a chain, items.
const MAX_UNATTRIBUTED: u64 = 1_000;
/// The same in a crowded group, whose newcomers need a while to fetch all chains.
const MAX_UNATTRIBUTED_IN_CROWD: u64 = 10_000;
/// The share of the former that postponed messages may take.
const MAX_POSTPONED: u64 = MAX_UNATTRIBUTED / 2;

/// What is said of a message of a device that its account does not have.
const UNLISTED: &str =
    "a message from a device that is not on its account's device list; the author is unknown";
/// What is said of a message that a device sent after its revocation.
const REVOKED: &str = "a message from a revoked device; the author is unknown";
/// What is said of a message in a moved group whose author may no longer write.
const OVERTAKEN: &str = "a message that arrived after its author had lost permission to post here";

/// Takes an opened message: at once where its sender is known, and else when they are.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: Unattributed,
) -> Result<(), ClientError> {
    let chain = tx.account_of(&message.account)?;
    let authorship = authorship::of_message(tx, &message, chain.as_deref())?;
    let content = MimiContent::from_cbor(&message.content);
    // Before the author is judged: their device may be missing only from the chain that is known here.
    if let Ok(content) = &content {
        if let Some(Ok(Unread { chain: Some(news), .. })) = content.as_unread() {
            if tx.note_control(&message)?.is_some() {
                chain_news::take(tx, room, &news)?;
            }
            return Ok(());
        }
        if let (Some(chain), Ok(Extras { head: Some(head), .. })) = (&chain, content.extras())
            && authorship != Authorship::Revoked
        {
            chain_news::take_head(tx, &message, chain, head)?;
        }
    }
    if authorship == Authorship::Confirmed {
        if suspensions::relay(tx.vault.db()?, &message.account)?.as_ref() == Some(&message.home) {
            // A relay does not announce the end of a suspension.
            wanted_chains::want(tx.vault.db()?, &message.account, &message.home)?;
            tx.work = true;
        }
        return store_or_postpone(tx, room, &message, content.ok());
    }
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, &message.account)?;
    if standing == Relationship::Blocked {
        return Ok(());
    }
    if authorship == Authorship::Revoked {
        return refuse(tx, room, &message, REVOKED);
    }
    let waiting = unattributed::count(tx.vault.db()?, &room.room)?;
    if waiting >= MAX_UNATTRIBUTED_IN_CROWD
        || waiting >= MAX_UNATTRIBUTED && crowd::of(tx, &room.room)?.is_none()
    {
        let reason = "too many messages are waiting from people whose accounts could not be fetched; ask the sender \
             to resend this one";
        return refuse(tx, room, &message, reason);
    }
    unattributed::push(tx.vault.db()?, &message)?;
    wanted_chains::want(tx.vault.db()?, &message.account, &message.home)?;
    tx.work = true;
    Ok(())
}

/// Takes what waited for an account's chain from the relay `home`: it is here now, or cannot be had, and `why` says so.
pub(crate) async fn attribute(
    tx: &mut ClientTx<'_>,
    account: &AccountId,
    home: &Domain,
    why: Option<&str>,
) -> Result<(), ClientError> {
    room_events::rename(tx, account)?;
    let chain = tx.account_of(account)?;
    for message in unattributed::take(tx.vault.db()?, account, home)? {
        pause().await;
        let Some(mut room) = room::by_id(tx.vault.db()?, &message.room)? else { continue };
        let reason = match (authorship::of_message(tx, &message, chain.as_deref())?, why) {
            (Authorship::Confirmed, _) => {
                store_or_postpone(tx, &mut room, &message, MimiContent::from_cbor(&message.content).ok())?;
                continue;
            }
            (Authorship::Revoked, _) => REVOKED.to_owned(),
            (Authorship::Unlisted, Some(why)) => {
                format!("a message from a sender who could not be identified: {why}")
            }
            (Authorship::Unlisted, None) => UNLISTED.to_owned(),
        };
        refuse(tx, &room, &message, &reason)?;
    }
    passed::attribute(tx, account, home).await
}

fn store_or_postpone(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: &Unattributed,
    content: Option<MimiContent>,
) -> Result<(), ClientError> {
    if room.is_group()
        && let Some(content) = content
        && (postponed::has_count(&content)
            || postponed::is_setting(&content)
            || content.as_leave().is_some()
            || room.is_current() && postponed::is_removal_of(&content, &tx.owner.account.id()))
        && postponed::since(tx.vault.db()?, &room.room)?.is_some_and(|since| since <= message.received)
        && room::by_id(tx.vault.db()?, &room.current)?.is_some_and(|current| !current.is_over())
        && (room.is_current() || former_rooms::is_by_member(tx, room, message)?)
        && unattributed::count(tx.vault.db()?, &room.room)? < MAX_POSTPONED
    {
        // The author's next message would otherwise show a gap.
        if let Ok(Extras { count: Some(count), .. }) = content.extras() {
            counts::take(tx, room, message, &count)?;
        }
        tx.work = true;
        return Ok(unattributed::postpone(tx.vault.db()?, message)?);
    }
    store(tx, room, message)
}

/// Processes the [`postponed`] messages that need not wait any longer.
pub(crate) async fn resume(tx: &mut ClientTx<'_>) -> Result<(), ClientError> {
    for (id, waiting) in postponed::due(tx.vault.db()?)? {
        let chat = room::chat_id(tx.vault.db()?, &id)?;
        for message in unattributed::take_postponed(tx.vault.db()?, &id, waiting)? {
            pause().await;
            let (db, own) = (tx.vault.db()?, tx.owner.account.id());
            let entered = memberships::of(db, &chat, &own)?.membership.time;
            // The successor that the device has entered meanwhile may know nothing of a later removal.
            let closes = MimiContent::from_cbor(&message.content).is_ok_and(|content| {
                postponed::is_removal_of(&content, &own) && entered < stated_at(&message, &content)
            });
            let room = if closes { room::current(db, &id)? } else { room::by_id(db, &id)? };
            if let Some(mut room) = room
                && (room.is_current() || former_rooms::admit(tx, &room, &message, true)?)
            {
                store_admitted(tx, &mut room, &message)?;
            }
        }
    }
    for ReadMark { chat, until, time } in postponed::due_marks(tx.vault.db()?)? {
        early_read_marks::remove(tx.vault.db()?, &chat)?;
        device_room::mark_read(tx, chat.as_bytes(), until, time)?;
    }
    Ok(())
}

/// Takes a message whose sender is confirmed. If it was sent again, its own room may be another one than `room`.
fn store(tx: &mut ClientTx<'_>, room: &mut RoomRow, message: &Unattributed) -> Result<(), ClientError> {
    if room.is_current() || former_rooms::admit(tx, room, message, false)? {
        store_admitted(tx, room, message)?;
    }
    Ok(())
}

fn store_admitted(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: &Unattributed,
) -> Result<(), ClientError> {
    let sender = &message.account;
    if room.chat != room.room {
        expected_arrivals::remove(tx.vault.db()?, &room.room, sender)?;
    }
    let content = match MimiContent::from_cbor(&message.content) {
        Ok(content) => content,
        Err(fault) => {
            return show_reason(tx, room, message, &malformed(&fault));
        }
    };
    if let Some(late) = take_repair(tx, room, message, &content)? {
        for late in late {
            store(tx, room, &late)?;
        }
        return Ok(());
    }
    let extras = content.extras().unwrap_or_default();
    if extras.fallback == Some(true) {
        overdue::answer_move(tx, room)?;
        return tx.note_control(message).map(drop);
    }
    if extras.allows_growth == Some(true) {
        return growth::take_permit(tx, room, message);
    }
    if let Some(count) = &extras.count {
        counts::take(tx, room, message, count)?;
    }
    if room.kind != RoomKind::Own {
        mention_secret::take(tx, &room.chat, &extras)?;
    }
    if room.kind == RoomKind::Own {
        return match content.as_own_history() {
            Some(Ok(said)) => device_room_history::take(tx, message, said),
            None if *sender == tx.owner.account.id() && notes::is_note(&content) => {
                let mut notes = notes::room_of(tx.owner);
                let note = Unattributed { room: notes.room, ..message.clone() };
                store_in_chat(tx, &mut notes, &note, content, extras.count)
            }
            _ => device_room::take(tx, message, &content),
        };
    }
    store_in_chat(tx, room, message, content, extras.count)?;
    if extras.signature.is_some() && room.is_group() {
        signature::keep_received(tx, room, message)?;
    }
    Ok(())
}

/// Takes an `unread` or an `again`, and returns the messages that it brings. Returns `None` for other content.
fn take_repair(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    content: &MimiContent,
) -> Result<Option<Vec<Unattributed>>, ClientError> {
    let (unread, again) = (content.as_unread(), content.as_again());
    if unread.is_none() && again.is_none() {
        return Ok(None);
    }
    let mut late = Vec::new();
    if tx.note_control(message)?.is_none() || room.state != RoomState::Active {
        return Ok(Some(late));
    }
    if let Some(Ok(unread)) = unread {
        undecrypted::answer(tx, message, &unread)?;
        if let Some(signal) = &unread.call {
            calls::signals::take(tx, room, message, signal)?;
        }
        if let Some(gaps) = &unread.gaps {
            lost_messages::answer(tx, room, message, gaps)?;
        }
        if let Some(newest) = &unread.newest {
            counts::take_marker(tx, room, message, newest)?;
        }
        if unread.wants_markers == Some(true) {
            lost_messages::compare(tx, &room.current)?;
            if room.kind == RoomKind::Own {
                records::mark_all_unsynced(tx.vault.db()?)?;
            }
        }
        if room.is_group() {
            take_statements(tx, room, message, stated_at(message, content), &unread)?;
        }
        if let Some(rule) = &unread.readmission {
            moved_members::take_rule(tx, room, message.account, rule)?;
        }
    }
    if let Some(Ok(again)) = again
        && again.device == tx.owner.device.device_id()
    {
        late = lost_messages::take_answer(tx, message, &again)?;
        late.extend(undecrypted::decrypt_resent(tx, message, &again)?);
    }
    Ok(Some(late))
}

/// Returns the time of a statement. It may have waited for a connection or a relay, and must not outweigh a later decision.
fn stated_at(message: &Unattributed, content: &MimiContent) -> Millis {
    let written = content.extras().ok().and_then(|extras| extras.written);
    written.map_or(message.received, |written| written.min(message.received))
}

/// Processes what a member says about the members and teams of a group.
fn take_statements(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    time: Millis,
    said: &Unread,
) -> Result<(), ClientError> {
    let by = message.account;
    // Nobody removes a revoked device from a former room.
    if !devices::is_active(tx, &by, &message.device)? {
        return Ok(());
    }
    membership::statements::take(tx, room, (by, time), message.received, said)?;
    rights::statements::take(tx, room, (by, message.device, time), said)?;
    if let Some(former) = &said.former {
        twin_chats::merge(tx, room, (by, time), former)?;
    }
    if let Some(homes) = &said.banned {
        bans::take_homes(tx, room, &by, homes)?;
    }
    if let Some(rule) = &said.mention_rule {
        group_mentions::take_rule(tx, room, by, rule)?;
    }
    team_choice::take(tx, room, by, said)?;
    admin_links::take(tx, room, message, said)?;
    if let Some(rule) = &said.history_rule {
        newcomer_history::rule::take(tx, room, by, rule)?;
    }
    if let Some(history) = &said.history {
        passed::take_announcement(tx, room, message, history)?;
    }
    membership::statements::keep_own_removals(tx, room, by, said)?;
    if let Some(leavers) = &said.leavers {
        team_leavers::take(tx, room, &by, leavers)?;
    }
    if let Some(excluded) = &said.excluded {
        membership::statements::take_excluded(tx, room, &by, excluded)?;
    }
    Ok(())
}

fn store_in_chat(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: &Unattributed,
    content: MimiContent,
    count: Option<Count>,
) -> Result<(), ClientError> {
    if let Some(count) = &count
        && counts::is_duplicate(tx, message, count)?
    {
        return Ok(());
    }
    let sender = &message.account;
    let context = former_rooms::context_for(tx, room, message)?;
    if let Some(context) = &context
        && take_control(tx, room, context, message, &content)?
    {
        return Ok(());
    }
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, sender)?;
    // A group that the user has left decrypts nothing, so this message has waited since before the leave.
    if standing == Relationship::Blocked || room.state == RoomState::Left && !room.is_group() {
        return Ok(signature::withdraw(tx.vault.db()?, context.as_ref(), sender, &content)?);
    }
    if room.kind == RoomKind::Direct && room.peer == Some(*sender) {
        introduction::answer(tx, sender)?;
    }
    match content.as_fact() {
        Some(Ok(fact)) => return facts::take(tx, room, context.as_ref(), message, &content, fact),
        Some(Err(fault)) => return show_reason(tx, room, message, &malformed(&fault)),
        None => {}
    }
    if let Some(mark) = content.mark() {
        return message_actions::take(tx, room, context.as_ref(), message, &content, mark);
    }
    if let Some(context) = &context
        && room.kind != RoomKind::Direct
        && context.role(sender) < context.policy.write
    {
        if former_rooms::may_be_overtaken(tx, room, message)? {
            return show_reason(tx, room, message, OVERTAKEN);
        }
        // Relays let the clients of those who do not write talk to each other; people are not bothered with it.
        tx.note_control(message)?;
        tracing::info!(room = %room.room, account = %sender, "ignored a message from a member without permission to write");
        return Ok(());
    }
    match MessageBody::from_content(&content) {
        Ok(Some(body)) => {
            let body = group_mentions::judge(tx, room, context.as_ref(), message, body)?;
            put(tx, room, message, true, Ok(&body))
        }
        Ok(None) => show_reason(tx, room, message, "a kind of message that this version cannot show"),
        Err(fault) => show_reason(tx, room, message, &malformed(&fault)),
    }
}

fn malformed(fault: &Malformed) -> String {
    format!("the message's content is malformed: {fault}")
}

/// Takes what members' clients say to each other; `false` where it is something for people.
fn take_control(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    context: &RoomContext,
    message: &Unattributed,
    content: &MimiContent,
) -> Result<bool, ClientError> {
    if room.kind == RoomKind::Direct {
        return Ok(false);
    }
    let (info, leave) = (content.as_room_info(), content.as_leave());
    if info.is_none() && leave.is_none() {
        return Ok(false);
    }
    let Some(id) = tx.note_control(message)? else { return Ok(true) };
    match (info, leave) {
        (Some(Ok(info)), _) => {
            let time = room_events::time_of_change(content, id, info.version, message.received);
            let renames = content.extras().ok().and_then(|extras| extras.renames);
            profile::take(tx, &room.chat, context, &message.account, id, (&info, renames), time)?
        }
        (_, Some(Ok(_)))
            if !room.is_current() && !devices::is_active(tx, &message.account, &message.device)? => {}
        (_, Some(Ok(claim))) => {
            leaving::take(tx, room, &message.account, claim, stated_at(message, content))?
        }
        (Some(Err(fault)), _) | (_, Some(Err(fault))) => {
            tracing::info!(room = %room.room, %fault, "malformed content between clients");
        }
        (None, None) => {}
    }
    Ok(true)
}

/// Stores a line with the reason why a message is not shown.
fn show_reason(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    put(tx, room, message, true, Err(reason))
}

/// Shows a line for a message that counts as nobody's.
fn refuse(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    if room.kind == RoomKind::Own || !room.is_current() {
        // People see nothing of strangers there. The id stays free, because a real author sends the message again.
        let anonymous = Unattributed { content: message.body_hash.to_vec(), ..message.clone() };
        return tx.note_control(&anonymous).map(drop);
    }
    put(tx, room, message, false, Err(reason))
}

fn put(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    theirs: bool,
    body: Result<&MessageBody, &str>,
) -> Result<(), ClientError> {
    if room.kind == RoomKind::Own {
        // People see nothing of the device room.
        return tx.note_control(message).map(drop);
    }
    let id = message_id(&message.account, &message.room, &message.content);
    let extras = MimiContent::from_cbor(&message.content).and_then(|content| content.extras());
    let stored = Incoming {
        room: &room.chat,
        peer: room.peer.as_ref(),
        account: theirs.then_some(&message.account),
        id: theirs.then_some(&id),
        own: theirs && message.account == tx.owner.account.id(),
        sent: message.received,
        written: extras.ok().and_then(|extras| extras.written),
        content: Some(&message.content),
        body: body.ok(),
        mentioned: body.is_ok_and(|body| {
            body.mentions.contains(&tx.owner.account.id()) || body.group_mentions().any(|mention| mention.own)
        }),
        state: MessageState::Received,
        reason: body.err(),
        body_hash: Some(message.body_hash),
    };
    let now = tx.now;
    if theirs && room.is_group() {
        signed_contents::remove_impostor(tx.vault.db()?, &message.account, &id)?;
    }
    // The same id again is a message that its sender sealed twice, because it could not know of the first.
    let Some(local) = message::insert_incoming(tx.vault.db()?, &stored, now)? else { return Ok(()) };
    if !clearing::catch_up(tx, &room.conversation(), local)? {
        return Ok(());
    }
    if !theirs {
        return Ok(tx.emit_message(local)?);
    }
    slots::hear(tx, &room.current, (&message.device, &message.account), local)?;
    if let Some(call) = body.ok().and_then(|body| body.details.call.as_ref())
        && !calls::lines::catch_up(tx, &room.conversation(), &call.id)?
    {
        return Ok(());
    }
    let disappears = body.is_ok_and(|body| body.expiry.is_some());
    if message_actions::catch_up(tx, room, &id)?
        && device_room::catch_up(tx, &id)?
        && (!disappears || timers::catch_up(tx, &stored, local)?)
    {
        tx.emit_message(local)?;
    }
    Ok(())
}
