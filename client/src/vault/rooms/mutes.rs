//! The rooms that must not wake the account's devices, and the chats' mention secrets. Both are read from [`records`].

use posthouse_crypto::mention::MentionSecret;
use posthouse_spec::limits::MAX_MUTES;
use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, params};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::account::records;
use crate::vault::account::records::Record;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::Sql as _;
use crate::vault::messages::retention::ConversationId;

/// A room whose messages are not to be announced.
pub(crate) struct MutedRoom {
    pub(crate) room: RoomId,
    pub(crate) until: Millis,
    /// The chat whose mentions and replies are announced nevertheless.
    pub(crate) chat: Option<RoomId>,
}

/// Checks whether a conversation is muted now.
pub(crate) fn is_muted(
    db: &Connection,
    conversation: &ConversationId,
    now: Millis,
) -> Result<bool, VaultError> {
    db.exists(
        "SELECT 1 FROM records WHERE name = 'muted/' || lower(hex(?)) AND CAST(value AS INTEGER) > ?",
        params![conversation.id(), int(now.0)],
    )
}

/// Checks whether this device knows of any mute, refusal, block or false invitation, even a past one.
pub(crate) fn has_any(db: &Connection) -> Result<bool, VaultError> {
    db.exists(
        "SELECT 1 FROM records WHERE name > 'muted/' AND name < 'muted/~'
         UNION ALL SELECT 1 FROM records WHERE name > 'refused/' AND name < 'refused/~'
         UNION ALL SELECT 1 FROM blocks
         UNION ALL SELECT 1 FROM requests WHERE standing = 'blocked' AND delivery IS NULL AND verified = 0",
        &[],
    )
}

/// Returns the rooms of the muted chats, including successors to which a member invites. It also returns the rooms whose
/// invitation the user has refused, because the relay goes on delivering their messages. Above the limit, the oldest are left out.
///
/// Blocking the inviter refuses the invitation to a group too, unless another device has joined it. So does a stranger's false
/// address. An invitation that a contact has sent, or that has only failed to open, stays audible: it may work on another device, and
/// this device asks for a new one.
pub(crate) fn rooms(db: &Connection, own: &AccountId, now: Millis) -> Result<Vec<MutedRoom>, VaultError> {
    db.all(
        "WITH muted AS (
             SELECT r.room AS room, CAST(m.value AS INTEGER) AS until, coalesce(r.chat, r.room) AS chat, r.kind AS kind,
                 m.time AS time
             FROM records m CROSS JOIN rooms r ON r.conversation IN
                 ('1' || upper(substr(m.name, 7)), '2' || upper(substr(m.name, 7)), '3' || upper(substr(m.name, 7)))
             WHERE m.name > 'muted/' AND m.name < 'muted/~' AND CAST(m.value AS INTEGER) > ?1
                 AND r.state NOT IN ('left', 'removed')),
         refused AS (
             SELECT unhex(substr(name, 9)) AS room, time FROM records
             WHERE name > 'refused/' AND name < 'refused/~' AND value IS NOT NULL
             UNION ALL SELECT q.room, q.received FROM blocks b CROSS JOIN requests q ON q.account = b.account
             WHERE b.blocked = 1 AND q.kind <> 1 AND q.continues IS NULL
                 AND NOT EXISTS (SELECT 1 FROM records WHERE name = 'admitted/' || lower(hex(q.room)))
             UNION ALL SELECT q.room, q.received FROM requests q
             WHERE q.standing = 'blocked' AND q.delivery IS NULL AND q.verified = 0 AND q.continues IS NULL AND q.account <> ?3
                 AND NOT EXISTS (SELECT 1 FROM contacts c WHERE c.account = q.account AND c.consent = 1)
                 AND NOT EXISTS (SELECT 1 FROM rooms r WHERE r.room = q.room)
                 AND NOT EXISTS (SELECT 1 FROM records WHERE name = 'admitted/' || lower(hex(q.room))))
         SELECT room, until, chat, time FROM muted
         UNION ALL SELECT q.room, m.until, m.chat, m.time FROM requests q CROSS JOIN muted m ON m.room = q.continues
             WHERE m.kind = q.kind AND m.kind <> 1
                 AND EXISTS (SELECT 1 FROM muted n CROSS JOIN members o ON o.room = n.room AND o.account = q.account WHERE n.chat = m.chat)
         UNION ALL SELECT f.room, 253402300799999, NULL, f.time FROM refused f
             WHERE length(f.room) = 32
                 AND NOT EXISTS (SELECT 1 FROM rooms r WHERE r.room = f.room AND r.state = 'active')
                 AND NOT EXISTS (SELECT 1 FROM requests q WHERE q.room = f.room AND q.standing <> 'blocked')
         ORDER BY 4 DESC, 1 LIMIT +?2",
        params![int(now.0), int(MAX_MUTES as u64), own.as_bytes()],
        |row| {
            Ok(MutedRoom {
                room: id(row, "room", RoomId::from_slice)?,
                until: Millis(number(row, "until")?),
                chat: optional_id(row, "chat", RoomId::from_slice)?,
            })
        },
    )
}

/// Returns the mention secret of a chat.
pub(crate) fn secret(db: &Connection, chat: &RoomId) -> Result<Option<MentionSecret>, VaultError> {
    let value = records::find(db, &secret_name(chat))?.and_then(|record| record.value).map(Zeroizing::new);
    let bytes = value.and_then(|json| hex::decode(json.trim_matches('"')).ok()).map(Zeroizing::new);
    Ok(bytes.and_then(|bytes| MentionSecret::from_slice(&bytes)))
}

/// Stores a mention secret if it is greater than the chat's present one. Returns whether it is.
pub(crate) fn offer_secret(
    db: &Connection,
    chat: &RoomId,
    secret: &MentionSecret,
) -> Result<bool, VaultError> {
    let value = Some(format!("\"{}\"", hex::encode(secret.as_bytes())));
    // Of records with the same time, the greater value wins. Other devices get the secret from the chat, so it is not sent.
    records::merge(db, &Record { name: secret_name(chat), time: Millis(0), value })
}

/// Returns the author of a text, for whom a reply to it counts as a mention.
pub(crate) fn author(db: &Connection, message: &MessageId) -> Result<Option<AccountId>, VaultError> {
    db.optional(
        "SELECT account FROM messages WHERE id = ? AND +account IS NOT NULL",
        params![message.as_bytes()],
        |row| id(row, "account", AccountId::from_slice),
    )
}

fn secret_name(chat: &RoomId) -> String {
    format!("mention-secret/{chat}")
}
