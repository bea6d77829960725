//! When this account's profile is sent to others.

use posthouse_spec::cbor::{Cbor as _, Octets, Text};
use posthouse_spec::content::{Fact, MimiContent, Profile};
use posthouse_spec::limits::LARGE_ROOM_LEAVES;
use posthouse_spec::{AccountId, Alias, MessageId};
use rusqlite::Connection;

use crate::error::{ClientError, VaultError};
use crate::rooms::client_tx::ClientTx;
use crate::vault::account::own_profile;
use crate::vault::delivery::outgoing::To;
use crate::vault::delivery::{outbox, outgoing};
use crate::vault::messages::message;
use crate::vault::messages::retention::ConversationId;
use crate::vault::people::contacts::Relationship;
use crate::vault::people::{contacts, profiles};
use crate::vault::rooms::room::RoomRow;

/// Minimum time before a large room gets the same profile again, milliseconds: a week.
const REPEAT_MS: u64 = 7 * 24 * 60 * 60 * 1_000;

/// Notes that a room has new devices, which lack the profile. A large room gets some all the time, and every member receives each repetition.
pub(crate) fn after_addition(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let is_large = tx.vault.room(&room.room)?.0.leaves().len() > LARGE_ROOM_LEAVES;
    let (db, place) = (tx.vault.db()?, room.chat.to_string());
    if is_large {
        profiles::note_newcomers(db, &place)?;
    } else {
        profiles::forget_introduction(db, &place)?;
    }
    // Texts in a direct room are usually addressed to the person, and not to the room.
    if let Some(peer) = &room.peer
        && let (Some(alias), _) = contacts::alias_and_standing(db, peer)?
    {
        profiles::forget_introduction(db, &alias.to_string())?;
    }
    Ok(())
}

/// Queues the profile before a text, unless the conversation has this version. A person who has never written does not get it.
pub(crate) fn before_text(
    tx: &mut ClientTx<'_>,
    to: &To,
    within: Option<&ConversationId>,
) -> Result<(), ClientError> {
    match within {
        Some(ConversationId::Peer(peer)) if *peer == tx.owner.account.id() => Ok(()),
        Some(ConversationId::Peer(peer)) if !message::has_written(tx.vault.db()?, peer)? => Ok(()),
        Some(_) => queue(tx, to),
        None => Ok(()),
    }
}

/// Queues the profile for a person whose request for a direct room the user has accepted.
pub(crate) fn after_accepting(tx: &mut ClientTx<'_>, alias: &Alias) -> Result<(), ClientError> {
    queue(tx, &To::Person(alias.clone()))
}

/// Queues the profile when the first thing arrives from a person to whom the user has written. Call it before that is stored. Their
/// profile counts too, so both people have a name for the other once a request is accepted.
pub(crate) fn answer(tx: &mut ClientTx<'_>, peer: &AccountId) -> Result<(), ClientError> {
    if message::has_written(tx.vault.db()?, peer)? || !message::was_written_to(tx.vault.db()?, peer)? {
        return Ok(());
    }
    match contacts::alias_and_standing(tx.vault.db()?, peer)? {
        (Some(alias), Relationship::Contact) => queue(tx, &To::Person(alias)),
        _ => Ok(()),
    }
}

fn queue(tx: &mut ClientTx<'_>, to: &To) -> Result<(), ClientError> {
    let Some(profile) = published_profile(tx.vault.db()?)? else { return Ok(()) };
    let now = tx.now;
    if !profiles::introduce(tx.vault.db()?, &to.to_string(), profile.version, now, REPEAT_MS)? {
        return Ok(());
    }
    let content = MimiContent::fact(rand::random(), &Fact::Profile(Box::new(profile))).to_cbor();
    let author = tx.owner.account.id();
    // It gets its id when it is sealed; nothing refers to it before.
    let id = MessageId::new(rand::random());
    let mark =
        outgoing::Outgoing { to, author: &author, id: &id, about: None, content: &content, quiet: true };
    let queued = outgoing::insert_mark(tx.vault.db()?, &mark, now)?;
    tx.work = true;
    Ok(outbox::intend_to(tx.vault.db()?, queued, to)?)
}

/// Returns the profile in the format for other people.
fn published_profile(db: &Connection) -> Result<Option<Profile>, VaultError> {
    let Some((since, profile)) = own_profile::find(db)? else { return Ok(None) };
    let large_picture = own_profile::large_picture(db)?;
    let fault = |fault| VaultError::Content(format!("this account's profile: {fault}"));
    Ok(Some(Profile {
        version: since.0,
        name: Text::new(profile.name).map_err(fault)?,
        status: Text::new(profile.status).map_err(fault)?,
        picture: profile.picture.map(|picture| Octets::new(picture.0)).transpose().map_err(fault)?,
        large_picture: large_picture.map(|file| file.to_content()),
    }))
}
