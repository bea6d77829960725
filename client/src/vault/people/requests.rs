//! Table of invitations. Those of unknown accounts wait until the user accepts them, those of
//! contacts until the room is joined.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::room::{Role, RoomKind};
use posthouse_spec::{AccountId, Alias, Domain, Millis, RoomId};
use rusqlite::{Connection, Row, params};
use strum::{EnumString, IntoStaticStr};

use crate::error::VaultError;
use crate::model::person::Request;
use crate::vault::db::columns::{cbor, code, enum_by_name, id, int, name, number, optional_id};
use crate::vault::db::sql::{Sql as _, first};

/// Answer to an invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Answer {
    /// The user has not answered.
    Asking,
    /// The room is joined as soon as the inviter is verified.
    Accepted,
    /// All items for the room are dropped.
    Blocked,
}

impl Answer {
    fn name(self) -> &'static str {
        self.into()
    }
    fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

#[derive(Debug, Clone)]
pub(crate) struct RequestRow {
    pub(crate) room: RoomId,
    /// Account of the inviter.
    pub(crate) account: AccountId,
    /// Alias that the inviter claims.
    pub(crate) alias: Alias,
    pub(crate) kind: RoomKind,
    /// The room of a known group that this one claims to continue.
    pub(crate) continues: Option<RoomId>,
    /// Time at which the relay accepted the invitation.
    pub(crate) received: Millis,
    pub(crate) answer: Answer,
    /// Whether the alias is verified.
    pub(crate) verified: bool,
    /// Number of items that were dropped because too many were waiting.
    pub(crate) dropped: u64,
    /// Reason why the invitation could not be verified or joined yet.
    pub(crate) reason: Option<String>,
}

impl RequestRow {
    /// Returns the invitation in the form that is shown to the user, without the hint about the
    /// room.
    pub(crate) fn shown(&self, waiting: u64) -> Request {
        Request {
            alias: self.alias.clone(),
            account: self.account,
            room: self.room,
            kind: self.kind,
            received: self.received,
            verified: self.verified,
            waiting: waiting + self.dropped,
            reason: self.reason.clone(),
            own_device: false,
            people: Vec::new(),
        }
    }
}

fn read(row: &Row<'_>) -> Result<RequestRow, VaultError> {
    Ok(RequestRow {
        room: id(row, "room", RoomId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        alias: name(row, "alias")?,
        kind: code(row, "kind", RoomKind::from_code)?,
        continues: optional_id(row, "continues", RoomId::from_slice)?,
        received: Millis(number(row, "received")?),
        answer: enum_by_name(row, "standing", Answer::from_name)?,
        verified: number(row, "verified")? == 1,
        dropped: number(row, "dropped")?,
        reason: row.get("reason")?,
    })
}

/// Stores an invitation, unless there is one for the same room.
pub(crate) fn insert(
    db: &Connection,
    request: &RequestRow,
    welcome: Option<&WelcomeDelivery>,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO requests (room, account, alias, delivery, received, standing, kind) VALUES (?, ?, ?, ?, ?, ?, ?)",
        params![
            request.room.as_bytes(),
            request.account.as_bytes(),
            request.alias.to_string(),
            welcome.map(|welcome| welcome.to_cbor()),
            int(request.received.0),
            request.answer.name(),
            int(request.kind.code()),
        ],
    )?;
    Ok(())
}

/// Returns the invitation to a room.
pub(crate) fn by_room(db: &Connection, room: &RoomId) -> Result<Option<RequestRow>, VaultError> {
    db.optional("SELECT * FROM requests WHERE room = ?", params![room.as_bytes()], read)
}

/// Returns the Welcome of an invitation.
pub(crate) fn welcome(db: &Connection, room: &RoomId) -> Result<Option<WelcomeDelivery>, VaultError> {
    db.optional(
        "SELECT delivery FROM requests WHERE room = ? AND delivery IS NOT NULL",
        params![room.as_bytes()],
        |row| cbor(row, "delivery"),
    )
}

/// Returns what `select` takes from each readable Welcome that was not refused. Together, they may not fit in memory.
pub(crate) fn filter_map_welcomes<T>(
    db: &Connection,
    select: impl Fn(WelcomeDelivery) -> Option<T>,
) -> Result<Vec<T>, VaultError> {
    let text = "SELECT delivery FROM requests WHERE standing <> 'blocked' AND delivery IS NOT NULL";
    let selected = db.all(text, &[], |row| Ok(cbor(row, "delivery").ok().and_then(&select)))?;
    Ok(selected.into_iter().flatten().collect())
}

/// Returns all invitations that were not refused, oldest first, except those to successors.
pub(crate) fn open(db: &Connection) -> Result<Vec<RequestRow>, VaultError> {
    db.all(
        "SELECT * FROM requests WHERE standing <> 'blocked' AND continues IS NULL ORDER BY received, room",
        &[],
        read,
    )
}

/// Checks whether a verified invitation of an account to a direct room was accepted, but is not
/// joined yet. Unverified ones do not count, because others may have sent them in its name.
pub(crate) fn is_joining(db: &Connection, account: &AccountId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM requests
         WHERE account = ? AND standing = 'accepted' AND verified = 1 AND kind = 1)",
        params![account.as_bytes()],
        first,
    )
}

/// Sets the answer to all open invitations of an account.
pub(crate) fn answer(db: &Connection, account: &AccountId, answer: Answer) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET standing = ? WHERE account = ? AND standing <> 'blocked'",
        params![answer.name(), account.as_bytes()],
    )?;
    Ok(())
}

/// Records that the user has accepted an invitation, and with it the inviter.
pub(crate) fn set_consented(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("UPDATE requests SET consented = 1, reason = NULL WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Checks whether the user has accepted an invitation, and has not refused it since. Others are
/// accepted without a question.
pub(crate) fn is_consented(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM requests WHERE room = ? AND consented = 1 AND standing = 'accepted')",
        params![room.as_bytes()],
        first,
    )
}

/// Records that the inviter's alias is verified.
pub(crate) fn set_verified(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("UPDATE requests SET verified = 1, reason = NULL WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Counts one more second of attempts to judge the invitation to a successor.
pub(crate) fn add_second_tried(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("UPDATE requests SET seconds_tried = seconds_tried + 1 WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

pub(crate) fn seconds_tried(db: &Connection, room: &RoomId) -> Result<u64, VaultError> {
    let seconds: Option<i64> =
        db.optional("SELECT seconds_tried FROM requests WHERE room = ?", params![room.as_bytes()], first)?;
    Ok(seconds.map_or(0, i64::unsigned_abs))
}

/// Stores the reason why an invitation could not be verified or joined yet.
pub(crate) fn set_reason(db: &Connection, room: &RoomId, reason: &str) -> Result<(), VaultError> {
    db.run("UPDATE requests SET reason = ? WHERE room = ?", params![reason, room.as_bytes()])?;
    Ok(())
}

/// Records that the relay may have lost the rooms of all waiting invitations.
pub(crate) fn set_restored(db: &Connection) -> Result<(), VaultError> {
    db.run("UPDATE requests SET restored = 1", &[])?;
    Ok(())
}

pub(crate) fn is_from_before_restore(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM requests WHERE room = ? AND restored)",
        params![room.as_bytes()],
        first,
    )
}

/// Counts an item that was dropped.
pub(crate) fn count_dropped(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("UPDATE requests SET dropped = dropped + 1 WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Deletes an invitation that was joined or is invalid.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM requests WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Refuses an invitation. It is kept, and can be opened again.
pub(crate) fn reject(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET standing = 'blocked', reason = NULL WHERE room = ?",
        params![room.as_bytes()],
    )?;
    Ok(())
}

/// Returns all refused invitations that can be opened again, oldest first, except those to successors.
pub(crate) fn rejected(db: &Connection) -> Result<Vec<RequestRow>, VaultError> {
    db.all(
        "SELECT * FROM requests WHERE standing = 'blocked' AND delivery IS NOT NULL AND continues IS NULL
         ORDER BY received, room",
        &[],
        read,
    )
}

/// Opens the invitations of an unblocked account again, except those that were refused
/// individually.
pub(crate) fn reopen(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET standing = iif(continues IS NULL, 'asking', 'accepted')
         WHERE account = ? AND standing = 'blocked' AND delivery IS NOT NULL
             AND NOT EXISTS (SELECT 1 FROM records WHERE name = 'refused/' || lower(hex(room)) AND value IS NOT NULL)",
        params![account.as_bytes()],
    )?;
    Ok(())
}

/// Refuses an invitation for good. Only the record that the room is unwanted is kept.
pub(crate) fn block(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET standing = 'blocked', delivery = NULL, reason = NULL WHERE room = ?",
        params![room.as_bytes()],
    )?;
    Ok(())
}

/// Returns the open invitations to successors, oldest first.
pub(crate) fn to_successors(db: &Connection) -> Result<Vec<RequestRow>, VaultError> {
    db.all(
        "SELECT * FROM requests WHERE standing <> 'blocked' AND continues IS NOT NULL ORDER BY received",
        &[],
        read,
    )
}

/// Checks whether this device is about to follow a group from its current room to a successor. These are the invitations for which
/// outgoing messages wait too: those from an admin, and those that the user has accepted.
pub(crate) fn is_following(db: &Connection, current: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM requests q
             CROSS JOIN rooms p ON p.room = q.continues CROSS JOIN members o ON o.room = ?1 AND o.account = q.account
         WHERE q.standing = 'accepted' AND q.reason IS NULL AND p.conversation = (SELECT conversation FROM rooms WHERE room = ?1)
             AND (q.consented = 1 OR q.offered IS NULL AND o.role >= ?2))",
        params![current.as_bytes(), int(Role::Admin.code())],
        first,
    )
}

/// Stores which room an invitation continues, if any, and its answer.
pub(crate) fn set_continues(
    db: &Connection,
    room: &RoomId,
    previous: Option<&RoomId>,
    answer: Answer,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET continues = ?, standing = ? WHERE room = ?",
        params![previous.map(|room| room.as_bytes().as_slice()), answer.name(), room.as_bytes()],
    )?;
    Ok(())
}

/// Records that the user is asked about a successor at this hub. Returns `false` if that is no news.
pub(crate) fn set_offered(db: &Connection, room: &RoomId, hub: &Domain) -> Result<bool, VaultError> {
    Ok(db.run(
        "UPDATE requests SET offered = ? WHERE room = ? AND offered IS NULL",
        params![hub.as_str(), room.as_bytes()],
    )? > 0)
}

/// Stops asking the user about an invitation to a successor.
pub(crate) fn clear_offered(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run(
        "UPDATE requests SET offered = NULL WHERE room = ? AND offered IS NOT NULL",
        params![room.as_bytes()],
    )?;
    Ok(())
}

/// Returns the invitations to successors in a room's group that wait for the user's answer, each with its hub.
pub(crate) fn offers(db: &Connection, room: &RoomId) -> Result<Vec<(RequestRow, Domain)>, VaultError> {
    db.all(
        "SELECT q.* FROM requests q CROSS JOIN rooms r ON r.room = q.continues WHERE q.standing <> 'blocked' AND q.offered IS NOT NULL
         AND r.conversation = (SELECT conversation FROM rooms WHERE room = ?)
         AND q.consented = 0 ORDER BY q.room",
        params![room.as_bytes()],
        |row| Ok((read(row)?, name(row, "offered")?)),
    )
}

/// Returns the invitations to successors in a room's group that the user has refused on any device.
pub(crate) fn declined(db: &Connection, room: &RoomId) -> Result<Vec<RequestRow>, VaultError> {
    db.all(
        "SELECT q.* FROM requests q CROSS JOIN rooms r ON r.room = q.continues
         WHERE q.standing = 'blocked' AND r.conversation = (SELECT conversation FROM rooms WHERE room = ?)
             AND (q.offered IS NOT NULL
                 OR EXISTS (SELECT 1 FROM records WHERE name = 'refused/' || lower(hex(q.room)) AND value IS NOT NULL))
         ORDER BY q.received",
        params![room.as_bytes()],
        read,
    )
}
