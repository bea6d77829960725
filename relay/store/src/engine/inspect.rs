//! Checks of a data folder before a relay starts, and the health check of a running store.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use posthouse_spec::Domain;

use super::data_folder::{FolderLock, LOCK_FILE, POSTGRES_MARK, io_error, make_folder};
use super::error::StoreError;
use super::open::{FILE, connect_with, latest_known_migration, latest_migration, options};
use super::query::Query;
use super::readiness::probe;
use crate::blocking;
use crate::handle::Store;

/// Maximum time of a health check. Most probes give up soon after it.
const PATIENCE: Duration = Duration::from_secs(2);
/// Time for which a result is reused. A check writes to the disk, and any client may request one.
const HOLDS: Duration = Duration::from_secs(1);
/// File in the data folder that a health check writes.
const PROBE_FILE: &str = "relay.probe";

/// A locked data folder, which no relay can use.
#[derive(Debug)]
#[must_use = "dropping the guard unlocks the folder"]
pub struct FolderGuard(#[expect(dead_code, reason = "held only to keep the folder locked")] FolderLock);

impl Store {
    /// Locks the folder until the guard is dropped. For tools that change files which a relay reads
    /// at its start.
    ///
    /// # Errors
    /// A relay uses the folder.
    pub fn hold(folder: &Path) -> Result<FolderGuard, StoreError> {
        FolderLock::take(folder).map(FolderGuard)
    }

    /// Creates the folder if it is missing, and locks it.
    pub fn create_and_hold(folder: &Path) -> Result<FolderGuard, StoreError> {
        make_folder(folder)?;
        Self::hold(folder)
    }

    /// Checks that the folder contains a database. A relay that has served before needs it: an
    /// empty new one would silently lose all accounts.
    ///
    /// # Errors
    /// The database is missing or empty.
    pub fn must_exist(folder: &Path) -> Result<(), StoreError> {
        let path = folder.join(FILE);
        match std::fs::metadata(&path) {
            Ok(found) if found.len() > 0 => Ok(()),
            _ if folder.join(POSTGRES_MARK).exists() => Err(StoreError::InPostgres(folder.to_owned())),
            _ => Err(StoreError::Gone(path)),
        }
    }

    /// Checks that a relay without manifests has never served. Otherwise it would start a second
    /// manifest chain, which all who know the first one refuse.
    ///
    /// # Errors
    /// Accounts are registered, other relays are known, or the database cannot be read.
    pub async fn must_be_new(folder: &Path) -> Result<(), StoreError> {
        match Self::must_exist(folder) {
            Err(StoreError::Gone(_)) => return Ok(()),
            found => found?,
        }
        let doing = "check whether the relay has served before";
        let mut conn = connect_with(options(folder).read_only(true)).await?;
        let mut has_served = false;
        if latest_migration(&mut conn).await? > 0 {
            let text = "SELECT EXISTS (SELECT 1 FROM accounts) OR EXISTS (SELECT 1 FROM pins)";
            let row = Query::new(text).fetch_one(&mut conn).await.map_err(StoreError::sql(doing))?;
            has_served = row.number(0)? != 0;
        }
        conn.close().await.map_err(StoreError::sql(doing))?;
        if has_served { Err(StoreError::Unsigned(folder.to_owned())) } else { Ok(()) }
    }

    /// Checks whether the store in `folder` can be opened for `domain`: there is none yet, or it
    /// fits and is not in use. Changes nothing.
    ///
    /// # Errors
    /// The store is in use, was written by a newer version, belongs to another domain, or cannot be
    /// read.
    pub async fn inspect(folder: &Path, domain: &Domain) -> Result<(), StoreError> {
        if !folder.join(FILE).exists() {
            return Ok(());
        }
        if folder.join(LOCK_FILE).exists() {
            // The lock is released at once. Only whether a relay holds it matters.
            drop(FolderLock::take(folder)?);
        }
        let doing = "read the database";
        let mut conn = connect_with(options(folder).read_only(true)).await?;
        let found = latest_migration(&mut conn).await?;
        let known = latest_known_migration();
        if found > known {
            return Err(StoreError::Newer { folder: folder.to_owned(), found, known });
        }
        if found > 0 {
            let owner = Query::new("SELECT domain FROM owner")
                .fetch_optional(&mut conn)
                .await
                .map_err(StoreError::sql(doing))?;
            if let Some(row) = owner {
                let owner = row.domain(0)?;
                if owner != *domain {
                    let (folder, wanted) = (folder.to_owned(), domain.clone());
                    return Err(StoreError::OtherDomain { folder, found: owner.to_string(), wanted });
                }
            }
        }
        conn.close().await.map_err(StoreError::sql(doing))
    }
}

impl Store {
    /// Checks that the store can be read and written. Answers within about two seconds.
    ///
    /// # Errors
    /// The disk is full, or the database is locked, damaged or does not answer.
    pub async fn ready(&self) -> Result<(), StoreError> {
        let mut last = self.readiness().last.lock().await;
        if let Some((at, found)) = &*last
            && at.elapsed() < HOLDS
        {
            return found.clone();
        }
        let found = tokio::time::timeout(PATIENCE, self.check()).await.unwrap_or(Err(StoreError::Unanswered));
        *last = Some((Instant::now(), found.clone()));
        found
    }

    async fn check(&self) -> Result<(), StoreError> {
        let row = Query::new("SELECT count(*) FROM owner")
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("check whether the database answers"))?;
        row.number(0)?;
        // Existing files keep their space on a full disk. Only a new file shows that there is none
        // left.
        if self.postgres().is_none() {
            self.probe_space().await?;
        }
        self.write(|tx| Box::pin(tx.journal.probe())).await
    }

    async fn probe_space(&self) -> Result<(), StoreError> {
        let Ok(permit) = Arc::clone(&self.readiness().probing).try_acquire_owned() else {
            return Err(StoreError::Unanswered);
        };
        let path = self.folder().join(PROBE_FILE);
        let probing = blocking::run(move || {
            let _permit = permit;
            probe(&path).map_err(io_error("write", &path))
        });
        probing.await.unwrap_or(Err(StoreError::Closed))
    }
}
