//! libp2p integration: transports, connection limits, pings, and streams that belong to a known
//! connection.
//!
//! This module contains no rules of the Posthouse protocol. Requests and lanes use a small
//! behaviour of our own ([`streams`]) instead of libp2p's request-response and stream crates, for
//! three reasons:
//!
//! - `hello` applies to one connection, so each stream must report its connection and must be
//!   opened on a chosen one. After a process was killed, its connection may outlive the first
//!   contact with its successor by seconds.
//! - A request whose frame breaks a rule is answered with the name of the rule.
//! - Inbound streams are limited for each peer before they cost anything.
//!
//! A relay without a public address is reached through another relay ([`nat_traversal`]). The
//! [`dial_policy`] restricts the dials that libp2p makes on behalf of other nodes, and these
//! behaviours start only [`after_hello`].

mod address_rate_limit;
mod after_hello;
mod dial_policy;
mod gossip;
mod identity;
mod memory_limit;
mod nat_traversal;
mod protocol;
mod streams;
mod swarm;

pub(crate) use gossip::{Gossipsub, manifest_topic, shard_of, shard_topic};
pub use identity::peer_id;
pub(crate) use identity::{node_key_of, peer_of};
pub(crate) use protocol::Protocol;
pub(crate) use streams::{Admission, InboundStream, OpenReply};
pub(crate) use swarm::{BehaviourEvent, MAX_OWN_DIALS, MAX_PER_PEER, RelaySwarm, SwarmConfig, build};
