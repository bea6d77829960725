//! Several nodes for one domain. Every node accepts clients; one of them, the owner, runs the store and all services.
//!
//! `owner` is a node's way to the owner, in the same process or over a `link`, which `tls` protects. With shards, `routes` has such a way to each
//! of them too, and an `admission` lets a shard serve a device without knowing its session. `forward` sends
//! HTTP requests that way. `socket` does so with WebSocket connections, and keeps them open when the owner changes:
//! `resume` knows what the next one must be told. `downloads` serves files without the owner, and `unread` limits
//! the answers that wait for slow clients.

pub(crate) mod admission;
pub mod downloads;
pub mod forward;
pub mod link;
pub mod owner;
mod resume;
pub mod routes;
pub mod socket;
pub mod tls;
pub mod unread;
