//! What users and operators do: at random while the faults last, and whenever a client needs them.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::room::Role;

use super::connection::{Connection, send_card};
use super::content::{Card, Chain, GroupInfo, Message, Welcome};
use super::laws::{Laws, ONE_ROOM};
use super::member::Member;
use super::successors::rank;
use crate::sim::devices::SimulatedDevice;
use crate::sim::identities::{
    DeviceNo, MAX_PEOPLE, PersonNo, ROOM_IDS, RelayNo, RoomNo, device_no, home, identities, leaf, person_of,
};
use crate::sim::rng::Rng;
use crate::sim::simulation::{Event, Simulation};
use crate::sim::store::{Delivery, Mailbox, TxContext};

/// Interval at which devices retry and users look at them, in milliseconds.
const TICK_MS: u64 = 2_000;
/// Time for which users bear a group that does not work, in milliseconds.
const PATIENCE_MS: u64 = 90_000;
/// Minimum time for which an owner waits for the claim of another one, in milliseconds.
const CLAIM_WAIT_MS: u64 = 20_000;
/// Time without traffic after which the final state is checked, in milliseconds.
const REST_MS: u64 = 3 * PATIENCE_MS;
/// Number of owners and admins. They are the first people; only they found successors at random,
/// and only the others are removed: a founder whose removal only some have seen splits the group.
const ADMINS: usize = 3;
const FIRST_ROOM: RoomNo = 0;

#[derive(Debug, Clone, Copy)]
pub(crate) enum GroupEvent {
    Tick,
    Say(PersonNo),
    Move(PersonNo),
    Found(PersonNo),
    Remove { by: PersonNo, person: PersonNo },
    Partition(PersonNo),
    Restore(RelayNo),
    Die(RelayNo),
    Call(PersonNo),
}

#[derive(Default)]
pub(crate) struct Group {
    pub(super) members: Vec<Member>,
    pub(super) connections: [Connection; MAX_PEOPLE],
    /// Plaintexts, by the numbers that relays carry.
    pub(super) messages: Vec<Message>,
    pub(super) welcomes: Vec<Welcome>,
    /// The chain that the relay of each address has.
    pub(super) directory: BTreeMap<DeviceNo, Chain>,
    pub(super) laws: Laws,
    /// Last time at which anything was on its way.
    pub(super) busy_at: u64,
    /// Time for which each user has seen that the group does not work, in milliseconds.
    waited: [u64; MAX_PEOPLE],
    unused_rooms: Vec<RoomNo>,
    /// Former addresses, each with a device that their relay has yet to tell of the move.
    news: BTreeSet<(DeviceNo, DeviceNo)>,
    is_over: bool,
}

impl Group {
    /// Registers the people, lets the first one found the group, and plans all events.
    pub(crate) fn begin(sim: &mut Simulation) -> Self {
        let people = ADMINS + 1 + sim.rng.below(MAX_PEOPLE - ADMINS);
        let chains: Vec<Chain> = (0..people).map(|_| vec![sim.rng.below(sim.relays.len())]).collect();
        let mut group = Self { unused_rooms: (FIRST_ROOM + 1..ROOM_IDS).collect(), ..Self::default() };
        sim.devices.resize_with(identities().devices.len(), SimulatedDevice::new);
        for relay in 0..sim.relays.len() {
            sim.relays[relay].disk.mailboxes =
                (0..people).map(|person| (leaf(person, relay), Mailbox::default())).collect();
            sim.greet(relay);
        }
        for person in 0..people {
            group.members.push(Member {
                person,
                mutation: sim.plan.mutation,
                chains: chains.clone(),
                ..Member::default()
            });
            group.register(sim, person);
        }
        let mut roles = vec![Role::Member; people];
        roles[..ADMINS].fill(Role::Admin);
        roles[..=sim.rng.below(2)].fill(Role::Owner);
        let founder = &mut group.members[0];
        let info = GroupInfo::new(founder.leaf(), roles);
        founder.rooms.insert(FIRST_ROOM, info);
        (founder.founded, founder.awaited) = (Some(FIRST_ROOM), (1..people).collect());
        plan_events(sim, people);
        group
    }

    pub(crate) fn uses(&self, leaf: DeviceNo) -> bool {
        self.members[person_of(leaf)].leaf() == leaf
    }

    pub(crate) fn any_leaf(&self, rng: &mut Rng) -> DeviceNo {
        self.members[rng.below(self.members.len())].leaf()
    }

    pub(crate) fn is_over(&self) -> bool {
        self.is_over
    }

    pub(crate) fn figures(&self) -> BTreeMap<&'static str, u64> {
        self.laws.figures.clone()
    }

    pub(crate) fn handle_event(&mut self, sim: &mut Simulation, event: GroupEvent) {
        match event {
            GroupEvent::Tick => self.tick(sim),
            GroupEvent::Say(person) => self.members[person].drafts.push_back(self.laws.write(person)),
            GroupEvent::Move(person) => self.move_account(sim, person),
            GroupEvent::Found(person) => self.found(sim, person, "successors at random"),
            GroupEvent::Remove { by, person } => {
                self.members[by].unwanted.insert(person);
            }
            GroupEvent::Partition(person) => sim.partition(home(self.members[person].leaf())),
            GroupEvent::Restore(relay) => self.restore(sim, relay),
            GroupEvent::Call(person) => self.call(sim, person),
            GroupEvent::Die(relay) => self.die(sim, relay),
        }
        (0..self.members.len()).for_each(|person| self.work(sim, person));
    }

    fn register(&mut self, sim: &mut Simulation, person: PersonNo) {
        let member = &self.members[person];
        self.directory.insert(member.leaf(), member.chains[person].clone());
        sim.after(1, Event::Connect { device: member.leaf() });
    }

    fn found(&mut self, sim: &mut Simulation, person: PersonNo, reason: &'static str) {
        let member = &mut self.members[person];
        let role = member.room().roles[person];
        let ids: Vec<RoomNo> = self.unused_rooms.iter().copied().filter(|room| rank(*room) == role).collect();
        let Some(room) = sim.rng.pick(&ids).copied() else {
            return sim.broke(ONE_ROOM, "the successors do not end".to_owned());
        };
        self.unused_rooms.retain(|unused| *unused != room);
        sim.trace
            .line(sim.now, || format!("p{person} founds room {room} after {}: {reason}", member.current));
        member.found(room);
        self.waited[person] = 0;
        self.laws.count(reason);
    }

    fn move_account(&mut self, sim: &mut Simulation, person: PersonNo) {
        let member = &mut self.members[person];
        let is_new = |relay: &RelayNo| !sim.relays[*relay].dead && !member.chains[person].contains(relay);
        let relays: Vec<RelayNo> = (0..sim.relays.len()).filter(is_new).collect();
        let old = member.leaf();
        // The last unused relay is kept for the death of the present one.
        if relays.len() < 2 && !sim.relays[home(old)].dead || member.is_removed() {
            return;
        }
        let Some(relay) = sim.rng.pick(&relays).copied() else { return };
        if !sim.relays[relay].up {
            return sim.after(TICK_MS, Event::Group(GroupEvent::Move(person)));
        }
        sim.trace.line(sim.now, || format!("p{person} moves from r{} to r{relay}", home(old)));
        member.move_to(relay);
        sim.disconnect(old, 0);
        self.take_back(person);
        self.register(sim, person);
        self.laws.count("moves");
        sim.after(2 * PATIENCE_MS, Event::Group(GroupEvent::Call(person)));
        self.busy_at = sim.now;
        if sim.relays[home(old)].up {
            self.tell_former_relay(sim, old);
        }
        if self.members[person].takes_group_along() {
            self.found(sim, person, "successors of owners who moved");
        }
    }

    /// Gives the chain to a former home, which tells the devices that share a room with the account.
    fn tell_former_relay(&mut self, sim: &mut Simulation, old: DeviceNo) {
        let member = &self.members[person_of(old)];
        self.directory.insert(old, member.chains[member.person].clone());
        let entry = &identities().devices[old];
        let rosters = sim.relays[home(old)].disk.rooms.values().map(|room| room.current());
        let rosters: Vec<_> = rosters.filter(|roster| roster.has(&entry.mailbox(), &entry.home)).collect();
        for device in
            rosters.iter().flat_map(|roster| roster.entries()).map(|entry| device_no(&entry.mailbox()))
        {
            self.news.insert((old, device));
        }
    }

    /// Lets a person give their address by other means to those who have moved too. If neither former
    /// relay leads to the new one, their devices cannot find each other.
    fn call(&mut self, sim: &Simulation, person: PersonNo) {
        let is_untraceable = |member: &Member| {
            let chain = &member.chains[member.person];
            chain[..chain.len() - 1].iter().any(|relay| {
                sim.relays[*relay].dead || self.directory[&leaf(member.person, *relay)].last() == Some(relay)
            })
        };
        let address = self.members[person].leaf();
        if !is_untraceable(&self.members[person]) {
            return;
        }
        for other in
            self.members.iter_mut().filter(|other| is_untraceable(other) && other.address(person) != address)
        {
            other.wanted_chains.insert(address);
            self.laws.count("addresses given by users");
        }
    }

    fn restore(&mut self, sim: &mut Simulation, relay: RelayNo) {
        sim.restore(relay);
        let disk = &mut sim.relays[relay].disk;
        // The notices get their positions after the start, so they do not count as pushed.
        disk.mailboxes.values_mut().for_each(Mailbox::restart);
        for person in 0..self.members.len() {
            disk.deliver(
                leaf(person, relay),
                Delivery::Restored { room: FIRST_ROOM, relay },
                &mut TxContext::new(0, 0, None),
            );
        }
        if !sim.relays[relay].dead {
            self.laws.count("restores");
        }
    }

    fn die(&mut self, sim: &mut Simulation, relay: RelayNo) {
        sim.trace.line(sim.now, || format!("r{relay} dies"));
        sim.crash(relay);
        sim.relays[relay].dead = true;
        self.laws.count("dead relays");
        for member in self.members.iter().filter(|member| home(member.leaf()) == relay) {
            // Some never come back, but one owner does.
            if member.person == 0 || sim.rng.chance(800) {
                let later = sim.rng.between(500, 30_000);
                sim.after(later, Event::Group(GroupEvent::Move(member.person)));
            }
        }
    }

    fn tick(&mut self, sim: &mut Simulation) {
        self.news.retain(|(moved, device)| {
            !send_card(sim, home(*moved), *device, Card { moved: *moved, claim: None })
        });
        for person in 0..self.members.len() {
            if sim.devices[self.members[person].leaf()].socket.is_some() && !self.members[person].is_removed()
            {
                self.attend(sim, person);
            }
        }
        let mut lanes = sim.relays.iter().filter(|relay| !relay.dead).flat_map(|relay| &relay.disk.lanes);
        if sim.now < sim.plan.quiet_at
            || lanes.any(|(key, lane)| !sim.relays[key.peer].dead && !lane.rows.is_empty())
        {
            self.busy_at = sim.now;
        }
        self.is_over = sim.now > self.busy_at + REST_MS;
        if self.is_over {
            self.laws.check_end(sim, &self.members);
        }
        sim.after(TICK_MS, Event::Group(GroupEvent::Tick));
    }

    /// Does what takes a user or a long wait. It depends only on the own device and its relay.
    fn attend(&mut self, sim: &mut Simulation, person: PersonNo) {
        let member = &mut self.members[person];
        if !member.offers.is_empty() && sim.rng.chance(300) {
            member.follow(Role::Member);
            // This text races with the removal of anybody whom the successor has brought back.
            member.drafts.push_back(self.laws.write(person));
        }
        let is_hub_silent = !sim.reaches(home(member.leaf()), member.room().hub);
        let is_stuck =
            is_hub_silent || member.misses_an_owner() || !member.is_active() || member.returned().is_some();
        self.waited[person] = if is_stuck { self.waited[person] + TICK_MS } else { 0 };
        if member.misses_an_owner()
            && self.waited[person] >= sim.rng.between(CLAIM_WAIT_MS, 2 * CLAIM_WAIT_MS)
        {
            return self.found(sim, person, "successors for owners who were left behind");
        }
        if self.waited[person] < PATIENCE_MS || !sim.rng.chance(200) {
            return;
        }
        self.waited[person] = 0;
        if person < ADMINS || is_hub_silent {
            let reason = if is_hub_silent {
                "successors for silent hubs"
            } else {
                "successors of admins who were locked out"
            };
            self.found(sim, person, reason);
        } else if let Some(returned) = member.returned()
            && self.members[0].unwanted.insert(returned)
        {
            self.laws.count("requests to the owner to repeat a removal");
        }
    }
}

fn plan_events(sim: &mut Simulation, people: usize) {
    let (from, until, rng) = (sim.plan.calm_until, sim.plan.quiet_at, &mut sim.rng);
    let mut events = vec![(from, GroupEvent::Tick)];
    events.extend(
        (0..sim.plan.messages).map(|_| (rng.between(from, until), GroupEvent::Say(rng.below(people)))),
    );
    for _ in 0..rng.between(1, 4) {
        let at = rng.between(from, until - 5_000);
        let (anybody, admin, other) = (rng.below(people), rng.below(ADMINS), rng.below(ADMINS));
        let remove = GroupEvent::Remove { by: admin, person: ADMINS + rng.below(people - ADMINS) };
        // Events that race come close together, which independent times would rarely achieve.
        let burst = match rng.below(8) {
            0..3 => vec![GroupEvent::Say(anybody), GroupEvent::Move(anybody)],
            3 => vec![GroupEvent::Found(admin)],
            4 | 5 => vec![GroupEvent::Partition(admin), GroupEvent::Found(admin), GroupEvent::Found(other)],
            6 => vec![remove],
            _ => vec![GroupEvent::Partition(other), remove, GroupEvent::Found(other)],
        };
        let step = if rng.chance(600) { 30 } else { rng.between(1, 2_000) };
        events.extend(burst.into_iter().zip(0..).map(|(event, nth)| (at + nth * step, event)));
    }
    if rng.chance(400) {
        events.push((rng.between(from, until), GroupEvent::Die(rng.below(sim.plan.relays))));
    }
    if rng.chance(600) {
        let (relay, copied) = (rng.below(sim.plan.relays), rng.between(from, until / 2));
        events.push((rng.between(copied + 500, until), GroupEvent::Restore(relay)));
        sim.at(copied, Event::Copy { relay });
    }
    events.into_iter().for_each(|(at, event)| sim.at(at, Event::Group(event)));
}
