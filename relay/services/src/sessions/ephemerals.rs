//! Ephemerals: messages that are only delivered to devices that are connected or peeking, and never stored.

use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::Roster;
use posthouse_relay_store::{Part, Parts, Store};
use posthouse_spec::client::socket::EphemeralPush;
use posthouse_spec::limits::MAX_EPHEMERAL_LEAVES;
use posthouse_spec::peer::ephemeral::EphemeralItem;
use posthouse_spec::{Domain, RoomId};

use super::ephemeral_lanes::EphemeralLanes;
use super::live::Sessions;
use crate::network::Network;

/// Delivers ephemerals to local devices and other relays. Clones share the state.
#[derive(Clone)]
pub struct Ephemerals {
    sessions: Sessions,
    store: Store,
    /// A shard has none, and leaves other relays to the owner.
    network: Option<Network>,
    lanes: EphemeralLanes,
}

impl Ephemerals {
    /// Creates the delivery for a part of the store.
    #[must_use]
    pub fn new(sessions: Sessions, store: Store, network: Option<Network>) -> Self {
        Self { sessions, store, network, lanes: EphemeralLanes::default() }
    }

    pub(crate) fn lanes(&self) -> &EphemeralLanes {
        &self.lanes
    }

    /// Delivers an ephemeral of a local device, if the device is in the room.
    pub async fn from_device(&self, who: MailboxKey, EphemeralItem { room, epoch, body }: EphemeralItem) {
        let own = self.store.domain();
        if let Some(roster) = self.roster(room).await.filter(|roster| roster.has(&who, own)) {
            let ephemeral = EphemeralPush { room, origin: own.clone(), epoch, body };
            self.send_to_parts(&roster, &ephemeral);
            self.deliver(&roster, Some(&who), &ephemeral);
        }
    }

    /// Delivers an ephemeral of another relay, if that relay has a member in the room.
    pub async fn from_relay(&self, origin: &Domain, EphemeralItem { room, epoch, body }: EphemeralItem) {
        if let Some(roster) = self.roster(room).await.filter(|roster| roster.has_relay(origin)) {
            let ephemeral = EphemeralPush { room, origin: origin.clone(), epoch, body };
            self.send_to_parts(&roster, &ephemeral);
            self.deliver(&roster, None, &ephemeral);
        }
    }

    /// Delivers an ephemeral that another part of the store has checked.
    pub(crate) async fn deliver_from_part(&self, ephemeral: EphemeralPush) {
        if let Some(roster) = self.roster(ephemeral.room).await {
            self.deliver(&roster, None, &ephemeral);
        }
    }

    fn send_to_parts(&self, roster: &Roster, ephemeral: &EphemeralPush) {
        let (layout, own) = (self.store.layout(), self.store.domain());
        if layout.shards > 0 {
            let parts = roster
                .entries()
                .map(|entry| if entry.home == *own { layout.part_of(&entry.account) } else { Part::OWNER });
            self.lanes.send(parts.collect::<Parts>().without(layout.part), ephemeral);
        }
    }

    /// Delivers to the devices and relays that this part serves.
    fn deliver(&self, roster: &Roster, from: Option<&MailboxKey>, ephemeral: &EphemeralPush) {
        let (layout, own) = (self.store.layout(), self.store.domain());
        if let Some(network) = self.network.as_ref().filter(|_| ephemeral.origin == *own) {
            let item =
                EphemeralItem { room: ephemeral.room, epoch: ephemeral.epoch, body: ephemeral.body.clone() };
            for relay in roster.other_relays(own) {
                network.send_ephemeral(&relay, &item);
            }
        }
        for device in roster.mailboxes(own) {
            if from != Some(&device) && layout.has(&device.account) {
                self.sessions.send_ephemeral(&device, ephemeral);
            }
        }
    }

    /// Returns the roster of the room, if the room is active and small enough for ephemerals.
    async fn roster(&self, room: RoomId) -> Option<Arc<Roster>> {
        let roster = self.store.small_roster(room, MAX_EPHEMERAL_LEAVES).await;
        roster.inspect_err(|error| tracing::warn!(%error, "an ephemeral was dropped")).ok()?
    }
}
