//! Blobs: which files this relay stores, for which accounts, and until when.

use posthouse_spec::{AccountId, BlobName, BlobTokenHash, Millis};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Maximum blobs that one transaction deletes, so that other jobs do not wait long.
const BATCH: i64 = 256;

/// A blob as a client announces it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewBlob {
    /// Its name.
    pub blob: BlobName,
    /// Hash of the token that permits reading it.
    pub token: BlobTokenHash,
    /// Length of the padded content, bytes.
    pub length: u64,
    /// Length of all encrypted chunks, bytes.
    pub bytes: u64,
    /// Names of all chunks, 32 bytes each.
    pub chunks: Vec<u8>,
}

/// Limits for the bytes of blobs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlobQuota {
    /// For one account.
    pub account: u64,
    /// For all accounts.
    pub total: u64,
}

/// Result of a request to keep a blob.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeepOutcome {
    /// The blob is kept for the account until this time.
    Kept(Millis),
    /// The relay does not have the blob, or has it under another token.
    Unknown,
    /// The relay has the blob with another length, or with other chunks.
    Different,
    /// The quota of the account would be exceeded. It uses this many bytes now.
    AccountFull(u64),
    /// The relay has no space for more files.
    RelayFull,
    /// The operator refuses the blob.
    Refused,
}

/// A stored blob.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BlobRow {
    /// Hash of the token that permits reading it.
    pub token: BlobTokenHash,
    /// Length of the padded content, bytes; 0 if the blob belongs to another relay.
    pub length: u64,
    /// Names of all chunks; empty if the blob belongs to another relay.
    pub chunks: Vec<BlobName>,
}

impl From<&NewBlob> for BlobRow {
    fn from(new: &NewBlob) -> Self {
        let chunks = new.chunks.chunks(BlobName::LEN).filter_map(BlobName::from_slice).collect();
        Self { token: new.token, length: new.length, chunks }
    }
}

impl BlobRow {
    /// Returns whether a client announces this blob.
    #[must_use]
    pub fn is(&self, new: &NewBlob) -> bool {
        let names = new.chunks.chunks(BlobName::LEN);
        self.token == new.token
            && self.length == new.length
            && names.eq(self.chunks.iter().map(|name| name.as_bytes().as_slice()))
    }
}

/// A blob that was deleted. Its chunks must be deleted next.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeletedBlob {
    /// Its name.
    pub blob: BlobName,
    /// Names of all its chunks; empty if the blob belongs to another relay.
    pub chunks: Vec<BlobName>,
}

/// Number and bytes of blobs.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BlobTotals {
    /// Bytes of files that accounts of this relay keep.
    pub kept: u64,
    /// Their number.
    pub kept_blobs: u64,
    /// Bytes of chunks of other relays' files.
    pub cached: u64,
}

/// Reads names that were stored one after the other.
fn chunk_names(row: &Row, at: usize) -> Result<Vec<BlobName>, StoreError> {
    let names = row.blob_or_null(at)?.unwrap_or_default();
    Ok(names.chunks(BlobName::LEN).filter_map(BlobName::from_slice).collect())
}

/// Reads `RETURNING blob, chunks`.
fn deleted(row: &Row) -> Result<DeletedBlob, StoreError> {
    Ok(DeletedBlob { blob: row.fixed(0, BlobName::from_slice)?, chunks: chunk_names(row, 1)? })
}

impl Store {
    /// Returns a blob.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob(&self, blob: &BlobName) -> Result<Option<BlobRow>, StoreError> {
        let row = Query::new("SELECT token, length, chunks FROM blobs WHERE blob = ?")
            .bind(blob.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a file"))?;
        let Some(row) = row else { return Ok(None) };
        Ok(Some(BlobRow {
            token: row.fixed(0, BlobTokenHash::from_slice)?,
            length: row.number(1)?,
            chunks: chunk_names(&row, 2)?,
        }))
    }

    /// Returns the hash of the token that permits reading a blob.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob_token(&self, blob: &BlobName) -> Result<Option<BlobTokenHash>, StoreError> {
        let row = Query::new("SELECT token FROM blobs WHERE blob = ?")
            .bind(blob.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a file"))?;
        row.map(|row| row.fixed(0, BlobTokenHash::from_slice)).transpose()
    }

    /// Returns until when an account keeps a blob; `None` if it does not.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob_lease(
        &self,
        account: &AccountId,
        blob: &BlobName,
    ) -> Result<Option<Millis>, StoreError> {
        let row = Query::new("SELECT expires FROM blob_leases WHERE account = ? AND blob = ?")
            .bind(account.as_bytes().as_slice())
            .bind(blob.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find who keeps a file"))?;
        row.map(|row| row.number(0).map(Millis)).transpose()
    }

    /// Returns the bytes of all blobs that an account keeps.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob_usage(&self, account: &AccountId) -> Result<u64, StoreError> {
        let row = Query::new("SELECT bytes FROM blob_usage WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("count the files of an account"))?;
        row.map_or(Ok(0), |row| row.number(0))
    }

    /// Returns the bytes of all blobs.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob_totals(&self) -> Result<BlobTotals, StoreError> {
        let rows = Query::new("SELECT blobs, bytes FROM blob_totals ORDER BY cached")
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("count all files"))?;
        let [kept, cached] = rows.as_slice() else {
            return Err(StoreError::damaged("the totals of files are missing".to_owned()));
        };
        Ok(BlobTotals { kept: kept.number(1)?, kept_blobs: kept.number(0)?, cached: cached.number(1)? })
    }

    /// Stores that an account keeps a new blob until `expires`. Repeating it extends the time.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn announce_blob(
        &self,
        account: AccountId,
        blob: NewBlob,
        expires: Millis,
        quota: BlobQuota,
    ) -> Result<KeepOutcome, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.announce_blob(&account, &blob, expires, quota).await }))
            .await
    }

    /// Stores that an account keeps a blob that this relay has, until `expires`.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn keep_blob(
        &self,
        account: AccountId,
        blob: BlobName,
        token: BlobTokenHash,
        expires: Millis,
        quota: BlobQuota,
    ) -> Result<KeepOutcome, StoreError> {
        self.write(move |tx| {
            Box::pin(async move { tx.keep_blob(&account, &blob, &token, expires, quota).await })
        })
        .await
    }

    /// Stores that an account no longer keeps a blob. Deletes and returns the blob if nobody does.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn give_up_blob(
        &self,
        account: AccountId,
        blob: BlobName,
    ) -> Result<Option<DeletedBlob>, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.give_up_blob(&account, &blob).await })).await
    }

    /// Adds bytes to what this relay has of another relay's blob, before they are stored.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn cache_blob(
        &self,
        now: Millis,
        blob: BlobName,
        token: BlobTokenHash,
        bytes: u64,
    ) -> Result<(), StoreError> {
        self.write(move |tx| Box::pin(async move { tx.cache_blob(now, &blob, &token, bytes).await })).await
    }

    /// Deletes some expired leases, the blobs that nobody keeps any more, and cached ones that were not
    /// read since `cached_before`. Returns these blobs.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn expire_blobs(
        &self,
        now: Millis,
        cached_before: Millis,
    ) -> Result<Vec<DeletedBlob>, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.expire_blobs(now, cached_before).await })).await
    }

    /// Deletes the blob of another relay that was not read for the longest time. Returns it.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn evict_cached_blob(&self) -> Result<Option<DeletedBlob>, StoreError> {
        self.write(|tx| {
            Box::pin(async move {
                let row = Query::new(
                    "DELETE FROM blobs WHERE id = (SELECT id FROM blobs WHERE chunks IS NULL \
                     ORDER BY used LIMIT 1) RETURNING blob, chunks",
                )
                .fetch_optional(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("delete a cached file"))?;
                row.as_ref().map(deleted).transpose()
            })
        })
        .await
    }
}

impl Tx {
    async fn announce_blob(
        &mut self,
        account: &AccountId,
        new: &NewBlob,
        expires: Millis,
        quota: BlobQuota,
    ) -> Result<KeepOutcome, StoreError> {
        let doing = "store a file";
        let known = Query::new("SELECT token, length, bytes, chunks FROM blobs WHERE blob = ?")
            .bind(new.blob.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        // Bytes of a blob that accounts keep already. They count, not those of the announcement.
        let mut bytes = None;
        if let Some(row) = &known {
            if row.fixed(0, BlobTokenHash::from_slice)? != new.token {
                return Ok(KeepOutcome::Unknown);
            }
            if let Some(chunks) = row.blob_or_null(3)? {
                if row.number(1)? != new.length || chunks != new.chunks {
                    return Ok(KeepOutcome::Different);
                }
                bytes = Some(row.number(2)?);
            }
        } else if self.is_blob_refused(&new.blob).await? {
            return Ok(KeepOutcome::Refused);
        }
        if bytes.is_none() {
            let kept = Query::new("SELECT bytes FROM blob_totals WHERE cached = 0")
                .fetch_one(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?
                .number(0)?;
            if kept.saturating_add(new.bytes) > quota.total {
                return Ok(KeepOutcome::RelayFull);
            }
        }
        if let Some(full) =
            self.lease_blob(account, &new.blob, bytes.unwrap_or(new.bytes), expires, quota).await?
        {
            return Ok(full);
        }
        if bytes.is_none() {
            Query::new(
                "INSERT INTO blobs (blob, token, length, bytes, used, chunks) VALUES (?,?,?,?,?,?) \
                 ON CONFLICT (blob) DO UPDATE SET length = excluded.length, bytes = excluded.bytes, \
                 chunks = excluded.chunks",
            )
            .bind(new.blob.as_bytes().as_slice())
            .bind(new.token.as_bytes().as_slice())
            .bind(sql(new.length))
            .bind(sql(new.bytes))
            .bind(sql(expires.0))
            .bind(&new.chunks[..])
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        }
        Ok(KeepOutcome::Kept(expires))
    }

    async fn is_blob_refused(&mut self, blob: &BlobName) -> Result<bool, StoreError> {
        let row = Query::new("SELECT since FROM refused_blobs WHERE blob = ?")
            .bind(blob.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a refused file"))?;
        Ok(row.is_some())
    }

    async fn keep_blob(
        &mut self,
        account: &AccountId,
        blob: &BlobName,
        token: &BlobTokenHash,
        expires: Millis,
        quota: BlobQuota,
    ) -> Result<KeepOutcome, StoreError> {
        let row = Query::new("SELECT bytes FROM blobs WHERE blob = ? AND token = ? AND chunks IS NOT NULL")
            .bind(blob.as_bytes().as_slice())
            .bind(token.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a file"))?;
        let Some(row) = row else { return Ok(KeepOutcome::Unknown) };
        let full = self.lease_blob(account, blob, row.number(0)?, expires, quota).await?;
        Ok(full.unwrap_or(KeepOutcome::Kept(expires)))
    }

    /// Stores a lease, or extends it. Returns the refusal if the account's quota does not permit a new
    /// one.
    async fn lease_blob(
        &mut self,
        account: &AccountId,
        blob: &BlobName,
        bytes: u64,
        expires: Millis,
        quota: BlobQuota,
    ) -> Result<Option<KeepOutcome>, StoreError> {
        let doing = "store who keeps a file";
        let extended = Query::new(
            "UPDATE blob_leases SET expires = CASE WHEN expires < ?1 THEN ?1 ELSE expires END \
             WHERE account = ?2 AND blob = ?3",
        )
        .bind(sql(expires.0))
        .bind(account.as_bytes().as_slice())
        .bind(blob.as_bytes().as_slice())
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        if extended.rows_affected() > 0 {
            return Ok(None);
        }
        let used = Query::new("SELECT bytes FROM blob_usage WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?
            .map_or(Ok(0), |row| row.number(0))?;
        if used.saturating_add(bytes) > quota.account {
            return Ok(Some(KeepOutcome::AccountFull(used)));
        }
        Query::new("INSERT INTO blob_leases (account, blob, bytes, expires) VALUES (?,?,?,?)")
            .bind(account.as_bytes().as_slice())
            .bind(blob.as_bytes().as_slice())
            .bind(sql(bytes))
            .bind(sql(expires.0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        Ok(None)
    }

    async fn give_up_blob(
        &mut self,
        account: &AccountId,
        blob: &BlobName,
    ) -> Result<Option<DeletedBlob>, StoreError> {
        let given_up = Query::new("DELETE FROM blob_leases WHERE account = ? AND blob = ?")
            .bind(account.as_bytes().as_slice())
            .bind(blob.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("give up a file"))?;
        if given_up.rows_affected() == 0 {
            return Ok(None);
        }
        self.delete_blob_without_lease(blob).await
    }

    /// Deletes and returns a blob if no account keeps it.
    async fn delete_blob_without_lease(
        &mut self,
        blob: &BlobName,
    ) -> Result<Option<DeletedBlob>, StoreError> {
        let row = Query::new(
            "DELETE FROM blobs WHERE blob = ?1 AND chunks IS NOT NULL \
             AND NOT EXISTS (SELECT 1 FROM blob_leases WHERE blob = ?1) RETURNING blob, chunks",
        )
        .bind(blob.as_bytes().as_slice())
        .fetch_optional(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("delete a file"))?;
        row.as_ref().map(deleted).transpose()
    }

    async fn cache_blob(
        &mut self,
        now: Millis,
        blob: &BlobName,
        token: &BlobTokenHash,
        bytes: u64,
    ) -> Result<(), StoreError> {
        Query::new(
            "INSERT INTO blobs (blob, token, length, bytes, used) VALUES (?,?,0,?,?) ON CONFLICT (blob) DO \
             UPDATE SET bytes = blobs.bytes + CASE WHEN blobs.chunks IS NULL THEN excluded.bytes ELSE 0 END, used = excluded.used",
        )
        .bind(blob.as_bytes().as_slice())
        .bind(token.as_bytes().as_slice())
        .bind(sql(bytes))
        .bind(sql(now.0))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("cache a file"))?;
        Ok(())
    }

    async fn expire_blobs(
        &mut self,
        now: Millis,
        cached_before: Millis,
    ) -> Result<Vec<DeletedBlob>, StoreError> {
        let doing = "delete expired files";
        let leases = Query::new(
            "DELETE FROM blob_leases WHERE (account, blob) IN (SELECT account, blob FROM blob_leases \
             WHERE expires < ? ORDER BY expires LIMIT ?) RETURNING blob",
        )
        .bind(sql(now.0))
        .bind(BATCH)
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        let mut gone = Vec::new();
        for row in &leases {
            let blob = row.fixed(0, BlobName::from_slice)?;
            gone.extend(self.delete_blob_without_lease(&blob).await?);
        }
        let cached = Query::new(
            "DELETE FROM blobs WHERE id IN (SELECT id FROM blobs WHERE chunks IS NULL AND used < ? LIMIT ?) \
             RETURNING blob, chunks",
        )
        .bind(sql(cached_before.0))
        .bind(BATCH)
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        for row in &cached {
            gone.push(deleted(row)?);
        }
        Ok(gone)
    }
}
