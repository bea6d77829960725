//! The parts of a room's context that people change one by one.

use std::collections::BTreeSet;

use posthouse_spec::cbor::List;
use posthouse_spec::room::{DatedRight, RightKind, Role, RoomContext, RoomPolicy};
use posthouse_spec::{AccountId, Millis};
use serde::{Deserialize, Serialize};

use super::room_change::{RoomChange, Who};

/// An account's role, whether an account is banned, or one rule of the policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "RoomChange", try_from = "RoomChange")]
pub(crate) enum Right {
    Role(AccountId, Role),
    Banned(AccountId, bool),
    Write(Role),
    Add(Role),
    Change(Role),
}

impl Right {
    /// Returns the rights that differ between two contexts, as they are in the new one.
    pub(crate) fn between(old: &RoomContext, new: &RoomContext) -> Vec<Self> {
        let named = [old, new].into_iter().flat_map(|context| {
            let banned = context.banned.as_deref().unwrap_or_default();
            context.owners.iter().chain(context.admins.iter()).chain(banned).copied()
        });
        let of_accounts = named.collect::<BTreeSet<_>>().into_iter().flat_map(|account| {
            [Self::Role(account, new.role(&account)), Self::Banned(account, new.is_banned(&account))]
        });
        let RoomPolicy { write, add, change } = new.policy;
        let rules = [Self::Write(write), Self::Add(add), Self::Change(change)];
        of_accounts.chain(rules).filter(|right| !right.holds_in(old)).collect()
    }

    /// Returns the rights that a change about `account` asks for.
    pub(crate) fn of(change: &RoomChange, account: Option<AccountId>) -> Vec<Self> {
        match (change, account) {
            (RoomChange::Role { role, .. }, Some(account)) => vec![Self::Role(account, *role)],
            (RoomChange::Transfer { .. }, Some(account)) => vec![Self::Role(account, Role::Owner)],
            (RoomChange::Ban { .. }, Some(account)) => vec![Self::Banned(account, true)],
            (RoomChange::Unban { .. }, Some(account)) => vec![Self::Banned(account, false)],
            (RoomChange::Policy { write, add, change }, _) => {
                let rules = [write.map(Self::Write), add.map(Self::Add), change.map(Self::Change)];
                rules.into_iter().flatten().collect()
            }
            _ => Vec::new(),
        }
    }

    /// Reads a right that a member has stated. Returns `None` if a field is missing.
    pub(crate) fn stated(dated: &DatedRight) -> Option<Self> {
        Some(match dated.kind {
            RightKind::Role => Self::Role(dated.account?, dated.role?),
            RightKind::Banned => Self::Banned(dated.account?, true),
            RightKind::Unbanned => Self::Banned(dated.account?, false),
            RightKind::Write => Self::Write(dated.role?),
            RightKind::Add => Self::Add(dated.role?),
            RightKind::Change => Self::Change(dated.role?),
        })
    }

    pub(crate) fn dated(self, time: Millis) -> DatedRight {
        let (kind, role) = match self {
            Self::Role(_, role) => (RightKind::Role, Some(role)),
            Self::Banned(_, true) => (RightKind::Banned, None),
            Self::Banned(_, false) => (RightKind::Unbanned, None),
            Self::Write(role) => (RightKind::Write, Some(role)),
            Self::Add(role) => (RightKind::Add, Some(role)),
            Self::Change(role) => (RightKind::Change, Some(role)),
        };
        DatedRight { kind, time, account: self.account(), role }
    }

    pub(crate) fn account(self) -> Option<AccountId> {
        match self {
            Self::Role(account, _) | Self::Banned(account, _) => Some(account),
            Self::Write(_) | Self::Add(_) | Self::Change(_) => None,
        }
    }

    /// Returns a name that is the same for all values of this right.
    pub(crate) fn subject(self) -> String {
        match self {
            Self::Role(account, _) => format!("role/{account}"),
            Self::Banned(account, _) => format!("ban/{account}"),
            Self::Write(_) => "write".to_owned(),
            Self::Add(_) => "add".to_owned(),
            Self::Change(_) => "change".to_owned(),
        }
    }

    /// Checks whether one of some rights has the same subject.
    pub(crate) fn is_decided_by(self, others: &[Self]) -> bool {
        let kind = std::mem::discriminant(&self);
        others.iter().any(|other| std::mem::discriminant(other) == kind && other.account() == self.account())
    }

    /// Returns this right with the value that it has in a context.
    fn value_in(self, context: &RoomContext) -> Self {
        match self {
            Self::Role(account, _) => Self::Role(account, context.role(&account)),
            Self::Banned(account, _) => Self::Banned(account, context.is_banned(&account)),
            Self::Write(_) => Self::Write(context.policy.write),
            Self::Add(_) => Self::Add(context.policy.add),
            Self::Change(_) => Self::Change(context.policy.change),
        }
    }

    pub(crate) fn holds_in(self, context: &RoomContext) -> bool {
        self.value_in(context) == self
    }

    /// Checks whether this right permits less than another one with the same subject.
    pub(crate) fn is_stricter_than(self, other: Self) -> bool {
        match (self, other) {
            (Self::Role(_, role), Self::Role(_, other)) => role < other,
            (Self::Banned(_, true), Self::Banned(_, false)) => true,
            (Self::Write(least), Self::Write(other))
            | (Self::Add(least), Self::Add(other))
            | (Self::Change(least), Self::Change(other)) => least > other,
            _ => false,
        }
    }

    /// Checks whether the room's policy lets `by` set this right.
    pub(crate) fn may_be_set(self, context: &RoomContext, by: &AccountId) -> bool {
        let least = match self {
            Self::Role(..) => Role::Owner,
            Self::Banned(account, true) if context.role(&account) > Role::Member => Role::Owner,
            _ => context.policy.change.max(Role::Admin),
        };
        context.role(by) >= least
    }

    /// Returns a context in which this right holds, unless one of its lists would become too long.
    pub(crate) fn set_in(self, mut context: RoomContext) -> RoomContext {
        let listing = |list: &[AccountId], account: AccountId, is_listed: bool| -> Vec<AccountId> {
            list.iter()
                .copied()
                .filter(|other| *other != account)
                .chain(is_listed.then_some(account))
                .collect()
        };
        match self {
            Self::Role(account, role) => {
                if let Ok(owners) = List::new(listing(&context.owners, account, role == Role::Owner))
                    && let Ok(admins) = List::new(listing(&context.admins, account, role == Role::Admin))
                {
                    (context.owners, context.admins) = (owners, admins);
                }
            }
            Self::Banned(account, is_banned) => {
                let banned = listing(context.banned.as_deref().unwrap_or_default(), account, is_banned);
                context.banned = List::new(banned).ok().or(context.banned).filter(|list| !list.is_empty());
            }
            Self::Write(role) => context.policy.write = role,
            Self::Add(role) => context.policy.add = role,
            Self::Change(role) => context.policy.change = role,
        }
        context
    }
}

impl From<Right> for RoomChange {
    fn from(right: Right) -> Self {
        match right {
            Right::Role(account, role) => Self::Role { member: Who::Account(account), role },
            Right::Banned(account, true) => Self::Ban { member: Who::Account(account) },
            Right::Banned(account, false) => Self::Unban { member: Who::Account(account) },
            Right::Write(role) => Self::Policy { write: Some(role), add: None, change: None },
            Right::Add(role) => Self::Policy { write: None, add: Some(role), change: None },
            Right::Change(role) => Self::Policy { write: None, add: None, change: Some(role) },
        }
    }
}

impl TryFrom<RoomChange> for Right {
    type Error = &'static str;

    fn try_from(change: RoomChange) -> Result<Self, Self::Error> {
        let account = if let Some(Who::Account(account)) = change.about() { Some(account) } else { None };
        Self::of(&change, account).pop().ok_or("it is about no role, ban or rule")
    }
}
