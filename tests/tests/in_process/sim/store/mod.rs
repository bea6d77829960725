//! Durable state of one relay, and its transactions. They do in memory what the relay's real store
//! does in SQL, with the same pure rules. The [writer](crate::sim::writer) decides when a transaction is
//! durable.

mod inbound;
mod lanes;
mod mailboxes;
mod rooms;
mod submits;

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
pub(crate) use inbound::DeferredItem;
pub(crate) use lanes::{LaneKey, OutLane};
pub(crate) use mailboxes::{Delivery, Mailbox};
use posthouse_federation::host::LaneState;
use posthouse_relay::rules::quota::Quota;
use posthouse_spec::client::socket::{Hello, Submit};
use posthouse_spec::envelope::{Item, LaneClass};
use posthouse_spec::peer::deliver::RefusedItem;
use posthouse_spec::{Domain, Incarnation, LaneSeq};
pub(crate) use rooms::{Advance, Room, Step};
pub(crate) use submits::Answer;

use crate::sim::identities::{DeviceNo, RelayNo, RoomNo, identities};
use crate::sim::items::{Change, MessageNo, SignedDecision};
use crate::sim::plan::Mutation;

/// An incoming lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct InLane {
    pub(crate) origin: RelayNo,
    pub(crate) class: LaneClass,
    pub(crate) incarnation: Incarnation,
}

/// Position of an item on an incoming lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LanePosition {
    pub(crate) lane: InLane,
    pub(crate) seq: u64,
}

/// One transaction.
#[derive(Debug, Clone)]
pub(crate) enum Transaction {
    CreateRoom {
        room: RoomNo,
        founder: DeviceNo,
    },
    Submit {
        device: DeviceNo,
        submit: Submit,
    },
    Hello {
        device: DeviceNo,
        hello: Hello,
    },
    DeviceAck {
        device: DeviceNo,
        through: u64,
    },
    Receive {
        lane: InLane,
        first: u64,
        items: Vec<Bytes>,
    },
    /// Moves the cursor past a control item that needs no other change.
    Pass(LanePosition),
    /// Decides a commit as the hub.
    Decide {
        from: RelayNo,
        room: RoomNo,
        epoch: u64,
        change: Change,
    },
    /// Applies a decision as another relay.
    Advance {
        decision: SignedDecision,
        invited: Vec<DeviceNo>,
        place: Option<LanePosition>,
    },
    Adopt {
        decision: SignedDecision,
        hub: RelayNo,
        invited: Vec<DeviceNo>,
        roster: Vec<DeviceNo>,
        place: LanePosition,
    },
    /// Processes a Welcome that arrives after its commit.
    Invite {
        decision: SignedDecision,
        invited: Vec<DeviceNo>,
        place: LanePosition,
    },
    /// Planted bug: devices get a decision before it is applied.
    TellDecided(SignedDecision),
    Acked {
        lane: LaneKey,
        incarnation: Incarnation,
        next: u64,
        refused: Vec<RefusedItem>,
    },
    BeginIncarnation {
        /// Whether the destination has lost messages.
        is_loss: bool,
        lane: LaneKey,
        incarnation: Incarnation,
    },
    Sweep {
        retention_ms: u64,
    },
}

/// Result of a transaction.
#[derive(Debug, Clone)]
pub(crate) enum Outcome {
    Done,
    Submitted(Answer),
    Ready {
        accepted: u64,
    },
    RolledBack(String),
    Received {
        next: u64,
        refused: Vec<RefusedItem>,
    },
    Gap {
        expected: u64,
    },
    Decided(Box<SignedDecision>),
    /// Refused: another commit has ended the epoch, or the sender is not a member.
    Stale(Option<Box<SignedDecision>>),
    Step(Step),
}

/// Durable facts for the laws.
#[derive(Debug, Clone)]
pub(crate) enum Fact {
    Accepted { device: DeviceNo, number: u64, epoch: u64, message: MessageNo },
    Decided { room: RoomNo, epoch: u64, change: Change },
    Refused { item: String },
    LostForGood { origin: RelayNo, room: RoomNo },
    NewIncarnation,
}

/// Input and output of a transaction, in addition to the state.
pub(crate) struct TxContext {
    /// Time of the relay's own clock.
    pub(crate) now: u64,
    /// Random bits, which are drawn when the transaction is queued.
    pub(crate) fresh: u64,
    pub(crate) mutation: Option<Mutation>,
    pub(crate) facts: Vec<Fact>,
    /// Lanes and mailboxes with new entries.
    pub(crate) lanes: Vec<LaneKey>,
    pub(crate) devices: Vec<DeviceNo>,
}

impl TxContext {
    pub(crate) fn new(now: u64, fresh: u64, mutation: Option<Mutation>) -> Self {
        Self { now, fresh, mutation, facts: Vec::new(), lanes: Vec::new(), devices: Vec::new() }
    }

    fn is(&self, mutation: Mutation) -> bool {
        self.mutation == Some(mutation)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Store {
    pub(crate) own: RelayNo,
    pub(crate) quota: Quota,
    pub(crate) lanes: BTreeMap<LaneKey, OutLane>,
    pub(crate) cursors: BTreeMap<InLane, u64>,
    pub(crate) refusals: BTreeMap<InLane, Vec<RefusedItem>>,
    pub(crate) rooms: BTreeMap<RoomNo, Room>,
    pub(crate) deferred: Vec<DeferredItem>,
    pub(crate) mailboxes: BTreeMap<DeviceNo, Mailbox>,
    /// Used tickets.
    welcomed: BTreeSet<(RoomNo, u64, DeviceNo)>,
}

impl Store {
    pub(crate) fn new(own: RelayNo, devices: impl Iterator<Item = DeviceNo>, quota: Quota) -> Self {
        Self {
            own,
            quota,
            lanes: BTreeMap::new(),
            cursors: BTreeMap::new(),
            refusals: BTreeMap::new(),
            rooms: BTreeMap::new(),
            deferred: Vec::new(),
            welcomed: BTreeSet::new(),
            mailboxes: devices.map(|device| (device, Mailbox::default())).collect(),
        }
    }

    pub(crate) fn domain(&self) -> &'static Domain {
        &identities().domains[self.own]
    }

    /// Runs one transaction.
    pub(crate) fn run(&mut self, write: &Transaction, context: &mut TxContext) -> Outcome {
        match write {
            Transaction::CreateRoom { room, founder } => self.create_room(*room, *founder, context),
            Transaction::Submit { device, submit } => {
                Outcome::Submitted(self.submit(*device, submit, context))
            }
            Transaction::Hello { device, hello } => self.hello(*device, hello, context),
            Transaction::DeviceAck { device, through } => {
                // The push window has space again.
                context.devices.push(*device);
                self.device_ack(*device, *through)
            }
            Transaction::Receive { lane, first, items } => self.receive(*lane, *first, items, context),
            Transaction::Pass(place) => {
                self.pass(Some(*place), context);
                Outcome::Done
            }
            Transaction::Decide { from, room, epoch, change } => {
                self.decide(*from, *room, *epoch, change, context)
            }
            Transaction::Advance { decision, invited, place } => {
                let advance = Advance { decision, invited, place: *place, hub: false };
                Outcome::Step(self.advance(&advance, context))
            }
            Transaction::Adopt { decision, hub, invited, roster, place } => {
                Outcome::Step(self.adopt(decision, *hub, invited, roster, *place, context))
            }
            Transaction::Invite { decision, invited, place } => {
                Outcome::Step(self.invited(decision, invited, *place, context))
            }
            Transaction::TellDecided(decision) => self.tell_early(decision, context),
            Transaction::Acked { lane, incarnation, next, refused } => {
                self.acked(lane, *incarnation, *next, refused, context)
            }
            Transaction::BeginIncarnation { lane, incarnation, is_loss } => {
                if *is_loss {
                    self.announce_restore(lane.peer, context);
                }
                self.begin_incarnation(*lane, *incarnation, context)
            }
            Transaction::Sweep { retention_ms } => self.sweep(*retention_ms, context),
        }
    }

    /// Returns the next expected position of an incoming lane.
    pub(crate) fn cursor(&self, lane: &InLane) -> u64 {
        self.cursors.get(lane).copied().unwrap_or(1)
    }

    /// Returns the position from which an origin must resume: the cursor, or the first refusal that
    /// the origin may not know.
    pub(crate) fn resume_at(&self, lane: &InLane, oldest: u64) -> u64 {
        let refused = self.refusals.get(lane).into_iter().flatten().map(|item| item.seq);
        let first = refused.filter(|seq| seq.0 >= oldest).min();
        posthouse_relay::rules::lane::resume_at(LaneSeq(self.cursor(lane)), first).0
    }

    /// Returns the state of an outgoing lane.
    pub(crate) fn lane_state(&self, lane: &LaneKey) -> Option<LaneState> {
        self.lanes.get(lane).map(OutLane::state)
    }

    /// Returns the number of waiting items on lanes, in mailboxes, and among deferred items.
    pub(crate) fn waiting(&self) -> (usize, usize, usize) {
        let outbox = self.lanes.values().map(|lane| lane.rows.len()).sum();
        let mailboxes = self.mailboxes.values().map(|mailbox| mailbox.rows.len()).sum();
        (outbox, mailboxes, self.deferred.len())
    }

    fn send(&mut self, to: RelayNo, item: &Item, row: lanes::Sent, context: &mut TxContext) {
        let key = LaneKey { peer: to, class: item.class() };
        let lane = self.lanes.entry(key).or_insert_with(|| OutLane::new(context, key));
        lane.push(item, row);
        context.lanes.push(key);
    }
}
