//! A model of a client: its state, and what it does with deliveries, commits and removals.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::content::{Card, Chain, Claim, Content, GroupInfo, Input, Message, TextNo, Welcome};
use super::counts::Counts;
use super::moves::{LookUp, Reentry};
use super::successors::Succession;
use crate::sim::identities::{DeviceNo, PersonNo, RoomNo, home, leaf, person_of};
use crate::sim::items::Change;
use crate::sim::plan::Mutation;

/// What a device shows to its user.
#[derive(Debug, Clone, Copy)]
pub(super) enum Line {
    Text(TextNo),
    LateText(TextNo),
    Removal(PersonNo),
    Readmission,
    Rival,
}

#[derive(Default)]
pub(super) struct Member {
    pub(super) person: PersonNo,
    pub(super) mutation: Option<Mutation>,
    /// Best known chain of each account.
    pub(super) chains: Vec<Chain>,
    /// Addresses at which a better chain may be found.
    pub(super) wanted_chains: BTreeSet<DeviceNo>,
    pub(super) rooms: BTreeMap<RoomNo, GroupInfo>,
    /// Rooms of which the device has MLS state, each with the first epoch that it can decrypt.
    pub(super) joined: BTreeMap<RoomNo, u64>,
    pub(super) followed: BTreeMap<RoomNo, Succession>,
    pub(super) current: RoomNo,
    /// The last room that the device has founded at its present home.
    pub(super) founded: Option<RoomNo>,
    /// Invitations that wait for the user.
    pub(super) offers: Vec<Welcome>,
    /// Deliveries that wait until their room is joined.
    pub(super) early: Vec<Input>,
    pub(super) awaited: BTreeSet<PersonNo>,
    pub(super) removed: BTreeSet<PersonNo>,
    /// Removals that the user has requested. They are repeated in each current room.
    pub(super) unwanted: BTreeSet<PersonNo>,
    pub(super) claims: BTreeSet<Claim>,
    pub(super) reentry: Option<Reentry>,
    pub(super) cards: Vec<(PersonNo, Card)>,
    pub(super) counts: Counts,
    pub(super) drafts: VecDeque<TextNo>,
    pub(super) outbox: VecDeque<Content>,
    pub(super) lines: Vec<Line>,
}

impl Member {
    pub(super) fn leaf(&self) -> DeviceNo {
        self.address(self.person)
    }

    /// Returns the leaf of a person at their last known home.
    pub(super) fn address(&self, person: PersonNo) -> DeviceNo {
        leaf(person, *self.chains[person].last().expect("an account has a home"))
    }

    pub(super) fn room(&self) -> &GroupInfo {
        &self.rooms[&self.current]
    }

    pub(super) fn is_removed(&self) -> bool {
        self.removed.contains(&self.person)
    }

    pub(super) fn is_active(&self) -> bool {
        self.joined.contains_key(&self.current) && !self.is_removed()
    }

    pub(super) fn has_bug(&self, mutation: Mutation) -> bool {
        self.mutation == Some(mutation)
    }

    pub(super) fn belongs(&self, person: PersonNo) -> bool {
        !self.removed.contains(&person)
            && (self.awaited.contains(&person) || self.room().leaf_of(person).is_some())
    }

    /// Returns a removed person who is in the current room.
    pub(super) fn returned(&self) -> Option<PersonNo> {
        self.room().people().find(|person| self.removed.contains(person))
    }

    pub(super) fn handle(&mut self, input: Input) {
        match input {
            _ if self.is_removed() => {}
            Input::Decided { room, .. } | Input::Message(Message { room, .. })
                if !self.joined.contains_key(&room) =>
            {
                self.early.push(input)
            }
            Input::Created(room) => {
                self.joined.insert(room, 0);
            }
            Input::Welcome(welcome) => self.handle_welcome(welcome),
            Input::Decided { room, epoch, change } => self.handle_commit(room, epoch, &change),
            Input::Message(message) => self.handle_message(message),
            Input::Card(card) => {
                self.claims.extend(card.claim);
                self.wanted_chains.insert(card.moved);
            }
            Input::Restored(relay) => {
                if self.room().leaves.iter().any(|leaf| home(*leaf) == relay)
                    && !self.has_bug(Mutation::NoMarkerAfterRestore)
                {
                    self.counts.compare();
                }
            }
        }
    }

    /// Returns the next message, encrypted for the current room.
    pub(super) fn poll_message(&mut self) -> Option<Message> {
        if !self.is_active() || self.returned().is_some() && !self.has_bug(Mutation::WriteToTheRemoved) {
            return None;
        }
        if self.outbox.is_empty() {
            self.queue_repairs();
        }
        let content = match self.outbox.pop_front() {
            Some(Content::Text(text)) if text.count.room != self.current => {
                self.stamp(text.words, Some(text))
            }
            Some(content) => content,
            None => {
                let words = self.drafts.pop_front()?;
                self.stamp(words, None)
            }
        };
        Some(Message { author: self.person, room: self.current, epoch: self.room().epoch, content })
    }

    /// Returns the commit that the current room needs from this device, with its Welcome.
    pub(super) fn poll_commit(&mut self, look_up: LookUp<'_>, nonce: u32) -> Option<(Change, Welcome)> {
        let mut info = self.room().clone();
        let mut change = Change { committer: self.leaf(), adds: Vec::new(), removes: Vec::new(), nonce };
        for old in info.leaves.iter().copied() {
            let person = person_of(old);
            let may_remove = info.may_remove(self.person, person);
            if self.removed.contains(&person) || self.unwanted.contains(&person) {
                change.removes.extend(may_remove.then_some(old));
            } else if self.is_former(old)
                && let Some(new) = self.claim_key(person, look_up)
                && (may_remove || self.claims.contains(&Claim { room: self.current, old, new }))
            {
                change.removes.push(old);
                change.adds.push(new);
            }
        }
        for person in self.awaited.clone() {
            if self.unwanted.contains(&person) {
                self.note_removal(person);
                self.outbox.push_back(Content::Removed(person));
            } else if self.founded == Some(self.current) {
                change.adds.extend(self.claim_key(person, look_up));
            }
        }
        if change.adds.is_empty() && change.removes.is_empty() {
            return None;
        }
        info.apply(&change);
        Some((change, Welcome { room: self.current, inviter: self.person, info, way: self.way() }))
    }

    fn handle_commit(&mut self, room: RoomNo, epoch: u64, change: &Change) {
        // A restored relay delivers commits again.
        let Some(info) = self.rooms.get_mut(&room).filter(|info| info.epoch == epoch) else { return };
        info.apply(change);
        for person in change.removes.iter().copied().map(person_of) {
            if self.rooms[&room].leaf_of(person).is_none()
                && self.room().may_remove(person_of(change.committer), person)
            {
                self.note_removal(person);
            }
        }
        self.wanted_chains.extend(&change.adds);
        if room == self.current && !change.adds.is_empty() {
            self.awaited.retain(|person| self.rooms[&room].leaf_of(*person).is_none());
            change.adds.iter().for_each(|leaf| self.tell_founder(person_of(*leaf)));
            if !self.has_bug(Mutation::NoMarkerAfterReturn) {
                self.counts.compare();
            }
        }
    }

    fn handle_message(&mut self, Message { author, room, epoch, content }: Message) {
        let is_current = room == self.current;
        if epoch < self.joined[&room] || !is_current && !self.belongs(author) {
            return;
        }
        match content {
            Content::Text(text) => self.take_text(text, Line::Text),
            Content::Marker(newest) => self.counts.take_marker(author, &newest),
            Content::Gaps(gaps) if is_current && self.belongs(author) => self.answer(author, gaps),
            Content::Again { to, gap, texts } if to == self.person => self.take_answer(&gap, texts),
            Content::Awaited(rest) if is_current && self.founder() == Some(author) => {
                self.awaited.retain(|person| rest.contains(person));
            }
            Content::Removed(person) if person != self.person && self.room().may_remove(author, person) => {
                self.note_removal(person)
            }
            _ => {}
        }
    }

    fn note_removal(&mut self, person: PersonNo) {
        self.awaited.remove(&person);
        if self.removed.insert(person) {
            self.lines.push(Line::Removal(person));
        }
    }
}
