//! Chooses the items that a peek processes. A notification shows only the newest message of a chat, and a phone has only seconds for it.
//!
//! MLS lets a receiver skip up to [`MAX_FORWARD_DISTANCE`](posthouse_spec::limits::MAX_FORWARD_DISTANCE) messages of a sender, but no
//! commit. The items keep their order, so each message is decrypted while the keys of its epoch exist.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::socket::Push;
use posthouse_spec::hint::Hint;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{MailboxSeq, RoomId};
use rusqlite::Connection;

use crate::error::VaultError;
use crate::vault::rooms::room;
use crate::vault::rooms::room::RoomRow;

/// Number of a room's newest messages that are decrypted if they are new. The last ones may be reactions or edits.
const NEW_MESSAGES: usize = 16;
/// Number of a room's newest messages that are decrypted even if the last peek has seen them.
const SEEN_MESSAGES: usize = 4;
/// Number of messages after an invitation that are decrypted. They contain the names of the group and of the inviter.
const FIRST_MESSAGES: usize = 8;
/// Number of messages that are decrypted from the start of a room's last call on. They tell whether it was answered.
const CALL_MESSAGES: usize = 32;
/// Number of the newest messages from the account's other devices that are decrypted. They contain mutes, blocks and read marks.
const OWN_MESSAGES: usize = 128;

/// Returns the known rooms for which messages wait.
pub(super) fn rooms(db: &Connection, items: &[Push]) -> Result<Vec<RoomRow>, VaultError> {
    let ids: BTreeSet<RoomId> = items.iter().filter_map(room_of_message).collect();
    ids.iter().filter_map(|id| room::by_id(db, id).transpose()).collect()
}

/// Removes the messages that no notification needs. The last peek has seen the items up to `seen`.
pub(super) fn thin_out(items: &mut Vec<Push>, seen: MailboxSeq, rooms: &[RoomRow]) {
    // For each room, the number of messages that follow, and the number that are kept because of an invitation or a call.
    let (mut later, mut first) = (BTreeMap::<RoomId, usize>::new(), BTreeMap::<RoomId, usize>::new());
    for room in items.iter().filter_map(room_of_message) {
        *later.entry(room).or_default() += 1;
    }
    let last_calls: BTreeMap<RoomId, MailboxSeq> = items.iter().filter_map(call_start).collect();
    items.retain(|push| match Delivery::from_cbor(&push.item) {
        Ok(Delivery::Message(message)) => {
            let (later, first) =
                (later.entry(message.room).or_default(), first.entry(message.room).or_default());
            if last_calls.get(&message.room) == Some(&push.seq) {
                *first = CALL_MESSAGES;
            }
            let is_own = rooms.iter().any(|room| room.room == message.room && room.kind == RoomKind::Own);
            let newest = if push.seq > seen { NEW_MESSAGES } else { SEEN_MESSAGES };
            let is_needed = *first > 0 || *later <= if is_own { OWN_MESSAGES } else { newest };
            (*later, *first) = (later.saturating_sub(1), first.saturating_sub(1));
            is_needed
        }
        Ok(Delivery::Welcome(welcome)) => {
            first.insert(welcome.room, FIRST_MESSAGES);
            true
        }
        _ => true,
    });
}

/// Checks whether an item may have caused a push message. Only the relay knows which invitations and cards are silent.
pub(super) fn may_wake(push: &Push) -> bool {
    match Delivery::from_cbor(&push.item) {
        Ok(Delivery::Message(message)) => Hint::of_message(&message.body).wakes,
        Ok(Delivery::Welcome(_) | Delivery::Card(_)) => true,
        _ => false,
    }
}

fn call_start(push: &Push) -> Option<(RoomId, MailboxSeq)> {
    let Ok(Delivery::Message(message)) = Delivery::from_cbor(&push.item) else { return None };
    (Hint::of_message(&message.body).rings == Some(true)).then_some((message.room, push.seq))
}

fn room_of_message(push: &Push) -> Option<RoomId> {
    match Delivery::from_cbor(&push.item) {
        Ok(Delivery::Message(message)) => Some(message.room),
        _ => None,
    }
}
