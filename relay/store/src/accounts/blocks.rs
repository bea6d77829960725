//! Blocked accounts.

use posthouse_spec::AccountId;

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Maximum number of accounts that one account blocks.
const MAX_BLOCKS: u64 = if cfg!(test) { 16 } else { 10_000 };

impl Store {
    /// Blocks or unblocks an account for `by`. Unblocking delivers the withheld invitations. Returns `false` if `by` has
    /// blocked too many others.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn set_block(
        &self,
        by: &AccountId,
        account: &AccountId,
        blocked: bool,
    ) -> Result<bool, StoreError> {
        let (by, account) = (*by, *account);
        let text = if blocked {
            "INSERT INTO blocks (by_account, account) VALUES (?,?) ON CONFLICT DO NOTHING"
        } else {
            "DELETE FROM blocks WHERE by_account = ? AND account = ?"
        };
        self.write(move |tx| {
            Box::pin(async move {
                if blocked {
                    let others =
                        Query::new("SELECT count(*) FROM blocks WHERE by_account = ? AND account <> ?")
                            .bind(by.as_bytes().as_slice())
                            .bind(account.as_bytes().as_slice())
                            .fetch_one(tx.conn.tx().await?)
                            .await
                            .map_err(StoreError::sql("count blocks"))?;
                    if others.number(0)? >= MAX_BLOCKS {
                        return Ok(false);
                    }
                }
                Query::new(text)
                    .bind(by.as_bytes().as_slice())
                    .bind(account.as_bytes().as_slice())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("store a block"))?;
                if !blocked {
                    tx.deliver_withheld(&by, &account).await?;
                }
                // Cached rooms contain the effect of blocks.
                tx.caches.rooms.clear();
                tx.restrict_account(&by).await?;
                Ok(true)
            })
        })
        .await
    }

    /// Checks whether `by` has blocked `account`.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn is_blocked(&self, by: &AccountId, account: &AccountId) -> Result<bool, StoreError> {
        let row = Query::new("SELECT count(*) FROM blocks WHERE by_account = ? AND account = ?")
            .bind(by.as_bytes().as_slice())
            .bind(account.as_bytes().as_slice())
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("look for a block"))?;
        Ok(row.number(0)? > 0)
    }
}

impl Tx {
    /// Checks whether `by` has blocked `account`.
    pub(crate) async fn has_blocked(
        &mut self,
        by: &AccountId,
        account: &AccountId,
    ) -> Result<bool, StoreError> {
        let row = Query::new("SELECT count(*) FROM blocks WHERE by_account = ? AND account = ?")
            .bind(by.as_bytes().as_slice())
            .bind(account.as_bytes().as_slice())
            .fetch_one(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("look for a block"))?;
        Ok(row.number(0)? > 0)
    }
}
