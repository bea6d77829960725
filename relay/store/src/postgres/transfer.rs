//! The database's part in moving a store between SQLite and PostgreSQL, and in backups.

use std::fs;
use std::path::Path;

use posthouse_spec::{Domain, Millis};

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::lease::check_active;
use super::shards::{self, LIST_AS_UNUSED};
use super::snapshots::Snapshots;
use super::{schema, store_keys, tables};
use crate::engine::commit::{commit, confirmed};
use crate::engine::data_folder::io_error;
use crate::engine::error::StoreError;
use crate::engine::open::{FILE, connect_with, options};
use crate::engine::query::{Connection, Query};
use crate::reshape::folders::PartFolders;
use crate::reshape::pool::Pool;

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("move the store")(error)
}

impl Postgres {
    /// Copies the settled store of a folder into the database. No node can use it before [`Self::activate`]. Returns the
    /// number of rows.
    pub async fn import(&self, domain: &Domain, folder: &Path, files: &KeyFiles) -> Result<u64, StoreError> {
        let (mut to, _) = self.primary().await?;
        schema::create(&mut to, self, domain).await?;
        let claim = "BEGIN; UPDATE lease SET state = 'arriving' WHERE state IN ('arriving', 'left') \
                     OR (term = 0 AND NOT EXISTS (SELECT 1 FROM owner)) RETURNING 1";
        if to.script(claim).await.map_err(failed)?.is_empty() {
            let why = "the database already has a store, which will not be overwritten: set `store.url` to an \
                 empty database";
            return Err(StoreError::Unusable(why.into()));
        }
        schema::migrate(&mut to).await?;
        to.script(LIST_AS_UNUSED).await.map_err(failed)?;
        let (rows, mut from) = replace_tables(folder, &mut to).await?;
        let rows = rows + store_keys::copy(self, &mut from, &mut to).await?;
        // The file must be complete by itself, because it is renamed next.
        from.script("PRAGMA wal_checkpoint(TRUNCATE)").await.map_err(failed)?;
        from.close().await.map_err(failed)?;
        to.script("DELETE FROM key_files").await.map_err(failed)?;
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
        shards::close(&mut conn, "left", move_id).await?;
        take_keys(&key_files::read((&mut conn).into(), self).await?)?;
        Box::pin(self.commit_and_close_shards(&mut conn, domain)).await
    }

    /// Undoes [`Self::retire`] of the same move. Must not be called after its copy has become usable.
    pub async fn reinstate(&self, domain: &Domain, move_id: &str) -> Result<(), StoreError> {
        let mut conn = self.existing(domain).await?;
        let own = Query::new("SELECT 1 FROM lease WHERE state = 'left' AND node = ?").bind(move_id);
        if own.fetch_optional(&mut conn).await.map_err(failed)?.is_some() {
            Box::pin(self.reopen_shards(&mut conn, domain)).await?;
        }
        let undo =
            Query::new("UPDATE lease SET state = 'active', node = '' WHERE state = 'left' AND node = ?");
        confirmed("undo the move", undo.bind(move_id).execute(&mut conn)).await.map(drop)
    }

    /// Writes the store as it is at one moment to a new SQLite database in a folder, and joins its shards. Nodes may run. Returns
    /// the number of rows, and the keys and manifests.
    pub async fn export(
        &self,
        domain: &Domain,
        folder: &Path,
        now: Millis,
    ) -> Result<(u64, KeyFiles), StoreError> {
        let snapshots = Box::pin(Snapshots::open(self, domain)).await?;
        let files = snapshots.files.clone();
        if snapshots.shards() == 0 {
            return Ok((Box::pin(snapshots.write(|_| folder.to_owned())).await?, files));
        }
        let folders = PartFolders::create(folder, snapshots.shards())?;
        let rows = Box::pin(snapshots.write(|part| folders.of(part))).await?;
        let pool = Box::pin(Pool::collect(&folders, domain, now)).await?;
        let (whole, file) = (Box::pin(pool.deal_owner(0)).await?, folder.join(FILE));
        fs::rename(whole.join(FILE), &file).map_err(io_error("write", &file))?;
        Ok((rows, files))
    }

    /// Connects to a database that must have the store of a domain.
    pub(super) async fn existing(&self, domain: &Domain) -> Result<Connection, StoreError> {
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

/// Replaces the tables of a part by those of the settled store in a folder, except for the keys. Must be called within a
/// transaction. Returns the number of rows, and the connection to the folder's store.
pub(super) async fn replace_tables(
    folder: &Path,
    to: &mut Connection,
) -> Result<(u64, Connection), StoreError> {
    let mut from = connect_with(options(folder)).await?;
    let rows = tables::copy(&tables::list(&mut from).await?, &mut from, to).await?;
    // No former owner of this database has a fence above the term.
    let raise = "UPDATE owner SET fence = greatest(fence, (SELECT term FROM lease) + 1)";
    to.script(raise).await.map_err(failed)?;
    Ok((rows, from))
}
