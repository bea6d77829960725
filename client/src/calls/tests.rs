//! Runs machines against each other with a virtual clock. A seed decides the users' actions, the delays, and what is lost.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use posthouse_spec::call::{CallAction, CallJoin};
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::limits::MAX_CALL_DEVICES;
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{AccountId, CallId, CallSession, DeviceId, Epoch, Millis, RoomId};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

use super::{ChatFacts, Entry, Input, Local, Machine, Output, Participant};
use crate::model::call::{CallEnd, CallLink, LinkProblem, OwnCall};
use crate::model::message::Conversation;
use crate::vault::messages::retention::ConversationId;

const ROOM: RoomId = RoomId::new([9; 32]);
const CHAT: ConversationId = ConversationId::Room(ROOM);
const STEP_MS: u64 = 100;
/// Time after which the apps give up a link that does not connect, milliseconds.
const CONNECT_MS: u64 = 12_000;

/// A device, with an app that describes each link by a text which names it.
struct Device {
    me: Participant,
    machine: Machine,
    is_private: bool,
    /// For each link's description, since when the link has not worked.
    waiting: BTreeMap<String, Millis>,
    /// For each ticket that it has requested, whether that replaces the earlier ones.
    tickets: Vec<bool>,
}

impl Device {
    fn own(&self) -> Option<OwnCall> {
        let facts =
            ChatFacts { key: Conversation::Room(ROOM), name: None, epoch: Epoch(0), rings: true, line: None };
        self.machine.own_call(&facts)
    }

    /// Returns the link to a device, and this side's description of it.
    fn link(&self, to: &Self) -> Option<(CallLink, String)> {
        let own = self.own()?;
        let link = own.peers.into_iter().find(|peer| peer.device == to.me.device)?.link?;
        let description = format!("{} {}", own.session, link.number);
        Some((link, description))
    }

    /// Checks what WebRTC needs: each side has the other's description, one of them has offered, and both have the same ticket.
    fn hears(&self, other: &Self) -> bool {
        let (Some((here, mine)), Some((there, theirs))) = (self.link(other), other.link(self)) else {
            return false;
        };
        (here.description, there.description) == (Some(theirs), Some(mine))
            && here.offers != there.offers
            && here.ice_servers.iter().any(|server| there.ice_servers.contains(server))
    }
}

struct Network {
    rng: StdRng,
    now: Millis,
    devices: Vec<Device>,
    /// Signals in order, by sender and receiver, each with its time of arrival.
    signals: BTreeMap<(usize, usize), VecDeque<(Millis, Input)>>,
    /// The probability that a signal or a beacon is lost.
    loss: f64,
    joins: usize,
}

impl Network {
    fn new(seed: u64, devices: u8) -> Self {
        let device = |number: u8| {
            let home = format!("r{}.example", number % 3).parse().unwrap();
            let (account, device) = (AccountId::new([number; 32]), DeviceId::new([number; 32]));
            let me = Participant { account, device, home, is_trusted: false };
            let mut machine = Machine::new(me.clone());
            machine.set_online(true, Millis(0));
            Device { me, machine, is_private: false, waiting: BTreeMap::new(), tickets: Vec::new() }
        };
        let (rng, devices) = (StdRng::seed_from_u64(seed), (0..devices).map(device).collect());
        Self { rng, now: Millis(0), devices, signals: BTreeMap::new(), loss: 0.0, joins: 0 }
    }

    /// Presses the call button.
    fn call(&mut self, who: usize) -> bool {
        let called = self.devices.iter().map(|device| device.me.home.clone()).collect();
        let Device { machine, is_private, .. } = &mut self.devices[who];
        let entry = Entry { session: CallSession::new(self.rng.random()), is_private: *is_private };
        match machine.running_in(CHAT) {
            Some(call) => return machine.join(call, entry, self.now).is_ok(),
            None => machine.start(CHAT, CallId::new(self.rng.random()), entry, called, self.now),
        }
        true
    }

    fn crash(&mut self, who: usize) {
        let device = &mut self.devices[who];
        device.machine = Machine::new(device.me.clone());
        device.machine.set_online(true, self.now);
    }

    fn pass(&mut self, ms: u64) {
        for _ in 0..ms / STEP_MS {
            self.now = self.now.after(STEP_MS);
            for ((from, to), queue) in &mut self.signals {
                while let Some((_, input)) = queue.pop_front_if(|(due, _)| *due <= self.now) {
                    let sender = self.devices[*from].me.clone();
                    self.devices[*to].machine.take(CHAT, sender, input, self.now);
                }
            }
            for who in 0..self.devices.len() {
                self.run_app(who);
                self.run_sync(who);
            }
        }
    }

    fn run_app(&mut self, who: usize) {
        let Some(own) = self.devices[who].own() else { return };
        self.devices[who].machine.keep(own.session, self.now);
        for peer in own.peers {
            let (device, other) = (&self.devices[who], &self.devices[usize::from(peer.device.as_bytes()[0])]);
            let Some((link, description)) = device.link(other) else { continue };
            let (works, device) = (device.hears(other), &mut self.devices[who]);
            if self.rng.random_bool(0.4) {
                device.machine.negotiate(
                    own.session,
                    link.number,
                    Local::Description(Text::clipped(&description)),
                );
            }
            if works {
                device.waiting.remove(&description);
            } else if self.now >= device.waiting.entry(description).or_insert(self.now).after(CONNECT_MS) {
                device.machine.reconnect(own.session, link.number, false, self.now);
            }
        }
    }

    fn run_sync(&mut self, who: usize) {
        let Device { machine, tickets, .. } = &mut self.devices[who];
        machine.advance(self.now);
        let wanted = machine.paths.take_wanted();
        if wanted.ticket {
            tickets.push(wanted.replaces);
            let name = Text::clipped(&self.rng.random::<u64>().to_string());
            machine.paths.set_ticket(Some(TurnTicket { name, password: Text::clipped("secret") }), self.now);
        }
        for relay in wanted.relays {
            machine.paths.set_urls(relay.clone(), vec![format!("turn:{relay}")]);
        }
        for (_, output) in machine.take_outputs() {
            let (input, only) = match output {
                Output::Beacon(beacon) => (Input::Beacon(beacon), None),
                Output::Link { device, signal, .. } => (Input::Link(signal), Some(device)),
                Output::Signal(signal) => match signal.action {
                    CallAction::Join(join) => (Input::Join(signal.call, join), None),
                    CallAction::Leave(leave) => (Input::Leave(signal.call, leave), None),
                    _ => (Input::Decline(signal.call), None),
                },
            };
            self.joins += usize::from(matches!(input, Input::Join(..)));
            for (to, receiver) in self.devices.iter().enumerate() {
                if to != who
                    && only.is_none_or(|only| only == receiver.me.device)
                    && !self.rng.random_bool(self.loss)
                {
                    let due = self.now.after(self.rng.random_range(0..600));
                    self.signals.entry((who, to)).or_default().push_back((due, input.clone()));
                }
            }
        }
    }

    fn in_call(&self) -> Vec<&Device> {
        self.devices.iter().filter(|device| device.machine.is_in_call()).collect()
    }

    /// Checks that there is one call, in which everybody hears everybody else and sees nobody who is gone.
    fn check_mesh(&self, seed: u64) {
        let all = self.in_call();
        for one in &all {
            let own = one.own().unwrap();
            assert_eq!((own.id, own.peers.len()), (all[0].own().unwrap().id, all.len() - 1), "seed {seed}");
            let others = all.iter().filter(|other| other.me != one.me);
            assert!(others.into_iter().all(|other| one.hears(other)), "seed {seed}: a link is missing");
        }
    }
}

fn seeds(default: u64) -> std::ops::Range<u64> {
    0..std::env::var("POSTHOUSE_CALL_SEEDS").map_or(default, |count| count.parse().unwrap())
}

#[test]
fn devices_that_call_at_once_connect_without_a_second_attempt() {
    for seed in seeds(60) {
        let mut network = Network::new(seed, 2 + (seed % 4) as u8);
        for who in 0..network.devices.len() {
            network.call(who);
            let delay = network.rng.random_range(0..400);
            network.pass(delay);
        }
        network.pass(CONNECT_MS - 1_000);
        assert_eq!(network.in_call().len(), network.devices.len(), "seed {seed}");
        network.check_mesh(seed);
    }
}

#[test]
fn any_order_of_joins_leaves_crashes_and_losses_ends_in_one_quiet_mesh() {
    for seed in seeds(24) {
        let mut network = Network::new(seed, 4);
        network.loss = if seed % 2 == 0 { 0.0 } else { 0.3 };
        for _ in 0..20 {
            let (who, now) = (network.rng.random_range(0..4), network.now);
            match network.rng.random_range(0..5) {
                0 => network.crash(who),
                1 => network.devices[who].machine.leave(None, CallEnd::Left, now),
                _ => drop(network.call(who)),
            }
            let delay = network.rng.random_range(0..3_000);
            network.pass(delay);
        }
        network.loss = 0.0;
        network.pass(110_000);
        network.check_mesh(seed);
        let joins = network.joins;
        network.pass(20_000);
        assert_eq!(network.joins, joins, "seed {seed}: a working call goes on signalling");
        let now = network.now;
        network.devices.iter_mut().for_each(|device| device.machine.leave(None, CallEnd::Left, now));
        network.pass(2_000);
        assert!(network.devices.iter().all(|device| device.machine.is_idle()), "seed {seed}: a call is left");
    }
}

#[test]
fn exactly_eight_devices_stay_if_more_join_at_once() {
    for seed in seeds(3) {
        let mut network = Network::new(seed, 11);
        network.call(10);
        network.pass(1_000);
        (0..10).for_each(|who| assert!(network.call(who)));
        network.pass(15_000);
        assert_eq!(network.in_call().len(), MAX_CALL_DEVICES, "seed {seed}");
        network.check_mesh(seed);
        assert_eq!(network.devices[9].own().unwrap().end, Some(CallEnd::Full));
        assert!(!network.call(9), "a ninth device has joined");
    }
}

#[test]
fn a_private_device_uses_only_its_own_relay() {
    let mut network = Network::new(0, 4);
    for (who, is_private) in [true, false, true, true].into_iter().enumerate() {
        network.devices[who].is_private = is_private;
        network.call(who);
        network.pass(2_000);
    }
    network.pass(3_000);
    let [first, open, elsewhere, neighbour] = &network.devices[..] else { unreachable!() };
    assert!(first.hears(open) && first.hears(neighbour) && !first.hears(elsewhere));
    let peers = first.own().unwrap().peers;
    let problems: Vec<_> = peers.iter().map(|peer| peer.problem).collect();
    assert_eq!(problems, [None, Some(LinkProblem::BothPrivate), None]);
    for link in peers.into_iter().filter_map(|peer| peer.link) {
        let urls: Vec<_> = link.ice_servers.into_iter().flat_map(|server| server.urls).collect();
        assert_eq!((link.relay_only, urls), (true, vec!["turn:r0.example".to_owned()]));
    }
}

#[test]
fn a_session_ends_if_its_app_is_gone() {
    let mut network = Network::new(0, 1);
    network.call(0);
    network.devices[0].machine.advance(Millis(29_000));
    assert!(network.devices[0].machine.is_in_call());
    network.devices[0].machine.advance(Millis(30_000));
    assert_eq!(network.devices[0].own().unwrap().end, Some(CallEnd::Failed));
}

#[test]
fn a_session_ends_earlier_tickets_once_and_gets_a_new_one_every_minute() {
    let mut network = Network::new(0, 1);
    for _ in 0..2 {
        network.call(0);
        network.pass(150_000);
        network.devices[0].machine.leave(None, CallEnd::Left, network.now);
        network.pass(150_000);
        assert_eq!(std::mem::take(&mut network.devices[0].tickets), [true, false, false]);
    }
}

#[test]
fn a_session_ends_if_the_computer_sleeps_for_more_than_a_minute() {
    let (mut network, mut date) = (Network::new(0, 1), Millis(1_800_000_000_000));
    let mut sleep = |network: &mut Network, ms: u64| {
        network.pass(1_000);
        date = date.after(1_000 + ms);
        network.devices[0].machine.check_sleep(date, network.now);
        network.devices[0].own().unwrap().end
    };
    for _ in 0..2 {
        network.call(0);
        assert_eq!(sleep(&mut network, 3_600_000), None, "a sleep before the session counts");
        assert_eq!([sleep(&mut network, 60_000), sleep(&mut network, 60_000)], [None, None]);
        assert_eq!(sleep(&mut network, 60_001), Some(CallEnd::Lost));
    }
}

#[test]
fn a_flood_of_joins_makes_few_links_and_delays_no_other_device() {
    let mut network = Network::new(0, 3);
    network.call(0);
    let join = |network: &mut Network, from: usize| {
        let (call, sender) = (network.devices[0].own().unwrap().id, network.devices[from].me.clone());
        let session = CallSession::new(network.rng.random());
        let join =
            CallJoin { session, linked: List::default(), ticket: None, is_private: false, merged: None };
        network.devices[0].machine.take(CHAT, sender, Input::Join(call, join), network.now);
    };
    let shown = |network: &Network, to: usize| Some(network.devices[0].link(&network.devices[to])?.0.number);
    // The first link to a relay waits for its URLs.
    (1..3).for_each(|from| join(&mut network, from));
    network.pass(3_000);
    let mut made = BTreeSet::new();
    for step in 0..300 {
        join(&mut network, 1);
        if step % 30 == 0 {
            join(&mut network, 2);
        }
        network.pass(STEP_MS);
        made.extend(shown(&network, 1));
        assert!(shown(&network, 2).is_some(), "an honest repair waits at step {step}");
    }
    assert_eq!(made.len(), 23);
    network.pass(1_500);
    assert!(shown(&network, 1).is_some(), "the last join is lost");
}

#[test]
fn a_contact_who_accepts_a_ringing_call_offers_without_waiting_for_anything() {
    let mut network = Network::new(0, 3);
    network.devices[0].me.is_trusted = true;
    network.call(0);
    network.pass(3_000);
    network.call(1);
    network.devices[1].machine.advance(network.now);
    let (link, _) = network.devices[1].link(&network.devices[0]).expect("a link");
    assert_eq!((link.offers, link.ice_servers.len()), (true, 2));
    assert!(network.devices[0].machine.paths.urls(&network.devices[1].me.home).is_some(), "the answer waits");

    network.pass(5_000);
    assert_eq!(network.devices[1].tickets, [true]);
    assert_eq!(network.devices[0].link(&network.devices[1]).expect("a link").0.number, 1);
    network.check_mesh(0);

    // After the ringing, the ticket in the caller's join may have expired.
    network.pass(70_000);
    network.call(2);
    network.pass(5_000);
    assert!(network.devices[0].link(&network.devices[2]).expect("a link").0.offers);
    network.check_mesh(0);
}

#[test]
fn a_caller_who_reconnects_hands_out_a_new_ticket_as_long_as_the_call_rings() {
    let reconnect = |network: &mut Network| {
        let before = network.joins;
        for is_online in [false, true] {
            network.devices[0].machine.set_online(is_online, network.now);
        }
        network.pass(5_000);
        network.joins - before
    };
    let mut network = Network::new(0, 3);
    for who in 0..2 {
        network.call(who);
        network.pass(5_000);
        assert_eq!(reconnect(&mut network), 1);
    }
    network.call(2);
    network.pass(5_000);
    let (link, _) = network.devices[2].link(&network.devices[0]).expect("a link");
    let ticket = network.devices[0].machine.paths.ticket().expect("a ticket");
    assert_eq!((link.offers, link.ice_servers[0].username.as_str()), (true, ticket.name.as_str()));
    assert_eq!(network.devices[1].link(&network.devices[0]).expect("a link").0.number, 1);
    network.check_mesh(0);

    network.pass(60_000);
    assert_eq!(reconnect(&mut network), 0);
}

#[test]
fn a_ringing_call_does_not_end_the_ticket_of_a_test_call_and_a_test_call_ends_none_of_a_session() {
    let mut network = Network::new(0, 2);
    network.devices[0].me.is_trusted = true;
    let machine = &mut network.devices[1].machine;
    assert!(machine.begin_test(network.now));
    let ticket = TurnTicket { name: Text::clipped("test"), password: Text::clipped("secret") };
    machine.paths.set_ticket(Some(ticket), network.now);
    network.pass(61_000);
    network.call(0);
    network.pass(3_000);
    assert_eq!(network.devices[1].tickets, [false]);

    network.call(1);
    assert!(!network.devices[1].machine.begin_test(network.now));
    network.pass(5_000);
    network.check_mesh(0);
    network.devices[1].machine.leave(None, CallEnd::Left, network.now);
    assert!(network.devices[1].machine.begin_test(network.now));
}

#[test]
fn the_call_of_a_stranger_causes_no_request() {
    let mut network = Network::new(0, 2);
    network.call(0);
    network.pass(3_000);
    assert!(network.devices[1].tickets.is_empty());
}
