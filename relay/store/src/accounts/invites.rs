//! Invite tokens for new accounts. Only their hashes are stored.

use posthouse_spec::Millis;

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// An invite token that can still be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InviteRow {
    /// Hash of the token.
    pub token_hash: [u8; 32],
    /// Number of accounts that can still be registered with it.
    pub uses_left: u64,
    /// Time at which it expires.
    pub expires: Millis,
    /// Time at which it was made.
    pub created: Millis,
    /// The operator's remark.
    pub note: Option<String>,
}

impl Store {
    /// Adds an invite token.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn add_invite(&self, invite: InviteRow) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(
                    "INSERT INTO invites (token_hash, uses_left, expires, created, note) VALUES (?,?,?,?,?)",
                )
                .bind(invite.token_hash.to_vec())
                .bind(sql(invite.uses_left))
                .bind(sql(invite.expires.0))
                .bind(sql(invite.created.0))
                .bind(invite.note)
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("add an invite token"))?;
                Ok(())
            })
        })
        .await
    }

    /// Returns the invite tokens that can still be used, newest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn invites(&self, now: Millis) -> Result<Vec<InviteRow>, StoreError> {
        let rows = Query::new(
            "SELECT token_hash, uses_left, expires, created, note FROM invites \
             WHERE uses_left > 0 AND expires > ? ORDER BY created DESC, token_hash",
        )
        .bind(sql(now.0))
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the invite tokens"))?;
        rows.iter()
            .map(|row| {
                Ok(InviteRow {
                    token_hash: row.fixed(0, |bytes| bytes.try_into().ok())?,
                    uses_left: row.number(1)?,
                    expires: Millis(row.number(2)?),
                    created: Millis(row.number(3)?),
                    note: row.text_or_null(4)?,
                })
            })
            .collect()
    }

    /// Checks whether an invite token can be used, without using it.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn is_invite_valid(&self, now: Millis, token_hash: [u8; 32]) -> Result<bool, StoreError> {
        let row =
            Query::new("SELECT count(*) FROM invites WHERE token_hash = ? AND uses_left > 0 AND expires > ?")
                .bind(token_hash.to_vec())
                .bind(sql(now.0))
                .fetch_one(self.readers())
                .await
                .map_err(StoreError::sql("check an invite token"))?;
        Ok(row.number(0)? > 0)
    }

    /// Deletes an invite token by its hash.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn withdraw_invite(&self, token_hash: [u8; 32]) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new("DELETE FROM invites WHERE token_hash = ?")
                    .bind(token_hash.to_vec())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("withdraw an invite token"))?;
                Ok(())
            })
        })
        .await
    }
}

impl Tx {
    /// Uses an invite token once. Returns `false` if it is unknown, expired or used up.
    pub(crate) async fn use_invite(&mut self, now: Millis, token_hash: [u8; 32]) -> Result<bool, StoreError> {
        let used = Query::new(
            "UPDATE invites SET uses_left = uses_left - 1 \
             WHERE token_hash = ? AND uses_left > 0 AND expires > ?",
        )
        .bind(token_hash.to_vec())
        .bind(sql(now.0))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("use an invite token"))?;
        Ok(used.rows_affected() > 0)
    }
}
