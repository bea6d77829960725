//! Sending side of lanes: the steps of the federation's workers around the schedule and the link's
//! sender.

use std::collections::VecDeque;

use posthouse_federation::host::LaneId;
use posthouse_federation::link::{Lane, LinkFault, Progress, Restored, Sender};
use posthouse_federation::schedule::{Ended, Step, Wake};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::ReceiptFrame;
use posthouse_spec::{LaneSeq, Millis};

use crate::sim::identities::{RelayNo, identities, relay_no};
use crate::sim::net::{Frame, StreamId};
use crate::sim::relay::{After, Memory, SendingLane};
use crate::sim::simulation::{Event, Simulation};
use crate::sim::store::{LaneKey, Transaction};

/// Time for which an idle lane keeps its stream, in milliseconds.
const IDLE_MS: u64 = 5 * 60 * 1000;
/// Maximum time for which a closing stream waits for outstanding acknowledgements, in milliseconds.
const DRAIN_MS: u64 = 1_000;

fn id(key: LaneKey) -> LaneId {
    LaneId { peer: identities().domains[key.peer].clone(), class: key.class }
}

fn key(id: &LaneId) -> LaneKey {
    LaneKey { peer: relay_no(&id.peer), class: id.class }
}

/// Reason for which a stream ends.
enum End {
    Ended(Ended),
    Fault(LinkFault),
}

impl Simulation {
    /// Passes an event to a relay's schedule, and executes the resulting steps.
    pub(crate) fn tell<T>(&mut self, relay: RelayNo, tell: impl FnOnce(&mut Memory, Millis, u64) -> T) -> T {
        let (now, random) = (Millis(self.now), self.rng.bits());
        let told = tell(&mut self.relays[relay].memory, now, random);
        while let Some(step) = self.relays[relay].memory.schedule.poll(now) {
            match step {
                Step::Start(lane) => self.start_lane(relay, key(&lane)),
                Step::Yield(lane) => {
                    if let Some(sending) = self.relays[relay].memory.sending.get_mut(&key(&lane)) {
                        sending.leave_by.get_or_insert(self.now + DRAIN_MS);
                    }
                    self.go_on_sending(relay, key(&lane));
                }
                Step::Connect(domain) => self.connect_to(relay, relay_no(&domain)),
            }
        }
        let boot = self.relays[relay].boot;
        let memory = &mut self.relays[relay].memory;
        let timeout = memory.schedule.poll_timeout().map(|at| at.0);
        if timeout != memory.timeout {
            memory.timeout = timeout;
            if let Some(at) = timeout {
                self.at(at.max(self.now + 1), Event::Scheduled { relay, boot, at });
            }
        }
        told
    }

    pub(crate) fn scheduled(&mut self, relay: RelayNo, at: u64) {
        if self.relays[relay].memory.timeout == Some(at) {
            self.relays[relay].memory.timeout = None;
            self.tell(relay, |_, _, _| ());
        }
    }

    /// Reports that a lane has new items.
    pub(crate) fn wake_lane(&mut self, relay: RelayNo, lane: LaneKey) {
        if self.tell(relay, |memory, _, _| memory.schedule.handle_wake(&id(lane))) == Wake::NotifyStream {
            self.nudge(relay, lane);
        }
    }

    /// Requests one contact with a relay.
    pub(crate) fn greet_one(&mut self, relay: RelayNo, peer: RelayNo) {
        self.tell(relay, |memory, _, _| memory.schedule.handle_want(&identities().domains[peer]));
    }

    fn nudge(&mut self, relay: RelayNo, lane: LaneKey) {
        let now = Millis(self.now);
        let memory = &mut self.relays[relay].memory;
        let Some(sending) = memory.sending.get_mut(&lane).filter(|sending| sending.leave_by.is_none()) else {
            return;
        };
        if memory.schedule.handle_fetch(&id(lane)) {
            sending.idle = false;
            if let Some(sender) = &mut sending.sender {
                sender.handle_wake(now);
            }
            self.go_on_sending(relay, lane);
        }
    }

    /// Starts the stream of a lane that the schedule has selected.
    fn start_lane(&mut self, relay: RelayNo, lane: LaneKey) {
        if self.relays[relay].memory.sending.contains_key(&lane) {
            return self.nudge(relay, lane);
        }
        let now = Millis(self.now);
        let state = self.relays[relay].disk.lane_state(&lane);
        let memory = &mut self.relays[relay].memory;
        memory.schedule.handle_fetch(&id(lane));
        let suspected = memory.suspects.remove(&lane);
        let Some(state) = state.filter(|state| state.backlog() > 0 || suspected) else {
            return self.ended(relay, lane, Ended::Done);
        };
        let Some(conn) = memory.sessions.get(&lane.peer).copied() else {
            return self.ended(relay, lane, Ended::NoSession { progress: false });
        };
        let link = Lane {
            origin: identities().domains[relay].clone(),
            destination: identities().domains[lane.peer].clone(),
            class: lane.class,
            incarnation: state.incarnation,
        };
        let sender = Sender::new(link, state, now);
        let open = sender.open();
        let stream = self.open_stream(conn, relay, lane.class);
        let sending = SendingLane {
            conn,
            stream,
            incarnation: state.incarnation,
            sender: Some(Box::new(sender)),
            told: state.oldest.0,
            busy: false,
            receipts: VecDeque::new(),
            progress: false,
            idle: false,
            leave_by: None,
            timer: 0,
        };
        self.relays[relay].memory.sending.insert(lane, sending);
        self.send(stream, relay, Frame::Open(open));
        self.arm(relay, lane);
    }

    /// Reports to the schedule that a lane's stream has ended, or could not start.
    pub(crate) fn ended(&mut self, relay: RelayNo, lane: LaneKey, ended: Ended) {
        self.trace.line(self.now, || format!("r{relay}'s {} lane to r{}: {ended:?}", lane.class, lane.peer));
        self.tell(relay, |memory, now, random| {
            memory.sending.remove(&lane);
            memory.schedule.handle_ended(&id(lane), ended, now, random);
            if memory.suspects.contains(&lane) {
                memory.schedule.handle_wake(&id(lane));
            }
        });
    }

    /// Sends as much as possible, or ends the lane's turn.
    fn go_on_sending(&mut self, relay: RelayNo, lane: LaneKey) {
        loop {
            let now = self.now;
            let memory = &mut self.relays[relay].memory;
            let Some(sending) = memory.sending.get_mut(&lane) else { return };
            let Some(sender) = sending.sender.as_ref().filter(|_| !sending.busy) else { return };
            if let Some(leave_by) = sending.leave_by {
                if sender.in_flight() > 0 && now < leave_by {
                    break;
                }
                let end = if sender.is_idle() { Ended::Done } else { Ended::Yielded };
                return self.ended(relay, lane, end);
            }
            if sending.idle {
                break;
            }
            match self.send_what_fits(relay, lane) {
                Ok(()) => {}
                Err(End::Ended(end)) => return self.ended(relay, lane, end),
                Err(End::Fault(fault)) => return self.fault(relay, lane, &fault),
            }
            let memory = &mut self.relays[relay].memory;
            let Some(sending) = memory.sending.get_mut(&lane) else { return };
            let Some(sender) = &mut sending.sender else { return };
            if !sender.is_idle() {
                break;
            }
            sending.idle = memory.schedule.handle_caught_up(&id(lane));
            if !sending.idle && memory.schedule.handle_fetch(&id(lane)) {
                sender.handle_wake(Millis(now));
            } else if !sending.idle {
                break;
            }
        }
        self.arm(relay, lane);
        // The schedule may have a free place now.
        self.tell(relay, |_, _, _| ());
    }

    fn send_what_fits(&mut self, relay: RelayNo, key: LaneKey) -> Result<(), End> {
        let (wall, now) = (self.lane_clock(relay), Millis(self.now));
        let owner = &mut self.relays[relay];
        let (Some(lane), Some(sending)) =
            (owner.disk.lanes.get_mut(&key), owner.memory.sending.get_mut(&key))
        else {
            return Ok(());
        };
        let Some(sender) = &mut sending.sender else { return Ok(()) };
        let (stream, mut woken, mut frames) = (sending.stream, true, Vec::new());
        let mut end = Ok(());
        while let Some(fetch) = sender.poll_fetch() {
            // Small batches, so that there are many envelopes.
            let items = lane.items(sending.incarnation, fetch.from, fetch.max_items.min(self.batch));
            if woken && items.is_empty() && lane.incarnation() != sending.incarnation {
                end = Err(End::Ended(Ended::NewIncarnation));
                break;
            }
            woken = false;
            match sender.handle_items(items, &identities().keys[relay], wall, now) {
                Ok(Some(envelope)) => frames.push(envelope.as_bytes().clone()),
                Ok(None) => break,
                Err(fault) => {
                    end = Err(End::Fault(fault));
                    break;
                }
            }
        }
        for bytes in frames {
            self.envelopes += 1;
            self.keep_for_replay(relay, key, &bytes);
            self.send(stream, relay, Frame::Envelope(bytes));
        }
        end
    }

    /// Sets the timer for a missing answer, for the end of the turn, or for an idle lane.
    fn arm(&mut self, relay: RelayNo, key: LaneKey) {
        let (now, boot) = (self.now, self.relays[relay].boot);
        let Some(sending) = self.relays[relay].memory.sending.get_mut(&key) else { return };
        let Some(sender) = &sending.sender else { return };
        let silence = sender.poll_timeout().map(|at| at.0.saturating_sub(now));
        let leave = sending.leave_by.map(|at| at.saturating_sub(now));
        let wait = leave.into_iter().chain(silence).min().unwrap_or(IDLE_MS);
        sending.timer += 1;
        let timer = sending.timer;
        self.after(wait.max(1), Event::LaneTimer { relay, boot, key, timer });
    }

    pub(crate) fn lane_timer(&mut self, relay: RelayNo, key: LaneKey, timer: u64) {
        let now = Millis(self.now);
        let Some(sending) =
            self.relays[relay].memory.sending.get(&key).filter(|sending| sending.timer == timer)
        else {
            return;
        };
        let Some(sender) = sending.sender.as_ref().filter(|_| !sending.busy) else { return };
        if sending.idle {
            self.ended(relay, key, Ended::Done);
        } else if sender.handle_timeout(now) {
            let progress = sending.progress;
            self.ended(relay, key, Ended::Failed { progress });
        } else {
            self.go_on_sending(relay, key);
        }
    }

    pub(crate) fn receipt(
        &mut self,
        relay: RelayNo,
        peer: RelayNo,
        class: LaneClass,
        stream: StreamId,
        receipt: ReceiptFrame,
    ) {
        let key = LaneKey { peer, class };
        let now = Millis(self.now);
        let sending =
            self.relays[relay].memory.sending.get_mut(&key).filter(|sending| sending.stream == stream);
        let Some(sending) = sending else { return };
        if sending.busy {
            return sending.receipts.push_back(receipt);
        }
        let Some(sender) = &mut sending.sender else { return };
        match sender.handle_receipt(receipt, now) {
            Ok(Progress::Acknowledged { next, refused }) => {
                if next > LaneSeq(sending.told) || !refused.is_empty() {
                    (sending.told, sending.progress) = (next.0, true);
                    sending.busy = true;
                    let write = Transaction::Acked {
                        lane: key,
                        incarnation: sending.incarnation,
                        next: next.0,
                        refused,
                    };
                    return self.write(relay, write, After::Outbox(key, stream));
                }
                self.go_on_sending(relay, key);
            }
            Ok(Progress::Later { retry_after_ms }) => self.ended(relay, key, Ended::Later(retry_after_ms)),
            Ok(Progress::Refused(refusal)) => {
                let why = format!("{}: {}", refusal.rule, refusal.detail.as_str());
                self.broke("honest relays break no rule", format!("r{relay} to r{peer}: {why}"));
            }
            Err(fault) => self.fault(relay, key, &fault),
        }
    }

    /// Handles a stream that the destination has closed, because it has accepted a newer one of the
    /// same lane.
    pub(crate) fn closed(&mut self, relay: RelayNo, peer: RelayNo, class: LaneClass, stream: StreamId) {
        let key = LaneKey { peer, class };
        let Some(sending) =
            self.relays[relay].memory.sending.get(&key).filter(|sending| sending.stream == stream)
        else {
            return;
        };
        if sending.busy || sending.sender.is_none() {
            return self.send(stream, peer, Frame::Closed);
        }
        let progress = sending.progress;
        self.ended(relay, key, Ended::Failed { progress });
    }

    /// Continues after the store has recorded an acknowledgement.
    pub(crate) fn told(&mut self, relay: RelayNo, key: LaneKey, stream: StreamId) {
        let memory = &mut self.relays[relay].memory;
        let current = memory.sessions.get(&key.peer).copied();
        let Some(sending) = memory.sending.get_mut(&key).filter(|sending| sending.stream == stream) else {
            return;
        };
        sending.busy = false;
        if current != Some(sending.conn) {
            let progress = sending.progress;
            let end = if current.is_some() { Ended::Yielded } else { Ended::NoSession { progress } };
            return self.ended(relay, key, end);
        }
        match sending.receipts.pop_front() {
            Some(receipt) => self.receipt(relay, key.peer, key.class, stream, receipt),
            None => self.go_on_sending(relay, key),
        }
    }

    /// Handles a fault of the link: after a restore the lane continues with a new incarnation,
    /// otherwise it is a bug.
    fn fault(&mut self, relay: RelayNo, key: LaneKey, fault: &LinkFault) {
        self.trace.line(self.now, || format!("r{relay}'s {} lane to r{}: {fault}", key.class, key.peer));
        if fault.restored().is_none() || !self.restored {
            let detail = format!("r{relay}'s {} lane to r{}: {fault}", key.class, key.peer);
            return self.broke("the link reports no fault", detail);
        }
        let Some(sending) = self.relays[relay].memory.sending.get_mut(&key) else { return };
        // The lane keeps its place until the new incarnation is durable.
        sending.sender = None;
        let is_loss = fault.restored() == Some(Restored::There) && key.class == LaneClass::Messages;
        let write = Transaction::BeginIncarnation { lane: key, incarnation: sending.incarnation, is_loss };
        self.write(relay, write, After::NewIncarnation(key));
    }
}
