//! Statistics of lanes for the operator.

use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{Domain, LaneSeq, Millis};

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;
use crate::queues::lanes::lane_class;

/// Statistics of an outgoing lane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutgoingLaneStats {
    /// Destination of the lane.
    pub peer: Domain,
    /// Class of the items.
    pub class: LaneClass,
    /// Number of waiting items.
    pub waiting: u64,
    /// Time at which the oldest waiting item was stored.
    pub oldest: Option<Millis>,
    /// Position before which the destination has everything.
    pub acked: LaneSeq,
}

/// Statistics of the inbound lanes of one origin and class.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IncomingLaneStats {
    /// The sending relay.
    pub origin: Domain,
    /// Class of the items.
    pub class: LaneClass,
    /// Time at which the last item arrived.
    pub last: Millis,
    /// Number of items that arrived in the latest incarnation.
    pub items: u64,
}

impl Store {
    /// Returns all outgoing lanes, ordered by destination and class.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn outgoing_lanes(&self) -> Result<Vec<OutgoingLaneStats>, StoreError> {
        let rows = Query::new(
            "SELECT l.peer, l.class, l.next, (SELECT min(o.seq) - l.base FROM outbox o \
             WHERE o.lane = l.id), \
             (SELECT i.received FROM outbox o JOIN items i ON i.id = o.item WHERE o.lane = l.id \
             ORDER BY o.seq LIMIT 1) \
             FROM lanes l ORDER BY l.peer, l.class",
        )
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the outgoing lanes"))?;
        rows.iter()
            .map(|row| {
                let next = row.number(2)?;
                // Positions have no gaps, so nothing has to be counted.
                let first = row.row_id_or_null(3)?.map_or(next, i64::unsigned_abs);
                Ok(OutgoingLaneStats {
                    peer: row.domain(0)?,
                    class: lane_class(row.number(1)?)?,
                    waiting: next.saturating_sub(first),
                    oldest: row.row_id_or_null(4)?.map(|at| Millis(at.unsigned_abs())),
                    acked: LaneSeq(first),
                })
            })
            .collect()
    }

    /// Returns all inbound lanes, ordered by origin and class.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn incoming_lanes(&self) -> Result<Vec<IncomingLaneStats>, StoreError> {
        let rows = Query::new(
            // Selects the latest incarnation: with max(), SQLite takes the other columns from the
            // same row.
            "SELECT origin, class, touched, next FROM (SELECT *, row_number() OVER \
             (PARTITION BY origin, class ORDER BY touched DESC) AS place FROM cursors) AS ranked \
             WHERE place = 1 ORDER BY origin, class",
        )
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the inbound lanes"))?;
        rows.iter()
            .map(|row| {
                Ok(IncomingLaneStats {
                    origin: row.domain(0)?,
                    class: lane_class(row.number(1)?)?,
                    last: Millis(row.number(2)?),
                    items: row.number(3)?.saturating_sub(1),
                })
            })
            .collect()
    }

    /// Returns all relays that the store has data of.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn known_relays(&self) -> Result<Vec<Domain>, StoreError> {
        let rows = Query::new(
            "SELECT domain FROM pins UNION SELECT domain FROM peer_rules UNION SELECT peer FROM lanes \
             UNION SELECT origin FROM cursors UNION SELECT home FROM members \
             WHERE to_epoch IS NULL AND home <> ?1 \
             UNION SELECT hub FROM rooms WHERE active = 1 AND hub <> ?1 ORDER BY 1",
        )
        .bind(self.domain().as_str())
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the known relays"))?;
        rows.iter().map(|row| row.domain(0)).collect()
    }
}
