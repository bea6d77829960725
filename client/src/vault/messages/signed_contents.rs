//! Table of the texts, edits and reactions that may be passed on to new members. Triggers delete a row as soon as its message is
//! deleted, replaced or taken back.

use posthouse_spec::cbor::Octets;
use posthouse_spec::content::HistoryEntry;
use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{bytes, id, int, name, number};
use crate::vault::db::sql::Sql as _;

/// A message with its author's signature.
pub(crate) struct SignedContent<'a> {
    pub(crate) id: MessageId,
    /// The text that it is, edits or reacts to.
    pub(crate) subject: MessageId,
    pub(crate) account: &'a AccountId,
    /// The room in its id.
    pub(crate) room: &'a RoomId,
    pub(crate) content: &'a [u8],
}

/// A message that is chosen to be passed on.
pub(crate) struct Chosen {
    /// Id of the signed content: for an edited text, that of its last edit.
    content: MessageId,
    subject: MessageId,
    sent: Millis,
    pinned: bool,
}

/// Stores a message that was processed, unless it has had no effect.
pub(crate) fn put(db: &Connection, signed: &SignedContent<'_>) -> Result<(), VaultError> {
    let SignedContent { id, subject, account, room, content } = signed;
    db.run(
        "INSERT OR IGNORE INTO signed_contents (id, subject, account, room, content) SELECT ?1, ?2, ?3, ?4, ?5
         WHERE EXISTS (SELECT 1 FROM marks WHERE id = ?1) OR EXISTS (SELECT 1 FROM messages
             WHERE id = ?2 AND +account = ?3 AND kind = 'text' AND deleted IS NULL AND ?1 IN (id, revised_by))",
        params![id.as_bytes(), subject.as_bytes(), account.as_bytes(), room.as_bytes(), content],
    )?;
    Ok(())
}

/// Deletes the rows of a chat.
pub(crate) fn clear(db: &Connection, chat: &RoomId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM signed_contents WHERE subject IN (SELECT id FROM messages WHERE room = ?)",
        params![chat.as_bytes()],
    )?;
    Ok(())
}

/// Deletes the rows of a text or a reaction. `by` restricts this to those of one account.
pub(crate) fn remove(db: &Connection, id: &MessageId, by: Option<&AccountId>) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM signed_contents WHERE (id = ?1 OR subject = ?1) AND (?2 IS NULL OR account = ?2)",
        params![id.as_bytes(), by.map(|by| by.as_bytes().as_slice())],
    )?;
    Ok(())
}

/// Deletes a passed-on edit that has claimed the id of this account's text. It would get the edits and the deletion of that text.
pub(crate) fn remove_impostor(
    db: &Connection,
    account: &AccountId,
    id: &MessageId,
) -> Result<(), VaultError> {
    // This runs for each new message, and a deletion opens all indexes of the table even if nothing matches.
    if !db.exists("SELECT 1 FROM messages WHERE id = ?", params![id.as_bytes()])? {
        return Ok(());
    }
    db.run(
        "DELETE FROM messages WHERE id = ? AND +account <> ? AND details ->> '$.notice.notice' = 'passed-on'",
        params![id.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Returns the texts of a chat that are pinned, were sent since a time, or are polls with a vote since then. Pinned ones come first,
/// and then the newest. An edit counts only if the text that it replaces could be passed on, too.
pub(crate) fn texts(
    db: &Connection,
    chat: &RoomId,
    since: Millis,
    limit: usize,
) -> Result<Vec<Chosen>, VaultError> {
    db.all(
        "SELECT s.id AS content, m.id AS subject, coalesce(m.edited, m.sent) AS sent,
             EXISTS (SELECT 1 FROM facts WHERE conversation = ?1 AND subject = 'pin/' || lower(hex(m.id)) AND value = 1) AS pinned
         FROM messages m CROSS JOIN signed_contents s ON s.id = coalesce(m.revised_by, m.id) AND s.account = m.account
         WHERE m.room = ?1 AND m.rank = 1 << 62 AND m.kind = 'text' AND m.state IN ('accepted', 'received')
             AND (m.sent >= ?2 OR pinned OR m.details ->> 'poll'
                 AND EXISTS (SELECT 1 FROM marks k WHERE k.target = m.id AND k.kind = 'reaction' AND k.sent >= ?2))
             AND (m.details ->> '$.notice.notice' = 'passed-on' OR EXISTS (SELECT 1 FROM signed_contents o WHERE o.id = m.id))
         ORDER BY pinned DESC, m.moment DESC LIMIT +?3",
        params![chat.as_bytes(), int(since.0), int(limit as u64)],
        |row| {
            Ok(Chosen {
                content: id(row, "content", MessageId::from_slice)?,
                subject: id(row, "subject", MessageId::from_slice)?,
                sent: Millis(number(row, "sent")?),
                pinned: number(row, "pinned")? == 1,
            })
        },
    )
}

/// Returns the reactions to a text, which include the votes of a poll.
pub(crate) fn reactions(db: &Connection, text: &Chosen) -> Result<Vec<Chosen>, VaultError> {
    db.all(
        "SELECT k.id AS content, k.sent AS sent FROM marks k CROSS JOIN signed_contents s ON s.id = k.id
         WHERE k.target = ? AND k.kind = 'reaction' ORDER BY k.sent",
        params![text.subject.as_bytes()],
        |row| {
            Ok(Chosen {
                content: id(row, "content", MessageId::from_slice)?,
                subject: text.subject,
                sent: Millis(number(row, "sent")?),
                pinned: false,
            })
        },
    )
}

/// Returns a chosen message as it is passed on.
pub(crate) fn entry(db: &Connection, chosen: &Chosen) -> Result<HistoryEntry, VaultError> {
    db.one(
        "SELECT s.account, s.room, s.content, coalesce(
             (SELECT substr(alias, instr(alias, '@') + 1) FROM contacts WHERE account = s.account),
             (SELECT home FROM members WHERE account = s.account),
             (SELECT substr(alias, instr(alias, '@') + 1) FROM owner)) AS home
         FROM signed_contents s WHERE s.id = ?",
        params![chosen.content.as_bytes()],
        |row| {
            Ok(HistoryEntry {
                account: id(row, "account", AccountId::from_slice)?,
                home: name(row, "home")?,
                room: id(row, "room", RoomId::from_slice)?,
                content: Octets::new(bytes(row, "content")?.to_vec())
                    .map_err(|fault| VaultError::Content(format!("a signed message: {fault}")))?,
                sent: chosen.sent,
                pinned: chosen.pinned,
            })
        },
    )
}

/// Turns a text that was passed on into one that has arrived from its author. Returns its local number if there was one.
pub(crate) fn confirm(
    db: &Connection,
    account: &AccountId,
    id: &MessageId,
) -> Result<Option<u64>, VaultError> {
    db.optional(
        "UPDATE messages SET details = json_remove(details, '$.notice'), unread = NOT outgoing
         WHERE id = ? AND +account = ? AND details ->> '$.notice.notice' = 'passed-on' RETURNING local",
        params![id.as_bytes(), account.as_bytes()],
        |row| number(row, "local"),
    )
}
