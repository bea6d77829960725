//! Queues of outgoing messages. An intent is a message that waits to be encrypted. The outbox holds its
//! ciphertext until the relay has accepted it.

use posthouse_spec::cbor::List;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Alias, Epoch, MessageId, Millis, Number, RoomId};

use super::outgoing::To;
use crate::error::VaultError;
use crate::model::body::{Expiry, MessageBody};
use crate::vault::db::columns::{
    cbor, id, int, json, name, number, optional_id, optional_name, optional_number,
};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};
use crate::vault::files::uploads;

/// An outgoing message that can be encrypted now.
pub(crate) struct PendingMessage {
    /// Local number.
    pub(crate) local: u64,
    pub(crate) room: RoomId,
    /// The room under which the message is stored.
    pub(crate) stored_in: RoomId,
    /// Peer of a direct room.
    pub(crate) peer: Option<AccountId>,
    /// Time at which it was written.
    pub(crate) sent: Millis,
    pub(crate) body: MessageBody,
    /// Encoded content, if it is fixed already: for a message that is encrypted again, and for one that is not a
    /// text.
    pub(crate) content: Option<Vec<u8>>,
    /// Whether its progress is reported to the user.
    pub(crate) shown: bool,
    /// Whether it needs the permission to write in the room.
    pub(crate) speaks: bool,
    /// Whether it belongs to the notes to self, which `room` only carries.
    pub(crate) is_note: bool,
}

/// An encrypted message that the relay has not accepted yet.
#[derive(Debug, Clone)]
pub(crate) struct Outgoing {
    /// Number under which it is submitted.
    pub(crate) number: Number,
    pub(crate) room: RoomId,
    /// Epoch for which it is encrypted.
    pub(crate) epoch: Epoch,
    /// Ciphertext.
    pub(crate) body: Vec<u8>,
    /// Local number.
    pub(crate) local: u64,
}

/// Stores the intent to send a message to a person or a room.
pub(crate) async fn intend_to(db: &mut SqliteConnection, local: u64, to: &To) -> Result<(), VaultError> {
    let alias = to.alias(db).await?.unwrap_or_default();
    sql::query("INSERT INTO intents (local, alias) VALUES (?, ?)")
        .bind(int(local))
        .bind(alias)
        .execute(db)
        .await?;
    Ok(())
}

/// Stores an intent for the room that the message names.
pub(crate) async fn intend_for_room(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    sql::query("INSERT INTO intents (local, alias) VALUES (?, '')").bind(int(local)).execute(db).await?;
    Ok(())
}

/// Deletes an intent, after its message was encrypted or has failed.
pub(crate) async fn forget_intent(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    sql::query("DELETE FROM intents WHERE local = ?").bind(int(local)).execute(db).await?;
    Ok(())
}

/// Returns true if a message was never encrypted, so that nobody else can have it.
pub(crate) async fn is_unsealed(db: &mut SqliteConnection, local: u64) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM intents i JOIN messages m ON m.local = i.local WHERE i.local = ? AND m.id IS NULL)",
    )
    .bind(int(local))
    .fetch_one(db)
    .await?)
}

/// Deletes a message that was never encrypted, with its intent.
pub(crate) async fn withdraw(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    forget_intent(&mut *db, local).await?;
    uploads::release(&mut *db, local).await?;
    sql::query("DELETE FROM messages WHERE local = ?").bind(int(local)).execute(db).await?;
    Ok(())
}

/// Selects the columns of a [`PendingMessage`] from an intent `i` and its message `m`.
macro_rules! pending {
    ($rest:literal) => {
        concat!(
            "SELECT i.local AS local, m.text AS text, m.content AS content, m.kind <> 'control' AS shown,
             m.kind = 'text' AS speaks, m.about AS about, m.mentions AS mentions, m.details AS details, m.timer AS timer,
             m.sent AS sent, m.room IS m.account AS is_note, ",
            $rest
        )
    };
}

/// Returns the intents whose rooms are ready, in order. An intent that names a room stays in it; the others go
/// to the direct room in which the peer wrote last, or else to that with the lowest id. A room that was left
/// gets only the announcement of that. A person whose domain contradicts this account's relay gets nothing.
/// A note goes to the device room, as soon as that has another device. In a group, all but control messages go to its current room.
///
/// A group waits for the end of the mailbox, and for an invitation to a successor that is an admin's or that the user has accepted: the
/// former room still has the people who were removed since.
pub(crate) async fn sealable(
    db: &mut SqliteConnection,
    limit: u32,
    is_caught_up: bool,
) -> Result<Vec<PendingMessage>, VaultError> {
    let rows = sql::query(pending!(
        "r.room AS room, coalesce(m.room, r.room) AS stored_in, r.peer AS peer
         FROM intents i
         JOIN messages m ON m.local = i.local
         LEFT JOIN contacts c ON c.alias = i.alias
         JOIN rooms r ON r.room = CASE WHEN m.room = m.account THEN
             (SELECT o.room FROM members n JOIN rooms o ON o.room = n.room
                 WHERE n.account = m.account AND n.devices > 1 AND o.kind = 4 AND o.state = 'active' ORDER BY o.room LIMIT 1)
             ELSE coalesce((SELECT current FROM rooms f WHERE f.room = m.room AND (m.kind <> 'control' OR m.deleted IS NOT NULL)), m.room,
                 (SELECT d.room FROM rooms d WHERE d.peer = c.account AND d.state = 'active' AND d.reason IS NULL
                 ORDER BY (SELECT h.local FROM last_heard h WHERE h.room = d.room) DESC, d.room LIMIT 1)) END
         WHERE (r.state = 'active' OR (r.state = 'left' AND m.kind = 'control')) AND (r.stale IS NULL OR r.epoch > r.stale)
             AND (i.despite_removals OR r.room NOT IN (SELECT back FROM memberships WHERE back IS NOT NULL))
             AND r.room NOT IN (SELECT room FROM suspect_rooms)
             AND r.room NOT IN (SELECT room FROM foreign_devices) AND i.local NOT IN (SELECT local FROM uploads)
             AND (r.peer IS NULL OR r.peer NOT IN (SELECT account FROM doubted))
             AND (r.kind IN (1, 4) OR ? AND NOT EXISTS (SELECT 1 FROM requests q
                 CROSS JOIN rooms p ON p.room = q.continues CROSS JOIN members o ON o.room = r.room AND o.account = q.account
                 WHERE q.standing = 'accepted' AND q.reason IS NULL AND p.conversation = r.conversation
                     AND (q.consented = 1 OR q.offered IS NULL AND o.role >= ?)))
         ORDER BY i.local LIMIT +?" )).bind(is_caught_up).bind(int(Role::Admin.code())).bind(limit)
    .fetch_all(db)
    .await?;
    rows.iter().map(read_pending).collect()
}

/// Returns the intents for the notes to self whose files are uploaded, in order.
pub(crate) async fn waiting_notes(
    db: &mut SqliteConnection,
    own: &AccountId,
) -> Result<Vec<PendingMessage>, VaultError> {
    let rows = sql::query(pending!(
        "m.room AS room, m.room AS stored_in, m.peer AS peer FROM intents i CROSS JOIN messages m ON m.local = i.local
         WHERE i.alias = (SELECT alias FROM owner) AND m.room = ? AND i.local NOT IN (SELECT local FROM uploads)
         ORDER BY i.local"
    ));
    rows.bind(own.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read_pending).collect()
}

/// Ends the intent of a note that no other device needs, and gives it its id.
pub(crate) async fn keep_here(
    db: &mut SqliteConnection,
    local: u64,
    id: &MessageId,
) -> Result<(), VaultError> {
    forget_intent(&mut *db, local).await?;
    sql::query(
        "UPDATE messages SET state = 'accepted', reason = NULL, content = NULL, id = ? WHERE local = ?",
    )
    .bind(id.as_bytes().as_slice())
    .bind(int(local))
    .execute(db)
    .await?;
    Ok(())
}

fn read_pending(row: &SqliteRow) -> Result<PendingMessage, VaultError> {
    Ok(PendingMessage {
        local: number(row, "local")?,
        room: id(row, "room", RoomId::from_slice)?,
        stored_in: id(row, "stored_in", RoomId::from_slice)?,
        peer: optional_id(row, "peer", AccountId::from_slice)?,
        sent: Millis(number(row, "sent")?),
        body: body(row)?,
        content: row.try_get("content")?,
        shown: number(row, "shown")? == 1,
        speaks: number(row, "speaks")? == 1,
        is_note: number(row, "is_note")? == 1,
    })
}

fn body(row: &SqliteRow) -> Result<MessageBody, VaultError> {
    let mentions: Option<&[u8]> = row.try_get("mentions")?;
    Ok(MessageBody {
        send_key: None,
        text: row.try_get::<Option<String>, _>("text")?.unwrap_or_default(),
        in_reply_to: optional_id(row, "about", MessageId::from_slice)?,
        mentions: if mentions.is_some() { cbor(row, "mentions")? } else { List::default() },
        expiry: optional_number(row, "timer")?.map(Expiry::AfterReading),
        details: json(row, "details")?.unwrap_or_default(),
    })
}

/// Returns the aliases that have intents but no room, unless a room is about to add this device.
pub(crate) async fn without_room(db: &mut SqliteConnection, now: Millis) -> Result<Vec<Alias>, VaultError> {
    let rows = sql::query(
        "SELECT i.alias AS alias FROM intents i
         CROSS JOIN messages m ON m.local = i.local
         LEFT JOIN contacts c ON c.alias = i.alias
         WHERE m.room IS NULL
             AND NOT EXISTS (SELECT 1 FROM rooms d WHERE d.peer = c.account
                 AND (d.state = 'active' AND d.reason IS NULL OR d.awaited > ? OR d.room IN (SELECT room FROM healing)))
         GROUP BY i.alias ORDER BY min(i.local)",
    )
    .bind(int(now.0))
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| name(row, "alias")).collect()
}

/// Returns the intents for an alias that have no room, in order.
pub(crate) async fn intents_for(db: &mut SqliteConnection, alias: &Alias) -> Result<Vec<u64>, VaultError> {
    let rows = sql::query(
        "SELECT i.local AS local FROM intents i JOIN messages m ON m.local = i.local
         WHERE i.alias = ? AND m.room IS NULL ORDER BY i.local",
    )
    .bind(alias.to_string())
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| number(row, "local")).collect()
}

/// Detaches messages that wait to be encrypted again from a broken room, so that they go to the next one.
/// Deleted messages and those for that room alone are dropped, and a mark keeps its content.
pub(crate) async fn requeue_from_broken_rooms(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM intents WHERE local IN (SELECT m.local FROM messages m JOIN rooms r ON r.room = m.room
             WHERE m.local = intents.local AND r.state = 'broken' AND r.peer IS NOT NULL
                 AND (m.deleted IS NOT NULL OR intents.alias = '' AND r.room NOT IN (SELECT room FROM healing)))",
    )
    .execute(&mut *db)
    .await?;
    sql::query(
        "UPDATE messages SET room = NULL, id = CASE WHEN kind = 'mark' THEN id END,
             content = CASE WHEN kind <> 'text' THEN content END
         WHERE local IN (SELECT local FROM intents) AND room IN (SELECT room FROM rooms WHERE state = 'broken' AND peer IS NOT NULL AND room NOT IN (SELECT room FROM healing))",
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the intents for a room, in order.
pub(crate) async fn intents_of_room(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<u64>, VaultError> {
    let rows = sql::query(
        "SELECT i.local AS local FROM intents i JOIN messages m ON m.local = i.local
         WHERE coalesce((SELECT current FROM rooms f WHERE f.room = m.room AND m.kind <> 'control'), m.room) = ? ORDER BY i.local",
    )
    .bind(room.as_bytes().as_slice())
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| number(row, "local")).collect()
}

/// Returns true if a room has an intent or an item in the outbox.
pub(crate) async fn waits_in(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM outbox WHERE room = ?1)
             OR EXISTS (SELECT 1 FROM intents i CROSS JOIN messages m ON m.local = i.local WHERE m.room = ?1)",
    )
    .bind(room.as_bytes().as_slice())
    .fetch_one(db)
    .await?)
}

/// Checks whether the relay lacks something that this device has to tell about a room: the room
/// itself, or a control message such as its name or a leave claim.
pub(crate) async fn has_control(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM publications WHERE room = ?1)
             OR EXISTS (SELECT 1 FROM messages WHERE +room = ?1 AND kind = 'control'
                 AND local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox))",
    )
    .bind(room.as_bytes().as_slice())
    .fetch_one(db)
    .await?)
}

/// Returns the contents of the control messages that wait for a room.
pub(crate) async fn waiting_controls(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<Vec<u8>>, VaultError> {
    let rows = sql::query(
        "SELECT content FROM messages WHERE +room = ? AND kind = 'control' AND content IS NOT NULL
             AND local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)",
    )
    .bind(room.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| Ok(row.try_get("content")?)).collect()
}

/// Returns true if the progress of a message is reported to the user.
pub(crate) async fn is_shown(db: &mut SqliteConnection, local: u64) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM messages WHERE local = ? AND kind <> 'control')")
        .bind(int(local))
        .fetch_one(db)
        .await?)
}

/// Sets the reason for the delay of all intents for an alias.
pub(crate) async fn set_waiting(
    db: &mut SqliteConnection,
    alias: &Alias,
    reason: Option<&str>,
) -> Result<(), VaultError> {
    sql::query(
        "UPDATE messages SET reason = ? WHERE state = 'queued' AND local IN (SELECT local FROM intents WHERE alias = ?)",
    )
    .bind(reason)
    .bind(alias.to_string())
    .execute(db)
    .await?;
    Ok(())
}

fn read(row: &SqliteRow) -> Result<Outgoing, VaultError> {
    Ok(Outgoing {
        number: Number(number(row, "number")?),
        room: id(row, "room", RoomId::from_slice)?,
        epoch: Epoch(number(row, "epoch")?),
        body: row.try_get("body")?,
        local: number(row, "local")?,
    })
}

/// Adds an encrypted message to the outbox.
pub(crate) async fn push(db: &mut SqliteConnection, item: &Outgoing) -> Result<(), VaultError> {
    sql::query("INSERT INTO outbox (number, room, epoch, body, local) VALUES (?, ?, ?, ?, ?)")
        .bind(int(item.number.0))
        .bind(item.room.as_bytes().as_slice())
        .bind(int(item.epoch.0))
        .bind(&item.body)
        .bind(int(item.local))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the items of the outbox after a number, in order.
pub(crate) async fn behind(
    db: &mut SqliteConnection,
    after: Number,
    limit: u32,
) -> Result<Vec<Outgoing>, VaultError> {
    let rows = sql::query("SELECT * FROM outbox WHERE number > ? ORDER BY number LIMIT +?")
        .bind(int(after.0))
        .bind(limit)
        .fetch_all(db)
        .await?;
    rows.iter().map(read).collect()
}

/// A message that the relay accepted.
pub(crate) struct Accepted {
    /// Local number.
    pub(crate) local: u64,
    pub(crate) room: RoomId,
}

/// Records that the relay has accepted everything up to this number. Returns the newly accepted messages that
/// are reported to the user, in order.
pub(crate) async fn accept(db: &mut SqliteConnection, through: Number) -> Result<Vec<Accepted>, VaultError> {
    sql::query(
        "UPDATE messages SET state = 'accepted', reason = NULL
         WHERE state = 'sealed' AND local IN (SELECT local FROM outbox WHERE number <= ?)",
    )
    .bind(int(through.0))
    .execute(&mut *db)
    .await?;
    // A message that was deleted in transit was kept only until the relay had it.
    sql::query(
        "UPDATE messages SET content = NULL
         WHERE local IN (SELECT local FROM outbox WHERE number <= ?) AND (deleted IS NOT NULL
             OR (kind = 'mark' AND EXISTS (SELECT 1 FROM messages t WHERE t.id = messages.about AND t.deleted IS NOT NULL)))",
    )
    .bind(int(through.0))
    .execute(&mut *db)
    .await?;
    let rows = sql::query(
        "SELECT o.local AS local, coalesce(m.room, o.room) AS room FROM outbox o JOIN messages m ON m.local = o.local
         WHERE o.number <= ? AND m.kind <> 'control' ORDER BY o.number",
    )
    .bind(int(through.0))
    .fetch_all(&mut *db)
    .await?;
    sql::query("DELETE FROM outbox WHERE number <= ?").bind(int(through.0)).execute(db).await?;
    rows.iter()
        .map(|row| Ok(Accepted { local: number(row, "local")?, room: id(row, "room", RoomId::from_slice)? }))
        .collect()
}

/// Removes an item from the outbox.
pub(crate) async fn remove(db: &mut SqliteConnection, item: Number) -> Result<(), VaultError> {
    sql::query("DELETE FROM outbox WHERE number = ?").bind(int(item.0)).execute(db).await?;
    Ok(())
}

/// Gives an item of the outbox a lower number.
pub(crate) async fn renumber(db: &mut SqliteConnection, from: Number, to: Number) -> Result<(), VaultError> {
    sql::query("UPDATE outbox SET number = ? WHERE number = ?")
        .bind(int(to.0))
        .bind(int(from.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Turns an item of the outbox back into an intent. It stays in its room, whatever alias it was written to.
pub(crate) async fn requeue_for_encryption(
    db: &mut SqliteConnection,
    item: &Outgoing,
) -> Result<(), VaultError> {
    remove(db, item.number).await?;
    sql::query("UPDATE messages SET state = 'queued', number = NULL WHERE local = ?")
        .bind(int(item.local))
        .execute(&mut *db)
        .await?;
    sql::query("INSERT INTO intents (local, alias) SELECT local, coalesce(to_alias, '') FROM messages WHERE local = ?")
        .bind(int(item.local))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the number of items in the outbox.
pub(crate) async fn count(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar("SELECT count(*) FROM outbox").fetch_one(db).await?;
    Ok(count.unsigned_abs())
}

/// An outgoing message that the relay does not have yet.
pub(crate) struct Waiting {
    /// Local number.
    pub(crate) local: u64,
    /// Recipient of a direct message.
    pub(crate) to: Option<Alias>,
    /// Reason for the delay.
    pub(crate) reason: Option<String>,
}

/// Returns all outgoing messages that the relay does not have yet.
pub(crate) async fn waiting(db: &mut SqliteConnection) -> Result<Vec<Waiting>, VaultError> {
    let rows = sql::query(
        "SELECT local, to_alias, reason FROM messages
         WHERE local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) AND kind <> 'control' ORDER BY local",
    )
    .fetch_all(db)
    .await?;
    rows.iter()
        .map(|row| {
            Ok(Waiting {
                local: number(row, "local")?,
                to: optional_name(row, "to_alias")?,
                reason: row.try_get("reason")?,
            })
        })
        .collect()
}

/// Lets a queued message be sent even while a removed person is in its room.
pub(crate) async fn send_despite_removals(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    sql::query("UPDATE intents SET despite_removals = 1 WHERE local = ?")
        .bind(int(local))
        .execute(db)
        .await?;
    Ok(())
}
