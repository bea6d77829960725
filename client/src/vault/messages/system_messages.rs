//! Messages without a text from a user: system messages about events in a room, and control
//! messages between clients, which are never shown.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::Membership;
use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::order::EventTime;
use super::{order, undecrypted};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::moving::ChatNotice;
use crate::model::room::{MessageKind, RoomEvent};
use crate::vault::db::columns::{int, json_column, number, optional_text, text};
use crate::vault::db::sql::{Sql as _, first};

/// Reads the event of a system message from a row.
pub(crate) fn news(row: &Row<'_>) -> Result<Option<RoomEvent>, VaultError> {
    let json = optional_text(row, "news")?;
    json.map(serde_json::from_str)
        .transpose()
        .map_err(|error| VaultError::Content(format!("a system message: {error}")))
}

/// Returns the JSON for an event.
pub(crate) fn written(news: Option<&RoomEvent>) -> Result<Option<String>, VaultError> {
    news.map(serde_json::to_string)
        .transpose()
        .map_err(|error| VaultError::Content(format!("a system message: {error}")))
}

/// An event in a room, as an entry in its history.
pub(crate) struct SystemMessage<'a> {
    pub(crate) room: &'a RoomId,
    /// Account that caused it.
    pub(crate) by: Option<&'a AccountId>,
    /// Whether the own account caused it.
    pub(crate) own: bool,
    /// The event.
    pub(crate) news: Option<&'a RoomEvent>,
    /// The notice, if it is no event.
    pub(crate) notice: Option<ChatNotice>,
    /// Text that describes it.
    pub(crate) text: &'a str,
    pub(crate) time: EventTime,
    /// Whether it happened just now, and not while this device was offline.
    pub(crate) live: bool,
}

/// Stores a system message, and returns its local id.
pub(crate) fn insert(db: &Connection, line: &SystemMessage<'_>, now: Millis) -> Result<u64, VaultError> {
    let news = written(line.news)?;
    let local = db.one(
        "INSERT INTO messages (room, peer, account, outgoing, sent, received, text, state, kind, news, details)
         VALUES (coalesce((SELECT chat FROM rooms WHERE room = ?1), ?1), iif(?1 = ?2, ?2, (SELECT peer FROM rooms WHERE room = ?1)),
             ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) RETURNING local",
        params![
            line.room.as_bytes(),
            line.by.map(|by| by.as_bytes().as_slice()),
            line.own,
            int(now.0),
            int(now.0),
            line.text,
            if line.own { "accepted" } else { "received" },
            MessageKind::Room.name(),
            news,
            json_column(&Details { notice: line.notice.clone(), ..Details::default() })?,
        ],
        |row| number(row, "local"),
    )?;
    order::put_event(db, local, line.time, line.live, now)?;
    Ok(local)
}

/// Returns the system messages that name an account.
pub(crate) fn about_account(
    db: &Connection,
    account: &AccountId,
) -> Result<Vec<(u64, RoomEvent)>, VaultError> {
    let mut lines = Vec::new();
    let take = |row: &Row<'_>| {
        if let Some(news) = news(row)? {
            lines.push((number(row, "local")?, news));
        }
        Ok(())
    };
    db.each(
        "SELECT local, news FROM messages WHERE news IS NOT NULL AND instr(news, ?) > 0 ORDER BY local",
        params![account.to_string()],
        take,
    )?;
    Ok(lines)
}

/// Returns the notices about an account among the last 1,000 rows. No index covers notices, and an alias follows within moments.
pub(crate) fn recent_notices(
    db: &Connection,
    account: &AccountId,
) -> Result<Vec<(u64, ChatNotice)>, VaultError> {
    let mut notices = Vec::new();
    let take = |row: &Row<'_>| {
        if let Ok(notice) = serde_json::from_str(text(row, "notice")?) {
            notices.push((number(row, "local")?, notice));
        }
        Ok(())
    };
    db.each(
        "SELECT local, details -> '$.notice' AS notice FROM messages NOT INDEXED
         WHERE local > (SELECT max(local) FROM messages) - 1000 AND kind = 'room' AND details ->> '$.notice.account' = ?",
        params![account.to_string()],
        take,
    )?;
    Ok(notices)
}

/// Replaces the text of a system message.
pub(crate) fn set_text(db: &Connection, local: u64, text: &str) -> Result<(), VaultError> {
    db.run("UPDATE messages SET text = ? WHERE local = ?", params![text, int(local)])?;
    Ok(())
}

/// Queues a control message for a room, and returns its local id.
pub(crate) fn insert_control(
    db: &Connection,
    room: &RoomId,
    author: &AccountId,
    content: &[u8],
    now: Millis,
) -> Result<u64, VaultError> {
    db.one(
        "INSERT INTO messages (room, account, outgoing, sent, content, state, kind)
         VALUES (?, ?, 1, ?, ?, 'queued', 'control') RETURNING local",
        params![room.as_bytes(), author.as_bytes(), int(now.0), content],
        |row| number(row, "local"),
    )
}

/// Deletes control messages that are so old that no device can request them again.
pub(crate) fn delete_old_control(db: &Connection, room: &RoomId, now: Millis) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM messages WHERE room = ? AND sent < ? AND kind = 'control' AND state IN ('accepted', 'received')",
        params![room.as_bytes(), int(now.0.saturating_sub(RETENTION_MS))],
    )?;
    Ok(())
}

/// A received control message.
pub(crate) struct ControlMessage<'a> {
    pub(crate) room: &'a RoomId,
    /// Sender.
    pub(crate) account: &'a AccountId,
    pub(crate) id: &'a MessageId,
    /// Time at which the relay accepted it.
    pub(crate) sent: Millis,
    /// Hash of the ciphertext.
    pub(crate) body_hash: &'a [u8; 32],
}

/// Records a control message. Returns `false` if it was received before.
pub(crate) fn note_control(
    db: &Connection,
    control: &ControlMessage<'_>,
    now: Millis,
) -> Result<bool, VaultError> {
    undecrypted::close(db, control.body_hash)?;
    let done = db.run(
        "INSERT INTO messages (room, peer, account, id, outgoing, sent, received, state, kind, body_hash)
         VALUES (?1, (SELECT peer FROM rooms WHERE room = ?1), ?2, ?3, 0, ?4, ?5, 'received', 'control', ?6)
         ON CONFLICT DO NOTHING",
        params![
            control.room.as_bytes(),
            control.account.as_bytes(),
            control.id.as_bytes(),
            int(control.sent.0),
            int(now.0),
            control.body_hash.as_slice(),
        ],
    )?;
    Ok(done > 0)
}

/// Checks whether the last addition of an account to a group was made by a member, as far as the history tells.
pub(crate) fn was_added_by(
    db: &Connection,
    chat: &RoomId,
    account: &AccountId,
    by: &AccountId,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT (SELECT news ->> 'by' FROM messages WHERE room = ? AND news IS NOT NULL AND news ->> 'news' = 'added'
         AND instr(news ->> 'accounts', ?) > 0 ORDER BY local DESC LIMIT 1) IS ?",
        params![chat.as_bytes(), account.to_string(), by.to_string()],
        first,
    )
}

/// Checks whether the newest line of a chat about its owners says that it has none.
pub(crate) fn is_told_ownerless(db: &Connection, chat: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT coalesce((SELECT details ->> '$.notice.notice' = 'ownerless' FROM messages WHERE room = ? AND kind = 'room'
         AND details ->> '$.notice.notice' IN ('ownerless', 'inherited') ORDER BY local DESC LIMIT 1), 0)",
        params![chat.as_bytes()],
        first,
    )
}

/// Checks whether a chat has a line about something that a member did at a time.
pub(crate) fn has_event(
    db: &Connection,
    chat: &RoomId,
    by: &AccountId,
    time: Millis,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND sent = ? AND +account = ? AND kind = 'room')",
        params![chat.as_bytes(), int(time.0), by.as_bytes()],
        first,
    )
}

/// Checks whether a chat has a line that reminds its owner of its teams.
pub(crate) fn is_told_of_teams(db: &Connection, chat: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND details ->> '$.notice.notice' = 'teams-unconfirmed')",
        params![chat.as_bytes()],
        first,
    )
}

/// Checks whether a chat has got a line with this notice since a time.
pub(crate) fn has_notice(
    db: &Connection,
    chat: &RoomId,
    notice: &ChatNotice,
    since: Millis,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND received >= ? AND details -> '$.notice' = json(?))",
        params![chat.as_bytes(), int(since.0), json_column(&Some(notice.clone()))?],
        first,
    )
}

/// Checks whether a chat has a [`ChatNotice::RemovalDisputed`] that is later than the decision for a membership.
pub(crate) fn has_dispute(
    db: &Connection,
    chat: &RoomId,
    membership: &Membership,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND received > ?
         AND details ->> '$.notice.notice' = 'removal-disputed' AND details ->> '$.notice.account' = ?)",
        params![chat.as_bytes(), int(membership.time.0), membership.account.to_string()],
        first,
    )
}

/// Deletes a notice that was added `since` a time, and has turned out to be wrong.
pub(crate) fn delete_notice(
    db: &Connection,
    chat: &RoomId,
    notice: ChatNotice,
    since: Millis,
) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM messages WHERE room = ? AND kind = 'room' AND received >= ? AND details -> '$.notice' = json(?)",
        params![chat.as_bytes(), int(since.0), json_column(&Some(notice))?],
    )?;
    Ok(())
}
