//! Administration over the network: its tokens, and the log of what operators have changed.

use posthouse_spec::{AccountId, Millis};

use super::engine::columns::{Row, sql};
use super::engine::error::StoreError;
use super::engine::query::Query;
use super::engine::tx::Tx;
use super::handle::Store;

/// Maximum entries of the log. Older ones are deleted.
const MAX_ENTRIES: u64 = 100_000;
/// The stored status of a request without an answer.
const NO_STATUS: u16 = 0;
/// What replaces the name of a deleted account in the log.
const DELETED: &str = "(deleted)";

/// A token for administration over the network. Only the hash of the token itself is stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AdminToken {
    /// Its name, which the log shows.
    pub name: String,
    /// Whether it may change something.
    pub may_write: bool,
    /// Whether it is for SCIM, and for nothing else.
    pub scim: bool,
    /// Time at which it was made.
    pub created: Millis,
    /// Time at which it expires. `None` is valid until it is withdrawn.
    pub expires: Option<Millis>,
}

/// A request of an operator that changes something, or exports an account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuditEntry {
    /// Time of the request.
    pub at: Millis,
    /// The name of the token, or `local` for commands on the relay's machine.
    pub who: String,
    /// The HTTP method.
    pub method: String,
    /// The path. It contains no space.
    pub path: String,
    /// What was set or made. It is stored behind the path, after a space.
    pub detail: Option<String>,
    /// The HTTP status of the answer. `None` while the request runs, and if it was interrupted.
    pub status: Option<u16>,
}

fn token(row: &Row) -> Result<AdminToken, StoreError> {
    Ok(AdminToken {
        name: row.text_or_null(0)?.unwrap_or_default(),
        may_write: row.number(1)? != 0,
        scim: row.number(4)? != 0,
        created: Millis(row.number(2)?),
        expires: row.row_id_or_null(3)?.map(|at| Millis(at.unsigned_abs())),
    })
}

impl Store {
    /// Stores a token by its hash. Returns `false` if another one has the name.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn add_admin_token(&self, hash: [u8; 32], token: AdminToken) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let added = Query::new(
                    "INSERT INTO admin_tokens (token_hash, name, may_write, created, expires, scim) \
                     VALUES (?,?,?,?,?,?) ON CONFLICT DO NOTHING",
                )
                .bind(hash.to_vec())
                .bind(token.name)
                .bind(token.may_write)
                .bind(sql(token.created.0))
                .bind(token.expires.map(|at| sql(at.0)))
                .bind(token.scim)
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store a token"))?;
                Ok(added.rows_affected() > 0)
            })
        })
        .await
    }

    /// Returns a token by its hash, also an expired one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn admin_token(&self, hash: [u8; 32]) -> Result<Option<AdminToken>, StoreError> {
        let row = Query::new(
            "SELECT name, may_write, created, expires, scim FROM admin_tokens WHERE token_hash = ?",
        )
        .bind(hash.to_vec())
        .fetch_optional(self.readers())
        .await
        .map_err(StoreError::sql("find a token"))?;
        row.as_ref().map(token).transpose()
    }

    /// Returns all tokens, sorted by name.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn admin_tokens(&self) -> Result<Vec<AdminToken>, StoreError> {
        let rows =
            Query::new("SELECT name, may_write, created, expires, scim FROM admin_tokens ORDER BY name")
                .fetch_all(self.readers())
                .await
                .map_err(StoreError::sql("list the tokens"))?;
        rows.iter().map(token).collect()
    }

    /// Deletes a token by its name. Returns `false` if there is none.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn withdraw_admin_token(&self, name: &str) -> Result<bool, StoreError> {
        let name = name.to_owned();
        self.write(move |tx| {
            Box::pin(async move {
                let gone = Query::new("DELETE FROM admin_tokens WHERE name = ?")
                    .bind(name)
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("withdraw a token"))?;
                Ok(gone.rows_affected() > 0)
            })
        })
        .await
    }

    /// Adds an entry to the log of administration. Returns its id.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn add_audit_entry(&self, entry: AuditEntry) -> Result<i64, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let added = Query::new(
                    "INSERT INTO audit (at, who, method, path, status) VALUES (?,?,?,?,?) RETURNING id",
                )
                .bind(sql(entry.at.0))
                .bind(entry.who)
                .bind(entry.method)
                .bind(entry.path + &suffix(entry.detail))
                .bind(entry.status.unwrap_or(NO_STATUS))
                .fetch_one(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("write the log of administration"))?;
                Query::new("DELETE FROM audit WHERE id <= ?")
                    .bind(added.row_id(0)?.saturating_sub(sql(MAX_ENTRIES)))
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("clean the log of administration"))?;
                added.row_id(0)
            })
        })
        .await
    }

    /// Adds the HTTP status of the answer, and a detail, to an entry of the log of administration.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn finish_audit_entry(
        &self,
        id: i64,
        status: u16,
        detail: Option<String>,
    ) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new("UPDATE audit SET status = ?, path = path || ? WHERE id = ?")
                    .bind(status)
                    .bind(suffix(detail))
                    .bind(id)
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("write the log of administration"))?;
                Ok(())
            })
        })
        .await
    }

    /// Returns the last entries of the log of administration, newest first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn audit_entries(&self, limit: u32) -> Result<Vec<AuditEntry>, StoreError> {
        let rows = Query::new("SELECT at, who, method, path, status FROM audit ORDER BY id DESC LIMIT ?")
            .bind(i64::from(limit))
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read the log of administration"))?;
        let entry = |row: &Row| {
            let text = |column| row.text_or_null(column).map(Option::unwrap_or_default);
            let stored = text(3)?;
            let (path, detail) =
                stored.split_once(' ').map_or((&*stored, None), |(path, detail)| (path, Some(detail)));
            Ok(AuditEntry {
                at: Millis(row.number(0)?),
                who: text(1)?,
                method: text(2)?,
                path: path.to_owned(),
                detail: detail.map(str::to_owned),
                status: u16::try_from(row.number(4)?).ok().filter(|status| *status != NO_STATUS),
            })
        };
        rows.iter().map(entry).collect()
    }
}

impl Tx {
    /// Removes the name and the id of an account from the paths in the log. Requests to delete it keep them, as the
    /// record of who has deleted it.
    pub(crate) async fn remove_from_audit_log(&mut self, account: &AccountId) -> Result<(), StoreError> {
        let doing = "remove an account from the log of administration";
        let mut names = vec![account.to_string()];
        let alias = Query::new("SELECT name FROM aliases WHERE account = ?")
            .bind(account.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        if let Some(row) = alias {
            let name = row.text(0)?;
            names.extend([name.to_owned(), format!("{name}@{}", self.own)]);
        }
        let entries = Query::new("SELECT id, method, path FROM audit WHERE path LIKE '/accounts/%'")
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        for row in entries {
            let Some(path) = without_name(row.text(1)?, row.text(2)?, &names) else { continue };
            Query::new("UPDATE audit SET path = ? WHERE id = ?")
                .bind(path)
                .bind(row.row_id(0)?)
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql(doing))?;
        }
        Ok(())
    }
}

/// Returns what is stored behind the path.
fn suffix(detail: Option<String>) -> String {
    detail.map(|detail| format!(" {detail}")).unwrap_or_default()
}

/// Returns the path without the account, if it contains one of `names` and the request is not its deletion.
fn without_name(method: &str, path: &str, names: &[String]) -> Option<String> {
    let path = path.strip_prefix("/accounts/")?;
    let (name, rest) = path.split_at(path.find('/').unwrap_or(path.len()));
    let (name, _) = url::form_urlencoded::parse(name.as_bytes()).next()?;
    let is_deletion = method == "DELETE" && rest.is_empty();
    (!is_deletion && names.contains(&name.trim().to_lowercase()))
        .then(|| format!("/accounts/{DELETED}{rest}"))
}
