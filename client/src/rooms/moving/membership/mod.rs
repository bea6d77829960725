//! Who is in a group, across all its rooms (spec/moving.md, "Who is in it afterwards").
//!
//! A device keeps the last decision about each account. It learns of decisions from `commits` and from the `statements` of other
//! members, and `apply` brings the current room in line with them. `rules` says which decision counts, and `left_behind`
//! handles the people who stay in a former room.

pub(crate) mod apply;
pub(crate) mod arrivals;
pub(crate) mod commits;
mod lapsed;
pub(crate) mod left_behind;
pub(crate) mod newcomers;
pub(crate) mod old_news;
pub(crate) mod received_cards;
pub(crate) mod recovered;
pub(crate) mod rules;
pub(crate) mod statements;
