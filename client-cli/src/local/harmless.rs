//! Which files of other people are given to the programs of this machine.
//!
//! The sender chooses name and content. Some systems choose the program by the name, others by the first bytes. So both must
//! show the same type, and one that is only displayed or played.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use posthouse_client::is_utf16;

/// Number of bytes by which a type is recognized. The program `file` looks for HTML in half as many.
const HEAD: u64 = 8 * 1024;

/// Returns whether a file is a picture, a video, a sound, a PDF document or a plain text.
pub(super) fn is_harmless(path: &Path) -> bool {
    let end = path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
    let mut head = Vec::new();
    File::open(path).and_then(|file| file.take(HEAD).read_to_end(&mut head)).is_ok() && fits(&end, &head)
}

/// Returns whether the end of a name and the first bytes show the same harmless type.
fn fits(end: &str, head: &[u8]) -> bool {
    let has = |at: usize, signature: &[u8]| head.get(at..).is_some_and(|rest| rest.starts_with(signature));
    // A script can have anything behind its first letters, but no box is that long.
    let has_box = |kind: &[u8]| has(0, b"\0") && has(4, kind);
    let has_frame = matches!(head, [0xff, 0xe0..=0xfd, ..]);
    match end {
        "jpg" | "jpeg" | "jpe" | "jfif" => has(0, b"\xff\xd8\xff"),
        "png" => has(0, b"\x89PNG\r\n\x1a\n"),
        "gif" => has(0, b"GIF87a") || has(0, b"GIF89a"),
        "webp" => has(0, b"RIFF") && has(8, b"WEBP"),
        "bmp" => has(0, b"BM") && has(6, b"\0\0\0\0"),
        "tif" | "tiff" => has(0, b"II*\0") || has(0, b"MM\0*"),
        "jxl" => has(0, b"\xff\x0a") || has_box(b"JXL "),
        "heic" | "heif" | "avif" | "mp4" | "m4v" | "m4a" | "m4b" | "mov" | "3gp" => has_box(b"ftyp"),
        "mkv" | "mka" | "webm" | "weba" => has(0, b"\x1a\x45\xdf\xa3"),
        "avi" => has(0, b"RIFF") && has(8, b"AVI "),
        "wav" => has(0, b"RIFF") && has(8, b"WAVE"),
        "ogg" | "oga" | "ogv" | "opus" => has(0, b"OggS\0"),
        "flac" => has(0, b"fLaC"),
        "mp3" | "aac" => has_frame || matches!(head, [b'I', b'D', b'3', 2..=4, ..]),
        "pdf" => has(0, b"%PDF-"),
        "txt" | "log" | "md" => is_plain_text(head),
        _ => false,
    }
}

/// Returns whether bytes are a text that no system takes for a script, a page, a launcher or a playlist.
fn is_plain_text(head: &[u8]) -> bool {
    let letters: Vec<u8> = head.iter().copied().filter(|byte| *byte != 0 || !is_utf16(head)).collect();
    let text = String::from_utf8_lossy(&letters).to_ascii_lowercase();
    let start = text.trim_start_matches(|c: char| c.is_whitespace() || matches!(c, '\u{feff}' | '\u{fffd}'));
    let has_tag = text
        .split('<')
        .skip(1)
        .any(|rest| rest.starts_with(|c: char| c.is_ascii_alphabetic() || "!?".contains(c)));
    !has_tag
        && !text.contains(|c: char| c.is_ascii_control() && !c.is_ascii_whitespace())
        && !["#!", "#ext", "%!", "%pdf", "{\\rtf", "@echo"].iter().any(|magic| start.starts_with(magic))
        && !["[desktop entry]", "[flatpak ", "[internetshortcut]", "[playlist]"]
            .iter()
            .any(|group| text.contains(group))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PNG: &[u8] = b"\x89PNG\r\n\x1a\n";

    #[test]
    fn name_and_content_must_show_the_same_harmless_type() {
        for (end, head) in [
            ("png", PNG),
            ("mp4", b"\0\0\0\x18ftypmp42"),
            ("ogg", b"OggS\0\x02"),
            ("pdf", b"%PDF-1.7"),
            ("txt", "# Grüße\r\n[12:00] 1 < 2".as_bytes()),
            ("txt", b"\xff\xfeH\0i\0"),
        ] {
            assert!(fits(end, head), "{end}");
        }
        for end in ["", "html", "svg", "jnlp", "flatpakref", "deb", "pl", "terminal", "lnk", "exe", "jpg"] {
            assert!(!fits(end, PNG) && !fits(end, b"Hello"), "{end}");
        }
        for head in [
            b"#!/bin/sh".as_slice(),
            b"#!  ftyp",
            b"# An invoice\n[Desktop Entry]\nExec=true",
            b"Hello <SCRIPT>",
            b"\xff\xfe<\0h\0t\0m\0l\0",
            b"\x7fELF\x02",
        ] {
            assert!(
                ["png", "mp4", "mp3", "pdf", "txt"].iter().all(|end| !fits(end, head)),
                "{}",
                head.escape_ascii()
            );
        }
    }
}
