//! Moves of accounts and groups. The field names are stable: they appear in JSON output and in the vault.

use posthouse_spec::{AccountId, Alias, CallId, Domain, Millis, RoomId};
use serde::{Deserialize, Serialize};

use crate::model::call_record::{CallOutcome, describe};
use crate::model::person::PeerRef;
use crate::model::room::lasting;

/// What moves with the account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MovePlan {
    /// Whether the current relay responds.
    pub relay_answers: bool,
    /// Number of direct chats.
    pub chats: u64,
    /// Number of groups.
    pub groups: u64,
    /// Number of devices.
    pub devices: u64,
    /// Number of invite links that will stop working, because they are in the relay's directory.
    pub links: u64,
    /// Whether the vault is an outdated copy. If so, the other devices should be revoked.
    pub is_copy: bool,
}

/// A chat that has not followed a move of the account yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WaitingChat {
    /// The room.
    pub room: RoomId,
    /// Name of a group. The group is waiting for a member to come online.
    pub name: Option<String>,
    /// The other person in a direct chat. The chat is waiting for their relay.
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
    /// Whether the group would no longer be post-quantum. This device has no proof that an owner has decided that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ends_post_quantum: bool,
}

/// Decisions that are pending in a group after a move.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RoomMoves {
    /// Offers to continue the group elsewhere.
    pub offers: Vec<SuccessorOffer>,
    /// Offers that the user has declined, and can still follow.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub declined: Vec<SuccessorOffer>,
    /// People who were removed, but whom a move of the group has brought back. Nothing is sent until an admin removes
    /// them, or the user agrees to continue.
    pub returned: Vec<PeerRef>,
    /// Members who have moved, and are waiting for an admin to add their new address.
    pub movers: Vec<PeerRef>,
    /// Whether members who move must be readmitted by an admin.
    pub admin_readmits: bool,
    /// The room that a moved group now uses. Relays know the group by this id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub current_room: Option<RoomId>,
    /// Whether all owners are gone, so that moving the group makes this account its only owner.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub takes_over: bool,
}

/// A system message in a chat about a move, a team, lost messages or a relay's behaviour.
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
    /// A member has moved, and is waiting for an admin.
    NeedsAdmin {
        /// The member.
        account: AccountId,
    },
    /// The rule for members who have moved was changed.
    Readmission {
        /// The admin who changed it.
        account: AccountId,
        /// Whether such members must now be readmitted by an admin.
        by_admin: bool,
    },
    /// The group's history for newcomers was set.
    HistoryRule {
        /// The admin who set it. Absent if that was before this device joined.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
        /// The age up to which messages are passed on, in seconds. Absent if none are.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        seconds: Option<u64>,
    },
    /// Earlier messages were passed on to new members.
    HistoryPassedOn {
        /// The member who passed them on.
        account: AccountId,
    },
    /// Earlier messages that were passed on to this account could not be downloaded.
    HistoryUnavailable {
        /// The member who passed them on.
        account: AccountId,
    },
    /// Marks a text from before this account joined, which a member has passed on. It is never a system message.
    PassedOn {
        /// The member who passed it on.
        by: AccountId,
        /// Whether nothing but that member's word shows that the author could write it in this group. For example, the
        /// author is no longer a member, or their device has been revoked.
        unconfirmed: bool,
    },
    /// The rule for `@all` and for mentions of teams was changed.
    MentionRule {
        /// The admin who changed it.
        account: AccountId,
        /// The lowest role that may use them: `member`, `admin` or `owner`; `null` if it depends on the group's size.
        least: Option<String>,
    },
    /// Messages were lost in transit. This notice disappears when they arrive.
    Missing {
        /// Their author.
        account: AccountId,
        /// Their number.
        count: u64,
    },
    /// A relay withheld a change to an account's devices.
    Withheld {
        /// The account.
        account: AccountId,
        /// Its relay.
        relay: Domain,
    },
    /// There are two conflicting versions of an account's device list.
    Forked {
        /// The account.
        account: AccountId,
        /// Whether the conflict was resolved with the recovery phrase.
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
        /// The names of the teams; empty if the group follows none.
        teams: Vec<String>,
    },
    /// People have joined the group because they are in a team.
    JoinedWithTeam {
        /// One of them.
        account: AccountId,
        /// Number of additional people.
        others: u64,
        /// Name of the team.
        team: String,
    },
    /// Members have left the team through which they joined. An admin's device removes them.
    LeftTeam {
        /// One of them.
        account: AccountId,
        /// Number of additional people.
        others: u64,
        /// Name of the team.
        team: String,
    },
    /// The group had no owner left, so a member took it over.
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
    /// Messages were lost in transit, and their author cannot resend them.
    Unavailable {
        /// Their author.
        account: AccountId,
        /// Their number.
        count: u64,
    },
    /// All owners of the group are gone. A member can take it over by moving it.
    Ownerless,
    /// An ordinary member says that the group follows teams, but no admin has confirmed that to this device, which
    /// belongs to an owner. The device adds and removes no one until the user chooses the teams.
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
    /// Nothing has been heard from these members since the group moved. They are offline, or have not agreed to follow.
    NotArrived {
        /// Their addresses.
        aliases: Vec<Alias>,
    },
    /// The group continues at another hub, and this device cannot tell who has moved it.
    HubChanged {
        /// The new hub.
        hub: Domain,
    },
    /// A member kept sending messages without this account, because an outage or a restore had kept their device from
    /// learning that this account had joined.
    LeftOut {
        /// The author.
        account: AccountId,
    },
    /// This device kept sending messages without some new members, because it did not know yet that they had joined.
    WrittenWithout {
        /// One of them.
        account: AccountId,
        /// Number of additional people.
        others: u64,
    },
    /// A member has seen a removal that this device does not consider valid. That member sends nothing until an admin
    /// removes or adds the person.
    RemovalDisputed {
        /// The person.
        account: AccountId,
        /// The first member who reported it.
        witness: Alias,
    },
    /// People who were not on this device's member list were invited to the group's new hub, as members from before the
    /// move.
    Arrived {
        /// One of them.
        account: AccountId,
        /// Number of additional people.
        others: u64,
    },
    /// Messages that were sent to an earlier device of this account cannot be resent to this device, for example after
    /// a recovery.
    EarlierMessagesLost,
    /// The group continues with classic encryption, which holds more devices, and is no longer post-quantum.
    Enlarged {
        /// The owner who decided it. Absent if this device cannot tell.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
    },
    /// A member offers to continue the group without post-quantum encryption, and no owner is known to have decided that.
    ClassicOffered {
        /// The member.
        account: AccountId,
        /// The new hub.
        hub: Domain,
    },
    /// An admin has allowed the group to grow beyond the limit of older versions. Members who have one must update.
    GrowthAllowed {
        /// The admin.
        account: AccountId,
    },
    /// A voice or video call. Its message is a text from the caller.
    Call {
        /// Id of the call. While it is running, show that instead of the outcome.
        id: CallId,
        /// Whether it was started as a video call.
        video: bool,
        /// What has become of it so far.
        outcome: CallOutcome,
        /// Its duration, once somebody has hung up.
        seconds: Option<u32>,
    },
    /// A notice from a newer version.
    #[serde(other)]
    Unknown,
}

/// Maximum number of people whom one line names.
const MAX_NAMED: usize = 10;

fn mention_rule_line(who: &str, least: Option<&str>) -> String {
    let allowed = match least {
        Some("member") => "all members may".to_owned(),
        Some(role) => format!("only {role}s may"),
        None => "the group's size determines who may".to_owned(),
    };
    format!("{who} decided that {allowed} mention @all and teams")
}

fn growth_line(who: &str) -> String {
    format!(
        "{who} allowed this group to grow; members with an older version of Posthouse must update to take part"
    )
}

fn not_arrived_line(aliases: &[Alias]) -> String {
    let named = aliases.iter().take(MAX_NAMED).map(Alias::to_string).collect::<Vec<_>>().join(", ");
    let who = match aliases.len().saturating_sub(MAX_NAMED) {
        0 => named,
        more => format!("{named} and {more} more"),
    };
    format!(
        "nothing has been heard from {who} since this group moved; they will get new messages once they follow the move"
    )
}

fn history_rule_line(who: Option<&str>, seconds: Option<u64>) -> String {
    let state = if seconds.is_some() { "on" } else { "off" };
    let start = match who {
        Some(who) => format!("{who} turned {state} history for newcomers"),
        None => format!("history for newcomers is {state}"),
    };
    let Some(seconds) = seconds else { return start };
    format!(
        "{start}: new messages are signed by their authors, and passed on to people who join within {}",
        lasting(seconds)
    )
}

impl ChatNotice {
    /// Returns the account that the notice names.
    #[must_use]
    pub fn account(&self) -> Option<AccountId> {
        match self {
            Self::GroupMoved { account, .. }
            | Self::MoveOffered { account, .. }
            | Self::ClassicOffered { account, .. }
            | Self::RemovedIsBack { account }
            | Self::NeedsAdmin { account }
            | Self::NotFollowed { account }
            | Self::LeftOut { account }
            | Self::RemovalDisputed { account, .. }
            | Self::Arrived { account, .. }
            | Self::WrittenWithout { account, .. }
            | Self::Readmission { account, .. }
            | Self::GrowthAllowed { account }
            | Self::HistoryPassedOn { account }
            | Self::HistoryUnavailable { account }
            | Self::MentionRule { account, .. }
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
            Self::HistoryRule { account, .. } | Self::Enlarged { account } => *account,
            Self::AccountMoved { .. }
            | Self::PassedOn { .. }
            | Self::Call { .. }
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
            Self::ClassicOffered { hub, .. } => format!(
                "{who} invites you to continue this group at {hub} without post-quantum encryption; accept only if \
                 an owner has decided that"
            ),
            Self::Enlarged { account: Some(_) } => {
                format!(
                    "{who} enlarged this group: its encryption is now classic, and no longer post-quantum"
                )
            }
            Self::Enlarged { .. } => {
                "this group's encryption is now classic, and no longer post-quantum".to_owned()
            }
            Self::RemovedIsBack { .. } => format!(
                "{who} was removed, but can still read this group because of a move; nothing will be sent \
                 until an admin removes them or you agree to continue"
            ),
            Self::NotFollowed { .. } => {
                format!("{who} has not followed this group's move, and does not receive its new messages")
            }
            Self::LeftOut { .. } => {
                format!("{who} learned late that you had joined, so you did not get their earlier messages")
            }
            Self::WrittenWithout { others, .. } => {
                format!(
                    "{} did not get your earlier messages, because this device did not know yet that they had joined",
                    with(others)
                )
            }
            Self::RemovalDisputed { witness, .. } => format!(
                "{witness} saw that {who} was removed, and is holding back messages; remove {who}, or add \
                 their address again to keep them"
            ),
            Self::Arrived { others, .. } => format!("already in the group before its move: {}", with(others)),
            Self::NotArrived { aliases } => not_arrived_line(aliases),
            Self::NeedsAdmin { .. } => {
                format!("{who} has moved, and is waiting for an admin to add their new address")
            }
            Self::Readmission { by_admin: true, .. } => {
                format!("{who} decided that members who move to another relay must be readmitted by an admin")
            }
            Self::Readmission { .. } => {
                format!("{who} decided that members who move to another relay stay in the group")
            }
            Self::HistoryRule { account, seconds } => history_rule_line(account.map(|_| who), *seconds),
            Self::GrowthAllowed { .. } => growth_line(who),
            Self::HistoryPassedOn { .. } => format!("{who} passed on earlier messages to new members"),
            Self::HistoryUnavailable { .. } => {
                format!(
                    "earlier messages that {who} passed on could not be loaded; an admin can send them again"
                )
            }
            Self::PassedOn { unconfirmed: true, .. } => "passed on, unconfirmed".to_owned(),
            Self::PassedOn { .. } => "passed on".to_owned(),
            Self::MentionRule { least, .. } => mention_rule_line(who, least.as_deref()),
            Self::Missing { count: 1, .. } => {
                format!("1 message from {who} is missing; a resend was requested")
            }
            Self::Missing { count, .. } => {
                format!("{count} messages from {who} are missing; a resend was requested")
            }
            Self::Unavailable { count: 1, .. } => {
                format!("1 message from {who} did not arrive, and is no longer available")
            }
            Self::Unavailable { count, .. } => {
                format!("{count} messages from {who} did not arrive, and are no longer available")
            }
            Self::EarlierMessagesLost => {
                "some messages from before this device was set up could not be resent to it".to_owned()
            }
            Self::Ownerless => {
                "this group has no owner left; a member can take it over by moving it".to_owned()
            }
            Self::Withheld { relay, .. } => format!("{relay} is withholding a change to {devices}"),
            Self::Forked { decided: true, .. } => {
                format!(
                    "there were two conflicting lists of {devices}; the list confirmed with the recovery phrase is used"
                )
            }
            Self::Forked { .. } => format!(
                "there are two conflicting lists of {devices}, so a device may have been stolen; no device \
                 will be added until one is revoked with the recovery phrase"
            ),
            Self::AddressTwice { alias } => {
                format!("{} has given {alias} to two accounts; compare the safety numbers", alias.domain)
            }
            Self::Teams { teams, .. } if teams.is_empty() => {
                format!("{who} stopped this group from following teams; its members stay")
            }
            Self::Teams { teams, .. } => {
                format!("{who} set this group to follow {}", teams.join(", "))
            }
            Self::TeamsUnconfirmed { teams, .. } => format!(
                "{who} says that this group follows {}; if that is correct, choose the teams again so that \
                 the group's members stay in sync with them",
                teams.join(", ")
            ),
            Self::JoinedWithTeam { others, team, .. } => {
                format!("{} joined through the team {team}", with(others))
            }
            Self::LeftTeam { others, team, .. } => format!("{} left the team {team}", with(others)),
            Self::Inherited { .. } => format!("this group had no owner left, so {who} took it over"),
            Self::NotInUse { .. } => {
                format!("the account of {who} is currently inactive: no one reads messages sent to it")
            }
            Self::Call { video, outcome, seconds, .. } => describe(*video, *outcome, *seconds),
            Self::Unknown => "a notice that this version cannot show".to_owned(),
        }
    }
}
