//! Who may take part in a conversation's call, and whether it rings. Only the newest state counts, so a removal has no grace period.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::limits::MAX_CALL_DEVICES;
use posthouse_spec::policy::Member;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, CallId, DeviceId, Domain, Millis, RoomId};
use rusqlite::Connection;

use crate::calls::{ChatFacts, LineFacts, Participant};
use crate::error::VaultError;
use crate::model::call_record::Response;
use crate::model::message::Conversation;
use crate::model::room_summary::RoomState;
use crate::model::shown_name::ShownName;
use crate::rooms::inbound::authorship;
use crate::text::printable::legible_line;
use crate::vault::Reader;
use crate::vault::account::owner::Owner;
use crate::vault::delivery::outbox;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::{calls, names};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::{colleagues, contacts};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{members, memberships, mutes, profiles, room};

/// Time after the arrival of a start for which it can ring, milliseconds. It limits a caller who ignores the 60 seconds.
const MAX_RINGING_MS: u64 = 70_000;

/// Checks whether a room is small enough for its calls to ring.
pub(crate) fn rings(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(members::count_accounts(db, room)? <= MAX_CALL_DEVICES as u64)
}

/// Returns the relays of those for whom a new call in a conversation rings.
pub(crate) fn called_relays(db: &Connection, chat: &ConversationId) -> Result<BTreeSet<Domain>, VaultError> {
    match room_of(db, chat)? {
        Some(row) if rings(db, &row.room)? => members::relays(db, &row.room),
        _ => Ok(BTreeSet::new()),
    }
}

/// Returns the room to which this device sends its signals.
pub(crate) fn room_of(db: &Connection, chat: &ConversationId) -> Result<Option<RoomRow>, VaultError> {
    let row = match chat {
        ConversationId::Peer(peer) => room::direct(db, peer)?,
        ConversationId::Room(room) => room::current(db, room)?,
    };
    Ok(row.filter(|row| row.state == RoomState::Active && row.kind != RoomKind::Own))
}

/// Checks whether messages to a conversation are held back, for example because a removed person could read them.
pub(crate) fn is_held(db: &Connection, chat: &ConversationId) -> Result<bool, VaultError> {
    room_of(db, chat)?.map_or(Ok(false), |row| outbox::is_held(db, &row.room))
}

/// Returns those of these devices that may take part, or `None` if this device may not.
pub(crate) fn admit(
    vault: &mut Reader<'_>,
    owner: &Owner,
    chat: &ConversationId,
    devices: &BTreeSet<DeviceId>,
) -> Result<Option<BTreeMap<DeviceId, Participant>>, VaultError> {
    let own = owner.account.id();
    let rooms = match chat {
        ConversationId::Peer(peer)
            if *peer == own || standing(vault.db()?, peer)? == Relationship::Blocked =>
        {
            return Ok(None);
        }
        // A first call to a person has no room yet.
        ConversationId::Peer(peer) => room::with_peer(vault.db()?, peer)?,
        ConversationId::Room(_) => match room_of(vault.db()?, chat)? {
            Some(row) => vec![row],
            None => return Ok(None),
        },
    };
    let mut leaves: Vec<Member> = Vec::new();
    for row in rooms.iter().filter(|row| row.state == RoomState::Active) {
        // Other code detects that the room's state is lost.
        let Ok((state, _)) = vault.room(&row.room) else { continue };
        let agreed = state.context();
        let may_write = |account| row.kind == RoomKind::Direct || agreed.role(account) >= agreed.policy.write;
        if !may_write(&own) {
            return Ok(None);
        }
        let all = state.leaves().iter().map(|leaf| &leaf.member);
        leaves.extend(all.filter(|leaf| devices.contains(&leaf.device) && may_write(&leaf.account)).cloned());
    }
    let mut admitted = BTreeMap::new();
    for leaf in leaves {
        // A removed member still has a leaf if somebody who had missed the removal has moved the group.
        if let ConversationId::Room(group) = chat
            && memberships::is_out(vault.db()?, group, &leaf.account)?
        {
            continue;
        }
        let (chain, standing) = if leaf.account == own {
            (Some(owner.account.now()), Relationship::Contact)
        } else {
            (vault.account(&leaf.account)?, standing(vault.db()?, &leaf.account)?)
        };
        if standing != Relationship::Blocked
            && chain.is_some_and(|chain| authorship::is_current(&chain, &leaf))
        {
            let Member { account, device, home, .. } = leaf;
            admitted.insert(
                device,
                Participant { account, device, home, is_trusted: standing == Relationship::Contact },
            );
        }
    }
    Ok(Some(admitted))
}

fn standing(db: &Connection, account: &AccountId) -> Result<Relationship, VaultError> {
    Ok(contacts::alias_and_standing(db, account)?.1)
}

/// Returns what the state of a conversation's call shows, unless the conversation is gone.
pub(crate) fn facts(
    db: &Connection,
    own: &AccountId,
    chat: &ConversationId,
    call: &CallId,
    now: Millis,
) -> Result<Option<ChatFacts>, VaultError> {
    let row = room_of(db, chat)?;
    let (key, name, may_ring) = match chat {
        ConversationId::Peer(peer) => {
            let (alias, standing) = contacts::alias_and_standing(db, peer)?;
            let key = alias.map(Conversation::With).or(row.as_ref().map(|row| Conversation::Room(row.room)));
            let name = names::of_accounts(db, &BTreeSet::from([*peer]))?.remove(peer);
            (key, name, standing == Relationship::Contact || colleagues::has(db, peer)?)
        }
        ConversationId::Room(id) => {
            let name = profiles::find(db, id)?
                .map(|info| legible_line(info.name.trim()))
                .filter(|name| !name.is_empty());
            let is_small = row.as_ref().map(|row| rings(db, &row.room)).transpose()? == Some(true);
            (
                Some(Conversation::Room(*id)),
                name.map(|name| ShownName { name, address: None, colleague: false }),
                is_small,
            )
        }
    };
    let line = calls::line(db, chat, call)?.map(|line| LineFacts {
        caller: line.caller,
        video: line.record.video,
        awaits_response: line.caller != *own
            && line.record.summary.own == Response::None
            && line.received.is_some_and(|received| now < received.after(MAX_RINGING_MS)),
    });
    let rings = may_ring && !mutes::is_muted(db, chat, now)?;
    let epoch = row.map(|row| row.epoch).unwrap_or_default();
    Ok(key.map(|key| ChatFacts { key, name, epoch, rings, line }))
}
