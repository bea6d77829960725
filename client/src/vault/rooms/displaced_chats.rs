//! Table of the chats that this device has to enter again: after a move, or after a relay has lost a direct room. Also of the groups
//! that it continues for another owner.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

pub(crate) struct DisplacedChat {
    pub(crate) room: RoomId,
    /// The claim with which any member of a group can replace this account's leaves.
    pub(crate) claim: Option<Signed<LeaveClaim>>,
    /// Whether this device founds a successor of the group instead.
    pub(crate) founds: bool,
    pub(crate) attempts: u64,
    pub(crate) due: Millis,
}

impl DisplacedChat {
    /// Returns the entry for a direct room that is to be replaced now.
    pub(crate) fn direct(room: RoomId) -> Self {
        Self { room, claim: None, founds: false, attempts: 0, due: Millis(0) }
    }
}

pub(crate) async fn put(db: &mut SqliteConnection, entry: &DisplacedChat) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO reentries VALUES (?, ?, ?, ?, ?)")
        .bind(entry.room.as_bytes().as_slice())
        .bind(entry.claim.as_ref().map(Signed::to_cbor))
        .bind(entry.founds)
        .bind(int(entry.attempts))
        .bind(int(entry.due.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns all entries, those of the chats with the newest messages first.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<DisplacedChat>, VaultError> {
    let rows = sql::query(
        "SELECT e.* FROM reentries e CROSS JOIN rooms r USING (room)
         ORDER BY (SELECT max(sent) FROM messages m WHERE m.room = coalesce(r.chat, r.room)) DESC",
    );
    let read = |row: &SqliteRow| {
        Ok(DisplacedChat {
            room: id(row, "room", RoomId::from_slice)?,
            claim: optional_id(row, "claim", |bytes| Signed::from_cbor(bytes).ok())?,
            founds: number(row, "founds")? == 1,
            attempts: number(row, "attempts")?,
            due: Millis(number(row, "due")?),
        })
    };
    rows.fetch_all(db).await?.iter().map(read).collect()
}

/// Makes the entries of the rooms with an account due.
pub(crate) async fn hasten(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query(
        "UPDATE reentries SET due = 0, attempts = 0
         WHERE NOT founds AND room IN (SELECT room FROM members WHERE account = ?1 UNION SELECT room FROM rooms WHERE peer = ?1)",
    ).bind(account.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Deletes the entries of a room's conversation.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM reentries WHERE room IN (SELECT room FROM rooms WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?))",
    ).bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the number of entries and of invitations to successors that are due by a time, and wait for nobody else.
pub(crate) async fn untried(db: &mut SqliteConnection, by: Millis) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar(
        "SELECT (SELECT coalesce(sum(iif(founds, (SELECT count(*) FROM members m WHERE m.room = e.room), 1)), 0)
             FROM reentries e WHERE attempts = 0 AND due <= ?)
         + (SELECT count(*) FROM changes WHERE carried AND state IN ('waiting', 'deciding') AND due <= created)").bind(int(by.0)).fetch_one(db).await?;
    Ok(count.unsigned_abs())
}

/// Checks whether this device waits for a group of which an account is a member.
pub(crate) async fn has_group_with(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM reentries CROSS JOIN rooms USING (room) CROSS JOIN members USING (room)
         WHERE peer IS NULL AND NOT founds AND account = ?)",
    );
    Ok(query.bind(account.as_bytes().as_slice()).fetch_one(db).await?)
}
