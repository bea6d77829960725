//! Deferred items: they arrived before their room had reached the required epoch, or before the
//! room was known.

use bytes::Bytes;
use posthouse_relay_rules::quota::{Backlog, Quota};
use posthouse_spec::envelope::{Item, MessageItem, Undelivered};
use posthouse_spec::limits::MAX_ASIDE;
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::{Domain, Epoch, Millis, RoomId};

use super::inbound::PlaceOutcome;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::DeferredItem;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::engine::unsettled::MAX_BYTES;
use crate::handle::Store;

/// Items that are released in one step. This limits the memory, not the total number.
const RELEASE_CHUNK: i64 = 256;
/// Maximum deferred items and bytes of one origin in all rooms, since it can invent rooms.
const MAX_DEFERRED_BY_ORIGIN: Quota = Quota { items: 65_536, bytes: 256 * 1024 * 1024 };

const INSERT_DEFERRED: Batch = Batch {
    head: "INSERT INTO aside (room, origin, hub, needs, received, item) VALUES",
    row: "(?,?,?,?,?,?)",
    tail: "",
    doing: "store deferred items",
};

impl Store {
    /// Returns at most `limit` known rooms with items for a later epoch.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn rooms_behind(&self, received_before: Millis, limit: u32) -> Result<Vec<RoomId>, StoreError> {
        let rows = Query::new(
            "SELECT DISTINCT a.room FROM aside a JOIN rooms r ON r.room = a.room \
             WHERE r.active = 1 AND a.needs > r.epoch AND a.received < ? LIMIT ?",
        )
        .bind(sql(received_before.0))
        .bind(limit)
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the rooms with deferred items"))?;
        rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect()
    }

    /// Answers `lost` to messages that have waited since `before` for an unknown room, if its hub is
    /// this relay or has sent one of them. Then the Welcome cannot be late, so a restore has
    /// probably lost the room. The messages stay, in case it becomes known after all. A room
    /// that this relay had left counts as unknown, and so does an epoch that it has not decided as the hub.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn report_lost_rooms(&self, now: Millis, before: Millis) -> Result<(), StoreError> {
        loop {
            let rows = Query::new(
                "SELECT id FROM aside a WHERE reported = 0 AND received < ? \
                 AND (hub = ? OR (room, hub) IN (SELECT room, origin FROM aside WHERE hub = origin AND received < ?)) \
                 AND NOT EXISTS (SELECT 1 FROM rooms r WHERE r.room = a.room AND r.active = 1 AND r.hub <> ?) \
                 ORDER BY received, id LIMIT ?",
            )
            .bind(sql(before.0))
            .bind(self.domain().as_str())
            .bind(sql(before.0))
            .bind(self.domain().as_str())
            .bind(RELEASE_CHUNK)
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("find messages for lost rooms"))?;
            if rows.is_empty() {
                return Ok(());
            }
            let ids = rows.iter().map(|row| row.row_id(0)).collect::<Result<_, _>>()?;
            self.write(move |tx| Box::pin(tx.report_lost(now, ids))).await?;
        }
    }
}

impl Tx {
    async fn report_lost(&mut self, now: Millis, ids: Vec<i64>) -> Result<(), StoreError> {
        const REPORT: Batch = Batch {
            head: "UPDATE aside SET reported = 1 WHERE id IN (",
            row: "?",
            tail: ") RETURNING origin, item",
            doing: "report messages for lost rooms",
        };
        for row in REPORT.fetch(self.conn.tx().await?, &ids, |query, id| query.bind(*id)).await? {
            if let Item::Message(MessageItem { room, mark: Some(mark), .. }) = row.cbor::<Item>(1)? {
                let why = "the relay does not know the room or its latest changes; it was probably restored from an older copy";
                self.report_undelivered(now, &row.domain(0)?, room, &mark, Undelivered::Lost, why).await?;
            }
        }
        Ok(())
    }

    /// Defers an item, within the limits of its origin and room.
    pub(crate) async fn defer_item(
        &mut self,
        now: Millis,
        origin: &Domain,
        room: RoomId,
        hub: &Domain,
        needs: Epoch,
        bytes: Option<Bytes>,
    ) -> Result<PlaceOutcome, StoreError> {
        let Some(bytes) = bytes else {
            return Ok(PlaceOutcome::Refused(
                ItemRefusal::Invalid,
                "it waited for an epoch that did not come".into(),
            ));
        };
        let key = (origin.clone(), room);
        let waiting = match self.caches.deferred.get(&key) {
            Some(waiting) => *waiting,
            None => self.count_deferred(origin, room).await?,
        };
        if waiting >= MAX_ASIDE {
            self.caches.deferred.insert(key, waiting);
            let why = format!("{waiting} items already wait for this room to become known or to catch up");
            return Ok(PlaceOutcome::Refused(ItemRefusal::UnknownRoom, why));
        }
        let mut all = match self.caches.deferred_by_origin.get(origin) {
            Some(all) => *all,
            None => self.count_deferred_by_origin(origin).await?,
        };
        let size = bytes.len() as u64;
        if !MAX_DEFERRED_BY_ORIGIN.admits(all, size) {
            self.caches.deferred_by_origin.insert(origin.clone(), all);
            let why = format!("{} items of unknown rooms are already waiting", all.items);
            return Ok(PlaceOutcome::Refused(ItemRefusal::UnknownRoom, why));
        }
        let row = DeferredItem {
            room,
            origin: origin.clone(),
            hub: hub.clone(),
            needs,
            received: now,
            item: bytes,
        };
        self.pending.deferred.push(row);
        self.caches.deferred.insert(key, waiting + 1);
        all.add(size);
        self.caches.deferred_by_origin.insert(origin.clone(), all);
        Ok(PlaceOutcome::Done)
    }

    /// Writes the pending deferred items. Must be called before the table is read.
    pub(crate) async fn flush_deferred(&mut self) -> Result<(), StoreError> {
        if self.pending.deferred.is_empty() {
            return Ok(());
        }
        let Self { conn, pending, .. } = self;
        INSERT_DEFERRED
            .run(conn.tx().await?, &pending.deferred, |query, row| {
                query
                    .bind(row.room.as_bytes().as_slice())
                    .bind(row.origin.as_str())
                    .bind(row.hub.as_str())
                    .bind(sql(row.needs.0))
                    .bind(sql(row.received.0))
                    .bind(&row.item[..])
            })
            .await?;
        pending.deferred.clear();
        Ok(())
    }

    async fn count_deferred_by_origin(&mut self, origin: &Domain) -> Result<Backlog, StoreError> {
        self.flush_deferred().await?;
        let row = Query::new("SELECT count(*), coalesce(sum(length(item)), 0) FROM aside WHERE origin = ?")
            .bind(origin.as_str())
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("count the deferred items of a relay"))?;
        Ok(Backlog { items: row.number(0)?, bytes: row.number(1)? })
    }

    async fn count_deferred(&mut self, origin: &Domain, room: RoomId) -> Result<u64, StoreError> {
        self.flush_deferred().await?;
        Query::new("SELECT count(*) FROM aside WHERE room = ? AND origin = ?")
            .bind(room.as_bytes().as_slice())
            .bind(origin.as_str())
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("count the deferred items"))?
            .number(0)
    }

    /// Processes the deferred items of a room that require at most `epoch`, in the order of their
    /// arrival.
    pub(crate) async fn release_deferred(
        &mut self,
        now: Millis,
        room: RoomId,
        epoch: Epoch,
    ) -> Result<(), StoreError> {
        self.flush_deferred().await?;
        loop {
            if self.pending.bytes() > MAX_BYTES {
                self.flush().await?;
            }
            let rows = Query::new(
                "DELETE FROM aside WHERE id IN \
                 (SELECT id FROM aside WHERE room = ? AND needs <= ? ORDER BY id LIMIT ?) \
                 RETURNING id, origin, item",
            )
            .bind(room.as_bytes().as_slice())
            .bind(sql(epoch.0))
            .bind(RELEASE_CHUNK)
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("release deferred items"))?;
            if rows.is_empty() {
                return Ok(());
            }
            // RETURNING does not guarantee an order.
            let mut items = rows
                .iter()
                .map(|row| Ok((row.row_id(0)?, row.domain(1)?, row.cbor::<Item>(2)?)))
                .collect::<Result<Vec<_>, StoreError>>()?;
            items.sort_unstable_by_key(|(id, ..)| *id);
            for (_, origin, item) in items {
                self.caches.deferred.remove(&(origin.clone(), room));
                self.caches.deferred_by_origin.remove(&origin);
                self.release_item(now, &origin, item).await?;
            }
        }
    }

    async fn release_item(&mut self, now: Millis, origin: &Domain, item: Item) -> Result<(), StoreError> {
        let room = item.room();
        let mark = match &item {
            Item::Message(item) => item.mark.clone(),
            _ => None,
        };
        let placed = match item {
            Item::Message(item) => self.place_message(now, origin, item, None).await?,
            Item::EpochEnd(item) => self.place_end(now, origin, item, None).await?,
            Item::Decided(_)
            | Item::Welcome(_)
            | Item::Undelivered(_)
            | Item::Canary(_)
            | Item::Account(_)
            | Item::Card(_)
            | Item::Slot(_) => PlaceOutcome::Done,
        };
        if let PlaceOutcome::Refused(reason, why) = placed {
            tracing::warn!(%origin, ?room, %reason, why, "a deferred item was refused");
            if let (Some(room), Some(mark)) = (room, mark) {
                let detail = format!("{reason}: {why}");
                self.report_undelivered(now, origin, room, &mark, Undelivered::Refused, &detail).await?;
            }
        }
        Ok(())
    }
}
