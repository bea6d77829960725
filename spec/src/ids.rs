//! Identifiers, public keys, positions and times. Each has a type of its own, so that they cannot
//! be confused.

use crate::cbor::{Cbor, Malformed, Reader, Writer};

macro_rules! fixed_bytes {
    ($($(#[$meta:meta])* $name:ident[$len:literal];)+) => {$(
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name([u8; $len]);

        impl $name {
            /// Length in bytes.
            pub const LEN: usize = $len;
            /// Creates the value from its bytes.
            #[must_use]
            pub const fn new(bytes: [u8; $len]) -> Self {
                Self(bytes)
            }
            /// Creates the value from a slice; `None` if the length is wrong.
            #[must_use]
            pub fn from_slice(bytes: &[u8]) -> Option<Self> {
                bytes.try_into().ok().map(Self)
            }
            /// Returns the bytes.
            #[must_use]
            pub const fn as_bytes(&self) -> &[u8; $len] {
                &self.0
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&hex::encode(self.0))
            }
        }

        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                // The first bytes are enough to tell ids apart in a log.
                write!(f, "{}({}…)", stringify!($name), hex::encode(&self.0[..4]))
            }
        }

        impl std::str::FromStr for $name {
            type Err = Malformed;
            fn from_str(text: &str) -> Result<Self, Malformed> {
                let mut bytes = [0; $len];
                hex::decode_to_slice(text, &mut bytes)
                    .map_err(|_| Malformed::BadValue(concat!("expected ", stringify!($name), " in hexadecimal")))?;
                Ok(Self(bytes))
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let text = <std::borrow::Cow<'de, str>>::deserialize(deserializer)?;
                text.parse().map_err(serde::de::Error::custom)
            }
        }

        impl Cbor for $name {
            fn write(&self, w: &mut Writer) {
                w.bytes(&self.0);
            }
            fn read(r: &mut Reader<'_>) -> Result<Self, Malformed> {
                let bytes = r.bytes(stringify!($name), $len)?;
                Self::from_slice(bytes)
                    .ok_or(Malformed::TooLong { what: stringify!($name), len: bytes.len(), limit: $len })
            }
        }
    )+};
}

fixed_bytes! {
    /// An account: SHA-256 of its Genesis event's payload.
    AccountId[32];
    /// A device: its Ed25519 public key. Anyone who has the id can verify the device's signatures.
    DeviceId[32];
    /// A room: 32 random bytes, which are the MLS group id.
    RoomId[32];
    /// An Ed25519 public key that is not a device's: root, ordering, node, recovery or leaf key.
    PublicKey[32];
    /// An X25519 public key for encryption (HPKE, RFC 9180).
    SealKey[32];
    /// SHA-256 of an account event's payload; the next event contains it.
    EventHash[32];
    /// SHA-256 of a commit's bytes (an MLSMessage holding a PublicMessage).
    CommitHash[32];
    /// SHA-256 of an encrypted message's bytes.
    BodyHash[32];
    /// SHA-256 of an envelope's payload.
    EnvelopeId[32];
    /// SHA-256 of the payload of a relay's first manifest: the relay's identity, which stays the
    /// same when its keys change.
    Lineage[32];
    /// SHA-256 of a manifest's payload; the next manifest contains it.
    ManifestHash[32];
    /// SHA-256 of a key package's bytes.
    KeyPackageHash[32];
    /// SHA-256 of the next root key, published before the key is used.
    KeyHash[32];
    /// SHA-256 of an encrypted chunk of a blob. The first chunk's name is that of the blob.
    BlobName[32];
    /// SHA-256 of the token with which a blob is read.
    BlobTokenHash[32];
    /// A one-time permit to send a Welcome for one claimed key package.
    Ticket[32];
    /// SHA-256 of the names of a room's relays, sorted, each terminated by a line feed.
    RelaySet[32];
    /// Random bytes of one digest bundle.
    DigestNonce[32];
    /// One incarnation of a numbered sequence, such as a vault's submits or a lane. Restoring from
    /// a copy starts a new one.
    Incarnation[16];
    /// Id of the rendezvous at which two devices meet at their relay during linking: a hash of the
    /// code.
    LinkPlace[16];
    /// A team at its relay.
    TeamId[16];
    /// Identifies the list of accounts in a team.
    TeamDigest[32];
    /// Id of a message, derived from sender, room and content (draft-ietf-mimi-content). Only
    /// members can compute it.
    MessageId[32];
    /// First half of a message's id: enough to find the message among those of a room.
    MessageStub[16];
    /// Identifies a device's slot of one kind in one room. It is random, so that other relays
    /// cannot tell which device it belongs to.
    SlotTag[16];
    /// A call: random bytes that the caller chooses.
    CallId[8];
    /// One stay of one device in a call: random bytes that the device chooses.
    CallSession[8];
    /// An Ed25519 signature.
    Signature[64];
}

macro_rules! numbers {
    ($($(#[$meta:meta])* $name:ident;)+) => {$(
        $(#[$meta])*
        #[derive(
            Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, serde::Serialize, serde::Deserialize,
        )]
        #[serde(transparent)]
        pub struct $name(pub u64);

        impl $name {
            /// Returns the following number.
            #[must_use]
            pub const fn next(self) -> Self {
                Self(self.0 + 1)
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.0.fmt(f)
            }
        }

        impl Cbor for $name {
            fn write(&self, w: &mut Writer) {
                w.uint(self.0);
            }
            fn read(r: &mut Reader<'_>) -> Result<Self, Malformed> {
                // Positions must fit a signed 64-bit column, and adding one must never overflow.
                match r.uint()? {
                    n if n < i64::MAX as u64 => Ok(Self(n)),
                    _ => Err(Malformed::BadValue("expected a number below 2^63 - 1")),
                }
            }
        }
    )+};
}

numbers! {
    /// A room's MLS epoch.
    Epoch;
    /// Sequence number of a device's submits within one incarnation, from 1.
    Number;
    /// Position in a device's mailbox, from 1.
    MailboxSeq;
    /// Position in a lane, from 1.
    LaneSeq;
    /// Position in an account's chain; 0 for Genesis.
    ChainSeq;
    /// Position of a manifest in its chain, from 1.
    ManifestSeq;
    /// Number of a hub's attempt to decide an epoch, from 0. A higher one replaces a decision that
    /// could not be applied.
    Ballot;
    /// Version of a slot's content, from 1. The highest version wins.
    SlotVersion;
    /// Sequence number of the slot changes at one relay. It is never below the relay's clock in
    /// milliseconds, so that it increases even after the relay was restored from a copy.
    SlotChange;
    /// Milliseconds since 1970-01-01T00:00:00Z.
    Millis;
}

impl Millis {
    /// Returns the time `ms` milliseconds later, saturating at the maximum.
    #[must_use]
    pub const fn after(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }

    /// Returns the difference between two times, milliseconds.
    #[must_use]
    pub const fn abs_diff(self, other: Self) -> u64 {
        self.0.abs_diff(other.0)
    }
}

impl MessageId {
    /// Returns the first half of the id.
    #[must_use]
    pub fn stub(&self) -> MessageStub {
        let mut stub = [0; MessageStub::LEN];
        stub.copy_from_slice(&self.0[..MessageStub::LEN]);
        MessageStub(stub)
    }
}

impl From<DeviceId> for PublicKey {
    fn from(device: DeviceId) -> Self {
        Self(*device.as_bytes())
    }
}
