//! A temporary database that collects the rows which belong to shards, and deals them out again.
//!
//! The scripts in `sql/` see the owner's part as the database `whole`. `{part}` is the part that they read or write, and `{accounts}`
//! a condition for the ids of its accounts. SQLite would sort and buffer in memory, so each step reads in the order of an index and
//! writes to another table.

use std::path::{Path, PathBuf};

use posthouse_spec::{AccountId, Domain, Millis};
use sqlx::AssertSqlSafe;
use sqlx::sqlite::{SqliteJournalMode, SqliteSynchronous};

use super::drain::OpenParts;
use super::folders::PartFolders;
use crate::engine::data_folder::{io_error, open_private_file};
use crate::engine::error::StoreError;
use crate::engine::open::{FILE, connect_with, latest_known_migration, migrate_through, options};
use crate::engine::parts::layout::{Layout, Part};
use crate::engine::query::{Connection, Query};

const TABLES: &str = include_str!("sql/tables.sql");
const FIND_STRAYS: &str = include_str!("sql/find_strays.sql");
const FORGET_COPIES: &str = include_str!("sql/forget_copies.sql");
const COPIES: &str = include_str!("sql/copies.sql");
const COLLECT: &str = include_str!("sql/collect.sql");
const NUMBER: &str = include_str!("sql/number.sql");
const CLEAR_OWNER: &str = include_str!("sql/clear_owner.sql");
const DEAL: &str = include_str!("sql/deal.sql");

/// Deletes some slots. Because of their trigger, SQLite first lists in memory all that it deletes.
const CLEAR_SLOTS: &str = "DELETE FROM whole.slots WHERE id IN (SELECT id FROM whole.slots LIMIT 10000)";

/// The mailboxes, items and slots of all parts of a store.
pub(crate) struct Pool<'f> {
    conn: Connection,
    folders: &'f PartFolders,
    /// Whether a part was older than the others.
    pub(crate) was_mended: bool,
}

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("rearrange the parts of the store")(error)
}

impl<'f> Pool<'f> {
    /// Drains the lanes between the copies of the parts, and collects their rows.
    pub(crate) async fn collect(
        folders: &'f PartFolders,
        domain: &Domain,
        now: Millis,
    ) -> Result<Self, StoreError> {
        let mut parts = OpenParts::open(folders, domain).await?;
        let was_mended = !parts.fit();
        if was_mended {
            parts.close().await;
            Self::create(folders, was_mended).await?.renew_copies().await?;
            parts = OpenParts::open(folders, domain).await?;
        }
        let drained = parts.drain(now, was_mended).await;
        parts.close().await;
        drained?;
        let mut pool = Self::create(folders, was_mended).await?;
        for layout in folders.layouts() {
            pool.run_on(&folders.of(layout.part), layout, COLLECT).await?;
            if layout.is_shard() {
                // Frees the disk.
                folders.empty(&layout.part.0.to_string())?;
            }
        }
        let number =
            NUMBER.replace("{now}", &now.0.to_string()).replace("{was_mended}", &was_mended.to_string());
        pool.run(number).await?;
        Ok(pool)
    }

    /// Writes a new shard. Returns its data folder, which the next call replaces.
    pub(crate) async fn deal_shard(&mut self, layout: Layout) -> Result<PathBuf, StoreError> {
        let folder = self.folders.empty("shard")?;
        let mut conn = temporary(&folder).await?;
        migrate_through(&mut conn, latest_known_migration()).await?;
        conn.close().await.map_err(failed)?;
        let copies = COPIES.replace("{members}", "m.to_epoch IS NULL");
        self.run_on(&folder, layout, &[copies.as_str(), DEAL].concat()).await?;
        Ok(folder)
    }

    /// Rewrites the owner's part for a number of shards. With 0 it becomes a whole store. Returns its data folder, in which the
    /// database is one file.
    pub(crate) async fn deal_owner(mut self, shards: u8) -> Result<PathBuf, StoreError> {
        while Query::new(CLEAR_SLOTS).execute(&mut self.conn).await.map_err(failed)?.rows_affected() > 0 {}
        let folder = self.folders.of(Part::OWNER);
        self.run_on(&folder, Layout { part: Part::OWNER, shards }, &[CLEAR_OWNER, DEAL].concat()).await?;
        self.conn.close().await.map_err(failed)?;
        let file = folder.join(FILE);
        open_private_file(&file)?.sync_all().map_err(io_error("write", &file))?;
        Ok(folder)
    }

    async fn create(folders: &'f PartFolders, was_mended: bool) -> Result<Self, StoreError> {
        let mut pool = Self { conn: temporary(&folders.empty("pool")?).await?, folders, was_mended };
        pool.attach("whole", &folders.of(Part::OWNER)).await?;
        pool.run(TABLES.to_owned()).await?;
        Ok(pool)
    }

    /// Replaces each shard's copies of accounts and rooms by the owner's rows, so that the remaining parcels find their recipients.
    async fn renew_copies(mut self) -> Result<(), StoreError> {
        // The parcels may be of any epoch.
        let (folders, renew) = (self.folders, [FORGET_COPIES, &COPIES.replace("{members}", "TRUE")].concat());
        for script in [FIND_STRAYS, &renew] {
            for layout in folders.layouts().skip(1) {
                self.run_on(&folders.of(layout.part), layout, script).await?;
            }
        }
        self.conn.close().await.map_err(failed)
    }

    /// Runs a script on the part in a folder.
    async fn run_on(&mut self, folder: &Path, layout: Layout, script: &str) -> Result<(), StoreError> {
        let script = script
            .replace("{part}", if layout.is_shard() { "shard" } else { "whole" })
            .replace("{number}", &layout.part.0.to_string())
            .replace("{shards}", &layout.shards.to_string())
            .replace("{accounts}", &accounts_of(layout));
        if !layout.is_shard() {
            return self.run(script).await;
        }
        self.attach("shard", folder).await?;
        self.run(script).await?;
        self.conn.script("DETACH shard").await.map(drop).map_err(failed)
    }

    async fn attach(&mut self, name: &str, folder: &Path) -> Result<(), StoreError> {
        let text = format!(
            "ATTACH ? AS {name}; PRAGMA {name}.synchronous = OFF; PRAGMA {name}.journal_mode = OFF; \
             PRAGMA {name}.secure_delete = ON"
        );
        let attach = Query::new(AssertSqlSafe(text)).bind(&*folder.join(FILE).to_string_lossy());
        attach.execute(&mut self.conn).await.map(drop).map_err(failed)
    }

    async fn run(&mut self, script: String) -> Result<(), StoreError> {
        Query::new(AssertSqlSafe(script)).execute(&mut self.conn).await.map(drop).map_err(failed)
    }
}

/// Creates a database that need not survive a crash.
async fn temporary(folder: &Path) -> Result<Connection, StoreError> {
    open_private_file(&folder.join(FILE))?;
    let options = options(folder).foreign_keys(false);
    connect_with(options.journal_mode(SqliteJournalMode::Off).synchronous(SqliteSynchronous::Off)).await
}

/// Returns the end of an SQL condition for the ids of the accounts whose mailboxes are in a part.
fn accounts_of(layout: Layout) -> String {
    let mut prefixes = (0..=u16::MAX).filter(|prefix| {
        let mut id = [0; 32];
        id[..2].copy_from_slice(&prefix.to_be_bytes());
        layout.has(&AccountId::new(id))
    });
    match prefixes.next().zip(prefixes.next_back()) {
        Some((first, last)) => format!("BETWEEN x'{first:04x}' AND x'{last:04x}{}'", "ff".repeat(30)),
        None => "IN ()".to_owned(),
    }
}
