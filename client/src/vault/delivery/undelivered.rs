//! Table of the people who are known not to have received a message that this device sent.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{AccountId, DeviceId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

/// Stores that an account lacks a message: as reported by one of its devices, or else by its relay.
pub(crate) fn put(
    db: &Connection,
    local: u64,
    account: &AccountId,
    device: Option<&DeviceId>,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO undelivered VALUES (?, ?, coalesce(?, x''))",
        params![int(local), account.as_bytes(), device.map(|device| device.as_bytes().as_slice())],
    )?;
    Ok(())
}

/// Returns the accounts that lack a message.
pub(crate) fn accounts(db: &Connection, local: u64) -> Result<Vec<AccountId>, VaultError> {
    Ok(by_account(db, local..=local)?.into_keys().collect())
}

/// Returns the messages that each account lacks, in a range of local ids.
pub(crate) fn by_account(
    db: &Connection,
    among: RangeInclusive<u64>,
) -> Result<BTreeMap<AccountId, BTreeSet<u64>>, VaultError> {
    let mut lacks = BTreeMap::<_, BTreeSet<_>>::new();
    let take = |row: &Row<'_>| {
        lacks.entry(id(row, "account", AccountId::from_slice)?).or_default().insert(number(row, "local")?);
        Ok(())
    };
    db.each(
        "SELECT account, local FROM undelivered WHERE local BETWEEN ? AND ?",
        params![int(*among.start()), int(*among.end())],
        take,
    )?;
    Ok(lacks)
}

/// Applies a device's receipt for the message `named`. Returns the messages that its account no longer lacks, each with its chat.
///
/// A receipt covers an earlier message only if the device would have noticed its loss, and has made no unsuccessful request for it.
/// A recent message is sent again on request, unless such a request has already failed. The loss of any other message is noticed only
/// by a device that was one of its recipients, and only through a later count in the same room.
pub(crate) fn take_receipt(
    db: &Connection,
    room: &RoomId,
    (account, device): (&AccountId, &DeviceId),
    named: u64,
    now: Millis,
) -> Result<Vec<(u64, RoomId)>, VaultError> {
    let ended = db.all(
        "SELECT DISTINCT u.local, m.room FROM undelivered u CROSS JOIN messages m USING (local) CROSS JOIN rooms r ON r.room = m.room
         WHERE u.account = ?2 AND u.local <= ?4 AND r.conversation = (SELECT conversation FROM rooms WHERE room = ?1)
             AND NOT EXISTS (SELECT 1 FROM undelivered WHERE local = u.local AND account = ?2 AND device = ?3)
             AND (m.sent >= ?5 AND NOT EXISTS (SELECT 1 FROM undelivered WHERE local = u.local AND account = ?2 AND device <> x'') OR EXISTS (
                 SELECT 1 FROM sent_counts s CROSS JOIN sent_counts n ON n.local = ?4 AND n.room = s.room
                     CROSS JOIN audience a ON a.conversation = r.conversation AND a.device = ?3 AND a.since < s.seq
                 WHERE s.local = u.local))",
        params![
            room.as_bytes(),
            account.as_bytes(),
            device.as_bytes(),
            int(named),
            int(now.0.saturating_sub(RETENTION_MS)),
        ],
        |row| Ok((number(row, "local")?, id(row, "room", RoomId::from_slice)?)),
    )?;
    for &(local, _) in &ended {
        db.run(
            "DELETE FROM undelivered WHERE local = ? AND account = ?",
            params![int(local), account.as_bytes()],
        )?;
    }
    Ok(ended)
}

/// Returns the messages of a chat, in a range of local ids, that have failed because somebody lacks them, each with its chat.
pub(crate) fn failed(
    db: &Connection,
    chat: &RoomId,
    among: RangeInclusive<u64>,
) -> Result<Vec<(u64, RoomId)>, VaultError> {
    db.all(
        "SELECT DISTINCT u.local, m.room FROM undelivered u CROSS JOIN messages m USING (local)
         WHERE u.local BETWEEN ? AND ? AND m.state = 'failed' AND m.room = ?",
        params![int(*among.start()), int(*among.end()), chat.as_bytes()],
        |row| Ok((number(row, "local")?, id(row, "room", RoomId::from_slice)?)),
    )
}

/// Stores that a message has reached somebody. `reason` says who lacks it.
pub(crate) fn set_delivered(db: &Connection, local: u64, reason: Option<&str>) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET state = 'accepted', reason = ?, details = nullif(json_remove(details, '$.failure'), '{}') WHERE local = ?",
        params![reason, int(local)],
    )?;
    Ok(())
}
