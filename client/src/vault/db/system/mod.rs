//! Opens a file of SQLite with a cipher. A program uses SQLCipher. A browser uses SQLite3 Multiple Ciphers with ChaCha20-Poly1305,
//! which is fast without hardware for AES.

#[cfg(not(target_family = "wasm"))]
mod native;

#[cfg(target_family = "wasm")]
pub(super) use posthouse_runtime::fs::{is_storage_full, open_database};

#[cfg(not(target_family = "wasm"))]
pub(super) use self::native::{is_storage_full, open_database};

/// Creates an empty file with its final permissions, so that other users can never read it. A browser has no permissions.
pub(super) fn create(path: &std::path::Path) -> std::io::Result<()> {
    if cfg!(target_family = "wasm") { Ok(()) } else { crate::system::open_private(path, false).map(drop) }
}
