//! Containers of video and sound, MP4 and Matroska: their facts, and the removal of their metadata.

pub(crate) mod container;
pub(crate) mod matroska;
pub(crate) mod mp4;
pub(crate) mod mp4_track;
