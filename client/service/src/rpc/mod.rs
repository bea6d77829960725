//! Commands as methods of JSON-RPC 2.0, one JSON value a line, and events as notifications. `docs/integrate/json-rpc.md`
//! describes the protocol.
//!
//! `server` reads lines (`reader`), parses them (`frame`), checks the parameters against the [`method`] (`request`), runs the
//! command and collects its output (`response`). All output goes through `writer`. [`serve`] does this for one client, and
//! [`RpcService`] for any number of clients in one process. It also has the methods of [`setup`], which are [`typed`] functions.

mod events;
mod frame;
pub mod method;
mod reader;
mod request;
mod response;
mod server;
mod service;
pub mod setup;
mod single;
#[cfg(test)]
mod tests;
pub mod typed;
mod writer;

pub use events::EVENTS;
pub use service::{EventReceiver, RpcService};
pub use single::serve;
