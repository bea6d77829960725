//! Founding and following successors, and the choice of the current room ("Successors" in
//! spec/moving.md).

use std::cmp::Reverse;

use posthouse_spec::room::Role;

use super::content::{Content, GroupInfo, Way, Welcome};
use super::member::{Line, Member};
use crate::sim::identities::{PersonNo, RoomNo};
use crate::sim::plan::Mutation;

/// The record `successor/ROOM`.
#[derive(Debug, Clone)]
pub(super) struct Succession {
    founder: PersonNo,
    way: Way,
}

/// Returns the role of a successor's founder. It is part of the id, so that devices agree on it
/// whichever rooms they have seen.
pub(super) fn rank(room: RoomNo) -> Role {
    [Role::Member, Role::Admin, Role::Owner][room % 3]
}

impl Member {
    /// Founds a successor of the current room at the own relay.
    pub(super) fn found(&mut self, room: RoomNo) {
        let mut roles = self.room().roles.clone();
        roles[self.person] = Role::Owner;
        self.rooms.insert(room, GroupInfo::new(self.leaf(), roles));
        let way = [self.way(), vec![room]].concat();
        self.followed.insert(room, Succession { founder: self.person, way });
        self.founded = Some(room);
        self.relink(room);
    }

    pub(super) fn founder(&self) -> Option<PersonNo> {
        self.followed.get(&self.current).map(|succession| succession.founder)
    }

    /// Returns the way to the current room.
    pub(super) fn way(&self) -> Way {
        self.followed.get(&self.current).map_or_else(Way::new, |succession| succession.way.clone())
    }

    pub(super) fn handle_welcome(&mut self, welcome: Welcome) {
        self.wanted_chains.extend(&welcome.info.leaves);
        self.offers.push(welcome);
    }

    /// Joins the rooms that need no question, and those of inviters with at least this role.
    pub(super) fn follow(&mut self, least: Role) {
        for welcome in std::mem::take(&mut self.offers) {
            if self.joined.contains_key(&welcome.room) {
                continue;
            }
            if self.rooms.contains_key(&welcome.room) {
                self.lines.push(Line::Readmission);
                self.join(welcome);
            } else if welcome.way.is_empty() {
                self.join(welcome);
            } else if self.room().roles[welcome.inviter] < least {
                self.offers.push(welcome);
            } else if self.belongs(welcome.inviter) {
                let succession = Succession { founder: welcome.inviter, way: welcome.way.clone() };
                self.lines.extend((!welcome.way.starts_with(&self.way())).then_some(Line::Rival));
                self.followed.insert(welcome.room, succession);
                self.join(welcome);
            }
        }
    }

    fn join(&mut self, Welcome { room, info, .. }: Welcome) {
        self.joined.insert(room, info.epoch);
        self.rooms.insert(room, info);
        self.relink(room);
        if room == self.current {
            self.awaited.retain(|person| self.rooms[&room].leaf_of(*person).is_none());
            self.reentry = None;
            self.counts.compare();
        }
        for input in std::mem::take(&mut self.early) {
            self.handle(input);
        }
    }

    /// Determines the current room again, after the device has entered `newest`.
    fn relink(&mut self, newest: RoomNo) {
        let steps = |room: &RoomNo| -> Vec<_> {
            self.followed[room].way.iter().map(|step| (rank(*step), Reverse(*step))).collect()
        };
        let best = self.followed.keys().copied().max_by_key(steps);
        let best = best.filter(|_| !self.has_bug(Mutation::LastSuccessorWins)).unwrap_or(newest);
        if best == self.current {
            return;
        }
        self.awaited.extend(self.rooms[&self.current].people());
        self.awaited
            .retain(|person| !self.removed.contains(person) && self.rooms[&best].leaf_of(*person).is_none());
        (self.current, self.reentry) = (best, None);
        // Statements and answers are bound to their room.
        self.outbox.retain(|content| matches!(content, Content::Text(_)));
        self.counts.compare();
        for person in 0..self.chains.len() {
            self.tell_founder(person);
        }
    }
}
