//! What the operator of a relay can see and change: accounts, rooms, keys and other relays.
//!
//! [`commands`] is the command line of `posthouse-relay`. Most commands are requests to [`api`], and [`control`]
//! carries those: over a socket, over the port for administration, or within the command's own process if the relay
//! is stopped. The other modules implement the operations, and also work on the files of a stopped relay.
//! `scim` answers the organisation's provider, on the port for administration.
#![cfg(target_os = "linux")]

pub mod api;
pub mod backup;
pub mod check;
pub mod commands;
pub mod control;
pub mod doctor;
pub mod key_files;
pub mod key_rotation;
pub mod migration;
pub mod obstacles;
pub mod peers;
mod plural;
pub mod ready;
pub mod rooms;
mod scim;
mod shards;
