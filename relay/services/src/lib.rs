//! What a relay does for its clients and for other relays.
//!
//! - Clients: [`http`] is the API, on the state in [`app`]. [`accounts`] handles accounts and devices,
//!   [`registration`] the codes and sign-ins of new people, and [`sessions`] the WebSocket connections that carry
//!   the messages. [`budget`] divides memory and time among clients, which are told apart by [`client_address`].
//!   [`web_apps`] lets pages in, and [`calls`] issues tickets for the TURN server.
//! - Other relays: [`network`] sends requests to them, and [`federation`] receives and answers theirs. The protocol
//!   itself is the crate `posthouse-federation`.
//! - Both use [`hub`], which orders and applies changes of rooms, and [`blobs`] for files.
//!
//! [`wake`] tells devices that are not connected that something waits, directly or through a [`gateway`], which
//! runs as a process of its own. [`acme`] gets the relay's certificate. With a store in PostgreSQL, only the owner runs
//! the services, and [`cluster`] carries requests and sockets to it. If the store has [`shards`], each of those runs the
//! sessions and wake-ups of its accounts, and the owner makes [`inquiries`] about them.
#![cfg(target_os = "linux")]

pub mod accounts;
pub mod acme;
pub mod app;
pub mod blobs;
pub mod budget;
pub mod calls;
pub mod client_address;
pub mod cluster;
pub mod error;
pub mod federation;
pub mod gateway;
pub mod http;
pub mod hub;
pub mod inquiries;
pub mod metrics;
pub mod neighbours;
pub mod network;
pub mod printable;
pub mod registration;
pub mod sessions;
pub mod shards;
pub mod wake;
pub mod web_apps;
