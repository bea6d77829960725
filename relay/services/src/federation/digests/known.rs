//! Shared rooms and their digest keys, between two rounds of gossip. Pure logic without I/O.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_crypto::room_digest::shard;
use posthouse_crypto::{DigestSecret, open_digests};
use posthouse_relay_rules::room::RoomHead;
use posthouse_spec::limits::{DIGESTS_PER_BUNDLE, MAX_SHARED_DIGESTS};
use posthouse_spec::peer::digest::{DigestBundle, RoomDigest};
use posthouse_spec::{Domain, RoomId};

/// Number of rounds without a readable digest from the hub after which the key is requested again:
/// the hub may have replaced it.
const MAX_SILENT_ROUNDS: u32 = 3;

/// A room that is shared with other relays.
#[derive(Debug)]
struct KnownRoom {
    room_head: RoomHead,
    key: Option<DigestSecret>,
    /// Rounds since the last readable digest from the hub.
    silent_rounds: u32,
}

/// All shared rooms, by the gossip shard of their digests.
#[derive(Debug, Default)]
pub(super) struct KnownRooms {
    shards: BTreeMap<u8, BTreeMap<RoomId, KnownRoom>>,
    /// Number of rounds so far. If a shard has more rooms than fit into a bundle, they take turns.
    round: usize,
}

impl KnownRooms {
    /// Starts a round with the current state and keys of the rooms.
    pub(super) fn begin_round(&mut self, rooms: Vec<RoomHead>, mut keys: BTreeMap<RoomId, DigestSecret>) {
        let before = std::mem::take(&mut self.shards);
        self.round += 1;
        for room_head in rooms {
            let (room, shard) = (room_head.room, shard(&room_head.room));
            let last = before.get(&shard).and_then(|all| all.get(&room));
            let silent_rounds = last.map_or(0, |known| known.silent_rounds + 1);
            let known = KnownRoom { room_head, key: keys.remove(&room), silent_rounds };
            self.shards.entry(shard).or_default().insert(room, known);
        }
    }

    /// Returns the rooms that need a digest key, by hub. `own` is this relay, which creates the
    /// keys for its own rooms.
    pub(super) fn rooms_without_key(&self, own: &Domain) -> BTreeMap<Domain, Vec<RoomId>> {
        let mut wanted: BTreeMap<Domain, Vec<RoomId>> = BTreeMap::new();
        for known in self.shards.values().flat_map(BTreeMap::values) {
            let hub = &known.room_head.hub;
            let doubtful = hub != own
                && known.silent_rounds > 0
                && known.silent_rounds.is_multiple_of(MAX_SILENT_ROUNDS);
            if known.key.is_none() || doubtful {
                let of_hub = wanted.entry(hub.clone()).or_default();
                if of_hub.len() < MAX_SHARED_DIGESTS {
                    of_hub.push(known.room_head.room);
                }
            }
        }
        wanted
    }

    pub(super) fn add_key(&mut self, room: RoomId, key: DigestSecret) {
        let known = self.shards.get_mut(&shard(&room)).and_then(|all| all.get_mut(&room));
        if let Some(known) = known {
            known.key = Some(key);
        }
    }

    /// Returns the digests to send on each shard. The shards in `always` are included even if there
    /// is nothing to send, so that the traffic reveals nothing.
    pub(super) fn digests_to_send(
        &self,
        always: &BTreeSet<u8>,
    ) -> BTreeMap<u8, Vec<(&DigestSecret, RoomDigest)>> {
        let mut told: BTreeMap<u8, Vec<_>> = always.iter().map(|shard| (*shard, Vec::new())).collect();
        for (shard, rooms) in &self.shards {
            let all: Vec<(&DigestSecret, &RoomHead)> =
                rooms.values().filter_map(|known| Some((known.key.as_ref()?, &known.room_head))).collect();
            let first = match all.len() {
                0..=DIGESTS_PER_BUNDLE => 0,
                more => self.round * DIGESTS_PER_BUNDLE % more,
            };
            let turn = all.iter().cycle().skip(first).take(all.len().min(DIGESTS_PER_BUNDLE));
            let digests = turn.map(|(key, room_head)| (*key, room_head.digest(room_head.epoch)));
            told.entry(*shard).or_default().extend(digests);
        }
        told
    }

    /// Decrypts the digests of another relay for the rooms that it shares with this one.
    pub(super) fn open_bundle(&mut self, shard: u8, bundle: &DigestBundle) -> Vec<(RoomId, RoomDigest)> {
        let Some(rooms) = self.shards.get_mut(&shard) else { return Vec::new() };
        let shared = rooms.iter_mut().filter(|(_, known)| known.room_head.is_shared_with(&bundle.origin));
        let keyed = shared.filter_map(|(room, known)| {
            let by_hub = known.room_head.hub == bundle.origin;
            Some((known.key.as_ref()?, (*room, by_hub.then_some(&mut known.silent_rounds))))
        });
        let mut said = Vec::new();
        for ((room, silent_rounds), digest) in open_digests(bundle, keyed) {
            if let Some(silent_rounds) = silent_rounds {
                *silent_rounds = 0;
            }
            said.push((room, digest));
        }
        said
    }
}

#[cfg(test)]
mod tests {
    use posthouse_crypto::seal_digests;
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::{CommitHash, DigestNonce, Epoch, Millis};

    use super::*;

    fn room_head(room: u16, epoch: u64) -> RoomHead {
        let (mut id, [high, low]) = ([0; 32], room.to_be_bytes());
        (id[0], id[1]) = (high, low);
        RoomHead {
            room: RoomId::new(id),
            hub: "a.example".parse().unwrap(),
            epoch: Epoch(epoch),
            began: CommitHash::new([epoch as u8; 32]),
            relays: vec!["a.example".parse().unwrap(), "b.example".parse().unwrap()],
        }
    }

    fn key(room: &RoomHead) -> (RoomId, DigestSecret) {
        (room.room, DigestSecret::from_slice(&[room.room.as_bytes()[1]; 32]).unwrap())
    }

    fn of(rooms: Vec<RoomHead>) -> KnownRooms {
        let keys = rooms.iter().map(key).collect();
        let mut known = KnownRooms::default();
        known.begin_round(rooms, keys);
        known
    }

    fn bundle(name: &str, told: &[(&DigestSecret, RoomDigest)]) -> DigestBundle {
        let (origin, nonce) = (name.parse().unwrap(), DigestNonce::new([1; 32]));
        let told = told.iter().map(|(key, digest)| (*key, digest));
        let sealed = seal_digests(&origin, &nonce, told, &mut rand::rng());
        DigestBundle { origin, created: Millis(1), nonce, sealed: Octets::new(sealed).unwrap() }
    }

    #[test]
    fn only_whoever_takes_part_is_heard() {
        let hub = of(vec![room_head(1, 6)]);
        let (shard, told) = hub.digests_to_send(&BTreeSet::new()).pop_first().unwrap();
        let mut other = of(vec![room_head(1, 5), room_head(2, 5)]);
        let heard = other.open_bundle(shard, &bundle("a.example", &told));
        assert_eq!(heard, [(room_head(1, 6).room, room_head(1, 6).digest(Epoch(6)))]);
        // Even with the right key.
        assert!(other.open_bundle(shard, &bundle("c.example", &told)).is_empty());
        assert!(other.open_bundle((shard + 1) % 64, &bundle("a.example", &told)).is_empty());
    }

    #[test]
    fn rooms_of_one_shard_take_turns_and_all_come_round() {
        let rooms: Vec<RoomHead> = (0..6400).map(|room| room_head(room, 1)).collect();
        let on_first: Vec<RoomHead> = rooms.into_iter().filter(|room| shard(&room.room) == 0).collect();
        assert!(on_first.len() > DIGESTS_PER_BUNDLE, "{}", on_first.len());
        let keys = || on_first.iter().map(key).collect();
        let (mut known, mut told) = (KnownRooms::default(), 0);
        for _ in 0..=on_first.len().div_ceil(DIGESTS_PER_BUNDLE) {
            known.begin_round(on_first.clone(), keys());
            let now = known.digests_to_send(&BTreeSet::from([7]));
            assert_eq!(now[&0].len(), DIGESTS_PER_BUNDLE);
            assert!(now[&7].is_empty());
            told += now[&0].len();
        }
        assert!(told >= on_first.len());
    }

    #[test]
    fn a_key_is_asked_for_where_there_is_none_or_the_hub_is_not_understood() {
        let (a, b): (Domain, Domain) = ("a.example".parse().unwrap(), "b.example".parse().unwrap());
        let mut known = KnownRooms::default();
        known.begin_round(vec![room_head(1, 1)], BTreeMap::new());
        assert_eq!(known.rooms_without_key(&b)[&a], [room_head(1, 1).room]);
        let (room, secret) = key(&room_head(1, 1));
        known.add_key(room, secret.clone());
        assert!(known.rooms_without_key(&b).is_empty());
        for round in 1..=MAX_SILENT_ROUNDS {
            assert!(known.rooms_without_key(&b).is_empty(), "{round}");
            known.begin_round(vec![room_head(1, 1)], BTreeMap::from([(room, secret.clone())]));
        }
        assert_eq!(known.rooms_without_key(&b)[&a], [room]);
        assert!(known.rooms_without_key(&a).is_empty(), "the hub has its own");
    }
}
