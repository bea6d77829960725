//! Tables of the members of each room, as of the last epoch that this device knows: their accounts,
//! the epochs at which their devices joined, and signed claims of members who want to leave.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::{LeaveClaim, Role};
use posthouse_spec::{AccountId, Alias, DeviceId, Domain, Epoch, Millis, RoomId, Signed};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, code, id, int, name, number, optional_name};
use crate::vault::db::sql::{Sql as _, first};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct MemberRow {
    pub(crate) account: AccountId,
    pub(crate) role: Role,
    /// Domain of the account's relay.
    pub(crate) home: Domain,
    /// Number of the account's devices in the room.
    pub(crate) devices: u64,
}

/// A member with other data that is known about the account.
pub(crate) struct ListedMember {
    pub(crate) row: MemberRow,
    pub(crate) alias: Option<Alias>,
    /// Name that the user gave to the account.
    pub(crate) given_name: Option<String>,
    /// Name in the directory.
    pub(crate) listed_name: Option<String>,
    /// Name in the account's profile.
    pub(crate) chosen_name: Option<String>,
    /// Whether the member wants to leave.
    pub(crate) leaving: bool,
    /// Reason why the account's chain could not be fetched.
    pub(crate) reason: Option<String>,
}

fn read(row: &Row<'_>) -> Result<MemberRow, VaultError> {
    Ok(MemberRow {
        account: id(row, "account", AccountId::from_slice)?,
        role: code(row, "role", Role::from_code)?,
        home: name(row, "home")?,
        devices: number(row, "devices")?,
    })
}

/// Stores the current members of a room. Writes only the rows that differ.
pub(crate) fn replace(db: &Connection, room: &RoomId, members: &[MemberRow]) -> Result<(), VaultError> {
    let stored = db.all("SELECT * FROM members WHERE room = ?", params![room.as_bytes()], read)?;
    let mut stored: BTreeMap<AccountId, MemberRow> =
        stored.into_iter().map(|row| (row.account, row)).collect();
    for member in members {
        if stored.remove(&member.account).as_ref() != Some(member) {
            put(db, room, member)?;
        }
    }
    stored.keys().try_for_each(|gone| remove(db, room, gone))
}

/// Stores one member.
pub(crate) fn put(db: &Connection, room: &RoomId, member: &MemberRow) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO members (room, account, role, home, devices) VALUES (?, ?, ?, ?, ?)",
        params![
            room.as_bytes(),
            member.account.as_bytes(),
            int(member.role.code()),
            member.home.as_str(),
            int(member.devices),
        ],
    )?;
    Ok(())
}

/// Returns the members of a room, those with the highest roles first.
pub(crate) fn list(db: &Connection, room: &RoomId) -> Result<Vec<ListedMember>, VaultError> {
    select(db, room, None)
}

/// Returns the members of a room, and those who are awaited in the group `chat`. These have no devices and no role.
pub(crate) fn select(
    db: &Connection,
    room: &RoomId,
    chat: Option<&RoomId>,
) -> Result<Vec<ListedMember>, VaultError> {
    db.all(
        "SELECT m.*, c.alias AS alias, w.reason AS why, l.account IS NOT NULL AS leaving,
             (SELECT json_extract(value, '$') FROM records WHERE name = 'name/' || lower(hex(m.account))) AS given_name,
             (SELECT name FROM colleagues WHERE account = m.account) AS listed_name,
             (SELECT nullif(name, '') FROM profiles WHERE account = m.account) AS chosen_name
         FROM (SELECT * FROM members WHERE room = ?1
             UNION ALL SELECT ?1, account, ?3, home, 0 FROM awaited_members WHERE chat = ?2) m
         LEFT JOIN contacts c ON c.account = m.account
         LEFT JOIN wanted_chains w ON w.account = m.account AND w.home = m.home
         LEFT JOIN leavings l ON l.room = m.room AND l.account = m.account
         ORDER BY m.role DESC, c.alias IS NULL, c.alias, m.account",
        params![room.as_bytes(), chat.map(|chat| chat.as_bytes().as_slice()), int(Role::Member.code())],
        |row| {
            Ok(ListedMember {
                row: read(row)?,
                alias: optional_name(row, "alias")?,
                given_name: row.get("given_name")?,
                listed_name: row.get("listed_name")?,
                chosen_name: row.get("chosen_name")?,
                leaving: number(row, "leaving")? == 1,
                reason: row.get("why")?,
            })
        },
    )
}

/// Returns the number of devices in a room.
pub(crate) fn count_devices(db: &Connection, room: &RoomId) -> Result<u64, VaultError> {
    let query = "SELECT coalesce(sum(devices), 0) AS devices FROM members WHERE room = ?";
    db.one(query, params![room.as_bytes()], |row| number(row, "devices"))
}

/// Returns the number of accounts in a room.
pub(crate) fn count_accounts(db: &Connection, room: &RoomId) -> Result<u64, VaultError> {
    let query = "SELECT count(*) AS accounts FROM members WHERE room = ?";
    db.one(query, params![room.as_bytes()], |row| number(row, "accounts"))
}

/// Returns the relays of a room's members.
pub(crate) fn relays(db: &Connection, room: &RoomId) -> Result<BTreeSet<Domain>, VaultError> {
    db.collect("SELECT home FROM members WHERE room = ?", params![room.as_bytes()], |row| name(row, "home"))
}

/// Returns the relays of the people who have a message.
pub(crate) fn relays_with(db: &Connection, local: u64) -> Result<BTreeSet<Domain>, VaultError> {
    db.collect(
        "SELECT home FROM members WHERE room IN (SELECT room FROM rooms WHERE conversation =
         (SELECT conversation FROM messages JOIN rooms USING (room) WHERE local = ? AND account IS NOT NULL)) GROUP BY home",
        params![int(local)],
        |row| name(row, "home"),
    )
}

/// Returns the active current rooms with an account.
pub(crate) fn rooms_of(db: &Connection, account: &AccountId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT m.room AS room FROM members m JOIN rooms r ON r.room = m.room AND r.state = 'active' WHERE m.account = ? AND r.current IS NULL",
        params![account.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Returns the former rooms of groups that list an account.
pub(crate) fn former_rooms_of(db: &Connection, account: &AccountId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT room FROM members CROSS JOIN rooms USING (room) WHERE account = ? AND current IS NOT NULL",
        params![account.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Returns the active current rooms with an owner who was deleted, or has left some team.
pub(crate) fn rooms_of_gone_owners(db: &Connection) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT DISTINCT m.room AS room FROM (SELECT account FROM deletions UNION SELECT account FROM team_members WHERE state = 'left') g
         CROSS JOIN members m ON m.account = g.account CROSS JOIN rooms r ON r.room = m.room
         WHERE m.role = ? AND r.state = 'active' AND r.current IS NULL",
        params![int(Role::Owner.code())],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Returns one room of each chat with an account.
pub(crate) fn chats_with(db: &Connection, account: &AccountId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT room, max(created) FROM rooms WHERE kind <> 4 AND current IS NULL AND state IN ('active', 'broken')
             AND (room IN (SELECT room FROM members WHERE account = ?1)
                 OR chat IN (SELECT chat FROM awaited_members WHERE account = ?1))
         GROUP BY conversation",
        params![account.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Checks whether this device has invited a user of a relay to a room, and has had no sign of them there.
pub(crate) fn is_silent_at(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    relay: &Domain,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM members JOIN rooms USING (room) WHERE room = ?1 AND account = ?2 AND home = ?3 AND first_epoch = 0)
         AND NOT EXISTS (SELECT 1 FROM messages WHERE account = ?2 AND room = ?1 AND id IS NOT NULL)
         AND NOT EXISTS (SELECT 1 FROM receipts WHERE room = ?1 AND account = ?2)",
        params![room.as_bytes(), account.as_bytes(), relay.as_str()],
        first,
    )
}

/// Checks whether a message of an account is stored under a room's id. A member who follows a move sends one at once.
pub(crate) fn has_written(db: &Connection, room: &RoomId, account: &AccountId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND account = ? AND id IS NOT NULL)",
        params![room.as_bytes(), account.as_bytes()],
        first,
    )
}

/// Returns the members for whom [`has_written`] holds.
pub(crate) fn writers(db: &Connection, room: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    db.all(
        "SELECT account FROM members m WHERE room = ?1
         AND EXISTS (SELECT 1 FROM messages WHERE room = ?1 AND account = m.account AND id IS NOT NULL)",
        params![room.as_bytes()],
        |row| id(row, "account", AccountId::from_slice),
    )
}

/// Deletes a member.
pub(crate) fn remove(db: &Connection, room: &RoomId, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM members WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Returns a member.
pub(crate) fn find(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
) -> Result<Option<MemberRow>, VaultError> {
    db.optional(
        "SELECT * FROM members WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
        read,
    )
}

/// Stores the devices in a room at an epoch. Devices that stay keep the epoch at which they joined.
/// A device that was removed and added again gets the new one.
pub(crate) fn set_devices(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    devices: &[DeviceId],
) -> Result<(), VaultError> {
    let known: BTreeSet<DeviceId> =
        db.collect("SELECT device FROM stays WHERE room = ?", params![room.as_bytes()], |row| {
            id(row, "device", DeviceId::from_slice)
        })?;
    let devices: BTreeSet<DeviceId> = devices.iter().copied().collect();
    change_devices(db, room, epoch, devices.difference(&known).copied(), known.difference(&devices).copied())
}

/// Stores which devices have entered a room at an epoch, and which have left it. One that was there already keeps its epoch.
pub(crate) fn change_devices(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    new: impl Iterator<Item = DeviceId>,
    gone: impl Iterator<Item = DeviceId>,
) -> Result<(), VaultError> {
    for gone in gone {
        db.run("DELETE FROM stays WHERE room = ? AND device = ?", params![room.as_bytes(), gone.as_bytes()])?;
    }
    for new in new {
        db.run(
            "INSERT OR IGNORE INTO stays (room, device, since) VALUES (?, ?, ?)",
            params![room.as_bytes(), new.as_bytes(), int(epoch.0)],
        )?;
    }
    Ok(())
}

/// Returns the epoch since which a device has been in a room without interruption, or `None` if it
/// is not there.
pub(crate) fn device_since(
    db: &Connection,
    room: &RoomId,
    device: &DeviceId,
) -> Result<Option<Epoch>, VaultError> {
    db.optional(
        "SELECT since FROM stays WHERE room = ? AND device = ?",
        params![room.as_bytes(), device.as_bytes()],
        |row| Ok(Epoch(number(row, "since")?)),
    )
}

/// Checks whether the devices of a room are known. They are not for rooms that were joined by an
/// early version.
pub(crate) fn has_devices(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM stays WHERE room = ?)", params![room.as_bytes()], first)
}

/// A member who wants to leave.
pub(crate) struct Leaving {
    pub(crate) account: AccountId,
    /// Signed claim of the member.
    pub(crate) claim: Signed<LeaveClaim>,
    /// Earliest time at which this device commits the removal.
    pub(crate) due: Millis,
    /// Time at which the member made the claim.
    pub(crate) time: Millis,
}

fn read_leaving(row: &Row<'_>) -> Result<Leaving, VaultError> {
    Ok(Leaving {
        account: id(row, "account", AccountId::from_slice)?,
        claim: cbor(row, "claim")?,
        due: Millis(number(row, "due")?),
        time: Millis(number(row, "time")?),
    })
}

/// Stores a leave claim. It replaces an earlier one of the same member.
pub(crate) fn put_leaving(db: &Connection, room: &RoomId, leaving: &Leaving) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO leavings (room, account, claim, due, time) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (room, account) DO UPDATE SET claim = excluded.claim",
        params![
            room.as_bytes(),
            leaving.account.as_bytes(),
            leaving.claim.to_cbor(),
            int(leaving.due.0),
            int(leaving.time.0),
        ],
    )?;
    Ok(())
}

/// Returns all members who want to leave a room.
pub(crate) fn leaving(db: &Connection, room: &RoomId) -> Result<Vec<Leaving>, VaultError> {
    db.all("SELECT * FROM leavings WHERE room = ? ORDER BY account", params![room.as_bytes()], read_leaving)
}

/// Delays the removal of leaving members.
pub(crate) fn delay_leaving(db: &Connection, room: &RoomId, due: Millis) -> Result<(), VaultError> {
    db.run("UPDATE leavings SET due = max(due, ?) WHERE room = ?", params![int(due.0), room.as_bytes()])?;
    Ok(())
}

/// Deletes the claim of a member who has left, or whose claim is invalid.
pub(crate) fn remove_leaving(db: &Connection, room: &RoomId, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM leavings WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Deletes all leave claims of a room.
pub(crate) fn clear_leaving(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM leavings WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Returns the devices that have been in a room since an epoch or longer.
pub(crate) fn devices_since(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<Vec<DeviceId>, VaultError> {
    db.all(
        "SELECT device FROM stays WHERE room = ? AND since <= ?",
        params![room.as_bytes(), int(epoch.0)],
        |row| id(row, "device", DeviceId::from_slice),
    )
}

/// Records that a device has been on the roster of a room since before it joined, so that it asks for earlier messages.
pub(crate) fn backdate_stay(db: &Connection, room: &RoomId, device: &DeviceId) -> Result<(), VaultError> {
    db.run(
        "UPDATE stays SET since = 0 WHERE room = ? AND device = ?",
        params![room.as_bytes(), device.as_bytes()],
    )?;
    Ok(())
}

/// Returns the relay that the leaves of an account name in one of the current rooms.
pub(crate) fn any_home(db: &Connection, account: &AccountId) -> Result<Option<Domain>, VaultError> {
    db.optional(
        "SELECT m.home FROM members m CROSS JOIN rooms r USING (room) WHERE m.account = ? AND r.current IS NULL LIMIT 1",
        params![account.as_bytes()],
        |row| name(row, "home"),
    )
}
