//! WebSocket connections of devices.
//!
//! `connection` does the handshake, then runs two loops, and finally sends the reason for the end.
//! `reader` receives frames and passes submits to the store, without waiting for each one to be
//! durable. `writer` sends answers and mailbox items, as far as the push window allows, and pings
//! silent clients. The loops share the state in `shared`. `live` is the registry of all
//! connections. A connection that another node has accepted arrives through a `tunnel`.
//!
//! Slots and ephemerals are processed separately, so that they never delay messages: `slot_input`
//! receives them, `ephemerals` distributes what is not stored, and `side_queue` and `slot_output`
//! send them to the devices.

mod answers;
mod catch_up;
mod connection;
mod ephemeral_lanes;
mod ephemerals;
pub(crate) mod frames;
mod live;
mod peekers;
mod reader;
mod shared;
mod side_queue;
mod slot_input;
mod slot_output;
pub(crate) mod tunnel;
mod writer;

pub use self::catch_up::CatchUp;
pub(crate) use self::connection::say_goodbye;
pub use self::connection::{serve, with_limits};
pub use self::ephemerals::Ephemerals;
pub use self::live::{ConnectedDevice, ConnectionPermit, Sessions};
pub use self::shared::SessionContext;
pub(crate) use self::shared::{Sink, Stream};
pub(crate) use self::writer::send;
