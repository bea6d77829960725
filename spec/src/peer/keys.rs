//! `/posthouse/keys/1`: account chains and key package claims between relays.

use crate::account::{AccountRecord, Chain, ClaimedKeyPackages, KeyClaim};
use crate::directory::{DirectoryAnswer, DirectoryRequest};
use crate::ids::AccountId;
use crate::name::AliasName;
use crate::peer::hello::PeerRefusal;
use crate::peer::room::RoomRefusal;
use crate::sign1::Signed;
use crate::{choice, record};

/// libp2p protocol name.
pub const PROTOCOL: &str = "/posthouse/keys/1";

record! {
    /// A key claim with the claimant's record, so that the other relay can verify the claimant.
    pub struct ClaimRequest {
        /// The claim, signed by the claiming device.
        1 => claim: Signed<KeyClaim>,
        /// Record of the claimant.
        2 => claimant: AccountRecord,
    }
}

choice! {
    /// Request about an account of the other relay.
    #[expect(clippy::large_enum_variant, reason = "one lives at a time, and most of it is on the heap anyway")]
    pub enum KeysRequest {
        /// Record of the account behind a name of this relay.
        1 => Alias(AliasName),
        /// Chain of an account.
        2 => Chain(AccountId),
        /// Key packages of an account.
        3 => Claim(ClaimRequest),
        /// Record of an account that is known by its id, such as a member of a room.
        4 => Record(AccountId),
        /// A question to the directory. Only partners may send it.
        5 => Directory(DirectoryRequest),
    }
}

choice! {
    /// Response to a [`KeysRequest`].
    pub enum KeysResponse {
        /// Response to `Alias` and `Record`.
        1 => Account(AccountRecord),
        /// Response to `Chain`.
        2 => Chain(Chain),
        /// Response to `Claim`.
        3 => KeyPackages(ClaimedKeyPackages),
        /// The request is valid, but refused.
        4 => Refused(RoomRefusal),
        /// The requesting relay broke a rule.
        5 => Rejected(PeerRefusal),
        /// Response to `Directory`.
        6 => Directory(DirectoryAnswer),
    }
}
