//! What the operator decides about single accounts: suspensions, and other quotas for files.

use posthouse_spec::{AccountId, Millis};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::lookup::LookupStatement;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;

const SUSPENSIONS: LookupStatement<AccountId, (Millis, Option<String>)> = LookupStatement {
    batch: Batch {
        head: "SELECT account, since, reason FROM suspensions WHERE account IN (",
        row: "?",
        tail: ")",
        doing: "check whether an account is suspended",
    },
    bind: |query, account| query.bind(account.as_bytes().as_slice()),
    read: |row| Ok((row.fixed(0, AccountId::from_slice)?, (Millis(row.number(1)?), row.text_or_null(2)?))),
};

/// A suspension: the devices of the account may not log in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Suspension {
    /// Time since which it holds.
    pub since: Millis,
    /// The operator's reason, which the owner can read.
    pub reason: Option<String>,
}

impl Store {
    /// Suspends an account and ends the sessions of its devices. Messages to it still wait for it. A repeated
    /// call replaces the reason.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn suspend_account(
        &self,
        now: Millis,
        account: &AccountId,
        reason: Option<String>,
    ) -> Result<(), StoreError> {
        let account = *account;
        self.write(move |tx| {
            Box::pin(async move {
                tx.suspend(now, &account, None).await?;
                let query = Query::new("UPDATE suspensions SET reason = ? WHERE account = ?")
                    .bind(reason)
                    .bind(account.as_bytes().as_slice());
                tx.rows("suspend an account", query).await.map(drop)
            })
        })
        .await
    }

    /// Ends a suspension.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn restore_account(&self, account: &AccountId) -> Result<(), StoreError> {
        let account = *account;
        self.write(move |tx| {
            Box::pin(async move {
                Query::new("DELETE FROM suspensions WHERE account = ?")
                    .bind(account.as_bytes().as_slice())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("restore an account"))?;
                tx.copy_account(&account).await
            })
        })
        .await
    }

    /// Returns the suspension of an account, if there is one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn suspension(&self, account: &AccountId) -> Result<Option<Suspension>, StoreError> {
        let found = self.lookups().suspensions.find(self.readers(), &SUSPENSIONS, *account).await?;
        Ok(found.map(|(since, reason)| Suspension { since, reason }))
    }

    /// Sets how many bytes of files an account may keep. `None` is the value of the configuration.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn set_media_quota(&self, account: &AccountId, bytes: Option<u64>) -> Result<(), StoreError> {
        let account = account.as_bytes().to_vec();
        let text = match bytes {
            Some(_) => {
                "INSERT INTO media_quotas (account, bytes) \
                 SELECT ?1, ?2 WHERE NOT EXISTS (SELECT 1 FROM deletions WHERE account = ?1) \
                 ON CONFLICT (account) DO UPDATE SET bytes = excluded.bytes"
            }
            None => "DELETE FROM media_quotas WHERE account = ?1 AND ?2 = 0",
        };
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(text)
                    .bind(account)
                    .bind(sql(bytes.unwrap_or_default()))
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("store a quota"))?;
                Ok(())
            })
        })
        .await
    }

    /// Returns how many bytes of files an account may keep, if the operator has set that for it.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn media_quota(&self, account: &AccountId) -> Result<Option<u64>, StoreError> {
        let row = Query::new("SELECT bytes FROM media_quotas WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("read a quota"))?;
        row.map(|row| row.number(0)).transpose()
    }
}

impl Tx {
    /// Suspends an account, unless it is suspended or deleted, and lets all who share a room with it look it up again.
    pub(crate) async fn suspend(
        &mut self,
        now: Millis,
        account: &AccountId,
        reason: Option<&str>,
    ) -> Result<(), StoreError> {
        let (doing, id) = ("suspend an account", account.as_bytes().as_slice());
        let query = Query::new(
            "INSERT INTO suspensions (account, since, reason) \
             SELECT ?1, ?2, ?3 WHERE NOT EXISTS (SELECT 1 FROM deletions WHERE account = ?1) ON CONFLICT DO NOTHING RETURNING since",
        );
        if self.rows(doing, query.bind(id).bind(sql(now.0)).bind(reason)).await?.is_empty() {
            // The first request may still be waiting for the shard.
            return self.restrict_account(account).await;
        }
        self.rows(doing, Query::new("DELETE FROM sessions WHERE account = ?").bind(id)).await?;
        self.restrict_account(account).await?;
        self.announce_state(now, account).await
    }
}
