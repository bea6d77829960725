//! What the state machine takes in and gives out.

use std::collections::BTreeMap;

use posthouse_spec::call::{CallBeacon, CallJoin, CallLeave, CallSignal, LinkSignal};
use posthouse_spec::{AccountId, CallId, CallSession, DeviceId, Domain, Millis};

use crate::vault::messages::retention::ConversationId;

/// Interval between the beacons of a caller who waits for an answer, milliseconds.
pub(crate) const RINGING_BEACON_MS: u64 = 2_000;
/// Interval between other beacons, milliseconds.
const BEACON_MS: u64 = 5_000;

/// A device in a conversation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Participant {
    pub(crate) account: AccountId,
    pub(crate) device: DeviceId,
    pub(crate) home: Domain,
    /// Whether it may learn this device's network address.
    pub(crate) is_trusted: bool,
}

/// What another device has said.
#[derive(Clone)]
pub(crate) enum Input {
    Beacon(CallBeacon),
    Join(CallId, CallJoin),
    Leave(CallId, CallLeave),
    Decline(CallId),
    Link(LinkSignal),
}

/// What this device has to say in a conversation.
#[derive(Clone)]
pub(crate) enum Output {
    Beacon(CallBeacon),
    /// For all devices.
    Signal(CallSignal),
    /// For one device.
    Link {
        call: CallId,
        account: AccountId,
        device: DeviceId,
        signal: LinkSignal,
    },
}

/// The user's choices for a session.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Entry {
    /// A random id.
    pub(crate) session: CallSession,
    /// Whether only the user's relay is used.
    pub(crate) is_private: bool,
}

/// The last beacon of a device.
pub(super) struct Heard {
    pub(super) from: Participant,
    pub(super) beacon: CallBeacon,
    pub(super) until: Millis,
}

/// The valid beacons, by conversation and device.
pub(super) type Beacons = BTreeMap<ConversationId, BTreeMap<DeviceId, Heard>>;
/// Messages that wait to be sent.
pub(crate) type Outbox = Vec<(ConversationId, Output)>;

pub(super) fn beacon_interval(rings: bool) -> u64 {
    if rings { RINGING_BEACON_MS } else { BEACON_MS }
}

/// Returns the beacons of one call.
pub(super) fn in_call(heard: &Beacons, chat: ConversationId, call: CallId) -> impl Iterator<Item = &Heard> {
    heard.get(&chat).into_iter().flat_map(BTreeMap::values).filter(move |heard| heard.beacon.call == call)
}
