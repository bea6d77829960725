//! The lanes between the parts of a store: parcels that wait for other parts, and how far their lanes to this part have come.
//!
//! The position of a parcel is that of the one before plus a random number. So a part that was restored from an older copy does not
//! use its positions again, and both ends of a lane notice that they no longer fit together.

use std::collections::VecDeque;
use std::sync::atomic::AtomicBool;
use std::time::{Duration, Instant};

use bytes::Bytes;
use parking_lot::Mutex;
use posthouse_relay_rules::quota::Backlog;
use tokio::sync::Notify;

use super::layout::{Layout, Part, Parts};
use crate::engine::error::StoreError;
use crate::engine::query::Connection;

/// Time without contact to the owner after which a shard must accept nothing more. The owner waits a little longer for a shard to
/// confirm a revocation.
pub const SHARD_PATIENCE: Duration = Duration::from_secs(20);
/// Maximum bytes of the parcels of one lane that are kept in memory.
const MAX_CACHED: usize = 8 * 1024 * 1024;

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

    /// Returns how long the oldest parcel for another part has waited.
    pub(crate) fn age(&self, to: Part) -> Duration {
        self.with(to, |lane| lane.waiting.front().map(|oldest| oldest.since.elapsed())).unwrap_or_default()
    }

    /// Returns the parcels after a position as far as they are in memory, and the end of the lane. Returns `None` if the lane has no
    /// such position.
    pub(crate) fn cached(
        &self,
        to: Part,
        after: ParcelSeq,
        max_bytes: usize,
    ) -> Option<(Vec<Parcel>, ParcelSeq)> {
        self.with(to, |lane| {
            let (mut bytes, first) = (0, lane.count_through(after)?);
            let next = lane.waiting.range(first..).map_while(|waiting| {
                let body = waiting.body.clone().filter(|_| bytes < max_bytes)?;
                bytes += body.len();
                Some(Parcel { seq: waiting.seq, body })
            });
            Some((next.collect::<Vec<_>>(), lane.head()))
        })
    }

    /// Forgets the parcels up to a position. Returns their number, or `None` if the lane has no such position.
    pub(crate) fn acknowledge(&self, by: Part, through: ParcelSeq) -> Option<usize> {
        let count = self.with(by, |lane| {
            let count = lane.count_through(through)?;
            for gone in lane.waiting.drain(..count) {
                lane.bytes -= gone.bytes;
                lane.cached_bytes -= gone.body.map_or(0, |body| body.len());
            }
            lane.acked = through;
            Some(count)
        });
        self.signals(by).acked.notify_waiters();
        count
    }

    pub(crate) async fn until_sent(&self, to: Part, after: ParcelSeq) {
        until(&self.signals(to).sent, || self.head(to) > after).await;
    }

    pub(crate) async fn until_received(&self, from: Part, through: ParcelSeq) {
        until(&self.signals(from).received, || self.received(from) >= through).await;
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
