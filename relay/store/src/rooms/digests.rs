//! Data for the digests by which relays compare their rooms: the state of shared rooms, the keys of
//! the digests, and the shards to which this relay always subscribes.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_crypto::DigestSecret;
use posthouse_relay_rules::room::RoomHead;
use posthouse_spec::limits::DIGEST_SHARDS;
use posthouse_spec::{CommitHash, Domain, Epoch, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Minimum number of subscribed shards, whatever rooms there are. So a relay with one room looks
/// like one with five.
const MIN_SHARDS: usize = 8;

/// Query for the state of the rooms that fulfil a condition, with one row for each relay on the
/// roster.
macro_rules! room_heads {
    ($such:literal) => {
        concat!(
            "SELECT r.room, r.hub, r.epoch, c.commit_hash, m.home FROM rooms r \
             JOIN commits c ON c.room = r.room AND c.epoch = r.epoch - 1 \
             JOIN members m ON m.room = r.room AND m.from_epoch <= r.epoch \
             AND coalesce(m.to_epoch > r.epoch, TRUE) \
             WHERE r.active = 1 AND ",
            $such,
            " GROUP BY r.room, m.home, c.commit_hash ORDER BY r.room, m.home"
        )
    };
}

fn room_heads(rows: &[Row]) -> Result<Vec<RoomHead>, StoreError> {
    let mut found: Vec<RoomHead> = Vec::new();
    for row in rows {
        let (room, relay) = (row.fixed(0, RoomId::from_slice)?, row.domain(4)?);
        match found.last_mut().filter(|last| last.room == room) {
            Some(last) => last.relays.push(relay),
            None => found.push(RoomHead {
                room,
                hub: row.domain(1)?,
                epoch: Epoch(row.number(2)?),
                began: row.fixed(3, CommitHash::from_slice)?,
                relays: vec![relay],
            }),
        }
    }
    Ok(found)
}

impl Store {
    /// Returns the state of all rooms that another relay takes part in, ordered by id. Rooms at
    /// epoch 0 are missing, because they contain only their creator.
    pub async fn shared_rooms(&self) -> Result<Vec<RoomHead>, StoreError> {
        let rows = Query::new(room_heads!("TRUE"))
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the state of rooms"))?;
        let own = self.domain();
        Ok(room_heads(&rows)?.into_iter().filter(|room| room.is_shared(own)).collect())
    }

    /// Returns the state of at most `limit` rooms that `relay` takes part in, after the id `after`
    /// and up to `through`.
    pub async fn rooms_shared_with(
        &self,
        relay: &Domain,
        after: Option<RoomId>,
        through: Option<RoomId>,
        limit: usize,
    ) -> Result<Vec<RoomHead>, StoreError> {
        let rows = Query::new(room_heads!(
            "r.room IN (SELECT room FROM members \
             WHERE to_epoch IS NULL AND home = ?1 AND room > ?2 AND room <= ?3 \
             UNION SELECT room FROM rooms WHERE active = 1 AND hub = ?1 AND room > ?2 AND room <= ?3 \
             ORDER BY room LIMIT ?4)"
        ))
        .bind(relay.as_str())
        .bind(after.map_or_else(Vec::new, |room| room.as_bytes().to_vec()))
        // Longer than any room id, and so greater than all of them.
        .bind(through.map_or_else(|| vec![u8::MAX; RoomId::LEN + 1], |room| room.as_bytes().to_vec()))
        .bind(sql(limit as u64))
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("read the state of rooms shared with a relay"))?;
        room_heads(&rows)
    }

    /// Returns the state of a room, or `None` if this relay does not take part in it or it is at
    /// epoch 0.
    pub async fn room_head(&self, room: RoomId) -> Result<Option<RoomHead>, StoreError> {
        let rows = Query::new(room_heads!("r.room = ?"))
            .bind(room.as_bytes().as_slice())
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the state of a room"))?;
        Ok(room_heads(&rows)?.pop())
    }

    /// Returns the digest keys of all rooms.
    pub async fn digest_keys(&self) -> Result<BTreeMap<RoomId, DigestSecret>, StoreError> {
        let rows = Query::new("SELECT room, key FROM digest_keys")
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the digest keys"))?;
        rows.iter()
            .map(|row| Ok((row.fixed(0, RoomId::from_slice)?, row.fixed(1, DigestSecret::from_slice)?)))
            .collect()
    }

    /// Returns the digest keys of rooms whose hub is this relay. Creates missing ones.
    pub async fn own_digest_keys(
        &self,
        rooms: Vec<RoomId>,
    ) -> Result<Vec<(RoomId, DigestSecret)>, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let mut keys = Vec::with_capacity(rooms.len());
                for room in rooms {
                    let fresh = DigestSecret::generate(&mut rand::rng());
                    keys.push((room, tx.digest_key(room, &fresh, false).await?));
                }
                Ok(keys)
            })
        })
        .await
    }

    /// Stores digest keys from other hubs and replaces the old ones.
    pub async fn keep_digest_keys(&self, keys: Vec<(RoomId, DigestSecret)>) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                for (room, key) in keys {
                    tx.digest_key(room, &key, true).await?;
                }
                Ok(())
            })
        })
        .await
    }

    /// Returns the shards to which this relay always subscribes. They are chosen at random once.
    pub async fn digest_shards(&self) -> Result<BTreeSet<u8>, StoreError> {
        self.write(|tx| Box::pin(async move { tx.digest_shards().await })).await
    }
}

impl Tx {
    async fn digest_key(
        &mut self,
        room: RoomId,
        new: &DigestSecret,
        replace: bool,
    ) -> Result<DigestSecret, StoreError> {
        let row = Query::new(
            "INSERT INTO digest_keys (room, key) VALUES (?1, ?2) \
             ON CONFLICT (room) DO UPDATE SET key = CASE WHEN ?3 = 1 THEN excluded.key ELSE digest_keys.key END RETURNING key",
        )
        .bind(room.as_bytes().as_slice())
        .bind(new.as_bytes().as_slice())
        .bind(replace)
        .fetch_one(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store the digest key of a room"))?;
        row.fixed(0, DigestSecret::from_slice)
    }

    /// Deletes the digest key of a room after a relay has left, so that it cannot read later
    /// digests.
    pub(crate) async fn drop_digest_key(&mut self, room: RoomId) -> Result<(), StoreError> {
        Query::new("DELETE FROM digest_keys WHERE room = ?")
            .bind(room.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("delete the digest key of a room"))?;
        Ok(())
    }

    async fn digest_shards(&mut self) -> Result<BTreeSet<u8>, StoreError> {
        let rows = Query::new("SELECT shard FROM digest_shards")
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("read the digest shards"))?;
        let number =
            |row: &Row| u8::try_from(row.number(0)?).map_err(|_| StoreError::damaged("a shard's number"));
        let mut shards: BTreeSet<u8> = rows.iter().map(number).collect::<Result<_, _>>()?;
        while shards.len() < MIN_SHARDS {
            let shard = rand::random::<u8>() % DIGEST_SHARDS;
            if shards.insert(shard) {
                Query::new("INSERT INTO digest_shards (shard) VALUES (?)")
                    .bind(sql(shard.into()))
                    .execute(self.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("store a digest shard"))?;
            }
        }
        Ok(shards)
    }
}
