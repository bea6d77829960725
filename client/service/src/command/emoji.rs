//! Emoji as people type them: by a short name such as `thumbsup`, or by words of their language.
//!
//! The crate `emojis` has the emoji, their order and their short names. Names and keywords come from Unicode CLDR, in `data/emoji`.

use std::collections::HashMap;
use std::sync::OnceLock;

use posthouse_client::folded;
use serde::Serialize;

use crate::failure::Failure;

/// Maximum number of words of a query that count.
const MAX_QUERY_WORDS: usize = 8;
/// Minimum length of a word that is found inside others, as in German compounds, bytes.
const MIN_INNER_WORD: usize = 3;
/// Emoji that people use most. Among equal matches they come first, in this order.
const COMMON: &[&str] = &[
    "😂",
    "❤\u{fe0f}",
    "👍",
    "🤣",
    "😭",
    "🙏",
    "😘",
    "🥰",
    "😍",
    "😊",
    "🎉",
    "😁",
    "🔥",
    "🤔",
    "👏",
    "👋",
    "✅",
];

static ENGLISH: Language = Language::new(include_str!("../../data/emoji/en.tsv"));
static GERMAN: Language = Language::new(include_str!("../../data/emoji/de.tsv"));

/// An emoji with its name in the requested language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Emoji {
    /// The emoji itself, without a skin tone.
    pub emoji: &'static str,
    /// The emoji's name, such as "red heart".
    pub name: &'static str,
    /// The emoji's short names, such as `heart`. They are the same in all languages.
    pub short_names: Vec<&'static str>,
    /// The category under which an emoji picker lists it.
    pub category: EmojiCategory,
    /// The Unicode Emoji version that introduced it, multiplied by ten. Older fonts cannot display it.
    pub version: u32,
    /// The emoji in the five skin tones from light to dark, if it has them.
    pub skin_tones: Vec<&'static str>,
}

/// A category of emoji.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum EmojiCategory {
    /// Smileys and emotion.
    Smileys,
    /// People and body.
    People,
    /// Animals and nature.
    Nature,
    /// Food and drink.
    Food,
    /// Travel and places.
    Travel,
    /// Activities.
    Activities,
    /// Objects.
    Objects,
    /// Symbols.
    Symbols,
    /// Flags.
    Flags,
}

/// Returns all emoji in the order of Unicode. `language` is a tag or a locale, such as `de-AT` or `de_DE.UTF-8`. An unknown one
/// stands for English.
pub fn all(language: &str) -> impl Iterator<Item = &'static Emoji> + use<> {
    Language::of(language).entries().iter().map(|entry| &entry.emoji)
}

/// Returns the emoji that match all words of a query, the best first. An exact short name wins. English words are found in every
/// `language`, which is that of [`all`].
#[must_use]
pub fn find(query: &str, language: &str, limit: usize) -> Vec<&'static Emoji> {
    let exact = by_short_name(query).or_else(|| emojis::get(query.trim())).map(emojis::Emoji::as_str);
    let query: Vec<String> = words(query).into_iter().take(MAX_QUERY_WORDS).collect();
    let mut found: Vec<_> = Language::of(language)
        .entries()
        .iter()
        .filter_map(|entry| {
            let is_exact = exact == Some(entry.emoji.emoji);
            let matched = if is_exact { Match::ShortName } else { entry.matches(&query)? };
            // "thumb" means 👍, although only rare emoji have just that word in their name.
            let begins_name = matches!(matched, Match::KeywordThatStartsName | Match::StartOfName);
            Some((
                if begins_name && entry.rarity < COMMON.len() { Match::WordOfName } else { matched },
                entry,
            ))
        })
        .collect();
    found.sort_by_key(|(matched, entry)| (*matched, entry.rarity, entry.emoji.name.len()));
    found.into_iter().take(limit).map(|(_, entry)| &entry.emoji).collect()
}

/// Returns the emoji that is meant: by itself, or by a name as chat programs have it, such as `thumbsup` or `:heart:`. The number of
/// an answer of a poll stays as it is.
///
/// # Errors
/// The word is not the name of an emoji.
pub fn reaction(typed: &str) -> Result<String, Failure> {
    if let Some(emoji) = named(typed) {
        return Ok(emoji.to_owned());
    }
    // An emoji may be newer than the table.
    if !typed.contains(char::is_alphabetic) {
        return Ok(typed.to_owned());
    }
    let message = format!("`{typed}` is not an emoji: enter an emoji or its name, such as heart or thumbsup");
    Err(Failure::usage("bad-reaction", message))
}

/// Returns the emoji with this name, or the given emoji itself.
pub fn named(typed: &str) -> Option<&'static str> {
    let typed = typed.trim();
    let name = typed.trim_matches(':').to_lowercase().replace(['_', '-'], " ");
    emojis::get(typed)
        .or_else(|| by_short_name(typed))
        .or_else(|| emojis::iter().find(|emoji| emoji.name().to_lowercase() == name))
        .map(emojis::Emoji::as_str)
}

fn by_short_name(typed: &str) -> Option<&'static emojis::Emoji> {
    let name = typed.trim().trim_matches(':').to_lowercase();
    emojis::get_by_shortcode(&name).or_else(|| emojis::get_by_shortcode(&name.replace([' ', '-'], "_")))
}

/// Returns the words of a text, without upper case and accents.
fn words(text: &str) -> Vec<String> {
    let is_separator = |c: char| !c.is_alphanumeric() && c != '+';
    folded(text).split(is_separator).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// How well a word matches, the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    ShortName,
    WordOfName,
    KeywordThatStartsName,
    Keyword,
    StartOfName,
    StartOfKeyword,
    Inside,
}

/// An emoji with the words by which it is found.
struct Entry {
    emoji: Emoji,
    /// Its place in [`COMMON`], or the length of that list.
    rarity: usize,
    names: Vec<String>,
    keywords: Vec<String>,
}

impl Entry {
    /// `annotations` are those in the user's language, and then the English ones.
    fn new(emoji: &'static emojis::Emoji, annotations: &[Annotation]) -> Self {
        let version = emoji.emoji_version();
        let names = annotations.iter().map(|annotation| annotation.name).chain([emoji.name()]);
        Self {
            rarity: COMMON.iter().position(|common| *common == emoji.as_str()).unwrap_or(COMMON.len()),
            names: names.chain(emoji.shortcodes()).flat_map(words).collect(),
            keywords: annotations.iter().flat_map(|annotation| words(annotation.keywords)).collect(),
            emoji: Emoji {
                emoji: emoji.as_str(),
                name: annotations.first().map_or(emoji.name(), |annotation| annotation.name),
                short_names: emoji.shortcodes().collect(),
                category: category(emoji.group()),
                version: version.major() * 10 + version.minor(),
                skin_tones: skin_tones(emoji),
            },
        }
    }

    /// Returns the worst match of the words of a query, if there are some and all match.
    fn matches(&self, query: &[String]) -> Option<Match> {
        query.iter().try_fold(None, |worst, word| Some(worst.max(Some(self.matches_word(word)?))))?
    }

    fn matches_word(&self, typed: &str) -> Option<Match> {
        let best = |words: &[String], whole: Match, start: Match| {
            let matches = words.iter().filter_map(|word| match word.strip_prefix(typed) {
                Some("") => Some(whole),
                Some(_) => Some(start),
                None => (typed.len() >= MIN_INNER_WORD && word.contains(typed)).then_some(Match::Inside),
            });
            matches.min()
        };
        let in_name = best(&self.names, Match::WordOfName, Match::StartOfName);
        match (in_name, best(&self.keywords, Match::Keyword, Match::StartOfKeyword)) {
            (Some(Match::StartOfName), Some(Match::Keyword)) => Some(Match::KeywordThatStartsName),
            (in_name, in_keywords) => in_name.into_iter().chain(in_keywords).min(),
        }
    }
}

fn category(group: emojis::Group) -> EmojiCategory {
    match group {
        emojis::Group::SmileysAndEmotion => EmojiCategory::Smileys,
        emojis::Group::PeopleAndBody => EmojiCategory::People,
        emojis::Group::AnimalsAndNature => EmojiCategory::Nature,
        emojis::Group::FoodAndDrink => EmojiCategory::Food,
        emojis::Group::TravelAndPlaces => EmojiCategory::Travel,
        emojis::Group::Activities => EmojiCategory::Activities,
        emojis::Group::Objects => EmojiCategory::Objects,
        emojis::Group::Symbols => EmojiCategory::Symbols,
        emojis::Group::Flags => EmojiCategory::Flags,
    }
}

fn skin_tones(emoji: &'static emojis::Emoji) -> Vec<&'static str> {
    use emojis::SkinTone::{Dark, Light, Medium, MediumDark, MediumLight};
    let tones = [Light, MediumLight, Medium, MediumDark, Dark].into_iter();
    tones.filter_map(|tone| emoji.with_skin_tone(tone)).map(emojis::Emoji::as_str).collect()
}

/// What CLDR says of an emoji in a language.
#[derive(Clone, Copy)]
struct Annotation {
    name: &'static str,
    keywords: &'static str,
}

/// The emoji of a language. Its table is read at the first use.
struct Language {
    table: &'static str,
    entries: OnceLock<Vec<Entry>>,
}

impl Language {
    const fn new(table: &'static str) -> Self {
        Self { table, entries: OnceLock::new() }
    }

    fn of(tag: &str) -> &'static Self {
        match tag.split(['-', '_', '.']).next() {
            Some("de") => &GERMAN,
            _ => &ENGLISH,
        }
    }

    fn entries(&self) -> &[Entry] {
        self.entries.get_or_init(|| {
            let english = (!std::ptr::eq(self, &raw const ENGLISH)).then(|| ENGLISH.annotations());
            let tables: Vec<_> = std::iter::once(self.annotations()).chain(english).collect();
            let entry = |emoji: &'static emojis::Emoji| {
                let key = emoji.as_str().replace('\u{fe0f}', "");
                let annotations: Vec<_> =
                    tables.iter().filter_map(|table| table.get(key.as_str()).copied()).collect();
                Entry::new(emoji, &annotations)
            };
            emojis::iter().map(entry).collect()
        })
    }

    /// Returns the annotations by their emoji, which has no variation selector.
    fn annotations(&self) -> HashMap<&'static str, Annotation> {
        let parse = |line: &'static str| {
            let (emoji, rest) = line.split_once('\t')?;
            let (name, keywords) = rest.split_once('\t').unwrap_or((rest, ""));
            Some((emoji, Annotation { name, keywords }))
        };
        self.table.lines().filter_map(parse).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(query: &str, language: &str) -> Vec<&'static str> {
        find(query, language, 6).iter().map(|found| found.emoji).collect()
    }

    #[test]
    fn a_search_begins_with_the_emoji_that_people_mean() {
        for (query, language, emoji) in [
            ("heart", "en", "❤\u{fe0f}"),
            ("hea", "en", "❤\u{fe0f}"),
            (":smile:", "en", "😄"),
            ("thumbs", "C", "👍"),
            ("thumb", "en", "👍"),
            ("+1", "en", "👍"),
            ("-1", "en", "👎"),
            ("ros", "en", "🌹"),
            ("🌹", "en", "🌹"),
            ("birthday cake", "en", "🎂"),
            ("Herz", "de", "❤\u{fe0f}"),
            ("daumen", "de_DE.UTF-8", "👍"),
            ("kase", "de-AT", "🧀"),
            ("österreich", "de", "🇦🇹"),
            ("thumbs up", "de", "👍"),
        ] {
            assert_eq!(found(query, language).first(), Some(&emoji), "{query}");
        }
    }

    #[test]
    fn a_search_needs_a_word_and_all_of_its_words() {
        for query in ["", " :", "rose nonsense", "daumen"] {
            assert_eq!(found(query, "en"), [""; 0], "{query}");
        }
        assert_eq!(find("face", "en", 3).len(), 3);
    }

    #[test]
    fn every_emoji_has_a_name_in_each_language_and_all_skin_tones_or_none() {
        for language in [&ENGLISH, &GERMAN] {
            let annotations = language.annotations();
            for Entry { emoji, .. } in language.entries() {
                assert!(annotations.contains_key(emoji.emoji.replace('\u{fe0f}', "").as_str()), "{emoji:?}");
                assert!([0, 5].contains(&emoji.skin_tones.len()), "{emoji:?}");
            }
        }
    }

    #[test]
    fn a_name_becomes_its_emoji() {
        for (typed, emoji) in [
            ("thumbsup", "👍"),
            (":thumbsup:", "👍"),
            ("+1", "👍"),
            ("Thumbs up", "👍"),
            (":heart:", "❤\u{fe0f}"),
            ("red-heart", "❤\u{fe0f}"),
            ("🌹", "🌹"),
            ("👍🏽", "👍🏽"),
            ("2", "2"),
            ("✓", "✓"),
        ] {
            assert_eq!(reaction(typed).unwrap(), emoji, "{typed}");
        }
    }

    #[test]
    fn a_word_that_names_none_is_refused_with_a_hint() {
        for bad in ["nonsense", "ok then", ":hart:", "да"] {
            let failure = reaction(bad).unwrap_err();
            assert!(failure.code == "bad-reaction" && failure.message.contains("thumbsup"), "{bad}");
        }
    }
}
