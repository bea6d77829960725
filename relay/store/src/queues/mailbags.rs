//! Mailbags that this relay holds for other relays that are down, and how far its own lanes were
//! left with holders.

use posthouse_relay_rules::quota::Backlog;
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::limits::MAX_MAILBAG_LIST;
use posthouse_spec::peer::mailbag::{Mailbag, MailbagList, MailbagRef};
use posthouse_spec::{Domain, EnvelopeId, Incarnation, LaneSeq, Millis};
use sqlx::AssertSqlSafe;

use super::lanes::lane_class;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::rows::limit;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::LaneId;

/// Bytes that a bag is charged in addition to its size, so that quotas also limit the number of
/// bags.
const BAG_CHARGE: u64 = 512;
/// Maximum bags that one transaction deletes, so that other jobs do not wait long.
const CHUNK: i64 = 256;

/// Maximum bytes of held mailbags.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MailbagQuota {
    /// For one destination.
    pub destination: u64,
    /// For one destination from one origin.
    pub origin: u64,
    /// For all destinations.
    pub total: u64,
}

/// The quota that a bag would exceed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExceededQuota {
    /// Quota of the destination.
    Destination,
    /// Quota of the origin for this destination.
    Origin,
    /// Total quota of this relay.
    Total,
}

/// Held bags and bytes by quota.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Usage {
    destination: Backlog,
    origin: Backlog,
    total: Backlog,
}

/// Result of a request to hold a bag.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HoldOutcome {
    /// The bag is durable, also if it was held before. It is held until this time.
    Held(Millis),
    /// There is no space for the bag.
    Full(ExceededQuota),
}

/// How far a lane was left with holders.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailbagProgress {
    /// Class of the lane.
    pub class: LaneClass,
    /// Incarnation of the lane.
    pub incarnation: Incarnation,
    /// Position of the first item that was not left.
    pub next: LaneSeq,
    /// Holder of the latest bag.
    pub holder: Domain,
    /// Time until which all of these bags are held.
    pub until: Millis,
}

/// Converts the requested number of bags into a page of [`MAX_MAILBAG_LIST`] bags, counted from 0,
/// and the number of bags on it.
fn page(asked: u64) -> (u64, usize) {
    let whole = MAX_MAILBAG_LIST as u64;
    let part = asked.saturating_sub(1) / whole;
    (part, usize::try_from(asked - part * whole).unwrap_or(MAX_MAILBAG_LIST))
}

impl MailbagQuota {
    /// Returns the quota that another bag of `size` bytes would exceed.
    fn exceeded(&self, usage: Usage, size: u64) -> Option<ExceededQuota> {
        let over = |held: Backlog, quota: u64| {
            let charged = held.bytes.saturating_add(held.items.saturating_add(1).saturating_mul(BAG_CHARGE));
            charged.saturating_add(size) > quota
        };
        if over(usage.origin, self.origin) {
            return Some(ExceededQuota::Origin);
        }
        if over(usage.destination, self.destination) {
            return Some(ExceededQuota::Destination);
        }
        over(usage.total, self.total).then_some(ExceededQuota::Total)
    }
}

impl Store {
    /// Holds a bag until `until`, if there is space. Repeating it changes nothing.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn hold_mailbag(
        &self,
        bag: Mailbag,
        until: Millis,
        quota: MailbagQuota,
    ) -> Result<HoldOutcome, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.hold_mailbag(&bag, until, quota).await })).await
    }

    /// Returns the oldest `max` bags for a destination, in the order of their arrival. If they do
    /// not fit into one list, returns its last page. Each origin gets an equal share of the list.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn held_mailbags(
        &self,
        destination: &Domain,
        max: u64,
        now: Millis,
    ) -> Result<MailbagList, StoreError> {
        let doing = "list mailbags";
        let rows =
            Query::new("SELECT origin, bags FROM mailbag_usage WHERE destination = ? ORDER BY random()")
                .bind(destination.as_str())
                .fetch_all(self.readers())
                .await
                .map_err(StoreError::sql(doing))?;
        let mut total = 0;
        for row in &rows {
            total += row.number(1)?;
        }
        let (page, max) = page(max);
        let share = (max / rows.len().max(1)).max(1);
        let passed = page.saturating_mul((MAX_MAILBAG_LIST / rows.len().max(1)).max(1) as u64);
        let mut found: Vec<(i64, MailbagRef)> = Vec::new();
        for row in rows.iter().take(max) {
            let origin = row.domain(0)?;
            let text = format!(
                "SELECT id, envelope, size FROM mailbags WHERE destination = ? AND origin = ? AND until > ? \
                 ORDER BY id LIMIT {} OFFSET ?",
                limit(share)
            );
            let bags = Query::new(AssertSqlSafe(text))
                .bind(destination.as_str())
                .bind(origin.as_str())
                .bind(sql(now.0))
                .bind(sql(passed))
                .fetch_all(self.readers())
                .await
                .map_err(StoreError::sql(doing))?;
            for bag in bags.iter().take(share) {
                let envelope = bag.fixed(1, EnvelopeId::from_slice)?;
                let found_bag = MailbagRef { origin: origin.clone(), envelope, size: bag.number(2)? };
                found.push((bag.row_id(0)?, found_bag));
            }
        }
        found.sort_unstable_by_key(|(id, _)| *id);
        let held = List::new(found.into_iter().map(|(_, bag)| bag).collect());
        Ok(MailbagList { held: held.map_err(|e| StoreError::damaged(e.to_string()))?, total })
    }

    /// Returns a bag, if it is still held at `now`.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn held_mailbag(
        &self,
        destination: &Domain,
        bag: &MailbagRef,
        now: Millis,
    ) -> Result<Option<Mailbag>, StoreError> {
        let row = Query::new(
            "SELECT expires, sealed FROM mailbags \
             WHERE destination = ? AND origin = ? AND envelope = ? AND until > ?",
        )
        .bind(destination.as_str())
        .bind(bag.origin.as_str())
        .bind(bag.envelope.as_bytes().as_slice())
        .bind(sql(now.0))
        .fetch_optional(self.readers())
        .await
        .map_err(StoreError::sql("find a mailbag"))?;
        let Some(row) = row else { return Ok(None) };
        let sealed = Octets::new(row.blob(1)?).map_err(|e| StoreError::damaged(e.to_string()))?;
        Ok(Some(Mailbag {
            origin: bag.origin.clone(),
            destination: destination.clone(),
            envelope: bag.envelope,
            expires: Millis(row.number(0)?),
            sealed,
        }))
    }

    /// Deletes bags of a destination. Returns their number.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn drop_mailbags(
        &self,
        destination: &Domain,
        bags: Vec<MailbagRef>,
    ) -> Result<u64, StoreError> {
        let destination = destination.clone();
        self.write(move |tx| Box::pin(async move { tx.drop_mailbags(&destination, &bags).await })).await
    }

    /// Deletes some expired bags and returns their number. Call it until it returns 0.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn expire_mailbags(&self, now: Millis) -> Result<u64, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.expire_mailbags(now).await })).await
    }

    /// Returns the number and the bytes of all held bags.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn mailbags_held(&self) -> Result<Backlog, StoreError> {
        let row = Query::new("SELECT coalesce(sum(bags), 0), coalesce(sum(bytes), 0) FROM mailbag_usage")
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("count mailbags"))?;
        Ok(Backlog { items: row.number(0)?, bytes: row.number(1)? })
    }

    /// Returns how far the lanes to a relay were left with holders.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn mailbag_progress(&self, peer: &Domain) -> Result<Vec<MailbagProgress>, StoreError> {
        let rows =
            Query::new("SELECT class, incarnation, next, holder, until FROM mailbags_left WHERE peer = ?")
                .bind(peer.as_str())
                .fetch_all(self.readers())
                .await
                .map_err(StoreError::sql("find the state of lanes left with holders"))?;
        rows.iter()
            .map(|row| {
                Ok(MailbagProgress {
                    class: lane_class(row.number(0)?)?,
                    incarnation: row.fixed(1, Incarnation::from_slice)?,
                    next: LaneSeq(row.number(2)?),
                    holder: row.domain(3)?,
                    until: Millis(row.number(4)?),
                })
            })
            .collect()
    }

    /// Returns the time at which this relay got an item of a lane. Returns `None` for a deleted
    /// item or another incarnation.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn lane_item_received(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        seq: LaneSeq,
    ) -> Result<Option<Millis>, StoreError> {
        let row = Query::new(
            "SELECT i.received FROM lanes l JOIN outbox o ON o.lane = l.id AND o.seq = l.base + ? \
             JOIN items i ON i.id = o.item WHERE l.peer = ? AND l.class = ? AND l.incarnation = ?",
        )
        .bind(sql(seq.0))
        .bind(lane.peer.as_str())
        .bind(sql(lane.class.code()))
        .bind(incarnation.as_bytes().as_slice())
        .fetch_optional(self.settled().await?)
        .await
        .map_err(StoreError::sql("find the age of an item"))?;
        row.map(|row| row.number(0).map(Millis)).transpose()
    }

    /// Records how far a lane to a relay was left with holders.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn record_mailbag_progress(
        &self,
        peer: &Domain,
        mark: MailbagProgress,
    ) -> Result<(), StoreError> {
        let peer = peer.clone();
        self.write(move |tx| Box::pin(async move { tx.record_mailbag_progress(&peer, &mark).await })).await
    }
}

impl Tx {
    async fn hold_mailbag(
        &mut self,
        bag: &Mailbag,
        until: Millis,
        quota: MailbagQuota,
    ) -> Result<HoldOutcome, StoreError> {
        let doing = "hold a mailbag";
        let known =
            Query::new("SELECT until FROM mailbags WHERE destination = ? AND origin = ? AND envelope = ?")
                .bind(bag.destination.as_str())
                .bind(bag.origin.as_str())
                .bind(bag.envelope.as_bytes().as_slice())
                .fetch_optional(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
        if let Some(known) = known {
            return Ok(HoldOutcome::Held(Millis(known.number(0)?)));
        }
        let usage = self.mailbag_usage(&bag.destination, &bag.origin).await?;
        if let Some(full) = quota.exceeded(usage, bag.sealed.len() as u64) {
            return Ok(HoldOutcome::Full(full));
        }
        Query::new(
            "INSERT INTO mailbags (destination, origin, envelope, expires, until, size, sealed) \
             VALUES (?,?,?,?,?,?,?)",
        )
        .bind(bag.destination.as_str())
        .bind(bag.origin.as_str())
        .bind(bag.envelope.as_bytes().as_slice())
        .bind(sql(bag.expires.0))
        .bind(sql(until.0))
        .bind(sql(bag.sealed.len() as u64))
        .bind(&bag.sealed[..])
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        Ok(HoldOutcome::Held(until))
    }

    async fn mailbag_usage(&mut self, destination: &Domain, origin: &Domain) -> Result<Usage, StoreError> {
        let row = Query::new(
            "SELECT coalesce(sum(bags) FILTER (WHERE destination = ?1), 0), \
             coalesce(sum(bytes) FILTER (WHERE destination = ?1), 0), \
             coalesce(sum(bags) FILTER (WHERE destination = ?1 AND origin = ?2), 0), \
             coalesce(sum(bytes) FILTER (WHERE destination = ?1 AND origin = ?2), 0), \
             coalesce(sum(bags), 0), coalesce(sum(bytes), 0) FROM mailbag_usage",
        )
        .bind(destination.as_str())
        .bind(origin.as_str())
        .fetch_one(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("count the held mailbags"))?;
        let backlog = |at| Ok(Backlog { items: row.number(at)?, bytes: row.number(at + 1)? });
        Ok(Usage { destination: backlog(0)?, origin: backlog(2)?, total: backlog(4)? })
    }

    async fn drop_mailbags(&mut self, destination: &Domain, bags: &[MailbagRef]) -> Result<u64, StoreError> {
        let mut dropped = 0;
        for bag in bags {
            dropped +=
                Query::new("DELETE FROM mailbags WHERE destination = ? AND origin = ? AND envelope = ?")
                    .bind(destination.as_str())
                    .bind(bag.origin.as_str())
                    .bind(bag.envelope.as_bytes().as_slice())
                    .execute(self.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("delete mailbags"))?
                    .rows_affected();
        }
        Ok(dropped)
    }

    async fn expire_mailbags(&mut self, now: Millis) -> Result<u64, StoreError> {
        let doing = "delete expired mailbags";
        Query::new("DELETE FROM mailbags_left WHERE until < ?")
            .bind(sql(now.0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        let gone = Query::new(
            "DELETE FROM mailbags WHERE id IN (SELECT id FROM mailbags WHERE until < ? \
             ORDER BY until LIMIT ?)",
        )
        .bind(sql(now.0))
        .bind(CHUNK)
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        Ok(gone.rows_affected())
    }

    async fn record_mailbag_progress(
        &mut self,
        peer: &Domain,
        mark: &MailbagProgress,
    ) -> Result<(), StoreError> {
        Query::new(
            "INSERT INTO mailbags_left (peer, class, incarnation, next, holder, until) VALUES (?,?,?,?,?,?) \
             ON CONFLICT (peer, class) DO UPDATE \
             SET incarnation = excluded.incarnation, next = excluded.next, \
             holder = excluded.holder, until = excluded.until",
        )
        .bind(peer.as_str())
        .bind(sql(mark.class.code()))
        .bind(mark.incarnation.as_bytes().as_slice())
        .bind(sql(mark.next.0))
        .bind(mark.holder.as_str())
        .bind(sql(mark.until.0))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store the state of a lane left with a holder"))?;
        Ok(())
    }
}
