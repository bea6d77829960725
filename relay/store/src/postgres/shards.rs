//! Where the shards of a store are: each has a schema of its own, on the owner's server or on another one.

use std::fmt;

use posthouse_spec::Domain;
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::lease::{RETIRED, RUNNING};
use super::schema;
use super::takeover::end_former_writer;
use crate::engine::commit::{commit, confirmed};
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// The migration that added shards.
pub(super) const SHARDS: i64 = 39;
/// Lists the current shards among those to drop.
pub(super) const LIST_AS_UNUSED: &str =
    "INSERT INTO unused_shards (server, name) SELECT server, name FROM shards ON CONFLICT DO NOTHING";

/// Where a shard is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShardPlace {
    /// The name of its server in the configuration, or `None` for the owner's server.
    pub server: Option<String>,
    /// Its schema.
    pub schema: String,
}

impl fmt::Display for ShardPlace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.server {
            Some(server) => write!(f, "schema {} on the server `{server}`", self.schema),
            None => write!(f, "schema {} on the server of store.url", self.schema),
        }
    }
}

impl ShardPlace {
    /// Returns a statement whose first values are the server and the schema.
    pub(super) fn bound_to(&self, text: &'static str) -> Query {
        Query::new(text).bind(self.server.as_deref()).bind(&self.schema)
    }

    /// Adds the place to an error, whose own words are about `store.url`.
    pub(super) fn blame(&self, error: StoreError) -> StoreError {
        StoreError::Unusable(format!("{self}: {error}"))
    }
}

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("close the store")(error)
}

impl Postgres {
    /// Returns the databases of the shards, in the order of their numbers. There are none if the store is not split.
    ///
    /// # Errors
    /// The database cannot be read, or the configuration lacks the server of a shard.
    pub async fn shards(&self) -> Result<Vec<Self>, StoreError> {
        let places = self.shard_places().await?;
        places.iter().map(|place| self.shard(place.server.as_deref(), &place.schema)).collect()
    }

    /// Returns where the shards are, in the order of their numbers.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn shard_places(&self) -> Result<Vec<ShardPlace>, StoreError> {
        let (mut conn, _) = self.primary().await?;
        if schema::exists(&mut conn).await? { places(&mut conn).await } else { Ok(Vec::new()) }
    }

    /// Connects to a shard that must exist.
    pub(super) async fn existing_shard(
        &self,
        place: &ShardPlace,
        domain: &Domain,
    ) -> Result<(Self, Connection), StoreError> {
        let shard = self.shard(place.server.as_deref(), &place.schema)?;
        let (mut conn, _) = shard.primary().await.map_err(|error| place.blame(error))?;
        if !schema::exists(&mut conn).await? {
            return Err(StoreError::Unusable(format!(
                "a shard is missing, because there is no {place}: correct the server's URL, or restore its database, if need be \
                 from an older copy"
            )));
        }
        schema::check_domain(&mut conn, domain).await?;
        schema::version(&mut conn).await?;
        Ok((shard, conn))
    }

    /// Commits the transaction that has closed the owner's part, and closes the shards. Changes nothing if one cannot be closed.
    pub(super) async fn commit_and_close_shards(
        &self,
        owner: &mut Connection,
        domain: &Domain,
    ) -> Result<(), StoreError> {
        let mut closed = Vec::new();
        for place in places(owner).await? {
            let (_, mut conn) = Box::pin(self.existing_shard(&place, domain)).await?;
            conn.script("BEGIN").await.map_err(failed)?;
            close(&mut conn, RETIRED, "").await?;
            closed.push(conn);
        }
        // The owner comes first, because its state tells nodes and commands what to repeat.
        commit(owner).await?;
        for mut conn in closed {
            commit(&mut conn).await?;
        }
        Ok(())
    }

    /// Lets nodes use the shards again, as soon as they can use the owner's part.
    pub(super) async fn reopen_shards(
        &self,
        owner: &mut Connection,
        domain: &Domain,
    ) -> Result<(), StoreError> {
        for place in places(owner).await? {
            let (_, mut conn) = Box::pin(self.existing_shard(&place, domain)).await?;
            confirmed("reopen a shard", conn.script("UPDATE lease SET state = 'active'")).await?;
        }
        Ok(())
    }
}

/// Returns where the shards are, in the order of their numbers.
pub(super) async fn places(owner: &mut Connection) -> Result<Vec<ShardPlace>, StoreError> {
    // A node that is too old to take over can still forward to the owner.
    let has_table = Query::new("SELECT 1 FROM lease WHERE version >= ?").bind(SHARDS);
    match has_table.fetch_optional(&mut *owner).await.map_err(StoreError::sql("list the shards"))? {
        Some(_) => read_places(owner, "SELECT server, name FROM shards ORDER BY part").await,
        None => Ok(Vec::new()),
    }
}

/// Returns the shards that are not in use, and may still exist.
pub(super) async fn unused(owner: &mut Connection) -> Result<Vec<ShardPlace>, StoreError> {
    read_places(owner, "SELECT server, name FROM unused_shards ORDER BY name").await
}

async fn read_places(owner: &mut Connection, text: &'static str) -> Result<Vec<ShardPlace>, StoreError> {
    let rows = owner.script(text).await.map_err(StoreError::sql("list the shards"))?;
    rows.iter()
        .map(|row| Ok(ShardPlace { server: row.text_or_null(0)?, schema: row.text(1)?.to_owned() }))
        .collect()
}

/// Gives the lease of a part a state in which no node can acquire it, and fences its last holder. No node may run. Must be called
/// within a transaction.
pub(super) async fn close(conn: &mut Connection, state: &str, move_id: &str) -> Result<(), StoreError> {
    let text = format!(
        "UPDATE lease SET state = ?, node = ?, term = term + 1 \
         WHERE until <= now() AND NOT EXISTS (SELECT 1 FROM nodes WHERE {RUNNING}) RETURNING term"
    );
    let closed = Query::new(AssertSqlSafe(text)).bind(state).bind(move_id).fetch_optional(&mut *conn).await;
    let why = "a node has used the database in the last 5 seconds: stop all nodes, and try again";
    let term = closed.map_err(failed)?.ok_or_else(|| StoreError::Unusable(why.into()))?.row_id(0)?;
    end_former_writer(conn, term).await?;
    conn.script("UPDATE owner SET fence = fence + 1").await.map(drop).map_err(failed)
}
