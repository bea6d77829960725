//! The Posthouse relay: the server of one domain. It stores and forwards encrypted messages that it
//! cannot read.
//!
//! - Clients: [`http`] is the API, [`accounts`] handles accounts and devices, [`enrolment`] codes and sign-ins of
//!   new people, and [`sessions`] the
//!   WebSocket connections that carry the messages.
//! - Other relays: [`federation`] sends, receives and answers on behalf of this relay. The protocol
//!   itself is the crate `posthouse-federation`.
//! - The operator: [`operator`] implements the commands of [`cli`], over a local control socket or
//!   on the files of a stopped relay.
//!
//! [`wake`] tells devices that are not connected that something waits, directly or through a [`gateway`], which
//! is a program of its own.
//!
//! All three use [`hub`], which orders and applies changes of rooms, [`blobs`] for files, and [`store`], which makes
//! everything durable. [`rules`] contains pure decisions without I/O, and [`budget`] divides memory among clients. [`server`] starts and stops a
//! relay from its [`config`] and its [`identity`] (keys and manifests), and [`acme`] gets its certificate. With a store in
//! PostgreSQL, only the owner runs all this, and [`nodes`] carries requests and sockets to it.

pub mod accounts;
pub mod acme;
pub mod app;
pub mod blobs;
pub mod budget;
pub mod cli;
pub mod config;
pub mod durable;
pub mod enrolment;
pub mod error;
pub mod federation;
pub mod gateway;
pub mod http;
pub mod hub;
pub mod identity;
pub mod metrics;
pub mod nodes;
pub mod operator;
mod outages;
pub mod printable;
pub mod rules;
pub mod server;
pub mod sessions;
pub mod store;
pub mod wake;
