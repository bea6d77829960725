//! Decoding of HEIC, HEIF and AVIF pictures by installed programs.
//!
//! ffmpeg is asked first. It gets only the tiles, as the frames of a video, so the result does not depend on what its version knows
//! of these files, and a photo of any size needs little memory. libheif is slower, and reads also the rare layouts.

use std::io::{Cursor, Read as _};
use std::time::Duration;

use image::metadata::Orientation;
use image::{DynamicImage, GrayImage, ImageFormat, RgbImage};

use super::heif_layout::{Coding, Grid, Layout, Planes, Step};
use super::picture::{Input, MAX_DECODED, MAX_SIDE, Picture};
use super::scale::{Bound, MAX_REDUCED_PIXELS};
use super::structure::Structure;
use super::{colour, scale};
use crate::content;
use crate::error::PrepareError;
use crate::programs::Programs;
use crate::{ffmpeg, libheif};

/// Time in which a program must have decoded a picture.
const TIMEOUT: Duration = Duration::from_secs(120);

/// Picture that is to be decoded.
#[derive(Debug)]
pub(crate) struct HeifPicture {
    layout: Layout,
    /// Name of its format.
    format: &'static str,
}

impl HeifPicture {
    /// Reads everything but the pixels.
    ///
    /// # Errors
    /// The picture is damaged or too large, or would lose its motion or its colours.
    pub(crate) fn open(file: &mut dyn Input, format: &'static str) -> Result<Self, PrepareError> {
        let broken = || PrepareError::BrokenPicture { why: "parts of it are missing".to_owned() };
        let layout = Layout::read(file).ok().flatten().ok_or_else(broken)?;
        let (width, height) = layout.size;
        if layout.is_animated {
            Err(PrepareError::UnsupportedPicture { format: "animated" })
        } else if layout.coding.is_some_and(Coding::is_high_dynamic_range) {
            Err(PrepareError::UnsupportedPicture { format: "HDR" })
        } else if width.max(height) > MAX_SIDE || area(layout.size) > MAX_REDUCED_PIXELS {
            Err(PrepareError::PictureTooLarge { width, height })
        } else {
            Ok(Self { layout, format })
        }
    }

    /// Decodes the picture, and scales it down to a limit. Without `file`, from which it was read, only ffmpeg can do so.
    ///
    /// # Errors
    /// No installed program decodes it, or it is too large.
    pub(crate) fn decode(
        mut self,
        programs: Programs,
        file: Option<&content::Input<'_>>,
        bound: Bound,
    ) -> Result<Picture, PrepareError> {
        let planes = self.layout.planes.take();
        let Layout { size, profile, .. } = &self.layout;
        if let Some(pixels) = planes.and_then(|planes| self.by_ffmpeg(programs, planes, bound)) {
            return Ok(Picture::new(pixels, *size, profile.as_deref(), Orientation::NoTransforms, bound));
        }
        let unsupported = PrepareError::UnsupportedPicture { format: self.format };
        let Some(Ok(png)) = file.map(|file| libheif::to_png(programs, file, TIMEOUT)) else {
            return Err(unsupported);
        };
        match Picture::decode(&mut Cursor::new(png), ImageFormat::Png, &Structure::new(true, 1), bound) {
            Ok(mut picture) => {
                // The program passes on an ICC profile, but not the numbers that can stand for one.
                if let Some(profile) = profile.as_ref().filter(|_| !picture.is_recoloured) {
                    colour::to_srgb(&mut picture.pixels, profile);
                }
                Ok(picture)
            }
            Err(error @ PrepareError::PictureTooLarge { .. }) => Err(error),
            Err(_) => Err(unsupported),
        }
    }

    /// Returns the upright pixels, perhaps reduced.
    fn by_ffmpeg(
        &self,
        programs: Programs,
        Planes { colour, alpha }: Planes,
        bound: Bound,
    ) -> Option<DynamicImage> {
        let wanted = bound.reduction(self.layout.size);
        let reduction = colour.reduction(wanted);
        let (width, height) = reduced(colour.size, reduction);
        let rgb = colour.decode(programs, reduction, Plane::Colour(self.layout.coding))?;
        let mut picture = DynamicImage::from(RgbImage::from_raw(width, height, rgb)?);
        if let Some(alpha) = alpha {
            let reduction = alpha.reduction(wanted);
            let size = reduced(alpha.size, reduction);
            let grey = GrayImage::from_raw(size.0, size.1, alpha.decode(programs, reduction, Plane::Alpha)?)?;
            let grey = scale::scaled(&grey.into(), (width, height));
            let mut pixels = picture.into_rgba8();
            pixels.pixels_mut().zip(grey.as_bytes()).for_each(|(pixel, alpha)| pixel.0[3] = *alpha);
            picture = pixels.into();
        }
        for step in &self.layout.steps {
            match *step {
                Step::Turn(orientation) => picture.apply_orientation(orientation),
                Step::Crop { left, top, width, height } => {
                    let (width, height) = reduced((width, height), reduction);
                    picture = picture.crop_imm(left / reduction, top / reduction, width, height);
                }
            }
        }
        (area((picture.width(), picture.height())) > 0).then_some(picture)
    }
}

/// What a grid contains.
#[derive(Debug, Clone, Copy)]
enum Plane {
    /// Colours. If the file does not say what their values mean, its frames do.
    Colour(Option<Coding>),
    Alpha,
}

impl Plane {
    /// Returns the number of bytes of a pixel.
    fn channels(self) -> usize {
        if matches!(self, Self::Alpha) { 1 } else { 3 }
    }

    /// Returns the filters with which ffmpeg makes such pixels of a tile. A frame can be larger than its tile.
    fn filter(self, tile: (u32, u32), (width, height): (u32, u32)) -> String {
        let crop = format!("crop={}:{}:0:0:exact=1", tile.0, tile.1);
        // Averages of whole pixels leave no seams between the tiles.
        let scale = format!("scale={width}:{height}:flags=area+accurate_rnd+full_chroma_int");
        match self {
            Self::Alpha => format!("{crop},extractplanes=y,{scale}:in_range=full:out_range=full,format=gray"),
            Self::Colour(None) => format!("{crop},{scale},format=rgb24"),
            Self::Colour(Some(coding)) => {
                let range = if coding.is_full_range { "full" } else { "limited" };
                let matrix = match coding.matrix {
                    1 => "bt709",
                    5 | 6 => "bt601",
                    9 => "bt2020",
                    _ => "auto",
                };
                format!("{crop},{scale}:in_range={range}:in_color_matrix={matrix},format=rgb24")
            }
        }
    }
}

impl Grid {
    /// Returns the largest divisor up to the wanted one, a power of two, with which the tiles still fit together.
    fn reduction(&self, wanted: u32) -> u32 {
        if self.count == (1, 1) {
            wanted
        } else {
            wanted.min(1 << (self.tile.0 | self.tile.1).trailing_zeros())
        }
    }

    /// Returns the pixels of the whole grid, row by row, with width and height divided by `reduction`.
    fn decode(self, programs: Programs, reduction: u32, plane: Plane) -> Option<Vec<u8>> {
        let (size, tile) = (reduced(self.size, reduction), reduced(self.tile, reduction));
        // Transparency may add a fourth byte to each pixel.
        if area(self.size).max(area(self.tile)) > MAX_REDUCED_PIXELS
            || area(size).max(area(tile)) * 4 > MAX_DECODED
        {
            return None;
        }
        let filter = plane.filter(self.tile, tile);
        let mut frames = ffmpeg::decode(programs, self.format, self.stream, &filter, TIMEOUT).ok()?;
        let (width, tile_width) = (size.0 as usize * plane.channels(), tile.0 as usize * plane.channels());
        let (mut pixels, mut line) = (vec![0; width * size.1 as usize], vec![0; tile_width]);
        for (row, column) in
            (0..self.count.1).flat_map(|row| (0..self.count.0).map(move |column| (row, column)))
        {
            let left = column as usize * tile_width;
            let len = tile_width.min(width - left);
            for y in row * tile.1..(row + 1) * tile.1 {
                frames.read_exact(&mut line).ok()?;
                if y < size.1 {
                    pixels[y as usize * width + left..][..len].copy_from_slice(&line[..len]);
                }
            }
        }
        Some(pixels)
    }
}

fn reduced((width, height): (u32, u32), reduction: u32) -> (u32, u32) {
    (width.div_ceil(reduction), height.div_ceil(reduction))
}

fn area((width, height): (u32, u32)) -> u64 {
    u64::from(width) * u64::from(height)
}
