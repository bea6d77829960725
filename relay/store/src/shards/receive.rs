//! Applies the parcels of other parts.

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::envelope::{LaneClass, Undelivered};
use posthouse_spec::{AccountId, Domain, Epoch, Millis, RoomId};

use crate::accounts::cards::MAX_CARDS;
use crate::accounts::wakes::{is_card, wakes};
use crate::engine::cache::Needs;
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NO_ROOM, NewItem};
use crate::engine::parts::changes::{Change, decode};
use crate::engine::parts::lanes::{Parcel, ParcelSeq};
use crate::engine::parts::layout::Part;
use crate::engine::tx::Tx;
use crate::engine::welcomes;
use crate::engine::writer::Run;
use crate::handle::Store;
use crate::types::WakeEvent;

/// What to do with a parcel that is ahead of this shard's copy of a room.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IfAhead {
    /// Leave it, and all parcels behind it.
    Pause,
    /// Apply it, because this shard has caught up with the owner's lane since the parcel was made.
    Apply,
}

/// What to do with parcels that contain only slots.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IfOnlySlots {
    /// Apply them at once, after all jobs that were queued before.
    Commit,
    /// Wait a moment for a transaction to join, as the slots of this part's own devices do. They run first in that transaction, so no
    /// earlier parcels of the lane may still be queued.
    Wait,
}

impl Store {
    /// Applies the parcels that follow the position `after` on the lane from another part. Returns how many were applied, which is none
    /// if the lane is at another position.
    ///
    /// # Errors
    /// The database cannot be written, or a parcel is from a newer version.
    pub async fn receive_parcels(
        &self,
        now: Millis,
        (from, after): (Part, ParcelSeq),
        parcels: &[Parcel],
        if_ahead: IfAhead,
        if_only_slots: IfOnlySlots,
    ) -> Result<usize, StoreError> {
        let decoded = parcels.iter().map(|parcel| Ok((parcel.seq, decode(&parcel.body)?)));
        let parcels: Vec<_> = decoded.collect::<Result<_, posthouse_spec::Malformed>>().map_err(|fault| {
            StoreError::Unusable(format!("a parcel of {from} cannot be read ({fault}): upgrade this node"))
        })?;
        let changes = || parcels.iter().flat_map(|(_, changes)| changes);
        let needs = changes().filter_map(Change::room).fold(Needs::default(), Needs::room).with_slots();
        let may_pause = if_ahead == IfAhead::Pause && from != Part::OWNER && self.layout().is_shard();
        let may_wait = if_only_slots == IfOnlySlots::Wait
            && changes().all(|change| matches!(change, Change::Slot { .. }));
        let weight = changes().count();
        let run: Run<usize> =
            Box::new(move |tx| Box::pin(tx.receive_parcels(now, (from, after), parcels, may_pause)));
        if may_wait {
            self.queue_slots(weight, needs, run).await
        } else {
            self.queue_weighted(weight, needs, run).await.await
        }
    }

    /// Checks from memory whether this part knows a room in an epoch or a later one.
    #[must_use]
    pub fn has_cached_epoch(&self, room: &RoomId, epoch: Epoch) -> bool {
        self.shared().rosters.epoch(room).is_some_and(|known| known >= epoch)
    }

    /// Checks whether this part knows a room in an epoch or a later one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn has_epoch(&self, room: RoomId, epoch: Epoch) -> Result<bool, StoreError> {
        self.queue_needing(Needs::default().room(room), move |tx| Box::pin(tx.has_epoch(room, epoch))).await
    }

    /// Carries all parcels between the parts of a store and announces all ends of epochs, until nothing is left. `parts` must be
    /// in the order of their numbers, and nothing else may use them. Where one part was restored from an older copy, the parcels that
    /// still exist are applied.
    ///
    /// # Errors
    /// A database fails.
    pub async fn drain(now: Millis, parts: &[Self]) -> Result<(), StoreError> {
        loop {
            let mut has_carried = false;
            // The owner comes first, so no shard is behind the messages of another.
            for from in parts {
                for to in parts.iter().filter(|to| to.layout().part != from.layout().part) {
                    has_carried |= from.carry_all(now, to).await?;
                }
            }
            if has_carried {
                continue;
            }
            let Some(owner) = parts.first() else { return Ok(()) };
            let ends = owner.take_open_ends();
            if ends.is_empty() {
                return Ok(());
            }
            for end in ends {
                owner.announce_end(now, end).await?;
            }
        }
    }

    /// Carries the parcels of one lane. Returns whether there were any.
    async fn carry_all(&self, now: Millis, receiver: &Self) -> Result<bool, StoreError> {
        let (from, to, mut has_carried) = (self.layout().part, receiver.layout().part, false);
        let (acked, received) = (self.shared().shard_lanes.acked(to), receiver.last_received(from));
        let mut after = if self.acknowledge_parcels(to, received).is_ok() { received } else { acked };
        loop {
            let parcels = self.parcels(to, after).await?;
            let Some(last) = parcels.last() else { return Ok(has_carried) };
            receiver
                .receive_parcels(
                    now,
                    (from, receiver.last_received(from)),
                    &parcels,
                    IfAhead::Apply,
                    IfOnlySlots::Commit,
                )
                .await?;
            self.acknowledge_parcels(to, last.seq)?;
            (after, has_carried) = (last.seq, true);
        }
    }
}

impl Change {
    /// Returns the room of a frequent change.
    fn room(&self) -> Option<RoomId> {
        match self {
            Self::Deliver { item, to: None, .. } => Some(item.room),
            Self::Slot { slot, .. } => Some(slot.room),
            _ => None,
        }
    }
}

impl Tx {
    async fn has_epoch(&mut self, room: RoomId, epoch: Epoch) -> Result<bool, StoreError> {
        Ok(self.room(room).await?.is_some_and(|entry| entry.epoch >= epoch))
    }

    async fn receive_parcels(
        &mut self,
        now: Millis,
        (from, after): (Part, ParcelSeq),
        parcels: Vec<(ParcelSeq, Vec<Change>)>,
        may_pause: bool,
    ) -> Result<usize, StoreError> {
        let uncommitted = self.notifications.received.iter().rfind(|(peer, _)| *peer == from);
        if uncommitted.map_or_else(|| self.shared.shard_lanes.received(from), |(_, seq)| *seq) != after {
            return Ok(0);
        }
        let (mut count, mut last) = (0, None);
        for (seq, changes) in parcels {
            if may_pause && self.is_ahead(&changes).await? {
                break;
            }
            for change in changes {
                self.apply(now, change).await?;
            }
            (count, last) = (count + 1, Some((from, seq)));
        }
        self.pending.received.extend(last);
        self.notifications.received.extend(last);
        Ok(count)
    }

    /// Checks whether another shard has made changes in an epoch that this one has not reached.
    async fn is_ahead(&mut self, changes: &[Change]) -> Result<bool, StoreError> {
        for change in changes {
            let is_known = match change {
                Change::Deliver { item, .. } => self.has_epoch(item.room, item.epoch).await?,
                Change::Slot { slot, .. } => self.has_epoch(slot.room, slot.epoch).await?,
                _ => true,
            };
            if !is_known {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn apply(&mut self, now: Millis, change: Change) -> Result<(), StoreError> {
        match change {
            Change::Deliver { item, to, sender } if item.kind == ItemKind::Message => {
                // Clearing a chat compares this time with those of the device's own shard.
                self.receive_message(NewItem { received: now, ..item }, to, sender).await
            }
            Change::Slot { origin, writer, slot } => {
                self.place_slot(now, &origin, writer, slot).await.map(drop)
            }
            Change::Outgoing { item, relays, sender } => self.send_outgoing(now, item, relays, sender).await,
            // Boxed, because the size of this future would count for each message.
            rare => Box::pin(self.apply_rare(now, rare)).await,
        }
    }

    async fn apply_rare(&mut self, now: Millis, change: Change) -> Result<(), StoreError> {
        match change {
            Change::Account { account, tables } => self.store_account(account, &tables).await,
            Change::Forget { account, devices, rooms } => {
                self.forget_account(account, &devices, &rooms).await
            }
            Change::Room { room, epoch, row, members, is_whole, left, left_at } => {
                self.store_room((room, epoch), &row, &members, is_whole).await?;
                self.delete_copied_slots(room, &left, &left_at).await
            }
            Change::Ended { room, epoch } => self.forget_epoch(room, epoch).await,
            Change::Deliver { item, to, .. } => self.receive_item(item, to.unwrap_or_default()).await,
            Change::Invite { shared, accounts } => self.receive_invitations(shared, accounts).await,
            Change::Continued { devices, previous, successor } => {
                self.notifications.wakes.push(WakeEvent::Continued { devices, previous, successor });
                Ok(())
            }
            Change::Notice { device, item } => self.deliver_to_row(device, item).await,
            Change::Active { devices } => {
                for who in devices {
                    self.record_activity(now, who).await?;
                }
                Ok(())
            }
            Change::Slot { .. } | Change::Outgoing { .. } => Ok(()),
        }
    }

    /// Adds a message to this shard's mailboxes. It was accepted before, so its sender learns of a failure from a notice.
    async fn receive_message(
        &mut self,
        item: NewItem,
        to: Option<Vec<MailboxKey>>,
        sender: Option<AccountId>,
    ) -> Result<(), StoreError> {
        let (room, bytes) = (item.room, item.body.len() as u64);
        let members = match to {
            Some(listed) => listed,
            None => self.roster_of(room, item.epoch).await?.mailboxes(&self.own),
        };
        let local = self.recipients(room, members).await?;
        let mut open = Vec::with_capacity(local.len());
        for who in &local {
            if self.has_space(who, room, bytes).await? {
                open.push(*who);
            }
        }
        if open.len() < local.len() {
            let why = format!("full mailboxes at this relay: {}", local.len() - open.len());
            Box::pin(self.report_failure(&item, Failure::Quota, &why)).await?;
        } else if local.is_empty()
            && let Some(why) = Box::pin(self.why_nobody_reads(room, sender.as_ref())).await?
        {
            Box::pin(self.report_failure(&item, Failure::Refused, why)).await?;
        }
        self.wake_for(&open, &item, sender);
        self.deliver_all(open, item).await
    }

    /// Tells the sender of a message, at this relay or another one, that some devices do not get it.
    async fn report_failure(
        &mut self,
        item: &NewItem,
        failure: Failure,
        why: &str,
    ) -> Result<(), StoreError> {
        match (item.submitter, &item.mark) {
            (Some(submitter), _) => {
                self.notify_sender(item.received, submitter, item.room, self.own.clone(), failure, why).await
            }
            (None, Some(mark)) => {
                self.report_undelivered(
                    item.received,
                    &item.origin,
                    item.room,
                    mark,
                    Undelivered::Refused,
                    why,
                )
                .await
            }
            (None, None) => Ok(()),
        }
    }

    /// Adds an item that is no message to this shard's mailboxes.
    async fn receive_item(&mut self, item: NewItem, devices: Vec<MailboxKey>) -> Result<(), StoreError> {
        let mut open = Vec::with_capacity(devices.len());
        for who in self.existing(devices).await? {
            if !is_card(&item) || self.backlog_in(&who, NO_ROOM, MAX_CARDS).await?.items < MAX_CARDS {
                open.push(who);
            }
        }
        if wakes(&item) {
            self.wake_for(&open, &item, None);
        }
        self.deliver_all(open, item).await
    }

    async fn receive_invitations(
        &mut self,
        shared: Bytes,
        accounts: Vec<(NewItem, Vec<MailboxKey>)>,
    ) -> Result<(), StoreError> {
        let welcome = welcomes::store(self.conn.tx().await?, shared.into()).await?;
        for (item, devices) in accounts {
            self.receive_item(NewItem { welcome: Some(welcome), ..item }, devices).await?;
        }
        // All devices may have been revoked.
        self.flush().await?;
        welcomes::delete_unused(self.conn.tx().await?, vec![welcome.id]).await
    }

    /// At the owner: adds a shard's item to the lanes to other relays.
    async fn send_outgoing(
        &mut self,
        now: Millis,
        mut item: NewItem,
        mut relays: Vec<Domain>,
        sender: Option<AccountId>,
    ) -> Result<(), StoreError> {
        if let Some((sender, submitter)) = sender.zip(item.submitter) {
            let behind;
            (relays, behind) = self.split_by_quota(relays, &sender, item.body.len() as u64).await?;
            self.notify_of_full_lanes(now, submitter, item.room, behind).await?;
            item.mark = self.message_mark(&item.room, submitter);
        }
        if relays.is_empty() {
            return Ok(());
        }
        let id = self.add_item(item);
        for relay in &relays {
            self.send(relay, LaneClass::Messages, id).await?;
        }
        Ok(())
    }
}
