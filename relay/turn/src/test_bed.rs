//! A switch with a virtual clock, and clients that talk to it. The unit tests and the fuzz target share it.

use std::net::{Ipv4Addr, SocketAddr};

use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{AccountId, DeviceId, Millis};

use crate::client::{Client, Command, Event};
use crate::switch::{Limits, Route, Switch, Transmit, Via};

pub(crate) struct TestBed {
    pub(crate) switch: Switch,
    pub(crate) now: Millis,
    clients: u32,
}

pub(crate) struct Peer {
    pub(crate) client: Client,
    pub(crate) route: Route,
    /// Its relayed address, once it has one.
    pub(crate) relayed: SocketAddr,
}

pub(crate) fn account(number: u8) -> AccountId {
    AccountId::new([number; 32])
}

pub(crate) fn device(number: u8) -> DeviceId {
    DeviceId::new([number; 32])
}

impl TestBed {
    pub(crate) fn new(limits: Limits, seed: u8) -> Self {
        Self { switch: Switch::new(limits, [seed; 32]), now: Millis(1_800_000_000_000), clients: 0 }
    }

    /// Returns a ticket of the first device of an account.
    pub(crate) fn ticket(&mut self, owner: u8) -> TurnTicket {
        self.switch.issue(account(owner), device(1), self.now).expect("a ticket")
    }

    /// Returns a UDP client with an address of its own, which has a nonce and no allocation.
    pub(crate) fn connect(&mut self, ticket: &TurnTicket) -> Peer {
        self.connect_via(ticket, Via::Udp { socket: 0, local: None })
    }

    pub(crate) fn connect_via(&mut self, ticket: &TurnTicket, via: Via) -> Peer {
        self.clients += 1;
        let remote = SocketAddr::from((Ipv4Addr::from(0x0a00_0000 + self.clients), 5000));
        let mut peer = Peer { client: Client::new(ticket), route: Route { remote, via }, relayed: remote };
        assert_eq!(self.ask(&mut peer, Command::Allocate), Event::Refused(401));
        peer
    }

    /// Opens an allocation that may talk to all others.
    pub(crate) fn allocate(&mut self, mut peer: Peer) -> Peer {
        if let Event::Allocated(relayed) = self.ask(&mut peer, Command::Allocate) {
            peer.relayed = relayed;
        }
        let permit = Command::Permit(peer.relayed);
        assert_eq!(self.ask(&mut peer, permit), Event::Done, "the client has no allocation");
        peer
    }

    pub(crate) fn join(&mut self, ticket: &TurnTicket) -> Peer {
        let peer = self.connect(ticket);
        self.allocate(peer)
    }

    pub(crate) fn send(&mut self, from: &mut Peer, command: Command<'_>) -> Option<Transmit> {
        self.switch.receive(from.route, &from.client.encode(command).expect("a packet"), self.now)
    }

    pub(crate) fn ask(&mut self, peer: &mut Peer, command: Command<'_>) -> Event {
        let answer = self.send(peer, command).expect("an answer");
        assert_eq!(answer.to, peer.route);
        peer.client.decode(&answer.bytes).expect("a valid answer")
    }
}
