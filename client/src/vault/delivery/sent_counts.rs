//! Tables of the counts of this device's messages, of the devices that may ask for them again, and of wanted markers.

use posthouse_crypto::Account;
use posthouse_spec::account::EventBody;
use posthouse_spec::content::{Gap, Newest};
use posthouse_spec::limits::{MAX_UNREAD, RETENTION_MS};
use posthouse_spec::{DeviceId, Epoch, MessageId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// A message with its count.
pub(crate) struct CountedMessage {
    pub(crate) room: RoomId,
    pub(crate) count: u64,
    pub(crate) epoch: Epoch,
    pub(crate) local: u64,
    pub(crate) id: MessageId,
    /// The id that it had before it got this count.
    pub(crate) provisional: Option<MessageId>,
}

/// Stores a count. Deletes the oldest of the room if they are past the retention; the newest always stays.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    message: &CountedMessage,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM sent_counts WHERE sealed < ? AND seq IN (SELECT seq FROM sent_counts WHERE room = ? ORDER BY count LIMIT 2)",
    ).bind(int(now.0.saturating_sub(RETENTION_MS))).bind(message.room.as_bytes().as_slice()).execute(&mut *db).await?;
    sql::query("INSERT INTO sent_counts (room, count, epoch, local, id, provisional, sealed) VALUES (?, ?, ?, ?, ?, ?, ?)")
        .bind(message.room.as_bytes().as_slice()).bind(int(message.count)).bind(int(message.epoch.0)).bind(int(message.local)).bind(message.id.as_bytes().as_slice())
        .bind(message.provisional.as_ref().map(|id| id.as_bytes().as_slice())).bind(int(now.0)).execute(db).await?;
    Ok(())
}

fn read_newest(row: &SqliteRow) -> Result<Newest, VaultError> {
    Ok(Newest {
        room: id(row, "room", RoomId::from_slice)?,
        count: number(row, "count")?,
        epoch: Epoch(number(row, "epoch")?),
    })
}

/// Returns the newest count in a room.
pub(crate) async fn newest(db: &mut SqliteConnection, room: &RoomId) -> Result<Option<Newest>, VaultError> {
    let row = sql::query("SELECT * FROM sent_counts WHERE room = ? ORDER BY count DESC LIMIT 1")
        .bind(room.as_bytes().as_slice());
    row.fetch_optional(db).await?.as_ref().map(read_newest).transpose()
}

/// Returns the newest count in each room of a conversation, if it is within the retention.
pub(crate) async fn newest_of_conversation(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<Vec<Newest>, VaultError> {
    let rows = sql::query(
        "SELECT s.* FROM rooms r JOIN sent_counts s ON s.room = r.room
             AND s.count = (SELECT max(count) FROM sent_counts WHERE room = r.room)
         WHERE r.conversation = (SELECT conversation FROM rooms WHERE room = ?) AND s.sealed >= ? ORDER BY s.seq DESC LIMIT +?",
    ).bind(room.as_bytes().as_slice()).bind(int(now.0.saturating_sub(RETENTION_MS))).bind(int(MAX_UNREAD as u64));
    rows.fetch_all(db).await?.iter().rev().map(read_newest).collect()
}

/// Returns the rooms and the ids with which a message was counted, newest first.
pub(crate) async fn of_message(
    db: &mut SqliteConnection,
    local: u64,
) -> Result<Vec<(RoomId, MessageId)>, VaultError> {
    let row =
        sql::query("SELECT room, id FROM sent_counts WHERE local = ? ORDER BY seq DESC").bind(int(local));
    let read = |row| Ok((id(&row, "room", RoomId::from_slice)?, id(&row, "id", MessageId::from_slice)?));
    row.fetch_all(db).await?.into_iter().map(read).collect()
}

/// Returns the id under which the others know an own message.
pub(crate) async fn final_id(db: &mut SqliteConnection, message: MessageId) -> Result<MessageId, VaultError> {
    let row =
        sql::query("SELECT id FROM sent_counts WHERE provisional = ?").bind(message.as_bytes().as_slice());
    row.fetch_optional(db).await?.map_or(Ok(message), |row| id(&row, "id", MessageId::from_slice))
}

/// Returns the first counts and contents in a gap that an account may have: those since its first device came into
/// the conversation. Messages that the own relay refused stay unsent.
pub(crate) async fn contents(
    db: &mut SqliteConnection,
    gap: &Gap,
    asker: &Account,
    now: Millis,
) -> Result<Vec<(u64, Vec<u8>)>, VaultError> {
    let mut since = Vec::new();
    let audience =
        sql::query("SELECT device, since FROM audience JOIN rooms USING (conversation) WHERE room = ?");
    for row in audience.bind(gap.room.as_bytes().as_slice()).fetch_all(&mut *db).await? {
        if asker.had(&id(&row, "device", DeviceId::from_slice)?) {
            since.push(number(&row, "since")?);
        }
    }
    let Some(since) = since.into_iter().min() else { return Ok(Vec::new()) };
    let rows = sql::query(
        "SELECT s.count, m.content FROM sent_counts s CROSS JOIN messages m ON m.local = s.local AND m.id = s.id
         WHERE s.room = ?1 AND s.count BETWEEN ?2 AND ?3 AND s.sealed >= ?5 AND m.content IS NOT NULL
             AND (m.state <> 'failed' OR m.number IS NOT NULL)
             AND s.seq > ?4
         ORDER BY s.count LIMIT +?6",
    ).bind(gap.room.as_bytes().as_slice()).bind(int(gap.first)).bind(int(gap.last)).bind(int(since)).bind(int(now.0.saturating_sub(RETENTION_MS)))
    .bind(int(MAX_UNREAD as u64));
    rows.fetch_all(db).await?.iter().map(|row| Ok((number(row, "count")?, row.try_get("content")?))).collect()
}

/// Lets the devices of a room ask for what is sent from now on.
pub(crate) async fn add_audience(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO audience SELECT conversation, device, (SELECT coalesce(max(seq), 0) FROM sent_counts)
         FROM stays JOIN rooms USING (room) WHERE room = ?",
    ).bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the devices that may ask for messages of a room's conversation.
pub(crate) async fn audience(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<DeviceId>, VaultError> {
    let rows = sql::query("SELECT device FROM audience JOIN rooms USING (conversation) WHERE room = ?")
        .bind(room.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect()
}

/// Ends an account's right to the messages of a room's conversation, or of all conversations.
pub(crate) async fn remove_audience(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    account: &Account,
) -> Result<(), VaultError> {
    for event in account.chain().iter().filter_map(|event| event.peek().ok()) {
        let device = match event.body {
            EventBody::Genesis(genesis) => genesis.device.device,
            EventBody::AddDevice(added) => added.device.device,
            _ => continue,
        };
        sql::query("DELETE FROM audience WHERE device = ? AND conversation IN (SELECT conversation FROM rooms WHERE room = coalesce(?, room))")
            .bind(device.as_bytes().as_slice())
            .bind(room.map(|room| room.as_bytes().as_slice()))
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

/// Queues a marker for a room. Unless `always` is set, it is dropped if there is no count to name.
pub(crate) async fn want_marker(
    db: &mut SqliteConnection,
    room: &RoomId,
    always: bool,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO markers VALUES (?1, ?2) ON CONFLICT DO UPDATE SET always = max(always, ?2)")
        .bind(room.as_bytes().as_slice())
        .bind(always)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the active rooms that get a marker, each with its `always`.
pub(crate) async fn wanted_markers(db: &mut SqliteConnection) -> Result<Vec<(RoomId, bool)>, VaultError> {
    let rows =
        sql::query("SELECT room, always FROM markers CROSS JOIN rooms USING (room) WHERE state = 'active'");
    let read = |row: &SqliteRow| Ok((id(row, "room", RoomId::from_slice)?, number(row, "always")? == 1));
    rows.fetch_all(db).await?.iter().map(read).collect()
}

pub(crate) async fn remove_marker(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM markers WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}
