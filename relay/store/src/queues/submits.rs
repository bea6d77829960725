//! Submits: a device's message becomes one item, which is added to local mailboxes and to lanes.

use posthouse_relay_rules::mailbox::{BodyHash, MailboxKey, NumberCheck, body_hash};
use posthouse_relay_rules::room::FanOut;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::client::socket::Submit;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};

use crate::engine::cache::Needs;
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem, Submitter};
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::Part;
use crate::engine::room_cache::RoomEntry;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{LaneId, SubmitOutcome};

/// Maximum body size, in bytes, of a device that may not write in a room. Its client still sends
/// messages of its own, such as a wish to leave.
const MAX_READER_BODY: usize = 8 * 1024;
/// Detail of the refusal for an account that has left. The frame has no field for an exact reason.
const ACCOUNT_MOVED: &str = "account-moved: this account has moved to another relay; send from there";

impl Store {
    /// Accepts a device's message. Concurrent submits share a commit. [`Store::submit_all`] keeps
    /// the order even if the writer is behind.
    ///
    /// # Errors
    /// The database cannot be written.
    pub fn submit(
        &self,
        now: Millis,
        who: MailboxKey,
        submit: Submit,
    ) -> impl Future<Output = Result<SubmitOutcome, StoreError>> + Send + 'static {
        let (hash, needs) = (body_hash(&submit), Needs::device(who).room(submit.room));
        self.queue_needing(needs, move |tx| Box::pin(async move { tx.submit(now, who, submit, hash).await }))
    }

    /// Accepts several messages of one device. Successive calls take effect in their order: each
    /// waits for space in the writer's queue and returns a future with the results.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn submit_all(
        &self,
        now: Millis,
        who: MailboxKey,
        submits: Vec<Submit>,
    ) -> impl Future<Output = Result<Vec<SubmitOutcome>, StoreError>> + Send + 'static {
        let needs = submits.iter().map(|submit| submit.room).fold(Needs::device(who), Needs::room);
        let submits: Vec<_> = submits.into_iter().map(|submit| (body_hash(&submit), submit)).collect();
        self.queue_weighted(submits.len(), needs, move |tx| {
            Box::pin(async move {
                let mut outcomes = Vec::with_capacity(submits.len());
                for (hash, submit) in submits {
                    outcomes.push(tx.submit(now, who, submit, hash).await?);
                }
                Ok(outcomes)
            })
        })
        .await
    }
}

fn refused(reason: Refusal, detail: impl Into<String>) -> Result<SubmitOutcome, StoreError> {
    Ok(SubmitOutcome::Refused(reason, detail.into()))
}

impl Tx {
    async fn submit(
        &mut self,
        now: Millis,
        who: MailboxKey,
        submit: Submit,
        hash: BodyHash,
    ) -> Result<SubmitOutcome, StoreError> {
        let Some(device) = self.device(&who).await? else {
            return refused(
                Refusal::NotMember,
                "this device has no mailbox at this relay: it is unknown or was revoked",
            );
        };
        let (id, accepted) = (device.id, device.window.accepted());
        match device.window.check(submit.number, &hash) {
            NumberCheck::New if device.has_moved => return refused(Refusal::Policy, ACCOUNT_MOVED),
            NumberCheck::New => {}
            NumberCheck::Repeat => return Ok(SubmitOutcome::Accepted),
            NumberCheck::Reused => {
                let why = format!(
                    "number {} was used for another message: use a new number for each message",
                    submit.number
                );
                return refused(Refusal::NumberReused, why);
            }
            NumberCheck::Gap => {
                let why = format!(
                    "number {} was sent, but {} is next: send that one first",
                    submit.number,
                    accepted.next()
                );
                return refused(Refusal::NumberGap, why);
            }
        }
        let own = self.own.clone();
        let Some(room) = self.room(submit.room).await? else {
            return refused(Refusal::UnknownRoom, format!("this relay does not know room {}", submit.room));
        };
        if let Err((reason, why)) = check_submit(room, &who, &own, &submit) {
            return refused(reason, why);
        }
        let mut plan = room.roster.fan_out(&own, &who);
        plan.local.retain(|mailbox| room.delivers_to(mailbox));
        let hub = room.hub.clone();
        let submitter = Submitter { device: id, number: submit.number };
        let (room, stays) = (submit.room, plan.relays.is_empty());
        // Only the owner has the key for marks.
        let mark =
            if stays || self.layout.is_shard() { None } else { self.message_mark(&submit.room, submitter) };
        let item = NewItem {
            kind: ItemKind::Message,
            room: submit.room,
            hub,
            epoch: submit.epoch,
            origin: own,
            received: now,
            submitter: Some(submitter),
            relays: None,
            mark,
            body: submit.body.into_bytes(),
            welcome: None,
        };
        if !self.fan_out(now, plan, item, submitter, &who.account).await? {
            let why = "no recipient has space for this message: send it again when they have caught up";
            return refused(Refusal::Quota, why);
        }
        if stays && let Some(why) = self.why_nobody_reads(room, Some(&who.account)).await? {
            let own = self.own.clone();
            self.notify_sender(now, submitter, room, own, Failure::Refused, why).await?;
        }
        if let Some(device) = self.device(&who).await? {
            device.window.take(hash);
        }
        self.pending.windows.add(id, submitter.number, &hash);
        Ok(SubmitOutcome::Accepted)
    }

    /// Adds a message to mailboxes and lanes. If only some of them are full, the others get it and
    /// the sender is notified. Returns `false` if there are recipients, but none has space.
    async fn fan_out(
        &mut self,
        now: Millis,
        mut plan: FanOut,
        item: NewItem,
        submitter: Submitter,
        sender: &AccountId,
    ) -> Result<bool, StoreError> {
        let (room, bytes) = (item.room, item.body.len() as u64);
        let elsewhere = self.split_off_elsewhere(&mut plan, bytes);
        let local = self.existing(plan.local).await?;
        let mut open = Vec::with_capacity(local.len());
        for who in &local {
            if self.has_space(who, room, bytes).await? {
                open.push(*who);
            }
        }
        let full = local.len() - open.len() + elsewhere.full_shards;
        let (relays, mut behind) = self.split_by_quota(plan.relays, sender, bytes).await?;
        behind.extend_from_slice(&elsewhere.behind);
        if open.is_empty() && relays.is_empty() && !elsewhere.takes_it() {
            return Ok(full == 0 && behind.is_empty());
        }
        if elsewhere.takes_it() {
            let sender = Some(*sender);
            self.tell_all(elsewhere.shards, Change::Deliver { item: item.clone(), to: None, sender });
            if !elsewhere.relays.is_empty() {
                self.tell(
                    Part::OWNER,
                    Change::Outgoing { item: item.clone(), relays: elsewhere.relays, sender },
                );
            }
        }
        if !(open.is_empty() && relays.is_empty()) {
            // One's own devices do not wake each other.
            self.wake_for(open.iter().filter(|who| who.account != *sender), &item, Some(*sender));
            let id = self.add_item(item);
            for who in &open {
                self.deliver(who, id, room, bytes).await?;
            }
            for relay in &relays {
                self.send(relay, LaneClass::Messages, id).await?;
            }
        }
        self.notify_of_full_lanes(now, submitter, room, behind).await?;
        if full > 0 {
            let own = self.own.clone();
            let why = format!("full mailboxes at this relay: {full}");
            self.notify_sender(now, submitter, room, own, Failure::Quota, &why).await?;
        }
        Ok(true)
    }
}

impl Tx {
    /// Tells a sender that relays do not get a message, because too much waits for them.
    pub(crate) async fn notify_of_full_lanes(
        &mut self,
        now: Millis,
        submitter: Submitter,
        room: RoomId,
        relays: Vec<Domain>,
    ) -> Result<(), StoreError> {
        for relay in relays {
            let why = "too many messages are already queued for that relay: send it again later";
            self.notify_sender(now, submitter, room, relay, Failure::Quota, why).await?;
        }
        Ok(())
    }

    /// Splits relays into those that accept another message, and those for which too much waits.
    pub(crate) async fn split_by_quota(
        &mut self,
        relays: Vec<Domain>,
        sender: &AccountId,
        bytes: u64,
    ) -> Result<(Vec<Domain>, Vec<Domain>), StoreError> {
        let quota = self.outbox_quota;
        let (mut open, mut behind) = (Vec::with_capacity(relays.len()), Vec::new());
        for peer in relays {
            let lane = LaneId { peer, class: LaneClass::Messages };
            let mut entry = *self.lane(&lane).await?;
            if entry.stale && !quota.without_reserve().admits(entry.backlog(), bytes) {
                // Acknowledged items still count until the tables are written.
                self.flush().await?;
                entry = *self.lane(&lane).await?;
            }
            let admits = self.lane_reserves.admit(quota, &lane.peer, entry.backlog(), sender, bytes);
            if admits { &mut open } else { &mut behind }.push(lane.peer);
        }
        Ok((open, behind))
    }
}

fn check_submit(
    room: &RoomEntry,
    who: &MailboxKey,
    own: &Domain,
    submit: &Submit,
) -> Result<(), (Refusal, String)> {
    if !room.roster.has(who, own) {
        return Err((Refusal::NotMember, format!("this device is not in room {}", submit.room)));
    }
    if room.closed {
        return Err((Refusal::Policy, format!("the administrator of {own} has closed this chat")));
    }
    if submit.epoch != room.epoch {
        let why = format!(
            "the message is of epoch {}, but the room is in epoch {}: catch up, then encrypt and send it \
             again",
            submit.epoch, room.epoch
        );
        return Err((Refusal::StaleEpoch, why));
    }
    // Clients of read-only members still send messages, for example that a member leaves or could
    // not decrypt a message. The relay cannot see the content, so members check it. The relay only
    // refuses messages that are too large for this purpose.
    if room.context.role(&who.account) < room.context.policy.write && submit.body.len() > MAX_READER_BODY {
        return Err((
            Refusal::Policy,
            format!("only a {} may write in this room", room.context.policy.write),
        ));
    }
    Ok(())
}
