//! The date and time with which a message begins.

use super::line::{is_mark, sender_and_text};
use super::words::is_part_of_day;

/// Maximum length of a head, bytes.
const MAX_HEAD: usize = 120;
/// Maximum number of lines before the first message, such as a title that somebody has added.
const MAX_LINES_BEFORE: usize = 20;
/// What is before and after a head: on iOS, on old versions of iOS, on Android, and what word processors make of that.
const FRAMES: [(&str, &str); 5] = [("[", "]"), ("", ": "), ("", " - "), ("", " – "), ("", "\u{a0}-\u{a0}")];
/// A head that only a space ends, as on some old phones.
const BARE: (&str, &str) = ("", " ");
/// Maximum length of such a head, bytes.
const MAX_BARE: usize = 40;
/// The digit 0 in Latin, Arabic, Persian, Devanagari, Bengali, Thai, Tibetan and Burmese script.
const ZEROS: [char; 8] = ['0', '\u{660}', '\u{6f0}', '\u{966}', '\u{9e6}', '\u{e50}', '\u{f20}', '\u{1040}'];

/// What all heads of one file have in common. A line of another form is pasted text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Form {
    pub(super) is_of_ios: bool,
    has_brackets: bool,
    is_bare: bool,
    separators: [char; 2],
    has_comma: bool,
    has_seconds: bool,
    has_long_year: bool,
    has_words: bool,
}

#[derive(Debug)]
pub(super) struct Head<'a> {
    pub(super) form: Form,
    /// The numbers of the date, in the order of the file.
    pub(super) date: [i16; 3],
    /// Hour, minute and second, as they are written.
    pub(super) time: [i8; 3],
    /// The words beside the time, in lower case, without dots, and with a space after each.
    pub(super) words: String,
    /// Whether there is a word between date and time, as in the regions that put the year first.
    pub(super) has_word_between: bool,
    /// What follows the head.
    pub(super) rest: &'a str,
}

impl<'a> Head<'a> {
    pub(super) fn parse(line: &'a str) -> Option<Self> {
        let line = line.trim_start_matches(is_mark);
        match Self::framed(line) {
            // What looks like a word of the time, and is followed by the only colon, is a name.
            Some(head) if head.form.is_of_ios && !head.form.has_brackets && head.ends_with_name(line) => {
                Self::bare(line).or(Some(head))
            }
            head => head.or_else(|| Self::bare(line)),
        }
    }

    /// Checks whether the line can begin a file, or another export within it. A log has bare heads too, but no senders.
    pub(super) fn is_convincing(&self) -> bool {
        !self.form.is_bare || sender_and_text(self.rest).is_some()
    }

    fn ends_with_name(&self, line: &str) -> bool {
        let last_words =
            line[..line.len() - self.rest.len()].rsplit(char::is_numeric).next().unwrap_or_default();
        let words = words(last_words.trim_end_matches([':', ' ']));
        !words.is_empty()
            && !is_part_of_day(&words)
            && (last_words.contains(char::is_uppercase) || sender_and_text(self.rest).is_none())
    }

    /// Returns the longest head without a frame whose words are a part of the day.
    fn bare(line: &'a str) -> Option<Self> {
        if !line.starts_with(char::is_numeric) {
            return None;
        }
        let spaces = line[..line.floor_char_boundary(MAX_BARE)].rmatch_indices(' ');
        spaces.map(|(end, _)| line.split_at(end)).find_map(|(head, rest)| {
            let parts = numbers(head)?;
            let after = words(&parts.last()?.1);
            // A number that only a space separates from the time begins the name.
            let has_seconds =
                parts.len() == 5 || parts.get(3).map(|part| &part.1) == parts.get(4).map(|part| &part.1);
            let is_time = has_seconds && (after.is_empty() || is_part_of_day(&after));
            is_time.then(|| Self::of_parts(&parts, BARE, rest.trim_start_matches(' '))).flatten()
        })
    }

    fn framed(line: &'a str) -> Option<Self> {
        let ends = FRAMES.into_iter().filter_map(|frame| {
            let line = line.strip_prefix(frame.0)?;
            Some((line[..line.floor_char_boundary(MAX_HEAD)].find(frame.1)?, frame, line))
        });
        let (end, frame, line) = ends.min()?;
        Self::of_parts(
            &numbers(&line[..end])?,
            frame,
            line[end + frame.1.len()..].trim_start_matches([' ', '\u{a0}']),
        )
    }

    fn of_parts(parts: &[(i16, String)], frame: (&str, &str), rest: &'a str) -> Option<Self> {
        if !(5..=6).contains(&parts.len()) {
            return None;
        }
        let (date, time) = match parts[0].1.as_str() {
            ":" => (&parts[parts.len() - 3..], &parts[..parts.len() - 3]),
            _ => parts.split_at(3),
        };
        let separator =
            |gap: &str, allowed: &str| gap.trim().parse().ok().filter(|sign| allowed.contains(*sign));
        let separators = [separator(&date[0].1, "/.-")?, separator(&time[0].1, ":.h")?];
        // The Japanese calendar counts from the start of an era.
        let era = match date[1].1.trim().strip_prefix(separators[0])? {
            "" => 0,
            "R" => 2018,
            "H" => 1988,
            _ => return None,
        };
        let (between, after) = (words(&date[2].1), words(&time.last()?.1));
        let (has_word_between, words) = (!between.is_empty(), between + &after);
        let has_comma = date[2].1.contains([',', '،']);
        let date = [date[0].0, date[1].0, date[2].0.checked_add(era)?];
        let has_long_year = date.iter().any(|number| *number > 99);
        let form = Form {
            is_of_ios: FRAMES[..2].contains(&frame),
            has_brackets: frame == FRAMES[0],
            is_bare: frame == BARE,
            separators,
            has_comma,
            has_seconds: time.len() == 3,
            has_long_year,
            has_words: !words.is_empty(),
        };
        let part = |at: usize| time.get(at).map_or(0, |(number, _)| *number).try_into().ok();
        Some(Self { form, date, time: [part(0)?, part(1)?, part(2)?], words, has_word_between, rest })
    }
}

/// Returns whether a file that begins like this is a chat.
pub(crate) fn begins_chat(start: &str) -> bool {
    start.split(['\n', '\r']).filter(|line| !line.is_empty()).take(MAX_LINES_BEFORE).any(is_head)
}

/// Returns whether a line looks like the beginning of a message.
pub(crate) fn is_head(line: &str) -> bool {
    Head::parse(line).is_some_and(|head| head.is_convincing())
}

/// Returns the numbers of a text that begins with one, each with what follows it.
fn numbers(text: &str) -> Option<Vec<(i16, String)>> {
    let mut parts: Vec<(i16, String)> = Vec::new();
    for letter in text.chars().filter(|letter| !is_mark(*letter)) {
        let digit = ZEROS
            .iter()
            .map(|zero| u32::from(letter).wrapping_sub(u32::from(*zero)))
            .find(|digit| *digit < 10);
        match (digit, parts.last_mut()) {
            (Some(digit), Some((number, gap))) if gap.is_empty() => {
                *number = number.checked_mul(10)?.checked_add(digit as i16)?
            }
            (Some(digit), _) => parts.push((digit as i16, String::new())),
            (None, last) => last?.1.push(letter),
        }
    }
    Some(parts)
}

fn words(gap: &str) -> String {
    gap.replace(['.', ',', '،'], "").to_lowercase().split_whitespace().flat_map(|word| [word, " "]).collect()
}
