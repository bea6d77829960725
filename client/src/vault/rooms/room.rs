//! Tables of rooms, and of those that are not published to their hub yet.

use posthouse_spec::room::{RoomKind, Suite};
use posthouse_spec::{AccountId, Alias, Domain, Epoch, ManifestSeq, Millis, RoomId};

use crate::error::VaultError;
use crate::model::room_summary::RoomState;
use crate::vault::db::columns::{
    code, enum_by_name, id, int, name, number, optional_id, optional_name, optional_number,
};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};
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

fn read(row: &SqliteRow) -> Result<RoomRow, VaultError> {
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
        reason: row.try_get("reason")?,
    })
}

/// Stores a room that was created or joined. A known room is updated.
pub(crate) async fn insert(db: &mut SqliteConnection, room: &RoomRow, now: Millis) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO rooms (room, kind, suite, state, peer, hub, epoch, first_epoch, manifest, created)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
         ON CONFLICT (room) DO UPDATE SET state = excluded.state, hub = excluded.hub, epoch = excluded.epoch,
             first_epoch = excluded.first_epoch, manifest = excluded.manifest, stale = NULL, reason = NULL, awaited = NULL",
    )
    .bind(room.room.as_bytes().as_slice())
    .bind(int(room.kind.code()))
    .bind(int(room.suite.code()))
    .bind(room.state.name())
    .bind(room.peer.as_ref().map(|peer| peer.as_bytes().as_slice()))
    .bind(room.hub.as_str())
    .bind(int(room.epoch.0))
    .bind(int(room.first_epoch.0))
    .bind(int(room.manifest.0))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

pub(crate) async fn by_id(db: &mut SqliteConnection, room: &RoomId) -> Result<Option<RoomRow>, VaultError> {
    sql::query("SELECT * FROM rooms WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Returns the current room of the group to which a room belongs, or else the room itself.
pub(crate) async fn current(db: &mut SqliteConnection, room: &RoomId) -> Result<Option<RoomRow>, VaultError> {
    let row = sql::query(
        "SELECT * FROM rooms WHERE room = (SELECT coalesce(current, room) FROM rooms WHERE room = ?)",
    )
    .bind(room.as_bytes().as_slice());
    row.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Returns the id of that room.
pub(crate) async fn current_id(db: &mut SqliteConnection, room: &RoomId) -> Result<RoomId, VaultError> {
    Ok(by_id(db, room).await?.map_or(*room, |row| row.current))
}

/// Returns the [id under which a room is shown](RoomRow::chat).
pub(crate) async fn chat_id(db: &mut SqliteConnection, room: &RoomId) -> Result<RoomId, VaultError> {
    Ok(by_id(db, room).await?.map_or(*room, |row| row.chat))
}

/// Returns the time at which a room was created or joined here.
pub(crate) async fn created(db: &mut SqliteConnection, room: &RoomId) -> Result<Millis, VaultError> {
    Ok(Millis(number(
        &sql::query("SELECT created FROM rooms WHERE room = ?")
            .bind(room.as_bytes().as_slice())
            .fetch_one(db)
            .await?,
        "created",
    )?))
}

/// Returns the number of rooms of a conversation that were created or joined since a time.
pub(crate) async fn count_since(
    db: &mut SqliteConnection,
    room: &RoomId,
    since: Millis,
) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar(
        "SELECT count(*) FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ? AND b.created >= ?",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(since.0))
    .fetch_one(db)
    .await?;
    Ok(count.unsigned_abs())
}

pub(crate) async fn are_one_conversation(
    db: &mut SqliteConnection,
    a: &RoomId,
    b: &RoomId,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ? AND b.room = ?)").bind(a.as_bytes().as_slice()).bind(b.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Returns all rooms of the group that a room belongs to.
pub(crate) async fn of_group(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    let query = sql::query("SELECT b.room FROM rooms a JOIN rooms b USING (conversation) WHERE a.room = ?");
    let rows = query.bind(room.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns the active current rooms with a member at a relay.
pub(crate) async fn with_relay(
    db: &mut SqliteConnection,
    relay: &Domain,
) -> Result<Vec<RoomRow>, VaultError> {
    let rows = sql::query(
        "SELECT * FROM rooms WHERE state = 'active' AND current IS NULL AND room IN (SELECT room FROM members WHERE home = ?)",
    );
    rows.bind(relay.as_str()).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns one room of each chat that goes on: of each group the current one, and one with each contact.
pub(crate) async fn open_chats(db: &mut SqliteConnection) -> Result<Vec<RoomRow>, VaultError> {
    let rows = sql::query(
        "SELECT *, max(created) FROM rooms WHERE kind <> 4 AND current IS NULL AND iif(peer IS NULL,
             state IN ('founding', 'active') OR awaited IS NOT NULL OR room IN (SELECT room FROM healing),
             state <> 'founding' AND peer IN (SELECT account FROM contacts WHERE consent = 1
                 EXCEPT SELECT account FROM blocks WHERE blocked = 1 EXCEPT SELECT account FROM deletions))
         GROUP BY conversation",
    );
    rows.fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the direct room for messages to an account. If there are several, it is the one in which
/// the account wrote last, or else the one with the lowest id, so that both sides choose the same.
/// A room that this device is about to rejoin counts. An active room with a reason does not: it is only read.
pub(crate) async fn direct(
    db: &mut SqliteConnection,
    peer: &AccountId,
) -> Result<Option<RoomRow>, VaultError> {
    sql::query(
        "SELECT * FROM rooms WHERE peer = ? AND (state = 'active' AND reason IS NULL OR room IN (SELECT room FROM healing))
         ORDER BY (SELECT h.local FROM last_heard h WHERE h.room = rooms.room) DESC, room LIMIT 1",
    )
    .bind(peer.as_bytes().as_slice())
    .fetch_optional(db)
    .await?
    .map(|row| read(&row))
    .transpose()
}

/// Returns all direct rooms with the account that has this alias, the newest first.
pub(crate) async fn all_direct(db: &mut SqliteConnection, alias: &Alias) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT room FROM rooms WHERE peer = (SELECT account FROM contacts WHERE alias = ?) ORDER BY created DESC",
    )
    .bind(alias.to_string())
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns the device room, the room of the account's own devices. If there are several, it is the
/// one with the lowest id.
pub(crate) async fn device_room(db: &mut SqliteConnection) -> Result<Option<RoomId>, VaultError> {
    let row = sql::query("SELECT room FROM rooms WHERE kind = 4 AND state = 'active' ORDER BY room LIMIT 1")
        .fetch_optional(db)
        .await?;
    row.map(|row| id(&row, "room", RoomId::from_slice)).transpose()
}

/// Checks whether this device is about to create or join the device room.
pub(crate) async fn expects_device_room(db: &mut SqliteConnection, now: Millis) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM rooms WHERE kind = 4
             AND (state = 'founding' OR awaited > ? OR room IN (SELECT room FROM healing)))",
    )
    .bind(int(now.0))
    .fetch_one(db)
    .await?)
}

/// Checks whether a member still has to add this device to a room.
pub(crate) async fn is_awaited(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    let awaited =
        "SELECT EXISTS (SELECT 1 FROM shown_rooms WHERE room = ? AND state = 'broken' AND awaited > 0)";
    Ok(sql::query_scalar(awaited).bind(room.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Returns the groups that wait for a member to add this device, each with the time by which that usually happens.
pub(crate) async fn awaited_groups(db: &mut SqliteConnection) -> Result<Vec<(RoomRow, Millis)>, VaultError> {
    let rows = sql::query(
        "SELECT * FROM rooms WHERE state = 'broken' AND awaited IS NOT NULL AND kind NOT IN (1, 4)",
    );
    rows.fetch_all(db).await?.iter().map(|row| Ok((read(row)?, Millis(number(row, "awaited")?)))).collect()
}

/// Lets a room wait until a member adds this device.
pub(crate) async fn set_awaited(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE rooms SET state = 'broken', awaited = ?, reason = 'waiting for a member to let this device in' WHERE room = ?").bind(int(now.0)).bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Checks whether this device is new, and members still have to add it to rooms.
pub(crate) async fn is_any_awaited(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    let awaited = "SELECT EXISTS (SELECT 1 FROM rooms WHERE state = 'broken' AND awaited IS NOT NULL)";
    Ok(sql::query_scalar(awaited).fetch_one(db).await?)
}

/// Returns the usable rooms with an account.
pub(crate) async fn with_peer(
    db: &mut SqliteConnection,
    peer: &AccountId,
) -> Result<Vec<RoomRow>, VaultError> {
    let rows =
        sql::query("SELECT * FROM rooms WHERE peer = ? AND state IN ('founding', 'active') ORDER BY room")
            .bind(peer.as_bytes().as_slice())
            .fetch_all(db)
            .await?;
    rows.iter().map(read).collect()
}

/// Stores the current epoch, and the manifest of the hub under which its decision was signed.
pub(crate) async fn set_epoch(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    manifest: ManifestSeq,
) -> Result<(), VaultError> {
    sql::query("UPDATE rooms SET epoch = ?, manifest = ? WHERE room = ?")
        .bind(int(epoch.0))
        .bind(int(manifest.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Marks a room as active again after this device has rejoined at an epoch.
pub(crate) async fn set_rejoined(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<(), VaultError> {
    sql::query(
        "UPDATE rooms SET state = 'active', first_epoch = ?, stale = NULL, awaited = NULL, reason = NULL WHERE room = ?",
    )
    .bind(int(epoch.0))
    .bind(room.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Records that the room is in the same epoch as at the relay, so that messages can be encrypted
/// again.
pub(crate) async fn set_current(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE rooms SET stale = NULL WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records that the relay refused a message of this epoch. Nothing is encrypted until the room has
/// left the epoch.
pub(crate) async fn set_stale(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<(), VaultError> {
    sql::query("UPDATE rooms SET stale = max(coalesce(stale, 0), ?) WHERE room = ?")
        .bind(int(epoch.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn set_state(
    db: &mut SqliteConnection,
    room: &RoomId,
    state: RoomState,
    reason: Option<&str>,
) -> Result<(), VaultError> {
    sql::query("UPDATE rooms SET state = ?1, reason = ?2, awaited = iif(?1 = 'removed', NULL, awaited) WHERE room = ?3")
        .bind(state.name())
        .bind(reason)
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes a room that only this device knows.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM rooms WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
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
pub(crate) async fn list(db: &mut SqliteConnection) -> Result<Vec<ListedRoom>, VaultError> {
    sql::query(listed!("true")).fetch_all(db).await?.iter().map(read_listed).collect()
}

/// Returns one room as [`list`] does.
pub(crate) async fn listed(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<ListedRoom>, VaultError> {
    let row = sql::query(listed!("rooms.room = (SELECT coalesce(chat, room) FROM rooms WHERE room = ?)"))
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.as_ref().map(read_listed).transpose()
}

pub(super) fn read_listed(row: &SqliteRow) -> Result<ListedRoom, VaultError> {
    Ok(ListedRoom {
        row: read(row)?,
        awaited: optional_number(row, "awaited")?.is_some_and(|awaited| awaited > 0),
        alias: optional_name(row, "alias")?,
        name: row.try_get("name")?,
        members: number(row, "members")?,
        unread: number(row, "unread")?,
        last: Some(number(row, "last")?).filter(|last| *last > 0),
        muted_until: optional_number(row, "muted_until")?.map(Millis),
        archived: number(row, "archived")? == 1,
        marked_unread: number(row, "marked_unread")? == 1,
        draft: row.try_get("draft")?,
        retention_days: optional_number(row, "retention_days")?,
        last_seen: optional_number(row, "last_seen")?.map(Millis),
    })
}

/// Stores the group info of a new room, until its hub has it.
pub(crate) async fn insert_unpublished(
    db: &mut SqliteConnection,
    room: &RoomId,
    group_info: &[u8],
) -> Result<(), VaultError> {
    sql::query("INSERT INTO publications (room, group_info) VALUES (?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(group_info)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the group info of a room that is not published yet.
pub(crate) async fn unpublished_group_info(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<Vec<u8>>, VaultError> {
    let row = sql::query("SELECT group_info FROM publications WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    Ok(row.map(|row| row.try_get("group_info")).transpose()?)
}

/// Deletes the group info of a room that was published or closed.
pub(crate) async fn remove_unpublished(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM publications WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
