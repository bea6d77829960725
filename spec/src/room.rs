//! Rooms: the state that all members share, and how its changes are ordered.
//!
//! A room is an MLS group. [`RoomContext`] is its one GroupContext extension of a private-use type.
//! The hub that it names decides one commit for each epoch, and signs a [`Decision`].

use crate::account::{DeviceProof, Invited};
use crate::cbor::{List, Octets};
use crate::directory::TeamChoice;
use crate::ids::{
    AccountId, Ballot, CommitHash, Epoch, Lineage, ManifestSeq, Millis, PublicKey, RoomId, TeamId,
};
use crate::limits::{
    BASE_LEAVES, BASE_LEAVES_PQ, FULL_LEAVES, FULL_LEAVES_PQ, MAX_ACCEPTORS, MAX_ANCESTORS, MAX_BANNED,
    MAX_DEPARTURES, MAX_DEVICES, MAX_EVENT, MAX_GROUP_INFO, MAX_HANDSHAKE, MAX_LEAVES, MAX_LEAVES_PQ,
    MAX_LISTED, MAX_ROLES,
};
use crate::name::Domain;
use crate::sign1::{Payload, Signed};
use crate::{codes, record};

/// MLS GroupContext extension type of [`RoomContext`] (private use).
pub const ROOM_CONTEXT_EXTENSION: u16 = 0xF0F1;
/// MLS credential type of a [`LeafClaim`](crate::account::LeafClaim) (private use).
pub const LEAF_CREDENTIAL: u16 = 0xF0F0;
/// MLS extension type (private use) that a leaf lists among its capabilities if it accepts grown rooms, and additions under a team
/// grant.
pub const LARGE_GROUPS_CAPABILITY: u16 = 0xF0F4;

codes! {
    /// An MLS ciphersuite that a room may use.
    pub enum Suite {
        /// MLS_128_DHKEMX25519_CHACHA20POLY1305_SHA256_Ed25519: mandatory.
        0x0003 => Classic = "0x0003",
        /// MLS_128_MLKEM768X25519_AES256GCM_SHA384_Ed25519 (provisional code point): post-quantum,
        /// preferred.
        0x004E => PostQuantum = "0x004e",
    }
}

impl Suite {
    /// Returns the maximum number of leaves of a room in this suite.
    #[must_use]
    pub fn max_leaves(self) -> usize {
        match self {
            Self::Classic => MAX_LEAVES,
            Self::PostQuantum => MAX_LEAVES_PQ,
        }
    }

    /// Returns the number of leaves up to which clients add people. Members can still add their new devices to a full room.
    #[must_use]
    pub fn full_leaves(self) -> usize {
        match self {
            Self::Classic => FULL_LEAVES,
            Self::PostQuantum => FULL_LEAVES_PQ,
        }
    }

    /// Returns the number of leaves that programs of every version accept. A room with more leaves is called grown.
    #[must_use]
    pub fn base_leaves(self) -> usize {
        match self {
            Self::Classic => BASE_LEAVES,
            Self::PostQuantum => BASE_LEAVES_PQ,
        }
    }
}

codes! {
    /// Purpose of a room.
    pub enum RoomKind {
        /// A chat between two accounts.
        1 => Direct = "direct",
        /// A group chat.
        2 => Group = "group",
        /// A room in which only admins send messages.
        3 => Announcement = "announcement",
        /// The devices of one account.
        4 => Own = "self",
    }
}

codes! {
    /// Role of a member, and the minimum role that an action requires.
    pub enum Role {
        /// Every member of the room.
        1 => Member = "member",
        /// Manages members.
        2 => Admin = "admin",
        /// Manages everything.
        3 => Owner = "owner",
    }
}

record! {
    /// Permissions in a room.
    pub struct RoomPolicy {
        /// Minimum role for sending messages.
        1 => write: Role,
        /// Minimum role for adding members.
        2 => add: Role,
        /// Minimum role for changing name, picture and settings.
        3 => change: Role,
    }
}

record! {
    /// A relay: its domain, and its identity that stays the same when its keys change.
    pub struct RelayRef {
        /// The domain.
        1 => domain: Domain,
        /// Lineage of its manifests.
        2 => lineage: Lineage,
    }
}

record! {
    /// Relays that decide the order of commits.
    pub struct Ordering {
        /// The hub.
        1 => leader: RelayRef,
        /// Relays that vote on a decision. In this version only the hub.
        2 => acceptors: List<RelayRef, MAX_ACCEPTORS>,
        /// Number of votes that a decision requires.
        3 => quorum: u16,
    }
}

record! {
    /// Content of the room's GroupContext extension.
    pub struct RoomContext {
        /// Purpose of the room.
        1 => kind: RoomKind,
        /// Accounts with all permissions.
        2 => owners: List<AccountId, MAX_ROLES>,
        /// Accounts that manage members.
        3 => admins: List<AccountId, MAX_ROLES>,
        /// Permissions of the other roles.
        4 => policy: RoomPolicy,
        /// Relays that decide the order of commits.
        5 => ordering: Ordering,
        /// Accounts that must not be in the room; absent if there are none.
        6 => banned: Option<List<AccountId, MAX_BANNED>>,
        /// The team grant: the teams that the group follows, signed by an owner. Any member may add the people of the hub's teams.
        -1 => team_grant: Option<Signed<TeamChoice>>,
    }
}

impl RoomContext {
    /// Returns the context of a new direct room, ordered by its founder's relay.
    #[must_use]
    pub fn direct(hub: RelayRef) -> Self {
        Self {
            kind: RoomKind::Direct,
            owners: List::default(),
            admins: List::default(),
            policy: RoomPolicy { write: Role::Member, add: Role::Member, change: Role::Member },
            ordering: Ordering::single(hub),
            banned: None,
            team_grant: None,
        }
    }

    /// Returns the context of a new group or announcement room, ordered by its founder's relay. In
    /// a group everyone may send messages, in an announcement room only admins. In both, admins may
    /// add members and change settings.
    #[must_use]
    pub fn group(kind: RoomKind, hub: RelayRef, owner: AccountId) -> Self {
        let write = if kind == RoomKind::Announcement { Role::Admin } else { Role::Member };
        Self {
            kind,
            owners: List::new(vec![owner]).unwrap_or_default(),
            policy: RoomPolicy { write, add: Role::Admin, change: Role::Admin },
            ..Self::direct(hub)
        }
    }

    /// Checks whether an account is banned from the room.
    #[must_use]
    pub fn is_banned(&self, account: &AccountId) -> bool {
        self.banned.as_ref().is_some_and(|banned| banned.contains(account))
    }

    /// Returns the hub's teams that the team grant names. The grant is not verified.
    #[must_use]
    pub fn granted_teams(&self) -> Vec<TeamId> {
        let Some(Ok(grant)) = self.team_grant.as_ref().map(Signed::peek) else { return Vec::new() };
        let teams = grant.rule.teams.iter().filter(|team| team.domain == self.ordering.leader.domain);
        teams.map(|team| team.id).collect()
    }

    /// Checks whether a member may be the one who brings a newcomer, by their role or under the team grant.
    #[must_use]
    pub fn may_bring(&self, account: &AccountId) -> bool {
        self.role(account) >= self.policy.add || !self.granted_teams().is_empty()
    }

    /// Returns the role of an account that is in the room.
    #[must_use]
    pub fn role(&self, account: &AccountId) -> Role {
        if self.owners.contains(account) {
            Role::Owner
        } else if self.admins.contains(account) {
            Role::Admin
        } else {
            Role::Member
        }
    }
}

impl Ordering {
    /// Returns an ordering by one relay alone.
    #[must_use]
    pub fn single(hub: RelayRef) -> Self {
        let acceptors = List::new(vec![hub.clone()]).unwrap_or_default();
        Self { leader: hub, acceptors, quorum: 1 }
    }
}

record! {
    /// Decision of a hub: the commit that ends an epoch.
    pub struct Decision {
        /// The room.
        1 => room: RoomId,
        /// The epoch that the commit ends.
        2 => epoch: Epoch,
        /// Number of the hub's attempt to decide this epoch.
        3 => ballot: Ballot,
        /// Hash of the commit.
        4 => commit: CommitHash,
        /// Position of the hub's manifest whose ordering key signs this decision.
        5 => manifest: ManifestSeq,
        /// Time of the decision by the hub's clock. It only places the change in the conversation.
        -1 => time: Option<Millis>,
    }
}

impl Payload for Decision {
    const LABEL: &'static str = crate::labels::DECISION;
    const LIMIT: usize = MAX_EVENT;
}

record! {
    /// A commit with the decision for it. It moves all members to the next epoch.
    pub struct Decided {
        /// The hub's decision.
        1 => decision: Signed<Decision>,
        /// The commit: an MLSMessage that holds a PublicMessage.
        2 => commit: Octets<MAX_HANDSHAKE>,
        /// Proofs that the added devices belong to their accounts; absent if the commit adds none.
        -1 => proofs: Option<List<DeviceProof, MAX_LISTED>>,
    }
}

record! {
    /// Statement of a device about a commit that it uploads. The device signs the hash of the whole
    /// commit, because an observer cannot check all of it. So the sender of an invalid commit can
    /// be identified.
    pub struct CommitClaim {
        /// The room.
        1 => room: RoomId,
        /// The epoch that the commit would end.
        2 => epoch: Epoch,
        /// Hash of the whole commit.
        3 => commit: CommitHash,
    }
}

impl Payload for CommitClaim {
    const LABEL: &'static str = crate::labels::COMMIT_UPLOAD;
    const LIMIT: usize = MAX_EVENT;
}

record! {
    /// Statement of a device that it rejoins a room which it can no longer follow, signed by the
    /// device key. It is the authenticated data of the external commit, so that a stolen leaf key
    /// alone does not suffice to join.
    pub struct RejoinClaim {
        /// The room.
        1 => room: RoomId,
        /// The epoch that the commit would end. The statement is valid in this epoch only.
        2 => epoch: Epoch,
        /// The signature key of the new leaf.
        3 => leaf_key: PublicKey,
    }
}

impl Payload for RejoinClaim {
    const LABEL: &'static str = crate::labels::REJOIN;
    const LIMIT: usize = MAX_EVENT;
}

record! {
    /// Statement of a device that its account leaves a room, signed by the device key. It contains
    /// the signature keys of the leaves instead of an epoch, so any member can commit it in a later
    /// epoch. Leaves that are added later have new keys, so the statement cannot be used again.
    pub struct LeaveClaim {
        /// The room.
        1 => room: RoomId,
        /// The account that leaves.
        2 => account: AccountId,
        /// The signature keys of the account's leaves.
        3 => leaves: List<PublicKey, MAX_DEVICES>,
        /// Present if the account stays in the room, and has moved to this relay. The commit that
        /// removes the leaves must add the account with this home.
        -1 => home: Option<Domain>,
        /// When the account left the group. Present if the claim answers an invitation to a successor.
        -2 => left: Option<Millis>,
    }
}

impl Payload for LeaveClaim {
    const LABEL: &'static str = crate::labels::LEAVE;
    const LIMIT: usize = MAX_EVENT;
}

record! {
    /// Authenticated data of a member's commit that removes accounts which asked to leave. With
    /// their leave claims, any member may remove them.
    pub struct Departures {
        /// The leave claims. The commit removes at least one leaf of each.
        1 => claims: List<Signed<LeaveClaim>, MAX_DEPARTURES>,
    }
}

codes! {
    /// What was last decided about an account in a group.
    pub enum MembershipState {
        /// It was added.
        1 => Added = "added",
        /// It was removed or banned.
        2 => Removed = "removed",
        /// It has left.
        3 => Left = "left",
    }
}

record! {
    /// The last decision about whether an account is in a group. Of two, the later one counts.
    pub struct Membership {
        /// The account.
        1 => account: AccountId,
        /// What was decided.
        2 => state: MembershipState,
        /// Time of the decision, or 0 if it is unknown.
        3 => time: Millis,
    }
}

codes! {
    /// The part of a room's context that a decision sets.
    pub enum RightKind {
        /// The account has the role.
        1 => Role = "role",
        /// The account is banned.
        2 => Banned = "banned",
        /// The account is not banned.
        3 => Unbanned = "unbanned",
        /// Writing requires the role.
        4 => Write = "write",
        /// Adding members requires the role.
        5 => Add = "add",
        /// Changing the room requires the role.
        6 => Change = "change",
    }
}

record! {
    /// A role, a ban or a rule of the policy, with the time at which it was decided.
    pub struct DatedRight {
        /// What was decided.
        1 => kind: RightKind,
        /// Time of the decision.
        2 => time: Millis,
        /// The account, for a role or a ban.
        -1 => account: Option<AccountId>,
        /// The role, for a role or a rule.
        -2 => role: Option<Role>,
    }
}

record! {
    /// [`Departures`] as members read them. The extension has no effect on the validity of the commit.
    pub struct CommitData {
        /// The leave claims.
        1 => claims: List<Signed<LeaveClaim>, MAX_DEPARTURES>,
        /// The decisions that the commit carries out by adding or removing accounts.
        -1 => memberships: Option<List<Membership, MAX_LISTED>>,
        /// The decisions that the commit carries out by changing the context.
        -2 => rights: Option<List<DatedRight, MAX_LISTED>>,
        /// The other rooms of the group in which the committer has been, newest first.
        -3 => former: Option<List<RoomId, MAX_ANCESTORS>>,
        /// The accounts that the commit adds or removes only because they are in a team, or have left it.
        -4 => for_teams: Option<List<AccountId, MAX_LISTED>>,
        /// In a group that follows teams: accounts that no team may bring back.
        -5 => excluded: Option<List<AccountId, MAX_LISTED>>,
    }
}

record! {
    /// Data that new members need in addition to the secrets in the Welcome.
    pub struct WelcomeBundle {
        /// The MLS Welcome for all invited devices, as an MLSMessage.
        1 => welcome: Octets<MAX_HANDSHAKE>,
        /// The MLS GroupInfo of the new epoch with the ratchet tree, as an MLSMessage. In an upload for a grown room, the data of
        /// the tree's extension is cut out.
        2 => group_info: Octets<MAX_GROUP_INFO>,
        /// The invited devices, with their tickets.
        3 => invited: List<Invited, MAX_LISTED>,
    }
}

record! {
    /// A commit that is uploaded to the hub.
    pub struct CommitUpload {
        /// The uploading device's signed statement.
        1 => claim: Signed<CommitClaim>,
        /// The commit: an MLSMessage that holds a PublicMessage.
        2 => commit: Octets<MAX_HANDSHAKE>,
        /// Data for new members, if the commit adds any.
        3 => welcome: Option<WelcomeBundle>,
        /// The GroupInfo of the new epoch without the ratchet tree, as an MLSMessage, for devices
        /// that have to rejoin. Absent if there is a Welcome, whose GroupInfo serves the same
        /// purpose.
        -1 => group_info: Option<Octets<MAX_HANDSHAKE>>,
        /// Proofs that the added devices belong to their accounts. The hub looks up missing ones.
        -2 => proofs: Option<List<DeviceProof, MAX_LISTED>>,
    }
}

record! {
    /// Data with which a device rejoins a room that it can no longer follow.
    pub struct Entrance {
        /// The GroupInfo of the room's epoch, as an MLSMessage.
        1 => group_info: Octets<MAX_GROUP_INFO>,
        /// The ratchet tree (RFC 9420, section 12.4.3.3), if the GroupInfo does not contain it.
        2 => tree: Option<Octets<MAX_GROUP_INFO>>,
    }
}
