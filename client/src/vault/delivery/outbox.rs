//! Queues of outgoing messages. An intent is a message that waits to be encrypted. The outbox holds its
//! ciphertext until the relay has accepted it.

use posthouse_spec::cbor::List;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Alias, Epoch, MessageId, Millis, Number, RoomId};
use rusqlite::{Connection, Row, params};

use super::outgoing::To;
use crate::error::VaultError;
use crate::model::body::{Expiry, MessageBody};
use crate::vault::db::columns::{
    cbor, id, int, json, name, number, optional_bytes, optional_id, optional_name, optional_number,
};
use crate::vault::db::sql::{Sql as _, first};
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
    /// Whether its chat passed on history to newcomers when it was written.
    pub(crate) is_shareable: bool,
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
pub(crate) fn intend_to(db: &Connection, local: u64, to: &To) -> Result<(), VaultError> {
    let alias = to.alias(db)?.unwrap_or_default();
    db.run(
        "INSERT INTO intents (local, alias, shareable) VALUES (?1, ?2, EXISTS (SELECT 1 FROM messages m CROSS JOIN facts f
             WHERE m.local = ?1 AND f.conversation = m.room AND f.subject = 'history' AND f.value IS NOT NULL))",
        params![int(local), alias],
    )?;
    Ok(())
}

/// Stores an intent for the room that the message names.
pub(crate) fn intend_for_room(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run("INSERT INTO intents (local, alias) VALUES (?, '')", params![int(local)])?;
    Ok(())
}

/// Deletes an intent, after its message was encrypted or has failed.
pub(crate) fn forget_intent(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run("DELETE FROM intents WHERE local = ?", params![int(local)])?;
    Ok(())
}

/// Returns true if a message was never encrypted, so that nobody else can have it.
pub(crate) fn is_unsealed(db: &Connection, local: u64) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM intents i JOIN messages m ON m.local = i.local WHERE i.local = ? AND m.id IS NULL)",
        params![int(local)],
        first,
    )
}

/// Deletes a message that was never encrypted, with its intent.
pub(crate) fn withdraw(db: &Connection, local: u64) -> Result<(), VaultError> {
    forget_intent(db, local)?;
    uploads::release(db, local)?;
    db.run("DELETE FROM messages WHERE local = ?", params![int(local)])?;
    Ok(())
}

/// Selects the columns of a [`PendingMessage`] from an intent `i` and its message `m`.
macro_rules! pending {
    ($rest:literal) => {
        concat!(
            "SELECT i.local AS local, m.text AS text, m.content AS content, m.kind <> 'control' AS shown,
             m.kind = 'text' AS speaks, m.about AS about, m.mentions AS mentions, m.details AS details, m.timer AS timer,
             m.sent AS sent, m.room IS m.account AS is_note, i.shareable AS shareable, ",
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
pub(crate) fn sealable(
    db: &Connection,
    limit: u32,
    is_caught_up: bool,
) -> Result<Vec<PendingMessage>, VaultError> {
    db.all(
        pending!(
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
                 AND r.room NOT IN (SELECT room FROM suspect_rooms) AND (m.kind = 'control' OR r.room NOT IN (SELECT room FROM fillings))
                 AND r.room NOT IN (SELECT room FROM foreign_devices) AND i.local NOT IN (SELECT local FROM uploads)
                 AND (r.peer IS NULL OR r.peer NOT IN (SELECT account FROM doubted))
                 AND (r.kind IN (1, 4) OR ? AND NOT EXISTS (SELECT 1 FROM requests q
                     CROSS JOIN rooms p ON p.room = q.continues CROSS JOIN members o ON o.room = r.room AND o.account = q.account
                     WHERE q.standing = 'accepted' AND q.reason IS NULL AND p.conversation = r.conversation
                         AND (q.consented = 1 OR q.offered IS NULL AND o.role >= ?)))
             ORDER BY i.local LIMIT +?"
        ),
        params![is_caught_up, int(Role::Admin.code()), limit],
        read_pending,
    )
}

/// Checks whether [`sealable`] holds back a room's messages because of doubts about who would read them.
pub(crate) fn is_held(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.exists(
        "SELECT 1 FROM rooms r WHERE r.room = ? AND (r.room IN (SELECT back FROM memberships WHERE back IS NOT NULL)
         OR r.room IN (SELECT room FROM suspect_rooms) OR r.room IN (SELECT room FROM foreign_devices)
         OR r.peer IN (SELECT account FROM doubted))",
        params![room.as_bytes()],
    )
}

/// Returns the intents for the notes to self whose files are uploaded, in order.
pub(crate) fn waiting_notes(db: &Connection, own: &AccountId) -> Result<Vec<PendingMessage>, VaultError> {
    db.all(
        pending!(
            "m.room AS room, m.room AS stored_in, m.peer AS peer FROM intents i CROSS JOIN messages m ON m.local = i.local
             WHERE i.alias = (SELECT alias FROM owner) AND m.room = ? AND i.local NOT IN (SELECT local FROM uploads)
             ORDER BY i.local"
        ),
        params![own.as_bytes()],
        read_pending,
    )
}

/// Ends the intent of a note that no other device needs, and gives it its id.
pub(crate) fn keep_here(db: &Connection, local: u64, id: &MessageId) -> Result<(), VaultError> {
    forget_intent(db, local)?;
    db.run(
        "UPDATE messages SET state = 'accepted', reason = NULL, content = NULL, id = ? WHERE local = ?",
        params![id.as_bytes(), int(local)],
    )?;
    Ok(())
}

fn read_pending(row: &Row<'_>) -> Result<PendingMessage, VaultError> {
    Ok(PendingMessage {
        local: number(row, "local")?,
        room: id(row, "room", RoomId::from_slice)?,
        stored_in: id(row, "stored_in", RoomId::from_slice)?,
        peer: optional_id(row, "peer", AccountId::from_slice)?,
        sent: Millis(number(row, "sent")?),
        body: body(row)?,
        content: row.get("content")?,
        shown: number(row, "shown")? == 1,
        speaks: number(row, "speaks")? == 1,
        is_note: number(row, "is_note")? == 1,
        is_shareable: number(row, "shareable")? == 1,
    })
}

fn body(row: &Row<'_>) -> Result<MessageBody, VaultError> {
    let mentions = optional_bytes(row, "mentions")?;
    Ok(MessageBody {
        send_key: None,
        text: row.get::<_, Option<String>>("text")?.unwrap_or_default(),
        in_reply_to: optional_id(row, "about", MessageId::from_slice)?,
        mentions: if mentions.is_some() { cbor(row, "mentions")? } else { List::default() },
        expiry: optional_number(row, "timer")?.map(Expiry::AfterReading),
        details: json(row, "details")?.unwrap_or_default(),
    })
}

/// Returns the aliases that have intents but no room, unless a room is about to add this device.
pub(crate) fn without_room(db: &Connection, now: Millis) -> Result<Vec<Alias>, VaultError> {
    db.all(
        "SELECT i.alias AS alias FROM intents i
         CROSS JOIN messages m ON m.local = i.local
         LEFT JOIN contacts c ON c.alias = i.alias
         WHERE m.room IS NULL
             AND NOT EXISTS (SELECT 1 FROM rooms d WHERE d.peer = c.account
                 AND (d.state = 'active' AND d.reason IS NULL OR d.awaited > ? OR d.room IN (SELECT room FROM healing)))
         GROUP BY i.alias ORDER BY min(i.local)",
        params![int(now.0)],
        |row| name(row, "alias"),
    )
}

/// Returns the intents for an alias that have no room, in order.
pub(crate) fn intents_for(db: &Connection, alias: &Alias) -> Result<Vec<u64>, VaultError> {
    db.all(
        "SELECT i.local AS local FROM intents i JOIN messages m ON m.local = i.local
         WHERE i.alias = ? AND m.room IS NULL ORDER BY i.local",
        params![alias.to_string()],
        |row| number(row, "local"),
    )
}

/// Detaches messages that wait to be encrypted again from a broken room, so that they go to the next one.
/// Deleted messages and those for that room alone are dropped, and a mark keeps its content.
pub(crate) fn requeue_from_broken_rooms(db: &Connection) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM intents WHERE local IN (SELECT m.local FROM messages m JOIN rooms r ON r.room = m.room
         WHERE m.local = intents.local AND r.state = 'broken' AND r.peer IS NOT NULL
             AND (m.deleted IS NOT NULL OR intents.alias = '' AND r.room NOT IN (SELECT room FROM healing)))",
        &[],
    )?;
    db.run(
        "UPDATE messages SET room = NULL, id = CASE WHEN kind = 'mark' THEN id END,
             content = CASE WHEN kind <> 'text' THEN content END
         WHERE local IN (SELECT local FROM intents) AND room IN (SELECT room FROM rooms WHERE state = 'broken' AND peer IS NOT NULL AND room NOT IN (SELECT room FROM healing))",
        &[],
    )?;
    Ok(())
}

/// Returns the intents for a room, in order.
pub(crate) fn intents_of_room(db: &Connection, room: &RoomId) -> Result<Vec<u64>, VaultError> {
    db.all(
        "SELECT i.local AS local FROM intents i JOIN messages m ON m.local = i.local
         WHERE coalesce((SELECT current FROM rooms f WHERE f.room = m.room AND m.kind <> 'control'), m.room) = ? ORDER BY i.local",
        params![room.as_bytes()],
        |row| number(row, "local"),
    )
}

/// Returns true if a room has an intent or an item in the outbox.
pub(crate) fn waits_in(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM outbox WHERE room = ?1)
         OR EXISTS (SELECT 1 FROM intents i CROSS JOIN messages m ON m.local = i.local WHERE m.room = ?1)",
        params![room.as_bytes()],
        first,
    )
}

/// Checks whether the relay lacks something that this device has to tell about a room: the room
/// itself, or a control message such as its name or a leave claim.
pub(crate) fn has_control(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM publications WHERE room = ?1)
         OR EXISTS (SELECT 1 FROM messages WHERE +room = ?1 AND kind = 'control'
             AND local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox))",
        params![room.as_bytes()],
        first,
    )
}

/// Returns the contents of the control messages that wait for a room.
pub(crate) fn waiting_controls(db: &Connection, room: &RoomId) -> Result<Vec<Vec<u8>>, VaultError> {
    db.all(
        "SELECT content FROM messages WHERE +room = ? AND kind = 'control' AND content IS NOT NULL
         AND local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)",
        params![room.as_bytes()],
        |row| Ok(row.get("content")?),
    )
}

/// Returns true if the progress of a message is reported to the user.
pub(crate) fn is_shown(db: &Connection, local: u64) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE local = ? AND kind <> 'control')",
        params![int(local)],
        first,
    )
}

/// Sets the reason for the delay of all intents for an alias.
pub(crate) fn set_waiting(db: &Connection, alias: &Alias, reason: Option<&str>) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET reason = ? WHERE state = 'queued' AND local IN (SELECT local FROM intents WHERE alias = ?)",
        params![reason, alias.to_string()],
    )?;
    Ok(())
}

fn read(row: &Row<'_>) -> Result<Outgoing, VaultError> {
    Ok(Outgoing {
        number: Number(number(row, "number")?),
        room: id(row, "room", RoomId::from_slice)?,
        epoch: Epoch(number(row, "epoch")?),
        body: row.get("body")?,
        local: number(row, "local")?,
    })
}

/// Adds an encrypted message to the outbox.
pub(crate) fn push(db: &Connection, item: &Outgoing) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO outbox (number, room, epoch, body, local) VALUES (?, ?, ?, ?, ?)",
        params![int(item.number.0), item.room.as_bytes(), int(item.epoch.0), &item.body, int(item.local)],
    )?;
    Ok(())
}

/// Returns the items of the outbox after a number, in order.
pub(crate) fn behind(db: &Connection, after: Number, limit: u32) -> Result<Vec<Outgoing>, VaultError> {
    db.all(
        "SELECT * FROM outbox WHERE number > ? ORDER BY number LIMIT +?",
        params![int(after.0), limit],
        read,
    )
}

/// A message that the relay accepted.
pub(crate) struct Accepted {
    /// Local number.
    pub(crate) local: u64,
    pub(crate) room: RoomId,
}

/// Records that the relay has accepted everything up to this number. Returns the newly accepted messages that
/// are reported to the user, in order.
pub(crate) fn accept(db: &Connection, through: Number) -> Result<Vec<Accepted>, VaultError> {
    db.run(
        "UPDATE messages SET state = 'accepted', reason = NULL
         WHERE state = 'sealed' AND local IN (SELECT local FROM outbox WHERE number <= ?)",
        params![int(through.0)],
    )?;
    // A message that was deleted in transit was kept only until the relay had it.
    db.run(
        "UPDATE messages SET content = NULL
         WHERE local IN (SELECT local FROM outbox WHERE number <= ?) AND (deleted IS NOT NULL
             OR (kind = 'mark' AND EXISTS (SELECT 1 FROM messages t WHERE t.id = messages.about AND t.deleted IS NOT NULL)))",
        params![int(through.0)],
    )?;
    let accepted = db.all(
        "SELECT o.local AS local, coalesce(m.room, o.room) AS room FROM outbox o JOIN messages m ON m.local = o.local
         WHERE o.number <= ? AND m.kind <> 'control' ORDER BY o.number",
        params![int(through.0)],
        |row| Ok(Accepted { local: number(row, "local")?, room: id(row, "room", RoomId::from_slice)? }),
    )?;
    db.run("DELETE FROM outbox WHERE number <= ?", params![int(through.0)])?;
    Ok(accepted)
}

/// Removes an item from the outbox.
pub(crate) fn remove(db: &Connection, item: Number) -> Result<(), VaultError> {
    db.run("DELETE FROM outbox WHERE number = ?", params![int(item.0)])?;
    Ok(())
}

/// Gives an item of the outbox a lower number.
pub(crate) fn renumber(db: &Connection, from: Number, to: Number) -> Result<(), VaultError> {
    db.run("UPDATE outbox SET number = ? WHERE number = ?", params![int(to.0), int(from.0)])?;
    Ok(())
}

/// Turns an item of the outbox back into an intent. It stays in its room, whatever alias it was written to.
pub(crate) fn requeue_for_encryption(db: &Connection, item: &Outgoing) -> Result<(), VaultError> {
    remove(db, item.number)?;
    db.run("UPDATE messages SET state = 'queued', number = NULL WHERE local = ?", params![int(item.local)])?;
    db.run(
        "INSERT INTO intents (local, alias) SELECT local, coalesce(to_alias, '') FROM messages WHERE local = ?",
        params![int(item.local)],
    )?;
    Ok(())
}

/// Returns the number of items in the outbox.
pub(crate) fn count(db: &Connection) -> Result<u64, VaultError> {
    let count: i64 = db.one("SELECT count(*) FROM outbox", &[], first)?;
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
pub(crate) fn waiting(db: &Connection) -> Result<Vec<Waiting>, VaultError> {
    db.all(
        "SELECT local, to_alias, reason FROM messages
         WHERE local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) AND kind <> 'control' ORDER BY local",
        &[],
        |row| {
            Ok(Waiting {
                local: number(row, "local")?,
                to: optional_name(row, "to_alias")?,
                reason: row.get("reason")?,
            })
        },
    )
}

/// Lets a queued message be sent even while a removed person is in its room.
pub(crate) fn send_despite_removals(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run("UPDATE intents SET despite_removals = 1 WHERE local = ?", params![int(local)])?;
    Ok(())
}
