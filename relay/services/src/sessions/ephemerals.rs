//! Ephemerals: messages that are only delivered to devices that are connected or peeking, and never stored.

use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::Roster;
use posthouse_relay_store::Store;
use posthouse_spec::Domain;
use posthouse_spec::client::socket::EphemeralPush;
use posthouse_spec::limits::MAX_EPHEMERAL_LEAVES;
use posthouse_spec::peer::ephemeral::EphemeralItem;

use super::live::Sessions;
use crate::network::Network;

/// Delivers ephemerals to local devices and other relays. Clones share the state.
#[derive(Clone)]
pub struct Ephemerals {
    sessions: Sessions,
    store: Store,
    network: Network,
}

impl Ephemerals {
    /// Creates the delivery.
    #[must_use]
    pub fn new(sessions: Sessions, store: Store, network: Network) -> Self {
        Self { sessions, store, network }
    }

    /// Delivers an ephemeral of a local device, if the device is in the room.
    pub async fn from_device(&self, who: MailboxKey, item: EphemeralItem) {
        let own = self.network.domain();
        let Some(roster) = self.roster(&item).await.filter(|roster| roster.has(&who, own)) else { return };
        for relay in roster.other_relays(own) {
            self.network.send_ephemeral(&relay, &item);
        }
        self.deliver(&roster, own, Some(&who), item);
    }

    /// Delivers an ephemeral of another relay, if that relay has a member in the room.
    pub async fn from_relay(&self, origin: &Domain, item: EphemeralItem) {
        if let Some(roster) = self.roster(&item).await.filter(|roster| roster.has_relay(origin)) {
            self.deliver(&roster, origin, None, item);
        }
    }

    fn deliver(&self, roster: &Roster, origin: &Domain, from: Option<&MailboxKey>, item: EphemeralItem) {
        let EphemeralItem { room, epoch, body } = item;
        let ephemeral = EphemeralPush { room, origin: origin.clone(), epoch, body };
        for device in roster.mailboxes(self.network.domain()) {
            if from != Some(&device) {
                self.sessions.send_ephemeral(&device, &ephemeral);
            }
        }
    }

    /// Returns the roster of the room, if the room is active and small enough for ephemerals.
    async fn roster(&self, item: &EphemeralItem) -> Option<Arc<Roster>> {
        let roster = self.store.small_roster(item.room, MAX_EPHEMERAL_LEAVES).await;
        roster.inspect_err(|error| tracing::warn!(%error, "an ephemeral was dropped")).ok()?
    }
}
