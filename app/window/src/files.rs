//! Files of messages for the page: decrypted in memory, in parts, as a picture or player asks for them.

use axum::body::{Body, Bytes};
use axum::extract::{Path, Query};
use axum::http::header::{
    ACCEPT_RANGES, CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_RANGE, CONTENT_TYPE, RANGE,
};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures::stream;
use posthouse_service::failure::{Exit, Failure};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::app::App;

/// Header with the code of an error, by which the page chooses its text and the remedy.
const ERROR_CODE: &str = "x-error-code";
/// Media types that are shown. Everything else is only downloaded, above all HTML and SVG, which may contain scripts.
const SHOWN: &[&str] = &[
    "image/jpeg",
    "image/png",
    "image/gif",
    "image/webp",
    "audio/ogg",
    "audio/mpeg",
    "audio/mp4",
    "audio/aac",
    "audio/flac",
    "audio/wav",
    "audio/webm",
    "video/mp4",
    "video/webm",
    "video/ogg",
    "video/quicktime",
];

/// What of a file is wanted.
#[derive(Debug, Deserialize)]
pub(crate) struct Wanted {
    /// The small picture.
    #[serde(default)]
    preview: bool,
    /// A download instead of something to show.
    #[serde(default)]
    download: bool,
}

/// A part of a file, as the client returns it.
#[derive(Debug, Deserialize)]
struct Part {
    name: String,
    media_type: String,
    size: u64,
    bytes: String,
}

/// Sends a file, or the range of it that the request names.
pub(crate) async fn file(
    app: App,
    Path((_, message, file)): Path<(String, u64, u64)>,
    Query(wanted): Query<Wanted>,
    headers: HeaderMap,
) -> Response {
    let range = headers.get(RANGE).and_then(|range| range.to_str().ok());
    let begin = range.and_then(first_byte).unwrap_or(0);
    let first = match read(&app, message, file, begin, wanted.preview).await {
        Ok(first) => first,
        Err(error) => return (status(&error), [(ERROR_CODE, error.code)], error.message).into_response(),
    };
    let Ok(bytes) = URL_SAFE_NO_PAD.decode(&first.bytes) else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    if wanted.preview {
        let media_type = if bytes.starts_with(b"\x89PNG") { "image/png" } else { "image/jpeg" };
        return ([(CONTENT_TYPE, media_type)], bytes).into_response();
    }
    let essence = first.media_type.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    let is_shown = SHOWN.contains(&essence.as_str()) && !wanted.download;
    let media_type = if is_shown { essence } else { "application/octet-stream".to_owned() };
    let kind = if is_shown { "inline" } else { "attachment" };
    let disposition = disposition(kind, &first.name);
    let size = first.size;
    let Some((begin, end)) = bounds(range, size) else {
        return (StatusCode::RANGE_NOT_SATISFIABLE, [(CONTENT_RANGE, format!("bytes */{size}"))])
            .into_response();
    };
    // A range from the end was not known before the size.
    let bytes =
        if range.and_then(first_byte).unwrap_or(0) == begin { Some(Bytes::from(bytes)) } else { None };
    let parts = stream::unfold((begin, bytes), move |(at, ready)| {
        let app = app.clone();
        async move {
            if at >= end {
                return None;
            }
            let part = match ready {
                Some(part) => Ok(part),
                None => read(&app, message, file, at, false).await.and_then(|part| {
                    let decoded = URL_SAFE_NO_PAD.decode(part.bytes).map(Bytes::from);
                    decoded.map_err(|error| Failure::new(Exit::Other, "internal", error.to_string()))
                }),
            };
            Some(match part {
                Ok(part) if part.is_empty() => (
                    Err(Failure::new(Exit::Other, "file-damaged", "the file is shorter than expected")),
                    (end, None),
                ),
                Ok(mut part) => {
                    part.truncate(usize::try_from(end - at).unwrap_or(usize::MAX));
                    let next = at + part.len() as u64;
                    (Ok(part), (next, None))
                }
                Err(error) => (Err(error), (end, None)),
            })
        }
    });
    let headers = [
        (CONTENT_TYPE, media_type),
        (CONTENT_DISPOSITION, disposition),
        (ACCEPT_RANGES, "bytes".to_owned()),
        (CONTENT_LENGTH, (end - begin).to_string()),
    ];
    let body = Body::from_stream(parts);
    match range {
        Some(_) => {
            let range = [(CONTENT_RANGE, format!("bytes {begin}-{}/{size}", end.saturating_sub(1)))];
            (StatusCode::PARTIAL_CONTENT, headers, range, body).into_response()
        }
        None => (headers, body).into_response(),
    }
}

async fn read(app: &App, message: u64, file: u64, offset: u64, preview: bool) -> Result<Part, Failure> {
    let params = json!({ "message": message, "file": file, "offset": offset, "preview": preview });
    let part: Value = app.service.call("read_file", params).await?;
    serde_json::from_value(part).map_err(|error| Failure::new(Exit::Other, "internal", error.to_string()))
}

fn status(error: &Failure) -> StatusCode {
    match error.code.as_str() {
        "unknown-message" | "unknown-file" => StatusCode::NOT_FOUND,
        "file-gone" => StatusCode::GONE,
        _ => StatusCode::BAD_GATEWAY,
    }
}

/// Returns where a range begins, if that does not depend on the size.
fn first_byte(range: &str) -> Option<u64> {
    range.strip_prefix("bytes=")?.split('-').next()?.trim().parse().ok()
}

/// Returns the first byte of a range, and the one after its last. Without a range, or with several, it is the whole file.
fn bounds(range: Option<&str>, size: u64) -> Option<(u64, u64)> {
    let Some((first, last)) = range.and_then(|range| range.strip_prefix("bytes=")?.split_once('-')) else {
        return Some((0, size));
    };
    let (first, last) = (first.trim().parse::<u64>().ok(), last.trim().parse::<u64>().ok());
    match (first, last) {
        (Some(first), last) => {
            let end = last.map_or(size, |last| size.min(last.saturating_add(1)));
            (first < end).then_some((first, end))
        }
        (None, Some(count)) if count > 0 && size > 0 => Some((size.saturating_sub(count), size)),
        _ => None,
    }
}

/// Returns the value of `Content-Disposition`.
pub(crate) fn disposition(kind: &str, name: &str) -> String {
    format!("{kind}; filename*=UTF-8''{}", percent_encoded(name))
}

/// Returns a text as a header or an address can hold it.
fn percent_encoded(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_' | b'~');
    text.bytes()
        .map(|byte| if is_plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}

/// Returns the text that a page has encoded with `encodeURIComponent`.
pub(crate) fn percent_decoded(text: &str) -> String {
    let (bytes, mut decoded, mut at) = (text.as_bytes(), Vec::with_capacity(text.len()), 0);
    while let Some(&byte) = bytes.get(at) {
        let digits = bytes.get(at + 1..at + 3).and_then(|digits| std::str::from_utf8(digits).ok());
        match digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()).filter(|_| byte == b'%') {
            Some(escaped) => {
                decoded.push(escaped);
                at += 3;
            }
            None => {
                decoded.push(byte);
                at += 1;
            }
        }
    }
    String::from_utf8_lossy(&decoded).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_stays_inside_the_file() {
        assert_eq!(bounds(None, 10), Some((0, 10)));
        assert_eq!(bounds(Some("bytes=0-"), 10), Some((0, 10)));
        assert_eq!(bounds(Some("bytes=3-5"), 10), Some((3, 6)));
        assert_eq!(bounds(Some("bytes=3-99"), 10), Some((3, 10)));
        assert_eq!(bounds(Some("bytes=-4"), 10), Some((6, 10)));
        assert_eq!(bounds(Some("bytes=-40"), 10), Some((0, 10)));
        assert_eq!(bounds(Some("bytes=10-"), 10), None);
        assert_eq!(bounds(Some("bytes=5-3"), 10), None);
        assert_eq!(bounds(Some("bytes=-0"), 10), None);
    }

    #[test]
    fn names_survive_headers() {
        for name in ["roses.jpg", "Grüße \"an\" alle\n.txt", "100%.txt", "薔薇.png"] {
            assert_eq!(percent_decoded(&percent_encoded(name)), name);
        }
        assert_eq!(percent_decoded("50%"), "50%");
    }
}
