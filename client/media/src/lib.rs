//! Prepares files for sending.
//!
//! [`prepare`] takes an open file, or another [`FileContent`]. It returns the bytes that are sent, and what recipients learn about
//! them before they download the file: size, duration and a preview. [`voice`] does the same for a
//! recording that becomes a voice message, and [`profile_picture`] for the picture of a person or a group.
//!
//! Metadata is removed, above all location data. Where the content stays, the file is not copied:
//! [`Source`] lists the parts that are replaced while it is read. A picture or video that may keep its
//! location data is refused, unless it is to be sent unchanged.
//!
//! Files come from anywhere, so everything that they state is checked, and memory and time are limited.
//! All functions block. The parsers are in `pictures`, `video` and `sound`; `treatment` chooses among them.
//! What needs a video decoder is left to installed `programs`.

mod boxes;
mod content;
#[cfg(test)]
mod damaged;
mod error;
mod ffmpeg;
mod file_name;
#[cfg(feature = "fuzz")]
pub mod fuzz;
mod libheif;
mod media_type;
mod pictures;
#[cfg(test)]
mod places;
mod prepared;
mod programs;
#[cfg(any(test, feature = "fuzz"))]
mod samples;
mod scanner;
mod sound;
mod source;
mod system;
mod treatment;
mod video;

pub use content::{ContentReader, FileContent};
pub use error::PrepareError;
pub use file_name::{numbered as numbered_name, portable as portable_name};
pub use pictures::preview::{picture_preview, thumbhash_to_png};
pub use pictures::profile_picture::{picture_type, picture_versions, profile_picture};
pub use prepared::{About, Note, Prepared};
pub use sound::voice::voice;
pub use source::{Patch, Source, SourceReader};
pub use treatment::{Treatment, prepare};
