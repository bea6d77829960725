//! Table of reactions, and of edits and deletions that wait for their target. Edits and deletions
//! whose target is stored change it directly.

use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use strum::{EnumString, IntoStaticStr};

use super::retention::ConversationId;
use crate::error::VaultError;
use crate::vault::db::columns::{enum_by_name, id, int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};
use crate::vault::files::uploads;

/// Value of the record `hidden` for a view-once message that was opened. Earlier versions delete the message.
pub(crate) const OPENED: &str = "\"opened\"";

/// Kind of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum ActionKind {
    /// Reacts to a message.
    Reaction,
    /// Replaces the text of a message.
    Edit,
    /// Deletes a message or a reaction.
    Deletion,
}

impl ActionKind {
    fn name(self) -> &'static str {
        self.into()
    }

    fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// An action on a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ActionRow {
    /// Id of the message that contained the action.
    pub(crate) id: MessageId,
    pub(crate) kind: ActionKind,
    /// Id of the message that it acts on.
    pub(crate) target: MessageId,
    /// Account that performed it.
    pub(crate) account: AccountId,
    /// Whether this is the own account.
    pub(crate) own: bool,
    /// Revision of an edit.
    pub(crate) revision: u64,
    /// Text of a reaction or an edit.
    pub(crate) text: Option<String>,
    /// Whether an edit mentions this account.
    pub(crate) mentioned: bool,
    /// Whether the sender of a deletion may delete messages of others.
    pub(crate) moderates: bool,
    /// Time at which it was sent.
    pub(crate) sent: Millis,
}

fn read(row: &SqliteRow) -> Result<ActionRow, VaultError> {
    Ok(ActionRow {
        id: id(row, "id", MessageId::from_slice)?,
        kind: enum_by_name(row, "kind", ActionKind::from_name)?,
        target: id(row, "target", MessageId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        own: number(row, "own")? == 1,
        revision: number(row, "revision")?,
        text: row.try_get("text")?,
        mentioned: number(row, "mentioned")? == 1,
        moderates: number(row, "moderates")? == 1,
        sent: Millis(number(row, "sent")?),
    })
}

/// A message that an action refers to.
pub(crate) struct Target {
    pub(crate) local: u64,
    /// Author.
    pub(crate) account: Option<AccountId>,
    /// Whether it is a visible text. Otherwise, it is an action or a control message.
    pub(crate) is_text: bool,
    /// Revision of its text, with the message that contained the edit.
    pub(crate) revision: (u64, Option<MessageId>),
    /// Whether it was deleted for everyone.
    pub(crate) deleted: bool,
}

/// Returns the message with an id in a conversation. Nobody can act on one from another program, even with a guessed id.
pub(crate) async fn target(
    db: &mut SqliteConnection,
    within: &ConversationId,
    named: &MessageId,
) -> Result<Option<Target>, VaultError> {
    let row = sql::query(
        "SELECT local, account, kind = 'text' AS is_text, revision, revised_by, deleted IS NOT NULL AS deleted
         FROM messages WHERE id = ? AND coalesce(peer, room) = ? AND details ->> '$.origin.import' IS NULL ORDER BY rank DESC LIMIT 1",
    )
    .bind(named.as_bytes().as_slice())
    .bind(within.id())
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        Ok(Target {
            local: number(&row, "local")?,
            account: optional_id(&row, "account", AccountId::from_slice)?,
            is_text: number(&row, "is_text")? == 1,
            revision: (number(&row, "revision")?, optional_id(&row, "revised_by", MessageId::from_slice)?),
            deleted: number(&row, "deleted")? == 1,
        })
    })
    .transpose()
}

/// Stores a reaction, or an action whose target has not arrived.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    within: &ConversationId,
    mark: &ActionRow,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO marks (id, kind, conversation, target, account, own, revision, text, mentioned, moderates, sent, received)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
    )
    .bind(mark.id.as_bytes().as_slice())
    .bind(mark.kind.name())
    .bind(within.id())
    .bind(mark.target.as_bytes().as_slice())
    .bind(mark.account.as_bytes().as_slice())
    .bind(mark.own)
    .bind(int(mark.revision))
    .bind(&mark.text)
    .bind(mark.mentioned)
    .bind(mark.moderates)
    .bind(int(mark.sent.0))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Counts the actions in a conversation whose target is missing.
pub(crate) async fn count_unmatched(
    db: &mut SqliteConnection,
    within: &ConversationId,
) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar(
        "SELECT count(*) FROM marks WHERE conversation = ? AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.id = target)",
    )
    .bind(within.id())
    .fetch_one(db)
    .await?;
    Ok(count.unsigned_abs())
}

/// Removes and returns the edits and deletions that waited for a message.
pub(crate) async fn take_waiting(
    db: &mut SqliteConnection,
    within: &ConversationId,
    named: &MessageId,
) -> Result<Vec<ActionRow>, VaultError> {
    let rows = sql::query(
        "DELETE FROM marks WHERE target = ? AND conversation = ? AND kind IN ('edit', 'deletion') RETURNING *",
    )
    .bind(named.as_bytes().as_slice())
    .bind(within.id())
    .fetch_all(db)
    .await?;
    rows.iter().map(read).collect()
}

/// Returns the messages between two local ids for which edits or deletions wait, each with its
/// room.
pub(crate) async fn targets_between(
    db: &mut SqliteConnection,
    above: u64,
    below: u64,
) -> Result<Vec<(RoomId, MessageId)>, VaultError> {
    let rows = sql::query(
        "SELECT DISTINCT m.room AS room, m.id AS id FROM marks k JOIN messages m ON m.id = k.target
         WHERE k.kind IN ('edit', 'deletion') AND m.room IS NOT NULL AND m.local > ? AND m.local < ?",
    )
    .bind(int(above))
    .bind(int(below))
    .fetch_all(db)
    .await?;
    rows.iter()
        .map(|row| Ok((id(row, "room", RoomId::from_slice)?, id(row, "id", MessageId::from_slice)?)))
        .collect()
}

/// Deletes the reactions whose deletion arrived first.
pub(crate) async fn delete_ended_reactions(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM marks WHERE kind = 'reaction' AND EXISTS (SELECT 1 FROM marks d WHERE d.target = marks.id
             AND d.kind = 'deletion' AND d.account = marks.account)",
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Removes and returns a reaction by the id of its message. `by` restricts this to reactions of one
/// account.
pub(crate) async fn take_reaction(
    db: &mut SqliteConnection,
    named: &MessageId,
    by: Option<&AccountId>,
) -> Result<Option<ActionRow>, VaultError> {
    sql::query(
        "DELETE FROM marks WHERE id = ?1 AND kind = 'reaction' AND (?2 IS NULL OR account = ?2) RETURNING *",
    )
    .bind(named.as_bytes().as_slice())
    .bind(by.map(|by| by.as_bytes().as_slice()))
    .fetch_optional(db)
    .await?
    .map(|row| read(&row))
    .transpose()
}

/// Returns the own reactions to a message.
pub(crate) async fn own_reactions(
    db: &mut SqliteConnection,
    to: &MessageId,
) -> Result<Vec<ActionRow>, VaultError> {
    let rows =
        sql::query("SELECT * FROM marks WHERE target = ? AND kind = 'reaction' AND own = 1 ORDER BY id")
            .bind(to.as_bytes().as_slice())
            .fetch_all(db)
            .await?;
    rows.iter().map(read).collect()
}

/// Replaces the text of a message by that of an edit.
pub(crate) async fn apply_edit(
    db: &mut SqliteConnection,
    local: u64,
    edit: &ActionRow,
) -> Result<(), VaultError> {
    sql::query(
        "UPDATE messages SET text = ?, reason = NULL, revision = ?, revised_by = ?, edited = ?, mentioned = ?,
             details = json_remove(details, '$.preview') WHERE local = ?",
    )
    .bind(&edit.text)
    .bind(int(edit.revision))
    .bind(edit.id.as_bytes().as_slice())
    .bind(int(edit.sent.0))
    .bind(edit.mentioned)
    .bind(int(local))
    .execute(db)
    .await?;
    Ok(())
}

/// Deletes a message for everyone. Its content is erased, unless it is still to be sent. Of several
/// deletions, the earliest counts.
pub(crate) async fn delete_for_all(
    db: &mut SqliteConnection,
    local: u64,
    deletion: &ActionRow,
) -> Result<(), VaultError> {
    uploads::release(&mut *db, local).await?;
    // The author's deletion counts in any order, so that all devices agree.
    let is_moderated: bool = sql::query_scalar(
        "SELECT account IS NOT ?1 AND (deleted IS NULL OR details ->> 'moderated' IS 1) FROM messages WHERE local = ?2",
    )
    .bind(deletion.account.as_bytes().as_slice())
    .bind(int(local))
    .fetch_one(&mut *db)
    .await?;
    sql::query(
        "UPDATE messages SET text = NULL, reason = NULL, unread = 0, about = NULL, mentions = NULL, mentioned = 0, forwarded = 0, details = NULL,
             revision = 0, revised_by = NULL, edited = NULL, deleted = min(coalesce(deleted, ?1), ?1),
             content = CASE WHEN local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) THEN content END
         WHERE local = ?2",
    )
    .bind(int(deletion.sent.0))
    .bind(int(local))
    .execute(&mut *db)
    .await?;
    if is_moderated {
        // A change of its own, because the files are deleted when the details become NULL.
        let change = sql::query("UPDATE messages SET details = '{\"moderated\":true}' WHERE local = ?");
        change.bind(int(local)).execute(&mut *db).await?;
    }
    scrub_edits(&mut *db, local).await?;
    sql::query("DELETE FROM marks WHERE target = ?")
        .bind(deletion.target.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Erases the stored contents of edits of a message, unless they are still to be sent.
async fn scrub_edits(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    sql::query(
        "UPDATE messages SET content = NULL WHERE kind = 'mark' AND about = (SELECT id FROM messages WHERE local = ?)
             AND local NOT IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)",
    )
    .bind(int(local))
    .execute(db)
    .await?;
    Ok(())
}

/// Deletes a message on this device only. Its id is kept, so that it does not appear again.
pub(crate) async fn hide(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    scrub_edits(&mut *db, local).await?;
    sql::query("DELETE FROM marks WHERE target = (SELECT id FROM messages WHERE local = ?)")
        .bind(int(local))
        .execute(&mut *db)
        .await?;
    sql::query(
        "UPDATE messages SET kind = 'control', deleted = coalesce(deleted, 0), expires = NULL, text = NULL, reason = NULL, news = NULL, unread = 0, about = NULL, mentions = NULL, details = NULL,
             content = CASE WHEN local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) THEN content END
         WHERE local = ?",
    )
    .bind(int(local))
    .execute(db)
    .await?;
    Ok(())
}

/// Erases the files and the text of a view-once message. It stays in the history, as one that was opened.
pub(crate) async fn set_opened(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    for change in [
        // The files are deleted when the details become NULL.
        "UPDATE messages SET text = NULL, content = NULL, details = NULL, unread = 0 WHERE local = ? AND outgoing = 0",
        "UPDATE messages SET details = '{\"opened\":true}' WHERE local = ? AND outgoing = 0 AND deleted IS NULL",
    ] {
        sql::query(change).bind(int(local)).execute(&mut *db).await?;
    }
    Ok(())
}

/// Does to the message with an id what another device has done: `how` is the value of its record `hidden`.
pub(crate) async fn hide_named(
    db: &mut SqliteConnection,
    named: &MessageId,
    how: &str,
) -> Result<(), VaultError> {
    let rows = sql::query(
        "SELECT local FROM messages WHERE id = ? AND (kind = 'text' OR details -> 'origin' IS NOT NULL)",
    )
    .bind(named.as_bytes().as_slice())
    .fetch_all(&mut *db)
    .await?;
    for row in &rows {
        match (how, number(row, "local")?) {
            (OPENED, local) => set_opened(&mut *db, local).await?,
            (_, local) => hide(&mut *db, local).await?,
        }
    }
    Ok(())
}

/// Updates the id under which an own message was encrypted. An action may have had another id, if
/// it was planned for another room.
pub(crate) async fn rename(
    db: &mut SqliteConnection,
    local: u64,
    sealed_as: &MessageId,
) -> Result<(), VaultError> {
    let before: Option<Vec<u8>> =
        sql::query_scalar("SELECT id FROM messages WHERE local = ? AND kind = 'mark' AND id <> ?")
            .bind(int(local))
            .bind(sealed_as.as_bytes().as_slice())
            .fetch_optional(&mut *db)
            .await?;
    let Some(before) = before else { return Ok(()) };
    for rename in [
        "UPDATE messages SET revised_by = ?1 WHERE revised_by = ?2 AND id IN (SELECT about FROM messages WHERE id = ?2)",
        "UPDATE marks SET id = ?1 WHERE own = 1 AND id = ?2",
    ] {
        let renamed = sql::query(rename).bind(sealed_as.as_bytes().as_slice()).bind(&before);
        renamed.execute(&mut *db).await?;
    }
    Ok(())
}

/// Deletes actions that have waited since before a time. Their targets will no longer arrive.
pub(crate) async fn forget_strays(db: &mut SqliteConnection, before: Millis) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM marks WHERE received < ? AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.id = target)",
    )
    .bind(int(before.0))
    .execute(db)
    .await?;
    Ok(())
}
