//! Limits of an export.

/// Maximum number of files.
pub const MAX_FILES: usize = 1_000_000;
/// Maximum number of files in a zip that is compressed within another one. To reach each, megabytes may have to be unpacked.
pub const MAX_NESTED_FILES: usize = 2_000;
/// Maximum number of chats, and of people.
pub const MAX_NAMES: usize = 500_000;
/// Maximum length of a name or an id, characters. The rest is cut off.
pub const MAX_NAME: usize = 256;
/// Maximum length of a message with all its fields, bytes. A longer one is reported and left out.
pub const MAX_RECORD: usize = 4 * 1024 * 1024;
/// Maximum size of the content of a zip, relative to the zip. Deflate can reach 1,000.
pub const MAX_EXPANSION: u64 = 200;
