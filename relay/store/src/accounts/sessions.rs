//! Sessions. Only the hashes of their tokens are stored.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, DeviceId, Millis};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::lookup::LookupStatement;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{Session, SessionOutcome};

/// SQL condition: the operator has shut out the device `d`, or another one that could have linked it since, and has not
/// let `d` in.
macro_rules! is_shut {
    () => {
        "EXISTS (SELECT 1 FROM devices s WHERE s.account = d.account AND s.active = 1 AND s.shut IS NOT NULL \
         AND (s.id = d.id OR (d.id > s.shut AND d.let_in = 0)))"
    };
}
pub(super) use is_shut;

const SESSIONS: LookupStatement<[u8; 32], Session> = LookupStatement {
    batch: Batch {
        head: "SELECT token_hash, account, device, expires FROM sessions WHERE token_hash IN (",
        row: "?",
        tail: ")",
        doing: "find a session",
    },
    bind: |query, token_hash| query.bind(token_hash.as_slice()),
    read: |row| {
        let who = MailboxKey {
            account: row.fixed(1, AccountId::from_slice)?,
            device: row.fixed(2, DeviceId::from_slice)?,
        };
        Ok((row.fixed(0, |hash| hash.try_into().ok())?, Session { who, expires: Millis(row.number(3)?) }))
    },
};

const SHUT_DEVICES: LookupStatement<MailboxKey, ()> = LookupStatement {
    batch: Batch {
        head: "SELECT d.account, d.device FROM (VALUES",
        row: "(?,?)",
        tail: concat!(
            ") AS wanted CROSS JOIN devices d WHERE d.account = column1 AND d.device = column2 AND d.active = 1 AND ",
            is_shut!()
        ),
        doing: "check whether a device is shut out",
    },
    bind: |query, who| query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice()),
    read: |row| {
        let (account, device) = (row.fixed(0, AccountId::from_slice)?, row.fixed(1, DeviceId::from_slice)?);
        Ok((MailboxKey { account, device }, ()))
    },
};

impl Store {
    /// Opens a session, if the device is active and its account not suspended within this transaction. So
    /// no session outlives a revocation or a suspension. Deletes the expired sessions of the device.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn put_session(
        &self,
        now: Millis,
        token_hash: [u8; 32],
        who: MailboxKey,
        expires: Millis,
    ) -> Result<SessionOutcome, StoreError> {
        self.queue(move |tx| Box::pin(async move { tx.put_session(now, token_hash, who, expires).await }))
            .await
    }

    /// Returns the session of a token, if it has not expired.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn session(&self, token_hash: [u8; 32], now: Millis) -> Result<Option<Session>, StoreError> {
        let session = self.lookups().sessions.find(self.readers(), &SESSIONS, token_hash).await?;
        Ok(session.filter(|session| session.expires > now))
    }

    /// Shuts a device out until it is revoked, or lets it in, even if it was added after another one was shut out.
    /// The caller closes its connection. For a device that the account's chain lacks, this takes effect when the chain adds it.
    pub async fn shut_device(&self, who: MailboxKey, shut: bool) -> Result<(), StoreError> {
        let inactive = Query::new(
            "INSERT INTO devices (account, device, active) VALUES (?,?,0) ON CONFLICT (account, device) DO NOTHING",
        );
        let inactive =
            inactive.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice());
        let query = Query::new(
            "UPDATE devices SET shut = CASE WHEN ? = 1 THEN coalesce(shut, (SELECT max(id) FROM devices)) END, \
             let_in = ? WHERE account = ? AND device = ?",
        );
        let query = query
            .bind(shut)
            .bind(!shut)
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice());
        self.write(move |tx| {
            Box::pin(async move {
                tx.rows("note a device", inactive).await?;
                tx.rows("shut a device out", query).await?;
                tx.restrict_account(&who.account).await?;
                tx.end_sessions(who).await
            })
        })
        .await
    }

    /// Checks whether a device is shut out only because it was added after another one was.
    pub async fn waits_to_be_let_in(&self, who: MailboxKey) -> Result<bool, StoreError> {
        let query = Query::new(concat!(
            "SELECT 1 FROM devices d WHERE account = ? AND device = ? AND active = 1 AND shut IS NULL AND ",
            is_shut!()
        ));
        let query = query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice());
        Ok(!self.rows("check whether a device is shut out", query).await?.is_empty())
    }

    /// Returns up to `max` of the devices that wait to be let in, oldest first.
    pub async fn waiting_devices(&self, max: u32) -> Result<Vec<MailboxKey>, StoreError> {
        let query = Query::new(concat!(
            "SELECT account, device FROM devices d WHERE active = 1 AND shut IS NULL \
             AND account IN (SELECT account FROM devices WHERE shut IS NOT NULL) AND ",
            is_shut!(),
            " ORDER BY id LIMIT ?"
        ));
        let rows =
            self.rows("list the devices that wait to be let in", query.bind(sql(u64::from(max)))).await?;
        rows.iter()
            .map(|row| {
                let account = row.fixed(0, AccountId::from_slice)?;
                Ok(MailboxKey { account, device: row.fixed(1, DeviceId::from_slice)? })
            })
            .collect()
    }

    /// Checks whether a device is among the [`Store::shut_devices`].
    pub async fn is_shut(&self, who: MailboxKey) -> Result<bool, StoreError> {
        Ok(self.lookups().shut_devices.find(self.readers(), &SHUT_DEVICES, who).await?.is_some())
    }

    /// Returns the devices of an account that are shut out. Those that were added since are among them, until they are let in.
    pub async fn shut_devices(&self, account: &AccountId) -> Result<Vec<DeviceId>, StoreError> {
        let query = Query::new(concat!(
            "SELECT device FROM devices d WHERE account = ? AND active = 1 AND ",
            is_shut!()
        ));
        let rows = self
            .rows("list the devices that are shut out", query.bind(account.as_bytes().as_slice()))
            .await?;
        rows.iter().map(|row| row.fixed(0, DeviceId::from_slice)).collect()
    }

    /// Ends all sessions of a device.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn end_sessions(&self, who: MailboxKey) -> Result<(), StoreError> {
        self.write(move |tx| Box::pin(async move { tx.end_sessions(who).await })).await
    }
}

impl Tx {
    async fn put_session(
        &mut self,
        now: Millis,
        token_hash: [u8; 32],
        who: MailboxKey,
        expires: Millis,
    ) -> Result<SessionOutcome, StoreError> {
        let kept = Query::new(concat!(
            "INSERT INTO sessions (token_hash, account, device, expires) \
             SELECT ?, account, device, ? FROM devices d WHERE account = ? AND device = ? AND active = 1 \
             AND account NOT IN (SELECT account FROM suspensions) AND NOT ",
            is_shut!()
        ))
        .bind(token_hash.to_vec())
        .bind(sql(expires.0))
        .bind(who.account.as_bytes().as_slice())
        .bind(who.device.as_bytes().as_slice())
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store a session"))?;
        if kept.rows_affected() == 0 {
            return Ok(SessionOutcome::NotActive);
        }
        Query::new("DELETE FROM sessions WHERE account = ? AND device = ? AND expires <= ?")
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .bind(sql(now.0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("delete expired sessions"))?;
        self.record_activity(now, who).await?;
        Ok(SessionOutcome::Opened)
    }

    /// Returns the active devices of an account that must not be connected.
    pub(crate) async fn barred_devices(
        &mut self,
        account: &AccountId,
    ) -> Result<Vec<MailboxKey>, StoreError> {
        let query = Query::new(concat!(
            "SELECT device FROM devices d WHERE account = ? AND active = 1 \
             AND (EXISTS (SELECT 1 FROM suspensions u WHERE u.account = d.account) OR ",
            is_shut!(),
            ")"
        ));
        let rows = self
            .rows("list the devices that are shut out", query.bind(account.as_bytes().as_slice()))
            .await?;
        rows.iter()
            .map(|row| Ok(MailboxKey { account: *account, device: row.fixed(0, DeviceId::from_slice)? }))
            .collect()
    }

    pub(crate) async fn end_sessions(&mut self, who: MailboxKey) -> Result<(), StoreError> {
        Query::new("DELETE FROM sessions WHERE account = ? AND device = ?")
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("end sessions"))?;
        Ok(())
    }
}
