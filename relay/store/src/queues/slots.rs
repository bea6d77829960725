//! Slots: each write replaces the one before, and goes to all relays that lack it.
//!
//! A room has one slot for each device and kind, however many messages are sent. Of another relay's
//! devices this relay knows only the number: it accepts as many slots as that relay has devices on
//! the roster. Another tag then replaces the slot that was unchanged for the longest time.
//!
//! Like a message, a slot goes to the journal, and from memory to the connected devices. Its row is written when the tables are
//! settled. So whatever deletes rows must settle the tables first, and then drop the slots of those rooms from the cache.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{Roster, RosterEntry};
use posthouse_spec::client::socket::SlotPush;
use posthouse_spec::envelope::SlotItem;
use posthouse_spec::limits::MAX_SLOT_LEAVES;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Domain, Epoch, Millis, RoomId, SlotChange, SlotTag, SlotVersion};
use sqlx::AssertSqlSafe;

use crate::engine::cache::{Needs, SlotCounters, SlotEntry};
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::octets;
use crate::engine::parts::changes::{Change, LocalWriter};
use crate::engine::query::Query;
use crate::engine::record::SlotRow;
use crate::engine::rows::{Batch, limit};
use crate::engine::tx::Tx;
use crate::engine::unsettled_slots::SlotNotice;
use crate::handle::Store;

/// Maximum rooms whose expired slots one transaction deletes.
const EXPIRY_CHUNK: usize = 512;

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
pub(crate) use visible;
pub(crate) const VISIBLE: &str = visible!("?1", "?2", "?3");

const SLOTS_OF_DEVICES: Batch = Batch {
    head: "DELETE FROM slots WHERE room = ? AND device IN (SELECT d.id FROM (VALUES",
    row: "(?,?)",
    tail: ") AS gone CROSS JOIN devices d WHERE d.account = gone.column1 AND d.device = gone.column2)",
    doing: "delete the slots of removed devices",
};

const SLOTS_OF_ROOMS: Batch = Batch {
    head: "SELECT room, id, device, origin, kind, tag, version, change FROM slots WHERE room IN (",
    row: "?",
    tail: ")",
    doing: "find the slots of rooms",
};

const EXPIRED_SLOTS: Batch = Batch {
    head: "DELETE FROM slots WHERE written < ? AND room IN (",
    row: "?",
    tail: ")",
    doing: "delete expired slots",
};

/// What has become of a slot's new content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Placed {
    Written,
    /// The slot has this version or a later one.
    Known,
    Dropped,
}

fn slot_entry(row: &Row) -> Result<SlotEntry, StoreError> {
    Ok(SlotEntry {
        id: row.row_id(1)?,
        device: row.row_id_or_null(2)?,
        origin: row.domain(3)?,
        kind: slot_kind(row.number(4)?)?,
        tag: row.fixed(5, SlotTag::from_slice)?,
        version: SlotVersion(row.number(6)?),
        change: SlotChange(row.number(7)?),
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
        self.queue_slots(1, needs, move |tx| Box::pin(async move { tx.put_slot(now, &who, slot).await }))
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
        self.queue_slots(slots.len(), needs, move |tx| {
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
    /// This reads the table, which may lack the latest changes. A connected device gets those from [`StoreCallbacks::slots`](crate::StoreCallbacks::slots).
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

    /// Deletes the slots that were last written before a time.
    pub(crate) async fn expire_slots(&self, before: Millis) -> Result<(), StoreError> {
        // The time has no index, because it changes with each write. So a reader scans the table, and the writer goes on meanwhile.
        let query = Query::new("SELECT DISTINCT room FROM slots WHERE written < ?").bind(sql(before.0));
        for rows in self.rows("find expired slots", query).await?.chunks(EXPIRY_CHUNK) {
            let rooms =
                rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect::<Result<Vec<_>, _>>()?;
            self.write(move |tx| Box::pin(async move { tx.expire_slots(before, &rooms).await })).await?;
        }
        Ok(())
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
        let (own, writer) = (self.own.clone(), Some(LocalWriter { who: *who, device }));
        let parts =
            self.slot_roster(&slot).await?.map(|roster| self.parts_for_slots(&roster)).unwrap_or_default();
        if !parts.iter().all(|to| self.lane_admits(to, slot.body.len() as u64)) {
            // The device gets no confirmation, and sends the slot again.
            return Ok(false);
        }
        let placed = self.place_slot(now, &own, writer, slot.clone()).await?;
        if placed == Placed::Written {
            self.tell_all(parts, Change::Slot { origin: own, writer, slot });
        }
        Ok(placed != Placed::Dropped)
    }

    async fn receive_slot(&mut self, now: Millis, origin: &Domain, slot: SlotItem) -> Result<(), StoreError> {
        if *origin == self.own {
            return Ok(());
        }
        if !self.layout.owns_shards() {
            return self.place_slot(now, origin, None, slot).await.map(drop);
        }
        if let Some(roster) = self.slot_roster(&slot).await?.filter(|roster| roster.has_relay(origin)) {
            // A shard whose lane is full gets no messages of other relays either.
            let parts = self
                .parts_for_slots(&roster)
                .iter()
                .filter(|to| self.lane_admits(*to, slot.body.len() as u64));
            self.tell_all(parts.collect(), Change::Slot { origin: origin.clone(), writer: None, slot });
        }
        Ok(())
    }

    /// Stores the content of a slot in this part, if it is new and its room has a place for it.
    pub(crate) async fn place_slot(
        &mut self,
        now: Millis,
        origin: &Domain,
        writer: Option<LocalWriter>,
        slot: SlotItem,
    ) -> Result<Placed, StoreError> {
        let Some(roster) = self.slot_roster(&slot).await? else { return Ok(Placed::Dropped) };
        let all = self.slots_of(slot.room).await?;
        let of_origin = || all.iter().filter(|held| held.kind == slot.kind && held.origin == *origin);
        let (tagged, device) =
            (of_origin().find(|held| held.tag == slot.tag), writer.map(|writer| writer.device));
        let before = match (tagged, writer) {
            (_, Some(writer)) if !roster.has(&writer.who, origin) => return Ok(Placed::Dropped),
            (_, None) if !roster.has_relay(origin) => return Ok(Placed::Dropped),
            // A device cannot take over another one's tag.
            (Some(held), _) if held.device != device => return Ok(Placed::Dropped),
            (Some(held), _) if held.version >= slot.version => return Ok(Placed::Known),
            (Some(held), _) => Some(held),
            // A new tag of the same device starts with new versions.
            (None, Some(_)) => of_origin().find(|held| held.device == device),
            (None, None)
                if of_origin().count() < roster.entries().filter(|entry| entry.home == *origin).count() =>
            {
                None
            }
            (None, None) => of_origin().min_by_key(|held| held.change),
        };
        let before = before.map(|held| held.id);
        self.write_slot(now, &roster, origin, writer, before, slot).await?;
        Ok(Placed::Written)
    }

    /// Returns the roster of the slot's room, if the room uses slots.
    async fn slot_roster(&mut self, slot: &SlotItem) -> Result<Option<Arc<Roster>>, StoreError> {
        let room = self.room(slot.room).await?.filter(|room| room.active);
        Ok(room.map(|room| room.roster.clone()).filter(|roster| roster.devices() <= MAX_SLOT_LEAVES))
    }

    /// Returns the slots of a room from the cache or the database.
    async fn slots_of(&mut self, room: RoomId) -> Result<&mut Vec<SlotEntry>, StoreError> {
        if !self.caches.slots.contains_key(&room) {
            Box::pin(self.load_slots(vec![room])).await?;
        }
        self.caches
            .slots
            .get_mut(&room)
            .ok_or_else(|| StoreError::damaged("slots are missing from the cache"))
    }

    /// Reads the slots of rooms that the cache lacks, with few round trips.
    pub(crate) async fn load_slots(&mut self, mut rooms: Vec<RoomId>) -> Result<(), StoreError> {
        // Unknown rooms get no entry, so that they cannot displace the others.
        rooms.retain(|room| self.caches.rooms.contains_key(room));
        rooms.sort_unstable();
        rooms.dedup();
        if rooms.is_empty() {
            return Ok(());
        }
        let bind = |query: Query, room: &RoomId| query.bind(room.as_bytes().as_slice());
        let rows = SLOTS_OF_ROOMS.fetch(self.conn.tx().await?, &rooms, bind).await?;
        for room in rooms {
            self.caches.slots.insert(room, Vec::new());
        }
        for row in rows {
            if let Some(slots) = self.caches.slots.get_mut(&row.fixed(0, RoomId::from_slice)?) {
                slots.push(slot_entry(&row)?);
            }
        }
        Ok(())
    }

    /// Writes a slot to the row `before`, or to a new one.
    async fn write_slot(
        &mut self,
        now: Millis,
        roster: &Roster,
        origin: &Domain,
        writer: Option<LocalWriter>,
        before: Option<i64>,
        slot: SlotItem,
    ) -> Result<(), StoreError> {
        let last = self.slot_counters().await?;
        let (id, change) = (before.unwrap_or(last.id + 1), last.change.next().max(SlotChange(now.0)));
        self.caches.slot_counters = Some(SlotCounters { id: id.max(last.id), change });
        let SlotItem { room, epoch, tag, kind, version, body } = slot;
        let device = writer.map(|writer| writer.device);
        let all = self.slots_of(room).await?;
        all.retain(|held| held.id != id);
        all.push(SlotEntry { id, device, origin: origin.clone(), kind, tag, version, change });

        let peers = if writer.is_some() && !self.layout.is_shard() {
            roster.other_relays(&self.own)
        } else {
            Vec::new()
        };
        if !peers.is_empty() {
            self.waiting_slot_lanes.add(&peers, Instant::now());
        }
        let slot =
            Arc::new(SlotPush { change, room, origin: origin.clone(), epoch, tag, kind, version, body });
        let readers = self.slot_readers(roster, room, epoch).await?.into();
        let notice = SlotNotice { slot: Arc::clone(&slot), writer: writer.map(|writer| writer.who), readers };
        self.pending.slots.push(SlotRow { id, device, written: now, slot, peers });
        self.pending.slot_notices.push(notice.clone());
        self.notifications.slots.push(notice);
        Ok(())
    }

    /// Returns the local devices of a room that had already joined it in an epoch.
    async fn slot_readers(
        &mut self,
        roster: &Roster,
        room: RoomId,
        epoch: Epoch,
    ) -> Result<Vec<MailboxKey>, StoreError> {
        let mut readers = roster.mailboxes(&self.own);
        readers.retain(|who| self.layout.has(&who.account));
        if self.room(room).await?.is_some_and(|entry| epoch < entry.epoch) {
            let then = Box::pin(self.roster_of(room, epoch)).await?;
            readers.retain(|who| then.has(who, &self.own));
        }
        Ok(readers)
    }

    async fn slot_counters(&mut self) -> Result<SlotCounters, StoreError> {
        if let Some(counters) = self.caches.slot_counters {
            return Ok(counters);
        }
        let row = Query::new("SELECT (SELECT coalesce(max(id), 0) FROM slots), slot_change FROM owner")
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find the last change of a slot"))?;
        Ok(SlotCounters { id: row.row_id(0)?, change: SlotChange(row.number(1)?) })
    }

    async fn expire_slots(&mut self, before: Millis, rooms: &[RoomId]) -> Result<(), StoreError> {
        self.flush().await?;
        for room in rooms {
            self.caches.slots.remove(room);
        }
        let bind = |query: Query, room: &RoomId| query.bind(room.as_bytes().as_slice());
        let head = |query: Query| query.bind(sql(before.0));
        EXPIRED_SLOTS.fetch_with(self.conn.tx().await?, head, rooms, bind).await.map(drop)
    }

    /// Deletes the slots of devices that have left a room, or all slots if this relay has left it.
    pub(crate) async fn delete_slots_of_left(
        &mut self,
        room: RoomId,
        left: &[RosterEntry],
        stays: bool,
    ) -> Result<(), StoreError> {
        if stays && left.is_empty() {
            return Ok(());
        }
        self.flush().await?;
        self.caches.slots.remove(&room);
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
            self.trim_slots_of(room, relay).await?;
        }
        Ok(())
    }

    /// Leaves another relay as many slots as it has devices in a room. It is unknown which slots belong to a device, so those go
    /// that were unchanged for the longest time.
    pub(crate) async fn trim_slots_of(&mut self, room: RoomId, relay: &Domain) -> Result<(), StoreError> {
        let query = Query::new(
            "DELETE FROM slots WHERE id IN (SELECT id FROM (SELECT id, row_number() OVER \
             (PARTITION BY kind ORDER BY change DESC) AS place FROM slots WHERE room = ?1 AND origin = ?2) AS ranked \
             WHERE place > (SELECT count(*) FROM members WHERE room = ?1 AND home = ?2 AND to_epoch IS NULL))",
        );
        let query = query.bind(room.as_bytes().as_slice()).bind(relay.as_str());
        self.rows(SLOTS_OF_DEVICES.doing, query).await.map(drop)
    }
}
