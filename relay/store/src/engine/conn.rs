//! The writer's database connection and its transaction.

use std::time::Duration;

use sqlx::AssertSqlSafe;

use super::commit::{commit, confirmed};
use super::error::StoreError;
use super::query::{Connection, Query};

/// Maximum time to wait for the lock of another connection.
pub(crate) const BUSY_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum time that a checkpoint may block the writer while another connection reads.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_millis(500);

/// The only writing connection.
#[derive(Debug)]
pub(crate) struct Conn {
    /// `None` after it was abandoned.
    inner: Option<Connection>,
    /// Fencing token of this node. If the database has another one, a newer owner has taken over,
    /// and this node must not write.
    fence: i64,
    open: bool,
    /// Whether the open transaction has a savepoint.
    has_savepoint: bool,
}

impl Conn {
    pub(crate) fn new(inner: Connection, fence: i64) -> Self {
        Self { inner: Some(inner), fence, open: false, has_savepoint: false }
    }

    fn inner(&mut self) -> Result<&mut Connection, StoreError> {
        self.inner.as_mut().ok_or(StoreError::Fenced)
    }

    /// Drops the connection in whatever state it is. A statement that is under way may still take effect.
    pub(crate) fn abandon(&mut self) {
        self.inner = None;
    }

    /// Commits a record to the journal on PostgreSQL, in one round trip.
    pub(crate) async fn append(&mut self, generation: i64, frame: Vec<u8>) -> Result<(), StoreError> {
        // The lock makes a takeover wait for this record. A unique position instead would lose
        // records: when the journal has been emptied, the next position of a former owner is free again.
        let text = "INSERT INTO journal (turn, records) SELECT ?, ? FROM owner WHERE fence = ? FOR SHARE";
        let append = Query::new(text).bind(generation).bind(frame).bind(self.fence);
        match confirmed("write the journal", append.execute(self.inner()?)).await?.rows_affected() {
            0 => Err(StoreError::Fenced),
            _ => Ok(()),
        }
    }

    /// Returns the connection inside a transaction. Begins one if necessary.
    pub(crate) async fn tx(&mut self) -> Result<&mut Connection, StoreError> {
        if !self.open {
            let inner = self.inner()?;
            // One round trip instead of two.
            let text = match inner.is_postgres() {
                true => "BEGIN; SELECT fence FROM owner FOR SHARE",
                false => "BEGIN IMMEDIATE; SELECT fence FROM owner",
            };
            let rows = inner.script(text).await.map_err(StoreError::sql("begin a transaction"))?;
            if rows.first().map(|row| row.row_id(0)).transpose()? != Some(self.fence) {
                return Err(StoreError::Fenced);
            }
            (self.open, self.has_savepoint) = (true, false);
        }
        self.inner()
    }

    /// Begins the savepoint `part`, and releases the one before in the same round trip.
    pub(crate) async fn begin_savepoint(&mut self) -> Result<(), StoreError> {
        self.tx().await?;
        let text = match std::mem::replace(&mut self.has_savepoint, true) {
            true => "RELEASE part; SAVEPOINT part",
            false => "SAVEPOINT part",
        };
        self.inner()?.script(text).await.map(drop).map_err(StoreError::sql("begin a savepoint"))
    }

    /// Checks whether a transaction is open.
    pub(crate) fn is_open(&self) -> bool {
        self.open
    }

    /// Commits the transaction, if one is open.
    pub(crate) async fn commit(&mut self) -> Result<(), StoreError> {
        if self.open {
            commit(self.inner()?).await?;
            self.open = false;
        }
        Ok(())
    }

    /// Rolls the transaction back, if one is open.
    pub(crate) async fn roll_back(&mut self) {
        self.open = false;
        // SQLite may have rolled back by itself. Then this fails, which does no harm.
        if let Some(inner) = &mut self.inner {
            let _ = inner.script("ROLLBACK").await;
        }
    }

    /// Writes the write-ahead log back into the database and truncates it. Must be called between
    /// transactions.
    pub(crate) async fn checkpoint(&mut self) -> Result<(), StoreError> {
        if self.inner()?.is_postgres() {
            return Ok(());
        }
        let doing = "write the write-ahead log back";
        // The writer is blocked for this time, and a reader may prevent the checkpoint.
        self.wait_for_locks(CHECKPOINT_TIMEOUT).await?;
        let done = Query::new("PRAGMA wal_checkpoint(TRUNCATE)").fetch_one(self.inner()?).await;
        self.wait_for_locks(BUSY_TIMEOUT).await?;
        // SQLite reports a prevented checkpoint not as an error but in the result row.
        if done.map_err(StoreError::sql(doing))?.number(0)? == 0 {
            Ok(())
        } else {
            Err(StoreError::InUse(doing))
        }
    }

    async fn wait_for_locks(&mut self, time: Duration) -> Result<(), StoreError> {
        let text = format!("PRAGMA busy_timeout = {}", time.as_millis());
        let set = Query::new(AssertSqlSafe(text)).execute(self.inner()?).await;
        set.map(drop).map_err(StoreError::sql("set the lock timeout"))
    }

    pub(crate) async fn close(self) -> Result<(), StoreError> {
        let Some(inner) = self.inner else { return Ok(()) };
        inner.close().await.map_err(StoreError::sql("close the database"))
    }
}
