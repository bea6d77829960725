//! Which relays learn what about the account. The threat model in SECURITY.md says what each role learns and can do.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_client::{ChatNotice, RoomMember, RoomSummary, ShownName};
use posthouse_spec::{Domain, RoomId};
use serde::{Deserialize, Serialize};

/// The relays of the current chats. A former relay may have kept what it has seen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Audit {
    /// The relays, the own one first.
    pub relays: Vec<AuditedRelay>,
    /// Warnings about the conduct of relays.
    pub notices: Vec<AuditWarning>,
    /// Domains for which the own relay names other keys than they do themselves.
    pub contradicted: Vec<Domain>,
    /// Groups that follow a team, or are in the directory.
    #[serde(default)]
    pub groups: Vec<AuditedGroup>,
}

/// A group into which a relay can bring people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditedGroup {
    /// The room.
    pub room: RoomId,
    /// Its name.
    pub name: String,
    /// The relays whose teams it follows. They name its members.
    pub named_by: Vec<Domain>,
    /// Whether this account has given its name, its description and an invite link to its own relay.
    pub listed: bool,
}

/// A relay, and what it sees.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditedRelay {
    /// Its domain.
    pub domain: Domain,
    /// What it is to this account.
    pub roles: Vec<RelayRole>,
    /// The chats that it sees. It does not learn the names of groups, unless they are in its directory.
    pub chats: Vec<SeenChat>,
    /// The other people whom it sees in them: an alias, or the account's id where no alias is known.
    pub people: Vec<String>,
}

/// What a relay is to an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RelayRole {
    /// The account's own relay.
    Home,
    /// Another relay in a chat of the account.
    Other,
    /// It orders the changes of a chat.
    Hub,
}

/// A chat that a relay sees.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeenChat {
    /// The `key` of the chat.
    pub key: String,
    /// The name of the group, or else `key`.
    pub name: String,
    /// Whether the relay is its hub.
    pub is_hub: bool,
}

/// A warning about the conduct of a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditWarning {
    /// What has happened.
    pub notice: ChatNotice,
    /// The name of its account, if that is another person.
    pub shown: Option<ShownName>,
    /// The warning in English.
    pub text: String,
}

impl AuditedRelay {
    /// Returns the own relay, and all others that take part in these rooms.
    pub(crate) fn list(home: &Domain, rooms: &[(RoomSummary, Vec<RoomMember>)]) -> Vec<Self> {
        let mut seen = BTreeMap::from([(home, Vec::new())]);
        for entry @ (room, members) in rooms {
            let relays: BTreeSet<_> =
                members.iter().map(|member| &member.home).chain([home, &room.hub]).collect();
            for relay in relays {
                seen.entry(relay).or_default().push(entry);
            }
        }
        let mut relays: Vec<_> =
            seen.into_iter().map(|(domain, rooms)| Self::of(domain, home, &rooms)).collect();
        relays.sort_by_key(|relay| relay.domain != *home);
        relays
    }

    fn of(domain: &Domain, home: &Domain, rooms: &[&(RoomSummary, Vec<RoomMember>)]) -> Self {
        let (mut chats, mut people) = (BTreeMap::<_, bool>::new(), BTreeSet::new());
        for (room, members) in rooms {
            let alias = room.peer.as_ref().and_then(|peer| peer.alias.as_ref());
            let key = alias.map_or_else(|| room.room.to_string(), ToString::to_string);
            let name = room.name.clone().filter(|name| alias.is_none() && !name.is_empty());
            *chats.entry((name.unwrap_or_else(|| key.clone()), key)).or_default() |= room.hub == *domain;
            let others = members.iter().filter(|member| !member.own);
            people.extend(
                others
                    .map(|it| it.alias.as_ref().map_or_else(|| it.account.to_string(), ToString::to_string)),
            );
        }
        let mut roles = vec![if domain == home { RelayRole::Home } else { RelayRole::Other }];
        roles.extend(chats.values().any(|is_hub| *is_hub).then_some(RelayRole::Hub));
        let chats = chats.into_iter().map(|((name, key), is_hub)| SeenChat { key, name, is_hub }).collect();
        Self { domain: domain.clone(), roles, chats, people: people.into_iter().collect() }
    }
}
