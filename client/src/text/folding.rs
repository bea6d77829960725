//! Folding of texts for comparison: the same letter matches, however a keyboard, a phone or a file
//! name encodes it.
//!
//! The folded form follows Unicode's `NFKC_Casefold` (chapter 3.13), and also drops the accents of
//! alphabets. It is used for searching and comparing only; texts are always shown as they were
//! written.

use icu_casemap::{CaseMapper, CaseMapperBorrowed};
use posthouse_spec::text::is_invisible_mark;
use unicode_normalization::UnicodeNormalization as _;

/// Tables of Unicode's case folding.
const CASES: CaseMapperBorrowed<'static> = CaseMapper::new();

/// Returns the folded form of a text: without upper case, accents, invisible characters and
/// variants of a letter. `Straße` becomes `strasse`, `İstanbul` becomes `istanbul`.
#[must_use]
pub fn folded(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    // Decomposition separates letters from their accents. The final `nfc` composes Korean syllables
    // and Japanese letters again.
    let apart: String = text.nfkd().filter(|c| !is_left_out(*c)).collect();
    let cases = CASES.fold_string(&apart);
    let mut plain = String::with_capacity(cases.len());
    for c in cases.nfkd().filter(|c| !is_left_out(*c)) {
        match without_stroke(c) {
            Some(letters) => plain.push_str(letters),
            None => plain.push(c),
        }
    }
    plain.nfc().collect()
}

/// Returns the folded form of a name: as [`folded`], with each run of white space as one space.
#[must_use]
pub fn folded_name(name: &str) -> String {
    folded(name).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns true for characters that do not distinguish words: accents of alphabets, optional vowel
/// points, and invisible characters. Marks of other scripts, such as Thai vowels and Japanese
/// voicing, do distinguish words and stay.
fn is_left_out(c: char) -> bool {
    is_invisible_mark(c)
        || matches!(c,
        // Accents of Latin, Greek and Cyrillic letters, and marks for symbols.
        '\u{300}'..='\u{36f}' | '\u{1ab0}'..='\u{1aff}' | '\u{1dc0}'..='\u{1dff}' | '\u{20d0}'..='\u{20ff}' | '\u{fe20}'..='\u{fe2f}'
        // Points of Hebrew and Arabic.
        | '\u{591}'..='\u{5bd}' | '\u{5bf}' | '\u{5c1}' | '\u{5c2}' | '\u{5c4}' | '\u{5c5}' | '\u{5c7}'
        | '\u{610}'..='\u{61a}' | '\u{640}' | '\u{64b}'..='\u{65f}' | '\u{670}' | '\u{6d6}'..='\u{6dc}' | '\u{6df}'..='\u{6e4}'
        // Soft hyphens, joiners, and variation selectors of emoji.
        | '\u{ad}' | '\u{200b}'..='\u{200d}' | '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}')
}

/// Returns the plain form of letters that Unicode does not decompose, although people also write
/// them without the stroke or as two letters.
fn without_stroke(c: char) -> Option<&'static str> {
    Some(match c {
        'ı' => "i",
        'ø' => "o",
        'ł' => "l",
        'đ' => "d",
        'ħ' => "h",
        'æ' => "ae",
        'œ' => "oe",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_word_is_the_same_however_it_is_written() {
        for (written, typed) in [
            ("Cafe\u{301}", "café"),
            ("Café", "cafe"),
            ("Zürich", "ZURICH"),
            ("Die Straße", "die strasse"),
            ("STRASSE", "straße"),
            ("İstanbul", "istanbul"),
            ("ISTANBUL", "ıstanbul"),
            ("ΟΔΟΣ", "οδος"),
            ("οδός", "ΟΔΟΣ"),
            ("ﬁnden", "finden"),
            ("Ｆｕｌｌ", "full"),
            ("Łódź", "lodz"),
            ("ёлка", "Елка"),
            ("שלום\u{200f}", "שלום"),
            ("می\u{200c}خواهم", "میخواهم"),
            ("❤\u{fe0f}", "❤"),
            ("ｶﾞ", "ガ"),
            ("한글", "한글"),
        ] {
            assert_eq!(folded(written), folded(typed), "{written} {typed}");
        }
    }

    #[test]
    fn other_words_stay_others() {
        for (one, other) in
            [("か", "が"), ("มา", "ม"), ("기", "긴"), ("C++", "C#"), ("👍", "👎"), ("कि", "का")]
        {
            assert_ne!(folded(one), folded(other), "{one} {other}");
        }
    }

    #[test]
    fn folding_twice_changes_nothing_more() {
        for text in ["Straße ẞ İı ΣΑΣ Ǆ ŉ ᾳ ﷺ ㍿ ½ 한글 が", "\u{0}\t\n", "a\u{301}\u{323}"]
        {
            let once = folded(text);
            assert_eq!(folded(&once), once, "{text}");
        }
    }

    #[test]
    fn white_space_around_and_within_a_name_does_not_count() {
        assert_eq!(folded_name(" Our\u{a0} Garden\n"), folded_name("our garden"));
    }
}
