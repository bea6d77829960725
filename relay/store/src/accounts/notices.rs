//! What passes between the operator and the people of this relay: notices, and reports about somebody.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, Millis};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// Maximum number of open reports, and of those of one account.
const MAX_OPEN: u64 = 1000;
const MAX_OPEN_OF_ONE: u64 = 20;
/// Time for which a closed report is kept, milliseconds: 90 days.
const KEEP_CLOSED_MS: u64 = 90 * 24 * 60 * 60 * 1000;

/// Condition: a notice is valid at ?1, for the account ?2, and was made after the account.
macro_rules! notices_for {
    () => {
        "expires > ?1 AND (account IS NULL OR account = ?2) \
         AND created >= (SELECT created FROM accounts WHERE account = ?2) \
         AND id > coalesce((SELECT notice FROM notices_read WHERE account = ?2 AND device = ?3), 0)"
    };
}

/// A notice of the operator.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoticeRow {
    /// Its number.
    pub id: u64,
    /// Time at which it was made.
    pub created: Millis,
    /// Time after which nobody gets it any more.
    pub expires: Millis,
    /// The only account that gets it.
    pub account: Option<AccountId>,
    /// The text.
    pub text: String,
}

/// A report about somebody.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportRow {
    /// Its number.
    pub id: u64,
    /// Time of the report.
    pub created: Millis,
    /// The account that reports.
    pub by: AccountId,
    /// The alias of the reported account, as the reporter knows it.
    pub about: Option<String>,
    /// The reported account.
    pub about_account: AccountId,
    /// The reason.
    pub why: Option<String>,
    /// The messages that the reporter shows, as JSON.
    pub messages: String,
    /// Time at which the operator has closed it.
    pub closed: Option<Millis>,
}

fn notice(row: &Row) -> Result<NoticeRow, StoreError> {
    let account = row
        .blob_or_null(3)?
        .map(|id| AccountId::from_slice(&id).ok_or_else(|| StoreError::damaged("the account of a notice")));
    Ok(NoticeRow {
        id: row.number(0)?,
        created: Millis(row.number(1)?),
        expires: Millis(row.number(2)?),
        account: account.transpose()?,
        text: row.text_or_null(4)?.unwrap_or_default(),
    })
}

fn report(row: &Row) -> Result<ReportRow, StoreError> {
    Ok(ReportRow {
        id: row.number(0)?,
        created: Millis(row.number(1)?),
        by: row.fixed(2, AccountId::from_slice)?,
        about: row.text_or_null(3)?,
        about_account: row.fixed(4, AccountId::from_slice)?,
        why: row.text_or_null(5)?,
        messages: row.text_or_null(6)?.unwrap_or_default(),
        closed: row.row_id_or_null(7)?.map(|at| Millis(at.unsigned_abs())),
    })
}

impl Store {
    /// Stores a notice, and returns its number. Expired ones are deleted.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn add_notice(&self, new: NoticeRow) -> Result<u64, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new("DELETE FROM notices WHERE expires <= ?")
                    .bind(sql(new.created.0))
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("delete old notices"))?;
                let added = Query::new(
                    "INSERT INTO notices (created, expires, account, text) VALUES (?,?,?,?) RETURNING id",
                )
                .bind(sql(new.created.0))
                .bind(sql(new.expires.0))
                .bind(new.account.map(|account| account.as_bytes().to_vec()))
                .bind(new.text)
                .fetch_one(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store a notice"))?;
                added.number(0)
            })
        })
        .await
    }

    /// Returns all notices that have not expired, newest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn notices(&self, now: Millis) -> Result<Vec<NoticeRow>, StoreError> {
        let rows = Query::new(
            "SELECT id, created, expires, account, text FROM notices WHERE expires > ? ORDER BY id DESC",
        )
        .bind(sql(now.0))
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the notices"))?;
        rows.iter().map(notice).collect()
    }

    /// Deletes a notice. Returns `false` if there is none of this number.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn withdraw_notice(&self, id: u64) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let gone = Query::new("DELETE FROM notices WHERE id = ?")
                    .bind(sql(id))
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("withdraw a notice"))?;
                Ok(gone.rows_affected() > 0)
            })
        })
        .await
    }

    /// Returns the notices that a device has not shown yet, oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn unread_notices(&self, now: Millis, who: &MailboxKey) -> Result<Vec<NoticeRow>, StoreError> {
        const TEXT: &str = concat!(
            "SELECT id, created, expires, account, text FROM notices WHERE ",
            notices_for!(),
            " ORDER BY id"
        );
        let rows = Query::new(TEXT)
            .bind(sql(now.0))
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the notices"))?;
        rows.iter().map(notice).collect()
    }

    /// Checks whether there is a notice that a device has not shown yet.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn has_notices(&self, now: Millis, who: &MailboxKey) -> Result<bool, StoreError> {
        const TEXT: &str = concat!("SELECT EXISTS (SELECT 1 FROM notices WHERE ", notices_for!(), ")");
        let row = Query::new(TEXT)
            .bind(sql(now.0))
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("look for notices"))?;
        Ok(row.number(0)? != 0)
    }

    /// Stores that a device has shown all notices up to this one.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn notices_shown(&self, who: MailboxKey, id: u64) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(
                    "INSERT INTO notices_read (account, device, notice) VALUES (?,?,?) \
                     ON CONFLICT (account, device) DO UPDATE SET notice = excluded.notice \
                     WHERE notices_read.notice < excluded.notice",
                )
                .bind(who.account.as_bytes().as_slice())
                .bind(who.device.as_bytes().as_slice())
                .bind(sql(id))
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store which notices were shown"))?;
                Ok(())
            })
        })
        .await
    }

    /// Stores a report. Returns `false` if the account, or all together, have too many open ones.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn add_report(&self, new: ReportRow) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let doing = "store a report";
                let open = Query::new(
                    "SELECT count(*), count(*) FILTER (WHERE by_account = ?) FROM reports WHERE closed IS NULL",
                )
                .bind(new.by.as_bytes().as_slice())
                .fetch_one(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
                if open.number(0)? >= MAX_OPEN || open.number(1)? >= MAX_OPEN_OF_ONE {
                    return Ok(false);
                }
                Query::new(
                    "INSERT INTO reports (created, by_account, about, about_account, why, messages) \
                     VALUES (?,?,?,?,?,?)",
                )
                .bind(sql(new.created.0))
                .bind(new.by.as_bytes().as_slice())
                .bind(new.about)
                .bind(new.about_account.as_bytes().as_slice())
                .bind(new.why)
                .bind(new.messages)
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
                Ok(true)
            })
        })
        .await
    }

    /// Deletes the reports that were closed long ago, and closed ones about deleted accounts.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn expire_reports(&self, now: Millis) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(
                    "DELETE FROM reports WHERE closed <= ? \
                     OR (closed IS NOT NULL AND about_account IN (SELECT account FROM deletions))",
                )
                .bind(sql(now.0.saturating_sub(KEEP_CLOSED_MS)))
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("delete closed reports"))?;
                Ok(())
            })
        })
        .await
    }

    /// Returns the reports, newest first, and by default only those that are open.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn reports(&self, closed: bool) -> Result<Vec<ReportRow>, StoreError> {
        let rows = Query::new(
            "SELECT id, created, by_account, about, about_account, why, messages, closed FROM reports \
             WHERE closed IS NULL OR ? = 1 ORDER BY id DESC",
        )
        .bind(closed)
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("list the reports"))?;
        rows.iter().map(report).collect()
    }

    /// Returns a report.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn report(&self, id: u64) -> Result<Option<ReportRow>, StoreError> {
        let row = Query::new(
            "SELECT id, created, by_account, about, about_account, why, messages, closed FROM reports \
             WHERE id = ?",
        )
        .bind(sql(id))
        .fetch_optional(self.readers())
        .await
        .map_err(StoreError::sql("read a report"))?;
        row.as_ref().map(report).transpose()
    }

    /// Closes a report. Returns `false` if there is none of this number.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn close_report(&self, now: Millis, id: u64) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let closed = Query::new("UPDATE reports SET closed = coalesce(closed, ?) WHERE id = ?")
                    .bind(sql(now.0))
                    .bind(sql(id))
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("close a report"))?;
                Ok(closed.rows_affected() > 0)
            })
        })
        .await
    }
}
