//! Expiry: deletes what has waited longer than the retention time, and notifies the senders.

use futures::future::BoxFuture;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::envelope::{Item, MessageItem, Undelivered};
use posthouse_spec::{Domain, Incarnation, LaneSeq, Millis, Number, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::Submitter;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{ExpiredCounts, LaneId};

/// Maximum rows that one transaction expires, so that other jobs do not wait long.
const CHUNK: i64 = 512;

/// Detail of the notice to the sender of an expired message.
const EXPIRED_DETAIL: &str = "no one fetched it within the retention period";

/// Deletes rows that have their own time of expiry.
const DELETE_ENDED: [&str; 3] = [
    "DELETE FROM sessions WHERE expires < ?",
    "DELETE FROM invites WHERE expires < ?",
    "DELETE FROM key_packages WHERE not_after < ?",
];
/// Deletes rows that are older than the retention time. The log of a room is kept as far back as
/// its snapshot needs it. Its last commit is always kept, because other relays compare theirs with
/// it.
const DELETE_OLD: [&str; 5] = [
    "DELETE FROM refusals WHERE created < ?",
    "DELETE FROM claims WHERE created < ?",
    "DELETE FROM tickets WHERE created < ?",
    "UPDATE withheld SET body = NULL WHERE received < ? AND body IS NOT NULL",
    "DELETE FROM commits WHERE created < ? AND epoch < (SELECT s.epoch FROM snapshots s \
     WHERE s.room = commits.room) \
     AND epoch + 1 < (SELECT r.epoch FROM rooms r WHERE r.room = commits.room)",
];
/// Deletes the rosters of epochs that the log does not reach any more. For later epochs, messages
/// may still arrive.
const DELETE_OLD_ROSTERS: &str = "DELETE FROM members WHERE to_epoch <= coalesce( \
     (SELECT min(c.epoch) FROM commits c WHERE c.room = members.room), \
     (SELECT s.epoch FROM snapshots s WHERE s.room = members.room))";

impl Store {
    /// Deletes everything that has waited longer than `retention_ms`. Called periodically.
    ///
    /// # Errors
    /// The database cannot be read or written. The next sweep continues.
    pub fn sweep(&self, now: Millis, retention_ms: u64) -> BoxFuture<'_, Result<ExpiredCounts, StoreError>> {
        Box::pin(async move {
            let before = Millis(now.0.saturating_sub(retention_ms));
            let mut swept = ExpiredCounts::default();
            let old =
                self.write(move |tx| Box::pin(async move { tx.first_recent_item(before).await })).await?;
            loop {
                let expired = self
                    .write(move |tx| Box::pin(async move { tx.expire_mailboxes(now, before, old).await }))
                    .await?;
                swept.mailbox += expired;
                if expired == 0 {
                    break;
                }
            }
            for lane in self.waiting_lanes().await? {
                loop {
                    let lane = lane.clone();
                    let expired = self
                        .write(move |tx| {
                            Box::pin(async move { tx.expire_lane(now, before, &lane, old).await })
                        })
                        .await?;
                    swept.outbox += expired;
                    if expired == 0 {
                        break;
                    }
                }
            }
            loop {
                let expired = self
                    .write(move |tx| Box::pin(async move { tx.expire_deferred(now, before).await }))
                    .await?;
                swept.aside += expired;
                if expired == 0 {
                    break;
                }
            }
            while self.write(move |tx| Box::pin(async move { tx.expire_notices(before).await })).await? > 0 {}
            self.write(move |tx| Box::pin(async move { tx.expire_leftovers(now, before).await })).await?;
            self.expire_slots(before).await?;
            if !self.layout().is_shard() {
                self.expire_moves(now).await?;
            }
            self.checkpoint().await;
            Ok(swept)
        })
    }
}

fn submitter(row: &Row, column: usize) -> Result<Option<Submitter>, StoreError> {
    let (device, number) = (row.row_id_or_null(column)?, row.row_id_or_null(column + 1)?);
    Ok(device.zip(number).map(|(device, number)| Submitter { device, number: Number(number.unsigned_abs()) }))
}

impl Tx {
    /// Returns an item id below which all items are older than `before`. Ids grow with time, but
    /// start again when the table is empty. So callers must also check the time.
    async fn first_recent_item(&mut self, before: Millis) -> Result<i64, StoreError> {
        self.flush().await?;
        let row = Query::new(
            "SELECT coalesce((SELECT id FROM items WHERE received >= ? ORDER BY id LIMIT 1), \
             (SELECT coalesce(max(id), 0) + 1 FROM items))",
        )
        .bind(sql(before.0))
        .fetch_one(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("find expired items"))?;
        row.row_id(0)
    }

    /// Deletes some expired mailbox rows. Returns their number.
    async fn expire_mailboxes(&mut self, now: Millis, before: Millis, old: i64) -> Result<u64, StoreError> {
        let doing = "expire mailboxes";
        self.flush().await?;
        let rows = Query::new(
            "SELECT m.device, m.seq, i.id, i.room, i.submitter, i.number, i.origin, i.mark, i.epoch \
             FROM items i JOIN mailbox m ON m.item = i.id \
             WHERE i.id < ? AND i.received < ? ORDER BY i.id LIMIT ?",
        )
        .bind(old)
        .bind(sql(before.0))
        .bind(CHUNK)
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        let (mut checked, mut reported) = (None, None);
        for row in &rows {
            let item = row.row_id(2)?;
            if checked.replace(item) != Some(item) && !self.is_lacking(item, row).await? {
                reported = Some(item);
            }
            Query::new("DELETE FROM mailbox WHERE device = ? AND seq = ?")
                .bind(row.row_id(0)?)
                .bind(row.row_id(1)?)
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
            self.pending.unreferenced.push(item);
            if let Some(submitter) = submitter(row, 4)?.filter(|_| reported != Some(item)) {
                let own = self.own.clone();
                self.notify_expired(now, submitter, row.fixed(3, RoomId::from_slice)?, own).await?;
                reported = Some(item);
            }
            let mark = row.blob_or_null(7)?.filter(|_| reported != Some(item));
            if let (Some(mark), origin) = (mark, row.domain(6)?)
                && origin != self.own
            {
                let room = row.fixed(3, RoomId::from_slice)?;
                self.report_undelivered(now, &origin, room, &mark, Undelivered::Expired, EXPIRED_DETAIL)
                    .await?;
                reported = Some(item);
            }
        }
        Ok(rows.len() as u64)
    }

    /// Checks whether an account has fetched an item with none of its devices. One unused device is no failure.
    async fn is_lacking(&mut self, item: i64, row: &Row) -> Result<bool, StoreError> {
        let query = Query::new(
            "SELECT m.device FROM mailbox m JOIN devices d ON d.id = m.device WHERE m.item = ?1 AND NOT EXISTS \
             (SELECT 1 FROM members n JOIN devices o ON o.account = n.account AND o.device = n.device \
             WHERE n.room = ?2 AND n.account = d.account AND o.active = 1 AND n.from_epoch <= ?3 AND coalesce(n.to_epoch > ?3, TRUE) \
             AND o.id NOT IN (SELECT device FROM mailbox WHERE item = ?1)) LIMIT 1",
        );
        let query = query.bind(item).bind(row.blob(3)?).bind(row.row_id(8)?);
        Ok(!self.rows("find who lacks an expired item", query).await?.is_empty())
    }

    async fn notify_expired(
        &mut self,
        now: Millis,
        submitter: Submitter,
        room: RoomId,
        relay: Domain,
    ) -> Result<(), StoreError> {
        self.notify_sender(now, submitter, room, relay, Failure::Expired, EXPIRED_DETAIL).await
    }

    /// Deletes the expired front of a lane. The rest starts a new incarnation at position 1,
    /// because the receiver would wait forever for the missing positions.
    async fn expire_lane(
        &mut self,
        now: Millis,
        before: Millis,
        lane: &LaneId,
        old: i64,
    ) -> Result<u64, StoreError> {
        let doing = "expire the outbox";
        self.flush().await?;
        let (id, base) = {
            let entry = self.lane(lane).await?;
            (entry.id, entry.base)
        };
        let mut rows = Query::new(
            "SELECT o.seq, i.id, i.room, i.submitter, i.number, i.received \
             FROM outbox o JOIN items i ON i.id = o.item \
             WHERE o.lane = ? AND i.id < ? ORDER BY o.seq LIMIT ?",
        )
        .bind(id)
        .bind(old)
        .bind(CHUNK)
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        // Only the front of a lane can expire. An old item behind a newer one waits for it, so that
        // each sender is notified.
        let mut front = 0;
        while front < rows.len() && rows[front].number(5)? < before.0 {
            front += 1;
        }
        rows.truncate(front);
        let Some(last) = rows.last() else { return Ok(0) };
        let last = LaneSeq(last.number(0)?);
        tracing::warn!(
            peer = %lane.peer, class = %lane.class, items = rows.len(),
            "items expired that a relay has not fetched"
        );
        for row in &rows {
            if let Some(submitter) = submitter(row, 3)? {
                let room = row.fixed(2, RoomId::from_slice)?;
                self.notify_expired(now, submitter, room, lane.peer.clone()).await?;
            }
        }
        self.delete_lane_rows(lane, last.next()).await?;
        let entry = self.lane(lane).await?;
        let through = LaneSeq(last.0.saturating_sub(base));
        let ended = entry.ledger.incarnation;
        if let Some(shift) = entry.ledger.expire(through, Incarnation::new(rand::random())) {
            entry.shift(shift);
            self.notifications.end_incarnation(lane.clone(), ended);
        }
        self.pending.lanes.insert(lane.clone());
        self.notifications.lanes.insert(lane.clone());
        Ok(rows.len() as u64)
    }

    async fn expire_deferred(&mut self, now: Millis, before: Millis) -> Result<u64, StoreError> {
        let rows = Query::new(
            "DELETE FROM aside WHERE id IN (SELECT id FROM aside WHERE received < ? ORDER BY id LIMIT ?) \
             RETURNING origin, item",
        )
        .bind(sql(before.0))
        .bind(CHUNK)
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("expire deferred items"))?;
        for row in &rows {
            if let Item::Message(MessageItem { room, mark: Some(mark), .. }) = row.cbor::<Item>(1)? {
                let why = "its room did not become known there, or did not catch up";
                self.report_undelivered(now, &row.domain(0)?, room, &mark, Undelivered::Expired, why).await?;
            }
        }
        let gone = rows.len() as u64;
        if gone > 0 {
            tracing::warn!(items = gone, "items expired whose room did not become known or did not catch up");
            self.caches.deferred.clear();
            self.caches.deferred_by_origin.clear();
        }
        Ok(gone)
    }

    /// Deletes some records of notices that were already delivered. There may be one for each
    /// message.
    async fn expire_notices(&mut self, before: Millis) -> Result<u64, StoreError> {
        let gone = Query::new(
            "DELETE FROM words WHERE (relay, mark) IN (SELECT relay, mark FROM words \
             WHERE created < ? LIMIT ?)",
        )
        .bind(sql(before.0))
        .bind(CHUNK)
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("delete old reports of undelivered messages"))?;
        Ok(gone.rows_affected())
    }

    async fn expire_leftovers(&mut self, now: Millis, before: Millis) -> Result<(), StoreError> {
        self.flush().await?;
        let timed =
            DELETE_ENDED.map(|text| (text, now)).into_iter().chain(DELETE_OLD.map(|text| (text, before)));
        for (text, until) in timed {
            Query::new(text)
                .bind(sql(until.0))
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("delete expired data"))?;
        }
        self.run(DELETE_OLD_ROSTERS, "delete old rosters").await?;
        // A cursor must outlive everything that the origin can still send on the lane.
        let forgotten = before.0.saturating_sub(now.0.saturating_sub(before.0));
        Query::new("DELETE FROM cursors WHERE touched < ?")
            .bind(sql(forgotten))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("delete old cursors"))?;
        self.caches.cursors.clear();
        Ok(())
    }
}
