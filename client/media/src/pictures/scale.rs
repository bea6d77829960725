//! Scaling of pictures in little memory: only a few rows of fractions exist at a time.

use std::collections::VecDeque;

use image::{DynamicImage, GrayAlphaImage, GrayImage, RgbImage, RgbaImage};

/// Number of original pixels, on each side, from which a pixel is computed if the size stays.
const SUPPORT: f32 = 2.0;
/// Maximum number of pixels of a picture that is reduced while it is decoded. It limits the time.
pub(crate) const MAX_REDUCED_PIXELS: u64 = 256_000_000;
/// Share of the allowed width and height that a reduced picture keeps at least, per cent. With it, photos of 48 and 200 megapixels
/// become the 12 that their cameras make by default.
const MIN_REDUCED: u64 = 84;

/// Limit for the size of a picture.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Bound {
    /// Length of its longer side, pixels.
    Side(u32),
    /// Number of its pixels.
    Area(u32),
}

impl Bound {
    /// Returns the size to which a picture is scaled down. A smaller picture keeps its size.
    pub(crate) fn fit(self, (width, height): (u32, u32)) -> (u32, u32) {
        match self {
            Self::Side(max) => fitting((width, height), max),
            Self::Area(max) => {
                let factor = (f64::from(max) / (f64::from(width) * f64::from(height))).sqrt().min(1.0);
                let scale = |side: u32| ((f64::from(side) * factor) as u32).max(1);
                (scale(width), scale(height))
            }
        }
    }

    /// Returns the number by which a decoder may divide width and height of a picture: 1, 2, 4 or 8.
    pub(crate) fn reduction(self, size: (u32, u32)) -> u32 {
        let fitted = self.fit(size);
        let [side, wanted] = [size, fitted].map(|(width, height)| u64::from(width.max(height)));
        [8, 4, 2].into_iter().find(|by| side * 100 >= wanted * MIN_REDUCED * u64::from(*by)).unwrap_or(1)
    }
}

/// Returns the size of a picture that is scaled down to at most `max` pixels on its longer side. A
/// smaller picture keeps its size.
pub(crate) fn fitting((width, height): (u32, u32), max: u32) -> (u32, u32) {
    let longer = u64::from(width.max(height));
    if longer <= u64::from(max) {
        return (width, height);
    }
    let scale = |side: u32| ((u64::from(side) * u64::from(max) + longer / 2) / longer).max(1) as u32;
    (scale(width), scale(height))
}

/// Returns a picture of this size, with 8 bits for each colour.
pub(crate) fn scaled(picture: &DynamicImage, (width, height): (u32, u32)) -> DynamicImage {
    let pixels = match picture.color().channel_count() {
        1 => resample::<1>(picture, width, height),
        2 => resample::<2>(picture, width, height),
        3 => resample::<3>(picture, width, height),
        _ => resample::<4>(picture, width, height),
    };
    let scaled = match picture.color().channel_count() {
        1 => GrayImage::from_raw(width, height, pixels).map(DynamicImage::from),
        2 => GrayAlphaImage::from_raw(width, height, pixels).map(DynamicImage::from),
        3 => RgbImage::from_raw(width, height, pixels).map(DynamicImage::from),
        _ => RgbaImage::from_raw(width, height, pixels).map(DynamicImage::from),
    };
    scaled.expect("one value was computed for each channel of each pixel")
}

/// Computes the pixels with `N` channels: first across each row, then down the columns.
fn resample<const N: usize>(picture: &DynamicImage, width: u32, height: u32) -> Vec<u8> {
    let rows = Rows::<N>::new(picture);
    let across = weights(picture.width(), width);
    let mut window: VecDeque<Vec<[f32; N]>> = VecDeque::new();
    let mut next = 0;
    let mut pixels = Vec::with_capacity(width as usize * height as usize * N);
    for (start, factors) in weights(picture.height(), height) {
        while next < start + factors.len() {
            let row = rows.read(next);
            window.push_back(across.iter().map(|(start, factors)| sum(&row[*start..], factors)).collect());
            next += 1;
        }
        window.drain(..window.len() - factors.len());
        for x in 0..width as usize {
            let mut pixel = [0.0; N];
            for (row, factor) in window.iter().zip(&factors) {
                add(&mut pixel, &row[x], *factor);
            }
            pixels.extend(stored(pixel));
        }
    }
    pixels
}

fn sum<const N: usize>(pixels: &[[f32; N]], factors: &[f32]) -> [f32; N] {
    let mut total = [0.0; N];
    for (pixel, factor) in pixels.iter().zip(factors) {
        add(&mut total, pixel, *factor);
    }
    total
}

fn add<const N: usize>(total: &mut [f32; N], pixel: &[f32; N], factor: f32) {
    for (total, value) in total.iter_mut().zip(pixel) {
        *total += value * factor;
    }
}

/// Returns, for each new pixel, the first old one and the factors of this and the following ones.
fn weights(old: u32, new: u32) -> Vec<(usize, Vec<f32>)> {
    let ratio = old as f32 / new as f32;
    let stretch = ratio.max(1.0);
    let reach = SUPPORT * stretch;
    let weigh = |number: u32| {
        let center = (number as f32 + 0.5) * ratio;
        let start = (center - reach).floor().clamp(0.0, (old - 1) as f32) as usize;
        let end = ((center + reach).ceil() as usize).clamp(start + 1, old as usize);
        let mut factors: Vec<f32> =
            (start..end).map(|pixel| catmull_rom((pixel as f32 + 0.5 - center) / stretch)).collect();
        let total: f32 = factors.iter().sum();
        factors.iter_mut().for_each(|factor| *factor /= total);
        (start, factors)
    };
    (0..new).map(weigh).collect()
}

/// Returns the factor of a pixel at a distance. This curve keeps edges sharp.
fn catmull_rom(distance: f32) -> f32 {
    let x = distance.abs();
    if x < 1.0 {
        1.5 * x.powi(3) - 2.5 * x.powi(2) + 1.0
    } else if x < 2.0 {
        -0.5 * x.powi(3) + 2.5 * x.powi(2) - 4.0 * x + 2.0
    } else {
        0.0
    }
}

/// Rows of a picture as fractions from 0 to 1.
struct Rows<'a, const N: usize> {
    bytes: &'a [u8],
    /// Length of a row, and of one value, bytes.
    row: usize,
    value: usize,
}

impl<'a, const N: usize> Rows<'a, N> {
    fn new(picture: &'a DynamicImage) -> Self {
        let pixel = usize::from(picture.color().bytes_per_pixel());
        Self { bytes: picture.as_bytes(), row: picture.width() as usize * pixel, value: pixel / N }
    }

    fn read(&self, number: usize) -> Vec<[f32; N]> {
        let row = &self.bytes[number * self.row..][..self.row];
        let pixel = |bytes: &[u8]| {
            let mut pixel = [0.0; N];
            for (value, bytes) in pixel.iter_mut().zip(bytes.chunks_exact(self.value)) {
                *value = match *bytes {
                    [a] => f32::from(a) / 255.0,
                    [a, b] => f32::from(u16::from_ne_bytes([a, b])) / 65_535.0,
                    [a, b, c, d] => f32::from_ne_bytes([a, b, c, d]),
                    _ => 0.0,
                };
            }
            // The colour of a transparent pixel must not shine through.
            if N.is_multiple_of(2) {
                let alpha = pixel[N - 1];
                pixel[..N - 1].iter_mut().for_each(|value| *value *= alpha);
            }
            pixel
        };
        row.chunks_exact(self.value * N).map(pixel).collect()
    }
}

/// Converts a pixel back to bytes.
fn stored<const N: usize>(mut pixel: [f32; N]) -> [u8; N] {
    if N.is_multiple_of(2) && pixel[N - 1] > 0.0 {
        let alpha = pixel[N - 1];
        pixel[..N - 1].iter_mut().for_each(|value| *value /= alpha);
    }
    pixel.map(|value| (value * 255.0).round() as u8)
}

#[cfg(test)]
mod tests {
    use image::{Rgb, Rgba};

    use super::*;

    #[test]
    fn the_longer_side_decides() {
        assert_eq!(fitting((6000, 4000), 4096), (4096, 2731));
        assert_eq!(fitting((3000, 4000), 240), (180, 240));
        assert_eq!(fitting((640, 480), 4096), (640, 480));
        assert_eq!(fitting((16_384, 1), 100), (100, 1));
    }

    #[test]
    fn a_limit_for_the_area_keeps_long_pictures_wide() {
        let fit = |size| Bound::Area(4096 * 4096).fit(size);
        assert_eq!(fit((480, 12_000)), (480, 12_000));
        assert_eq!(fit((1280, 14_000)), (1238, 13_546));
        assert_eq!(fit((6000, 4000)), (5016, 3344));
    }

    #[test]
    fn only_large_photos_are_reduced() {
        let photos = [(4032, 3024), (5712, 4284), (8064, 6048), (12_000, 9000), (16_320, 12_240)];
        assert_eq!(photos.map(|size| Bound::Area(4096 * 4096).reduction(size)), [1, 1, 2, 2, 4]);
        assert_eq!(Bound::Side(480).reduction((4032, 3024)), 8);
    }

    #[test]
    fn the_same_size_keeps_every_pixel() {
        let picture = RgbImage::from_fn(7, 5, |x, y| Rgb([x as u8 * 30, y as u8 * 50, 255]));
        assert_eq!(scaled(&picture.clone().into(), (7, 5)), picture.into());
    }

    #[test]
    fn areas_keep_their_brightness() {
        let picture =
            GrayImage::from_fn(64, 64, |x, y| image::Luma([if (x + y) % 2 == 0 { 255 } else { 0 }]));
        let small = scaled(&picture.into(), (8, 8)).into_luma8();
        assert!(small.pixels().all(|pixel| (126..=129).contains(&pixel.0[0])), "{small:?}");
        // 16 bits become 8.
        let deep = image::ImageBuffer::from_pixel(4, 4, image::Luma([0x8080_u16]));
        assert_eq!(scaled(&deep.into(), (2, 2)).into_luma8().get_pixel(0, 0).0, [0x80]);
    }

    #[test]
    fn transparent_pixels_give_no_colour() {
        let picture =
            RgbaImage::from_fn(
                8,
                8,
                |x, _| if x < 4 { Rgba([255, 0, 0, 0]) } else { Rgba([0, 0, 255, 255]) },
            );
        let small = scaled(&picture.into(), (2, 2)).into_rgba8();
        let pixel = small.get_pixel(1, 0).0;
        assert_eq!((pixel[0], pixel[2]), (0, 255));
    }
}
