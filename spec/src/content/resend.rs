//! Requests for messages that a device could not decrypt, and the messages that are sent again.
//!
//! Only the sender can identify a message by the hash of its ciphertext, and only one device needs
//! it again. So the request goes to the whole room. The answer is encrypted a second time, to the
//! key of the device that asked.

use super::{
    AdminRecords, BannedHome, ChainNews, Gap, LeftOut, MentionRule, MimiContent, Newest, Readmission,
};
use super::{HistoryRule, PassedHistory};
use crate::call::CallSignal;
use crate::cbor::{Cbor as _, List, Malformed, Octets};
use crate::directory::{TeamChoice, TeamRule};
use crate::ids::Epoch;
use crate::ids::{AccountId, BlobName, BodyHash, DeviceId, MessageId, RoomId};
use crate::labels::AGAIN_SEAL;
use crate::limits::{MAX_BODY, MAX_FILES, MAX_LISTED, MAX_MEMBERSHIPS, MAX_UNREAD};
use crate::record;
use crate::room::{DatedRight, Membership};
use crate::sign1::Signed;

/// Media type of an [`Unread`].
pub const UNREAD: &str = "application/vnd.posthouse.unread+cbor";
/// Media type of an [`Again`].
pub const AGAIN: &str = "application/vnd.posthouse.again+cbor";

record! {
    /// Request for messages that the sender of this request could not decrypt, or for files. The device
    /// that encrypted the messages sends them again. Whoever has the files uploads them again.
    ///
    /// It also carries what else clients tell each other, because earlier versions show a line for each unknown media type.
    #[derive(Default)]
    pub struct Unread {
        /// SHA-256 of each encrypted message.
        1 => bodies: List<BodyHash, MAX_UNREAD>,
        /// Blobs that no relay has any more.
        -1 => files: Option<List<BlobName, MAX_FILES>>,
        /// Counts that have not arrived.
        -2 => gaps: Option<List<Gap, MAX_UNREAD>>,
        /// The sender's view of an account's chain.
        -3 => chain: Option<ChainNews>,
        /// A marker: the sender's newest count in each room of the conversation.
        -4 => newest: Option<List<Newest, MAX_UNREAD>>,
        /// The members of the previous room whom the sender still awaits in a successor.
        -5 => awaited: Option<List<AccountId, MAX_LISTED>>,
        /// The group's rule for members who move.
        -6 => readmission: Option<Readmission>,
        /// An account that the sender has removed from the group, where no commit of this room shows that.
        -7 => removed: Option<AccountId>,
        /// The teams that the group follows.
        -8 => teams: Option<TeamRule>,
        /// The last epoch of the previous room that the founder of a successor shares with its relay.
        -9 => based_on: Option<Epoch>,
        /// The sender's newest decisions about who is in the group.
        -10 => memberships: Option<List<Membership, MAX_MEMBERSHIPS>>,
        /// People whom the group's teams must not bring back, because a person has removed them or they have left.
        -11 => excluded: Option<List<AccountId, MAX_LISTED>>,
        /// Whether the sender asks all devices for a marker.
        -13 => wants_markers: Option<bool>,
        /// The relays of accounts that are banned from the room.
        -14 => banned: Option<List<BannedHome, MAX_UNREAD>>,
        /// With `teams`: the same rule, signed by an owner.
        -15 => team_choice: Option<Signed<TeamChoice>>,
        /// The members who have left the group's teams, for those who cannot read the teams.
        -16 => leavers: Option<List<AccountId, MAX_LISTED>>,
        /// When the room's roles, bans and rules were decided, newest first.
        -17 => rights: Option<List<DatedRight, MAX_MEMBERSHIPS>>,
        /// The other rooms of the group in which the sender has been.
        -18 => former: Option<List<RoomId, MAX_UNREAD>>,
        /// A successor that the sender does not follow.
        -19 => unfollowed: Option<RoomId>,
        /// The members whom the sender may have left out, because it learned late of their addition.
        -20 => left_out: Option<List<LeftOut, MAX_MEMBERSHIPS>>,
        /// Records about the group's invite links, for its admins.
        -21 => links: Option<AdminRecords>,
        /// Who may mention all members, or a team.
        -26 => mention_rule: Option<MentionRule>,
        /// The group's rule for passing on messages to new members.
        -27 => history_rule: Option<HistoryRule>,
        /// Messages that the sender passes on to new members.
        -28 => history: Option<PassedHistory>,
        /// A part of the awaited members, if there are too many for `awaited`.
        -29 => some_awaited: Option<List<AccountId, MAX_LISTED>>,
        /// A signal of a call.
        -30 => call: Option<CallSignal>,
    }
}

record! {
    /// A message that is sent again to a device that could not decrypt it.
    pub struct Again {
        /// The device that requested it.
        1 => device: DeviceId,
        /// SHA-256 of the encrypted message that the device could not decrypt.
        2 => body: BodyHash,
        /// The encoded content, encrypted to that device; absent if the message is no longer
        /// available.
        3 => sealed: Option<Octets<MAX_BODY>>,
        /// The counts that this answer covers. Then `body` is random, and `sealed` contains a [`Resent`](super::Resent).
        -1 => gap: Option<Gap>,
        /// The number of messages in `gap` that were meant for the device, and cannot be sent again.
        -2 => lost: Option<u64>,
        /// The last text in `gap` that was meant for an earlier device of the account, and cannot be sent again.
        -3 => lost_earlier: Option<MessageId>,
    }
}

impl Again {
    /// Returns the associated data of the inner encryption: its purpose, the room and the message.
    #[must_use]
    pub fn bound(room: &RoomId, body: &BodyHash) -> Vec<u8> {
        [AGAIN_SEAL.as_bytes(), room.as_bytes(), body.as_bytes()].concat()
    }
}

impl MimiContent {
    /// Creates a request for messages that could not be decrypted.
    #[must_use]
    pub fn unread(salt: [u8; 16], unread: &Unread) -> Self {
        Self::with_content_type(salt, UNREAD, unread.to_cbor())
    }

    /// Returns the request if the message is one. A malformed one is an error.
    #[must_use]
    pub fn as_unread(&self) -> Option<Result<Unread, Malformed>> {
        self.content_of_type(UNREAD).map(Unread::from_cbor)
    }

    /// Creates a message that contains another one again.
    #[must_use]
    pub fn again(salt: [u8; 16], again: &Again) -> Self {
        Self::with_content_type(salt, AGAIN, again.to_cbor())
    }

    /// Returns the repeated message if this one contains any. A malformed one is an error.
    #[must_use]
    pub fn as_again(&self) -> Option<Result<Again, Malformed>> {
        self.content_of_type(AGAIN).map(Again::from_cbor)
    }
}
