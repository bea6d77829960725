//! Tables of the members of each room, as of the last epoch that this device knows: their accounts,
//! the epochs at which their devices joined, and signed claims of members who want to leave.

use std::collections::BTreeSet;

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::{LeaveClaim, Role};
use posthouse_spec::{AccountId, Alias, DeviceId, Domain, Epoch, Millis, RoomId, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, code, id, int, name, number, optional_name};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

fn read(row: &SqliteRow) -> Result<MemberRow, VaultError> {
    Ok(MemberRow {
        account: id(row, "account", AccountId::from_slice)?,
        role: code(row, "role", Role::from_code)?,
        home: name(row, "home")?,
        devices: number(row, "devices")?,
    })
}

/// Stores the current members of a room.
pub(crate) async fn replace(
    db: &mut SqliteConnection,
    room: &RoomId,
    members: &[MemberRow],
) -> Result<(), VaultError> {
    sql::query("DELETE FROM members WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    for member in members {
        sql::query("INSERT INTO members (room, account, role, home, devices) VALUES (?, ?, ?, ?, ?)")
            .bind(room.as_bytes().as_slice())
            .bind(member.account.as_bytes().as_slice())
            .bind(int(member.role.code()))
            .bind(member.home.as_str())
            .bind(int(member.devices))
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

/// Returns the members of a room, those with the highest roles first.
pub(crate) async fn list(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<ListedMember>, VaultError> {
    select(db, room, None).await
}

/// Returns the members of a room, and those who are awaited in the group `chat`. These have no devices and no role.
pub(crate) async fn select(
    db: &mut SqliteConnection,
    room: &RoomId,
    chat: Option<&RoomId>,
) -> Result<Vec<ListedMember>, VaultError> {
    let rows = sql::query(
        "SELECT m.*, c.alias AS alias, w.reason AS why, l.account IS NOT NULL AS leaving,
             (SELECT json_extract(value, '$') FROM records WHERE name = 'name/' || lower(hex(m.account))) AS given_name,
             (SELECT name FROM colleagues WHERE account = m.account) AS listed_name,
             (SELECT nullif(name, '') FROM profiles WHERE account = m.account) AS chosen_name
         FROM (SELECT * FROM members WHERE room = ?1
             UNION ALL SELECT ?1, account, ?3, home, 0 FROM awaited_members WHERE chat = ?2) m
         LEFT JOIN contacts c ON c.account = m.account
         LEFT JOIN wanted_chains w ON w.account = m.account AND w.home = m.home
         LEFT JOIN leavings l ON l.room = m.room AND l.account = m.account
         ORDER BY m.role DESC, c.alias IS NULL, c.alias, m.account",).bind(room.as_bytes().as_slice()).bind(chat.map(|chat| chat.as_bytes().as_slice())).bind(int(Role::Member.code()))
    .fetch_all(db)
    .await?;
    rows.iter()
        .map(|row| {
            Ok(ListedMember {
                row: read(row)?,
                alias: optional_name(row, "alias")?,
                given_name: row.try_get("given_name")?,
                listed_name: row.try_get("listed_name")?,
                chosen_name: row.try_get("chosen_name")?,
                leaving: number(row, "leaving")? == 1,
                reason: row.try_get("why")?,
            })
        })
        .collect()
}

/// Returns the relays of the people who have a message.
pub(crate) async fn relays_with(
    db: &mut SqliteConnection,
    local: u64,
) -> Result<BTreeSet<Domain>, VaultError> {
    let rows = sql::query(
        "SELECT home FROM members WHERE room IN (SELECT room FROM rooms WHERE conversation =
             (SELECT conversation FROM messages JOIN rooms USING (room) WHERE local = ? AND account IS NOT NULL)) GROUP BY home",
    )
    .bind(int(local))
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| name(row, "home")).collect()
}

/// Returns the active current rooms with an account.
pub(crate) async fn rooms_of(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT m.room AS room FROM members m JOIN rooms r ON r.room = m.room AND r.state = 'active' WHERE m.account = ? AND r.current IS NULL",
    )
    .bind(account.as_bytes().as_slice())
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns the former rooms of groups that list an account.
pub(crate) async fn former_rooms_of(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT room FROM members CROSS JOIN rooms USING (room) WHERE account = ? AND current IS NOT NULL",
    );
    let rows = rows.bind(account.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns the active current rooms with an owner who was deleted, or has left some team.
pub(crate) async fn rooms_of_gone_owners(db: &mut SqliteConnection) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query("SELECT DISTINCT m.room AS room FROM (SELECT account FROM deletions UNION SELECT account FROM team_members WHERE state = 'left') g
         CROSS JOIN members m ON m.account = g.account CROSS JOIN rooms r ON r.room = m.room
         WHERE m.role = ? AND r.state = 'active' AND r.current IS NULL").bind(int(Role::Owner.code())).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns one room of each chat with an account.
pub(crate) async fn chats_with(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT room, max(created) FROM rooms WHERE kind <> 4 AND current IS NULL AND state IN ('active', 'broken')
             AND (room IN (SELECT room FROM members WHERE account = ?1)
                 OR chat IN (SELECT chat FROM awaited_members WHERE account = ?1))
         GROUP BY conversation").bind(account.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Checks whether this device has invited a user of a relay to a room, and has had no sign of them there.
pub(crate) async fn is_silent_at(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    relay: &Domain,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM members JOIN rooms USING (room) WHERE room = ?1 AND account = ?2 AND home = ?3 AND first_epoch = 0)
             AND NOT EXISTS (SELECT 1 FROM messages WHERE account = ?2 AND room = ?1 AND id IS NOT NULL)
             AND NOT EXISTS (SELECT 1 FROM receipts WHERE room = ?1 AND account = ?2)").bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice()).bind(relay.as_str()).fetch_one(db).await?)
}

/// Checks whether a message of an account is stored under a room's id. A member who follows a move sends one at once.
pub(crate) async fn has_written(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND account = ? AND id IS NOT NULL)",
    );
    Ok(query.bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Deletes a member.
pub(crate) async fn remove(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM members WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns a member.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<Option<MemberRow>, VaultError> {
    sql::query("SELECT * FROM members WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Stores the devices in a room at an epoch. Devices that stay keep the epoch at which they joined.
/// A device that was removed and added again gets the new one.
pub(crate) async fn set_devices(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    devices: &[DeviceId],
) -> Result<(), VaultError> {
    let rows = sql::query("SELECT device FROM stays WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_all(&mut *db)
        .await?;
    let known: BTreeSet<DeviceId> =
        rows.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect::<Result<_, _>>()?;
    let devices: BTreeSet<DeviceId> = devices.iter().copied().collect();
    let gone: Vec<DeviceId> = known.difference(&devices).copied().collect();
    for gone in gone {
        sql::query("DELETE FROM stays WHERE room = ? AND device = ?")
            .bind(room.as_bytes().as_slice())
            .bind(gone.as_bytes().as_slice())
            .execute(&mut *db)
            .await?;
    }
    let new: Vec<DeviceId> = devices.difference(&known).copied().collect();
    for new in new {
        sql::query("INSERT INTO stays (room, device, since) VALUES (?, ?, ?)")
            .bind(room.as_bytes().as_slice())
            .bind(new.as_bytes().as_slice())
            .bind(int(epoch.0))
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

/// Returns the epoch since which a device has been in a room without interruption, or `None` if it
/// is not there.
pub(crate) async fn device_since(
    db: &mut SqliteConnection,
    room: &RoomId,
    device: &DeviceId,
) -> Result<Option<Epoch>, VaultError> {
    let row = sql::query("SELECT since FROM stays WHERE room = ? AND device = ?")
        .bind(room.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| Ok(Epoch(number(&row, "since")?))).transpose()
}

/// Checks whether the devices of a room are known. They are not for rooms that were joined by an
/// early version.
pub(crate) async fn has_devices(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM stays WHERE room = ?)")
        .bind(room.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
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

fn read_leaving(row: &SqliteRow) -> Result<Leaving, VaultError> {
    Ok(Leaving {
        account: id(row, "account", AccountId::from_slice)?,
        claim: cbor(row, "claim")?,
        due: Millis(number(row, "due")?),
        time: Millis(number(row, "time")?),
    })
}

/// Stores a leave claim. It replaces an earlier one of the same member.
pub(crate) async fn put_leaving(
    db: &mut SqliteConnection,
    room: &RoomId,
    leaving: &Leaving,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO leavings (room, account, claim, due, time) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (room, account) DO UPDATE SET claim = excluded.claim",
    )
    .bind(room.as_bytes().as_slice())
    .bind(leaving.account.as_bytes().as_slice())
    .bind(leaving.claim.to_cbor())
    .bind(int(leaving.due.0))
    .bind(int(leaving.time.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns all members who want to leave a room.
pub(crate) async fn leaving(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<Leaving>, VaultError> {
    let rows = sql::query("SELECT * FROM leavings WHERE room = ? ORDER BY account")
        .bind(room.as_bytes().as_slice())
        .fetch_all(db)
        .await?;
    rows.iter().map(read_leaving).collect()
}

/// Delays the removal of leaving members.
pub(crate) async fn delay_leaving(
    db: &mut SqliteConnection,
    room: &RoomId,
    due: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE leavings SET due = max(due, ?) WHERE room = ?")
        .bind(int(due.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes the claim of a member who has left, or whose claim is invalid.
pub(crate) async fn remove_leaving(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM leavings WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes all leave claims of a room.
pub(crate) async fn clear_leaving(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM leavings WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the devices that have been in a room since an epoch or longer.
pub(crate) async fn devices_since(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<Vec<DeviceId>, VaultError> {
    let rows = sql::query("SELECT device FROM stays WHERE room = ? AND since <= ?")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0));
    rows.fetch_all(db).await?.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect()
}

/// Records that a device has been on the roster of a room since before it joined, so that it asks for earlier messages.
pub(crate) async fn backdate_stay(
    db: &mut SqliteConnection,
    room: &RoomId,
    device: &DeviceId,
) -> Result<(), VaultError> {
    sql::query("UPDATE stays SET since = 0 WHERE room = ? AND device = ?")
        .bind(room.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the relay that the leaves of an account name in one of the current rooms.
pub(crate) async fn any_home(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Domain>, VaultError> {
    let row = sql::query("SELECT m.home FROM members m CROSS JOIN rooms r USING (room) WHERE m.account = ? AND r.current IS NULL LIMIT 1").bind(account.as_bytes().as_slice());
    row.fetch_optional(db).await?.map(|row| name(&row, "home")).transpose()
}
