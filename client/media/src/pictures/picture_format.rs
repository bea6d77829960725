//! Structure of a picture's file, whatever its format.

use std::io;
use std::io::{BufRead, Seek};

use image::ImageFormat;

use super::png::Removal;
use super::structure::Structure;
use super::{gif, jpeg, png, tiff, webp};

/// Reads the structure of a file.
///
/// # Errors
/// Reading the file failed.
pub(crate) fn structure<R: BufRead + Seek>(
    file: R,
    format: ImageFormat,
    removal: Removal,
) -> io::Result<Structure> {
    match format {
        ImageFormat::Jpeg => jpeg::structure(file),
        ImageFormat::Png => png::structure(file, removal),
        ImageFormat::Gif => gif::structure(file),
        ImageFormat::WebP => webp::structure(file),
        ImageFormat::Tiff => tiff::structure(file),
        // BMP has no metadata.
        _ => Ok(Structure::new(true, 1)),
    }
}
