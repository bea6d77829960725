//! Pictures of people and groups. A small version is part of a message, a large one is a blob.

use std::io::{Cursor, Read as _};

use posthouse_spec::limits::{MAX_LARGE_PICTURE, MAX_PICTURE};

use super::picture::Input;
use super::picture_format;
use super::png::Removal;
use super::preview::picture_preview;
use crate::error::PrepareError;
use crate::media_type::{Format, MediaType};
use crate::source::Source;

/// Maximum width and height of the large version, pixels.
const LARGE_SIDE: u32 = 1024;
/// Maximum width and height of a small version that is made of a larger picture, pixels.
const SMALL_SIDE: u32 = 640;

/// Returns the best version of a picture of a person or a group that is sent: without metadata, and with at most 512 KiB. A picture
/// of more than 1,024 pixels a side is made smaller, unless it fits into a message. Blocks.
///
/// # Errors
/// It cannot be decoded, and is too long for a message or may tell where it was made.
pub fn profile_picture(file: Vec<u8>) -> Result<Vec<u8>, PrepareError> {
    if file.len() <= MAX_PICTURE
        && MediaType::of(Cursor::new(&file), "").is_ok_and(|it| it.format == Format::Other)
    {
        // What cannot be read here may be a picture elsewhere.
        return Ok(file);
    }
    let fits = file.len() <= MAX_PICTURE
        || (file.len() <= MAX_LARGE_PICTURE && picture_type(&file).is_some() && is_within_large_side(&file));
    match fits.then(|| without_metadata(&file)).flatten().filter(|bytes| bytes.len() <= MAX_LARGE_PICTURE) {
        Some(kept) => Ok(kept),
        None => picture_preview(&file, LARGE_SIDE, MAX_LARGE_PICTURE),
    }
}

/// Returns the small version of a picture, and the large one if that is another. Blocks.
///
/// # Errors
/// As for [`profile_picture`].
pub fn picture_versions(file: Vec<u8>) -> Result<(Vec<u8>, Option<Vec<u8>>), PrepareError> {
    let best = profile_picture(file)?;
    if best.len() <= MAX_PICTURE {
        return Ok((best, None));
    }
    Ok((picture_preview(&best, SMALL_SIDE, MAX_PICTURE)?, Some(best)))
}

/// Returns the media type of a PNG, JPEG, GIF or WebP file.
pub fn picture_type(file: &[u8]) -> Option<String> {
    use image::ImageFormat::{Gif, Jpeg, Png, WebP};
    let found = MediaType::of(Cursor::new(file), "").ok()?;
    matches!(found.format, Format::Picture(Png | Jpeg | Gif | WebP)).then_some(found.name)
}

fn is_within_large_side(file: &[u8]) -> bool {
    let input: &mut dyn Input = &mut Cursor::new(file);
    let reader = image::ImageReader::new(input).with_guessed_format().ok();
    let size = reader.and_then(|reader| reader.into_dimensions().ok());
    size.is_some_and(|(width, height)| width.max(height) <= LARGE_SIDE)
}

fn without_metadata(file: &[u8]) -> Option<Vec<u8>> {
    let Format::Picture(format) = MediaType::of(Cursor::new(file), "").ok()?.format else { return None };
    let structure = picture_format::structure(Cursor::new(file), format, Removal::All).ok()?;
    let patches = structure.patches.finish(file.len() as u64)?;
    let mut bytes = Vec::with_capacity(file.len());
    Source::File { patches }.reader(Cursor::new(file)).ok()?.read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::{heic, jpeg, photo};

    fn size(bytes: &[u8]) -> (u32, u32) {
        let picture = image::load_from_memory(bytes).unwrap();
        (picture.width(), picture.height())
    }

    #[test]
    fn a_large_picture_is_made_smaller() {
        let original = jpeg(&photo(2400, 1800), 1);
        assert!(original.len() > MAX_PICTURE);
        let (small, large) = picture_versions(original).unwrap();
        assert!(small.len() <= MAX_PICTURE && size(&small).0 >= 320, "{} {:?}", small.len(), size(&small));
        let large = large.unwrap();
        assert_eq!(size(&large), (1024, 768));
        assert_eq!(profile_picture(large.clone()).unwrap(), large, "it is not compressed a second time");
        let error = profile_picture(vec![0; MAX_PICTURE + 1]).unwrap_err();
        assert!(matches!(error, PrepareError::BrokenPicture { .. }), "{error}");
    }

    #[test]
    fn a_small_picture_that_would_keep_its_place_is_refused() {
        assert!(matches!(profile_picture(heic()), Err(PrepareError::BrokenPicture { .. })));
    }

    #[test]
    fn a_small_picture_loses_only_what_it_says_about_its_owner() {
        let original = jpeg(&photo(60, 40), 6);
        let sent = profile_picture(original.clone()).unwrap();
        assert!(sent.len() <= original.len() && size(&sent) == size(&original));
        assert_eq!(profile_picture(b"\x89PNG\r\n\x1a\nrose".to_vec()).unwrap(), b"\x89PNG\r\n\x1a\nrose");
    }
}
