//! Whether a call is still on. A peek gets no beacons, so it goes by the age of the start and by the signals in the mailbox.

use posthouse_spec::{AccountId, Millis};
use rusqlite::Connection;

use crate::calls::RINGING_MS;
use crate::clock;
use crate::error::VaultError;
use crate::model::call::CallState;
use crate::model::message::Message;
use crate::model::moving::ChatNotice;
use crate::rooms::calls::access;
use crate::vault::messages::calls;
use crate::vault::people::contacts;
use crate::vault::people::contacts::Relationship;
use crate::vault::rooms::{memberships, room};

/// Returns the state of the call that a message has started, unless it is over or this account has responded. `relay_time` is the
/// present time at the relay, because this device's clock may be minutes off.
pub(super) fn state(
    db: &Connection,
    own: &AccountId,
    message: &Message,
    relay_time: Millis,
) -> Result<Option<CallState>, VaultError> {
    let (Some(ChatNotice::Call { id, .. }), Some(room)) = (&message.notice, &message.room) else {
        return Ok(None);
    };
    let Some(room) = room::by_id(db, room)? else { return Ok(None) };
    let chat = room.conversation();
    let (Some(line), Some(facts)) =
        (calls::line(db, &chat, id)?, access::facts(db, own, &chat, id, clock::now())?)
    else {
        return Ok(None);
    };
    let is_on = line.local == message.local
        && relay_time < message.sent.after(RINGING_MS)
        && !line.record.summary.left_by.contains(&line.caller)
        && facts.line.is_some_and(|line| line.awaits_response)
        && contacts::alias_and_standing(db, &line.caller)?.1 != Relationship::Blocked
        && (room.peer.is_some() || memberships::belongs(db, &room, &line.caller)?);
    Ok(is_on.then_some(if facts.rings { CallState::Ringing } else { CallState::Running }))
}
