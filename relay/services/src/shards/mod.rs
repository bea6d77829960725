//! The traffic between the parts of a store that has shards. The store's module `shards` explains what they exchange.
//!
//! Each part runs an [`Exchange`], at whichever node has its lease. `lanes` pulls the parcels and ephemerals of every other part, in
//! `frames`. With `catch_up` a shard makes sure that it has everything that the owner has decided so far, and with `ends` the owner
//! finds out when no message of an epoch is on its way any more.

mod catch_up;
mod ends;
mod exchange;
mod frames;
mod lanes;
mod start;
mod wake_key;

pub use self::exchange::Exchange;
pub use self::wake_key::WakeIdentity;
