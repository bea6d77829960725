//! Replacement of an account's chain by a better one, with which the account may leave or return.
//!
//! An account that has left keeps its name and its record, which leads to the new home. Its devices
//! can empty their mailboxes for [`KEEP_MAILBOXES_MS`], but cannot send.

use std::sync::Arc;

use posthouse_crypto::Account;
use posthouse_crypto::room::inspect_key_package;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::account::EventBody;
use posthouse_spec::{AccountId, Domain, KeyPackageHash, Millis, Signed};

use crate::blocking;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::AppendOutcome;

/// Time for which an account that has left keeps its mailboxes, milliseconds: 30 days.
const KEEP_MAILBOXES_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// Ends what would let an account that has left be invited, or go on without noticing. It can no longer claim a new name, either.
const LEAVE: [&str; 3] = [
    "DELETE FROM next_names WHERE account = ?",
    "DELETE FROM sessions WHERE account = ?",
    "DELETE FROM key_packages WHERE device IN (SELECT id FROM devices WHERE account = ?)",
];
/// Forgets the earlier stay of an account that returns. Its devices count from the beginning.
const RETURN: [&str; 5] = [
    "DELETE FROM moves WHERE account = ?",
    "DELETE FROM device_state WHERE device IN (SELECT id FROM devices WHERE account = ?)",
    "DELETE FROM submit_windows WHERE device IN (SELECT id FROM devices WHERE account = ?)",
    "DELETE FROM slots WHERE device IN (SELECT id FROM devices WHERE account = ?)",
    "UPDATE items SET submitter = NULL, number = NULL WHERE submitter IN (SELECT id FROM devices WHERE account = ?)",
];
const DELETE_KEY_PACKAGES: Batch = Batch {
    head: "DELETE FROM key_packages WHERE device IN (SELECT id FROM devices WHERE account = ?) AND hash IN (",
    row: "?",
    tail: ")",
    doing: "delete the key packages of a losing branch",
};

fn find_move(account: &AccountId) -> Query {
    Query::new("SELECT home FROM moves WHERE account = ?").bind(account.as_bytes().as_slice())
}

impl Store {
    /// Returns the new home of an account that has left this relay.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn moved_to(&self, account: &AccountId) -> Result<Option<Domain>, StoreError> {
        let row = find_move(account).fetch_optional(self.readers()).await;
        row.map_err(StoreError::sql("check whether an account has moved"))?
            .map(|row| row.domain(0))
            .transpose()
    }

    /// Checks whether a device without a mailbox has lost it only because its account has moved.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn has_only_moved(&self, who: &MailboxKey) -> Result<bool, StoreError> {
        if !self.layout().is_shard() {
            return Ok(self
                .account(&who.account)
                .await?
                .is_some_and(|account| account.is_active(&who.device)));
        }
        // A shard has no chains. If the device was revoked as well, it learns that when it logs in again.
        let query = Query::new(
            "SELECT 1 FROM devices d WHERE account = ? AND device = ? \
             AND (active = 1 OR EXISTS (SELECT 1 FROM moves m WHERE m.account = d.account))",
        );
        let query = query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice());
        Ok(!self.rows("check whether an account has moved", query).await?.is_empty())
    }

    /// Replaces the chain `old` by `new`, if `old` is still the stored one. The caller has checked
    /// that `new` is better. All who share a room with the account are notified.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn replace_chain(
        &self,
        now: Millis,
        old: Arc<Account>,
        new: Arc<Account>,
    ) -> Result<AppendOutcome, StoreError> {
        let is_fork = old.common_events(&new) < old.chain().len();
        let stale = if is_fork { self.key_packages_outside(Arc::clone(&new)).await? } else { Vec::new() };
        let after = Arc::clone(&new);
        let outcome = self
            .write(move |tx| Box::pin(async move { tx.replace_chain(now, &old, &after, &stale).await }))
            .await?;
        if outcome == AppendOutcome::Appended {
            self.checked_chains().keep(new);
        }
        Ok(outcome)
    }

    /// Closes the mailboxes of accounts that have left long enough ago.
    pub(crate) async fn expire_moves(&self, now: Millis) -> Result<(), StoreError> {
        let rows = Query::new(
            "SELECT account FROM moves m WHERE since < ? \
             AND EXISTS (SELECT 1 FROM devices d WHERE d.account = m.account AND d.active = 1)",
        )
        .bind(sql(now.0.saturating_sub(KEEP_MAILBOXES_MS)))
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the accounts that have left"))?;
        for row in rows {
            let account = row.fixed(0, AccountId::from_slice)?;
            self.write(move |tx| {
                Box::pin(async move {
                    // It may have returned since the list was read.
                    let is_away = tx.has_moved(&account).await?;
                    tx.close_mailboxes(&account, |_| is_away).await
                })
            })
            .await?;
        }
        Ok(())
    }

    /// Returns the account's key packages whose claims name an event that this chain lacks.
    async fn key_packages_outside(&self, account: Arc<Account>) -> Result<Vec<KeyPackageHash>, StoreError> {
        let _permit = self.checked_chains().long_check().await;
        let rows = Query::new(
            "SELECT key_package FROM key_packages k JOIN devices d ON d.id = k.device WHERE d.account = ?",
        )
        .bind(account.id().as_bytes().as_slice())
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("read an account's key packages"))?;
        let stored = rows.into_iter().map(|row| row.blob(0)).collect::<Result<Vec<_>, _>>()?;
        let outside = blocking::run(move || {
            let all = stored.iter().flat_map(|bytes| inspect_key_package(bytes));
            all.filter(|it| !account.held(&it.claim.device, it.claim.seq, &it.claim.head))
                .map(|it| it.hash)
                .collect()
        });
        outside.await.map_err(|_| StoreError::Closed)
    }
}

impl Tx {
    /// Checks whether an account has left this relay.
    pub(crate) async fn has_moved(&mut self, account: &AccountId) -> Result<bool, StoreError> {
        let row = find_move(account).fetch_optional(self.conn.tx().await?).await;
        Ok(row.map_err(StoreError::sql("check whether an account has moved"))?.is_some())
    }

    async fn replace_chain(
        &mut self,
        now: Millis,
        old: &Account,
        new: &Account,
        stale: &[KeyPackageHash],
    ) -> Result<AppendOutcome, StoreError> {
        let (id, common) = (new.id(), old.common_events(new));
        let branch = &new.chain()[common..];
        if !self.extend_chain(new, old.head(), branch).await? {
            return Ok(AppendOutcome::Conflict);
        }
        let of_account = |query: Query| query.bind(id.as_bytes().as_slice());
        DELETE_KEY_PACKAGES
            .fetch_with(self.conn.tx().await?, of_account, stale, |query, hash| {
                query.bind(hash.as_bytes().as_slice())
            })
            .await?;
        // This relay may have been down all the time that the account was elsewhere.
        let was_away = *old.home() != self.own
            || branch.iter().flat_map(Signed::peek).any(|event| matches!(event.body, EventBody::SetHome(_)));
        if *new.home() != self.own {
            self.leave(now, new).await?;
        } else if was_away {
            self.close_mailboxes(&id, |_| true).await?;
            for text in RETURN {
                self.run_with_id(text.to_owned(), id.as_bytes(), "take an account back").await?;
            }
            self.caches.slots.clear();
            self.forget_at_shards(&id, Vec::new()).await?;
        }
        self.sync_devices(new).await?;
        // Clients ignore a position that they have, and the losing branch may have been longer.
        let seq = if common < old.chain().len() { old.seq().max(new.seq()).next() } else { new.seq() };
        self.announce_position(now, &id, seq, None).await?;
        Ok(AppendOutcome::Appended)
    }

    async fn leave(&mut self, now: Millis, account: &Account) -> Result<(), StoreError> {
        let (id, doing) = (account.id(), "record that an account has left");
        Query::new(
            "INSERT INTO moves (account, home, since) VALUES (?,?,?) \
             ON CONFLICT (account) DO UPDATE SET home = excluded.home",
        )
        .bind(id.as_bytes().as_slice())
        .bind(account.home().as_str())
        .bind(sql(now.0))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql(doing))?;
        for text in LEAVE {
            self.run_with_id(text.to_owned(), id.as_bytes(), doing).await?;
        }
        self.restrict_account(&id).await
    }
}
