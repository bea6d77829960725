//! JPEG photos that do not fit into memory, such as those of 108 and 200 megapixels.
//!
//! This decoder reads the file piece by piece, and computes each block of 8 × 8 pixels at once as 4 × 4, 2 × 2 or one. The usual one
//! is faster, but knows only the full size.

use std::io::{ErrorKind, Read};

use image::{DynamicImage, GrayImage, RgbImage};
use jpeg_decoder::{CodingProcess, Decoder, Error, PixelFormat};

use super::scale::{Bound, MAX_REDUCED_PIXELS};
use crate::error::PrepareError;

/// Maximum number of pixels that one byte of a file describes: a block of 64 takes at least two bits. The decoder would invent the rest.
const MAX_PIXELS_PER_BYTE: u64 = 256;

/// Decodes a file of `len` bytes to about the size of a limit. Returns `None` if it states too many pixels for the time, the memory or
/// its own length.
///
/// # Errors
/// The picture is damaged.
pub(crate) fn decode(
    file: &mut dyn Read,
    len: u64,
    bound: Bound,
) -> Result<Option<DynamicImage>, PrepareError> {
    let mut decoder = Decoder::new(file);
    decoder.read_info().map_err(broken)?;
    // A progressive picture is complete only after its last scan, so all its coefficients would be kept.
    let Some(info) = decoder.info().filter(|info| {
        info.coding_process == CodingProcess::DctSequential
            && matches!(info.pixel_format, PixelFormat::L8 | PixelFormat::RGB24)
            && u64::from(info.width) * u64::from(info.height)
                <= MAX_REDUCED_PIXELS.min(len * MAX_PIXELS_PER_BYTE)
    }) else {
        return Ok(None);
    };
    let reduction = bound.reduction((info.width.into(), info.height.into())).max(2) as u16;
    let (width, height) =
        decoder.scale(info.width.div_ceil(reduction), info.height.div_ceil(reduction)).map_err(broken)?;
    let (width, height, bytes) = (width.into(), height.into(), decoder.decode().map_err(broken)?);
    Ok(match info.pixel_format {
        PixelFormat::L8 => GrayImage::from_raw(width, height, bytes).map(DynamicImage::from),
        _ => RgbImage::from_raw(width, height, bytes).map(DynamicImage::from),
    })
}

fn broken(error: Error) -> PrepareError {
    match error {
        Error::Io(error) if error.kind() != ErrorKind::UnexpectedEof => error.into(),
        error => PrepareError::BrokenPicture { why: error.to_string() },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::{picture, scale};
    use crate::samples::quarters;

    #[test]
    fn a_reduced_picture_looks_like_a_scaled_one() {
        let original = quarters(640, 512);
        let file = picture::jpeg(&original, 95).unwrap();
        for side in [320, 160, 80] {
            let found = decode(&mut file.as_slice(), file.len() as u64, Bound::Side(side)).unwrap().unwrap();
            let wanted = scale::scaled(&original, (side, side * 4 / 5));
            assert_eq!((found.width(), found.height()), (wanted.width(), wanted.height()));
            let pairs = found.as_bytes().iter().zip(wanted.as_bytes());
            let difference: usize = pairs.map(|(a, b)| usize::from(a.abs_diff(*b))).sum();
            assert!(difference < 3 * wanted.as_bytes().len(), "{side}: {difference}");
        }
    }

    #[test]
    fn a_progressive_picture_is_not_decoded() {
        let mut file = Vec::new();
        let mut encoder = jpeg_encoder::Encoder::new(&mut file, 90);
        encoder.set_progressive(true);
        encoder.encode(&[0; 64], 8, 8, jpeg_encoder::ColorType::Luma).unwrap();
        assert!(decode(&mut file.as_slice(), file.len() as u64, Bound::Side(4)).unwrap().is_none());
    }
}
