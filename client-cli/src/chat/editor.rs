//! The text that a person writes: a cursor, editing, and rows that are broken at words.

use std::ops::Range;

use posthouse_service::command::emoji;
use unicode_segmentation::UnicodeSegmentation as _;
use unicode_width::UnicodeWidthStr as _;

/// A text with a cursor.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Editor {
    text: String,
    /// Position of the cursor in the text, bytes.
    cursor: usize,
    /// What was last cut out.
    cut: String,
}

/// Direction of a movement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Back,
    Forward,
    WordBack,
    WordForward,
    /// To the beginning of the line.
    Home,
    /// To the end of the line.
    End,
}

impl Editor {
    /// Returns an editor with the cursor at the end of the text.
    pub(crate) fn new(text: String) -> Self {
        let cursor = text.len();
        Self { text, cursor, cut: String::new() }
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Returns the text and clears the editor.
    pub(crate) fn take(&mut self) -> String {
        self.cursor = 0;
        std::mem::take(&mut self.text)
    }

    /// Inserts a text at the cursor.
    pub(crate) fn insert(&mut self, text: &str) {
        self.text.insert_str(self.cursor, text);
        self.cursor += text.len();
    }

    /// Inserts a typed character. The colon that ends the name of an emoji, as in `:rose:`, replaces the name.
    pub(crate) fn type_char(&mut self, typed: char) {
        if typed == ':'
            && let Some(start) = self.text[..self.cursor].rfind(':')
            && self.text[..start].chars().next_back().is_none_or(char::is_whitespace)
            && let name = &self.text[start + 1..self.cursor]
            && name.contains(char::is_alphabetic)
            && !name.contains(char::is_whitespace)
            && let Some(emoji) = emoji::named(&format!(":{name}:"))
        {
            self.text.replace_range(start..self.cursor, emoji);
            self.cursor = start + emoji.len();
            return;
        }
        self.insert(typed.encode_utf8(&mut [0; 4]));
    }

    /// Moves the cursor.
    pub(crate) fn step(&mut self, step: Step) {
        self.cursor = self.target(step);
    }

    /// Deletes the text between the cursor and the target of a movement.
    pub(crate) fn delete(&mut self, step: Step) {
        let target = self.target(step);
        let (start, end) = (target.min(self.cursor), target.max(self.cursor));
        if matches!(step, Step::Back | Step::Forward) {
            self.text.replace_range(start..end, "");
            self.cursor = start;
        } else if start < end {
            self.cut_range(start..end);
        } else {
            // At the edge of a line, the line feed goes, so that repeating the key removes line after line.
            self.delete(if matches!(step, Step::Home | Step::WordBack) { Step::Back } else { Step::Forward });
        }
    }

    /// Cuts the whole text out.
    pub(crate) fn cut_all(&mut self) {
        if !self.is_empty() {
            self.cut_range(0..self.text.len());
        }
    }

    /// Cuts a part out: the one before the cursor, or else the last one.
    pub(crate) fn cut_part(&mut self, part: &str) {
        if let Some(start) = self.text[..self.cursor].rfind(part).or_else(|| self.text.rfind(part)) {
            self.cut_range(start..start + part.len());
        }
    }

    /// Inserts what was last cut out.
    pub(crate) fn yank(&mut self) {
        self.insert(&self.cut.clone());
    }

    /// Returns the word that ends at the cursor.
    pub(crate) fn word(&self) -> &str {
        self.text[..self.cursor].rsplit(char::is_whitespace).next().unwrap_or_default()
    }

    /// Replaces the word that ends at the cursor.
    pub(crate) fn replace_word(&mut self, text: &str) {
        let start = self.cursor - self.word().len();
        self.text.replace_range(start..self.cursor, text);
        self.cursor = start + text.len();
    }

    fn cut_range(&mut self, range: Range<usize>) {
        self.cursor = range.start;
        self.cut = self.text.drain(range).collect();
    }

    /// Moves the cursor by one row. Returns false if there is no such row.
    pub(crate) fn move_row(&mut self, down: bool, width: usize) -> bool {
        let rows = rows(&self.text, width);
        let (row, column) = self.place(width);
        let target = if down { row.checked_add(1) } else { row.checked_sub(1) };
        let Some(range) = target.and_then(|target| rows.get(target)) else { return false };
        let text = self.text[range.clone()].trim_end_matches('\n');
        let mut at = 0;
        for grapheme in text.graphemes(true) {
            if text[..at + grapheme.len()].width() > column {
                break;
            }
            at += grapheme.len();
        }
        self.cursor = range.start + at;
        true
    }

    /// Returns the row and the column of the cursor.
    pub(crate) fn place(&self, width: usize) -> (usize, usize) {
        let rows = rows(&self.text, width);
        let row = rows.iter().rposition(|row| row.start <= self.cursor).unwrap_or_default();
        let start = rows.get(row).map_or(0, |row| row.start);
        (row, self.text[start..self.cursor].width().min(width.saturating_sub(1)))
    }

    fn target(&self, step: Step) -> usize {
        let (before, behind) = self.text.split_at(self.cursor);
        match step {
            Step::Back => before.grapheme_indices(true).next_back().map_or(0, |(start, _)| start),
            Step::Forward => self.cursor + behind.graphemes(true).next().map_or(0, str::len),
            Step::WordBack => {
                let word = before.trim_end();
                word.rfind(char::is_whitespace)
                    .map_or(0, |at| at + word[at..].chars().next().map_or(0, char::len_utf8))
            }
            Step::WordForward => {
                let word = behind.len() - behind.trim_start().len();
                let rest = &behind[word..];
                self.cursor + word + rest.find(char::is_whitespace).unwrap_or(rest.len())
            }
            Step::Home => before.rfind('\n').map_or(0, |at| at + 1),
            Step::End => self.cursor + behind.find('\n').unwrap_or(behind.len()),
        }
    }
}

/// Breaks a text into rows, at words where possible. The rows cover the whole text; a row contains its line feed, and spaces that do
/// not fit hang at its end.
pub(crate) fn rows(text: &str, width: usize) -> Vec<Range<usize>> {
    let width = width.max(1);
    let (mut rows, mut start, mut used, mut word) = (Vec::new(), 0, 0, 0);
    for (at, grapheme) in text.grapheme_indices(true) {
        let end = at + grapheme.len();
        if grapheme.ends_with('\n') {
            rows.push(start..end);
            (start, used, word) = (end, 0, end);
            continue;
        }
        let is_space = grapheme.chars().all(char::is_whitespace);
        used += grapheme.width();
        if used > width && !is_space {
            let next = if word > start { word } else { at };
            if next > start {
                rows.push(start..next);
            }
            (start, word) = (next, next);
            used = text[next..end].width();
        }
        if is_space {
            word = end;
        }
    }
    rows.push(start..text.len());
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(text: &str, width: usize) -> Vec<&str> {
        rows(text, width).into_iter().map(|row| &text[row]).collect()
    }

    #[test]
    fn rows_are_broken_at_words_and_cover_the_text() {
        assert_eq!(broken("who has a map?", 9), ["who has a ", "map?"]);
        assert_eq!(broken("one\n\ntwo", 9), ["one\n", "\n", "two"]);
        assert_eq!(broken("incomprehensible", 6), ["incomp", "rehens", "ible"]);
        assert_eq!(broken("日本語のテキスト", 5), ["日本", "語の", "テキ", "スト"]);
        assert_eq!(broken("", 5), [""]);
        assert_eq!(broken("a👩‍👩‍👧b", 1), ["a", "👩‍👩‍👧", "b"]);
    }

    #[test]
    fn a_person_edits_in_letters_not_in_bytes() {
        let mut editor = Editor::new("Grüße 👩‍👩‍👧".to_owned());
        editor.delete(Step::Back);
        editor.step(Step::Back);
        editor.delete(Step::Back);
        assert_eq!(editor.text(), "Grüß ");
        editor.step(Step::Home);
        editor.step(Step::WordForward);
        editor.insert("en");
        assert_eq!(editor.text(), "Grüßen ");
        editor.delete(Step::WordBack);
        assert_eq!(editor.text(), " ");
    }

    #[test]
    fn the_cursor_moves_between_rows() {
        let mut editor = Editor::new("who has a map?\nme".to_owned());
        assert_eq!(editor.place(9), (2, 2));
        assert!(editor.move_row(false, 9) && editor.move_row(false, 9));
        assert_eq!(editor.place(9), (0, 2));
        assert!(!editor.move_row(false, 9));
        assert!(editor.move_row(true, 9));
        editor.insert("!");
        assert_eq!(editor.text(), "who has a ma!p?\nme");
    }

    #[test]
    fn the_name_of_an_emoji_becomes_the_emoji() {
        let mut editor = Editor::default();
        "yes :rose: at 10:30: :nonsense:".chars().for_each(|typed| editor.type_char(typed));
        assert_eq!(editor.text(), "yes 🌹 at 10:30: :nonsense:");
    }
}
