//! Turns the names of people and teams into aliases, and into words for the search.

use deunicode::deunicode_with_tofu;
use posthouse_spec::AliasName;
use posthouse_spec::cbor::Text;
use posthouse_spec::limits::{MAX_ALIAS_NAME, MAX_PERSON_NAME};
use posthouse_spec::text::is_invisible_mark;

/// Maximum length of a word in the index, bytes.
const MAX_WORD: usize = 32;
/// Space that is left in an alias for a number that makes it unique, bytes.
const SUFFIX: usize = 5;

/// Returns a name as one line of at most 128 bytes, without characters that could disguise it.
#[must_use]
pub fn cleaned(name: &str) -> String {
    let name = name.replace(is_invisible_mark, "").replace(char::is_control, " ");
    let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
    Text::<MAX_PERSON_NAME>::clipped(&name).as_str().trim_end().to_owned()
}

/// Transliterates a name into an alias: `Jürgen O'Brien` becomes `juergen.obrien`. Returns `None` if nothing remains.
#[must_use]
pub fn alias_for(name: &str) -> Option<AliasName> {
    if let Ok(alias) = name.to_ascii_lowercase().parse() {
        return Some(alias);
    }
    let mut name = name.to_lowercase();
    for (plain, umlaut) in [('a', 'ä'), ('o', 'ö'), ('u', 'ü')] {
        let spelt = format!("{plain}e");
        name = name.replace(umlaut, &spelt).replace(&format!("{plain}\u{308}"), &spelt);
    }
    let name = ascii(&name).replace(|c: char| !c.is_ascii_alphanumeric() && !"_-".contains(c), " ");
    let mut name = name.split_whitespace().collect::<Vec<_>>().join(".");
    name.truncate(MAX_ALIAS_NAME - SUFFIX);
    name.parse().ok()
}

/// Returns an alias with a number at its end.
#[must_use]
pub fn numbered(alias: &AliasName, number: u16) -> Option<AliasName> {
    format!("{:.*}{number}", MAX_ALIAS_NAME - SUFFIX, alias.as_str()).parse().ok()
}

/// Returns the words of a text in ASCII and lower case.
pub(super) fn words(text: &str) -> Vec<String> {
    let text = ascii(text);
    let words = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| format!("{word:.MAX_WORD$}")).collect()
}

/// Returns the words of a text as a column, each after a space.
pub(super) fn word_column(text: &str) -> String {
    format!(" {}", words(text).join(" "))
}

/// Returns names as a column, one on each line.
pub(crate) fn to_lines(names: &[String]) -> String {
    names.iter().map(|name| cleaned(name)).collect::<Vec<_>>().join("\n")
}

/// Returns the names in such a column.
pub(crate) fn from_lines(column: Option<String>) -> Vec<String> {
    column.unwrap_or_default().lines().map(str::to_owned).collect()
}

fn ascii(text: &str) -> String {
    deunicode_with_tofu(text, "").replace(['\'', '`'], "").to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_any_script_become_aliases() {
        for (name, alias) in [
            ("Anna_B", "anna_b"),
            ("Jürgen O’Brien", "juergen.obrien"),
            ("ju\u{308}rgen", "juergen"),
            ("Zoë Weiß", "zoe.weiss"),
            ("Ольга", "olga"),
        ] {
            assert_eq!(alias_for(name).unwrap().as_str(), alias);
        }
        assert_eq!(alias_for(" ?! "), None);
        assert!(numbered(&alias_for(&"ß".repeat(99)).unwrap(), u16::MAX).is_some());
    }

    #[test]
    fn a_name_is_one_plain_line() {
        assert_eq!(cleaned(" Anna\r\n\u{202e}B\0 "), "Anna B");
    }
}
