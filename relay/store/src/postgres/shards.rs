//! Where the shards of a store are: each has a schema of its own, on the owner's server or on another one.

use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::schema;
use crate::engine::error::StoreError;
use crate::engine::query::Query;

/// The migration that added shards.
pub(super) const SHARDS: i64 = 39;

impl Postgres {
    /// Returns the databases of the shards, in the order of their numbers. There are none if the store is not split.
    ///
    /// # Errors
    /// The database cannot be read, or the configuration lacks the server of a shard.
    pub async fn shards(&self) -> Result<Vec<Self>, StoreError> {
        let (mut conn, _) = self.primary().await?;
        if !schema::exists(&mut conn).await? {
            return Ok(Vec::new());
        }
        // A node that is too old to take over can still forward to the owner.
        let text = format!("SELECT 1 FROM lease WHERE version >= {SHARDS}");
        let failed = || StoreError::sql("list the shards");
        if Query::new(AssertSqlSafe(text)).fetch_optional(&mut conn).await.map_err(failed())?.is_none() {
            return Ok(Vec::new());
        }
        let rows = conn.script("SELECT server, name FROM shards ORDER BY part").await.map_err(failed())?;
        rows.iter().map(|row| self.shard(row.text_or_null(0)?.as_deref(), row.text(1)?)).collect()
    }
}
