//! What relays are told about an outgoing message, so that they wake devices only for what people want to see.

use posthouse_crypto::mention::{MentionSecret, group_id};
use posthouse_spec::cbor::Octets;
use posthouse_spec::hint::Hint;
use posthouse_spec::room::RoomKind;
use rusqlite::Connection;

use crate::context::Signals;
use crate::error::VaultError;
use crate::rooms::calls;
use crate::rooms::profiles::mention_secret;
use crate::vault::delivery::outbox::PendingMessage;
use crate::vault::rooms::{mutes, room};

/// Returns the mention secret for a text to others, and `None` for any other message.
pub(super) fn secret_for(
    db: &Connection,
    signals: &Signals,
    item: &PendingMessage,
    kind: RoomKind,
) -> Result<Option<MentionSecret>, VaultError> {
    if !item.speaks || item.is_note || kind == RoomKind::Own {
        return Ok(None);
    }
    let chat = room::chat_id(db, &item.room)?;
    if let Some(secret) = mutes::secret(db, &chat)? {
        return Ok(Some(secret));
    }
    // If the chat is muted, the relay needs its key.
    signals.want_work();
    mention_secret::create(db, &chat).map(Some)
}

/// Returns the hint of a message. Only texts wake, which include files and polls.
pub(super) fn hint(
    db: &Connection,
    item: &PendingMessage,
    secret: Option<&MentionSecret>,
) -> Result<Hint, VaultError> {
    if !item.speaks || item.is_note {
        return Ok(Hint::SILENT);
    }
    if item.body.details.call.is_some() && calls::rings(db, &item.room)? {
        return Ok(Hint::RINGS);
    }
    let Some(secret) = secret else { return Ok(Hint::WAKES) };
    let mut mentioned = item.body.mentions.to_vec();
    mentioned.extend(item.body.group_mentions().map(|mention| group_id(mention.team.as_ref())));
    if let Some(answered) = &item.body.in_reply_to {
        mentioned.extend(mutes::author(db, answered)?);
    }
    // Two equal tags would show every relay that somebody is mentioned.
    mentioned.sort_unstable();
    mentioned.dedup();
    Ok(Hint { mentions: Octets::new(secret.tags(&mentioned, &mut rand::rng())).ok(), ..Hint::WAKES })
}
