//! The words of a recovery code, as people note them.

use zeroize::Zeroizing;

/// Returns the words of a recovery code, without the numbers and punctuation between them.
pub fn recovery_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

/// Returns the words, each followed by a space.
pub(crate) fn only_words(text: &str) -> Zeroizing<String> {
    // Has its full capacity from the start, because growing would leave copies in memory.
    let mut words = Zeroizing::new(String::with_capacity(text.len() + 1));
    for word in recovery_words(text) {
        words.push_str(word);
        words.push(' ');
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_punctuation_are_ignored() {
        for noted in
            ["oak elm", "oak, elm.", "1. oak\r2. elm\r", "1)oak;2)elm", "- \"oak\"\n- \"elm\"", "oak-elm"]
        {
            assert_eq!(only_words(noted).as_str(), "oak elm ", "{noted:?}");
        }
    }
}
