//! What the operator sees and decides about files: usage by account, deletion, and files that are refused.

use posthouse_spec::{AccountId, BlobName, Millis};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Files of an account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MediaUsage {
    /// The account.
    pub account: AccountId,
    /// Number of files that it keeps.
    pub files: u64,
    /// Bytes of these files.
    pub bytes: u64,
    /// Bytes that it may keep, if that was set for this account.
    pub quota: Option<u64>,
}

/// A file of an account of this relay, or parts of another relay's file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StoredBlob {
    /// Bytes that are stored, or will be when the upload is complete.
    pub bytes: u64,
    /// Number of accounts that keep it. 0 if it belongs to another relay.
    pub accounts: u64,
}

/// A file that the operator refuses.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefusedBlob {
    /// Its name.
    pub blob: BlobName,
    /// Time since which it is refused.
    pub since: Millis,
    /// The operator's remark.
    pub note: Option<String>,
}

fn refused(row: &Row) -> Result<RefusedBlob, StoreError> {
    let (blob, since) = (row.fixed(0, BlobName::from_slice)?, Millis(row.number(1)?));
    Ok(RefusedBlob { blob, since, note: row.text_or_null(2)? })
}

impl Store {
    /// Returns how much each account keeps in files, the largest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn media_usage(&self, limit: u32) -> Result<Vec<MediaUsage>, StoreError> {
        let rows = Query::new(
            "SELECT u.account, (SELECT count(*) FROM blob_leases l WHERE l.account = u.account), u.bytes, q.bytes \
             FROM blob_usage u LEFT JOIN media_quotas q ON q.account = u.account ORDER BY u.bytes DESC LIMIT ?",
        )
        .bind(limit)
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("count the files of accounts"))?;
        let usage = |row: &Row| {
            Ok(MediaUsage {
                account: row.fixed(0, AccountId::from_slice)?,
                files: row.number(1)?,
                bytes: row.number(2)?,
                quota: row.row_id_or_null(3)?.map(i64::unsigned_abs),
            })
        };
        rows.iter().map(usage).collect()
    }

    /// Returns what is stored of a file.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn stored_blob(&self, blob: &BlobName) -> Result<Option<StoredBlob>, StoreError> {
        let row = Query::new(
            "SELECT bytes, (SELECT count(*) FROM blob_leases l WHERE l.blob = b.blob) FROM blobs b WHERE blob = ?",
        )
        .bind(blob.as_bytes().as_slice())
        .fetch_optional(self.readers())
        .await
        .map_err(StoreError::sql("find a file"))?;
        row.map(|row| Ok(StoredBlob { bytes: row.number(0)?, accounts: row.number(1)? })).transpose()
    }

    /// Returns the names of some files that an account keeps.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blobs_of(&self, account: &AccountId, limit: u32) -> Result<Vec<BlobName>, StoreError> {
        let rows = Query::new("SELECT blob FROM blob_leases WHERE account = ? LIMIT ?")
            .bind(account.as_bytes().as_slice())
            .bind(limit)
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("list the files of an account"))?;
        rows.iter().map(|row| row.fixed(0, BlobName::from_slice)).collect()
    }

    /// Deletes a file for all accounts. Returns `false` if there was none. Its chunks must be deleted next.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn delete_blob(&self, blob: BlobName) -> Result<bool, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.delete_blob(&blob).await })).await
    }

    /// Refuses a file from now on, and deletes it for all accounts. Its chunks must be deleted next.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn refuse_blob(&self, refused: RefusedBlob) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let RefusedBlob { blob, since, note } = &refused;
                tx.delete_blob(blob).await?;
                Query::new(
                    "INSERT INTO refused_blobs (blob, since, note) VALUES (?,?,?) \
                     ON CONFLICT (blob) DO UPDATE SET note = coalesce(excluded.note, refused_blobs.note)",
                )
                .bind(blob.as_bytes().as_slice())
                .bind(sql(since.0))
                .bind(note.as_deref())
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("refuse a file"))?;
                Ok(())
            })
        })
        .await
    }

    /// Ends the refusal of a file. Returns `false` if it was not refused.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn allow_blob(&self, blob: BlobName) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let ended = Query::new("DELETE FROM refused_blobs WHERE blob = ?")
                    .bind(blob.as_bytes().as_slice())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("allow a file"))?;
                Ok(ended.rows_affected() > 0)
            })
        })
        .await
    }

    /// Returns the refusal of a file, if it is refused.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn blob_refusal(&self, blob: &BlobName) -> Result<Option<RefusedBlob>, StoreError> {
        let row = Query::new("SELECT blob, since, note FROM refused_blobs WHERE blob = ?")
            .bind(blob.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a refused file"))?;
        row.as_ref().map(refused).transpose()
    }

    /// Returns the files that are refused, newest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn refused_blobs(&self, limit: u32) -> Result<Vec<RefusedBlob>, StoreError> {
        let rows =
            Query::new("SELECT blob, since, note FROM refused_blobs ORDER BY since DESC, blob LIMIT ?")
                .bind(limit)
                .fetch_all(self.readers())
                .await
                .map_err(StoreError::sql("list the refused files"))?;
        rows.iter().map(refused).collect()
    }
}

impl Tx {
    async fn delete_blob(&mut self, blob: &BlobName) -> Result<bool, StoreError> {
        let mut deleted = 0;
        for text in ["DELETE FROM blob_leases WHERE blob = ?", "DELETE FROM blobs WHERE blob = ?"] {
            let rows = Query::new(text)
                .bind(blob.as_bytes().as_slice())
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("delete a file"))?;
            deleted += rows.rows_affected();
        }
        Ok(deleted > 0)
    }
}
