//! Preparation of a file for sending.

use std::io::{BufReader, Cursor, Read};
use std::path::Path;
use std::time::Duration;

use image::{DynamicImage, ImageFormat};

use crate::content::{ContentReader, FileContent, Input};
use crate::error::PrepareError;
use crate::media_type::{Format, MediaType};
use crate::pictures::heif_picture::HeifPicture;
use crate::pictures::picture::Picture;
use crate::pictures::png::Removal;
use crate::pictures::scale::Bound;
use crate::pictures::structure::Structure;
use crate::pictures::{heif, jxl, picture, picture_format};
use crate::prepared::{About, Note, Prepared};
use crate::programs::Programs;
use crate::sound::audio;
use crate::source::{Patches, Source};
use crate::video::container::{Container, milliseconds};
use crate::video::{matroska, mp4};
use crate::{ffmpeg, file_name};

/// Size of a sent picture. A limit for the longer side would make a long screenshot too narrow to be read.
const SENT: Bound = Bound::Area(4096 * 4096);
/// Size of a picture that is only decoded for its preview.
const PREVIEW_SOURCE: Bound = Bound::Side(480);
/// Quality of a sent JPEG picture, from 1 to 100.
const QUALITY: u8 = 90;
/// Qualities that are tried next if a photo must be turned, and would become longer.
const LOWER_QUALITIES: [u8; 4] = [80, 70, 55, 40];
/// Length of a picture without loss, in relation to JPEG, up to which the loss is not worth it.
///
/// A screenshot or drawing is about as short as PNG, and its letters stay sharp. A photo is several
/// times as long.
const LOSSLESS: u64 = 2;
/// Time in which ffmpeg must have found a preview or a duration.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Latest time from which a preview of a video is taken, milliseconds.
const MAX_START: u64 = 3000;
/// Options with which ffmpeg writes one picture of a video.
const FRAME: [&str; 12] = [
    "-map",
    "0:v:0",
    "-frames:v",
    "1",
    "-vf",
    "scale=480:480:force_original_aspect_ratio=decrease",
    "-pix_fmt",
    "bgr24",
    "-c:v",
    "bmp",
    "-f",
    "image2pipe",
];
/// Maximum length of the picture that ffmpeg returns, bytes.
const MAX_FRAME: u64 = 4 * 1024 * 1024;
/// Options with which ffmpeg passes over picture and sound without decoding them, and reports how far it is.
const MEASURE: [&str; 10] =
    ["-map", "0:V:0?", "-map", "0:a:0?", "-c", "copy", "-progress", "pipe:1", "-f", "null"];
/// Maximum length of these reports, bytes.
const MAX_REPORTS: u64 = 64 * 1024;

/// Extensions of pictures that programs display.
const PICTURES: [&str; 11] =
    ["avif", "bmp", "gif", "heic", "heif", "jfif", "jpe", "jpeg", "jpg", "png", "webp"];

/// Treatment of a file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Treatment {
    /// Makes a picture that every program can display: upright, with at most 16.8 million pixels,
    /// as JPEG or PNG, without metadata. HEIC and AVIF need ffmpeg or the program of libheif. Other files are treated as with [`AsFile`](Self::AsFile).
    #[default]
    Standard,
    /// Keeps the content, and removes the metadata of pictures and videos. Of a photo that contains a
    /// short video, only the photo stays; of a video, only picture and sound. A picture or video that
    /// may still contain location data is refused.
    AsFile,
    /// Changes nothing, so location data is sent, too.
    Original,
}

/// Prepares a file for sending. `name` may contain folders. If a converter needs a copy of the content, that may be in
/// `folder`, without a name.
///
/// Takes up to some seconds for a large picture or a video. An asynchronous program calls it in a
/// thread for blocking work.
///
/// # Errors
/// The file cannot be read, or may keep location data, or the treatment is [`Treatment::Standard`] and the
/// picture cannot be converted.
pub fn prepare(
    file: &dyn FileContent,
    name: &str,
    treatment: Treatment,
    folder: &Path,
) -> Result<Prepared, PrepareError> {
    prepare_input(&Input::new(file, folder)?, name, treatment, Programs::Installed)
}

/// Prepares a file with the help of these programs.
#[cfg(any(test, feature = "fuzz"))]
pub(crate) fn prepare_with(
    file: &dyn FileContent,
    name: &str,
    treatment: Treatment,
    programs: Programs,
) -> Result<Prepared, PrepareError> {
    prepare_input(&Input::new(file, &std::env::temp_dir())?, name, treatment, programs)
}

fn prepare_input(
    file: &Input<'_>,
    name: &str,
    treatment: Treatment,
    programs: Programs,
) -> Result<Prepared, PrepareError> {
    let media_type = MediaType::of(file.reader(), name)?;
    let job = Job { file, len: file.len, name: file_name::clean(name), treatment, programs };
    job.run(media_type)
}

struct Job<'a> {
    file: &'a Input<'a>,
    /// Length of the file, bytes.
    len: u64,
    name: String,
    treatment: Treatment,
    programs: Programs,
}

impl Job<'_> {
    fn run(&self, media_type: MediaType) -> Result<Prepared, PrepareError> {
        let is_standard = self.treatment == Treatment::Standard;
        let MediaType { name, format } = media_type;
        match format {
            // The raw file of a camera is not meant for display, and needs the notes of its maker.
            Format::Picture(format) if name.starts_with("image/x-") => {
                let structure = picture_format::structure(self.reader(), format, Removal::All)?;
                self.kept_picture(name, format, Structure { patches: Patches::partial(), ..structure })
            }
            Format::Picture(format) if is_standard => self.standard_picture(name, format),
            Format::Picture(format) => {
                let structure = picture_format::structure(self.reader(), format, Removal::Personal)?;
                self.kept_picture(name, format, structure)
            }
            Format::Heif(format) if is_standard => self.converted_heif(format),
            Format::Heif(format) => {
                let prepared = self.kept(name, heif::without_metadata(self.reader())?)?;
                Ok(Prepared { about: about_kept(self.heif(format, PREVIEW_SOURCE)), ..prepared })
            }
            Format::JpegXl => self.kept(name, jxl::without_metadata(self.reader())?),
            Format::OtherPicture => self.kept(name, Patches::partial()),
            Format::Mp4 => self.video_or_sound(name, mp4::read(self.reader())?),
            Format::Matroska => self.video_or_sound(name, matroska::read(self.reader())?),
            Format::Video => {
                let prepared = self.kept(name, Patches::partial())?;
                Ok(Prepared { about: self.about_video(None, self.measured_ms()), ..prepared })
            }
            Format::Audio => {
                let duration_ms = audio::duration_ms(self.reader()).or_else(|| self.measured_ms());
                let about = About { duration_ms, ..About::default() };
                Ok(Prepared { about, ..self.kept(name, Patches::default())? })
            }
            Format::Other if is_standard && self.len > 0 && self.is_named_like_a_picture() => {
                Err(PrepareError::BrokenPicture { why: format!("it is {name}") })
            }
            Format::Other => self.kept(name, Patches::default()),
        }
    }

    fn reader(&self) -> BufReader<ContentReader<'_>> {
        self.file.reader()
    }

    fn is_named_like_a_picture(&self) -> bool {
        PICTURES.contains(&file_name::extension(&self.name).as_str())
    }

    /// Returns the file with its content. Every file that is not encoded again passes here.
    fn kept(&self, media_type: String, patches: Patches) -> Result<Prepared, PrepareError> {
        let patches = match self.treatment {
            Treatment::Original => Vec::new(),
            _ => patches.finish(self.len).ok_or(PrepareError::MayTellPlace)?,
        };
        let (name, source) = (self.name.clone(), Source::File { patches });
        Ok(Prepared { name, media_type, source, about: About::default(), notes: Vec::new() })
    }

    fn kept_picture(
        &self,
        media_type: String,
        format: ImageFormat,
        mut structure: Structure,
    ) -> Result<Prepared, PrepareError> {
        let prepared = self.kept(media_type, std::mem::take(&mut structure.patches))?;
        let picture = Picture::decode(&mut self.reader(), format, &structure, PREVIEW_SOURCE);
        Ok(Prepared { about: about_kept(picture), ..prepared })
    }

    fn standard_picture(&self, media_type: String, format: ImageFormat) -> Result<Prepared, PrepareError> {
        let structure = picture_format::structure(self.reader(), format, Removal::All)?;
        if structure.keep {
            return self.kept_picture(media_type, format, structure);
        }
        let picture = match Picture::decode(&mut self.reader(), format, &structure, SENT) {
            // There are more kinds of TIFF files than any program can read, and few are photos.
            Err(PrepareError::BrokenPicture { .. }) if format == ImageFormat::Tiff => {
                return self.kept(media_type, structure.patches);
            }
            decoded => decoded?,
        };
        let about = About::of_picture(&picture.pixels);
        let len = self.len.saturating_sub(structure.patches.saved());
        Ok(match encoded(&picture, format, structure.lossless, len)? {
            Some(encoded) => self.converted(encoded, about),
            None => {
                let about = About { width: Some(picture.size.0), height: Some(picture.size.1), ..about };
                Prepared { name: self.name_as(format), about, ..self.kept(media_type, structure.patches)? }
            }
        })
    }

    fn heif(&self, format: &'static str, bound: Bound) -> Result<Picture, PrepareError> {
        HeifPicture::open(&mut self.reader(), format)?.decode(self.programs, Some(self.file), bound)
    }

    /// Few programs display these formats, so the result is sent although it is usually longer.
    fn converted_heif(&self, format: &'static str) -> Result<Prepared, PrepareError> {
        let pixels = self.heif(format, SENT)?.pixels;
        let encoded = if picture::is_transparent(&pixels) {
            Encoded::png(&pixels)
        } else {
            Encoded::jpeg(&pixels, QUALITY)
        };
        Ok(self.converted(encoded?, About::of_picture(&pixels)))
    }

    fn converted(&self, Encoded { bytes, format }: Encoded, about: About) -> Prepared {
        let (media_type, source) = (format.to_mime_type().to_owned(), Source::Bytes(bytes));
        Prepared { name: self.name_as(format), media_type, source, about, notes: Vec::new() }
    }

    /// Pictures from the web often have a wrong extension, with which some programs refuse them.
    fn name_as(&self, format: ImageFormat) -> String {
        file_name::with_extension(&self.name, format.extensions_str())
    }

    fn video_or_sound(&self, media_type: String, container: Container) -> Result<Prepared, PrepareError> {
        let Container { size, duration_ms, is_fragmented, patches, loses_subtitles } = container;
        let mut prepared = self.kept(media_type, patches)?;
        if loses_subtitles && self.treatment != Treatment::Original {
            prepared.notes.push(Note::SubtitlesRemoved);
        }
        let duration_ms =
            duration_ms.filter(|_| !is_fragmented).or_else(|| self.measured_ms()).or(duration_ms);
        // The same formats are used for recordings.
        if size.is_none() && duration_ms.is_some() {
            prepared.media_type = prepared.media_type.replace("video/", "audio/");
        }
        prepared.about = if prepared.media_type.starts_with("audio/") {
            About { duration_ms, ..About::default() }
        } else {
            self.about_video(size, duration_ms)
        };
        Ok(prepared)
    }

    fn about_video(&self, size: Option<(u32, u32)>, duration_ms: Option<u64>) -> About {
        About {
            width: size.map(|size| size.0),
            height: size.map(|size| size.1),
            duration_ms,
            ..self.frame(duration_ms).map(|frame| About::of_picture(&frame)).unwrap_or_default()
        }
    }

    /// Returns the duration of a file that does not state it, milliseconds, if ffmpeg is installed and finds it.
    fn measured_ms(&self) -> Option<u64> {
        let mut reports = String::new();
        let running = ffmpeg::convert(self.programs, self.file, &[], &MEASURE, TIMEOUT).ok()?;
        running.take(MAX_REPORTS).read_to_string(&mut reports).ok()?;
        let mut lines = reports.strip_suffix("progress=end\n")?.lines().rev();
        milliseconds(lines.find_map(|line| line.strip_prefix("out_time_us="))?.parse().ok()?, 1_000_000)
    }

    /// Returns a picture from a video, if ffmpeg is installed and finds one.
    fn frame(&self, duration_ms: Option<u64>) -> Option<DynamicImage> {
        // The first picture is often black.
        let start = (duration_ms.unwrap_or(0) / 10).min(MAX_START);
        let start = format!("{}.{:03}", start / 1000, start % 1000);
        let converted = ffmpeg::convert(self.programs, self.file, &["-ss", &start], &FRAME, TIMEOUT).ok()?;
        let mut bytes = Vec::new();
        converted.take(MAX_FRAME).read_to_end(&mut bytes).ok()?;
        let structure = Structure::new(true, 1);
        let picture = Picture::decode(&mut Cursor::new(bytes), ImageFormat::Bmp, &structure, PREVIEW_SOURCE);
        picture.ok().map(|picture| picture.pixels)
    }
}

/// Returns what was found out about a picture that is kept.
fn about_kept(decoded: Result<Picture, PrepareError>) -> About {
    let (about, size) = match decoded {
        Ok(picture) => (About::of_picture(&picture.pixels), picture.size),
        Err(PrepareError::PictureTooLarge { width, height }) => (About::default(), (width, height)),
        Err(_) => return About::default(),
    };
    About { width: Some(size.0), height: Some(size.1), ..about }
}

/// New file of a picture.
struct Encoded {
    bytes: Vec<u8>,
    format: ImageFormat,
}

impl Encoded {
    fn png(pixels: &DynamicImage) -> Result<Self, PrepareError> {
        Ok(Self { bytes: picture::png(pixels)?, format: ImageFormat::Png })
    }

    fn jpeg(pixels: &DynamicImage, quality: u8) -> Result<Self, PrepareError> {
        Ok(Self { bytes: picture::jpeg(pixels, quality)?, format: ImageFormat::Jpeg })
    }

    fn len(&self) -> u64 {
        self.bytes.len() as u64
    }
}

/// Encodes a picture in the best format. Returns `None` if the original file is best. `len` is its
/// length without metadata.
fn encoded(
    picture: &Picture,
    format: ImageFormat,
    is_lossless: bool,
    len: u64,
) -> Result<Option<Encoded>, PrepareError> {
    if picture.is_for_print {
        return Ok(None);
    }
    let pixels = &picture.pixels;
    // A file that is kept has its colour profile, without which it still looks about right.
    let is_usable = !picture.is_turned && !matches!(format, ImageFormat::Tiff | ImageFormat::Bmp);
    let is_same = is_usable && !picture.is_recoloured && picture.size == (pixels.width(), pixels.height());
    // Scaling blurs edges, so a drawing can become longer although it has fewer pixels.
    let unless_longer = |new: Encoded| (!is_usable || new.len() < len).then_some(new);
    if picture::is_transparent(pixels) {
        return if is_same { Ok(None) } else { Encoded::png(pixels).map(unless_longer) };
    }
    let mut jpeg = Encoded::jpeg(pixels, QUALITY)?;
    let limit = jpeg.len() * if is_lossless { LOSSLESS } else { 1 };
    if is_same && len <= limit {
        return Ok(None);
    }
    if is_lossless {
        let png = Encoded::png(pixels)?;
        if png.len() <= limit {
            return Ok(unless_longer(png));
        }
    } else if picture.is_turned {
        // A short original has lost the details that a high quality would keep.
        for quality in LOWER_QUALITIES {
            if jpeg.len() > len {
                jpeg = Encoded::jpeg(pixels, quality)?;
            }
        }
    }
    Ok(unless_longer(jpeg))
}

#[cfg(test)]
mod tests {
    use image::metadata::Orientation;
    use image::{ImageDecoder, ImageReader, Rgb, Rgba, RgbaImage};

    use super::*;
    use crate::pictures::png::chunk;
    use crate::places::sent;
    use crate::samples::*;

    fn prepare(file: &dyn FileContent, name: &str, treatment: Treatment) -> Result<Prepared, PrepareError> {
        prepare_with(file, name, treatment, Programs::Installed)
    }

    fn refused(content: &[u8], name: &str) -> PrepareError {
        prepare(&file(content), name, Treatment::Standard).unwrap_err()
    }

    fn orientation(bytes: &[u8]) -> Orientation {
        let reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().unwrap();
        reader.into_decoder().unwrap().orientation().unwrap()
    }

    /// Returns the colours of the four quarters in reading order, each reduced to 0 or 1.
    fn colours(picture: &DynamicImage) -> [[u8; 3]; 4] {
        let (right, bottom) = (picture.width() - 4, picture.height() - 4);
        let pixels = picture.to_rgb8();
        [(4, 4), (right, 4), (4, bottom), (right, bottom)]
            .map(|(x, y)| pixels.get_pixel(x, y).0.map(|value| value / 128))
    }

    #[test]
    fn a_photo_is_turned_upright_and_loses_its_place() {
        let original = jpeg(&quarters(60, 40), 6);
        assert!(contains(&original, &LATITUDE));
        let (prepared, bytes) = sent(&original, "IMG_1.JPG", Treatment::Standard);
        assert_eq!((prepared.name.as_str(), prepared.media_type.as_str()), ("IMG_1.JPG", "image/jpeg"));
        assert_eq!((prepared.about.width, prepared.about.height), (Some(40), Some(60)));
        assert!(!contains(&bytes, &LATITUDE) && !contains(&bytes, b"Exif"));

        // A quarter turn to the right brings the blue quarter to the top.
        let (red, green, blue, white) = ([1, 0, 0], [0, 1, 0], [0, 0, 1], [1, 1, 1]);
        let picture = image::load_from_memory(&bytes).unwrap();
        assert_eq!((picture.width(), picture.height()), (40, 60));
        assert_eq!(colours(&picture), [blue, red, white, green]);
        let preview = image::load_from_memory(&prepared.about.preview.unwrap()).unwrap();
        assert_eq!(colours(&preview), [blue, red, white, green]);
    }

    #[test]
    fn as_a_file_only_the_metadata_goes() {
        let picture = quarters(60, 40);
        for (name, original) in
            [("a.jpg", jpeg(&picture, 6)), ("a.png", png(&picture, 6)), ("a.webp", webp(&picture, 6))]
        {
            let (prepared, bytes) = sent(&original, name, Treatment::AsFile);
            assert!(contains(&original, &LATITUDE) && !contains(&bytes, &LATITUDE), "{name}");
            assert_eq!(orientation(&bytes), Orientation::Rotate90, "{name}");
            assert_eq!(image::load_from_memory(&bytes).unwrap(), image::load_from_memory(&original).unwrap());
            assert_eq!((prepared.about.width, prepared.about.height), (Some(40), Some(60)), "{name}");
            assert_eq!((prepared.name.as_str(), prepared.notes.len()), (name, 0));

            let (prepared, bytes) = sent(&original, name, Treatment::Original);
            assert_eq!(bytes, original);
            assert_eq!((prepared.about.width, prepared.about.height), (Some(40), Some(60)), "{name}");
        }
    }

    #[test]
    fn data_after_a_picture_is_removed() {
        let picture = quarters(60, 40);
        for original in [jpeg(&picture, 1), png(&picture, 1), webp(&picture, 1)] {
            let (_, expected) = sent(&original, "a", Treatment::AsFile);
            let (_, bytes) = sent(&[&original, ISO_6709].concat(), "a", Treatment::AsFile);
            assert_eq!(bytes, expected);
        }
    }

    #[test]
    fn a_drawing_stays_editable_only_as_a_file() {
        let drawing = png(&quarters(60, 40), 1);
        assert!(contains(&sent(&drawing, "a.png", Treatment::AsFile).1, b"mxfile"));
        let (prepared, bytes) = sent(&drawing, "a.png", Treatment::Standard);
        assert!(!contains(&bytes, b"mxfile"));
        assert_eq!(prepared.media_type, "image/png");
    }

    #[test]
    fn photos_become_jpeg_and_drawings_stay_as_they_are() {
        let (prepared, _) = sent(&png(&photo(200, 150), 1), "photo.png", Treatment::Standard);
        assert_eq!((prepared.name.as_str(), prepared.media_type.as_str()), ("photo.jpg", "image/jpeg"));

        let drawing = in_format(&quarters(200, 150), ImageFormat::Png);
        let (prepared, bytes) = sent(&drawing, "drawing.png", Treatment::Standard);
        assert_eq!((prepared.name.as_str(), &bytes), ("drawing.png", &drawing));
        assert_eq!(sent(&drawing, "drawing.jpg", Treatment::Standard).0.name, "drawing.png");

        let drawing = in_format(&quarters(200, 150), ImageFormat::Bmp);
        let (prepared, bytes) = sent(&drawing, "drawing.bmp", Treatment::Standard);
        assert_eq!((prepared.name.as_str(), prepared.media_type.as_str()), ("drawing.png", "image/png"));
        assert_eq!(image::load_from_memory(&bytes).unwrap(), quarters(200, 150));
    }

    #[test]
    fn transparent_pictures_stay_transparent() {
        let glass = RgbaImage::from_fn(60, 40, |x, _| Rgba([255, 0, 0, x as u8 * 4]));
        let (prepared, bytes) = sent(&png(&glass.into(), 6), "glass.png", Treatment::Standard);
        assert_eq!(prepared.media_type, "image/png");
        let picture = image::load_from_memory(&bytes).unwrap().into_rgba8();
        assert_eq!((picture.dimensions(), picture.get_pixel(0, 10).0), ((40, 60), [255, 0, 0, 40]));
    }

    #[test]
    fn a_small_jpeg_does_not_grow() {
        let mut original = Vec::new();
        let encoder = image::codecs::jpeg::JpegEncoder::new_with_quality(&mut original, 30);
        photo(200, 150).write_with_encoder(encoder).unwrap();
        let (prepared, bytes) = sent(&original, "a.jpg", Treatment::Standard);
        assert_eq!((prepared.source, bytes), (Source::File { patches: Vec::new() }, original));
    }

    #[test]
    fn a_photo_that_is_turned_does_not_grow() {
        let mut original = Vec::new();
        let mut encoder = jpeg_encoder::Encoder::new(&mut original, 60);
        encoder.add_exif_metadata(&exif(6)).unwrap();
        encoder.encode(photo(200, 150).as_bytes(), 200, 150, jpeg_encoder::ColorType::Rgb).unwrap();
        let (_, bytes) = sent(&original, "a.jpg", Treatment::Standard);
        assert!(bytes.len() <= original.len(), "{} {}", bytes.len(), original.len());
        assert_eq!(image::load_from_memory(&bytes).unwrap().width(), 150);
    }

    #[test]
    fn a_screenshot_in_wide_colours_keeps_its_pixels_if_scaling_makes_it_longer() {
        let lines =
            image::RgbImage::from_fn(240, 240, |x, y| Rgb([u8::from(x % 9 > 0 && y % 7 > 0) * 200, 180, 90]));
        let mut original = Vec::new();
        let mut encoder = image::codecs::png::PngEncoder::new_with_quality(
            &mut original,
            image::codecs::png::CompressionType::Best,
            image::codecs::png::FilterType::Adaptive,
        );
        let profile = moxcms::ColorProfile::new_display_p3().encode().unwrap();
        image::ImageEncoder::set_icc_profile(&mut encoder, profile).unwrap();
        DynamicImage::from(lines).write_with_encoder(encoder).unwrap();
        let (format, structure) = (ImageFormat::Png, Structure::new(true, 1));
        let picture =
            Picture::decode(&mut Cursor::new(&original), format, &structure, Bound::Side(229)).unwrap();
        assert!(picture.is_recoloured);
        assert!(encoded(&picture, format, true, original.len() as u64).unwrap().is_none());
    }

    #[test]
    fn a_jpeg_that_would_be_decoded_wrongly_is_kept() {
        let picture = photo(80, 60).into_rgb8();
        let mut original = Vec::new();
        let mut encoder = jpeg_encoder::Encoder::new(&mut original, 100);
        // This gives each component a scan of its own.
        encoder.set_optimized_huffman_tables(true);
        encoder.encode(&picture, 80, 60, jpeg_encoder::ColorType::Rgb).unwrap();
        let (prepared, bytes) = sent(&original, "a.jpg", Treatment::Standard);
        assert_eq!((prepared.about.preview, bytes), (None, original));
    }

    #[test]
    fn a_long_screenshot_keeps_its_width() {
        for height in [4400, 17_000] {
            let page = in_format(&quarters(12, height), ImageFormat::Png);
            let (prepared, bytes) = sent(&page, "page.png", Treatment::Standard);
            assert_eq!((prepared.about.width, prepared.about.height, bytes), (Some(12), Some(height), page));
        }
    }

    #[test]
    fn a_large_picture_is_scaled_down_unless_it_becomes_longer() {
        // A small limit stands for the real one, with which the test would take long.
        let scaled = |original: &[u8], format, is_lossless| {
            let structure = Structure::new(is_lossless, 1);
            let picture =
                Picture::decode(&mut Cursor::new(original), format, &structure, Bound::Area(110 * 110));
            let new = encoded(&picture.unwrap(), format, is_lossless, original.len() as u64).unwrap();
            new.map(|new| image::load_from_memory(&new.bytes).unwrap().width())
        };
        assert_eq!(scaled(&jpeg(&photo(440, 110), 1), ImageFormat::Jpeg, false), Some(220));
        let lines =
            image::GrayImage::from_fn(120, 120, |x, y| [u8::from(x % 9 > 0 && y % 7 > 0) * 255].into());
        assert_eq!(scaled(&picture::png(&lines.into()).unwrap(), ImageFormat::Png, true), None);
    }

    #[test]
    fn a_picture_for_a_press_keeps_its_profile() {
        let mut profile = vec![0; 132];
        profile[12..20].copy_from_slice(b"prtrCMYK");
        let mut original = Vec::new();
        let mut encoder = jpeg_encoder::Encoder::new(&mut original, 100);
        encoder.add_icc_profile(&profile).unwrap();
        encoder.encode(&photo(80, 60).into_rgba8(), 80, 60, jpeg_encoder::ColorType::Cmyk).unwrap();
        let (prepared, bytes) = sent(&original, "flyer.jpg", Treatment::Standard);
        assert_eq!((prepared.about.width, bytes), (Some(80), original));
    }

    #[test]
    fn animations_and_pages_stay() {
        // As a still picture, each of these would become JPEG.
        let photo = photo(80, 60);
        let mut animation = Vec::new();
        let mut encoder = image::codecs::gif::GifEncoder::new(&mut animation);
        let frame = || image::Frame::new(photo.to_rgba8());
        encoder.encode_frames([frame(), frame()]).unwrap();
        drop(encoder);
        // A comment before the end.
        animation.splice(animation.len() - 1.., *b"\x21\xfe\x04home\0\x3b");
        let (prepared, bytes) = sent(&animation, "a.gif", Treatment::Standard);
        assert!(!contains(&bytes, b"home") && bytes.len() == animation.len() - 8);
        assert_eq!((prepared.media_type.as_str(), prepared.about.width), ("image/gif", Some(80)));

        let mut animation = png(&photo, 1);
        animation.splice(33..33, chunk(*b"acTL", &[0, 0, 0, 2, 0, 0, 0, 0]));
        assert_eq!(sent(&animation, "a.png", Treatment::Standard).0.media_type, "image/png");
        let mut animation = webp(&photo, 1);
        // The flags of the first part.
        animation[20] |= 2;
        assert_eq!(sent(&animation, "a.webp", Treatment::Standard).0.media_type, "image/webp");

        // The directory of the only page is the last part of this file, and ends with the position of
        // the next one.
        let page = in_format(&quarters(20, 20), ImageFormat::Tiff);
        assert_eq!(sent(&page, "a.tif", Treatment::Standard).0.media_type, "image/png");
        let mut pages = page.clone();
        let next = (page.len() as u32).to_le_bytes();
        let directory = u32::from_le_bytes(*page[4..].first_chunk().unwrap()) as usize;
        let count = usize::from(u16::from_le_bytes(*page[directory..].first_chunk().unwrap()));
        pages[directory + 2 + 12 * count..][..4].copy_from_slice(&next);
        pages.extend([0; 6]);
        assert_eq!(sent(&pages, "a.tif", Treatment::Standard).1, pages);
    }

    #[test]
    fn the_place_in_a_tiff_file_is_overwritten() {
        // Metadata of this form is itself a TIFF file, though one without a picture.
        let (_, bytes) = sent(&exif(6), "a.tif", Treatment::AsFile);
        assert!(!contains(&bytes, &LATITUDE) && bytes.len() == exif(6).len());
        assert_eq!(bytes[..38], exif(6)[..38]);
    }

    #[test]
    fn the_place_in_a_video_is_overwritten() {
        for (name, video, size, duration) in
            [("a.mp4", mp4(), (1080, 1920), 10_000), ("a.mkv", matroska(), (320, 240), 2500)]
        {
            let (prepared, bytes) = sent(&video, name, Treatment::Standard);
            assert!(contains(&video, ISO_6709) && !contains(&bytes, ISO_6709), "{name}");
            assert_eq!(bytes.len(), video.len(), "{name}");
            let about = prepared.about;
            assert_eq!(about.width.zip(about.height), Some(size), "{name}");
            assert_eq!((about.duration_ms, prepared.notes), (Some(duration), Vec::new()), "{name}");
            assert_eq!(sent(&video, name, Treatment::Original).1, video);
        }
    }

    #[test]
    fn heic_is_only_sent_as_a_file_without_a_decoder() {
        let error =
            prepare_with(&file(&tiled_heic()), "a.heic", Treatment::Standard, Programs::Missing).unwrap_err();
        assert!(matches!(error, PrepareError::UnsupportedPicture { format: "HEIC" }));
        assert!(error.to_string().contains("install ffmpeg"), "{error}");
        assert!(matches!(refused(&heic(), "a.heic"), PrepareError::BrokenPicture { .. }));
        let (prepared, bytes) = sent(&heic(), "a.heic", Treatment::AsFile);
        assert!(contains(&heic(), &LATITUDE) && !contains(&bytes, &LATITUDE));
        assert_eq!((bytes.len(), prepared.notes), (heic().len(), Vec::new()));
        // Without its tables, nothing says where the metadata is.
        let bare = file(&make_box(b"ftyp", &[b"heic\0\0\0\0"]));
        assert!(matches!(prepare(&bare, "a.heic", Treatment::AsFile), Err(PrepareError::MayTellPlace)));
    }

    #[test]
    fn pictures_that_cannot_be_converted_are_refused() {
        assert!(matches!(refused(b"<html>", "photo.jpg"), PrepareError::BrokenPicture { .. }));
        assert!(matches!(
            refused(&jpeg(&quarters(60, 40), 1)[..300], "a"),
            PrepareError::BrokenPicture { .. }
        ));
        let size = [20_000_u32.to_be_bytes(), 10_000_u32.to_be_bytes()].concat();
        let header = chunk(*b"IHDR", &[size.as_slice(), &[8, 2, 0, 0, 0]].concat());
        let huge = [b"\x89PNG\r\n\x1a\n".as_slice(), &header, &chunk(*b"IDAT", &[0]), &chunk(*b"IEND", &[])]
            .concat();
        assert!(matches!(
            refused(&huge, "a.png"),
            PrepareError::PictureTooLarge { width: 20_000, height: 10_000 }
        ));
        let (prepared, bytes) = sent(&huge, "a.png", Treatment::AsFile);
        assert_eq!((prepared.about.width, prepared.about.preview, bytes), (Some(20_000), None, huge));
    }

    #[test]
    fn any_other_file_is_sent_as_it_is() {
        for (name, content) in
            [("notes.txt", b"Hello".as_slice()), ("empty.jpg", b""), ("a.bin", b"\0\x01\x02")]
        {
            let (prepared, bytes) = sent(content, &format!("../folder/{name}"), Treatment::Standard);
            assert_eq!((prepared.name.as_str(), bytes.as_slice()), (name, content));
            assert_eq!((prepared.about, prepared.notes), (About::default(), Vec::new()));
        }
        let device = std::fs::File::open(if cfg!(windows) { "NUL" } else { "/dev/null" }).unwrap();
        assert!(matches!(prepare(&device, "null", Treatment::Standard), Err(PrepareError::NotAFile)));
    }

    #[test]
    fn colours_do_not_shift() {
        let mut bytes = Vec::new();
        let mut encoder = image::codecs::png::PngEncoder::new(&mut bytes);
        image::ImageEncoder::set_icc_profile(
            &mut encoder,
            moxcms::ColorProfile::new_display_p3().encode().unwrap(),
        )
        .unwrap();
        let leaf = image::RgbImage::from_pixel(16, 16, Rgb([100, 180, 90]));
        DynamicImage::from(leaf).write_with_encoder(encoder).unwrap();
        let (_, bytes) = sent(&bytes, "leaf.png", Treatment::Standard);
        let pixel = image::load_from_memory(&bytes).unwrap().into_rgb8().get_pixel(8, 8).0;
        // Computed from the primaries of Display P3 and sRGB.
        assert!(
            pixel.iter().zip([65, 182, 77]).all(|(found, wanted)| found.abs_diff(wanted) <= 2),
            "{pixel:?}"
        );
    }
}
