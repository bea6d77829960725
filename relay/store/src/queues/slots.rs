//! Slots: each write replaces the one before, and goes to all relays that lack it.
//!
//! A room has one slot for each device and kind, however many messages are sent. Of another relay's
//! devices this relay knows only the number: it accepts as many slots as that relay has devices on
//! the roster. Another tag then replaces the slot that was unchanged for the longest time.

use std::collections::BTreeSet;
use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{Roster, RosterEntry};
use posthouse_spec::client::socket::SlotPush;
use posthouse_spec::envelope::{LaneClass, SlotItem};
use posthouse_spec::limits::MAX_SLOT_LEAVES;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{AccountId, DeviceId, Domain, Epoch, Millis, RoomId, SlotChange, SlotTag, SlotVersion};
use sqlx::AssertSqlSafe;

use crate::engine::cache::Needs;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::octets;
use crate::engine::lookup::LookupStatement;
use crate::engine::query::Query;
use crate::engine::rows::{Batch, limit};
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::LaneId;

/// Query for the slots that a device may read: those of its current rooms, written since it joined.
/// `CROSS JOIN` prevents SQLite from scanning all slots first.
macro_rules! visible {
    ($account:literal, $device:literal, $after:literal) => {
        concat!(
            "FROM devices d CROSS JOIN members m CROSS JOIN slots s WHERE d.account = ",
            $account,
            " AND d.device = ",
            $device,
            " AND d.active = 1 AND m.device = d.device AND m.to_epoch IS NULL AND m.account = d.account \
             AND s.room = m.room AND s.epoch >= m.from_epoch AND s.change > ",
            $after
        )
    };
}
pub(crate) const VISIBLE: &str = visible!("?1", "?2", "?3");

const LAST_SLOTS: LookupStatement<MailboxKey, SlotChange> = LookupStatement {
    batch: Batch {
        head: concat!(
            "SELECT column1, column2, (SELECT coalesce(max(s.change), 0) ",
            visible!("wanted.column1", "wanted.column2", "0"),
            ") FROM (VALUES"
        ),
        row: "(?,?)",
        tail: ") AS wanted",
        doing: "find the last slot of a device",
    },
    bind: |query, who| query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice()),
    read: |row| {
        let who = MailboxKey {
            account: row.fixed(0, AccountId::from_slice)?,
            device: row.fixed(1, DeviceId::from_slice)?,
        };
        Ok((who, SlotChange(row.number(2)?)))
    },
};

const SLOTS_OF_DEVICES: Batch = Batch {
    head: "DELETE FROM slots WHERE room = ? AND device IN (SELECT d.id FROM (VALUES",
    row: "(?,?)",
    tail: ") AS gone CROSS JOIN devices d WHERE d.account = gone.column1 AND d.device = gone.column2)",
    doing: "delete the slots of removed devices",
};

const SLOT_OUTBOX: Batch = Batch {
    head: "INSERT INTO slot_outbox (peer, slot, change) VALUES",
    row: "(?,?,?)",
    tail: "ON CONFLICT (peer, slot) DO UPDATE SET change = excluded.change",
    doing: "add a slot to lanes",
};

struct StoredSlot {
    id: i64,
    device: Option<i64>,
    tag: SlotTag,
    version: SlotVersion,
}

fn stored_slot(row: &Row) -> Result<StoredSlot, StoreError> {
    Ok(StoredSlot {
        id: row.row_id(0)?,
        device: row.row_id_or_null(1)?,
        tag: row.fixed(2, SlotTag::from_slice)?,
        version: SlotVersion(row.number(3)?),
    })
}

pub(crate) fn slot_kind(code: u64) -> Result<SlotKind, StoreError> {
    SlotKind::from_code(code).ok_or_else(|| StoreError::damaged(format!("a slot of kind {code}")))
}

impl Store {
    /// Writes the slot of a local device. Does nothing if the device is not in the room, the room
    /// has too many devices, or the slot has a later version. Returns whether the slot now has this
    /// version or a later one.
    ///
    /// # Errors
    /// The database cannot be written.
    pub fn put_slot(
        &self,
        now: Millis,
        who: MailboxKey,
        slot: SlotItem,
    ) -> impl Future<Output = Result<bool, StoreError>> + Send + 'static {
        let needs = Needs::device(who).room(slot.room);
        self.queue_needing(needs, move |tx| Box::pin(async move { tx.put_slot(now, &who, slot).await }))
    }

    /// Receives slots of another relay's devices.
    ///
    /// # Errors
    /// The database cannot be written.
    pub fn receive_slots(
        &self,
        now: Millis,
        origin: Domain,
        slots: Vec<SlotItem>,
    ) -> impl Future<Output = Result<(), StoreError>> + Send + 'static {
        let needs = slots.iter().map(|slot| slot.room).fold(Needs::default(), Needs::room);
        self.queue_needing(needs, move |tx| {
            Box::pin(async move {
                for slot in slots {
                    tx.receive_slot(now, &origin, slot).await?;
                }
                Ok(())
            })
        })
    }

    /// Returns at most `most` slots that a device may read and that have changed since `after`,
    /// ordered by change. The device's own slots are returned without their body.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn slots_after(
        &self,
        who: MailboxKey,
        after: SlotChange,
        most: usize,
    ) -> Result<Vec<SlotPush>, StoreError> {
        let text = format!(
            "SELECT s.change, s.room, s.origin, s.epoch, s.tag, s.kind, s.version, \
             CASE WHEN s.device = d.id THEN substr(s.body, 1, 0) ELSE s.body END \
             {VISIBLE} ORDER BY s.change LIMIT {}",
            limit(most)
        );
        let rows = Query::new(AssertSqlSafe(text))
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .bind(sql(after.0))
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the slots of a device"))?;
        rows.iter().take(most).map(push).collect()
    }

    /// Returns the last change of the slots that a device may read, or 0.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn last_slot(&self, who: MailboxKey) -> Result<SlotChange, StoreError> {
        Ok(self.lookups().last_slots.find(self.readers(), &LAST_SLOTS, who).await?.unwrap_or_default())
    }
}

fn push(row: &Row) -> Result<SlotPush, StoreError> {
    Ok(SlotPush {
        change: SlotChange(row.number(0)?),
        room: row.fixed(1, RoomId::from_slice)?,
        origin: row.domain(2)?,
        epoch: Epoch(row.number(3)?),
        tag: row.fixed(4, SlotTag::from_slice)?,
        kind: slot_kind(row.number(5)?)?,
        version: SlotVersion(row.number(6)?),
        body: octets(row.blob(7)?)?,
    })
}

impl Tx {
    async fn put_slot(&mut self, now: Millis, who: &MailboxKey, slot: SlotItem) -> Result<bool, StoreError> {
        let Some(device) = self.device(who).await?.map(|entry| entry.id) else { return Ok(false) };
        let own = self.own.clone();
        let Some(roster) = self.slot_roster(&slot).await?.filter(|roster| roster.has(who, &own)) else {
            return Ok(false);
        };
        let mine = self
            .find_slot("device = ?1 AND room = ?2 AND kind = ?3", |query| {
                query.bind(device).bind(slot.room.as_bytes().to_vec()).bind(sql(slot.kind.code()))
            })
            .await?;
        // A device cannot take over another one's tag. A new tag of the same device starts with new
        // versions.
        let taken = self.slot_by_tag(&own, &slot).await?.is_some_and(|held| held.device != Some(device));
        let older = mine.as_ref().is_some_and(|held| held.tag == slot.tag && held.version >= slot.version);
        if taken || older {
            return Ok(older);
        }
        let (id, change) = self.write_slot(now, &own, Some(device), mine.map(|held| held.id), &slot).await?;
        self.notify_slot(&roster);
        let peers: Vec<_> = roster.other_relays(&own).into_iter().collect();
        SLOT_OUTBOX
            .run(self.conn.tx().await?, &peers, |query, peer| {
                query.bind(peer.as_str()).bind(id).bind(sql(change.0))
            })
            .await?;
        for peer in peers {
            self.notifications.lanes.insert(LaneId { peer, class: LaneClass::Slots });
        }
        Ok(true)
    }

    async fn receive_slot(&mut self, now: Millis, origin: &Domain, slot: SlotItem) -> Result<(), StoreError> {
        let Some(roster) = self.slot_roster(&slot).await? else { return Ok(()) };
        let devices = roster.entries().filter(|entry| entry.home == *origin).count();
        if devices == 0 || *origin == self.own {
            return Ok(());
        }
        let before = match self.slot_by_tag(origin, &slot).await? {
            Some(held) if held.version >= slot.version => return Ok(()),
            Some(held) => Some(held.id),
            None => self.oldest_slot_if_full(origin, &slot, devices).await?,
        };
        self.write_slot(now, origin, None, before, &slot).await?;
        self.notify_slot(&roster);
        Ok(())
    }

    /// Returns the roster of the slot's room, if the room uses slots.
    async fn slot_roster(&mut self, slot: &SlotItem) -> Result<Option<Arc<Roster>>, StoreError> {
        let room = self.room(slot.room).await?.filter(|room| room.active);
        let roster = room.map(|room| room.roster.clone());
        Ok(roster.filter(|roster| roster.entries().count() <= MAX_SLOT_LEAVES))
    }

    async fn slot_by_tag(
        &mut self,
        origin: &Domain,
        slot: &SlotItem,
    ) -> Result<Option<StoredSlot>, StoreError> {
        self.find_slot("room = ?1 AND origin = ?2 AND kind = ?3 AND tag = ?4", |query| {
            query
                .bind(slot.room.as_bytes().to_vec())
                .bind(origin.as_str().to_owned())
                .bind(sql(slot.kind.code()))
                .bind(slot.tag.as_bytes().to_vec())
        })
        .await
    }

    async fn find_slot(
        &mut self,
        condition: &'static str,
        bind: impl FnOnce(Query) -> Query,
    ) -> Result<Option<StoredSlot>, StoreError> {
        let text = format!("SELECT id, device, tag, version FROM slots WHERE {condition}");
        let row = bind(Query::new(AssertSqlSafe(text)))
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a slot"))?;
        row.as_ref().map(stored_slot).transpose()
    }

    /// Returns the slot that a new tag of another relay replaces, if that relay already has as many
    /// slots as devices.
    async fn oldest_slot_if_full(
        &mut self,
        origin: &Domain,
        slot: &SlotItem,
        devices: usize,
    ) -> Result<Option<i64>, StoreError> {
        let rows =
            Query::new("SELECT id FROM slots WHERE room = ? AND origin = ? AND kind = ? ORDER BY change")
                .bind(slot.room.as_bytes().as_slice())
                .bind(origin.as_str())
                .bind(sql(slot.kind.code()))
                .fetch_all(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("count the slots of a relay"))?;
        let full = rows.len() >= devices;
        rows.first().filter(|_| full).map(|row| row.row_id(0)).transpose()
    }

    async fn write_slot(
        &mut self,
        now: Millis,
        origin: &Domain,
        device: Option<i64>,
        before: Option<i64>,
        slot: &SlotItem,
    ) -> Result<(i64, SlotChange), StoreError> {
        let change = self.next_change(now).await?;
        let text = match before {
            Some(_) => {
                "UPDATE slots SET tag = ?4, version = ?5, epoch = ?6, change = ?7, body = ?9 \
                 WHERE id = ?10 RETURNING id"
            }
            None => {
                "INSERT INTO slots (room, origin, kind, tag, version, epoch, change, device, body) \
                 VALUES (?1,?2,?3,?4,?5,?6,?7,?8,?9) RETURNING id"
            }
        };
        let row = Query::new(text)
            .bind(slot.room.as_bytes().as_slice())
            .bind(origin.as_str())
            .bind(sql(slot.kind.code()))
            .bind(slot.tag.as_bytes().as_slice())
            .bind(sql(slot.version.0))
            .bind(sql(slot.epoch.0))
            .bind(sql(change.0))
            .bind(device)
            .bind(&slot.body[..])
            .bind(before)
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("write a slot"))?;
        Ok((row.row_id(0)?, change))
    }

    async fn next_change(&mut self, now: Millis) -> Result<SlotChange, StoreError> {
        let last = match self.caches.slot_change {
            Some(last) => last,
            None => {
                let row = Query::new("SELECT coalesce(max(change), 0) FROM slots")
                    .fetch_one(self.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("find the last change of a slot"))?;
                SlotChange(row.number(0)?)
            }
        };
        let next = last.next().max(SlotChange(now.0));
        self.caches.slot_change = Some(next);
        Ok(next)
    }

    fn notify_slot(&mut self, roster: &Roster) {
        let own = self.own.clone();
        self.notifications.slots.extend(roster.mailboxes(&own));
    }

    /// Deletes the slots of devices that have left a room, or all slots if this relay has left it.
    pub(crate) async fn delete_slots_of_left(
        &mut self,
        room: RoomId,
        left: &[RosterEntry],
        stays: bool,
    ) -> Result<(), StoreError> {
        let doing = SLOTS_OF_DEVICES.doing;
        if !stays {
            Query::new("DELETE FROM slots WHERE room = ?")
                .bind(room.as_bytes().as_slice())
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
            return Ok(());
        }
        let (local, remote): (Vec<&RosterEntry>, Vec<_>) =
            left.iter().partition(|gone| gone.home == self.own);
        let bind_room = |query: Query| query.bind(room.as_bytes().as_slice());
        SLOTS_OF_DEVICES
            .fetch_with(self.conn.tx().await?, bind_room, &local, |query, gone| {
                query.bind(gone.account.as_bytes().as_slice()).bind(gone.device.as_bytes().as_slice())
            })
            .await?;
        let relays: BTreeSet<&Domain> = remote.iter().map(|gone| &gone.home).collect();
        for relay in relays {
            // For another relay it is unknown which slots belong to a device. Delete the ones that
            // were unchanged for the longest time.
            let text = "DELETE FROM slots WHERE id IN (SELECT id FROM (SELECT id, row_number() OVER \
                 (PARTITION BY kind ORDER BY change DESC) AS place FROM slots \
                 WHERE room = ?1 AND origin = ?2) AS ranked \
                 WHERE place > (SELECT count(*) FROM members \
                 WHERE room = ?1 AND home = ?2 AND to_epoch IS NULL))";
            bind_room(Query::new(text))
                .bind(relay.as_str())
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
        }
        Ok(())
    }
}
