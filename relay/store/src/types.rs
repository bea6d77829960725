//! Arguments and results of the [`Store`](super::Store).

use std::sync::Arc;

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::wake::{Arrival, Source};
use posthouse_spec::account::{AliasBinding, ClaimedKeyPackages};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::socket::SlotPush;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{
    AliasName, Domain, Incarnation, KeyPackageHash, LaneSeq, MailboxSeq, Millis, Number, RoomId, Signed,
    SlotChange,
};

/// Identifies an outgoing lane.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LaneId {
    /// Destination of the lane.
    pub peer: Domain,
    /// Class of the items.
    pub class: LaneClass,
}

/// An incarnation of an outgoing lane. Positions are valid only within it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct LaneIncarnation {
    pub(crate) lane: LaneId,
    pub(crate) incarnation: Incarnation,
}

/// Callbacks that run after a commit has changed something. They must not block.
#[derive(Clone)]
pub struct StoreCallbacks {
    /// A mailbox has a new item.
    pub mailbox: Arc<dyn Fn(MailboxKey) + Send + Sync>,
    /// Something has happened that concerns the wake-ups of devices.
    pub wake: Arc<dyn Fn(WakeEvent) + Send + Sync>,
    /// A slot has new content that the device may read. [`Store::hello`](crate::Store::hello) repeats this for the slots that
    /// their table still lacks.
    pub slots: Arc<dyn Fn(MailboxKey, Arc<SlotPush>) + Send + Sync>,
    /// A lane has a new item.
    pub lane: Arc<dyn Fn(LaneId) + Send + Sync>,
    /// A device was revoked or its account was deleted, so its connections and wake-ups must end.
    pub revoked: Arc<dyn Fn(MailboxKey) + Send + Sync>,
    /// A shard has learned that a device is suspended or shut out, so its connection must end.
    pub barred: Arc<dyn Fn(MailboxKey) + Send + Sync>,
}

impl StoreCallbacks {
    /// Returns callbacks that do nothing, for tools and tests.
    #[must_use]
    pub fn none() -> Self {
        let (mailbox, slots) = (Arc::new(|_| ()), Arc::new(|_, _| ()));
        Self {
            mailbox,
            slots,
            wake: Arc::new(|_| ()),
            lane: Arc::new(|_| ()),
            revoked: Arc::new(|_| ()),
            barred: Arc::new(|_| ()),
        }
    }
}

/// Something that concerns the wake-ups of devices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WakeEvent {
    /// Something that people want to see waits for devices that are not connected.
    Arrived {
        /// The devices.
        devices: Vec<MailboxKey>,
        /// What waits.
        arrival: Arrival,
        /// Who has sent it.
        source: Source,
    },
    /// A member of a group has invited devices to its successor.
    Continued {
        /// The devices.
        devices: Vec<MailboxKey>,
        /// The room that is continued.
        previous: RoomId,
        /// The room that continues it.
        successor: RoomId,
    },
}

/// Result of a registration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RegisterOutcome {
    /// The account was registered.
    Registered,
    /// The account already has this alias. Contains the existing binding.
    Same(Signed<AliasBinding>),
    /// Another account has the alias, or the account has another alias at this relay.
    AliasTaken,
    /// This account had the alias and was deleted.
    Deleted,
    /// The invite token is unknown, expired or used up.
    InvalidInvite,
    /// Nobody has entered a code or signed in for the account.
    NotAdmitted,
    /// The person who has signed in may only take this name.
    OtherName(String),
    /// The person has an account with this name already.
    HasAccount(AliasName),
    /// The person is not active in the organisation.
    Deactivated,
}

/// Result of appending an event to an account's chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AppendOutcome {
    /// The event is the new head of the chain.
    Appended,
    /// The chain already contains the event.
    Same,
    /// The event is invalid or does not extend the stored head.
    Conflict,
    /// The account is unknown at this relay.
    UnknownAccount,
}

/// Result of opening a session.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionOutcome {
    /// The session was opened.
    Opened,
    /// The device is unknown or was revoked.
    NotActive,
}

/// A session of a device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Session {
    /// Device of the session.
    pub who: MailboxKey,
    /// Time at which the session expires.
    pub expires: Millis,
}

/// A key package that a device uploads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StockedKeyPackage {
    /// Hash of the key package.
    pub hash: KeyPackageHash,
    /// The encoded key package.
    pub bytes: Bytes,
    /// Time until which it may be claimed.
    pub not_after: Millis,
}

/// Number of a device's remaining key packages, without the last-resort ones.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct KeyPackageStock {
    /// Key packages of suite 0x0003.
    pub classic: u64,
    /// Key packages of suite 0x004e.
    pub post_quantum: u64,
}

/// Result of a claim of key packages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClaimOutcome {
    /// The key packages with their tickets. A repeated claim gets the same answer.
    Claimed(ClaimedKeyPackages),
    /// The account is unknown at this relay.
    UnknownAccount,
}

/// The state of a device that connects.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Greeting {
    /// Whether its account is suspended, or the device is shut out.
    pub is_barred: bool,
    /// The last change that [`Store::slots_after`](crate::Store::slots_after) would return, or 0.
    pub last_slot: SlotChange,
    /// The same as [`Store::assigned_name`](crate::Store::assigned_name). A shard has no names.
    pub name: Option<AliasName>,
}

/// Result of a device's `client-hello`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HelloOutcome {
    /// The device may continue.
    Ready {
        /// Last accepted number of a submit.
        accepted: Number,
        /// Last acknowledged position in the mailbox.
        acked: MailboxSeq,
        /// Last position in the mailbox.
        head: MailboxSeq,
    },
    /// The vault was restored from an old copy. Contains the reason and what to do.
    RolledBack(String),
    /// The device is unknown or was revoked, so it has no mailbox.
    UnknownDevice,
}

/// Result of a submit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SubmitOutcome {
    /// The message is durable, also if it was accepted before.
    Accepted,
    /// The message was refused. Its number stays free.
    Refused(Refusal, String),
}

/// An item of a mailbox.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailboxItem {
    /// Position in the mailbox.
    pub seq: MailboxSeq,
    /// The encoded [`Delivery`](posthouse_spec::client::Delivery).
    pub delivery: Bytes,
}

/// An item of an outgoing lane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LaneItem {
    /// Position on the lane.
    pub seq: LaneSeq,
    /// The encoded [`Item`](posthouse_spec::envelope::Item).
    pub bytes: Bytes,
}

/// State of an outgoing lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LaneStatus {
    /// Current incarnation of the lane.
    pub incarnation: Incarnation,
    /// Position of the oldest stored item, or `next` if the lane is empty.
    pub oldest: LaneSeq,
    /// Position of the next new item.
    pub next: LaneSeq,
    /// Position from which on no item has ever left this relay, or `next` if that is unknown.
    pub handed: LaneSeq,
}

/// Identifies an inbound lane, including its incarnation.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct IncomingLaneId {
    /// The sending relay.
    pub origin: Domain,
    /// Class of the items.
    pub class: LaneClass,
    /// Incarnation of the lane.
    pub incarnation: Incarnation,
}

/// Number of items that a sweep has expired.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ExpiredCounts {
    /// Items that waited for a device.
    pub mailbox: u64,
    /// Items that waited for another relay.
    pub outbox: u64,
    /// Items that waited for their room.
    pub aside: u64,
}
