//! Devices of this relay, and delivery to their mailboxes.

use posthouse_relay_rules::mailbox::{MailboxKey, NumberWindow};
use posthouse_relay_rules::quota::Backlog;
use posthouse_spec::{AccountId, DeviceId, Incarnation, MailboxSeq, Number, RoomId};

use crate::engine::cache::DeviceEntry;
use crate::engine::columns::Row;
use crate::engine::error::StoreError;
use crate::engine::items::NewItem;
use crate::engine::query::Query;
use crate::engine::recent_queue::QueueEntry;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;

const DEVICES: Batch = Batch {
    head: "SELECT d.id, s.incarnation, w.accepted, s.acked, s.next, s.given, s.greeted, w.taken, \
           (SELECT CAST(coalesce(sum(length(i.body) + i.welcome_bytes), 0) AS BIGINT) FROM mailbox m JOIN items i ON i.id = m.item \
           WHERE m.device = d.id), d.account, d.device, \
           (SELECT count(*) FROM moves v WHERE v.account = d.account) FROM (VALUES",
    row: "(?,?)",
    tail: ") AS wanted CROSS JOIN devices d LEFT JOIN device_state s ON s.device = d.id \
           LEFT JOIN submit_windows w ON w.device = d.id \
           WHERE d.account = wanted.column1 AND d.device = wanted.column2 AND d.active = 1",
    doing: "find devices",
};

fn device_entry(row: &Row) -> Result<DeviceEntry, StoreError> {
    let (id, bytes, has_moved) = (row.row_id(0)?, row.number(8)?, row.number(11)? != 0);
    let window = match row.blob_or_null(7)? {
        Some(taken) => NumberWindow::restore(Number(row.number(2)?), taken.as_chunks().0.iter().copied()),
        None => NumberWindow::default(),
    };
    if row.row_id_or_null(3)?.is_none() {
        return Ok(DeviceEntry {
            id,
            incarnation: None,
            window,
            acked: MailboxSeq(0),
            stored: MailboxSeq(0),
            stale: false,
            next: MailboxSeq(1),
            given: MailboxSeq(0),
            greeted: false,
            bytes,
            has_moved,
            rooms: Default::default(),
        });
    }
    let incarnation = match row.blob_or_null(1)? {
        Some(bytes) => Some(
            Incarnation::from_slice(&bytes).ok_or_else(|| StoreError::damaged("an incarnation's length"))?,
        ),
        None => None,
    };
    let next = MailboxSeq(row.number(4)?);
    Ok(DeviceEntry {
        id,
        incarnation,
        window,
        acked: MailboxSeq(row.number(3)?),
        stored: MailboxSeq(next.0 - 1),
        stale: false,
        next,
        given: MailboxSeq(row.number(5)?),
        greeted: row.number(6)? != 0,
        bytes,
        has_moved,
        rooms: Default::default(),
    })
}

impl Tx {
    /// Returns an active device of this relay from the cache or the database.
    pub(crate) async fn device(&mut self, who: &MailboxKey) -> Result<Option<&mut DeviceEntry>, StoreError> {
        if !self.caches.devices.contains_key(who) {
            self.load_devices(&[*who]).await?;
        }
        Ok(self.caches.devices.get_mut(who).and_then(Option::as_mut))
    }

    /// Reads those of the devices into the cache that it lacks, with few round trips.
    pub(crate) async fn load_devices(&mut self, all: &[MailboxKey]) -> Result<(), StoreError> {
        let mut missing: Vec<_> =
            all.iter().filter(|who| !self.caches.devices.contains_key(who)).copied().collect();
        if missing.is_empty() {
            return Ok(());
        }
        missing.sort_unstable();
        missing.dedup();
        let bind = |query: Query, who: &MailboxKey| {
            query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice())
        };
        for row in DEVICES.fetch(self.conn.tx().await?, &missing, bind).await? {
            let who = MailboxKey {
                account: row.fixed(9, AccountId::from_slice)?,
                device: row.fixed(10, DeviceId::from_slice)?,
            };
            self.caches.devices.insert(who, Some(device_entry(&row)?));
        }
        for who in missing {
            if !self.caches.devices.contains_key(&who) {
                self.caches.devices.insert(who, None);
            }
        }
        Ok(())
    }

    /// Checks whether a device has space for another item of a room. An unknown device has none.
    pub(crate) async fn has_space(
        &mut self,
        who: &MailboxKey,
        room: RoomId,
        bytes: u64,
    ) -> Result<bool, StoreError> {
        if self.layout.owns_shards() {
            // The shard checks the mailbox.
            return Ok(self.lane_admits(self.layout.part_of(&who.account), bytes));
        }
        let quota = self.quota;
        let Some(entry) = self.device(who).await? else { return Ok(false) };
        // The backlog of all rooms is an upper bound for this room, and is already known.
        if quota.admits(entry.backlog(), bytes) {
            return Ok(true);
        }
        let backlog = self.backlog_in(who, room, 0).await?;
        Ok(quota.admits(backlog, bytes))
    }

    /// Returns the backlog of a device in one room. If fewer than `few` items wait in all rooms,
    /// returns the backlog of all rooms instead.
    pub(crate) async fn backlog_in(
        &mut self,
        who: &MailboxKey,
        room: RoomId,
        few: u64,
    ) -> Result<Backlog, StoreError> {
        let Some(entry) = self.device(who).await? else { return Ok(Backlog::default()) };
        if entry.backlog().items < few {
            return Ok(entry.backlog());
        }
        if let Some(backlog) = entry.rooms.get(&room) {
            return Ok(*backlog);
        }
        let device = entry.id;
        let backlog = self.count_backlog(device, room).await?;
        if let Some(entry) = self.device(who).await? {
            entry.rooms.insert(room, backlog);
        }
        Ok(backlog)
    }

    async fn count_backlog(&mut self, device: i64, room: RoomId) -> Result<Backlog, StoreError> {
        self.flush().await?;
        let row = Query::new(
            "SELECT count(*), CAST(coalesce(sum(length(i.body) + i.welcome_bytes), 0) AS BIGINT) \
             FROM mailbox m JOIN items i ON i.id = m.item WHERE m.device = ? AND i.room = ?",
        )
        .bind(device)
        .bind(room.as_bytes().as_slice())
        .fetch_one(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("count the waiting items of a room"))?;
        Ok(Backlog { items: row.number(0)?, bytes: row.number(1)? })
    }

    /// Adds a stored item to a mailbox. Does nothing for an unknown or revoked device.
    pub(crate) async fn deliver(
        &mut self,
        who: &MailboxKey,
        item: i64,
        room: RoomId,
        bytes: u64,
    ) -> Result<(), StoreError> {
        let Some(entry) = self.device(who).await? else { return Ok(()) };
        let (device, seq) = (entry.id, entry.next);
        entry.next = seq.next();
        entry.bytes += bytes;
        if let Some(backlog) = entry.rooms.get_mut(&room) {
            backlog.add(bytes);
        }
        let fresh = if self.shared.mailboxes.is_watched(who) { self.pending.delivery_of(item) } else { None };
        self.notifications.delivered.push(QueueEntry { queue: *who, at: seq.0, item: fresh });
        self.pending.mailbox.push((device, seq, item));
        self.pending.devices.insert(*who);
        self.notifications.mailboxes.insert(*who);
        Ok(())
    }

    /// Returns those of `mailboxes` that belong to active local devices. A shard knows only its own.
    pub(crate) async fn existing(
        &mut self,
        mut mailboxes: Vec<MailboxKey>,
    ) -> Result<Vec<MailboxKey>, StoreError> {
        mailboxes.retain(|who| self.knows(&who.account));
        self.load_devices(&mailboxes).await?;
        mailboxes.retain(|who| matches!(self.caches.devices.get(who), Some(Some(_))));
        Ok(mailboxes)
    }

    /// Checks whether this part of the store has the rows of a local account.
    pub(crate) fn knows(&self, account: &AccountId) -> bool {
        !self.layout.is_shard() || self.layout.has(account)
    }

    /// Stores an item and adds it to all existing mailboxes, even to full ones. For items that must
    /// never be refused.
    pub(crate) async fn deliver_all(
        &mut self,
        mailboxes: Vec<MailboxKey>,
        item: NewItem,
    ) -> Result<(), StoreError> {
        let mailboxes = self.existing(mailboxes).await?;
        if mailboxes.is_empty() {
            return Ok(());
        }
        if self.layout.owns_shards() {
            return Box::pin(self.deliver_at_shards(mailboxes, &item)).await;
        }
        let (room, bytes) = (item.room, item.size());
        let id = self.add_item(item);
        for who in &mailboxes {
            self.deliver(who, id, room, bytes).await?;
        }
        Ok(())
    }
}
