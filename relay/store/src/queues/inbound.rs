//! Inbound messages lanes: each item is delivered to local devices, deferred, or refused with a
//! reason.

use bytes::Bytes;
use posthouse_relay_rules::lane::{Arrival, check_positions};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{Placement, place_end, place_message};
use posthouse_spec::cbor::Text;
use posthouse_spec::envelope::{CardItem, EpochEndItem, Item, MessageItem, UndeliveredItem};
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{Domain, Epoch, LaneSeq, Millis, RoomId};

use crate::engine::cache::Needs;
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem};
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::IncomingLaneId;

/// Items that are processed in one job: about one millisecond of the writer's time.
const BATCH: usize = 64;

/// A decoded item of a messages lane with its encoding, or the reason why it cannot be decoded.
#[derive(Debug, Clone)]
pub enum InboundItem {
    /// A message of a room.
    Message(MessageItem, Bytes),
    /// The end of the sending relay's messages in an epoch.
    EpochEnd(EpochEndItem, Bytes),
    /// A notice that a message was not delivered.
    Undelivered(UndeliveredItem),
    /// A card for a local account.
    Card(CardItem),
    /// An item that cannot be decoded.
    Malformed(String),
}

/// Result of receiving successive items.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InboundOutcome {
    /// The items are durable.
    Received {
        /// The new cursor of the lane.
        next: LaneSeq,
        /// Items that were refused.
        refused: Vec<RefusedItem>,
    },
    /// The items start behind the expected position.
    Gap {
        /// The expected position.
        expected: LaneSeq,
    },
}

/// Result of processing one item.
pub(crate) enum PlaceOutcome {
    /// The item was delivered or deferred, or nobody has to get it.
    Done,
    /// The item was refused.
    Refused(ItemRefusal, String),
}

impl InboundItem {
    /// Decodes an item. Returns `None` if a messages lane must not contain it.
    pub fn read(bytes: &Bytes) -> Option<Self> {
        use posthouse_spec::Cbor as _;
        match Item::from_cbor(bytes) {
            Ok(Item::Message(item)) => Some(Self::Message(item, bytes.clone())),
            Ok(Item::EpochEnd(item)) => Some(Self::EpochEnd(item, bytes.clone())),
            Ok(Item::Undelivered(item)) => Some(Self::Undelivered(item)),
            Ok(Item::Card(item)) => Some(Self::Card(item)),
            Ok(_) => None,
            Err(malformed) => Some(Self::Malformed(malformed.to_string())),
        }
    }

    /// Returns the room to whose devices the item goes.
    fn room(&self) -> Option<RoomId> {
        match self {
            Self::Message(item, _) => Some(item.room),
            Self::EpochEnd(item, _) => Some(item.room),
            Self::Undelivered(_) | Self::Card(_) | Self::Malformed(_) => None,
        }
    }
}

impl Store {
    /// Receives successive items of a messages lane from position `first` on: skips those before
    /// the cursor, processes the others and advances the cursor. Many items are split into several
    /// jobs, so that other jobs can run in between.
    pub async fn receive_messages(
        &self,
        now: Millis,
        lane: IncomingLaneId,
        first: LaneSeq,
        mut items: Vec<InboundItem>,
    ) -> Result<InboundOutcome, StoreError> {
        let (mut parts, mut from) = (Vec::new(), first);
        loop {
            let rest = items.split_off(items.len().min(BATCH));
            let (part, lane, begins) = (std::mem::replace(&mut items, rest), lane.clone(), from);
            from = LaneSeq(from.0 + part.len() as u64);
            let origin = lane.origin.clone();
            let part = self.queue_for_peer(origin, move |tx| {
                Box::pin(async move { tx.receive_messages(now, &lane, begins, part).await })
            });
            // Queue the next job before this one has finished, so that they run without a pause.
            parts.push(part.await);
            if items.is_empty() {
                break;
            }
        }
        let (mut last, mut all) = (first, Vec::new());
        for part in parts {
            match part.await? {
                InboundOutcome::Received { next, refused } => {
                    last = next;
                    all.extend(refused);
                }
                gap @ InboundOutcome::Gap { .. } => return Ok(gap),
            }
        }
        Ok(InboundOutcome::Received { next: last, refused: all })
    }
}

impl Tx {
    pub(crate) async fn receive_messages(
        &mut self,
        now: Millis,
        lane: &IncomingLaneId,
        first: LaneSeq,
        items: Vec<InboundItem>,
    ) -> Result<InboundOutcome, StoreError> {
        let expected = self.cursor(lane).await?;
        let Arrival::Run { skip, next: _ } = check_positions(expected, first, items.len() as u64) else {
            return Ok(InboundOutcome::Gap { expected });
        };
        let passed = usize::try_from(skip).unwrap_or(usize::MAX);
        let seen = LaneSeq(first.0 + skip);
        // A repeated item may have been refused, and its origin may not know it.
        let mut refused = if first < seen { self.refusals(lane, first, seen).await? } else { Vec::new() };
        let (mut seq, repeated, deferred) = (expected, refused.len(), self.pending.deferred.len());
        let new = items.len().saturating_sub(passed);
        let needs =
            items.iter().skip(passed).filter_map(InboundItem::room).fold(Needs::default(), Needs::room);
        let missing = self.caches.missing([&needs]);
        self.load(missing).await?;
        for item in items.into_iter().skip(passed) {
            if let PlaceOutcome::Refused(reason, detail) = self.place(now, &lane.origin, item).await? {
                refused.push(RefusedItem { seq, reason, detail: Text::clipped(&detail) });
            }
            seq = seq.next();
        }
        let for_nobody = refused.len() - repeated + self.pending.deferred.len().saturating_sub(deferred);
        self.mostly_undeliverable = for_nobody * 2 > new;
        if refused.len() > repeated {
            self.keep_refusals(now, lane, seq, &refused[repeated..]).await?;
        }
        self.move_cursor(now, lane, seq);
        Ok(InboundOutcome::Received { next: seq, refused })
    }

    async fn place(
        &mut self,
        now: Millis,
        origin: &Domain,
        item: InboundItem,
    ) -> Result<PlaceOutcome, StoreError> {
        match item {
            InboundItem::Message(item, bytes) => self.place_message(now, origin, item, Some(bytes)).await,
            InboundItem::EpochEnd(item, bytes) => self.place_end(now, origin, item, Some(bytes)).await,
            InboundItem::Undelivered(item) => self.receive_undelivered(now, origin, item).await,
            InboundItem::Card(item) => self.place_card(now, origin, item).await,
            InboundItem::Malformed(why) => Ok(PlaceOutcome::Refused(ItemRefusal::Invalid, why)),
        }
    }

    /// Processes a message. `bytes` is `None` for a deferred item that is released. It must not be
    /// deferred again or refused for lack of space, because it was already accepted.
    pub(crate) async fn place_message(
        &mut self,
        now: Millis,
        origin: &Domain,
        item: MessageItem,
        bytes: Option<Bytes>,
    ) -> Result<PlaceOutcome, StoreError> {
        let own = self.own.clone();
        let (current, roster) = self.epoch_and_roster(item.room, item.epoch).await?;
        match place_message(origin, &own, item.epoch, current, &roster) {
            Placement::Deferred(needs) => {
                return self.defer_item(now, origin, item.room, &item.hub, needs, bytes).await;
            }
            Placement::Refuse(reason, why) => return Ok(PlaceOutcome::Refused(reason, why.to_owned())),
            Placement::Deliver => {}
        }
        let local = self.recipients(item.room, roster.mailboxes(&own)).await?;
        if local.is_empty()
            && let Some(why) = self.why_nobody_reads(item.room, None).await?
        {
            return Ok(PlaceOutcome::Refused(ItemRefusal::NoRecipient, why.to_owned()));
        }
        let (size, mut open) = (item.body.len() as u64, Vec::with_capacity(local.len()));
        for who in &local {
            if bytes.is_none() || self.has_space(who, item.room, size).await? {
                open.push(*who);
            }
        }
        let new = NewItem {
            kind: ItemKind::Message,
            room: item.room,
            hub: item.hub,
            epoch: item.epoch,
            origin: origin.clone(),
            received: now,
            submitter: None,
            relays: None,
            mark: item.mark.map(|mark| mark.to_vec()),
            body: item.body.into_bytes(),
            welcome: None,
        };
        let full = local.len() - open.len();
        self.wake_for(&open, &new, None);
        self.deliver_all(open, new).await?;
        if full == 0 {
            return Ok(PlaceOutcome::Done);
        }
        let why = format!("full mailboxes: {full} of {}", local.len());
        Ok(PlaceOutcome::Refused(ItemRefusal::Quota, why))
    }

    /// Processes the end of an epoch at another relay.
    pub(crate) async fn place_end(
        &mut self,
        now: Millis,
        origin: &Domain,
        item: EpochEndItem,
        bytes: Option<Bytes>,
    ) -> Result<PlaceOutcome, StoreError> {
        let own = self.own.clone();
        let (current, roster) = self.epoch_and_roster(item.room, item.epoch).await?;
        match place_end(origin, &own, item.epoch, current, &roster) {
            Placement::Deferred(needs) => {
                self.defer_item(now, origin, item.room, &item.hub, needs, bytes).await
            }
            Placement::Refuse(reason, why) => Ok(PlaceOutcome::Refused(reason, why.to_owned())),
            Placement::Deliver => {
                let local = self.recipients(item.room, roster.mailboxes(&own)).await?;
                let mut new = self.local_item(now, ItemKind::EpochEnd, item.room, item.epoch, Bytes::new());
                (new.origin, new.hub) = (origin.clone(), item.hub);
                self.deliver_all(local, new).await?;
                Ok(PlaceOutcome::Done)
            }
        }
    }

    /// Returns the current epoch of a room, and the roster of `epoch` if the room has reached it.
    async fn epoch_and_roster(
        &mut self,
        room: RoomId,
        epoch: Epoch,
    ) -> Result<(Option<Epoch>, std::sync::Arc<posthouse_relay_rules::room::Roster>), StoreError> {
        let current = match self.room(room).await? {
            // After all local members have left, only the earlier epochs are known.
            Some(entry) if !entry.active && epoch >= entry.epoch => None,
            Some(entry) => Some(entry.epoch),
            None => None,
        };
        let reached = current.is_some_and(|current| epoch <= current);
        let roster = if reached { self.roster_of(room, epoch).await? } else { Default::default() };
        Ok((current, roster))
    }

    /// Returns those of `mailboxes` that exist and receive the messages of the room.
    pub(crate) async fn recipients(
        &mut self,
        room: RoomId,
        mut mailboxes: Vec<MailboxKey>,
    ) -> Result<Vec<MailboxKey>, StoreError> {
        if let Some(entry) = self.room(room).await? {
            mailboxes.retain(|who| entry.delivers_to(who));
        }
        self.existing(mailboxes).await
    }
}
