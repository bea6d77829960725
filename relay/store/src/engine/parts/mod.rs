//! What the writer keeps for a store that is split into parts. The module `shards` explains how the parts work together.

pub(crate) mod changes;
pub(crate) mod lanes;
pub(crate) mod layout;
pub(crate) mod open_ends;
