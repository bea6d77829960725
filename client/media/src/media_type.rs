//! Media types of files: by content, then by extension.

use std::io;
use std::io::{BufRead, Read, Seek};

use crate::file_name;
use crate::scanner::contains;

/// Number of bytes from which the format is recognized.
const HEAD: usize = 8 * 1024;
/// Maximum length of a text whose encoding is determined, bytes.
const MAX_TEXT: u64 = 1024 * 1024;
/// Type of everything else.
const BINARY: &str = "application/octet-stream";
/// Signatures of pictures and videos that may contain a place, and that the crate `infer` does not know.
const RARE: [(&[u8], &str, Format); 15] = [
    (b"II+\0", "image/tiff", Format::OtherPicture),
    (b"MM\0+", "image/tiff", Format::OtherPicture),
    (b"II\x1a\0\0\0HEAPCCDR", "image/x-canon-crw", Format::OtherPicture),
    (b"FUJIFILMCCD-RAW", "image/x-fuji-raf", Format::OtherPicture),
    (b"\0MRM", "image/x-minolta-mrw", Format::OtherPicture),
    (b"IIRO", "image/x-olympus-orf", Format::OtherPicture),
    (b"IIRS", "image/x-olympus-orf", Format::OtherPicture),
    (b"MMOR", "image/x-olympus-orf", Format::OtherPicture),
    (b"IIU\0", "image/x-panasonic-rw2", Format::OtherPicture),
    (b"FOVb", "image/x-sigma-x3f", Format::OtherPicture),
    (b"v/1\x01", "image/x-exr", Format::OtherPicture),
    (b"gimp xcf ", "image/x-xcf", Format::OtherPicture),
    (b"\x06\x0e\x2b\x34\x02\x05\x01\x01", "application/mxf", Format::Video),
    (b"\x1f\x07\0\x3f", "video/dv", Format::Video),
    (b"\x1f\x07\0\xbf", "video/dv", Format::Video),
];

/// Format of a file, as far as it matters how the file is prepared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    /// Picture that can be decoded.
    Picture(image::ImageFormat),
    /// HEIC or AVIF picture.
    Heif(&'static str),
    /// JPEG XL picture.
    JpegXl,
    /// Another picture, which may contain metadata.
    OtherPicture,
    /// MP4, MOV or M4A.
    Mp4,
    /// Matroska or WebM.
    Matroska,
    /// Another video, which may contain metadata.
    Video,
    /// Another recording.
    Audio,
    /// Anything else.
    Other,
}

/// Media type with the format behind it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct MediaType {
    /// Name of the type, such as `text/plain; charset=utf-8`.
    pub(crate) name: String,
    pub(crate) format: Format,
}

impl MediaType {
    fn new(name: &str, format: Format) -> Self {
        Self { name: name.to_owned(), format }
    }

    /// Determines the type of a file.
    ///
    /// # Errors
    /// Reading the file failed.
    pub(crate) fn of<R: BufRead + Seek>(mut file: R, name: &str) -> io::Result<Self> {
        file.rewind()?;
        let mut content = Vec::new();
        file.take(MAX_TEXT + 1).read_to_end(&mut content)?;
        let head = &content[..content.len().min(HEAD)];
        let by_name = by_extension(&file_name::extension(name));
        if let Some(known) = by_signature(head, by_name) {
            return Ok(known);
        }
        Ok(match Text::of(&content) {
            _ if content.is_empty() => Self::new(by_name.unwrap_or(BINARY), Format::Other),
            Some(text) => text.media_type(head, by_name),
            None => binary(head, by_name),
        })
    }
}

/// Recognizes the formats that are prepared in a special way.
fn by_signature(head: &[u8], by_name: Option<&'static str>) -> Option<MediaType> {
    use image::ImageFormat as Image;

    let picture = |name, format| Some(MediaType::new(name, Format::Picture(format)));
    match head {
        [0xff, 0xd8, 0xff, ..] => picture("image/jpeg", Image::Jpeg),
        [0x89, b'P', b'N', b'G', 0x0d, 0x0a, 0x1a, 0x0a, ..] => picture("image/png", Image::Png),
        [b'G', b'I', b'F', b'8', b'7' | b'9', b'a', ..] => picture("image/gif", Image::Gif),
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => {
            picture("image/webp", Image::WebP)
        }
        // The length of the second header distinguishes it from a text that begins with these letters.
        [b'B', b'M', _, _, _, _, 0, 0, 0, 0, _, _, 0, 0, 12 | 40 | 52 | 56 | 64 | 108 | 124, 0, 0, 0, ..] => {
            picture("image/bmp", Image::Bmp)
        }
        // The raw files of cameras look the same.
        [b'I', b'I', 42, 0, ..] | [b'M', b'M', 0, 42, ..] => {
            picture(by_name.filter(|name| name.starts_with("image/x-")).unwrap_or("image/tiff"), Image::Tiff)
        }
        [_, _, _, _, b'f', b't', b'y', b'p', brands @ ..] => Some(by_brand(brands)),
        // QuickTime files did not always have brands.
        [0, _, _, _, b'm', b'o', b'o', b'v', ..]
        | [0, _, _, _, b'm', b'd', b'a', b't', ..]
        | [0, _, _, _, b'f', b'r', b'e', b'e', ..]
        | [0, _, _, _, b's', b'k', b'i', b'p', ..]
        | [0, _, _, _, b'p', b'n', b'o', b't', ..]
        | [0, _, _, _, b'w', b'i', b'd', b'e', ..] => Some(MediaType::new("video/quicktime", Format::Mp4)),
        [0x1a, 0x45, 0xdf, 0xa3, ..] => {
            let is_webm =
                head.iter().take(64).copied().collect::<Vec<_>>().windows(4).any(|it| it == b"webm");
            let name = match by_name {
                Some(name @ ("audio/webm" | "audio/x-matroska")) => name,
                _ if is_webm => "video/webm",
                _ => "video/x-matroska",
            };
            Some(MediaType::new(name, Format::Matroska))
        }
        [b'R', b'I', b'F', b'F' | b'X', _, _, _, _, b'W', b'A', b'V', b'E', ..]
        | [b'R', b'F', b'6', b'4', _, _, _, _, b'W', b'A', b'V', b'E', ..] => {
            Some(MediaType::new("audio/wav", Format::Audio))
        }
        [b'O', b'g', b'g', b'S', ..] => Some(match head.get(28..36) {
            _ if contains(head, b"\x80theora") => MediaType::new("video/ogg", Format::Video),
            Some(b"OpusHead") => MediaType::new("audio/ogg; codecs=opus", Format::Audio),
            _ => MediaType::new("audio/ogg", Format::Audio),
        }),
        [b'f', b'L', b'a', b'C', ..] => Some(MediaType::new("audio/flac", Format::Audio)),
        [b'c', b'a', b'f', b'f', 0, ..] => Some(MediaType::new("audio/x-caf", Format::Audio)),
        _ => None,
    }
}

/// Distinguishes the formats that consist of boxes by their brands: the main one, a version, then
/// the compatible ones.
fn by_brand(brands: &[u8]) -> MediaType {
    let main = brands.first_chunk().copied().unwrap_or_default();
    let others: Vec<&[u8]> = brands.get(8..).unwrap_or_default().chunks(4).take(16).collect();
    match &main {
        b"avif" | b"avis" => MediaType::new("image/avif", Format::Heif("AVIF")),
        b"mif1" | b"msf1" | b"mif2" if others.contains(&b"avif".as_slice()) => {
            MediaType::new("image/avif", Format::Heif("AVIF"))
        }
        b"heic" | b"heix" | b"heim" | b"heis" | b"hevc" | b"hevx" => {
            MediaType::new("image/heic", Format::Heif("HEIC"))
        }
        b"mif1" | b"msf1" | b"mif2" => MediaType::new("image/heif", Format::Heif("HEIF")),
        b"crx " => MediaType::new("image/x-canon-cr3", Format::OtherPicture),
        b"M4A " | b"M4B " => MediaType::new("audio/mp4", Format::Mp4),
        b"qt  " => MediaType::new("video/quicktime", Format::Mp4),
        [b'3', b'g', ..] => MediaType::new("video/3gpp", Format::Mp4),
        _ => MediaType::new("video/mp4", Format::Mp4),
    }
}

/// Determines the type of a file that is not a text.
fn binary(head: &[u8], by_name: Option<&'static str>) -> MediaType {
    use infer::MatcherType as Matcher;

    let by_name = by_name.filter(|name| !name.starts_with("text/"));
    // Packets of 188 bytes, before which cameras write 4 bytes with the time.
    if [[0, 188, 376], [4, 196, 388]]
        .iter()
        .any(|starts| starts.iter().all(|at| head.get(*at) == Some(&0x47)))
    {
        return MediaType::new("video/mp2t", Format::Video);
    }
    if let Some((_, name, format)) = RARE.iter().find(|(signature, ..)| head.starts_with(signature)) {
        return MediaType::new(name, *format);
    }
    let Some(found) = infer::get(head) else {
        return match by_name {
            Some(name) if name.starts_with("image/x-") => MediaType::new(name, Format::OtherPicture),
            name => MediaType::new(name.unwrap_or(BINARY), Format::Other),
        };
    };
    let (name, format) = match (found.matcher_type(), found.mime_type()) {
        (Matcher::Audio, "audio/x-aiff") => ("audio/aiff", Format::Audio),
        (Matcher::Audio, name) => (name, Format::Audio),
        (Matcher::Video, name @ "video/quicktime") => (name, Format::Mp4),
        (Matcher::Video, name) => (name, Format::Video),
        (Matcher::Image, name @ ("image/vnd.microsoft.icon" | "image/vnd.djvu" | "image/vnd.dwg")) => {
            (name, Format::Other)
        }
        (Matcher::Image, "image/bmp") => (BINARY, Format::Other),
        (Matcher::Image, name @ "image/jxl") => (name, Format::JpegXl),
        (Matcher::Image, name) => (name, Format::OtherPicture),
        // Many formats are archives, or files of the old Office programs.
        (_, "application/zip" | "application/x-ole-storage" | "application/octet-stream") => {
            (by_name.unwrap_or(found.mime_type()), Format::Other)
        }
        (_, name) => (name, Format::Other),
    };
    MediaType::new(name, format)
}

/// Text, with its encoding if that is certain.
struct Text {
    charset: Option<&'static str>,
}

impl Text {
    /// Returns `None` if the content is not a text.
    fn of(content: &[u8]) -> Option<Self> {
        if content.starts_with(&[0xff, 0xfe]) || content.starts_with(&[0xfe, 0xff]) {
            return Some(Self { charset: Some("utf-16") });
        }
        let is_text = |byte: &u8| !matches!(byte, 0..=6 | 0x0e..=0x1a | 0x1c..=0x1f | 0x7f);
        if !content.iter().all(is_text) {
            return None;
        }
        let is_whole = content.len() as u64 <= MAX_TEXT;
        Some(match std::str::from_utf8(content) {
            Ok(_) if is_whole => Self { charset: Some("utf-8") },
            Ok(_) => Self { charset: None },
            // The part that was read may end within a character.
            Err(error) if error.error_len().is_none() && !is_whole => Self { charset: None },
            // In other encodings, most bytes are still ASCII.
            Err(_) => {
                let foreign = content.iter().filter(|byte| !byte.is_ascii()).count();
                return (foreign * 4 < content.len()).then_some(Self { charset: None });
            }
        })
    }

    fn media_type(&self, head: &[u8], by_name: Option<&'static str>) -> MediaType {
        let by_content = infer::get(head).map(|found| found.mime_type()).filter(|name| {
            ["application/pdf", "application/rtf", "application/postscript", "text/html"].contains(name)
        });
        let is_plausible = |name: &&str| {
            !name.starts_with("image/x-")
                && !name.contains("officedocument")
                && !name.contains("opendocument")
        };
        let name = by_content.or(by_name.filter(is_plausible)).unwrap_or("text/plain");
        match self.charset {
            Some(charset) if name.starts_with("text/") => {
                MediaType::new(&format!("{name}; charset={charset}"), Format::Other)
            }
            _ => MediaType::new(name, Format::Other),
        }
    }
}

/// Returns the type of files with an extension, for formats that the content does not show.
fn by_extension(extension: &str) -> Option<&'static str> {
    Some(match extension {
        "txt" | "log" => "text/plain",
        "css" => "text/css",
        "csv" => "text/csv",
        "htm" | "html" => "text/html",
        "ics" => "text/calendar",
        "js" | "mjs" => "text/javascript",
        "md" | "markdown" => "text/markdown",
        "tsv" => "text/tab-separated-values",
        "vcf" => "text/vcard",
        "vtt" => "text/vtt",
        "eml" => "message/rfc822",
        "geojson" => "application/geo+json",
        "gpx" => "application/gpx+xml",
        "json" => "application/json",
        "kml" => "application/vnd.google-earth.kml+xml",
        "svg" => "image/svg+xml",
        "toml" => "application/toml",
        "xml" => "application/xml",
        "yaml" | "yml" => "application/yaml",
        "apk" => "application/vnd.android.package-archive",
        "doc" => "application/msword",
        "docx" => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "epub" => "application/epub+zip",
        "jar" => "application/java-archive",
        "msg" => "application/vnd.ms-outlook",
        "odg" => "application/vnd.oasis.opendocument.graphics",
        "odp" => "application/vnd.oasis.opendocument.presentation",
        "ods" => "application/vnd.oasis.opendocument.spreadsheet",
        "odt" => "application/vnd.oasis.opendocument.text",
        "ppt" => "application/vnd.ms-powerpoint",
        "pptx" => "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        "xls" => "application/vnd.ms-excel",
        "xlsx" => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "arw" => "image/x-sony-arw",
        "cr2" => "image/x-canon-cr2",
        "dng" => "image/x-adobe-dng",
        "nef" => "image/x-nikon-nef",
        "orf" => "image/x-olympus-orf",
        "pef" => "image/x-pentax-pef",
        "raf" => "image/x-fuji-raf",
        "rw2" => "image/x-panasonic-rw2",
        "mka" => "audio/x-matroska",
        "weba" => "audio/webm",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    fn name_of(name: &str, content: &[u8]) -> String {
        MediaType::of(Cursor::new(content), name).unwrap().name
    }

    #[test]
    fn the_content_decides() {
        assert_eq!(name_of("photo.png", b"\xff\xd8\xff\xe0"), "image/jpeg");
        assert_eq!(name_of("letter.txt", b"%PDF-1.7\nonly text"), "application/pdf");
        assert_eq!(name_of("x", b"\0\0\0\x18ftypheic\0\0\0\0mif1heic"), "image/heic");
        assert_eq!(name_of("x", b"\0\0\0\x1cftypmif1\0\0\0\0mif1miafavif"), "image/avif");
        assert_eq!(name_of("x", b"\0\0\0\x14ftypM4A \0\0\0\0"), "audio/mp4");
        assert_eq!(name_of("x", b"\x1a\x45\xdf\xa3\x9f\x42\x82\x84webm"), "video/webm");
        assert_eq!(name_of("photo.jpg", b"\0\x01\x02\x03"), "application/octet-stream");
    }

    #[test]
    fn the_extension_decides_among_equal_contents() {
        let archive = b"PK\x03\x04\x14\0\x06\0\x08\0\0\0!\0 ";
        assert_eq!(name_of("app.apk", archive), "application/vnd.android.package-archive");
        assert_eq!(name_of("things.zip", archive), "application/zip");
        assert_eq!(name_of("photo.nef", b"MM\0\x2a\0\0\0\x08"), "image/x-nikon-nef");
        assert_eq!(name_of("scan.jpg", b"MM\0\x2a\0\0\0\x08"), "image/tiff");
    }

    #[test]
    fn texts_state_their_encoding_if_it_is_certain() {
        assert_eq!(name_of("notes", "Grüße".as_bytes()), "text/plain; charset=utf-8");
        assert_eq!(name_of("list.csv", b"a;b\n1;2\n"), "text/csv; charset=utf-8");
        assert_eq!(name_of("data.json", b"{}"), "application/json");
        assert_eq!(name_of("old.txt", b"viele Gr\xfc\xdfe aus K\xf6ln"), "text/plain");
        assert_eq!(name_of("windows.txt", b"\xff\xfeH\0i\0"), "text/plain; charset=utf-16");
        assert_eq!(name_of("cars.txt", b"BMW, Volvo"), "text/plain; charset=utf-8");
        assert_eq!(name_of("long.txt", "ä".repeat(600_000).as_bytes()), "text/plain");
        assert_eq!(name_of("genes.txt", &[b'G'; 400]), "text/plain; charset=utf-8");
        assert_eq!(name_of("empty.txt", b""), "text/plain");
    }
}
