//! Names of sent and saved files.

use posthouse_spec::text::is_invisible_mark;

/// Maximum length of a file name, bytes: that of common file systems.
const MAX_LEN: usize = 255;
/// Maximum length of an extension that is kept when a name is shortened, bytes.
const MAX_EXTENSION: usize = 16;
/// Name of a file whose own name has no usable character.
const NAMELESS: &str = "file";
/// Characters that Windows forbids in a name. A colon would name a drive or a hidden stream.
const FORBIDDEN: [char; 7] = ['<', '>', ':', '"', '|', '?', '*'];
/// Names that stand for a device in every folder of Windows, besides the numbered ports.
const DEVICES: [&str; 6] = ["CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$"];

/// Returns a clean name: without folders, control characters and marks of direction, which could
/// make `exe.jpg` of `gpj.exe`.
pub(crate) fn clean(name: &str) -> String {
    let name = name.trim_end_matches(['/', '\\']);
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let mut text: String = name
        .chars()
        .filter(|c| !is_invisible_mark(*c))
        .map(|c| if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') { ' ' } else { c })
        .collect();
    // Windows ignores dots and spaces at the end.
    text.truncate(text.trim_end_matches(['.', ' ']).len());
    match split(text.trim_start()) {
        ("", _) => NAMELESS.to_owned(),
        (stem, extension) => shortened(stem, extension),
    }
}

/// Returns a name without folders and invisible characters that stands for an ordinary, visible file on every system. A
/// folder may be on a disk of another system, or be copied there.
pub fn portable(name: &str) -> String {
    // Shortening can leave a dot or a space at the end.
    let name = clean(&clean(name).replace(FORBIDDEN, "_"));
    if name.starts_with('.') || is_device(&name) { clean(&clean(&format!("_{name}"))) } else { name }
}

/// Returns whether Windows takes a name for a device, whatever its extension.
fn is_device(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default().trim_end().to_ascii_uppercase();
    let port = stem.strip_prefix("COM").or_else(|| stem.strip_prefix("LPT"));
    DEVICES.contains(&stem.as_str())
        || port.is_some_and(|number| matches!(number.parse(), Ok('0'..='9' | '¹' | '²' | '³')))
}

/// Returns `roses (2).jpg` for the second file of the name `roses.jpg`, and `a (2).tar.gz` for `a.tar.gz`.
pub fn numbered(name: &str, number: u32) -> String {
    let stem = split(name).0;
    let stem = if extension(stem) == "tar" { split(stem).0 } else { stem };
    shortened(stem, &format!(" ({number}){}", &name[stem.len()..]))
}

/// Returns the extension in lower case, without its dot. Returns an empty text if there is none.
pub(crate) fn extension(name: &str) -> String {
    split(name).1.trim_start_matches('.').to_lowercase()
}

/// Returns a clean name with one of these extensions: the first one, unless it already has another.
pub(crate) fn with_extension(name: &str, extensions: &[&str]) -> String {
    match extensions {
        [best, ..] if !extensions.contains(&extension(name).as_str()) => {
            shortened(split(name).0, &format!(".{best}"))
        }
        _ => name.to_owned(),
    }
}

/// Splits a name before its extension.
fn split(name: &str) -> (&str, &str) {
    match name.rfind('.') {
        // A dot at the start belongs to the name, and so does that of `version 1.2`.
        Some(dot) if dot > 0 && is_extension(&name[dot + 1..]) => name.split_at(dot),
        _ => (name, ""),
    }
}

fn is_extension(text: &str) -> bool {
    text.len() <= MAX_EXTENSION
        && text.chars().all(char::is_alphanumeric)
        && text.chars().any(char::is_alphabetic)
}

/// Joins the parts of a name, and shortens the first one if necessary.
fn shortened(stem: &str, extension: &str) -> String {
    let stem = &stem[..stem.floor_char_boundary(MAX_LEN - extension.len())];
    format!("{stem}{extension}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_part_of_a_path_stays() {
        assert_eq!(clean("../../x"), "x");
        assert_eq!(clean("/etc/passwd"), "passwd");
        assert_eq!(clean(r"C:\Users\me\Notes.txt"), "Notes.txt");
        assert_eq!(clean("folder/"), "folder");
        for nameless in ["", "..", ".", "/", "../..", "\u{202e}", " \n "] {
            assert_eq!(clean(nameless), "file", "{nameless:?}");
        }
    }

    #[test]
    fn invisible_characters_go() {
        assert_eq!(clean("two\nlines\t.txt"), "two lines .txt");
        assert_eq!(clean("photo_\u{202e}gpj.exe"), "photo_gpj.exe");
        assert_eq!(clean("a\u{0}b\u{1b}[2J.txt "), "a b [2J.txt");
        // A joiner is part of the letter or emoji.
        assert_eq!(clean("👩\u{200d}💻 می\u{200c}خواهم.pdf"), "👩\u{200d}💻 می\u{200c}خواهم.pdf");
        assert_eq!(clean(".bashrc"), ".bashrc");
    }

    #[test]
    fn a_saved_name_is_an_ordinary_file_on_every_system() {
        for (name, saved) in [
            ("C:x.dll", "C_x.dll"),
            ("notes.txt:hidden.exe", "notes.txt_hidden.exe"),
            ("<a>\"b\"|c?*", "_a__b__c__"),
            ("NUL", "_NUL"),
            ("con.tar.gz", "_con.tar.gz"),
            ("Com1 .txt", "_Com1 .txt"),
            ("LPT².", "_LPT²"),
            ("conin$", "_conin$"),
            (".bashrc", "_.bashrc"),
            ("console.txt", "console.txt"),
            ("COM10", "COM10"),
            (&format!("AUX{}x", " ".repeat(300)), "_AUX"),
            (&format!("{}-", ".".repeat(300)), "file"),
        ] {
            assert_eq!(portable(name), saved);
        }
    }

    #[test]
    fn a_number_stands_before_the_whole_extension() {
        assert_eq!(numbered("a.tar.gz", 2), "a (2).tar.gz");
        assert_eq!(numbered("a.b.TAR.zst", 3), "a.b (3).TAR.zst");
        assert_eq!(numbered("minutes.v2.pdf", 2), "minutes.v2 (2).pdf");
        assert_eq!(numbered("a.tar", 2), "a (2).tar");
    }

    #[test]
    fn a_long_name_keeps_its_extension() {
        let name = clean(&format!("{}.jpeg", "x".repeat(300)));
        assert_eq!(name, format!("{}.jpeg", "x".repeat(250)));
        // Each of these letters has two bytes.
        assert_eq!(clean(&"ä".repeat(300)), "ä".repeat(127));
        assert_eq!(clean(&format!("a.{}", "b".repeat(300))).len(), 255);
    }

    #[test]
    fn an_extension_is_replaced() {
        assert_eq!(with_extension("Photo.HEIC", &["jpg"]), "Photo.jpg");
        assert_eq!(with_extension("Photo", &["jpg"]), "Photo.jpg");
        assert_eq!(with_extension("v1.2 final version", &["png"]), "v1.2 final version.png");
        assert_eq!(with_extension("version 1.2", &["png"]), "version 1.2.png");
        assert_eq!(with_extension(&"x".repeat(255), &["png"]).len(), 255);
        assert_eq!(with_extension("Photo.JPEG", &["jpg", "jpeg"]), "Photo.JPEG");
        assert_eq!(extension("Photo.JPEG"), "jpeg");
        assert_eq!(extension(".profile"), "");
    }
}
