//! Outgoing messages before their encryption.

use std::fmt;

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::{AccountId, Alias, MessageId, Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::model::body::{Expiry, Mentions, MessageBody};
use crate::model::message::Conversation;
use crate::vault::db::columns::{int, json_column, number};
use crate::vault::db::sql::Sql as _;
use crate::vault::messages::order;
use crate::vault::people::former_aliases;

/// Recipient of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum To {
    /// A person. The direct room is chosen when the message is encrypted.
    Person(Alias),
    /// A group or an announcement room.
    Room(RoomId),
}

impl fmt::Display for To {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Person(alias) => alias.fmt(f),
            Self::Room(room) => room.fmt(f),
        }
    }
}

impl From<&Conversation> for To {
    fn from(to: &Conversation) -> Self {
        match to {
            Conversation::With(alias) => Self::Person(alias.clone()),
            Conversation::Room(room) => Self::Room(*room),
        }
    }
}

impl To {
    /// Returns the current alias of the person.
    pub(super) fn alias(&self, db: &Connection) -> Result<Option<String>, VaultError> {
        Ok(match self {
            Self::Person(alias) => Some(former_aliases::resolve(db, alias)?.to_string()),
            Self::Room(_) => None,
        })
    }

    fn room(&self) -> Option<&[u8]> {
        match self {
            Self::Person(_) => None,
            Self::Room(room) => Some(room.as_bytes()),
        }
    }
}

/// Stores an outgoing message; one to the own alias as a [note](crate::vault::messages::notes). Returns its local number.
pub(crate) fn insert(
    db: &Connection,
    to: &To,
    author: &AccountId,
    body: &MessageBody,
    now: Millis,
) -> Result<u64, VaultError> {
    let alias = to.alias(db)?;
    let timer = match body.expiry {
        Some(Expiry::AfterReading(seconds)) => Some(seconds),
        _ => None,
    };
    let local = db.one(
        "INSERT INTO messages (to_alias, peer, room, account, outgoing, sent, text, state, about, mentions, details, timer)
         VALUES (?1, iif(?1 = (SELECT alias FROM owner), ?3, (SELECT account FROM contacts WHERE alias = ?1)),
             iif(?1 = (SELECT alias FROM owner), ?3, coalesce((SELECT chat FROM rooms WHERE room = ?2), ?2)),
             ?3, 1, ?4, ?5, 'queued', ?6, ?7, ?8, ?9)
         RETURNING local",
        params![
            alias,
            to.room(),
            author.as_bytes(),
            int(now.0),
            &body.text,
            body.in_reply_to.as_ref().map(|id| id.as_bytes().as_slice()),
            (!body.mentions.is_empty()).then(|| body.mentions.to_cbor()),
            json_column(&body.details)?,
            timer.map(int),
        ],
        |row| number(row, "local"),
    )?;
    let written = order::written(db, local, now)?;
    order::put(db, local, written, None)?;
    Ok(local)
}

/// An outgoing mark: a reaction, edit, deletion or setting.
pub(crate) struct Outgoing<'a> {
    pub(crate) to: &'a To,
    pub(crate) author: &'a AccountId,
    /// Provisional if the room is not known yet.
    pub(crate) id: &'a MessageId,
    /// The message that it changes, if it is about one.
    pub(crate) about: Option<&'a MessageId>,
    /// Encoded content.
    pub(crate) content: &'a [u8],
    /// Whether its progress is hidden from the user.
    pub(crate) quiet: bool,
}

/// Stores an outgoing mark, which no history shows. Returns its local number.
pub(crate) fn insert_mark(db: &Connection, mark: &Outgoing<'_>, now: Millis) -> Result<u64, VaultError> {
    let alias = mark.to.alias(db)?;
    db.one(
        "INSERT INTO messages (to_alias, peer, room, account, outgoing, sent, content, state, kind, about, id)
         VALUES (?1, iif(?1 = (SELECT alias FROM owner), ?3, (SELECT account FROM contacts WHERE alias = ?1)),
             iif(?1 = (SELECT alias FROM owner), ?3,
                 coalesce((SELECT iif(?8 = 'control', current, chat) FROM rooms WHERE room = ?2), ?2)),
             ?3, 1, ?4, ?5, 'queued', ?8, ?6, ?7)
         RETURNING local",
        params![
            alias,
            mark.to.room(),
            mark.author.as_bytes(),
            int(now.0),
            mark.content,
            mark.about.map(|id| id.as_bytes().as_slice()),
            mark.id.as_bytes(),
            if mark.quiet { "control" } else { "mark" },
        ],
        |row| number(row, "local"),
    )
}

/// Replaces the text of a message that was never encrypted.
pub(crate) fn rewrite(
    db: &Connection,
    local: u64,
    text: &str,
    mentions: &Mentions,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET text = ?, mentions = ? WHERE local = ?",
        params![text, (!mentions.is_empty()).then(|| mentions.to_cbor()), int(local)],
    )?;
    Ok(())
}
