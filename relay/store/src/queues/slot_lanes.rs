//! Slots lanes: the slots that other relays lack, always in their latest version.

use futures::TryStreamExt as _;
use posthouse_relay_rules::lane::KeyedLane;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::envelope::{Item, LaneClass, SlotItem};
use posthouse_spec::{Domain, Epoch, Incarnation, LaneSeq, RoomId, SlotChange, SlotTag, SlotVersion};
use sqlx::AssertSqlSafe;

use super::slots::slot_kind;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::octets;
use crate::engine::query::Query;
use crate::engine::rows::limit;
use crate::handle::Store;
use crate::types::{LaneId, LaneItem, LaneStatus};

fn item(row: &Row) -> Result<Item, StoreError> {
    Ok(Item::Slot(SlotItem {
        room: row.fixed(1, RoomId::from_slice)?,
        epoch: Epoch(row.number(2)?),
        tag: row.fixed(3, SlotTag::from_slice)?,
        kind: slot_kind(row.number(4)?)?,
        version: SlotVersion(row.number(5)?),
        body: octets(row.blob(6)?)?,
    }))
}

impl Store {
    /// Returns the slots lanes of all relays that lack slots.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn waiting_slot_lanes(&self) -> Result<Vec<LaneId>, StoreError> {
        let rows = Query::new("SELECT DISTINCT peer FROM slot_outbox")
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("list the slots lanes"))?;
        rows.iter().map(|row| Ok(LaneId { peer: row.domain(0)?, class: LaneClass::Slots })).collect()
    }

    /// Returns the state of the slots lane to a relay.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn slot_lane(&self, peer: &Domain) -> Result<LaneStatus, StoreError> {
        let through = self.slot_lanes().with(peer, |lane| lane.through());
        let row = Query::new("SELECT count(*) FROM slot_outbox WHERE peer = ? AND change > ?")
            .bind(peer.as_str())
            .bind(sql(through.0))
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("count the slots that a relay lacks"))?;
        let more = row.number(0)?;
        Ok(self.slot_lanes().with(peer, |lane| {
            let handed = lane.next();
            let next = LaneSeq(handed.0 + more);
            LaneStatus { incarnation: lane.incarnation(), oldest: lane.oldest(), next, handed }
        }))
    }

    /// Returns slots that a relay lacks, from a position on: at most `max_items` of at most
    /// `max_bytes` together, but at least one if there is any. Returns nothing for another
    /// incarnation than the current one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn slots_to_send(
        &self,
        peer: &Domain,
        incarnation: Incarnation,
        from: LaneSeq,
        max_items: usize,
        max_bytes: usize,
    ) -> Result<Vec<LaneItem>, StoreError> {
        let rewind = |lane: &mut KeyedLane| {
            (lane.incarnation() == incarnation && lane.rewind_to(from)).then(|| lane.through())
        };
        let Some(through) = self.slot_lanes().with(peer, rewind) else { return Ok(Vec::new()) };
        let text = format!(
            "SELECT o.change, s.room, s.epoch, s.tag, s.kind, s.version, s.body FROM slot_outbox o \
             JOIN slots s ON s.id = o.slot WHERE o.peer = ? AND o.change > ? ORDER BY o.change LIMIT {}",
            limit(max_items)
        );
        let mut rows =
            Query::new(AssertSqlSafe(text)).bind(peer.as_str()).bind(sql(through.0)).fetch(self.readers());
        let (mut items, mut bytes) = (Vec::new(), 0);
        while let Some(row) =
            rows.try_next().await.map_err(StoreError::sql("read the slots that a relay lacks"))?
        {
            let encoded = item(&row)?.to_cbor();
            bytes += encoded.len();
            if items.len() >= max_items || (bytes > max_bytes && !items.is_empty()) {
                break;
            }
            let sent = SlotChange(row.number(0)?);
            let seq = self.slot_lanes().with(peer, |lane| lane.send(sent));
            items.push(LaneItem { seq, bytes: encoded.into() });
        }
        Ok(items)
    }

    /// Handles an acknowledgement: the relay has everything before `next`. Slots that were written
    /// again since then keep waiting.
    ///
    /// # Errors
    /// The database cannot be written. The slots are then sent again.
    pub async fn slots_acknowledged(
        &self,
        peer: &Domain,
        incarnation: Incarnation,
        next: LaneSeq,
    ) -> Result<(), StoreError> {
        let acknowledged = self.slot_lanes().with(peer, |lane| lane.acknowledge(incarnation, next));
        let Some(through) = acknowledged else { return Ok(()) };
        let delete = Query::new("DELETE FROM slot_outbox WHERE peer = ? AND change <= ?");
        let delete = delete.bind(peer.as_str()).bind(sql(through.0));
        self.queue(move |tx| {
            Box::pin(async move { tx.rows("delete acknowledged slots from a lane", delete).await.map(drop) })
        })
        .await
    }

    /// Starts a new incarnation of a slots lane, if `incarnation` is the current one.
    pub fn begin_slot_incarnation(&self, peer: &Domain, incarnation: Incarnation) {
        self.slot_lanes().with(peer, |lane| {
            if lane.incarnation() == incarnation {
                *lane = KeyedLane::begin(Incarnation::new(rand::random()));
            }
        });
    }
}
