//! Tables of the counts of this device's messages, of the devices that may ask for them again, and of wanted markers.

use std::collections::BTreeSet;

use posthouse_crypto::Account;
use posthouse_spec::account::EventBody;
use posthouse_spec::content::{Gap, Newest};
use posthouse_spec::limits::{MAX_UNREAD, RETENTION_MS};
use posthouse_spec::{DeviceId, Epoch, MessageId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};
use crate::vault::people::{contacts, suspensions};

/// Time for which a loss can be found, milliseconds: a year. The messages themselves are repeated only within the retention.
pub(crate) const COUNTS_KEPT_MS: u64 = 365 * 24 * 60 * 60 * 1_000;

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

/// Stores a count. Deletes the oldest of the room if they are no longer kept; the newest always stays.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    message: &CountedMessage,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM sent_counts WHERE sealed < ? AND seq IN (SELECT seq FROM sent_counts WHERE room = ? ORDER BY count LIMIT 2)",
    ).bind(int(now.0.saturating_sub(COUNTS_KEPT_MS))).bind(message.room.as_bytes().as_slice()).execute(&mut *db).await?;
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

/// Returns the newest count in each room of a conversation, if it is still kept.
pub(crate) async fn newest_of_conversation(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<Vec<Newest>, VaultError> {
    let rows = sql::query(
        "SELECT s.* FROM rooms r JOIN sent_counts s ON s.room = r.room
             AND s.count = (SELECT max(count) FROM sent_counts WHERE room = r.room)
         WHERE r.conversation = (SELECT conversation FROM rooms WHERE room = ?) AND s.sealed >= ? ORDER BY s.seq DESC LIMIT +?",
    ).bind(room.as_bytes().as_slice()).bind(int(now.0.saturating_sub(COUNTS_KEPT_MS))).bind(int(MAX_UNREAD as u64));
    rows.fetch_all(db).await?.iter().rev().map(read_newest).collect()
}

/// The last text of this device in a conversation that its relay has accepted.
pub(crate) struct LastText {
    pub(crate) sealed: Millis,
    /// The devices that may ask for the text.
    pub(crate) audience: BTreeSet<DeviceId>,
}

pub(crate) async fn last_text(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<LastText>, VaultError> {
    let text = sql::query(
        "SELECT s.seq, s.sealed FROM rooms r CROSS JOIN sent_counts s ON s.seq = (
             SELECT c.seq FROM sent_counts c CROSS JOIN messages m USING (local)
             WHERE c.room = r.room AND m.kind = 'text' AND (m.state = 'accepted' OR m.state = 'failed' AND m.number IS NOT NULL)
             ORDER BY c.count DESC LIMIT 1)
         WHERE r.conversation = (SELECT conversation FROM rooms WHERE room = ?) ORDER BY s.seq DESC LIMIT 1",
    );
    let Some(text) = text.bind(room.as_bytes().as_slice()).fetch_optional(&mut *db).await? else {
        return Ok(None);
    };
    let devices = sql::query(
        "SELECT device FROM audience JOIN rooms USING (conversation) WHERE room = ? AND since < ?",
    );
    let devices =
        devices.bind(room.as_bytes().as_slice()).bind(int(number(&text, "seq")?)).fetch_all(db).await?;
    let audience =
        devices.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect::<Result<_, _>>()?;
    Ok(Some(LastText { sealed: Millis(number(&text, "sealed")?), audience }))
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

/// Since when a device that asks for messages has been in a conversation. `account` and `device` are positions among all counted messages.
#[derive(Clone, Copy)]
pub(crate) struct Standing {
    /// The first device of its account.
    account: u64,
    device: u64,
    /// The local id of the last message before the account joined.
    arrival: u64,
    /// Whether no other device of the account has been there.
    pub(crate) is_only_device: bool,
}

/// Returns the standing of a device in the conversation of a room.
pub(crate) async fn standing(
    db: &mut SqliteConnection,
    room: &RoomId,
    asker: &Account,
    device: &DeviceId,
) -> Result<Standing, VaultError> {
    const NEVER: u64 = i64::MAX.unsigned_abs();
    let arrival = sql::query(
        "SELECT coalesce(max(a.since), 0) AS since FROM rooms r CROSS JOIN arrivals a ON a.room = coalesce(r.chat, r.room) WHERE r.room = ? AND a.account = ?",
    );
    let arrival = arrival
        .bind(room.as_bytes().as_slice())
        .bind(asker.id().as_bytes().as_slice())
        .fetch_one(&mut *db)
        .await?;
    let mut standing =
        Standing { account: NEVER, device: NEVER, arrival: number(&arrival, "since")?, is_only_device: true };
    let audience =
        sql::query("SELECT device, since FROM audience JOIN rooms USING (conversation) WHERE room = ?");
    for row in audience.bind(room.as_bytes().as_slice()).fetch_all(db).await? {
        let (listed, since) = (id(&row, "device", DeviceId::from_slice)?, number(&row, "since")?);
        if asker.had(&listed) {
            standing.account = standing.account.min(since);
            if listed == *device {
                standing.device = since;
            } else {
                standing.is_only_device = false;
            }
        }
    }
    Ok(standing)
}

/// The condition that the message `m` has a file to be seen once, which an earlier device than `?7` may have shown.
macro_rules! may_be_opened {
    () => {
        "(s.seq <= ?7 AND EXISTS (SELECT 1 FROM json_each(m.details, '$.files') WHERE value ->> 'once'))"
    };
}

/// Returns the first counts and contents in a gap that an account may have: those since its first device came into
/// the conversation. Messages that the own relay refused stay unsent.
pub(crate) async fn contents(
    db: &mut SqliteConnection,
    gap: &Gap,
    asker: Standing,
    now: Millis,
) -> Result<Vec<(u64, Vec<u8>)>, VaultError> {
    let rows = sql::query(concat!(
        "SELECT s.count, m.content FROM sent_counts s CROSS JOIN messages m ON m.local = s.local AND m.id = s.id
         WHERE s.room = ?1 AND s.count BETWEEN ?2 AND ?3 AND s.seq > ?4 AND s.sealed >= ?5 AND m.content IS NOT NULL
             AND (m.state <> 'failed' OR m.number IS NOT NULL) AND NOT ",
        may_be_opened!(),
        " ORDER BY s.count LIMIT +?6",
    ));
    let rows = rows.bind(gap.room.as_bytes().as_slice()).bind(int(gap.first)).bind(int(gap.last));
    let rows = rows
        .bind(int(asker.account))
        .bind(int(now.0.saturating_sub(RETENTION_MS)))
        .bind(int(MAX_UNREAD as u64))
        .bind(int(asker.device));
    rows.fetch_all(db).await?.iter().map(|row| Ok((number(row, "count")?, row.try_get("content")?))).collect()
}

/// A message in a gap that is not sent again.
pub(crate) struct Omitted {
    pub(crate) local: u64,
    /// Its id, if it is a text, or may have been one before the user deleted it here. A message that has disappeared is no loss.
    pub(crate) text: Option<MessageId>,
    pub(crate) meant_for: MeantFor,
    /// Whether it has a file to be seen once, and would otherwise be sent again.
    pub(crate) is_withheld: bool,
}

/// The device of an asking account for which a message was encrypted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MeantFor {
    /// The account has no right to the message.
    Nobody,
    EarlierDevice,
    AskingDevice,
}

/// Returns the messages in a gap that a device will never get. Those that were deleted for everybody, were never sent, or have a
/// newer count in another room are no loss.
pub(crate) async fn omitted(
    db: &mut SqliteConnection,
    gap: &Gap,
    asker: Standing,
    now: Millis,
) -> Result<Vec<Omitted>, VaultError> {
    let rows = sql::query(concat!(
        "SELECT s.local, s.seq,
             iif(iif(m.content IS NULL, m.local IS NOT NULL AND m.timer IS NULL, m.kind = 'text'), s.id, NULL) AS text,
             s.seq > ?4 AND s.sealed >= ?5 AND m.content IS NOT NULL AS is_withheld
         FROM sent_counts s LEFT JOIN messages m ON m.local = s.local
         WHERE s.room = ?1 AND s.count BETWEEN ?2 AND ?3
             AND (s.seq <= ?4 AND s.local > ?6 OR s.seq > ?4 AND (s.sealed < ?5 OR m.content IS NULL OR ",
        may_be_opened!(),
        ")) AND (m.local IS NULL OR (m.content IS NOT NULL OR m.deleted = 0) AND (m.state <> 'failed' OR m.number IS NOT NULL))
             AND NOT EXISTS (SELECT 1 FROM sent_counts later WHERE later.local = s.local AND later.seq > s.seq) ORDER BY s.count",
    ));
    let rows = rows.bind(gap.room.as_bytes().as_slice()).bind(int(gap.first)).bind(int(gap.last));
    let rows = rows
        .bind(int(asker.account))
        .bind(int(now.0.saturating_sub(RETENTION_MS)))
        .bind(int(asker.arrival))
        .bind(int(asker.device));
    let read = |row: &SqliteRow| {
        let meant_for = match number(row, "seq")? {
            seq if seq <= asker.account => MeantFor::Nobody,
            seq if seq <= asker.device => MeantFor::EarlierDevice,
            _ => MeantFor::AskingDevice,
        };
        Ok(Omitted {
            local: number(row, "local")?,
            text: optional_id(row, "text", MessageId::from_slice)?,
            meant_for,
            is_withheld: number(row, "is_withheld")? == 1,
        })
    };
    rows.fetch_all(db).await?.iter().map(read).collect()
}

/// Lets the devices of a room ask for what is sent from now on. Somebody who has moved during a suspension keeps their leaves until they
/// are readmitted, but not this right.
pub(crate) async fn add_audience(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO audience SELECT conversation, device, (SELECT coalesce(max(seq), 0) FROM sent_counts)
         FROM stays JOIN rooms USING (room) WHERE room = ?",
    ).bind(room.as_bytes().as_slice()).execute(&mut *db).await?;
    for (account, relay) in suspensions::in_room(db, room).await? {
        if let Some(contact) = contacts::by_account(db, &account).await?
            && *contact.account.home() != relay
        {
            remove_audience(db, Some(room), &contact.account).await?;
        }
    }
    Ok(())
}

/// Lets a device ask for the messages from now on, although it is not in the current room yet.
pub(crate) async fn add_device(
    db: &mut SqliteConnection,
    room: &RoomId,
    device: &DeviceId,
) -> Result<(), VaultError> {
    let query = sql::query(
        "INSERT OR IGNORE INTO audience SELECT conversation, ?, (SELECT coalesce(max(seq), 0) FROM sent_counts)
         FROM rooms WHERE room = ?",
    );
    query.bind(device.as_bytes().as_slice()).bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Lets an account ask for all messages of this device. It has been in the conversation since before the device.
pub(crate) async fn add_account(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &Account,
) -> Result<(), VaultError> {
    for keys in account.devices() {
        add_from_start(db, room, &keys.device).await?;
    }
    Ok(())
}

/// Does the same for one device.
pub(crate) async fn add_from_start(
    db: &mut SqliteConnection,
    room: &RoomId,
    device: &DeviceId,
) -> Result<(), VaultError> {
    let query =
        sql::query("INSERT OR IGNORE INTO audience SELECT conversation, ?, 0 FROM rooms WHERE room = ?");
    query.bind(device.as_bytes().as_slice()).bind(room.as_bytes().as_slice()).execute(db).await?;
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
        remove_device(db, room, &device).await?;
    }
    Ok(())
}

/// Ends that right for one device.
pub(crate) async fn remove_device(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    device: &DeviceId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM audience WHERE device = ? AND conversation IN (SELECT conversation FROM rooms WHERE room = coalesce(?, room))")
        .bind(device.as_bytes().as_slice())
        .bind(room.map(|room| room.as_bytes().as_slice()))
        .execute(db)
        .await?;
    Ok(())
}

/// The kinds of marker. Of two that are wanted for a room, the later kind is sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Marker {
    /// It is dropped if there is no count to name.
    IfCounted,
    Always,
    /// It also asks the other devices for their markers.
    Asking,
}

/// Queues a marker for a room.
pub(crate) async fn want_marker(
    db: &mut SqliteConnection,
    room: &RoomId,
    kind: Marker,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO markers VALUES (?1, ?2) ON CONFLICT DO UPDATE SET always = max(always, ?2)")
        .bind(room.as_bytes().as_slice())
        .bind(int(kind as u64))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the active rooms that get a marker.
pub(crate) async fn wanted_markers(db: &mut SqliteConnection) -> Result<Vec<(RoomId, Marker)>, VaultError> {
    let rows =
        sql::query("SELECT room, always FROM markers CROSS JOIN rooms USING (room) WHERE state = 'active'");
    let read = |row: &SqliteRow| {
        let kind = match number(row, "always")? {
            0 => Marker::IfCounted,
            1 => Marker::Always,
            _ => Marker::Asking,
        };
        Ok((id(row, "room", RoomId::from_slice)?, kind))
    };
    rows.fetch_all(db).await?.iter().map(read).collect()
}

pub(crate) async fn remove_marker(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM markers WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}
