//! What follows the head of a message.

use super::authors::Authors;
use super::line::{is_blank, sender_and_text, trim, visible};
use super::words::{says_call, says_deleted, says_edited};
use crate::event::Event;
use crate::files::Files;
use crate::record::{Kind, Message, Person};
use crate::remark::Remark;
use crate::styled::StyledText;

/// iOS puts one of these before words of its own.
const OWN_WORDS: [char; 2] = ['\u{200e}', '\u{200f}'];
const MAP: &str = "https://maps.google.com/?q=";
/// Minimum number of words in the notice with which an iPhone begins a chat.
const NOTICE_WORDS: usize = 6;

/// The text of a message, and what helps to understand it.
pub(super) struct Body<'a> {
    /// Everything after the head, with all further lines.
    pub(super) text: &'a str,
    pub(super) is_of_ios: bool,
    /// Whether a mark is before the head. iOS does that for media.
    pub(super) is_marked: bool,
    /// Whether it is the first of its file, which on an iPhone is a notice about encryption.
    pub(super) is_first: bool,
    pub(super) authors: &'a Authors,
    pub(super) files: &'a Files,
}

impl Body<'_> {
    /// Gives a message its author and content.
    pub(super) fn fill(&self, mut message: Message) -> Message {
        let Some((sender, mut text)) = sender_and_text(self.text) else {
            return message.into_event([Event::stated(visible(self.text))]);
        };
        if !self.is_of_ios && self.authors.is_sentence(sender) {
            message.note(Remark::GuessedKind, 1);
            return message.into_event([Event::stated(visible(self.text))]);
        }
        message.sender = Some(person(sender));
        if let Some((rest_of_name, rest)) = self.authors.rest_of_name(sender, text) {
            message.note(Remark::GuessedAuthor, 1);
            (message.sender, text) = (Some(person(&format!("{sender}: {rest_of_name}"))), rest);
        }
        if let Some((before, inner)) = enclosed_end(text, '<', '>')
            && (says_edited(inner)
                || self.is_of_ios
                    && before.strip_suffix(OWN_WORDS).is_some_and(|text| text.ends_with(' '))
                    && is_phrase(inner)
                    && !trim(before).is_empty()
                    && self.attachment(text).is_none())
        {
            message.note(Remark::GuessedEdit, (!says_edited(inner)).into());
            (message.edited, text) = (Some(message.time), before.trim_end_matches(is_blank));
        }
        let (first, further) = text.split_once('\n').unwrap_or((text, ""));
        let (kind, placeholder, text) = if let Some((name, caption)) = self.attachment(text) {
            message.files.push(self.files.attachment(self.path(name), None));
            (Kind::File, None, caption.to_owned())
        } else if says_deleted(text) {
            (Kind::Deleted, Some(text), String::new())
        } else if is_poll(text) {
            (Kind::Poll, None, visible(text))
        } else if first.split_once(": ").is_some_and(|(_, rest)| trim(rest).starts_with(MAP)) {
            (Kind::Location, None, visible(text))
        } else if !self.is_of_ios && (text == "null" || is_omission(trim(first))) {
            (Kind::Omitted, Some(first), further.to_owned())
        } else if self.is_of_ios
            && self.is_marked
            && let Some((caption, words)) = text.rsplit_once(OWN_WORDS)
        {
            (Kind::Omitted, Some(words), visible(caption))
        } else if self.is_of_ios && text.starts_with(OWN_WORDS[0]) {
            return self.with_marked_text(message, sender, visible(text));
        } else {
            (Kind::Text, None, text.to_owned())
        };
        Message { kind, text: StyledText::marked(&text), placeholder: placeholder.map(visible), ..message }
    }

    /// Reads a text that begins with the mark for an iPhone's own words. It may be an event, a call, or something that was pasted,
    /// so the name before it is kept unless the text has it too.
    fn with_marked_text(&self, mut message: Message, sender: &str, text: String) -> Message {
        let name = message.sender.as_ref().map_or("", |sender| &sender.name);
        let is_notice = self.is_first
            && (text.split(' ').count() >= NOTICE_WORDS
                || !self.authors.has_written(sender) && !says_call(&text));
        if is_notice || self.authors.is_group(sender) {
            return message.into_event([Event::stated(text)]);
        }
        if names(&person(&text).name, name) {
            // "Ben left" has the same form as a pasted "Greetings from Ben".
            message.note(Remark::GuessedKind, self.authors.has_written(sender).into());
            return message.into_event([Event::stated(text)]);
        }
        let event = Event::stated(format!("{name}: {text}"));
        message.note(Remark::GuessedKind, (!says_call(&text)).into());
        if self.authors.has_written(sender) && !says_call(&text) {
            Message { text: StyledText::marked(&text), ..message }
        } else {
            message.into_event([event])
        }
    }

    /// Returns the path for a name. Android writes some names with a dot at the end, and without their extension.
    fn path<'a>(&'a self, name: &'a str) -> &'a str {
        let found = name
            .strip_suffix('.')
            .and_then(|stem| self.files.starting_with(name).first().or(self.files.find(stem)));
        found.map_or(name, |file| &file.path)
    }

    /// Returns the name of the attached file, and its caption.
    fn attachment<'a>(&self, text: &'a str) -> Option<(&'a str, &'a str)> {
        let is_there = |name| self.files.find(name).is_some();
        if let Some((name, before)) = name_at_end(text)
            && (before.ends_with(OWN_WORDS) || is_there(name) || is_generated(name))
        {
            // A document has its title there, and its number of pages.
            let title = before
                .split_once(" • ")
                .filter(|(_, pages)| pages.starts_with(OWN_WORDS))
                .map_or(before, |(title, _)| title);
            let is_title = name.split_once('-').is_some_and(|(_, own)| own == trim(title));
            return Some((name, if is_title { "" } else { trim(title) }));
        }
        let (first, caption) = text.split_once('\n').unwrap_or((text, ""));
        let name = name_in_front(first)?;
        let is_repeated = trim(caption) == name;
        // Contacts are named even in an export without media.
        (is_there(name)
            || is_generated(name)
            || name.ends_with(".vcf")
            || is_repeated
            || first.contains(OWN_WORDS[0]))
        .then_some((name, if is_repeated { "" } else { caption }))
    }
}

/// Returns the name of the file that a line may stand for.
pub(crate) fn attached_name(line: &str) -> Option<&str> {
    let text = line.split_once(": ").map_or(line, |(_, text)| text);
    name_at_end(text).map(|(name, _)| name).or_else(|| name_in_front(text))
}

fn person(sender: &str) -> Person {
    // `~` says that the name is not from the address book.
    let name = visible(sender).replace(char::is_whitespace, " ").replace('\u{2011}', "-");
    Person::new(name.strip_prefix("~ ").unwrap_or(&name), None)
}

/// Checks whether a text has a name as whole words.
fn names(text: &str, name: &str) -> bool {
    let is_word = |c: char| c.is_ascii_alphanumeric();
    text.match_indices(name)
        .any(|(at, _)| !text[..at].ends_with(is_word) && !text[at + name.len()..].starts_with(is_word))
}

/// Reads `caption <attached: name>` and `caption <name attached>`. Returns the name, and what is before it.
fn name_at_end(text: &str) -> Option<(&str, &str)> {
    let (before, inner) = enclosed_end(text, '<', '>')?;
    let name =
        inner.split_once([':', '：']).map(|(_, name)| name).or_else(|| Some(trim(inner).rsplit_once(' ')?.0));
    name.map(trim).filter(|name| has_extension(name) || is_generated(name)).map(|name| (name, before))
}

/// Reads `name (file attached)` and `name <attached>`.
fn name_in_front(line: &str) -> Option<&str> {
    let (name, _) = [('(', ')'), ('（', '）'), ('<', '>')]
        .into_iter()
        .find_map(|(open, close)| enclosed_end(line, open, close))?;
    Some(trim(name)).filter(|name| has_extension(name) || is_generated(name) && !name.contains(' '))
}

/// Returns what is before the brackets at the end of a text, and what is in them.
fn enclosed_end(text: &str, open: char, close: char) -> Option<(&str, &str)> {
    text.trim_end_matches(is_blank)
        .strip_suffix(close)?
        .rsplit_once(open)
        .filter(|(_, inner)| !inner.contains('\n'))
}

fn has_extension(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, end)| {
        (1..=10).contains(&end.len()) && end.bytes().all(|byte| byte.is_ascii_alphanumeric())
    })
}

/// Returns whether WhatsApp has made up a name: `IMG-20240315-WA0003.jpg`, or `00000004-…`.
fn is_generated(name: &str) -> bool {
    let is_number = |part: &str| part.len() == 8 && part.bytes().all(|byte| byte.is_ascii_digit());
    match name.splitn(3, '-').collect::<Vec<_>>()[..] {
        [kind, date, rest] if kind.len() == 3 => is_number(date) && rest.starts_with("WA"),
        [number, _, ..] => is_number(number) && number.starts_with('0'),
        _ => false,
    }
}

/// Recognises `<Media omitted>`, but not `<3>` or `<br>`.
fn is_omission(line: &str) -> bool {
    line.strip_prefix('<').and_then(|line| line.strip_suffix('>')).is_some_and(is_phrase)
}

/// Checks whether the text within angle brackets can be words of WhatsApp.
fn is_phrase(inner: &str) -> bool {
    (inner.contains(' ') || !inner.is_ascii()) && !inner.contains(['<', '>', '=', '/'])
}

/// Recognises `POLL:`, a question, and lines such as `OPTION: Monday (2 votes)`.
fn is_poll(text: &str) -> bool {
    let mut labels =
        text.lines().rev().map(|line| Some(trim(enclosed_end(line, '(', ')')?.0).split_once(':')?.0));
    text.lines().next().is_some_and(|first| trim(first).ends_with(':') && !first.contains(char::is_lowercase))
        && matches!((labels.next(), labels.next()), (Some(Some(one)), Some(Some(other))) if one == other)
}
