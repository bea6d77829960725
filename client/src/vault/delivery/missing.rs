//! Tables of the newest count of each other device, and of the counts below it that have not arrived.

use posthouse_spec::content::Gap;
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{AccountId, DeviceId, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::sent_counts::COUNTS_KEPT_MS;
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{Sql as _, first};

/// Maximum number of open gaps of one device.
const MAX_GAPS: u64 = 256;
/// Maximum number of unknown rooms for which the count of one device is stored.
const MAX_UNKNOWN_ROOMS: u64 = 4096;
/// Time for which a request for an undecryptable message goes first, milliseconds. Its answer fills the gap, too.
pub(crate) const UNDECRYPTED_FIRST_MS: u64 = 30_000;

/// Counts that have not arrived.
pub(crate) struct MissingRow {
    pub(crate) gap: Gap,
    /// Their author.
    pub(crate) account: AccountId,
    /// Room in which the gap was noticed.
    pub(crate) via: RoomId,
    /// Whether the user is still to be told. Not set if the messages may be from before this device joined.
    pub(crate) needs_line: bool,
}

/// Checks whether a count of a device can be stored for a room. Its markers could name any number of rooms that are unknown here.
pub(crate) fn has_place(db: &Connection, room: &RoomId, device: &DeviceId) -> Result<bool, VaultError> {
    db.one(
        "SELECT CASE WHEN EXISTS (SELECT 1 FROM rooms WHERE room = ?) THEN 1
         ELSE (SELECT count(*) FROM heard_counts WHERE device = ? AND room NOT IN (SELECT room FROM rooms)) < ? END",
        params![room.as_bytes(), device.as_bytes(), int(MAX_UNKNOWN_ROOMS)],
        first,
    )
}

/// Raises the newest count of a device. Returns the previous one.
pub(crate) fn raise(
    db: &Connection,
    room: &RoomId,
    device: &DeviceId,
    count: u64,
) -> Result<Option<u64>, VaultError> {
    let before: Option<i64> = db.optional(
        "SELECT newest FROM heard_counts WHERE room = ? AND device = ?",
        params![room.as_bytes(), device.as_bytes()],
        first,
    )?;
    db.run(
        "INSERT INTO heard_counts VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET newest = max(newest, ?3)",
        params![room.as_bytes(), device.as_bytes(), int(count)],
    )?;
    Ok(before.map(i64::unsigned_abs))
}

/// Returns the first epoch of a room whose messages are for this device: 0 if it knows the conversation from another room.
pub(crate) fn first_epoch(db: &Connection, room: &RoomId, own: &DeviceId) -> Result<Epoch, VaultError> {
    let since: Option<i64> = db.one(
        "SELECT min(iif(room = ?1, since, 0)) FROM rooms CROSS JOIN stays USING (room)
         WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?1) AND device = ?2",
        params![room.as_bytes(), own.as_bytes()],
        first,
    )?;
    Ok(Epoch(since.map_or(0, i64::unsigned_abs)))
}

/// Forgets the counts of a room that this device enters again after it was removed.
pub(crate) fn forget(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    for statement in [
        "DELETE FROM heard_counts WHERE room = ?",
        "DELETE FROM missing WHERE via = ?1 OR room = ?1",
        "DELETE FROM stays WHERE room = ?",
        "DELETE FROM audience WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?)",
    ] {
        db.run(statement, params![room.as_bytes()])?;
    }
    Ok(())
}

/// Stores a gap, and deletes those about which their authors no longer know anything.
pub(crate) fn put(db: &Connection, row: &MissingRow, now: Millis) -> Result<(), VaultError> {
    db.run("DELETE FROM missing WHERE noticed < ?", params![int(now.0.saturating_sub(COUNTS_KEPT_MS))])?;
    db.run(
        "INSERT OR IGNORE INTO missing (room, device, first, last, account, via, certain, noticed)
         SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8 WHERE (SELECT count(*) FROM missing WHERE device = ?2) < ?9",
        params![
            row.gap.room.as_bytes(),
            row.gap.device.as_bytes(),
            int(row.gap.first),
            int(row.gap.last),
            row.account.as_bytes(),
            row.via.as_bytes(),
            row.needs_line,
            int(now.0),
            int(MAX_GAPS),
        ],
    )?;
    Ok(())
}

/// Checks whether a count is missing.
pub(crate) fn has(db: &Connection, room: &RoomId, device: &DeviceId, count: u64) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM missing WHERE room = ? AND device = ? AND ? BETWEEN first AND last)",
        params![room.as_bytes(), device.as_bytes(), int(count)],
        first,
    )
}

/// Takes counts out of the gaps. A line goes with the last count that it stands for.
pub(crate) fn close(db: &Connection, gap: &Gap) -> Result<(), VaultError> {
    for statement in [
        "INSERT OR IGNORE INTO missing SELECT room, device, ?4 + 1, last, account, via, certain, noticed, asked, line FROM missing
         WHERE room = ?1 AND device = ?2 AND first <= ?4 AND last > ?4",
        "UPDATE missing SET last = ?3 - 1 WHERE room = ?1 AND device = ?2 AND first < ?3 AND last >= ?3 AND ?3 <= ?4",
        "DELETE FROM messages WHERE local IN (SELECT line FROM missing WHERE room = ?1 AND device = ?2
             GROUP BY line HAVING min(first BETWEEN ?3 AND ?4))",
        "DELETE FROM missing WHERE room = ?1 AND device = ?2 AND first BETWEEN ?3 AND ?4",
    ] {
        db.run(
            statement,
            params![gap.room.as_bytes(), gap.device.as_bytes(), int(gap.first), int(gap.last)],
        )?;
    }
    Ok(())
}

/// Lets the gaps of a conversation be requested again in `room`: those of one device, or all.
pub(crate) fn ask_again(db: &Connection, room: &RoomId, device: Option<&DeviceId>) -> Result<(), VaultError> {
    db.run(
        "UPDATE missing SET asked = 0, via = ?1 WHERE device = coalesce(?2, device)
         AND via IN (SELECT room FROM rooms WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?1))",
        params![room.as_bytes(), device.map(|device| device.as_bytes().as_slice())],
    )?;
    Ok(())
}

/// Returns the gaps that were not requested, by room, each with the earliest time for that.
pub(crate) fn unasked(db: &Connection) -> Result<Vec<(MissingRow, Millis)>, VaultError> {
    let read = |row: &Row<'_>| {
        let gap = Gap {
            device: id(row, "device", DeviceId::from_slice)?,
            room: id(row, "room", RoomId::from_slice)?,
            first: number(row, "first")?,
            last: number(row, "last")?,
        };
        let (account, via) =
            (id(row, "account", AccountId::from_slice)?, id(row, "via", RoomId::from_slice)?);
        Ok((
            MissingRow { gap, account, via, needs_line: number(row, "needs_line")? == 1 },
            Millis(number(row, "due")?),
        ))
    };
    db.all(
        "SELECT m.*, m.certain AND m.line IS NULL AS needs_line,
             iif(EXISTS (SELECT 1 FROM gaps g WHERE g.room = m.room AND g.filled = 0), m.noticed + ?, 0) AS due
         FROM missing m CROSS JOIN rooms r ON r.room = m.via WHERE m.asked = 0 AND r.state = 'active' ORDER BY m.via, m.noticed, m.first",
        params![int(UNDECRYPTED_FIRST_MS)],
        read,
    )
}

/// Records that a gap was requested, and the line that shows it, if that is new.
pub(crate) fn set_asked(db: &Connection, gap: &Gap, line: Option<u64>) -> Result<(), VaultError> {
    // If a later message has revealed the gap, the line belongs above that.
    db.run(
        "UPDATE messages AS line SET moment = coalesce((SELECT max(m.moment) - 1 FROM missing g JOIN heard_counts h USING (room, device)
             CROSS JOIN messages m ON m.room = line.room AND m.account = g.account AND m.received = g.noticed AND m.kind = 'text'
             WHERE g.room = ?2 AND g.device = ?3 AND g.first = ?4 AND h.newest > g.last), moment)
         WHERE local = ?1",
        params![line.map(int), gap.room.as_bytes(), gap.device.as_bytes(), int(gap.first)],
    )?;
    db.run(
        "UPDATE missing SET asked = 1, line = coalesce(line, ?) WHERE room = ? AND device = ? AND first = ?",
        params![line.map(int), gap.room.as_bytes(), gap.device.as_bytes(), int(gap.first)],
    )?;
    Ok(())
}

/// Returns how many counts of a gap are missing: all of them, or those that a line of the chat shows.
pub(crate) fn count(db: &Connection, gap: &Gap, only_shown: bool) -> Result<u64, VaultError> {
    db.one(
        "SELECT coalesce(sum(min(last, ?4) - max(first, ?3) + 1), 0) AS count FROM missing
         WHERE room = ?1 AND device = ?2 AND first <= ?4 AND last >= ?3 AND certain >= ?5",
        params![gap.room.as_bytes(), gap.device.as_bytes(), int(gap.first), int(gap.last), only_shown],
        |row| number(row, "count"),
    )
}

/// Lets the gaps that have been open for a day be requested again. Their authors may have reached the daily limit of answers.
pub(crate) fn ask_all_again(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE missing SET asked = 0 WHERE asked = 1 AND noticed BETWEEN ?1 - ?2 AND ?1 - ?2 / 30",
        params![int(now.0), int(RETENTION_MS)],
    )?;
    Ok(())
}
