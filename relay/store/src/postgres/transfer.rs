//! The database's part in moving a store between SQLite and PostgreSQL, and in backups.

use std::path::Path;

use posthouse_spec::Domain;
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::lease::{RUNNING, check_active};
use super::takeover::end_former_writer;
use super::{schema, store_keys, tables};
use crate::engine::commit::{commit, confirmed};
use crate::engine::data_folder::open_private_file;
use crate::engine::error::StoreError;
use crate::engine::open::{FILE, connect_with, migrate_through, options};
use crate::engine::query::{Connection, Query};

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("move the store")(error)
}

impl Postgres {
    /// Copies the settled store of a folder into the database. No node can use it before [`Self::activate`]. Returns the
    /// number of rows.
    pub async fn import(&self, domain: &Domain, folder: &Path, files: &KeyFiles) -> Result<u64, StoreError> {
        let (mut to, _) = self.primary().await?;
        schema::create(&mut to, self, domain).await?;
        let claim = "BEGIN; UPDATE lease SET state = 'arriving' WHERE state <> 'active' \
                     OR (term = 0 AND NOT EXISTS (SELECT 1 FROM owner)) RETURNING 1";
        if to.script(claim).await.map_err(failed)?.is_empty() {
            let why = "the database already has a store, which will not be overwritten: set `store.url` to an \
                 empty database";
            return Err(StoreError::Unusable(why.into()));
        }
        schema::migrate(&mut to).await?;
        let mut from = connect_with(options(folder)).await?;
        let rows = tables::copy(&tables::list(&mut from).await?, &mut from, &mut to).await?;
        let rows = rows + store_keys::copy(self, &mut from, &mut to).await?;
        // The file must be complete by itself, because it is renamed next.
        from.script("PRAGMA wal_checkpoint(TRUNCATE)").await.map_err(failed)?;
        from.close().await.map_err(failed)?;
        // No former owner of this database has a fence above the term.
        let reset =
            "DELETE FROM key_files; UPDATE owner SET fence = greatest(fence, (SELECT term FROM lease) + 1)";
        to.script(reset).await.map_err(failed)?;
        key_files::write(&mut to, self, files).await?;
        commit(&mut to).await?;
        Ok(rows)
    }

    /// Lets nodes use an imported store. Returns `false` if none has waited for that.
    pub async fn activate(&self, domain: &Domain) -> Result<bool, StoreError> {
        let mut conn = self.existing(domain).await?;
        let activate = conn.script("UPDATE lease SET state = 'active' WHERE state = 'arriving' RETURNING 1");
        Ok(!confirmed("move the store", activate).await?.is_empty())
    }

    /// Keeps all nodes from using the store from now on. None may run. Changes nothing if `take_keys` fails.
    /// Only the same move can do this again.
    pub async fn retire(
        &self,
        domain: &Domain,
        move_id: &str,
        take_keys: impl FnOnce(&KeyFiles) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let mut conn = self.existing(domain).await?;
        schema::version(&mut conn).await?;
        for lease in conn.script("BEGIN; SELECT state, node FROM lease FOR UPDATE").await.map_err(failed)? {
            if (lease.text(0)?, lease.text(1)?) != ("left", move_id) {
                check_active(lease.text(0)?)?;
            }
        }
        let text = format!(
            "UPDATE lease SET state = 'left', node = ?, term = term + 1 \
             WHERE until <= now() AND NOT EXISTS (SELECT 1 FROM nodes WHERE {RUNNING}) RETURNING term"
        );
        let row =
            Query::new(AssertSqlSafe(text)).bind(move_id).fetch_optional(&mut conn).await.map_err(failed)?;
        let why = "a node has used the database in the last 5 seconds: stop all nodes, and try again";
        end_former_writer(&mut conn, row.ok_or_else(|| StoreError::Unusable(why.into()))?.row_id(0)?).await?;
        conn.script("UPDATE owner SET fence = fence + 1").await.map_err(failed)?;
        take_keys(&key_files::read((&mut conn).into(), self).await?)?;
        commit(&mut conn).await
    }

    /// Undoes [`Self::retire`] of the same move. Must not be called after its copy has become usable.
    pub async fn reinstate(&self, domain: &Domain, move_id: &str) -> Result<(), StoreError> {
        let mut conn = self.existing(domain).await?;
        let undo =
            Query::new("UPDATE lease SET state = 'active', node = '' WHERE state = 'left' AND node = ?");
        confirmed("undo the move", undo.bind(move_id).execute(&mut conn)).await.map(drop)
    }

    /// Writes the store as it is at one moment to a new SQLite database in a folder. Nodes may run. Returns the number of
    /// rows, and the keys and manifests.
    pub async fn export(&self, domain: &Domain, folder: &Path) -> Result<(u64, KeyFiles), StoreError> {
        let mut from = self.existing(domain).await?;
        from.script("BEGIN ISOLATION LEVEL REPEATABLE READ").await.map_err(failed)?;
        let files = key_files::read((&mut from).into(), self).await?;
        open_private_file(&folder.join(FILE))?;
        let mut to = connect_with(options(folder).foreign_keys(false)).await?;
        migrate_through(&mut to, schema::version(&mut from).await?).await?;
        to.script("BEGIN").await.map_err(failed)?;
        let rows = tables::copy(&tables::list(&mut to).await?, &mut from, &mut to).await?;
        let rows = rows + store_keys::copy(self, &mut from, &mut to).await?;
        commit(&mut to).await?;
        to.close().await.map_err(failed)?;
        Ok((rows, files))
    }

    /// Connects to a database that must have the store of a domain.
    async fn existing(&self, domain: &Domain) -> Result<Connection, StoreError> {
        let (mut conn, _) = self.primary().await?;
        if !schema::exists(&mut conn).await?
            || conn.script("SELECT 1 FROM owner").await.map_err(failed)?.is_empty()
        {
            return Err(StoreError::Unusable("the database has no store: correct `store.url`".into()));
        }
        schema::check_domain(&mut conn, domain).await?;
        Ok(conn)
    }
}
