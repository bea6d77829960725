//! Cursors of inbound lanes: the next expected position of each. A cursor moves in the transaction
//! that stores the items.

pub(crate) use posthouse_relay_rules::lane::ItemDecision;
use posthouse_relay_rules::lane::{MAX_INCARNATIONS, excess_incarnations, pass};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::deliver::RefusedItem;
use posthouse_spec::peer::hello::LaneCursor;
use posthouse_spec::{Domain, Incarnation, LaneSeq, Millis};

use super::lanes::lane_class;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::IncomingLaneId;

/// Maximum cursors that a `peer-hello` lists for one origin. The latest ones are used.
const MAX_CURSORS_IN_HELLO: i64 = 16;

impl Store {
    /// Returns the next expected position. It is 1 for an unknown lane.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn cursor(&self, lane: &IncomingLaneId) -> Result<LaneSeq, StoreError> {
        let lane = lane.clone();
        self.queue(move |tx| Box::pin(async move { tx.cursor(&lane).await })).await
    }

    /// Returns the latest cursors of an origin's lanes.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn cursors(&self, origin: &Domain) -> Result<Vec<LaneCursor>, StoreError> {
        let rows = Query::new(
            "SELECT class, incarnation, next FROM cursors WHERE origin = ? ORDER BY touched DESC LIMIT ?",
        )
        .bind(origin.as_str())
        .bind(MAX_CURSORS_IN_HELLO)
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the cursors of a relay"))?;
        rows.iter()
            .map(|row| {
                Ok(LaneCursor {
                    class: lane_class(row.number(0)?)?,
                    incarnation: row.fixed(1, Incarnation::from_slice)?,
                    next: LaneSeq(row.number(2)?),
                })
            })
            .collect()
    }
}

impl Tx {
    /// Returns the next expected position of a lane.
    pub(crate) async fn cursor(&mut self, lane: &IncomingLaneId) -> Result<LaneSeq, StoreError> {
        if let Some(next) = self.caches.cursors.get(lane) {
            return Ok(*next);
        }
        let row = Query::new("SELECT next FROM cursors WHERE origin = ? AND class = ? AND incarnation = ?")
            .bind(lane.origin.as_str())
            .bind(sql(lane.class.code()))
            .bind(lane.incarnation.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a lane's cursor"))?;
        let next = row.map_or(Ok(1), |row| row.number(0))?;
        self.caches.cursors.insert(lane.clone(), LaneSeq(next));
        Ok(LaneSeq(next))
    }

    /// Sets a cursor.
    pub(crate) fn move_cursor(&mut self, now: Millis, lane: &IncomingLaneId, next: LaneSeq) {
        let before = self.caches.cursors.insert(lane.clone(), next);
        if before.is_none_or(|before| before == LaneSeq(1)) {
            self.pending.new_incarnations.insert((lane.origin.clone(), lane.class));
        }
        self.pending.cursors.insert(lane.clone(), now);
    }

    /// Limits the incarnations of all lanes that have a new one.
    pub(crate) async fn limit_new_incarnations(&mut self) -> Result<(), StoreError> {
        for (origin, class) in std::mem::take(&mut self.pending.new_incarnations) {
            self.limit_incarnations(origin, class).await?;
        }
        Ok(())
    }

    /// Deletes the oldest incarnations of a lane above [`MAX_INCARNATIONS`].
    async fn limit_incarnations(&mut self, origin: Domain, class: LaneClass) -> Result<(), StoreError> {
        let doing = "limit the incarnations of a lane";
        let rows = Query::new("SELECT incarnation, touched FROM cursors WHERE origin = ? AND class = ?")
            .bind(origin.as_str())
            .bind(sql(class.code()))
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        let incarnations = rows
            .iter()
            .map(|row| Ok((row.fixed(0, Incarnation::from_slice)?, Millis(row.number(1)?))))
            .collect::<Result<Vec<_>, StoreError>>()?;
        for incarnation in excess_incarnations(&incarnations) {
            tracing::warn!(
                %origin, %class, bound = MAX_INCARNATIONS,
                "a relay starts too many incarnations of a lane; the oldest one is forgotten"
            );
            for text in [
                "DELETE FROM cursors WHERE origin = ? AND class = ? AND incarnation = ?",
                "DELETE FROM refusals WHERE origin = ? AND class = ? AND incarnation = ?",
            ] {
                Query::new(text)
                    .bind(origin.as_str())
                    .bind(sql(class.code()))
                    .bind(incarnation.as_bytes().as_slice())
                    .execute(self.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql(doing))?;
            }
            self.caches.cursors.remove(&IncomingLaneId { origin: origin.clone(), class, incarnation });
        }
        Ok(())
    }

    /// Advances a cursor over one item, unless it has already passed the item.
    pub(crate) async fn advance_cursor(
        &mut self,
        now: Millis,
        place: Option<&LanePosition>,
    ) -> Result<ItemDecision, StoreError> {
        let Some(place) = place else { return Ok(ItemDecision::First) };
        let expected = self.cursor(&place.lane).await?;
        match pass(expected, place.seq) {
            ItemDecision::First => self.move_cursor(now, &place.lane, expected.next()),
            ItemDecision::Repeat => return Ok(ItemDecision::Repeat),
            // Envelopes are checked before their items, so this cannot happen. Ignore the item.
            ItemDecision::Ahead => return Ok(ItemDecision::Repeat),
        }
        Ok(ItemDecision::First)
    }
}

/// Position of an item on an inbound lane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LanePosition {
    /// The lane.
    pub lane: IncomingLaneId,
    /// Position of the item.
    pub seq: LaneSeq,
}

impl Store {
    /// Advances a cursor over an item that needs no other change. A refusal is stored until the
    /// origin certainly knows it.
    pub async fn pass_item(
        &self,
        now: Millis,
        place: LanePosition,
        refused: Option<RefusedItem>,
    ) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let first = tx.advance_cursor(now, Some(&place)).await? == ItemDecision::First;
                if let Some(refused) = refused.filter(|_| first) {
                    tx.keep_refusals(now, &place.lane, place.seq.next(), &[refused]).await?;
                }
                Ok(())
            })
        })
        .await
    }
}
