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
use super::inbound_tx::InboundTx;
use super::undecrypted::ResendOutcome;
use super::{
    authorship, device_room, device_room_history, facts, leaving, message_actions, profile, room_events,
    slots, timers, undecrypted,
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
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    message: Unattributed,
) -> Result<(), ClientError> {
    let authorship = authorship::of_message(inbound, &message).await?;
    if authorship == Authorship::Confirmed {
        return store(inbound, room, &message).await;
    }
    let (_, standing) = contacts::alias_and_standing(inbound.tx.db()?, &message.account).await?;
    if standing == Relationship::Blocked {
        return Ok(());
    }
    if authorship == Authorship::Revoked {
        return refuse(inbound, room, &message, REVOKED).await;
    }
    if unattributed::count(inbound.tx.db()?, &room.room).await? >= MAX_UNATTRIBUTED {
        let reason =
            "too many messages of people wait whose account could not be fetched; ask for this one again";
        return refuse(inbound, room, &message, reason).await;
    }
    unattributed::push(inbound.tx.db()?, &message).await?;
    wanted_chains::want(inbound.tx.db()?, &message.account, &message.home).await?;
    inbound.work = true;
    Ok(())
}

/// Takes what waited for an account's chain from the relay `home`: it is here now, or cannot be had, and `why` says so.
pub(crate) async fn attribute(
    inbound: &mut InboundTx<'_>,
    account: &AccountId,
    home: &Domain,
    why: Option<&str>,
) -> Result<(), ClientError> {
    room_events::rename(inbound, account).await?;
    for message in unattributed::take(inbound.tx.db()?, account, home).await? {
        let Some(mut room) = room::by_id(inbound.tx.db()?, &message.room).await? else { continue };
        let reason = match (authorship::of_message(inbound, &message).await?, why) {
            (Authorship::Confirmed, _) => {
                store(inbound, &mut room, &message).await?;
                continue;
            }
            (Authorship::Revoked, _) => REVOKED.to_owned(),
            (Authorship::Unlisted, Some(why)) => {
                format!("a message from a sender who could not be identified: {why}")
            }
            (Authorship::Unlisted, None) => UNLISTED.to_owned(),
        };
        refuse(inbound, &room, &message, &reason).await?;
    }
    Ok(())
}

async fn store(
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    message: &Unattributed,
) -> Result<(), ClientError> {
    let sender = &message.account;
    let context = contexts::at(inbound.tx.db()?, &room.room, message.epoch).await?;
    let content = match MimiContent::from_cbor(&message.content) {
        Ok(content) => content,
        Err(fault) => {
            return show_reason(inbound, room, message, &malformed(&fault)).await;
        }
    };
    match undecrypted::take(inbound, room, message, &content).await? {
        ResendOutcome::No => {}
        ResendOutcome::Done => return Ok(()),
        ResendOutcome::Late(late) => return Box::pin(store(inbound, room, &late)).await,
    }
    if room.kind == RoomKind::Own {
        return match content.as_own_history() {
            Some(Ok(said)) => device_room_history::take(inbound, message, said).await,
            _ => device_room::take(inbound, message, &content).await,
        };
    }
    if let Some(context) = &context
        && take_control(inbound, room, context, message, &content).await?
    {
        return Ok(());
    }
    let (_, standing) = contacts::alias_and_standing(inbound.tx.db()?, sender).await?;
    if standing == Relationship::Blocked || room.state == RoomState::Left {
        return Ok(());
    }
    match content.as_fact() {
        Some(Ok(fact)) => return facts::take(inbound, room, context.as_ref(), message, &content, fact).await,
        Some(Err(fault)) => return show_reason(inbound, room, message, &malformed(&fault)).await,
        None => {}
    }
    if let Some(mark) = content.mark() {
        return message_actions::take(inbound, room, context.as_ref(), message, &content, mark).await;
    }
    if let Some(context) = &context
        && room.kind != RoomKind::Direct
        && context.role(sender) < context.policy.write
    {
        // Relays let the clients of those who do not write talk to each other; people are not bothered with it.
        inbound.note_control(message).await?;
        tracing::info!(room = %room.room, account = %sender, "ignored a message from a member without permission to write");
        return Ok(());
    }
    match MessageBody::from_content(&content) {
        Ok(Some(body)) => put(inbound, room, message, true, Ok(&body)).await,
        Ok(None) => {
            show_reason(inbound, room, message, "a message of a kind that this version does not show").await
        }
        Err(fault) => show_reason(inbound, room, message, &malformed(&fault)).await,
    }
}

fn malformed(fault: &Malformed) -> String {
    format!("the message's content is malformed: {fault}")
}

/// Takes what members' clients say to each other; `false` where it is something for people.
async fn take_control(
    inbound: &mut InboundTx<'_>,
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
    let Some(id) = inbound.note_control(message).await? else { return Ok(true) };
    match (info, leave) {
        (Some(Ok(info)), _) => {
            let time = room_events::time_of_change(content, id, info.version, message.received);
            profile::take(inbound, &room.room, context, &message.account, id, &info, time).await?
        }
        (_, Some(Ok(claim))) => leaving::take(inbound, room, &message.account, claim).await?,
        (Some(Err(fault)), _) | (_, Some(Err(fault))) => {
            tracing::info!(room = %room.room, %fault, "malformed content between clients");
        }
        (None, None) => {}
    }
    Ok(true)
}

/// Stores a line with the reason why a message is not shown.
async fn show_reason(
    inbound: &mut InboundTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    put(inbound, room, message, true, Err(reason)).await
}

/// Shows a line for a message that counts as nobody's.
async fn refuse(
    inbound: &mut InboundTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    reason: &str,
) -> Result<(), ClientError> {
    put(inbound, room, message, false, Err(reason)).await
}

async fn put(
    inbound: &mut InboundTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    theirs: bool,
    body: Result<&MessageBody, &str>,
) -> Result<(), ClientError> {
    if room.kind == RoomKind::Own {
        // People see nothing of that room.
        return inbound.note_control(message).await.map(drop);
    }
    let id = message_id(&message.account, &room.room, &message.content);
    let extras = MimiContent::from_cbor(&message.content).and_then(|content| content.extras());
    let stored = Incoming {
        room: &room.room,
        peer: room.peer.as_ref(),
        account: theirs.then_some(&message.account),
        id: theirs.then_some(&id),
        own: theirs && message.account == inbound.owner.account.id(),
        sent: message.received,
        written: extras.ok().and_then(|extras| extras.written),
        content: Some(&message.content),
        body: body.ok(),
        mentioned: body.is_ok_and(|body| body.mentions.contains(&inbound.owner.account.id())),
        state: MessageState::Received,
        reason: body.err(),
        body_hash: Some(message.body_hash),
    };
    let now = inbound.now;
    // The same id again is a message that its sender sealed twice, because it could not know of the first.
    let Some(local) = message::insert_incoming(inbound.tx.db()?, &stored, now).await? else { return Ok(()) };
    if !theirs {
        return Ok(inbound.emit_message(local).await?);
    }
    slots::hear(inbound, &room.room, (&message.device, &message.account), local).await?;
    let disappears = body.is_ok_and(|body| body.expiry.is_some());
    if message_actions::catch_up(inbound, room, &id).await?
        && device_room::catch_up(inbound, &id, local).await?
        && (!disappears || timers::catch_up(inbound, &stored, local).await?)
    {
        inbound.emit_message(local).await?;
    }
    Ok(())
}
