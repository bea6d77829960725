//! Log of the conversations whose entries in the list of chats have changed.
//!
//! Triggers write it, so no command and no record of another device can forget to. Each reader remembers its position.

use posthouse_spec::{AccountId, RoomId};

use crate::error::VaultError;
use crate::model::chat::ChangedChats;
use crate::model::message::Conversation;
use crate::vault::db::columns::{int, number, optional_id, optional_name};
use crate::vault::db::sql::{self, SqliteConnection};

/// Begins to write the log, unless that was done before. Returns the position of its end.
pub(crate) async fn start(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    sql::query(include_str!("chat_log.sql")).persistent(false).execute(&mut *db).await?;
    let end = sql::query("SELECT coalesce(max(position), 0) AS position FROM chat_log").fetch_one(db).await?;
    number(&end, "position")
}

/// Notes that a conversation has got old messages. With `is_whole`, its timeline is read again.
pub(crate) async fn note_import(
    db: &mut SqliteConnection,
    conversation: &[u8],
    is_whole: bool,
) -> Result<(), VaultError> {
    if sql::query_scalar("SELECT EXISTS (SELECT 1 FROM sqlite_temp_schema WHERE name = 'chat_log')")
        .fetch_one(db)
        .await?
    {
        sql::query("INSERT INTO chat_log (conversation, erased) VALUES (?, ?)")
            .bind(conversation)
            .bind(is_whole)
            .execute(db)
            .await?;
    }
    Ok(())
}

/// Returns the chats that have changed after a position, and the new position. A person without a chat is left out.
pub(crate) async fn after(
    db: &mut SqliteConnection,
    own: &AccountId,
    position: u64,
) -> Result<(ChangedChats, u64), VaultError> {
    let rows = sql::query(
        "SELECT max(position) AS position, max(erased) AS erased,
             CASE WHEN typeof(conversation) = 'text' THEN conversation
                 WHEN conversation = ?1 THEN (SELECT alias FROM owner)
                 WHEN EXISTS (SELECT 1 FROM rooms WHERE peer = chat_log.conversation) OR EXISTS (SELECT 1 FROM messages WHERE peer = conversation)
                     OR EXISTS (SELECT 1 FROM records WHERE name IN ('draft/' || lower(hex(conversation)), 'pinned/' || lower(hex(conversation))))
                     OR max(erased) THEN (SELECT alias FROM contacts WHERE account = conversation) END AS alias,
             coalesce((SELECT coalesce(chat, room) FROM rooms
                    WHERE (room = chat_log.conversation OR peer = chat_log.conversation) AND kind <> 4),
                iif(max(erased) AND substr(conversation, -8) = CAST('imported' AS BLOB), conversation, NULL)) AS room
         FROM chat_log WHERE position > ?2 GROUP BY conversation",
    )
    .bind(own.as_bytes().as_slice())
    .bind(int(position))
    .fetch_all(db)
    .await?;
    let (mut changed, mut end) = (ChangedChats::default(), position);
    for row in &rows {
        end = end.max(number(row, "position")?);
        let room = optional_id(row, "room", RoomId::from_slice)?.map(Conversation::Room);
        let Some(chat) = optional_name(row, "alias")?.map(Conversation::With).or(room) else { continue };
        if number(row, "erased")? == 1 {
            changed.erased.push(chat.clone());
        }
        changed.chats.push(chat);
    }
    Ok((changed, end))
}
