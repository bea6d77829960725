//! Table of the invite links of this account. Its devices share them as records.

use posthouse_crypto::{Account, SealSecret, event_hash};
use posthouse_spec::{ChainSeq, EventHash, Millis, RoomId};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::account::records;
use crate::vault::db::columns::{id, int, number, optional_id, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

fn read(row: &SqliteRow) -> Result<LinkRow, VaultError> {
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
        record: row.try_get("record")?,
        is_adopted: number(row, "adopted")? == 1,
        is_doubted: number(row, "doubted")? == 1,
        head: optional_id(row, "head", EventHash::from_slice)?,
    })
}

/// Stores a link, and returns its id. The id in `link` is ignored.
pub(crate) async fn insert(
    db: &mut SqliteConnection,
    link: &LinkRow,
    now: Millis,
) -> Result<u64, VaultError> {
    let row = sql::query(
        "INSERT INTO invite_links (room, secret, approve, uses, expires, created, head, record, adopted)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id",
    )
    .bind(link.room.as_bytes().as_slice())
    .bind(link.secret.to_bytes().as_slice())
    .bind(link.approve)
    .bind(link.uses.map(int))
    .bind(link.expires.map(|expires| int(expires.0)))
    .bind(int(now.0))
    .bind(link.head.as_ref().map(|head| head.as_bytes().as_slice()))
    .bind(&link.record)
    .bind(link.is_adopted)
    .fetch_one(db)
    .await?;
    number(&row, "id")
}

/// Returns all links, newest first.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<LinkRow>, VaultError> {
    let rows = sql::query(select!("ORDER BY id DESC")).fetch_all(db).await?;
    rows.iter().map(read).collect()
}

pub(crate) async fn by_id(db: &mut SqliteConnection, link: u64) -> Result<Option<LinkRow>, VaultError> {
    sql::query(select!("WHERE id = ?"))
        .bind(int(link))
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

pub(crate) async fn by_record(
    db: &mut SqliteConnection,
    record: &str,
) -> Result<Option<LinkRow>, VaultError> {
    sql::query(select!("WHERE record = ?"))
        .bind(record)
        .fetch_optional(db)
        .await?
        .as_ref()
        .map(read)
        .transpose()
}

/// Sets [`LinkRow::is_doubted`] for a link, or for all.
pub(crate) async fn set_doubted(
    db: &mut SqliteConnection,
    link: Option<u64>,
    is_doubted: bool,
) -> Result<(), VaultError> {
    let query = sql::query("UPDATE invite_links SET doubted = ? WHERE id = coalesce(?, id)");
    query.bind(is_doubted).bind(link.map(int)).execute(db).await?;
    Ok(())
}

/// Revokes a link, on all devices.
pub(crate) async fn revoke(db: &mut SqliteConnection, link: u64, now: Millis) -> Result<(), VaultError> {
    let query = sql::query_scalar("UPDATE invite_links SET revoked = 1 WHERE id = ? RETURNING record");
    let record: Option<String> = query.bind(int(link)).fetch_optional(&mut *db).await?;
    let Some(record) = record else { return Ok(()) };
    records::clear(db, &record, now).await?;
    sql::query(
        "DELETE FROM invite_links WHERE revoked = 1 AND listed IS NULL AND id <=
         (SELECT id FROM invite_links WHERE revoked = 1 ORDER BY id DESC LIMIT 1 OFFSET ?)",
    )
    .bind(int(MAX_REVOKED))
    .execute(db)
    .await?;
    Ok(())
}

/// Lets the sync send the listed groups to the directory again, because it may lack them or know them by a former room.
pub(crate) async fn list_again(db: &mut SqliteConnection, chat: Option<&RoomId>) -> Result<(), VaultError> {
    let statement = "UPDATE invite_links SET listed = x'' WHERE listed IS NOT NULL
        AND (?1 IS NULL OR room IN (SELECT room FROM rooms WHERE coalesce(chat, room) = ?1))";
    sql::query(statement).bind(chat.map(|chat| chat.as_bytes().as_slice())).execute(db).await?;
    Ok(())
}

/// Returns the links that are in the directory, each with what the relay has of it.
pub(crate) async fn listed(db: &mut SqliteConnection) -> Result<Vec<(LinkRow, Vec<u8>)>, VaultError> {
    let rows = sql::query(select!("WHERE listed IS NOT NULL ORDER BY id")).fetch_all(db).await?;
    rows.iter().map(|row| Ok((read(row)?, row.try_get("listed")?))).collect()
}

/// Stores what the directory has of a link, or that it is not there.
pub(crate) async fn set_listed(
    db: &mut SqliteConnection,
    link: u64,
    listed: Option<Vec<u8>>,
) -> Result<(), VaultError> {
    sql::query("UPDATE invite_links SET listed = ? WHERE id = ?")
        .bind(listed)
        .bind(int(link))
        .execute(db)
        .await?;
    Ok(())
}
