//! Table of the invite links of this account. Its devices share them as records.

use posthouse_crypto::{Account, SealSecret, event_hash};
use posthouse_spec::{ChainSeq, EventHash, Millis, RoomId};
use rusqlite::{Connection, Row, params};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::account::records;
use crate::vault::db::columns::{id, int, number, optional_id, optional_number};
use crate::vault::db::sql::{Sql as _, first};

/// Maximum number of revoked links that are kept, so that applicants who follow them get an answer.
const MAX_REVOKED: u64 = 128;

pub(crate) struct LinkRow {
    pub(crate) id: u64,
    pub(crate) room: RoomId,
    /// Private key that decrypts requests to join.
    pub(crate) secret: SealSecret,
    /// Whether an admin has to approve each applicant.
    pub(crate) approve: bool,
    /// Maximum number of accounts that can join.
    pub(crate) uses: Option<u64>,
    /// Number of accounts that were admitted.
    pub(crate) used: u64,
    /// Time at which the link expires.
    pub(crate) expires: Option<Millis>,
    pub(crate) revoked: bool,
    /// Name of its record. The records of its applicants begin with it.
    pub(crate) record: String,
    /// Whether another device has made it.
    pub(crate) is_adopted: bool,
    /// Whether this device may have missed its revocation, so that the user has to approve each applicant.
    pub(crate) is_doubted: bool,
    /// The head of the account's chain when it was made. A link of version 0.3.0 has none, and no other device knows it.
    pub(crate) head: Option<EventHash>,
}

impl LinkRow {
    /// Checks whether the user decides on each applicant. That is also so if a device that knew the link has been revoked, because it may
    /// have been stolen.
    pub(crate) fn needs_approval(&self, own: &Account) -> bool {
        let is_safe = |head| {
            let made = own.chain().iter().rposition(|event| event_hash(event) == head);
            !self.is_doubted && made.is_some_and(|made| own.revoked_since(ChainSeq(made as u64)).is_empty())
        };
        self.approve || !self.head.is_none_or(is_safe)
    }
}

macro_rules! select {
    ($rest:literal) => {
        concat!(
            "SELECT *, used + (SELECT CAST(total(value ->> 'admissions') AS INTEGER) FROM records
                 WHERE name > l.record || '/' AND name < l.record || '/~') AS admissions FROM invite_links l ",
            $rest
        )
    };
}

fn read(row: &Row<'_>) -> Result<LinkRow, VaultError> {
    let secret = id(row, "secret", |bytes| <[u8; 32]>::try_from(bytes).ok().map(Zeroizing::new))?;
    Ok(LinkRow {
        id: number(row, "id")?,
        room: id(row, "room", RoomId::from_slice)?,
        secret: SealSecret::from_bytes(*secret),
        approve: number(row, "approve")? == 1,
        uses: optional_number(row, "uses")?,
        used: number(row, "admissions")?,
        expires: optional_number(row, "expires")?.map(Millis),
        revoked: number(row, "revoked")? == 1,
        record: row.get("record")?,
        is_adopted: number(row, "adopted")? == 1,
        is_doubted: number(row, "doubted")? == 1,
        head: optional_id(row, "head", EventHash::from_slice)?,
    })
}

/// Stores a link, and returns its id. The id in `link` is ignored.
pub(crate) fn insert(db: &Connection, link: &LinkRow, now: Millis) -> Result<u64, VaultError> {
    db.one(
        "INSERT INTO invite_links (room, secret, approve, uses, expires, created, head, record, adopted)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id",
        params![
            link.room.as_bytes(),
            link.secret.to_bytes().as_slice(),
            link.approve,
            link.uses.map(int),
            link.expires.map(|expires| int(expires.0)),
            int(now.0),
            link.head.as_ref().map(|head| head.as_bytes().as_slice()),
            &link.record,
            link.is_adopted,
        ],
        |row| number(row, "id"),
    )
}

/// Returns all links, newest first.
pub(crate) fn all(db: &Connection) -> Result<Vec<LinkRow>, VaultError> {
    db.all(select!("ORDER BY id DESC"), &[], read)
}

pub(crate) fn by_id(db: &Connection, link: u64) -> Result<Option<LinkRow>, VaultError> {
    db.optional(select!("WHERE id = ?"), params![int(link)], read)
}

pub(crate) fn by_record(db: &Connection, record: &str) -> Result<Option<LinkRow>, VaultError> {
    db.optional(select!("WHERE record = ?"), params![record], read)
}

/// Sets [`LinkRow::is_doubted`] for a link, or for all.
pub(crate) fn set_doubted(db: &Connection, link: Option<u64>, is_doubted: bool) -> Result<(), VaultError> {
    db.run(
        "UPDATE invite_links SET doubted = ? WHERE id = coalesce(?, id)",
        params![is_doubted, link.map(int)],
    )?;
    Ok(())
}

/// Revokes a link, on all devices.
pub(crate) fn revoke(db: &Connection, link: u64, now: Millis) -> Result<(), VaultError> {
    let record: Option<String> = db.optional(
        "UPDATE invite_links SET revoked = 1 WHERE id = ? RETURNING record",
        params![int(link)],
        first,
    )?;
    let Some(record) = record else { return Ok(()) };
    records::clear(db, &record, now)?;
    db.run(
        "DELETE FROM invite_links WHERE revoked = 1 AND listed IS NULL AND id <=
         (SELECT id FROM invite_links WHERE revoked = 1 ORDER BY id DESC LIMIT 1 OFFSET ?)",
        params![int(MAX_REVOKED)],
    )?;
    Ok(())
}

/// Lets the sync send the listed groups to the directory again, because it may lack them or know them by a former room.
pub(crate) fn list_again(db: &Connection, chat: Option<&RoomId>) -> Result<(), VaultError> {
    let statement = "UPDATE invite_links SET listed = x'' WHERE listed IS NOT NULL
        AND (?1 IS NULL OR room IN (SELECT room FROM rooms WHERE coalesce(chat, room) = ?1))";
    db.run(statement, params![chat.map(|chat| chat.as_bytes().as_slice())])?;
    Ok(())
}

/// Returns the links that are in the directory, each with what the relay has of it.
pub(crate) fn listed(db: &Connection) -> Result<Vec<(LinkRow, Vec<u8>)>, VaultError> {
    db.all(select!("WHERE listed IS NOT NULL ORDER BY id"), &[], |row| Ok((read(row)?, row.get("listed")?)))
}

/// Stores what the directory has of a link, or that it is not there.
pub(crate) fn set_listed(db: &Connection, link: u64, listed: Option<Vec<u8>>) -> Result<(), VaultError> {
    db.run("UPDATE invite_links SET listed = ? WHERE id = ?", params![listed, int(link)])?;
    Ok(())
}
