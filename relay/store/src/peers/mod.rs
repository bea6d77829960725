//! Other relays: pinned manifests, the operator's rules, and statistics of lanes.

pub(crate) mod canaries;
pub(crate) mod manifests;
pub(crate) mod neighbours;
pub(crate) mod rules;
pub(crate) mod traffic;
