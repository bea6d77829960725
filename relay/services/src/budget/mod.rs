//! What clients share, divided so that none of them can use it up for the others.
//!
//! A `MemoryBudget` counts the bytes that transfers really hold, by [`Holder`]. When it is full, those who hold the most give
//! way. `Turns` limits what an account does at once; the rest waits. `answers` counts answers until their client has read them.
//! [`http2`] counts what waits in HTTP/2 connections. [`shares`] limits a resource for each key and for all together, and
//! [`rate_limit`] the requests in a period.

pub(crate) mod answers;
mod holder;
pub mod http2;
mod memory;
pub mod rate_limit;
pub mod shares;
mod turns;

pub use holder::Holder;
pub(crate) use memory::{Claim, MemoryBudget, NoMemory};
pub(crate) use turns::{Turn, Turns};
