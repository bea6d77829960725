//! The two ways to the running relay for its operators: the control socket, and the port for administration.
//!
//! Both serve HTTP with JSON, and the same table of routes (`table`). At `DATA/control.sock`
//! ([`server`]), file permissions are the access control: only the user that runs the relay can open it. The
//! port ([`remote`]) wants a token, and also serves a web page. [`client`] is the client for the commands.
//! The other files implement one kind of resource each, in addition to those of
//! [`administration`](super::administration).

mod alarms;
pub mod client;
mod config;
mod doctor;
mod keys;
mod metrics;
mod peers;
mod reach;
pub mod remote;
mod rooms;
pub mod server;
mod socket_path;
mod state;
mod status;
mod storage;
mod store;
mod table;

pub use self::alarms::Alarm;
pub use self::client::{ControlClient, ControlError};
pub use self::config::{ConfigChanges, ConfigSlot, RunningConfig};
pub use self::keys::KeyRotation;
pub use self::peers::{NewRule, unknown_peer};
pub use self::reach::{CircuitRelay, ReachReport, TestedAddress};
pub use self::socket_path::SOCKET;
pub use self::state::ControlState;
pub use self::status::Status;
