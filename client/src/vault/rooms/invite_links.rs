//! Table of the invite links that this device created.

use posthouse_crypto::SealSecret;
use posthouse_spec::{Millis, RoomId};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_number};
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
}

fn read(row: &SqliteRow) -> Result<LinkRow, VaultError> {
    let secret = id(row, "secret", |bytes| <[u8; 32]>::try_from(bytes).ok().map(Zeroizing::new))?;
    Ok(LinkRow {
        id: number(row, "id")?,
        room: id(row, "room", RoomId::from_slice)?,
        secret: SealSecret::from_bytes(*secret),
        approve: number(row, "approve")? == 1,
        uses: optional_number(row, "uses")?,
        used: number(row, "used")?,
        expires: optional_number(row, "expires")?.map(Millis),
        revoked: number(row, "revoked")? == 1,
    })
}

/// Stores a link, and returns its id. The id in `link` is ignored.
pub(crate) async fn insert(
    db: &mut SqliteConnection,
    link: &LinkRow,
    now: Millis,
) -> Result<u64, VaultError> {
    let row = sql::query(
        "INSERT INTO invite_links (room, secret, approve, uses, expires, created) VALUES (?, ?, ?, ?, ?, ?) RETURNING id",
    )
    .bind(link.room.as_bytes().as_slice())
    .bind(link.secret.to_bytes().as_slice())
    .bind(link.approve)
    .bind(link.uses.map(int))
    .bind(link.expires.map(|expires| int(expires.0)))
    .bind(int(now.0))
    .fetch_one(db)
    .await?;
    number(&row, "id")
}

/// Returns all links, newest first.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<LinkRow>, VaultError> {
    let rows = sql::query("SELECT * FROM invite_links ORDER BY id DESC").fetch_all(db).await?;
    rows.iter().map(read).collect()
}

pub(crate) async fn by_id(db: &mut SqliteConnection, link: u64) -> Result<Option<LinkRow>, VaultError> {
    sql::query("SELECT * FROM invite_links WHERE id = ?")
        .bind(int(link))
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Counts an admitted applicant.
pub(crate) async fn count_use(db: &mut SqliteConnection, link: u64) -> Result<(), VaultError> {
    sql::query("UPDATE invite_links SET used = used + 1 WHERE id = ?").bind(int(link)).execute(db).await?;
    Ok(())
}

/// Uncounts an admitted applicant who could not be added.
pub(crate) async fn give_back(db: &mut SqliteConnection, link: u64) -> Result<(), VaultError> {
    sql::query("UPDATE invite_links SET used = max(used - 1, 0) WHERE id = ?")
        .bind(int(link))
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn revoke(db: &mut SqliteConnection, link: u64) -> Result<(), VaultError> {
    sql::query("UPDATE invite_links SET revoked = 1 WHERE id = ?").bind(int(link)).execute(&mut *db).await?;
    sql::query(
        "DELETE FROM invite_links WHERE revoked = 1 AND listed IS NULL AND id <=
         (SELECT id FROM invite_links WHERE revoked = 1 ORDER BY id DESC LIMIT 1 OFFSET ?)",
    )
    .bind(int(MAX_REVOKED))
    .execute(db)
    .await?;
    Ok(())
}

/// Revokes the links to a room that has been replaced.
pub(crate) async fn revoke_all(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE invite_links SET revoked = 1 WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the links that are in the directory, each with what the relay has of it.
pub(crate) async fn listed(db: &mut SqliteConnection) -> Result<Vec<(LinkRow, Vec<u8>)>, VaultError> {
    let rows =
        sql::query("SELECT * FROM invite_links WHERE listed IS NOT NULL ORDER BY id").fetch_all(db).await?;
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
