//! Names of sent files.

/// Maximum length of a file name, bytes: that of common file systems.
const MAX_LEN: usize = 255;
/// Maximum length of an extension that is kept when a name is shortened, bytes.
const MAX_EXTENSION: usize = 16;
/// Name of a file whose own name has no usable character.
const NAMELESS: &str = "file";

/// Returns a clean name: without folders, control characters and marks of direction, which could
/// make `exe.jpg` of `gpj.exe`.
pub(crate) fn clean(name: &str) -> String {
    let name = name.trim_end_matches(['/', '\\']);
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let mut text: String = name
        .chars()
        .filter(|c| !is_mark(*c))
        .map(|c| if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') { ' ' } else { c })
        .collect();
    // Windows ignores dots and spaces at the end.
    text.truncate(text.trim_end_matches(['.', ' ']).len());
    match split(text.trim_start()) {
        ("", _) => NAMELESS.to_owned(),
        (stem, extension) => shortened(stem, extension),
    }
}

/// Returns `roses (2).jpg` for the second file of the name `roses.jpg`.
pub(crate) fn numbered(name: &str, number: u32) -> String {
    let (stem, extension) = split(name);
    shortened(stem, &format!(" ({number}){extension}"))
}

/// Returns the extension in lower case, without its dot. Returns an empty text if there is none.
pub(super) fn extension(name: &str) -> String {
    split(name).1.trim_start_matches('.').to_lowercase()
}

/// Returns a clean name with one of these extensions: the first one, unless it already has another.
pub(super) fn with_extension(name: &str, extensions: &[&str]) -> String {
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

/// Returns whether a character is an invisible direction mark or a byte order mark.
fn is_mark(c: char) -> bool {
    matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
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
