//! Wake-ups: which items are worth one ([`Arrival`]), and when a device gets it ([`Schedule`]).

mod arrival;
mod schedule;

pub use self::arrival::{Arrival, Source, inherited_mutes, sorted_mutes};
pub use self::schedule::{RING_MS, Schedule};
