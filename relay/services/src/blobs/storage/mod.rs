//! Storage of encrypted chunks, in a folder or in S3-compatible storage.
//!
//! A chunk is immutable and named by the SHA-256 of its bytes. It is stored at `ab/ab01….cd02…`: the names of its
//! blob and of itself in hexadecimal digits, below the first two. A bucket has the same layout as a folder, so chunks can be moved between
//! them with any tool that copies files. Beside the chunks, `posthouse-owner` is the mark of the store that may delete them.
//!
//! - [`ChunkStorage`] writes, reads, lists and deletes chunks. A chunk that it has taken survives a power loss, and a
//!   chunk is never visible in part.
//! - [`StorageConfig`] says where chunks are stored. [`StoreConfig`] is what the operator writes.
//! - [`StorageError`] separates what passes by itself from what an operator has to mend.

mod bucket;
mod chunk;
mod chunk_storage;
mod error;
mod folder;
mod refusal;
pub(in crate::blobs) mod threads;

pub use posthouse_relay_config::storage::{AccessKey, S3Config, StorageConfig, StoreConfig};

pub use self::chunk::{ChunkFile, ChunkKey, ChunkRead, MARK};
pub use self::chunk_storage::ChunkStorage;
pub use self::error::{Failure, StorageError};
