//! Storing items from the mailbox. A batch of items, all their effects and the new cursor are one
//! transaction. Events and acknowledgements follow only after the commit.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use posthouse_runtime::task::pause;
use posthouse_runtime::time::Instant;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::AccountDelivery;
use posthouse_spec::client::socket::Push;
use posthouse_spec::{MailboxSeq, RoomId};

use super::emitter::Emitter;
use super::expiry;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::message::Message;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::rooms::members::devices::Urgency;

use crate::rooms::inbound::{cards, decrypt};
use crate::rooms::members::{devices, welcome};
use crate::rooms::moving::membership::left_behind;
use crate::rooms::repair::{desync, lost_messages};
use crate::vault::account::owner;
use crate::vault::messages::message;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{account_news, colleagues, contacts, requests, wanted_chains};
use crate::vault::read_ahead::Sealed;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{room, roster_checks};

/// Time after which a transaction ends if another task waits for the vault, so that the user does not wait for a whole batch.
const TURN: Duration = Duration::from_millis(20);
/// Number of items from which another thread decrypts a batch. For fewer, the hand-over would take longer than it saves.
const MIN_READ_AHEAD: usize = 16;
/// Maximum number of events that are held back.
const MAX_HELD: usize = 4096;

/// Events about messages that are not reported yet.
///
/// A disappearing message from the mailbox may be followed by the news that another device has read
/// it long ago. So its event waits for the end of the mailbox, and those of later messages wait
/// behind it.
#[derive(Default)]
pub(super) struct Held {
    waiting: VecDeque<Event>,
    /// Events that wait only for a slow receiver. They outlast a connection that fails meanwhile.
    ready: VecDeque<Event>,
}

impl Held {
    /// Reports the events, except those of messages that have disappeared meanwhile.
    pub(super) async fn release(&mut self, context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
        while let Some(event) = self.waiting.front() {
            let is_gone = match message_of(event).filter(|shown| shown.timer.is_some()) {
                Some(shown) => message::by_local(context.vault.read().await?.db()?, shown.local)?.is_none(),
                None => false,
            };
            self.ready.extend(self.waiting.pop_front().filter(|_| !is_gone));
        }
        emitter.drain(&mut self.ready).await;
        Ok(())
    }

    fn add(&mut self, context: &Context, events: Vec<Event>) {
        let has_others = context.owner.account.now().devices().len() > 1;
        for event in events {
            let waits =
                message_of(&event).is_some_and(|shown| shown.timer.is_some() || !self.waiting.is_empty());
            if has_others && waits {
                self.waiting.push_back(event);
            } else {
                self.ready.push_back(event);
            }
        }
    }

    async fn report(&mut self, context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
        emitter.drain(&mut self.ready).await;
        if context.signals.is_caught_up() || self.waiting.len() >= MAX_HELD {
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
    mut pushes: &[Push],
) -> Result<MailboxSeq, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let cursor = owner::positions(tx.vault.db()?)?.cursor;
    tx.vault.read_ahead(if pushes.len() < MIN_READ_AHEAD {
        Vec::new()
    } else {
        messages_ahead(pushes, cursor)
    });
    loop {
        let cursor = take_some(context, emitter, held, tx, &mut pushes).await?;
        if pushes.is_empty() {
            return Ok(cursor);
        }
        context.vault.give_way(TURN).await?;
        tx = ClientTx::begin(context).await?;
    }
}

/// Returns the new messages of each room, up to the first item that changes its keys.
fn messages_ahead(pushes: &[Push], cursor: MailboxSeq) -> Vec<Sealed> {
    let (mut changed, mut messages) = (BTreeSet::new(), Vec::new());
    for push in pushes.iter().filter(|push| push.seq > cursor) {
        match Delivery::from_cbor(&push.item) {
            Ok(Delivery::Message(message)) if !changed.contains(&message.room) => {
                messages.push(Sealed { seq: push.seq, message });
            }
            Ok(Delivery::Decided(decided)) => changed.extend([decided.room]),
            Ok(Delivery::EpochEnd(end)) => changed.extend([end.room]),
            _ => {}
        }
    }
    messages
}

/// Stores the first items in one transaction, and leaves the others in `pushes`.
async fn take_some(
    context: &Context,
    emitter: &Emitter,
    held: &mut Held,
    mut tx: ClientTx<'_>,
    pushes: &mut &[Push],
) -> Result<MailboxSeq, ClientError> {
    let began = Instant::now();
    let mut cursor = owner::positions(tx.vault.db()?)?.cursor;
    while let Some(push) = pushes.split_off_first() {
        // The relay repeats items whose acknowledgement it did not get.
        if push.seq <= cursor {
            continue;
        }
        pause().await;
        tx.vault.advance_to(push.seq).await;
        take_one(&mut tx, push)?;
        cursor = push.seq;
        if context.vault.is_wanted() && began.elapsed() >= TURN {
            break;
        }
    }
    if pushes.is_empty() {
        tx.vault.end_read_ahead();
    }
    owner::set_cursor(tx.vault.db()?, cursor)?;
    let timers = tx.timers;
    let (events, work) = tx.commit().await?;
    held.add(context, events);
    if timers {
        expiry::delete_due(context, emitter).await?;
    }
    if work {
        context.signals.want_work();
    }
    held.report(context, emitter).await?;
    Ok(cursor)
}

/// Processes one item. This changes only the vault.
pub(super) fn take_one(tx: &mut ClientTx<'_>, push: &Push) -> Result<(), ClientError> {
    let item = match Delivery::from_cbor(&push.item) {
        Ok(item) => item,
        Err(fault) => {
            let detail = format!("the relay delivered a malformed item, which was dropped: {fault}");
            tx.notice("malformed-delivery", detail, None);
            return Ok(());
        }
    };
    match &item {
        Delivery::Welcome(invitation) => welcome::take(tx, invitation),
        Delivery::Notice(notice) => lost_messages::take_notice(tx, notice),
        Delivery::Restored(restored) => lost_messages::after_restore(tx, &restored.relay),
        Delivery::Card(card) => cards::take(tx, card),
        Delivery::Message(message) => route(tx, &message.room, &item),
        Delivery::Decided(decided) => route(tx, &decided.room, &item),
        Delivery::EpochEnd(end) => route(tx, &end.room, &item),
        Delivery::Account(word) => take_account(tx, word),
        Delivery::Contradiction(told) => route(tx, &told.room, &item),
    }
}

/// Processes an item of a room, or stores it until that is possible.
fn route(tx: &mut ClientTx<'_>, id: &RoomId, item: &Delivery) -> Result<(), ClientError> {
    let room = room::by_id(tx.vault.db()?, id)?;
    let request = match &room {
        Some(room) if room.is_in_use() => None,
        _ => requests::by_room(tx.vault.db()?, id)?,
    };
    match (room, request) {
        (_, Some(request)) => for_request(tx, &request, item),
        (Some(mut room), None) => into_room(tx, &mut room, item),
        // Without a room or an invitation, an epoch is meaningless.
        (None, None) if matches!(item, Delivery::EpochEnd(_)) => Ok(()),
        (None, None) => tx.defer_unknown(id, item),
    }
}

fn into_room(tx: &mut ClientTx<'_>, room: &mut RoomRow, item: &Delivery) -> Result<(), ClientError> {
    let epoch = room.epoch;
    if let Delivery::Decided(delivery) = item
        && let Ok(decision) = delivery.decided.decision.peek()
        && roster_checks::has_other_commit(tx.vault.db()?, &room.room, decision.epoch, &decision.commit)?
    {
        let now = tx.now;
        roster_checks::suspect(tx.vault.db()?, Some(&room.room), now)?;
        tx.work = true;
    }
    if let Delivery::Message(message) = item {
        left_behind::tell_invited(tx, room, message.received)?;
    }
    // The item may be of another branch of the room. If it is, its author repeats it in the successor.
    if roster_checks::find_suspect(tx.vault.db()?, &room.room)?.is_some() {
        if room.is_current() {
            tx.defer(&room.room, item)?;
        }
        return left_behind::send_cards(tx, room);
    }
    // A room that lost its state still decrypts what it can.
    if desync::ignores(tx, room, item)? {
        return Ok(());
    }
    let taken = match decrypt::take(tx, room, item) {
        // An error in one room must not block the whole mailbox.
        Err(ClientError::Room { doing, why }) => {
            desync::mark_desynced(tx, room, &format!("could not {doing}: {why}"))?;
            ItemOutcome::Done
        }
        taken => taken?,
    };
    if taken == ItemOutcome::Later
        && !tx.defer(&room.room, item)?
        && let Delivery::Message(message) = item
    {
        let reason = "too many messages of a later epoch are waiting; ask the sender to repeat this one";
        decrypt::put_line(tx, room, message, reason, None)?;
    }
    if let Delivery::Message(message) = item
        && message.epoch > room.epoch
    {
        lost_messages::redirect(tx, room)?;
        left_behind::tell_possible_authors(tx, room, &message.origin)?;
    }
    if room.epoch > epoch {
        decrypt::drain(tx, room)?;
    }
    Ok(())
}

fn for_request(tx: &mut ClientTx<'_>, request: &RequestRow, item: &Delivery) -> Result<(), ClientError> {
    if request.answer == Answer::Blocked {
        return Ok(());
    }
    // A commit can decide whether a successor is followed.
    tx.work |= request.continues.is_some() && matches!(item, Delivery::Decided(_));
    if !tx.defer(&request.room, item)? {
        requests::count_dropped(tx.vault.db()?, &request.room)?;
    }
    Ok(())
}

/// Processes a notice that an account has new or revoked devices. Known changes take effect at
/// once.
fn take_account(tx: &mut ClientTx<'_>, word: &AccountDelivery) -> Result<(), ClientError> {
    // The relay announces a new name in its directory in the same way.
    tx.work |= colleagues::outdate(tx.vault.db()?, &word.account)?;
    let own = tx.owner.account.now();
    let known = if word.account == own.id() {
        Some(own.seq())
    } else {
        contacts::seq(tx.vault.db()?, &word.account)?
    };
    if known.is_some_and(|known| known >= word.seq) {
        devices::follow(tx, &word.account, Urgency::Soon)?;
        // A chain that came through a room may be a thief's, and longer than the relay's.
        if !account_news::is_hearsay(tx.vault.db()?, &word.account)? {
            return Ok(());
        }
    }
    wanted_chains::want(tx.vault.db()?, &word.account, &word.home)?;
    tx.work = true;
    Ok(())
}
