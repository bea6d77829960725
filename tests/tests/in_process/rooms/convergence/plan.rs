//! Random events of a seed. Most of them are messages.

use posthouse_client::RoomChange;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::room::Role;
use rand::RngExt as _;
use rand::rngs::StdRng;

/// Number of users.
pub(super) const PEOPLE: usize = 5;
/// Number of users who are members all the time. The others may be removed and added again.
pub(super) const STEADY: usize = 3;
/// Number of relays.
pub(super) const RELAYS: usize = 3;

/// A random event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Step {
    /// A user writes a message, possibly while offline.
    Say(usize),
    /// A user synchronises with their relay.
    Sync(usize),
    /// A user's client crashes during a sync, after this number of events.
    Die(usize, usize),
    /// A user changes the room.
    Change(usize, RandomChange),
    /// The waiting items of a lane are transferred. If the acknowledgement is lost, they are
    /// transferred again later.
    Carry { from: usize, to: usize, class: LaneClass, answered: bool },
    /// The connection between two relays is interrupted or restored.
    Part { one: usize, other: usize, apart: bool },
    /// A relay is restarted.
    Restart(usize),
}

/// A change of the room. The numbers refer to users.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RandomChange {
    Role(usize, Role),
    Add(usize),
    Remove(usize),
    Adding(Role),
    Unban(usize),
}

impl RandomChange {
    pub(super) fn change(self, alias: impl Fn(usize) -> posthouse_spec::Alias) -> RoomChange {
        match self {
            Self::Role(who, role) => RoomChange::Role { member: alias(who).into(), role },
            Self::Add(who) => RoomChange::Add { alias: alias(who) },
            Self::Remove(who) => RoomChange::Remove { member: alias(who).into() },
            Self::Adding(role) => RoomChange::Policy { write: None, add: Some(role), change: None },
            Self::Unban(who) => RoomChange::Unban { member: alias(who).into() },
        }
    }
}

/// Returns the next event.
pub(super) fn next(rng: &mut StdRng) -> Step {
    let who = rng.random_range(0..PEOPLE);
    let one = rng.random_range(0..RELAYS);
    let other = (one + rng.random_range(1..RELAYS)) % RELAYS;
    match rng.random_range(0..100) {
        0..35 => Step::Say(who),
        35..57 => Step::Sync(who),
        57..62 => Step::Die(who, rng.random_range(0..12)),
        62..74 => Step::Change(rng.random_range(0..STEADY), random_change(rng)),
        74..91 => {
            let class = if rng.random_bool(0.5) { LaneClass::Control } else { LaneClass::Messages };
            Step::Carry { from: one, to: other, class, answered: rng.random_bool(0.8) }
        }
        91..97 => Step::Part { one, other, apart: rng.random_bool(0.6) },
        _ => Step::Restart(one),
    }
}

fn random_change(rng: &mut StdRng) -> RandomChange {
    let changing = rng.random_range(STEADY..PEOPLE);
    let role = if rng.random_bool(0.5) { Role::Admin } else { Role::Member };
    match rng.random_range(0..10) {
        // The first user stays the owner, so that there always is one.
        0..4 => RandomChange::Role(rng.random_range(1..PEOPLE), role),
        4..6 => RandomChange::Add(changing),
        6..8 => RandomChange::Remove(changing),
        8 => RandomChange::Adding(role),
        _ => RandomChange::Unban(changing),
    }
}
