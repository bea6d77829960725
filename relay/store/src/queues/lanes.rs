//! Outgoing lanes: items that wait for other relays, and their acknowledgements.

use posthouse_relay_rules::lane::{Acknowledged, Ledger};
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{Domain, Incarnation, LaneSeq, Millis, Number, RoomId};
use sqlx::AssertSqlSafe;

use crate::engine::cache::LaneEntry;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::{LANE_COLUMNS, Submitter, lane_item};
use crate::engine::query::Query;
use crate::engine::recent_queue::QueueEntry;
use crate::engine::record::empty_outbox;
use crate::engine::rows::{limit, read_batch};
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{LaneId, LaneIncarnation, LaneItem, LaneStatus};

impl Store {
    /// Returns the lanes with waiting items.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn waiting_lanes(&self) -> Result<Vec<LaneId>, StoreError> {
        let rows = Query::new(
            "SELECT peer, class FROM lanes WHERE EXISTS (SELECT 1 FROM outbox WHERE outbox.lane = lanes.id)",
        )
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the lanes"))?;
        rows.iter()
            .map(|row| Ok(LaneId { peer: row.domain(0)?, class: lane_class(row.number(1)?)? }))
            .collect()
    }

    /// Returns the state of a lane. Creates the lane on first use.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn lane(&self, lane: &LaneId) -> Result<LaneStatus, StoreError> {
        let asked = lane.clone();
        let ledger = self.queue(move |tx| Box::pin(async move { Ok(tx.lane(&asked).await?.ledger) })).await?;
        let Ledger { incarnation, acked: oldest, next, handed, .. } = ledger;
        Ok(self.status(lane, incarnation, oldest, next, handed))
    }

    /// Returns the state of all lanes to a relay.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn lanes_to(&self, peer: &Domain) -> Result<Vec<(LaneClass, LaneStatus)>, StoreError> {
        let rows = Query::new("SELECT class, incarnation, next, acked, handed FROM lanes WHERE peer = ?")
            .bind(peer.as_str())
            .fetch_all(self.settled().await?)
            .await
            .map_err(StoreError::sql("list the lanes to a relay"))?;
        rows.iter()
            .map(|row| {
                let lane = LaneId { peer: peer.clone(), class: lane_class(row.number(0)?)? };
                let incarnation = row.fixed(1, Incarnation::from_slice)?;
                let [next, oldest, handed] = [row.number(2)?, row.number(3)?, row.number(4)?].map(LaneSeq);
                Ok((lane.class, self.status(&lane, incarnation, oldest, next, handed)))
            })
            .collect()
    }

    fn status(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        oldest: LaneSeq,
        next: LaneSeq,
        stored: LaneSeq,
    ) -> LaneStatus {
        let handed = self.lane_sync().sent_before(lane, incarnation, stored).unwrap_or(next);
        LaneStatus { incarnation, oldest, next, handed }
    }

    /// Starts a new incarnation of a lane, with all waiting items. Does nothing if `incarnation` is
    /// not the current one any more. Returns the current incarnation.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn begin_lane_incarnation(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
    ) -> Result<Incarnation, StoreError> {
        let lane = lane.clone();
        self.write(move |tx| {
            Box::pin(async move {
                let entry = tx.lane(&lane).await?;
                if entry.ledger.incarnation == incarnation {
                    let shift = entry.ledger.begin_incarnation(Incarnation::new(rand::random()));
                    entry.shift(shift);
                    let now = entry.ledger.incarnation;
                    tx.notifications.end_incarnation(lane.clone(), incarnation);
                    tx.pending.lanes.insert(lane.clone());
                    tx.notifications.lanes.insert(lane);
                    // Readers of the table must never mix the positions of two incarnations.
                    tx.flush().await?;
                    return Ok(now);
                }
                Ok(entry.ledger.incarnation)
            })
        })
        .await
    }

    /// Returns the items of a lane from a position on: at most `max_items` of at most `max_bytes`
    /// together, but at least one if there is any. Returns nothing for another incarnation than the
    /// current one.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn lane_items(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        from: LaneSeq,
        max_items: usize,
        max_bytes: usize,
    ) -> Result<Vec<LaneItem>, StoreError> {
        let queue = LaneIncarnation { lane: lane.clone(), incarnation };
        if let Some(fresh) = self.shared().lanes.read(&queue, from.0, max_items, max_bytes) {
            let items = fresh.into_iter().map(|(seq, bytes)| LaneItem { seq: LaneSeq(seq), bytes }).collect();
            return self.record_sent(lane, incarnation, items).await;
        }
        let watch = self.shared().lanes.watch(queue.clone());
        // With the lane in a join, PostgreSQL would sort all its rows.
        let text = format!(
            "WITH l AS (SELECT id, base FROM lanes WHERE peer = ?2 AND class = ?3 AND incarnation = ?4) \
             SELECT o.seq - (SELECT base FROM l), {LANE_COLUMNS} FROM outbox o JOIN items i ON i.id = o.item \
             WHERE o.lane = (SELECT id FROM l) AND o.seq >= (SELECT base FROM l) + ?1 \
             ORDER BY o.seq LIMIT {}",
            limit(max_items)
        );
        let read = || {
            let query = Query::new(AssertSqlSafe(text.as_str()))
                .bind(sql(from.0))
                .bind(lane.peer.as_str())
                .bind(sql(lane.class.code()))
                .bind(incarnation.as_bytes().as_slice());
            read_batch(query, self.readers(), "read the outbox", (max_items, max_bytes), |row| {
                let item = LaneItem { seq: LaneSeq(row.number(0)?), bytes: lane_item(row)? };
                let bytes = item.bytes.len();
                Ok((item, bytes))
            })
        };
        let (items, more) = self.read_queue(read).await?;
        if !more {
            let next = items.last().map_or(from, |last| last.seq.next());
            self.shared().lanes.reached_end(&queue, watch, next.0);
        }
        self.record_sent(lane, incarnation, items).await
    }

    /// Records that items are about to be sent. Returns none if the lane has a new incarnation.
    async fn record_sent(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        items: Vec<LaneItem>,
    ) -> Result<Vec<LaneItem>, StoreError> {
        if let Some(last) = items.last() {
            // Must be durable before anything is sent: after a restart, items that were sent must
            // not look unsent.
            if !self.lane_sync().has_sent(lane, incarnation) && !self.mark_sending(lane, incarnation).await? {
                return Ok(Vec::new());
            }
            self.lane_sync().record_sent(lane, incarnation, last.seq.next());
        }
        Ok(items)
    }

    /// Handles an acknowledgement: the destination has stored or refused everything before `next`.
    /// Notifies the senders of refused messages. Returns the number of waiting items.
    ///
    /// # Errors
    /// The database cannot be written.
    pub fn lane_acknowledged(
        &self,
        now: Millis,
        lane: &LaneId,
        incarnation: Incarnation,
        next: LaneSeq,
        refused: Vec<RefusedItem>,
    ) -> impl Future<Output = Result<u64, StoreError>> + Send + 'static {
        let lane = lane.clone();
        self.queue(move |tx| {
            Box::pin(async move {
                tx.lane_acknowledged(now, &lane, incarnation, next, &refused).await?;
                Ok(tx.lane(&lane).await?.ledger.waiting())
            })
        })
    }
}

impl Store {
    /// Records durably that items of a lane may have been sent since the last start. Returns
    /// `false` if the lane has a new incarnation.
    pub(crate) async fn mark_sending(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
    ) -> Result<bool, StoreError> {
        let lane = lane.clone();
        self.queue(move |tx| {
            Box::pin(async move {
                let ledger = &mut tx.lane(&lane).await?.ledger;
                if ledger.incarnation != incarnation {
                    return Ok(false);
                }
                if !std::mem::replace(&mut ledger.sending, true) {
                    tx.pending.lanes.insert(lane);
                }
                Ok(true)
            })
        })
        .await
    }
}

impl Store {
    /// Returns the incarnation in which the items before `next` may be left with a holder, without
    /// the destination.
    ///
    /// This is the current one if both ends have compared their positions in it since the start, or
    /// if all of these items were sent before. Otherwise the lane starts a new one: if this store
    /// was restored from a copy, the destination may have other items at the same positions, and
    /// only the destination can tell.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn incarnation_to_leave(
        &self,
        lane: &LaneId,
        next: LaneSeq,
    ) -> Result<Incarnation, StoreError> {
        let LaneStatus { incarnation, oldest, handed, .. } = self.lane(lane).await?;
        if next <= handed || self.lane_sync().is_synced(lane, incarnation) != Some(false) {
            return Ok(incarnation);
        }
        if lane.class == LaneClass::Messages && oldest > LaneSeq(1) {
            // If the destination returns from a copy, the new incarnation will not show it.
            self.record_restore(&lane.peer).await?;
        }
        let incarnation = self.begin_lane_incarnation(lane, incarnation).await?;
        self.lane_sync().mark_synced(lane, incarnation);
        tracing::info!(
            peer = %lane.peer, class = %lane.class,
            "a lane starts a new incarnation before it is left in mailbags: both ends have not compared \
             their positions since this relay started"
        );
        Ok(incarnation)
    }

    /// Returns items like [`Store::lane_items`], for the stream of the lane. This means that both
    /// ends have compared their positions.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn lane_items_to_send(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        from: LaneSeq,
        max_items: usize,
        max_bytes: usize,
    ) -> Result<Vec<LaneItem>, StoreError> {
        let items = self.lane_items(lane, incarnation, from, max_items, max_bytes).await?;
        if !items.is_empty() {
            self.lane_sync().mark_synced(lane, incarnation);
        }
        Ok(items)
    }
}

pub(crate) fn lane_class(code: u64) -> Result<LaneClass, StoreError> {
    LaneClass::from_code(code).ok_or_else(|| StoreError::damaged(format!("a lane of class {code}")))
}

impl Tx {
    /// Returns an outgoing lane. Creates it on first use.
    pub(crate) async fn lane(&mut self, lane: &LaneId) -> Result<&mut LaneEntry, StoreError> {
        if !self.caches.lanes.contains_key(lane) {
            let fresh = Incarnation::new(rand::random());
            let row = Query::new(
                "INSERT INTO lanes (peer, class, incarnation, next, acked) VALUES (?,?,?,1,1) \
                 ON CONFLICT (peer, class) DO UPDATE SET next = lanes.next \
                 RETURNING id, incarnation, next, acked, handed, base, bytes, sending",
            )
            .bind(lane.peer.as_str())
            .bind(sql(lane.class.code()))
            .bind(fresh.as_bytes().as_slice())
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a lane"))?;
            let ledger = Ledger {
                incarnation: row.fixed(1, Incarnation::from_slice)?,
                next: LaneSeq(row.number(2)?),
                acked: LaneSeq(row.number(3)?),
                handed: LaneSeq(row.number(4)?),
                sending: row.number(7)? != 0,
            };
            let (id, base, bytes) = (row.row_id(0)?, row.number(5)?, row.number(6)?);
            let stored = LaneSeq(base + ledger.next.0);
            let entry = LaneEntry { id, base, ledger, bytes, stored, stale: false };
            self.caches.lanes.insert(lane.clone(), entry);
        }
        self.caches.lanes.get_mut(lane).ok_or_else(|| StoreError::damaged("a lane is missing from the cache"))
    }

    /// Adds a stored item to a lane.
    pub(crate) async fn send(
        &mut self,
        peer: &Domain,
        class: LaneClass,
        item: i64,
    ) -> Result<(), StoreError> {
        let lane = LaneId { peer: peer.clone(), class };
        let bytes = self.pending.size_of(item);
        let entry = self.lane(&lane).await?;
        let seq = entry.ledger.number();
        let (id, row, incarnation) = (entry.id, entry.row(seq), entry.ledger.incarnation);
        entry.bytes += bytes;
        let queue = LaneIncarnation { lane: lane.clone(), incarnation };
        let fresh = if self.shared.lanes.is_watched(&queue) { self.pending.lane_item_of(item) } else { None };
        self.notifications.sent.push(QueueEntry { queue, at: seq.0, item: fresh });
        self.pending.outbox.push((id, row, item, bytes));
        self.pending.lanes.insert(lane.clone());
        self.notifications.lanes.insert(lane);
        Ok(())
    }

    async fn lane_acknowledged(
        &mut self,
        now: Millis,
        lane: &LaneId,
        incarnation: Incarnation,
        next: LaneSeq,
        refused: &[RefusedItem],
    ) -> Result<(), StoreError> {
        if !refused.is_empty() {
            // The senders are in the tables.
            self.flush().await?;
        }
        let before = *self.lane(lane).await?;
        let Some((from, to)) = self.acknowledge_lane(lane, incarnation, next).await? else { return Ok(()) };
        if refused.is_empty() {
            self.lane_acks.insert(lane.clone(), (incarnation, to));
        }
        for item in refused.iter().filter(|item| from <= item.seq && item.seq < to) {
            self.report_refused(now, lane, (before.id, before.row(item.seq)), item).await?;
        }
        if !refused.is_empty() {
            // The acknowledgement and the notices must be durable together. Otherwise the relay
            // repeats both.
            self.pending.lanes.insert(lane.clone());
        }
        Ok(())
    }

    /// Applies an acknowledgement. Returns the newly acknowledged range of positions, if there is
    /// one.
    pub(crate) async fn acknowledge_lane(
        &mut self,
        lane: &LaneId,
        incarnation: Incarnation,
        next: LaneSeq,
    ) -> Result<Option<(LaneSeq, LaneSeq)>, StoreError> {
        let entry = self.lane(lane).await?;
        let (from, to) = match entry.ledger.acknowledge(incarnation, next) {
            Acknowledged::Advanced { from, to } => (from, to),
            Acknowledged::Repeat => return Ok(None),
            Acknowledged::Stray => {
                tracing::warn!(
                    peer = %lane.peer, class = %lane.class, %next,
                    "ignoring an acknowledgement for another incarnation of the lane"
                );
                return Ok(None);
            }
        };
        entry.stale |= entry.row(from) < entry.stored;
        self.pending.acked_lanes.insert(lane.clone());
        Ok(Some((from, to)))
    }

    /// Deletes the rows of a lane before a row number.
    pub(crate) async fn delete_lane_rows(
        &mut self,
        lane: &LaneId,
        before: LaneSeq,
    ) -> Result<(), StoreError> {
        let id = self.lane(lane).await?.id;
        let (unreferenced, bytes) = empty_outbox(self.conn.tx().await?, id, before).await?;
        self.pending.unreferenced.extend(unreferenced);
        let entry = self.lane(lane).await?;
        entry.bytes = entry.bytes.saturating_sub(bytes);
        Ok(())
    }

    async fn report_refused(
        &mut self,
        now: Millis,
        lane: &LaneId,
        (id, at): (i64, LaneSeq),
        item: &RefusedItem,
    ) -> Result<(), StoreError> {
        let row = Query::new(
            "SELECT i.id, i.room, i.submitter, i.number FROM outbox o JOIN items i ON i.id = o.item \
             WHERE o.lane = ? AND o.seq = ?",
        )
        .bind(id)
        .bind(sql(at.0))
        .fetch_optional(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("find a refused item"))?;
        let Some(row) = row else { return Ok(()) };
        let room = row.fixed(1, RoomId::from_slice)?;
        tracing::warn!(
            peer = %lane.peer, %room, reason = %item.reason, detail = %item.detail,
            "another relay refused an item"
        );
        let failure = if item.reason == ItemRefusal::Quota { Failure::Quota } else { Failure::Refused };
        let detail = format!("{}: {}", item.reason, item.detail);
        if let (Some(device), Some(number)) = (row.row_id_or_null(2)?, row.row_id_or_null(3)?) {
            let submitter = Submitter { device, number: Number(number.unsigned_abs()) };
            self.notify_sender(now, submitter, room, lane.peer.clone(), failure, &detail).await?;
        }
        Ok(())
    }
}
