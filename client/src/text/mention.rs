//! Detection of mentions in a text.

use std::ops::Range;

use posthouse_spec::limits::MAX_MENTIONS;
use posthouse_spec::{AccountId, Alias};

/// Returns the positions of the words of a text that may mention a person: `@bob`, or `@bob@b.example`.
pub fn mentions_in(text: &str) -> impl Iterator<Item = Range<usize>> {
    words_with_at(text).filter(|range| range.len() > 1 && text[range.start..].starts_with('@'))
}

/// Returns the positions of the words that contain an `@`.
fn words_with_at(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_part = |c: char| c.is_ascii_alphanumeric() || "@._-".contains(c);
    let mut end = 0;
    std::iter::from_fn(move || {
        let at = end + text[end..].find('@')?;
        let start = text[..at].trim_end_matches(is_part).len();
        end = text.len() - text[at..].trim_start_matches(is_part).len();
        // A trailing full stop usually ends the sentence, and underscores make the name italic.
        let word = text[start..end].trim_start_matches('_');
        let start = end - word.len();
        Some(start..start + word.trim_end_matches(['.', '-', '_']).len())
    })
}

/// Returns the accounts among `people` that the text mentions, each once: as `@bob`,
/// `@bob@b.example` or `bob@b.example`, in any case.
pub(crate) fn mentioned(text: &str, people: &[(Alias, AccountId)]) -> Vec<AccountId> {
    let mut found = Vec::new();
    for word in words_with_at(text) {
        let word = text[word].to_ascii_lowercase();
        let (marked, named) = word.strip_prefix('@').map_or((false, word.as_str()), |named| (true, named));
        for (alias, account) in people {
            let is_named = alias.to_string() == named || (marked && alias.name.to_string() == named);
            if is_named && !found.contains(account) && found.len() < MAX_MENTIONS {
                found.push(*account);
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_are_named_with_and_without_their_relay() {
        let person = |alias: &str, n: u8| (alias.parse().unwrap(), AccountId::new([n; 32]));
        let people = [person("bob@b.example", 1), person("carol@c.example", 2), person("bob@c.example", 3)];
        let said = |text| -> Vec<u8> {
            mentioned(text, &people).iter().map(|account| account.as_bytes()[0]).collect()
        };
        assert_eq!(said("@carol, ask @Bob@b.example. @carol?"), [2, 1]);
        assert_eq!(said("write to carol@c.example"), [2]);
        assert_eq!(said("_@carol_"), [2]);
        assert_eq!(said("@bob's roses"), [1, 3], "both are called so");
        assert!(said("carol, bob, @, @dave, @b.example @bobby carol@c").is_empty());
    }
}
