//! The lanes between the parts of a store: parcels that wait for other parts, and how far their lanes to this part have come.
//!
//! The position of a parcel is that of the one before plus a random number. So a part that was restored from an older copy does not
//! use its positions again, and both ends of a lane notice that they no longer fit together.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use parking_lot::Mutex;
use posthouse_relay_rules::quota::Backlog;
use tokio::sync::Notify;

use super::layout::{Layout, Part, Parts};
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};
use crate::engine::rows::{Insert, read_batch};
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Time without contact to the owner after which a shard must accept nothing more. The owner waits a little longer for a shard to
/// confirm a revocation.
pub const SHARD_PATIENCE: Duration = Duration::from_secs(20);
/// Maximum bytes of the parcels of one lane that are kept in memory.
const MAX_CACHED: usize = 8 * 1024 * 1024;
/// Approximate maximum bytes of one read of a lane.
const MAX_READ: usize = 1024 * 1024;

const ACKS: Insert = Insert {
    into: "shard_lanes (peer, acked)",
    tail: "ON CONFLICT (peer) DO UPDATE SET acked = excluded.acked",
    doing: "store the acknowledgements of shards",
};

/// A position on a lane between two parts. The position before the first parcel is 0.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ParcelSeq(pub u64);

/// What one transaction means for another part.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parcel {
    /// Its position on the lane.
    pub seq: ParcelSeq,
    /// The encoded changes.
    pub body: Bytes,
}

/// What waits on a lane to another part.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ShardBacklog {
    /// Number and bytes of the parcels.
    pub backlog: Backlog,
    /// How long the oldest has waited, but at most since the store was opened.
    pub age: Duration,
}

/// The committed state of all lanes of a part.
#[derive(Debug)]
pub(crate) struct ShardLanes {
    /// By the number of the other part. One lock covers all, so that nobody sees a transaction on only some of its lanes.
    lanes: Mutex<Vec<Lane>>,
    signals: Vec<Signals>,
    /// Whether parcels were acknowledged since the writer last looked.
    pub(crate) has_new_acks: AtomicBool,
}

#[derive(Debug, Default)]
struct Lane {
    acked: ParcelSeq,
    waiting: VecDeque<Waiting>,
    bytes: usize,
    cached_bytes: usize,
    /// The last parcel that was received on the lane in the other direction.
    received: ParcelSeq,
}

#[derive(Debug)]
struct Waiting {
    seq: ParcelSeq,
    bytes: usize,
    since: Instant,
    /// `None` if it must be read from the database.
    body: Option<Bytes>,
}

#[derive(Debug, Default)]
struct Signals {
    sent: Notify,
    acked: Notify,
    received: Notify,
}

impl Lane {
    fn head(&self) -> ParcelSeq {
        self.waiting.back().map_or(self.acked, |last| last.seq)
    }

    fn push(&mut self, seq: ParcelSeq, bytes: usize, body: Option<Bytes>) {
        let body = body.filter(|_| self.cached_bytes + bytes <= MAX_CACHED);
        self.bytes += bytes;
        self.cached_bytes += body.as_ref().map_or(0, Bytes::len);
        self.waiting.push_back(Waiting { seq, bytes, since: Instant::now(), body });
    }

    /// Returns the number of waiting parcels up to a position, or `None` if the lane has no such position.
    fn count_through(&self, seq: ParcelSeq) -> Option<usize> {
        if seq == self.acked {
            return Some(0);
        }
        self.waiting.binary_search_by_key(&seq, |parcel| parcel.seq).ok().map(|index| index + 1)
    }
}

impl ShardLanes {
    /// Reads the lanes from settled tables.
    pub(crate) async fn load(conn: &mut Connection, layout: Layout) -> Result<Self, StoreError> {
        let parts = usize::from(layout.shards) + 1;
        let mut lanes: Vec<Lane> = std::iter::repeat_with(Lane::default).take(parts).collect();
        let failed = || StoreError::sql("read the lanes between shards");
        let states = conn.script("SELECT peer, acked, received FROM shard_lanes").await.map_err(failed())?;
        let text = "SELECT peer, seq, CAST(length(body) AS BIGINT) FROM parcels ORDER BY peer, seq";
        let parcels = conn.script(text).await.map_err(failed())?;
        let index = |number: u64| {
            usize::try_from(number)
                .ok()
                .filter(|index| *index < parts)
                .ok_or_else(|| StoreError::damaged("the number of a shard"))
        };
        for row in states {
            let lane = &mut lanes[index(row.number(0)?)?];
            (lane.acked, lane.received) = (ParcelSeq(row.number(1)?), ParcelSeq(row.number(2)?));
        }
        for row in parcels {
            let bytes = usize::try_from(row.number(2)?).unwrap_or(usize::MAX);
            lanes[index(row.number(0)?)?].push(ParcelSeq(row.number(1)?), bytes, None);
        }
        let signals = std::iter::repeat_with(Signals::default).take(parts).collect();
        Ok(Self { lanes: Mutex::new(lanes), signals, has_new_acks: AtomicBool::new(false) })
    }

    fn with<T>(&self, peer: Part, read: impl FnOnce(&mut Lane) -> T) -> T {
        read(&mut self.lanes.lock()[usize::from(peer.0)])
    }

    fn signals(&self, peer: Part) -> &Signals {
        &self.signals[usize::from(peer.0)]
    }

    pub(crate) fn head(&self, to: Part) -> ParcelSeq {
        self.with(to, |lane| lane.head())
    }

    pub(crate) fn acked(&self, by: Part) -> ParcelSeq {
        self.with(by, |lane| lane.acked)
    }

    pub(crate) fn received(&self, from: Part) -> ParcelSeq {
        self.with(from, |lane| lane.received)
    }

    pub(crate) fn backlog(&self, to: Part) -> Backlog {
        self.with(to, |lane| Backlog { items: lane.waiting.len() as u64, bytes: lane.bytes as u64 })
    }

    /// Adds what a transaction has sent and received. Must be called after its commit.
    pub(crate) fn publish(&self, sent: Vec<(Part, Parcel)>, received: &[(Part, ParcelSeq)]) {
        let receivers: Parts = sent.iter().map(|(to, _)| *to).collect();
        let mut lanes = self.lanes.lock();
        for (to, Parcel { seq, body }) in sent {
            lanes[usize::from(to.0)].push(seq, body.len(), Some(body));
        }
        for (from, seq) in received {
            lanes[usize::from(from.0)].received = *seq;
        }
        drop(lanes);
        receivers.iter().for_each(|to| self.signals(to).sent.notify_waiters());
        received.iter().for_each(|(from, _)| self.signals(*from).received.notify_waiters());
    }

    /// Waits until `peers` have acknowledged all parcels that are on their lanes now.
    pub(crate) async fn until_acknowledged(&self, peers: Parts) {
        let heads: Vec<_> = peers.iter().map(|peer| (peer, self.head(peer))).collect();
        for (peer, head) in heads {
            until(&self.signals(peer).acked, || self.acked(peer) >= head).await;
        }
    }
}

async fn until(changed: &Notify, holds: impl Fn() -> bool) {
    loop {
        // Created first, so that it sees a change directly after the check.
        let change = changed.notified();
        if holds() {
            return;
        }
        change.await;
    }
}

/// Returns the error for a lane whose ends do not fit together.
fn diverged(one: Part, other: Part) -> StoreError {
    StoreError::Unusable(format!(
        "the databases of {one} and {other} do not fit together, because one of them was restored from an older copy: stop all \
         nodes, and run `posthouse-relay migrate --shards N`"
    ))
}

/// The parts that these methods take must be among [`Layout::others`].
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
        let age = lanes.with(to, |lane| lane.waiting.front().map(|oldest| oldest.since.elapsed()));
        ShardBacklog { backlog: lanes.backlog(to), age: age.unwrap_or_default() }
    }

    /// Waits until there is a parcel for another part after a position.
    pub async fn until_parcels(&self, to: Part, after: ParcelSeq) {
        let lanes = &self.shared().shard_lanes;
        until(&lanes.signals(to).sent, || lanes.head(to) > after).await;
    }

    /// Waits until the parcels from another part have been applied up to a position.
    pub async fn until_received(&self, from: Part, through: ParcelSeq) {
        let lanes = &self.shared().shard_lanes;
        until(&lanes.signals(from).received, || lanes.received(from) >= through).await;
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
        let cached = self.shared().shard_lanes.with(to, |lane| {
            let (mut bytes, first) = (0, lane.count_through(after)?);
            let next = lane.waiting.range(first..).map_while(|waiting| {
                let body = waiting.body.clone().filter(|_| bytes < MAX_READ)?;
                bytes += body.len();
                Some(Parcel { seq: waiting.seq, body })
            });
            Some((next.collect::<Vec<_>>(), lane.head()))
        });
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
        let count = lanes.with(by, |lane| {
            let count = lane.count_through(through)?;
            for gone in lane.waiting.drain(..count) {
                lane.bytes -= gone.bytes;
                lane.cached_bytes -= gone.body.map_or(0, |body| body.len());
            }
            lane.acked = through;
            Some(count)
        });
        if count.ok_or_else(|| diverged(self.layout().part, by))? > 0 {
            lanes.signals(by).acked.notify_waiters();
            if !lanes.has_new_acks.swap(true, Ordering::AcqRel) && !self.has_unsettled() {
                self.wake_writer();
            }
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
            let parcel = Parcel { seq, body: super::changes::encode(&changes) };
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
