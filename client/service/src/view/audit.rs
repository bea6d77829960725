//! Which relays learn what about the account. The threat model in SECURITY.md says what each role learns and can do.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_client::{ChatNotice, RoomMember, RoomSummary, ShownName};
use posthouse_spec::{Domain, RoomId};
use serde::{Deserialize, Serialize};

/// The relays of the current chats. A former relay may have kept what it has seen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Audit {
    /// The relays, with this account's relay first.
    pub relays: Vec<AuditedRelay>,
    /// Warnings about the behaviour of relays.
    pub notices: Vec<AuditWarning>,
    /// Domains for which this account's relay reports keys that differ from those the domain publishes.
    pub contradicted: Vec<Domain>,
    /// Groups that follow a team, or are in the directory.
    #[serde(default)]
    pub groups: Vec<AuditedGroup>,
}

/// A group to which a relay can add people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditedGroup {
    /// The room.
    pub room: RoomId,
    /// Its name.
    pub name: String,
    /// The relays whose teams the group follows. These relays choose its members.
    pub named_by: Vec<Domain>,
    /// Whether this account has given the group's name, description and an invite link to its own relay.
    pub listed: bool,
}

/// A relay, and what it sees.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditedRelay {
    /// Its domain.
    pub domain: Domain,
    /// The relay's roles for this account.
    pub roles: Vec<RelayRole>,
    /// The chats that the relay sees. It does not learn the names of groups, unless they are listed in its directory.
    pub chats: Vec<SeenChat>,
    /// The other people that the relay sees in those chats, by alias, or by account id if no alias is known.
    pub people: Vec<String>,
}

/// A relay's role for an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RelayRole {
    /// The account's own relay.
    Home,
    /// Another relay that takes part in one of the account's chats.
    Other,
    /// The relay orders the changes of a chat.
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

/// A warning about the behaviour of a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditWarning {
    /// What has happened.
    pub notice: ChatNotice,
    /// The display name of the account concerned, if that is another person.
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
