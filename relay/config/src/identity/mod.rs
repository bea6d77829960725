//! The relay's identity: its keys, and the chain of manifests that publishes them.

pub mod keys;
pub mod manifest;
pub mod manifest_chain;
