//! Rooms: creation, joining, and the change from one epoch to the next.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use posthouse_relay::rules::room::Roster;

use super::lanes::Sent;
use super::{Delivery, Fact, LanePosition, Outcome, Store, TxContext};
use crate::sim::identities::{DeviceNo, RelayNo, RoomNo, device_no, home, identities, relay_no};
use crate::sim::items::{Change, SignedDecision, decided_item, end_item, welcome_item};
use crate::sim::plan::Mutation;

#[derive(Debug, Clone)]
pub(crate) struct Room {
    pub(crate) hub: RelayNo,
    pub(crate) epoch: u64,
    /// Whether this relay has members in the room, or is its hub.
    pub(crate) active: bool,
    /// Rosters of the epochs in which this relay took part.
    pub(crate) rosters: BTreeMap<u64, Arc<Roster>>,
    /// The decision that ended each epoch.
    pub(crate) log: BTreeMap<u64, SignedDecision>,
}

impl Room {
    pub(crate) fn current(&self) -> Arc<Roster> {
        self.rosters.get(&self.epoch).cloned().unwrap_or_default()
    }

    /// Returns whether a relay had members in the room in an epoch.
    pub(crate) fn had(&self, relay: RelayNo, epoch: u64) -> bool {
        self.rosters.get(&epoch).is_some_and(|roster| roster.has_relay(&identities().domains[relay]))
    }
}

/// A commit that ends an epoch.
pub(crate) struct Advance<'a> {
    pub(crate) decision: &'a SignedDecision,
    pub(crate) invited: &'a [DeviceNo],
    pub(crate) place: Option<LanePosition>,
    /// Whether this relay is the hub, which sends the decision to the others.
    pub(crate) hub: bool,
}

/// Result of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Done,
    /// The room already has another epoch.
    Moved,
    /// The lane's cursor has already passed the item.
    Repeat,
}

fn devices(roster: &Roster, relay: RelayNo) -> Vec<DeviceNo> {
    roster.mailboxes(&identities().domains[relay]).iter().map(device_no).collect()
}

impl Store {
    pub(super) fn create_room(
        &mut self,
        room: RoomNo,
        founder: DeviceNo,
        context: &mut TxContext,
    ) -> Outcome {
        let roster: Roster = [identities().devices[founder].clone()].into_iter().collect();
        let rosters = BTreeMap::from([(0, Arc::new(roster))]);
        self.rooms
            .insert(room, Room { hub: self.own, epoch: 0, active: true, rosters, log: BTreeMap::new() });
        self.deliver(founder, Delivery::Welcome { room, epoch: 0 }, context);
        Outcome::Done
    }

    pub(super) fn decide(
        &mut self,
        from: RelayNo,
        no: RoomNo,
        epoch: u64,
        change: &Change,
        context: &mut TxContext,
    ) -> Outcome {
        let Some(room) = self.rooms.get(&no).filter(|room| room.hub == self.own) else {
            return Outcome::Stale(None);
        };
        let roster = room.current();
        let committer = &identities().devices[change.committer];
        if !roster.has(&committer.mailbox(), &identities().domains[from]) {
            return Outcome::Stale(None);
        }
        if epoch != room.epoch {
            let logged = room.log.get(&epoch).cloned().map(Box::new);
            return match logged {
                Some(decision) if decision.change == *change => Outcome::Decided(decision),
                logged => Outcome::Stale(logged),
            };
        }
        // Devices base their proposals on what they know. A commit that contradicts the roster is
        // not decided.
        let entry = |n: &DeviceNo| &identities().devices[*n];
        let absurd = change.adds.iter().any(|n| roster.entry(&entry(n).device).is_some())
            || change.removes.iter().any(|n| roster.entry(&entry(n).device).is_none());
        if absurd {
            return Outcome::Stale(None);
        }
        let decision = SignedDecision::sign(self.own, no, epoch, change);
        let advance = Advance { decision: &decision, invited: &change.adds, place: None, hub: true };
        self.advance(&advance, context);
        context.facts.push(Fact::Decided { room: no, epoch, change: change.clone() });
        Outcome::Decided(Box::new(decision))
    }

    pub(super) fn advance(&mut self, advance: &Advance<'_>, context: &mut TxContext) -> Step {
        let SignedDecision { room: no, epoch, change, .. } = advance.decision;
        let Some(room) = self.rooms.get(no).filter(|room| room.active && room.epoch == *epoch) else {
            return Step::Moved;
        };
        let (old, hub) = (room.current(), room.hub);
        if !self.pass(advance.place, context) {
            return Step::Repeat;
        }
        let new = Arc::new(change.apply(&old));
        let stays = new.has_relay(self.domain()) || hub == self.own;
        let Some(room) = self.rooms.get_mut(no) else { return Step::Moved };
        (room.epoch, room.active) = (epoch + 1, stays);
        room.log.insert(*epoch, advance.decision.clone());
        if stays {
            room.rosters.insert(epoch + 1, Arc::clone(&new));
        }
        self.tell_decided(advance, &old, &new, context);
        self.invite(*no, *epoch + 1, advance.invited, context);
        self.end_epoch(*no, *epoch, hub, &old, context);
        self.release(*no, epoch + 1, context);
        Step::Done
    }

    fn tell_decided(&mut self, advance: &Advance<'_>, old: &Roster, new: &Roster, context: &mut TxContext) {
        let SignedDecision { room, epoch, change, .. } = advance.decision;
        if !context.is(Mutation::DecisionBeforeState) || advance.hub {
            for device in devices(old, self.own) {
                let decided = Delivery::Decided { room: *room, epoch: *epoch, change: change.clone() };
                self.deliver(device, decided, context);
            }
        }
        if !advance.hub {
            return;
        }
        let (own, sent) = (self.domain(), Sent { room: *room, submitter: None, received: context.now });
        let welcomed: BTreeSet<RelayNo> =
            change.adds.iter().map(|device| home(*device)).filter(|relay| *relay != self.own).collect();
        let told = old.other_relays(own).into_iter().chain(new.other_relays(own));
        let told: BTreeSet<RelayNo> = told.map(|relay| relay_no(&relay)).collect();
        let item = decided_item(advance.decision, own);
        for relay in told.difference(&welcomed) {
            self.send(*relay, &item, sent, context);
        }
        for relay in welcomed {
            let invited: Vec<DeviceNo> =
                change.adds.iter().copied().filter(|device| home(*device) == relay).collect();
            self.send(relay, &welcome_item(advance.decision, own, &invited, new), sent, context);
        }
    }

    /// Planted bug: delivers a decision in a transaction of its own, before it is applied.
    pub(super) fn tell_early(&mut self, decision: &SignedDecision, context: &mut TxContext) -> Outcome {
        let standing =
            self.rooms.get(&decision.room).filter(|room| room.active && room.epoch == decision.epoch);
        if let Some(roster) = standing.map(Room::current) {
            for device in devices(&roster, self.own) {
                let (room, epoch, change) = (decision.room, decision.epoch, decision.change.clone());
                self.deliver(device, Delivery::Decided { room, epoch, change }, context);
            }
        }
        Outcome::Done
    }

    fn invite(&mut self, room: RoomNo, epoch: u64, invited: &[DeviceNo], context: &mut TxContext) {
        let own = self.own;
        for device in invited.iter().filter(|device| home(**device) == own) {
            // A ticket permits one Welcome, which may arrive from two sources.
            if !self.welcomed.insert((room, epoch, *device)) {
                continue;
            }
            self.deliver(*device, Delivery::Welcome { room, epoch }, context);
        }
    }

    /// Reports that this relay will send no more messages of an epoch. This follows its last
    /// message, because from this transaction on it accepts none of that epoch.
    fn end_epoch(&mut self, room: RoomNo, epoch: u64, hub: RelayNo, old: &Roster, context: &mut TxContext) {
        if !old.has_relay(self.domain()) {
            // A hub may order rooms without having members in them.
            return;
        }
        for device in devices(old, self.own) {
            self.deliver(device, Delivery::EpochEnd { room, origin: self.own, epoch }, context);
        }
        let item = end_item(room, &identities().domains[hub], epoch);
        let sent = Sent { room, submitter: None, received: context.now };
        for relay in old.other_relays(self.domain()) {
            self.send(relay_no(&relay), &item, sent, context);
        }
    }

    pub(super) fn adopt(
        &mut self,
        decision: &SignedDecision,
        hub: RelayNo,
        invited: &[DeviceNo],
        roster: &[DeviceNo],
        place: LanePosition,
        context: &mut TxContext,
    ) -> Step {
        if self.rooms.get(&decision.room).is_some_and(|room| room.active) {
            return Step::Moved;
        }
        if !self.pass(Some(place), context) {
            return Step::Repeat;
        }
        let epoch = decision.epoch + 1;
        if self.rooms.get(&decision.room).is_some_and(|room| room.epoch >= epoch) {
            // This relay already learned of the epoch from the hub, and all local members have left
            // since.
            self.invite(decision.room, epoch, invited, context);
            return Step::Done;
        }
        let roster: Roster = roster.iter().map(|n| identities().devices[*n].clone()).collect();
        let new = || Room { hub, epoch, active: true, rosters: BTreeMap::new(), log: BTreeMap::new() };
        let room = self.rooms.entry(decision.room).or_insert_with(new);
        (room.hub, room.epoch, room.active) = (hub, epoch, true);
        room.rosters.insert(epoch, Arc::new(roster));
        room.log.insert(decision.epoch, decision.clone());
        self.invite(decision.room, epoch, invited, context);
        self.release(decision.room, epoch, context);
        Step::Done
    }

    pub(super) fn invited(
        &mut self,
        decision: &SignedDecision,
        invited: &[DeviceNo],
        place: LanePosition,
        context: &mut TxContext,
    ) -> Step {
        if !self.pass(Some(place), context) {
            return Step::Repeat;
        }
        self.invite(decision.room, decision.epoch + 1, invited, context);
        Step::Done
    }
}
