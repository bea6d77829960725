//! Deletion of accounts. Removes everything, except for what reserves the alias, proves the
//! deletion, or belongs to rooms with other accounts.
//!
//! These parts stay: the alias with its binding; the chain; the row ids of the devices, because
//! notices about their last messages refer to them; and the rosters of rooms with other accounts,
//! until a member's client has removed the devices.
//!
//! After a deletion by the owner, more stays until the operator deletes the account too: its files until they
//! expire, because its last messages refer to them, and open reports about it, so that a deletion does not end a report.

use posthouse_crypto::{Account, sha256};
use posthouse_spec::account::{AccountDeletion, Event, KeyClaim};
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};
use sqlx::AssertSqlSafe;

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::people::PersonKey;

/// SQL condition: a column contains the row id of a device of the account.
macro_rules! devices_of_account {
    () => {
        "IN (SELECT id FROM devices WHERE account = ?1)"
    };
}

/// Tables with rows that are deleted with an account, and the condition of these rows. The
/// mailboxes are empty by then.
pub(crate) const ROWS_OF_ACCOUNT: &[(&str, &str)] = &[
    ("sessions", "account = ?1"),
    ("suspensions", "account = ?1"),
    ("moves", "account = ?1"),
    ("next_names", "account = ?1"),
    ("media_quotas", "account = ?1"),
    ("activity", "account = ?1"),
    ("codes", "account = ?1"),
    ("admissions", "account = ?1"),
    ("identities", "account = ?1"),
    ("notices", "account = ?1"),
    ("notices_read", "account = ?1"),
    ("wakes", "account = ?1"),
    ("exclusions", "account = ?1"),
    ("reports", "by_account = ?1 OR (about_account = ?1 AND closed IS NOT NULL)"),
    ("blocks", "by_account = ?1 OR account = ?1"),
    ("tickets", "account = ?1 OR claimant = ?1"),
    ("key_packages", concat!("device ", devices_of_account!())),
    ("slots", concat!("device ", devices_of_account!())),
    ("device_state", concat!("device ", devices_of_account!())),
    ("submit_windows", concat!("device ", devices_of_account!())),
    ("withheld", concat!("device ", devices_of_account!())),
];

/// What only a deletion by the operator removes. The files expire, so that they are deleted even if the relay does not
/// run now, or stops before it has deleted them.
const BY_OPERATOR: [&str; 2] =
    ["DELETE FROM reports WHERE about_account = ?1", "UPDATE blob_leases SET expires = 0 WHERE account = ?1"];

/// Tables whose rows are deleted with a room that no other account is in. A table comes before
/// those that it references.
pub(crate) const TABLES_OF_ROOM: &[&str] = &[
    "aside",
    "digest_keys",
    "evidence",
    "exclusions",
    "forks",
    "open_ends",
    "commits",
    "group_infos",
    "snapshots",
    "slots",
    "members",
    "rooms",
];

/// A request to delete an account.
#[derive(Debug, Clone, Default)]
pub struct Deletion {
    /// Request signed by the owner. Absent if the operator deletes the account.
    pub wish: Option<Signed<AccountDeletion>>,
    /// Events that revoke the account's devices, in the order of the chain.
    pub events: Vec<Signed<Event>>,
}

/// A deleted account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeletedAccount {
    /// Time of the deletion.
    pub at: Millis,
    /// Request signed by the owner. Absent if the operator has deleted the account.
    pub wish: Option<Signed<AccountDeletion>>,
}

/// Result of a deletion.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DeleteOutcome {
    /// The account is deleted, also if it was before.
    Deleted(DeletedAccount),
    /// The events do not extend the stored head.
    Conflict,
    /// The account is unknown at this relay.
    UnknownAccount,
}

const FIND_DELETION: &str = "SELECT deleted, wish FROM deletions WHERE account = ?";

fn deleted_account(row: &Row) -> Result<DeletedAccount, StoreError> {
    let wish = row.blob_or_null(1)?.map(|bytes| Signed::from_bytes(bytes.into())).transpose();
    Ok(DeletedAccount {
        at: Millis(row.number(0)?),
        wish: wish.map_err(|fault| StoreError::damaged(fault.to_string()))?,
    })
}

impl Store {
    /// Returns the deletion of an account, or `None` if the account exists or is unknown.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn deletion(&self, account: &AccountId) -> Result<Option<DeletedAccount>, StoreError> {
        let row = Query::new(FIND_DELETION)
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("check whether an account is deleted"))?;
        row.as_ref().map(deleted_account).transpose()
    }

    /// Deletes an account and its data, and notifies all who share a room with it. Repeating it
    /// changes nothing, except that the operator removes what a deletion by the owner has left.
    ///
    /// # Errors
    /// The stored chain is invalid, or the database cannot be written.
    pub async fn delete_account(
        &self,
        now: Millis,
        account: &AccountId,
        deletion: Deletion,
    ) -> Result<DeleteOutcome, StoreError> {
        let Some(known) = self.account(account).await? else { return Ok(DeleteOutcome::UnknownAccount) };
        let mut known = Account::clone(&known);
        if deletion.wish.is_some()
            && let Some(before) = self.deletion(account).await?
        {
            return Ok(DeleteOutcome::Deleted(before));
        }
        let before = known.head();
        for event in &deletion.events {
            if known.extend(event.clone()).is_err() {
                return Ok(DeleteOutcome::Conflict);
            }
        }
        let outcome = self
            .write(move |tx| {
                Box::pin(async move {
                    if !deletion.events.is_empty()
                        && !tx.extend_chain(&known, before, &deletion.events).await?
                    {
                        return Ok(DeleteOutcome::Conflict);
                    }
                    tx.delete_account(now, &known, deletion.wish).await.map(DeleteOutcome::Deleted)
                })
            })
            .await?;
        // Truncates the write-ahead log, which still contains the deleted rows.
        self.checkpoint().await;
        Ok(outcome)
    }
}

impl Tx {
    /// Returns the reason if nobody receives the messages of a direct chat: the local account on
    /// the other side of `from` was deleted, or has left long ago.
    pub(crate) async fn why_nobody_reads(
        &mut self,
        room: RoomId,
        from: Option<&AccountId>,
    ) -> Result<Option<&'static str>, StoreError> {
        let own = self.own.clone();
        let entry = self.room(room).await?.filter(|entry| entry.context.kind == RoomKind::Direct);
        let Some(roster) = entry.map(|entry| entry.roster.clone()) else { return Ok(None) };
        let mut there = roster.mailboxes(&own);
        there.retain(|who| Some(&who.account) != from && self.knows(&who.account));
        let accounts: Vec<AccountId> = there.iter().map(|who| who.account).collect();
        let Some(account) = accounts.first() else { return Ok(None) };
        if !self.existing(there).await?.is_empty() {
            return Ok(None);
        }
        if self.are_deleted(&accounts).await? {
            return Ok(Some("the account was deleted, so nobody reads messages to it"));
        }
        Ok(self
            .has_moved(account)
            .await?
            .then_some("the account has moved to another relay; look it up again"))
    }

    /// Checks whether all of these accounts were deleted. Returns `false` for an empty list.
    pub(crate) async fn are_deleted(&mut self, accounts: &[AccountId]) -> Result<bool, StoreError> {
        for account in accounts {
            let row = Query::new(FIND_DELETION)
                .bind(account.as_bytes().as_slice())
                .fetch_optional(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("check whether an account is deleted"))?;
            if row.is_none() {
                return Ok(false);
            }
        }
        Ok(!accounts.is_empty())
    }

    pub(crate) async fn delete_account(
        &mut self,
        now: Millis,
        account: &Account,
        wish: Option<Signed<AccountDeletion>>,
    ) -> Result<DeletedAccount, StoreError> {
        let (id, doing) = (account.id(), "delete an account");
        if wish.is_none() {
            for text in BY_OPERATOR {
                self.run_with_id(text.to_owned(), id.as_bytes(), doing).await?;
            }
        }
        self.remove_from_audit_log(&id).await?;
        let row = Query::new(FIND_DELETION)
            .bind(id.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        if let Some(row) = row {
            self.restrict_account(&id).await?;
            return deleted_account(&row);
        }
        self.close_mailboxes(&id, |_| true).await?;
        self.forget_claims(&id).await?;
        if let Some(person) = self.person(PersonKey::Account(&id)).await? {
            self.forget_person(&person.id).await?;
        }
        self.run_with_id("DELETE FROM listings WHERE account = ?1".to_owned(), id.as_bytes(), doing).await?;
        let blockers = self.blockers_at_shards(&id).await?;
        for (table, which) in ROWS_OF_ACCOUNT {
            self.run_with_id(format!("DELETE FROM {table} WHERE {which}"), id.as_bytes(), doing).await?;
        }
        // The last messages are still delivered, but no sender is left for notices about them.
        let unnamed = concat!(
            "UPDATE items SET submitter = NULL, number = NULL WHERE submitter ",
            devices_of_account!()
        );
        self.run_with_id(unnamed.to_owned(), id.as_bytes(), doing).await?;
        self.delete_rooms_without_others(&id).await?;
        Query::new("INSERT INTO deletions (account, deleted, wish) VALUES (?,?,?)")
            .bind(id.as_bytes().as_slice())
            .bind(sql(now.0))
            .bind(wish.as_ref().map(|wish| wish.as_bytes().to_vec()))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        self.restrict_account(&id).await?;
        for blocker in blockers {
            self.copy_account(&blocker).await?;
        }
        self.announce_state(now, &id).await?;
        Ok(DeletedAccount { at: now, wish })
    }

    pub(crate) async fn run_with_id(
        &mut self,
        text: String,
        id: &[u8; 32],
        doing: &'static str,
    ) -> Result<(), StoreError> {
        let conn = self.conn.tx().await?;
        Query::new(AssertSqlSafe(text))
            .bind(id.to_vec())
            .execute(conn)
            .await
            .map_err(StoreError::sql(doing))?;
        Ok(())
    }

    /// Returns the accounts whose copies in shards say that they have blocked this one.
    async fn blockers_at_shards(&mut self, account: &AccountId) -> Result<Vec<AccountId>, StoreError> {
        if !self.layout.owns_shards() {
            return Ok(Vec::new());
        }
        let query =
            Query::new("SELECT by_account FROM blocks WHERE account = ?").bind(account.as_bytes().as_slice());
        self.rows("look for blocks", query)
            .await?
            .iter()
            .map(|row| row.fixed(0, AccountId::from_slice))
            .collect()
    }

    /// Deletes the stored answers to claims of the account's key packages and to its own claims.
    async fn forget_claims(&mut self, account: &AccountId) -> Result<(), StoreError> {
        let doing = "delete the claims of an account";
        let rows = Query::new("SELECT claim FROM tickets WHERE account = ?1 OR claimant = ?1")
            .bind(account.as_bytes().as_slice())
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        for row in rows {
            let claim: Signed<KeyClaim> = Signed::from_bytes(row.blob(0)?.into())
                .map_err(|fault| StoreError::damaged(fault.to_string()))?;
            let hash = sha256(claim.payload_bytes());
            self.run_with_id("DELETE FROM claims WHERE claim_hash = ?1".to_owned(), &hash, doing).await?;
        }
        Ok(())
    }

    /// Deletes the rooms that only a deleted account is in, and makes the shards forget the account.
    ///
    /// A room with an open end stays until the end is announced, because messages may still be on their way to its former members.
    pub(crate) async fn delete_rooms_without_others(
        &mut self,
        account: &AccountId,
    ) -> Result<(), StoreError> {
        let rooms = self.rooms_without_others(account).await?;
        for room in &rooms {
            for table in TABLES_OF_ROOM {
                let delete = format!("DELETE FROM {table} WHERE room = ?1");
                self.run_with_id(delete, room.as_bytes(), "delete an account's room").await?;
            }
        }
        // Cached rooms contain rosters and the effect of blocks.
        self.caches.rooms.clear();
        self.caches.slots.clear();
        (self.caches.deferred, self.caches.deferred_by_origin) = Default::default();
        self.forget_at_shards(account, rooms).await
    }

    /// Returns the rooms that no other account is in, and that have no open end.
    async fn rooms_without_others(&mut self, account: &AccountId) -> Result<Vec<RoomId>, StoreError> {
        let rows = Query::new(
            "SELECT DISTINCT m.room FROM members m \
             WHERE m.account = ?1 AND m.to_epoch IS NULL AND NOT EXISTS \
             (SELECT 1 FROM members o WHERE o.room = m.room AND o.to_epoch IS NULL AND o.account <> ?1) \
             AND NOT EXISTS (SELECT 1 FROM open_ends e WHERE e.room = m.room)",
        )
        .bind(account.as_bytes().as_slice())
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("find the rooms without other accounts"))?;
        rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect()
    }
}
