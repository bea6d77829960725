//! Tests of the switch, with a virtual clock.

use std::net::{Ipv6Addr, SocketAddr};

use posthouse_spec::cbor::Text;
use posthouse_spec::turn::TurnTicket;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use turn_types::AddressFamily;
use turn_types::attribute::{DontFragment, EvenPort, RequestedAddressFamily, RequestedTransport};
use turn_types::message::{ALLOCATE, CONNECT};
use turn_types::stun::prelude::AttributeWrite;

use super::allocation::MAX_CHANNELS;
use super::{Limits, Route, Via};
use crate::client::Command::{Allocate, Bind, Binding, Channel, Permit, Refresh, Send};
use crate::client::Event::{self, Allocated, Done, Refused};
use crate::client::{Client, Command};
use crate::packet::{LABEL, MAX_PACKET};
use crate::test_bed::{Peer, TestBed, account, device};

const MINUTE: u64 = 60_000;
/// With its overhead, it counts as 1000 bytes.
const KILOBYTE: [u8; 936] = [7; 936];

fn limits() -> Limits {
    Limits::with_mbit(20, 200)
}

impl TestBed {
    fn pass(&mut self, ms: u64) {
        self.now = self.now.after(ms);
    }

    fn pair(&mut self, owner: u8) -> (Peer, Peer) {
        let ticket = self.ticket(owner);
        (self.join(&ticket), self.join(&ticket))
    }

    /// Returns what `to` receives.
    fn deliver(&mut self, from: &mut Peer, command: Command<'_>, to: &mut Peer) -> Option<Event> {
        let out = self.send(from, command)?;
        assert_eq!(out.to, to.route);
        Some(to.client.decode(&out.bytes).unwrap())
    }

    fn reaches(&mut self, from: &mut Peer, to: &mut Peer) -> bool {
        self.deliver(from, Send(to.relayed, &KILOBYTE), to).is_some()
    }

    fn try_allocate(&mut self, ticket: &TurnTicket) -> Event {
        let mut peer = self.connect(ticket);
        self.ask(&mut peer, Allocate)
    }
}

#[test]
fn holders_of_one_ticket_exchange_packets_by_indication_and_by_channel() {
    let mut bed = TestBed::new(limits(), 1);
    let ticket = bed.ticket(1);
    let (mut udp, stream) = (bed.join(&ticket), bed.connect_via(&ticket, Via::Stream(1)));
    let mut stream = bed.allocate(stream);
    let (at_udp, at_stream) = (udp.relayed, stream.relayed);
    assert!(at_udp.ip() == LABEL && at_stream.ip() == LABEL && at_udp != at_stream);
    assert_eq!(
        bed.deliver(&mut udp, Send(at_stream, b"hello"), &mut stream),
        Some(Event::Data(at_udp, b"hello".into()))
    );

    assert_eq!(bed.ask(&mut udp, Bind(0x4001, at_stream)), Done);
    assert_eq!(
        bed.deliver(&mut udp, Channel(0x4001, b""), &mut stream),
        Some(Event::Data(at_udp, Vec::new()))
    );
    assert_eq!(bed.ask(&mut stream, Bind(0x4002, at_udp)), Done);
    // Only a stream gets padding.
    assert_eq!(bed.send(&mut udp, Channel(0x4001, b"a")).unwrap().bytes, b"\x40\x02\x00\x01a\0\0\0");
    assert_eq!(bed.send(&mut stream, Channel(0x4002, b"b")).unwrap().bytes, b"\x40\x01\x00\x01b");
    assert_eq!(bed.send(&mut udp, Channel(0x4002, b"unbound")), None);
}

#[test]
fn nothing_reaches_another_ticket_or_a_real_address() {
    let mut bed = TestBed::new(limits(), 2);
    let ((mut one, mate), (same_account, _), (other_account, _)) = (bed.pair(1), bed.pair(1), bed.pair(2));
    let disguised = SocketAddr::new(mate.route.remote.ip(), mate.relayed.port());
    for (number, to) in
        (0x4000..).zip([same_account.relayed, other_account.relayed, mate.route.remote, disguised])
    {
        assert_eq!((bed.ask(&mut one, Permit(to)), bed.ask(&mut one, Bind(number, to))), (Done, Done));
        assert_eq!(
            (bed.send(&mut one, Send(to, b"x")), bed.send(&mut one, Channel(number, b"x"))),
            (None, None)
        );
    }
    let ticket = bed.ticket(1);
    let mut unallocated = bed.connect(&ticket);
    assert_eq!(bed.send(&mut unallocated, Send(one.relayed, b"x")), None);
}

#[test]
fn a_wrong_foreign_or_expired_ticket_opens_nothing() {
    let mut bed = TestBed::new(limits(), 3);
    let ticket = bed.ticket(1);
    let wrong = TurnTicket { password: Text::new("guess").unwrap(), ..ticket.clone() };
    assert_eq!(bed.try_allocate(&wrong), Refused(401));
    assert_eq!(bed.try_allocate(&TestBed::new(limits(), 4).ticket(1)), Refused(401));
    bed.pass(10 * MINUTE - 1);
    assert!(matches!(bed.try_allocate(&ticket), Allocated(_)));
    bed.pass(1);
    assert_eq!(bed.try_allocate(&ticket), Refused(401));
}

#[test]
fn a_captured_request_works_from_no_other_address() {
    let mut bed = TestBed::new(limits(), 5);
    let ticket = bed.ticket(1);
    let (mut peer, thief) = (bed.connect(&ticket), bed.connect(&ticket));
    let request = peer.client.encode(Allocate).unwrap();
    let answer = bed.switch.receive(thief.route, &request, bed.now).unwrap();
    assert_eq!(Client::default().decode(&answer.bytes), Some(Refused(438)));
    assert!(!bed.switch.has_allocation(&thief.route, bed.now));
}

#[test]
fn a_repeated_allocate_gets_the_same_answer() {
    let mut bed = TestBed::new(limits(), 6);
    let ticket = bed.ticket(1);
    let mut peer = bed.connect(&ticket);
    let request = peer.client.encode(Allocate).unwrap();
    let first = bed.switch.receive(peer.route, &request, bed.now).unwrap();
    assert!(matches!(peer.client.decode(&first.bytes), Some(Allocated(_))));
    assert_eq!(bed.switch.receive(peer.route, &request, bed.now), Some(first));
    assert_eq!(bed.ask(&mut peer, Allocate), Refused(437));
}

#[test]
fn another_ticket_cannot_change_an_allocation() {
    let mut bed = TestBed::new(limits(), 7);
    let (mut one, mut two) = bed.pair(1);
    let mut intruder = Peer { client: Client::new(&bed.ticket(2)), route: one.route, relayed: one.relayed };
    assert_eq!(bed.ask(&mut intruder, Refresh(0)), Refused(401));
    assert_eq!(bed.ask(&mut intruder, Refresh(0)), Refused(441));
    assert!(bed.reaches(&mut one, &mut two));
    assert_eq!(bed.ask(&mut one, Refresh(0)), Done);
    assert!(!bed.reaches(&mut two, &mut one));
    assert_eq!(bed.ask(&mut one, Refresh(600)), Refused(437));
}

#[test]
fn unsupported_requests_get_their_error_codes() {
    let mut bed = TestBed::new(limits(), 8);
    let ticket = bed.ticket(1);
    let mut peer = bed.connect(&ticket);
    let (udp, tcp) =
        (RequestedTransport::new(RequestedTransport::UDP), RequestedTransport::new(RequestedTransport::TCP));
    let mut ask = |method, attributes: &[&dyn AttributeWrite]| {
        let request = peer.client.request(method, 1_u128.into(), attributes).unwrap();
        peer.client.decode(&bed.switch.receive(peer.route, &request, bed.now).unwrap().bytes).unwrap()
    };
    assert_eq!(ask(ALLOCATE, &[]), Refused(400));
    assert_eq!(ask(ALLOCATE, &[&tcp]), Refused(442));
    assert_eq!(ask(ALLOCATE, &[&udp, &RequestedAddressFamily::new(AddressFamily::IPV6)]), Refused(440));
    assert_eq!(ask(ALLOCATE, &[&udp, &EvenPort::new(true)]), Refused(508));
    assert_eq!(ask(ALLOCATE, &[&udp, &DontFragment::new()]), Refused(420));
    assert_eq!(ask(CONNECT, &[]), Refused(400));
    let mut peer = bed.allocate(peer);
    assert_eq!(bed.ask(&mut peer, Permit((Ipv6Addr::LOCALHOST, 1).into())), Refused(443));
}

#[test]
fn a_client_learns_its_address_in_the_form_of_its_own_family() {
    let mut bed = TestBed::new(limits(), 9);
    for (remote, seen) in [("[::ffff:10.1.2.3]:7", "10.1.2.3:7"), ("[2001:db8::1]:7", "[2001:db8::1]:7")] {
        let route = Route { remote: remote.parse().unwrap(), via: Via::Udp { socket: 0, local: None } };
        let mut peer = Peer { client: Client::default(), route, relayed: route.remote };
        assert_eq!(bed.ask(&mut peer, Binding), Event::Reflected(seen.parse().unwrap()));
    }
}

#[test]
fn a_call_of_seventy_minutes_outlasts_its_ticket_and_its_nonces() {
    let mut bed = TestBed::new(limits(), 10);
    let (mut one, mut two) = bed.pair(1);
    let (at_one, at_two) = (one.relayed, two.relayed);
    let mut stale = Vec::new();
    for minute in 0..=70 {
        // As a browser does, a minute before the permission expires.
        for (peer, other) in [(&mut one, at_two), (&mut two, at_one)].into_iter().filter(|_| minute % 4 == 0)
        {
            for command in [Refresh(600), Bind(0x4000, other)] {
                if bed.ask(peer, command) != Done {
                    stale.push(minute);
                    assert_eq!(bed.ask(peer, command), Done);
                }
            }
        }
        // As the owner's client does during a call.
        bed.ticket(1);
        bed.switch.sweep(bed.now);
        let heard = Some(Event::Channel(0x4000, b"sound".into()));
        assert_eq!(bed.deliver(&mut one, Channel(0x4000, b"sound"), &mut two), heard, "minute {minute}");
        assert_eq!(bed.deliver(&mut two, Channel(0x4000, b"sound"), &mut one), heard, "minute {minute}");
        bed.pass(MINUTE);
    }
    assert_eq!(stale, [60, 60]);
}

#[test]
fn refreshed_allocations_end_with_the_last_ticket_of_their_device() {
    let mut bed = TestBed::new(limits(), 22);
    let (mut guest, _) = bed.pair(1);
    for minute in 0..=15 {
        if minute <= 5 {
            bed.ticket(1);
        }
        // Neither another device of the account nor another account prolongs them.
        bed.switch.issue(account(1), device(2), bed.now).unwrap();
        bed.ticket(2);
        bed.switch.sweep(bed.now);
        assert_eq!(bed.ask(&mut guest, Refresh(600)) == Done, minute < 15, "minute {minute}");
        bed.pass(MINUTE);
    }
}

#[test]
fn permissions_and_allocations_expire_and_leave_nothing_behind() {
    let mut bed = TestBed::new(limits(), 11);
    let (mut one, mut two) = bed.pair(1);
    let permit = Permit(one.relayed);
    bed.pass(5 * MINUTE - 1);
    assert!(bed.reaches(&mut one, &mut two));
    assert_eq!(bed.ask(&mut one, permit), Done);
    bed.pass(1);
    assert!(!bed.reaches(&mut one, &mut two) && !bed.reaches(&mut two, &mut one));
    assert_eq!(bed.ask(&mut two, permit), Done);
    assert!(bed.reaches(&mut one, &mut two));
    bed.pass(5 * MINUTE);
    assert!(!bed.switch.has_allocation(&one.route, bed.now));
    assert_eq!(bed.ask(&mut one, Refresh(600)), Refused(401));
    bed.switch.sweep(bed.now);
    assert_eq!(bed.switch.table.entries(), 0);
}

#[test]
fn channels_are_limited_and_cannot_be_rebound() {
    let mut bed = TestBed::new(limits(), 12);
    let (mut one, _) = bed.pair(1);
    let at = |port| SocketAddr::new(LABEL, port);
    for number in (0x4000..).take(MAX_CHANNELS) {
        assert_eq!(bed.ask(&mut one, Bind(number, at(number))), Done);
    }
    assert_eq!(bed.ask(&mut one, Bind(0x5000, at(1))), Refused(508));
    for wrong in [Bind(0x4000, at(1)), Bind(0x5000, at(0x4000)), Bind(0x3fff, at(1))] {
        assert_eq!(bed.ask(&mut one, wrong), Refused(400));
    }
    bed.pass(9 * MINUTE);
    assert_eq!(bed.ask(&mut one, Refresh(600)), Done);
    bed.pass(MINUTE);
    assert_eq!(bed.ask(&mut one, Bind(0x4000, at(1))), Done);
}

#[test]
fn revocation_ends_the_tickets_and_allocations_of_a_device_or_an_account() {
    let mut bed = TestBed::new(limits(), 13);
    let tickets =
        [(1, 1), (1, 2), (2, 1)].map(|(a, d)| bed.switch.issue(account(a), device(d), bed.now).unwrap());
    let mut pairs = tickets.each_ref().map(|ticket| (bed.join(ticket), bed.join(ticket)));
    for (revoked, expected) in [(Some(device(1)), [false, true, true]), (None, [false, false, true])] {
        bed.switch.revoke(&account(1), revoked.as_ref());
        assert_eq!(pairs.each_mut().map(|(one, two)| bed.reaches(one, two)), expected);
        assert_eq!(tickets.each_ref().map(|ticket| bed.try_allocate(ticket) != Refused(401)), expected);
    }
}

#[test]
fn an_account_has_256_allocations_over_all_its_tickets() {
    let mut bed = TestBed::new(limits(), 14);
    let pairs: Vec<_> = (0..128).map(|_| bed.pair(1)).collect();
    assert!(pairs.iter().all(|(one, _)| one.relayed.port().is_multiple_of(2)));
    let (further, foreign) = (bed.ticket(1), bed.ticket(2));
    assert_eq!(bed.try_allocate(&further), Refused(486));
    assert!(matches!(bed.try_allocate(&foreign), Allocated(_)));
    bed.switch.disconnect(&pairs[0].0.route);
    assert!(matches!(bed.try_allocate(&further), Allocated(_)));
}

#[test]
fn a_full_table_displaces_the_account_that_has_the_most() {
    let mut bed = TestBed::new(Limits { total_allocations: 6, total_tickets: 4, ..limits() }, 15);
    let modest = bed.ticket(2);
    let greedy: Vec<_> = (0..10).map(|_| bed.ticket(1)).collect();
    assert_eq!(bed.try_allocate(&greedy[6]), Refused(401));
    let held: Vec<_> = (0..6).map(|_| bed.join(&greedy[7])).collect();
    assert_eq!(bed.try_allocate(&greedy[7]), Refused(508));
    for _ in 0..3 {
        bed.join(&modest);
    }
    assert_eq!(bed.try_allocate(&modest), Refused(508));
    assert_eq!(held.iter().filter(|peer| bed.switch.has_allocation(&peer.route, bed.now)).count(), 3);
}

/// Lets each pair offer its number of kilobytes per second for ten seconds, after five seconds that use up the bursts. Returns the
/// kilobytes per second that arrive.
fn throughput(limits: Limits, offered: &[(u8, u64)]) -> Vec<u64> {
    let mut bed = TestBed::new(limits, 16);
    let mut pairs: Vec<_> = offered.iter().map(|(owner, _)| bed.pair(*owner)).collect();
    let mut arrived = vec![0; offered.len()];
    for (one, two) in &mut pairs {
        assert_eq!(
            (bed.ask(one, Bind(0x4000, two.relayed)), bed.ask(two, Bind(0x4000, one.relayed))),
            (Done, Done)
        );
    }
    for ms in 0..15_000_u64 {
        for (((one, _), (_, rate)), arrived) in pairs.iter_mut().zip(offered).zip(&mut arrived) {
            if ms.is_multiple_of(1000 / rate) {
                let has_arrived = bed.send(one, Channel(0x4000, &KILOBYTE)).is_some();
                *arrived += u64::from(has_arrived && ms >= 5000);
            }
        }
        bed.pass(1);
    }
    arrived.into_iter().map(|total| total / 10).collect()
}

#[test]
fn the_tickets_of_an_account_share_its_bandwidth() {
    // 2 Mbit/s are 250 kilobytes per second.
    let arrived = throughput(Limits::with_mbit(2, 200), &[(1, 500), (1, 500), (2, 200)]);
    assert!((248..=250).contains(&(arrived[0] + arrived[1])) && arrived[2] == 200, "{arrived:?}");
}

#[test]
fn a_busy_server_slows_the_heaviest_accounts_and_keeps_its_total() {
    let arrived = throughput(Limits::with_mbit(2, 4), &[(1, 250), (2, 250), (3, 250), (4, 250), (5, 20)]);
    assert!((375..=500).contains(&arrived.iter().sum::<u64>()) && arrived[4] == 20, "{arrived:?}");
    let many: Vec<_> = (0..40).map(|owner| (owner, 20)).collect();
    let total: u64 = throughput(Limits::with_mbit(2, 4), &many).iter().sum();
    assert!((460..=500).contains(&total), "{total}");
}

#[test]
fn a_packet_has_at_most_two_kibibytes() {
    let mut bed = TestBed::new(limits(), 17);
    let (mut one, two) = bed.pair(1);
    assert_eq!(bed.ask(&mut one, Bind(0x4000, two.relayed)), Done);
    assert!(bed.send(&mut one, Channel(0x4000, &[0; MAX_PACKET - 4])).is_some());
    assert_eq!(bed.send(&mut one, Channel(0x4000, &[0; MAX_PACKET - 3])), None);
}

#[test]
fn an_address_without_a_ticket_gets_few_answers_over_udp() {
    let mut bed = TestBed::new(limits(), 18);
    let (mut neighbour, _) = bed.pair(1);
    let answers = |bed: &mut TestBed, remote: &dyn Fn(u16) -> SocketAddr, via| {
        let answered = (1..=200_u16).filter(|port| {
            let route = Route { remote: remote(*port), via };
            let mut peer = Peer { client: Client::default(), route, relayed: route.remote };
            bed.send(&mut peer, if port.is_multiple_of(2) { Binding } else { Allocate }).is_some()
        });
        answered.count()
    };
    let (udp, ip) = (neighbour.route.via, neighbour.route.remote.ip());
    bed.pass(1000);
    assert_eq!(answers(&mut bed, &|port| SocketAddr::new(ip, port), udp), 100);
    bed.pass(1000);
    assert_eq!(answers(&mut bed, &|port| SocketAddr::new(ip, port), udp), 20);
    assert!(matches!(bed.ask(&mut neighbour, Binding), Event::Reflected(_)));
    assert_eq!(answers(&mut bed, &|port| SocketAddr::new(ip, port), Via::Stream(1)), 200);
    assert_eq!(
        answers(&mut bed, &|host| (Ipv6Addr::new(0x2001, 0xdb8, 0, 0, 0, 0, 0, host), 1).into(), udp),
        100
    );
}

#[test]
fn forged_addresses_get_a_limited_number_of_answers_in_total() {
    let mut bed = TestBed::new(limits(), 21);
    let (mut caller, _) = bed.pair(1);
    bed.pass(1000);
    let (request, via) = (Client::default().encode(Allocate).unwrap(), caller.route.via);
    let answered = (0..6000).filter(|network| {
        let remote = (Ipv6Addr::new(0x2001, 0xdb8, 0, *network, 0, 0, 0, 1), 1).into();
        bed.switch.receive(Route { remote, via }, &request, bed.now).is_some()
    });
    assert_eq!(answered.count(), 5000);
    assert!(matches!(bed.ask(&mut caller, Binding), Event::Reflected(_)));
    let ticket = bed.ticket(2);
    let stream = bed.connect_via(&ticket, Via::Stream(1));
    bed.allocate(stream);
}

#[test]
fn requests_without_a_ticket_store_nothing() {
    let mut bed = TestBed::new(limits(), 19);
    let forged = TestBed::new(limits(), 20).ticket(1);
    for _ in 0..1000 {
        assert_eq!(bed.try_allocate(&forged), Refused(401));
    }
    assert_eq!(bed.switch.table.entries(), 0);
}

/// The model knows only the ticket of each client, and until when its allocation and its permission last.
#[test]
fn random_histories_deliver_exactly_what_a_model_predicts() {
    struct Modelled {
        peer: Peer,
        ticket: u8,
        allocated: u64,
        permitted: u64,
    }
    let mut delivered = [0; 2];
    for seed in 0..20 {
        let (mut bed, mut rng) = (TestBed::new(limits(), seed), StdRng::seed_from_u64(seed.into()));
        let tickets = [bed.ticket(0), bed.ticket(1)];
        let mut all = [0_u8, 0, 0, 1, 1, 1].map(|ticket| Modelled {
            peer: bed.join(&tickets[usize::from(ticket)]),
            ticket,
            allocated: bed.now.0 + 10 * MINUTE,
            permitted: bed.now.0 + 5 * MINUTE,
        });
        for _ in 0..300 {
            let (now, from, to) = (bed.now.0, rng.random_range(0..all.len()), rng.random_range(0..all.len()));
            let (relayed, route) = (all[to].peer.relayed, all[to].peer.route);
            let is_open = |end: &Modelled| now < end.allocated && now < end.permitted;
            let expected = (all[from].ticket == all[to].ticket && is_open(&all[from]) && is_open(&all[to]))
                .then_some(route);
            let one = &mut all[from];
            match rng.random_range(0..200) {
                0 if rng.random_range(0..4) == 0 => {
                    let owner = one.ticket;
                    bed.switch.revoke(&account(owner), None);
                    all.iter_mut().filter(|end| end.ticket == owner).for_each(|end| end.allocated = 0);
                }
                1 => {
                    bed.switch.disconnect(&one.peer.route);
                    one.allocated = 0;
                }
                2..10 => {
                    // Both owners are still in their calls.
                    bed.ticket(0);
                    bed.ticket(1);
                    bed.switch.sweep(bed.now);
                }
                10..40 => bed.pass(rng.random_range(0..MINUTE)),
                action @ 40..100 => {
                    let is_live = now < one.allocated;
                    let command = if action < 60 { Refresh(600) } else { Permit(relayed) };
                    assert_eq!(bed.ask(&mut one.peer, command) == Done, is_live, "seed {seed}");
                    match command {
                        Refresh(_) if is_live => one.allocated = now + 10 * MINUTE,
                        Permit(_) => one.permitted = now + 5 * MINUTE,
                        _ => {}
                    }
                }
                _ => {
                    assert_eq!(
                        bed.send(&mut one.peer, Send(relayed, b"x")).map(|out| out.to),
                        expected,
                        "seed {seed}"
                    );
                    delivered[usize::from(expected.is_some())] += 1;
                }
            }
        }
    }
    assert!(delivered.iter().all(|count| *count > 300), "{delivered:?}");
}
