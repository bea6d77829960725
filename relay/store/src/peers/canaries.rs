//! Canaries: test items by which the operator checks the path to another relay and back, on the
//! same lanes as everything else.

use posthouse_spec::cbor::Octets;
use posthouse_spec::envelope::{CanaryItem, Item, LaneClass};
use posthouse_spec::limits::MAX_MARK;
use posthouse_spec::{Cbor, Domain, Epoch, Incarnation, LaneSeq, Millis};

use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NO_ROOM};
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::queues::cursors::{ItemDecision, LanePosition};
use crate::types::LaneId;

/// Maximum waiting items on a control lane to which an answer is added. So a relay that sends
/// canaries and receives nothing cannot fill the lane.
const MAX_WAITING: u64 = 1024;
/// Identifies a canary.
pub type Nonce = Octets<MAX_MARK>;

/// Position of a canary on its lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CanaryPosition {
    /// The incarnation of the lane.
    pub incarnation: Incarnation,
    /// The position in that incarnation.
    pub seq: LaneSeq,
}

/// Result of handling another relay's canary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CanaryOutcome {
    /// The answer is on the lane to the other relay.
    Answered,
    /// Too many items wait on that lane. The cursor has not passed the canary.
    Crowded,
}

impl Store {
    /// Adds a canary to the control lane of a relay.
    pub async fn send_canary(
        &self,
        now: Millis,
        peer: &Domain,
        nonce: Nonce,
    ) -> Result<CanaryPosition, StoreError> {
        let peer = peer.clone();
        self.write(move |tx| Box::pin(async move { tx.put_canary(now, &peer, nonce, false).await })).await
    }

    /// Answers another relay's canary and advances the cursor over it, in one transaction.
    pub async fn answer_canary(
        &self,
        now: Millis,
        place: LanePosition,
        nonce: Nonce,
    ) -> Result<CanaryOutcome, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let peer = place.lane.origin.clone();
                let back = tx.lane(&LaneId { peer: peer.clone(), class: LaneClass::Control }).await?;
                if back.ledger.waiting() >= MAX_WAITING {
                    return Ok(CanaryOutcome::Crowded);
                }
                if tx.advance_cursor(now, Some(&place)).await? == ItemDecision::First {
                    tx.put_canary(now, &peer, nonce, true).await?;
                }
                Ok(CanaryOutcome::Answered)
            })
        })
        .await
    }
}

impl Tx {
    async fn put_canary(
        &mut self,
        now: Millis,
        peer: &Domain,
        nonce: Nonce,
        answer: bool,
    ) -> Result<CanaryPosition, StoreError> {
        let lane = LaneId { peer: peer.clone(), class: LaneClass::Control };
        let entry = self.lane(&lane).await?;
        let place = CanaryPosition { incarnation: entry.ledger.incarnation, seq: entry.ledger.next };
        let body = Item::Canary(CanaryItem { nonce, answer }).to_cbor();
        let item = self.local_item(now, ItemKind::Lane, NO_ROOM, Epoch(0), body.into());
        let id = self.add_item(item);
        self.send(peer, lane.class, id).await?;
        Ok(place)
    }
}
