//! Sends parcels on the lanes to other parts, and forgets those that are acknowledged.

use std::sync::atomic::Ordering;

use bytes::Bytes;

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::parts::changes::encode;
use crate::engine::parts::lanes::{Parcel, ParcelSeq, ShardBacklog};
use crate::engine::parts::layout::{Part, Parts};
use crate::engine::query::Query;
use crate::engine::rows::{Insert, read_batch};
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Approximate maximum bytes of one read of a lane.
const MAX_READ: usize = 1024 * 1024;

const ACKS: Insert = Insert {
    into: "shard_lanes (peer, acked)",
    tail: "ON CONFLICT (peer) DO UPDATE SET acked = excluded.acked",
    doing: "store the acknowledgements of shards",
};

/// Returns the error for a lane whose ends do not fit together.
fn diverged(one: Part, other: Part) -> StoreError {
    StoreError::Unusable(format!(
        "the databases of {one} and {other} do not fit together, because one of them was restored from an older copy: stop all \
         nodes, and run `posthouse-relay migrate --shards N`"
    ))
}

/// The parts that these methods take must be among [`Layout::others`](crate::Layout::others).
impl Store {
    /// Returns the position of the last parcel for another part.
    #[must_use]
    pub fn lane_head(&self, to: Part) -> ParcelSeq {
        self.shared().shard_lanes.head(to)
    }

    /// Like [`Store::lane_head`], but first makes sure that no other node has taken over, and may have sent more.
    ///
    /// # Errors
    /// The database cannot be read, or another node has taken over.
    pub async fn confirmed_lane_head(&self, to: Part) -> Result<ParcelSeq, StoreError> {
        let current = Query::new("SELECT 1 FROM owner WHERE fence = ?").bind(self.fence());
        if self.rows("check the fence", current).await?.is_empty() {
            Err(StoreError::Fenced)
        } else {
            Ok(self.lane_head(to))
        }
    }

    /// Returns the position of the last parcel that was received from another part.
    #[must_use]
    pub fn last_received(&self, from: Part) -> ParcelSeq {
        self.shared().shard_lanes.received(from)
    }

    /// Returns what waits for another part.
    #[must_use]
    pub fn shard_backlog(&self, to: Part) -> ShardBacklog {
        let lanes = &self.shared().shard_lanes;
        ShardBacklog { backlog: lanes.backlog(to), age: lanes.age(to) }
    }

    /// Waits until there is a parcel for another part after a position.
    pub async fn until_parcels(&self, to: Part, after: ParcelSeq) {
        self.shared().shard_lanes.until_sent(to, after).await;
    }

    /// Waits until the parcels from another part have been applied up to a position.
    pub async fn until_received(&self, from: Part, through: ParcelSeq) {
        self.shared().shard_lanes.until_received(from, through).await;
    }

    /// Waits until other parts have acknowledged all parcels that are on their lanes now.
    pub async fn until_acknowledged(&self, by: Parts) {
        self.shared().shard_lanes.until_acknowledged(Parts(by.0 & self.layout().others().0)).await;
    }

    /// Returns the next parcels for another part after a position, or none if there are none.
    ///
    /// # Errors
    /// The database fails, or the lane has no such position.
    pub async fn parcels(&self, to: Part, after: ParcelSeq) -> Result<Vec<Parcel>, StoreError> {
        let cached = self.shared().shard_lanes.cached(to, after, MAX_READ);
        let (parcels, head) = cached.ok_or_else(|| diverged(self.layout().part, to))?;
        if !parcels.is_empty() || head == after {
            return Ok(parcels);
        }
        // A row may be committed a moment before the lane in memory has it.
        let text = "SELECT seq, peer, body FROM parcels WHERE peer = ? AND seq > ? AND seq <= ? ORDER BY seq LIMIT 1024";
        let read = || {
            let query = Query::new(text).bind(i64::from(to.0)).bind(sql(after.0)).bind(sql(head.0));
            read_batch(query, self.readers(), "read a lane between shards", (1024, MAX_READ), |row| {
                let body = Bytes::from(row.blob(2)?);
                let bytes = body.len();
                Ok((Parcel { seq: ParcelSeq(row.number(0)?), body }, bytes))
            })
        };
        Ok(self.read_queue(read).await?.0)
    }

    /// Records that another part has stored all parcels up to a position.
    ///
    /// # Errors
    /// The lane has no such position.
    pub fn acknowledge_parcels(&self, by: Part, through: ParcelSeq) -> Result<(), StoreError> {
        let lanes = &self.shared().shard_lanes;
        if lanes.acknowledge(by, through).ok_or_else(|| diverged(self.layout().part, by))? > 0
            && !lanes.has_new_acks.swap(true, Ordering::AcqRel)
            && !self.has_unsettled()
        {
            self.wake_writer();
        }
        Ok(())
    }
}

impl Tx {
    /// Turns the changes for other parts into parcels. Must be called between jobs only, so that the other part makes all changes
    /// of a job at once.
    pub(crate) fn seal_parcels(&mut self) {
        for (to, changes) in std::mem::take(&mut self.pending.changes) {
            let uncommitted = self.notifications.parcels.iter().rfind(|(peer, _)| *peer == to);
            let head = uncommitted.map_or_else(|| self.shared.shard_lanes.head(to), |(_, last)| last.seq);
            let seq = ParcelSeq(head.0 + 1 + u64::from(rand::random::<u16>()));
            let parcel = Parcel { seq, body: encode(&changes) };
            self.pending.parcels.push((to, parcel.clone()));
            self.notifications.parcels.push((to, parcel));
        }
    }

    /// Stores which parcels are acknowledged, deletes their rows, and removes them from those that are about to get rows.
    pub(crate) async fn settle_parcels(
        &mut self,
        parcels: &mut Vec<(Part, Parcel)>,
    ) -> Result<(), StoreError> {
        let mut acks = Vec::new();
        for peer in self.layout.others().iter() {
            let acked = self.shared.shard_lanes.acked(peer);
            parcels.retain(|(to, parcel)| *to != peer || parcel.seq > acked);
            if self.caches.settled_acks.insert(peer, acked) != Some(acked) {
                acks.push((i64::from(peer.0), sql(acked.0)));
            }
        }
        ACKS.run(self.conn.tx().await?, &acks, |query, (peer, acked)| query.bind(*peer).bind(*acked)).await?;
        for (peer, acked) in acks {
            let delete = Query::new("DELETE FROM parcels WHERE peer = ? AND seq <= ?").bind(peer).bind(acked);
            self.rows("delete acknowledged parcels", delete).await?;
        }
        Ok(())
    }
}
