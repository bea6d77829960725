//! Forks of rooms: relays that reached an epoch by different commits, and evidence against a hub
//! that decided twice.
//!
//! They are stored until the operator has handled them, because no program can tell which side is
//! right.

use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::ContradictionDelivery;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::room::Decided;
use posthouse_spec::{Cbor as _, CommitHash, Domain, Epoch, Millis, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::ItemKind;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::queues::cursors::LanePosition;

/// Maximum stored forks of one room. The first one already shows that something is wrong.
const MAX_FORKS: i64 = 16;
/// Maximum stored contradicting decisions of one room. The first one already convicts the hub,
/// which could sign any number of them.
const MAX_EVIDENCE: i64 = 8;

/// Another relay that reached an epoch by a different commit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fork {
    /// The room.
    pub room: RoomId,
    /// The epoch.
    pub epoch: Epoch,
    /// The other relay.
    pub relay: Domain,
    /// Commit by which the other relay reached the epoch.
    pub began: CommitHash,
    /// Time at which the fork was found.
    pub found: Millis,
    /// Whether the other relay has shown the hub's decision for its commit. Then the hub has
    /// decided twice, and both decisions are stored.
    pub proven: bool,
}

/// What was known about a fork before.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KnownFork {
    /// Nothing.
    New,
    /// The fork, without a proof.
    Seen,
    /// The fork, and that the hub has decided twice.
    Proven,
}

/// A decision that contradicts the applied one.
#[derive(Debug, Clone)]
pub struct Contradiction {
    /// The room.
    pub room: RoomId,
    /// The epoch of both decisions.
    pub epoch: Epoch,
    /// Hash of the commit of the other decision.
    pub commit: CommitHash,
    /// The applied decision.
    pub followed: Decided,
    /// The other decision.
    pub other: Decided,
}

impl Store {
    /// Stores a fork. Returns what was known about it before.
    pub async fn keep_fork(&self, fork: Fork) -> Result<KnownFork, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let (room, epoch) = (fork.room.as_bytes().as_slice(), sql(fork.epoch.0));
                let known = Query::new("SELECT proven FROM forks WHERE room = ? AND epoch = ? AND relay = ?")
                    .bind(room)
                    .bind(epoch)
                    .bind(fork.relay.as_str())
                    .fetch_optional(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("look for a fork"))?;
                Query::new(
                    "INSERT INTO forks (room, epoch, relay, began, found, proven) SELECT ?1, ?2, ?3, ?4, \
                     ?5, ?6 \
                     WHERE (SELECT count(*) FROM forks WHERE room = ?1) < ?7 \
                     ON CONFLICT (room, epoch, relay) DO UPDATE SET proven = forks.proven | excluded.proven",
                )
                .bind(room)
                .bind(epoch)
                .bind(fork.relay.as_str())
                .bind(fork.began.as_bytes().as_slice())
                .bind(sql(fork.found.0))
                .bind(fork.proven)
                .bind(MAX_FORKS)
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store a fork"))?;
                Ok(match known.map(|row| row.number(0)).transpose()? {
                    None => KnownFork::New,
                    Some(0) => KnownFork::Seen,
                    Some(_) => KnownFork::Proven,
                })
            })
        })
        .await
    }

    /// Returns the forks of all rooms, the oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn forks(&self) -> Result<Vec<Fork>, StoreError> {
        let rows = Query::new(
            "SELECT room, epoch, relay, began, found, proven FROM forks ORDER BY found, room, relay",
        )
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the forks"))?;
        let fork = |row: &Row| {
            Ok(Fork {
                room: row.fixed(0, RoomId::from_slice)?,
                epoch: Epoch(row.number(1)?),
                relay: row.domain(2)?,
                began: row.fixed(3, CommitHash::from_slice)?,
                found: Millis(row.number(4)?),
                proven: row.number(5)? != 0,
            })
        };
        rows.iter().map(fork).collect()
    }

    /// Stores a contradicting decision as evidence, sends both decisions to the local devices in
    /// the room, and advances the cursor over the item that contained it.
    pub async fn keep_evidence(
        &self,
        now: Millis,
        found: Contradiction,
        place: Option<LanePosition>,
    ) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                tx.advance_cursor(now, place.as_ref()).await?;
                tx.keep_evidence(now, found).await
            })
        })
        .await
    }

    /// Returns the number of stored contradicting decisions.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn evidence_count(&self) -> Result<u64, StoreError> {
        Query::new("SELECT count(*) FROM evidence")
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("count evidence"))?
            .number(0)
    }
}

impl Tx {
    async fn keep_evidence(&mut self, now: Millis, found: Contradiction) -> Result<(), StoreError> {
        let Contradiction { room, epoch, commit, followed, other } = found;
        let kept = Query::new(
            "INSERT INTO evidence (room, epoch, commit_hash, created, decided) SELECT ?1, ?2, ?3, ?4, ?5 \
             WHERE (SELECT count(*) FROM evidence WHERE room = ?1) < ?6 ON CONFLICT DO NOTHING",
        )
        .bind(room.as_bytes().as_slice())
        .bind(sql(epoch.0))
        .bind(commit.as_bytes().as_slice())
        .bind(sql(now.0))
        .bind(other.to_cbor())
        .bind(MAX_EVIDENCE)
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store evidence"))?;
        let own = self.own.clone();
        let Some(entry) = self.room(room).await?.filter(|_| kept.rows_affected() > 0) else { return Ok(()) };
        let devices = entry.roster.mailboxes(&own);
        let body = Delivery::Contradiction(ContradictionDelivery { room, followed, other }).to_cbor().into();
        let item = self.local_item(now, ItemKind::Delivery, room, epoch, body);
        self.distribute(item, devices, LaneClass::Control, &[]).await
    }
}
