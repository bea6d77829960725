//! The TURN server of the relay (RFC 8656), which forwards the media of calls.
//!
//! The server is *closed*: both ends of a call connect to it, and it forwards in memory, only between holders of the same
//! [ticket](posthouse_spec::turn::TurnTicket). A relayed address is just a label, [`LABEL`] with a random port. So the server needs
//! one port, need not know its public address, and cannot be used to reach any other host.
//!
//! - [`switch`] is the protocol. It is sans-IO, and takes time and a seed as arguments.
//! - [`SharedSwitch`] gives tasks access to the switch, and [`Listeners`] connects it to UDP, TCP and TLS.
//! - [`ticket`] creates credentials, also those for an external server.
//! - [`client`] builds the packets of a client, for diagnosis and tests.
#![cfg(target_os = "linux")]

pub mod client;
#[cfg(any(test, feature = "fuzz"))]
pub mod fuzz;
mod listeners;
pub mod metric_names;
mod outlets;
mod packet;
mod server;
mod shared;
pub mod switch;
#[cfg(any(test, feature = "fuzz"))]
mod test_bed;
pub mod ticket;

pub use self::listeners::Listeners;
pub use self::packet::{LABEL, MAX_PACKET};
pub use self::server::TurnServer;
pub use self::shared::SharedSwitch;
