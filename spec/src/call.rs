//! Signalling of voice and video calls: the start of a call, the signals between its devices, and their beacons.

use crate::cbor::{List, Octets, Text};
use crate::ids::{CallId, CallSession, DeviceId, RoomId};
use crate::labels::CALL_SEAL;
use crate::limits::{MAX_CALL_LINKS, MAX_CANDIDATE, MAX_CANDIDATES, MAX_DESCRIPTION, MAX_LINK_SIGNAL};
use crate::turn::TurnTicket;
use crate::{choice, record};

record! {
    /// Marks a text as the start of a call.
    pub struct CallStart {
        /// The call.
        1 => call: CallId,
        /// Whether the caller starts with the camera on.
        2 => video: bool,
    }
}

record! {
    /// What a device tells the others in a room about a call.
    pub struct CallSignal {
        /// The call.
        1 => call: CallId,
        /// What the device does.
        2 => action: CallAction,
    }
}

choice! {
    /// What a device does in a call.
    pub enum CallAction {
        /// It enters the call, or asks for new links.
        1 => Join(CallJoin),
        /// It leaves the call.
        2 => Leave(CallLeave),
        /// Its user declines the call. The value is always `true`.
        3 => Decline(bool),
        /// It negotiates a link with one other device.
        4 => Link(SealedLinkSignal),
    }
}

record! {
    /// Asks the devices in a call to offer a link.
    pub struct CallJoin {
        /// The sender's session.
        1 => session: CallSession,
        /// The sessions with which the sender has a link already. They make no offer.
        2 => linked: List<CallSession, MAX_CALL_LINKS>,
        /// A ticket of the sender's relay, if that has a TURN server.
        3 => ticket: Option<TurnTicket>,
        /// Whether the sender uses only its own relay.
        4 => is_private: bool,
        /// A call that the sender has started at the same time, and gives up for this one.
        5 => merged: Option<CallId>,
    }
}

record! {
    /// Ends a session.
    pub struct CallLeave {
        /// The sender's session.
        1 => session: CallSession,
        /// The time for which the sender was in the call with another account; absent if it never was.
        2 => seconds: Option<u32>,
    }
}

record! {
    /// A [`LinkSignal`] that only one device can read, because it contains network addresses.
    pub struct SealedLinkSignal {
        /// The recipient.
        1 => device: DeviceId,
        /// The encoded signal, encrypted to that device.
        2 => sealed: Octets<MAX_LINK_SIGNAL>,
    }
}

impl SealedLinkSignal {
    /// Returns the associated data of the encryption. It names the sender, so that no other member can pass the signal off as their own.
    #[must_use]
    pub fn bound(room: &RoomId, sender: &DeviceId) -> Vec<u8> {
        [CALL_SEAL.as_bytes(), room.as_bytes(), sender.as_bytes()].concat()
    }
}

record! {
    /// A step in the negotiation of a link.
    pub struct LinkSignal {
        /// The sender's session.
        1 => from: CallSession,
        /// The recipient's session.
        2 => to: CallSession,
        /// The number that the offerer has given the link.
        3 => link: u64,
        /// The step.
        4 => step: LinkStep,
    }
}

choice! {
    /// The content of a [`LinkSignal`].
    pub enum LinkStep {
        /// An offer, which replaces any earlier link.
        1 => Offer(LinkOffer),
        /// The session description (RFC 8866) that answers the offer.
        2 => Answer(Text<MAX_DESCRIPTION>),
        /// ICE candidates (RFC 8839) that were found after the description was sent.
        3 => Candidates(List<Text<MAX_CANDIDATE>, MAX_CANDIDATES>),
    }
}

record! {
    /// The offer of a link.
    pub struct LinkOffer {
        /// The session description (RFC 8866).
        1 => description: Text<MAX_DESCRIPTION>,
        /// The ticket for the sender's relay.
        2 => offerer_ticket: Option<TurnTicket>,
        /// The ticket for the recipient's relay, from its join.
        3 => joiner_ticket: Option<TurnTicket>,
        /// Whether the sender uses only its own relay.
        4 => is_private: bool,
    }
}

record! {
    /// Shows that a device is in a call right now.
    pub struct CallBeacon {
        /// The call.
        1 => call: CallId,
        /// The sender's session.
        2 => session: CallSession,
        /// Whether the sender has started the call, and wants the others to ring.
        3 => rings: bool,
        /// Whether the sender has just joined, and would still leave if the call turns out to be full.
        4 => is_new: bool,
    }
}
