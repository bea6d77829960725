//! Decides from all lines of a file who writes in it. Only a colon separates a name from its text, and events and names have colons too.

use std::collections::BTreeMap;

use super::line::{sender_and_text, visible};
use crate::limits::{MAX_NAME, MAX_NAMES};

/// Minimum number of words in lower case with which a supposed name is a sentence, if it has "you", or occurs once and begins with a
/// known name.
const SENTENCE_WORDS: usize = 4;
/// The same for any supposed name that occurs only once.
const LONE_SENTENCE_WORDS: usize = 6;
/// Minimum number of lines that show a name with a colon. Two messages may well begin with "Update:" and "PS:".
const MIN_LINES_WITH_SECOND_PART: u64 = 3;
/// Maximum number of words in the part of a name after its colon.
const MAX_SECOND_PART_WORDS: usize = 4;

/// What is known about the words before a colon.
#[derive(Default)]
struct Usage {
    lines: u64,
    /// Number of lines whose text goes on with what may be the rest of a name.
    with_second_part: u64,
    /// Whether one of its texts does not begin with the mark by which an iPhone introduces its own words.
    has_written: bool,
}

/// The supposed names of one file.
#[derive(Default)]
pub(super) struct Authors {
    names: BTreeMap<String, Usage>,
    /// The name in the first line, which is empty if that line has none. In a group on an iPhone, it is that of the group.
    first: Option<String>,
}

impl Authors {
    /// Adds what follows a head.
    pub(super) fn add(&mut self, rest: &str, is_marked: bool) {
        let Some((sender, text)) = sender_and_text(rest) else {
            self.first.get_or_insert_default();
            return;
        };
        let name = visible(sender);
        if self.names.len() >= MAX_NAMES || name.len() > 4 * MAX_NAME {
            return;
        }
        self.first.get_or_insert_with(|| name.clone());
        let usage = self.names.entry(name).or_default();
        usage.lines += 1;
        usage.with_second_part += u64::from(second_part(text).is_some());
        usage.has_written |= is_marked || !text.starts_with('\u{200e}');
    }

    /// Checks whether a supposed name is the beginning of an event: "Eva added you to a group in the community".
    pub(super) fn is_sentence(&self, sender: &str) -> bool {
        let name = visible(sender);
        let small = name.split(' ').filter(|word| word.starts_with(char::is_lowercase)).count();
        let begins_with_author =
            || name.match_indices(' ').any(|(end, _)| self.names.contains_key(&name[..end]));
        let has_you = || name.split(' ').any(|word| word.eq_ignore_ascii_case("you"));
        let is_lone = self.names.get(&name).is_none_or(|usage| usage.lines == 1);
        small >= SENTENCE_WORDS
            && (has_you() || is_lone && (small >= LONE_SENTENCE_WORDS || begins_with_author()))
    }

    /// Returns the rest of a name such as "Work: Ben", and the text after it. All lines of "Work" must have such a part.
    pub(super) fn rest_of_name<'a>(&self, sender: &str, text: &'a str) -> Option<(&'a str, &'a str)> {
        let usage = self.names.get(&visible(sender))?;
        second_part(text)
            .filter(|_| usage.lines >= MIN_LINES_WITH_SECOND_PART && usage.with_second_part == usage.lines)
    }

    /// Checks whether someone of this name has written a message.
    pub(super) fn has_written(&self, sender: &str) -> bool {
        self.names.get(&visible(sender)).is_some_and(|usage| usage.has_written)
    }

    /// Checks whether a name is that of the group, under which an iPhone lists some events.
    pub(super) fn is_group(&self, sender: &str) -> bool {
        self.first == Some(visible(sender)) && !self.has_written(sender) && self.names.len() > 2
    }
}

fn second_part(text: &str) -> Option<(&str, &str)> {
    let is_name = |name: &str| {
        name.starts_with(|c: char| c.is_alphabetic() && !c.is_lowercase())
            && name.split(' ').count() <= MAX_SECOND_PART_WORDS
            && !name.contains(['.', ',', '!', '?', '<', '\n'])
    };
    text.split_once(": ").filter(|(name, rest)| is_name(name) && !rest.starts_with("http"))
}
