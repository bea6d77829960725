//! Keeps a group's members equal to the teams that it follows (spec/directory.md).

pub(crate) mod team_changes;
pub(crate) mod team_choice;
pub(crate) mod team_leavers;
pub(crate) mod team_rule;
