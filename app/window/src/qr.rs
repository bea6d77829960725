//! QR codes: drawn for another device, and read from the pictures of a camera.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_runtime::task::spawn_blocking;
use posthouse_service::failure::Failure;
use qrcode::{Color, QrCode};
use rqrr::PreparedImage;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::accounts::failed;
use crate::app::App;

#[derive(Deserialize)]
pub(crate) struct QrParams {
    /// The text to encode.
    text: Zeroizing<String>,
}

/// A QR code.
#[derive(Serialize)]
pub(crate) struct QrModules {
    /// Number of modules in a row.
    width: usize,
    /// The modules, row by row: `1` is dark, `0` is light.
    modules: String,
}

pub(crate) async fn draw(_: App, QrParams { text }: QrParams) -> Result<QrModules, Failure> {
    let code = QrCode::new(text.as_str()).map_err(failed)?;
    let modules =
        code.to_colors().iter().map(|color| if *color == Color::Dark { '1' } else { '0' }).collect();
    Ok(QrModules { width: code.width(), modules })
}

#[derive(Deserialize)]
pub(crate) struct ScanParams {
    /// Number of pixels in a row.
    width: usize,
    /// The picture in base64url, row by row, with one brightness byte per pixel.
    pixels: String,
}

#[derive(Serialize)]
pub(crate) struct Scanned {
    /// The content of the QR code in the picture, if one was found.
    text: Option<String>,
}

pub(crate) async fn scan(_: App, ScanParams { width, pixels }: ScanParams) -> Result<Scanned, Failure> {
    let pixels = URL_SAFE_NO_PAD
        .decode(pixels)
        .ok()
        .filter(|pixels| !pixels.is_empty() && pixels.len().is_multiple_of(width));
    let pixels = pixels.ok_or_else(|| {
        Failure::usage("usage", "`pixels` must be whole rows of `width` bytes, as base64url")
    })?;
    Ok(Scanned { text: spawn_blocking(move || read(width, &pixels)).await.map_err(failed)? })
}

fn read(width: usize, pixels: &[u8]) -> Option<String> {
    let mut picture =
        PreparedImage::prepare_from_greyscale(width, pixels.len() / width, |x, y| pixels[y * width + x]);
    picture.detect_grids().iter().find_map(|grid| Some(grid.decode().ok()?.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_found_in_a_dim_picture() {
        let code = QrCode::new("posthouse:link/ABCD-EFGH-JKMN-PQRS").unwrap();
        let (width, height) = (320_usize, 240);
        let pixel = |at: usize| {
            let (x, y) = ((at % width).wrapping_sub(70) / 5, (at / width).wrapping_sub(40) / 5);
            if x < code.width() && y < code.width() && code[(x, y)] == Color::Dark { 40 } else { 130 }
        };
        let pixels: Vec<u8> = (0..width * height).map(pixel).collect();
        assert_eq!(read(width, &pixels).as_deref(), Some("posthouse:link/ABCD-EFGH-JKMN-PQRS"));
        assert_eq!(read(width, &pixels[..width * 100]), None);
        assert_eq!(read(1, &[0]), None);
    }
}
