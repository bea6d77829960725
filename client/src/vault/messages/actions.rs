//! Table of reactions, and of edits and deletions that wait for their target. Edits and deletions
//! whose target is stored change it directly.

use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, Row, params};
use strum::{EnumString, IntoStaticStr};

use super::retention::ConversationId;
use crate::error::VaultError;
use crate::vault::db::columns::{enum_by_name, id, int, number, optional_id};
use crate::vault::db::sql::{Sql as _, first};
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

fn read(row: &Row<'_>) -> Result<ActionRow, VaultError> {
    Ok(ActionRow {
        id: id(row, "id", MessageId::from_slice)?,
        kind: enum_by_name(row, "kind", ActionKind::from_name)?,
        target: id(row, "target", MessageId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        own: number(row, "own")? == 1,
        revision: number(row, "revision")?,
        text: row.get("text")?,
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
pub(crate) fn target(
    db: &Connection,
    within: &ConversationId,
    named: &MessageId,
) -> Result<Option<Target>, VaultError> {
    db.optional(
        "SELECT local, account, kind = 'text' AS is_text, revision, revised_by, deleted IS NOT NULL AS deleted
         FROM messages WHERE id = ? AND coalesce(peer, room) = ? AND details ->> '$.origin.import' IS NULL ORDER BY rank DESC LIMIT 1",
        params![named.as_bytes(), within.id()],
        |row| {
            Ok(Target {
                local: number(row, "local")?,
                account: optional_id(row, "account", AccountId::from_slice)?,
                is_text: number(row, "is_text")? == 1,
                revision: (number(row, "revision")?, optional_id(row, "revised_by", MessageId::from_slice)?),
                deleted: number(row, "deleted")? == 1,
            })
        },
    )
}

/// Stores a reaction, or an action whose target has not arrived.
pub(crate) fn put(
    db: &Connection,
    within: &ConversationId,
    mark: &ActionRow,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO marks (id, kind, conversation, target, account, own, revision, text, mentioned, moderates, sent, received)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        params![
            mark.id.as_bytes(),
            mark.kind.name(),
            within.id(),
            mark.target.as_bytes(),
            mark.account.as_bytes(),
            mark.own,
            int(mark.revision),
            &mark.text,
            mark.mentioned,
            mark.moderates,
            int(mark.sent.0),
            int(now.0),
        ],
    )?;
    Ok(())
}

/// Counts the actions in a conversation whose target is missing.
pub(crate) fn count_unmatched(db: &Connection, within: &ConversationId) -> Result<u64, VaultError> {
    let count: i64 = db.one(
        "SELECT count(*) FROM marks WHERE conversation = ? AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.id = target)",
        params![within.id()],
        first,
    )?;
    Ok(count.unsigned_abs())
}

/// Removes and returns the edits and deletions that waited for a message.
pub(crate) fn take_waiting(
    db: &Connection,
    within: &ConversationId,
    named: &MessageId,
) -> Result<Vec<ActionRow>, VaultError> {
    // This runs for each new message, and `RETURNING` costs a temporary table even if nothing matches.
    if !db.exists("SELECT 1 FROM marks WHERE target = ?", params![named.as_bytes()])? {
        return Ok(Vec::new());
    }
    db.all(
        "DELETE FROM marks WHERE target = ? AND conversation = ? AND kind IN ('edit', 'deletion') RETURNING *",
        params![named.as_bytes(), within.id()],
        read,
    )
}

/// Returns the messages between two local ids for which edits or deletions wait, each with its
/// room.
pub(crate) fn targets_between(
    db: &Connection,
    above: u64,
    below: u64,
) -> Result<Vec<(RoomId, MessageId)>, VaultError> {
    db.all(
        "SELECT DISTINCT m.room AS room, m.id AS id FROM marks k JOIN messages m ON m.id = k.target
         WHERE k.kind IN ('edit', 'deletion') AND m.room IS NOT NULL AND m.local > ? AND m.local < ?",
        params![int(above), int(below)],
        |row| Ok((id(row, "room", RoomId::from_slice)?, id(row, "id", MessageId::from_slice)?)),
    )
}

/// Deletes the reactions whose deletion arrived first.
pub(crate) fn delete_ended_reactions(db: &Connection) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM marks WHERE kind = 'reaction' AND EXISTS (SELECT 1 FROM marks d WHERE d.target = marks.id
         AND d.kind = 'deletion' AND d.account = marks.account)",
        &[],
    )?;
    Ok(())
}

/// Removes and returns a reaction by the id of its message. `by` restricts this to reactions of one
/// account.
pub(crate) fn take_reaction(
    db: &Connection,
    named: &MessageId,
    by: Option<&AccountId>,
) -> Result<Option<ActionRow>, VaultError> {
    db.optional(
        "DELETE FROM marks WHERE id = ?1 AND kind = 'reaction' AND (?2 IS NULL OR account = ?2) RETURNING *",
        params![named.as_bytes(), by.map(|by| by.as_bytes().as_slice())],
        read,
    )
}

/// Returns the own reactions to a message.
pub(crate) fn own_reactions(db: &Connection, to: &MessageId) -> Result<Vec<ActionRow>, VaultError> {
    db.all(
        "SELECT * FROM marks WHERE target = ? AND kind = 'reaction' AND own = 1 ORDER BY id",
        params![to.as_bytes()],
        read,
    )
}

/// Replaces the text of a message by that of an edit.
pub(crate) fn apply_edit(db: &Connection, local: u64, edit: &ActionRow) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET text = ?, reason = NULL, revision = ?, revised_by = ?, edited = ?,
         mentioned = ? OR EXISTS (SELECT 1 FROM json_each(details, '$.group_mentions') g
             WHERE g.value ->> 'own' AND instr(lower(?1), g.value ->> 'text') > 0),
         details = json_remove(details, '$.preview') WHERE local = ?",
        params![
            &edit.text,
            int(edit.revision),
            edit.id.as_bytes(),
            int(edit.sent.0),
            edit.mentioned,
            int(local),
        ],
    )?;
    Ok(())
}

/// Deletes a message for everyone. Its content is erased, unless it is still to be sent. Of several
/// deletions, the earliest counts. It keeps its place in its thread.
pub(crate) fn delete_for_all(db: &Connection, local: u64, deletion: &ActionRow) -> Result<(), VaultError> {
    uploads::release(db, local)?;
    // The author's deletion counts in any order, so that all devices agree.
    let is_moderated: bool = db.one(
        "SELECT account IS NOT ?1 AND (deleted IS NULL OR details ->> 'moderated' IS 1) FROM messages WHERE local = ?2",
        params![deletion.account.as_bytes(), int(local)],
        first,
    )?;
    db.run(
        "UPDATE messages SET text = NULL, reason = NULL, unread = 0, mentions = NULL, mentioned = 0, forwarded = 0, details = NULL,
             revision = 0, revised_by = NULL, edited = NULL, deleted = min(coalesce(deleted, ?1), ?1),
             content = CASE WHEN local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) THEN content END
         WHERE local = ?2",
        params![int(deletion.sent.0), int(local)],
    )?;
    if is_moderated {
        // A change of its own, because the files are deleted when the details become NULL.
        db.run("UPDATE messages SET details = '{\"moderated\":true}' WHERE local = ?", params![int(local)])?;
    }
    scrub_edits(db, local)?;
    db.run("DELETE FROM marks WHERE target = ?", params![deletion.target.as_bytes()])?;
    Ok(())
}

/// Erases the stored contents of edits of a message, unless they are still to be sent.
fn scrub_edits(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET content = NULL WHERE kind = 'mark' AND about = (SELECT id FROM messages WHERE local = ?)
         AND local NOT IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox)",
        params![int(local)],
    )?;
    Ok(())
}

/// Deletes a message on this device only. Its id is kept, so that it does not appear again, and so is its place in its
/// thread.
pub(crate) fn hide(db: &Connection, local: u64) -> Result<(), VaultError> {
    scrub_edits(db, local)?;
    db.run(
        "DELETE FROM marks WHERE target = (SELECT id FROM messages WHERE local = ?)",
        params![int(local)],
    )?;
    db.run(
        "UPDATE messages SET kind = 'control', deleted = coalesce(deleted, 0), expires = NULL, text = NULL, reason = NULL, news = NULL, unread = 0, mentions = NULL, details = NULL,
             about = iif(kind = 'mark', NULL, about),
             content = CASE WHEN local IN (SELECT local FROM intents UNION ALL SELECT local FROM outbox) THEN content END
         WHERE local = ?",
        params![int(local)],
    )?;
    Ok(())
}

/// Erases the files and the text of a view-once message. It stays in the history, as one that was opened.
pub(crate) fn set_opened(db: &Connection, local: u64) -> Result<(), VaultError> {
    for change in [
        // The files are deleted when the details become NULL.
        "UPDATE messages SET text = NULL, content = NULL, details = NULL, unread = 0 WHERE local = ? AND outgoing = 0",
        "UPDATE messages SET details = '{\"opened\":true}' WHERE local = ? AND outgoing = 0 AND deleted IS NULL",
    ] {
        db.run(change, params![int(local)])?;
    }
    Ok(())
}

/// Does to the message with an id what another device has done: `how` is the value of its record `hidden`.
pub(crate) fn hide_named(db: &Connection, named: &MessageId, how: &str) -> Result<(), VaultError> {
    let locals = db.all(
        "SELECT local FROM messages WHERE id = ? AND (kind = 'text' OR details -> 'origin' IS NOT NULL)",
        params![named.as_bytes()],
        |row| number(row, "local"),
    )?;
    for local in locals {
        match how {
            OPENED => set_opened(db, local)?,
            _ => hide(db, local)?,
        }
    }
    Ok(())
}

/// Updates the id under which an own message was encrypted. An action may have had another id, if
/// it was planned for another room.
pub(crate) fn rename(db: &Connection, local: u64, sealed_as: &MessageId) -> Result<(), VaultError> {
    let before: Option<Vec<u8>> = db.optional(
        "SELECT id FROM messages WHERE local = ? AND kind = 'mark' AND id <> ?",
        params![int(local), sealed_as.as_bytes()],
        first,
    )?;
    let Some(before) = before else { return Ok(()) };
    for rename in [
        "UPDATE messages SET revised_by = ?1 WHERE revised_by = ?2 AND id IN (SELECT about FROM messages WHERE id = ?2)",
        "UPDATE marks SET id = ?1 WHERE own = 1 AND id = ?2",
    ] {
        db.run(rename, params![sealed_as.as_bytes(), &before])?;
    }
    Ok(())
}

/// Deletes actions that have waited since before a time. Their targets will no longer arrive.
pub(crate) fn forget_strays(db: &Connection, before: Millis) -> Result<(), VaultError> {
    // Passed-on messages must not wait longer than their deletions.
    db.run("DELETE FROM waiting_history WHERE announced < ?", params![int(before.0)])?;
    db.run(
        "DELETE FROM signed_contents WHERE id IN (SELECT id FROM marks
         WHERE kind = 'edit' AND received < ? AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.id = target))",
        params![int(before.0)],
    )?;
    db.run(
        "DELETE FROM marks WHERE received < ? AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.id = target)",
        params![int(before.0)],
    )?;
    Ok(())
}
