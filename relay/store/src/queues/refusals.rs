//! Refused items of inbound lanes, stored until their origin certainly knows the refusal.
//!
//! An acknowledgement reports a refusal once, and the stream may break before it arrives. So a lane
//! resumes at the first refusal that the origin may not know. The origin sends that item again, the
//! cursor skips it, and the refusal is reported again.

use posthouse_relay_rules::lane::resume_at;
use posthouse_spec::cbor::Text;
use posthouse_spec::limits::LANE_WINDOW_ITEMS;
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{LaneSeq, Millis};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::IncomingLaneId;

/// Maximum stored refusals of one incarnation of a lane. On the lane itself, an origin is behind by
/// one window at most. But mailbags, whose refusals the origin does not see, may have brought many
/// more items.
pub(crate) const MAX_REFUSALS: u64 = 8 * LANE_WINDOW_ITEMS;

const REFUSALS: Batch = Batch {
    head: "INSERT INTO refusals (origin, class, incarnation, seq, reason, detail, created) VALUES",
    row: "(?,?,?,?,?,?,?)",
    tail: "",
    doing: "store refusals",
};

impl Store {
    /// Returns the position at which a lane resumes, if the origin still has all items from
    /// `oldest` on: the cursor, or the first refusal before it that the origin may not know.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn resume_at(&self, lane: &IncomingLaneId, oldest: LaneSeq) -> Result<LaneSeq, StoreError> {
        let cursor = self.cursor(lane).await?;
        let row = Query::new(
            "SELECT min(seq) FROM refusals WHERE origin = ? AND class = ? AND incarnation = ? AND seq >= ?",
        )
        .bind(lane.origin.as_str())
        .bind(sql(lane.class.code()))
        .bind(lane.incarnation.as_bytes().as_slice())
        .bind(sql(oldest.0))
        .fetch_one(self.readers())
        .await
        .map_err(StoreError::sql("find a lane's first refusal"))?;
        Ok(resume_at(cursor, row.row_id_or_null(0)?.map(|seq| LaneSeq(seq.unsigned_abs()))))
    }
}

const FIND_REFUSALS: &str = "SELECT seq, reason, detail FROM refusals \
     WHERE origin = ? AND class = ? AND incarnation = ? AND seq >= ? AND seq < ? ORDER BY seq";

impl Store {
    /// Returns the refused items of a lane from `from` on and before `to`.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn refused_before(
        &self,
        lane: &IncomingLaneId,
        from: LaneSeq,
        to: LaneSeq,
    ) -> Result<Vec<RefusedItem>, StoreError> {
        let rows = refusals_query(lane, from, to)
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read refusals"))?;
        rows.iter().map(refusal).collect()
    }
}

fn refusals_query(lane: &IncomingLaneId, from: LaneSeq, to: LaneSeq) -> Query {
    Query::new(FIND_REFUSALS)
        .bind(lane.origin.to_string())
        .bind(sql(lane.class.code()))
        .bind(lane.incarnation.as_bytes().to_vec())
        .bind(sql(from.0))
        .bind(sql(to.0))
}

fn refusal(row: &Row) -> Result<RefusedItem, StoreError> {
    let reason = row.number(1)?;
    let detail = row.text(2)?;
    Ok(RefusedItem {
        seq: LaneSeq(row.number(0)?),
        reason: ItemRefusal::from_code(reason)
            .ok_or_else(|| StoreError::damaged(format!("a refusal of kind {reason}")))?,
        detail: Text::clipped(detail),
    })
}

impl Tx {
    /// Stores refusals of a lane whose cursor moves to `next`, and deletes the oldest ones above
    /// [`MAX_REFUSALS`].
    pub(crate) async fn keep_refusals(
        &mut self,
        now: Millis,
        lane: &IncomingLaneId,
        next: LaneSeq,
        refused: &[RefusedItem],
    ) -> Result<(), StoreError> {
        REFUSALS
            .run(self.conn.tx().await?, refused, |query, item| {
                query
                    .bind(lane.origin.as_str())
                    .bind(sql(lane.class.code()))
                    .bind(lane.incarnation.as_bytes().as_slice())
                    .bind(sql(item.seq.0))
                    .bind(sql(item.reason.code()))
                    .bind(item.detail.as_str())
                    .bind(sql(now.0))
            })
            .await?;
        self.limit_refusals(lane, next).await
    }

    async fn limit_refusals(&mut self, lane: &IncomingLaneId, next: LaneSeq) -> Result<(), StoreError> {
        let doing = "delete the oldest refusals";
        let (class, incarnation) = (sql(lane.class.code()), lane.incarnation.as_bytes().as_slice());
        let oldest =
            Query::new("SELECT min(seq) FROM refusals WHERE origin = ? AND class = ? AND incarnation = ?")
                .bind(lane.origin.as_str())
                .bind(class)
                .bind(incarnation)
                .fetch_one(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
        // There are at most as many refusals as positions, so usually nothing has to be counted.
        let oldest = oldest.row_id_or_null(0)?.map_or(next.0, i64::unsigned_abs);
        if next.0.saturating_sub(oldest) <= MAX_REFUSALS {
            return Ok(());
        }
        let forgotten = Query::new(
            "DELETE FROM refusals WHERE origin = ?1 AND class = ?2 AND incarnation = ?3 AND seq <= \
             (SELECT seq FROM refusals WHERE origin = ?1 AND class = ?2 AND incarnation = ?3 \
             ORDER BY seq DESC LIMIT 1 OFFSET ?4)",
        )
        .bind(lane.origin.as_str())
        .bind(class)
        .bind(incarnation)
        .bind(sql(MAX_REFUSALS))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?
        .rows_affected();
        if forgotten > 0 {
            tracing::warn!(
                origin = %lane.origin, class = %lane.class, refusals = forgotten, kept = MAX_REFUSALS,
                "too many refusals of a lane are stored; the oldest are deleted, and their origin may never \
                 learn of them"
            );
        }
        Ok(())
    }

    /// Returns the refused items of a lane from `from` on and before `to`.
    pub(crate) async fn refusals(
        &mut self,
        lane: &IncomingLaneId,
        from: LaneSeq,
        to: LaneSeq,
    ) -> Result<Vec<RefusedItem>, StoreError> {
        let rows = refusals_query(lane, from, to)
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("read refusals"))?;
        rows.iter().map(refusal).collect()
    }
}
