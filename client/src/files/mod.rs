//! Files that people send and receive (`spec/media.md`).
//!
//! - [`posthouse_media`] makes a file ready to be sent: it scales pictures, removes metadata and makes the preview.
//! - [`seal`] encrypts it into chunks in the vault's folder. From then on the original is not needed.
//! - [`download`] fetches the chunks of a received file into the same folder, and [`save`] decrypts them as they arrive.
//! - [`kept`] deletes chunks that are not needed any more.
//!
//! The sync uploads the chunks before it sends the message (`crate::sync::uploads`).

pub(crate) mod announcement;
pub(crate) mod at_once;
pub(crate) mod download;
mod draft;
pub(crate) mod kept;
mod profile_picture;
pub(crate) mod save;
pub(crate) mod seal;

pub(crate) use profile_picture::picture_versions;
pub use profile_picture::profile_picture;
pub use save::SaveTo;
