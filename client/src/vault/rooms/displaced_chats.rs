//! Table of the chats that this device has to enter again: after a move, or after a relay has lost a direct room. Also of the groups
//! that it continues for another owner.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{Sql as _, first};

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

pub(crate) fn put(db: &Connection, entry: &DisplacedChat) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO reentries VALUES (?, ?, ?, ?, ?)",
        params![
            entry.room.as_bytes(),
            entry.claim.as_ref().map(Signed::to_cbor),
            entry.founds,
            int(entry.attempts),
            int(entry.due.0),
        ],
    )?;
    Ok(())
}

/// Returns all entries, those of the chats with the newest messages first.
pub(crate) fn all(db: &Connection) -> Result<Vec<DisplacedChat>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(DisplacedChat {
            room: id(row, "room", RoomId::from_slice)?,
            claim: optional_id(row, "claim", |bytes| Signed::from_cbor(bytes).ok())?,
            founds: number(row, "founds")? == 1,
            attempts: number(row, "attempts")?,
            due: Millis(number(row, "due")?),
        })
    };
    db.all(
        "SELECT e.* FROM reentries e CROSS JOIN rooms r USING (room)
         ORDER BY (SELECT max(sent) FROM messages m WHERE m.room = coalesce(r.chat, r.room)) DESC",
        &[],
        read,
    )
}

/// Makes the entries of the rooms with an account due.
pub(crate) fn hasten(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "UPDATE reentries SET due = 0, attempts = 0
         WHERE NOT founds AND room IN (SELECT room FROM members WHERE account = ?1 UNION SELECT room FROM rooms WHERE peer = ?1)",
        params![account.as_bytes()],
    )?;
    Ok(())
}

/// Deletes the entries of a room's conversation.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM reentries WHERE room IN (SELECT room FROM rooms WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?))",
        params![room.as_bytes()],
    )?;
    Ok(())
}

/// Returns the number of entries and of invitations to successors that are due by a time, and wait for nobody else.
pub(crate) fn untried(db: &Connection, by: Millis) -> Result<u64, VaultError> {
    let count: i64 = db.one(
        "SELECT (SELECT coalesce(sum(iif(founds, (SELECT count(*) FROM members m WHERE m.room = e.room), 1)), 0)
             FROM reentries e WHERE attempts = 0 AND due <= ?)
         + (SELECT count(*) FROM changes WHERE carried AND state IN ('waiting', 'deciding') AND due <= created)",
        params![int(by.0)],
        first,
    )?;
    Ok(count.unsigned_abs())
}

/// Checks whether this device waits for a group of which an account is a member.
pub(crate) fn has_group_with(db: &Connection, account: &AccountId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM reentries CROSS JOIN rooms USING (room) CROSS JOIN members USING (room)
         WHERE peer IS NULL AND NOT founds AND account = ?)",
        params![account.as_bytes()],
        first,
    )
}
