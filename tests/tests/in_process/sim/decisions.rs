//! Following a hub: applies decisions that arrive on a control lane, as the answer to a commit, or
//! as the answer to a request; and requests missing ones.

use std::collections::VecDeque;

use posthouse_spec::LaneSeq;
use posthouse_spec::cbor::Text;
use posthouse_spec::envelope::Item;
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};

use crate::sim::identities::{DeviceNo, RelayNo, RoomNo, device_no, relay_no, room_no};
use crate::sim::items::{SignedDecision, read_bundle};
use crate::sim::net::{AskId, ConnId, Reply, Request, StreamId};
use crate::sim::plan::Mutation;
use crate::sim::relay::After;
use crate::sim::simulation::{Event, Simulation};
use crate::sim::store::{LanePosition, Outcome, Step, Transaction};

/// Maximum time for an answer, in milliseconds.
const ANSWER_MS: u64 = 15_000;

/// Reason for which a task runs.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Purpose {
    Control { stream: StreamId, place: LanePosition },
    Device { device: DeviceNo, socket: u64 },
    CatchUp,
}

/// A decision with the data that came with it.
#[derive(Debug, Clone)]
pub(crate) struct IncomingDecision {
    decision: SignedDecision,
    invited: Vec<DeviceNo>,
    place: Option<LanePosition>,
}

/// Brings a room to a newer epoch, step by step.
#[derive(Debug)]
pub(crate) struct Task {
    room: RoomNo,
    purpose: Purpose,
    /// Fetched decisions that are not applied yet.
    fetched: VecDeque<SignedDecision>,
    news: Option<IncomingDecision>,
    asked: bool,
    /// Planted bug: devices get the decision before it is applied.
    told: bool,
    finished: bool,
}

impl Simulation {
    fn start_task(
        &mut self,
        relay: RelayNo,
        room: RoomNo,
        purpose: Purpose,
        news: Option<IncomingDecision>,
    ) -> u64 {
        let id = self.net.id();
        let fetched = VecDeque::new();
        let task = Task { room, purpose, fetched, news, asked: false, told: false, finished: false };
        self.relays[relay].memory.tasks.insert(id, task);
        id
    }

    /// Processes one item of a control lane.
    pub(crate) fn take_control(&mut self, relay: RelayNo, stream: StreamId, place: LanePosition, item: Item) {
        let purpose = Purpose::Control { stream, place };
        let origin = place.lane.origin;
        match item {
            Item::Decided(item) => {
                let room = room_no(item.room);
                let known = self.relays[relay].disk.rooms.get(&room);
                let follows = known.is_some_and(|known| known.active && known.hub == origin);
                let news = IncomingDecision {
                    decision: SignedDecision::read(&item.decided),
                    invited: Vec::new(),
                    place: Some(place),
                };
                let task = self.start_task(relay, room, purpose, Some(news));
                if follows { self.step(relay, task) } else { self.unknown_room(relay, task, stream, place) }
            }
            Item::Welcome(item) => {
                let (room, decision) = (room_no(item.room), SignedDecision::read(&item.decided));
                let (invited, roster) = read_bundle(&item.bundle);
                let known = self.relays[relay].disk.rooms.get(&room).filter(|room| room.active);
                let hub = known.map(|room| room.hub);
                let news = IncomingDecision {
                    decision: decision.clone(),
                    invited: invited.clone(),
                    place: Some(place),
                };
                let task = self.start_task(relay, room, purpose, Some(news));
                match hub {
                    Some(hub) if hub == origin => self.step(relay, task),
                    Some(_) => self.unknown_room(relay, task, stream, place),
                    None => {
                        let roster = roster.entries().map(|entry| device_no(&entry.mailbox())).collect();
                        let hub = relay_no(&item.hub);
                        self.write(
                            relay,
                            Transaction::Adopt { decision, hub, invited, roster, place },
                            After::Task(task),
                        );
                    }
                }
            }
            other => self.broke(
                "each lane has items of its own class",
                format!("{:?} on a control lane", other.class()),
            ),
        }
    }

    fn unknown_room(&mut self, relay: RelayNo, task: u64, stream: StreamId, place: LanePosition) {
        let detail = Text::clipped("this relay has no member in the room");
        let refused = RefusedItem { seq: LaneSeq(place.seq), reason: ItemRefusal::UnknownRoom, detail };
        self.control_refused(relay, stream, place, refused);
        if let Some(task) = self.relays[relay].memory.tasks.get_mut(&task) {
            task.finished = true;
        }
        self.write(relay, Transaction::Pass(place), After::Task(task));
    }

    /// Executes the next step of a task.
    fn step(&mut self, relay: RelayNo, id: u64) {
        let Some(task) = self.relays[relay].memory.tasks.get_mut(&id) else { return };
        let no = task.room;
        let Some(room) = self.relays[relay].disk.rooms.get(&no) else { return self.task_failed(relay, id) };
        let (epoch, hub, active) = (room.epoch, room.hub, room.active);
        let Some(task) = self.relays[relay].memory.tasks.get_mut(&id) else { return };
        if !active && !task.finished {
            // Another step has removed this relay from the room.
            return self.task_failed(relay, id);
        }
        while task.fetched.front().is_some_and(|decision| decision.epoch < epoch) {
            task.fetched.pop_front();
        }
        if let Some(decision) = task.fetched.front().cloned() {
            if decision.epoch > epoch {
                return self.broke("a hub's answer is complete", format!("r{hub} to r{relay}, room {no}"));
            }
            let write = Transaction::Advance { decision, invited: Vec::new(), place: None };
            return self.write(relay, write, After::Task(id));
        }
        let Some(news) = task.news.clone() else { return self.task_done(relay, id) };
        if news.decision.epoch > epoch {
            if task.asked {
                return self.task_failed(relay, id);
            }
            task.asked = true;
            return self.ask(relay, hub, Request::Decisions { room: no, from: epoch }, id);
        }
        task.finished = true;
        if news.decision.epoch < epoch {
            return match news.place {
                Some(place) if !news.invited.is_empty() => {
                    let write = Transaction::Invite { decision: news.decision, invited: news.invited, place };
                    self.write(relay, write, After::Task(id));
                }
                Some(place) => self.write(relay, Transaction::Pass(place), After::Task(id)),
                None => self.task_done(relay, id),
            };
        }
        if self.plan.mutation == Some(Mutation::DecisionBeforeState) && !task.told {
            (task.told, task.finished) = (true, false);
            return self.write(relay, Transaction::TellDecided(news.decision), After::Task(id));
        }
        let IncomingDecision { decision, invited, place } = news;
        self.write(relay, Transaction::Advance { decision, invited, place }, After::Task(id));
    }

    /// Continues a task after its transaction is durable.
    pub(crate) fn task_stepped(&mut self, relay: RelayNo, id: u64, outcome: &Outcome) {
        let Some(task) = self.relays[relay].memory.tasks.get_mut(&id) else { return };
        match outcome {
            Outcome::Step(Step::Moved) => self.task_failed(relay, id),
            Outcome::Step(_) if task.fetched.pop_front().is_some() => self.step(relay, id),
            _ if task.told && !task.finished => self.step(relay, id),
            _ => self.task_done(relay, id),
        }
    }

    fn task_done(&mut self, relay: RelayNo, id: u64) {
        let Some(task) = self.relays[relay].memory.tasks.remove(&id) else { return };
        match task.purpose {
            Purpose::Control { stream, place } => self.next_control(relay, place.lane, stream),
            Purpose::Device { device, socket } => self.commit_answered(relay, device, socket, true),
            Purpose::CatchUp => {
                self.relays[relay].memory.catching_up.remove(&task.room);
            }
        }
    }

    fn task_failed(&mut self, relay: RelayNo, id: u64) {
        let Some(task) = self.relays[relay].memory.tasks.remove(&id) else { return };
        self.trace.line(self.now, || format!("r{relay} cannot update room {} now", task.room));
        match task.purpose {
            Purpose::Control { stream, place } => self.control_later(relay, place.lane, stream),
            Purpose::Device { device, socket } => self.commit_answered(relay, device, socket, false),
            Purpose::CatchUp => {
                self.relays[relay].memory.catching_up.remove(&task.room);
            }
        }
    }

    /// Asks the hubs of rooms whose items have been waiting for a while.
    pub(crate) fn catch_up(&mut self, relay: RelayNo) {
        let owner = &self.relays[relay];
        let before = self.lane_clock(relay).0.saturating_sub(1_000);
        let behind =
            owner.disk.deferred.iter().filter(|deferred| deferred.received < before).filter_map(|deferred| {
                let room = owner.disk.rooms.get(&deferred.room)?;
                (room.active && deferred.needs > room.epoch && room.hub != relay).then_some((
                    deferred.room,
                    room.hub,
                    room.epoch,
                ))
            });
        let behind: std::collections::BTreeSet<(RoomNo, RelayNo, u64)> = behind.collect();
        for (room, hub, from) in behind {
            if self.relays[relay].memory.catching_up.insert(room) {
                let task = self.start_task(relay, room, Purpose::CatchUp, None);
                self.ask(relay, hub, Request::Decisions { room, from }, task);
            }
        }
    }

    /// Submits a local device's commit: to this relay if it is the hub, otherwise to the hub.
    pub(crate) fn propose(&mut self, relay: RelayNo, device: DeviceNo, socket: u64, commit: Request) {
        let Request::Commit { room, epoch, ref change } = commit else { return };
        let Some(known) = self.relays[relay].disk.rooms.get(&room).filter(|room| room.active) else {
            return self.commit_answered(relay, device, socket, false);
        };
        if known.hub == relay {
            let write = Transaction::Decide { from: relay, room, epoch, change: change.clone() };
            return self.write(relay, write, After::Told { device, socket });
        }
        let hub = known.hub;
        let task = self.start_task(relay, room, Purpose::Device { device, socket }, None);
        self.ask(relay, hub, commit, task);
    }

    fn ask(&mut self, relay: RelayNo, hub: RelayNo, request: Request, task: u64) {
        let ask = self.net.id();
        let memory = &mut self.relays[relay].memory;
        memory.asked.insert(ask, task);
        let session = memory.sessions.get(&hub).copied();
        let boot = self.relays[relay].boot;
        self.after(ANSWER_MS, Event::AskTimeout { relay, boot, ask });
        match session {
            Some(conn) => self.send_ask(conn, relay, |to| Event::Ask { conn, ask, from: relay, to, request }),
            None => {
                self.relays[relay].memory.unasked.push((hub, ask, request));
                self.dial(relay, hub);
            }
        }
    }

    pub(crate) fn ask_waiting(&mut self, relay: RelayNo, peer: RelayNo) {
        let Some(conn) = self.relays[relay].memory.sessions.get(&peer).copied() else { return };
        let waiting = std::mem::take(&mut self.relays[relay].memory.unasked);
        for (hub, ask, request) in waiting {
            if hub == peer {
                self.send_ask(conn, relay, |to| Event::Ask { conn, ask, from: relay, to, request });
            } else {
                self.relays[relay].memory.unasked.push((hub, ask, request));
            }
        }
    }

    pub(crate) fn unasked_failed(&mut self, relay: RelayNo, peer: RelayNo) {
        let waiting = std::mem::take(&mut self.relays[relay].memory.unasked);
        let (failed, rest) = waiting.into_iter().partition(|(hub, ..)| *hub == peer);
        self.relays[relay].memory.unasked = rest;
        let failed: Vec<(RelayNo, AskId, Request)> = failed;
        for (_, ask, _) in failed {
            self.ask_failed(relay, ask);
        }
    }

    pub(crate) fn ask_failed(&mut self, relay: RelayNo, ask: AskId) {
        if let Some(task) = self.relays[relay].memory.asked.remove(&ask) {
            self.relays[relay].memory.unasked.retain(|(_, other, _)| *other != ask);
            self.task_failed(relay, task);
        }
    }

    /// Answers a request. A relay that has left the room only gets the decisions up to the one that
    /// removed it.
    pub(crate) fn asked(
        &mut self,
        relay: RelayNo,
        conn: ConnId,
        ask: AskId,
        from: RelayNo,
        request: &Request,
    ) {
        let reply = match request {
            Request::Commit { room, epoch, change } => {
                let write = Transaction::Decide { from, room: *room, epoch: *epoch, change: change.clone() };
                return self.write(relay, write, After::Answer { conn, ask, to: from });
            }
            Request::Decisions { room, from: first } => {
                let room = self.relays[relay].disk.rooms.get(room).filter(|room| room.active);
                let shared = room.filter(|room| room.had(from, room.epoch) || room.had(from, *first));
                shared.map_or(Reply::Refused, |room| {
                    let now = room.had(from, room.epoch);
                    let log =
                        room.log.range(*first..).take_while(|(epoch, _)| now || room.had(from, **epoch));
                    Reply::Decisions(log.map(|(_, decision)| decision.clone()).collect())
                })
            }
        };
        self.send_ask(conn, relay, |to| Event::Answer { conn, ask, from: relay, to, reply });
    }

    pub(crate) fn answered(&mut self, relay: RelayNo, ask: AskId, reply: Reply) {
        let Some(id) = self.relays[relay].memory.asked.remove(&ask) else { return };
        let Some(task) = self.relays[relay].memory.tasks.get_mut(&id) else { return };
        let news = |decision: SignedDecision| IncomingDecision { decision, invited: Vec::new(), place: None };
        match reply {
            Reply::Decisions(rulings) => {
                task.asked = true;
                task.fetched = rulings.into();
            }
            Reply::Decided(decision) => {
                // Devices of this relay learn of their invitation from the Welcome on the control
                // lane, or from this answer.
                let invited = decision.change.adds.iter().copied();
                let invited =
                    invited.filter(|device| crate::sim::identities::home(*device) == relay).collect();
                task.news = Some(IncomingDecision { invited, ..news(*decision) });
            }
            Reply::Stale(Some(decision)) => task.news = Some(news(*decision)),
            Reply::Stale(None) | Reply::Refused => return self.task_failed(relay, id),
        }
        self.step(relay, id);
    }
}
