//! Paths as a person types them, or as a terminal pastes them when files are dropped on it.

use std::fs;
use std::path::{MAIN_SEPARATOR, Path, PathBuf, is_separator};

use crate::output::style::clean;
use crate::system::{BACKSLASH_ESCAPES, IGNORES_CASE};

/// Maximum number of entries of a folder that a completion looks at.
const MAX_ENTRIES: usize = 10_000;

/// The result of a completion.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Completion {
    /// The whole line, with its last path as long as is certain.
    pub(super) line: String,
    /// The names that fit, sorted. Those of folders end with a slash.
    pub(super) names: Vec<String>,
}

/// A word of a line, without its quotes and backslashes.
#[derive(Debug, Default)]
struct Word {
    /// Position in the line, bytes.
    start: usize,
    text: String,
}

/// Returns the files that a line names, as absolute paths. The path of a single file needs no quotes.
///
/// # Errors
/// A path is no file. The text is for the person.
pub(super) fn files(line: &str, home: Option<&Path>) -> Result<Vec<PathBuf>, String> {
    let whole = expand(line.trim(), home);
    let paths = if whole.is_file() {
        vec![whole]
    } else {
        words(line).iter().map(|word| expand(&word.text, home)).collect()
    };
    paths.iter().map(PathBuf::as_path).map(checked).collect()
}

/// Returns the files that a text names, if it consists of whole paths, as a terminal pastes them for dropped files.
pub(super) fn dropped(text: &str, home: Option<&Path>) -> Option<Vec<PathBuf>> {
    let start = text.trim_start().trim_start_matches(['\'', '"']);
    let is_path = Path::new(start).is_absolute() || start.starts_with("~/") || start.starts_with("file://");
    is_path.then(|| files(text, home).ok())?
}

/// Completes the last path of a line. Hidden files fit only if their dot is typed.
pub(super) fn complete(line: &str, home: Option<&Path>) -> Completion {
    // The added letter continues the last word, or begins a new one behind a space.
    let mut last = words(&format!("{line}x")).pop().unwrap_or_default();
    last.text.pop();
    if last.text == "~" {
        last.text.push(MAIN_SEPARATOR);
    }
    let (folder, begun) = last.text.split_at(last.text.rfind(is_separator).map_or(0, |slash| slash + 1));
    let entries = fs::read_dir(expand(if folder.is_empty() { "." } else { folder }, home));
    let fitting = |entry: fs::DirEntry| {
        let name = entry.file_name().into_string().ok()?;
        let is_hidden = name.starts_with('.') && begun.is_empty();
        let begins =
            name.starts_with(begun) || IGNORES_CASE && name.to_lowercase().starts_with(&begun.to_lowercase());
        let fits = begins && !is_hidden && !name.contains(char::is_control);
        fits.then(|| if entry.path().is_dir() { format!("{name}{MAIN_SEPARATOR}") } else { name })
    };
    let mut names: Vec<String> =
        entries.into_iter().flatten().flatten().take(MAX_ENTRIES).filter_map(fitting).collect();
    names.sort();
    let (Some(first), Some(other)) = (names.first(), names.last()) else {
        return Completion { line: line.to_owned(), names };
    };
    let common: String =
        first.chars().zip(other.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a).collect();
    // Names that differ in their case may have less in common than was typed.
    let common = if common.len() < begun.len() { begun } else { &common };
    let is_whole = names.len() == 1 && !common.ends_with(is_separator);
    let line = line[..last.start].to_owned() + &written(&format!("{folder}{common}"), is_whole);
    Completion { line, names }
}

fn checked(path: &Path) -> Result<PathBuf, String> {
    let shown = clean(&path.display().to_string());
    let unreadable = |error: std::io::Error| format!("cannot attach {shown}: {error}");
    if !fs::metadata(path).map_err(unreadable)?.is_file() {
        return Err(format!("cannot attach {shown}: it is not a file"));
    }
    std::path::absolute(path).map_err(unreadable)
}

/// Splits a line as a shell does. A quote that is not closed lasts to the end.
fn words(line: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut word: Option<Word> = None;
    let mut quote: Option<char> = None;
    let mut letters = line.char_indices().peekable();
    while let Some((start, letter)) = letters.next() {
        // Other spaces are letters: macOS has one in the names of screenshots.
        if quote.is_none() && letter.is_ascii_whitespace() {
            words.extend(word.take());
            continue;
        }
        let text = &mut word.get_or_insert_with(|| Word { start, text: String::new() }).text;
        match (quote, letter) {
            (None, '\\' | '\'') | (Some('"'), '\\') if !BACKSLASH_ESCAPES => text.push(letter),
            (None, '\'' | '"') => quote = Some(letter),
            (Some(open), _) if open == letter => quote = None,
            (None, '\\') => text.extend(letters.next().map(|(_, next)| next)),
            (Some('"'), '\\') => {
                let special = letters.next_if(|(_, next)| matches!(next, '"' | '\\' | '$' | '`'));
                text.push(special.map_or(letter, |(_, next)| next));
            }
            _ => text.push(letter),
        }
    }
    words.extend(word);
    words
}

/// Returns a text that [`words`] reads as the beginning of a word, or as a whole word.
fn written(text: &str, is_whole: bool) -> String {
    let end = if is_whole { " " } else { "" };
    if !BACKSLASH_ESCAPES {
        let quote = if text.contains(' ') { "\"" } else { "" };
        return format!("{quote}{text}{}{end}", if is_whole { quote } else { "" });
    }
    let mut escaped = String::new();
    for letter in text.chars() {
        if matches!(letter, ' ' | '\'' | '"' | '\\') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped + end
}

/// Returns the path of a word, which may begin with `~/` or be a `file:` URL.
fn expand(word: &str, home: Option<&Path>) -> PathBuf {
    if let (Some(rest), Some(home)) =
        (word.strip_prefix('~').filter(|rest| rest.starts_with(is_separator)), home)
    {
        return home.join(rest.trim_start_matches(is_separator));
    }
    let decoded = word.strip_prefix("file://").and_then(percent_decoded);
    PathBuf::from(decoded.as_deref().unwrap_or(word))
}

fn percent_decoded(text: &str) -> Option<String> {
    let mut parts = text.split('%');
    let mut bytes = parts.next()?.as_bytes().to_vec();
    for part in parts {
        let (digits, rest) = part.split_at_checked(2)?;
        bytes.push(u8::from_str_radix(digits, 16).ok()?);
        bytes.extend_from_slice(rest.as_bytes());
    }
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Vec<String> {
        let home = Some(Path::new("/home/ann"));
        words(line).iter().map(|word| expand(&word.text, home).display().to_string()).collect()
    }

    #[test]
    #[cfg(windows)]
    fn paths_are_read_as_windows_writes_them() {
        assert_eq!(
            read(r#""C:\Users\Jürgen Müller\" C:\ann's\map.png"#),
            [r"C:\Users\Jürgen Müller\", r"C:\ann's\map.png"]
        );
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("red roses.jpg");
        fs::write(&file, "picture").unwrap();
        assert_eq!(dropped(&format!("\"{}\"", file.display()), None), Some(vec![file]));
    }

    #[test]
    #[cfg(unix)]
    fn paths_are_read_as_terminals_paste_them() {
        assert_eq!(read(r"/a/red\ roses\ \(2\).jpg b.txt "), ["/a/red roses (2).jpg", "b.txt"]);
        assert_eq!(read(r"'/a/ann'\''s map.png' '/a/b\c'"), ["/a/ann's map.png", r"/a/b\c"]);
        assert_eq!(read(r#""a \"b\" \c" "not closed"#), [r#"a "b" \c"#, "not closed"]);
        assert_eq!(read("~/map.png ~map a/~/b"), ["/home/ann/map.png", "~map", "a/~/b"]);
        assert_eq!(read("file:///a/Gr%C3%BC%C3%9Fe%201 100%25"), ["/a/Grüße 1", "100%25"]);
        assert_eq!(read("9.41\u{202f}AM.png"), ["9.41\u{202f}AM.png"]);
        assert!(read("  ").is_empty());
    }

    #[test]
    fn only_files_are_attached_and_one_needs_no_quotes() {
        let folder = tempfile::tempdir().unwrap();
        let (home, map) = (Some(folder.path()), folder.path().join("ann's map.png"));
        fs::write(&map, "map").unwrap();
        assert_eq!(files("~/ann's map.png ", home), Ok(vec![map]));
        assert!(files("~/", home).unwrap_err().ends_with("it is not a file"));
        assert!(files("\"~/ann's map.png\" ~/missing", home).unwrap_err().contains("missing"));
    }

    #[test]
    fn a_path_is_completed_as_far_as_is_certain() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("Pictures")).unwrap();
        for name in ["red roses.jpg", "red rocks.jpg", ".hidden"] {
            fs::write(folder.path().join("Pictures").join(name), "picture").unwrap();
        }
        let completed = |line: &str| complete(line, Some(folder.path())).line;
        if BACKSLASH_ESCAPES {
            assert_eq!(completed("a.txt ~/P"), "a.txt ~/Pictures/");
            assert_eq!(completed("~/Pictures/"), r"~/Pictures/red\ ro");
            assert_eq!(completed("'~/Pictures/red ros"), r"~/Pictures/red\ roses.jpg ");
        } else {
            assert_eq!(completed(r"a.txt ~\p"), r"a.txt ~\Pictures\");
            assert_eq!(completed(r"~\Pictures\"), r#""~\Pictures\red ro"#);
            assert_eq!(completed(r#""~\Pictures\red ros"#), r#""~\Pictures\red roses.jpg" "#);
        }
        assert_eq!(completed("~/Music/"), "~/Music/");
    }
}
