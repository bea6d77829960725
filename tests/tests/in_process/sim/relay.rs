//! A simulated relay: its disk, the queue of its writer, and its memory, which a crash deletes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use posthouse_federation::link::{Receiver, Sender};
use posthouse_federation::policy::Policy;
use posthouse_federation::retry::Backoff;
use posthouse_federation::schedule::{Bounds, Schedule};
use posthouse_spec::Incarnation;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::ReceiptFrame;
use posthouse_spec::peer::deliver::RefusedItem;

use crate::sim::decisions::Task;
use crate::sim::identities::{DeviceNo, RelayNo, RoomNo};
use crate::sim::net::{AskId, ConnId, Request, StreamId};
use crate::sim::store::{InLane, LaneKey, Store, Transaction};

/// Action after a transaction has become durable.
#[derive(Debug, Clone)]
pub(crate) enum After {
    Nothing,
    Submitted {
        device: DeviceNo,
        socket: u64,
        number: u64,
    },
    Ready {
        device: DeviceNo,
        socket: u64,
    },
    Received {
        origin: RelayNo,
        class: LaneClass,
        stream: StreamId,
    },
    Task(u64),
    /// Continue a lane whose acknowledgement was recorded.
    Outbox(LaneKey, StreamId),
    /// A lane has begun a new incarnation.
    NewIncarnation(LaneKey),
    /// Send the hub's answer to another relay.
    Answer {
        conn: ConnId,
        ask: AskId,
        to: RelayNo,
    },
    /// Send the hub's answer to its own device.
    Told {
        device: DeviceNo,
        socket: u64,
    },
}

/// A transaction that waits for the next commit.
#[derive(Debug)]
pub(crate) struct QueuedTransaction {
    pub(crate) write: Transaction,
    pub(crate) fresh: u64,
    pub(crate) after: After,
}

/// Receiving side of a lane.
pub(crate) struct ReceivingLane {
    pub(crate) stream: StreamId,
    pub(crate) lane: InLane,
    pub(crate) receiver: Receiver,
    /// Frames that wait until the previous envelope is durable.
    pub(crate) frames: VecDeque<Bytes>,
    pub(crate) busy: bool,
    /// Envelope of a control lane, whose items are processed one at a time.
    pub(crate) control: Option<Control>,
}

pub(crate) struct Control {
    pub(crate) next: u64,
    pub(crate) items: VecDeque<Bytes>,
    pub(crate) refused: Vec<RefusedItem>,
}

/// Sending side of a lane with an open stream.
pub(crate) struct SendingLane {
    pub(crate) conn: ConnId,
    pub(crate) stream: StreamId,
    pub(crate) incarnation: Incarnation,
    /// `None` while the lane begins a new incarnation.
    pub(crate) sender: Option<Box<Sender>>,
    /// Last position that was reported to the store. `busy` is set until it is durable, and the
    /// worker waits.
    pub(crate) told: u64,
    pub(crate) busy: bool,
    /// Receipts that arrived meanwhile.
    pub(crate) receipts: VecDeque<ReceiptFrame>,
    /// Whether any item was acknowledged.
    pub(crate) progress: bool,
    /// Whether the lane has sent everything and given its place back.
    pub(crate) idle: bool,
    /// Time at which the stream must end, if its turn is over.
    pub(crate) leave_by: Option<u64>,
    /// Number of the current timer. Earlier timers are ignored.
    pub(crate) timer: u64,
}

/// A device's socket.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Socket {
    pub(crate) id: u64,
    pub(crate) ready: bool,
    pub(crate) pushed: u64,
}

/// Memory of a relay. A crash deletes it.
#[derive(Default)]
pub(crate) struct Memory {
    pub(crate) schedule: Schedule,
    /// Time of the schedule's next timeout.
    pub(crate) timeout: Option<u64>,
    pub(crate) suspects: BTreeSet<LaneKey>,
    pub(crate) sessions: BTreeMap<RelayNo, ConnId>,
    pub(crate) backoffs: BTreeMap<RelayNo, Backoff>,
    /// Relays to which the schedule wants a connection.
    pub(crate) connecting: BTreeSet<RelayNo>,
    pub(crate) dialling: BTreeMap<RelayNo, u64>,
    pub(crate) sending: BTreeMap<LaneKey, SendingLane>,
    pub(crate) incoming: BTreeMap<(RelayNo, LaneClass), ReceivingLane>,
    pub(crate) tasks: BTreeMap<u64, Task>,
    /// Requests that wait for a session, and those that wait for an answer.
    pub(crate) unasked: Vec<(RelayNo, AskId, Request)>,
    pub(crate) asked: BTreeMap<AskId, u64>,
    pub(crate) sockets: BTreeMap<DeviceNo, Socket>,
    pub(crate) catching_up: BTreeSet<RoomNo>,
}

pub(crate) struct SimulatedRelay {
    pub(crate) up: bool,
    /// Number of starts. Events of an earlier start are ignored.
    pub(crate) boot: u64,
    /// Difference between the relay's clock and the simulated time, in milliseconds.
    pub(crate) skew: i64,
    pub(crate) policy: Policy,
    /// Disk, which survives a crash.
    pub(crate) disk: Store,
    pub(crate) queue: Vec<QueuedTransaction>,
    pub(crate) due: bool,
    pub(crate) memory: Memory,
    /// For planted bugs: the state including transactions that are not durable yet, and the last
    /// stored cursors.
    pub(crate) ahead: Option<Box<Store>>,
    pub(crate) cursors: BTreeMap<InLane, u64>,
}

impl Memory {
    pub(crate) fn new(bounds: Bounds) -> Self {
        Self { schedule: Schedule::new(bounds), ..Self::default() }
    }
}

impl SimulatedRelay {
    pub(crate) fn new(disk: Store, bounds: Bounds) -> Self {
        Self {
            up: true,
            boot: 1,
            skew: 0,
            policy: Policy::Open,
            disk,
            queue: Vec::new(),
            due: false,
            memory: Memory::new(bounds),
            ahead: None,
            cursors: BTreeMap::new(),
        }
    }

    /// Returns the time of the relay's own clock.
    pub(crate) fn clock(&self, now: u64) -> u64 {
        now.saturating_add_signed(self.skew)
    }
}
