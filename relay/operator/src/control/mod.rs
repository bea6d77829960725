//! The ways to the operator's [API](crate::api). All of them are HTTP with JSON.
//!
//! At the socket `DATA/control.sock` ([`server`]), file permissions are the access control: only the user that runs
//! the relay can open it. The port for administration ([`remote`]) wants a token, and also serves a web page.
//!
//! [`ControlClient`] is the client of the socket. [`AdminClient`] uses it if the relay runs, and otherwise calls the
//! routes in its own process.

mod admin_client;
mod client;
pub mod remote;
pub mod server;
mod socket_path;

pub use self::admin_client::{AdminClient, ConnectError};
pub use self::client::{ControlClient, ControlError};
pub use self::socket_path::SOCKET;
