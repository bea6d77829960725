//! The table of messages: storing, reading, and their states.

use std::collections::BTreeMap;

use posthouse_spec::{AccountId, Alias, MessageId, Millis, Number, RoomId};
use rusqlite::{Connection, Row, params};

use super::{actions, names, order, system_messages, undecrypted};
use crate::error::VaultError;
use crate::model::body::{Details, Expiry, MessageBody};
use crate::model::call_record::CallOutcome;
use crate::model::import::Origin;
use crate::model::message::Direction;
use crate::model::message::Message;
use crate::model::message::MessageState;
use crate::model::moving::ChatNotice;
use crate::model::reaction::Quote;
use crate::model::room::MessageKind;
use crate::model::shown_name::Names;
use crate::vault::db::columns::{
    enum_by_name, id, int, json, json_column, number, optional_id, optional_name, optional_number,
    optional_text,
};
use crate::vault::db::sql::{Params, Sql as _, first};

/// Lowest rank of a message that was sent or received here (see migration 4). Imported messages rank below it.
const LIVE: u64 = 1 << 62;

/// Selects every column of [`Message`], with the current aliases of its accounts. A deleted reply quotes nothing, and counts among
/// the replies only if its thread goes on. In place of a hidden reply, the replies to it count.
macro_rules! select {
    ($rest:literal) => {
        concat!(
            "SELECT m.local, m.id, m.room, iif(m.peer = m.room, (SELECT alias FROM owner), coalesce(p.alias, m.to_alias)) AS peer_alias,
                 m.peer, m.account, m.outgoing,
                 CASE WHEN m.outgoing = 1 THEN (SELECT alias FROM owner)
                     ELSE coalesce(s.alias, m.by_alias) END AS sender_alias,
                 m.sent, m.received, m.text, m.state, m.reason, m.unread, m.rank, m.moment, m.kind, m.news, i.name AS room_name,
                 m.mentioned, m.details, m.edited, m.deleted, iif(m.deleted IS NULL, m.about, NULL) AS about, m.timer, m.expires,
                 (SELECT json_extract(value, '$') FROM records WHERE name = 'name/' || lower(hex(m.account))) AS given_name,
                 (SELECT name FROM colleagues WHERE account = m.account) AS listed_name,
                 (SELECT nullif(name, '') FROM profiles WHERE account = m.account) AS chosen_name,
                 (SELECT json_extract(value, '$') FROM records
                     WHERE name = 'muted/' || lower(hex(coalesce(m.peer, m.room)))) AS muted_until,
                 m.id IS NOT NULL AND EXISTS (SELECT 1 FROM facts f WHERE f.conversation = coalesce(m.peer, m.room)
                     AND f.subject = 'pin/' || lower(hex(m.id)) AND f.value = 1) AS pinned,
                 m.id IS NOT NULL AND EXISTS (SELECT 1 FROM records r WHERE r.name = 'star/' || lower(hex(m.id))
                     AND r.value IS NOT NULL) AS starred,
                 CASE WHEN m.about IS NOT NULL AND m.kind = 'text' AND m.deleted IS NULL THEN (
                     SELECT json_object('local', q.local, 'account', nullif(lower(hex(q.account)), ''),
                         'sender', CASE WHEN q.outgoing = 1 THEN (SELECT alias FROM owner)
                             ELSE coalesce((SELECT alias FROM contacts c WHERE c.account = q.account), q.by_alias) END,
                         'text', substr(CASE WHEN q.details ->> 'opened' THEN 'file to be seen once' WHEN q.text = '' THEN coalesce((
                             SELECT group_concat(CASE WHEN file.value ->> 'once' THEN 'file to be seen once'
                                 WHEN file.value ->> 'voice' THEN 'voice message' ELSE file.value ->> 'name' END, ', ')
                             FROM json_each(q.details, '$.files') AS file), '') ELSE q.text END, 1, 160),
                         'author', q.details ->> '$.origin.author', 'deleted', json(iif(q.deleted IS NULL, 'false', 'true')))
                     FROM messages q WHERE q.id = m.about AND q.kind = 'text'
                         AND coalesce(q.peer, q.room) = coalesce(m.peer, m.room) ORDER BY q.rank DESC LIMIT 1) END AS quoted,
                 (SELECT count(*) FROM messages a WHERE a.about = m.id AND a.kind = 'text'
                     AND coalesce(a.peer, a.room) = coalesce(m.peer, m.room)
                     AND (a.deleted IS NULL OR EXISTS (SELECT 1 FROM messages b WHERE b.about = a.id AND b.kind = 'text')))
                 + (SELECT count(*) FROM messages a CROSS JOIN messages b ON b.about = a.id AND b.kind = 'text'
                     WHERE a.about = m.id AND a.kind = 'control' AND b.deleted IS NULL
                         AND coalesce(b.peer, b.room) = coalesce(m.peer, m.room)) AS replies,
                 CASE WHEN EXISTS (SELECT 1 FROM marks WHERE target = m.id) THEN (
                     SELECT json_group_array(json_object('reaction', r.text, 'account', lower(hex(r.account)),
                         'alias', CASE WHEN r.own = 1 THEN (SELECT alias FROM owner)
                             ELSE (SELECT alias FROM contacts c WHERE c.account = r.account) END))
                     FROM (SELECT DISTINCT text, account, own FROM marks WHERE target = m.id AND kind = 'reaction'
                         AND conversation = coalesce(m.peer, m.room) ORDER BY text, account) r) END AS reactions
             FROM messages m LEFT JOIN contacts p ON p.account = m.peer LEFT JOIN contacts s ON s.account = m.account
                 LEFT JOIN room_infos i ON i.room = m.room ",
            $rest
        )
    };
}

/// The query without a condition, for other files to add theirs.
pub(crate) const SELECT: &str = select!("");

/// Reads rows of [`SELECT`], with the names of the people in them.
pub(crate) fn read_all(db: &Connection, sql: &str, params: Params<'_>) -> Result<Vec<Message>, VaultError> {
    let mut messages = db.all(sql, params, read)?;
    names::fill(db, &mut messages)?;
    Ok(messages)
}

fn read(row: &Row<'_>) -> Result<Message, VaultError> {
    let outgoing = number(row, "outgoing")? == 1;
    let rank = number(row, "rank")?;
    let details: Details = json(row, "details")?.unwrap_or_default();
    let sender = optional_name(row, "sender_alias")?;
    let account = optional_id(row, "account", AccountId::from_slice)?;
    let quote: Option<serde_json::Value> = json(row, "quoted")?;
    let quoted_author = quote.and_then(|quote| Some(quote["author"].as_str()?.to_owned()));
    let origin = details.origin.map(|origin| Origin { quoted_author, ..origin });
    let (given, chosen) = (optional_text(row, "given_name")?, optional_text(row, "chosen_name")?);
    let sender_shown = Names {
        given,
        listed: optional_text(row, "listed_name")?,
        chosen,
        alias: sender.as_ref(),
        account: account.as_ref(),
    }
    .shown();
    let state = enum_by_name(row, "state", MessageState::from_name)?;
    let peer_account = optional_id(row, "peer", AccountId::from_slice)?;
    let call = details.call.map(|call| {
        let outcome = call.outcome(outgoing, peer_account.is_some());
        let seconds = call.summary.seconds.filter(|_| outcome == CallOutcome::Answered);
        ChatNotice::Call { id: call.id, video: call.video, outcome, seconds }
    });
    Ok(Message {
        local: number(row, "local")?,
        id: optional_id(row, "id", MessageId::from_slice)?,
        room: optional_id(row, "room", RoomId::from_slice)?,
        room_name: row.get("room_name")?,
        peer: optional_name(row, "peer_alias")?,
        peer_account,
        sender,
        account,
        direction: if outgoing { Direction::Out } else { Direction::In },
        sent: Millis(number(row, "sent")?),
        received: optional_number(row, "received")?.map(Millis),
        text: row.get("text")?,
        state,
        reason: row.get("reason")?,
        unread: number(row, "unread")? == 1,
        written: Some(if rank < LIVE { Millis(rank) } else { order::time(number(row, "moment")?) }),
        tie_break: order::tie_break(number(row, "moment")?),
        imported: rank < LIVE,
        kind: enum_by_name(row, "kind", MessageKind::from_name)?,
        news: system_messages::news(row)?,
        receipts: None,
        sender_name: given.or(chosen).map(str::to_owned),
        sender_shown: sender_shown.or_else(|| origin.as_ref()?.shown_author()),
        muted_until: optional_number(row, "muted_until")?.map(Millis),
        answers: quoted(row)?,
        reactions: json(row, "reactions")?.unwrap_or_default(),
        mentioned: number(row, "mentioned")? == 1,
        forwarded: details.forwarded,
        files: (1..).zip(&details.files).map(|(number, file)| file.shown(number)).collect(),
        edited: optional_number(row, "edited")?.map(Millis),
        deleted: optional_number(row, "deleted")?.map(Millis),
        moderated: details.moderated,
        pinned: number(row, "pinned")? == 1,
        starred: number(row, "starred")? == 1,
        timer: optional_number(row, "timer")?,
        expires: optional_number(row, "expires")?.map(Millis),
        is_poll: details.poll,
        replies: number(row, "replies")?,
        failure: details.failure.filter(|_| state == MessageState::Failed),
        preview: details.preview,
        opened: details.opened,
        mentions: Vec::new(),
        names: BTreeMap::new(),
        matched_file: None,
        notice: details.notice.or(call),
        origin,
    })
}

/// Reads the reference to the message that a reply answers. It has only the id if that message is not in the
/// vault.
fn quoted(row: &Row<'_>) -> Result<Option<Quote>, VaultError> {
    let Some(id) = optional_id(row, "about", MessageId::from_slice)? else { return Ok(None) };
    let message = json(row, "quoted")?;
    Ok(Some(Quote { id, message }))
}

/// Returns the details of a message.
pub(crate) fn details(db: &Connection, local: u64) -> Result<Details, VaultError> {
    Ok(db
        .optional("SELECT details FROM messages WHERE local = ?", params![int(local)], |row| {
            json(row, "details")
        })?
        .flatten()
        .unwrap_or_default())
}

/// Returns a message as an export has it: with the references to its files.
pub(crate) fn exported(db: &Connection, mut message: Message) -> Result<Message, VaultError> {
    if !message.files.is_empty() {
        message.files = (1..)
            .zip(&details(db, message.local)?.files)
            .map(|(number, file)| file.exported(number))
            .collect();
    }
    Ok(message)
}

/// A received message.
pub(crate) struct Incoming<'a> {
    pub(crate) room: &'a RoomId,
    /// Peer of a direct room.
    pub(crate) peer: Option<&'a AccountId>,
    /// Author.
    pub(crate) account: Option<&'a AccountId>,
    pub(crate) id: Option<&'a MessageId>,
    /// Whether this account wrote it, on another device.
    pub(crate) own: bool,
    /// Time at which the relay received it.
    pub(crate) sent: Millis,
    /// Time at which it was written, according to its author.
    pub(crate) written: Option<Millis>,
    /// Decrypted content, encoded.
    pub(crate) content: Option<&'a [u8]>,
    /// Absent if the message could not be decrypted or is not shown.
    pub(crate) body: Option<&'a MessageBody>,
    /// Whether it mentions this account.
    pub(crate) mentioned: bool,
    pub(crate) state: MessageState,
    /// Reason why it could not be decrypted, or is not shown.
    pub(crate) reason: Option<&'a str>,
    /// Hash of the ciphertext.
    pub(crate) body_hash: Option<[u8; 32]>,
}

/// Stores a received message. Returns `None` for a duplicate of its author's id. A message that could not be
/// decrypted before replaces its placeholder.
pub(crate) fn insert_incoming(
    db: &Connection,
    message: &Incoming<'_>,
    now: Millis,
) -> Result<Option<u64>, VaultError> {
    let place = match &message.body_hash {
        Some(body) if message.state == MessageState::Received => undecrypted::close(db, body)?,
        _ => None,
    };
    let (timer, expires) = match message.body.and_then(|body| body.expiry) {
        Some(Expiry::AfterReading(seconds)) => (Some(seconds), None),
        Some(Expiry::At(at)) => (None, Some(at.0)),
        None => (None, None),
    };
    let inserted = db.insert(
        "INSERT INTO messages (local, room, peer, account, id, outgoing, sent, received, content, text, state, reason, unread,
             about, mentioned, details, timer, expires, body_hash, moment)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        params![
            place.map(int),
            message.room.as_bytes(),
            message.peer.map(|peer| peer.as_bytes().as_slice()),
            message.account.map(|account| account.as_bytes().as_slice()),
            message.id.map(|id| id.as_bytes().as_slice()),
            message.own,
            int(message.sent.0),
            int(now.0),
            message.content,
            message.body.map(|body| &body.text),
            message.state.name(),
            message.reason,
            !message.own,
            message.body.and_then(|body| body.in_reply_to.as_ref()).map(|id| id.as_bytes().as_slice()),
            message.mentioned,
            message.body.map(|body| json_column(&body.details)).transpose()?.flatten(),
            timer.map(int),
            expires.map(int),
            message.body_hash.as_ref().map(<[u8; 32]>::as_slice),
            order::of_incoming(message.written, message.sent, message.id),
        ],
    )?;
    Ok(inserted)
}

/// Returns true if a ciphertext was decrypted before.
pub(crate) fn was_opened(db: &Connection, body_hash: &[u8; 32]) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE body_hash = ? AND state = 'received')",
        params![body_hash.as_slice()],
        first,
    )
}

/// Returns the id of a message, if it has one.
pub(crate) fn id_of(db: &Connection, local: u64) -> Result<Option<MessageId>, VaultError> {
    db.one("SELECT id FROM messages WHERE local = ?", params![int(local)], |row| {
        optional_id(row, "id", MessageId::from_slice)
    })
}

/// Checks whether a message of an account has arrived, in any room.
pub(crate) fn has_id(db: &Connection, account: &AccountId, id: &MessageId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE id = ? AND +account = ? AND +rank = ?)",
        params![id.as_bytes(), account.as_bytes(), int(LIVE)],
        first,
    )
}

/// Gives a message the id under which its author has sent it again. Returns `false` if it has not arrived. A copy from an
/// export also gets the id, so that it gives way to the message.
pub(crate) fn replace_id(
    db: &Connection,
    account: &AccountId,
    earlier: &MessageId,
    id: &MessageId,
) -> Result<bool, VaultError> {
    let (has_arrived, is_here) =
        (has_id(db, account, earlier)?, "SELECT 1 FROM messages WHERE id = ? AND +account = ?");
    if !db.exists(is_here, params![earlier.as_bytes(), account.as_bytes()])? {
        return Ok(false);
    }
    for statement in [
        "UPDATE OR IGNORE messages SET id = ?2 WHERE id = ?1 AND +account = ?3",
        "UPDATE OR IGNORE marks SET id = ?2 WHERE id = ?1 AND account = ?3",
        // An author can name the id of somebody else's message as an earlier one.
        "UPDATE marks SET target = ?2 WHERE target = ?1 AND EXISTS (SELECT 1 FROM messages WHERE id = ?2 AND +account = ?3 AND kind = 'text')",
    ] {
        db.run(statement, params![earlier.as_bytes(), id.as_bytes(), account.as_bytes()])?;
    }
    Ok(has_arrived)
}

/// Data that is stored when an outgoing message is encrypted.
pub(crate) struct EncryptedForm<'a> {
    /// Local number.
    pub(crate) local: u64,
    pub(crate) room: &'a RoomId,
    /// Peer of a direct room.
    pub(crate) peer: Option<&'a AccountId>,
    pub(crate) id: &'a MessageId,
    /// Encoded content. It stays the same if the message is encrypted again.
    pub(crate) content: &'a [u8],
    /// Number under which it is submitted.
    pub(crate) number: Number,
}

/// Records that an outgoing message was encrypted.
pub(crate) fn set_sealed(db: &Connection, sealed: &EncryptedForm<'_>) -> Result<(), VaultError> {
    actions::rename(db, sealed.local, sealed.id)?;
    db.run(
        "UPDATE messages SET state = 'sealed', reason = NULL, room = ?, peer = coalesce(?, peer), id = ?, content = ?,
         number = ? WHERE local = ?",
        params![
            sealed.room.as_bytes(),
            sealed.peer.map(|peer| peer.as_bytes().as_slice()),
            sealed.id.as_bytes(),
            sealed.content,
            int(sealed.number.0),
            int(sealed.local),
        ],
    )?;
    Ok(())
}

/// Sets the state of an outgoing message.
pub(crate) fn set_state(
    db: &Connection,
    local: u64,
    state: MessageState,
    reason: Option<&str>,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET state = ?, reason = ? WHERE local = ?",
        params![state.name(), reason, int(local)],
    )?;
    Ok(())
}

/// Records that an outgoing message has failed, with the stable code of the reason.
pub(crate) fn set_failed(db: &Connection, local: u64, code: &str, reason: &str) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET state = 'failed', reason = ?, details = json_set(coalesce(details, '{}'), '$.failure', ?)
         WHERE local = ?",
        params![reason, code, int(local)],
    )?;
    Ok(())
}

/// Sets the number under which an outgoing message is submitted; `None` while it waits to be encrypted again.
pub(crate) fn set_number(db: &Connection, local: u64, number: Option<Number>) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET number = ? WHERE local = ?",
        params![number.map(|number| int(number.0)), int(local)],
    )?;
    Ok(())
}

/// Returns the outgoing message that was submitted under this number.
pub(crate) fn by_number(
    db: &Connection,
    room: &RoomId,
    submitted: Number,
) -> Result<Option<u64>, VaultError> {
    db.optional(
        "SELECT local FROM messages WHERE number = ?1 AND room IN (?2, (SELECT chat FROM rooms WHERE room = ?2)) AND outgoing = 1
         ORDER BY local DESC",
        params![int(submitted.0), room.as_bytes()],
        |row| number(row, "local"),
    )
}

/// Returns a message or an outgoing mark by its local number.
pub(crate) fn by_local(db: &Connection, local: u64) -> Result<Option<Message>, VaultError> {
    Ok(read_all(db, select!("WHERE m.local = ? AND m.kind <> 'control'"), params![int(local)])?.pop())
}

/// Returns the last own message to each person that is queued, and has no room yet.
pub(crate) fn last_queued(db: &Connection) -> Result<Vec<Message>, VaultError> {
    read_all(
        db,
        select!(
            "WHERE m.local IN (SELECT max(q.local) FROM intents t CROSS JOIN messages q ON q.local = t.local
             WHERE q.room IS NULL AND q.kind = 'text' GROUP BY q.to_alias)"
        ),
        &[],
    )
}

/// Returns the messages with these numbers.
pub(crate) fn by_locals(db: &Connection, locals: &[u64]) -> Result<Vec<Message>, VaultError> {
    let locals = serde_json::to_string(locals).map_err(|error| VaultError::Content(error.to_string()))?;
    read_all(db, select!("WHERE m.local IN (SELECT value FROM json_each(?))"), params![locals])
}

/// Returns the highest local number, or 0.
pub(crate) fn last_local(db: &Connection) -> Result<u64, VaultError> {
    db.one("SELECT coalesce(max(local), 0) AS local FROM messages", &[], |row| number(row, "local"))
}

/// Returns the messages of all conversations after a local number, oldest first.
pub(crate) fn behind(db: &Connection, after: u64, limit: u32) -> Result<Vec<Message>, VaultError> {
    read_all(
        db,
        select!("WHERE m.local > ? AND m.kind NOT IN ('control', 'mark') ORDER BY m.local LIMIT +?"),
        params![int(after), limit],
    )
}

/// Returns all unread messages, oldest first.
pub(crate) fn unread(db: &Connection) -> Result<Vec<Message>, VaultError> {
    read_all(db, select!("WHERE m.unread = 1 ORDER BY m.local"), &[])
}

/// Returns true if a chat has an unread message. `room` is the id under which its messages are stored.
pub(crate) fn has_unread(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.exists(
        "SELECT 1 FROM messages INDEXED BY messages_unread_room WHERE room = ? AND unread = 1",
        params![room.as_bytes()],
    )
}

/// Returns true if a person has ever sent a direct message to this account.
pub(crate) fn has_written(db: &Connection, peer: &AccountId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages INDEXED BY messages_of_peer WHERE peer = ? AND account = peer)",
        params![peer.as_bytes()],
        first,
    )
}

/// Returns true if the vault has a text of this account to a person.
pub(crate) fn was_written_to(db: &Connection, peer: &AccountId) -> Result<bool, VaultError> {
    let query = "SELECT EXISTS (SELECT 1 FROM messages WHERE peer = ? AND rank = 1 << 62 AND outgoing = 1 AND kind = 'text')";
    db.one(query, params![peer.as_bytes()], first)
}

/// A message that was read.
pub(crate) struct Read {
    pub(crate) room: RoomId,
    /// Key of its conversation in the shared records.
    pub(crate) conversation: String,
    /// Time at which the relay received it.
    pub(crate) sent: Millis,
}

/// Marks a message as read. Returns it if it was unread.
pub(crate) fn mark_read(db: &Connection, local: u64) -> Result<Option<Read>, VaultError> {
    db.optional(
        "UPDATE messages SET unread = 0 WHERE unread = 1 AND local = ? AND room IS NOT NULL
         RETURNING room, lower(hex(coalesce(peer, room))) AS conversation, sent",
        params![int(local)],
        |row| {
            Ok(Read {
                room: id(row, "room", RoomId::from_slice)?,
                conversation: row.get("conversation")?,
                sent: Millis(number(row, "sent")?),
            })
        },
    )
}

/// Returns the time at which the first unread message of a conversation was sent.
pub(crate) fn first_unread(db: &Connection, conversation: &str) -> Result<Option<Millis>, VaultError> {
    db.optional(
        "SELECT sent FROM messages WHERE unread = 1 AND coalesce(peer, room) = unhex(?) ORDER BY sent LIMIT 1",
        params![conversation],
        |row| Ok(Millis(number(row, "sent")?)),
    )
}

/// Returns the time of the last message of another account in a conversation, after `after` and up to `until`.
pub(crate) fn last_received(
    db: &Connection,
    conversation: &str,
    after: Millis,
    until: Millis,
) -> Result<Option<Millis>, VaultError> {
    db.one(
        "SELECT max(sent) AS sent FROM (SELECT sent, rank, kind, outgoing FROM messages WHERE peer = unhex(?1) AND sent > ?2 AND sent <= ?3
             UNION ALL SELECT sent, rank, kind, outgoing FROM messages WHERE room = unhex(?1) AND sent > ?2 AND sent <= ?3)
         WHERE +rank = 1 << 62 AND kind = 'text' AND outgoing = 0",
        params![conversation, int(after.0), int(until.0)],
        |row| Ok(optional_number(row, "sent")?.map(Millis)),
    )
}

/// Returns whether a message, even a hidden one, is in a conversation. Until the account of a person is known, their messages have
/// only the `alias`. Returns `None` if there is no such message.
pub(crate) fn is_in(
    db: &Connection,
    local: u64,
    conversation: Option<&[u8]>,
    alias: Option<&Alias>,
) -> Result<Option<bool>, VaultError> {
    db.optional(
        "SELECT coalesce(peer = ?2 OR room = ?2 OR to_alias = ?3, 0) AS found FROM messages WHERE local = ?1",
        params![int(local), conversation, alias.map(ToString::to_string)],
        |row| Ok(number(row, "found")? == 1),
    )
}

/// Returns the messages of a conversation that are unread or have unread reactions: all, or those that are not shown after `through`.
pub(crate) fn unread_through(
    db: &Connection,
    conversation: &[u8],
    through: Option<u64>,
) -> Result<Vec<u64>, VaultError> {
    db.all(
        "SELECT m.local FROM (SELECT local FROM messages WHERE unread = 1 AND coalesce(peer, room) = ?1
             UNION SELECT local FROM activity WHERE unread = 1 AND conversation = ?1) u CROSS JOIN messages m USING (local)
         WHERE ?2 IS NULL OR (m.rank, m.moment, m.local) <= (SELECT rank, moment, local FROM messages WHERE local = ?2)",
        params![conversation, through.map(int)],
        |row| number(row, "local"),
    )
}

/// Marks a conversation as read up to a time. Returns the messages that were unread, with their rooms.
pub(crate) fn read_until(
    db: &Connection,
    conversation: &[u8],
    until: Millis,
) -> Result<Vec<(u64, Option<RoomId>)>, VaultError> {
    db.all(
        "UPDATE messages SET unread = 0 WHERE unread = 1 AND coalesce(peer, room) = ? AND sent <= ? RETURNING local, room",
        params![conversation, int(until.0)],
        |row| Ok((number(row, "local")?, optional_id(row, "room", RoomId::from_slice)?)),
    )
}

/// Hides an entry from the history.
pub(crate) fn conceal(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run("UPDATE messages SET kind = 'control', unread = 0 WHERE local = ?", params![int(local)])?;
    Ok(())
}
