//! Pure rules for both ends of a lane: numbering and acknowledgement at the origin, acceptance at
//! the destination. The store applies them to its tables, and the simulation in `tests` to a model.

mod incoming;
mod keyed;
mod outgoing;
#[cfg(test)]
mod tests;

pub use self::incoming::{
    Arrival, ItemDecision, MAX_INCARNATIONS, check_positions, excess_incarnations, pass, resume_at,
};
pub use self::keyed::KeyedLane;
pub use self::outgoing::{Acknowledged, Ledger};
