//! Gives a store in PostgreSQL another number of shards.
//!
//! The old parts are only read, and the new shards are written to new schemas. One transaction then replaces the owner's part, which
//! says where the shards are. So an interruption leaves the old store or the new one. Until that transaction no node can start.
//!
//! The owner's table `unused_shards` lists each new schema before it is created, and each old one after it was replaced. No other
//! schema is ever dropped.

use std::path::Path;

use posthouse_spec::{Domain, Millis};
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::lease::{RESHARDING, check_active};
use super::schema;
use super::shards::{self, LIST_AS_UNUSED, ShardPlace};
use super::snapshots::Snapshots;
use super::transfer::replace_tables;
use crate::engine::commit::{commit, confirmed};
use crate::engine::error::StoreError;
use crate::engine::parts::layout::{Layout, MAX_SHARDS, Part};
use crate::engine::query::{Connection, Query};
use crate::reshape::folders::PartFolders;
use crate::reshape::pool::Pool;

/// Maximum bytes that a shard's schema takes from the name of another one. The rest of its name has at most 17.
const MAX_PREFIX: usize = 46;

/// A store whose shards were replaced.
#[derive(Debug)]
pub struct Resharded {
    /// Number of shards before, or 0 if the store was not split.
    pub before: u8,
    /// The new shards, in the order of their numbers. There are none if the store is not split any more.
    pub shards: Vec<ShardPlace>,
    /// Rows that were written and compared.
    pub rows: u64,
    /// Whether a part had been restored from an older copy.
    pub was_mended: bool,
    /// Schemas that are not used any more but could not be dropped, each with the reason.
    pub not_dropped: Vec<(ShardPlace, StoreError)>,
}

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("replace the shards")(error)
}

impl Postgres {
    /// Splits the store into a number of shards, or joins it if that is 1. Creates an empty store if there is none. No node may run.
    /// `folder` must be locked, and gets temporary copies. Changes nothing if `check_keys` fails.
    ///
    /// # Errors
    /// A node runs, or a database or the folder fails. The error says whether nodes can start again.
    pub async fn reshard(
        &self,
        domain: &Domain,
        count: u8,
        folder: &Path,
        now: Millis,
        check_keys: impl FnOnce(&KeyFiles) -> Result<(), StoreError>,
    ) -> Result<Resharded, StoreError> {
        if !(1..=MAX_SHARDS).contains(&count) {
            return Err(StoreError::Unusable(format!("a store can have 1 to {MAX_SHARDS} shards")));
        }
        let (mut owner, _) = self.primary().await?;
        Box::pin(self.close_for_resharding(&mut owner, domain, check_keys)).await?;
        let places = self.new_places(if count == 1 { 0 } else { count });
        match Box::pin(self.replace_shards(&mut owner, domain, &places, folder, now)).await {
            Ok(mut done) => {
                let unused = shards::unused(&mut owner).await.map_err(|error| {
                    StoreError::Unusable(format!("{error}; the shards were replaced, and nodes can start"))
                })?;
                for place in unused {
                    let dropped = self.drop_shard(&mut owner, &place).await;
                    done.not_dropped.extend(dropped.err().map(|error| (place, error)));
                }
                Ok(done)
            }
            Err(error) => {
                let next = match Box::pin(self.undo_resharding(&mut owner, domain, &places)).await {
                    Ok(()) => {
                        "the store is as it was: start the nodes again, or fix the problem and repeat the command"
                    }
                    Err(_) => "fix the problem and repeat the command before you start a node",
                };
                Err(StoreError::Unusable(format!("{error}; {next}")))
            }
        }
    }

    /// Keeps nodes out until the new shards are in place, and other commands as long as the connection lasts.
    async fn close_for_resharding(
        &self,
        owner: &mut Connection,
        domain: &Domain,
        check_keys: impl FnOnce(&KeyFiles) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let mut files = KeyFiles::new();
        if schema::exists(owner).await? {
            schema::check_domain(owner, domain).await?;
            files = key_files::read((&mut *owner).into(), self).await?;
        }
        check_keys(&files)?;
        schema::create(owner, self, domain).await?;
        // It waits, because the server may not yet have noticed the end of an interrupted command.
        let lock = "SET lock_timeout = '10s'; SELECT pg_advisory_lock(hashtext('posthouse shards ' || current_schema()))";
        owner.script(lock).await.map_err(failed).map_err(|error| match error {
            StoreError::InUse(_) => StoreError::Unusable(
                "another `posthouse-relay migrate --shards` is running: wait for its end".into(),
            ),
            error => error,
        })?;
        for lease in owner.script("BEGIN; SELECT state FROM lease FOR UPDATE").await.map_err(failed)? {
            if lease.text(0)? != RESHARDING {
                check_active(lease.text(0)?)?;
            }
        }
        shards::close(owner, RESHARDING, "").await?;
        schema::migrate(owner).await?;
        let new = "INSERT INTO owner (one, domain, node, fence) SELECT 1, domain, node, term FROM lease \
                   ON CONFLICT DO NOTHING";
        owner.script(new).await.map_err(failed)?;
        self.commit_and_close_shards(owner, domain).await
    }

    /// Chooses servers in turns, and names that no schema has had.
    fn new_places(&self, shards: u8) -> Vec<ShardPlace> {
        let (mut servers, generation) = (self.others.iter().cycle(), rand::random::<u32>());
        let place = |part| {
            let server = servers.next();
            let prefix = server.and_then(|(_, server)| server.schema.as_deref()).or(self.schema.as_deref());
            let prefix = prefix.unwrap_or("posthouse");
            ShardPlace {
                server: server.map(|(name, _)| name.clone()),
                schema: format!("{prefix:.MAX_PREFIX$}_{generation:08x}_shard{part}"),
            }
        };
        (1..=shards).map(place).collect()
    }

    async fn replace_shards(
        &self,
        owner: &mut Connection,
        domain: &Domain,
        places: &[ShardPlace],
        folder: &Path,
        now: Millis,
    ) -> Result<Resharded, StoreError> {
        // First, so that a wrong URL or a missing privilege shows before the long work.
        for place in places {
            Box::pin(self.create_shard(owner, domain, place)).await.map_err(|error| place.blame(error))?;
        }
        let snapshots = Box::pin(Snapshots::open(self, domain)).await?;
        let (before, shards) = (snapshots.shards(), u8::try_from(places.len()).unwrap_or(u8::MAX));
        let folders = PartFolders::create(folder, before)?;
        Box::pin(snapshots.write(|part| folders.of(part))).await?;
        let mut pool = Box::pin(Pool::collect(&folders, domain, now)).await?;
        let (was_mended, mut rows) = (pool.was_mended, 0);
        for (place, part) in places.iter().zip(1..) {
            let copy = Box::pin(pool.deal_shard(Layout { part: Part(part), shards })).await?;
            rows += Box::pin(self.fill_shard(place, &copy)).await.map_err(|error| place.blame(error))?;
        }
        let copy = Box::pin(pool.deal_owner(shards)).await?;
        owner.script("BEGIN").await.map_err(failed)?;
        owner.script(LIST_AS_UNUSED).await.map_err(failed)?;
        let (written, from) = Box::pin(replace_tables(&copy, owner)).await?;
        from.close().await.map_err(failed)?;
        for (place, part) in places.iter().zip(1_i64..) {
            let text = "WITH used AS (DELETE FROM unused_shards WHERE name = ?2) \
                        INSERT INTO shards (server, name, part) VALUES (?1, ?2, ?3)";
            place.bound_to(text).bind(part).execute(owner).await.map_err(failed)?;
        }
        owner.script("UPDATE lease SET state = 'active'").await.map_err(failed)?;
        commit(owner).await?;
        Ok(Resharded {
            before,
            shards: places.to_vec(),
            rows: rows + written,
            was_mended,
            not_dropped: Vec::new(),
        })
    }

    async fn create_shard(
        &self,
        owner: &mut Connection,
        domain: &Domain,
        place: &ShardPlace,
    ) -> Result<(), StoreError> {
        let shard = self.shard(place.server.as_deref(), &place.schema)?;
        let (mut conn, _) = shard.primary().await?;
        let note = place.bound_to("INSERT INTO unused_shards (server, name) VALUES (?,?)");
        confirmed("list a new shard", note.execute(owner)).await?;
        schema::create(&mut conn, &shard, domain).await
    }

    async fn fill_shard(&self, place: &ShardPlace, copy: &Path) -> Result<u64, StoreError> {
        let (mut to, _) = self.shard(place.server.as_deref(), &place.schema)?.primary().await?;
        to.script("BEGIN").await.map_err(failed)?;
        let (rows, from) = replace_tables(copy, &mut to).await?;
        from.close().await.map_err(failed)?;
        commit(&mut to).await?;
        Ok(rows)
    }

    /// Lets nodes use the old store again, and drops the new shards. Fails if the last transaction may have been committed.
    async fn undo_resharding(
        &self,
        owner: &mut Connection,
        domain: &Domain,
        new: &[ShardPlace],
    ) -> Result<(), StoreError> {
        let lease = owner.script("ROLLBACK; SELECT 1 FROM lease WHERE state = 'resharding'").await;
        if lease.map_err(failed)?.is_empty() {
            return Err(StoreError::Unusable("the shards were replaced".into()));
        }
        self.reopen_shards(owner, domain).await?;
        confirmed("reopen the store", owner.script("UPDATE lease SET state = 'active'")).await?;
        for place in shards::unused(owner).await?.iter().filter(|place| new.contains(place)) {
            // What remains is dropped by the next run.
            let _ = self.drop_shard(owner, place).await;
        }
        Ok(())
    }

    /// Drops a schema. After a failure the next run tries again, unless the server is not in the configuration any more.
    async fn drop_shard(&self, owner: &mut Connection, place: &ShardPlace) -> Result<(), StoreError> {
        let (doing, shard) = ("drop an unused shard", self.shard(place.server.as_deref(), &place.schema));
        if let Ok(shard) = &shard {
            let (mut conn, _) = shard.primary().await?;
            conn.script("SET lock_timeout = '10s'").await.map_err(failed)?;
            let text = format!("DROP SCHEMA IF EXISTS \"{}\" CASCADE", place.schema.replace('"', "\"\""));
            confirmed(doing, Query::new(AssertSqlSafe(text)).execute(&mut conn)).await?;
        }
        let forget = Query::new("DELETE FROM unused_shards WHERE name = ?").bind(&place.schema);
        confirmed(doing, forget.execute(owner)).await?;
        shard.map(drop).map_err(|_| StoreError::Unusable("the server is not in `[store.servers]`".into()))
    }
}
