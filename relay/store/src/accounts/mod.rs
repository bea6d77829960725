//! Accounts of this relay: chains, devices, sessions, key packages, cards, blocks, and what the operator
//! decides about them.

pub(crate) mod account;
pub(crate) mod admissions;
pub(crate) mod announce;
pub(crate) mod blocks;
pub(crate) mod cards;
pub(crate) mod checked_chains;
mod created_rooms;
pub(crate) mod data;
pub(crate) mod deletions;
pub(crate) mod devices;
pub(crate) mod greeting;
pub(crate) mod invites;
pub(crate) mod key_packages;
pub(crate) mod leaving;
pub(crate) mod moves;
pub(crate) mod notices;
pub(crate) mod renames;
pub(crate) mod sessions;
pub(crate) mod statistics;
pub(crate) mod suspensions;
pub(crate) mod wakes;
