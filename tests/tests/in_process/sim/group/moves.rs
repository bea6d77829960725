//! A member's own move, and what it learns of the moves of others ("Moves" in spec/moving.md).

use std::cmp::Reverse;

use posthouse_spec::room::Role;

use super::content::{Card, Chain, Claim, GroupInfo};
use super::member::Member;
use crate::sim::identities::{DeviceNo, PersonNo, RelayNo, home, leaf, person_of};

/// First delay before further members get a card, in milliseconds. It doubles with each attempt.
const FIRST_WAIT_MS: u64 = 15_000;
/// Number of members who get a card in one attempt.
const ASKED_AT_ONCE: usize = 4;

/// Asks the relay of an address for the account's chain. Returns `None` if it cannot be reached.
pub(super) type LookUp<'a> = &'a dyn Fn(DeviceNo) -> Option<Chain>;

/// Attempts of a moved device to get back into its current room.
#[derive(Debug, Default)]
pub(super) struct Reentry {
    attempts: usize,
    due: u64,
}

impl Member {
    /// Changes the home, which costs all MLS state and the open invitations.
    pub(super) fn move_to(&mut self, relay: RelayNo) {
        for person in 0..self.chains.len() {
            // Other users of the former relay may have come to the same one.
            if home(self.address(person)) == home(self.leaf()) {
                self.wanted_chains.insert(leaf(person, relay));
            }
        }
        self.chains[self.person].push(relay);
        self.joined.clear();
        self.offers.clear();
        self.early.clear();
        (self.founded, self.reentry) = (None, Some(Reentry::default()));
    }

    /// Returns whether the group follows this member's move by a successor.
    pub(super) fn takes_group_along(&self) -> bool {
        let hub = self.room().hub;
        self.room().roles[self.person] == Role::Owner
            && hub != home(self.leaf())
            && self.chains[self.person].contains(&hub)
    }

    /// Returns whether this owner sees another one who has moved and is not back. If their claim is for
    /// another room, nobody may replace their leaf, and only a successor lets them in.
    pub(super) fn misses_an_owner(&self) -> bool {
        let is_owner = |person: PersonNo| self.room().roles[person] == Role::Owner;
        let is_stranded = |old: &DeviceNo| {
            let claim = Claim { room: self.current, old: *old, new: self.address(person_of(*old)) };
            is_owner(person_of(*old)) && self.is_former(*old) && !self.claims.contains(&claim)
        };
        self.is_active()
            && self.founder().is_some()
            && is_owner(self.person)
            && self.room().leaves.iter().any(is_stranded)
    }

    /// Returns whether a leaf is known to be from before a move.
    pub(super) fn is_former(&self, leaf: DeviceNo) -> bool {
        leaf != self.address(person_of(leaf)) && self.chains[person_of(leaf)].contains(&home(leaf))
    }

    /// Queues the `readmit` cards that are due.
    pub(super) fn ask_for_readmission(&mut self, now: u64) {
        let Some(reentry) = self.reentry.as_mut().filter(|reentry| reentry.due <= now) else { return };
        let asked = reentry.attempts * ASKED_AT_ONCE;
        *reentry = Reentry { attempts: reentry.attempts + 1, due: now + (FIRST_WAIT_MS << reentry.attempts) };
        let claim =
            self.room().leaf_of(self.person).map(|old| Claim { room: self.current, old, new: self.leaf() });
        let card = Card { moved: self.leaf(), claim };
        // Awaited members count, because all who have arrived in a successor may be gone with its hub.
        let mut others: Vec<PersonNo> =
            (0..self.chains.len()).filter(|person| *person != self.person && self.belongs(*person)).collect();
        others.sort_by_key(|person| Reverse(self.room().roles[*person]));
        let next = others.iter().cycle().skip(asked).take(ASKED_AT_ONCE.min(others.len()));
        self.cards.extend(next.map(|person| (*person, card)));
    }

    pub(super) fn fetch_chains(&mut self, look_up: LookUp<'_>) {
        for address in std::mem::take(&mut self.wanted_chains) {
            match look_up(address) {
                Some(chain) => self.take_chain(person_of(address), chain),
                None => {
                    self.wanted_chains.insert(address);
                }
            }
        }
    }

    /// Claims a key package at a person's last known home. A former home answers with the chain.
    pub(super) fn claim_key(&mut self, person: PersonNo, look_up: LookUp<'_>) -> Option<DeviceNo> {
        let address = self.address(person);
        self.take_chain(person, look_up(address)?);
        (address == self.address(person)).then_some(address)
    }

    /// Tells the founder of the current room where a member has moved who is awaited, or who was
    /// invited at a former home.
    pub(super) fn tell_founder(&mut self, person: PersonNo) {
        let is_stale = |room: &GroupInfo| {
            room.leaf_of(person).is_some_and(|leaf| self.is_former(leaf) && !room.acted.contains(&leaf))
        };
        if (self.awaited.contains(&person) || self.rooms.get(&self.current).is_some_and(is_stale))
            && self.chains[person].len() > 1
            && let Some(founder) = self.founder().filter(|founder| *founder != self.person)
        {
            self.cards.push((founder, Card { moved: self.address(person), claim: None }));
        }
    }

    fn take_chain(&mut self, person: PersonNo, chain: Chain) {
        if chain.len() > self.chains[person].len() {
            self.chains[person] = chain;
            self.tell_founder(person);
            // Earlier cards may have gone to the former home.
            if let Some(reentry) = &mut self.reentry {
                *reentry = Reentry::default();
            }
        }
    }
}
