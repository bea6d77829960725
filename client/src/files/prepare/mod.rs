//! Preparation of files for sending.
//!
//! [`prepare`] takes an open file. It returns the bytes that are sent, and what recipients learn about
//! them before they download the file: size, duration and a preview. [`voice()`] does the same for a
//! recording that becomes a voice message.
//!
//! Metadata is removed, above all the place where a picture or a video was taken. Where the content
//! stays, the file is not copied: [`Source`] lists the parts that are replaced while it is read.
//! A picture or video that may keep its place is refused, unless it is to be sent unchanged.
//!
//! Files come from anywhere, so everything that they state is checked. Memory and time are limited.

mod audio;
mod boxes;
mod colour;
mod container;
#[cfg(test)]
mod damaged;
mod error;
mod exif;
mod ffmpeg;
mod file_name;
mod gif;
mod heif;
mod jpeg;
mod jxl;
mod matroska;
mod media_type;
mod mp4;
mod mp4_track;
mod opus;
mod picture;
mod picture_format;
#[cfg(test)]
mod places;
mod png;
mod prepared;
mod preview;
mod profile_picture;
mod resampler;
#[cfg(test)]
pub(crate) mod samples;
mod scale;
mod scanner;
mod source;
mod structure;
mod tiff;
mod treatment;
mod voice;
mod wav;
mod waveform;
mod webp;

pub(crate) use error::PrepareError;
pub(crate) use file_name::{numbered as numbered_name, portable as portable_name};
pub(crate) use prepared::Prepared;
pub(crate) use preview::{picture_preview, thumbhash_to_png};
pub use profile_picture::profile_picture;
pub(crate) use profile_picture::{picture_type, picture_versions};
pub(crate) use source::Source;
pub use treatment::Treatment;
pub(crate) use treatment::prepare;
pub(crate) use voice::voice;
