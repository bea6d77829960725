//! What the operator can see and change: accounts, rooms, keys and other relays.
//!
//! [`control`] has the ways to the running relay: a socket for the commands, and a port for administration over
//! the network. The other modules implement the operations, and also work on the files of a stopped relay.

pub mod administration;
pub mod backup;
pub mod control;
pub mod doctor;
pub(crate) mod key_files;
pub mod key_rotation;
pub mod migration;
pub mod obstacles;
pub mod peers;
pub mod ready;
pub mod reply;
pub mod rooms;
