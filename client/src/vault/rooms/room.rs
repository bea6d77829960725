//! Tables of rooms, and of those that are not published to their hub yet.

use posthouse_spec::room::{RoomKind, Suite};
use posthouse_spec::{AccountId, Alias, Domain, Epoch, ManifestSeq, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::room_summary::RoomState;
use crate::vault::db::columns::{
    code, enum_by_name, id, int, name, number, optional_id, optional_name, optional_number,
};
use crate::vault::db::sql::{Sql as _, first};
use crate::vault::messages::retention::ConversationId;

#[derive(Debug, Clone)]
pub(crate) struct RoomRow {
    pub(crate) room: RoomId,
    /// The first room of its group, or else itself. Messages, settings and the API use this id.
    pub(crate) chat: RoomId,
    /// The room in which its group writes, or else itself.
    pub(crate) current: RoomId,
    pub(crate) kind: RoomKind,
    pub(crate) suite: Suite,
    pub(crate) state: RoomState,
    /// Other account of a direct room.
    pub(crate) peer: Option<AccountId>,
    /// Domain of the relay that orders the room's commits.
    pub(crate) hub: Domain,
    pub(crate) epoch: Epoch,
    /// Epoch at which this device joined.
    pub(crate) first_epoch: Epoch,
    /// Manifest of the hub under which the last decision was signed, or 0 if there was none.
    pub(crate) manifest: ManifestSeq,
    /// Reason why the room is broken or closed.
    pub(crate) reason: Option<String>,
}

impl RoomRow {
    /// Checks whether it is a group or an announcement room.
    pub(crate) fn is_group(&self) -> bool {
        matches!(self.kind, RoomKind::Group | RoomKind::Announcement)
    }

    /// Checks that no other room has replaced it.
    pub(crate) fn is_current(&self) -> bool {
        self.current == self.room
    }

    /// Checks whether the room is active, or is being created.
    pub(crate) fn is_in_use(&self) -> bool {
        matches!(self.state, RoomState::Founding | RoomState::Active)
    }

    /// Returns the conversation to which the room belongs. All direct rooms with an account are one
    /// conversation.
    pub(crate) fn conversation(&self) -> ConversationId {
        self.peer.map_or(ConversationId::Room(self.chat), ConversationId::Peer)
    }

    /// Checks whether this device has left the room or was removed.
    pub(crate) fn is_over(&self) -> bool {
        matches!(self.state, RoomState::Left | RoomState::Removed)
    }
}

/// A room with the data that the list of rooms shows.
pub(crate) struct ListedRoom {
    pub(crate) row: RoomRow,
    /// Whether a member still has to add this device.
    pub(crate) awaited: bool,
    /// Alias of the other account in a direct room.
    pub(crate) alias: Option<Alias>,
    pub(crate) name: Option<String>,
    /// Number of accounts in the room.
    pub(crate) members: u64,
    /// Number of unread messages.
    pub(crate) unread: u64,
    /// Local id of the last message.
    pub(crate) last: Option<u64>,
    pub(crate) muted_until: Option<Millis>,
    pub(crate) archived: bool,
    /// Whether the user marked the room as unread.
    pub(crate) marked_unread: bool,
    pub(crate) draft: Option<String>,
    pub(crate) retention_days: Option<u64>,
    /// When the other account of a direct room was active last, if both share that.
    pub(crate) last_seen: Option<Millis>,
}

fn read(row: &Row<'_>) -> Result<RoomRow, VaultError> {
    let room = id(row, "room", RoomId::from_slice)?;
    Ok(RoomRow {
        room,
        chat: optional_id(row, "chat", RoomId::from_slice)?.unwrap_or(room),
        current: optional_id(row, "current", RoomId::from_slice)?.unwrap_or(room),
        kind: code(row, "kind", RoomKind::from_code)?,
        suite: code(row, "suite", Suite::from_code)?,
        state: enum_by_name(row, "state", RoomState::from_name)?,
        peer: optional_id(row, "peer", AccountId::from_slice)?,
        hub: name(row, "hub")?,
        epoch: Epoch(number(row, "epoch")?),
        first_epoch: Epoch(number(row, "first_epoch")?),
        manifest: ManifestSeq(number(row, "manifest")?),
        reason: row.get("reason")?,
    })
}

/// Stores a room that was created or joined. A known room is updated.
pub(crate) fn insert(db: &Connection, room: &RoomRow, now: Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO rooms (room, kind, suite, state, peer, hub, epoch, first_epoch, manifest, created)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
         ON CONFLICT (room) DO UPDATE SET state = excluded.state, hub = excluded.hub, epoch = excluded.epoch,
             first_epoch = excluded.first_epoch, manifest = excluded.manifest, stale = NULL, reason = NULL, awaited = NULL",
        params![
            room.room.as_bytes(),
            int(room.kind.code()),
            int(room.suite.code()),
            room.state.name(),
            room.peer.as_ref().map(|peer| peer.as_bytes().as_slice()),
            room.hub.as_str(),
            int(room.epoch.0),
            int(room.first_epoch.0),
            int(room.manifest.0),
            int(now.0),
        ],
    )?;
    Ok(())
}

pub(crate) fn by_id(db: &Connection, room: &RoomId) -> Result<Option<RoomRow>, VaultError> {
    db.optional("SELECT * FROM rooms WHERE room = ?", params![room.as_bytes()], read)
}

/// Returns the current room of the group to which a room belongs, or else the room itself.
pub(crate) fn current(db: &Connection, room: &RoomId) -> Result<Option<RoomRow>, VaultError> {
    db.optional(
        "SELECT * FROM rooms WHERE room = (SELECT coalesce(current, room) FROM rooms WHERE room = ?)",
        params![room.as_bytes()],
        read,
    )
}

/// Returns the id of that room.
pub(crate) fn current_id(db: &Connection, room: &RoomId) -> Result<RoomId, VaultError> {
    Ok(by_id(db, room)?.map_or(*room, |row| row.current))
}

/// Returns the [id under which a room is shown](RoomRow::chat).
pub(crate) fn chat_id(db: &Connection, room: &RoomId) -> Result<RoomId, VaultError> {
    Ok(by_id(db, room)?.map_or(*room, |row| row.chat))
}

/// Returns the time at which a room was created or joined here.
pub(crate) fn created(db: &Connection, room: &RoomId) -> Result<Millis, VaultError> {
    db.one("SELECT created FROM rooms WHERE room = ?", params![room.as_bytes()], |row| {
        Ok(Millis(number(row, "created")?))
    })
}

/// Returns the number of rooms of a conversation that were created or joined since a time.
pub(crate) fn count_since(db: &Connection, room: &RoomId, since: Millis) -> Result<u64, VaultError> {
    let count: i64 = db.one(
        "SELECT count(*) FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ? AND b.created >= ?",
        params![room.as_bytes(), int(since.0)],
        first,
    )?;
    Ok(count.unsigned_abs())
}

pub(crate) fn are_one_conversation(db: &Connection, a: &RoomId, b: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ? AND b.room = ?)",
        params![a.as_bytes(), b.as_bytes()],
        first,
    )
}

/// Returns all rooms of the group that a room belongs to.
pub(crate) fn of_group(db: &Connection, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT b.room FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ?",
        params![room.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Returns the active current rooms with a member at a relay.
pub(crate) fn with_relay(db: &Connection, relay: &Domain) -> Result<Vec<RoomRow>, VaultError> {
    db.all(
        "SELECT * FROM rooms WHERE state = 'active' AND current IS NULL AND room IN (SELECT room FROM members WHERE home = ?)",
        params![relay.as_str()],
        read,
    )
}

/// Returns one room of each chat that goes on: of each group the current one, and one with each contact.
pub(crate) fn open_chats(db: &Connection) -> Result<Vec<RoomRow>, VaultError> {
    db.all(
        "SELECT *, max(created) FROM rooms WHERE kind <> 4 AND current IS NULL AND iif(peer IS NULL,
             state IN ('founding', 'active') OR awaited IS NOT NULL OR room IN (SELECT room FROM healing),
             state <> 'founding' AND peer IN (SELECT account FROM contacts WHERE consent = 1
                 EXCEPT SELECT account FROM blocks WHERE blocked = 1 EXCEPT SELECT account FROM deletions))
         GROUP BY conversation",
        &[],
        read,
    )
}

/// Returns the direct room for messages to an account. If there are several, it is the one in which
/// the account wrote last, or else the one with the lowest id, so that both sides choose the same.
/// A room that this device is about to rejoin counts. An active room with a reason does not: it is only read.
pub(crate) fn direct(db: &Connection, peer: &AccountId) -> Result<Option<RoomRow>, VaultError> {
    db.optional(
        "SELECT * FROM rooms WHERE peer = ? AND (state = 'active' AND reason IS NULL OR room IN (SELECT room FROM healing))
         ORDER BY (SELECT h.local FROM last_heard h WHERE h.room = rooms.room) DESC, room LIMIT 1",
        params![peer.as_bytes()],
        read,
    )
}

/// Returns all direct rooms with the account that has this alias, the newest first.
pub(crate) fn all_direct(db: &Connection, alias: &Alias) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT room FROM rooms WHERE peer = (SELECT account FROM contacts WHERE alias = ?) ORDER BY created DESC",
        params![alias.to_string()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Returns the device room, the room of the account's own devices. If there are several, it is the
/// one with the lowest id.
pub(crate) fn device_room(db: &Connection) -> Result<Option<RoomId>, VaultError> {
    db.optional(
        "SELECT room FROM rooms WHERE kind = 4 AND state = 'active' ORDER BY room LIMIT 1",
        &[],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Checks whether this device is about to create or join the device room.
pub(crate) fn expects_device_room(db: &Connection, now: Millis) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM rooms WHERE kind = 4
         AND (state = 'founding' OR awaited > ? OR room IN (SELECT room FROM healing)))",
        params![int(now.0)],
        first,
    )
}

/// Checks whether a member still has to add this device to a room.
pub(crate) fn is_awaited(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    let awaited =
        "SELECT EXISTS (SELECT 1 FROM shown_rooms WHERE room = ? AND state = 'broken' AND awaited > 0)";
    db.one(awaited, params![room.as_bytes()], first)
}

/// Returns the groups that wait for a member to add this device, each with the time by which that usually happens.
pub(crate) fn awaited_groups(db: &Connection) -> Result<Vec<(RoomRow, Millis)>, VaultError> {
    db.all(
        "SELECT * FROM rooms WHERE state = 'broken' AND awaited IS NOT NULL AND kind NOT IN (1, 4)",
        &[],
        |row| Ok((read(row)?, Millis(number(row, "awaited")?))),
    )
}

/// Lets a room wait until a member adds this device.
pub(crate) fn set_awaited(db: &Connection, room: &RoomId, now: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET state = 'broken', awaited = ?, reason = 'waiting for a member to let this device in' WHERE room = ?",
        params![int(now.0), room.as_bytes()],
    )?;
    Ok(())
}

/// Checks whether this device is new, and members still have to add it to rooms.
pub(crate) fn is_any_awaited(db: &Connection) -> Result<bool, VaultError> {
    let awaited = "SELECT EXISTS (SELECT 1 FROM rooms WHERE state = 'broken' AND awaited IS NOT NULL)";
    db.one(awaited, &[], first)
}

/// Returns the usable rooms with an account.
pub(crate) fn with_peer(db: &Connection, peer: &AccountId) -> Result<Vec<RoomRow>, VaultError> {
    db.all(
        "SELECT * FROM rooms WHERE peer = ? AND state IN ('founding', 'active') ORDER BY room",
        params![peer.as_bytes()],
        read,
    )
}

/// Stores the current epoch, and the manifest of the hub under which its decision was signed.
pub(crate) fn set_epoch(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    manifest: ManifestSeq,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET epoch = ?, manifest = ? WHERE room = ?",
        params![int(epoch.0), int(manifest.0), room.as_bytes()],
    )?;
    Ok(())
}

/// Marks a room as active again after this device has rejoined at an epoch.
pub(crate) fn set_rejoined(db: &Connection, room: &RoomId, epoch: Epoch) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET state = 'active', first_epoch = ?, stale = NULL, awaited = NULL, reason = NULL WHERE room = ?",
        params![int(epoch.0), room.as_bytes()],
    )?;
    Ok(())
}

/// Records that the room is in the same epoch as at the relay, so that messages can be encrypted
/// again.
pub(crate) fn set_current(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("UPDATE rooms SET stale = NULL WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Records that the relay refused a message of this epoch. Nothing is encrypted until the room has
/// left the epoch.
pub(crate) fn set_stale(db: &Connection, room: &RoomId, epoch: Epoch) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET stale = max(coalesce(stale, 0), ?) WHERE room = ?",
        params![int(epoch.0), room.as_bytes()],
    )?;
    Ok(())
}

pub(crate) fn set_state(
    db: &Connection,
    room: &RoomId,
    state: RoomState,
    reason: Option<&str>,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET state = ?1, reason = ?2, awaited = iif(?1 = 'removed', NULL, awaited) WHERE room = ?3",
        params![state.name(), reason, room.as_bytes()],
    )?;
    Ok(())
}

/// Deletes a room that only this device knows.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM rooms WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// The columns of a [`ListedRoom`], from `rooms` and `contacts`. Only the user names a direct room: a name that the other
/// person sends would look like one that the user gave them.
macro_rules! listed_columns {
    () => {
        "rooms.*, contacts.alias AS alias,
             coalesce((SELECT name FROM room_infos i WHERE i.room = rooms.room AND rooms.peer IS NULL),
                 (SELECT json_extract(value, '$') FROM records WHERE name = 'name/' || lower(hex(rooms.peer)))) AS name,
             (SELECT json_extract(value, '$') FROM records
                 WHERE name = 'muted/' || lower(hex(coalesce(rooms.peer, rooms.room)))) AS muted_until,
             EXISTS (SELECT 1 FROM records WHERE name = 'archived/' || lower(hex(coalesce(rooms.peer, rooms.room)))
                 AND value IS NOT NULL) AS archived,
             EXISTS (SELECT 1 FROM records WHERE name = 'unread/' || lower(hex(coalesce(rooms.peer, rooms.room)))
                 AND value IS NOT NULL) AS marked_unread,
             (SELECT json_extract(value, '$') FROM records
                 WHERE name = 'draft/' || lower(hex(coalesce(rooms.peer, rooms.room)))) AS draft,
             (SELECT days FROM retention r WHERE r.conversation = coalesce(rooms.peer, rooms.room)) AS retention_days,
             CASE WHEN coalesce((SELECT last_seen FROM privacy p WHERE p.conversation = rooms.peer),
                     (SELECT last_seen FROM privacy p WHERE p.conversation = x''), 1)
                 THEN (SELECT max(at) FROM last_seen l WHERE l.account = rooms.peer) END AS last_seen,
             (SELECT count(*) FROM members n WHERE n.room = coalesce(rooms.current, rooms.room))
                 + (SELECT count(home) FROM awaited_members w WHERE w.chat = rooms.room) AS members,
             (SELECT count(*) FROM messages m WHERE m.room = rooms.room AND m.unread = 1) AS unread,
             coalesce((SELECT local FROM messages m WHERE m.room = rooms.room AND m.kind NOT IN ('control', 'mark')
                 ORDER BY m.rank DESC, m.moment DESC, m.local DESC LIMIT 1),
            (SELECT local FROM messages m WHERE m.peer = rooms.peer AND m.rank < 1 << 62 AND m.kind = 'text'
                ORDER BY m.rank DESC LIMIT 1), 0) AS last"
    };
}
pub(super) use listed_columns;

/// Selects rooms except the device room, the last used one first.
macro_rules! listed {
    ($condition:literal) => {
        concat!(
            "SELECT ",
            listed_columns!(),
            " FROM shown_rooms AS rooms LEFT JOIN contacts ON contacts.account = rooms.peer WHERE rooms.kind <> 4 AND ",
            $condition,
            " ORDER BY (SELECT m.sent FROM messages m WHERE m.local = last) DESC, rooms.created DESC"
        )
    };
}

/// Returns all rooms except the device room, the last used one first.
pub(crate) fn list(db: &Connection) -> Result<Vec<ListedRoom>, VaultError> {
    db.all(listed!("true"), &[], read_listed)
}

/// Returns one room as [`list`] does.
pub(crate) fn listed(db: &Connection, room: &RoomId) -> Result<Option<ListedRoom>, VaultError> {
    db.optional(
        listed!("rooms.room = (SELECT coalesce(chat, room) FROM rooms WHERE room = ?)"),
        params![room.as_bytes()],
        read_listed,
    )
}

pub(super) fn read_listed(row: &Row<'_>) -> Result<ListedRoom, VaultError> {
    Ok(ListedRoom {
        row: read(row)?,
        awaited: optional_number(row, "awaited")?.is_some_and(|awaited| awaited > 0),
        alias: optional_name(row, "alias")?,
        name: row.get("name")?,
        members: number(row, "members")?,
        unread: number(row, "unread")?,
        last: Some(number(row, "last")?).filter(|last| *last > 0),
        muted_until: optional_number(row, "muted_until")?.map(Millis),
        archived: number(row, "archived")? == 1,
        marked_unread: number(row, "marked_unread")? == 1,
        draft: row.get("draft")?,
        retention_days: optional_number(row, "retention_days")?,
        last_seen: optional_number(row, "last_seen")?.map(Millis),
    })
}

/// Stores the group info of a new room, until its hub has it.
pub(crate) fn insert_unpublished(
    db: &Connection,
    room: &RoomId,
    group_info: &[u8],
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO publications (room, group_info) VALUES (?, ?)",
        params![room.as_bytes(), group_info],
    )?;
    Ok(())
}

/// Returns the group info of a room that is not published yet.
pub(crate) fn unpublished_group_info(db: &Connection, room: &RoomId) -> Result<Option<Vec<u8>>, VaultError> {
    db.optional("SELECT group_info FROM publications WHERE room = ?", params![room.as_bytes()], first)
}

/// Deletes the group info of a room that was published or closed.
pub(crate) fn remove_unpublished(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM publications WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}
