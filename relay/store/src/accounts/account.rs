//! Accounts of this relay: their event chains, aliases and devices.

use std::sync::Arc;

use futures::TryStreamExt as _;
use posthouse_crypto::{Account, event_hash};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::account::{AccountRecord, AliasBinding, Event, EventBody};
use posthouse_spec::cbor::List;
use posthouse_spec::{
    AccountId, AliasName, ChainSeq, DeviceId, EventHash, MailboxSeq, Millis, PublicKey, Signed,
};

use super::admissions::{Entry, EntryRefusal};
use super::checked_chains::{SHORT_CHAIN, validate};
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::recent_queue::QueueEntry;
use crate::engine::record::empty_mailboxes;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{AppendOutcome, RegisterOutcome};

/// A position in an account's chain.
#[derive(Debug)]
pub struct ChainPosition {
    /// Hash of the last event of the chain.
    pub head: EventHash,
    /// The event at the position, if the chain reaches it.
    pub event: Option<Signed<Event>>,
}

impl Store {
    /// Registers an account under an alias. A repeated registration returns the existing binding.
    /// `entry` is what it needs; only a new registration uses that up.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn register(
        &self,
        now: Millis,
        account: &Account,
        name: &AliasName,
        binding: &Signed<AliasBinding>,
        entry: Entry,
    ) -> Result<RegisterOutcome, StoreError> {
        let (account, name, binding) = (account.clone(), name.clone(), binding.clone());
        self.write(move |tx| {
            Box::pin(async move { tx.register(now, &account, &name, &binding, entry).await })
        })
        .await
    }

    /// Returns an account of this relay. Verifies its chain, unless that was done since the last
    /// event.
    ///
    /// # Errors
    /// The database cannot be read, or the stored chain is invalid.
    pub async fn account(&self, account: &AccountId) -> Result<Option<Arc<Account>>, StoreError> {
        let Some((head, seq)) = self.head(account).await? else { return Ok(None) };
        if let Some(known) = self.checked_chains().find(account, &head) {
            return Ok(Some(known));
        }
        let permit = if seq.0 < SHORT_CHAIN as u64 { None } else { self.checked_chains().long_check().await };
        if permit.is_some()
            && let Some((head, _)) = self.head(account).await?
            && let Some(known) = self.checked_chains().find(account, &head)
        {
            return Ok(Some(known));
        }
        let chain = self.chain(account).await?;
        let checked = validate(chain).await.ok_or(StoreError::Closed)?;
        let damaged = |e| StoreError::damaged(format!("the chain of {account}: {e}"));
        let known = Arc::new(checked.map_err(damaged)?);
        self.checked_chains().keep(Arc::clone(&known));
        Ok(Some(known))
    }

    /// Verifies the chain of an account of another relay. Returns `None` if it is invalid. At most
    /// one long chain is verified at a time.
    pub async fn remote_account(&self, account: &AccountId, chain: Vec<Signed<Event>>) -> Option<Account> {
        let _permit =
            if chain.len() <= SHORT_CHAIN { None } else { self.checked_chains().long_check().await };
        validate(chain).await?.ok().filter(|known| known.id() == *account)
    }

    /// Returns the hash and the position of the last event of an account's chain.
    async fn head(&self, account: &AccountId) -> Result<Option<(EventHash, ChainSeq)>, StoreError> {
        let row = Query::new("SELECT head, seq FROM accounts WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find an account"))?;
        row.map(|row| Ok((row.fixed(0, EventHash::from_slice)?, ChainSeq(row.number(1)?)))).transpose()
    }

    /// Returns a position of an account's chain, or `None` if the account is unknown at this relay.
    /// Verifies nothing.
    pub async fn chain_position(
        &self,
        account: &AccountId,
        seq: ChainSeq,
    ) -> Result<Option<ChainPosition>, StoreError> {
        let row = Query::new(
            "SELECT a.head, e.event FROM accounts a LEFT JOIN events e ON e.account = a.account \
             AND e.seq = ? \
             WHERE a.account = ?",
        )
        .bind(sql(seq.0))
        .bind(account.as_bytes().as_slice())
        .fetch_optional(self.readers())
        .await
        .map_err(StoreError::sql("read an account's chain"))?;
        let Some(row) = row else { return Ok(None) };
        let event = row.blob_or_null(1)?.map(|event| Signed::from_bytes(event.into())).transpose();
        let event = event.map_err(|e| StoreError::damaged(e.to_string()))?;
        Ok(Some(ChainPosition { head: row.fixed(0, EventHash::from_slice)?, event }))
    }

    /// Checks whether an account's chain contains a key. A signer of new events must have such a
    /// key, so this cheap check comes before reading the chain.
    pub async fn is_in_chain(&self, account: &AccountId, key: &PublicKey) -> Result<bool, StoreError> {
        let row =
            Query::new("SELECT EXISTS (SELECT 1 FROM events WHERE account = ? AND instr(event, ?) > 0)")
                .bind(account.as_bytes().as_slice())
                .bind(key.as_bytes().as_slice())
                .fetch_one(self.readers())
                .await
                .map_err(StoreError::sql("look for a key in a chain"))?;
        Ok(row.number(0)? > 0)
    }

    /// Returns the account of an alias.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn by_alias(&self, name: &AliasName) -> Result<Option<AccountId>, StoreError> {
        let row = Query::new("SELECT account FROM aliases WHERE name = ?")
            .bind(name.as_str())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find an alias"))?;
        row.map(|row| row.fixed(0, AccountId::from_slice)).transpose()
    }

    /// Returns the alias binding of an account with its chain.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn record(&self, account: &AccountId) -> Result<Option<AccountRecord>, StoreError> {
        let text = "SELECT a.binding, coalesce(p.bot, 0) FROM aliases a LEFT JOIN people p ON p.account = a.account \
                    WHERE a.account = ?";
        let row = Query::new(text)
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find an account's alias"))?;
        let Some(row) = row else { return Ok(None) };
        let damaged = |e: posthouse_spec::Malformed| StoreError::damaged(e.to_string());
        let binding = Signed::from_bytes(row.blob(0)?.into()).map_err(damaged)?;
        let bot = (row.number(1)? != 0).then_some(true);
        let chain = List::new(self.chain(account).await?).map_err(damaged)?;
        Ok(Some(AccountRecord { binding, chain, deleted: None, suspended: None, renamed: None, bot }))
    }

    /// Appends an event to an account's chain, if it extends the stored head. In the same
    /// transaction, revoked devices lose their sessions, mailboxes and key packages, and the
    /// accounts that share a room are notified.
    ///
    /// # Errors
    /// The stored chain is invalid, or the database cannot be written.
    pub async fn append_event(
        &self,
        now: Millis,
        account: &AccountId,
        event: &Signed<Event>,
    ) -> Result<AppendOutcome, StoreError> {
        let Some(known) = self.account(account).await? else { return Ok(AppendOutcome::UnknownAccount) };
        let hash = event_hash(event);
        if known.chain().iter().any(|old| event_hash(old) == hash) {
            return Ok(AppendOutcome::Same);
        }
        let expected = known.head();
        let mut grown = Account::clone(&known);
        if grown.append(event.clone()).is_err() {
            return Ok(AppendOutcome::Conflict);
        }
        let (grown, event) = (Arc::new(grown), event.clone());
        let after = Arc::clone(&grown);
        let outcome = self
            .write(move |tx| Box::pin(async move { tx.append(now, &after, expected, &event).await }))
            .await?;
        if outcome == AppendOutcome::Appended {
            self.checked_chains().keep(grown);
        }
        Ok(outcome)
    }

    /// Returns the stored chain of an account without verifying it. It is empty if the account is
    /// unknown at this relay.
    pub async fn chain(&self, account: &AccountId) -> Result<Vec<Signed<Event>>, StoreError> {
        let doing = "read an account's chain";
        let mut rows = Query::new("SELECT event FROM events WHERE account = ? ORDER BY seq")
            .bind(account.as_bytes().as_slice())
            .fetch(self.readers());
        let mut chain = Vec::new();
        while let Some(row) = rows.try_next().await.map_err(StoreError::sql(doing))? {
            let event =
                Signed::from_bytes(row.blob(0)?.into()).map_err(|e| StoreError::damaged(e.to_string()))?;
            chain.push(event);
        }
        Ok(chain)
    }
}

impl Tx {
    async fn register(
        &mut self,
        now: Millis,
        account: &Account,
        name: &AliasName,
        binding: &Signed<AliasBinding>,
        entry: Entry,
    ) -> Result<RegisterOutcome, StoreError> {
        let id = account.id();
        if let Some((holder, binding)) = self.former_name(name).await? {
            let is_theirs = holder == id && !self.are_deleted(&[id]).await?;
            return Ok(if is_theirs { RegisterOutcome::Same(binding) } else { RegisterOutcome::AliasTaken });
        }
        if self.is_next_name(name).await? {
            return Ok(RegisterOutcome::AliasTaken);
        }
        // An alias belongs to one account, and an account has one alias at this relay. So one row
        // decides.
        let bound = Query::new("SELECT name, account, binding FROM aliases WHERE name = ? OR account = ?")
            .bind(name.as_str())
            .bind(id.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("check whether an alias is free"))?;
        if let Some(row) = bound {
            let same_name = row.text(0)? == name.as_str();
            if !same_name || row.fixed(1, AccountId::from_slice)? != id {
                return Ok(RegisterOutcome::AliasTaken);
            }
            if self.are_deleted(&[id]).await? {
                return Ok(RegisterOutcome::Deleted);
            }
            let binding =
                Signed::from_bytes(row.blob(2)?.into()).map_err(|e| StoreError::damaged(e.to_string()))?;
            return Ok(RegisterOutcome::Same(binding));
        }
        // An account whose name is released is listed under its id.
        if let Ok(other) = name.as_str().parse::<AccountId>() {
            let known =
                Query::new("SELECT 1 FROM aliases WHERE account = ?").bind(other.as_bytes().as_slice());
            if !self.rows("check whether an alias is free", known).await?.is_empty() {
                return Ok(RegisterOutcome::AliasTaken);
            }
        }
        let newcomer = match self.check_entry(now, &id, name, entry).await? {
            Ok(newcomer) => newcomer,
            Err(EntryRefusal::Invite) => return Ok(RegisterOutcome::InvalidInvite),
            Err(EntryRefusal::Admission) => return Ok(RegisterOutcome::NotAdmitted),
            Err(EntryRefusal::Name(only)) => return Ok(RegisterOutcome::OtherName(only)),
            Err(EntryRefusal::Reserved) => return Ok(RegisterOutcome::AliasTaken),
            Err(EntryRefusal::Registered(name)) => return Ok(RegisterOutcome::HasAccount(name)),
            Err(EntryRefusal::Deactivated) => return Ok(RegisterOutcome::Deactivated),
        };
        Query::new("INSERT INTO accounts (account, head, seq, created) VALUES (?,?,?,?)")
            .bind(id.as_bytes().as_slice())
            .bind(account.head().as_bytes().as_slice())
            .bind(sql(account.seq().0))
            .bind(sql(now.0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("store an account"))?;
        self.write_events(account, account.chain()).await?;
        Query::new("INSERT INTO aliases (name, account, binding) VALUES (?,?,?)")
            .bind(name.as_str())
            .bind(id.as_bytes().as_slice())
            .bind(&binding.as_bytes()[..])
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("bind an alias"))?;
        self.sync_devices(account).await?;
        self.welcome_newcomer(now, id, name, newcomer).await?;
        if entry.admission {
            self.finish_entry(&id).await?;
        }
        Ok(RegisterOutcome::Registered)
    }

    async fn append(
        &mut self,
        now: Millis,
        account: &Account,
        expected: EventHash,
        event: &Signed<Event>,
    ) -> Result<AppendOutcome, StoreError> {
        let id = account.id();
        if !self.extend_chain(account, expected, std::slice::from_ref(event)).await? {
            return Ok(AppendOutcome::Conflict);
        }
        self.sync_devices(account).await?;
        // A new device is announced later, when it can be invited.
        if !event.peek().is_ok_and(|event| matches!(event.body, EventBody::AddDevice(_))) {
            self.announce_account(now, &id, None).await?;
        }
        Ok(AppendOutcome::Appended)
    }

    /// Replaces the end of a chain by `events`, if the stored head is `expected`. Returns `false` if the
    /// head is another one or the account is deleted.
    pub(crate) async fn extend_chain(
        &mut self,
        account: &Account,
        expected: EventHash,
        events: &[Signed<Event>],
    ) -> Result<bool, StoreError> {
        let id = account.id();
        if self.has_shut_signer(&id, events).await? {
            return Ok(false);
        }
        let moved = Query::new(
            "UPDATE accounts SET head = ?, seq = ? WHERE account = ? AND head = ? \
             AND account NOT IN (SELECT account FROM deletions)",
        )
        .bind(account.head().as_bytes().as_slice())
        .bind(sql(account.seq().0))
        .bind(id.as_bytes().as_slice())
        .bind(expected.as_bytes().as_slice())
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("update an account's head"))?;
        if moved.rows_affected() == 0 {
            return Ok(false);
        }
        Query::new("DELETE FROM events WHERE account = ? AND seq >= ?")
            .bind(id.as_bytes().as_slice())
            .bind(sql((account.chain().len() - events.len()) as u64))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("delete a losing branch"))?;
        self.write_events(account, events).await?;
        Ok(true)
    }

    /// Checks whether a device that is shut out has signed an event. By revoking itself it would let in a device that it has added.
    ///
    /// A device that a restore has lost may have signed events before it was shut out. Only its revocations count, so that the chain
    /// can come back.
    async fn has_shut_signer(
        &mut self,
        id: &AccountId,
        events: &[Signed<Event>],
    ) -> Result<bool, StoreError> {
        let query = Query::new("SELECT device, active FROM devices WHERE account = ? AND shut IS NOT NULL")
            .bind(id.as_bytes().as_slice());
        for row in self.rows("list the devices that are shut out", query).await? {
            let (device, is_active) = (row.fixed(0, DeviceId::from_slice)?, row.number(1)? != 0);
            let mut signed = events.iter().filter(|event| event.kid().as_bytes() == device.as_bytes());
            if signed.any(|event| {
                is_active || event.peek().is_ok_and(|event| matches!(event.body, EventBody::RevokeDevice(_)))
            }) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Stores the last events of a chain.
    async fn write_events(&mut self, account: &Account, events: &[Signed<Event>]) -> Result<(), StoreError> {
        const INSERT: Batch = Batch {
            head: "INSERT INTO events (account, seq, event) VALUES",
            row: "(?,?,?)",
            tail: "",
            doing: "store an account's events",
        };
        let rows: Vec<_> = events.iter().zip((account.chain().len() - events.len()) as u64..).collect();
        INSERT
            .run(self.conn.tx().await?, &rows, |query, (event, seq)| {
                query.bind(account.id().as_bytes().as_slice()).bind(sql(*seq)).bind(&event.as_bytes()[..])
            })
            .await
    }

    /// Opens the mailboxes of the active devices, and closes those of all others.
    pub(crate) async fn sync_devices(&mut self, account: &Account) -> Result<(), StoreError> {
        let id = account.id();
        // The cached state of the devices is read again below.
        self.flush().await?;
        for keys in account.devices() {
            Query::new(
                "INSERT INTO devices (account, device, active, announced) VALUES (?,?,1,?) \
                 ON CONFLICT (account, device) DO UPDATE SET active = 1, announced = 0 WHERE devices.active = 0",
            )
            .bind(id.as_bytes().as_slice())
            .bind(keys.device.as_bytes().as_slice())
            // Nobody else has to be told about the first device.
            .bind(account.seq() == ChainSeq(0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("create a mailbox"))?;
            self.caches.devices.remove(&MailboxKey { account: id, device: keys.device });
        }
        self.close_mailboxes(&id, |device| !account.is_active(device)).await?;
        self.copy_account(&id).await
    }

    /// Closes the mailboxes of an account's devices for which `goes` is true.
    pub(crate) async fn close_mailboxes(
        &mut self,
        account: &AccountId,
        goes: impl Fn(&DeviceId) -> bool,
    ) -> Result<(), StoreError> {
        self.flush().await?;
        let rows = Query::new("SELECT id, device FROM devices WHERE account = ? AND active = 1")
            .bind(account.as_bytes().as_slice())
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("list an account's devices"))?;
        let mut has_closed = false;
        for row in rows {
            let device = row.fixed(1, DeviceId::from_slice)?;
            if goes(&device) {
                self.close_mailbox(MailboxKey { account: *account, device }, row.row_id(0)?).await?;
                has_closed = true;
            }
        }
        if has_closed { self.restrict_account(account).await } else { Ok(()) }
    }

    async fn close_mailbox(&mut self, who: MailboxKey, device: i64) -> Result<(), StoreError> {
        let doing = "close a revoked device's mailbox";
        self.flush().await?;
        self.caches.devices.remove(&who);
        for text in [
            "UPDATE devices SET active = 0, used = NULL WHERE id = ?",
            "DELETE FROM key_packages WHERE device = ?",
            "UPDATE withheld SET body = NULL WHERE device = ?",
        ] {
            Query::new(text)
                .bind(device)
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
        }
        for text in [
            "DELETE FROM wakes WHERE account = ? AND device = ?",
            "DELETE FROM notices_read WHERE account = ? AND device = ?",
        ] {
            let delete = Query::new(text).bind(who.account.as_bytes().as_slice());
            let delete = delete.bind(who.device.as_bytes().as_slice());
            delete.execute(self.conn.tx().await?).await.map_err(StoreError::sql(doing))?;
        }
        let everything = [(device, MailboxSeq(u64::MAX))];
        self.pending.unreferenced.extend(empty_mailboxes(self.conn.tx().await?, &everything).await?);
        self.notifications.revoked.push(who);
        // Items that the same transaction has added must not be delivered any more.
        self.notifications.delivered.push(QueueEntry { queue: who, at: u64::MAX, item: None });
        self.end_sessions(who).await
    }
}
