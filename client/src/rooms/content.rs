//! What was in a seal: who really sent it, and what it is.
//!
//! A leaf only says whose it is. Until the account's chain is here and has the device, what it sent waits, opened, rather
//! than be shown as somebody's.

use posthouse_crypto::message_id;
use posthouse_spec::cbor::{Cbor as _, Malformed};
use posthouse_spec::content::MimiContent;
use posthouse_spec::room::{RoomContext, RoomKind};
use posthouse_spec::{AccountId, Domain};

use super::authorship::Authorship;
use super::client_tx::ClientTx;
use super::undecrypted::ResendOutcome;
use super::{
    authorship, clearing, device_room, device_room_history, facts, introduction, leaving, message_actions,
    notes, profile, room_events, slots, timers, undecrypted,
};
use crate::error::ClientError;
use crate::model::body::MessageBody;
use crate::model::message::MessageState;
use crate::model::room_summary::RoomState;
use crate::vault::messages::message::Incoming;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{message, unattributed};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::{contacts, wanted_chains};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{contexts, room};

/// Opened messages of one room that wait for a chain, items.
const MAX_UNATTRIBUTED: u64 = 1_000;

/// What is said of a message of a device that its account does not have.
const UNLISTED: &str = "a message of a device that is not on its account's list; who wrote it is not known";
/// What is said of a message that a device sent after its revocation.
const REVOKED: &str = "a message of a device that its account has revoked; who wrote it is not known";

/// Takes an opened message: at once where its sender is known, and else when they are.
pub(crate) async fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    message: Unattributed,
) -> Result<(), ClientError> {
    let authorship = authorship::of_message(tx, &message).await?;
    if authorship == Authorship::Confirmed {
        return store(tx, room, &message).await;
    }
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, &message.account).await?;
    if standing == Relationship::Blocked {
        return Ok(());
    }
    if authorship == Authorship::Revoked {
        return refuse(tx, room, &message, REVOKED).await;
    }
    if unattributed::count(tx.vault.db()?, &room.room).await? >= MAX_UNATTRIBUTED {
        let reason =
            "too many messages of people wait whose account could not be fetched; ask for this one again";
        return refuse(tx, room, &message, reason).await;
    }
    unattributed::push(tx.vault.db()?, &message).await?;
    wanted_chains::want(tx.vault.db()?, &message.account, &message.home).await?;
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
    room_events::rename(tx, account).await?;
    for message in unattributed::take(tx.vault.db()?, account, home).await? {
        let Some(mut room) = room::by_id(tx.vault.db()?, &message.room).await? else { continue };
        let reason = match (authorship::of_message(tx, &message).await?, why) {
            (Authorship::Confirmed, _) => {
                store(tx, &mut room, &message).await?;
                continue;
            }
            (Authorship::Revoked, _) => REVOKED.to_owned(),
            (Authorship::Unlisted, Some(why)) => {
                format!("a message from a sender who could not be identified: {why}")
            }
            (Authorship::Unlisted, None) => UNLISTED.to_owned(),
        };
        refuse(tx, &room, &message, &reason).await?;
    }
    Ok(())
}

async fn store(tx: &mut ClientTx<'_>, room: &mut RoomRow, message: &Unattributed) -> Result<(), ClientError> {
    let sender = &message.account;
    let context = contexts::at(tx.vault.db()?, &room.room, message.epoch).await?;
    let content = match MimiContent::from_cbor(&message.content) {
        Ok(content) => content,
        Err(fault) => {
            return show_reason(tx, room, message, &malformed(&fault)).await;
        }
    };
    match undecrypted::take(tx, room, message, &content).await? {
        ResendOutcome::No => {}
        ResendOutcome::Done => return Ok(()),
        ResendOutcome::Late(late) => return Box::pin(store(tx, room, &late)).await,
    }
    if room.kind == RoomKind::Own {
        return match content.as_own_history() {
            Some(Ok(said)) => device_room_history::take(tx, message, said).await,
            None if *sender == tx.owner.account.id() && notes::is_note(&content) => {
                let mut notes = notes::room_of(tx.owner);
                let note = Unattributed { room: notes.room, ..message.clone() };
                Box::pin(store(tx, &mut notes, &note)).await
            }
            _ => device_room::take(tx, message, &content).await,
        };
    }
    if let Some(context) = &context
        && take_control(tx, room, context, message, &content).await?
    {
        return Ok(());
    }
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, sender).await?;
    if standing == Relationship::Blocked || room.state == RoomState::Left {
        return Ok(());
    }
    if room.kind == RoomKind::Direct && room.peer == Some(*sender) {
        introduction::answer(tx, sender).await?;
    }
    match content.as_fact() {
        Some(Ok(fact)) => return facts::take(tx, room, context.as_ref(), message, &content, fact).await,
        Some(Err(fault)) => return show_reason(tx, room, message, &malformed(&fault)).await,
        None => {}
    }
    if let Some(mark) = content.mark() {
        return message_actions::take(tx, room, context.as_ref(), message, &content, mark).await;
    }
    if let Some(context) = &context
        && room.kind != RoomKind::Direct
        && context.role(sender) < context.policy.write
    {
        // Relays let the clients of those who do not write talk to each other; people are not bothered with it.
        tx.note_control(message).await?;
        tracing::info!(room = %room.room, account = %sender, "ignored a message from a member without permission to write");
        return Ok(());
    }
    match MessageBody::from_content(&content) {
        Ok(Some(body)) => put(tx, room, message, true, Ok(&body)).await,
        Ok(None) => {
            show_reason(tx, room, message, "a message of a kind that this version does not show").await
        }
        Err(fault) => show_reason(tx, room, message, &malformed(&fault)).await,
    }
}

fn malformed(fault: &Malformed) -> String {
    format!("the message's content is malformed: {fault}")
}

/// Takes what members' clients say to each other; `false` where it is something for people.
async fn take_control(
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
    let Some(id) = tx.note_control(message).await? else { return Ok(true) };
    match (info, leave) {
        (Some(Ok(info)), _) => {
            let time = room_events::time_of_change(content, id, info.version, message.received);
            profile::take(tx, &room.room, context, &message.account, id, &info, time).await?
        }
        (_, Some(Ok(claim))) => leaving::take(tx, room, &message.account, claim).await?,
        (Some(Err(fault)), _) | (_, Some(Err(fault))) => {
            tracing::info!(room = %room.room, %fault, "malformed content between clients");
        }
        (None, None) => {}
    }
    Ok(true)
}

/// Stores a line with the reason why a message is not shown.
async fn show_reason(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    put(tx, room, message, true, Err(reason)).await
}

/// Shows a line for a message that counts as nobody's.
async fn refuse(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    put(tx, room, message, false, Err(reason)).await
}

async fn put(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    theirs: bool,
    body: Result<&MessageBody, &str>,
) -> Result<(), ClientError> {
    if room.kind == RoomKind::Own {
        // People see nothing of that room.
        return tx.note_control(message).await.map(drop);
    }
    let id = message_id(&message.account, &room.room, &message.content);
    let extras = MimiContent::from_cbor(&message.content).and_then(|content| content.extras());
    let stored = Incoming {
        room: &room.room,
        peer: room.peer.as_ref(),
        account: theirs.then_some(&message.account),
        id: theirs.then_some(&id),
        own: theirs && message.account == tx.owner.account.id(),
        sent: message.received,
        written: extras.ok().and_then(|extras| extras.written),
        content: Some(&message.content),
        body: body.ok(),
        mentioned: body.is_ok_and(|body| body.mentions.contains(&tx.owner.account.id())),
        state: MessageState::Received,
        reason: body.err(),
        body_hash: Some(message.body_hash),
    };
    let now = tx.now;
    // The same id again is a message that its sender sealed twice, because it could not know of the first.
    let Some(local) = message::insert_incoming(tx.vault.db()?, &stored, now).await? else { return Ok(()) };
    if !clearing::catch_up(tx, &room.conversation(), local).await? {
        return Ok(());
    }
    if !theirs {
        return Ok(tx.emit_message(local).await?);
    }
    slots::hear(tx, &room.room, (&message.device, &message.account), local).await?;
    let disappears = body.is_ok_and(|body| body.expiry.is_some());
    if message_actions::catch_up(tx, room, &id).await?
        && device_room::catch_up(tx, &id).await?
        && (!disappears || timers::catch_up(tx, &stored, local).await?)
    {
        tx.emit_message(local).await?;
    }
    Ok(())
}
