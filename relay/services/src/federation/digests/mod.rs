//! Digests: relays compare the state of their shared rooms, so that a relay which missed a change
//! notices.
//!
//! - `known`: the state of each shared room and its digest key, between two rounds.
//! - `rounds`: sends digests by gossip at a constant interval.
//! - `compare`: compares digests with a relay that has just connected.
//!
//! Differences are reported to the rooms, which investigate them (`hub/fork_check.rs`). The
//! delivery of messages does not depend on any of this.

mod compare;
mod exchange;
mod known;
mod rounds;

pub use self::exchange::DigestExchange;
