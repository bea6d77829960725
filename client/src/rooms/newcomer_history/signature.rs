//! The signature with which an author allows that a message is passed on.
//!
//! It covers the encoded content with zeros in its own place. So a reader verifies the very bytes that it has got, including the fields
//! of later versions.

use posthouse_crypto::{SigningKey, message_id, verify_raw};
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::content::{AuthorSignature, Extras, MessageAction, MimiContent};
use posthouse_spec::room::{Role, RoomContext};
use posthouse_spec::{AccountId, DeviceId, MessageId, PublicKey, RoomId, Signature};
use rusqlite::Connection;

use super::rule;
use crate::error::{ClientError, VaultError};
use crate::model::file::StoredFile;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::slots;
use crate::vault::account::owner::Owner;
use crate::vault::delivery::outbox::PendingMessage;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::signed_contents::SignedContent;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{actions, message, signed_contents};
use crate::vault::rooms::contexts;
use crate::vault::rooms::room::RoomRow;

/// Maximum length of a signed content, bytes. It still fits into a message when it is padded and encrypted.
const MAX_SIGNED: usize = 60 * 1024;

/// Encodes an outgoing message, with a signature if it may be passed on. The rule must have been on when it was written, because
/// its author has agreed to nothing else.
pub(crate) fn encode(
    db: &Connection,
    owner: &Owner,
    item: &PendingMessage,
    (content, extras): (MimiContent, Extras),
) -> Result<Vec<u8>, VaultError> {
    if (item.is_shareable || extras.signature.is_some())
        && rule::seconds(db, &item.stored_in)?.is_some()
        && let Some(extras) = to_sign(db, &item.stored_in, &content, extras.clone())?
    {
        let signed = sign(&owner.device, &item.room, &owner.account.id(), &content, extras);
        if signed.len() <= MAX_SIGNED {
            return Ok(signed);
        }
    }
    Ok(content.with_extras(&Extras { signature: None, ..extras }).to_cbor())
}

/// Returns the fields with which a message is signed, or `None` if it must not be passed on.
fn to_sign(
    db: &Connection,
    chat: &RoomId,
    content: &MimiContent,
    extras: Extras,
) -> Result<Option<Extras>, VaultError> {
    let extras = match content.action() {
        Some(MessageAction::Edit { of, .. }) => with_original(db, chat, &of, extras)?,
        _ => Some(extras),
    };
    Ok(extras.filter(|extras| is_lasting(content, extras)))
}

/// Adds to an edit what it needs to stand for its text. Newcomers must not get the words that it replaces.
fn with_original(
    db: &Connection,
    chat: &RoomId,
    of: &MessageId,
    extras: Extras,
) -> Result<Option<Extras>, VaultError> {
    let Some(target) = actions::target(db, &ConversationId::Room(*chat), of)? else { return Ok(None) };
    let original = message::by_local(db, target.local)?;
    let Some(original) = original.filter(|it| it.timer.is_none() && it.expires.is_none()) else {
        return Ok(None);
    };
    let files = message::details(db, target.local)?.files.iter().map(StoredFile::to_content).collect();
    Ok(Some(Extras {
        written: original.written,
        files: List::new(files).ok().filter(|files| !files.is_empty()),
        poll: original.is_poll.then_some(true),
        forwarded: original.forwarded.then_some(true),
        ..extras
    }))
}

/// Checks whether a message is a text, an edit or a reaction that neither disappears nor is to be viewed once.
pub(super) fn is_lasting(content: &MimiContent, extras: &Extras) -> bool {
    content.as_text().is_some()
        && content.expires.is_none()
        && extras.fallback != Some(true)
        && extras.call.is_none()
        && extras.allows_growth != Some(true)
        && extras.files.iter().flat_map(|files| files.iter()).all(|file| file.once != Some(true))
}

/// Encodes a message with its signature.
pub(crate) fn sign(
    key: &SigningKey,
    room: &RoomId,
    account: &AccountId,
    content: &MimiContent,
    extras: Extras,
) -> Vec<u8> {
    let (device, mut extras) = (key.device_id(), extras);
    let mut with = |signature| {
        extras.signature = Some(AuthorSignature { device, signature });
        content.clone().with_extras(&extras).to_cbor()
    };
    let blank = with(Signature::new([0; Signature::LEN]));
    with(key.sign_bytes(&AuthorSignature::input(device, room, account, &blank)))
}

/// Returns the device that has signed an encoded message for a room in the name of an account.
pub(super) fn signer(
    room: &RoomId,
    account: &AccountId,
    encoded: &[u8],
    extras: &Extras,
) -> Option<DeviceId> {
    let AuthorSignature { device, signature } = extras.signature.as_ref()?;
    let start = encoded.windows(Signature::LEN).position(|bytes| bytes == signature.as_bytes())?;
    let mut blank = encoded.to_vec();
    blank[start..start + Signature::LEN].fill(0);
    let input = AuthorSignature::input(*device, room, account, &blank);
    verify_raw(&PublicKey::from(*device), &input, signature).is_ok().then_some(*device)
}

/// Keeps a message that was sent or processed, if it is signed.
pub(crate) fn keep(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    encoded: &[u8],
) -> Result<(), VaultError> {
    let Ok(content) = MimiContent::from_cbor(encoded) else { return Ok(()) };
    if !content.extras().is_ok_and(|extras| extras.signature.is_some() && is_lasting(&content, &extras)) {
        return Ok(());
    }
    let id = message_id(account, room, encoded);
    let subject = match content.action() {
        Some(MessageAction::Edit { of, .. } | MessageAction::Deletion { of }) => of,
        Some(MessageAction::Reaction { to, .. }) => to,
        None => id,
    };
    signed_contents::put(db, &SignedContent { id, subject, account, room, content: encoded })
}

/// Keeps a signed message that has arrived in a group. If a copy that was passed on has overtaken it, it is news all the same.
pub(crate) fn keep_received(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    if !rule::is_off(db, &room.chat)? {
        keep(db, &message.room, &message.account, &message.content)?;
    }
    // Otherwise, a member who may not post could confirm their own text.
    let context = contexts::newest(db, &room.current)?;
    if context.is_none_or(|context| context.role(&message.account) < context.policy.write) {
        return Ok(());
    }
    let id = message_id(&message.account, &message.room, &message.content);
    if let Some(local) = signed_contents::confirm(tx.vault.db()?, &message.account, &id)? {
        slots::hear(tx, &room.current, (&message.device, &message.account), local)?;
        tx.emit_message(local)?;
    }
    Ok(())
}

/// Stops passing on what a member has edited, deleted or taken back, although this device ignores their messages.
pub(crate) fn withdraw(
    db: &Connection,
    context: Option<&RoomContext>,
    sender: &AccountId,
    content: &MimiContent,
) -> Result<(), VaultError> {
    let Some(id) = &content.replaces else { return Ok(()) };
    let moderates = context.is_some_and(|context| context.role(sender) >= Role::Admin);
    signed_contents::remove(db, id, (!moderates).then_some(sender))
}
