//! Connects members to their relays.
//!
//! Messages, commits and Welcomes take the sockets, lanes and mailboxes. Look-ups, key claims and
//! cards skip the lanes: they succeed at once if the two relays could connect.

use posthouse_spec::cbor::Octets;
use posthouse_spec::client::socket::Submit;
use posthouse_spec::room::Role;
use posthouse_spec::{Epoch, Number};

use super::content::{Card, Content, Input};
use super::scenario::Group;
use crate::sim::devices::SocketFrame;
use crate::sim::identities::{DeviceNo, PersonNo, RelayNo, home, identities, person_of};
use crate::sim::items::MessageNo;
use crate::sim::net::Request;
use crate::sim::simulation::Simulation;
use crate::sim::store::{Answer, Delivery, TxContext};

/// Time after which a device repeats a request, in milliseconds.
const AGAIN_MS: u64 = 3_000;

/// A member's requests to its relay.
#[derive(Debug, Clone, Default)]
pub(super) struct Connection {
    unanswered: Option<MessageNo>,
    next_submit: u64,
    next_commit: u64,
}

impl Group {
    pub(crate) fn handle_frame(&mut self, sim: &mut Simulation, leaf: DeviceNo, frame: &SocketFrame) {
        let person = person_of(leaf);
        let (connection, device) = (&mut self.connections[person], &mut sim.devices[leaf]);
        match frame {
            SocketFrame::Ready { accepted } => {
                device.ready = true;
                let expected = accepted + u64::from(connection.unanswered.is_some());
                if device.last_number > expected {
                    device.last_number = expected;
                    self.members[person].handle(Input::Restored(home(leaf)));
                }
                self.submit(sim, leaf);
            }
            SocketFrame::Answer { answer: Answer::Accepted, .. } => connection.unanswered = None,
            SocketFrame::Answer { .. } => {
                device.last_number -= 1;
                connection.next_submit = sim.now + AGAIN_MS;
                self.take_back(person);
            }
            _ => {}
        }
        self.work(sim, person);
    }

    pub(crate) fn handle_delivery(&mut self, sim: &mut Simulation, leaf: DeviceNo, delivery: Delivery) {
        let person = person_of(leaf);
        let input = match delivery {
            Delivery::Welcome { room, epoch: 0, .. } => Input::Created(room),
            Delivery::Welcome { nonce, .. } => Input::Welcome(self.welcomes[nonce as usize].clone()),
            Delivery::Decided { room, epoch, change } => Input::Decided { room, epoch, change },
            Delivery::Message { message, .. } => Input::Message(self.messages[message as usize].clone()),
            Delivery::Restored { relay, .. } => Input::Restored(relay),
            Delivery::Card(card) => Input::Card(card),
            Delivery::EpochEnd { .. } | Delivery::Notice { .. } => return,
        };
        sim.trace.line(sim.now, || format!("p{person} gets {input:?}"));
        match &input {
            Input::Message(message) => self.laws.check_reader(sim, person, &message.content),
            Input::Created(_) | Input::Decided { .. } => self.connections[person].next_commit = 0,
            _ => {}
        }
        // Somebody who has missed their removal sends cards for ever.
        if !matches!(input, Input::Card(_)) {
            self.busy_at = sim.now;
        }
        self.members[person].handle(input);
        self.work(sim, person);
    }

    /// Returns an unanswered message to the outbox, so that it is encrypted again.
    pub(super) fn take_back(&mut self, person: PersonNo) {
        let Some(no) = self.connections[person].unanswered.take() else { return };
        let (message, member) = (&self.messages[no as usize], &mut self.members[person]);
        if message.room == member.current || matches!(message.content, Content::Text(_)) {
            member.outbox.push_front(message.content.clone());
        }
    }

    /// Lets a connected member do what is due.
    pub(super) fn work(&mut self, sim: &mut Simulation, person: PersonNo) {
        let leaf = self.members[person].leaf();
        let Some(socket) = sim.devices[leaf].socket.filter(|_| sim.devices[leaf].ready) else { return };
        if let Some(frame) = self.next_request(sim, person) {
            self.connections[person].next_commit = sim.now + AGAIN_MS;
            sim.send_socket_frame(leaf, socket, true, frame);
        }
        self.send_cards(sim, person);
        let (member, connection) = (&mut self.members[person], &mut self.connections[person]);
        for line in member.lines.drain(..) {
            self.laws.check_line(sim, person, line);
        }
        if connection.unanswered.is_none()
            && connection.next_submit <= sim.now
            && let Some(message) = member.poll_message()
        {
            sim.trace.line(sim.now, || format!("p{person} sends {message:?}"));
            connection.unanswered = Some(self.messages.len() as MessageNo);
            self.messages.push(message);
            sim.devices[leaf].last_number += 1;
            self.submit(sim, leaf);
        }
    }

    /// Brings a member's chains and rooms up to date, and returns its next request to a hub.
    fn next_request(&mut self, sim: &Simulation, person: PersonNo) -> Option<SocketFrame> {
        let member = &mut self.members[person];
        let own = home(member.leaf());
        let look_up = |address| {
            sim.reaches(own, home(address)).then(|| self.directory.get(&address).cloned().unwrap_or_default())
        };
        member.fetch_chains(&look_up);
        member.follow(Role::Owner);
        if sim.now < self.connections[person].next_commit {
            return None;
        }
        if !member.is_active() {
            return member.founded.filter(|room| *room == member.current).map(SocketFrame::CreateRoom);
        }
        let (change, welcome) = member.poll_commit(&look_up, self.welcomes.len() as u32)?;
        self.welcomes.push(welcome);
        Some(SocketFrame::Commit(Request::Commit {
            room: member.current,
            epoch: member.room().epoch,
            change,
        }))
    }

    fn send_cards(&mut self, sim: &mut Simulation, person: PersonNo) {
        let member = &mut self.members[person];
        member.ask_for_readmission(sim.now);
        for (to, card) in std::mem::take(&mut member.cards) {
            if !send_card(sim, home(member.leaf()), member.address(to), card) {
                member.cards.push((to, card));
            }
        }
    }

    fn submit(&self, sim: &mut Simulation, leaf: DeviceNo) {
        let device = &sim.devices[leaf];
        let (Some(no), Some(socket)) = (self.connections[person_of(leaf)].unanswered, device.socket) else {
            return;
        };
        let message = &self.messages[no as usize];
        let submit = Submit {
            room: identities().rooms[message.room],
            epoch: Epoch(message.epoch),
            number: Number(device.last_number),
            body: Octets::new(no.to_be_bytes().to_vec()).expect("small"),
        };
        sim.send_socket_frame(leaf, socket, true, SocketFrame::Submit(submit));
    }
}

/// Stores a card in a mailbox. Returns `false` if its relay cannot be reached.
pub(super) fn send_card(sim: &mut Simulation, from: RelayNo, to: DeviceNo, card: Card) -> bool {
    let arrives = sim.relays[from].up && sim.reaches(from, home(to));
    if arrives {
        sim.relays[home(to)].disk.deliver(to, Delivery::Card(card), &mut TxContext::new(0, 0, None));
        sim.push(home(to), to);
    }
    arrives
}
