//! Files of clients, encrypted (`spec/media.md`): uploads, downloads, and what is read from other
//! relays.
//!
//! - [`service`] handles uploads, and `reading` downloads. The chunks are in the [`storage`], a folder or a
//!   bucket; who keeps which blob until when is in the [store](posthouse_relay_store).
//! - [`pull`] reads chunks from other relays and passes them on as they arrive. Several readers of
//!   one chunk share one transfer, and a chunk whose hash is right is kept for the next ones.
//! - [`cleaning`] deletes what nobody keeps any more, and `damage` what the storage has damaged.
//!   `unlisted` deletes chunks that no quota counts. `removal` deletes and refuses what the operator wants.
//! - `place` says whose the storage is, and `ownership` keeps its mark. No other store deletes there.
//!
//! The store, or `small_uploads`, knows a blob before its first chunk is written, and forgets it before its chunks are
//! deleted. So after a crash there may be chunks without a blob, which the daily sweep removes, but no
//! blob whose chunks were deleted. `deletion` keeps a blob from being uploaded again while its chunks
//! are deleted. A chunk that arrives during a deletion is deleted by the request that has written it.

mod cache_backlog;
pub mod cleaning;
mod damage;
mod deletion;
mod ownership;
mod place;
pub mod pull;
mod reading;
mod removal;
mod reserve;
pub mod service;
mod small_uploads;
mod sources;
mod space;
pub mod storage;
#[cfg(test)]
mod tests;
pub(crate) mod traffic;
mod transfers;
mod unlisted;

pub use place::{RESTORED, Tenure};
pub use posthouse_relay_config::BlobSettings;
pub use reading::{ChunkBody, ReadMode};
pub use service::Blobs;
