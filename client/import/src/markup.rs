//! Writes a text with the marks of `spec/formatting.md`.
//!
//! Those marks have no escape character, and count only at the edges of words. So a word whose characters would be taken for marks is
//! written as code, and an invisible word joiner provides an edge where a style needs one.

use crate::styled::{Piece, Quote, Style, StyledText};

/// Invisible, and a symbol to the parser of marks.
const JOINER: char = '\u{2060}';
/// The characters of which the marks for styles consist.
const DELIMITERS: [char; 4] = ['*', '_', '~', '|'];
/// What may stand between a space and an opening mark.
const OPENERS: [char; 5] = ['(', '[', '{', '"', '\''];
/// What may stand between a closing mark and a space.
const CLOSERS: [char; 9] = ['.', ',', ';', ':', '!', '?', ')', '}', '"'];
/// Number of characters at the end of a word that show whether it may be a link.
const MAX_WORD: usize = 200;
/// Maximum length of the name of a language, in bytes.
const MAX_LANGUAGE: usize = 20;

/// Returns the text with marks.
pub(crate) fn write(text: &StyledText) -> String {
    let (mut lines, mut line) = (Vec::<String>::new(), Vec::new());
    // Whether the last piece was a block, which has ended its line.
    let mut follows_block = false;
    for piece in text.pieces() {
        let block = match piece {
            Piece::Span(text, style) => {
                let text = text.strip_prefix('\n').filter(|_| follows_block).unwrap_or(text);
                for (number, part) in text.split('\n').enumerate() {
                    if number > 0 {
                        lines.push(write_line(&std::mem::take(&mut line)));
                    }
                    line.extend((!part.is_empty()).then_some((part, *style)));
                }
                follows_block = false;
                continue;
            }
            Piece::CodeBlock { language, code } => code_block(language, code),
            Piece::Quote(quote) => write_quote(quote),
        };
        if line.iter().any(|(text, _)| !text.trim().is_empty()) {
            lines.push(write_line(&line));
        } else if block.starts_with('>') && lines.last().is_some_and(|last| last.starts_with('>')) {
            // Otherwise two quotes would become one.
            lines.push(String::new());
        }
        line.clear();
        lines.push(block);
        follows_block = true;
    }
    if !line.is_empty() {
        lines.push(write_line(&line));
    }
    let has_styles = text
        .pieces()
        .iter()
        .any(|piece| matches!(piece, Piece::Span(_, style) if style.code || marks(*style).count() > 0));
    // In what looks like a diff, no mark counts.
    let is_added = |line: &str| {
        line.strip_prefix('+').is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    for line in lines.iter_mut().filter(|line| has_styles && (is_added(line) || line.starts_with("@@ -"))) {
        line.insert(0, JOINER);
    }
    lines.join("\n")
}

/// Returns what must stand between a link and the text after it, so that this text does not become a part of the link.
pub(crate) fn link_end(after: &str) -> Option<char> {
    after
        .trim_start_matches(|c| CLOSERS.contains(&c) || DELIMITERS.contains(&c))
        .starts_with(|c: char| c.is_alphanumeric() || "-/'#=+%@".contains(c))
        .then_some(JOINER)
}

/// Returns a quote, with its author in the first line.
pub(crate) fn write_quote(quote: &Quote) -> String {
    let author = quote.author.as_ref().map(|name| write(&StyledText::plain(&format!("{name}:"))) + "\n");
    let text = author.unwrap_or_default() + write(&quote.text).trim_matches('\n');
    text.split('\n').map(|line| format!("> {line}")).collect::<Vec<_>>().join("\n")
}

fn code_block(language: &str, code: &str) -> String {
    let is_name = language.len() <= MAX_LANGUAGE
        && language.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte));
    let fence = "`".repeat(longest_fence(code).max(2) + 1);
    format!("{fence}{}\n{code}\n{fence}", if is_name { language } else { "" })
}

fn code_span(code: &str) -> String {
    let fence = "`".repeat(longest_fence(code) + 1);
    let padding = if code.starts_with(['`', ' ']) || code.ends_with(['`', ' ']) { " " } else { "" };
    format!("{fence}{padding}{code}{padding}{fence}")
}

fn longest_fence(code: &str) -> usize {
    code.split(|c| c != '`').map(str::len).max().unwrap_or(0)
}

/// Returns the marks of a style, the outermost first.
fn marks(style: Style) -> impl Iterator<Item = &'static str> + Clone {
    [(style.spoiler, "||"), (style.bold, "**"), (style.italic, "_"), (style.struck, "~~")]
        .into_iter()
        .filter_map(|(is_set, mark)| is_set.then_some(mark))
}

/// Returns one line with marks. Each style ends in its line, because the next one may begin a list or a quote.
fn write_line(spans: &[(&str, Style)]) -> String {
    if let [(text, style)] = spans
        && *style == Style::marked()
    {
        return (*text).to_owned();
    }
    let words: Vec<_> =
        spans.iter().flat_map(|(text, style)| words(text, *style).map(|word| (word, *style))).collect();
    let strays = |at: usize| {
        let (word, style) = words[at];
        let touches = |neighbour: Option<usize>| {
            neighbour
                .and_then(|at| words.get(at))
                .is_some_and(|(word, style)| style.code || !word.trim().is_empty())
        };
        let is_alone = marks(style).count() == 0 && !touches(at.checked_sub(1)) && !touches(Some(at + 1));
        // A link must stay one, and marks within it do not count.
        let is_safe = style.code || style.has_marks || word.contains("://");
        stray_marks(if is_safe { "" } else { word }, is_alone)
    };
    // A stray mark takes effect if it pairs with another, or with one of ours.
    let mut is_at_risk = words.iter().any(|(_, style)| style.code || marks(*style).count() > 0);
    let mut opened = Vec::new();
    for stray in (0..words.len()).flat_map(strays) {
        is_at_risk |= stray.closes && opened.contains(&stray.mark);
        opened.extend(Some(stray.mark).filter(|mark| stray.opens && !opened.contains(mark)));
    }
    let mut line = Line::default();
    for (at, (word, style)) in words.iter().enumerate() {
        line.add(word, *style, style.code || is_at_risk && !strays(at).is_empty());
    }
    line.finish()
}

/// Splits a span into words and the spaces between them. Code stays in one piece.
fn words(text: &str, style: Style) -> impl Iterator<Item = &str> {
    let mut rest = text;
    std::iter::from_fn(move || {
        let is_space = rest.chars().next()?.is_whitespace();
        let end = rest.find(|c: char| !style.code && c.is_whitespace() != is_space);
        let word;
        (word, rest) = rest.split_at(end.unwrap_or(rest.len()));
        Some(word)
    })
}

/// Characters in a word that may be taken for a mark.
struct Stray {
    mark: char,
    opens: bool,
    closes: bool,
}

/// Returns the stray marks of a word. `is_alone` says that only spaces are next to it.
fn stray_marks(word: &str, is_alone: bool) -> Vec<Stray> {
    let (mut strays, mut end) = (Vec::new(), 0);
    for run in word.as_bytes().chunk_by(u8::eq) {
        let (start, mark) = (end, char::from(run[0]));
        end += run.len();
        if !DELIMITERS.contains(&mark) && mark != '`' {
            continue;
        }
        // In scripts without spaces, double marks and backticks also count within a word.
        let is_letter =
            |c: char| c.is_ascii_alphanumeric() || c.is_alphanumeric() && run.len() == 1 && mark != '`';
        let (before, after) = (word[..start].chars().next_back(), word[end..].chars().next());
        let opens = !before.is_some_and(is_letter) && (after.is_some() || !is_alone || mark == '`');
        let closes = mark == '`' || !after.is_some_and(is_letter) && (before.is_some() || !is_alone);
        let is_mark =
            matches!((mark, run.len()), ('*', 1..=3) | ('_', 1) | ('~', 1..=2) | ('|', 2) | ('`', _));
        if (opens || closes) && (is_mark || !is_alone) {
            strays.push(Stray { mark, opens, closes });
        }
    }
    strays
}

enum Token {
    Text(String),
    /// With its backticks.
    Code(String),
    Open(&'static str),
    Close(&'static str),
}

/// A line that is being written.
#[derive(Default)]
struct Line {
    tokens: Vec<Token>,
    /// The marks that are open, the innermost last.
    open: Vec<&'static str>,
    /// Spaces that wait for the next word, because marks must touch their words.
    spaces: String,
}

impl Line {
    fn add(&mut self, word: &str, style: Style, is_code: bool) {
        let wanted = marks(style);
        self.close_from(
            self.open.iter().take_while(|open| wanted.clone().any(|mark| mark == **open)).count(),
        );
        if word.trim().is_empty() {
            return self.spaces.push_str(word);
        }
        self.write_spaces();
        for mark in wanted {
            if !self.open.contains(&mark) {
                self.open.push(mark);
                self.tokens.push(Token::Open(mark));
            }
        }
        if is_code { self.tokens.push(Token::Code(code_span(word))) } else { self.write(word) }
    }

    fn close_from(&mut self, depth: usize) {
        self.tokens.extend(self.open.drain(depth..).rev().map(Token::Close));
    }

    fn write_spaces(&mut self) {
        let spaces = std::mem::take(&mut self.spaces);
        self.write(&spaces);
    }

    fn write(&mut self, text: &str) {
        match self.tokens.last_mut() {
            _ if text.is_empty() => {}
            Some(Token::Text(last)) => last.push_str(text),
            _ => self.tokens.push(Token::Text(text.to_owned())),
        }
    }

    fn finish(mut self) -> String {
        self.close_from(0);
        self.write_spaces();
        let mut line = String::new();
        for (at, token) in self.tokens.iter().enumerate() {
            match token {
                Token::Text(text) | Token::Code(text) => line.push_str(text),
                Token::Open(mark) | Token::Close(mark) => line.push_str(mark),
            }
            if self
                .tokens
                .get(at + 1)
                .is_some_and(|next| needs_joiner(&line, token, next, self.tokens.get(at + 2)))
            {
                line.push(JOINER);
            }
        }
        line
    }
}

/// Checks whether a mark would not count between two tokens. `line` ends with the first of them.
fn needs_joiner(line: &str, token: &Token, next: &Token, after_next: Option<&Token>) -> bool {
    let is_last = matches!(after_next, None | Some(Token::Close(_)));
    match (token, next) {
        (Token::Text(_), Token::Open(_) | Token::Code(_)) => {
            let is_beside_code = matches!(next, Token::Code(_));
            let before =
                line.trim_end_matches(|c| OPENERS.contains(&c) || is_beside_code && DELIMITERS.contains(&c));
            before.ends_with(|c: char| !c.is_whitespace())
        }
        (Token::Close(_) | Token::Code(_), Token::Text(text)) => {
            let is_beside_code = matches!(token, Token::Code(_));
            let after = text
                .trim_start_matches(|c| CLOSERS.contains(&c) || is_beside_code && DELIMITERS.contains(&c));
            // A link would go on behind an apostrophe or a hyphen.
            let may_end_link = || {
                line.chars()
                    .rev()
                    .take(MAX_WORD)
                    .take_while(|c| !c.is_whitespace())
                    .any(|c| c == '.' || c == '/')
            };
            after
                .chars()
                .next()
                .map_or(!is_last, |c| !c.is_whitespace() && (c != '\'' && c != '-' || may_end_link()))
        }
        (Token::Close(_) | Token::Code(_), Token::Open(_) | Token::Code(_)) => true,
        // The parser takes such beginnings for paths, ports and SQL, and mere punctuation for a face.
        (Token::Open(_), Token::Text(text)) => {
            text.starts_with(|c| ")],;./:'".contains(c) || DELIMITERS.contains(&c))
                || !text.contains(|c: char| c.is_alphanumeric() || !c.is_ascii())
        }
        (Token::Text(text), Token::Close(_)) => text.ends_with(|c| c == '\\' || DELIMITERS.contains(&c)),
        _ => false,
    }
}
