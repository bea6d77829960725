//! Outgoing lanes: numbering, acknowledgements, expiry.

use std::collections::VecDeque;

use bytes::Bytes;
use posthouse_federation::host::{LaneState, OutboundItem};
use posthouse_relay::rules::lane::{Acknowledged, Ledger};
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::envelope::{Item, LaneClass};
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{Cbor, Incarnation, LaneSeq};

use super::{Delivery, Fact, Outcome, Store, TxContext};
use crate::sim::identities::{DeviceNo, RelayNo, RoomNo, device_no, identities};
use crate::sim::plan::Mutation;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LaneKey {
    pub(crate) peer: RelayNo,
    pub(crate) class: LaneClass,
}

/// Room and submitter of an item, and the time at which the relay accepted it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Sent {
    pub(crate) room: RoomNo,
    pub(crate) submitter: Option<(DeviceNo, u64)>,
    pub(crate) received: u64,
}

#[derive(Debug, Clone)]
pub(crate) struct Row {
    pub(crate) seq: u64,
    pub(crate) bytes: Bytes,
    pub(crate) sent: Sent,
}

#[derive(Debug, Clone)]
pub(crate) struct OutLane {
    pub(crate) ledger: Ledger,
    pub(crate) rows: VecDeque<Row>,
}

fn incarnation(context: &TxContext, key: LaneKey, count: u64) -> Incarnation {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&context.fresh.to_be_bytes());
    bytes[8..].copy_from_slice(&(key.peer as u64 * 16 + key.class.code() + (count << 32)).to_be_bytes());
    Incarnation::new(bytes)
}

impl OutLane {
    pub(super) fn new(context: &TxContext, key: LaneKey) -> Self {
        Self { ledger: Ledger::begin(incarnation(context, key, 0)), rows: VecDeque::new() }
    }

    pub(super) fn push(&mut self, item: &Item, sent: Sent) {
        self.rows.push_back(Row { seq: self.ledger.number().0, bytes: item.to_cbor().into(), sent });
    }

    pub(crate) fn incarnation(&self) -> Incarnation {
        self.ledger.incarnation
    }

    pub(crate) fn state(&self) -> LaneState {
        let Ledger { incarnation, next, handed, .. } = self.ledger;
        let oldest = self.rows.front().map_or(next, |row| LaneSeq(row.seq));
        LaneState { incarnation, oldest, next, handed }
    }

    /// Restores the state after a start, in which the number of sent items is unknown.
    pub(crate) fn restart(&mut self) {
        self.ledger = self.ledger.restarted();
    }

    fn shift(&mut self, down: u64) {
        self.rows.iter_mut().for_each(|row| row.seq -= down);
    }

    /// Returns the items from `from` on, and marks them as handed out; nothing if the lane has
    /// another incarnation.
    pub(crate) fn items(&mut self, incarnation: Incarnation, from: LaneSeq, max: usize) -> Vec<OutboundItem> {
        if incarnation != self.incarnation() {
            return Vec::new();
        }
        let rows = self.rows.iter().filter(|row| row.seq >= from.0).take(max);
        let items: Vec<_> =
            rows.map(|row| OutboundItem { seq: LaneSeq(row.seq), bytes: row.bytes.clone() }).collect();
        if let Some(last) = items.last() {
            self.ledger.hand_out(last.seq.next());
        }
        items
    }
}

impl Store {
    pub(super) fn acked(
        &mut self,
        key: &LaneKey,
        incarnation: Incarnation,
        next: u64,
        refused: &[RefusedItem],
        context: &mut TxContext,
    ) -> Outcome {
        let Some(lane) = self.lanes.get_mut(key) else { return Outcome::Done };
        let incarnation =
            if context.is(Mutation::AckOfEarlierIncarnation) { lane.incarnation() } else { incarnation };
        let Acknowledged::Advanced { from: acked, to: next } =
            lane.ledger.acknowledge(incarnation, LaneSeq(next))
        else {
            return Outcome::Done;
        };
        let kept = lane.rows.iter().position(|row| row.seq >= next.0).unwrap_or(lane.rows.len());
        let gone: Vec<Row> = lane.rows.drain(..kept).collect();
        for item in refused.iter().filter(|item| acked <= item.seq && item.seq < next) {
            context.facts.push(Fact::Refused { item: format!("{}: {}", item.reason, item.detail) });
            if let Some(row) = gone.iter().find(|row| row.seq == item.seq.0) {
                let failure =
                    if item.reason == ItemRefusal::Quota { Failure::Quota } else { Failure::Refused };
                self.notice(row.sent, key.peer, failure, context);
            }
        }
        Outcome::Done
    }

    pub(super) fn notice(&mut self, sent: Sent, relay: RelayNo, failure: Failure, context: &mut TxContext) {
        if let Some((device, number)) = sent.submitter {
            let notice = Delivery::Notice { room: sent.room, number, relay, failure };
            self.deliver(device, notice, context);
        }
    }

    /// Tells the devices that share a room with a relay that it was restored.
    pub(super) fn announce_restore(&mut self, relay: RelayNo, context: &mut TxContext) {
        let rosters: Vec<_> = self.rooms.iter().map(|(no, room)| (*no, room.current().clone())).collect();
        for (room, roster) in
            rosters.iter().filter(|(_, roster)| roster.has_relay(&identities().domains[relay]))
        {
            for who in roster.mailboxes(self.domain()) {
                self.deliver(device_no(&who), Delivery::Restored { room: *room, relay }, context);
            }
        }
    }

    /// Begins a new incarnation of a lane that cannot continue, with all waiting items.
    pub(super) fn begin_incarnation(
        &mut self,
        key: LaneKey,
        old: Incarnation,
        context: &mut TxContext,
    ) -> Outcome {
        if let Some(lane) = self.lanes.get_mut(&key).filter(|lane| lane.incarnation() == old) {
            let down = lane.ledger.begin_incarnation(incarnation(context, key, 2));
            lane.shift(down);
            context.facts.push(Fact::NewIncarnation);
            context.lanes.push(key);
        }
        Outcome::Done
    }

    /// Deletes the expired items of each lane. The remaining items begin a new incarnation.
    pub(super) fn sweep(&mut self, retention_ms: u64, context: &mut TxContext) -> Outcome {
        let before = context.now.saturating_sub(retention_ms);
        for key in self.lanes.keys().copied().collect::<Vec<_>>() {
            let Some(lane) = self.lanes.get_mut(&key) else { continue };
            let kept =
                lane.rows.iter().position(|row| row.sent.received >= before).unwrap_or(lane.rows.len());
            let gone: Vec<Row> = lane.rows.drain(..kept).collect();
            let Some(last) = gone.last().map(|row| row.seq) else { continue };
            let (old, new) = (lane.incarnation(), incarnation(context, key, 1));
            let new = if context.is(Mutation::RenumberInSameIncarnation) { old } else { new };
            let down = lane.ledger.expire(LaneSeq(last), new).unwrap_or_default();
            lane.shift(down);
            context.facts.push(Fact::NewIncarnation);
            context.lanes.push(key);
            for row in gone {
                self.notice(row.sent, key.peer, Failure::Expired, context);
            }
        }
        Outcome::Done
    }
}
