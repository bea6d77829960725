//! The changes that deliveries and slots cause in other parts.

use std::collections::BTreeMap;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{FanOut, Roster};
use posthouse_spec::Domain;

use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem};
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::{Part, Parts};
use crate::engine::query::Query;
use crate::engine::tx::Tx;

/// The destinations of a message that other parts serve.
#[derive(Debug, Default)]
pub(crate) struct Elsewhere {
    /// Shards with members.
    pub(crate) shards: Parts,
    /// Other relays, which the owner serves.
    pub(crate) relays: Vec<Domain>,
    /// Number of shards for which too much waits.
    pub(crate) full_shards: usize,
    /// Relays that get nothing, because too much waits for the owner.
    pub(crate) behind: Vec<Domain>,
}

impl Elsewhere {
    /// Checks whether another part gets the message.
    pub(crate) fn takes_it(&self) -> bool {
        !(self.shards.is_empty() && self.relays.is_empty())
    }
}

impl Tx {
    /// Adds a change to the next parcel for another part.
    pub(crate) fn tell(&mut self, to: Part, change: Change) {
        self.pending.changes.entry(to).or_default().push(change);
    }

    pub(crate) fn tell_all(&mut self, parts: Parts, change: Change) {
        let count = parts.iter().count();
        for (to, change) in parts.iter().zip(std::iter::repeat_n(change, count)) {
            self.tell(to, change);
        }
    }

    /// Checks whether the lane to another part has space. It has the same quota as one to another relay.
    pub(crate) fn lane_admits(&self, to: Part, bytes: u64) -> bool {
        self.outbox_quota.admits(self.shared.shard_lanes.backlog(to), bytes)
    }

    /// Returns the parts with the mailboxes of a roster's local devices.
    pub(crate) fn parts_of(&self, roster: &Roster) -> Parts {
        roster
            .entries()
            .filter(|entry| entry.home == self.own)
            .map(|entry| self.layout.part_of(&entry.account))
            .collect()
    }

    /// Removes from a plan what other parts serve.
    pub(crate) fn split_off_elsewhere(&self, plan: &mut FanOut, bytes: u64) -> Elsewhere {
        if !self.layout.is_shard() {
            return Elsewhere::default();
        }
        let away = plan.local.extract_if(.., |who| !self.layout.has(&who.account));
        let all: Parts = away.map(|who| self.layout.part_of(&who.account)).collect();
        let shards: Parts = all.iter().filter(|shard| self.lane_admits(*shard, bytes)).collect();
        let (mut relays, mut behind) = (std::mem::take(&mut plan.relays), Vec::new());
        if !relays.is_empty() && !self.lane_admits(Part::OWNER, bytes) {
            std::mem::swap(&mut relays, &mut behind);
        }
        Elsewhere { shards, relays, full_shards: all.iter().count() - shards.iter().count(), behind }
    }

    /// At the owner: hands an item to the shards of these mailboxes.
    pub(crate) async fn deliver_at_shards(
        &mut self,
        mailboxes: Vec<MailboxKey>,
        item: &NewItem,
    ) -> Result<(), StoreError> {
        // A shard knows the current members of a room, so a message to a large group needs no list.
        let is_for_room = item.kind == ItemKind::Message
            && self.room(item.room).await?.is_some_and(|room| room.active && room.epoch == item.epoch);
        for (shard, devices) in self.by_shard(mailboxes) {
            match item.welcome {
                Some(shared) => {
                    self.invite_at(shard, shared.id, NewItem { welcome: None, ..item.clone() }, devices)
                        .await?
                }
                None => {
                    let to = (!is_for_room).then_some(devices);
                    self.tell(shard, Change::Deliver { item: item.clone(), to, sender: None });
                }
            }
        }
        Ok(())
    }

    /// Groups mailboxes by their shard.
    pub(crate) fn by_shard(&self, mailboxes: Vec<MailboxKey>) -> BTreeMap<Part, Vec<MailboxKey>> {
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for who in mailboxes {
            groups.entry(self.layout.part_of(&who.account)).or_default().push(who);
        }
        groups
    }

    /// Adds an invitation to those of the same Welcome, so that a shard gets the shared part once.
    async fn invite_at(
        &mut self,
        shard: Part,
        welcome: i64,
        item: NewItem,
        devices: Vec<MailboxKey>,
    ) -> Result<(), StoreError> {
        let changes = self.pending.changes.entry(shard).or_default();
        if let Some(index) = self.pending.open_invites.get(&shard)
            && let Some(Change::Invite { accounts, .. }) = changes.get_mut(*index)
        {
            accounts.push((item, devices));
            return Ok(());
        }
        self.pending.open_invites.insert(shard, changes.len());
        let query = Query::new("SELECT body FROM welcomes WHERE id = ?").bind(welcome);
        let row = query.fetch_one(self.conn.tx().await?).await.map_err(StoreError::sql("read a Welcome"))?;
        self.tell(shard, Change::Invite { shared: row.blob(0)?.into(), accounts: vec![(item, devices)] });
        Ok(())
    }

    /// Returns the other parts that need the slots of a room: its shards, and the owner if it has members at other relays.
    pub(crate) fn parts_for_slots(&self, roster: &Roster) -> Parts {
        if self.layout.shards == 0 {
            return Parts::default();
        }
        let (shards, spans_relays) =
            (self.parts_of(roster), roster.entries().any(|entry| entry.home != self.own));
        if spans_relays { shards.with(Part::OWNER) } else { shards }.without(self.layout.part)
    }
}
