//! Pixels of pictures that other people made.

use std::io::Cursor;

use image::imageops::FilterType;
use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder as _, ImageError, ImageFormat, ImageReader, Limits, Rgba, RgbaImage};

use super::place::Size;

/// Longest side of a picture that is decoded, pixels.
const MAX_SIDE: u32 = 16_384;
/// Maximum size of a decoded picture, bytes.
const MAX_DECODED: u64 = 64 * 1024 * 1024;
/// Opacity from which on a pixel is shown, where a form knows no half-transparent ones.
pub(super) const OPAQUE: u8 = 128;
/// Formats that are decoded.
const FORMATS: [ImageFormat; 4] = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP, ImageFormat::Gif];

/// Why a picture is not shown. The text contains nothing of the picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum PictureError {
    /// The bytes have another format.
    #[error("the picture is not JPEG, PNG, WebP or GIF")]
    Format,
    /// The picture would need too much memory.
    #[error("the picture is too large to be shown here")]
    TooLarge,
    /// The bytes break the rules of their format.
    #[error("the picture is damaged")]
    Damaged,
}

impl From<ImageError> for PictureError {
    fn from(error: ImageError) -> Self {
        if matches!(error, ImageError::Limits(_)) { Self::TooLarge } else { Self::Damaged }
    }
}

/// Decodes a picture, and turns it as its camera was held. Of an animation, only the first picture is decoded.
///
/// # Errors
/// The bytes are no picture, or a damaged or too large one.
pub(super) fn decode(bytes: &[u8]) -> Result<DynamicImage, PictureError> {
    decode_up_to(bytes, MAX_SIDE)
}

/// Decodes a picture as [`decode`] does, unless a side has more than this number of pixels.
pub(super) fn decode_up_to(bytes: &[u8], max_side: u32) -> Result<DynamicImage, PictureError> {
    let format = image::guess_format(bytes).ok().filter(|format| FORMATS.contains(format));
    let mut reader = ImageReader::with_format(Cursor::new(bytes), format.ok_or(PictureError::Format)?);
    let mut limits = Limits::default();
    limits.max_image_width = Some(max_side);
    limits.max_image_height = Some(max_side);
    limits.max_alloc = Some(MAX_DECODED);
    reader.limits(limits);
    let mut decoder = reader.into_decoder()?;
    // Not every decoder keeps to the limit of memory.
    if decoder.total_bytes() > MAX_DECODED {
        return Err(PictureError::TooLarge);
    }
    if decoder.total_bytes() == 0 {
        return Err(PictureError::Damaged);
    }
    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    let mut picture = DynamicImage::from_decoder(decoder)?;
    picture.apply_orientation(orientation);
    Ok(picture)
}

/// Returns the size of a picture.
pub(super) fn size(picture: &DynamicImage) -> Size {
    Size { width: picture.width(), height: picture.height() }
}

/// Returns the pixels of a picture in another size.
pub(super) fn scaled(picture: &DynamicImage, size: Size) -> RgbaImage {
    let resize = |picture: &DynamicImage| picture.resize_exact(size.width, size.height, FilterType::Triangle);
    if !picture.color().has_alpha() {
        return resize(picture).into_rgba8();
    }
    // Weighed by opacity, so that the colours of invisible pixels do not run into visible ones.
    let mut weighed = picture.to_rgba8();
    for Rgba([colour @ .., opacity]) in weighed.pixels_mut() {
        *colour = colour.map(|value| ratio(value, *opacity, u8::MAX));
    }
    let mut scaled = resize(&weighed.into()).into_rgba8();
    for Rgba([colour @ .., opacity]) in scaled.pixels_mut() {
        *colour = colour.map(|value| ratio(value, u8::MAX, (*opacity).max(1)));
    }
    scaled
}

/// Returns `value × part ÷ whole`, rounded, and at most 255.
fn ratio(value: u8, part: u8, whole: u8) -> u8 {
    let whole = u32::from(whole);
    u8::try_from((u32::from(value) * u32::from(part) + whole / 2) / whole).unwrap_or(u8::MAX)
}
