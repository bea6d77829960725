//! Statistics of accounts and devices for the operator.

use std::collections::HashMap;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, AliasName, DeviceId, Millis};

use super::suspensions::Suspension;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::Part;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Maximum number of accounts in one statement. A power of two.
const MAX_ACCOUNTS: usize = 256;

const WAITING: Batch = Batch {
    head: "SELECT a.account, (SELECT count(*) FROM devices d JOIN mailbox m ON m.device = d.id WHERE d.account = a.account) \
           FROM accounts a WHERE a.account IN (",
    row: "?",
    tail: ")",
    doing: "count the waiting items",
};

/// Which accounts to count.
#[derive(Debug, Clone, Default)]
pub struct AccountFilter {
    /// This account alone.
    pub account: Option<AccountId>,
    /// Those whose name contains this text.
    pub search: String,
    /// Those whose name comes after this one in the alphabet.
    pub after: String,
    /// At most so many.
    pub limit: Option<u32>,
}

/// Numbers about the whole relay.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RelayCount {
    /// Accounts that are not deleted.
    pub accounts: u64,
    /// Accounts that are suspended.
    pub suspended: u64,
    /// Accounts that were connected on this day or the day before, in the last 7, and in the last 30 days.
    pub active: [u64; 3],
    /// Active devices.
    pub devices: u64,
    /// Rooms in which users of this relay are.
    pub rooms: u64,
}

/// Statistics of an account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AccountCount {
    /// The account.
    pub account: AccountId,
    /// Alias of the account.
    pub name: AliasName,
    /// Time of the registration.
    pub created: Millis,
    /// Number of active devices.
    pub devices: u64,
    /// Number of rooms.
    pub rooms: u64,
    /// Time of the deletion, and whether the owner requested it.
    pub deleted: Option<(Millis, bool)>,
    /// The suspension, if there is one.
    pub suspended: Option<Suspension>,
    /// The relay to which it has moved.
    pub moved_to: Option<String>,
    /// Bytes of the files that the account keeps.
    pub files: u64,
    /// Bytes that it may keep, if the operator has set that for it.
    pub files_quota: Option<u64>,
    /// Start of the last day on which a device was connected.
    pub active: Option<Millis>,
}

/// What waits for a device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceCount {
    /// The device.
    pub device: DeviceId,
    /// Number of waiting items.
    pub waiting: u64,
    /// Bytes of the waiting items.
    pub bytes: u64,
}

/// An active device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceUse {
    /// The device.
    pub device: DeviceId,
    /// Start of the last day on which it was connected.
    pub used: Option<Millis>,
}

impl Store {
    /// Returns the name of an account.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn name_of(&self, account: &AccountId) -> Result<Option<String>, StoreError> {
        let row = Query::new("SELECT name FROM aliases WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find the name of an account"))?;
        row.map_or(Ok(None), |row| row.text_or_null(0))
    }

    /// Returns accounts, also deleted ones, ordered by alias.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn count_accounts(&self, filter: &AccountFilter) -> Result<Vec<AccountCount>, StoreError> {
        let rows = Query::new(
            "SELECT a.account, n.name, a.created, \
             (SELECT count(*) FROM devices d WHERE d.account = a.account AND d.active = 1), \
             (SELECT count(DISTINCT m.room) FROM members m \
             WHERE m.account = a.account AND m.to_epoch IS NULL), \
             x.deleted, x.wish IS NOT NULL, s.since, s.reason, coalesce(u.bytes, 0), q.bytes, y.day, v.home \
             FROM aliases n JOIN accounts a ON a.account = n.account \
             LEFT JOIN deletions x ON x.account = a.account \
             LEFT JOIN suspensions s ON s.account = a.account \
             LEFT JOIN blob_usage u ON u.account = a.account \
             LEFT JOIN media_quotas q ON q.account = a.account \
             LEFT JOIN activity y ON y.account = a.account \
             LEFT JOIN moves v ON v.account = a.account \
             WHERE n.name > ?2 AND (?3 = '' OR instr(n.name, ?3) > 0) \
             AND (?1 IS NULL OR n.name = (SELECT name FROM aliases WHERE account = ?1)) \
             ORDER BY n.name LIMIT ?4",
        )
        .bind(filter.account.map(|account| account.as_bytes().to_vec()))
        .bind(&filter.after)
        .bind(&filter.search)
        .bind(filter.limit.map_or(i64::MAX, i64::from))
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("count the accounts"))?;
        let count = |row: &Row| {
            let name = row.text_or_null(1)?.and_then(|name| name.parse().ok());
            let time = |column| Ok(row.row_id_or_null(column)?.map(i64::unsigned_abs));
            let by_owner = row.row_id(6)? != 0;
            let reason = row.text_or_null(8)?;
            Ok(AccountCount {
                account: row.fixed(0, AccountId::from_slice)?,
                name: name.ok_or_else(|| StoreError::damaged("an invalid alias"))?,
                created: Millis(row.number(2)?),
                devices: row.number(3)?,
                rooms: row.number(4)?,
                deleted: time(5)?.map(|at| (Millis(at), by_owner)),
                suspended: time(7)?.map(|since| Suspension { since: Millis(since), reason }),
                moved_to: row.text_or_null(12)?,
                files: row.number(9)?,
                files_quota: time(10)?,
                active: time(11)?.map(|day| Millis(day * DAY_MS)),
            })
        };
        rows.iter().map(count).collect()
    }

    /// Counts accounts, devices and rooms.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn count_all(&self, now: Millis) -> Result<RelayCount, StoreError> {
        let row = Query::new(
            "SELECT (SELECT count(*) FROM aliases) - (SELECT count(*) FROM deletions), \
             (SELECT count(*) FROM suspensions), \
             (SELECT count(*) FROM activity WHERE day >= ?1 - 1), \
             (SELECT count(*) FROM activity WHERE day > ?1 - 7), \
             (SELECT count(*) FROM activity WHERE day > ?1 - 30), \
             (SELECT count(*) FROM devices WHERE active = 1), \
             (SELECT count(*) FROM rooms WHERE active = 1)",
        )
        .bind(sql(now.0 / DAY_MS))
        .fetch_one(self.readers())
        .await
        .map_err(StoreError::sql("count the accounts"))?;
        Ok(RelayCount {
            accounts: row.number(0)?,
            suspended: row.number(1)?,
            active: [row.number(2)?, row.number(3)?, row.number(4)?],
            devices: row.number(5)?,
            rooms: row.number(6)?,
        })
    }

    /// Counts the items in the mailboxes of this part.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn count_all_waiting(&self) -> Result<u64, StoreError> {
        let row = Query::new("SELECT count(*) FROM mailbox").fetch_one(self.settled().await?).await;
        row.map_err(StoreError::sql(WAITING.doing))?.number(0)
    }

    /// Counts the items that wait in this part for each of these accounts, in their order.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn count_waiting(&self, accounts: &[AccountId]) -> Result<Vec<u64>, StoreError> {
        let (readers, mut counts) = (self.settled().await?, HashMap::new());
        for batch in accounts.chunks(MAX_ACCOUNTS) {
            // Accounts are repeated up to a power of two, so that few statements are prepared.
            let size = batch.len().next_power_of_two();
            let mut query = WAITING.query(size);
            for account in batch.iter().cycle().take(size) {
                query = query.bind(account.as_bytes().as_slice());
            }
            for row in query.fetch_all(readers).await.map_err(StoreError::sql(WAITING.doing))? {
                counts.insert(row.fixed(0, AccountId::from_slice)?, row.number(1)?);
            }
        }
        Ok(accounts.iter().map(|account| counts.get(account).copied().unwrap_or(0)).collect())
    }

    /// Stores that these devices were connected today.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn record_activity(&self, now: Millis, devices: Vec<MailboxKey>) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                if tx.layout.is_shard() {
                    tx.tell(Part::OWNER, Change::Active { devices });
                    return Ok(());
                }
                for who in devices {
                    tx.record_activity(now, who).await?;
                }
                Ok(())
            })
        })
        .await
    }

    /// Returns the active devices of an account, the oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn device_uses(&self, account: &AccountId) -> Result<Vec<DeviceUse>, StoreError> {
        let query =
            Query::new("SELECT device, used FROM devices WHERE account = ? AND active = 1 ORDER BY id");
        let rows =
            self.rows("list the devices of an account", query.bind(account.as_bytes().as_slice())).await?;
        let device = |row: &Row| {
            Ok(DeviceUse {
                device: row.fixed(0, DeviceId::from_slice)?,
                used: row.row_id_or_null(1)?.map(|day| Millis(day.unsigned_abs() * DAY_MS)),
            })
        };
        rows.iter().map(device).collect()
    }

    /// Counts what waits in this part for each active device of an account.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn count_devices(&self, account: &AccountId) -> Result<Vec<DeviceCount>, StoreError> {
        let rows = Query::new(
            "SELECT d.device, count(i.id), CAST(coalesce(sum(length(i.body) + i.welcome_bytes), 0) AS BIGINT) \
             FROM devices d \
             LEFT JOIN mailbox m ON m.device = d.id LEFT JOIN items i ON i.id = m.item \
             WHERE d.account = ? AND d.active = 1 GROUP BY d.id ORDER BY d.id",
        )
        .bind(account.as_bytes().as_slice())
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("count the devices of an account"))?;
        let count = |row: &Row| {
            Ok(DeviceCount {
                device: row.fixed(0, DeviceId::from_slice)?,
                waiting: row.number(1)?,
                bytes: row.number(2)?,
            })
        };
        rows.iter().map(count).collect()
    }
}

impl Tx {
    /// Stores that a device, and so its account, was connected today. This changes a row at most once a day.
    pub(crate) async fn record_activity(&mut self, now: Millis, who: MailboxKey) -> Result<(), StoreError> {
        let MailboxKey { account, device } = who;
        let used = Query::new(
            "UPDATE devices SET used = ?3 WHERE account = ?1 AND device = ?2 AND active = 1 \
             AND (used IS NULL OR used < ?3) RETURNING id",
        );
        let used = used
            .bind(account.as_bytes().as_slice())
            .bind(device.as_bytes().as_slice())
            .bind(sql(now.0 / DAY_MS));
        if self.rows("store when a device was used", used).await?.is_empty() {
            return Ok(());
        }
        Query::new(
            "INSERT INTO activity (account, day) SELECT account, ?2 FROM accounts WHERE account = ?1 \
             AND account NOT IN (SELECT account FROM deletions) \
             ON CONFLICT (account) DO UPDATE SET day = excluded.day WHERE activity.day < excluded.day",
        )
        .bind(account.as_bytes().as_slice())
        .bind(sql(now.0 / DAY_MS))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store when an account was active"))?;
        Ok(())
    }
}
