//! What the relay knows about its own upkeep: its last backup, damage of files, and its claim to the place for files.

use std::path::Path;
use std::time::Duration;

use posthouse_spec::{BlobName, Millis};

use super::engine::columns::sql;
use super::engine::error::StoreError;
use super::engine::open::{connect_with, latest_migration, options};
use super::engine::query::{Executor, Query};
use super::handle::Store;
use super::postgres::database::Postgres;
use super::postgres::schema::{self, UPKEEP};

/// Maximum time of a request to PostgreSQL from outside the owner.
const TIMEOUT: Duration = Duration::from_secs(15);

/// What a store has last written into the mark of its place for files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    /// A random name.
    pub id: String,
    /// A number that grows with each renewal of the mark.
    pub turn: u64,
}

/// The state of the upkeep. The default is that of a new store.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Upkeep {
    /// Time of the last backup.
    pub last_backup: Option<Millis>,
    /// Time at which a damaged file was last found.
    pub last_damage: Option<Millis>,
    /// The claim to the place for files.
    pub claim: Option<Claim>,
    /// Whether any account is registered.
    pub has_accounts: bool,
    /// Whether accounts of this relay keep files.
    pub has_files: bool,
}

async fn read(from: Executor<'_>) -> Result<Upkeep, StoreError> {
    let text = "SELECT last_backup, last_damage, claim, turn, EXISTS (SELECT 1 FROM accounts), \
                (SELECT blobs FROM blob_totals WHERE cached = 0) FROM upkeep";
    let row =
        Query::new(text).fetch_one(from).await.map_err(StoreError::sql("read the state of the upkeep"))?;
    let time = |column| row.row_id_or_null(column).map(|at| at.map(|at| Millis(at.unsigned_abs())));
    let turn = row.number(3)?;
    Ok(Upkeep {
        last_backup: time(0)?,
        last_damage: time(1)?,
        claim: row.text_or_null(2)?.map(|id| Claim { id, turn }),
        has_accounts: row.number(4)? != 0,
        has_files: row.number(5)? != 0,
    })
}

fn later_backup(made: Millis) -> Query {
    Query::new("UPDATE upkeep SET last_backup = ?1 WHERE coalesce(last_backup, 0) < ?1").bind(sql(made.0))
}

impl Store {
    /// Returns the state of the upkeep.
    pub async fn upkeep(&self) -> Result<Upkeep, StoreError> {
        read(self.readers().into()).await
    }

    /// Reads the upkeep of the store in a folder, which may be in use. Returns `None` for a store of an older version.
    pub async fn upkeep_in(folder: &Path) -> Result<Option<Upkeep>, StoreError> {
        if matches!(Self::must_exist(folder), Err(StoreError::Gone(_))) {
            return Ok(Some(Upkeep::default()));
        }
        let mut conn = connect_with(options(folder).read_only(true)).await?;
        let found = match latest_migration(&mut conn).await? {
            UPKEEP.. => Some(read((&mut conn).into()).await?),
            _ => None,
        };
        conn.close().await.map_err(StoreError::sql("close the database"))?;
        Ok(found)
    }

    /// Removes the claim from the copy of a store in a folder. The place for files stays with the original.
    pub async fn drop_claim_in(folder: &Path) -> Result<(), StoreError> {
        let doing = "complete the copy of the database";
        let mut conn = connect_with(options(folder)).await?;
        if latest_migration(&mut conn).await? >= UPKEEP {
            conn.script("UPDATE upkeep SET claim = NULL").await.map_err(StoreError::sql(doing))?;
        }
        conn.close().await.map_err(StoreError::sql(doing))
    }

    /// Stores the time of a backup, unless a later one is known.
    pub async fn record_backup(&self, made: Millis) -> Result<(), StoreError> {
        self.change("record a backup", later_backup(made)).await
    }

    /// Records that a damaged file was found.
    pub async fn record_damage(&self, now: Millis) -> Result<(), StoreError> {
        let change = Query::new("UPDATE upkeep SET last_damage = ?").bind(sql(now.0));
        self.change("record a damaged file", change).await
    }

    /// Stores the claim to the place for files.
    pub async fn set_claim(&self, Claim { id, turn }: &Claim) -> Result<(), StoreError> {
        let change = Query::new("UPDATE upkeep SET claim = ?, turn = ?").bind(id).bind(sql(*turn));
        self.change("claim the place for files", change).await
    }

    /// Returns the files that an account keeps beyond a time.
    pub async fn blobs_kept_beyond(&self, time: Millis) -> Result<Vec<BlobName>, StoreError> {
        let query = Query::new("SELECT DISTINCT blob FROM blob_leases WHERE expires > ?").bind(sql(time.0));
        let rows = query.fetch_all(self.readers()).await.map_err(StoreError::sql("list all files"))?;
        rows.iter().map(|row| row.fixed(0, BlobName::from_slice)).collect()
    }
}

impl Postgres {
    /// Reads the upkeep, from any node. Returns `None` for a store of an older version.
    pub async fn upkeep(&self) -> Result<Option<Upkeep>, StoreError> {
        let ask = async {
            let (mut conn, _) = self.primary().await?;
            if !schema::exists(&mut conn).await? {
                return Ok(Some(Upkeep::default()));
            }
            match schema::version(&mut conn).await? {
                UPKEEP.. => read((&mut conn).into()).await.map(Some),
                _ => Ok(None),
            }
        };
        let answer = tokio::time::timeout(TIMEOUT, Box::pin(ask)).await;
        answer.map_err(|_| StoreError::silent("read the state of the upkeep"))?
    }

    /// Stores the time of a backup, from any node.
    pub async fn record_backup(&self, made: Millis) -> Result<(), StoreError> {
        let doing = "record a backup";
        let record = async {
            let (mut conn, _) = self.primary().await?;
            if schema::version(&mut conn).await? >= UPKEEP {
                // A backup must also be possible while no standby is left.
                conn.script("SET synchronous_commit = local").await.map_err(StoreError::sql(doing))?;
                later_backup(made).execute(&mut conn).await.map_err(StoreError::sql(doing))?;
            }
            Ok(())
        };
        tokio::time::timeout(TIMEOUT, Box::pin(record)).await.map_err(|_| StoreError::silent(doing))?
    }
}
