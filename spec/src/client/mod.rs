//! The protocol between a client and its relay.
//!
//! The WebSocket ([`socket`]) carries submits, pushes and acknowledgements as CBOR frames. HTTP
//! ([`http`]) carries all other requests as JSON. The items of a mailbox are
//! [deliveries](delivery::Delivery). [`linking`] adds a new device to an account.

pub mod delivery;
pub mod http;
pub mod linking;
#[cfg(feature = "openapi")]
pub mod schema;
pub mod socket;

pub use delivery::Delivery;
pub use socket::{Down, Up};

use crate::codes;

codes! {
    /// Reason why a relay refuses a request of a client, or of another relay on behalf of one.
    pub enum Refusal {
        /// The room is in a later epoch. Apply the missing commits, encrypt the message again, and
        /// send it again.
        1 => StaleEpoch = "stale-epoch",
        /// The number was used for a different body.
        2 => NumberReused = "number-reused",
        /// A number before this one is missing.
        3 => NumberGap = "number-gap",
        /// The device is not on the room's roster.
        4 => NotMember = "not-a-member",
        /// The relay does not know the room.
        5 => UnknownRoom = "unknown-room",
        /// The body is larger than the limit.
        6 => TooLarge = "too-large",
        /// A quota is used up.
        7 => Quota = "quota-exceeded",
        /// The relay is overloaded; try again later.
        8 => Busy = "busy",
        /// The room's policy forbids the change (the detail names the rule).
        9 => Policy = "policy",
        /// The MLS message is invalid (the detail says why).
        10 => InvalidCommit = "invalid-commit",
        /// There is no account or alias of this name.
        11 => UnknownAccount = "unknown-account",
        /// The name is taken by another account.
        12 => AliasTaken = "alias-taken",
        /// The signature, chain or claim is invalid.
        13 => InvalidSignature = "invalid-signature",
        /// The other relay cannot be reached now.
        14 => RelayUnreachable = "relay-unreachable",
        /// No relay was found for the domain, or its manifest is not trusted.
        15 => UnknownRelay = "unknown-relay",
        /// The token is missing, wrong or expired: log in again.
        16 => Unauthenticated = "unauthenticated",
        /// The invite token is missing, wrong or already used.
        17 => InvalidInvite = "invalid-invite",
        /// The relay does not accept this kind of registration.
        18 => RegistrationClosed = "registration-closed",
        /// The request is not well formed (the detail names the rule).
        19 => Malformed = "malformed",
        /// The vault was restored from a copy: link the device again as a new one.
        20 => RolledBack = "rolled-back",
        /// The time in a signed claim is too old or in the future: check the clock.
        21 => ClockSkew = "clock-skew",
        /// The Welcome has no valid ticket.
        22 => NoTicket = "no-ticket",
        /// The event does not extend the chain that the relay has.
        23 => ChainConflict = "chain-conflict",
        /// The account or room exists already with different content.
        24 => Conflict = "conflict",
        /// Too many requests of this kind.
        25 => RateLimited = "rate-limited",
        /// The relay does not support the client's version.
        26 => Version = "unsupported-version",
        /// Another connection of the same device has replaced this one.
        27 => Superseded = "superseded",
        /// The relay failed internally; nothing was changed.
        28 => Internal = "internal",
        /// The relay is shutting down.
        29 => ShuttingDown = "shutting-down",
        /// The resource does not exist.
        30 => NotFound = "not-found",
        /// The device was revoked. It can still show its stored messages, but receives no new ones.
        31 => DeviceRevoked = "device-revoked",
        /// No device is waiting to be linked with this code.
        32 => NobodyWaits = "nobody-waits",
        /// The account was deleted, by its owner or by its relay's operator.
        33 => AccountDeleted = "account-deleted",
        /// The relay wants a one-time code or a sign-in before the registration.
        34 => ProofRequired = "proof-required",
        /// The one-time code is wrong or has expired.
        35 => WrongCode = "wrong-code",
        /// The account has moved to another relay. Its record names the new home.
        36 => AccountMoved = "account-moved",
    }
}

impl Refusal {
    /// Returns the equivalent refusal that every version of the protocol knows. Frames contain it
    /// next to the exact refusal, so that older programs understand them.
    #[must_use]
    pub fn known_to_all(self) -> Self {
        match self {
            Self::AccountDeleted => Self::UnknownAccount,
            Self::ProofRequired | Self::WrongCode => Self::RegistrationClosed,
            Self::AccountMoved => Self::Policy,
            old => old,
        }
    }

    /// Returns the refusal itself if [`Refusal::known_to_all`] is a different one.
    #[must_use]
    pub fn exact(self) -> Option<Self> {
        (self.known_to_all() != self).then_some(self)
    }
}

impl serde::Serialize for Refusal {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl<'de> serde::Deserialize<'de> for Refusal {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = <std::borrow::Cow<'de, str>>::deserialize(deserializer)?;
        Self::ALL
            .iter()
            .copied()
            .find(|refusal| refusal.name() == name)
            .ok_or_else(|| serde::de::Error::custom("expected the name of a refusal"))
    }
}
