//! What imports bring: messages that this vault did not open itself. They are marked by their rank, are never unread, and
//! give way to the same message if it comes through this vault.

use std::collections::HashMap;

use posthouse_crypto::sha256;
use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, params};

use super::actions::{ActionKind, ActionRow};
use super::retention::ConversationId;
use super::{actions, order, system_messages};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::file::StoredFile;
use crate::model::message::Direction;
use crate::model::message::Message;
use crate::model::message::MessageState;
use crate::vault::db::columns::{int, json_column};
use crate::vault::db::sql::{Sql as _, first};

/// Why an own message that was on its way is not any more.
const NOT_SENT: &str = "it had not been sent when it was exported";

/// Whether the message is there already: by its id, or by all that it says where it has none.
pub(crate) fn is_there(
    db: &Connection,
    message: &Message,
    peer: Option<&AccountId>,
) -> Result<bool, VaultError> {
    let account = message.account.as_ref().map(|account| account.as_bytes().as_slice());
    let room = message.room.as_ref().map(|room| room.as_bytes().as_slice());
    // The room is not compared: a message that was sent again is stored in the one through which it came.
    if let (Some(account), Some(_), Some(id)) = (account, room, &message.id) {
        let found = db.one(
            "SELECT EXISTS (SELECT 1 FROM messages WHERE +account = ? AND id = ?)",
            params![account, id.as_bytes()],
            first,
        )?;
        return Ok(found);
    }
    // The text of an event changes with the names of its people, so its news is compared too.
    db.one(
        "SELECT EXISTS (SELECT 1 FROM messages WHERE room IS ? AND sent = ? AND peer IS ? AND account IS ?
             AND id IS ? AND outgoing = ? AND (text IS ? OR news = ?) AND received IS ?)",
        params![
            room,
            int(message.sent.0),
            peer.map(|peer| peer.as_bytes()),
            account,
            message.id.as_ref().map(|id| id.as_bytes()),
            message.direction == Direction::Out,
            message.text.as_deref(),
            system_messages::written(message.news.as_ref())?,
            message.received.map(|received| int(received.0)),
        ],
        first,
    )
}

/// Stores what an export says of a message.
pub(crate) fn insert(
    db: &Connection,
    message: &Message,
    peer: Option<&AccountId>,
    owner: &AccountId,
    now: Millis,
) -> Result<(), VaultError> {
    let (state, reason) = match message.state {
        MessageState::Queued | MessageState::Sealed => (MessageState::Failed, Some(NOT_SENT)),
        state => (state, message.reason.as_deref()),
    };
    let (text, files) = text_and_files(message);
    let details = Details {
        forwarded: message.forwarded,
        // As a notice, the outcome is final: no signal or beacon finds this line, so it never rings.
        notice: message.notice.clone().filter(|_| message.is_call()),
        files,
        poll: message.is_poll,
        preview: message.preview.clone(),
        opened: message.opened,
        moderated: message.moderated,
        imported: Some(now),
        ..Details::default()
    };
    let written = message.written.unwrap_or(message.sent);
    db.run(
        "INSERT INTO messages (room, peer, to_alias, by_alias, id, account, outgoing, sent, received, text, state, reason,
             unread, rank, kind, news, about, mentioned, details, edited, deleted, timer, expires, moment)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, 0, ?20, ?13, ?14, ?15, ?16, ?17, ?18, ?19, ?21, ?22, ?23)",
        params![
            message.room.as_ref().map(|room| room.as_bytes().as_slice()),
            peer.map(|peer| peer.as_bytes().as_slice()),
            message.peer.as_ref().map(ToString::to_string),
            message.sender.as_ref().map(ToString::to_string),
            message.id.as_ref().map(|id| id.as_bytes().as_slice()),
            message.account.as_ref().map(|account| account.as_bytes().as_slice()),
            message.direction == Direction::Out,
            int(message.sent.0),
            message.received.map(|received| int(received.0)),
            text,
            state.name(),
            reason,
            message.kind.name(),
            system_messages::written(message.news.as_ref())?,
            message.answers.as_ref().map(|answered| answered.id.as_bytes().as_slice()),
            message.mentioned,
            json_column(&details)?,
            message.edited.map(|edited| int(edited.0)),
            message.deleted.map(|deleted| int(deleted.0)),
            int(written.0),
            message.timer.map(int),
            message.expires.map(|expires| int(expires.0)),
            order::of_imported(written, message.tie_break),
        ],
    )?;
    insert_reactions(db, message, peer, owner)
}

/// Returns the text and the files of a message. A file without a reference is named in the text.
pub(super) fn text_and_files(message: &Message) -> (Option<String>, Vec<StoredFile>) {
    let (mut text, mut files) = (message.text.clone(), Vec::new());
    for file in &message.files {
        match file.stored() {
            Some(file) => files.push(file),
            None => {
                let text = text.get_or_insert_default();
                let line_break = if text.is_empty() { "" } else { "\n" };
                text.push_str(&format!("{line_break}[{}]", file.in_words()));
            }
        }
    }
    (text, files)
}

/// An export names no messages that brought its reactions; each gets an id of its own, the same with every import.
fn insert_reactions(
    db: &Connection,
    message: &Message,
    peer: Option<&AccountId>,
    owner: &AccountId,
) -> Result<(), VaultError> {
    let within = peer.copied().map(ConversationId::Peer).or(message.room.map(ConversationId::Room));
    let (Some(target), Some(within)) = (message.id, within) else { return Ok(()) };
    for reaction in &message.reactions {
        let named = [target.as_bytes(), reaction.account.as_bytes(), reaction.reaction.as_bytes()].concat();
        let mark = ActionRow {
            id: MessageId::new(sha256(&named)),
            kind: ActionKind::Reaction,
            target,
            account: reaction.account,
            own: reaction.account == *owner,
            revision: 0,
            text: Some(reaction.reaction.clone()),
            mentioned: false,
            moderates: false,
            sent: message.sent,
        };
        actions::put(db, &within, &mark, message.sent)?;
    }
    Ok(())
}

/// With whom the direct rooms of this vault are.
pub(crate) fn peers(db: &Connection) -> Result<HashMap<RoomId, AccountId>, VaultError> {
    let rows: Vec<(Vec<u8>, Vec<u8>)> =
        db.all("SELECT room, peer FROM rooms WHERE peer IS NOT NULL", &[], |row| {
            Ok((row.get(0)?, row.get(1)?))
        })?;
    let pair =
        |(room, peer): &(Vec<u8>, Vec<u8>)| Some((RoomId::from_slice(room)?, AccountId::from_slice(peer)?));
    rows.iter().map(|row| pair(row).ok_or_else(|| VaultError::Content("column peer".to_owned()))).collect()
}
