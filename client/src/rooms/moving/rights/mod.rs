//! Roles, bans and rules across the rooms of a group: the latest decision counts (spec/moving.md).
//!
//! A device learns decisions from [`commits`], and [`repeat`]s those that the current room lacks. [`statements`] keep it from repeating
//! one that a commit which it has not seen has replaced. [`rules`] has the pure functions.

pub(crate) mod commits;
pub(crate) mod repeat;
mod rules;
pub(crate) mod statements;
