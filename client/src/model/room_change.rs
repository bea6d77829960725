//! Requested changes of groups and announcement rooms. The field names are stable: they appear in
//! the JSON output of the `posthouse` program and in the vault.

use std::fmt;
use std::str::FromStr;

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Alias, RoomId};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::address::address;
use super::serde_names;
use crate::error::ClientError;

/// Reference to a person, by alias, or by account if no alias is known.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Who {
    /// Alias.
    Alias(Alias),
    /// Account.
    Account(AccountId),
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Alias(alias) => write!(f, "{alias}"),
            Self::Account(account) => write!(f, "{account}"),
        }
    }
}

impl FromStr for Who {
    type Err = ClientError;
    fn from_str(text: &str) -> Result<Self, ClientError> {
        if !text.contains('@')
            && let Ok(account) = text.parse()
        {
            return Ok(Self::Account(account));
        }
        Ok(Self::Alias(address(text)?))
    }
}

impl TryFrom<String> for Who {
    type Error = ClientError;
    fn try_from(text: String) -> Result<Self, ClientError> {
        text.parse()
    }
}

impl From<Who> for String {
    fn from(who: Who) -> Self {
        who.to_string()
    }
}

impl From<Alias> for Who {
    fn from(alias: Alias) -> Self {
        Self::Alias(alias)
    }
}

/// Requested change of a room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "want", rename_all = "kebab-case")]
pub enum RoomChange {
    /// Adds a person with all their devices.
    Add {
        /// Alias of the person.
        alias: Alias,
    },
    /// Removes a member with all their devices.
    Remove {
        /// The member.
        member: Who,
    },
    /// Changes the role of a member.
    Role {
        /// The member.
        member: Who,
        /// New role.
        #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::role")]
        role: Role,
    },
    /// Changes the room's permissions. Absent fields stay unchanged.
    Policy {
        /// Minimum role for posting.
        #[serde(default, skip_serializing_if = "Option::is_none", with = "serde_names::optional_role")]
        write: Option<Role>,
        /// Minimum role for adding members.
        #[serde(default, skip_serializing_if = "Option::is_none", with = "serde_names::optional_role")]
        add: Option<Role>,
        /// Minimum role for changing name, picture and settings.
        #[serde(default, skip_serializing_if = "Option::is_none", with = "serde_names::optional_role")]
        change: Option<Role>,
    },
    /// Bans a person: removes them if they are a member, and prevents them from being added again.
    Ban {
        /// The person.
        member: Who,
    },
    /// Lifts a ban.
    Unban {
        /// The person.
        member: Who,
    },
    /// Updates the devices of a member in the room: adds new ones and removes revoked ones. Clients
    /// request this change automatically.
    Devices {
        /// The member.
        member: Who,
    },
    /// Makes another member the owner. This account stays as an admin.
    Transfer {
        /// The member.
        member: Who,
    },
}

impl RoomChange {
    /// Returns the person whom the change concerns. Absent for a change of the permissions.
    #[must_use]
    pub fn about(&self) -> Option<Who> {
        match self {
            Self::Add { alias } => Some(Who::Alias(alias.clone())),
            Self::Remove { member }
            | Self::Role { member, .. }
            | Self::Ban { member }
            | Self::Unban { member }
            | Self::Devices { member }
            | Self::Transfer { member } => Some(member.clone()),
            Self::Policy { .. } => None,
        }
    }
}

impl fmt::Display for RoomChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Add { alias } => write!(f, "add {alias}"),
            Self::Remove { member } => write!(f, "remove {member}"),
            Self::Role { member, role } => write!(f, "make {member} {role}"),
            Self::Policy { .. } => write!(f, "change the permissions"),
            Self::Ban { member } => write!(f, "ban {member}"),
            Self::Unban { member } => write!(f, "unban {member}"),
            Self::Devices { member } => write!(f, "update the devices of {member}"),
            Self::Transfer { member } => write!(f, "make {member} the owner"),
        }
    }
}

/// State of a requested change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[serde(rename_all = "kebab-case")]
pub enum ChangeState {
    /// Waiting. The reason is given separately if it is known.
    Waiting,
    /// Part of a commit that the hub has not decided yet.
    Deciding,
    /// Applied.
    Done,
    /// Refused. The reason is given separately.
    Refused,
}

impl ChangeState {
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// A requested change with its state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeStatus {
    /// Number of the change in this vault. Later changes have larger numbers.
    pub id: u64,
    /// The room.
    pub room: RoomId,
    /// The requested change.
    #[serde(flatten)]
    pub change: RoomChange,
    /// Current state.
    pub state: ChangeState,
    /// Reason for a delay or refusal.
    pub reason: Option<String>,
}
