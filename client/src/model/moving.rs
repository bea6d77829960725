//! Moves of accounts and groups. The field names are stable: they appear in JSON output and in the vault.

use posthouse_spec::{AccountId, Alias, Domain, Millis, RoomId};
use serde::{Deserialize, Serialize};

use crate::model::person::PeerRef;

/// What a move of the account takes along.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MovePlan {
    /// Whether the current relay answers.
    pub relay_answers: bool,
    /// Number of chats with one person.
    pub chats: u64,
    /// Number of groups.
    pub groups: u64,
    /// Number of devices.
    pub devices: u64,
    /// Number of the invite links that end, because they are in the relay's directory.
    pub links: u64,
    /// Whether the vault is an outdated copy. Then the other devices should be revoked.
    pub is_copy: bool,
}

/// A chat that has not followed a move of the account yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WaitingChat {
    /// The room.
    pub room: RoomId,
    /// Name of a group. It waits for a member to come online.
    pub name: Option<String>,
    /// The other person of a direct chat. It waits for their relay.
    pub peer: Option<Alias>,
}

/// A member's offer to continue a group at their relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SuccessorOffer {
    /// The member who has made the offer.
    pub by: PeerRef,
    /// The new hub.
    pub hub: Domain,
}

/// What moves have left to decide in a group.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RoomMoves {
    /// Offers to continue the group elsewhere.
    pub offers: Vec<SuccessorOffer>,
    /// Offers that the user has declined, and can still follow.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub declined: Vec<SuccessorOffer>,
    /// People who were removed, and whom a move of the group has brought back. Nothing is sent until an admin removes them,
    /// or the user agrees.
    pub returned: Vec<PeerRef>,
    /// Members who have moved, and wait for an admin to add their new address.
    pub movers: Vec<PeerRef>,
    /// Whether members who have moved need an admin.
    pub admin_readmits: bool,
    /// The room in which a group that has moved now writes. Relays know it by this id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub current_room: Option<RoomId>,
    /// Whether all owners are gone, so that moving the group makes this account its only owner.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub takes_over: bool,
}

/// A line in a chat about a move, a team, a loss or a relay's conduct.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "notice", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ChatNotice {
    /// An account has a new address.
    AccountMoved {
        /// The former address.
        from: Alias,
        /// The new address.
        to: Alias,
    },
    /// The group continues at another hub.
    GroupMoved {
        /// The member who moved it.
        account: AccountId,
        /// The new hub.
        hub: Domain,
    },
    /// A member offers to continue the group at another hub.
    MoveOffered {
        /// The member.
        account: AccountId,
        /// The new hub.
        hub: Domain,
    },
    /// A removed person can still read the group because of a move.
    RemovedIsBack {
        /// The person.
        account: AccountId,
    },
    /// A member has moved, and waits for an admin.
    NeedsAdmin {
        /// The member.
        account: AccountId,
    },
    /// The rule for members who have moved was changed.
    Readmission {
        /// The admin who changed it.
        account: AccountId,
        /// Whether they need an admin now.
        by_admin: bool,
    },
    /// Messages were lost on their way. The line disappears when they have come.
    Missing {
        /// Their author.
        account: AccountId,
        /// Their number.
        count: u64,
    },
    /// A relay did not show a change of an account's devices.
    Withheld {
        /// The account.
        account: AccountId,
        /// Its relay.
        relay: Domain,
    },
    /// There are two versions of an account's list of devices.
    Forked {
        /// The account.
        account: AccountId,
        /// Whether the recovery code has decided between them.
        decided: bool,
    },
    /// A relay has given one address to two accounts.
    AddressTwice {
        /// The address.
        alias: Alias,
    },
    /// The teams that the group follows were changed.
    Teams {
        /// The owner who changed them.
        account: AccountId,
        /// Their names; empty for none.
        teams: Vec<String>,
    },
    /// People have joined the group because they are in a team.
    JoinedWithTeam {
        /// One of them.
        account: AccountId,
        /// Number of the others.
        others: u64,
        /// Name of the team.
        team: String,
    },
    /// Members have left the team with which they came. An admin's device removes them.
    LeftTeam {
        /// One of them.
        account: AccountId,
        /// Number of the others.
        others: u64,
        /// Name of the team.
        team: String,
    },
    /// The group had no owner left, and a member continues it.
    Inherited {
        /// The new owner.
        account: AccountId,
    },
    /// The operator of a relay has suspended an account.
    NotInUse {
        /// The account.
        account: AccountId,
        /// Start of the suspension.
        since: Millis,
    },
    /// Messages were lost on their way, and their author cannot repeat them.
    Unavailable {
        /// Their author.
        account: AccountId,
        /// Their number.
        count: u64,
    },
    /// All owners of the group are gone. A member can take it over by moving it.
    Ownerless,
    /// A plain member says that the group follows teams. This device of an owner has not heard that from an admin, so it adds and
    /// removes nobody until the user chooses the teams.
    TeamsUnconfirmed {
        /// The member.
        account: AccountId,
        /// The names of the teams.
        teams: Vec<String>,
    },
    /// A member has declined or disputes a move of the group, and gets no new messages until they follow.
    NotFollowed {
        /// The member.
        account: AccountId,
    },
    /// Members have given no sign since the group moved. They are offline, or have not agreed to follow.
    NotArrived {
        /// Their addresses.
        aliases: Vec<Alias>,
    },
    /// The group continues at another hub, and this device cannot tell who has moved it.
    HubChanged {
        /// The new hub.
        hub: Domain,
    },
    /// A member went on writing without this account, because an outage or a restore had kept its addition from their device.
    LeftOut {
        /// The author.
        account: AccountId,
    },
    /// This device went on writing without new members, because it did not know of their addition yet.
    WrittenWithout {
        /// One of them.
        account: AccountId,
        /// Number of the others.
        others: u64,
    },
    /// A member has seen a removal that does not count for this device, and sends nothing until an admin removes or adds the person.
    RemovalDisputed {
        /// The person.
        account: AccountId,
        /// The first member who has said so.
        witness: Alias,
    },
    /// People whom this device has not listed were invited to the group's new hub, as members from before the move.
    Arrived {
        /// One of them.
        account: AccountId,
        /// Number of the others.
        others: u64,
    },
    /// Messages that were sent to an earlier device of this account cannot be sent to this one, as after a recovery.
    EarlierMessagesLost,
    /// A notice of a newer version.
    #[serde(other)]
    Unknown,
}

/// Maximum number of people whom one line names.
const MAX_NAMED: usize = 10;

fn not_arrived_line(aliases: &[Alias]) -> String {
    let named = aliases.iter().take(MAX_NAMED).map(Alias::to_string).collect::<Vec<_>>().join(", ");
    let who = match aliases.len().saturating_sub(MAX_NAMED) {
        0 => named,
        more => format!("{named} and {more} more"),
    };
    format!("no sign of {who} since this group moved; they get new messages once they have followed")
}

impl ChatNotice {
    /// Returns the account that the notice names.
    #[must_use]
    pub fn account(&self) -> Option<AccountId> {
        match self {
            Self::GroupMoved { account, .. }
            | Self::MoveOffered { account, .. }
            | Self::RemovedIsBack { account }
            | Self::NeedsAdmin { account }
            | Self::NotFollowed { account }
            | Self::LeftOut { account }
            | Self::RemovalDisputed { account, .. }
            | Self::Arrived { account, .. }
            | Self::WrittenWithout { account, .. }
            | Self::Readmission { account, .. }
            | Self::Missing { account, .. }
            | Self::Unavailable { account, .. }
            | Self::Withheld { account, .. }
            | Self::Teams { account, .. }
            | Self::TeamsUnconfirmed { account, .. }
            | Self::JoinedWithTeam { account, .. }
            | Self::LeftTeam { account, .. }
            | Self::Inherited { account }
            | Self::NotInUse { account, .. }
            | Self::Forked { account, .. } => Some(*account),
            Self::AccountMoved { .. }
            | Self::AddressTwice { .. }
            | Self::NotArrived { .. }
            | Self::HubChanged { .. }
            | Self::EarlierMessagesLost
            | Self::Ownerless
            | Self::Unknown => None,
        }
    }

    /// Formats the notice as a sentence. `who` is the name of its [account](Self::account), or `you`.
    #[must_use]
    pub fn line(&self, who: &str) -> String {
        let devices = if who == "you" { "your devices".to_owned() } else { format!("the devices of {who}") };
        let with =
            |others: &u64| if *others == 0 { who.to_owned() } else { format!("{who} and {others} more") };
        match self {
            Self::AccountMoved { from, to } => format!("{from} is now {to}"),
            Self::GroupMoved { hub, .. } => format!("{who} moved this group to {hub}"),
            Self::HubChanged { hub } => format!("this group has moved to {hub}"),
            Self::MoveOffered { hub, .. } => {
                format!(
                    "{who} invites you to continue this group at {hub}, where the members and owners may differ"
                )
            }
            Self::RemovedIsBack { .. } => format!(
                "{who} was removed, but can still read this group because of a move; nothing is sent until an admin removes them, or you agree"
            ),
            Self::NotFollowed { .. } => {
                format!("{who} has not followed the move of this group, and does not get its new messages")
            }
            Self::LeftOut { .. } => {
                format!("{who} learned late that you had joined, so you did not get their earlier messages")
            }
            Self::WrittenWithout { others, .. } => {
                format!(
                    "{} did not get your earlier messages, because this device did not know of their addition yet",
                    with(others)
                )
            }
            Self::RemovalDisputed { witness, .. } => format!(
                "{witness} saw {who} removed, and holds back messages; remove {who}, or add their address again to keep them"
            ),
            Self::Arrived { others, .. } => format!("in the group from before its move: {}", with(others)),
            Self::NotArrived { aliases } => not_arrived_line(aliases),
            Self::NeedsAdmin { .. } => {
                format!("{who} has moved, and waits for an admin to add the new address")
            }
            Self::Readmission { by_admin: true, .. } => {
                format!("{who} decided that members who move need an admin to come back")
            }
            Self::Readmission { .. } => format!("{who} decided that members who move stay in the group"),
            Self::Missing { count: 1, .. } => format!("1 message from {who} is missing; it was requested"),
            Self::Missing { count, .. } => {
                format!("{count} messages from {who} are missing; they were requested")
            }
            Self::Unavailable { count: 1, .. } => {
                format!("1 message from {who} did not arrive, and is no longer available")
            }
            Self::Unavailable { count, .. } => {
                format!("{count} messages from {who} did not arrive, and are no longer available")
            }
            Self::EarlierMessagesLost => {
                "some messages from before this device was set up could not be sent to it again".to_owned()
            }
            Self::Ownerless => {
                "this group has no owner left; a member can take it over by moving it".to_owned()
            }
            Self::Withheld { relay, .. } => format!("{relay} withholds a change of {devices}"),
            Self::Forked { decided: true, .. } => {
                format!(
                    "there were two lists of {devices}; the one that was confirmed with the 24 words counts"
                )
            }
            Self::Forked { .. } => format!(
                "there are two lists of {devices}, so a device may be stolen; none is added until one is revoked with the 24 words"
            ),
            Self::AddressTwice { alias } => {
                format!("{} has given {alias} to two accounts; compare the safety numbers", alias.domain)
            }
            Self::Teams { teams, .. } if teams.is_empty() => {
                format!("{who} decided that this group follows no team; its members stay")
            }
            Self::Teams { teams, .. } => {
                format!("{who} let this group follow the people of {}", teams.join(", "))
            }
            Self::TeamsUnconfirmed { teams, .. } => format!(
                "{who} says that this group follows {}; if that is right, choose its teams again, so that people join and leave with them",
                teams.join(", ")
            ),
            Self::JoinedWithTeam { others, team, .. } => {
                format!("{} joined with the team {team}", with(others))
            }
            Self::LeftTeam { others, team, .. } => format!("{} left the team {team}", with(others)),
            Self::Inherited { .. } => format!("this group had no owner left, so {who} took it over"),
            Self::NotInUse { .. } => {
                format!("the account of {who} is not in use at present: nobody reads messages to it")
            }
            Self::Unknown => "a notice that this version does not show".to_owned(),
        }
    }
}
