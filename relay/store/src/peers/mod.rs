//! Other relays: pinned manifests, the operator's rules, restores, silences, and statistics of lanes.

pub(crate) mod canaries;
pub(crate) mod manifests;
pub(crate) mod neighbours;
pub(crate) mod restores;
pub(crate) mod rules;
pub(crate) mod silences;
pub(crate) mod traffic;
