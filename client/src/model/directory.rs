//! An organisation's directory. The field names are stable: they appear in JSON output.

use posthouse_spec::{AccountId, Alias, Domain, TeamId};
use serde::{Deserialize, Serialize};

use super::person::PeerRef;
use super::shown_name::ShownName;

/// What to search in a directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum DirectoryKind {
    /// People.
    People,
    /// Teams.
    Teams,
    /// Groups that their owners have listed.
    Groups,
}

/// A person in a directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Colleague {
    /// Their alias.
    pub alias: Alias,
    /// Their account.
    pub account: AccountId,
    /// The name that their organisation gives them. That of a partner comes with the address.
    pub shown: Option<ShownName>,
}

/// A named list of accounts at a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Team {
    /// Its relay.
    pub domain: Domain,
    /// Its id there.
    pub id: TeamId,
    /// Its name.
    pub name: String,
    /// Number of its accounts, if that is known.
    pub size: Option<u64>,
    /// Why this device cannot keep a group in line with it.
    pub problem: Option<String>,
    /// The code of that problem.
    pub code: Option<String>,
}

/// A group that colleagues can join, or apply to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OpenGroup {
    /// Its name.
    pub name: String,
    /// Its description.
    pub description: String,
    /// The owner who has listed it.
    pub owner: Alias,
    /// Its invite link.
    pub link: String,
    /// Whether that owner decides on each applicant.
    pub approve: bool,
}

/// A page of a search in a directory. Only the list that was asked for has entries.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DirectoryEntries {
    /// People.
    pub people: Vec<Colleague>,
    /// Teams.
    pub teams: Vec<Team>,
    /// Groups.
    pub groups: Vec<OpenGroup>,
    /// Position of the next page, if there is one.
    pub next: Option<String>,
    /// Other relays whose directories can be searched.
    pub partners: Vec<Domain>,
}

/// What ties a group to an organisation.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RoomTeams {
    /// The teams that it follows.
    pub teams: Vec<Team>,
    /// Members who have left their team. They can read until an admin is online.
    pub leavers: Vec<PeerRef>,
    /// Whether this device has listed it in the directory.
    pub listed: bool,
}
