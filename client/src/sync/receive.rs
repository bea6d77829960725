//! Storing items from the mailbox. A batch of items, all their effects and the new cursor are one
//! transaction. Events and acknowledgements follow only after the commit.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::{AccountDelivery, NoticeDelivery};
use posthouse_spec::client::socket::Push;
use posthouse_spec::{MailboxSeq, RoomId};

use super::emitter::Emitter;
use super::expiry;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::message::{Message, MessageState};
use crate::rooms::devices::Urgency;
use crate::rooms::inbound_tx::{InboundTx, ItemOutcome};
use crate::rooms::{cards, decrypt, desync, devices, welcome};
use crate::vault::account::owner;
use crate::vault::messages::message;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, requests, wanted_chains};
use crate::vault::rooms::room;
use crate::vault::rooms::room::RoomRow;

/// Maximum number of events that are held back.
const MAX_HELD: usize = 4096;

/// Events about messages that are not reported yet.
///
/// A disappearing message from the mailbox may be followed by the news that another device has read
/// it long ago. So its event waits for the end of the mailbox, and those of later messages wait
/// behind it.
#[derive(Default)]
pub(super) struct Held(Vec<Event>);

impl Held {
    /// Reports the events, except those of messages that have disappeared meanwhile.
    pub(super) async fn release(&mut self, context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
        for event in std::mem::take(&mut self.0) {
            if let Some(shown) = message_of(&event).filter(|shown| shown.timer.is_some()) {
                let stored = message::by_local(context.vault.read().await?.db()?, shown.local).await?;
                if stored.is_none() {
                    continue;
                }
            }
            emitter.emit(event).await;
        }
        Ok(())
    }

    async fn report(
        &mut self,
        context: &Context,
        emitter: &Emitter,
        events: Vec<Event>,
    ) -> Result<(), ClientError> {
        let has_others = context.owner.account.now().devices().len() > 1;
        for event in events {
            let waits = message_of(&event).is_some_and(|shown| shown.timer.is_some() || !self.0.is_empty());
            if has_others && waits {
                self.0.push(event);
            } else {
                emitter.emit(event).await;
            }
        }
        if context.signals.is_caught_up() || self.0.len() >= MAX_HELD {
            self.release(context, emitter).await?;
        }
        Ok(())
    }
}

fn message_of(event: &Event) -> Option<&Message> {
    match event {
        Event::Message(message) => Some(message),
        Event::Marked(update) => Some(&update.message),
        _ => None,
    }
}

/// Stores a batch of items. Returns the position up to which the vault is complete.
pub(super) async fn take_in(
    context: &Context,
    emitter: &Emitter,
    held: &mut Held,
    pushes: &[Push],
) -> Result<MailboxSeq, ClientError> {
    let mut inbound = InboundTx::begin(context).await?;
    let mut cursor = owner::positions(inbound.tx.db()?).await?.cursor;
    for push in pushes {
        // The relay repeats items whose acknowledgement it did not get.
        if push.seq <= cursor {
            continue;
        }
        take_one(&mut inbound, push).await?;
        cursor = push.seq;
    }
    owner::set_cursor(inbound.tx.db()?, cursor).await?;
    let timers = inbound.timers;
    let (events, work) = inbound.commit().await?;
    if timers {
        expiry::delete_due(context, emitter).await?;
    }
    if work {
        context.signals.want_work();
    }
    held.report(context, emitter, events).await?;
    Ok(cursor)
}

async fn take_one(inbound: &mut InboundTx<'_>, push: &Push) -> Result<(), ClientError> {
    let item = match Delivery::from_cbor(&push.item) {
        Ok(item) => item,
        Err(fault) => {
            let detail = format!("the relay delivered a malformed item, which was dropped: {fault}");
            inbound.notice("malformed-delivery", detail, None);
            return Ok(());
        }
    };
    match &item {
        Delivery::Welcome(invitation) => welcome::take(inbound, invitation).await,
        Delivery::Notice(notice) => take_notice(inbound, notice).await,
        Delivery::Card(card) => cards::take(inbound, card).await,
        Delivery::Message(message) => route(inbound, &message.room, &item).await,
        Delivery::Decided(decided) => route(inbound, &decided.room, &item).await,
        Delivery::EpochEnd(end) => route(inbound, &end.room, &item).await,
        Delivery::Account(word) => take_account(inbound, word).await,
        Delivery::Contradiction(told) => route(inbound, &told.room, &item).await,
    }
}

/// Processes an item of a room, or stores it until that is possible.
async fn route(inbound: &mut InboundTx<'_>, id: &RoomId, item: &Delivery) -> Result<(), ClientError> {
    let room = room::by_id(inbound.tx.db()?, id).await?;
    let request = match &room {
        Some(room) if room.is_in_use() => None,
        _ => requests::by_room(inbound.tx.db()?, id).await?,
    };
    match (room, request) {
        (_, Some(request)) => for_request(inbound, &request, item).await,
        (Some(mut room), None) => into_room(inbound, &mut room, item).await,
        // Without a room or an invitation, an epoch is meaningless.
        (None, None) if matches!(item, Delivery::EpochEnd(_)) => Ok(()),
        (None, None) => inbound.defer_unknown(id, item).await,
    }
}

async fn into_room(
    inbound: &mut InboundTx<'_>,
    room: &mut RoomRow,
    item: &Delivery,
) -> Result<(), ClientError> {
    let epoch = room.epoch;
    // A room that lost its state still decrypts what it can.
    if desync::ignores(inbound, room, item).await? {
        return Ok(());
    }
    let taken = match decrypt::take(inbound, room, item).await {
        // An error in one room must not block the whole mailbox.
        Err(ClientError::Room { doing, why }) => {
            desync::mark_desynced(inbound, room, &format!("could not {doing}: {why}")).await?;
            ItemOutcome::Done
        }
        taken => taken?,
    };
    if taken == ItemOutcome::Later
        && !inbound.defer(&room.room, item).await?
        && let Delivery::Message(message) = item
    {
        let reason = "too many messages of a later epoch are waiting; ask the sender to repeat this one";
        decrypt::put_line(inbound, room, message, reason, None).await?;
    }
    if room.epoch > epoch {
        decrypt::drain(inbound, room).await?;
    }
    Ok(())
}

async fn for_request(
    inbound: &mut InboundTx<'_>,
    request: &RequestRow,
    item: &Delivery,
) -> Result<(), ClientError> {
    if request.answer == Answer::Blocked {
        return Ok(());
    }
    if !inbound.defer(&request.room, item).await? {
        requests::count_dropped(inbound.tx.db()?, &request.room).await?;
    }
    Ok(())
}

/// Processes a notice that an account has new or revoked devices. Known changes take effect at
/// once.
async fn take_account(inbound: &mut InboundTx<'_>, word: &AccountDelivery) -> Result<(), ClientError> {
    let own = inbound.owner.account.now();
    let known = if word.account == own.id() {
        Some(own.seq())
    } else {
        contacts::seq(inbound.tx.db()?, &word.account).await?
    };
    if known.is_some_and(|known| known >= word.seq) {
        return devices::follow(inbound, &word.account, Urgency::Soon).await;
    }
    wanted_chains::want(inbound.tx.db()?, &word.account, &word.home).await?;
    inbound.work = true;
    Ok(())
}

/// Processes a notice that an accepted message was not delivered everywhere.
async fn take_notice(inbound: &mut InboundTx<'_>, notice: &NoticeDelivery) -> Result<(), ClientError> {
    let Some(local) = message::by_number(inbound.tx.db()?, &notice.room, notice.number).await? else {
        let detail = format!("a message was not delivered at {}: {}", notice.relay, notice.detail);
        inbound.notice(notice.failure.name(), detail, Some(notice.room));
        return Ok(());
    };
    let reason = format!("not delivered at {} ({}): {}", notice.relay, notice.failure, notice.detail);
    message::set_state(inbound.tx.db()?, local, MessageState::Failed, Some(&reason)).await?;
    inbound.emit(Event::Failed { local, code: notice.failure.name().to_owned(), reason });
    // The recipient's account may have been deleted before this vault knew it.
    if let Some(peer) = room::by_id(inbound.tx.db()?, &notice.room).await?.and_then(|room| room.peer) {
        wanted_chains::want(inbound.tx.db()?, &peer, &notice.relay).await?;
        inbound.work = true;
    }
    Ok(())
}
