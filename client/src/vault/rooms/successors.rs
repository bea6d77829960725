//! Which rooms are one group, and which of them is its current room.
//!
//! Each successor that the account follows has a [record](crate::vault::account::records). So all its devices and backups
//! agree, and earlier versions pass the knowledge on. The columns `chat` and `current` of the rooms are derived from them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::Epoch;
use posthouse_spec::limits::MAX_ANCESTORS;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};
use rusqlite::{Connection, params};
use serde::{Deserialize, Serialize};

use super::claimed_ancestors;
use crate::error::VaultError;
use crate::model::serde_names;
use crate::vault::account::records;
use crate::vault::account::records::Record;
use crate::vault::db::columns::id;
use crate::vault::db::columns::json_column;
use crate::vault::db::sql::{Sql as _, first};

/// Beginning of the names of these records.
pub(crate) const PREFIX: &str = "successor/";

/// What is known about a successor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Succession {
    /// The room that it continues.
    pub(crate) previous: RoomId,
    /// Another relay could give the same id to another room.
    pub(crate) hub: Domain,
    pub(crate) founder: AccountId,
    /// Role of the founder in the previous room.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::role")]
    pub(crate) role: Role,
    /// Whether the account has gone back to the previous room.
    #[serde(default)]
    pub(crate) abandoned: bool,
    /// The relay that has suspended the founder, if the client has abandoned the room for that reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) suspended_at: Option<Domain>,
    /// Whether the founder's former relay can no longer undo the move by reporting a suspension.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_settled: bool,
    /// Whether its founder has turned out to be an outsider. It is not the current room then, but its successors can be.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_set_aside: bool,
    /// Rooms between `previous` and this one that the device has missed, newest first. Only the founder says so.
    #[serde(default)]
    pub(crate) skipped: Vec<RoomId>,
    /// The epoch of `previous` whose state it has. Only the founder's record has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) based_on: Option<Epoch>,
    /// Whether the founder is an owner only until another one has been invited.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_acting: bool,
    /// Whether it had a chat of its own before it was followed. The group then keeps that chat, with its settings.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) keeps_chat: bool,
    /// Whether `previous` is no ancestor, but a rival that has lost. A newcomer to that rival knows no other room.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_rival: bool,
}

/// The rank of a successor is the role that its founder had. It is a part of the room id, so that all devices agree on it, whoever
/// has invited them and whichever rooms they have missed.
const RANKS: [Role; 3] = [Role::Member, Role::Admin, Role::Owner];

/// Returns the rank of a successor.
pub(crate) fn rank(room: &RoomId) -> Role {
    RANKS[usize::from(room.as_bytes()[RoomId::LEN - 1]) % RANKS.len()]
}

/// Returns an id for a successor of this rank. The later the epoch that it continues, the lower the id, so that the founder who knows
/// more wins among those of one rank.
pub(crate) fn new_id(role: Role, epoch: Epoch) -> RoomId {
    loop {
        let mut bytes: [u8; RoomId::LEN] = rand::random();
        bytes[..2].copy_from_slice(&(!u16::try_from(epoch.0).unwrap_or(u16::MAX)).to_be_bytes());
        let id = RoomId::new(bytes);
        if rank(&id) == role {
            return id;
        }
    }
}

/// Returns the epoch of the previous room that the founder of a successor had reached. The id of an earlier version is random, and
/// nearly always names an epoch that no room reaches.
pub(crate) fn founder_epoch(room: &RoomId) -> Option<Epoch> {
    let [high, low, ..] = *room.as_bytes();
    Some(!u16::from_be_bytes([high, low])).filter(|epoch| *epoch < u16::MAX).map(|epoch| Epoch(epoch.into()))
}

/// Returns the room and the value of a record about a successor.
pub(crate) fn read(record: &Record) -> Option<(RoomId, Succession)> {
    Some((
        record.name.strip_prefix(PREFIX)?.parse().ok()?,
        serde_json::from_str(record.value.as_ref()?).ok()?,
    ))
}

pub(crate) fn find(db: &Connection, room: &RoomId) -> Result<Option<Succession>, VaultError> {
    Ok(records::find(db, &format!("{PREFIX}{room}"))?.and_then(|record| Some(read(&record)?.1)))
}

/// Stores that the account follows a successor. Without a time it is a guess, which the record of another device replaces.
pub(crate) fn put(
    db: &Connection,
    room: &RoomId,
    succession: &Succession,
    now: Option<Millis>,
) -> Result<(), VaultError> {
    let (name, value) = (format!("{PREFIX}{room}"), json_column(&Some(succession))?);
    match now {
        Some(now) => records::set(db, &name, value, now),
        None => records::merge(db, &Record { name, time: Millis(0), value }).map(drop),
    }
}

/// Returns the rooms from which a successor descends, newest first.
pub(crate) fn ancestors(db: &Connection, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    let mut rooms = Vec::new();
    while rooms.len() < MAX_ANCESTORS
        && let Some(succession) = find(db, rooms.last().unwrap_or(room))?
    {
        rooms.extend(succession.skipped);
        rooms.push(succession.previous);
    }
    rooms.truncate(MAX_ANCESTORS);
    Ok(rooms)
}

/// Returns the ancestors of a room without the skipped ones, which are only an inviter's claim.
pub(crate) fn followed_from(db: &Connection, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    let mut rooms = Vec::new();
    while rooms.len() < MAX_ANCESTORS
        && let Some(succession) = find(db, rooms.last().unwrap_or(room))?
    {
        rooms.push(succession.previous);
    }
    Ok(rooms)
}

/// Returns the ancestors of a room as the whole group knows them: with those from before this account's time, and without rivals.
pub(crate) fn descent(db: &Connection, room: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    let mut rooms = vec![*room];
    for ancestor in ancestors(db, room)? {
        if find(db, rooms.last().unwrap_or(room))?.is_some_and(|found| found.is_rival) {
            break;
        }
        rooms.push(ancestor);
    }
    rooms.extend(claimed_ancestors::of(db, rooms.last().unwrap_or(room))?.into_vec());
    Ok(rooms.into_iter().skip(1).take(MAX_ANCESTORS).collect())
}

/// Checks whether a room is a successor, even if this account has joined the group in it.
pub(crate) fn has_moved(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM rooms WHERE room = ?1 AND chat NOT NULL) OR ?1 IN (SELECT room FROM claimed_ancestors)",
        params![room.as_bytes()],
        first,
    )
}

/// Checks whether a room wins against another one. Each comes with its ancestors, and they must have a room in common.
pub(crate) fn wins(ours: &[RoomId], theirs: &[RoomId]) -> bool {
    let Some(common) = ours.iter().find(|room| theirs.contains(room)) else { return false };
    let step = |rooms: &[RoomId]| {
        rooms.iter().take_while(|room| *room != common).last().map(|room| (rank(room), Reverse(*room)))
    };
    step(ours) > step(theirs)
}

/// Returns the rooms of a group other than its current one, newest first.
pub(crate) fn former_rooms(db: &Connection, chat: &RoomId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT room FROM rooms WHERE (room = ?1 OR chat = ?1) AND current IS NOT NULL ORDER BY created DESC",
        params![chat.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Derives `chat` and `current` of all rooms from the records.
pub(crate) fn link(db: &Connection) -> Result<(), VaultError> {
    let followed: BTreeMap<_, _> = records::beginning_with(db, PREFIX)?.iter().filter_map(read).collect();
    let mut all = BTreeMap::new();
    for (room, mut succession) in followed.clone() {
        // Only another device of the account may have been in the previous room.
        while succession.skipped.len() < MAX_ANCESTORS
            && let Some(missed) = followed.get(&succession.previous)
            && !is_here(db, &succession.previous)?
        {
            succession.skipped.push(succession.previous);
            succession.skipped.extend(&missed.skipped);
            (succession.previous, succession.is_rival) = (missed.previous, missed.is_rival);
        }
        let fits: bool = db.one(
            "SELECT EXISTS (SELECT 1 FROM rooms s, rooms p
             WHERE s.room = ? AND s.hub = ? AND p.room = ? AND s.kind = p.kind AND s.kind NOT IN (1, 4))",
            params![room.as_bytes(), succession.hub.as_str(), succession.previous.as_bytes()],
            first,
        )?;
        if fits {
            all.insert(room, succession);
        }
    }
    db.run("UPDATE rooms SET current = NULL WHERE current NOT IN (SELECT room FROM rooms)", &[])?;
    let rooms: BTreeSet<RoomId> =
        all.iter().flat_map(|(room, succession)| [*room, succession.previous]).collect();
    for room in rooms {
        let Some(first) = first_room(&all, room) else { continue };
        let (chat, current) = (chat_room(&all, first), current_room(&all, first));
        let changed = db.run(
            "UPDATE rooms SET chat = nullif(?2, ?1), current = nullif(?3, ?1)
             WHERE room = ?1 AND (coalesce(chat, ?1) <> ?2 OR coalesce(current, ?1) <> ?3)",
            params![room.as_bytes(), chat.as_bytes(), current.as_bytes()],
        )?;
        if changed > 0 && room != chat {
            // A newcomer or a recovered device can be in two rooms before it learns that they are one group.
            for statement in [
                "UPDATE OR IGNORE messages SET room = ? WHERE room = ? AND kind <> 'control'",
                "UPDATE OR IGNORE marks SET conversation = ? WHERE conversation = ?",
                "UPDATE OR IGNORE privacy SET conversation = ? WHERE conversation = ?",
                "UPDATE OR IGNORE own_settings SET conversation = ? WHERE conversation = ?",
                "UPDATE OR IGNORE facts SET conversation = ? WHERE conversation = ?",
                "INSERT OR IGNORE INTO room_infos (room, version, id, name, description, picture)
                 SELECT ?, version, id, name, description, picture FROM room_infos WHERE room = ?",
            ] {
                db.run(statement, params![chat.as_bytes(), room.as_bytes()])?;
            }
        }
    }
    // Nobody adds a device to a former room.
    db.run("UPDATE rooms SET awaited = NULL WHERE current IS NOT NULL AND awaited IS NOT NULL", &[])?;
    let former_rooms =
        db.all("SELECT room FROM healing JOIN rooms USING (room) WHERE current IS NOT NULL", &[], |row| {
            id(row, "room", RoomId::from_slice)
        })?;
    for room in former_rooms {
        if !is_set_aside(db, &room)? {
            db.run("DELETE FROM healing WHERE room = ?", params![room.as_bytes()])?;
        }
    }
    Ok(())
}

pub(crate) fn is_set_aside(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(find(db, room)?.is_some_and(|succession| succession.is_set_aside))
}

/// Returns the room that would be the current one if `current` were set aside.
pub(crate) fn runner_up(db: &Connection, current: &RoomId) -> Result<RoomId, VaultError> {
    let mut all = BTreeMap::new();
    for (room, mut succession) in records::beginning_with(db, PREFIX)?.iter().filter_map(read) {
        succession.is_set_aside |= room == *current || !is_here(db, &room)?;
        all.insert(room, succession);
    }
    Ok(first_room(&all, *current).map_or(*current, |first| current_room(&all, first)))
}

fn is_here(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM rooms WHERE room = ?)", params![room.as_bytes()], first)
}

/// Checks whether a successor would lose against one that the account follows already.
pub(crate) fn would_lose(
    db: &Connection,
    current: &RoomId,
    id: RoomId,
    succession: &Succession,
) -> Result<bool, VaultError> {
    let mut all: BTreeMap<_, _> = records::beginning_with(db, PREFIX)?.iter().filter_map(read).collect();
    all.insert(id, succession.clone());
    Ok(first_room(&all, id).is_some()
        && first_room(&all, id) == first_room(&all, *current)
        && way_to(&all, id) < way_to(&all, *current))
}

/// Returns the first room of a group, or `None` if the records form a cycle.
fn first_room(all: &BTreeMap<RoomId, Succession>, room: RoomId) -> Option<RoomId> {
    let earlier = std::iter::successors(Some(room), |room| Some(all.get(room)?.previous));
    earlier.take(all.len() + 1).find(|room| !all.contains_key(room))
}

/// Returns the room whose id the chat of a group has.
fn chat_room(all: &BTreeMap<RoomId, Succession>, first: RoomId) -> RoomId {
    let depth =
        |room: RoomId| std::iter::successors(Some(room), |room| Some(all.get(room)?.previous)).count();
    let keeping = all.iter().filter(|(room, next)| next.keeps_chat && first_room(all, **room) == Some(first));
    keeping.map(|(room, _)| *room).max_by_key(|room| depth(*room)).unwrap_or(first)
}

/// Returns the current room of a group. Of two successors of a room, that of the higher rank wins, and then the lower id.
fn current_room(all: &BTreeMap<RoomId, Succession>, first: RoomId) -> RoomId {
    let ways = all
        .iter()
        .filter(|(room, next)| !next.is_set_aside && first_room(all, **room) == Some(first))
        .filter_map(|(room, _)| Some((way_to(all, *room)?, *room)));
    ways.max().map_or(first, |(_, room)| room)
}

/// Returns the steps from the first room of a group to a successor, or `None` if one was abandoned. The greater way wins.
fn way_to(
    all: &BTreeMap<RoomId, Succession>,
    mut room: RoomId,
) -> Option<Vec<(bool, Role, Reverse<RoomId>)>> {
    let mut way = Vec::new();
    while let Some(succession) = all.get(&room) {
        if succession.abandoned {
            return None;
        }
        way.extend(
            [&room].into_iter().chain(&succession.skipped).map(|step| (false, rank(step), Reverse(*step))),
        );
        // The successors of a room that has lost lose with it.
        way.last_mut()?.0 = succession.is_rival;
        room = succession.previous;
    }
    way.reverse();
    Some(way)
}

/// Returns the successors that an account has founded without being an owner.
pub(crate) fn founded_below_owner(
    db: &Connection,
    founder: &AccountId,
) -> Result<Vec<(RoomId, Succession)>, VaultError> {
    let all = records::beginning_with(db, PREFIX)?;
    let founded = all
        .iter()
        .filter_map(read)
        .filter(|(_, found)| found.founder == *founder && found.role < Role::Owner);
    Ok(founded.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Links rooms by their numbers, which also give their ranks: 1 and 4 are an admin's, 2, 5 and 8 an owner's.
    fn tree(links: &[(u8, u8)]) -> BTreeMap<RoomId, Succession> {
        let (hub, founder): (Domain, _) = ("a.example".parse().unwrap(), AccountId::new([0; 32]));
        let link = |&(previous, next): &(u8, u8)| {
            let (previous, hub, role) = (room(previous), hub.clone(), Role::Member);
            (
                room(next),
                Succession {
                    previous,
                    hub,
                    founder,
                    role,
                    abandoned: false,
                    suspended_at: None,
                    is_settled: false,
                    is_set_aside: false,
                    skipped: Vec::new(),
                    based_on: None,
                    is_acting: false,
                    keeps_chat: false,
                    is_rival: false,
                },
            )
        };
        links.iter().map(link).collect()
    }

    fn room(number: u8) -> RoomId {
        RoomId::new([number; 32])
    }

    #[test]
    fn the_higher_rank_wins_and_then_the_lower_id() {
        let admins = [(0, 4), (0, 1), (4, 2)];
        assert_eq!(current_room(&tree(&admins), room(0)), room(1));
        let owner = [&admins[..], &[(0, 8), (8, 9)]].concat();
        assert_eq!(current_room(&tree(&owner), room(0)), room(9));
        assert_eq!(first_room(&tree(&owner), room(2)), Some(room(0)));
    }

    #[test]
    fn who_has_missed_a_room_chooses_like_the_others() {
        for (skipped, winner) in [(2, 8), (1, 5)] {
            let whole = tree(&[(0, skipped), (skipped, 8), (0, 5)]);
            let mut missed = tree(&[(0, 8), (0, 5)]);
            missed.get_mut(&room(8)).unwrap().skipped = vec![room(skipped)];
            assert_eq!([whole, missed].map(|all| current_room(&all, room(0))), [room(winner); 2]);
        }
    }

    #[test]
    fn for_a_newcomer_too_the_successors_of_a_losing_room_lose() {
        let mut all = tree(&[(7, 4), (7, 2)]);
        assert_eq!(current_room(&all, room(7)), room(2));
        all.get_mut(&room(4)).unwrap().is_rival = true;
        assert_eq!(current_room(&all, room(7)), room(4));
    }

    #[test]
    fn a_room_wins_by_its_first_step_from_a_common_ancestor() {
        let rooms = |numbers: &[u8]| numbers.iter().copied().map(room).collect::<Vec<_>>();
        let both = |one, other| (wins(&rooms(one), &rooms(other)), wins(&rooms(other), &rooms(one)));
        assert_eq!(both(&[3, 8, 0], &[2, 1, 0]), (true, false));
        assert_eq!(both(&[3, 0], &[0]), (true, false));
        assert_eq!(both(&[2, 0], &[1, 9]), (false, false));
    }

    #[test]
    fn a_room_that_is_set_aside_counts_only_for_its_successors() {
        for (links, current) in [(&[(0, 2)][..], 0), (&[(0, 2), (0, 1)], 1), (&[(0, 2), (0, 1), (2, 3)], 3)] {
            let mut all = tree(links);
            all.get_mut(&room(2)).unwrap().is_set_aside = true;
            assert_eq!(current_room(&all, room(0)), room(current));
        }
    }

    #[test]
    fn a_cycle_has_no_first_room() {
        assert_eq!(first_room(&tree(&[(1, 2), (2, 1)]), room(1)), None);
    }
}
