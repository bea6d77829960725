//! Colours of pictures. Those with a colour profile are converted to sRGB, which every program
//! assumes for a picture without a profile.

use image::DynamicImage;
use moxcms::{ColorProfile, Layout, TransformOptions};

/// Maximum length of a colour profile that is used, bytes.
const MAX_PROFILE: usize = 4 * 1024 * 1024;
/// Difference from sRGB that cannot be seen, in steps of 256.
const INVISIBLE: u8 = 2;

/// Converts a picture with 8 bits for each colour to sRGB. Returns whether it changed visibly. An
/// unusable profile, or one for printing colours, is ignored.
pub(crate) fn to_srgb(picture: &mut DynamicImage, profile: &[u8]) -> bool {
    if profile.len() > MAX_PROFILE {
        return false;
    }
    let Ok(profile) = ColorProfile::new_from_slice(profile) else { return false };
    let width = picture.width() as usize;
    let changed = match picture {
        DynamicImage::ImageLuma8(pixels) => convert_grey(&profile, pixels, 1),
        DynamicImage::ImageLumaA8(pixels) => convert_grey(&profile, pixels, 2),
        DynamicImage::ImageRgb8(pixels) => convert(&profile, pixels, width * 3, Layout::Rgb),
        DynamicImage::ImageRgba8(pixels) => convert(&profile, pixels, width * 4, Layout::Rgba),
        _ => None,
    };
    changed.unwrap_or(false)
}

/// Returns whether a profile describes the inks of a press (ICC.1, section 7.2.6).
pub(crate) fn is_for_print(profile: &[u8]) -> bool {
    profile.get(16..20) == Some(b"CMYK")
}

/// Converts colours. `row` is the length of a row, bytes.
fn convert(profile: &ColorProfile, pixels: &mut [u8], row: usize, layout: Layout) -> Option<bool> {
    let options = TransformOptions::default();
    let transform = profile.create_transform_8bit(layout, &ColorProfile::new_srgb(), layout, options).ok()?;
    let samples = samples(if layout == Layout::Rgb { 3 } else { 4 });
    let mut converted = vec![0; samples.len()];
    transform.transform(&samples, &mut converted).ok()?;
    if are_alike(&samples, &converted) {
        return Some(false);
    }
    for row in pixels.chunks_exact_mut(row) {
        let old = row.to_vec();
        transform.transform(&old, row).ok()?;
    }
    Some(true)
}

/// Converts shades of grey. `channels` is the number of bytes for each pixel.
fn convert_grey(profile: &ColorProfile, pixels: &mut [u8], channels: usize) -> Option<bool> {
    let (srgb, options) = (ColorProfile::new_srgb(), TransformOptions::default());
    let transform = profile.create_transform_8bit(Layout::Gray, &srgb, Layout::Rgb, options).ok()?;
    let shades: Vec<u8> = (0..=u8::MAX).collect();
    let mut converted = vec![0; shades.len() * 3];
    transform.transform(&shades, &mut converted).ok()?;
    let converted: Vec<u8> = converted.into_iter().step_by(3).collect();
    if are_alike(&shades, &converted) {
        return Some(false);
    }
    pixels.iter_mut().step_by(channels).for_each(|shade| *shade = converted[usize::from(*shade)]);
    Some(true)
}

fn are_alike(old: &[u8], new: &[u8]) -> bool {
    old.iter().zip(new).all(|(old, new)| old.abs_diff(*new) <= INVISIBLE)
}

/// Returns 216 colours, evenly distributed.
fn samples(channels: usize) -> Vec<u8> {
    let steps = || (0..=u8::MAX).step_by(51);
    let mut samples = Vec::new();
    for red in steps() {
        for green in steps() {
            for blue in steps() {
                samples.extend(&[red, green, blue, u8::MAX][..channels]);
            }
        }
    }
    samples
}

#[cfg(test)]
mod tests {
    use image::{GrayImage, Luma, Rgb, RgbImage};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn only_what_looks_different_is_converted() {
        let leaf = RgbImage::from_pixel(4, 4, Rgb([100, 180, 90]));
        let mut picture = DynamicImage::from(leaf.clone());
        assert!(!to_srgb(&mut picture, &ColorProfile::new_srgb().encode().unwrap()));
        assert!(!to_srgb(&mut picture, b"no profile"));
        assert_eq!(picture, leaf.into());
        assert!(to_srgb(&mut picture, &ColorProfile::new_adobe_rgb().encode().unwrap()));

        // Half of the light is 188 in sRGB.
        let linear = ColorProfile::new_gray_with_gamma(1.0).encode().unwrap();
        let mut grey = DynamicImage::from(GrayImage::from_pixel(4, 4, Luma([128])));
        assert!(to_srgb(&mut grey, &linear));
        assert!(grey.into_luma8().get_pixel(0, 0).0[0].abs_diff(188) <= 1);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 300, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default()
        })]

        #[test]
        fn damaged_profiles_are_harmless(
            changes in proptest::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..8),
            cut in proptest::option::of(any::<prop::sample::Index>()),
        ) {
            let mut profile = ColorProfile::new_display_p3().encode().unwrap();
            for (place, value) in changes {
                let place = place.index(profile.len());
                profile[place] = value;
            }
            if let Some(cut) = cut {
                profile.truncate(cut.index(profile.len()));
            }
            to_srgb(&mut RgbImage::new(4, 4).into(), &profile);
        }
    }
}
