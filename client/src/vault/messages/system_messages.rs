//! Messages without a text from a user: system messages about events in a room, and control
//! messages between clients, which are never shown.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::Membership;
use posthouse_spec::{AccountId, MessageId, Millis, RoomId};

use super::order::EventTime;
use super::{order, undecrypted};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::moving::ChatNotice;
use crate::model::room::{MessageKind, RoomEvent};
use crate::vault::db::columns::{int, json_column, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Reads the event of a system message from a row.
pub(crate) fn news(row: &SqliteRow) -> Result<Option<RoomEvent>, VaultError> {
    let json = row.try_get::<Option<&str>, _>("news")?;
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
pub(crate) async fn insert(
    db: &mut SqliteConnection,
    line: &SystemMessage<'_>,
    now: Millis,
) -> Result<u64, VaultError> {
    let news = written(line.news)?;
    let row = sql::query(
        "INSERT INTO messages (room, peer, account, outgoing, sent, received, text, state, kind, news, details)
         VALUES (coalesce((SELECT chat FROM rooms WHERE room = ?1), ?1), iif(?1 = ?2, ?2, (SELECT peer FROM rooms WHERE room = ?1)),
             ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) RETURNING local",
    )
    .bind(line.room.as_bytes().as_slice())
    .bind(line.by.map(|by| by.as_bytes().as_slice()))
    .bind(line.own)
    .bind(int(now.0))
    .bind(int(now.0))
    .bind(line.text)
    .bind(if line.own { "accepted" } else { "received" })
    .bind(MessageKind::Room.name())
    .bind(news).bind(json_column(&Details { notice: line.notice.clone(), ..Details::default() })?)
    .fetch_one(&mut *db)
    .await?;
    let local = number(&row, "local")?;
    order::put_event(db, local, line.time, line.live, now).await?;
    Ok(local)
}

/// Returns the system messages that name an account.
pub(crate) async fn about_account(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<(u64, RoomEvent)>, VaultError> {
    let rows = sql::query(
        "SELECT local, news FROM messages WHERE news IS NOT NULL AND instr(news, ?) > 0 ORDER BY local",
    )
    .bind(account.to_string())
    .fetch_all(db)
    .await?;
    let mut lines = Vec::new();
    for row in &rows {
        if let Some(news) = news(row)? {
            lines.push((number(row, "local")?, news));
        }
    }
    Ok(lines)
}

/// Returns the notices about an account among the last 1,000 rows. No index covers notices, and an alias follows within moments.
pub(crate) async fn recent_notices(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<(u64, ChatNotice)>, VaultError> {
    let query = sql::query(
        "SELECT local, details -> '$.notice' AS notice FROM messages NOT INDEXED
         WHERE local > (SELECT max(local) FROM messages) - 1000 AND kind = 'room' AND details ->> '$.notice.account' = ?",
    );
    let mut notices = Vec::new();
    for row in query.bind(account.to_string()).fetch_all(db).await? {
        if let Ok(notice) = serde_json::from_str(&row.try_get::<String, _>("notice")?) {
            notices.push((number(&row, "local")?, notice));
        }
    }
    Ok(notices)
}

/// Replaces the text of a system message.
pub(crate) async fn set_text(db: &mut SqliteConnection, local: u64, text: &str) -> Result<(), VaultError> {
    sql::query("UPDATE messages SET text = ? WHERE local = ?")
        .bind(text)
        .bind(int(local))
        .execute(db)
        .await?;
    Ok(())
}

/// Queues a control message for a room, and returns its local id.
pub(crate) async fn insert_control(
    db: &mut SqliteConnection,
    room: &RoomId,
    author: &AccountId,
    content: &[u8],
    now: Millis,
) -> Result<u64, VaultError> {
    let row = sql::query(
        "INSERT INTO messages (room, account, outgoing, sent, content, state, kind)
         VALUES (?, ?, 1, ?, ?, 'queued', 'control') RETURNING local",
    )
    .bind(room.as_bytes().as_slice())
    .bind(author.as_bytes().as_slice())
    .bind(int(now.0))
    .bind(content)
    .fetch_one(db)
    .await?;
    number(&row, "local")
}

/// Deletes control messages that are so old that no device can request them again.
pub(crate) async fn delete_old_control(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM messages WHERE room = ? AND sent < ? AND kind = 'control' AND state IN ('accepted', 'received')",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(now.0.saturating_sub(RETENTION_MS)))
    .execute(db)
    .await?;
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
pub(crate) async fn note_control(
    db: &mut SqliteConnection,
    control: &ControlMessage<'_>,
    now: Millis,
) -> Result<bool, VaultError> {
    undecrypted::close(&mut *db, control.body_hash).await?;
    let done = sql::query(
        "INSERT INTO messages (room, peer, account, id, outgoing, sent, received, state, kind, body_hash)
         VALUES (?1, (SELECT peer FROM rooms WHERE room = ?1), ?2, ?3, 0, ?4, ?5, 'received', 'control', ?6)
         ON CONFLICT DO NOTHING",
    )
    .bind(control.room.as_bytes().as_slice())
    .bind(control.account.as_bytes().as_slice())
    .bind(control.id.as_bytes().as_slice())
    .bind(int(control.sent.0))
    .bind(int(now.0))
    .bind(control.body_hash.as_slice())
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Checks whether the last addition of an account to a group was made by a member, as far as the history tells.
pub(crate) async fn was_added_by(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    by: &AccountId,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar("SELECT (SELECT news ->> 'by' FROM messages WHERE room = ? AND news IS NOT NULL AND news ->> 'news' = 'added'
             AND instr(news ->> 'accounts', ?) > 0 ORDER BY local DESC LIMIT 1) IS ?");
    Ok(query
        .bind(chat.as_bytes().as_slice())
        .bind(account.to_string())
        .bind(by.to_string())
        .fetch_one(db)
        .await?)
}

/// Checks whether the newest line of a chat about its owners says that it has none.
pub(crate) async fn is_told_ownerless(db: &mut SqliteConnection, chat: &RoomId) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT coalesce((SELECT details ->> '$.notice.notice' = 'ownerless' FROM messages WHERE room = ? AND kind = 'room'
         AND details ->> '$.notice.notice' IN ('ownerless', 'inherited') ORDER BY local DESC LIMIT 1), 0)",
    );
    Ok(query.bind(chat.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Checks whether a chat has a line about something that a member did at a time.
pub(crate) async fn has_event(
    db: &mut SqliteConnection,
    chat: &RoomId,
    by: &AccountId,
    time: Millis,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND sent = ? AND +account = ? AND kind = 'room')",
    );
    Ok(query
        .bind(chat.as_bytes().as_slice())
        .bind(int(time.0))
        .bind(by.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Checks whether a chat has a line that reminds its owner of its teams.
pub(crate) async fn is_told_of_teams(db: &mut SqliteConnection, chat: &RoomId) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND details ->> '$.notice.notice' = 'teams-unconfirmed')",
    );
    Ok(query.bind(chat.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Checks whether a chat has got a line with this notice since a time.
pub(crate) async fn has_notice(
    db: &mut SqliteConnection,
    chat: &RoomId,
    notice: &ChatNotice,
    since: Millis,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND received >= ? AND details -> '$.notice' = json(?))",
    );
    let query =
        query.bind(chat.as_bytes().as_slice()).bind(int(since.0)).bind(json_column(&Some(notice.clone()))?);
    Ok(query.fetch_one(db).await?)
}

/// Checks whether a chat has a [`ChatNotice::RemovalDisputed`] that is later than the decision for a membership.
pub(crate) async fn has_dispute(
    db: &mut SqliteConnection,
    chat: &RoomId,
    membership: &Membership,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room = ? AND kind = 'room' AND received > ?
             AND details ->> '$.notice.notice' = 'removal-disputed' AND details ->> '$.notice.account' = ?)",
    );
    let query = query
        .bind(chat.as_bytes().as_slice())
        .bind(int(membership.time.0))
        .bind(membership.account.to_string());
    Ok(query.fetch_one(db).await?)
}

/// Deletes a notice that was added `since` a time, and has turned out to be wrong.
pub(crate) async fn delete_notice(
    db: &mut SqliteConnection,
    chat: &RoomId,
    notice: ChatNotice,
    since: Millis,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM messages WHERE room = ? AND kind = 'room' AND received >= ? AND details -> '$.notice' = json(?)")
        .bind(chat.as_bytes().as_slice()).bind(int(since.0)).bind(json_column(&Some(notice))?).execute(db).await?;
    Ok(())
}
