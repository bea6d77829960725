//! A group whose members follow spec/moving.md, while people move, found successors and remove each
//! other, and while relays are restored or die.
//!
//! A [member](member::Member) is a model of a client with one device. It has no access to the
//! simulation, and knows only what its [connection] gives it. The [scenario] plays the users and
//! operators, and the [laws] watch from outside.

mod connection;
mod content;
mod counts;
mod laws;
mod member;
mod moves;
mod scenario;
mod successors;

pub(crate) use content::Card;
pub(crate) use laws::{ARRIVES, ONCE, ONE_ROOM, REMOVED};
pub(crate) use scenario::{Group, GroupEvent};
