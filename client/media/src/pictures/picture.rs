//! Decoding and encoding of still pictures.

use std::io;
use std::io::{BufRead, Cursor, Seek};

use image::codecs::png::{CompressionType, FilterType, PngEncoder};
use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder, ImageError, ImageFormat, ImageReader, Limits, RgbImage};
use jpeg_encoder::{
    ChromaSubsamplingMethod, Encoder, ImageBuffer, JpegColorType, SamplingFactor, rgb_to_ycbcr,
};

use super::scale::Bound;
use super::structure::Structure;
use super::{colour, exif, large_jpeg, scale};
use crate::error::PrepareError;

/// Maximum width and height of a picture that is decoded, pixels: what JPEG programs can store.
pub(crate) const MAX_SIDE: u32 = 65_500;
/// Maximum memory for a decoded picture, bytes.
pub(crate) const MAX_DECODED: u64 = 256 * 1024 * 1024;
/// Maximum memory for decoding a picture, bytes: for the result, copies, and sometimes the file.
const MAX_MEMORY: u64 = 288 * 1024 * 1024;

/// Maximum memory for the metadata of a PNG file, bytes.
const MAX_PNG_METADATA: u64 = 16 * 1024 * 1024;
/// Compression of PNG files, from 1 to 9. Higher levels need several times as long for 5 % fewer bytes.
const PNG_LEVEL: u8 = 4;

/// Input of the decoders. They are large, and would be compiled again for each type of reader.
pub(crate) trait Input: BufRead + Seek {}

impl<R: BufRead + Seek> Input for R {}

/// Picture that is upright, in sRGB, and has 8 bits for each colour.
#[derive(Debug)]
pub(crate) struct Picture {
    pub(crate) pixels: DynamicImage,
    /// Original size when upright, pixels.
    pub(crate) size: (u32, u32),
    /// True if it was turned or mirrored.
    pub(crate) is_turned: bool,
    /// True if its colours were converted.
    pub(crate) is_recoloured: bool,
    /// True if it has a profile for the inks of a press. The decoder does not use it, so the colours are only similar.
    pub(crate) is_for_print: bool,
}

impl Picture {
    /// Decodes a picture, and scales it down to a limit.
    ///
    /// # Errors
    /// The picture is damaged or too large.
    pub(crate) fn decode(
        file: &mut dyn Input,
        format: ImageFormat,
        structure: &Structure,
        bound: Bound,
    ) -> Result<Self, PrepareError> {
        if let Some(why) = structure.fault {
            return Err(PrepareError::BrokenPicture { why: why.to_owned() });
        }
        // This decoder reads the whole file first.
        let whole = if format == ImageFormat::Jpeg { file.seek(io::SeekFrom::End(0))? } else { 0 };
        if whole > MAX_MEMORY / 2 {
            return Err(PrepareError::BrokenPicture { why: "the file is too large".to_owned() });
        }
        let mut decoder = open(file, format)?;

        let size = decoder.dimensions();
        let upright = if exif::is_sideways(structure.orientation) { (size.1, size.0) } else { size };
        let too_large = PrepareError::PictureTooLarge { width: upright.0, height: upright.1 };
        if size.0.max(size.1) > MAX_SIDE {
            return Err(too_large);
        }
        if size.0 == 0 || size.1 == 0 {
            return Err(PrepareError::BrokenPicture { why: "it has no pixels".to_owned() });
        }
        // A damaged profile is no reason to refuse the picture.
        let profile = decoder.icc_profile().ok().flatten();
        let decoded = decoder.total_bytes();
        let memory = decoded.saturating_mul(structure.memory).saturating_add(whole);
        let pixels = if decoded <= MAX_DECODED && memory <= MAX_MEMORY {
            DynamicImage::from_decoder(decoder).map_err(broken)?
        } else if format == ImageFormat::Jpeg {
            drop(decoder);
            file.rewind()?;
            large_jpeg::decode(file, whole, bound)?.ok_or(too_large)?
        } else {
            return Err(too_large);
        };
        Ok(Self::new(pixels, upright, profile.as_deref(), structure.orientation, bound))
    }

    /// Makes a picture of decoded pixels, and scales it down to a limit. `size` is its original size when upright.
    pub(crate) fn new(
        decoded: DynamicImage,
        size: (u32, u32),
        profile: Option<&[u8]>,
        orientation: Orientation,
        bound: Bound,
    ) -> Self {
        let target = bound.fit((decoded.width(), decoded.height()));
        let mut pixels = simplified(decoded, target);
        let is_for_print = profile.is_some_and(colour::is_for_print);
        let is_recoloured = profile.is_some_and(|profile| colour::to_srgb(&mut pixels, profile));
        pixels.apply_orientation(orientation);
        Self {
            pixels,
            size,
            is_turned: orientation != Orientation::NoTransforms,
            is_recoloured,
            is_for_print,
        }
    }
}

/// Reads everything before the pixels.
fn open(file: &mut dyn Input, format: ImageFormat) -> Result<impl ImageDecoder, PrepareError> {
    file.rewind()?;
    let mut limits = Limits::default();
    limits.max_alloc = Some(match format {
        // Here, the limit holds only for texts and the colour profile, which can be compressed.
        ImageFormat::Png => MAX_PNG_METADATA,
        _ => MAX_MEMORY,
    });
    let mut reader = ImageReader::with_format(file, format);
    reader.limits(limits);
    reader.into_decoder().map_err(broken)
}

/// Returns a picture of this size, with 8 bits for each colour, and without transparency if nothing is
/// transparent.
fn simplified(decoded: DynamicImage, size: (u32, u32)) -> DynamicImage {
    let is_simple = decoded.color().bytes_per_pixel() == decoded.color().channel_count();
    let pixels = if is_simple && size == (decoded.width(), decoded.height()) {
        decoded
    } else {
        scale::scaled(&decoded, size)
    };
    match pixels {
        DynamicImage::ImageLumaA8(_) if !is_transparent(&pixels) => pixels.into_luma8().into(),
        DynamicImage::ImageRgba8(_) if !is_transparent(&pixels) => pixels.into_rgb8().into(),
        _ => pixels,
    }
}

fn broken(error: ImageError) -> PrepareError {
    match error {
        ImageError::IoError(error) if error.kind() != io::ErrorKind::UnexpectedEof => error.into(),
        error => PrepareError::BrokenPicture { why: error.to_string() },
    }
}

/// Returns whether something shines through the picture.
pub(crate) fn is_transparent(picture: &DynamicImage) -> bool {
    match picture {
        DynamicImage::ImageLumaA8(pixels) => pixels.pixels().any(|pixel| pixel.0[1] < u8::MAX),
        DynamicImage::ImageRgba8(pixels) => pixels.pixels().any(|pixel| pixel.0[3] < u8::MAX),
        _ => false,
    }
}

/// Encodes a picture as JPEG, with white behind transparent parts. `quality` is from 1 to 100.
pub(crate) fn jpeg(picture: &DynamicImage, quality: u8) -> Result<Vec<u8>, PrepareError> {
    let mut bytes = Vec::new();
    let mut encoder = Encoder::new(&mut bytes, quality);
    // What cameras do: the eye sees colours less sharply than brightness.
    encoder.set_sampling_factor(SamplingFactor::R_4_2_0);
    encoder.set_chroma_subsampling_method(ChromaSubsamplingMethod::Average);
    let encode = |bytes: &[u8], is_grey| {
        let side = |pixels| u16::try_from(pixels).unwrap_or(u16::MAX);
        encoder.encode_image(Rows {
            bytes,
            width: side(picture.width()),
            height: side(picture.height()),
            is_grey,
        })
    };
    let encoded = match picture {
        DynamicImage::ImageLuma8(pixels) => encode(pixels, true),
        DynamicImage::ImageRgb8(pixels) => encode(pixels, false),
        other => encode(&on_white(other), false),
    };
    encoded.map_err(|error| PrepareError::BrokenPicture { why: error.to_string() })?;
    Ok(bytes)
}

/// Grey or RGB pixels for the JPEG encoder. [`Encoder::encode`] would compile the whole encoder for each of nine colour types.
struct Rows<'a> {
    bytes: &'a [u8],
    width: u16,
    height: u16,
    is_grey: bool,
}

impl ImageBuffer for Rows<'_> {
    fn get_jpeg_color_type(&self) -> JpegColorType {
        if self.is_grey { JpegColorType::Luma } else { JpegColorType::Ycbcr }
    }

    fn width(&self) -> u16 {
        self.width
    }

    fn height(&self) -> u16 {
        self.height
    }

    fn fill_buffers(&self, y: u16, [luma, blue, red, _]: &mut [Vec<u8>; 4]) {
        let len = usize::from(self.width) * if self.is_grey { 1 } else { 3 };
        let row = &self.bytes[usize::from(y) * len..][..len];
        if self.is_grey {
            return luma.extend_from_slice(row);
        }
        for &[r, g, b] in row.as_chunks().0 {
            let (y, cb, cr) = rgb_to_ycbcr(r, g, b);
            luma.push(y);
            blue.push(cb);
            red.push(cr);
        }
    }
}

fn on_white(picture: &DynamicImage) -> RgbImage {
    let pixels = picture.to_rgba8();
    let blend = |value: u8, alpha: u8| {
        let [value, alpha] = [value, alpha].map(u16::from);
        ((value * alpha + 255 * (255 - alpha)) / 255) as u8
    };
    RgbImage::from_fn(pixels.width(), pixels.height(), |x, y| {
        let [red, green, blue, alpha] = pixels.get_pixel(x, y).0;
        image::Rgb([red, green, blue].map(|value| blend(value, alpha)))
    })
}

/// Encodes a picture as PNG.
pub(crate) fn png(picture: &DynamicImage) -> Result<Vec<u8>, PrepareError> {
    let mut bytes = Cursor::new(Vec::new());
    let encoder =
        PngEncoder::new_with_quality(&mut bytes, CompressionType::Level(PNG_LEVEL), FilterType::Adaptive);
    picture.write_with_encoder(encoder).map_err(broken)?;
    Ok(bytes.into_inner())
}
