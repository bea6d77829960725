//! Small versions of pictures, which recipients see before they download a file.

use std::io::Cursor;

use image::{DynamicImage, RgbaImage};

use super::heif_picture::HeifPicture;
use super::picture::{Picture, jpeg, png};
use super::picture_format;
use super::png::Removal;
use super::scale::{Bound, fitting, scaled};
use crate::error::PrepareError;
use crate::media_type::{Format, MediaType};
use crate::prepared::About;
use crate::programs::Programs;

/// Maximum length of a preview, bytes.
pub(crate) const PREVIEW_BYTES: usize = 8 * 1024;
/// Longer side of a preview, pixels.
const PREVIEW_SIDE: u32 = 240;
/// Longer side of the picture from which a `ThumbHash` is computed, pixels. It allows no more.
const THUMBHASH_SIDE: u32 = 100;
/// Qualities that are tried before a picture is made smaller.
const QUALITIES: [u8; 5] = [85, 75, 65, 50, 35];
/// Shortest longer side on which something can be recognized, pixels.
const MIN_SIDE: u32 = 16;

/// Makes a small JPEG file of a picture, such as a profile picture: at most `max_px` pixels on its
/// longer side, and at most `max_bytes` long.
///
/// # Errors
/// The bytes are not a picture that can be decoded, or no recognizable picture is that small.
pub fn picture_preview(bytes: &[u8], max_px: u32, max_bytes: usize) -> Result<Vec<u8>, PrepareError> {
    let (mut file, bound) = (Cursor::new(bytes), Bound::Side(max_px.max(1)));
    let picture = match MediaType::of(Cursor::new(bytes), "")?.format {
        Format::Picture(format) => {
            let structure = picture_format::structure(Cursor::new(bytes), format, Removal::All)?;
            Picture::decode(&mut file, format, &structure, bound)?
        }
        Format::Heif(format) => {
            HeifPicture::open(&mut file, format)?.decode(Programs::Installed, None, bound)?
        }
        _ => return Err(PrepareError::BrokenPicture { why: "the format is unknown".to_owned() }),
    };
    small_jpeg(picture.pixels, max_bytes)?.ok_or(PrepareError::PreviewTooLarge { max_bytes })
}

/// Makes a PNG file of a `ThumbHash`, 32 pixels on its longer side. Returns `None` if the hash is
/// damaged.
#[must_use]
pub fn thumbhash_to_png(hash: &[u8]) -> Option<Vec<u8>> {
    let (width, height, pixels) = thumbhash::thumb_hash_to_rgba(hash).ok()?;
    // A damaged hash can describe a picture without pixels.
    if width == 0 || height == 0 {
        return None;
    }
    png(&RgbaImage::from_raw(width as u32, height as u32, pixels)?.into()).ok()
}

impl About {
    /// Returns the facts about a picture.
    pub(crate) fn of_picture(picture: &DynamicImage) -> Self {
        let small = shrunk(picture, PREVIEW_SIDE);
        let tiny = shrunk(&small, THUMBHASH_SIDE).into_rgba8();
        let hash = thumbhash::rgba_to_thumb_hash(tiny.width() as usize, tiny.height() as usize, &tiny);
        Self {
            width: Some(picture.width()),
            height: Some(picture.height()),
            thumbhash: Some(hash),
            preview: small_jpeg(small, PREVIEW_BYTES).ok().flatten(),
            ..Self::default()
        }
    }
}

/// Scales a picture down to at most `side` pixels on its longer side.
fn shrunk(picture: &DynamicImage, side: u32) -> DynamicImage {
    scaled(picture, fitting((picture.width(), picture.height()), side))
}

/// Lowers first the quality, then the size, until the file is short enough. Returns `None` if nothing
/// could be recognized then.
fn small_jpeg(mut picture: DynamicImage, max_bytes: usize) -> Result<Option<Vec<u8>>, PrepareError> {
    loop {
        for quality in QUALITIES {
            let bytes = jpeg(&picture, quality)?;
            if bytes.len() <= max_bytes {
                return Ok(Some(bytes));
            }
        }
        let side = picture.width().max(picture.height()) * 3 / 4;
        if side < MIN_SIDE {
            return Ok(None);
        }
        picture = shrunk(&picture, side);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::{jpeg, photo};

    fn size(bytes: &[u8]) -> (u32, u32) {
        let picture = image::load_from_memory_with_format(bytes, image::ImageFormat::Jpeg).unwrap();
        (picture.width(), picture.height())
    }

    #[test]
    fn a_preview_is_small_enough() {
        let picture = photo(480, 360);
        let about = About::of_picture(&picture);
        let preview = about.preview.unwrap();
        assert!(preview.len() <= PREVIEW_BYTES);
        assert!(size(&preview).0 <= 240 && size(&preview).0 > 100, "{:?}", size(&preview));
        assert!(about.thumbhash.unwrap().len() <= 25);
    }

    #[test]
    fn a_profile_picture_is_upright_and_as_small_as_wanted() {
        let original = jpeg(&photo(300, 200), 6);
        let preview = picture_preview(&original, 150, 512 * 1024).unwrap();
        assert_eq!(size(&preview), (100, 150));
        assert!(picture_preview(&original, 150, 5000).unwrap().len() <= 5000);
        let error = picture_preview(&original, 150, 100).unwrap_err();
        assert!(matches!(error, PrepareError::PreviewTooLarge { max_bytes: 100 }));
        assert!(matches!(picture_preview(b"Hello", 300, 5000), Err(PrepareError::BrokenPicture { .. })));
    }

    #[test]
    fn a_thumbhash_becomes_a_picture() {
        let hash = About::of_picture(&photo(120, 60)).thumbhash.unwrap();
        let picture = image::load_from_memory(&thumbhash_to_png(&hash).unwrap()).unwrap();
        assert_eq!(picture.width(), 32);
        assert!(picture.height() < 20);
        assert_eq!(thumbhash_to_png(b"short"), None);
        assert_eq!(thumbhash_to_png(&[0; 30]), None);
    }
}
