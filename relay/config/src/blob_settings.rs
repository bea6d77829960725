//! Limits for files.

/// Limits for files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlobSettings {
    /// Largest file, bytes.
    pub max_file: u64,
    /// Bytes that one account may keep.
    pub quota: u64,
    /// Bytes of all files, including cached ones of other relays.
    pub total: u64,
    /// The last part of the space that is reserved for accounts with few files, percent.
    pub reserve_percent: u8,
    /// Bytes that must stay free on the disk.
    pub min_free: u64,
    /// Days for which a file is kept.
    pub days: u64,
    /// Days for which a chunk of another relay's file is kept after it was read.
    pub cache_days: u64,
    /// New files that one account may announce per minute.
    pub files_per_minute: u32,
}
