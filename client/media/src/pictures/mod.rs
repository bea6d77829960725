//! Still and animated pictures: the structure and metadata of each format, decoding, scaling, previews.

pub(crate) mod colour;
pub(crate) mod exif;
pub(crate) mod gif;
pub(crate) mod heif;
pub(crate) mod heif_layout;
pub(crate) mod heif_picture;
pub(crate) mod heif_tables;
pub(crate) mod jpeg;
pub(crate) mod jxl;
pub(crate) mod large_jpeg;
pub(crate) mod picture;
pub(crate) mod picture_format;
pub(crate) mod png;
pub(crate) mod preview;
pub(crate) mod profile_picture;
pub(crate) mod scale;
pub(crate) mod structure;
pub(crate) mod tiff;
pub(crate) mod webp;
