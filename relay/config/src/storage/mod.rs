//! Where the chunks of files are stored: in a folder or in a bucket.
//!
//! [`StoreConfig`] is what the operator writes, and [`StorageConfig`] is the validated form.

mod access_key;
mod place;
mod raw;

pub use self::access_key::AccessKey;
pub use self::place::{S3Config, StorageConfig};
pub use self::raw::StoreConfig;
