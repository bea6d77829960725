//! Relay side of the devices' sockets: passes requests to the writer, and pushes deliveries.

use crate::sim::devices::SocketFrame;
use crate::sim::identities::{DeviceNo, RelayNo};
use crate::sim::relay::{After, Socket};
use crate::sim::simulation::Simulation;
use crate::sim::store::{Answer, Delivery, Outcome, Transaction};

/// Maximum number of deliveries that are pushed before they are acknowledged.
const PUSHED: u64 = 8;

impl Simulation {
    pub(crate) fn relay_receives(
        &mut self,
        relay: RelayNo,
        device: DeviceNo,
        socket: u64,
        line: SocketFrame,
    ) {
        if !self.relays[relay].up {
            return;
        }
        match line {
            SocketFrame::Hello(hello) => {
                let pushed = hello.acked.0;
                self.relays[relay].memory.sockets.insert(device, Socket { id: socket, ready: false, pushed });
                self.write(relay, Transaction::Hello { device, hello }, After::Ready { device, socket });
            }
            SocketFrame::Submit(submit) => {
                let number = submit.number.0;
                self.write(
                    relay,
                    Transaction::Submit { device, submit },
                    After::Submitted { device, socket, number },
                );
            }
            SocketFrame::Ack(through) => {
                self.write(relay, Transaction::DeviceAck { device, through }, After::Nothing)
            }
            SocketFrame::Commit(request) => self.propose(relay, device, socket, request),
            _ => {}
        }
    }

    /// Answers a hello.
    pub(crate) fn hello_answered(
        &mut self,
        relay: RelayNo,
        device: DeviceNo,
        socket: u64,
        outcome: &Outcome,
    ) {
        match outcome {
            Outcome::Ready { accepted } => {
                let Some(known) = self.relays[relay].memory.sockets.get_mut(&device) else { return };
                if known.id == socket {
                    known.ready = true;
                    self.send_socket_frame(device, socket, false, SocketFrame::Ready { accepted: *accepted });
                    self.push(relay, device);
                }
            }
            Outcome::RolledBack(why) => {
                self.broke("no honest device was restored from a copy", format!("d{device}: {why}"));
            }
            _ => {}
        }
    }

    pub(crate) fn submit_answered(
        &mut self,
        relay: RelayNo,
        device: DeviceNo,
        socket: u64,
        number: u64,
        answer: Answer,
    ) {
        if answer == Answer::Accepted && self.strict {
            let durable = self.relays[relay].disk.mailboxes[&device].window.accepted().0;
            if durable < number {
                let detail = format!("r{relay} accepts number {number} of d{device}, durable is {durable}");
                return self.broke("nothing is acknowledged before it is durable", detail);
            }
        }
        self.send_socket_frame(device, socket, false, SocketFrame::Answer { number, answer });
    }

    pub(crate) fn commit_answered(&mut self, _: RelayNo, device: DeviceNo, socket: u64, done: bool) {
        self.send_socket_frame(device, socket, false, SocketFrame::CommitAnswer(done));
    }

    /// Pushes waiting deliveries, as far as the window permits.
    pub(crate) fn push(&mut self, relay: RelayNo, device: DeviceNo) {
        let owner = &mut self.relays[relay];
        let Some(socket) = owner.memory.sockets.get_mut(&device).filter(|socket| socket.ready) else {
            return;
        };
        let mailbox = &owner.disk.mailboxes[&device];
        let ahead = mailbox.acked + PUSHED;
        let waiting = mailbox.rows.iter().filter(|(seq, _)| *seq > socket.pushed && *seq <= ahead);
        let lines: Vec<(u64, Delivery)> = waiting.cloned().collect();
        let Some((last, _)) = lines.last() else { return };
        socket.pushed = *last;
        let id = socket.id;
        for (seq, delivery) in lines {
            if let Delivery::Decided { room, epoch, .. } = &delivery {
                self.check_applied(relay, *room, *epoch);
            }
            self.send_socket_frame(device, id, false, SocketFrame::Push { seq, delivery });
        }
    }
}
