//! Tables of what has become known about accounts: changes that their rooms still have to follow, warnings, and heads of chains
//! that are unknown here.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::Head;
use posthouse_spec::{AccountId, Domain, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::moving::ChatNotice;
use crate::vault::db::columns::{cbor, id, json, json_column, number, optional_name};
use crate::vault::db::sql::{Sql as _, first};

/// A change of an account.
pub(crate) struct AccountNews {
    pub(crate) account: AccountId,
    /// The line for the chats with it.
    pub(crate) notice: Option<ChatNotice>,
    /// A relay that takes itself for the account's home by a chain that has lost.
    pub(crate) stale: Option<Domain>,
}

pub(crate) fn push(db: &Connection, news: &AccountNews) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO account_news (account, notice, stale) VALUES (?, ?, ?)",
        params![
            news.account.as_bytes(),
            json_column(&news.notice)?,
            news.stale.as_ref().map(Domain::as_str),
        ],
    )?;
    Ok(())
}

pub(crate) fn has_any(db: &Connection) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM account_news)", &[], first)
}

/// Removes and returns all changes.
pub(crate) fn take_all(db: &Connection) -> Result<Vec<AccountNews>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(AccountNews {
            account: id(row, "account", AccountId::from_slice)?,
            notice: json(row, "notice")?,
            stale: optional_name(row, "stale")?,
        })
    };
    db.all("DELETE FROM account_news RETURNING *", &[], read)
}

/// Stores a warning, and shows it in the chats with an account if it is new.
pub(crate) fn warn(db: &Connection, account: AccountId, warning: ChatNotice) -> Result<(), VaultError> {
    if let ChatNotice::Forked { decided: true, .. } = warning {
        let undecided = json_column(&Some(ChatNotice::Forked { account, decided: false }))?;
        db.run("DELETE FROM warnings WHERE notice = ?", params![undecided])?;
    }
    let notice = Some(warning);
    let added = db.run("INSERT OR IGNORE INTO warnings VALUES (?)", params![json_column(&notice)?])?;
    if added == 0 { Ok(()) } else { push(db, &AccountNews { account, notice, stale: None }) }
}

pub(crate) fn warnings(db: &Connection) -> Result<Vec<ChatNotice>, VaultError> {
    let notices = db.all(
        "SELECT notice FROM warnings WHERE notice ->> 'notice' <> 'not-in-use' ORDER BY rowid",
        &[],
        |row| json(row, "notice"),
    )?;
    Ok(notices.into_iter().flatten().collect())
}

/// Checks whether an account has two chains, between which its recovery key has not decided.
pub(crate) fn is_forked(db: &Connection, account: AccountId) -> Result<bool, VaultError> {
    let undecided = json_column(&Some(ChatNotice::Forked { account, decided: false }))?;
    db.one("SELECT EXISTS (SELECT 1 FROM warnings WHERE notice = ?)", params![undecided], first)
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

pub(crate) fn unknown_head(db: &Connection, account: &AccountId) -> Result<Option<UnknownHead>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(UnknownHead {
            head: cbor(row, "head")?,
            room: id(row, "room", RoomId::from_slice)?,
            asked: number(row, "asked")? == 1,
            withheld: number(row, "withheld")? == 1,
        })
    };
    db.optional("SELECT * FROM unknown_heads WHERE account = ?", params![account.as_bytes()], read)
}

pub(crate) fn put_unknown_head(
    db: &Connection,
    account: &AccountId,
    unknown: &UnknownHead,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO unknown_heads VALUES (?, ?, ?, ?, ?)",
        params![
            account.as_bytes(),
            unknown.head.to_cbor(),
            unknown.room.as_bytes(),
            unknown.asked,
            unknown.withheld,
        ],
    )?;
    Ok(())
}

/// Records that a chain of an account has come through a room.
pub(crate) fn set_hearsay(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run("INSERT OR IGNORE INTO hearsay VALUES (?)", params![account.as_bytes()])?;
    Ok(())
}

pub(crate) fn is_hearsay(db: &Connection, account: &AccountId) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM hearsay WHERE account = ?)", params![account.as_bytes()], first)
}
