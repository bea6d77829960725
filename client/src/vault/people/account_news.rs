//! Tables of what has become known about accounts: changes that their rooms still have to follow, warnings, and heads of chains
//! that are unknown here.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::Head;
use posthouse_spec::{AccountId, Domain, RoomId};

use crate::error::VaultError;
use crate::model::moving::ChatNotice;
use crate::vault::db::columns::{cbor, id, json, json_column, number, optional_name};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// A change of an account.
pub(crate) struct AccountNews {
    pub(crate) account: AccountId,
    /// The line for the chats with it.
    pub(crate) notice: Option<ChatNotice>,
    /// A relay that takes itself for the account's home by a chain that has lost.
    pub(crate) stale: Option<Domain>,
}

pub(crate) async fn push(db: &mut SqliteConnection, news: &AccountNews) -> Result<(), VaultError> {
    sql::query("INSERT INTO account_news (account, notice, stale) VALUES (?, ?, ?)")
        .bind(news.account.as_bytes().as_slice())
        .bind(json_column(&news.notice)?)
        .bind(news.stale.as_ref().map(Domain::as_str))
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn has_any(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM account_news)").fetch_one(db).await?)
}

/// Removes and returns all changes.
pub(crate) async fn take_all(db: &mut SqliteConnection) -> Result<Vec<AccountNews>, VaultError> {
    let read = |row: &SqliteRow| {
        Ok(AccountNews {
            account: id(row, "account", AccountId::from_slice)?,
            notice: json(row, "notice")?,
            stale: optional_name(row, "stale")?,
        })
    };
    sql::query("DELETE FROM account_news RETURNING *").fetch_all(db).await?.iter().map(read).collect()
}

/// Stores a warning, and shows it in the chats with an account if it is new.
pub(crate) async fn warn(
    db: &mut SqliteConnection,
    account: AccountId,
    warning: ChatNotice,
) -> Result<(), VaultError> {
    if let ChatNotice::Forked { decided: true, .. } = warning {
        let undecided = json_column(&Some(ChatNotice::Forked { account, decided: false }))?;
        sql::query("DELETE FROM warnings WHERE notice = ?").bind(undecided).execute(&mut *db).await?;
    }
    let notice = Some(warning);
    let added = sql::query("INSERT OR IGNORE INTO warnings VALUES (?)")
        .bind(json_column(&notice)?)
        .execute(&mut *db)
        .await?;
    if added.rows_affected() == 0 {
        Ok(())
    } else {
        push(db, &AccountNews { account, notice, stale: None }).await
    }
}

pub(crate) async fn warnings(db: &mut SqliteConnection) -> Result<Vec<ChatNotice>, VaultError> {
    let rows =
        sql::query("SELECT notice FROM warnings WHERE notice ->> 'notice' <> 'not-in-use' ORDER BY rowid")
            .fetch_all(db)
            .await?;
    rows.iter().filter_map(|row| json(row, "notice").transpose()).collect()
}

/// Checks whether an account has two chains, between which its recovery key has not decided.
pub(crate) async fn is_forked(db: &mut SqliteConnection, account: AccountId) -> Result<bool, VaultError> {
    let undecided = json_column(&Some(ChatNotice::Forked { account, decided: false }))?;
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM warnings WHERE notice = ?)")
        .bind(undecided)
        .fetch_one(db)
        .await?)
}

/// A head that a message named, and that the known chain of its author lacked.
pub(crate) struct UnknownHead {
    pub(crate) head: Head,
    /// Room of the message.
    pub(crate) room: RoomId,
    /// Whether the account's devices were asked for the events.
    pub(crate) asked: bool,
    /// Whether the account's relay has answered without them.
    pub(crate) withheld: bool,
}

pub(crate) async fn unknown_head(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<UnknownHead>, VaultError> {
    let row = sql::query("SELECT * FROM unknown_heads WHERE account = ?").bind(account.as_bytes().as_slice());
    let Some(row) = row.fetch_optional(db).await? else { return Ok(None) };
    Ok(Some(UnknownHead {
        head: cbor(&row, "head")?,
        room: id(&row, "room", RoomId::from_slice)?,
        asked: number(&row, "asked")? == 1,
        withheld: number(&row, "withheld")? == 1,
    }))
}

pub(crate) async fn put_unknown_head(
    db: &mut SqliteConnection,
    account: &AccountId,
    unknown: &UnknownHead,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO unknown_heads VALUES (?, ?, ?, ?, ?)")
        .bind(account.as_bytes().as_slice())
        .bind(unknown.head.to_cbor())
        .bind(unknown.room.as_bytes().as_slice())
        .bind(unknown.asked)
        .bind(unknown.withheld)
        .execute(db)
        .await?;
    Ok(())
}

/// Records that a chain of an account has come through a room.
pub(crate) async fn set_hearsay(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO hearsay VALUES (?)")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn is_hearsay(db: &mut SqliteConnection, account: &AccountId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM hearsay WHERE account = ?)")
        .bind(account.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}
