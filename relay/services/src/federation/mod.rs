//! Communication with other relays, on top of the crate `posthouse-federation`.
//!
//! `host` is the interface for the federation node.
//! [`canaries`], [`digests`] and [`mailbags`] are features that use the lanes, gossip and requests
//! between relays.

pub mod canaries;
pub mod digests;
pub mod host;
pub mod mailbags;
