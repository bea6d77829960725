//! The Posthouse relay: the server of one domain. It stores and forwards encrypted messages that it
//! cannot read.
//!
//! This crate is the program. [`server`] starts and stops a relay, and [`cli`] is its entry. The rest is in six
//! crates, each of which uses only those before it:
//!
//! | crate | content |
//! | --- | --- |
//! | [`rules`] | pure decisions, without I/O |
//! | [`store`] | everything that must survive a restart |
//! | [`config`] | the configuration, and the relay's [`identity`] |
//! | [`turn`] | the TURN server, which forwards the media of calls |
//! | [`posthouse_relay_services`] | the API for clients, rooms, files, and the exchange with other relays |
//! | [`operator`] | the operator's commands and their API |
//!
//! They are exported from here, the services module by module.
//!
//! An `async fn` is compiled again in each crate that awaits it. So functions that lead to much code, and that several crates
//! use, return a boxed future instead.
#![cfg(target_os = "linux")]

pub mod cli;
pub mod server;

pub use posthouse_relay_config as config;
pub use posthouse_relay_config::identity;
pub use posthouse_relay_operator as operator;
pub use posthouse_relay_rules as rules;
pub use posthouse_relay_services::*;
pub use posthouse_relay_store as store;
pub use posthouse_relay_turn as turn;
