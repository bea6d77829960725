//! The signalling of calls, as a state machine without I/O (see `spec/calls.md`).
//!
//! The [`Machine`] takes the user's actions, the signals and beacons of other devices, and the time. It leaves messages to send, and shows
//! a state. It trusts its input: `sync::calls` checks each sender against the vault first. Times are those of a monotonic clock.

mod links;
mod machine;
mod messages;
mod paths;
mod session;
#[cfg(test)]
mod tests;
mod view;

pub(crate) use self::links::Local;
pub(crate) use self::machine::Machine;
pub(crate) use self::messages::{Entry, Input, Output, Participant, RINGING_BEACON_MS};
pub(crate) use self::paths::{ice_server, usable_urls};
pub(crate) use self::session::RINGING_MS;
pub(crate) use self::view::{ChatFacts, LineFacts};
